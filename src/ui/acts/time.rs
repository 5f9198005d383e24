//! Commands that control playback: play, pause, step, undo and speed.

use super::{Do, Does, Place, ROW, Text, shortcut};
use crate::i18n::say;
use crate::timeline::{Landmark, Timeline};
use crate::ui::pieces::page_state::Layout;

/// The factor by which a shortcut changes the speed.
const FASTER: f64 = 1.3;

pub const ROWS: &[Do] = &[
    Do {
        name: "play",
        place: Place::Play,
        key: "Space",
        label: Text::Of(|scene, _| say!("act-play", playing = scene.tank.is_playing())),
        hint: Text::Of(|scene, _| say!("act-play", playing = scene.tank.is_playing())),
        told: Some(|| say!("act-play-key")),
        class: "primary play",
        unless: |scene, _| {
            let ended = scene.tank.look(Timeline::is_at_end);
            (ended && scene.tank.is_manual() && !scene.tank.is_playing()).then(|| say!("act-play-manual"))
        },
        icon: Some(|scene| {
            if scene.tank.is_playing() { "M5 3h4v14H5zM11 3h4v14h-4z" } else { "M5 2.5 17 10 5 17.5z" }
        }),
        does: Does::This(
            |scene, _| if scene.tank.is_playing() { scene.tank.pause() } else { scene.tank.play() },
        ),
        ..ROW
    },
    Do {
        name: "step",
        place: Place::Play,
        key: ".",
        label: Text::Is(|| say!("act-step")),
        hint: Text::Is(|| say!("act-step-hint")),
        icon: Some(|_| "M4 3l9 7-9 7zM14 3h3v14h-3z"),
        does: Does::This(|scene, _| scene.tank.step_event()),
        ..ROW
    },
    Do {
        name: "undo-move",
        place: Place::Play,
        label: Text::Is(|| say!("learn-undo")),
        hint: Text::Is(|| say!("act-undo-key")),
        icon: Some(|_| "M8 2 1 7.5 8 13V9h4a3.5 3.5 0 0 1 0 7H9v3h3a6.5 6.5 0 0 0 0-13H8z"),
        shows: |scene, _| scene.tank.is_manual() && !scene.tank.has_guests(),
        does: Does::This(|scene, _| scene.tank.undo_action()),
        ..ROW
    },
    shortcut("back", ",", || say!("act-back-key"), |scene, _| scene.tank.go_to(Landmark::Event, false)),
    Do {
        name: "previous-step",
        // Presentation remotes send PageUp and PageDown.
        key: "PageUp",
        label: Text::Is(|| say!("act-previous-step")),
        hint: Text::Is(|| say!("act-previous-step-hint")),
        shows: |scene, _| scene.page.layout != Layout::Workbench,
        does: Does::This(|scene, _| match scene.tank.playback() {
            Some(_) => scene.tank.previous_mark(),
            None => scene.tank.go_to(Landmark::Event, false),
        }),
        ..ROW
    },
    Do {
        name: "next-step",
        key: "PageDown",
        label: Text::Is(|| say!("act-next-step")),
        hint: Text::Is(|| say!("act-next-step-hint")),
        shows: |scene, _| scene.page.layout != Layout::Workbench,
        unless: |scene, _| {
            let is_last =
                scene.tank.playback().is_some_and(|view| view.done > 0 && view.done == view.marks.len());
            is_last.then(|| say!("act-no-next-step"))
        },
        does: Does::This(|scene, _| match scene.tank.playback() {
            Some(_) => scene.tank.next_mark(),
            None => scene.tank.step_event(),
        }),
        ..ROW
    },
    shortcut("undo", "Ctrl Z", || say!("act-undo-key"), |scene, _| scene.tank.undo_action()),
    Do {
        name: "fork",
        key: "F",
        told: Some(|| say!("act-fork-key")),
        unless: |scene, _| scene.tank.look(Timeline::is_at_end).then(|| say!("act-fork-at-end")),
        does: Does::This(|scene, _| scene.tank.fork()),
        ..ROW
    },
    shortcut(
        "slower",
        "[",
        || say!("act-slower-key"),
        |scene, _| scene.tank.set_speed(scene.tank.speed() / FASTER),
    ),
    shortcut(
        "faster",
        "]",
        || say!("act-faster-key"),
        |scene, _| scene.tank.set_speed(scene.tank.speed() * FASTER),
    ),
];

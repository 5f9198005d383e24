//! Commands that control playback: play, pause, step, undo and speed.

use super::{Do, Does, Place, ROW, Text, shortcut};
use crate::i18n::say;
use crate::timeline::{Landmark, Timeline};
use crate::ui::state::page_state::Layout;

/// The factor by which a shortcut changes the speed.
const FASTER: f64 = 1.3;

pub const ROWS: &[Do] = &[
    Do {
        name: "play",
        place: Place::Play,
        key: "Space",
        label: Text::Of(|context, _| say!("act-play", playing = context.tank.is_playing())),
        hint: Text::Of(|context, _| say!("act-play", playing = context.tank.is_playing())),
        told: Some(|| say!("act-play-key")),
        class: "primary play",
        unless: |context, _| {
            let ended = context.tank.look(Timeline::is_at_end);
            (ended && context.tank.is_manual() && !context.tank.is_playing()).then(|| say!("act-play-manual"))
        },
        icon: Some(|context| {
            if context.tank.is_playing() { "M5 3h4v14H5zM11 3h4v14h-4z" } else { "M5 2.5 17 10 5 17.5z" }
        }),
        does: Does::This(
            |context, _| if context.tank.is_playing() { context.tank.pause() } else { context.tank.play() },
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
        does: Does::This(|context, _| context.tank.step_event()),
        ..ROW
    },
    Do {
        name: "undo-move",
        place: Place::Play,
        label: Text::Is(|| say!("learn-undo")),
        hint: Text::Is(|| say!("act-undo-key")),
        icon: Some(|_| "M8 2 1 7.5 8 13V9h4a3.5 3.5 0 0 1 0 7H9v3h3a6.5 6.5 0 0 0 0-13H8z"),
        shows: |context, _| context.tank.is_manual() && !context.tank.has_guests(),
        does: Does::This(|context, _| context.tank.undo_action()),
        ..ROW
    },
    shortcut("back", ",", || say!("act-back-key"), |context, _| context.tank.go_to(Landmark::Event, false)),
    Do {
        name: "previous-step",
        // Presentation remotes send PageUp and PageDown.
        key: "PageUp",
        label: Text::Is(|| say!("act-previous-step")),
        hint: Text::Is(|| say!("act-previous-step-hint")),
        shows: |context, _| context.page.layout != Layout::Workbench,
        does: Does::This(|context, _| match context.tank.playback() {
            Some(_) => context.tank.previous_mark(),
            None => context.tank.go_to(Landmark::Event, false),
        }),
        ..ROW
    },
    Do {
        name: "next-step",
        key: "PageDown",
        label: Text::Is(|| say!("act-next-step")),
        hint: Text::Is(|| say!("act-next-step-hint")),
        shows: |context, _| context.page.layout != Layout::Workbench,
        unless: |context, _| {
            let is_last =
                context.tank.playback().is_some_and(|view| view.done > 0 && view.done == view.marks.len());
            is_last.then(|| say!("act-no-next-step"))
        },
        does: Does::This(|context, _| match context.tank.playback() {
            Some(_) => context.tank.next_mark(),
            None => context.tank.step_event(),
        }),
        ..ROW
    },
    shortcut("undo", "Ctrl Z", || say!("act-undo-key"), |context, _| context.tank.undo_action()),
    Do {
        name: "fork",
        key: "F",
        told: Some(|| say!("act-fork-key")),
        unless: |context, _| context.tank.look(Timeline::is_at_end).then(|| say!("act-fork-at-end")),
        does: Does::This(|context, _| context.tank.fork()),
        ..ROW
    },
    shortcut(
        "slower",
        "[",
        || say!("act-slower-key"),
        |context, _| context.tank.set_speed(context.tank.speed() / FASTER),
    ),
    shortcut(
        "faster",
        "]",
        || say!("act-faster-key"),
        |context, _| context.tank.set_speed(context.tank.speed() * FASTER),
    ),
];

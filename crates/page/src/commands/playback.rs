//! Commands that control playback: play, pause, step, undo and speed.

use super::CommandEffect::Callback;
use super::CommandLabelSource::{Computed, Fixed};
use super::{
    CommandButtonLocation, CommandContext, CommandTarget, DEFAULTS, PageCommand, is_lesson, shortcut_command,
};
use crate::widgets::frame::BACK_ICON;
use wavetank_base::i18n::say;
use wavetank_timeline::{JumpEventKind, Timeline};

/// The factor by which a shortcut changes the speed.
const SPEED_FACTOR: f64 = 1.3;

/// Whether the run's actions are the user's to remove. Those of a lesson or an example are not, and a guest's recorded steps
/// depend on them.
fn owns_actions(context: &CommandContext, _: CommandTarget) -> bool {
    let is_given = context.run_store.walkthroughs().has_recorded_walkthrough();
    !is_lesson(context.run_store) && !is_given && !context.run_store.has_guests()
}

pub const COMMANDS: &[PageCommand] = &[
    PageCommand {
        name: "play",
        location: CommandButtonLocation::Explore,
        key: "Space",
        label: Computed(|context, _| say!("act-play", playing = context.run_store.is_playing())),
        hint: Computed(|context, _| say!("act-play", playing = context.run_store.is_playing())),
        key_help: Some(|| say!("act-play-key")),
        class: "primary play",
        disabled_if: |context, _| {
            let ended = context.run_store.with_timeline(Timeline::is_at_end);
            (ended && context.run_store.is_manual() && !context.run_store.is_playing())
                .then(|| say!("act-play-manual"))
        },
        icon: Some(|context| {
            if context.run_store.is_playing() { "M5 3h4v14H5zM11 3h4v14h-4z" } else { "M5 2.5 17 10 5 17.5z" }
        }),
        effect: Callback(|context, _| {
            if context.run_store.is_playing() { context.run_store.pause() } else { context.run_store.play() }
        }),
        ..DEFAULTS
    },
    PageCommand {
        name: "previous-caption",
        // Presentation remotes send PageUp and PageDown.
        key: "PageUp",
        location: CommandButtonLocation::Explore,
        label: Fixed(|| say!("act-step-back")),
        hint: Fixed(|| say!("act-step-back-hint")),
        icon: Some(|_| BACK_ICON),
        disabled_if: |context, _| {
            context.run_store.walkthroughs().is_at_start().then(|| say!("act-at-start"))
        },
        effect: Callback(|context, _| context.run_store.step_back()),
        ..DEFAULTS
    },
    PageCommand {
        name: "next-caption",
        key: "PageDown",
        location: CommandButtonLocation::Explore,
        label: Fixed(|| say!("act-step")),
        hint: Fixed(|| say!("act-step-hint")),
        icon: Some(|_| "M4 3l9 7-9 7zM14 3h3v14h-3z"),
        disabled_if: |context, _| {
            context
                .run_store
                .walkthroughs()
                .walkthrough()
                .is_some_and(|view| view.is_at_last())
                .then(|| say!("act-no-next-step"))
        },
        class: "next",
        effect: Callback(|context, _| context.run_store.step_to_next_caption()),
        ..DEFAULTS
    },
    PageCommand {
        // Only lessons show its button.
        label: Fixed(|| say!("act-next-event")),
        hint: Fixed(|| say!("act-step-key")),
        ..shortcut_command("step", ".", || say!("act-step-key"), |context, _| context.run_store.step_event())
    },
    PageCommand {
        name: "undo-action",
        location: CommandButtonLocation::Explore,
        key: "Ctrl Z",
        label: Fixed(|| say!("learn-undo")),
        hint: Fixed(|| say!("act-undo-action-hint")),
        icon: Some(|_| "M8 2 1 7.5 8 13V9h4a3.5 3.5 0 0 1 0 7H9v3h3a6.5 6.5 0 0 0 0-13H8z"),
        is_visible: owns_actions,
        disabled_if: |context, on| {
            (!owns_actions(context, on)
                || !context.run_store.can_undo() && !context.run_store.can_undo_opening())
            .then(|| say!("act-nothing-to-undo"))
        },
        effect: Callback(|context, _| {
            if context.run_store.can_undo() { context.run_store.undo() } else { context.run_store.go_back() }
        }),
        ..DEFAULTS
    },
    PageCommand {
        name: "redo-action",
        location: CommandButtonLocation::Explore,
        key: "Ctrl Y",
        label: Fixed(|| say!("act-redo")),
        hint: Fixed(|| say!("act-redo-hint")),
        icon: Some(|_| "M12 2l7 5.5-7 5.5V9H8a3.5 3.5 0 0 0 0 7h3v3H8A6.5 6.5 0 0 1 8 6h4z"),
        is_visible: owns_actions,
        disabled_if: |context, _| (!context.run_store.can_redo()).then(|| say!("act-nothing-to-redo")),
        effect: Callback(|context, _| context.run_store.redo()),
        ..DEFAULTS
    },
    PageCommand {
        name: "undo-move",
        location: CommandButtonLocation::Programs,
        label: Fixed(|| say!("learn-undo")),
        hint: Fixed(|| say!("act-undo-key")),
        is_visible: |context, _| context.run_store.is_manual() && !context.run_store.has_guests(),
        effect: Callback(|context, _| context.run_store.seek_before_last_action()),
        ..DEFAULTS
    },
    shortcut_command(
        "back",
        ",",
        || say!("act-back-key"),
        |context, _| context.run_store.go_to(JumpEventKind::Event, false),
    ),
    PageCommand {
        name: "previous-step",
        hint: Fixed(|| say!("act-previous-step-hint")),
        location: CommandButtonLocation::Programs,
        effect: Callback(|context, _| match context.run_store.walkthroughs().count_numbered() {
            Some((done, _)) => context.run_store.walkthroughs().show_numbered(done.saturating_sub(1)),
            None => context.run_store.go_to(JumpEventKind::Event, false),
        }),
        ..DEFAULTS
    },
    PageCommand {
        name: "next-step",
        hint: Fixed(|| say!("act-next-step-hint")),
        location: CommandButtonLocation::Programs,
        disabled_if: |context, _| {
            let is_last = context
                .run_store
                .walkthroughs()
                .count_numbered()
                .is_some_and(|(done, all)| done > 0 && done == all);
            is_last.then(|| say!("act-no-next-step"))
        },
        effect: Callback(|context, _| context.run_store.walkthroughs().next_numbered()),
        ..DEFAULTS
    },
    PageCommand {
        name: "undo",
        location: CommandButtonLocation::Explore,
        key: "Ctrl Z",
        label: Fixed(|| say!("act-undo-key")),
        hint: Fixed(|| say!("act-undo-key")),
        is_visible: |context, on| !owns_actions(context, on),
        effect: Callback(|context, _| context.run_store.seek_before_last_action()),
        ..DEFAULTS
    },
    PageCommand {
        name: "fork",
        key: "F",
        key_help: Some(|| say!("act-fork-key")),
        disabled_if: |context, _| {
            context.run_store.with_timeline(Timeline::is_at_end).then(|| say!("act-fork-at-end"))
        },
        effect: Callback(|context, _| context.run_store.fork()),
        ..DEFAULTS
    },
    shortcut_command(
        "slower",
        "[",
        || say!("act-slower-key"),
        |context, _| context.run_store.set_speed(context.run_store.speed() / SPEED_FACTOR),
    ),
    shortcut_command(
        "faster",
        "]",
        || say!("act-faster-key"),
        |context, _| context.run_store.set_speed(context.run_store.speed() * SPEED_FACTOR),
    ),
];

//! Commands for messages in flight and for network links.

use super::CommandEffect::Actions;
use super::CommandLabelSource::{Computed, Fixed};
use super::{
    CommandButtonLocation, CommandContext, CommandTarget, CommandTargetKind, DEFAULTS, PageCommand,
    shortcut_command,
};
use crate::state::run_store::sides::cut_links;
use crate::state::run_store::{NoticeKind, SelectedItem};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::ServerId;
use wavetank_sim::{Action, Endpoint, PacketName, World};

const MESSAGE: PageCommand = PageCommand {
    target_kind: CommandTargetKind::Message,
    location: CommandButtonLocation::Message,
    ..DEFAULTS
};
const LINK: PageCommand = PageCommand {
    target_kind: CommandTargetKind::Link,
    location: CommandButtonLocation::Link,
    class: "small",
    ..DEFAULTS
};

const BOTH_WAYS: PageCommand = PageCommand {
    target_kind: CommandTargetKind::Link,
    location: CommandButtonLocation::Explore,
    is_quick_action: |_| true,
    ..DEFAULTS
};

/// Lists the directions of the target link that are cut, or those that are not.
fn list_directions(
    world: &World,
    on: CommandTarget,
    are_cut: bool,
) -> impl Iterator<Item = (ServerId, ServerId)> {
    let both = if let CommandTarget::Link(a, b) = on { vec![(a, b), (b, a)] } else { Vec::new() };
    both.into_iter().filter(move |(from, to)| world.network().cuts()[from.slot()].contains(*to) == are_cut)
}

/// Builds an action for the target message.
fn on_message(on: CommandTarget, action: impl FnOnce(PacketName) -> Action) -> Vec<Action> {
    if let CommandTarget::Message(message) = on { vec![action(message)] } else { Vec::new() }
}

/// Builds an action for the target link.
fn on_link(on: CommandTarget, action: impl FnOnce(ServerId, ServerId) -> Action) -> Vec<Action> {
    if let CommandTarget::Link(from, to) = on { vec![action(from, to)] } else { Vec::new() }
}

fn is_held(context: &CommandContext, on: CommandTarget) -> bool {
    let CommandTarget::Message(name) = on else { return false };
    context.with_world(|world| world.network().packet(name).is_some_and(|packet| packet.held))
}

fn is_cut(context: &CommandContext, on: CommandTarget) -> bool {
    let CommandTarget::Link(from, to) = on else { return false };
    context.with_world(|world: &World| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to)))
}

/// Returns the name of the target link's sender, for labels.
fn sender_name(on: CommandTarget) -> LocalizedTextArgument {
    if let CommandTarget::Link(from, _) = on { from.into() } else { "".into() }
}

/// Returns the name of the target link's receiver, for labels.
fn receiver_name(on: CommandTarget) -> LocalizedTextArgument {
    if let CommandTarget::Link(_, to) = on { to.into() } else { "".into() }
}

pub const COMMANDS: &[PageCommand] = &[
    shortcut_command(
        "next-message",
        "M",
        || say!("act-next-message-key"),
        |context, _| select_next(context, 1),
    ),
    shortcut_command(
        "previous-message",
        "N",
        || say!("act-previous-message-key"),
        |context, _| select_next(context, -1),
    ),
    PageCommand {
        name: "deliver",
        is_quick_action: |_| true,
        key: "V",
        label: Fixed(|| say!("act-deliver")),
        hint: Fixed(|| say!("act-deliver-hint")),
        key_help: Some(|| say!("act-deliver-key")),
        effect: Actions(|_, on| on_message(on, |message| Action::Deliver { message })),
        ..MESSAGE
    },
    PageCommand {
        name: "drop",
        is_quick_action: |_| true,
        key: "D",
        label: Fixed(|| say!("act-drop")),
        hint: Fixed(|| say!("act-drop-hint")),
        key_help: Some(|| say!("act-drop-key")),
        class: "danger",
        effect: Actions(|_, on| on_message(on, |message| Action::Drop { message })),
        ..MESSAGE
    },
    PageCommand {
        name: "duplicate",
        key: "U",
        label: Fixed(|| say!("act-duplicate")),
        hint: Fixed(|| say!("act-duplicate-hint")),
        key_help: Some(|| say!("act-duplicate-key")),
        effect: Actions(|_, on| on_message(on, |message| Action::Duplicate { message })),
        ..MESSAGE
    },
    PageCommand {
        name: "hold",
        key: ";",
        label: Fixed(|| say!("act-hold")),
        hint: Fixed(|| say!("act-hold-hint")),
        key_help: Some(|| say!("act-hold-key")),
        is_visible: |context, on| !is_held(context, on),
        effect: Actions(|_, on| on_message(on, |message| Action::Hold { message })),
        ..MESSAGE
    },
    PageCommand {
        name: "release",
        is_quick_action: |_| true,
        key: ";",
        label: Fixed(|| say!("act-release")),
        hint: Fixed(|| say!("act-release-hint")),
        is_visible: is_held,
        effect: Actions(|_, on| on_message(on, |message| Action::Release { message })),
        ..MESSAGE
    },
    PageCommand {
        name: "cut-link",
        label: Fixed(|| say!("act-cut-way")),
        hint: Fixed(|| say!("act-cut-link-hint")),
        is_visible: |context, on| context.with_world(|world| list_directions(world, on, false).count() > 0),
        effect: Actions(|world, on| cut_links(world, &Vec::from_iter(list_directions(world, on, false)))),
        ..BOTH_WAYS
    },
    PageCommand {
        name: "mend-link",
        label: Fixed(|| say!("act-mend-way")),
        hint: Fixed(|| say!("act-mend-link-hint")),
        is_visible: |context, on| context.with_world(|world| list_directions(world, on, true).count() > 0),
        effect: Actions(|world, on| {
            list_directions(world, on, true).map(|(from, to)| Action::Mend { from, to }).collect()
        }),
        ..BOTH_WAYS
    },
    PageCommand {
        name: "cut-way",
        console_command: "cut",
        label: Fixed(|| say!("act-cut-way")),
        hint: Computed(|_, on| say!("act-cut-way-hint", from = sender_name(on), to = receiver_name(on))),
        is_visible: |context, on| !is_cut(context, on),
        effect: Actions(|_, on| on_link(on, |from, to| Action::Cut { from, to })),
        ..LINK
    },
    PageCommand {
        name: "mend-way",
        console_command: "mend",
        label: Fixed(|| say!("act-mend-way")),
        hint: Computed(|_, on| say!("act-mend-way-hint", from = sender_name(on), to = receiver_name(on))),
        class: "small is-cut",
        is_visible: is_cut,
        effect: Actions(|_, on| on_link(on, |from, to| Action::Mend { from, to })),
        ..LINK
    },
    PageCommand {
        name: "send",
        location: CommandButtonLocation::Sends,
        console_command: "send",
        label: Computed(|_, on| say!("act-send", to = receiver_name(on))),
        hint: Fixed(|| say!("act-send-hint")),
        effect: Actions(|_, on| on_link(on, |from, to| Action::Send { from, to, empty: false })),
        ..LINK
    },
    PageCommand {
        name: "send-heartbeat",
        location: CommandButtonLocation::Sends,
        console_command: "send",
        label: Computed(|_, on| say!("act-send-heartbeat", to = receiver_name(on))),
        hint: Fixed(|| say!("act-send-heartbeat-hint")),
        effect: Actions(|_, on| on_link(on, |from, to| Action::Send { from, to, empty: true })),
        ..LINK
    },
];

/// Selects the next (`by` = 1) or previous (-1) message in flight, by arrival time.
fn select_next(context: &CommandContext, by: isize) {
    let names = context.with_world(|world| {
        let names = world.network().packets().map(|packet| (packet.arrives_us, packet.name));
        wavetank_base::collections::by_key(names, |name| *name)
    });
    let here = match context.run_store.selection().get() {
        Some(SelectedItem::Message(name)) => names.iter().position(|(_, other)| *other == name),
        _ => None,
    };

    let count = names.len() as isize;
    if count == 0 {
        context.run_store.notify(NoticeKind::Note, say!("act-no-message"));
        return;
    }

    let first = if by > 0 { 0 } else { count - 1 };
    let place = here.map_or(first, |here| (here as isize + by).rem_euclid(count));
    context.run_store.selection().set(Some(SelectedItem::Message(names[place as usize].1)));
}

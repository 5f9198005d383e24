//! Commands for messages in flight and for network links.

use super::{Do, Does, Kind, On, Place, ROW, Scene, Text, shortcut};
use crate::i18n::{Arg, say};
use crate::raft::ServerId;
use crate::sim::{Action, Endpoint, PacketName, World};
use crate::ui::state::tank::{Selected, Tone};

const MESSAGE: Do = Do { on: Kind::Message, place: Place::Message, ..ROW };
const WAY: Do = Do { on: Kind::Way, place: Place::Way, class: "small", ..ROW };

/// Builds an action for the target message.
fn one(on: On, action: impl FnOnce(PacketName) -> Action) -> Vec<Action> {
    if let On::Message(message) = on { vec![action(message)] } else { Vec::new() }
}

/// Builds an action for the target link.
fn way(on: On, action: impl FnOnce(ServerId, ServerId) -> Action) -> Vec<Action> {
    if let On::Way(from, to) = on { vec![action(from, to)] } else { Vec::new() }
}

fn is_held(context: &Scene, on: On) -> bool {
    let On::Message(name) = on else { return false };
    context.world(|world| world.network().packet(name).is_some_and(|packet| packet.held))
}

fn is_cut(context: &Scene, on: On) -> bool {
    let On::Way(from, to) = on else { return false };
    context.world(|world: &World| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to)))
}

/// Returns the name of the target link's sender, for labels.
fn sender(on: On) -> Arg {
    if let On::Way(from, _) = on { from.into() } else { "".into() }
}

/// Returns the name of the target link's receiver, for labels.
fn receiver(on: On) -> Arg {
    if let On::Way(_, to) = on { to.into() } else { "".into() }
}

pub const ROWS: &[Do] = &[
    shortcut("next-message", "M", || say!("act-next-message-key"), |context, _| select_next(context, 1)),
    shortcut(
        "previous-message",
        "N",
        || say!("act-previous-message-key"),
        |context, _| select_next(context, -1),
    ),
    Do {
        name: "deliver",
        beside: true,
        key: "V",
        label: Text::Is(|| say!("act-deliver")),
        hint: Text::Is(|| say!("act-deliver-hint")),
        told: Some(|| say!("act-deliver-key")),
        does: Does::Actions(|_, on| one(on, |message| Action::Deliver { message })),
        ..MESSAGE
    },
    Do {
        name: "drop",
        beside: true,
        key: "D",
        label: Text::Is(|| say!("act-drop")),
        hint: Text::Is(|| say!("act-drop-hint")),
        told: Some(|| say!("act-drop-key")),
        class: "danger",
        does: Does::Actions(|_, on| one(on, |message| Action::Drop { message })),
        ..MESSAGE
    },
    Do {
        name: "duplicate",
        key: "U",
        label: Text::Is(|| say!("act-duplicate")),
        hint: Text::Is(|| say!("act-duplicate-hint")),
        told: Some(|| say!("act-duplicate-key")),
        does: Does::Actions(|_, on| one(on, |message| Action::Duplicate { message })),
        ..MESSAGE
    },
    Do {
        name: "hold",
        key: ";",
        label: Text::Is(|| say!("act-hold")),
        hint: Text::Is(|| say!("act-hold-hint")),
        told: Some(|| say!("act-hold-key")),
        shows: |context, on| !is_held(context, on),
        does: Does::Actions(|_, on| one(on, |message| Action::Hold { message })),
        ..MESSAGE
    },
    Do {
        name: "release",
        beside: true,
        key: ";",
        label: Text::Is(|| say!("act-release")),
        hint: Text::Is(|| say!("act-release-hint")),
        shows: is_held,
        does: Does::Actions(|_, on| one(on, |message| Action::Release { message })),
        ..MESSAGE
    },
    Do {
        name: "cut-way",
        command: "cut",
        label: Text::Is(|| say!("act-cut-way")),
        hint: Text::Of(|_, on| say!("act-cut-way-hint", from = sender(on), to = receiver(on))),
        shows: |context, on| !is_cut(context, on),
        does: Does::Actions(|_, on| way(on, |from, to| Action::Cut { from, to })),
        ..WAY
    },
    Do {
        name: "mend-way",
        command: "mend",
        label: Text::Is(|| say!("act-mend-way")),
        hint: Text::Of(|_, on| say!("act-mend-way-hint", from = sender(on), to = receiver(on))),
        class: "small is-cut",
        shows: is_cut,
        does: Does::Actions(|_, on| way(on, |from, to| Action::Mend { from, to })),
        ..WAY
    },
    Do {
        name: "send",
        place: Place::Sends,
        command: "send",
        label: Text::Of(|_, on| say!("act-send", to = receiver(on))),
        hint: Text::Is(|| say!("act-send-hint")),
        does: Does::Actions(|_, on| way(on, |from, to| Action::Send { from, to, empty: false })),
        ..WAY
    },
    Do {
        name: "send-heartbeat",
        place: Place::Sends,
        command: "send",
        label: Text::Of(|_, on| say!("act-send-heartbeat", to = receiver(on))),
        hint: Text::Is(|| say!("act-send-heartbeat-hint")),
        does: Does::Actions(|_, on| way(on, |from, to| Action::Send { from, to, empty: true })),
        ..WAY
    },
];

/// Selects the next (`by` = 1) or previous (-1) message in flight, by arrival time.
fn select_next(context: &Scene, by: isize) {
    let names = context.world(|world| {
        let names = world.network().packets().map(|packet| (packet.arrives_us, packet.name));
        crate::collections::by_key(names, |name| *name)
    });
    let here = match context.tank.selected() {
        Some(Selected::Message(name)) => names.iter().position(|(_, other)| *other == name),
        _ => None,
    };

    let count = names.len() as isize;
    if count == 0 {
        context.tank.notify(Tone::Note, say!("act-no-message"));
        return;
    }

    let first = if by > 0 { 0 } else { count - 1 };
    let place = here.map_or(first, |here| (here as isize + by).rem_euclid(count));
    context.tank.select(Some(Selected::Message(names[place as usize].1)));
}

//! Commands that add and remove servers, and transfer leadership.

use super::{Do, Does, Kind, On, Place, ROW, Scene, Text};
use crate::i18n::{Arg, Said, say};
use crate::raft::{Change, ServerId};
use crate::sim::{Action, Refusal, World};
use crate::ui::state::tank::place::in_sight;
use crate::ui::state::tank::{Selected, Tone};
use crate::ui::words::sentence;

const MEMBERSHIP: Do = Do { on: Kind::Server, place: Place::Membership, class: "small", ..ROW };
const ADD: Do = Do {
    place: Place::Members,
    command: "add",
    shows: |context, _| next(context).is_some(),
    unless: no_other,
    ..ROW
};

/// Returns the id of the next server to add, or `None` if the cluster is full.
fn next(context: &Scene) -> Option<ServerId> {
    ServerId::new(context.world(|world| world.servers().len() as u8) + 1)
}

/// Returns the name of the next server to add, for labels.
fn next_name(context: &Scene) -> Arg {
    next(context).map_or_else(|| "".into(), Arg::from)
}

fn no_other(context: &Scene, _: On) -> Option<Said> {
    context.world(|world| in_sight(world).is_joint()).then(|| say!("act-change-under-way"))
}

/// Boots a new server, selects it, and asks the leader to add it. If the leader refuses, the server stays
/// outside the cluster and a notice says why.
fn add(context: &Scene, learner: bool) {
    let tank = context.tank;
    let Some(server) = next(context) else {
        return tank.notify(Tone::Trouble, sentence(Refusal::Full));
    };
    if let Err(why) = super::attempt(tank, Action::Boot { server }) {
        return tank.notify(Tone::Trouble, sentence(why));
    }
    let change = if learner { Change::Learner(server) } else { Change::Add(server) };
    if let Err(why) = super::attempt(tank, Action::Change { change, at: None }) {
        let why = why.to_string();
        tank.notify(Tone::Trouble, say!("act-waits-outside", server, why, learner));
    }
    tank.select(Some(Selected::Server(server)));
}

/// Returns the membership change for the target server.
fn change(on: On, change: fn(ServerId) -> Change) -> Vec<Action> {
    if let On::Server(id) = on { vec![Action::Change { change: change(id), at: None }] } else { Vec::new() }
}

/// Whether the displayed configuration allows this change for the target server.
fn can(context: &Scene, on: On, change: fn(ServerId) -> Change) -> bool {
    let On::Server(id) = on else { return false };
    context.world(|world| in_sight(world).changed_by(change(id)).is_ok())
}

/// Whether the server is a member already.
fn is_member(context: &Scene, on: On) -> bool {
    let On::Server(id) = on else { return false };
    context.world(|world| in_sight(world).members().contains(id))
}

/// Whether leadership can be transferred to the target: a running voter that is not the leader.
fn may_lead(context: &Scene, on: On) -> bool {
    let On::Server(id) = on else { return false };
    let follows =
        |world: &World| world.server(id).is_some_and(|server| server.up && !server.node.is_leader());
    context.world(|world| in_sight(world).voters.contains(id) && follows(world))
}

pub const ROWS: &[Do] = &[
    Do {
        name: "add",
        place: Place::Stage,
        key: "+",
        label: Text::Of(|context, _| say!("act-add", server = next_name(context))),
        hint: Text::Of(|context, _| say!("act-add-hint", server = next_name(context))),
        told: Some(|| say!("act-add-key")),
        class: "small",
        does: Does::This(|context, _| add(context, false)),
        ..ADD
    },
    Do {
        name: "members",
        place: Place::Stage,
        key: "E",
        command: "config",
        label: Text::Is(|| say!("act-members")),
        hint: Text::Is(|| say!("act-members-hint")),
        class: "small",
        does: Does::This(|context, _| context.tank.select(Some(Selected::Members))),
        ..ROW
    },
    Do {
        name: "add-voter",
        label: Text::Of(|context, _| say!("act-add-voter", server = next_name(context))),
        hint: Text::Of(|context, _| say!("act-add-voter-hint", server = next_name(context))),
        does: Does::This(|context, _| add(context, false)),
        ..ADD
    },
    Do {
        name: "add-learner",
        command: "learner",
        label: Text::Of(|context, _| say!("act-add-learner", server = next_name(context))),
        hint: Text::Of(|context, _| say!("act-add-learner-hint", server = next_name(context))),
        does: Does::This(|context, _| add(context, true)),
        ..ADD
    },
    Do {
        name: "leave-joint",
        place: Place::Members,
        command: "leave",
        label: Text::Is(|| say!("act-leave")),
        hint: Text::Is(|| say!("act-leave-hint")),
        shows: |context, _| context.world(|world| in_sight(world).is_joint()),
        does: Does::Actions(|_, _| vec![Action::Change { change: Change::Leave, at: None }]),
        ..ROW
    },
    Do {
        name: "make-leader",
        key: ">",
        command: "transfer",
        label: Text::Is(|| say!("act-make-leader")),
        hint: Text::Is(|| say!("act-make-leader-hint")),
        told: Some(|| say!("act-make-leader-key")),
        does: Does::Actions(|_, on| {
            if let On::Server(to) = on { vec![Action::Transfer { to, at: None }] } else { Vec::new() }
        }),
        shows: may_lead,
        ..MEMBERSHIP
    },
    Do {
        name: "make-learner",
        command: "learner",
        label: Text::Of(|context, on| say!("act-make-learner", member = is_member(context, on))),
        hint: Text::Is(|| say!("act-make-learner-hint")),
        shows: |context, on| can(context, on, Change::Learner),
        does: Does::Actions(|_, on| change(on, Change::Learner)),
        ..MEMBERSHIP
    },
    Do {
        name: "promote",
        command: "add",
        label: Text::Of(|context, on| say!("act-promote", member = is_member(context, on))),
        hint: Text::Is(|| say!("act-promote-hint")),
        shows: |context, on| can(context, on, Change::Add),
        does: Does::Actions(|_, on| change(on, Change::Add)),
        ..MEMBERSHIP
    },
    Do {
        name: "remove",
        command: "remove",
        label: Text::Is(|| say!("act-remove")),
        hint: Text::Is(|| say!("act-remove-hint")),
        shows: |context, on| can(context, on, Change::Remove),
        does: Does::Actions(|_, on| change(on, Change::Remove)),
        ..MEMBERSHIP
    },
    Do {
        name: "leave",
        command: "leave",
        label: Text::Is(|| say!("act-leave")),
        hint: Text::Is(|| say!("act-leave-hint")),
        shows: |context, on| can(context, on, |_| Change::Leave),
        does: Does::Actions(|_, on| change(on, |_| Change::Leave)),
        ..MEMBERSHIP
    },
];

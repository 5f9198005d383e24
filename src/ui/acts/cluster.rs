//! Commands for the whole cluster: crashing the leader, partitions, manual mode and client requests.

use super::{Do, Does, Place, ROW, Scene, Text};
use crate::i18n::{all, say};
use crate::raft::{ServerId, ServerSet};
use crate::sim::{Action, World};
use crate::ui::state::page_state::Change;
use crate::ui::words::schedule_text;

const CLUSTER: Do = Do { place: Place::Cluster, ..ROW };

/// Returns the two sides of the partition being built, or `None` if one is empty.
fn sides(context: &Scene) -> Option<Vec<ServerSet>> {
    let all = ServerSet::first(context.world(|world| world.servers().len() as u8));
    let side = context.page.partition.filter(|side| !side.is_empty() && *side != all)?;
    Some(vec![all.minus(side), side])
}

/// The server that leads in the latest term.
fn leader(world: &World) -> Option<ServerId> {
    world.leader().map(|server| server.node.id())
}

/// Returns the actions that restart all crashed servers and resume all paused ones.
fn bring_all_back(world: &World) -> Vec<Action> {
    let stopped = world.servers().iter().filter(|server| !server.is_active() && !server.retired);
    let back = |up: bool, server| if up { Action::Resume { server } } else { Action::Restart { server } };
    stopped.map(|server| back(server.up, server.node.id())).collect()
}

pub const ROWS: &[Do] = &[
    Do {
        name: "ask",
        key: "C",
        command: "put",
        told: Some(|| say!("act-ask-key")),
        does: Does::This(|context, _| _ = super::ask(context.tank, "", None, None)),
        ..ROW
    },
    Do {
        name: "crash-leader",
        command: "kill",
        label: Text::Is(|| say!("act-crash-leader")),
        hint: Text::Is(|| say!("act-crash-leader-hint")),
        unless: |context, _| context.world(leader).is_none().then(|| say!("act-no-leader")),
        does: Does::Actions(|world, _| {
            leader(world).map(|server| vec![Action::Crash { server }]).unwrap_or_default()
        }),
        ..CLUSTER
    },
    Do {
        name: "restart-leader",
        key: "R",
        told: Some(|| say!("act-restart-leader-key")),
        unless: |context, _| context.world(leader).is_none().then(|| say!("act-no-leader")),
        does: Does::Actions(|world, _| {
            leader(world)
                .map(|server| vec![Action::Crash { server }, Action::Restart { server }])
                .unwrap_or_default()
        }),
        ..ROW
    },
    Do {
        name: "bring-all-back",
        key: "B",
        label: Text::Is(|| say!("act-bring-all-back")),
        hint: Text::Is(|| say!("act-bring-all-back-key")),
        unless: |context, _| context.world(bring_all_back).is_empty().then(|| say!("act-all-run")),
        does: Does::Actions(|world, _| bring_all_back(world)),
        ..ROW
    },
    Do {
        name: "partition",
        key: "P",
        command: "partition",
        label: Text::Is(|| say!("act-partition")),
        hint: Text::Is(|| say!("act-partition-hint")),
        told: Some(|| say!("act-partition-key")),
        shows: |context, _| context.page.partition.is_none(),
        does: Does::This(|context, _| context.page.dispatch(Change::Partition(true))),
        ..CLUSTER
    },
    Do {
        name: "heal",
        key: "H",
        command: "heal",
        label: Text::Is(|| say!("act-heal")),
        hint: Text::Is(|| say!("act-heal-hint")),
        shows: |context, _| context.page.partition.is_none(),
        does: Does::Actions(|_, _| vec![Action::Heal]),
        ..CLUSTER
    },
    Do {
        name: "cut",
        place: Place::Partition,
        key: "Enter",
        command: "partition",
        label: Text::Is(|| say!("act-cut")),
        hint: Text::Is(|| say!("act-cut-hint")),
        class: "primary",
        shows: |context, _| context.page.partition.is_some(),
        unless: |context, _| sides(context).is_none().then(|| say!("act-no-side")),
        does: Does::This(|context, _| {
            if let Some(groups) = sides(context) {
                super::act(context.tank, Action::Partition { groups });
                context.page.dispatch(Change::Partition(false));
            }
        }),
        ..ROW
    },
    Do {
        name: "cancel-partition",
        place: Place::Partition,
        label: Text::Is(|| say!("act-cancel-partition")),
        hint: Text::Is(|| say!("act-cancel-partition-hint")),
        shows: |context, _| context.page.partition.is_some(),
        does: Does::This(|context, _| context.page.dispatch(Change::Partition(false))),
        ..ROW
    },
    Do {
        name: "calm",
        command: "schedule",
        label: Text::Of(|context, _| {
            say!("act-calm", count = context.world(|world| world.schedules().running().len()))
        }),
        hint: Text::Of(|context, _| {
            let running = context.world(|world| all(world.schedules().running().iter().map(schedule_text)));
            say!("act-calm-hint", running)
        }),
        shows: |context, _| context.world(|world| !world.schedules().running().is_empty()),
        does: Does::Actions(|_, _| vec![Action::Calm]),
        ..CLUSTER
    },
    Do {
        name: "manual",
        key: "G",
        label: Text::Is(|| say!("act-manual")),
        hint: Text::Is(|| say!("act-manual-hint")),
        told: Some(|| say!("act-manual-key")),
        pressed: Some(|context| context.world(World::is_manual)),
        does: Does::Actions(|world, _| vec![Action::Manual { on: !world.is_manual() }]),
        ..CLUSTER
    },
];

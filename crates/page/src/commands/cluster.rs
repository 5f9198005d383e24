//! Commands for the whole cluster: crashing the leader, partitions, manual mode and client requests.

use super::CommandEffect::{Actions, Callback, Change};
use super::CommandLabelSource::{Computed, Fixed};
use super::{CommandButtonLocation, CommandContext, DEFAULTS, PageCommand};
use crate::labels::schedule_text;
use crate::state::page_state::PageStateChange;
use crate::state::run_store::membership::displayed_configuration;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{all, say};
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::{Action, Server, World};

const CLUSTER: PageCommand = PageCommand { location: CommandButtonLocation::Explore, ..DEFAULTS };

/// Returns the two sides of the partition being built, or `None` if one is empty.
fn partition_sides(context: &CommandContext) -> Option<Vec<ServerSet>> {
    let all = ServerSet::first(context.with_world(|world| world.servers().len() as u8));
    let side = context.page.partition.filter(|side| !side.is_empty() && *side != all)?;
    Some(vec![all.minus(side), side])
}

/// The server that leads in the latest term.
fn leader(world: &World) -> Option<ServerId> {
    world.leader().map(|server| server.node.id())
}

/// Returns the leader, or else any voter, with as many of the next voters as leave the others a running majority.
fn find_minority(world: &World) -> Option<ServerSet> {
    let voters = displayed_configuration(world).all_voters();
    let running: Vec<_> =
        voters.iter().filter(|id| world.server(*id).is_some_and(Server::is_active)).collect();
    let first = leader(world).or(running.first().copied()).or(world.ids().next())?;
    let spare = running.len().saturating_sub(voters.len() as usize / 2 + 1);
    let next = by_key(running, |id| (*id < first, *id)).into_iter().filter(|id| *id != first);
    (world.servers().len() > 1).then(|| next.take(spare.saturating_sub(1)).chain([first]).collect())
}

/// Returns the actions that restart all crashed servers and resume all paused ones.
fn bring_all_back(world: &World) -> Vec<Action> {
    let stopped = world.servers().iter().filter(|server| !server.is_active() && !server.retired);
    let back = |up: bool, server| if up { Action::Resume { server } } else { Action::Restart { server } };
    stopped.map(|server| back(server.up, server.node.id())).collect()
}

pub const COMMANDS: &[PageCommand] = &[
    PageCommand {
        name: "ask",
        key: "C",
        console_command: "put",
        key_help: Some(|| say!("act-ask-key")),
        effect: Callback(|context, _| {
            _ = super::submit_request(context.run_store, "", super::RequestRoute::Leader)
        }),
        ..DEFAULTS
    },
    PageCommand {
        name: "crash-leader",
        console_command: "kill",
        label: Fixed(|| say!("act-crash-leader")),
        hint: Fixed(|| say!("act-crash-leader-hint")),
        disabled_if: |context, _| context.with_world(leader).is_none().then(|| say!("act-no-leader")),
        effect: Actions(|world, _| {
            leader(world).map(|server| vec![Action::Crash { server }]).unwrap_or_default()
        }),
        ..CLUSTER
    },
    PageCommand {
        name: "restart-leader",
        key: "R",
        key_help: Some(|| say!("act-restart-leader-key")),
        disabled_if: |context, _| context.with_world(leader).is_none().then(|| say!("act-no-leader")),
        effect: Actions(|world, _| {
            leader(world)
                .map(|server| vec![Action::Crash { server }, Action::Restart { server }])
                .unwrap_or_default()
        }),
        ..DEFAULTS
    },
    PageCommand {
        name: "bring-all-back",
        key: "B",
        label: Fixed(|| say!("act-bring-all-back")),
        hint: Fixed(|| say!("act-bring-all-back-key")),
        disabled_if: |context, _| context.with_world(bring_all_back).is_empty().then(|| say!("act-all-run")),
        effect: Actions(|world, _| bring_all_back(world)),
        ..DEFAULTS
    },
    PageCommand {
        name: "cut-off-leader",
        key: "P",
        console_command: "partition",
        label: Fixed(|| say!("act-partition")),
        hint: Fixed(|| say!("act-cut-off-leader-hint")),
        disabled_if: |context, _| context.with_world(find_minority).is_none().then(|| say!("act-one-server")),
        effect: Actions(|world, _| {
            let sides = |minority| vec![minority, world.ids().collect::<ServerSet>().minus(minority)];
            Vec::from_iter(find_minority(world).map(|minority| Action::Partition { groups: sides(minority) }))
        }),
        ..CLUSTER
    },
    PageCommand {
        name: "partition",
        location: CommandButtonLocation::Programs,
        console_command: "partition",
        label: Fixed(|| say!("act-partition")),
        hint: Fixed(|| say!("act-partition-hint")),
        is_visible: |context, _| context.page.partition.is_none(),
        effect: Change(|_| PageStateChange::Partition(true)),
        ..DEFAULTS
    },
    PageCommand {
        name: "heal",
        key: "H",
        console_command: "heal",
        label: Fixed(|| say!("act-heal")),
        hint: Fixed(|| say!("act-heal-hint")),
        is_visible: |context, _| context.page.partition.is_none(),
        effect: Actions(|_, _| vec![Action::Heal]),
        ..CLUSTER
    },
    PageCommand {
        name: "cut",
        location: CommandButtonLocation::Partition,
        key: "Enter",
        console_command: "partition",
        label: Fixed(|| say!("act-cut")),
        hint: Fixed(|| say!("act-cut-hint")),
        class: "primary",
        is_visible: |context, _| context.page.partition.is_some(),
        disabled_if: |context, _| partition_sides(context).is_none().then(|| say!("act-no-side")),
        effect: Callback(|context, _| {
            if let Some(groups) = partition_sides(context) {
                super::dispatch_action(context.run_store, Action::Partition { groups });
                context.page.dispatch(PageStateChange::Partition(false));
            }
        }),
        ..DEFAULTS
    },
    PageCommand {
        name: "cancel-partition",
        location: CommandButtonLocation::Partition,
        label: Fixed(|| say!("act-cancel-partition")),
        hint: Fixed(|| say!("act-cancel-partition-hint")),
        is_visible: |context, _| context.page.partition.is_some(),
        effect: Change(|_| PageStateChange::Partition(false)),
        ..DEFAULTS
    },
    PageCommand {
        name: "calm",
        console_command: "schedule",
        label: Computed(|context, _| {
            say!("act-calm", count = context.with_world(|world| world.schedules().running().len()))
        }),
        hint: Computed(|context, _| {
            let running =
                context.with_world(|world| all(world.schedules().running().iter().map(schedule_text)));
            say!("act-calm-hint", running)
        }),
        is_visible: |context, _| context.with_world(|world| !world.schedules().running().is_empty()),
        effect: Actions(|_, _| vec![Action::Calm]),
        ..CLUSTER
    },
    PageCommand {
        name: "manual",
        key: "G",
        label: Fixed(|| say!("act-manual")),
        hint: Fixed(|| say!("act-manual-hint")),
        key_help: Some(|| say!("act-manual-key")),
        pressed: Some(|context| context.with_world(World::is_manual)),
        effect: Actions(|world, _| vec![Action::Manual { on: !world.is_manual() }]),
        ..CLUSTER
    },
];

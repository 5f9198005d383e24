//! Commands that add and remove servers, and transfer leadership.

use super::{
    ButtonLocation, CommandContext, CommandEffect, CommandTarget, CommandTargetKind, CommandText, DEFAULTS,
    PageCommand,
};
use crate::i18n::{LocalizedText, TextArgument, say};
use crate::raft::{ConfigChange, ServerId};
use crate::sim::{Action, ActionRefusal, World};
use crate::ui::labels::sentence;
use crate::ui::state::run_store::membership::displayed_configuration;
use crate::ui::state::run_store::{NoticeKind, SelectedItem};

const MEMBERSHIP: PageCommand = PageCommand {
    target_kind: CommandTargetKind::Server,
    location: ButtonLocation::Membership,
    class: "small",
    ..DEFAULTS
};
const ADD: PageCommand = PageCommand {
    location: ButtonLocation::Members,
    console_command: "add",
    is_visible: |context, _| next_server(context).is_some(),
    disabled_if: change_in_progress,
    ..DEFAULTS
};

/// Returns the id of the next server to add, or `None` if the cluster is full.
fn next_server(context: &CommandContext) -> Option<ServerId> {
    ServerId::new(context.world(|world| world.servers().len() as u8) + 1)
}

/// Returns the name of the next server to add, for labels.
fn next_name(context: &CommandContext) -> TextArgument {
    next_server(context).map_or_else(|| "".into(), TextArgument::from)
}

fn change_in_progress(context: &CommandContext, _: CommandTarget) -> Option<LocalizedText> {
    context.world(|world| displayed_configuration(world).is_joint()).then(|| say!("act-change-under-way"))
}

/// Boots a new server, selects it, and asks the leader to add it. If the leader refuses, the server stays
/// outside the cluster and a notice says why.
fn add(context: &CommandContext, learner: bool) {
    let run_store = context.run_store;
    let Some(server) = next_server(context) else {
        return run_store.notify(NoticeKind::Error, sentence(ActionRefusal::Full));
    };
    if let Err(why) = super::try_dispatch(run_store, Action::Boot { server }) {
        return run_store.notify(NoticeKind::Error, sentence(why));
    }
    let change = if learner { ConfigChange::Learner(server) } else { ConfigChange::Add(server) };
    if let Err(why) = super::try_dispatch(run_store, Action::Change { change, at: None }) {
        let why = why.to_string();
        run_store.notify(NoticeKind::Error, say!("act-waits-outside", server, why, learner));
    }
    run_store.select(Some(SelectedItem::Server(server)));
}

/// Returns the membership change for the target server.
fn change(on: CommandTarget, change: fn(ServerId) -> ConfigChange) -> Vec<Action> {
    if let CommandTarget::Server(id) = on {
        vec![Action::Change { change: change(id), at: None }]
    } else {
        Vec::new()
    }
}

/// Whether the displayed configuration allows this change for the target server.
fn can_change(context: &CommandContext, on: CommandTarget, change: fn(ServerId) -> ConfigChange) -> bool {
    let CommandTarget::Server(id) = on else { return false };
    context.world(|world| displayed_configuration(world).changed_by(change(id)).is_ok())
}

/// Whether the server is a member already.
fn is_member(context: &CommandContext, on: CommandTarget) -> bool {
    let CommandTarget::Server(id) = on else { return false };
    context.world(|world| displayed_configuration(world).members().contains(id))
}

/// Whether leadership can be transferred to the target: a running voter that is not the leader.
fn may_lead(context: &CommandContext, on: CommandTarget) -> bool {
    let CommandTarget::Server(id) = on else { return false };
    let follows =
        |world: &World| world.server(id).is_some_and(|server| server.up && !server.node.is_leader());
    context.world(|world| displayed_configuration(world).voters.contains(id) && follows(world))
}

pub const COMMANDS: &[PageCommand] = &[
    PageCommand {
        name: "add",
        location: ButtonLocation::ClusterTools,
        key: "+",
        label: CommandText::Computed(|context, _| say!("act-add", server = next_name(context))),
        hint: CommandText::Computed(|context, _| say!("act-add-hint", server = next_name(context))),
        key_help: Some(|| say!("act-add-key")),
        class: "small",
        effect: CommandEffect::Callback(|context, _| add(context, false)),
        ..ADD
    },
    PageCommand {
        name: "members",
        location: ButtonLocation::ClusterTools,
        key: "E",
        console_command: "config",
        label: CommandText::Fixed(|| say!("act-members")),
        hint: CommandText::Fixed(|| say!("act-members-hint")),
        class: "small",
        effect: CommandEffect::Callback(|context, _| context.run_store.select(Some(SelectedItem::Members))),
        ..DEFAULTS
    },
    PageCommand {
        name: "add-voter",
        label: CommandText::Computed(|context, _| say!("act-add-voter", server = next_name(context))),
        hint: CommandText::Computed(|context, _| say!("act-add-voter-hint", server = next_name(context))),
        effect: CommandEffect::Callback(|context, _| add(context, false)),
        ..ADD
    },
    PageCommand {
        name: "add-learner",
        console_command: "learner",
        label: CommandText::Computed(|context, _| say!("act-add-learner", server = next_name(context))),
        hint: CommandText::Computed(|context, _| say!("act-add-learner-hint", server = next_name(context))),
        effect: CommandEffect::Callback(|context, _| add(context, true)),
        ..ADD
    },
    PageCommand {
        name: "leave-joint",
        location: ButtonLocation::Members,
        console_command: "leave",
        label: CommandText::Fixed(|| say!("act-leave")),
        hint: CommandText::Fixed(|| say!("act-leave-hint")),
        is_visible: |context, _| context.world(|world| displayed_configuration(world).is_joint()),
        effect: CommandEffect::Actions(|_, _| vec![Action::Change { change: ConfigChange::Leave, at: None }]),
        ..DEFAULTS
    },
    PageCommand {
        name: "make-leader",
        key: ">",
        console_command: "transfer",
        label: CommandText::Fixed(|| say!("act-make-leader")),
        hint: CommandText::Fixed(|| say!("act-make-leader-hint")),
        key_help: Some(|| say!("act-make-leader-key")),
        effect: CommandEffect::Actions(|_, on| {
            if let CommandTarget::Server(to) = on {
                vec![Action::Transfer { to, at: None }]
            } else {
                Vec::new()
            }
        }),
        is_visible: may_lead,
        ..MEMBERSHIP
    },
    PageCommand {
        name: "make-learner",
        console_command: "learner",
        label: CommandText::Computed(|context, on| say!("act-make-learner", member = is_member(context, on))),
        hint: CommandText::Fixed(|| say!("act-make-learner-hint")),
        is_visible: |context, on| can_change(context, on, ConfigChange::Learner),
        effect: CommandEffect::Actions(|_, on| change(on, ConfigChange::Learner)),
        ..MEMBERSHIP
    },
    PageCommand {
        name: "promote",
        console_command: "add",
        label: CommandText::Computed(|context, on| say!("act-promote", member = is_member(context, on))),
        hint: CommandText::Fixed(|| say!("act-promote-hint")),
        is_visible: |context, on| can_change(context, on, ConfigChange::Add),
        effect: CommandEffect::Actions(|_, on| change(on, ConfigChange::Add)),
        ..MEMBERSHIP
    },
    PageCommand {
        name: "remove",
        console_command: "remove",
        label: CommandText::Fixed(|| say!("act-remove")),
        hint: CommandText::Fixed(|| say!("act-remove-hint")),
        is_visible: |context, on| can_change(context, on, ConfigChange::Remove),
        effect: CommandEffect::Actions(|_, on| change(on, ConfigChange::Remove)),
        ..MEMBERSHIP
    },
    PageCommand {
        name: "leave",
        console_command: "leave",
        label: CommandText::Fixed(|| say!("act-leave")),
        hint: CommandText::Fixed(|| say!("act-leave-hint")),
        is_visible: |context, on| can_change(context, on, |_| ConfigChange::Leave),
        effect: CommandEffect::Actions(|_, on| change(on, |_| ConfigChange::Leave)),
        ..MEMBERSHIP
    },
];

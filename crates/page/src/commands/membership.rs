//! Commands that add and remove servers, and transfer leadership.

use super::CommandEffect::{Actions, Callback};
use super::CommandLabelSource::{Computed, Fixed};
use super::{
    CommandButtonLocation, CommandContext, CommandTarget, CommandTargetKind, DEFAULTS, PageCommand,
    is_lesson, member_changes, shortcut_command,
};
use crate::labels::clause_to_sentence;
use crate::state::drawer::DrawerTab;
use crate::state::page_state::PageStateChange;
use crate::state::run_store::membership::displayed_configuration;
use crate::state::run_store::{NoticeKind, SelectedItem};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{ConfigChange, ServerId};
use wavetank_sim::{Action, ActionRefusal, World};

const MEMBERSHIP: PageCommand = PageCommand {
    target_kind: CommandTargetKind::Server,
    location: CommandButtonLocation::Membership,
    class: "small",
    ..DEFAULTS
};
const ADD_WHEN_READY: PageCommand = PageCommand {
    location: CommandButtonLocation::Members,
    is_visible: |context, _| next_server(context).is_some() && offers_changes(context),
    disabled_if: |context, on| refuse_in_lesson(context, on).or_else(|| change_in_progress(context, on)),
    ..ADD
};
const ADD: PageCommand = PageCommand {
    location: CommandButtonLocation::Programs,
    console_command: "add",
    is_visible: |context, _| next_server(context).is_some(),
    disabled_if: change_in_progress,
    ..DEFAULTS
};

/// Returns the id of the next server to add, or `None` if the cluster is full.
fn next_server(context: &CommandContext) -> Option<ServerId> {
    ServerId::new(context.with_world(|world| world.servers().len() as u8) + 1)
}

/// Returns the name of the next server to add, for labels.
fn next_name(context: &CommandContext) -> LocalizedTextArgument {
    next_server(context).map_or_else(|| "".into(), LocalizedTextArgument::from)
}

fn change_in_progress(context: &CommandContext, _: CommandTarget) -> Option<LocalizedText> {
    context
        .with_world(|world| displayed_configuration(world).is_joint())
        .then(|| say!("act-change-under-way"))
}

/// Whether members change in one gesture. Lessons have tools of their own, and the other runs can't change at all.
fn offers_changes(context: &CommandContext) -> bool {
    !is_lesson(context.run_store)
        && !context.run_store.has_guests()
        && !context.with_world(|world| world.options().paper)
}

fn refuse_in_lesson(context: &CommandContext, _: CommandTarget) -> Option<LocalizedText> {
    is_lesson(context.run_store).then(|| say!("act-not-in-lesson"))
}

/// Boots a new server, selects it, and asks the leader to add it. If the leader refuses, the server stays
/// outside the cluster and a notice says why.
fn add_new_server(context: &CommandContext, learner: bool) {
    let run_store = context.run_store;
    let Some(server) = next_server(context) else {
        return run_store.notify(NoticeKind::Error, clause_to_sentence(ActionRefusal::Full));
    };
    if let Err(why) = super::try_dispatch(run_store, Action::Boot { server }) {
        return run_store.notify(NoticeKind::Error, clause_to_sentence(why));
    }
    let change = if learner { ConfigChange::Learner(server) } else { ConfigChange::Add(server) };
    if let Err(why) = super::try_dispatch(run_store, Action::Change { change, at: None }) {
        let why = why.to_string();
        run_store.notify(NoticeKind::Error, say!("act-waits-outside", server, why, learner));
    }
    run_store.selection().set(Some(SelectedItem::Server(server)));
}

/// Returns the membership change for the target server.
fn membership_change(on: CommandTarget, change: fn(ServerId) -> ConfigChange) -> Vec<Action> {
    if let CommandTarget::Server(id) = on {
        vec![Action::Change { change: change(id), at: None }]
    } else {
        Vec::new()
    }
}

/// Whether the displayed configuration allows this change for the target server.
fn can_change(context: &CommandContext, on: CommandTarget, change: fn(ServerId) -> ConfigChange) -> bool {
    let CommandTarget::Server(id) = on else { return false };
    context.with_world(|world| displayed_configuration(world).changed_by(change(id)).is_ok())
}

/// Whether the server is a member already.
fn is_member(context: &CommandContext, on: CommandTarget) -> bool {
    let CommandTarget::Server(id) = on else { return false };
    context.with_world(|world| displayed_configuration(world).members().contains(id))
}

/// Whether leadership can be transferred to the target: a running voter that is not the leader.
fn may_lead(context: &CommandContext, on: CommandTarget) -> bool {
    let CommandTarget::Server(id) = on else { return false };
    let follows =
        |world: &World| world.server(id).is_some_and(|server| server.up && !server.node.is_leader());
    context.with_world(|world| displayed_configuration(world).voters.contains(id) && follows(world))
}

pub const COMMANDS: &[PageCommand] = &[
    PageCommand {
        name: "add-server",
        key: "+",
        label: Computed(|context, _| say!("act-add-voter", server = next_name(context))),
        hint: Computed(|context, _| say!("act-add-voter-hint", server = next_name(context))),
        key_help: Some(|| say!("act-add-key")),
        effect: Callback(|context, _| member_changes::add_server(context.run_store, ConfigChange::Add)),
        ..ADD_WHEN_READY
    },
    PageCommand {
        name: "add-non-voter",
        console_command: "learner",
        label: Computed(|context, _| say!("act-add-learner", server = next_name(context))),
        hint: Computed(|context, _| say!("act-add-learner-hint", server = next_name(context))),
        effect: Callback(|context, _| member_changes::add_server(context.run_store, ConfigChange::Learner)),
        ..ADD_WHEN_READY
    },
    PageCommand {
        name: "add",
        label: Computed(|context, _| say!("act-add", server = next_name(context))),
        hint: Computed(|context, _| say!("act-add-voter-hint", server = next_name(context))),
        effect: Callback(|context, _| add_new_server(context, false)),
        ..ADD
    },
    PageCommand {
        console_command: "config",
        ..shortcut_command(
            "members",
            "E",
            || say!("act-members-key"),
            |context, _| {
                context.page.dispatch(PageStateChange::Drawer(DrawerTab::Cluster.group("membership")))
            },
        )
    },
    PageCommand {
        name: "add-voter",
        label: Computed(|context, _| say!("act-add-voter", server = next_name(context))),
        hint: Computed(|context, _| say!("act-add-voter-hint", server = next_name(context))),
        effect: Callback(|context, _| add_new_server(context, false)),
        ..ADD
    },
    PageCommand {
        name: "add-learner",
        console_command: "learner",
        label: Computed(|context, _| say!("act-add-learner", server = next_name(context))),
        hint: Computed(|context, _| say!("act-add-learner-hint", server = next_name(context))),
        effect: Callback(|context, _| add_new_server(context, true)),
        ..ADD
    },
    PageCommand {
        name: "leave-joint",
        location: CommandButtonLocation::Members,
        console_command: "leave",
        label: Fixed(|| say!("act-leave")),
        hint: Fixed(|| say!("act-leave-hint")),
        is_visible: |context, _| context.with_world(|world| displayed_configuration(world).is_joint()),
        effect: Actions(|_, _| vec![Action::Change { change: ConfigChange::Leave, at: None }]),
        ..DEFAULTS
    },
    PageCommand {
        name: "make-leader",
        is_quick_action: |context| !context.is_partitioned() && offers_changes(context),
        // A script has *Make it leader…*.
        is_quick_in_script: Some(false),
        key: ">",
        console_command: "transfer",
        label: Fixed(|| say!("act-make-leader")),
        hint: Fixed(|| say!("act-make-leader-hint")),
        key_help: Some(|| say!("act-make-leader-key")),
        effect: Actions(|_, on| {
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
        label: Computed(|context, on| say!("act-make-learner", member = is_member(context, on))),
        hint: Fixed(|| say!("act-make-learner-hint")),
        is_visible: |context, on| can_change(context, on, ConfigChange::Learner),
        effect: Actions(|_, on| membership_change(on, ConfigChange::Learner)),
        ..MEMBERSHIP
    },
    PageCommand {
        name: "promote",
        console_command: "add",
        label: Computed(|context, on| say!("act-promote", member = is_member(context, on))),
        hint: Fixed(|| say!("act-promote-hint")),
        is_visible: |context, on| can_change(context, on, ConfigChange::Add),
        effect: Actions(|_, on| membership_change(on, ConfigChange::Add)),
        ..MEMBERSHIP
    },
    PageCommand {
        name: "remove-server",
        is_quick_action: |context| !context.is_partitioned(),
        console_command: "remove",
        label: Fixed(|| say!("act-remove")),
        hint: Fixed(|| say!("act-remove-hint")),
        is_visible: |context, on| can_change(context, on, ConfigChange::Remove) && offers_changes(context),
        disabled_if: refuse_in_lesson,
        effect: Callback(|context, on| {
            if let CommandTarget::Server(server) = on {
                member_changes::remove_server(context.run_store, server);
            }
        }),
        ..MEMBERSHIP
    },
    PageCommand {
        name: "remove",
        location: CommandButtonLocation::Programs,
        console_command: "remove",
        label: Fixed(|| say!("act-remove")),
        hint: Fixed(|| say!("act-remove-hint")),
        is_visible: |context, on| can_change(context, on, ConfigChange::Remove),
        effect: Actions(|_, on| membership_change(on, ConfigChange::Remove)),
        ..MEMBERSHIP
    },
    PageCommand {
        name: "leave",
        console_command: "leave",
        label: Fixed(|| say!("act-leave")),
        hint: Fixed(|| say!("act-leave-hint")),
        is_visible: |context, on| can_change(context, on, |_| ConfigChange::Leave),
        effect: Actions(|_, on| membership_change(on, |_| ConfigChange::Leave)),
        ..MEMBERSHIP
    },
];

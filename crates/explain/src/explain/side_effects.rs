//! Adds an event's secondary effects to its sentence: configuration changes, answered reads, skipped
//! duplicate commands, snapshots and leadership transfers.

use super::claim::{Because, Claim};
use super::disk::is_slow;
use super::draft::{Draft, more};
use super::guards::{of, passed, refused};
use super::quorums::{commits_configuration, reply};
use super::roles::role_change;
use super::rule_words::has_session_seen;
use super::scene::Scene;
use super::words::members;
use crate::i18n::{Said, all, say};
use crate::raft::{Body, Entries, Guard, Payload, ReadMode, RoleName, Rule, ServerId};
use crate::sim::{Brief, ClientId, Content, Endpoint, Event, What};

/// Appends a sentence for each side effect of the event.
pub(super) fn add(draft: &mut Draft, event: &Event, scene: Scene) {
    let Some(change) = &event.change else { return };
    let Some(server) = event.server else { return };
    let (before, after) = (*change.before, *change.after);
    let by_hand = matches!(event.what, What::Acted { .. });

    if before.role != RoleName::Follower && after.role == RoleName::Follower && after.term > before.term {
        // The server stepped down because of a higher term.
        draft.sections.insert(0, "§5.1");
    }
    if after.up && !by_hand {
        configurations(draft, event, scene, server, (before, after));
        transfers(draft, event, server, (before, after));
    }
    if !matches!(&event.what, What::Delivered { content: Content::Request { .. }, .. }) {
        answers(draft, event, scene, server, (before, after));
    }

    if draft.claims.contains(&Claim::Waits { server }) && is_slow(event, scene) {
        draft.say("D3.8", say!("event-waits-for-disk", server), []);
    }
    if let Some(guard) = refused(event, Rule::Sessions) {
        draft.say("D6.3", in_session(guard), []);
    }
    if takes_snapshot(event, before, after) && !by_hand {
        let upto = after.applied;
        let text = say!("event-takes-snapshot", server, upto);
        draft.say("§7", text, [Claim::Snapshot { server, upto, installed: false }]);
    }
}

impl Draft {
    /// Appends a sentence with its citation and claims.
    fn say(&mut self, section: &'static str, text: Said, claims: impl IntoIterator<Item = Claim>) {
        self.text = more(self.text.clone(), text);
        self.sections.push(section);
        self.claims.extend(claims);
    }
}

/// Describes configurations that take effect or are committed.
fn configurations(
    draft: &mut Draft,
    event: &Event,
    scene: Scene,
    server: ServerId,
    (before, after): (Brief, Brief),
) {
    let new = |committed| Claim::Configuration { server, configuration: after.configuration, committed };
    if let Some(text) = configuration(event, server, before, after) {
        draft.say("§6", text, [new(false)]);
    }

    let steps_down = role_change(event).filter(|claim| {
        matches!(claim, Claim::Role { because: Because::Removed, role: RoleName::Follower, .. })
    });
    let at_once = of(event, Rule::RemovedLeaderStepsDownAfterCommit).is_some_and(Guard::broken);
    if let Some(claim) = steps_down.filter(|_| at_once) {
        draft.say("§6", say!("event-leaves-at-once", server), [claim]);
    } else if let Some(claim) = steps_down.filter(|_| after.commit > before.commit) {
        draft.say("§6", say!("event-leaves", server), [claim]);
        draft.claims.extend(commits_configuration(scene, event, server).then(|| new(true)));
    } else if commits_configuration(scene, event, server) {
        let text = say!("event-configuration-committed", members = members(&after.configuration));
        draft.say("§6", text, [new(true)]);
    }
}

/// Describes the start of a leadership transfer, and the sending of TimeoutNow.
fn transfers(draft: &mut Draft, event: &Event, leader: ServerId, (before, after): (Brief, Brief)) {
    let catches_up = passed(event, Rule::TransferWaitsForCatchUp);
    let claim = |to| Claim::Transfer { leader, to, caught_up: catches_up.is_some_and(|guard| guard.held) };
    if let (None, Some(to)) = (before.transferring, after.transferring) {
        draft.say("D3.10", say!("event-leaves-by-transfer", leader, to), [claim(to)]);
    }
    if let (Some(to), Some(guard)) = (before.transferring, catches_up) {
        draft.say("D3.10", say!("event-sends-timeout-now", leader, to, caught_up = guard.held), [claim(to)]);
    }
}

/// Describes the responses to clients that were waiting for this event.
fn answers(
    draft: &mut Draft,
    event: &Event,
    scene: Scene,
    server: ServerId,
    (before, after): (Brief, Brief),
) {
    let clients = event.sent.iter().filter_map(|name| match name.to {
        Endpoint::Client(client) => Some(client),
        Endpoint::Server(_) => None,
    });
    let clients = crate::collections::Set::from_iter(clients);
    let asked = |client: &ClientId| asked_for(scene, event, server, *client);
    let those = |modes: &[Option<ReadMode>]| {
        clients
            .iter()
            .copied()
            .filter(|client| asked(client).is_some_and(|mode| modes.contains(&mode)))
            .collect::<Vec<_>>()
    };

    if before.role == RoleName::Leader && after.role == RoleName::Leader {
        let confirmed = passed(event, Rule::ReadConfirmed);
        let by_lease = passed(event, Rule::LeaseGivenUpOnTransfer).is_some();
        let leased = if by_lease { those(&[Some(ReadMode::Lease)]) } else { Vec::new() };
        if confirmed.is_some() || by_lease {
            let mut by_round =
                those(&[Some(ReadMode::ReadIndex), Some(ReadMode::Follower), Some(ReadMode::Lease)]);
            by_round.retain(|client| !leased.contains(client));
            reads(draft, server, &by_round, confirmed.is_some_and(|guard| guard.held));
        }
        if !leased.is_empty() {
            let text = say!("event-reads-by-lease", server, clients = all(leased.iter().copied()));
            let claims = leased.iter().map(|&client| Claim::Read { server, client, confirmed: false });
            draft.say("D6.4.1", text, claims);
        }
    } else if before.transferring.is_some() {
        let told = those(&[None]);
        if !told.is_empty() {
            draft.say("D3.10", say!("event-turns-waiting-away", server, clients = all(told)), []);
        }
    }
}

fn reads(draft: &mut Draft, server: ServerId, clients: &[ClientId], confirmed: bool) {
    if clients.is_empty() {
        return;
    }
    let text = say!("event-reads", server, clients = all(clients.iter().copied()), confirmed);
    draft.say("D6.4", text, clients.iter().map(|&client| Claim::Read { server, client, confirmed }));
}

/// Returns the read mode of the client's last request to the server: `Some(None)` if the request goes through
/// the log, and `None` if the trace has no request.
fn asked_for(scene: Scene, event: &Event, server: ServerId, client: ClientId) -> Option<Option<ReadMode>> {
    scene.before(event.id).filter(|other| other.server == Some(server)).find_map(|other| match &other.what {
        What::Delivered { message, content: Content::Request { mode, .. } }
            if message.from == Endpoint::Client(client) =>
        {
            Some(Some(*mode).filter(|mode| *mode != ReadMode::Log))
        }
        _ => None,
    })
}

/// Describes why the server's configuration changed. `None` if it did not.
fn configuration(event: &Event, server: ServerId, before: Brief, after: Brief) -> Option<Said> {
    if before.configuration == after.configuration {
        return None;
    }

    let (old, new) = (before.configuration, after.configuration);
    let members = members(&new);
    let promoted = new.voters.minus(old.voters).and(old.learners);
    let has_one =
        |entries: &Entries| entries.iter().any(|entry| matches!(entry.payload, Payload::Configuration(_)));
    let why = match reply(event).map(|message| &message.body) {
        _ if of(event, Rule::ConfigurationOnAppend).is_some_and(|guard| !guard.on) => "other",
        Some(Body::AppendEntries { entries, .. }) if has_one(entries) => "entry",
        Some(Body::AppendEntries { .. }) => "deleted",
        Some(Body::InstallSnapshot { .. }) => "snapshot",
        _ if old.is_joint() && !new.is_joint() => "joint",
        _ if !promoted.is_empty() => return Some(say!("event-promotes", server, promoted, members)),
        _ => "entry",
    };
    Some(say!("event-configuration", server, members, why))
}

/// Describes why the client's session prevented a command from being applied.
fn in_session(guard: &Guard) -> Said {
    let why = match () {
        () if guard.left == guard.right => "applied",
        () if has_session_seen(guard) => "late",
        () => "no-session",
    };
    say!("event-command-skipped", why)
}

/// Whether the server started to write its own snapshot in this event.
fn takes_snapshot(event: &Event, before: Brief, after: Brief) -> bool {
    let hard = (before.term, before.voted_for) != (after.term, after.voted_for);
    let log = event.change.as_ref().is_some_and(|change| change.log_from.is_some());
    let installed = of(event, Rule::SnapshotKeepsSuffix).is_some();
    after.applied > before.applied && event.wrote.is_some() && !log && !hard && !installed
}

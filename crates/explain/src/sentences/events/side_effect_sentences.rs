//! Adds an event's secondary effects to its sentence: configuration changes, answered reads, skipped
//! duplicate commands, snapshots and leadership transfers.

use super::disk::is_slow;
use crate::sentences::formatting::members;
use crate::sentences::guards::{find_guard, find_passed, find_refused};
use crate::sentences::role_changes::role_change;
use crate::sentences::rule_clauses::has_session_seen;
use crate::sentences::sentence_builder::{EventSentenceBuilder, join_sentences};
use crate::sentences::sentence_claims::{RoleChangeCause, SentenceClaim};
use crate::sentences::trace_context::EventDescriptionContext;
use crate::sentences::vote_and_replica_counts::{commits_configuration, delivered_message};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{Entries, Guard, MessageBody, Payload, ReadMode, RoleName, Rule, ServerId};
use wavetank_sim::{ClientId, Endpoint, Event, EventKind, PacketContent, ServerSummary};

/// Appends a sentence for each side effect of the event.
pub(crate) fn append_side_effects(
    draft: &mut EventSentenceBuilder,
    event: &Event,
    scene: EventDescriptionContext,
) {
    let Some(change) = &event.change else { return };
    let Some(server) = event.server else { return };
    let (before, after) = (*change.before, *change.after);
    let by_hand = matches!(event.what, EventKind::Acted { .. });

    if before.role != RoleName::Follower && after.role == RoleName::Follower && after.term > before.term {
        // The server stepped down because of a higher term.
        draft.sections.insert(0, "§5.1");
    }
    if after.up && !by_hand {
        add_configuration_changes(draft, event, scene, server, (before, after));
        add_transfers(draft, event, server, (before, after));
    }
    if !matches!(&event.what, EventKind::Delivered { content: PacketContent::Request { .. }, .. }) {
        add_client_responses(draft, event, scene, server, (before, after));
    }

    if draft.claims.contains(&SentenceClaim::Waits { server }) && is_slow(event, scene) {
        draft.add_effect("D3.8", say!("event-waits-for-disk", server), []);
    }
    if let Some(guard) = find_refused(event, Rule::Sessions) {
        draft.add_effect("D6.3", describe_skipped_command(guard), []);
    }
    if takes_snapshot(event, before, after) && !by_hand {
        let upto = after.applied;
        let text = say!("event-takes-snapshot", server, upto);
        draft.add_effect("§7", text, [SentenceClaim::Snapshot { server, upto, installed: false }]);
    }
}

impl EventSentenceBuilder {
    /// Appends a sentence with its citation and claims.
    fn add_effect(
        &mut self,
        section: &'static str,
        text: LocalizedText,
        claims: impl IntoIterator<Item = SentenceClaim>,
    ) {
        self.text = join_sentences(self.text.clone(), text);
        self.sections.push(section);
        self.claims.extend(claims);
    }
}

/// Describes configurations that take effect or are committed.
fn add_configuration_changes(
    draft: &mut EventSentenceBuilder,
    event: &Event,
    scene: EventDescriptionContext,
    server: ServerId,
    (before, after): (ServerSummary, ServerSummary),
) {
    let new =
        |committed| SentenceClaim::Configuration { server, configuration: after.configuration, committed };
    if let Some(text) = describe_new_configuration(event, server, before, after) {
        draft.add_effect("§6", text, [new(false)]);
    }

    let steps_down = role_change(event).filter(|claim| {
        matches!(
            claim,
            SentenceClaim::Role { because: RoleChangeCause::Removed, role: RoleName::Follower, .. }
        )
    });
    let at_once = find_guard(event, Rule::RemovedLeaderStepsDownAfterCommit).is_some_and(Guard::broken);
    if let Some(claim) = steps_down.filter(|_| at_once) {
        draft.add_effect("§6", say!("event-leaves-at-once", server), [claim]);
    } else if let Some(claim) = steps_down.filter(|_| after.commit > before.commit) {
        draft.add_effect("§6", say!("event-leaves", server), [claim]);
        draft.claims.extend(commits_configuration(scene, event, server).then(|| new(true)));
    } else if commits_configuration(scene, event, server) {
        let text = say!("event-configuration-committed", members = members(&after.configuration));
        draft.add_effect("§6", text, [new(true)]);
    }
}

/// Describes the start of a leadership transfer, and the sending of TimeoutNow.
fn add_transfers(
    draft: &mut EventSentenceBuilder,
    event: &Event,
    leader: ServerId,
    (before, after): (ServerSummary, ServerSummary),
) {
    let catches_up = find_passed(event, Rule::TransferWaitsForCatchUp);
    let claim =
        |to| SentenceClaim::Transfer { leader, to, caught_up: catches_up.is_some_and(|guard| guard.held) };
    if let (None, Some(to)) = (before.transferring, after.transferring) {
        draft.add_effect("D3.10", say!("event-leaves-by-transfer", leader, to), [claim(to)]);
    }
    if let (Some(to), Some(guard)) = (before.transferring, catches_up) {
        draft.add_effect(
            "D3.10",
            say!("event-sends-timeout-now", leader, to, caught_up = guard.held),
            [claim(to)],
        );
    }
}

/// Describes the responses to clients that were waiting for this event.
fn add_client_responses(
    draft: &mut EventSentenceBuilder,
    event: &Event,
    scene: EventDescriptionContext,
    server: ServerId,
    (before, after): (ServerSummary, ServerSummary),
) {
    let clients = event.sent.iter().filter_map(|name| match name.to {
        Endpoint::Client(client) => Some(client),
        Endpoint::Server(_) => None,
    });
    let clients = std::collections::BTreeSet::from_iter(clients);
    let asked = |client: &ClientId| last_request_mode(scene, event, server, *client);
    let those = |modes: &[Option<ReadMode>]| {
        clients
            .iter()
            .copied()
            .filter(|client| asked(client).is_some_and(|mode| modes.contains(&mode)))
            .collect::<Vec<_>>()
    };

    if before.role == RoleName::Leader && after.role == RoleName::Leader {
        let confirmed = find_passed(event, Rule::ReadConfirmed);
        let by_lease = find_passed(event, Rule::LeaseGivenUpOnTransfer).is_some();
        let leased = if by_lease { those(&[Some(ReadMode::Lease)]) } else { Vec::new() };
        if confirmed.is_some() || by_lease {
            let mut by_round =
                those(&[Some(ReadMode::ReadIndex), Some(ReadMode::Follower), Some(ReadMode::Lease)]);
            by_round.retain(|client| !leased.contains(client));
            add_reads(draft, server, &by_round, confirmed.is_some_and(|guard| guard.held));
        }
        if !leased.is_empty() {
            let text = say!("event-reads-by-lease", server, clients = all(leased.iter().copied()));
            let claims =
                leased.iter().map(|&client| SentenceClaim::Read { server, client, confirmed: false });
            draft.add_effect("D6.4.1", text, claims);
        }
    } else if before.transferring.is_some() {
        let turned_away = those(&[None]);
        if !turned_away.is_empty() {
            draft.add_effect(
                "D3.10",
                say!("event-turns-waiting-away", server, clients = all(turned_away)),
                [],
            );
        }
    }
}

fn add_reads(draft: &mut EventSentenceBuilder, server: ServerId, clients: &[ClientId], confirmed: bool) {
    if clients.is_empty() {
        return;
    }
    let text = say!("event-reads", server, clients = all(clients.iter().copied()), confirmed);
    draft.add_effect(
        "D6.4",
        text,
        clients.iter().map(|&client| SentenceClaim::Read { server, client, confirmed }),
    );
}

/// Returns the read mode of the client's last request to the server: `Some(None)` if the request goes through
/// the log, and `None` if the trace has no request.
fn last_request_mode(
    scene: EventDescriptionContext,
    event: &Event,
    server: ServerId,
    client: ClientId,
) -> Option<Option<ReadMode>> {
    scene.before(event.id).filter(|other| other.server == Some(server)).find_map(|other| match &other.what {
        EventKind::Delivered { message, content: PacketContent::Request { mode, .. } }
            if message.from == Endpoint::Client(client) =>
        {
            Some(Some(*mode).filter(|mode| *mode != ReadMode::Log))
        }
        _ => None,
    })
}

/// Describes why the server's configuration changed. `None` if it did not.
fn describe_new_configuration(
    event: &Event,
    server: ServerId,
    before: ServerSummary,
    after: ServerSummary,
) -> Option<LocalizedText> {
    if before.configuration == after.configuration {
        return None;
    }

    let (old, new) = (before.configuration, after.configuration);
    let members = members(&new);
    let promoted = new.voters.minus(old.voters).and(old.learners);
    let has_one =
        |entries: &Entries| entries.iter().any(|entry| matches!(entry.payload, Payload::Configuration(_)));
    let why = match delivered_message(event).map(|message| &message.body) {
        _ if find_guard(event, Rule::ConfigurationOnAppend).is_some_and(|guard| !guard.on) => "other",
        Some(MessageBody::AppendEntries { entries, .. }) if has_one(entries) => "entry",
        Some(MessageBody::AppendEntries { .. }) => "deleted",
        Some(MessageBody::InstallSnapshot { .. }) => "snapshot",
        _ if old.is_joint() && !new.is_joint() => "joint",
        _ if !promoted.is_empty() => return Some(say!("event-promotes", server, promoted, members)),
        _ => "entry",
    };
    Some(say!("event-configuration", server, members, why))
}

/// Describes why the client's session prevented a command from being applied.
fn describe_skipped_command(guard: &Guard) -> LocalizedText {
    let why = match () {
        () if guard.left == guard.right => "applied",
        () if has_session_seen(guard) => "late",
        () => "no-session",
    };
    say!("event-command-skipped", why)
}

/// Whether the server started to write its own snapshot in this event.
fn takes_snapshot(event: &Event, before: ServerSummary, after: ServerSummary) -> bool {
    let hard = (before.term, before.voted_for) != (after.term, after.voted_for);
    let log = event.change.as_ref().is_some_and(|change| change.log_from.is_some());
    let installed = find_guard(event, Rule::SnapshotKeepsSuffix).is_some();
    after.applied > before.applied && event.wrote.is_some() && !log && !hard && !installed
}

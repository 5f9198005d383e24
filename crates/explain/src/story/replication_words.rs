//! Words for servers that append, store, overwrite and commit entries (§5.3). An entry is *stored* only once it is on disk.

use super::entry_names::{EntryNames, name_command};
use crate::account::{Replication, Round, Span};
use crate::sentences::{
    EventDescriptionContext, EventSentence, SentenceClaim, command_before, describe_crashed_sender,
    describe_share, format_entry_range, is_slow, members, op_of, written_entry,
};
use crate::why_questions::{LogEntryRef, RunQuestion, discards_uncommitted};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Index, Payload, RoleName, ServerId, ServerSet};
use wavetank_sim::{Event, EventKind, ServerImplementationKind, ServerStateChange};

pub(super) fn describe(
    replication: Replication,
    round: &Round,
    own: &EventSentence,
    names: EntryNames,
) -> Vec<LocalizedText> {
    let Replication { leader, lost_role, deleted, stored, is_late, learned } = replication;
    let servers = round.servers();
    let count = servers.len();

    let mut slow: ServerSet =
        list_slow_steps(replication, round, names.scene).filter_map(|it| it.server).collect();

    let committed = learned.map(|span| (names.committed(span), span.0 == span.1));
    let does = match (deleted, stored.map(|span| names.carried(span))) {
        (Some((span, term)), Some(new)) => {
            let old = names.deleted(span, term);
            // The two have the same name if they go by their index, or if a command replaces its own first attempt.
            say!("story-replaces", count, is_alike = old == new, old, new)
        }
        (None, Some(entries)) if is_late && lost_role.is_none() => {
            say!("story-catches-up", count, entries, leader)
        }
        // While time is stopped, a write finishes before anything else can happen.
        (None, Some(entries)) if round.is_in_move => say!("story-stores", count, entries),
        (None, Some(entries)) if slow == servers => {
            slow = ServerSet::EMPTY;
            say!("story-writes-slowly", count, entries)
        }
        (None, Some(entries)) => say!("story-adds", count, entries),
        (_, None) => match committed.clone() {
            Some((entries, one)) => say!("story-learns", count, entries, one),
            None => say!("story-follows", count, leader),
        },
    };
    let mut words = vec![join_role(lost_role, round, does)];

    if let Some(count) = discards_uncommitted(names.run, own) {
        words.push(say!("story-never-committed", count));
    }
    if !slow.is_empty() {
        words.push(say!("story-waits-for-disk", count = slow.len(), servers = slow));
    }
    if let Some(ServerStateChange { before, after, .. }) = &round.last().change {
        if lost_role == Some(RoleName::Leader) && before.term < after.term {
            words.push(say!("story-newer-term", term = after.term));
        }
        if before.configuration != after.configuration {
            let joint = after.configuration.is_joint();
            words.push(say!("story-configuration", joint, members = members(&after.configuration)));
        }
    }
    let sender = round.last().causes[0].and_then(|id| names.scene.event(id));
    let is_resent = sender.is_some_and(|it| {
        matches!(it.what, EventKind::Fired { .. }) && it.source == ServerImplementationKind::BuiltIn
    });
    if stored.is_some() && is_resent && describe_crashed_sender(round.last(), names.scene).is_none() {
        words.push(say!("story-resends", leader));
    }
    if let (Some((entries, one)), Some(_)) = (committed, stored) {
        words.push(say!("story-also-learns", leader, entries, one));
    }
    words
}

/// Returns the round's events whose new entries have to wait for a slow or stalled disk.
fn list_slow_steps<'a>(
    replication: Replication,
    round: &'a Round,
    scene: EventDescriptionContext<'a>,
) -> impl Iterator<Item = &'a Event> {
    let writes = replication.stored.is_some() && !round.is_in_move;
    round.events().iter().map(AsRef::as_ref).filter(move |it| writes && it.waiting > 0 && is_slow(it, scene))
}

/// Returns the question that explains a round of replication. If a disk is slow, that is what a reader wonders about.
pub(super) fn ask_about(
    replication: Replication,
    round: &Round,
    scene: EventDescriptionContext,
) -> RunQuestion {
    let steps = Vec::from_iter(list_slow_steps(replication, round, scene));
    let (Some(step), Some((_, index)), None) = (steps.last(), replication.stored, replication.deleted) else {
        return RunQuestion::Event(round.last().id);
    };
    let slow: ServerSet = steps.iter().filter_map(|it| it.server).collect();
    let configuration = step.change.as_ref().map(|it| &it.after.configuration);
    if replication.is_late || configuration.is_none_or(|it| is_quorum(it, it.members().minus(slow))) {
        return RunQuestion::Event(step.id);
    }
    RunQuestion::Committed(LogEntryRef { index, log: Some(replication.leader) })
}

/// Says that the round's servers do something, and give up a role for it.
fn join_role(lost_role: Option<RoleName>, round: &Round, does: LocalizedText) -> LocalizedText {
    let servers = round.servers();
    let role = match lost_role {
        None | Some(RoleName::Follower) => return say!("event-does", server = servers, does),
        Some(RoleName::Leader) => "leader",
        Some(RoleName::Candidate) => "candidate",
        Some(RoleName::PreCandidate) => "other",
    };
    say!("story-yields", role, count = servers.len(), servers, does)
}

/// Describes a guest's new entry, or the next step of a membership change.
pub(super) fn describe_append((from, index): Span, names: EntryNames) -> Option<Vec<LocalizedText>> {
    if names.event.source == ServerImplementationKind::BuiltIn {
        return Some(vec![describe_next_configuration(names)?]);
    }
    let command = name_command(written_entry(names.event, index)?.1?)?;
    let server = names.event.server?;
    (from == index).then(|| vec![say!("deed-appended", sent = false, server, command, index, to = "")])
}

/// Describes a configuration that a leader appends of its own accord (§6, D4.2.1).
fn describe_next_configuration(names: EntryNames) -> Option<LocalizedText> {
    let ServerStateChange { before, after, .. } = names.event.change.as_ref()?;
    if before.configuration == after.configuration {
        return None;
    }
    let ready = after.configuration.voters.and(before.configuration.learners);
    let entry = names.configuration(&after.configuration);
    Some(say!("story-moves-on", leader = names.event.server?, count = ready.len(), ready, entry))
}

pub(super) fn describe_commit(
    (from, to): Span,
    own: &EventSentence,
    names: EntryNames,
) -> Option<Vec<LocalizedText>> {
    let leader = names.event.server?;
    let ServerStateChange { before, after, .. } = names.event.change.as_ref()?;
    let first = names.find_committed(from);
    let command = first.as_ref().filter(|_| from == to).and_then(|it| name_command(op_of(&it.payload)?));
    if names.event.source != ServerImplementationKind::BuiltIn {
        let entries = command.map_or(names.committed((from, to)), |command| {
            say!("event-command-at", command, index = to).into()
        });
        return Some(vec![say!("event-commits-somehow", leader, entries)]);
    }
    if after.role != RoleName::Leader {
        return Some(vec![say!("story-removes-itself", server = leader)]);
    }
    let first = first.filter(|_| command.is_none())?;

    let mut words = vec![say!("event-commits-somehow", leader, entries = names.committed((from, to)))];
    words.extend(describe_next_configuration(names));
    if first.term < after.term {
        words.push(say!("story-commits-older", term = after.term));
    }
    // Among many entries, the headline gives only the index of a configuration.
    let mut payloads = (from.0..=to.0).rev().filter_map(|index| names.find_committed(Index(index)));
    if from < to
        && let Some(entry) = payloads.find(|it| matches!(it.payload, Payload::Configuration(_)))
    {
        words.extend(names.name(&entry).map(|entry| say!("story-includes", entry)));
    }
    words.extend(own.claims.iter().find_map(|claim| {
        let SentenceClaim::Copies { on, majority: true, .. } = *claim else { return None };
        Some(say!("story-counted", on, share = describe_share(&before.configuration, on)))
    }));
    Some(words)
}

/// Describes a leader's snapshot, which may take the place of a conflicting last entry (§7).
pub(super) fn describe_install(
    leader: ServerId,
    round: &Round,
    names: EntryNames,
) -> Option<Vec<LocalizedText>> {
    let ServerStateChange { before, after, .. } = names.event.change.as_ref()?;
    let last = before.last_index;
    let is_covered = before.commit < last && last <= after.commit;
    let does = if is_covered && names.find_committed(last).is_some_and(|it| it.term != before.last_term) {
        let old = command_before(names.event, last, names.scene)
            .map_or(format_entry_range(last, last), |(_, command)| command);
        say!("story-snapshot-erases", leader, old)
    } else if names.is_sound && after.last_index < last {
        // A server keeps the entries after a snapshot unless its log conflicts with it.
        say!("story-snapshot-replaces-log", leader)
    } else {
        say!("story-installs", leader, upto = after.first_index.prev())
    };
    let lost_role = (before.role != after.role).then_some(before.role);
    Some(vec![join_role(lost_role, round, does), say!("story-installs-why")])
}

//! Sentences for AppendEntries requests and replies (§5.3).

use super::term_comparison_sentences::{describe_higher_term, describe_rival_leader, describe_stale_reply};
use crate::sentences::event_category::EventCategory;
use crate::sentences::formatting::format_entry_range;
use crate::sentences::guards::{find_broken, find_guard, find_refused};
use crate::sentences::past_log_entries::command_before;
use crate::sentences::role_changes::{role_change, step_down_clause};
use crate::sentences::sentence_builder::{
    EventSentenceBuilder, begin_sentence, fallback_sentence, join_clauses,
};
use crate::sentences::sentence_claims::{LogEntriesChange, SentenceClaim};
use crate::sentences::trace_context::{EventDescriptionContext, change_of};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{
    AppendOutcome, ConflictHint, GuardValue, Index, Message, MessageBody, RoleName, Rule, ServerId, Term,
};
use wavetank_sim::Event;

/// The name of the RPC, as sentences show it.
const REQUEST: &str = "AppendEntries";

/// Describes the arrival of an AppendEntries with the entries after `prev`, up to `last`.
pub(crate) fn describe_request(
    event: &Event,
    message: &Message,
    prev: Index,
    last: Index,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let (_, after) = change_of(event);
    let Message { from, to, .. } = *message;

    if let Some(guard) = find_refused(event, Rule::RefuseStaleAppend) {
        let text = say!("event-rejects-old-append", to, from, sent = message.term, term = after.term);
        return begin_sentence(EventCategory::Replication, &[guard.rule.section()], text);
    }
    if after.role == RoleName::Leader {
        return describe_rival_leader(event, message, REQUEST);
    }

    // With `HeartbeatChecked` off, a heartbeat is accepted even if the consistency check fails.
    let unchecked = find_broken(event, Rule::HeartbeatChecked).is_some();
    if !unchecked && let Some(why) = describe_mismatch(event, prev) {
        let rejects = say!("event-rejects-append", from, why);
        let text = join_clauses(to, step_down_clause(event).into_iter().chain([rejects]));
        let refusal = SentenceClaim::Append { follower: to, leader: from, accepted: false };
        return begin_sentence(EventCategory::Replication, &["§5.3"], text)
            .at_index(prev)
            .with_claims([refusal])
            .with_claims(role_change(event));
    }

    describe_accepted(event, message, prev, last, scene)
}

/// Returns why the consistency check failed at `prev`, or `None` if it passed.
fn describe_mismatch(event: &Event, prev: Index) -> Option<LocalizedText> {
    if find_refused(event, Rule::PrevLogIndex).is_some() {
        let (before, _) = change_of(event);
        return Some(say!("event-log-too-short", prev, last = before.last_index));
    }

    let guard = find_refused(event, Rule::PrevLogTerm)?;
    Some(say!("event-other-term", prev, own = term_of(guard.left), leaders = term_of(guard.right)))
}

/// Returns the entry's term in a guard's operand, or term 0 if there is no such entry.
fn term_of(value: GuardValue) -> Term {
    if let GuardValue::EntryTerm(Some(term)) = value { term } else { Term(0) }
}

/// Describes an AppendEntries that the follower accepts.
fn describe_accepted(
    event: &Event,
    message: &Message,
    prev: Index,
    last: Index,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let (before, after) = change_of(event);
    let Message { from, to, .. } = *message;

    let commit_rises = after.commit > before.commit;
    let mut claims = log_claims(event, to, prev, last);
    if commit_rises {
        claims.push(SentenceClaim::Commit { server: to, from: before.commit, to: after.commit });
    }

    // Deleted entries matter more than a change of role, so they are mentioned first.
    let deletes_entries = matches!(
        claims.first(),
        Some(SentenceClaim::Entries { fate: LogEntriesChange::Deleted | LogEntriesChange::Cut, .. })
    );
    let mut clauses: Vec<LocalizedText> = claims
        .iter()
        .filter_map(|claim| clause_for_claim(event, claim, from, scene, deletes_entries))
        .collect();
    let section = if clauses.is_empty() {
        // A plain heartbeat only resets the election timer.
        claims.push(SentenceClaim::ElectionTimer { server: to });
        clauses.push(say!("event-hears-leader", from, new = before.role != after.role));
        "§5.2"
    } else {
        "§5.3"
    };
    if let Some(steps_down) = step_down_clause(event) {
        clauses.insert(if deletes_entries { clauses.len() } else { 0 }, steps_down);
    }

    claims.push(SentenceClaim::Append { follower: to, leader: from, accepted: true });
    let has_entries = last > prev;
    let kind = if commit_rises && !has_entries { EventCategory::Commit } else { EventCategory::Replication };
    let draft = begin_sentence(kind, &[section], join_clauses(to, clauses))
        .with_claims(claims)
        .with_claims(role_change(event))
        .claim_disk_wait(event);
    if has_entries || commit_rises { draft.at_index(last.max(after.commit)) } else { draft }
}

/// Returns the clause for a claim about entries or commitIndex, or `None` for any other claim.
fn clause_for_claim(
    event: &Event,
    claim: &SentenceClaim,
    leader: ServerId,
    scene: EventDescriptionContext,
    deletes_entries: bool,
) -> Option<LocalizedText> {
    Some(match *claim {
        SentenceClaim::Commit { from, to, .. } => {
            say!(
                "event-learns-commit",
                leader,
                entries = format_entry_range(from.next(), to),
                one = from.next() == to
            )
        }
        SentenceClaim::Entries { from, to, fate: LogEntriesChange::Deleted, .. }
            if from == to
                && let Some((term, command)) = command_before(event, from, scene) =>
        {
            say!("event-discards-command", command, term, index = from)
        }
        SentenceClaim::Entries { from, to, fate, .. } => {
            let fate = match fate {
                LogEntriesChange::Stored if deletes_entries => "replacing",
                LogEntriesChange::Stored => "stored",
                LogEntriesChange::Deleted => "deleted",
                LogEntriesChange::Cut => "cut",
                LogEntriesChange::Present | LogEntriesChange::Lost => "present",
                LogEntriesChange::Kept => "kept",
            };
            say!("event-entries", entries = format_entry_range(from, to), fate, leader)
        }
        _ => return None,
    })
}

/// Returns claims about which entries the follower stored, deleted or already had.
fn log_claims(event: &Event, server: ServerId, prev: Index, last: Index) -> Vec<SentenceClaim> {
    let (before, _) = change_of(event);

    // With `PrevLogIndex` off, entries that would leave a gap go to the end of the log.
    let first = prev.min(before.last_index).next();
    let last = Index(first.prev().0 + (last.0 - prev.0));

    let ignored_conflict = find_broken(event, Rule::DeleteConflicts).map(|guard| guard.left);
    let written_from = event.change.as_ref().and_then(|change| change.log_from);
    let ranges = if let Some(GuardValue::Index(last_matching)) = ignored_conflict {
        // The conflicting entries stay, and only those beyond the old log are stored.
        vec![
            (last_matching.next(), last.min(before.last_index), LogEntriesChange::Kept),
            (before.last_index.next(), last, LogEntriesChange::Stored),
        ]
    } else if let Some(from) = written_from {
        let keeps_suffix = find_broken(event, Rule::NewTailReplacesSuffix).is_some();
        let always_truncates = find_broken(event, Rule::TruncateOnlyOnConflict).is_some();
        let last_removed = if keeps_suffix { last } else { before.last_index };
        let removal = if always_truncates { LogEntriesChange::Cut } else { LogEntriesChange::Deleted };
        vec![(from, last_removed, removal), (from, last, LogEntriesChange::Stored)]
    } else {
        vec![(first, last, LogEntriesChange::Present)]
    };

    ranges
        .into_iter()
        .filter(|(from, to, _)| from <= to)
        .map(|(from, to, fate)| SentenceClaim::Entries { server, from, to, fate })
        .collect()
}

/// Describes the arrival of a reply to an AppendEntries of term `asked`.
pub(crate) fn describe_reply(
    event: &Event,
    message: &Message,
    asked: Term,
    outcome: AppendOutcome,
) -> EventSentenceBuilder {
    if let Some(draft) =
        describe_higher_term(event, message).or_else(|| describe_stale_reply(event, message, asked, REQUEST))
    {
        return EventSentenceBuilder { kind: EventCategory::Replication, ..draft };
    }

    let (before, _) = change_of(event);
    let Message { from: follower, to: leader, .. } = *message;
    if before.role != RoleName::Leader {
        return begin_sentence(
            EventCategory::Replication,
            &["§5.1"],
            describe_reply_to_former_leader(message, REQUEST),
        )
        .with_claims([SentenceClaim::Unchanged { server: leader }]);
    }

    let (text, retry) = match outcome {
        AppendOutcome::Success => return describe_acknowledgement(event, message),
        AppendOutcome::Stale => (describe_stale_rejection(message), None),
        AppendOutcome::Mismatch { hint } => {
            let lowered = leader_retries(event, follower);
            let text = match (lowered, hint) {
                (Some(true), Some(hint)) => describe_conflict_hint(message, hint),
                (Some(lowered), _) => say!("event-log-differs", leader, follower, lowered),
                (None, _) => say!("event-append-rejected", leader, follower),
            };
            (text, lowered.map(|lowered| SentenceClaim::Retries { leader, follower, lowered }))
        }
    };
    begin_sentence(EventCategory::Replication, &["§5.3"], text).with_claims(retry)
}

/// Describes a rejection with a conflict hint, and how the leader uses it (end of §5.3).
fn describe_conflict_hint(message: &Message, hint: ConflictHint) -> LocalizedText {
    let Message { from: follower, to: leader, .. } = *message;
    let index = hint.index;
    match hint.term {
        Some(term) => say!("event-hint-term", leader, follower, term, index),
        None => say!("event-hint-short", leader, follower, index),
    }
}

/// Describes a reply that reaches a server which is no longer leader.
pub(crate) fn describe_reply_to_former_leader(message: &Message, request: &str) -> LocalizedText {
    say!("event-leads-no-more", follower = message.from, leader = message.to, request)
}

/// Describes the rejection of a request that the leader sent in an earlier term.
pub(crate) fn describe_stale_rejection(message: &Message) -> LocalizedText {
    say!("event-stale-refusal", follower = message.from, leader = message.to)
}

/// Returns whether the leader sends the follower another request because of its reply.
///
/// `None` if pending reads make that ambiguous: the message may confirm leadership, or answer a ReadIndex
/// request.
pub(crate) fn leader_retries(event: &Event, follower: ServerId) -> Option<bool> {
    let sends = event.waiting > 0 || event.sent.iter().any(|name| name.to.server() == Some(follower));
    let has_pending_reads = find_guard(event, Rule::ReadConfirmed).is_some();
    if sends && has_pending_reads { None } else { Some(sends) }
}

/// Describes a successful reply that commits nothing.
fn describe_acknowledgement(event: &Event, message: &Message) -> EventSentenceBuilder {
    let Message { from: follower, to: leader, .. } = *message;
    let MessageBody::AppendEntriesReply { prev_index, count, .. } = message.body else {
        return fallback_sentence(EventCategory::Replication, "§5.3");
    };
    let upto = Index(prev_index.0.saturating_add(count));

    if let Some(guard) = find_refused(event, Rule::CommitOnlyCurrentTerm) {
        let (_, after) = change_of(event);
        let old = term_of(guard.left);
        let text = say!("event-commits-no-old-term", leader, follower, upto, old, term = after.term);
        return begin_sentence(EventCategory::Commit, &["§5.4.2"], text).at_index(upto);
    }

    let text = match (count, upto) {
        (0, Index(0)) => say!("event-heartbeat-answered", leader, follower),
        (0, _) => say!("event-log-matches", leader, follower, upto),
        _ => say!(
            "event-acknowledged",
            leader,
            follower,
            entries = format_entry_range(prev_index.next(), upto)
        ),
    };
    begin_sentence(EventCategory::Replication, &["§5.3"], text).at_index(upto)
}

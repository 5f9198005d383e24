//! Sentences for InstallSnapshot requests and replies (§7).

use super::append_entries::{describe_reply_to_former_leader, describe_stale_rejection, leader_retries};
use super::term_comparison_sentences::{describe_higher_term, describe_rival_leader, describe_stale_reply};
use crate::sentences::event_category::EventCategory;
use crate::sentences::guards::{find_guard, find_refused};
use crate::sentences::role_changes::{role_change, step_down_clause};
use crate::sentences::sentence_builder::{
    EventSentenceBuilder, begin_sentence, fallback_sentence, join_clauses,
};
use crate::sentences::sentence_claims::SentenceClaim;
use crate::sentences::trace_context::change_of;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{Index, Message, MessageBody, RoleName, Rule, SnapshotOutcome, Term};
use wavetank_sim::Event;

/// The name of the RPC, as sentences show it.
const REQUEST: &str = "InstallSnapshot";

pub(crate) fn describe_request(event: &Event, message: &Message) -> EventSentenceBuilder {
    let MessageBody::InstallSnapshot { last_index, offset, data, .. } = &message.body else {
        return fallback_sentence(EventCategory::Replication, "§7");
    };
    let (_, after) = change_of(event);
    let (to, from, upto) = (message.to, message.from, *last_index);

    if find_refused(event, Rule::RefuseStaleAppend).is_some() {
        let text = say!("event-rejects-snapshot", to, from, upto, sent = message.term, term = after.term);
        return begin_sentence(EventCategory::Replication, &["§5.1"], text);
    }
    if after.role == RoleName::Leader {
        return describe_rival_leader(event, message, REQUEST);
    }

    let mut claim = None;
    let (first, then) = if find_refused(event, Rule::SnapshotOnlyIfNewer).is_some() {
        (say!("event-receives-snapshot", from, upto), say!("event-ignores-snapshot"))
    } else if let Some(kept) = find_guard(event, Rule::SnapshotKeepsSuffix) {
        let log = match (kept.left == true.into(), kept.on) {
            (true, true) => "kept",
            (true, false) => "lost",
            (false, _) => "differs",
        };
        claim = Some(SentenceClaim::Snapshot { server: to, upto, installed: true });
        (say!("event-installs-snapshot", from, upto), say!("event-log-under-snapshot", log))
    } else {
        let last_byte = (offset + data.0.len() as u64).saturating_sub(1);
        let first_byte = LocalizedTextArgument::Number(*offset);
        let piece = say!(
            "event-receives-piece",
            from,
            upto,
            first_byte,
            last_byte = LocalizedTextArgument::Number(last_byte)
        );
        (piece, say!("event-asks-for-rest"))
    };

    let clauses = step_down_clause(event).into_iter().chain([first, then]);
    begin_sentence(EventCategory::Replication, &["§7"], join_clauses(to, clauses))
        .with_claims(claim)
        .with_claims(role_change(event))
        .claim_disk_wait(event)
        .at_index(upto)
}

pub(crate) fn describe_reply(
    event: &Event,
    message: &Message,
    asked: Term,
    last: Index,
    outcome: SnapshotOutcome,
) -> EventSentenceBuilder {
    if let Some(draft) =
        describe_higher_term(event, message).or_else(|| describe_stale_reply(event, message, asked, REQUEST))
    {
        return EventSentenceBuilder { kind: EventCategory::Replication, ..draft };
    }

    let (before, _) = change_of(event);
    let (leader, follower) = (message.to, message.from);
    if before.role != RoleName::Leader {
        let text = describe_reply_to_former_leader(message, REQUEST);
        return begin_sentence(EventCategory::Replication, &["§7"], text)
            .with_claims([SentenceClaim::Unchanged { server: leader }])
            .at_index(last);
    }

    let sends = match leader_retries(event, follower) {
        Some(true) => "yes",
        Some(false) => "no",
        None => "unknown",
    };
    let text = match outcome {
        SnapshotOutcome::Stale => describe_stale_rejection(message),
        SnapshotOutcome::Installed => say!("event-snapshot-installed", leader, follower, upto = last, sends),
        SnapshotOutcome::More { offset } => {
            say!(
                "event-snapshot-wanted",
                leader,
                follower,
                byte = LocalizedTextArgument::Number(offset),
                sends
            )
        }
    };
    begin_sentence(EventCategory::Replication, &["§7"], text).at_index(last)
}

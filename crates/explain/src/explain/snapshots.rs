//! Sentences for InstallSnapshot requests and replies (§7).

use super::append::{asks_again, leads_no_more, stale_refusal};
use super::claim::Claim;
use super::draft::{Draft, bare, does, draft};
use super::guards::{of, refused};
use super::kind::Kind;
use super::roles::{gives_up, role_change};
use super::scene::change_of;
use super::terms::{leads_itself, only_a_term, stale_reply};
use crate::i18n::{Arg, say};
use crate::raft::{Body, Index, Message, RoleName, Rule, SnapshotOutcome, Term};
use crate::sim::Event;

/// The name of the RPC, as sentences show it.
const REQUEST: &str = "InstallSnapshot";

pub(super) fn came(event: &Event, message: &Message) -> Draft {
    let Body::InstallSnapshot { last_index, offset, data, .. } = &message.body else {
        return bare(Kind::Replication, "§7");
    };
    let (_, after) = change_of(event);
    let (to, from, upto) = (message.to, message.from, *last_index);

    if refused(event, Rule::RefuseStaleAppend).is_some() {
        let text = say!("event-rejects-snapshot", to, from, upto, sent = message.term, term = after.term);
        return draft(Kind::Replication, &["§5.1"], text);
    }
    if after.role == RoleName::Leader {
        return leads_itself(event, message, REQUEST);
    }

    let mut claim = None;
    let (first, then) = if refused(event, Rule::SnapshotOnlyIfNewer).is_some() {
        (say!("event-receives-snapshot", from, upto), say!("event-ignores-snapshot"))
    } else if let Some(kept) = of(event, Rule::SnapshotKeepsSuffix) {
        let log = match (kept.left == true.into(), kept.on) {
            (true, true) => "kept",
            (true, false) => "lost",
            (false, _) => "differs",
        };
        claim = Some(Claim::Snapshot { server: to, upto, installed: true });
        (say!("event-installs-snapshot", from, upto), say!("event-log-under-snapshot", log))
    } else {
        let last_byte = (offset + data.0.len() as u64).saturating_sub(1);
        let first_byte = Arg::Number(*offset);
        let piece = say!("event-receives-piece", from, upto, first_byte, last_byte = Arg::Number(last_byte));
        (piece, say!("event-asks-for-rest"))
    };

    let clauses = gives_up(event).into_iter().chain([first, then]);
    draft(Kind::Replication, &["§7"], does(to, clauses))
        .claim(claim)
        .claim(role_change(event))
        .waits(event)
        .at(upto)
}

pub(super) fn answered(
    event: &Event,
    message: &Message,
    asked: Term,
    last: Index,
    outcome: SnapshotOutcome,
) -> Draft {
    if let Some(draft) = only_a_term(event, message).or_else(|| stale_reply(event, message, asked, REQUEST)) {
        return Draft { kind: Kind::Replication, ..draft };
    }

    let (before, _) = change_of(event);
    let (leader, follower) = (message.to, message.from);
    if before.role != RoleName::Leader {
        let text = leads_no_more(message, REQUEST);
        return draft(Kind::Replication, &["§7"], text).claim([Claim::Unchanged { server: leader }]).at(last);
    }

    let sends = match asks_again(event, follower) {
        Some(true) => "yes",
        Some(false) => "no",
        None => "unknown",
    };
    let text = match outcome {
        SnapshotOutcome::Stale => stale_refusal(message),
        SnapshotOutcome::Installed => say!("event-snapshot-installed", leader, follower, upto = last, sends),
        SnapshotOutcome::More { offset } => {
            say!("event-snapshot-wanted", leader, follower, byte = Arg::Number(offset), sends)
        }
    };
    draft(Kind::Replication, &["§7"], text).at(last)
}

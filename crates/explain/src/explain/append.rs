//! Sentences for AppendEntries requests and replies (§5.3).

use super::claim::{Claim, Fate};
use super::draft::{Draft, bare, does, draft};
use super::guards::{find_broken, of, refused};
use super::kind::Kind;
use super::roles::{gives_up, role_change};
use super::scene::{Scene, change_of};
use super::terms::{leads_itself, only_a_term, stale_reply};
use super::words::entries;
use super::written::command_before;
use crate::i18n::{Said, say};
use crate::raft::{AppendOutcome, Body, ConflictHint, Index, Message, RoleName, Rule, ServerId, Term, Value};
use crate::sim::Event;

/// The name of the RPC, as sentences show it.
const REQUEST: &str = "AppendEntries";

/// Describes the arrival of an AppendEntries with the entries after `prev`, up to `last`.
pub(super) fn came(event: &Event, message: &Message, prev: Index, last: Index, scene: Scene) -> Draft {
    let (_, after) = change_of(event);
    let Message { from, to, .. } = *message;

    if let Some(guard) = refused(event, Rule::RefuseStaleAppend) {
        let text = say!("event-rejects-old-append", to, from, sent = message.term, term = after.term);
        return draft(Kind::Replication, &[guard.rule.section()], text);
    }
    if after.role == RoleName::Leader {
        return leads_itself(event, message, REQUEST);
    }

    // With `HeartbeatChecked` off, a heartbeat is accepted even if the consistency check fails.
    let unchecked = find_broken(event, Rule::HeartbeatChecked).is_some();
    if !unchecked && let Some(why) = mismatch(event, prev) {
        let rejects = say!("event-rejects-append", from, why);
        let text = does(to, gives_up(event).into_iter().chain([rejects]));
        let refusal = Claim::Append { follower: to, leader: from, accepted: false };
        return draft(Kind::Replication, &["§5.3"], text).at(prev).claim([refusal]).claim(role_change(event));
    }

    taken(event, message, prev, last, scene)
}

/// Returns why the consistency check failed at `prev`, or `None` if it passed.
fn mismatch(event: &Event, prev: Index) -> Option<Said> {
    if refused(event, Rule::PrevLogIndex).is_some() {
        let (before, _) = change_of(event);
        return Some(say!("event-log-too-short", prev, last = before.last_index));
    }

    let guard = refused(event, Rule::PrevLogTerm)?;
    Some(say!("event-other-term", prev, own = term_of(guard.left), leaders = term_of(guard.right)))
}

/// Returns the entry's term in a guard's operand, or term 0 if there is no such entry.
fn term_of(value: Value) -> Term {
    if let Value::EntryTerm(Some(term)) = value { term } else { Term(0) }
}

/// Describes an AppendEntries that the follower accepts.
fn taken(event: &Event, message: &Message, prev: Index, last: Index, scene: Scene) -> Draft {
    let (before, after) = change_of(event);
    let Message { from, to, .. } = *message;

    let commit_rises = after.commit > before.commit;
    let mut claims = stored(event, to, prev, last);
    if commit_rises {
        claims.push(Claim::Commit { server: to, from: before.commit, to: after.commit });
    }

    // Deleted entries matter more than a change of role, so they are mentioned first.
    let deletes_entries =
        matches!(claims.first(), Some(Claim::Entries { fate: Fate::Deleted | Fate::Cut, .. }));
    let mut clauses: Vec<Said> =
        claims.iter().filter_map(|claim| part(event, claim, from, scene, deletes_entries)).collect();
    let section = if clauses.is_empty() {
        // A plain heartbeat only resets the election timer.
        claims.push(Claim::ElectionTimer { server: to });
        clauses.push(say!("event-hears-leader", from, new = before.role != after.role));
        "§5.2"
    } else {
        "§5.3"
    };
    if let Some(steps_down) = gives_up(event) {
        clauses.insert(if deletes_entries { clauses.len() } else { 0 }, steps_down);
    }

    claims.push(Claim::Append { follower: to, leader: from, accepted: true });
    let has_entries = last > prev;
    let kind = if commit_rises && !has_entries { Kind::Commit } else { Kind::Replication };
    let draft =
        draft(kind, &[section], does(to, clauses)).claim(claims).claim(role_change(event)).waits(event);
    if has_entries || commit_rises { draft.at(last.max(after.commit)) } else { draft }
}

/// Returns the clause for a claim about entries or commitIndex, or `None` for any other claim.
fn part(event: &Event, claim: &Claim, leader: ServerId, scene: Scene, deletes_entries: bool) -> Option<Said> {
    Some(match *claim {
        Claim::Commit { from, to, .. } => {
            say!("event-learns-commit", leader, entries = entries(from.next(), to), one = from.next() == to)
        }
        Claim::Entries { from, to, fate: Fate::Deleted, .. }
            if from == to
                && let Some((term, command)) = command_before(event, from, scene) =>
        {
            say!("event-discards-command", command, term, index = from)
        }
        Claim::Entries { from, to, fate, .. } => {
            let fate = match fate {
                Fate::Stored if deletes_entries => "replacing",
                Fate::Stored => "stored",
                Fate::Deleted => "deleted",
                Fate::Cut => "cut",
                Fate::Present | Fate::Lost => "present",
                Fate::Kept => "kept",
            };
            say!("event-entries", entries = entries(from, to), fate, leader)
        }
        _ => return None,
    })
}

/// Returns claims about which entries the follower stored, deleted or already had.
fn stored(event: &Event, server: ServerId, prev: Index, last: Index) -> Vec<Claim> {
    let (before, _) = change_of(event);

    // With `PrevLogIndex` off, entries that would leave a gap go to the end of the log.
    let first = prev.min(before.last_index).next();
    let last = Index(first.prev().0 + (last.0 - prev.0));

    let ignored_conflict = find_broken(event, Rule::DeleteConflicts).map(|guard| guard.left);
    let written_from = event.change.as_ref().and_then(|change| change.log_from);
    let ranges = if let Some(Value::Index(last_matching)) = ignored_conflict {
        // The conflicting entries stay, and only those beyond the old log are stored.
        vec![
            (last_matching.next(), last.min(before.last_index), Fate::Kept),
            (before.last_index.next(), last, Fate::Stored),
        ]
    } else if let Some(from) = written_from {
        let keeps_suffix = find_broken(event, Rule::NewTailReplacesSuffix).is_some();
        let always_truncates = find_broken(event, Rule::TruncateOnlyOnConflict).is_some();
        let last_removed = if keeps_suffix { last } else { before.last_index };
        let removal = if always_truncates { Fate::Cut } else { Fate::Deleted };
        vec![(from, last_removed, removal), (from, last, Fate::Stored)]
    } else {
        vec![(first, last, Fate::Present)]
    };

    ranges
        .into_iter()
        .filter(|(from, to, _)| from <= to)
        .map(|(from, to, fate)| Claim::Entries { server, from, to, fate })
        .collect()
}

/// Describes the arrival of a reply to an AppendEntries of term `asked`.
pub(super) fn answered(event: &Event, message: &Message, asked: Term, outcome: AppendOutcome) -> Draft {
    if let Some(draft) = only_a_term(event, message).or_else(|| stale_reply(event, message, asked, REQUEST)) {
        return Draft { kind: Kind::Replication, ..draft };
    }

    let (before, _) = change_of(event);
    let Message { from: follower, to: leader, .. } = *message;
    if before.role != RoleName::Leader {
        return draft(Kind::Replication, &["§5.1"], leads_no_more(message, REQUEST))
            .claim([Claim::Unchanged { server: leader }]);
    }

    let (text, retry) = match outcome {
        AppendOutcome::Success => return acknowledged(event, message),
        AppendOutcome::Stale => (stale_refusal(message), None),
        AppendOutcome::Mismatch { hint } => {
            let lowered = asks_again(event, follower);
            let text = match (lowered, hint) {
                (Some(true), Some(hint)) => hinted(message, hint),
                (Some(lowered), _) => say!("event-log-differs", leader, follower, lowered),
                (None, _) => say!("event-append-rejected", leader, follower),
            };
            (text, lowered.map(|lowered| Claim::Retries { leader, follower, lowered }))
        }
    };
    draft(Kind::Replication, &["§5.3"], text).claim(retry)
}

/// Describes a rejection with a conflict hint, and how the leader uses it (end of §5.3).
fn hinted(message: &Message, hint: ConflictHint) -> Said {
    let Message { from: follower, to: leader, .. } = *message;
    let index = hint.index;
    match hint.term {
        Some(term) => say!("event-hint-term", leader, follower, term, index),
        None => say!("event-hint-short", leader, follower, index),
    }
}

/// Describes a reply that reaches a server which is no longer leader.
pub(super) fn leads_no_more(message: &Message, request: &str) -> Said {
    say!("event-leads-no-more", follower = message.from, leader = message.to, request)
}

/// Describes the rejection of a request that the leader sent in an earlier term.
pub(super) fn stale_refusal(message: &Message) -> Said {
    say!("event-stale-refusal", follower = message.from, leader = message.to)
}

/// Returns whether the leader sends the follower another request because of its reply.
///
/// `None` if pending reads make that ambiguous: the message may confirm leadership, or answer a ReadIndex
/// request.
pub(super) fn asks_again(event: &Event, follower: ServerId) -> Option<bool> {
    let sends = event.waiting > 0 || event.sent.iter().any(|name| name.to.server() == Some(follower));
    let has_pending_reads = of(event, Rule::ReadConfirmed).is_some();
    if sends && has_pending_reads { None } else { Some(sends) }
}

/// Describes a successful reply that commits nothing.
fn acknowledged(event: &Event, message: &Message) -> Draft {
    let Message { from: follower, to: leader, .. } = *message;
    let Body::AppendEntriesReply { prev_index, count, .. } = message.body else {
        return bare(Kind::Replication, "§5.3");
    };
    let upto = Index(prev_index.0.saturating_add(count));

    if let Some(guard) = refused(event, Rule::CommitOnlyCurrentTerm) {
        let (_, after) = change_of(event);
        let old = term_of(guard.left);
        let text = say!("event-commits-no-old-term", leader, follower, upto, old, term = after.term);
        return draft(Kind::Commit, &["§5.4.2"], text).at(upto);
    }

    let text = match (count, upto) {
        (0, Index(0)) => say!("event-heartbeat-answered", leader, follower),
        (0, _) => say!("event-log-matches", leader, follower, upto),
        _ => say!("event-acknowledged", leader, follower, entries = entries(prev_index.next(), upto)),
    };
    draft(Kind::Replication, &["§5.3"], text).at(upto)
}

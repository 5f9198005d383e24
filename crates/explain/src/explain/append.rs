//! Sentences for AppendEntries requests and replies (§5.3).

use super::claim::{Claim, Fate};
use super::draft::{Draft, bare, does, draft};
use super::guards::{of, refused};
use super::kind::Kind;
use super::roles::{gives_up, role_change};
use super::scene::{Scene, change_of};
use super::terms::{leads_itself, only_a_term, stale_reply};
use super::words::entries;
use super::written::command_before;
use crate::i18n::{Said, say};
use crate::raft::{
    AppendOutcome, Body, ConflictHint, Guard, Index, Message, RoleName, Rule, ServerId, Term, Value,
};
use crate::sim::Event;

/// The name of the RPC, as sentences show it.
const REQUEST: &str = "AppendEntries";

/// Describes the arrival of an AppendEntries with the entries after `prev`, up to `last`.
pub(super) fn came(event: &Event, said: &Message, prev: Index, last: Index, scene: Scene) -> Draft {
    let (_, after) = change_of(event);
    let (to, from) = (said.to, said.from);

    if let Some(guard) = refused(event, Rule::RefuseStaleAppend) {
        let text = say!("event-rejects-old-append", to, from, sent = said.term, term = after.term);
        return draft(Kind::Replication, &[guard.rule.section()], text);
    }
    if after.role == RoleName::Leader {
        return leads_itself(event, said, REQUEST);
    }

    // With `HeartbeatChecked` off, a heartbeat is accepted even if the consistency check fails.
    let unchecked = of(event, Rule::HeartbeatChecked).is_some_and(Guard::broken);
    match mismatch(event, prev).filter(|_| !unchecked) {
        Some(why) => {
            let rejects = say!("event-rejects-append", from, why);
            let text = does(to, gives_up(event).into_iter().chain([rejects]));
            let refusal = Claim::Append { follower: to, leader: from, accepted: false };
            draft(Kind::Replication, &["§5.3"], text).at(prev).claim([refusal]).claim(role_change(event))
        }
        None => taken(event, said, prev, last, scene),
    }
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
fn taken(event: &Event, said: &Message, prev: Index, last: Index, scene: Scene) -> Draft {
    let (before, after) = change_of(event);
    let (to, from) = (said.to, said.from);

    let rises = after.commit > before.commit;
    let mut claims = stored(event, to, prev, last);
    if rises {
        claims.push(Claim::Commit { server: to, from: before.commit, to: after.commit });
    }

    // Deleted entries matter more than a change of role, so they are mentioned first.
    let loses = matches!(claims.first(), Some(Claim::Entries { fate: Fate::Deleted | Fate::Cut, .. }));
    let mut parts: Vec<Said> =
        claims.iter().filter_map(|claim| part(event, claim, from, scene, loses)).collect();
    let kind = if rises && last == prev { Kind::Commit } else { Kind::Replication };
    let section = if parts.is_empty() {
        claims.push(Claim::ElectionTimer { server: to });
        parts.push(say!("event-hears-leader", from, new = before.role != after.role));
        "§5.2"
    } else {
        "§5.3"
    };
    if let Some(gives_up) = gives_up(event) {
        parts.insert(if loses { parts.len() } else { 0 }, gives_up);
    }

    claims.push(Claim::Append { follower: to, leader: from, accepted: true });
    let draft = draft(kind, &[section], does(to, parts)).claim(claims).claim(role_change(event)).waits(event);
    if last > prev || rises { draft.at(last.max(after.commit)) } else { draft }
}

/// Returns the clause for a claim about entries or commitIndex, or `None` for any other claim.
fn part(event: &Event, claim: &Claim, leader: ServerId, scene: Scene, loses: bool) -> Option<Said> {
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
                Fate::Stored if loses => "replacing",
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
    let broken = |rule| of(event, rule).filter(|guard| guard.broken());

    // With `PrevLogIndex` off, entries that would leave a gap go to the end of the log.
    let first = prev.min(before.last_index).next();
    let last = Index(first.prev().0 + (last.0 - prev.0));
    let conflict = match broken(Rule::DeleteConflicts).map(|guard| guard.left) {
        Some(Value::Index(agreed)) => Some(agreed.next()),
        _ => None,
    };
    let spared = broken(Rule::NewTailReplacesSuffix).is_some();
    let cut = broken(Rule::TruncateOnlyOnConflict).is_some();
    let end = if spared { last } else { before.last_index };
    let written = event.change.as_ref().and_then(|change| change.log_from);
    let gone = if cut { Fate::Cut } else { Fate::Deleted };
    let pieces = match (conflict, written) {
        (Some(at), _) => {
            [(at, last.min(before.last_index), Fate::Kept), (before.last_index.next(), last, Fate::Stored)]
        }
        (None, Some(from)) => [(from, end, gone), (from, last, Fate::Stored)],
        (None, None) => [(first, last, Fate::Present), (Index(1), Index(0), Fate::Present)],
    };
    let some = pieces.into_iter().filter(|(from, to, _)| from <= to);
    some.map(|(from, to, fate)| Claim::Entries { server, from, to, fate }).collect()
}

/// Describes the arrival of a reply to an AppendEntries of term `asked`.
pub(super) fn answered(event: &Event, said: &Message, asked: Term, outcome: AppendOutcome) -> Draft {
    if let Some(draft) = only_a_term(event, said).or_else(|| stale_reply(event, said, asked, REQUEST)) {
        return Draft { kind: Kind::Replication, ..draft };
    }

    let (before, _) = change_of(event);
    let (leader, follower) = (said.to, said.from);
    if before.role != RoleName::Leader {
        return draft(Kind::Replication, &["§5.1"], leads_no_more(said, REQUEST))
            .claim([Claim::Unchanged { server: leader }]);
    }
    let draft = |text| draft(Kind::Replication, &["§5.3"], text);
    match outcome {
        AppendOutcome::Success => acknowledged(event, said),
        AppendOutcome::Stale => draft(stale_refusal(said)),
        AppendOutcome::Mismatch { hint } => match asks_again(event, follower) {
            Some(true) if let Some(hint) = hint => {
                draft(hinted(said, hint)).claim([Claim::Retries { leader, follower, lowered: true }])
            }
            Some(lowered) => draft(say!("event-log-differs", leader, follower, lowered))
                .claim([Claim::Retries { leader, follower, lowered }]),
            None => draft(say!("event-append-rejected", leader, follower)),
        },
    }
}

/// Describes a rejection with a conflict hint, and how the leader uses it (end of §5.3).
fn hinted(said: &Message, hint: ConflictHint) -> Said {
    let (leader, follower, index) = (said.to, said.from, hint.index);
    match hint.term {
        Some(term) => say!("event-hint-term", leader, follower, term, index),
        None => say!("event-hint-short", leader, follower, index),
    }
}

/// Describes a reply that reaches a server which is no longer leader.
pub(super) fn leads_no_more(said: &Message, request: &str) -> Said {
    say!("event-leads-no-more", follower = said.from, leader = said.to, request)
}

/// Describes the rejection of a request that the leader sent in an earlier term.
pub(super) fn stale_refusal(said: &Message) -> Said {
    say!("event-stale-refusal", follower = said.from, leader = said.to)
}

/// Returns whether the leader sends the follower another request because of its reply.
///
/// `None` if pending reads make that ambiguous: the message may confirm leadership, or answer a ReadIndex
/// request.
pub(super) fn asks_again(event: &Event, follower: ServerId) -> Option<bool> {
    let sends = event.waiting > 0 || event.sent.iter().any(|name| name.to.server() == Some(follower));
    (!sends || of(event, Rule::ReadConfirmed).is_none()).then_some(sends)
}

/// Describes a successful reply that commits nothing.
fn acknowledged(event: &Event, said: &Message) -> Draft {
    let (leader, follower) = (said.to, said.from);
    let Body::AppendEntriesReply { prev_index, count, .. } = said.body else {
        return bare(Kind::Replication, "§5.3");
    };
    let upto = Index(prev_index.0.saturating_add(count));

    if let Some(guard) = refused(event, Rule::CommitOnlyCurrentTerm) {
        let (old, term) = (term_of(guard.left), change_of(event).1.term);
        let text = say!("event-commits-no-old-term", leader, follower, upto, old, term);
        return draft(Kind::Commit, &["§5.4.2"], text).at(upto);
    }

    let text = match (count, upto) {
        (0, Index(0)) => say!("event-heartbeat-answered", leader, follower),
        (0, _) => say!("event-log-matches", leader, follower, upto),
        _ => say!("event-acknowledged", leader, follower, entries = entries(prev_index.next(), upto)),
    };
    draft(Kind::Replication, &["§5.3"], text).at(upto)
}

//! Every rule's decision in words: what was compared, what came of it where the rule turned the step, and what came of it
//! because the rule was off. The messages select by the rule, by whether the condition held, and by the values.

use super::words::value;
use crate::i18n::{Said, say};
use crate::raft::{Guard, Index, Rule, Term, Value};

/// What a decision compared, with both values, in a clause.
pub(super) fn reason(guard: &Guard) -> Said {
    if let (Value::End(term, index), Value::End(own_term, own)) = (guard.left, guard.right) {
        return logs(guard.held, (term, index), (own_term, own));
    }
    let (left, right) = (value(guard.left), value(guard.right));
    say!("why-reason", rule = name(guard), held = guard.held, left, right)
}

/// What came of it where the rule turned the step.
pub(super) fn refusal(guard: &Guard) -> Said {
    say!("why-refusal", rule = name(guard), left = value(guard.left), right = value(guard.right))
}

/// What came of it because the rule was off.
pub(super) fn anyway(guard: &Guard) -> Said {
    say!("why-anyway", rule = name(guard), left = value(guard.left), right = value(guard.right))
}

/// What messages select by: the rule's name, with more to it where a rule decides several things.
fn name(guard: &Guard) -> &'static str {
    match guard.rule {
        Rule::PreVote if matches!(guard.left, Value::Flag(_)) => "preVoteAsked",
        Rule::Sessions if guard.left == guard.right => "sessionsRepeated",
        Rule::Sessions if has_session_seen(guard) => "sessionsLate",
        rule => rule.name(),
    }
}

/// The ends of a candidate's log and the voter's, by the difference that decides (§5.4.1).
fn logs(held: bool, candidate: (Term, Index), voter: (Term, Index)) -> Said {
    let [(candidate_term, candidate_index), (voter_term, voter_index)] = [candidate, voter];
    let which = match (candidate_index.0, voter_index.0) {
        (0, 0) => "bothEmpty",
        (0, _) => "candidateEmpty",
        (_, 0) => "voterEmpty",
        _ if candidate == voter => "same",
        _ if candidate_term == voter_term => "lengths",
        _ => "terms",
    };
    // With another rule off, terms or lengths are not looked at.
    let verdict = match (held, candidate >= voter) {
        (true, true) => "upToDate",
        (true, false) => "passes",
        (false, true) => "fails",
        (false, false) => "behind",
    };
    let ends = say!("why-log-ends", which, candidate_term, candidate_index, voter_term, voter_index);
    say!("why-logs", ends, verdict = say!("why-log-verdict", verdict))
}

/// Whether a session knows of a later command than this one.
pub(super) fn has_session_seen(guard: &Guard) -> bool {
    matches!((guard.left, guard.right), (Value::Count(serial), Value::Count(known)) if serial < known)
}

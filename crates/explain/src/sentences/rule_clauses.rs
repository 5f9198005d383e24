//! Clauses for each rule's guard: the values compared, the effect of a refusal, and the effect of the rule
//! being off. The catalogue selects the wording by rule, result and values.

use super::formatting::guard_value_argument;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Guard, GuardValue, Index, Rule, Term};

/// Describes the two values that a guard compared.
pub(super) fn comparison_clause(guard: &Guard) -> LocalizedText {
    if let (GuardValue::End(term, index), GuardValue::End(own_term, own)) = (guard.left, guard.right) {
        return compare_logs(guard.held, (term, index), (own_term, own));
    }
    let (left, right) = (guard_value_argument(guard.left), guard_value_argument(guard.right));
    say!("why-reason", rule = catalogue_selector(guard), held = guard.held, left, right)
}

/// Describes the effect of a guard that refused.
pub(super) fn refusal_clause(guard: &Guard) -> LocalizedText {
    say!(
        "why-refusal",
        rule = catalogue_selector(guard),
        left = guard_value_argument(guard.left),
        right = guard_value_argument(guard.right)
    )
}

/// Describes the effect of a guard that passed only because its rule is off.
pub(super) fn effect_of_rule_off(guard: &Guard) -> LocalizedText {
    say!(
        "why-anyway",
        rule = catalogue_selector(guard),
        left = guard_value_argument(guard.left),
        right = guard_value_argument(guard.right)
    )
}

/// Returns the catalogue selector: the rule's name, with a suffix if the rule has several cases.
fn catalogue_selector(guard: &Guard) -> &'static str {
    match guard.rule {
        Rule::PreVote if matches!(guard.left, GuardValue::Flag(_)) => "preVoteAsked",
        Rule::Sessions if guard.left == guard.right => "sessionsRepeated",
        Rule::Sessions if has_session_seen(guard) => "sessionsLate",
        rule => rule.name(),
    }
}

/// Compares the last entries of the candidate and the voter, and names the deciding difference (§5.4.1).
fn compare_logs(held: bool, candidate: (Term, Index), voter: (Term, Index)) -> LocalizedText {
    let [(candidate_term, candidate_index), (voter_term, voter_index)] = [candidate, voter];
    let which = match (candidate_index.0, voter_index.0) {
        (0, 0) => "bothEmpty",
        (0, _) => "candidateEmpty",
        (_, 0) => "voterEmpty",
        _ if candidate == voter => "same",
        _ if candidate_term == voter_term => "lengths",
        _ => "terms",
    };

    // With `LastTermFirst` or `LengthBreaksTies` off, the guard may disagree with the correct comparison.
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
    matches!((guard.left, guard.right), (GuardValue::Count(serial), GuardValue::Count(known)) if serial < known)
}

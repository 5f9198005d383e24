//! Explains why no series of elections leads to the logs that the user typed.

use super::election_search::StateAfterTerm;
use super::final_state_constraints::{FinalStateConstraints, TermRequiringLeader};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{ServerSet, Term};
use wavetank_sim::notation::{ClusterStatePattern, UnreachableReason};

const ELECTION_RESTRICTION: &str = "§5.4.1";

fn describe_majority(problem: &FinalStateConstraints) -> LocalizedText {
    say!("error-majority", majority = problem.majority, servers = problem.servers.len())
}

/// Explains a failed search from `closest`, the state that came nearest to the target.
pub(super) fn explain_failure(
    pattern: &ClusterStatePattern,
    problem: &FinalStateConstraints,
    closest: &StateAfterTerm,
) -> UnreachableReason {
    let most = describe_majority(problem);
    let why = match problem.terms.get(closest.required_terms_done) {
        Some(led) => {
            let led = match led.leader {
                Some(leader) => {
                    say!("error-term-led", leader = pattern.servers[leader].server, term = led.term)
                }
                None => say!("error-term-was-led", term = led.term),
            };
            say!("state-no-election", led, most)
        }
        None => {
            let left = (0..problem.servers.len()).filter(|server| !closest.satisfies(problem, *server));
            let who: ServerSet = left.map(|server| pattern.servers[server].server).collect();
            say!("state-no-delivery", who, most)
        }
    };
    UnreachableReason { why, section: ELECTION_RESTRICTION }
}

/// Checks the most common objection, which needs no search: too many servers had a more up-to-date log than
/// some term's leader, so it cannot have won. Entries are only copied, so a log that exists at the end was on
/// some server ever since it was written.
pub(super) fn too_few_voters(problem: &FinalStateConstraints) -> Option<UnreachableReason> {
    let why = problem.terms.iter().find_map(|led| count_voters(problem, *led))?;
    Some(UnreachableReason { why, section: ELECTION_RESTRICTION })
}

fn count_voters(problem: &FinalStateConstraints, led: TermRequiringLeader) -> Option<LocalizedText> {
    let (tree, (before, _)) = (&problem.tree, led.logs?);
    let newer: Vec<usize> =
        tree.leaves(tree.logs_up_to_term(Term(led.term.0 - 1))).filter(|log| *log > before).collect();
    (problem.servers.len().saturating_sub(newer.len()) < problem.majority).then(|| {
        let count = newer.len();
        let logs = all(newer.iter().map(|log| format_log(tree.logs[*log])));
        let led = say!("error-term-was-led", term = led.term);
        let log = format_log(tree.logs[before]);
        say!("state-kept-newer", led, log, most = describe_majority(problem), count, logs)
    })
}

fn format_log(log: &[Term]) -> LocalizedTextArgument {
    format!("[{}]", log.iter().map(Term::to_string).collect::<Vec<_>>().join(" ")).into()
}

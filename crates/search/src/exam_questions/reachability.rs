//! Answers whether Raft can reach a state that the user typed. The page, the npm package and the command line
//! all use it.

use super::log_reachability::{ReachabilityVerdict, decide_reachability};
use super::run_to_state::construct_run;
use crate::step::SearchStep;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{MAX_SERVERS, RoleName, Term};
use wavetank_sim::notation::{ClusterStatePattern, ServerShorthand, UnreachableReason, objections};

/// The maximum number of completions of a partial state that are tried, if its logs alone do not decide it.
const CHOICES_MAX: usize = 12;

/// Whether Raft can reach a typed state, with all rules on.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ReachabilityAnswer {
    /// A complete state that matches the user's input: the one that `steps` lead to, or else the one to
    /// search for.
    pub state: Vec<ServerShorthand>,
    /// The steps from a new cluster to `state`, if they could be constructed.
    pub steps: Option<Vec<SearchStep>>,
    /// Reasons why the state is unreachable, whatever the omitted values are. If there are neither steps nor
    /// objections, only a search can decide.
    pub objections: Vec<UnreachableReason>,
    /// Sentences that say which values were chosen for the omitted ones.
    pub choices: Vec<LocalizedText>,
}

/// Checks whether `pattern` is reachable, without a search over messages. Chooses values for the terms,
/// commit indexes and servers that the user omitted.
#[must_use]
pub fn check_reachability(pattern: &ClusterStatePattern) -> ReachabilityAnswer {
    let mut choices: Vec<LocalizedText> =
        pattern.notes().iter().cloned().chain(describe_names(pattern)).collect();
    let (state, steps, against) = match construct(pattern) {
        Ok((state, steps)) => (state, steps, None),
        Err(objections) => match in_larger_cluster(pattern) {
            Some((state, steps)) if pattern.may_be_part => {
                (state, Some(steps), objections.into_iter().next())
            }
            larger => {
                choices.extend(larger.map(|(state, _)| say!("state-if-larger", servers = state.len())));
                return ReachabilityAnswer { state: pattern.filled(), steps: None, objections, choices };
            }
        },
    };

    let is_chosen = state != pattern.filled()
        || pattern.servers.iter().any(|server| server.entries.is_none())
        || pattern.servers.iter().any(|server| server.term.is_none()) && pattern.highest_term() > Term(0);
    let written = state.iter().map(ServerShorthand::to_string).collect::<Vec<_>>().join(" / ");
    choices.extend(is_chosen.then(|| say!("state-chosen", state = written)));
    choices.extend(against.map(|why| {
        let why = pattern.describe_objection(&why);
        say!("state-part", servers = state.len(), typed = pattern.servers.len(), why)
    }));

    ReachabilityAnswer { state, steps, objections: Vec::new(), choices }
}

/// Returns a sentence that maps S1, S2 and so on to the user's names for the servers, if those differ.
fn describe_names(pattern: &ClusterStatePattern) -> Option<LocalizedText> {
    let renamed: Vec<String> = pattern
        .servers
        .iter()
        .filter(|server| !server.label().eq_ignore_ascii_case(&server.server.to_string()))
        .map(|server| format!("{} = {}", server.server, server.label()))
        .collect();
    (!renamed.is_empty()).then(|| say!("state-names", names = all(renamed)))
}

/// A complete state that matches the pattern, and the steps to it if they could be constructed.
type CompletedStateWithSteps = (Vec<ServerShorthand>, Option<Vec<SearchStep>>);

fn construct(pattern: &ClusterStatePattern) -> Result<CompletedStateWithSteps, Vec<UnreachableReason>> {
    let objections = pattern.objections();
    if !objections.is_empty() {
        return Err(objections);
    }

    // A run to one choice of logs is an answer, but an objection to it says nothing about the others.
    if pattern.servers.iter().any(|server| server.last_entry.is_some()) {
        return Ok(construct(&pattern.with_example_logs()).unwrap_or_else(|_| (pattern.filled(), None)));
    }

    // Try [`construct_run`] first: unlike `decide_reachability`, it can commit entries.
    let by_way = |state: Vec<ServerShorthand>| construct_run(&state).map(|steps| (state, Some(steps)));
    if let Some(found) = by_way(pattern.filled()) {
        return Ok(found);
    }

    match decide_reachability(pattern) {
        ReachabilityVerdict::Reached(state, steps) => Ok((state, Some(steps))),
        ReachabilityVerdict::Impossible(objection) => Err(vec![objection]),
        ReachabilityVerdict::Undecided => {
            Ok(matching_complete_states(pattern).take(CHOICES_MAX).find_map(by_way).unwrap_or_else(|| {
                (matching_complete_states(pattern).next().unwrap_or_else(|| pattern.filled()), None)
            }))
        }
    }
}

/// Constructs a run in the smallest odd-sized cluster that has these servers and more. Returns `None` if
/// every server's term was given, since such a state describes the whole cluster.
fn in_larger_cluster(pattern: &ClusterStatePattern) -> Option<(Vec<ServerShorthand>, Vec<SearchStep>)> {
    let is_whole = pattern.servers.iter().all(|server| server.term.is_some());
    let sizes = (pattern.servers.len() as u8 + 1..=MAX_SERVERS).filter(|size| !is_whole && size % 2 == 1);
    // If the result only feeds a remark, try one size: large clusters are slow to search.
    sizes.take(if pattern.may_be_part { usize::MAX } else { 1 }).find_map(|size| {
        let (state, steps) = construct(&pattern.of_size(size)?).ok()?;
        Some((state, steps?))
    })
}

/// Returns complete states that match `pattern` and have no objection: first with the lowest possible terms,
/// then with all servers in the latest term.
fn matching_complete_states(pattern: &ClusterStatePattern) -> impl Iterator<Item = Vec<ServerShorthand>> {
    let committed = pattern.servers.iter().filter_map(|server| server.commit).max().unwrap_or_default();
    let complete = move |pattern: &ClusterStatePattern, later: u64| {
        let mut states = pattern.filled();
        let top = pattern.highest_term().0;
        for (state, typed) in states.iter_mut().zip(&pattern.servers) {
            let stands = u64::from(typed.role == Some(RoleName::Candidate));
            state.term = typed.term.unwrap_or(Term(top + later + stands));
            if typed.leads() && typed.commit.is_none() {
                state.commit.0 = committed.0.min(state.entries.len() as u64);
            }
        }
        states
    };

    let chosen = pattern
        .with_leader_terms()
        .0
        .into_iter()
        .flat_map(move |pattern| [0, 1].map(|later| complete(&pattern, later)));
    std::iter::once(pattern.filled()).chain(chosen).filter(|states| objections(states).is_empty())
}

//! Can this happen? The one function that the page, the package and the command line ask about a typed state.

use super::construct::way;
use super::decide_logs::{Decision, decide};
use crate::i18n::{Said, all, say};
use crate::raft::{MAX_SERVERS, RoleName, Term};
use crate::search::step::Gesture;
use crate::sim::notation::{Objection, Pattern, Shorthand, objections};

/// The most ways to fill in a state that are tried, where its logs alone do not decide it.
const CHOICES_MAX: usize = 12;

/// Whether Raft can reach a typed state, with all rules on.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Answer {
    /// A state that has all that was typed: the one that `steps` lead to, or else the one to search for.
    pub state: Vec<Shorthand>,
    /// A run from servers that have never run, if one could be put together.
    pub steps: Option<Vec<Gesture>>,
    /// What speaks against the state, whatever is chosen for what was left out. If there are neither steps nor objections, only a
    /// search can tell.
    pub objections: Vec<Objection>,
    /// What was chosen for what was left out, in whole sentences.
    pub choices: Vec<Said>,
}

/// Answers without a search over messages. Chooses the terms, commit indexes and further servers that were left out.
#[must_use]
pub fn answer(pattern: &Pattern) -> Answer {
    let mut choices: Vec<Said> = pattern.notes().iter().cloned().chain(names(pattern)).collect();
    let (state, steps, against) = match construct(pattern) {
        Ok((state, steps)) => (state, steps, None),
        Err(objections) => match in_larger_cluster(pattern) {
            Some((state, steps)) if pattern.may_be_part => {
                (state, Some(steps), objections.into_iter().next())
            }
            larger => {
                choices.extend(larger.map(|(state, _)| say!("state-if-larger", servers = state.len())));
                return Answer { state: pattern.filled(), steps: None, objections, choices };
            }
        },
    };
    let is_chosen = state != pattern.filled()
        || pattern.servers.iter().any(|server| server.term.is_none()) && pattern.highest_term() > Term(0);
    let written = state.iter().map(Shorthand::to_string).collect::<Vec<_>>().join(" / ");
    choices.extend(is_chosen.then(|| say!("state-chosen", state = written)));
    choices.extend(against.map(|why| {
        let why = pattern.with_labels(&why.to_string());
        say!("state-part", servers = state.len(), typed = pattern.servers.len(), why)
    }));
    Answer { state, steps, objections: Vec::new(), choices }
}

/// Which server is which, if they were typed with other names.
fn names(pattern: &Pattern) -> Option<Said> {
    let renamed: Vec<String> = pattern
        .servers
        .iter()
        .filter(|server| !server.label().eq_ignore_ascii_case(&server.server.to_string()))
        .map(|server| format!("{} = {}", server.server, server.label()))
        .collect();
    (!renamed.is_empty()).then(|| say!("state-names", names = all(renamed)))
}

/// A state that fits with the steps to it, or else the state to search for.
type Construction = (Vec<Shorthand>, Option<Vec<Gesture>>);

fn construct(pattern: &Pattern) -> Result<Construction, Vec<Objection>> {
    let objections = pattern.objections();
    if !objections.is_empty() {
        return Err(objections);
    }
    // Only `way` commits entries.
    let by_way = |state: Vec<Shorthand>| way(&state).map(|steps| (state, Some(steps)));
    if let Some(found) = by_way(pattern.filled()) {
        return Ok(found);
    }
    match decide(pattern) {
        Decision::Reached(state, steps) => Ok((state, Some(steps))),
        Decision::Impossible(objection) => Err(vec![objection]),
        Decision::Open => Ok(completions(pattern)
            .take(CHOICES_MAX)
            .find_map(by_way)
            .unwrap_or_else(|| (completions(pattern).next().unwrap_or_else(|| pattern.filled()), None))),
    }
}

/// A run in the smallest odd cluster that has these servers and others. A state with all terms is a whole cluster.
fn in_larger_cluster(pattern: &Pattern) -> Option<(Vec<Shorthand>, Vec<Gesture>)> {
    let is_whole = pattern.servers.iter().all(|server| server.term.is_some());
    let sizes = (pattern.servers.len() as u8 + 1..=MAX_SERVERS).filter(|size| !is_whole && size % 2 == 1);
    // A remark is not worth searches in the largest clusters.
    sizes.take(if pattern.may_be_part { usize::MAX } else { 1 }).find_map(|size| {
        let (state, steps) = construct(&pattern.of_size(size)?).ok()?;
        Some((state, steps?))
    })
}

/// Whole states that fit and that nothing speaks against: with the least terms, and then with all servers in the latest one.
fn completions(pattern: &Pattern) -> impl Iterator<Item = Vec<Shorthand>> {
    let committed = pattern.servers.iter().filter_map(|server| server.commit).max().unwrap_or_default();
    let complete = move |pattern: &Pattern, later: u64| {
        let (mut states, top) = (pattern.filled(), pattern.highest_term().0);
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

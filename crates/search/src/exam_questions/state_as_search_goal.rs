//! Turns a cluster state into the goal of a search, and replays the steps to it.

use crate::breadth_first::SearchConfig;
use crate::model::SearchBounds;
use crate::replay::{SearchStepReplayError, replay};
use crate::step::{SearchStep, SearchStepGranularity};
use wavetank_base::i18n::say;
use wavetank_check::goal::{GOAL_MAX, Goal};
use wavetank_raft::{Index, RoleName, ServerId};
use wavetank_sim::Action;
use wavetank_sim::notation::{ServerShorthand, write_terms};
use wavetank_timeline::Run;

/// Returns a goal that holds when the cluster is in the given state. For a crashed server it requires only
/// the term and the log, since the crash can come last.
///
/// # Errors
/// A sentence that says why a search can't look for it.
pub fn goal_of(states: &[ServerShorthand]) -> Result<Goal, String> {
    if let Some(asks) = states.iter().find(|state| state.role == Some(RoleName::PreCandidate)) {
        let server = asks.server;
        return Err(say!("goal-no-pre-vote", server).into());
    }
    if let Some(compacted) = states.iter().find(|state| state.covered > 0) {
        let server = compacted.server;
        return Err(say!("goal-no-snapshot", server).into());
    }

    let text = states.iter().map(condition).collect::<Vec<_>>().join(" and ");
    if text.len() > GOAL_MAX {
        return Err(say!("goal-logs-too-long").into());
    }
    text.parse().map_err(|error: wavetank_check::goal::GoalParseError| error.to_string())
}

fn condition(state: &ServerShorthand) -> String {
    let ServerShorthand { server, role, term, entries, commit, .. } = state;
    let log = if entries.is_empty() { "empty".to_owned() } else { write_terms(entries) };
    let stays = format!("term({server}) = {term} and log({server}) = {log}");
    match role {
        None => stays,
        Some(role) => {
            format!("{stays} and commit({server}) = {commit} and role({server}) = {}", role_word(*role))
        }
    }
}

fn role_word(role: RoleName) -> &'static str {
    match role {
        RoleName::Follower => "follower",
        RoleName::PreCandidate => "preCandidate",
        RoleName::Candidate => "candidate",
        RoleName::Leader => "leader",
    }
}

/// Returns the servers that are down in this state.
pub fn crashed(states: &[ServerShorthand]) -> impl Iterator<Item = ServerId> {
    states.iter().filter(|state| state.role.is_none()).map(|state| state.server)
}

/// Returns the highest term, and the length of the longest log.
#[must_use]
pub fn extent(states: &[ServerShorthand]) -> (u64, u64) {
    let term = states.iter().map(|state| state.term.0).max().unwrap_or(0);
    let index = states.iter().map(|state| Index(state.entries.len() as u64)).max().unwrap_or_default();
    (term, index.0)
}

/// Returns a search from a new cluster to this state, bounded by the state's highest term and longest log.
///
/// # Errors
/// A sentence that says why a search can't look for it.
pub fn search_for(
    states: &[ServerShorthand],
    granularity: SearchStepGranularity,
) -> Result<SearchConfig, String> {
    let (term_max, log_max) = extent(states);
    let bounds = SearchBounds { term_max, log_max, ..SearchBounds::of(granularity) };
    Ok(SearchConfig { bounds, ..SearchConfig::new(states.len() as u8, granularity, goal_of(states)?) })
}

/// Replays `steps` in the simulator from `start`, and then crashes the servers that are down in `states`.
/// After each step, `then` receives the run and a description of the step.
///
/// # Errors
/// If a step is not possible from `start`.
pub fn replay_to_state(
    start: Run,
    states: &[ServerShorthand],
    granularity: SearchStepGranularity,
    steps: &[SearchStep],
    mut then: impl FnMut(&Run, &str),
) -> Result<Run, SearchStepReplayError> {
    let mut words = steps.iter().map(ToString::to_string);
    let mut run = replay(start, granularity, steps, |run| then(run, &words.next().unwrap_or_default()))?;
    for server in crashed(states) {
        run.act(Action::Crash { server }).map_err(SearchStepReplayError::Refused)?;
        then(&run, &say!("goal-step-crash", server).to_string());
    }
    Ok(run)
}

//! Tells JavaScript programs whether Raft can reach a given cluster state: with a run that leads there, or
//! the reasons why none can.

use serde::{Deserialize, Serialize};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::shortened;
use wavetank_fuzz::rule_needs::add_unsearched;
use wavetank_raft::Rules;
use wavetank_search::{
    SearchBoundKind, SearchBounds, SearchConfig, SearchResult, SearchStep, SearchStepGranularity,
    SearchStopReason, suggest_bounds,
};
use wavetank_sim::notation::{self, ClusterStatePattern};
use wavetank_timeline::{Recording, Run, StartState};

/// The default limit on the states that a search explores.
const STATES: u64 = 500_000;
/// The highest limit on states that a caller may set.
const STATES_MAX: u64 = 5_000_000;
/// The most memory that a search takes, in bytes.
const BYTES_MAX: u64 = 1 << 30;
/// The maximum number of steps in a run that is searched for.
const STEPS_MAX: u32 = 60;
/// The highest bound that a caller may set on terms and on log lengths.
const HIGHEST: u64 = 1000;

/// The caller's bounds on the search. Missing ones have defaults.
#[derive(Clone, Copy, Debug, Default, Deserialize)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
struct ReachabilitySearchLimits {
    terms: Option<u64>,
    logs: Option<u64>,
    restarts: Option<u8>,
    messages: Option<u8>,
    states: Option<u64>,
}

/// The result of searching for a run that reaches a state.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReachabilityResult {
    /// The run that reaches the state, if one was found.
    pub recording: Option<Recording>,
    /// A description of each step of that run.
    pub steps: Vec<String>,
    /// The reasons why the state is unreachable, if it is known to be.
    pub objections: Vec<String>,
    /// A summary of the result.
    pub sentence: String,
}

/// Returns the known reasons why Raft can't reach the initial state `start`.
#[must_use]
pub fn objections(start: &StartState) -> Vec<String> {
    let Some(text) = start.shorthand() else { return Vec::new() };
    ClusterStatePattern::parse(text)
        .map_or_else(|_| Vec::new(), |pattern| sentences(&pattern.objections_at_any_size()))
}

fn sentences(all: &[impl ToString]) -> Vec<String> {
    all.iter().map(ToString::to_string).collect()
}

/// Searches for a run that leads to a state in shorthand. `limits` is a JSON object with any of these bounds:
///
/// - `terms`: the highest term;
/// - `logs`: the longest log;
/// - `restarts`: the restarts in a run;
/// - `messages`: the messages in flight at once;
/// - `states`: the states to explore.
///
/// # Errors
/// A sentence that says what is wrong with the state or the limits.
pub fn reach(state: &str, limits: &str) -> Result<ReachabilityResult, String> {
    let pattern =
        ClusterStatePattern::parse(state).map_err(|why| String::from(say!("error-state-unreadable", why)))?;
    let limits: ReachabilitySearchLimits = serde_json::from_str(limits).map_err(|why| {
        let why = why.to_string();
        let words = why.rsplit_once(" at line ").map_or(why.as_str(), |(words, _)| words);
        shortened(say!("error-limits-unreadable", why = words).into())
    })?;
    limits.check(&pattern.filled())?;

    let wavetank_search::ReachabilityAnswer { state: states, steps, objections, choices, .. } =
        wavetank_search::check_reachability(&pattern);
    let start =
        wavetank_search::new_manual_run(states.len() as u8, Rules::ALL_ON).map_err(|why| why.to_string())?;
    let with_choices = |sentence: String| [vec![sentence], sentences(&choices)].concat().join(" ");
    let reached = ReachabilityResult {
        recording: None,
        steps: Vec::new(),
        objections: sentences(&objections),
        sentence: String::new(),
    };
    if !objections.is_empty() {
        return Ok(ReachabilityResult {
            sentence: with_choices(format!("{}.", notation::unreachable())),
            ..reached
        });
    }

    let (search_steps, sentence) = match steps {
        Some(search_steps) => (search_steps, say!("goal-run-constructed")),
        None => {
            let search = bounded_search(&states, limits)?;
            let found = wavetank_search::search(&search, |_| true);
            let states = found.progress.states;
            match found.run.clone() {
                Some(search_steps) => (search_steps, say!("goal-run-shortest", states)),
                None => {
                    return Ok(ReachabilityResult {
                        sentence: with_choices(not_found(&search, &found).into()),
                        ..reached
                    });
                }
            }
        }
    };

    let (recording, steps) = replay_search_steps(start, &states, &search_steps)?;
    Ok(ReachabilityResult {
        recording: Some(recording),
        steps,
        sentence: with_choices(sentence.into()),
        ..reached
    })
}

/// Replays the steps that a search found. Returns the recording, and a description of each step.
fn replay_search_steps(
    start: Run,
    states: &[notation::ServerShorthand],
    search_steps: &[SearchStep],
) -> Result<(Recording, Vec<String>), String> {
    let mut steps = Vec::new();
    let run = wavetank_search::replay_to_state(
        start,
        states,
        SearchStepGranularity::Gesture,
        search_steps,
        |_, step| steps.push(format!("{step}.")),
    );
    let run = run.map_err(|why| String::from(say!("error-run-not-repeated", why = why.to_string())))?;
    Ok((run.recording(), steps))
}

impl ReachabilitySearchLimits {
    /// Checks that the limits are in range and allow the target state, even if no search will be needed.
    fn check(self, states: &[notation::ServerShorthand]) -> Result<(), String> {
        let (term, log) = wavetank_search::extent(states);
        let asked = [
            ("terms", self.terms, term, HIGHEST),
            ("logs", self.logs, log, HIGHEST),
            ("states", self.states, 1, STATES_MAX),
        ];
        let wrong = asked
            .into_iter()
            .find(|(_, asked, least, most)| asked.is_some_and(|asked| !(*least..=*most).contains(&asked)));
        let Some((name, _, least, most)) = wrong else { return Ok(()) };
        Err(say!("error-limit-of-state", name, least = least.to_string(), most = most.to_string()).into())
    }
}

/// Configures a search for `states` within the caller's limits.
fn bounded_search(
    states: &[notation::ServerShorthand],
    limits: ReachabilitySearchLimits,
) -> Result<SearchConfig, String> {
    let search = wavetank_search::search_for(states, SearchStepGranularity::Gesture)
        .map_err(|why| String::from(say!("error-state-not-searchable", why)))?;
    let usual = search.bounds;
    let bounds = SearchBounds {
        term_max: limits.terms.unwrap_or(usual.term_max),
        log_max: limits.logs.unwrap_or(usual.log_max),
        restarts_max: limits.restarts.unwrap_or(usual.restarts_max),
        messages_max: limits.messages.unwrap_or(usual.messages_max),
        ..usual
    };
    let states_max = limits.states.unwrap_or(STATES);
    Ok(SearchConfig { bounds, states_max, bytes_max: BYTES_MAX, steps_max: STEPS_MAX, threads: 1, ..search })
}

/// Describes how far an unsuccessful search got, and what to try next.
fn not_found(within: &SearchConfig, found: &SearchResult) -> LocalizedText {
    let states = found.progress.states;
    let depth = found.progress.depth;
    let fields = format_suggested_limits(within, found);
    let advised = fields.is_some();
    let bounds = fields.unwrap_or_default();
    let ending = match found.ended {
        SearchStopReason::Exhausted => say!("goal-no-run-within", states, advised, bounds),
        SearchStopReason::Steps => say!("goal-no-run-of-steps", depth, states),
        SearchStopReason::Memory => {
            say!("goal-no-run-in-memory", depth, states, mib = within.bytes_max >> 20, advised, bounds)
        }
        _ => say!("goal-no-run-of-states", depth, states, advised, bounds),
    };
    add_unsearched(ending, within.rules)
}

/// Formats the suggested bounds as fields of `limits`. Returns `None` if there is no suggestion.
fn format_suggested_limits(within: &SearchConfig, found: &SearchResult) -> Option<String> {
    let field = |(bound, value): (SearchBoundKind, u64)| format!("{}: {value}", bound.name());
    let fields: Vec<String> = suggest_bounds(within, found).into_iter().map(field).collect();
    (!fields.is_empty()).then(|| fields.join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_raft::ServerId;

    #[test]
    fn a_search_that_runs_out_of_memory_says_how_much_it_had() {
        let states = notation::parse("S1:L4 1234 / S2:F4 1234 / S3:F4 1234").unwrap();
        let search = SearchConfig {
            bytes_max: 1 << 20,
            ..bounded_search(&states, ReachabilitySearchLimits::default()).unwrap()
        };
        let why = not_found(&search, &wavetank_search::search(&search, |_| true)).to_string();
        assert!(why.replace('\u{a0}', " ").contains("Then the search ran out of memory (1 MiB, "), "{why}");
    }

    #[test]
    fn a_search_step_that_cannot_be_replayed_is_reported_as_a_bug() {
        let start = wavetank_search::new_manual_run(3, Rules::ALL_ON).unwrap();
        // A follower has no heartbeat timer.
        let why =
            replay_search_steps(start, &[], &[SearchStep::Beat(ServerId::new(1).unwrap())]).unwrap_err();
        assert!(why.starts_with("The run that was found cannot be replayed (S1"), "{why}");
    }
}

//! Breadth-first search over the states, so each violation is found by a shortest run.

use crate::property::{Property, PropertySet};
use crate::rule_switches::Rules;
use crate::search_step::{SearchStep, apply, enabled_steps};
use crate::state::{ClusterState, ENTRIES, SERVERS, TERMS};
use crate::state_encoding::StateEncoder;
use crate::visited_states::{StateInsertOutcome, VisitedStateOffset, VisitedStates};

/// Limits that keep the state space finite.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchBounds {
    /// No server times out into a term above this one; 1 to 7.
    pub terms: u8,
    /// The highest index at which a leader accepts a command; up to 6.
    pub entries: u8,
    /// Restarts in a run; up to 15.
    pub restarts: u8,
    /// Messages held at the same time; up to 7.
    pub held: u8,
}

impl Default for SearchBounds {
    fn default() -> SearchBounds {
        SearchBounds { terms: 4, entries: 3, restarts: 2, held: 1 }
    }
}

/// The violations after which a search stops.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchGoal {
    /// As soon as one of these properties is violated.
    AnyOf(PropertySet),
    /// Once each of these properties has been violated.
    AllOf(PropertySet),
}

/// The parameters of a search.
#[derive(Clone, Copy, Debug)]
pub struct SearchConfig {
    /// How many servers there are; 1 to 5.
    pub servers: u8,
    pub rules: Rules,
    pub bounds: SearchBounds,
    pub wanted: SearchGoal,
    /// The maximum number of steps in a run.
    pub depth_max: u32,
    /// The maximum number of stored states.
    pub states_max: u64,
    /// The memory limit for the stored states.
    pub bytes_max: u64,
    /// Whether to merge states that differ only in server ids or in irrelevant history. The results are the
    /// same, with fewer states.
    pub reduced: bool,
}

impl Default for SearchConfig {
    fn default() -> SearchConfig {
        SearchConfig {
            servers: 3,
            rules: Rules::default(),
            bounds: SearchBounds::default(),
            wanted: SearchGoal::AnyOf(PropertySet::of(&Property::ALL)),
            depth_max: u32::MAX,
            states_max: u64::MAX,
            bytes_max: 2 << 30,
            reduced: true,
        }
    }
}

/// Why a search ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StopReason {
    /// The goal was reached.
    Found,
    /// There are no more states.
    Exhausted,
    /// `depth_max` was reached.
    Depth,
    /// `states_max` was reached.
    States,
    /// `bytes_max` was reached.
    Memory,
}

/// What a search found.
#[derive(Clone, Debug)]
pub struct SearchResult {
    /// A shortest run for each violated property. Its last step causes the violation.
    pub violations: Vec<(Property, Vec<SearchStep>)>,
    pub end: StopReason,
    /// How many states were kept.
    pub states: u64,
    /// All runs of up to this many steps were explored.
    pub depth: u32,
}

impl SearchResult {
    /// Returns the length of the shortest run that violates a property.
    pub fn fewest(&self, property: Property) -> Option<usize> {
        self.run(property).map(<[SearchStep]>::len)
    }

    /// A shortest run that violates a property.
    pub fn run(&self, property: Property) -> Option<&[SearchStep]> {
        self.violations.iter().find(|(violated, _)| *violated == property).map(|(_, run)| &run[..])
    }
}

/// Runs a search. Fails if a bound exceeds this program's limits.
pub fn search(setup: &SearchConfig) -> Result<SearchResult, String> {
    let SearchBounds { terms, entries, restarts, held } = setup.bounds;
    let within = |what: &str, value: u8, least: u8, most: usize| {
        let fits = value >= least && usize::from(value) <= most;
        if fits { Ok(()) } else { Err(format!("{value} {what}: it has to be {least} to {most}.")) }
    };
    within("servers", setup.servers, 1, SERVERS)?;
    within("terms", terms, 1, TERMS)?;
    within("entries", entries, 1, ENTRIES)?;
    within("restarts", restarts, 0, 15)?;
    within("held messages", held, 0, 7)?;
    Ok(BreadthFirstSearcher::new(setup).run())
}

struct BreadthFirstSearcher<'a> {
    config: &'a SearchConfig,
    encoder: StateEncoder,
    visited: VisitedStates,
    /// Each violated property, with the state just before the violation.
    violations: Vec<(Property, VisitedStateOffset)>,
    /// The wanted properties that have not been violated yet.
    missing: PropertySet,
}

impl<'a> BreadthFirstSearcher<'a> {
    fn new(setup: &'a SearchConfig) -> BreadthFirstSearcher<'a> {
        let (SearchGoal::AnyOf(missing) | SearchGoal::AllOf(missing)) = setup.wanted;
        BreadthFirstSearcher {
            config: setup,
            encoder: StateEncoder::new(setup),
            visited: VisitedStates::new(setup.bytes_max),
            violations: Vec::new(),
            missing,
        }
    }

    fn run(mut self) -> SearchResult {
        let mut end = self.store_if_new(&ClusterState::new(), 0);
        let (mut depth, mut from) = (0, 0);
        while end.is_none() {
            let to = self.visited.end();
            if self.missing.is_empty() {
                end = Some(StopReason::Found);
            } else if from == to {
                end = Some(StopReason::Exhausted);
            } else if depth == self.config.depth_max {
                end = Some(StopReason::Depth);
            } else {
                end = self.expand_layer(from, to);
                depth += u32::from(end.is_none());
                from = to;
            }
        }
        let violations = self
            .violations
            .iter()
            .map(|(property, place)| (*property, self.reconstruct_run(*property, *place)));
        SearchResult {
            violations: violations.collect(),
            end: end.unwrap_or(StopReason::Exhausted),
            states: self.visited.len,
            depth,
        }
    }

    /// Expands all states of one depth, which lie at the offsets `from..to`.
    fn expand_layer(&mut self, from: VisitedStateOffset, to: VisitedStateOffset) -> Option<StopReason> {
        let mut place = from;
        while place < to {
            let state = self.encoder.decode(self.visited.bytes(place));
            for step in enabled_steps(self.config, &state) {
                let (next, violated) = apply(self.config, &state, &step);
                let newly_violated = violated.and(self.missing);
                if !newly_violated.is_empty() {
                    self.violations.extend(newly_violated.iter().map(|property| (property, place)));
                    self.missing = self.missing.without(newly_violated);
                    if self.missing.is_empty() || matches!(self.config.wanted, SearchGoal::AnyOf(_)) {
                        return Some(StopReason::Found);
                    }
                }
                let end = self.store_if_new(&next, place);
                if end.is_some() {
                    return end;
                }
            }
            place = self.visited.next(place);
        }
        None
    }

    /// Stores a state unless it is known. Returns a reason to stop if a limit is reached.
    fn store_if_new(&mut self, state: &ClusterState, parent: VisitedStateOffset) -> Option<StopReason> {
        match self.visited.put(self.encoder.encode(state), parent) {
            StateInsertOutcome::Known => None,
            StateInsertOutcome::New => {
                (self.visited.len > self.config.states_max).then_some(StopReason::States)
            }
            StateInsertOutcome::Full => Some(StopReason::Memory),
        }
    }

    /// Reconstructs the run to a violation. Stored states have permuted server ids, so this replays from the
    /// start, choosing the steps whose encodings match.
    fn reconstruct_run(&self, property: Property, last: VisitedStateOffset) -> Vec<SearchStep> {
        let mut places = vec![last];
        while let Some(&place) = places.last().filter(|place| **place != 0) {
            places.push(self.visited.parent(place));
        }
        let mut packer = StateEncoder::new(self.config);
        let (mut state, mut way) = (ClusterState::new(), Vec::new());
        for place in places.iter().rev().skip(1) {
            let mut offered = enabled_steps(self.config, &state).into_iter();
            let step = offered.find_map(|search_step| {
                let next = apply(self.config, &state, &search_step).0;
                (packer.encode(&next) == self.visited.bytes(*place)).then_some((search_step, next))
            });
            let Some((search_step, next)) = step else { break };
            way.push(search_step);
            state = next;
        }
        let violates = |search_step: &SearchStep| apply(self.config, &state, search_step).1.has(property);
        way.extend(enabled_steps(self.config, &state).into_iter().find(violates));
        way
    }
}

//! Runs the same query on our search and on the independent model checker `figure2`.

use figure2::{PropertySet, SearchGoal};
use wavetank::check::Property;
use wavetank::explore::{
    SearchBounds, SearchConfig, SearchStep, SearchStepGranularity, SearchStopReason, first_violations,
};
use wavetank::raft::{Rule, Rules};

/// Lists the rules that both searches know.
pub fn rules() -> Vec<Rule> {
    figure2::Rule::ALL.iter().filter_map(|rule| rule.name().parse().ok()).collect()
}

/// The properties of Figure 3 with their names in the other program.
pub const PROPERTIES: [(Property, figure2::Property); 5] = [
    (Property::ElectionSafety, figure2::Property::ElectionSafety),
    (Property::LeaderAppendOnly, figure2::Property::LeaderAppendOnly),
    (Property::LogMatching, figure2::Property::LogMatching),
    (Property::LeaderCompleteness, figure2::Property::LeaderCompleteness),
    (Property::StateMachineSafety, figure2::Property::StateMachineSafety),
];

/// A query for both searches: the fewest steps that violate each property with these rules off.
#[derive(Clone, Debug)]
pub struct ViolationQuery {
    pub off: Vec<Rule>,
    pub bounds: SearchBounds,
    /// The maximum number of steps in a run.
    pub steps_max: u32,
    /// The memory limit of each search.
    pub bytes_max: u64,
    /// The number of threads for our search. `figure2` uses one.
    pub threads: usize,
}

/// The result of one search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ViolationDepths {
    /// For each of [`PROPERTIES`], the fewest steps that violate it.
    pub fewest: [Option<usize>; 5],
    /// Whether the search ran out of memory. If so, it covers only runs up to `depth`.
    pub cut: bool,
    /// All runs of up to this many steps were explored.
    pub depth: u32,
    pub states: u64,
}

impl ViolationDepths {
    /// Whether two results agree, up to the depth that both searches completed.
    pub fn agrees(&self, other: &ViolationDepths) -> bool {
        let both = |answer: &ViolationDepths| if answer.cut { answer.depth } else { u32::MAX };
        let depth = both(self).min(both(other)) as usize;
        let within = |fewest: Option<usize>| fewest.filter(|gestures| *gestures <= depth);
        self.fewest.map(within) == other.fewest.map(within)
    }
}

/// Runs our search. Returns its result and the violating runs.
pub fn ours(question: &ViolationQuery) -> (ViolationDepths, Vec<(Property, Vec<SearchStep>)>) {
    let ViolationQuery { bounds, steps_max, bytes_max, threads, .. } = *question;
    let search = SearchConfig {
        rules: Rules::without(&question.off),
        bounds,
        steps_max,
        bytes_max,
        threads,
        ..SearchConfig::new(
            3,
            SearchStepGranularity::Gesture,
            "violated(ElectionSafety)".parse().expect("it is a goal"),
        )
    };
    let (told, found) = first_violations(&search, &PROPERTIES.map(|(property, _)| property), |_| true);
    let run = |property| told.iter().find(|(violated, _)| *violated == property);
    let answer = ViolationDepths {
        fewest: PROPERTIES.map(|(property, _)| run(property).map(|(_, run)| run.len())),
        cut: matches!(found.ended, SearchStopReason::Memory | SearchStopReason::States),
        depth: found.progress.depth,
        states: found.progress.states,
    };
    (answer, told)
}

/// Runs `figure2`. Returns its result and the violating runs.
pub fn theirs(
    question: &ViolationQuery,
) -> (ViolationDepths, Vec<(figure2::Property, Vec<figure2::SearchStep>)>) {
    let rules: Vec<_> = question.off.iter().filter_map(|rule| figure2::Rule::named(rule.name())).collect();
    let SearchBounds { term_max, log_max, restarts_max, messages_max, .. } = question.bounds;
    let setup = figure2::SearchConfig {
        rules: figure2::Rules::without(&rules),
        bounds: figure2::SearchBounds {
            terms: term_max as u8,
            entries: log_max as u8,
            restarts: restarts_max,
            held: messages_max,
        },
        wanted: SearchGoal::AllOf(PropertySet::of(&figure2::Property::ALL)),
        depth_max: question.steps_max,
        bytes_max: question.bytes_max,
        ..figure2::SearchConfig::default()
    };
    let outcome = figure2::search(&setup).expect("these bounds are within its own");
    let answer = ViolationDepths {
        fewest: PROPERTIES.map(|(_, property)| outcome.fewest(property)),
        cut: matches!(outcome.end, figure2::StopReason::Memory | figure2::StopReason::States),
        depth: outcome.depth,
        states: outcome.states,
    };
    (answer, outcome.violations)
}

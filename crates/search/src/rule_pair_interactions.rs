//! Which rules need each other: pairs of rules that violate a property only while both are off, and rules
//! that matter only where another one is off.
//!
//! Each exhaustive search, with one or two rules off, gives a [`RulePairSearchResult`]: the fewest steps that violate each
//! property of Figure 3. The interacting pairs ([`InterdependentRulePair`]) are derived from these results.

use super::breadth_first::{SearchConfig, SearchProgress, SearchStopReason, first_violations};
use super::model::SearchBounds;
use super::step::{SearchStep, SearchStepGranularity};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;
use wavetank_base::i18n::say;
use wavetank_check::Property;
use wavetank_raft::{Rule, Rules};

/// The size of the searched cluster.
pub const SERVERS: u8 = 3;

/// The rules of Figure 2 that make a difference in the searched model. It has no clocks, membership changes,
/// snapshots, sessions or reads, and its disk writes complete at once.
pub const RULES: [Rule; 25] = [
    Rule::StepDownOnHigherTerm,
    Rule::DropStaleReplies,
    Rule::RefuseStaleVoteRequest,
    Rule::OneVotePerTerm,
    Rule::VoteKeptWithinTerm,
    Rule::CountVotesOnce,
    Rule::LogUpToDate,
    Rule::LastTermFirst,
    Rule::LengthBreaksTies,
    Rule::QuorumOfAll,
    Rule::CandidateStepsBack,
    Rule::RefuseStaleAppend,
    Rule::PrevLogIndex,
    Rule::PrevLogTerm,
    Rule::HeartbeatChecked,
    Rule::DeleteConflicts,
    Rule::TruncateOnlyOnConflict,
    Rule::NewTailReplacesSuffix,
    Rule::CommitUpToLastNew,
    Rule::MatchFromRequest,
    Rule::CommitAfterQuorum,
    Rule::CommitOnlyCurrentTerm,
    Rule::TermSurvivesCrash,
    Rule::VoteSurvivesCrash,
    Rule::LogSurvivesCrash,
];

/// The properties that are checked. The fifth of Figure 3, Leader Append-Only, cannot be violated here, since
/// a leader accepts no AppendEntries.
pub const PROPERTIES: [Property; 4] = [
    Property::ElectionSafety,
    Property::LogMatching,
    Property::LeaderCompleteness,
    Property::StateMachineSafety,
];

/// The bounds of one exhaustive search.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct RulePairSearchBounds {
    /// The highest term.
    pub terms: u64,
    /// The longest log.
    pub logs: u64,
    /// The maximum number of restarts.
    pub restarts: u8,
    /// The maximum number of messages held at once.
    pub held: u8,
}

/// The bounds that are searched in turn. Each allows two of these: a held message, a restart, higher terms.
/// Allowing all three would give too many states for hundreds of pairs. The last bounds are used only for
/// single rules, and for pairs with a rule that violates nothing alone ([`extents`]).
pub const EXTENTS: [RulePairSearchBounds; 3] = [
    RulePairSearchBounds { terms: 2, logs: 2, restarts: 1, held: 1 },
    RulePairSearchBounds { terms: 4, logs: 2, restarts: 1, held: 0 },
    RulePairSearchBounds { terms: 3, logs: 2, restarts: 0, held: 1 },
];

/// Returns the bounds to search with the rules in `off` switched off.
#[must_use]
pub fn extents(facts: &[RulePairSearchResult], off: &[Rule]) -> Vec<RulePairSearchBounds> {
    let all = off.len() == 1 || off.iter().any(|&rule| is_harmless(facts, rule));
    EXTENTS[..if all { 3 } else { 2 }].to_vec()
}

impl RulePairSearchBounds {
    /// Converts to the bounds that a search takes.
    #[must_use]
    pub fn bounds(self) -> SearchBounds {
        let RulePairSearchBounds { terms, logs, restarts, held } = self;
        let of_grain = SearchBounds::of(SearchStepGranularity::Gesture);
        SearchBounds {
            term_max: terms,
            log_max: logs,
            restarts_max: restarts,
            messages_max: held,
            ..of_grain
        }
    }
}

impl std::fmt::Display for RulePairSearchBounds {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let RulePairSearchBounds { terms, logs, restarts, held } = *self;
        let restarts = u64::from(restarts);
        let held = u64::from(held);
        write!(f, "{}", say!("goal-extent", terms, logs, restarts, held))
    }
}

/// The result of an exhaustive search with one or two rules off.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct RulePairSearchResult {
    /// The rules that were off: one, or two in the order of [`RULES`].
    pub off: Vec<Rule>,
    /// The bounds of the search.
    pub within: RulePairSearchBounds,
    /// The properties to violate. The search stopped once it had violated each.
    pub wanted: Vec<Property>,
    /// The limit of steps, if longer runs could not have shown an interaction ([`plan_search`]).
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub steps: Option<u32>,
    /// Whether the search was complete, rather than stopped by its limit of memory or states.
    pub whole: bool,
    /// How many distinct states there were.
    pub states: u64,
    /// For each violated property, the length of the shortest run.
    pub violated: BTreeMap<Property, u32>,
}

/// Searches with the rules in `off` switched off, until each `wanted` property is violated or the bounds are
/// exhausted. Returns `None` if the search was cancelled.
#[must_use]
pub fn search_without(
    off: &[Rule],
    within: RulePairSearchBounds,
    (wanted, steps_max): (&[Property], u32),
    search: &SearchConfig,
    watch: impl FnMut(&SearchProgress) -> bool,
) -> Option<RulePairSearchResult> {
    let rules = Rules::without(off);
    let bounds = within.bounds();
    let search = &SearchConfig { rules, bounds, steps_max, ..search.clone() };
    let (violations, found) = first_violations(search, wanted, watch);

    let fact = RulePairSearchResult {
        off: off.to_vec(),
        within,
        steps: (steps_max != u32::MAX).then_some(steps_max),
        wanted: wanted.to_vec(),
        whole: matches!(
            found.ended,
            SearchStopReason::Exhausted | SearchStopReason::Found | SearchStopReason::Steps
        ),
        states: found.progress.states,
        violated: violations.iter().map(|(property, run)| (*property, run.len() as u32)).collect(),
    };
    (found.ended != SearchStopReason::Cancelled).then_some(fact)
}

/// Returns the sets of rules to switch off: each rule alone, then the pairs with a rule that violates nothing
/// alone, then all other pairs.
#[must_use]
pub fn rule_sets(facts: &[RulePairSearchResult]) -> Vec<Vec<Rule>> {
    let alone = RULES.iter().map(|&rule| vec![rule]);
    let pairs = RULES
        .iter()
        .enumerate()
        .flat_map(|(at, &one)| RULES[at + 1..].iter().map(move |&other| vec![one, other]));
    let (first, rest): (Vec<_>, Vec<_>) =
        pairs.partition(|pair| pair.iter().any(|&rule| is_harmless(facts, rule)));
    alone.chain(first).chain(rest).collect()
}

/// Returns the length of the shortest known run that violates `property` with these rules off.
#[must_use]
pub fn fewest_steps(facts: &[RulePairSearchResult], off: &[Rule], property: Property) -> Option<u32> {
    let of_set = facts.iter().filter(|fact| fact.off == off);
    of_set.filter_map(|fact| fact.violated.get(&property).copied()).min()
}

/// Returns whether no search found a violation with only this rule off.
#[must_use]
pub fn is_harmless(facts: &[RulePairSearchResult], rule: Rule) -> bool {
    PROPERTIES.iter().all(|&property| fewest_steps(facts, &[rule], property).is_none())
}

/// Returns the properties worth searching for with these rules off, and a limit of steps; `None` if there are
/// none.
///
/// For one rule these are all properties. For a pair they are those that neither rule violates alone. If one
/// of the two violates nothing alone, shorter runs to the other properties are of interest too.
#[must_use]
pub fn plan_search(facts: &[RulePairSearchResult], off: &[Rule]) -> Option<(Vec<Property>, u32)> {
    let alone = |property| off.iter().filter_map(|&rule| fewest_steps(facts, &[rule], property)).min();
    let (new, old): (Vec<_>, Vec<_>) =
        PROPERTIES.into_iter().partition(|&property| alone(property).is_none());

    if off.len() == 1 {
        Some((PROPERTIES.to_vec(), u32::MAX))
    } else if !new.is_empty() {
        Some((
            if off.iter().any(|&rule| is_harmless(facts, rule)) { PROPERTIES.to_vec() } else { new },
            u32::MAX,
        ))
    } else if off.iter().any(|&rule| is_harmless(facts, rule)) {
        let most = old.into_iter().filter_map(alone).max();
        most.map(|most| (PROPERTIES.to_vec(), most - 1))
    } else {
        None
    }
}

/// How two rules need each other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum RuleDependencyKind {
    /// Neither rule violates anything when it is off alone; with both off, the property is violated.
    Together,
    /// One rule violates nothing when it is off alone, because the other masks it. With both off, the
    /// property is newly violated, or in fewer steps.
    Masked,
    /// Each rule violates some property when it is off alone, but this property needs both off.
    Besides,
}

/// Two rules that need each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InterdependentRulePair {
    /// How the rules interact.
    pub kind: RuleDependencyKind,
    /// The rules, in the order of [`RULES`].
    pub off: [Rule; 2],
    /// The property that is violated with both off.
    pub property: Property,
    /// The length of the shortest violating run with both rules off.
    pub gestures: u32,
    /// The length of the shortest violating run with only one of them off, if there is one.
    pub alone: Option<u32>,
}

impl InterdependentRulePair {
    /// Returns the pair's name, which is also the name of its recording.
    #[must_use]
    pub fn name(&self) -> String {
        let [one, other] = self.off;
        format!("{one}.{other}")
    }
}

/// Returns the pairs that do more harm together than alone, each with the property that shows this in the
/// fewest steps.
#[must_use]
pub fn rows(facts: &[RulePairSearchResult]) -> Vec<InterdependentRulePair> {
    let mut pairs: Vec<[Rule; 2]> =
        facts.iter().filter_map(|fact| fact.off.as_slice().try_into().ok()).collect();
    pairs.sort_by_key(|pair| pair.map(|rule| RULES.iter().position(|&it| it == rule)));
    pairs.dedup();

    let mut rows: Vec<InterdependentRulePair> =
        pairs.into_iter().filter_map(|off| classify_pair(facts, off)).collect();
    rows.sort_by_key(|row| row.kind);
    rows
}

fn classify_pair(facts: &[RulePairSearchResult], off: [Rule; 2]) -> Option<InterdependentRulePair> {
    let harmless = off.map(|rule| is_harmless(facts, rule));
    let more = |property: Property| {
        let step_count = fewest_steps(facts, &off, property)?;
        let alone = off.iter().filter_map(|&rule| fewest_steps(facts, &[rule], property)).min();
        let kind = match harmless {
            [true, true] => RuleDependencyKind::Together,
            [false, false] if alone.is_none() => RuleDependencyKind::Besides,
            [false, false] => return None,
            _ if alone.is_none_or(|alone| step_count < alone) => RuleDependencyKind::Masked,
            _ => return None,
        };
        Some(InterdependentRulePair { kind, off, property, gestures: step_count, alone })
    };
    PROPERTIES.into_iter().filter_map(more).min_by_key(|row| (row.alone.is_some(), row.gestures))
}

/// Searches again for a shortest violating run of a pair.
#[must_use]
pub fn run_of(
    row: &InterdependentRulePair,
    facts: &[RulePairSearchResult],
    search: &SearchConfig,
) -> Option<Vec<SearchStep>> {
    let shows = |fact: &&RulePairSearchResult| {
        fact.off == row.off && fact.violated.get(&row.property) == Some(&row.gestures)
    };
    let within = facts.iter().find(shows)?.within;
    let search = SearchConfig {
        rules: Rules::without(&row.off),
        bounds: within.bounds(),
        steps_max: row.gestures,
        ..search.clone()
    };

    let (violations, _) = first_violations(&search, &[row.property], |_| true);
    violations.into_iter().find(|(property, _)| *property == row.property).map(|(_, run)| run)
}

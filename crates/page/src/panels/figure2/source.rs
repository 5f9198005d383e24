//! Counts what each rule has decided in the run.

use crate::state::run_store::RunStore;
use std::collections::VecDeque;
use wavetank_explain::sentences::decided_by;
use wavetank_lessons::figure2::part_of;
use wavetank_raft::Rule;
use wavetank_sim::{Event, EventId};
use wavetank_timeline::Run;

/// The number of recent decisions shown for each rule.
const RECENT_DECISIONS: usize = 3;

/// The statistics of one rule's decisions.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RuleDecisionCount {
    pub decided: u32,
    /// The number of decisions whose outcome depended on the rule being on.
    pub mattered: u32,
    /// The latest events in which the rule was applied.
    pub last: VecDeque<EventId>,
}

/// The statistics of all rules, up to some event of a branch.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RuleDecisionCounts {
    /// Which run, and which branch of it.
    run_and_branch: (u64, String),
    /// The number of events counted so far.
    events: u64,
    /// Indexed by rule number.
    pub by_rule: Vec<RuleDecisionCount>,
    /// The last event in which any rule was applied.
    pub last: Option<EventId>,
    /// The last event whose outcome depended on a rule of Figure 2.
    pub decisive: Option<EventId>,
}

/// Adds the events that `known` has not counted yet, and returns the updated statistics.
pub fn count_decisions(run_store: &RunStore, known: &mut RuleDecisionCounts) -> RuleDecisionCounts {
    let of =
        (run_store.generation(), run_store.with_timeline(|timeline| format!("{:?}", timeline.branch().id())));

    run_store.with_run(|run| known.update(of, run));
    known.clone()
}

impl RuleDecisionCounts {
    fn update(&mut self, of: (u64, String), run: &Run) {
        let events = run.world().events();
        if self.run_and_branch != of || events < self.events {
            *self = RuleDecisionCounts {
                run_and_branch: of,
                by_rule: vec![RuleDecisionCount::default(); Rule::ALL.len()],
                ..RuleDecisionCounts::default()
            };
        }

        let from = run.events().partition_point(|event| event.id.0 < self.events);
        run.events().range(from..).for_each(|event| self.add(event));
        self.events = events;
    }

    fn add(&mut self, event: &Event) {
        for guard in event.guards.iter() {
            let line = &mut self.by_rule[guard.rule as usize];
            line.decided += 1;
            line.mattered += u32::from(!guard.held);
            if line.last.back() != Some(&event.id) {
                line.last.push_back(event.id);
            }
            if line.last.len() > RECENT_DECISIONS {
                line.last.pop_front();
            }
            self.last = Some(event.id);
        }
        self.decisive = decided_by(event).and_then(part_of).map(|_| event.id).or(self.decisive);
    }
}

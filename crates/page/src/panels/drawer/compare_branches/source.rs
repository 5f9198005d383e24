//! Replays two branches, and reads from them what the comparison shows.

use crate::state::run_store::RunStore;
use wavetank_explain::layout::term_history::{TermHistoryAxisUnit, TermHistoryLayout, VisibleAxisRange};
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_timeline::BranchId;
use wavetank_timeline::compare::{
    FinalStateDifference, FirstRunDifference, PerComparedRun, RunComparer, RunComparison,
};

/// The branches that can be chosen, with their names, and the one that is shown.
pub fn branches(run_store: &RunStore) -> (Vec<(BranchId, String)>, BranchId) {
    run_store.with_timeline(|timeline| {
        let all = timeline.branches().map(|branch| (branch.id(), branch.name().to_owned()));
        (all.collect(), timeline.branch().id())
    })
}

/// Returns the branch from which branch `id` was forked, if any.
pub fn parent(run_store: &RunStore, id: BranchId) -> Option<BranchId> {
    run_store.with_timeline(|timeline| timeline.parent(timeline.find_branch(id)?))
}

/// Whether this is the branch that is shown.
pub fn is_shown(run_store: &RunStore, id: BranchId) -> bool {
    run_store.with_timeline(|timeline| timeline.branch().id() == id)
}

/// The result of a comparison.
pub struct BranchComparisonView {
    /// Where the branches diverge, or `None` if they are identical.
    pub divergence: Option<BranchDivergenceView>,
    /// The differences between the final states.
    pub differences: Vec<FinalStateDifference>,
    /// Whether the comparison reached its event limit before both branches ended.
    pub cut_short: bool,
    /// The end time of the longer branch.
    pub end_us: u64,
    /// The axis of time that both pictures share.
    pub window: VisibleAxisRange,
    /// The layout of each branch's term history.
    pub term_histories: PerComparedRun<TermHistoryLayout>,
}

/// The point at which two branches diverge.
pub struct BranchDivergenceView {
    /// The number of events that both branches share.
    pub same: u64,
    /// The time of the last shared event.
    pub same_until_us: u64,
    /// The time and description of each branch's next event, or `None` if the branch ends there.
    pub next: PerComparedRun<Option<(u64, String)>>,
}

/// Compares two branches incrementally, on its own replays of them.
#[derive(Default)]
pub struct BranchComparisonTask {
    comparing: Option<RunComparer>,
    result: Option<RunComparison>,
}

impl BranchComparisonTask {
    /// Begins to compare two branches.
    pub fn start(run_store: &RunStore, ids: PerComparedRun<BranchId>) -> BranchComparisonTask {
        BranchComparisonTask {
            comparing: run_store.with_timeline(|timeline| RunComparer::branches(timeline, ids)),
            result: None,
        }
    }

    /// Whether there are events left to compare.
    pub fn is_busy(&self) -> bool {
        self.comparing.is_some()
    }

    /// Compares at most `events` more events.
    pub fn advance(&mut self, events: u64) {
        if let Some(result) = self.comparing.as_mut().and_then(|comparing| comparing.advance(events)) {
            self.result = Some(result);
            self.comparing = None;
        }
    }

    /// Returns the finished comparison in the page's current language, laid out for `width`.
    pub fn result(&self, width: f64) -> Option<BranchComparisonView> {
        let result = self.result.as_ref()?;
        let end_us = result.end_us[0].max(result.end_us[1]).max(1);
        let window = VisibleAxisRange::whole(TermHistoryAxisUnit::Time, end_us as f64, width);
        Some(BranchComparisonView {
            divergence: result.parting.as_ref().map(divergence_view),
            differences: result.differences.clone(),
            cut_short: result.cut_short,
            end_us,
            window,
            term_histories: [0, 1]
                .map(|at| TermHistoryLayout::of(&result.tapes[at], &window, result.end_us[at] as f64)),
        })
    }
}

fn divergence_view(
    FirstRunDifference { same, same_until_us, first, runs }: &FirstRunDifference,
) -> BranchDivergenceView {
    let next = |at: usize| {
        let event = first[at].as_ref()?;
        Some((event.at_us, sentence(event, EventDescriptionContext::of(&runs[at])).to_string()))
    };
    BranchDivergenceView { same: *same, same_until_us: *same_until_us, next: [next(0), next(1)] }
}

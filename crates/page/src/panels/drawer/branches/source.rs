//! Reads the tree of branches from the timeline.

use crate::state::run_store::RunStore;
use wavetank_explain::layout::term_history::{TermHistoryLayout, VisibleAxisRange};
use wavetank_explain::sentences::describe_replay_status;
use wavetank_timeline::{BranchId, Recording, Timeline};

/// One branch in the tree.
#[derive(Clone, PartialEq)]
pub struct BranchRowView {
    pub id: BranchId,
    pub name: String,
    /// How many branches lie above it in the tree.
    pub depth: usize,
    /// Whether this branch is being shown.
    pub current: bool,
    /// The parent branch's name, and the time of the fork in microseconds.
    pub forked_from: Option<(String, u64)>,
    /// The number of recorded actions.
    pub actions: usize,
    /// Whether the simulation is currently extending this branch.
    pub grows: bool,
    /// The simulated time at which the branch ends.
    pub end_us: u64,
    /// A warning if the branch replays differently from how it was recorded.
    pub divergence_warning: Option<String>,
}

/// Returns the time of the first action that a branch does not share with its parent.
fn fork_time_us(own: &Recording, parent: &Recording) -> u64 {
    let shared = own.actions.iter().zip(&parent.actions).take_while(|(a, b)| a == b).count();
    own.actions.get(shared).map_or(own.end.at_us, |stamped| stamped.when.at_us)
}

/// Returns the branches in depth-first order.
pub fn rows(run_store: &RunStore) -> Vec<BranchRowView> {
    let mut rows = Vec::new();
    run_store.with_timeline(|timeline| add_subtree(timeline, None, 0, &mut rows));

    let grows = run_store.is_playing() && run_store.with_timeline(Timeline::is_at_end);
    if let Some(row) = rows.iter_mut().find(|row| row.current && grows) {
        row.grows = true;
        // Round to tenths of a second, so that the thumbnail is not redrawn in every frame.
        row.end_us -= row.end_us % 100_000;
    }
    rows
}

fn add_subtree(timeline: &Timeline, parent: Option<BranchId>, depth: usize, rows: &mut Vec<BranchRowView>) {
    for branch in timeline.branches().filter(|branch| timeline.parent(branch) == parent) {
        let from = parent.and_then(|id| timeline.find_branch(id));
        rows.push(BranchRowView {
            id: branch.id(),
            name: branch.name().to_owned(),
            depth,
            current: branch.id() == timeline.branch().id(),
            forked_from: from
                .map(|from| (from.name().to_owned(), fork_time_us(branch.recording(), from.recording()))),
            actions: branch.recording().actions.len(),
            grows: false,
            end_us: branch.recording().end.at_us,
            divergence_warning: describe_replay_status(branch.replay_status(), branch.recorded_semantics()),
        });
        add_subtree(timeline, Some(branch.id()), depth + 1, rows);
    }
}

/// Whether the last change to the branches can be undone.
pub fn can_undo(run_store: &RunStore) -> bool {
    run_store.with_timeline(Timeline::can_undo)
}

/// Returns the layout of a branch's term history, and whether any of the branch has been replayed yet.
pub fn term_history_layout(
    run_store: &RunStore,
    id: BranchId,
    window: &VisibleAxisRange,
) -> Option<(TermHistoryLayout, bool)> {
    run_store.with_timeline(|timeline| {
        let branch = timeline.find_branch(id)?;
        let known_us = branch.known_us();
        Some((TermHistoryLayout::of(branch.term_history(), window, known_us as f64), known_us > 0))
    })
}

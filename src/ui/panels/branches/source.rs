//! Reads the tree of branches from the timeline.

use crate::explain::standing;
use crate::layout::tape::{Picture, Window};
use crate::timeline::{BranchId, Recording, Timeline};
use crate::ui::state::tank::Tank;

/// One branch in the tree.
#[derive(Clone, PartialEq)]
pub struct Row {
    pub id: BranchId,
    pub name: String,
    /// How many branches lie above it in the tree.
    pub depth: usize,
    /// Whether this branch is being shown.
    pub current: bool,
    /// The parent branch's name, and the time of the fork in microseconds.
    pub leaves: Option<(String, u64)>,
    /// The number of recorded actions.
    pub actions: usize,
    /// Whether the simulation is currently extending this branch.
    pub grows: bool,
    /// The simulated time at which the branch ends.
    pub end_us: u64,
    /// A warning if the branch replays differently from how it was recorded.
    pub differs: Option<String>,
}

/// Returns the time of the first action that a branch does not share with its parent.
fn leaves_at(own: &Recording, parent: &Recording) -> u64 {
    let shared = own.actions.iter().zip(&parent.actions).take_while(|(a, b)| a == b).count();
    own.actions.get(shared).map_or(own.end.at_us, |stamped| stamped.when.at_us)
}

/// Returns the branches in depth-first order.
pub fn rows(tank: &Tank) -> Vec<Row> {
    let mut rows = Vec::new();
    tank.look(|timeline| add_below(timeline, None, 0, &mut rows));

    let grows = tank.is_playing() && tank.look(Timeline::is_at_end);
    if let Some(row) = rows.iter_mut().find(|row| row.current && grows) {
        row.grows = true;
        // Round to tenths of a second, so that the thumbnail is not redrawn in every frame.
        row.end_us -= row.end_us % 100_000;
    }
    rows
}

fn add_below(timeline: &Timeline, parent: Option<BranchId>, depth: usize, rows: &mut Vec<Row>) {
    for branch in timeline.branches().filter(|branch| timeline.parent(branch) == parent) {
        let from = parent.and_then(|id| timeline.find_branch(id));
        rows.push(Row {
            id: branch.id(),
            name: branch.name().to_owned(),
            depth,
            current: branch.id() == timeline.branch().id(),
            leaves: from
                .map(|from| (from.name().to_owned(), leaves_at(branch.recording(), from.recording()))),
            actions: branch.recording().actions.len(),
            grows: false,
            end_us: branch.recording().end.at_us,
            differs: standing(branch.standing(), branch.made_by()),
        });
        add_below(timeline, Some(branch.id()), depth + 1, rows);
    }
}

/// Whether the last change to the branches can be undone.
pub fn can_undo(tank: &Tank) -> bool {
    tank.look(Timeline::can_undo)
}

/// Returns the layout of a branch's term history, and whether any of the branch has been replayed yet.
pub fn picture(tank: &Tank, id: BranchId, window: &Window) -> Option<(Picture, bool)> {
    tank.look(|timeline| {
        let branch = timeline.find_branch(id)?;
        let known_us = branch.known_us();
        Some((Picture::of(branch.tape(), window, known_us as f64), known_us > 0))
    })
}

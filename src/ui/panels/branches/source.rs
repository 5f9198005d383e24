//! Reads the tree of branches from the timeline.

use crate::explain::standing;
use crate::layout::tape::{Picture, Window};
use crate::timeline::{BranchId, Recording, Timeline};
use crate::ui::tank::Tank;

/// What stands in a row of the tree.
#[derive(Clone, PartialEq)]
pub struct Row {
    /// Which branch it is.
    pub id: BranchId,
    /// Its name.
    pub name: String,
    /// How many branches lie above it in the tree.
    pub depth: usize,
    /// Whether it is the one that is shown.
    pub current: bool,
    /// Where it leaves which branch, in microseconds.
    pub leaves: Option<(String, u64)>,
    /// How many actions it has.
    pub actions: usize,
    /// Whether time passes at its end.
    pub grows: bool,
    /// When it ends.
    pub end_us: u64,
    /// How it runs here, if not as where it was made.
    pub differs: Option<String>,
}

/// The time of the first action that a branch does not share with the one that it left, in microseconds.
fn leaves_at(own: &Recording, parent: &Recording) -> u64 {
    let shared = own.actions.iter().zip(&parent.actions).take_while(|(a, b)| a == b).count();
    own.actions.get(shared).map_or(own.end.at_us, |stamped| stamped.when.at_us)
}

/// The tree, row by row: each branch after the one that it left.
pub fn rows(tank: &Tank) -> Vec<Row> {
    let mut rows = Vec::new();
    tank.look(|timeline| add_below(timeline, None, 0, &mut rows));
    let grows = tank.is_playing() && tank.look(Timeline::is_at_end);
    if let Some(row) = rows.iter_mut().find(|row| row.current && grows) {
        row.grows = true;
        // Its picture grows by tenths of a second, not in every frame.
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

/// The picture of a branch's tape in a window of time, and whether any of the branch has been replayed yet.
pub fn picture(tank: &Tank, id: BranchId, window: &Window) -> Option<(Picture, bool)> {
    tank.look(|timeline| {
        let branch = timeline.find_branch(id)?;
        let known_us = branch.known_us();
        Some((Picture::of(branch.tape(), window, known_us as f64), known_us > 0))
    })
}

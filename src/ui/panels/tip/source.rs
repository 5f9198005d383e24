//! Reads from the run what the visitor has tried.

use crate::sim::Action;
use crate::ui::state::tank::Tank;

/// Whether any entry is committed.
pub fn has_committed(tank: &Tank) -> bool {
    tank.with(|run| run.checker().committed().0 > 0)
}

/// Whether the current branch has an action that satisfies `kind`.
pub fn did(tank: &Tank, kind: fn(&Action) -> bool) -> bool {
    tank.look(|timeline| timeline.recording().actions.iter().any(|stamped| kind(&stamped.action)))
}

/// Whether more than one server acts as leader.
pub fn has_several_leaders(tank: &Tank) -> bool {
    tank.with(|run| run.world().leaders().len() > 1)
}

/// Whether the user has rewound the run, or created a second branch.
pub fn went_back(tank: &Tank) -> bool {
    tank.look(|timeline| !timeline.is_at_end() || timeline.branches().count() > 1)
}

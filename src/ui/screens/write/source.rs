//! Reads from the current run which servers use a learner's code.

use crate::raft::ServerSet;
use crate::ui::state::tank::Tank;

/// Returns the servers that use a learner's code, and whether that code is running live instead of being
/// replayed.
pub fn guests(tank: &Tank) -> (ServerSet, bool) {
    tank.look(|timeline| (timeline.run().world().guest_seats(), timeline.is_live()))
}

//! What can be undone in the list of a timeline's branches.

use super::branch::BranchId;

/// A change of the list, with what it takes to undo it.
#[derive(Clone, Debug)]
pub(super) enum Undo {
    Deleted(BranchId),
    Renamed(BranchId, String, bool),
}

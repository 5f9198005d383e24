//! The entries of the undo stack for a timeline's branches.

use super::branch::BranchId;

/// A deletion or rename of a branch. A rename holds the old name, and whether the user had chosen it.
#[derive(Clone, Debug)]
pub(super) enum BranchUndo {
    Deleted(BranchId),
    Renamed(BranchId, String, bool),
}

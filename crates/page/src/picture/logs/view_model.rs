//! The plain data from which the logs are drawn. It comes from a run (`source.rs`) or, with gaps, from
//! another system's imported files.

use crate::picture::lesson_display_settings::LessonDisplaySettings;
use crate::picture::majority_count::MajorityCount;
use std::rc::Rc;
use std::sync::Arc;
use wavetank_base::i18n::LocalizedTextArgument;
use wavetank_raft::{FollowerProgress, Index, ServerId, ServerSet, Snapshot, Term};

/// An entry in a log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogCellView {
    pub index: Index,
    pub term: Term,
    /// The entry's command, or empty if it has none.
    pub text: String,
    pub committed: bool,
    /// Whether the entry is committed, but this server lost its commitIndex in a crash.
    pub is_forgotten: bool,
    pub durable: bool,
    pub selected: bool,
    /// Whether the entry is a membership change.
    pub configuration: bool,
    /// Whether the entry is involved in a violation of a property.
    pub in_violation: bool,
}

impl LogCellView {
    /// An ordinary entry that is on disk, and not known to be committed.
    #[must_use]
    pub fn new(index: Index, term: Term, text: String) -> LogCellView {
        LogCellView {
            index,
            term,
            text,
            committed: false,
            is_forgotten: false,
            durable: true,
            selected: false,
            configuration: false,
            in_violation: false,
        }
    }
}

/// The condition that a leader's last entry still needs in order to be committed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum CommitBlocker {
    /// A majority of copies, and their replies (§5.3).
    Copies(MajorityCount),
    /// The same, while too few copies are on disk and this many more are being written.
    Writes { stored: MajorityCount, writing: u32 },
    /// A majority of the old and of the new voters (§6).
    Joint { old: MajorityCount, new: MajorityCount },
    /// An entry of the leader's own term, since entries of earlier terms are not committed by counting copies
    /// (§5.4.2).
    OwnEntry,
}

/// One server's log, as it is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRowView {
    pub id: ServerId,
    /// The server's name, if it is not S1, S2 and so on.
    pub name: Option<Rc<str>>,
    pub up: bool,
    pub retired: bool,
    pub leads: bool,
    pub term: Term,
    pub last: Index,
    /// The last index that a snapshot has replaced (§7).
    pub compacted: Index,
    pub snapshot: Option<Arc<Snapshot>>,
    /// The entries that may be drawn, by index.
    pub cells: Vec<LogCellView>,
    /// The nextIndex and matchIndex that the displayed leader has for this server.
    pub progress: Option<FollowerProgress>,
    pub chosen: bool,
    pub commit_blocker: Option<CommitBlocker>,
    /// Whether the server is a leader that cannot reach a majority.
    pub stuck: bool,
    /// During a partition, the servers on this one's side.
    pub side: Option<ServerSet>,
    /// The most telling values of the server's state machine, as `x = 1`.
    pub values: Vec<String>,
}

impl LogRowView {
    /// The row of a server of which nothing is known.
    #[must_use]
    pub fn unknown(id: ServerId) -> LogRowView {
        LogRowView {
            id,
            name: None,
            up: false,
            retired: false,
            leads: false,
            term: Term(0),
            last: Index(0),
            compacted: Index(0),
            snapshot: None,
            cells: Vec::new(),
            progress: None,
            chosen: false,
            commit_blocker: None,
            stuck: false,
            side: None,
            values: Vec::new(),
        }
    }

    /// Returns the server's name as an argument of a message.
    pub(super) fn server_name(&self) -> LocalizedTextArgument {
        self.name.as_deref().map_or_else(|| self.id.into(), LocalizedTextArgument::from)
    }

    /// Returns the deleted entries to draw in this row. A server that has lost its disk shows none.
    pub fn deleted_entries(&self, ghosts: &[DeletedLogEntryView]) -> Vec<DeletedLogEntryView> {
        if self.retired {
            Vec::new()
        } else {
            deleted_from_log(ghosts, self.id, |index| Some(self.cell(index.0)?.term))
        }
    }

    /// The entry in a column.
    pub(super) fn cell(&self, index: u64) -> Option<&LogCellView> {
        self.cells.get(self.cells.binary_search_by_key(&index, |cell| cell.index.0).ok()?)
    }
}

/// Gives entries without a command the ones that a lesson names.
pub fn fill_values(rows: &mut [Rc<LogRowView>], layers: &LessonDisplaySettings) {
    let cells = rows.iter_mut().flat_map(|row| &mut Rc::make_mut(row).cells);
    cells.for_each(|cell| layers.fill_command(cell.index, cell.term, &mut cell.text));
}

/// The range of indexes that the servers' logs cover.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LogsIndexRange {
    /// The last index of the longest log.
    pub last: u64,
    /// The last index that all non-empty logs have compacted.
    pub compacted: u64,
    /// The first index at which two logs have different entries, and the first that some log lacks.
    pub differences: [Option<u64>; 2],
    /// The index at which a property is violated.
    pub violation_index: Option<u64>,
    /// Whether the rows show only what was applied.
    pub is_black_box: bool,
}

/// Which part of the logs is drawn, and how.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LogViewOptions {
    pub first: u64,
    pub last: u64,
    /// Indexes that are drawn even if they come before `first`.
    pub pinned: [Option<u64>; 2],
    /// Whether the rows of one side of a partition stay together.
    pub by_sides: bool,
    /// Whether to show nextIndex, matchIndex, and which entries are not on disk yet.
    pub detailed: bool,
}

/// An entry that was recently deleted from a log. It stays visible for a while, struck out.
#[derive(Clone, Debug, PartialEq)]
pub struct DeletedLogEntryView {
    /// The server from whose log the entry was deleted.
    pub server: ServerId,
    pub index: Index,
    pub term: Term,
    /// The entry's command.
    pub text: String,
}

/// Selects one server's deleted entries, except those that are back in its log. `now` returns the current
/// term at an index.
fn deleted_from_log(
    ghosts: &[DeletedLogEntryView],
    server: ServerId,
    now: impl Fn(Index) -> Option<Term>,
) -> Vec<DeletedLogEntryView> {
    let own = ghosts.iter().filter(|ghost| ghost.server == server && now(ghost.index) != Some(ghost.term));
    let mut shown: Vec<DeletedLogEntryView> = Vec::new();
    // Keep only the latest deletion at each index.
    for ghost in own {
        shown.retain(|other| other.index != ghost.index);
        shown.push(ghost.clone());
    }
    shown
}

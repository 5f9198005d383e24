//! What the logs show: plain values. A run gives all of them (`source.rs`); the files of other systems give the entries
//! that they have.

use crate::i18n::Arg;
use crate::raft::{Index, Progress, ServerId, Term};
use crate::ui::picture::layers::Layers;
use crate::ui::picture::majority::Count;
use std::rc::Rc;

/// An entry in a log.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    pub index: Index,
    pub term: Term,
    /// Its command; empty if it has none.
    pub text: String,
    pub committed: bool,
    /// Whether it is committed, although its server has lost its commitIndex in a crash.
    pub is_forgotten: bool,
    pub durable: bool,
    pub selected: bool,
    /// Whether it is a configuration.
    pub configuration: bool,
    /// Whether it is part of what breaks a promise.
    pub accused: bool,
}

impl Cell {
    /// An ordinary entry that is on disk, and not known to be committed.
    #[must_use]
    pub fn new(index: Index, term: Term, text: String) -> Cell {
        Cell {
            index,
            term,
            text,
            committed: false,
            is_forgotten: false,
            durable: true,
            selected: false,
            configuration: false,
            accused: false,
        }
    }
}

/// What a leader's last entry waits for.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Waiting {
    /// A majority of copies, and their replies (§5.3).
    Copies(Count),
    /// A majority of the old and of the new voters (§6).
    Joint { old: Count, new: Count },
    /// An entry of the leader's own term. Counting its copies would prove nothing (§5.4.2).
    OwnEntry,
}

/// A server's row.
#[derive(Clone, Debug, PartialEq)]
pub struct Row {
    pub id: ServerId,
    /// What the server is called, if not by its number.
    pub name: Option<Rc<str>>,
    pub up: bool,
    pub retired: bool,
    pub leads: bool,
    pub term: Term,
    pub last: Index,
    /// Up to here a snapshot stands in the place of the log (§7).
    pub compacted: Index,
    pub cells: Vec<Cell>,
    /// What the leader in sight knows of it.
    pub progress: Option<Progress>,
    pub chosen: bool,
    pub waiting: Option<Waiting>,
    /// Whether it leads without reaching a majority.
    pub stuck: bool,
    /// The first values of its state machine, as `x = 1`.
    pub values: Vec<String>,
}

impl Row {
    /// The row of a server of which nothing is known.
    #[must_use]
    pub fn unknown(id: ServerId) -> Row {
        Row {
            id,
            name: None,
            up: false,
            retired: false,
            leads: false,
            term: Term(0),
            last: Index(0),
            compacted: Index(0),
            cells: Vec::new(),
            progress: None,
            chosen: false,
            waiting: None,
            stuck: false,
            values: Vec::new(),
        }
    }

    /// The server, for sentences.
    pub(super) fn server(&self) -> Arg {
        self.name.as_deref().map_or_else(|| self.id.into(), Arg::from)
    }

    /// The ghosts in it. With a disk that is lost, everything is.
    pub fn haunted_by(&self, ghosts: &[Ghost]) -> Vec<Ghost> {
        if self.retired {
            Vec::new()
        } else {
            of_log(ghosts, self.id, |index| Some(self.cell(index.0)?.term))
        }
    }

    /// The entry in a column. Cells have consecutive indexes.
    pub(super) fn cell(&self, index: u64) -> Option<&Cell> {
        self.cells.get(usize::try_from(index.checked_sub(self.cells.first()?.index.0)?).ok()?)
    }
}

/// Gives entries without a command the ones that a lesson names.
pub fn fill_values(rows: &mut [Rc<Row>], layers: &Layers) {
    let cells = rows.iter_mut().flat_map(|row| &mut Rc::make_mut(row).cells);
    cells.for_each(|cell| layers.fill(cell.index, cell.term, &mut cell.text));
}

/// How long the logs are.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Extent {
    /// The last index of the longest log.
    pub last: u64,
    /// Up to here no log has entries any more.
    pub compacted: u64,
    /// The index at which a property is violated.
    pub accused: Option<u64>,
    /// Whether the rows show only what was applied.
    pub is_black_box: bool,
}

/// Which part of the logs is drawn, and how.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Wanted {
    pub first: u64,
    pub last: u64,
    /// Whether the rows of one side of a partition stay together.
    pub by_sides: bool,
    /// Whether nextIndex, matchIndex and what is not on disk are shown.
    pub detailed: bool,
}

/// An entry that is gone. For a while it leaves a ghost in its place, which says what it was.
#[derive(Clone, Debug, PartialEq)]
pub struct Ghost {
    /// From whose log.
    pub server: ServerId,
    /// Where it was.
    pub index: Index,
    /// From which term.
    pub term: Term,
    /// What it said.
    pub text: String,
}

/// The ghosts in a server's log whose entries are now of these terms: an entry that is back has none.
fn of_log(ghosts: &[Ghost], server: ServerId, now: impl Fn(Index) -> Option<Term>) -> Vec<Ghost> {
    let own = ghosts.iter().filter(|ghost| ghost.server == server && now(ghost.index) != Some(ghost.term));
    let mut shown: Vec<Ghost> = Vec::new();
    // Of several in one place the last.
    for ghost in own {
        shown.retain(|other| other.index != ghost.index);
        shown.push(ghost.clone());
    }
    shown
}

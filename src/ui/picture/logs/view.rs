//! What the logs show: plain values. A run gives all of them (`source.rs`); the files of other systems give the entries
//! that they have.

use crate::i18n::Arg;
use crate::raft::{Index, Progress, ServerId, Term};
use std::rc::Rc;

/// An entry in a log.
#[derive(Clone, Debug, PartialEq)]
pub struct Cell {
    pub index: Index,
    pub term: Term,
    pub text: String,
    pub committed: bool,
    pub durable: bool,
    pub selected: bool,
    /// Whether it is a configuration.
    pub configuration: bool,
    /// Whether it is part of what breaks a promise.
    pub accused: bool,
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
    pub commit: Index,
    pub last: Index,
    /// Up to here a snapshot stands in the place of the log (§7), and the columns of it in sight.
    pub compacted: Option<(Index, u64, u64)>,
    pub cells: Vec<Cell>,
    /// What the leader in sight knows of it.
    pub progress: Option<Progress>,
    pub chosen: bool,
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
            commit: Index(0),
            last: Index(0),
            compacted: None,
            cells: Vec::new(),
            progress: None,
            chosen: false,
        }
    }

    /// The server, for sentences.
    pub(super) fn server(&self) -> Arg {
        self.name.as_deref().map_or_else(|| self.id.into(), Arg::from)
    }

    /// The ghosts in it. With a disk that is lost, everything is.
    pub(super) fn haunted_by(&self, ghosts: &[Ghost]) -> Vec<Ghost> {
        if self.retired { Vec::new() } else { of_log(ghosts, self.id, |index| self.term_at(index)) }
    }

    /// The term of an entry that is drawn.
    pub(super) fn term_at(&self, index: Index) -> Option<Term> {
        self.cells.iter().find(|cell| cell.index == index).map(|cell| cell.term)
    }
}

/// How long the logs are.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Extent {
    pub servers: usize,
    pub last: u64,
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

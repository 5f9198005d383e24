//! A builder for an event's sentence, with its citations and claims.

use super::claim::Claim;
use super::kind::Kind;
use crate::i18n::{Said, all, say};
use crate::raft::{Index, ServerId};
use crate::sim::Event;

/// An unfinished sentence, with the sections that it cites and the facts that it claims.
pub(super) struct Draft {
    pub(super) text: Said,
    pub(super) sections: Vec<&'static str>,
    pub(super) kind: Kind,
    pub(super) index: Option<Index>,
    pub(super) claims: Vec<Claim>,
}

/// Starts a sentence.
pub(super) fn draft(kind: Kind, sections: &[&'static str], text: impl Into<Said>) -> Draft {
    Draft { text: text.into(), sections: sections.to_vec(), kind, index: None, claims: Vec::new() }
}

impl Draft {
    pub(super) fn at(mut self, index: Index) -> Draft {
        self.index = Some(index);
        self
    }

    pub(super) fn also(mut self, section: &'static str) -> Draft {
        self.sections.push(section);
        self
    }

    /// Adds facts that the text states.
    pub(super) fn claim(mut self, claims: impl IntoIterator<Item = Claim>) -> Draft {
        self.claims.extend(claims);
        self
    }

    /// Appends another sentence about the same event.
    pub(super) fn and(mut self, next: impl Into<Said>) -> Draft {
        self.text = more(self.text, next.into());
        self
    }

    /// Adds the claim that messages wait for the disk, if any do.
    pub(super) fn waits(self, event: &Event) -> Draft {
        let waiting = event.server.filter(|_| event.waiting > 0);
        self.claim(waiting.map(|server| Claim::Waits { server }))
    }
}

/// Joins two sentences.
pub(super) fn more(first: Said, next: Said) -> Said {
    say!("event-more", first, next)
}

/// Makes a sentence of each clause: "S1 does this. It does that". Pass the most important clause first.
pub(super) fn does(server: ServerId, clauses: impl IntoIterator<Item = Said>) -> Said {
    let mut clauses = clauses.into_iter();
    let first = say!("event-does", server, does = all(clauses.next()));
    clauses.fold(first, |text, does| more(text, say!("event-does-too", does)))
}

/// Returns a generic sentence for an event that the simulator never produces, but a constructed trace could
/// hold.
pub(super) fn bare(kind: Kind, section: &'static str) -> Draft {
    draft(kind, &[section], say!("event-bare"))
}

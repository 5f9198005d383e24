//! A sentence in the making.

use super::claim::Claim;
use super::kind::Kind;
use crate::i18n::{Said, all, say};
use crate::raft::{Index, ServerId};
use crate::sim::Event;

/// A sentence in the making, with its sections and what it claims.
pub(super) struct Draft {
    pub(super) text: Said,
    pub(super) sections: Vec<&'static str>,
    pub(super) kind: Kind,
    pub(super) index: Option<Index>,
    pub(super) claims: Vec<Claim>,
}

/// The beginning of a sentence.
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

    /// What its words claim.
    pub(super) fn claim(mut self, claims: impl IntoIterator<Item = Claim>) -> Draft {
        self.claims.extend(claims);
        self
    }

    /// One more sentence about the same event.
    pub(super) fn and(mut self, next: impl Into<Said>) -> Draft {
        self.text = more(self.text, next.into());
        self
    }

    /// What its words claim where something waits for the disk.
    pub(super) fn waits(self, event: &Event) -> Draft {
        let waiting = event.server.filter(|_| event.waiting > 0);
        self.claim(waiting.map(|server| Claim::Waits { server }))
    }
}

/// Two sentences about one event.
pub(super) fn more(first: Said, next: Said) -> Said {
    say!("event-more", first, next)
}

/// "S1 does this. It does that": a sentence for each clause, the most important first.
pub(super) fn does(server: ServerId, clauses: impl IntoIterator<Item = Said>) -> Said {
    let mut clauses = clauses.into_iter();
    let first = say!("event-does", server, does = all(clauses.next()));
    clauses.fold(first, |text, does| more(text, say!("event-does-too", does)))
}

/// For what never happens, but could be written into a trace.
pub(super) fn bare(kind: Kind, section: &'static str) -> Draft {
    draft(kind, &[section], say!("event-bare"))
}

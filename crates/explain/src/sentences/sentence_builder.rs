//! A builder for an event's sentence, with its citations and claims.

use super::event_category::EventCategory;
use super::sentence_claims::SentenceClaim;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{Index, ServerId};
use wavetank_sim::Event;

/// An unfinished sentence, with the sections that it cites and the facts that it claims.
pub(super) struct EventSentenceBuilder {
    pub(super) text: LocalizedText,
    pub(super) sections: Vec<&'static str>,
    pub(super) kind: EventCategory,
    pub(super) index: Option<Index>,
    pub(super) claims: Vec<SentenceClaim>,
}

/// Starts a sentence.
pub(super) fn begin_sentence(
    kind: EventCategory,
    sections: &[&'static str],
    text: impl Into<LocalizedText>,
) -> EventSentenceBuilder {
    EventSentenceBuilder {
        text: text.into(),
        sections: sections.to_vec(),
        kind,
        index: None,
        claims: Vec::new(),
    }
}

impl EventSentenceBuilder {
    pub(super) fn at_index(mut self, index: Index) -> EventSentenceBuilder {
        self.index = Some(index);
        self
    }

    pub(super) fn cite(mut self, section: &'static str) -> EventSentenceBuilder {
        self.sections.push(section);
        self
    }

    /// Adds facts that the text states.
    pub(super) fn with_claims(
        mut self,
        claims: impl IntoIterator<Item = SentenceClaim>,
    ) -> EventSentenceBuilder {
        self.claims.extend(claims);
        self
    }

    /// Appends another sentence about the same event.
    pub(super) fn and(mut self, next: impl Into<LocalizedText>) -> EventSentenceBuilder {
        self.text = join_sentences(self.text, next.into());
        self
    }

    /// Adds the claim that messages wait for the disk, if any do.
    pub(super) fn claim_disk_wait(self, event: &Event) -> EventSentenceBuilder {
        let waiting = event.server.filter(|_| event.waiting > 0);
        self.with_claims(waiting.map(|server| SentenceClaim::Waits { server }))
    }
}

/// Joins two sentences.
pub(crate) fn join_sentences(first: LocalizedText, next: LocalizedText) -> LocalizedText {
    say!("event-more", first, next)
}

/// Makes a sentence of each clause: "S1 does this. It does that". Pass the most important clause first.
pub(super) fn join_clauses(
    server: ServerId,
    clauses: impl IntoIterator<Item = LocalizedText>,
) -> LocalizedText {
    let mut clauses = clauses.into_iter();
    let first = say!("event-does", server, does = all(clauses.next()));
    clauses.fold(first, |text, does| join_sentences(text, say!("event-does-too", does)))
}

/// Returns a generic sentence for an event that the simulator never produces, but a constructed trace could
/// hold.
pub(super) fn fallback_sentence(kind: EventCategory, section: &'static str) -> EventSentenceBuilder {
    begin_sentence(kind, &[section], say!("event-bare"))
}

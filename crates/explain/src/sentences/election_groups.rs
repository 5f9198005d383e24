//! Groups a run's key events so that each election appears as one item.

use super::sentence::EventSentence;
use super::sentence_claims::{LogEntriesChange, SentenceClaim};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{RoleName, ServerSet, Term};
use wavetank_sim::Event;

/// Returns the term of the election that an event belongs to: a candidacy, a refused vote, the win, or a
/// rival that gives up. `None` for a deposed leader or a deleted entry, which are listed separately.
#[must_use]
pub fn election_of(event: &Event, sentence: &EventSentence) -> Option<Term> {
    let before = &event.change.as_ref()?.before;
    let loses = |claim: &SentenceClaim| {
        matches!(
            claim,
            SentenceClaim::Entries { fate: LogEntriesChange::Deleted | LogEntriesChange::Cut, .. }
        )
    };
    let deposed = before.role == RoleName::Leader && event.change.as_ref()?.after.role != RoleName::Leader;
    if sentence.acted || deposed || sentence.claims.iter().any(loses) {
        return None;
    }
    sentence.claims.iter().find_map(|claim| match *claim {
        SentenceClaim::Vote { asked, granted: false, pre: false, .. } => Some(asked),
        SentenceClaim::Role { role, term, .. } if role != RoleName::PreCandidate => Some(term),
        _ => None,
    })
}

/// A single key event, or all key events of one election.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KeyEventGroup {
    /// The indexes of the group's events in the input, in order.
    pub lines: Vec<usize>,
    /// The index of the event that represents the group: the win, or else the first.
    pub main: usize,
    /// For an election with several candidates and no winner: the text to show instead of the main event's.
    pub summary: Option<LocalizedText>,
}

/// Groups lines, each a sentence with its [election](election_of), into items.
#[must_use]
pub fn fold_elections(lines: &[(&EventSentence, Option<Term>)]) -> Vec<KeyEventGroup> {
    let becomes = |at: usize, wanted: RoleName| {
        lines[at].0.claims.iter().find_map(|claim| match *claim {
            SentenceClaim::Role { server, role, .. } if role == wanted => Some(server),
            _ => None,
        })
    };
    let wins = |at: usize| becomes(at, RoleName::Leader).is_some();

    let mut items: Vec<KeyEventGroup> = Vec::new();
    for (at, (_, term)) in lines.iter().enumerate() {
        let same = term.and_then(|term| items.iter().rposition(|item| lines[item.main].1 == Some(term)));
        match same {
            // A second winner of a term must not be hidden behind the first.
            Some(place) if wins(at) && !wins(items[place].main) => {
                let mut item = items.remove(place);
                item.lines.push(at);
                items.push(KeyEventGroup { main: at, ..item });
            }
            Some(place) if !wins(at) => items[place].lines.push(at),
            _ => items.push(KeyEventGroup { lines: vec![at], main: at, summary: None }),
        }
    }

    for item in items.iter_mut().filter(|item| !wins(item.main)) {
        let candidates: ServerSet =
            item.lines.iter().filter_map(|at| becomes(*at, RoleName::Candidate)).collect();
        let term = lines[item.main].1.filter(|_| candidates.len() > 1);
        item.summary = term.map(|term| say!("event-candidates", candidates, term));
    }
    items
}

//! Log Matching (Figure 3, §5.3): if two logs contain an entry with the same index and term, then the
//! logs are identical in all entries up through the given index.
//!
//! For each (index, term) that was ever in a log, the checker remembers the entry and its predecessor's term.
//! If these agree in all logs, then by induction the whole prefixes do.

use super::ViolationDraft;
use super::segmented_vec::SegmentedVec;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::{self, describe_payload, same_payload};
use std::collections::BTreeMap;
use std::sync::Arc;
use wavetank_base::i18n::say;
use wavetank_raft::{Entry, Index, Payload, ServerId, Term};
use wavetank_sim::EventId;

#[derive(Clone, Debug, Default)]
pub(super) struct LogMatchingChecker {
    /// The first entry seen at each index. Usually it is the only one.
    first: SegmentedVec<FirstSeenEntry>,
    /// The entries of other terms at the same indexes.
    others: Arc<BTreeMap<(Index, Term), FirstSeenEntry>>,
}

#[derive(Clone, Debug)]
struct FirstSeenEntry {
    term: Term,
    prev_term: Term,
    payload: Payload,
    server: ServerId,
    event: EventId,
}

impl LogMatchingChecker {
    pub(super) fn check(&mut self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let log = look.node.log();
        let mut index = look.log_from?.max(log.first_index());
        let mut before = log.term_at(index.prev()).unwrap_or_default();

        while let Some(entry) = log.get(index) {
            let Some(seen) = self.seen(index, entry.term) else {
                self.remember(index, before, entry, look);
                (before, index) = (entry.term, index.next());
                continue;
            };
            if !same_payload(&seen.payload, &entry.payload) || seen.prev_term != before {
                return Some(seen.mismatch_finding(index, before, entry, look.id));
            }
            (before, index) = (entry.term, index.next());
        }
        None
    }

    fn seen(&self, index: Index, term: Term) -> Option<&FirstSeenEntry> {
        match self.first.get(index.0) {
            Some(seen) if seen.term == term => Some(seen),
            _ if self.others.is_empty() => None,
            _ => self.others.get(&(index, term)),
        }
    }

    fn remember(&mut self, index: Index, before: Term, entry: &Entry, look: &ServerBeforeAndAfter) {
        let Entry { term, payload } = entry.clone();
        let seen = FirstSeenEntry { term, prev_term: before, payload, server: look.id, event: look.event };
        if index.0 == self.first.len() + 1 {
            self.first.push(seen);
        } else {
            Arc::make_mut(&mut self.others).insert((index, term), seen);
        }
    }

    /// Returns the event in which the entry with this index and term first appeared in a log.
    pub(super) fn first_appearance(&self, index: Index, term: Term) -> Option<EventId> {
        self.seen(index, term).map(|seen| seen.event)
    }
}

impl FirstSeenEntry {
    #[cold]
    fn mismatch_finding(&self, index: Index, before: Term, entry: &Entry, id: ServerId) -> ViolationDraft {
        let FirstSeenEntry { server: on, event, .. } = *self;
        let term = entry.term;
        let sentence = if self.payload != entry.payload {
            say!("property-other-content", index, term, first = on, second = id, same = on == id)
        } else {
            let was = self.prev_term;
            say!(
                "property-other-predecessor",
                index,
                term,
                first = on,
                was,
                second = id,
                is = before,
                same = on == id
            )
        };

        let label = |server| say!("property-fact-previous-term", server);
        ViolationDraft::new([on, id], sentence)
            .at(index)
            .caused_by([event])
            .value(violation::server_label(on), describe_payload(&self.payload))
            .value(label(on), self.prev_term)
            .value(violation::server_label(id), describe_payload(&entry.payload))
            .value(label(id), before)
    }
}

//! Log Matching (Figure 3, §5.3): if two logs contain an entry with the same index and term, then the
//! logs are identical in all entries up through the given index.
//!
//! For each (index, term) that was ever in a log, the checker remembers the entry and its predecessor's term.
//! If these agree in all logs, then by induction the whole prefixes do.

use super::Finding;
use super::past::Past;
use super::step_view::Look;
use super::violation::{self, payload, same};
use crate::i18n::say;
use crate::raft::{Entry, Index, Payload, ServerId, Term};
use crate::sim::EventId;
use std::collections::BTreeMap;
use std::sync::Arc;

#[derive(Clone, Debug, Default)]
pub(super) struct LogMatching {
    /// The first entry seen at each index. Usually it is the only one.
    first: Past<Seen>,
    /// The entries of other terms at the same indexes.
    others: Arc<BTreeMap<(Index, Term), Seen>>,
}

#[derive(Clone, Debug)]
struct Seen {
    term: Term,
    before: Term,
    payload: Payload,
    on: ServerId,
    event: EventId,
}

impl LogMatching {
    pub(super) fn look(&mut self, look: &Look) -> Option<Finding> {
        let log = look.node.log();
        let mut index = look.log_from?.max(log.first_index());
        let mut before = log.term_at(index.prev()).unwrap_or_default();

        while let Some(entry) = log.get(index) {
            let Some(seen) = self.seen(index, entry.term) else {
                self.remember(index, before, entry, look);
                (before, index) = (entry.term, index.next());
                continue;
            };
            if !same(&seen.payload, &entry.payload) || seen.before != before {
                return Some(seen.differs(index, before, entry, look.id));
            }
            (before, index) = (entry.term, index.next());
        }
        None
    }

    fn seen(&self, index: Index, term: Term) -> Option<&Seen> {
        match self.first.get(index.0) {
            Some(seen) if seen.term == term => Some(seen),
            _ if self.others.is_empty() => None,
            _ => self.others.get(&(index, term)),
        }
    }

    fn remember(&mut self, index: Index, before: Term, entry: &Entry, look: &Look) {
        let Entry { term, payload } = entry.clone();
        let seen = Seen { term, before, payload, on: look.id, event: look.event };
        if index.0 == self.first.len() + 1 {
            self.first.push(seen);
        } else {
            Arc::make_mut(&mut self.others).insert((index, term), seen);
        }
    }

    /// Returns the event in which the entry with this index and term first appeared in a log.
    pub(super) fn appeared(&self, index: Index, term: Term) -> Option<EventId> {
        self.seen(index, term).map(|seen| seen.event)
    }
}

impl Seen {
    #[cold]
    fn differs(&self, index: Index, before: Term, entry: &Entry, id: ServerId) -> Finding {
        let Seen { on, event, .. } = *self;
        let term = entry.term;
        let sentence = if self.payload != entry.payload {
            say!("property-other-content", index, term, first = on, second = id, same = on == id)
        } else {
            let was = self.before;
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
        Finding::new([on, id], sentence)
            .at(index)
            .since([event])
            .value(violation::on(on), payload(&self.payload))
            .value(label(on), self.before)
            .value(violation::on(id), payload(&entry.payload))
            .value(label(id), before)
    }
}

//! When each server had an entry. `None` always means that the trace does not show it.

use crate::sentences::{delivered_message, written_entry};
use crate::why_questions::fault_model_compliance::was_always_sound;
use wavetank_raft::{Index, MessageBody, RoleName, ServerId, Term};
use wavetank_sim::{Event, EventId, ServerStateChange, ServerSummary};
use wavetank_timeline::Run;

pub(super) struct Copies {
    index: Index,
    term: Term,
    is_sound: bool,
    /// Whether the trace begins with the run, or before the entry was created.
    is_complete: bool,
    /// For each server, whether it has the entry from an event on. The first item is its state before the trace.
    changes: Vec<Vec<(EventId, Option<bool>)>>,
}

impl Copies {
    pub fn read(run: &Run, index: Index, term: Term) -> Copies {
        let is_complete = run.event(EventId(0)).is_some();
        let start = is_complete.then(|| run.recording()).and_then(|it| it.start.world(&it.setup).ok());
        let changes = vec![Vec::new(); run.world().servers().len()];
        let mut copies = Copies { index, term, is_sound: was_always_sound(run), is_complete, changes };

        for event in run.events() {
            let Some((id, change)) = event.server.zip(event.change.as_ref()) else { continue };
            let before = &change.before;
            copies.is_complete |=
                before.role == RoleName::Leader && before.term == term && before.last_index < index;

            if copies.changes[id.slot()].is_empty() {
                let initial = start.as_ref().and_then(|world| world.server(id)?.node.log().term_at(index));
                let had = copies.read_end(before).or(initial.map(|own| own == term));
                copies.changes[id.slot()].push((EventId(0), had));
            }
            let had = copies.has(id, event.id);
            let has = copies.read_end(&change.after).or_else(|| copies.follow(event, change, had));
            if has != had {
                copies.changes[id.slot()].push((event.id, has));
            }
        }
        copies
    }

    /// Whether the server has the entry just after this event.
    pub fn has(&self, id: ServerId, at: EventId) -> Option<bool> {
        self.until(id, at).next_back()?
    }

    /// Whether the server had the entry at any time up to this event.
    pub fn has_stored(&self, id: ServerId, at: EventId) -> Option<bool> {
        if self.until(id, at).any(|has| has == Some(true)) {
            return Some(true);
        }
        (self.is_complete && self.until(id, at).all(|has| has.is_some())).then_some(false)
    }

    fn until(&self, id: ServerId, at: EventId) -> impl DoubleEndedIterator<Item = Option<bool>> {
        self.changes[id.slot()].iter().filter(move |(from, _)| *from <= at).map(|(_, has)| *has)
    }

    /// A summary settles the question only if the log ends at or before the entry.
    fn read_end(&self, state: &ServerSummary) -> Option<bool> {
        (state.last_index <= self.index)
            .then_some((state.last_index, state.last_term) == (self.index, self.term))
    }

    /// Follows the entry through an event that leaves a longer log.
    fn follow(&self, event: &Event, change: &ServerStateChange, had: Option<bool>) -> Option<bool> {
        let ServerStateChange { before, after, log_from } = change;
        if before.up && !after.up {
            // A crash brings back what is on the disk, which may be an older entry.
            let is_unchanged = (before.last_index, before.last_term) == (after.last_index, after.last_term);
            return if is_unchanged || self.is_sound && before.durable_index >= self.index {
                had
            } else {
                None
            };
        }

        match delivered_message(event).map(|message| &message.body) {
            // A snapshot lists no entries. Only with all rules is it sure to hold the committed ones.
            Some(MessageBody::InstallSnapshot { .. })
                if after.first_index != before.first_index && after.first_index > self.index =>
            {
                self.is_sound.then_some(true)
            }
            _ if log_from.is_none_or(|from| from > self.index) => had,
            // With a rule off, entries need not land where their message puts them.
            Some(MessageBody::AppendEntries { prev_index, entries, .. })
                if prev_index.0 + entries.len() as u64 != after.last_index.0 =>
            {
                None
            }
            _ => written_entry(event, self.index).map(|(term, _)| term == self.term),
        }
    }
}

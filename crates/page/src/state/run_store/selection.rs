//! The user's selection: the server, message or other item whose details are shown.

use super::updates::Updates;
use std::cell::Cell;
use std::rc::Rc;
use wavetank_explain::why_questions::QuestionAtEvent;
use wavetank_raft::{Index, ServerId};
use wavetank_sim::{ClientId, EventId, PacketName};

/// An item that the details panel can describe.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SelectedItem {
    Server(ServerId),
    Client(ClientId),
    /// A site, by its index.
    Site(usize),
    /// A message in flight.
    Message(PacketName),
    /// Both directions of the link between two servers.
    Link(ServerId, ServerId),
    /// An entry in a server's log.
    Entry(ServerId, Index),
    /// An event of the trace.
    Event(EventId),
    /// A question, with its answer.
    Question(QuestionAtEvent),
}

pub struct Selection {
    item: Cell<Option<SelectedItem>>,
    updates: Rc<Updates>,
}

impl Selection {
    pub(super) fn new(updates: Rc<Updates>) -> Selection {
        Selection { item: Cell::new(None), updates }
    }

    #[must_use]
    pub fn get(&self) -> Option<SelectedItem> {
        self.item.get()
    }

    pub fn set(&self, item: Option<SelectedItem>) {
        if self.item.replace(item) != item {
            self.updates.request_urgent();
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_different_item_renders_the_page_again() {
        let updates = Updates::new();
        let selection = Selection::new(Rc::clone(&updates));
        let site = Some(SelectedItem::Site(0));
        for (item, is_change) in [(None, false), (site, true), (site, false), (None, true)] {
            let before = updates.revision();
            selection.set(item);
            assert_eq!((selection.get(), updates.revision() > before), (item, is_change));
        }
    }
}

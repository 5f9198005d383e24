//! What the page is about at the moment, beside the run: what is selected, and what is said to the person.

use super::Tank;
use crate::i18n::Arg;
use crate::questions::Asked;
use crate::raft::{Index, ServerId};
use crate::sim::{ClientId, EventId, PacketName};

/// What the details are about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Selected {
    /// A server.
    Server(ServerId),
    /// A client.
    Client(ClientId),
    /// A message on its way.
    Message(PacketName),
    /// A link, both directions of it.
    Link(ServerId, ServerId),
    /// An entry in a server's log.
    Entry(ServerId, Index),
    /// An event of the trace.
    Event(EventId),
    /// A question, with its answer.
    Question(Asked),
    /// Who the cluster is made of.
    Members,
}

/// How serious a notice is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// Good to know.
    Note,
    /// Written by the person who sent the run.
    Sender,
    /// Something was not done.
    Trouble,
}

/// A sentence for the person, until it is dismissed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// Tells notices apart.
    pub id: u64,
    /// How serious.
    pub tone: Tone,
    /// The sentence.
    pub text: Arg,
}

impl Tank {
    /// What the details are about.
    #[must_use]
    pub fn selected(&self) -> Option<Selected> {
        self.0.selected.get()
    }

    /// The notices that nobody has dismissed, oldest first.
    #[must_use]
    pub fn notices(&self) -> Vec<Notice> {
        self.0.notices.borrow().clone()
    }

    /// Chooses what the details are about.
    pub fn select(&self, selected: Option<Selected>) {
        if self.0.selected.replace(selected) != selected {
            self.changed();
        }
    }

    /// Says something to the person, until they dismiss it. The same sentence is said once.
    pub fn notify(&self, tone: Tone, text: impl Into<Arg>) {
        let text = text.into();
        {
            let id = self.new_id();
            let mut notices = self.0.notices.borrow_mut();
            notices.retain(|notice| notice.text != text);
            notices.push(Notice { id, tone, text });
            let surplus = notices.len().saturating_sub(3);
            notices.drain(..surplus);
        }
        self.changed();
    }

    /// Takes a notice away.
    pub fn dismiss(&self, id: u64) {
        self.0.notices.borrow_mut().retain(|notice| notice.id != id);
        self.changed();
    }
}

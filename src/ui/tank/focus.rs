//! What is selected.

use super::Tank;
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

impl Tank {
    /// What the details are about.
    #[must_use]
    pub fn selected(&self) -> Option<Selected> {
        self.0.selected.get()
    }

    /// Chooses what the details are about.
    pub fn select(&self, selected: Option<Selected>) {
        if self.0.selected.replace(selected) != selected {
            self.changed();
        }
    }
}

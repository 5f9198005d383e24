//! How a command names a server, and which server that is when the command runs.

use super::output::describe_refusal;
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::ServerId;
use wavetank_sim::{ActionRefusal, ClientId, Endpoint, World};

/// A server as a command names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerRef {
    /// `S1`.
    Id(ServerId),
    /// `leader`: whichever server is the leader when the command begins.
    Leader,
}

impl From<ServerId> for ServerRef {
    fn from(id: ServerId) -> ServerRef {
        ServerRef::Id(id)
    }
}

impl fmt::Display for ServerRef {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ServerRef::Id(id) => id.fmt(f),
            ServerRef::Leader => f.write_str("leader"),
        }
    }
}

/// A message's sender or receiver, as a command names it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EndpointRef {
    /// A server.
    Server(ServerRef),
    /// A client, such as `C1`.
    Client(ClientId),
}

impl From<Endpoint> for EndpointRef {
    fn from(endpoint: Endpoint) -> EndpointRef {
        match endpoint {
            Endpoint::Server(id) => EndpointRef::Server(id.into()),
            Endpoint::Client(id) => EndpointRef::Client(id),
        }
    }
}

/// Resolves a command's names. It keeps the leader from before the command, which may itself change the leader.
#[derive(Clone, Copy)]
pub struct Resolver {
    leader: Option<ServerId>,
}

impl Resolver {
    /// Resolves names as the world is now.
    pub fn of(world: &World) -> Resolver {
        Resolver { leader: world.leader().map(|server| server.node.id()) }
    }

    /// Returns the server that a name stands for.
    pub fn one(self, server: ServerRef) -> Result<ServerId, LocalizedText> {
        match server {
            ServerRef::Id(id) => Ok(id),
            ServerRef::Leader => self.leader.ok_or_else(|| describe_refusal(&ActionRefusal::NoLeader)),
        }
    }

    pub(super) fn optional(self, server: Option<ServerRef>) -> Result<Option<ServerId>, LocalizedText> {
        server.map(|server| self.one(server)).transpose()
    }

    pub(super) fn all<T: FromIterator<ServerId>>(self, servers: &[ServerRef]) -> Result<T, LocalizedText> {
        servers.iter().map(|server| self.one(*server)).collect()
    }

    /// Resolves the two ends of a link, which have to differ.
    pub(super) fn two(self, from: ServerRef, to: ServerRef) -> Result<(ServerId, ServerId), LocalizedText> {
        let from = self.one(from)?;
        let to = self.one(to)?;
        if from == to { Err(say!("console-two-servers")) } else { Ok((from, to)) }
    }

    /// Returns the server or client that a name stands for.
    pub fn endpoint(self, endpoint: EndpointRef) -> Result<Endpoint, LocalizedText> {
        match endpoint {
            EndpointRef::Server(server) => self.one(server).map(Endpoint::Server),
            EndpointRef::Client(id) => Ok(Endpoint::Client(id)),
        }
    }
}

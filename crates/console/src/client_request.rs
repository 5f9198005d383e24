//! A client's request as a command, and the line that stands for it.

use super::server_ref::{Resolver, ServerRef};
use super::tokenizer::{quote, quote_unless_plain};
use std::fmt;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::ReadMode;
use wavetank_sim::kv::Op;
use wavetank_sim::options::EnumOption;
use wavetank_sim::{Action, ClientId};

/// A request that a client is to send. It is displayed as a line that parses to the same request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientRequest {
    /// What the client asks for.
    pub op: Op,
    /// The server whose own client asks. Without one, C1 asks.
    pub from: Option<ServerRef>,
    /// The server to try first. Without one, the client tries the server that it takes for the leader.
    pub to: Option<ServerRef>,
    /// How a read is served. Without a mode, the run's option decides.
    pub mode: Option<ReadMode>,
}

impl From<Op> for ClientRequest {
    fn from(op: Op) -> ClientRequest {
        ClientRequest { op, from: None, to: None, mode: None }
    }
}

impl ClientRequest {
    pub(super) fn into_action(self, names: Resolver) -> Result<Action, LocalizedText> {
        let client = names.optional(self.from)?.map(ClientId::local_to);
        Ok(Action::Submit { op: self.op, to: names.optional(self.to)?, mode: self.mode, client })
    }
}

impl fmt::Display for ClientRequest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if let Some(server) = self.from {
            write!(f, "client {server} ")?;
        }
        if let Some(server) = self.to {
            write!(f, "at {server} ")?;
        }

        let word = quote_unless_plain;
        match &self.op {
            Op::Put { key, value } => write!(f, "put {} {}", word(key), word(value)),
            Op::Get { key } => write!(f, "get {}", word(key)),
            Op::Delete { key } => write!(f, "delete {}", word(key)),
            Op::Append { key, value } => write!(f, "append {} {}", word(key), word(value)),
            Op::Increment { key } => write!(f, "increment {}", word(key)),
            Op::Cas { key, expect, value } => {
                write!(f, "cas {} {} {}", word(key), expect.as_deref().map_or("-".into(), word), word(value))
            }
            // Without quotes, the value might be read as an option's name.
            Op::Set { value } => write!(f, "set {}", quote(value)),
            Op::Submit { text } => write!(f, "submit {}", quote(text)),
            // Clients open their sessions themselves, so no command does.
            Op::Register { .. } => f.write_str("register"),
        }?;
        self.mode.map_or(Ok(()), |mode| write!(f, " --mode {}", mode.name()))
    }
}

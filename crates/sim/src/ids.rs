//! Identifiers of clients, network endpoints and packets, and their text form.

use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{MAX_SERVERS, ServerId};

/// A client's id. C1 sends the user's requests, and C2 to C6 run the background workload. C11 to C19 are the
/// local clients of S1 to S9.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(pub u8);

impl ClientId {
    /// The client that sends a person's requests, unless they name another.
    pub const PERSON: ClientId = ClientId(1);
    /// The other client that every world has.
    pub const SECOND: ClientId = ClientId(2);
    /// Local clients are numbered from here, by their servers.
    const LOCAL_BASE: u8 = 10;

    /// Returns the local client of a server, which shares that server's cuts and links.
    #[must_use]
    pub fn local_to(server: ServerId) -> ClientId {
        ClientId(ClientId::LOCAL_BASE + server.number())
    }

    /// Returns a local client's server, or `None` for C1 to C6.
    #[must_use]
    pub fn local_server(self) -> Option<ServerId> {
        ServerId::new(self.0.checked_sub(ClientId::LOCAL_BASE)?)
    }

    /// Whether this is a server's local client.
    #[must_use]
    pub fn is_local(self) -> bool {
        self.local_server().is_some()
    }

    /// Returns a name of at most three characters, for a lane or a card: C1, or @S3 for the client at S3.
    #[must_use]
    pub fn short_name(self) -> String {
        self.local_server().map_or_else(|| self.to_string(), |server| format!("@{server}"))
    }

    /// Whether this is one of C2 to C6, which can run the background workload.
    #[must_use]
    pub fn is_background(self) -> bool {
        self > ClientId::PERSON && !self.is_local()
    }
}

/// One end of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Endpoint {
    /// A server.
    Server(ServerId),
    /// A client.
    Client(ClientId),
}

impl Endpoint {
    /// Returns a unique code: 1 to 9 for servers, 10 to 15 for C1 to C6, and from 20 for local clients.
    #[must_use]
    pub fn code(self) -> u8 {
        match self {
            Endpoint::Server(id) => id.number(),
            Endpoint::Client(id) => MAX_SERVERS + id.0,
        }
    }

    /// Returns the server whose cuts and links apply to this endpoint.
    pub(crate) fn location(self) -> Option<ServerId> {
        match self {
            Endpoint::Server(id) => Some(id),
            Endpoint::Client(id) => id.local_server(),
        }
    }

    /// Returns the server's id, or `None` for a client.
    #[must_use]
    pub fn server(self) -> Option<ServerId> {
        match self {
            Endpoint::Server(id) => Some(id),
            Endpoint::Client(_) => None,
        }
    }
}

impl fmt::Display for ClientId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "C{}", self.0)
    }
}

impl fmt::Display for Endpoint {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Endpoint::Server(id) => id.fmt(f),
            Endpoint::Client(id) => id.fmt(f),
        }
    }
}

impl std::str::FromStr for Endpoint {
    type Err = String;

    fn from_str(text: &str) -> Result<Endpoint, String> {
        if text.starts_with(['C', 'c']) {
            return text.parse().map(Endpoint::Client);
        }
        text.parse().map(Endpoint::Server)
    }
}

impl std::str::FromStr for ClientId {
    type Err = String;

    fn from_str(text: &str) -> Result<ClientId, String> {
        match text.strip_prefix(['C', 'c']).map(str::parse) {
            Some(Ok(n)) if (1..=6).contains(&n) || ClientId(n).is_local() => Ok(ClientId(n)),
            _ => Err(say!("error-no-client", text).into()),
        }
    }
}

impl From<ClientId> for LocalizedTextArgument {
    fn from(id: ClientId) -> LocalizedTextArgument {
        match id.local_server() {
            Some(server) => say!("noun-local-client", server).into(),
            None => id.to_string().into(),
        }
    }
}

impl From<Endpoint> for LocalizedTextArgument {
    fn from(end: Endpoint) -> LocalizedTextArgument {
        match end {
            Endpoint::Server(id) => id.into(),
            Endpoint::Client(id) => id.into(),
        }
    }
}

impl From<PacketName> for LocalizedTextArgument {
    fn from(name: PacketName) -> LocalizedTextArgument {
        name.to_string().into()
    }
}

/// Makes ids appear in their text form in JSON.
macro_rules! as_text {
    ($($type:ty),+) => {
        $(impl Serialize for $type {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<$type, D::Error> {
                let text = std::borrow::Cow::<str>::deserialize(deserializer)?;
                text.parse().map_err(serde::de::Error::custom)
            }
        })+
    };
}
as_text!(ClientId, Endpoint, PacketName);

/// Identifies a message by its link, its send time and its ordinal at that time. Names are stable across
/// branches: dropping one message renames no other.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct PacketName {
    /// The sender.
    pub from: Endpoint,
    /// The receiver.
    pub to: Endpoint,
    /// The send time, in microseconds.
    pub sent_us: u64,
    /// The ordinal among the messages sent on this link at that time, from 0.
    pub k: u32,
    /// 0 for the message itself, from 1 for copies of it.
    pub copy: u8,
}

impl fmt::Display for PacketName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}>{}@{}", self.from, self.to, self.sent_us)?;
        if self.k > 0 || self.copy > 0 {
            write!(f, ".{}", self.k)?;
        }
        if self.copy > 0 {
            write!(f, ".{}", self.copy)?;
        }
        Ok(())
    }
}

impl std::str::FromStr for PacketName {
    type Err = String;

    fn from_str(text: &str) -> Result<PacketName, String> {
        let parse = || {
            let (from, rest) = text.split_once('>')?;
            let (to, when) = rest.split_once('@')?;
            let mut numbers = when.split('.');
            let name = PacketName {
                from: from.parse().ok()?,
                to: to.parse().ok()?,
                sent_us: numbers.next()?.parse().ok()?,
                k: numbers.next().map_or(Some(0), |n| n.parse().ok())?,
                copy: numbers.next().map_or(Some(0), |n| n.parse().ok())?,
            };
            numbers.next().is_none().then_some(name)
        };
        parse().ok_or_else(|| say!("error-no-message", text).into())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_packet_name_reads_back_and_nonsense_is_refused_with_a_sentence() {
        for text in ["S1>S2@15000", "C1>S9@0.3", "S3>C2@7.0.1", "S3>S4@7.2.255"] {
            assert_eq!(text.parse::<PacketName>().unwrap().to_string(), text);
        }
        for text in ["", "S1", "S1>S2", "S1>S2@", "S0>S1@5", "S1>S2@5.1.2.3", "S1>S2@-5", "C9>S1@5", "<b>@1"]
        {
            assert!(
                text.parse::<PacketName>().unwrap_err().contains("is not the name of a message"),
                "{text}"
            );
        }
    }
}

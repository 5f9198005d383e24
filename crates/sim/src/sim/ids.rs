//! Identifiers of clients, network endpoints and packets, and their text form.

use crate::i18n::{LocalizedTextArgument, say};
use crate::raft::{MAX_SERVERS, ServerId};
use serde::{Deserialize, Serialize};
use std::fmt;

/// A client's id, C1 to C6. C1 sends the user's requests; the others run the background workload.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ClientId(pub u8);

impl ClientId {
    /// The client that sends a person's requests, unless they name another.
    pub const PERSON: ClientId = ClientId(1);
    /// The other client that every world has.
    pub const SECOND: ClientId = ClientId(2);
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
    /// Returns a unique four-bit code: 1 to 9 for servers, from 10 for clients.
    #[must_use]
    pub fn code(self) -> u8 {
        match self {
            Endpoint::Server(id) => id.number(),
            Endpoint::Client(id) => MAX_SERVERS + id.0,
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
            Some(Ok(n @ 1..=6)) => Ok(ClientId(n)),
            _ => Err(say!("error-no-client", text).into()),
        }
    }
}

/// Makes ids appear in their text form in JSON and in translated messages.
macro_rules! as_text {
    ($($type:ty),+) => {
        $(impl Serialize for $type {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.collect_str(self)
            }
        }

        impl From<$type> for LocalizedTextArgument {
            fn from(name: $type) -> LocalizedTextArgument {
                LocalizedTextArgument::Name(name.to_string())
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

//! The protocol's basic types: terms, indexes, server IDs and their sets, timers, and IDs of writes and
//! reads.

use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{self, LocalizedTextArgument, say};

/// The most servers a cluster can have. Server numbers run from 1 to this.
pub const MAX_SERVERS: u8 = 9;

/// A term (§5.1): terms number the elections, and act as a logical clock. 0 is the term of a server that has
/// never run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Term(pub u64);

/// A position in the log (§5.3). The first entry has index 1; 0 is "before the first entry".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Index(pub u64);

impl Term {
    /// The term that a candidate starts (§5.2).
    #[must_use]
    pub fn next(self) -> Term {
        Term(self.0.saturating_add(1))
    }
}

impl Index {
    /// The index after this one.
    #[must_use]
    pub fn next(self) -> Index {
        Index(self.0.saturating_add(1))
    }

    /// The index before this one; 0 stays 0.
    #[must_use]
    pub fn prev(self) -> Index {
        Index(self.0.saturating_sub(1))
    }
}

impl fmt::Display for Term {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl fmt::Display for Index {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.fmt(f)
    }
}

impl From<Term> for LocalizedTextArgument {
    fn from(term: Term) -> LocalizedTextArgument {
        LocalizedTextArgument::Number(term.0)
    }
}

impl From<Index> for LocalizedTextArgument {
    fn from(index: Index) -> LocalizedTextArgument {
        LocalizedTextArgument::Number(index.0)
    }
}

impl From<ServerId> for LocalizedTextArgument {
    fn from(server: ServerId) -> LocalizedTextArgument {
        LocalizedTextArgument::Name(server.to_string())
    }
}

impl From<ServerSet> for LocalizedTextArgument {
    fn from(servers: ServerSet) -> LocalizedTextArgument {
        i18n::all(servers.iter())
    }
}

/// A server's ID, S1 to S9. It is displayed and serialised as `S3`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServerId(u8);

impl ServerId {
    /// Server number `n`, if 1 ≤ n ≤ [`MAX_SERVERS`].
    #[must_use]
    pub fn new(n: u8) -> Option<ServerId> {
        (1..=MAX_SERVERS).contains(&n).then_some(ServerId(n))
    }

    /// Returns the server's number, from 1.
    #[must_use]
    pub fn number(self) -> u8 {
        self.0
    }

    /// Returns the server's index, from 0, in an array with one element per server.
    #[must_use]
    pub fn slot(self) -> usize {
        usize::from(self.0 - 1)
    }

    /// The servers S1 to S`n`, in order.
    pub fn first(n: u8) -> impl Iterator<Item = ServerId> {
        (1..=n.min(MAX_SERVERS)).map(ServerId)
    }
}

impl fmt::Display for ServerId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "S{}", self.0)
    }
}

impl std::str::FromStr for ServerId {
    type Err = String;

    fn from_str(s: &str) -> Result<ServerId, String> {
        s.strip_prefix(['S', 's'])
            .and_then(|n| n.parse().ok())
            .and_then(ServerId::new)
            .ok_or_else(|| say!("error-no-server", text = s, last = format!("S{MAX_SERVERS}")).into())
    }
}

impl Serialize for ServerId {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

impl<'de> Deserialize<'de> for ServerId {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<ServerId, D::Error> {
        let text = std::borrow::Cow::<str>::deserialize(deserializer)?;
        text.parse().map_err(serde::de::Error::custom)
    }
}

/// A set of servers, kept in order of their numbers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct ServerSet(u16);

impl ServerSet {
    /// No server.
    pub const EMPTY: ServerSet = ServerSet(0);

    /// The servers S1 to S`n`.
    #[must_use]
    pub fn first(n: u8) -> ServerSet {
        ServerId::first(n).collect()
    }

    /// Adds a server; adding twice changes nothing.
    pub fn insert(&mut self, id: ServerId) {
        self.0 |= 1 << id.0;
    }

    /// Removes a server, if it is there.
    pub fn remove(&mut self, id: ServerId) {
        self.0 &= !(1 << id.0);
    }

    /// Whether the server is in the set.
    #[must_use]
    pub fn contains(self, id: ServerId) -> bool {
        self.0 & (1 << id.0) != 0
    }

    /// How many servers are in the set.
    #[must_use]
    pub fn len(self) -> u32 {
        self.0.count_ones()
    }

    /// Whether no server is in the set.
    #[must_use]
    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The servers in both sets.
    #[must_use]
    pub fn and(self, other: ServerSet) -> ServerSet {
        ServerSet(self.0 & other.0)
    }

    /// The servers in either set.
    #[must_use]
    pub fn or(self, other: ServerSet) -> ServerSet {
        ServerSet(self.0 | other.0)
    }

    /// The servers of this set that are not in the other.
    #[must_use]
    pub fn minus(self, other: ServerSet) -> ServerSet {
        ServerSet(self.0 & !other.0)
    }

    /// The servers, lowest number first.
    pub fn iter(self) -> impl Iterator<Item = ServerId> + Clone {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            if rest == 0 {
                return None;
            }
            let lowest = rest.trailing_zeros();
            rest &= rest - 1;
            Some(ServerId(lowest as u8))
        })
    }
}

impl FromIterator<ServerId> for ServerSet {
    fn from_iter<I: IntoIterator<Item = ServerId>>(ids: I) -> ServerSet {
        let mut set = ServerSet::EMPTY;
        ids.into_iter().for_each(|id| set.insert(id));
        set
    }
}

impl fmt::Display for ServerSet {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("{")?;
        for (n, id) in self.iter().enumerate() {
            write!(f, "{}{id}", if n == 0 { "" } else { ", " })?;
        }
        f.write_str("}")
    }
}

impl Serialize for ServerSet {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.iter())
    }
}

impl<'de> Deserialize<'de> for ServerSet {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<ServerSet, D::Error> {
        struct ServerSetVisitor;
        impl<'de> serde::de::Visitor<'de> for ServerSetVisitor {
            type Value = ServerSet;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}", say!("error-expects-servers"))
            }

            // Insert one by one, so that even a huge list needs no memory.
            fn visit_seq<A: serde::de::SeqAccess<'de>>(self, mut seq: A) -> Result<ServerSet, A::Error> {
                let mut set = ServerSet::EMPTY;
                while let Some(id) = seq.next_element()? {
                    set.insert(id);
                }
                Ok(set)
            }
        }
        deserializer.deserialize_seq(ServerSetVisitor)
    }
}

/// A server's timers. The caller samples each duration from the requested range, and reports expiry with
/// [`Input::Fired`](super::Input::Fired).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Timer {
    /// A follower that hears from no leader for this long starts an election (§5.2).
    Election,
    /// A leader that has been silent for this long sends AppendEntries to everyone (§5.2).
    Heartbeat,
    /// A leader that has not heard from a majority for this long steps down (D6.2).
    Quorum,
    /// A server that has heard from a leader withholds its vote for this long (D4.2.3).
    Stickiness,
    /// Ends a leader's lease, timed from the start of its heartbeat round (D6.4.1). A lease overlaps with its
    /// renewal, so two timers alternate.
    LeaseA,
    /// See [`Timer::LeaseA`].
    LeaseB,
    /// A transfer of leadership that has taken this long is given up (D3.10).
    Transfer,
    /// A new server that takes longer than this for a round is not yet caught up (D4.2.1).
    CatchUp,
    /// A timer of the program around a node, which the node neither sets nor acts on.
    // Digests of actions include this name, and earlier releases used the quorum timer instead.
    #[serde(rename(serialize = "quorum"), skip_deserializing)]
    Custom,
}

impl Timer {
    /// All timers, in the order in which they fire if due at the same instant. Leases and stickiness expire
    /// first, so that no other handler relies on them.
    pub const ALL: [Timer; 9] = [
        Timer::LeaseA,
        Timer::LeaseB,
        Timer::Stickiness,
        Timer::Election,
        Timer::Heartbeat,
        Timer::Quorum,
        Timer::Transfer,
        Timer::CatchUp,
        Timer::Custom,
    ];

    /// Returns this timer's index in [`Timer::ALL`].
    #[must_use]
    pub const fn place(self) -> usize {
        match self {
            Timer::LeaseA => 0,
            Timer::LeaseB => 1,
            Timer::Stickiness => 2,
            Timer::Election => 3,
            Timer::Heartbeat => 4,
            Timer::Quorum => 5,
            Timer::Transfer => 6,
            Timer::CatchUp => 7,
            Timer::Custom => 8,
        }
    }

    /// The two alternating lease timers.
    pub const LEASES: [Timer; 2] = [Timer::LeaseA, Timer::LeaseB];
}

/// Identifies a disk write. A server's tokens increase with each write, and writes become durable in that
/// order.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct WriteToken(pub u64);

/// Identifies a read. The caller chooses the number.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct ReadId(pub u64);

/// The number of a round of heartbeats, by which a leader confirms that it is still the leader (D6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct HeartbeatRound(pub u64);

/// How a read is answered (D6.4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ReadMode {
    /// Like a write, by an entry in the log.
    #[default]
    Log,
    /// By the leader, after a round of heartbeats has shown that it still leads (D6.4).
    ReadIndex,
    /// By the leader, as long as its lease lasts; else by ReadIndex (D6.4.1).
    Lease,
    /// By any server, from its own state machine. The result may be stale.
    Local,
    /// By a follower, once it has applied the read index that it got from the leader (D6.4). A leader treats
    /// this as ReadIndex.
    Follower,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_timer_knows_its_place() {
        for (place, timer) in Timer::ALL.into_iter().enumerate() {
            assert_eq!(timer.place(), place);
        }
    }
}

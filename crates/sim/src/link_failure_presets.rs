//! Named patterns of link failure, from a plain partition to partial connectivity that prevents a stable
//! leader.
//!
//! `halves`, `bridge` and `ring` are known from Jepsen's tests; `quorumLoss`, `constrainedElection` and
//! `chained` are from §2 of “Omni-Paxos: Breaking the Barriers of Partial Connectivity” (Ng, Haridi and
//! Carbone, EuroSys 2023).

use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{MAX_SERVERS, ServerId, ServerSet};

/// The cut links: for each sender ([`ServerId::slot`]), the servers that it cannot reach.
pub type CutLinks = [ServerSet; MAX_SERVERS as usize];

/// A named pattern of link failure. Links are cut in both directions, unless stated otherwise.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum LinkPreset {
    /// Splits the servers in half by id. With an odd number, the first half is smaller.
    Halves,
    /// Puts the leader on the minority side of a partition.
    MinorityLeader,
    /// Connects each server to just enough neighbours in a ring to see a majority.
    Ring,
    /// Two halves that share one server, which is connected with all of them.
    Bridge,
    /// The leader can send, but cannot receive.
    OneWay,
    /// All servers are connected with one server only, the hub, and the hub is not the leader.
    QuorumLoss,
    /// Isolates the leader, and connects the others only to a hub: the server with the least up-to-date log.
    ConstrainedElection,
    /// A chain, with the leader at one end: each server is connected with its neighbours only.
    Chained,
}

/// The servers to which a link preset applies, and those with a special part in it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkPresetServers {
    /// All servers, ordered by id.
    pub servers: Vec<ServerId>,
    /// The current leader.
    pub leader: Option<ServerId>,
    /// The hub of [`LinkPreset::QuorumLoss`].
    pub first: Option<ServerId>,
    /// The hub of [`LinkPreset::ConstrainedElection`].
    pub last_in_log: Option<ServerId>,
}

impl LinkPreset {
    /// All presets.
    pub const ALL: [LinkPreset; 8] = [
        LinkPreset::Halves,
        LinkPreset::MinorityLeader,
        LinkPreset::Ring,
        LinkPreset::Bridge,
        LinkPreset::OneWay,
        LinkPreset::QuorumLoss,
        LinkPreset::ConstrainedElection,
        LinkPreset::Chained,
    ];

    /// The preset's name in files and in the console.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            LinkPreset::Halves => "halves",
            LinkPreset::MinorityLeader => "minorityLeader",
            LinkPreset::Ring => "ring",
            LinkPreset::Bridge => "bridge",
            LinkPreset::OneWay => "oneWay",
            LinkPreset::QuorumLoss => "quorumLoss",
            LinkPreset::ConstrainedElection => "constrainedElection",
            LinkPreset::Chained => "chained",
        }
    }

    /// The preset's translated title.
    #[must_use]
    pub fn title(self) -> LocalizedText {
        say!("preset-title", preset = self.name())
    }

    /// Describes in one sentence what the preset does and what it tests.
    #[must_use]
    pub fn sentence(self) -> LocalizedText {
        say!("preset-sentence", preset = self.name())
    }

    /// The smallest cluster in which the pattern makes sense.
    #[must_use]
    pub fn servers_min(self) -> usize {
        match self {
            LinkPreset::Halves | LinkPreset::MinorityLeader | LinkPreset::OneWay => 2,
            // A ring of three is fully connected.
            LinkPreset::Ring => 4,
            _ => 3,
        }
    }

    /// Whether the pattern is defined relative to the leader.
    fn needs_leader(self) -> bool {
        !matches!(self, LinkPreset::Halves | LinkPreset::Ring | LinkPreset::Bridge)
    }

    /// Returns the links to cut. Servers missing from `places` keep all their links.
    ///
    /// # Errors
    /// If there are too few servers, or the pattern needs a leader and there is none.
    pub fn cuts(self, places: &LinkPresetServers) -> Result<CutLinks, LocalizedText> {
        let (count, least) = (places.servers.len(), self.servers_min());
        if count < least {
            return Err(say!("cannot-preset-so-few", preset = self.name(), least));
        }
        let Some(leader) = places.leader.or((!self.needs_leader()).then_some(places.servers[0])) else {
            return Err(say!("cannot-preset-without-leader", preset = self.name()));
        };

        // Order the servers: first the leader or hub, then the others by id.
        let heads = match self {
            LinkPreset::Halves | LinkPreset::Ring | LinkPreset::Bridge => vec![],
            LinkPreset::MinorityLeader | LinkPreset::OneWay | LinkPreset::Chained => vec![leader],
            LinkPreset::QuorumLoss => places.first.into_iter().collect(),
            LinkPreset::ConstrainedElection => [leader].into_iter().chain(places.last_in_log).collect(),
        };
        let others = places.servers.iter().copied().filter(|id| !heads.contains(id));
        let order: Vec<ServerId> = heads.iter().copied().chain(others).collect();

        let mut cuts = CutLinks::default();
        for (from, sender) in order.iter().enumerate() {
            for (to, receiver) in order.iter().enumerate() {
                if from != to && !self.is_link_up(from, to, count) {
                    cuts[sender.slot()].insert(*receiver);
                }
            }
        }
        Ok(cuts)
    }

    /// Whether the link from position `from` to position `to` works, among `count` servers.
    fn is_link_up(self, from: usize, to: usize, count: usize) -> bool {
        let apart = from.abs_diff(to);
        let is_end = |place| from == place || to == place;
        let together = |first: usize| (from < first) == (to < first);
        let half = count / 2;
        match self {
            LinkPreset::Halves => together(half),
            LinkPreset::MinorityLeader => together(((count - 1) / 2).max(1)),
            // A majority has half + 1 servers: itself, and half of that many on each side.
            LinkPreset::Ring => apart.min(count - apart) <= half.div_ceil(2),
            LinkPreset::Bridge => is_end(half) || together(half),
            LinkPreset::OneWay => to != 0,
            LinkPreset::QuorumLoss => is_end(0),
            LinkPreset::ConstrainedElection => !is_end(0) && is_end(1),
            LinkPreset::Chained => apart == 1,
        }
    }
}

impl fmt::Display for LinkPreset {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_names_are_those_of_files_and_each_has_its_own_words() {
        for preset in LinkPreset::ALL {
            assert_eq!(serde_json::to_string(&preset).unwrap(), format!("\"{preset}\""));
            let same = LinkPreset::ALL.iter().filter(|other| other.title() == preset.title()).count();
            assert_eq!(same, 1, "{preset}");
        }
    }
}

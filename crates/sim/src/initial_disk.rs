//! The initial disk contents of a new cluster. In the paper disks start empty; many systems write their first
//! configuration there (D4.4).

use serde::{Deserialize, Serialize};
use wavetank_raft::{Configuration, DurableState, Entry, Index, Payload, Term};

/// What the logs of a new cluster begin with. These entries have term 1, so the first election is for term 2.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Bootstrap {
    /// Empty logs, with all servers in term 0.
    #[default]
    Empty,
    /// One entry with the configuration, as in hashicorp/raft and Canonical's libraft.
    Configuration,
    /// One committed entry for each member, as in etcd. etcd's entries each add one member; ours each list
    /// all members.
    Members,
}

impl Bootstrap {
    /// The disk of each server in a new cluster of that size, and its commitIndex.
    pub(super) fn initial_disk(self, servers: u8) -> (DurableState, Index) {
        let configuration = Configuration::of_first(servers);
        let (entries, committed) = match self {
            Bootstrap::Empty => (0, 0),
            Bootstrap::Configuration => (1, 0),
            Bootstrap::Members => (servers, servers),
        };
        let mut disk = DurableState::new(configuration);
        for _ in 0..entries {
            disk.log.push(Entry { term: Term(1), payload: Payload::Configuration(configuration) });
        }
        disk.hard.term = disk.log.last_term();
        (disk, Index(committed.into()))
    }
}

//! What can go wrong by itself: the faults that a schedule brings about.

use super::presets::LinkPreset;
use serde::{Deserialize, Serialize};
use std::fmt;

/// What a schedule does each time. Servers, links and groups are drawn by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Fault {
    /// A random server that runs crashes. In time it restarts.
    Crash,
    /// The server that leads crashes. In time it restarts.
    CrashLeader,
    /// A random server that runs stands still. In time it goes on.
    Pause,
    /// A random link is cut in one direction. In time it is mended.
    Cut,
    /// The network falls apart into two random halves. In time all links are mended.
    Partition,
    /// Links fail in a way that has a name. In time all links are mended.
    Links(LinkPreset),
    /// The leader is asked to hand its leadership over to another voter (D3.10).
    Transfer,
    /// A random server's disk stands still for that long.
    StallDisk,
}

impl Fault {
    /// All of them but [`Fault::Links`], of which there is one for each [`LinkPreset`].
    pub const PLAIN: [Fault; 7] = [
        Fault::Crash,
        Fault::CrashLeader,
        Fault::Pause,
        Fault::Cut,
        Fault::Partition,
        Fault::Transfer,
        Fault::StallDisk,
    ];

    /// Its name in files and in the console.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Fault::Crash => "crash",
            Fault::CrashLeader => "crashLeader",
            Fault::Pause => "pause",
            Fault::Cut => "cut",
            Fault::Partition => "partition",
            Fault::Links(_) => "links",
            Fault::Transfer => "transfer",
            Fault::StallDisk => "stallDisk",
        }
    }

    /// The number by which its draws are named; one schedule of each number can run. Part of the semantics
    /// version.
    #[must_use]
    pub fn number(self) -> u64 {
        match self {
            Fault::Crash => 1,
            Fault::CrashLeader => 2,
            Fault::Pause => 3,
            Fault::Cut => 4,
            Fault::Partition => 5,
            Fault::Links(_) => 6,
            Fault::Transfer => 7,
            Fault::StallDisk => 8,
        }
    }

    /// Whether it can be for a time only.
    #[must_use]
    pub fn ends(self) -> bool {
        self != Fault::Transfer
    }
}

impl fmt::Display for Fault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Fault::Links(preset) => write!(f, "links {preset}"),
            fault => f.write_str(fault.name()),
        }
    }
}

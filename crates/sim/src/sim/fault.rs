//! The kinds of fault that a schedule can inject periodically.

use super::presets::LinkPreset;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The fault that a schedule injects in each period. If the schedule has a duration, the fault is undone
/// after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Fault {
    /// A random running server crashes.
    Crash,
    /// The leader crashes.
    CrashLeader,
    /// A random running server is paused.
    Pause,
    /// A random link is cut in one direction.
    Cut,
    /// The network splits into two random halves. Undoing this repairs all links.
    Partition,
    /// Links fail in a named pattern. Undoing this repairs all links.
    Links(LinkPreset),
    /// The leader is asked to hand its leadership over to another voter (D3.10).
    Transfer,
    /// A random server's disk stalls.
    StallDisk,
}

impl Fault {
    /// All faults except [`Fault::Links`], of which there is one for each [`LinkPreset`].
    pub const PLAIN: [Fault; 7] = [
        Fault::Crash,
        Fault::CrashLeader,
        Fault::Pause,
        Fault::Cut,
        Fault::Partition,
        Fault::Transfer,
        Fault::StallDisk,
    ];

    /// The fault's name in files and in the console.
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

    /// Identifies the kind of fault, of which one schedule can run at a time. The number keys the schedule's
    /// random samples, so changing it changes how recordings replay.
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

    /// Whether the fault can be given a duration.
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

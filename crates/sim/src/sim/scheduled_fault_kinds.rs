//! The kinds of fault that a schedule can inject periodically.

use super::link_failure_presets::LinkPreset;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The fault that a schedule injects in each period. If the schedule has a duration, the fault is undone
/// after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ScheduledFault {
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

impl ScheduledFault {
    /// All faults except [`ScheduledFault::Links`], of which there is one for each [`LinkPreset`].
    pub const PLAIN: [ScheduledFault; 7] = [
        ScheduledFault::Crash,
        ScheduledFault::CrashLeader,
        ScheduledFault::Pause,
        ScheduledFault::Cut,
        ScheduledFault::Partition,
        ScheduledFault::Transfer,
        ScheduledFault::StallDisk,
    ];

    /// The fault's name in files and in the console.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ScheduledFault::Crash => "crash",
            ScheduledFault::CrashLeader => "crashLeader",
            ScheduledFault::Pause => "pause",
            ScheduledFault::Cut => "cut",
            ScheduledFault::Partition => "partition",
            ScheduledFault::Links(_) => "links",
            ScheduledFault::Transfer => "transfer",
            ScheduledFault::StallDisk => "stallDisk",
        }
    }

    /// Identifies the kind of fault, of which one schedule can run at a time. The number keys the schedule's
    /// random samples, so changing it changes how recordings replay.
    #[must_use]
    pub fn number(self) -> u64 {
        match self {
            ScheduledFault::Crash => 1,
            ScheduledFault::CrashLeader => 2,
            ScheduledFault::Pause => 3,
            ScheduledFault::Cut => 4,
            ScheduledFault::Partition => 5,
            ScheduledFault::Links(_) => 6,
            ScheduledFault::Transfer => 7,
            ScheduledFault::StallDisk => 8,
        }
    }

    /// Whether the fault can be given a duration.
    #[must_use]
    pub fn ends(self) -> bool {
        self != ScheduledFault::Transfer
    }
}

impl fmt::Display for ScheduledFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ScheduledFault::Links(preset) => write!(f, "links {preset}"),
            fault => f.write_str(fault.name()),
        }
    }
}

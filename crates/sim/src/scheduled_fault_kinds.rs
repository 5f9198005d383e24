//! The kinds of fault that a schedule can inject periodically.

use super::link_failure_presets::LinkPreset;
use serde::{Deserialize, Serialize};
use std::fmt;

/// The fault that a schedule injects in each period. If the schedule has a duration, the fault is undone
/// after it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ScheduledFaultKind {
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

impl ScheduledFaultKind {
    /// All faults except [`ScheduledFaultKind::Links`], of which there is one for each [`LinkPreset`].
    pub const PLAIN: [ScheduledFaultKind; 7] = [
        ScheduledFaultKind::Crash,
        ScheduledFaultKind::CrashLeader,
        ScheduledFaultKind::Pause,
        ScheduledFaultKind::Cut,
        ScheduledFaultKind::Partition,
        ScheduledFaultKind::Transfer,
        ScheduledFaultKind::StallDisk,
    ];

    /// The fault's name in files and in the console.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            ScheduledFaultKind::Crash => "crash",
            ScheduledFaultKind::CrashLeader => "crashLeader",
            ScheduledFaultKind::Pause => "pause",
            ScheduledFaultKind::Cut => "cut",
            ScheduledFaultKind::Partition => "partition",
            ScheduledFaultKind::Links(_) => "links",
            ScheduledFaultKind::Transfer => "transfer",
            ScheduledFaultKind::StallDisk => "stallDisk",
        }
    }

    /// Identifies the kind of fault, of which one schedule can run at a time. The number keys the schedule's
    /// random samples, so changing it changes how recordings replay.
    #[must_use]
    pub fn number(self) -> u64 {
        match self {
            ScheduledFaultKind::Crash => 1,
            ScheduledFaultKind::CrashLeader => 2,
            ScheduledFaultKind::Pause => 3,
            ScheduledFaultKind::Cut => 4,
            ScheduledFaultKind::Partition => 5,
            ScheduledFaultKind::Links(_) => 6,
            ScheduledFaultKind::Transfer => 7,
            ScheduledFaultKind::StallDisk => 8,
        }
    }

    /// Whether the fault can be given a duration.
    #[must_use]
    pub fn ends(self) -> bool {
        self != ScheduledFaultKind::Transfer
    }
}

impl fmt::Display for ScheduledFaultKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ScheduledFaultKind::Links(preset) => write!(f, "links {preset}"),
            fault => f.write_str(fault.name()),
        }
    }
}

//! What a trial reports: its value, and what besides Raft may have decided it.

use serde::{Deserialize, Serialize};

/// Why a trial has no value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum UnfinishedCause {
    TimeLimit,
    /// The time ran out after a leader was elected, but before all running servers agreed on one.
    NoAgreement,
    EventLimit,
    /// The value would rest on a first leader whom the cluster can't elect.
    NoElection,
    ClientGaveUp,
    /// The simulator refused a step, or a program has added only the trial's value.
    Unknown,
}

/// What disturbed a trial.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct TrialDisturbances {
    /// The faults that were due but had no target, such as a leader to crash.
    pub(crate) skipped_faults: u32,
    /// Whether a fault hit the first leader's site after another site had taken the lead.
    pub(crate) has_missed_leader: bool,
    /// Whether the client's timeout expired during the timed write.
    pub(crate) has_client_timed_out: bool,
    /// Whether the first leader was deposed before the timed write was answered.
    pub(crate) has_lost_leader: bool,
    /// Whether a write was late because its client stayed with a leader that is cut off, and never steps down.
    pub(crate) has_stuck_client: bool,
}

impl TrialDisturbances {
    fn is_empty(&self) -> bool {
        *self == TrialDisturbances::default()
    }
}

/// The outcome of one trial. Its serialised form is only for passing it between threads of one build.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TrialOutcome {
    pub(crate) result: Result<u32, UnfinishedCause>,
    #[serde(default, skip_serializing_if = "TrialDisturbances::is_empty")]
    pub(crate) disturbances: TrialDisturbances,
}

impl TrialOutcome {
    pub(crate) fn from_value(value: Option<u32>) -> TrialOutcome {
        TrialOutcome {
            result: value.ok_or(UnfinishedCause::Unknown),
            disturbances: TrialDisturbances::default(),
        }
    }

    /// Returns the measured value, or `None` if the trial did not finish.
    #[must_use]
    pub fn value(&self) -> Option<u32> {
        self.result.ok()
    }
}

//! Names an election timeout to which the tests can't be scaled, as happens when it has the wrong unit.

use crate::judge::GuestTestFinding;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::verdict_text::{say, with_hint};
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::TimerRange;

/// The range of election timeouts to which the tests can be scaled.
pub const SUPPORTED_TIMEOUTS: TimerRange = TimerRange { min_us: 5000, max_us: 10_000_000 };

/// An election timeout outside [`SUPPORTED_TIMEOUTS`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct UnsupportedTimeout {
    us: u64,
    /// Whether the server polls a deadline, so that the unit of its clock matters too.
    polls: bool,
}

impl UnsupportedTimeout {
    /// Returns the first end of the range that is not supported, if any.
    pub fn find(election: TimerRange, polls: bool) -> Option<UnsupportedTimeout> {
        let supported = SUPPORTED_TIMEOUTS.min_us..=SUPPORTED_TIMEOUTS.max_us;
        let us = [election.min_us, election.max_us].into_iter().find(|us| !supported.contains(us))?;
        Some(UnsupportedTimeout { us, polls })
    }

    fn is_short(self) -> bool {
        self.us < SUPPORTED_TIMEOUTS.min_us
    }

    fn describe(self) -> LocalizedText {
        let (is_short, ms) = (self.is_short(), self.us as f64 / 1000.0);
        let ms = if is_short { ms } else { ms.round() }.to_string();
        say!("verdict-unsupported-timeout", ms, is_short, polls = self.polls)
    }

    /// Whether a server with this timeout can fail the check although it keeps the rule.
    fn explains(self, check: JudgeCheck) -> bool {
        match check {
            JudgeCheck::ElectLeader => true,
            JudgeCheck::ResetTimerOnGrant | JudgeCheck::ResetTimerOnAppend | JudgeCheck::SendHeartbeats => {
                self.is_short()
            }
            // Every timeout that is shorter than a tick ends at the same tick.
            JudgeCheck::RandomisedTimeouts => self.is_short() && self.polls,
            JudgeCheck::ElectionTimerRuns
            | JudgeCheck::NewElectionOnTimeout
            | JudgeCheck::VoteTimerOnlyOnGrant
            | JudgeCheck::AppendTimerOnlyCurrent => !self.is_short(),
            _ => false,
        }
    }

    /// Returns the note for a stage that passes all the same.
    pub fn note(self) -> GuestTestFinding {
        GuestTestFinding {
            kind: FindingSeverity::Note,
            ..GuestTestFinding::new(JudgeCheck::TimeoutInRange, None, self.describe().into())
        }
    }

    /// Replaces a finding that was made by waiting, if this timeout explains it. Otherwise adds a hint.
    pub fn revise(self, finding: GuestTestFinding) -> GuestTestFinding {
        if self.explains(finding.check) {
            let sentence = self.describe().into();
            GuestTestFinding { check: JudgeCheck::TimeoutInRange, sentence, ..finding }
        } else {
            GuestTestFinding { sentence: with_hint(finding.sentence, self.describe()).into(), ..finding }
        }
    }
}

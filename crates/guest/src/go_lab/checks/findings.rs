//! Collects the problems found in one run of a Go solution, and decides which of them end the run.

use crate::judge::GuestTestFinding;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck, MistakeConsequence};
use wavetank_base::i18n::LocalizedText;
use wavetank_sim::EventId;

/// A problem in a Go solution, with the event and the time at which it was found.
#[derive(Clone, Debug)]
pub struct TimedFinding {
    pub finding: GuestTestFinding,
    /// Text from the Go process, such as a panic with its stack trace, which is shown verbatim.
    pub quote: String,
    pub event: EventId,
    pub at_us: u64,
}

impl TimedFinding {
    /// Ranks by severity, from 0 to 3: a violated property, a panic or deadlock, a broken rule, and a stall.
    pub fn rank(&self) -> u8 {
        if self.finding.kind == FindingSeverity::Stall { 3 } else { self.finding.cost().rank().min(2) }
    }
}

#[derive(Clone, Debug)]
pub struct RunFindings {
    stops_at: Option<JudgeCheck>,
    /// The current event, and its time in microseconds.
    pub now: (EventId, u64),
    /// The finding that ended the run.
    pub end: Option<TimedFinding>,
    /// The errors that did not end the run.
    pub broken: Vec<TimedFinding>,
    /// The first note of each check.
    pub notes: Vec<TimedFinding>,
    /// The reason why single steps could no longer be checked.
    pub obstacle: Option<LocalizedText>,
}

impl RunFindings {
    pub fn new(stops_at: Option<JudgeCheck>) -> RunFindings {
        let (end, broken, notes, obstacle) = Default::default();
        RunFindings { stops_at, now: (EventId(0), 0), end, broken, notes, obstacle }
    }

    pub fn timestamp(&self, finding: GuestTestFinding) -> TimedFinding {
        TimedFinding { finding, quote: String::new(), event: self.now.0, at_us: self.now.1 }
    }

    pub fn add(&mut self, found: TimedFinding) {
        let GuestTestFinding { check, kind, .. } = found.finding;
        let is_fatal =
            kind == FindingSeverity::Stall || found.finding.cost().rank() <= MistakeConsequence::Crash.rank();
        match kind {
            _ if self.end.is_some() => {}
            FindingSeverity::Note if self.notes.iter().any(|note| note.finding.check == check) => {}
            FindingSeverity::Note => self.notes.push(found),
            _ if is_fatal || self.stops_at == Some(check) => self.end = Some(found),
            _ => self.broken.push(found),
        }
    }

    /// Records a finding that makes the rest of the run meaningless, and so ends it.
    pub fn end_with(&mut self, finding: GuestTestFinding) {
        let found = self.timestamp(finding);
        self.end.get_or_insert(found);
    }

    /// The errors of the run, the worst first, and among equals the earliest.
    pub fn errors(&self) -> Vec<&TimedFinding> {
        let mut errors: Vec<&TimedFinding> = self.broken.iter().chain(&self.end).collect();
        errors.sort_by_key(|error| error.rank());
        errors
    }
}

impl GuestTestFinding {
    /// Creates a note about the solution as a whole.
    pub(crate) fn note(check: JudgeCheck, sentence: LocalizedText) -> GuestTestFinding {
        GuestTestFinding {
            kind: FindingSeverity::Note,
            ..GuestTestFinding::new(check, None, sentence.into())
        }
    }
}

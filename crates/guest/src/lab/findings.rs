//! The findings of one run.

use crate::checks::{Check, Cost, Kind};
use crate::judge::Finding;
use crate::sim::EventId;

/// A finding with its moment.
#[derive(Clone, Debug)]
pub struct LabFinding {
    /// Its sentence names the servers as the page does.
    pub finding: Finding,
    /// Go's words or the student's, which are shown as they are.
    pub quote: String,
    pub event: EventId,
    pub at_us: u64,
}

impl LabFinding {
    /// The lower, the worse: a violated property, a panic or deadlock, a broken rule, and a stall.
    pub fn rank(&self) -> u8 {
        if self.finding.kind == Kind::Stall { 3 } else { self.finding.cost().rank().min(2) }
    }
}

#[derive(Clone, Debug)]
pub struct RunFindings {
    stops_at: Option<Check>,
    /// The event under way, and its time.
    pub now: (EventId, u64),
    /// What ended the run.
    pub end: Option<LabFinding>,
    /// The broken rules that the run went on after.
    pub broken: Vec<LabFinding>,
    /// The first note of each check.
    pub notes: Vec<LabFinding>,
    /// Why the judge of steps had to stop.
    pub obstacle: Option<String>,
}

impl RunFindings {
    pub fn new(stops_at: Option<Check>) -> RunFindings {
        let (end, broken, notes, obstacle) = Default::default();
        RunFindings { stops_at, now: (EventId(0), 0), end, broken, notes, obstacle }
    }

    pub fn date(&self, finding: Finding) -> LabFinding {
        LabFinding { finding, quote: String::new(), event: self.now.0, at_us: self.now.1 }
    }

    pub fn add(&mut self, found: LabFinding) {
        let Finding { check, kind, .. } = found.finding;
        let is_fatal = kind == Kind::Stall || found.finding.cost().rank() <= Cost::Crash.rank();
        match kind {
            _ if self.end.is_some() => {}
            Kind::Note if self.notes.iter().any(|note| note.finding.check == check) => {}
            Kind::Note => self.notes.push(found),
            _ if is_fatal || self.stops_at == Some(check) => self.end = Some(found),
            _ => self.broken.push(found),
        }
    }

    /// For an error after which the run would mean nothing.
    pub fn end_unless_note(&mut self, finding: Finding) {
        let found = self.date(finding);
        if found.finding.kind == Kind::Note {
            self.add(found);
        } else {
            self.end.get_or_insert(found);
        }
    }

    /// The errors of the run, the worst first.
    pub fn errors(&self) -> Vec<&LabFinding> {
        let mut errors: Vec<&LabFinding> = self.end.iter().chain(&self.broken).collect();
        errors.sort_by_key(|error| error.rank());
        errors
    }
}

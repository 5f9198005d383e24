//! Checks whether a stored run replays as it was recorded.
//!
//! Recordings with older [`SEMANTICS`] run with the current behaviour. Files and links carry digests of some
//! positions in the run. If all of them match, the recording is upgraded to the current semantics. If one
//! differs, or there are none, it keeps its version until the user continues the run.

use super::{BranchData, DigestMark, EVENTS_MAX, RecordingError, Run, SEMANTICS, Script};
use crate::sim::Digest;

/// A position in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The number of events so far.
    pub events: u64,
    /// The virtual time, in microseconds.
    pub at_us: u64,
}

impl Place {
    pub(super) fn of(run: &Run) -> Place {
        Place { events: run.world().events(), at_us: run.world().now_us() }
    }
}

/// The range in which a replay first differs from its recording. Only some positions have digests, so the
/// exact event is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Differs {
    /// The last position whose digest matched.
    pub same_until: Place,
    /// The first position known to differ: its recorded event count, and the time in this replay.
    pub by: Place,
}

/// Whether a stored run replays as it was recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// The run has the current semantics: it was recorded with them, or upgraded because every digest
    /// matched.
    Own,
    /// The run has older semantics. Its digests match so far, but the replay is not finished.
    Open,
    /// The run has older semantics, and no digests to compare.
    Unmarked,
    /// The replay differs from the recording.
    Differs(Differs),
    /// The run could not be verified, but the user has continued it with the current semantics.
    GoneOn,
}

/// Compares a replay with the stored digests as it advances.
#[derive(Clone, Debug)]
pub(super) struct Comparison {
    semantics: u32,
    marks: Vec<DigestMark>,
    /// How many digests have matched.
    passed: usize,
    standing: Standing,
    /// The last position whose digest matched.
    same_until: Place,
}

impl Comparison {
    /// Creates a verifier for a new run, which has no stored digests.
    pub(super) fn nothing() -> Comparison {
        Comparison {
            semantics: SEMANTICS,
            marks: Vec::new(),
            passed: 0,
            standing: Standing::Own,
            same_until: Place::default(),
        }
    }

    /// Creates a verifier for a stored branch. `run` must be at its start.
    pub(super) fn begin(data: &BranchData, run: &Run) -> Comparison {
        let semantics = data.recording.semantics;
        let standing = if semantics < SEMANTICS { Standing::Open } else { Standing::Own };
        let marks = data.marks.clone();
        let mut comparison = Comparison { semantics, marks, standing, ..Comparison::nothing() };
        comparison.look(Place::of(run), run.digest());
        comparison
    }

    /// The semantics version with which the run was recorded.
    pub(super) fn semantics(&self) -> u32 {
        self.semantics
    }

    pub(super) fn standing(&self) -> Standing {
        self.standing
    }

    /// The stored digests.
    pub(super) fn marks(&self) -> &[DigestMark] {
        &self.marks
    }

    /// Compares `digest` with the stored one for this position, if there is one.
    pub(super) fn look(&mut self, here: Place, digest: Digest) {
        if !matches!(self.standing, Standing::Own | Standing::Open) {
            return;
        }

        while let Some(mark) = self.marks.get(self.passed).filter(|mark| mark.events <= here.events) {
            // If the replay stepped over a stored position, its steps differ.
            if mark.events < here.events || mark.digest != digest {
                self.differs_by(mark.events, here.at_us);
                return;
            }
            self.passed += 1;
            self.same_until = here;
        }
    }

    /// Settles the status when the replay ends at `here`.
    pub(super) fn end(&mut self, here: Place) {
        if !matches!(self.standing, Standing::Own | Standing::Open) {
            return;
        }

        match self.marks.get(self.passed).copied() {
            // The run never reaches that event.
            Some(mark) => self.differs_by(mark.events, here.at_us),
            None if self.standing == Standing::Own => {}
            // A run without events needs no digest.
            None if self.same_until.events > 0 || here.events == 0 => self.standing = Standing::Own,
            None => self.standing = Standing::Unmarked,
        }
    }

    fn differs_by(&mut self, events: u64, at_us: u64) {
        let by = Place { events, at_us };
        self.standing = Standing::Differs(Differs { same_until: self.same_until, by });
    }

    /// Discards the stored digests, because the user continues the run.
    pub(super) fn go_on(&mut self) {
        if self.semantics < SEMANTICS && self.standing != Standing::Own {
            self.standing = Standing::GoneOn;
        }
        self.marks.clear();
        self.passed = 0;
    }
}

impl BranchData {
    /// Replays the branch until it diverges or ends, and returns its status, which is never
    /// [`Standing::Open`] or [`Standing::GoneOn`].
    ///
    /// # Errors
    /// If the recording is invalid.
    pub fn standing(&self) -> Result<Standing, RecordingError> {
        let (mut run, mut script) = Script::begin(&self.recording)?;
        run.keep_events(0);

        let mut comparison = Comparison::begin(self, &run);
        while !matches!(comparison.standing, Standing::Differs(_)) && script.step(&mut run, &mut |_, _| {}) {
            if run.world().events() > EVENTS_MAX {
                return Err(RecordingError::TooManyEvents(EVENTS_MAX));
            }
            comparison.look(Place::of(&run), run.digest());
        }

        comparison.end(Place::of(&run));
        Ok(comparison.standing)
    }
}

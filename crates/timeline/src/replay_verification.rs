//! Checks whether a stored run replays as it was recorded.
//!
//! Recordings with older [`SEMANTICS`] run with the current behaviour. Files and links carry digests of some
//! positions in the run. If all of them match, the recording is upgraded to the current semantics. If one
//! differs, or there are none, it keeps its version until the user continues the run.

use super::{BranchData, DigestMark, EVENTS_MAX, RecordingError, ReplayCursor, Run, SEMANTICS};
use wavetank_sim::Digest;

/// A position in a run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RunPosition {
    /// The number of events so far.
    pub events: u64,
    /// The virtual time, in microseconds.
    pub at_us: u64,
}

impl RunPosition {
    pub(super) fn of(run: &Run) -> RunPosition {
        RunPosition { events: run.world().events(), at_us: run.world().now_us() }
    }
}

/// The range in which a replay first differs from its recording. Only some positions have digests, so the
/// exact event is unknown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ReplayDivergenceRange {
    /// The last position whose digest matched.
    pub same_until: RunPosition,
    /// The first position known to differ: its recorded event count, and the time in this replay.
    pub by: RunPosition,
}

/// Whether a stored run replays as it was recorded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplayMatchStatus {
    /// The run has the current semantics: it was recorded with them, or upgraded because every digest
    /// matched.
    Own,
    /// The run has older semantics. Its digests match so far, but the replay is not finished.
    Open,
    /// The run has older semantics, and no digests to compare.
    Unmarked,
    /// The replay differs from the recording.
    Differs(ReplayDivergenceRange),
    /// The run could not be verified, but the user has continued it with the current semantics.
    GoneOn,
}

/// Compares a replay with the stored digests as it advances.
#[derive(Clone, Debug)]
pub(super) struct ReplayDigestVerifier {
    semantics: u32,
    digests: Vec<DigestMark>,
    /// How many digests have matched.
    passed: usize,
    status: ReplayMatchStatus,
    /// The last position whose digest matched.
    same_until: RunPosition,
}

impl ReplayDigestVerifier {
    /// Creates a verifier for a new run, which has no stored digests.
    pub(super) fn empty() -> ReplayDigestVerifier {
        ReplayDigestVerifier {
            semantics: SEMANTICS,
            digests: Vec::new(),
            passed: 0,
            status: ReplayMatchStatus::Own,
            same_until: RunPosition::default(),
        }
    }

    /// Creates a verifier for a stored branch. `run` must be at its start.
    pub(super) fn begin(data: &BranchData, run: &Run) -> ReplayDigestVerifier {
        let semantics = data.recording.semantics;
        let status = if semantics < SEMANTICS { ReplayMatchStatus::Open } else { ReplayMatchStatus::Own };
        let marks = data.marks.clone();
        let mut comparison =
            ReplayDigestVerifier { semantics, digests: marks, status, ..ReplayDigestVerifier::empty() };
        comparison.compare_digest(RunPosition::of(run), run.digest());
        comparison
    }

    /// The semantics version with which the run was recorded.
    pub(super) fn semantics(&self) -> u32 {
        self.semantics
    }

    pub(super) fn status(&self) -> ReplayMatchStatus {
        self.status
    }

    /// The stored digests.
    pub(super) fn digests(&self) -> &[DigestMark] {
        &self.digests
    }

    /// Compares `digest` with the stored one for this position, if there is one.
    pub(super) fn compare_digest(&mut self, here: RunPosition, digest: Digest) {
        if !matches!(self.status, ReplayMatchStatus::Own | ReplayMatchStatus::Open) {
            return;
        }

        while let Some(mark) = self.digests.get(self.passed).filter(|mark| mark.events <= here.events) {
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
    pub(super) fn end(&mut self, here: RunPosition) {
        if !matches!(self.status, ReplayMatchStatus::Own | ReplayMatchStatus::Open) {
            return;
        }

        match self.digests.get(self.passed).copied() {
            // The run never reaches that event.
            Some(mark) => self.differs_by(mark.events, here.at_us),
            None if self.status == ReplayMatchStatus::Own => {}
            // A run without events needs no digest.
            None if self.same_until.events > 0 || here.events == 0 => self.status = ReplayMatchStatus::Own,
            None => self.status = ReplayMatchStatus::Unmarked,
        }
    }

    fn differs_by(&mut self, events: u64, at_us: u64) {
        let by = RunPosition { events, at_us };
        self.status = ReplayMatchStatus::Differs(ReplayDivergenceRange { same_until: self.same_until, by });
    }

    /// Discards the stored digests, because the user continues the run.
    pub(super) fn mark_continued(&mut self) {
        if self.semantics < SEMANTICS && self.status != ReplayMatchStatus::Own {
            self.status = ReplayMatchStatus::GoneOn;
        }
        self.digests.clear();
        self.passed = 0;
    }
}

impl BranchData {
    /// Replays the branch until it diverges or ends, and returns its status, which is never
    /// [`ReplayMatchStatus::Open`] or [`ReplayMatchStatus::GoneOn`].
    ///
    /// # Errors
    /// If the recording is invalid.
    pub fn replay_status(&self) -> Result<ReplayMatchStatus, RecordingError> {
        let (mut run, mut script) = ReplayCursor::begin(&self.recording)?;
        run.keep_events(0);

        let mut comparison = ReplayDigestVerifier::begin(self, &run);
        while !matches!(comparison.status, ReplayMatchStatus::Differs(_))
            && script.step(&mut run, &mut |_, _| {})
        {
            if run.world().events() > EVENTS_MAX {
                return Err(RecordingError::TooManyEvents(EVENTS_MAX));
            }
            comparison.compare_digest(RunPosition::of(&run), run.digest());
        }

        comparison.end(RunPosition::of(&run));
        Ok(comparison.status)
    }
}

//! The interface between a test run and the adapter for its servers under test.

use crate::judge::GuestTestFinding;
use crate::timing::time_scale::GuestTimeScale;
use crate::transcript_step::{FailureTranscriptStep, RecordedStepSummary};
use wavetank_base::i18n::NameSpellingStyle;
use wavetank_check::Violation;
use wavetank_raft::ServerId;
use wavetank_sim::Event;
use wavetank_sim::guest_server_interface::{GuestStepInput, GuestStepResult};
use wavetank_timeline::guest_steps::RecordedGuestSteps;

/// Connects the servers under test to a simulated cluster, and collects the problems found in them.
pub trait GuestHost: Send + 'static {
    /// Whether other tests judge the servers' timeouts and heartbeats directly. A split vote or a lost leader is
    /// then only bad luck, and otherwise the only evidence of such a mistake.
    const JUDGES_TIMERS: bool;

    /// Passes an input to a server under test, and returns its reaction. `None` if that ends the run.
    fn answer(&mut self, call: &GuestStepInput) -> Option<GuestStepResult>;
    /// Called after each event of the simulation.
    fn on_event(&mut self, event: &Event);
    /// Called after a step of `server`, with all property violations so far.
    fn on_violations(&mut self, violations: &[Violation], server: Option<ServerId>);
    /// Records a finding. Depending on its severity, this may end the run.
    fn record(&mut self, finding: GuestTestFinding);
    /// The finding that ended the run.
    fn fatal_finding(&self) -> Option<&GuestTestFinding>;
    fn timing(&self) -> GuestTimeScale;
    fn answers(&self) -> &RecordedGuestSteps;
    /// How many steps the servers have taken, idle ones too.
    fn count_steps(&self) -> u64;
    /// Lists the steps that were recorded for a report.
    fn list_steps(&self) -> Vec<RecordedStepSummary>;
    /// Describes the nth recorded step. The first of a transcript shows the server's whole state.
    fn describe_step(
        &self,
        nth: usize,
        is_first: bool,
        is_timed: bool,
        names: &dyn NameSpellingStyle,
    ) -> FailureTranscriptStep;

    fn is_over(&self) -> bool {
        self.fatal_finding().is_some()
    }
}

//! The interface between a test run and the adapter for its servers under test.

use crate::check::Violation;
use crate::judge::Finding;
use crate::raft::ServerId;
use crate::sim::Event;
use crate::sim::guest::{Call, Report};
use crate::timeline::answers::Answers;
use crate::timing::Timing;

/// Connects the servers under test to a simulated cluster, and collects the problems found in them.
pub trait GuestHost: Send + 'static {
    /// Passes an input to a server under test, and returns its reaction. `None` if that ends the run.
    fn answer(&mut self, call: &Call) -> Option<Report>;
    /// Called after each event of the simulation.
    fn note(&mut self, event: &Event);
    /// Called after a step of `server`, with all property violations so far.
    fn note_violations(&mut self, violations: &[Violation], server: Option<ServerId>);
    /// Records a finding. Depending on its severity, this may end the run.
    fn record(&mut self, finding: Finding);
    fn is_over(&self) -> bool;
    fn timing(&self) -> Timing;
    fn answers(&self) -> &Answers;
}

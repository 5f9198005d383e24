//! What a trial needs of whoever stands between its world and its guests.

use crate::check::Violation;
use crate::judge::Finding;
use crate::raft::ServerId;
use crate::sim::Event;
use crate::sim::guest::{Call, Report};
use crate::timeline::answers::Answers;
use crate::timing::Timing;

/// Answers for the guests of a run, and keeps its findings.
pub trait GuestHost: Send + 'static {
    /// What a guest does with an input. Nothing, if that ends the run.
    fn answer(&mut self, call: &Call) -> Option<Report>;
    /// Learns of an event once it is over.
    fn note(&mut self, event: &Event);
    /// Learns of the violations so far, after a step of this server.
    fn note_violations(&mut self, violations: &[Violation], server: Option<ServerId>);
    /// Takes a finding as a note, or as the end of the run.
    fn record(&mut self, finding: Finding);
    fn is_over(&self) -> bool;
    fn timing(&self) -> Timing;
    fn answers(&self) -> &Answers;
}

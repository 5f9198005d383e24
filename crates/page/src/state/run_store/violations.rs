//! Pauses the run when a property is violated, until the user dismisses that.

use super::RunStore;
use crate::browser::user_preferences;
use wavetank_check::Violation;
use wavetank_timeline::Run;

impl RunStore {
    /// Whether the run has an undismissed violation, and is set to pause for one.
    pub(super) fn must_stop_for_violation(&self, run: &Run) -> bool {
        !self.walkthroughs().passes_violations() && self.0.violation_stops.must_stop(run.violations().len())
    }

    pub fn is_stopped_by_violation(&self) -> bool {
        self.with_run(|run| self.must_stop_for_violation(run))
    }

    /// Returns the violations that the user has not dismissed.
    #[must_use]
    pub fn new_violations(&self) -> Vec<Violation> {
        self.with_run(|run| self.0.violation_stops.undismissed(run.violations()).to_vec())
    }

    /// Returns the undismissed violation that the caption describes and the picture marks.
    #[must_use]
    pub fn shown_violation(&self) -> Option<Violation> {
        self.with_shown(|run| self.0.violation_stops.shown(run.violations()).cloned())
    }

    /// Dismisses the current violations, so that only a new one pauses the run.
    pub fn dismiss_violations(&self) {
        self.0.violation_stops.dismiss(self.with_run(|run| run.violations().len()));
        self.0.updates.request_urgent();
    }

    /// Sets whether a violation pauses the run, and stores that preference.
    pub fn set_stops_at_violations(&self, stops: bool) {
        user_preferences::write("stop", if stops { "on" } else { "off" });
        self.0.violation_stops.set_on(stops);
        self.0.updates.request_urgent();
    }

    pub(super) fn pause_on_violation(&self) {
        if self.is_stopped_by_violation() {
            self.pause();
        }
    }
}

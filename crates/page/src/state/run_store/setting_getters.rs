//! Getters for the run's options, rules and workload at the current moment.

use super::RunStore;
use wavetank_raft::Rules;
use wavetank_sim::sites::SiteLayout;
use wavetank_sim::{PeriodicFaultSchedule, Setup, SimOptions, Workload};

impl RunStore {
    /// The setup with which the run began.
    #[must_use]
    pub fn setup(&self) -> Setup {
        self.with_run(|run| run.world().setup().clone())
    }

    #[must_use]
    pub fn branch_count(&self) -> usize {
        self.with_timeline(|timeline| timeline.branches().count())
    }

    /// The options in force.
    #[must_use]
    pub fn options(&self) -> SimOptions {
        self.with_run(|run| run.world().options().clone())
    }

    /// Whether some servers run code that is not ours.
    #[must_use]
    pub(crate) fn has_guests(&self) -> bool {
        self.with_run(|run| run.start().has_guests())
    }

    /// Whether the servers are black boxes, whose internal state is mostly unknown.
    pub(crate) fn is_black_box(&self) -> bool {
        self.with_run(|run| run.world().is_black_box())
    }

    /// Whether the run is in manual mode, where time stands still.
    pub fn is_manual(&self) -> bool {
        self.with_run(|run| run.world().is_manual())
    }

    /// The sites that the links form now, if they form any.
    #[must_use]
    pub fn sites(&self) -> Option<SiteLayout> {
        self.with_run(|run| run.world().sites().cloned())
    }

    /// The present sites of the servers with which the run began.
    #[must_use]
    pub fn sites_for_restart(&self) -> Option<SiteLayout> {
        Some(self.sites()?.truncated(self.setup().servers))
    }

    /// The rules in force.
    #[must_use]
    pub fn rules(&self) -> Rules {
        self.with_run(|run| run.world().rules())
    }

    /// The faults that recur on a schedule.
    #[must_use]
    pub fn schedules(&self) -> Vec<PeriodicFaultSchedule> {
        self.with_run(|run| run.world().schedules().running().to_vec())
    }

    /// The workload that an action has set, if any.
    #[must_use]
    pub fn workload(&self) -> Option<Workload> {
        self.with_run(|run| run.world().workload().copied())
    }

    /// How many servers there are, members or not.
    #[must_use]
    pub fn server_count(&self) -> u8 {
        self.with_run(|run| run.world().servers().len() as u8)
    }
}

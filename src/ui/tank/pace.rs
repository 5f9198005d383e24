//! The pace of the first seconds.

use super::{SPEED_MAX, SPEED_USUAL, Tank};
use crate::raft::RoleName;
use crate::sim::Server;
use crate::timeline::{Run, Timeline};
use crate::ui::browser::math;

/// The first election plays fast; then the speed settles, unless the person has set one.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) enum Pace {
    /// Until there is a leader. Holds the real milliseconds so far.
    Opening(f64),
    /// On the way to the usual speed.
    Settling,
    /// The usual speed. The next run opens again.
    Settled,
    /// As the person has set it.
    Set,
}

/// The speed at which a run opens. It grows until a server starts an election.
pub(super) const SPEED_OPENING: f64 = 0.6;

/// Whether a server has started an election that is not over.
fn stands(run: &Run) -> bool {
    let stands = |s: &Server| s.up && s.node.leader().is_none() && s.brief().role != RoleName::Follower;
    run.world().servers().iter().any(stands)
}

impl Tank {
    /// Lets everything happen that happens until then. The first election is over soon: a slow frame ends where it begins, and does not jump
    /// over it.
    pub(super) fn run_frame(&self, timeline: &mut Timeline, until_us: u64, events: u64) {
        if !matches!(self.0.pace.get(), Pace::Opening(_)) || stands(timeline.run()) {
            return self.run_to(timeline, until_us, events);
        }
        for _ in 0..events {
            let before = timeline.run().world().events();
            self.run_to(timeline, until_us, 1);
            let run = timeline.run();
            if run.world().events() == before || stands(run) || self.is_struck(run) {
                return;
            }
        }
    }

    /// A run begins.
    pub(super) fn open_pace(&self) {
        if self.0.pace.get() != Pace::Set {
            self.0.pace.set(Pace::Opening(0.0));
            self.0.speed.set(SPEED_OPENING);
        }
    }

    pub(super) fn choose_pace(&self, passed_ms: f64) {
        match self.0.pace.get() {
            Pace::Settled | Pace::Set => {}
            Pace::Opening(since_ms) => {
                let (leads, stands) = self.with(|run| {
                    let servers = run.world().servers();
                    (servers.iter().any(|s| s.up && s.node.is_leader()), stands(run))
                });
                // Votes can be followed by eye.
                let speed =
                    if stands && since_ms < 5000.0 { SPEED_USUAL } else { SPEED_OPENING + since_ms / 1000.0 };
                if leads {
                    self.0.pace.set(Pace::Settling);
                } else {
                    self.0.speed.set(speed.min(SPEED_MAX));
                    self.0.pace.set(Pace::Opening(since_ms + passed_ms));
                }
            }
            Pace::Settling => {
                let speed = self.speed() * math::exp(-passed_ms / 250.0);
                if speed <= SPEED_USUAL {
                    self.settle_pace();
                } else {
                    self.0.speed.set(speed);
                }
                self.0.revision.set(self.revision() + 1);
            }
        }
    }

    /// Ends the opening.
    pub(super) fn settle_pace(&self) {
        if matches!(self.0.pace.get(), Pace::Opening(_) | Pace::Settling) {
            self.0.pace.set(Pace::Settled);
            self.0.speed.set(SPEED_USUAL);
        }
    }
}

//! Decides when the simulator next wakes a Go server.
//!
//! Most solutions poll every few milliseconds, and nearly all of that does nothing. So a server is woken less
//! often than its timers ask. They still fire at their own times, but what they send leaves a little later.

use crate::protocol::server_step_record::{GuestInput, GuestStep};
use crate::timing::time_scale::GuestTimeScale;
use wavetank_raft::{Effect, MessageBody, Timer, TimerRange};
use wavetank_sim::guest_server_interface::GuestStepInput;
use wavetank_sim::{RandomSamplePurpose, sample, within};

// These times suit the paper's election timeouts of 150 ms and more, and are scaled to the solution's.
/// The least time between two wake-ups of a server that has just done something.
const BUSY_US: u64 = 8000;
/// Likewise, of an idle leader. This may delay its heartbeats.
const IDLE_LEADER_US: u64 = 15_000;
/// Likewise, of another idle server. The time varies, or else their elections would begin together.
const IDLE_US: TimerRange = TimerRange { min_us: 20_000, max_us: 55_000 };
/// How long a follower rests after it has answered its leader.
const FOLLOWER_US: u64 = 75_000;
/// A server without timers is woken too, to learn of calls that have failed.
const LONGEST_US: u64 = 200_000;

#[derive(Clone, Copy, Default)]
enum LastStepActivity {
    #[default]
    Busy,
    IdleLeader,
    Idle,
    AnsweredLeader,
}

#[derive(Default)]
pub struct GoServerWakeSchedule {
    activity: LastStepActivity,
    /// When the solution's next timer is due.
    due_us: Option<u64>,
    /// When the server was last woken.
    woken_us: u64,
    /// When the simulator will wake the server next.
    timer_us: Option<u64>,
}

impl GoServerWakeSchedule {
    pub fn is_overdue(&self, now_us: u64) -> bool {
        self.due_us.is_some_and(|due_us| due_us <= now_us)
    }

    pub fn note_step(&mut self, step: &GuestStep, due_us: Option<u64>) {
        let is_idle =
            matches!(step.input, GuestInput::Timer(_)) && step.effects.is_empty() && step.keeps_state();
        let follows = !step.after.leads()
            && step.sent().any(|reply| {
                matches!(reply.message.body, MessageBody::AppendEntriesReply { asked, .. } if asked == step.after.term)
            });
        self.due_us = due_us;
        self.activity = match (is_idle, step.after.leads()) {
            (true, true) => LastStepActivity::IdleLeader,
            (true, false) => LastStepActivity::Idle,
            _ if follows => LastStepActivity::AnsweredLeader,
            _ => LastStepActivity::Busy,
        };
    }

    /// Returns the effect that sets the world's timer, which stands for all of the server's. `None` if it is
    /// already set for that time. `has_fired` says that it is not running.
    pub fn schedule(
        &mut self,
        call: &GuestStepInput,
        has_fired: bool,
        timing: GuestTimeScale,
    ) -> Option<Effect> {
        let now_us = call.world.now_us();
        if has_fired {
            self.woken_us = now_us;
            self.timer_us = None;
        }

        let earliest_us = match self.activity {
            LastStepActivity::Busy => self.woken_us + timing.scale_short(BUSY_US),
            LastStepActivity::IdleLeader => now_us + timing.scale_short(IDLE_LEADER_US),
            LastStepActivity::Idle => {
                let server = call.server.number().into();
                let random =
                    sample(call.world.setup().seed, RandomSamplePurpose::ElectionTimeout, 0, server, now_us);
                now_us + timing.scale_short(within(random, IDLE_US.min_us, IDLE_US.max_us))
            }
            LastStepActivity::AnsweredLeader => now_us + timing.scale_short(FOLLOWER_US),
        };
        let latest_us = self.woken_us + timing.scale_long(LONGEST_US);
        let due_us = self.due_us.unwrap_or(latest_us).min(latest_us).max(earliest_us).max(now_us + 1);

        let length = TimerRange { min_us: due_us - now_us, max_us: due_us - now_us };
        (self.timer_us.replace(due_us) != Some(due_us)).then_some(Effect::SetTimer(Timer::Custom, length))
    }
}

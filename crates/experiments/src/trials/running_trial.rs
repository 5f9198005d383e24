//! The world of a trial, with the means to act on it and to let time pass.

use super::trial_outcome::{TrialDisturbances, UnfinishedCause};
use crate::settings::trial_parameters::TrialSetting;
use wavetank_raft::{ServerId, Timer, Unobserved};
use wavetank_sim::{Action, PacketName, World};
use wavetank_timeline::{TimedAction, moment};

/// A trial is stopped after this many events, and counts as unfinished.
pub const TRIAL_EVENTS_MAX: u64 = 200_000;

pub(crate) struct RunningTrial<'a> {
    pub(crate) setting: &'a TrialSetting,
    pub(crate) first_leader: ServerId,
    pub(crate) world: World,
    pub(crate) actions: Vec<TimedAction>,
    pub(crate) disturbances: TrialDisturbances,
    /// The start of the interesting part of the run, as a number of events and as a time.
    pub(crate) from: u64,
    pub(crate) from_us: u64,
    /// The duration of the interesting part, or `None` if it lasts until the end.
    pub(crate) lasts_us: Option<u64>,
}

impl RunningTrial<'_> {
    pub(crate) fn begin(setting: &TrialSetting, seed: u64) -> Option<RunningTrial<'_>> {
        let mut trial = RunningTrial {
            setting,
            first_leader: setting.first_leader()?,
            world: World::in_state_with(&setting.setup(seed), &setting.list_states(), &mut Unobserved)
                .ok()?,
            actions: Vec::new(),
            disturbances: TrialDisturbances::default(),
            from: 0,
            from_us: 0,
            lasts_us: None,
        };
        if !setting.preparation.is_empty() {
            trial.prepare().ok()?;
        }
        Some(trial)
    }

    fn prepare(&mut self) -> Result<(), UnfinishedCause> {
        self.setting.preparation.iter().try_for_each(|action| self.act(action.clone()))?;

        // The first heartbeats left before the links were set, so they are sent again.
        let early: Vec<PacketName> = self.world.network().packets().map(|packet| packet.name).collect();
        early.iter().try_for_each(|&message| self.act(Action::Drop { message }))?;
        if !early.is_empty() {
            self.act(Action::Fire { server: self.first_leader, timer: Timer::Heartbeat })?;
        }

        self.from = self.world.events();
        Ok(())
    }

    pub(crate) fn act(&mut self, action: Action) -> Result<(), UnfinishedCause> {
        let when = moment(&self.world);
        self.world.act(&action, &mut Unobserved).map_err(|_| UnfinishedCause::Unknown)?;
        self.actions.push(TimedAction { when, action });
        Ok(())
    }

    pub(crate) fn check_event_limit(&self) -> Result<(), UnfinishedCause> {
        if self.world.events() < TRIAL_EVENTS_MAX { Ok(()) } else { Err(UnfinishedCause::EventLimit) }
    }

    /// Runs until `holds` is true or until `until_us`, and returns whether it holds.
    pub(crate) fn run_until(
        &mut self,
        until_us: u64,
        mut holds: impl FnMut(&World) -> bool,
    ) -> Result<bool, UnfinishedCause> {
        while !holds(&self.world) {
            self.check_event_limit()?;
            if self.world.step_before(until_us, 0, &mut Unobserved).is_none() {
                self.world.pass_to(until_us);
                return Ok(false);
            }
        }
        Ok(true)
    }

    pub(crate) fn advance_to(&mut self, until_us: u64) -> Result<(), UnfinishedCause> {
        self.run_until(until_us, |_| false).map(drop)
    }
}

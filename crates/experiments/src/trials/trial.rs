//! Simulates one trial of an experiment, and measures its value.

use super::running_trial::RunningTrial;
use super::trial_outcome::{TrialOutcome, UnfinishedCause};
use crate::metric::TrialMetric;
use crate::settings::trial_parameters::TrialSetting;
use wavetank_sim::kv::Op;
use wavetank_sim::notation::ServerShorthand;
use wavetank_sim::{Action, RandomSamplePurpose, RequestOutcome, SPAN_US_MAX, World, sample, within};
use wavetank_timeline::{NAME_MAX, Recording, RunDocument, StartState, moment};

/// How many trials show whether a cluster can elect a leader, and how many of the longest timeouts each lasts.
pub(crate) const ELECTION_TRIALS: u64 = 5;
const ELECTION_TIMEOUTS: u64 = 20;

/// A trial as an ordinary recording.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TrialRun {
    /// The run. It ends when the value is known, or at the trial's limit.
    pub recording: Recording,
    /// The number of events before the crash, the write, or the longest series of late writes.
    pub from: u64,
    /// The duration of the interesting part that starts at `from`, in microseconds.
    pub lasts_us: u64,
    /// `None` if the trial did not finish.
    pub value: Option<u32>,
}

impl TrialRun {
    /// Returns a named document that opens just before the crash, the write or the outage.
    #[must_use]
    pub fn to_document(&self, name: &str) -> RunDocument {
        let mut document = RunDocument::of(self.recording.clone());
        document.name = name.chars().take(NAME_MAX).collect();
        document.open.events = Some(self.from);
        document
    }
}

impl TrialSetting {
    /// The value of the trial with this seed, or `None` if it does not finish.
    #[must_use]
    pub fn measure(&self, seed: u64) -> Option<u32> {
        self.run_trial(seed).value()
    }

    /// Runs the trial with this seed.
    #[must_use]
    pub fn run_trial(&self, seed: u64) -> TrialOutcome {
        let Some(mut trial) = RunningTrial::begin(self, seed) else { return TrialOutcome::from_value(None) };
        TrialOutcome { result: trial.run(), disturbances: trial.disturbances }
    }

    /// Runs the trial with this seed, and returns its number of events as a measure of its cost.
    #[must_use]
    pub fn count_events(&self, seed: u64) -> u64 {
        let Some(mut trial) = RunningTrial::begin(self, seed) else { return 0 };
        // An unfinished trial costs time too.
        let _ = trial.run();
        trial.world.events()
    }

    pub(crate) fn election_limit_us(&self) -> u64 {
        ELECTION_TIMEOUTS * self.options.raft.election.max_us
    }

    /// Whether the cluster stays without a leader in every try, if it is given none.
    pub(crate) fn elects_nobody(&self) -> bool {
        let leaderless = TrialSetting { has_fresh_timers: true, ..self.clone() };
        (1..=ELECTION_TRIALS).all(|seed| {
            RunningTrial::begin(&leaderless, seed).is_some_and(|mut trial| {
                trial.run_until(self.election_limit_us(), |world| world.leader().is_some()) == Ok(false)
            })
        })
    }

    pub(crate) fn record(&self, seed: u64) -> Option<TrialRun> {
        let mut trial = RunningTrial::begin(self, seed)?;
        let value = trial.run().ok();

        let states: Vec<String> = self.list_states().iter().map(ServerShorthand::to_string).collect();
        let begun = Recording::new(self.setup(seed), StartState::State(states.join(" / ")));
        let recording = Recording { actions: trial.actions, end: moment(&trial.world), ..begun };
        let lasts_us = trial.lasts_us.unwrap_or(trial.world.now_us() - trial.from_us);
        Some(TrialRun { recording, from: trial.from, lasts_us, value })
    }
}

impl RunningTrial<'_> {
    fn run(&mut self) -> Result<u32, UnfinishedCause> {
        let value = match self.setting.metric {
            TrialMetric::Failover => return self.time_failover(),
            TrialMetric::Commit => self.time_commit()?,
            TrialMetric::Availability => self.count_punctual_writes()?,
        };
        // An availability of 0 holds with or without the appointed leader.
        if self.setting.can_elect || value == 0 { Ok(value) } else { Err(UnfinishedCause::NoElection) }
    }

    /// Measures a failover. The leader sends all heartbeats at time 0, and crashes before the next ones
    /// (§9.3).
    fn time_failover(&mut self) -> Result<u32, UnfinishedCause> {
        if !self.setting.has_fresh_timers {
            self.advance_to(self.sample_phase_us())?;
            self.mark_start();
            self.act(Action::crash(self.first_leader))?;
        }
        let mut has_elected = false;
        let result = self.time_until(|world| {
            has_elected = has_elected || world.leader().is_some();
            has_elected && is_leader_known(world)
        });
        match result {
            Err(UnfinishedCause::TimeLimit) if has_elected => Err(UnfinishedCause::NoAgreement),
            other => other,
        }
    }

    fn time_commit(&mut self) -> Result<u32, UnfinishedCause> {
        if self.setting.options.sessions && !self.setting.times_session {
            self.open_session()?;
        }
        self.advance_to(self.world.now_us() + self.setting.warm_up_us + self.sample_phase_us())?;

        self.mark_start();
        self.submit_write("1")?;
        let mut has_timed_out = false;
        let result = self.time_until(|world| {
            has_timed_out |= world.clients()[0].call.as_ref().is_some_and(|call| call.unanswered > 0);
            is_client_idle(world)
        });
        self.disturbances.has_client_timed_out = has_timed_out;
        self.disturbances.has_lost_leader =
            self.world.leader().map(|it| it.node.id()) != Some(self.first_leader);

        let time_us = result?;
        match self.world.clients()[0].finished.back().map(|request| &request.outcome) {
            Some(RequestOutcome::Done(_)) => Ok(time_us),
            _ => Err(UnfinishedCause::ClientGaveUp),
        }
    }

    /// Opens the client's session with a first write, which is neither timed nor subject to the trial's time limit.
    fn open_session(&mut self) -> Result<(), UnfinishedCause> {
        self.submit_write("0")?;
        let is_idle = self.run_until(SPAN_US_MAX, is_client_idle)?;
        if is_idle && self.world.clients()[0].has_session {
            Ok(())
        } else {
            Err(UnfinishedCause::ClientGaveUp)
        }
    }

    fn submit_write(&mut self, value: &str) -> Result<(), UnfinishedCause> {
        self.act(Action::Submit {
            op: Op::put("x", value),
            to: Some(self.first_leader),
            mode: None,
            client: None,
        })
    }

    /// Notes that the interesting part of the run begins now.
    fn mark_start(&mut self) {
        self.from = self.world.events();
        self.from_us = self.world.now_us();
    }

    /// Samples a time within one heartbeat interval. No fault schedule uses subject 0, so the sample is
    /// independent of theirs.
    fn sample_phase_us(&self) -> u64 {
        within(
            sample(self.world.setup().seed, RandomSamplePurpose::Schedule, 0, 0, 0),
            0,
            self.setting.options.raft.heartbeat_us - 1,
        )
    }

    fn time_until(&mut self, holds: impl FnMut(&World) -> bool) -> Result<u32, UnfinishedCause> {
        let began_us = self.world.now_us();
        if !self.run_until(began_us + self.setting.limit_us, holds)? {
            return Err(UnfinishedCause::TimeLimit);
        }
        u32::try_from(self.world.now_us() - began_us).map_err(|_| UnfinishedCause::TimeLimit)
    }
}

fn is_client_idle(world: &World) -> bool {
    world.clients()[0].call.is_none()
}

/// Whether all running servers know the same running leader.
fn is_leader_known(world: &World) -> bool {
    let Some(leader) = world.leader().map(|server| &server.node) else { return false };
    let mut running = world.servers().iter().filter(|server| server.up);
    running.all(|server| (server.node.leader(), server.node.term()) == (Some(leader.id()), leader.term()))
}

//! Simulates one trial of an experiment, and measures its value.

use super::metric::{MILLION, TrialMetric};
use super::trial_parameters::TrialSetting;
use crate::kv::Op;
use crate::raft::{Index, RoleName, ServerId, Term, Unobserved};
use crate::sim::notation::ServerShorthand;
use crate::sim::{
    Action, BACKGROUND_MAX, RandomSamplePurpose, RequestOutcome, SPAN_US_MAX, Workload, World, sample, within,
};
use crate::timeline::{NAME_MAX, Recording, RunDocument, StartState, TimedAction, moment};

/// A trial is stopped after this many events, and counts as unfinished.
pub const TRIAL_EVENTS_MAX: u64 = 200_000;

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
        RunningTrial::begin(self, seed)?.run()
    }

    /// Runs a trial again, and returns whether [`TRIAL_EVENTS_MAX`] stopped it.
    pub(super) fn reaches_event_limit(&self, seed: u64) -> bool {
        let Some(mut trial) = RunningTrial::begin(self, seed) else { return false };
        trial.run().is_none() && trial.world.events() >= TRIAL_EVENTS_MAX
    }

    pub(super) fn record(&self, seed: u64) -> Option<TrialRun> {
        let mut trial = RunningTrial::begin(self, seed)?;
        let value = trial.run();

        let states: Vec<String> = self.list_states().iter().map(ServerShorthand::to_string).collect();
        let begun = Recording::new(self.setup(seed), StartState::State(states.join(" / ")));
        let recording = Recording { actions: trial.actions, end: moment(&trial.world), ..begun };
        let lasts_us = trial.lasts_us.unwrap_or(trial.world.now_us() - trial.from_us);
        Some(TrialRun { recording, from: trial.from, lasts_us, value })
    }

    /// Returns the servers' start states. S1 leads, unless the timers are fresh. The servers that are down
    /// have the next ids.
    fn list_states(&self) -> Vec<ServerShorthand> {
        let has_leader = !self.has_fresh_timers;
        let last_down = if self.metric == TrialMetric::Failover { self.down } else { self.down + 1 };
        let state = |server: ServerId| {
            let number = server.number();
            // A leader would repair logs that are shorter than its own. So the majority that elected it has
            // the same log, and the other servers have longer ones.
            let entries = match (self.has_uneven_logs, has_leader) {
                (false, _) => 0,
                (true, false) => number,
                (true, true) => number.saturating_sub(self.servers / 2).max(1),
            };
            let role = match number {
                1 if has_leader => Some(RoleName::Leader),
                _ => (number > last_down).then_some(RoleName::Follower),
            };
            let term = Term(1 + u64::from(self.has_uneven_logs));
            ServerShorthand {
                server,
                role,
                term,
                covered: 0,
                entries: vec![Term(1); entries.into()],
                commit: Index(0),
            }
        };

        ServerId::first(self.servers).map(state).collect()
    }
}

struct RunningTrial<'a> {
    setting: &'a TrialSetting,
    world: World,
    actions: Vec<TimedAction>,
    /// The start of the interesting part of the run, as a number of events and as a time.
    from: u64,
    from_us: u64,
    /// The duration of the interesting part, or `None` if it lasts until the end.
    lasts_us: Option<u64>,
}

impl RunningTrial<'_> {
    fn begin(setting: &TrialSetting, seed: u64) -> Option<RunningTrial<'_>> {
        let world = World::in_state(&setting.setup(seed), &setting.list_states()).ok()?;
        Some(RunningTrial { setting, world, actions: Vec::new(), from: 0, from_us: 0, lasts_us: None })
    }

    fn run(&mut self) -> Option<u32> {
        match self.setting.metric {
            TrialMetric::Failover => self.time_failover(),
            TrialMetric::Commit => self.time_commit(),
            TrialMetric::Availability => self.count_punctual_writes(),
        }
    }

    /// Measures a failover. The leader sends all heartbeats at time 0, and crashes before the next ones
    /// (§9.3).
    fn time_failover(&mut self) -> Option<u32> {
        if !self.setting.has_fresh_timers {
            self.advance_to(self.sample_phase_us())?;
            (self.from, self.from_us) = (self.world.events(), self.world.now_us());
            self.act(Action::crash(ServerId::new(1)?))?;
        }
        self.time_until(is_leader_known)
    }

    fn time_commit(&mut self) -> Option<u32> {
        if self.setting.options.sessions {
            self.open_session()?;
        }

        // After two heartbeats, a leader that pipelines knows where the logs agree.
        self.advance_to(
            self.world.now_us() + 2 * self.setting.options.heartbeat_us + self.sample_phase_us(),
        )?;

        (self.from, self.from_us) = (self.world.events(), self.world.now_us());
        self.act(Action::submit(Op::put("x", "1")))?;
        let time_us = self.time_until(is_client_idle)?;
        matches!(self.world.clients()[0].finished.back()?.outcome, RequestOutcome::Done(_)).then_some(time_us)
    }

    /// Opens the client's session with a first write, which is neither timed nor subject to the trial's time limit.
    fn open_session(&mut self) -> Option<()> {
        self.act(Action::submit(Op::put("x", "0")))?;
        let is_idle = self.run_until(SPAN_US_MAX, is_client_idle)?;
        (is_idle && self.world.clients()[0].has_session).then_some(())
    }

    /// Measures availability. Five clients take turns, and each writes once per deadline. A turn that a
    /// client misses because it is still waiting counts as late.
    fn count_punctual_writes(&mut self) -> Option<u32> {
        let TrialSetting { fault, every_us, for_us, within_us, duration_us, .. } = *self.setting;
        self.act(Action::Workload(Workload {
            clients: BACKGROUND_MAX,
            every_us: within_us,
            ..Workload::default()
        }))?;
        if let Some(fault) = fault {
            self.act(Action::Schedule { fault, every_us, for_us: fault.ends().then_some(for_us) })?;
        }

        let clients = u64::from(BACKGROUND_MAX);
        let turns = clients * (duration_us / within_us);
        let mut tally = WriteAvailabilityTracker::default();
        // For each client, the number of events before its latest turn.
        let mut events_before = [0; BACKGROUND_MAX as usize];
        for turn in 1..=turns + clients {
            let due_us = within_us * turn / clients;
            let slot = ((turn - 1) % clients) as usize;
            self.advance_to(due_us)?;
            if turn > clients {
                let last = self.world.clients()[slot + 1].finished.back();
                let is_done = |outcome: &RequestOutcome| matches!(outcome, RequestOutcome::Done(_));
                let is_punctual =
                    last.is_some_and(|it| it.called_us + within_us == due_us && is_done(&it.outcome));
                tally.count(is_punctual, events_before[slot]);
                let (from, late_turns) = tally.longest_outage;
                (self.from, self.lasts_us) = (from, Some(within_us + late_turns * within_us / clients));
            }
            events_before[slot] = self.world.events();
        }

        u32::try_from(tally.punctual * u64::from(MILLION) / turns).ok()
    }

    /// Samples a time within one heartbeat interval. No fault schedule uses subject 0, so the sample is
    /// independent of theirs.
    fn sample_phase_us(&self) -> u64 {
        within(
            sample(self.world.setup().seed, RandomSamplePurpose::Schedule, 0, 0, 0),
            0,
            self.setting.options.heartbeat_us - 1,
        )
    }

    fn act(&mut self, action: Action) -> Option<()> {
        let when = moment(&self.world);
        self.world.act(&action, &mut Unobserved).ok()?;
        self.actions.push(TimedAction { when, action });
        Some(())
    }

    /// Runs until `holds` is true or until `until_us`, and returns whether it holds. Returns `None` at the
    /// limit of events.
    fn run_until(&mut self, until_us: u64, holds: impl Fn(&World) -> bool) -> Option<bool> {
        while !holds(&self.world) {
            if self.world.events() >= TRIAL_EVENTS_MAX {
                return None;
            }
            if self.world.step_before(until_us, 0, &mut Unobserved).is_none() {
                self.world.pass_to(until_us);
                return Some(false);
            }
        }
        Some(true)
    }

    fn advance_to(&mut self, until_us: u64) -> Option<()> {
        self.run_until(until_us, |_| false).map(drop)
    }

    fn time_until(&mut self, holds: impl Fn(&World) -> bool) -> Option<u32> {
        let began_us = self.world.now_us();
        let is_met = self.run_until(began_us + self.setting.limit_us, holds)?;
        u32::try_from(self.world.now_us() - began_us).ok().filter(|_| is_met)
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

/// Counts punctual writes and finds the longest outage. An outage is a pair: the number of events before the
/// last punctual write, and the number of late writes after it.
#[derive(Default)]
struct WriteAvailabilityTracker {
    punctual: u64,
    outage: (u64, u64),
    longest_outage: (u64, u64),
}

impl WriteAvailabilityTracker {
    fn count(&mut self, is_punctual: bool, events_before: u64) {
        self.punctual += u64::from(is_punctual);
        self.outage = if is_punctual { (events_before, 0) } else { (self.outage.0, self.outage.1 + 1) };
        if self.outage.1 > self.longest_outage.1 {
            self.longest_outage = self.outage;
        }
    }
}

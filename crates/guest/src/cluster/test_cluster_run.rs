//! One test run: a simulated cluster with servers under test, and the checker of Raft's properties. It ends
//! at the first fatal finding.

use super::guest_host::GuestHost;
use super::protocol_host::{GuestUnderTest, JsonProtocolGuestHost};
use crate::judge::GuestTestFinding;
use crate::program::process::lock;
use crate::protocol::protocol_steps::GuestInputAndAnswer;
use crate::protocol::server_step_record::GuestStep;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::timing::time_scale::GuestTimeScale;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard};
use wavetank_base::i18n::LocalizedTextArgument;
use wavetank_check::PropertyChecker;
use wavetank_raft::{Guard, ServerId, ServerSet};
use wavetank_sim::guest_server_interface::{GuestDriver, GuestStepInput, GuestStepResult};
use wavetank_sim::notation::ServerShorthand;
use wavetank_sim::{Action, DynEventSink, Event, EventSink, Server, Setup, StepFactsForChecker, World};
use wavetank_timeline::guest_steps::GuestStart;
use wavetank_timeline::{Recording, RunTimestamp, StartState, TimedAction, moment};

/// A simulated cluster with servers under test, and the actions applied to it so far.
pub struct GuestTestRun<H = JsonProtocolGuestHost> {
    pub world: World,
    watcher: TestRunObserver<H>,
    start: Vec<ServerShorthand>,
    pub actions: Vec<TimedAction>,
}

struct SharedGuestHost<H>(Mutex<H>);

impl<H> fmt::Debug for SharedGuestHost<H> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Host")
    }
}

impl<H: GuestHost> GuestDriver for SharedGuestHost<H> {
    fn step(&self, call: &GuestStepInput) -> Option<GuestStepResult> {
        let host = &mut *lock(&self.0);
        if host.is_over() { None } else { host.answer(call) }
    }
}

struct TestRunObserver<H> {
    checker: PropertyChecker,
    host: Arc<SharedGuestHost<H>>,
}

impl<H: GuestHost> EventSink for TestRunObserver<H> {
    fn watches(&self) -> bool {
        true
    }

    fn hear(&mut self, world: &World, step: &StepFactsForChecker, event: Option<Event>, _: &mut Vec<Guard>) {
        let host = &mut *lock(&self.host.0);
        event.inspect(|event| host.on_event(event));
        self.checker.check_step(world, step);
        host.on_violations(self.checker.violations(), step.server);
    }
}

/// Returns the state of a new cluster: followers in term 0 with empty logs.
pub fn empty_followers(servers: u8) -> Vec<ServerShorthand> {
    let follower = |server| ServerShorthand {
        server,
        role: Some(wavetank_raft::RoleName::Follower),
        term: Default::default(),
        covered: 0,
        entries: Vec::new(),
        commit: Default::default(),
    };
    ServerId::first(servers).map(follower).collect()
}

impl GuestTestRun {
    /// Starts a cluster in the state `start`. The servers in `guest_ids` run the code under test, and boot from
    /// their disks.
    pub fn new(
        examinee: GuestUnderTest,
        setup: &Setup,
        start: &[ServerShorthand],
        guest_ids: ServerSet,
        is_manual: bool,
    ) -> GuestTestRun {
        let mut start = start.to_vec();
        let committed = start.iter().map(|state| state.commit).max().unwrap_or_default();
        for state in start.iter_mut().filter(|state| guest_ids.contains(state.server)) {
            (state.role, state.commit) = (None, Default::default());
        }

        let mut world = World::in_state(setup, &start).expect("tests have 1 to 7 servers");
        world.allow_late_appends();
        let mut host = JsonProtocolGuestHost::new(examinee, start.len() as u8, committed);
        if let Some(timeout) = examinee.timing.unsupported {
            host.record(timeout.note());
        }
        GuestTestRun::begin(host, world, start, guest_ids, is_manual)
    }

    /// Whether a server under test acted on an election timeout in the last event.
    pub fn has_timed_out(&self) -> bool {
        let is_last = |turn: &&GuestInputAndAnswer| turn.event.0 + 1 == self.world.events();
        self.host()
            .steps
            .active
            .last()
            .filter(is_last)
            .and_then(|turn| turn.step.as_ref())
            .is_some_and(GuestStep::times_out)
    }
}

impl<H: GuestHost> GuestTestRun<H> {
    /// Connects the servers in `guest_ids` to `host`, and boots them. `world` must be in the state `start`.
    pub fn begin(
        host: H,
        mut world: World,
        start: Vec<ServerShorthand>,
        guest_ids: ServerSet,
        is_manual: bool,
    ) -> GuestTestRun<H> {
        let host = Arc::new(SharedGuestHost(Mutex::new(host)));
        world.attach_guests(guest_ids, Arc::clone(&host) as _);
        let watcher = TestRunObserver { checker: PropertyChecker::new(&world), host };
        let mut trial = GuestTestRun { world, watcher, start, actions: Vec::new() };

        if is_manual {
            trial.act(Action::Manual { on: true });
        }
        for server in guest_ids.iter() {
            trial.act(Action::Restart { server });
        }
        trial
    }

    pub fn host(&self) -> MutexGuard<'_, H> {
        lock(&self.watcher.host.0)
    }

    pub fn is_over(&self) -> bool {
        self.host().is_over()
    }

    pub fn server(&self, id: ServerId) -> &Server {
        &self.world.servers()[id.slot()]
    }

    /// Records a check that failed in the course of time, which normally ends the run.
    pub fn fail(
        &mut self,
        kind: FindingSeverity,
        check: JudgeCheck,
        server: impl Into<Option<ServerId>>,
        sentence: LocalizedTextArgument,
    ) {
        self.fail_with(GuestTestFinding { kind, ..GuestTestFinding::new(check, server, sentence) });
    }

    pub fn fail_with(&mut self, mut finding: GuestTestFinding) {
        if let Some(timeout) = self.timing().unsupported {
            finding = timeout.revise(finding);
        }
        self.host().record(finding);
    }

    pub fn timing(&self) -> GuestTimeScale {
        self.host().timing()
    }

    /// Applies and records an action. Returns false if it is not possible, or the run is over.
    pub fn act(&mut self, action: Action) -> bool {
        if self.is_over() || self.world.check(&action).is_err() {
            return false;
        }

        let when = moment(&self.world);
        let _ = self.world.act(&action, &mut DynEventSink::of(&mut self.watcher, &mut Vec::new()));
        self.actions.push(TimedAction { when, action });
        // Complete the built-in servers' disk writes, the only events that happen by themselves in manual
        // mode.
        while self.world.is_manual() && self.step(u64::MAX) {}
        true
    }

    /// Advances to the time of a recorded action, and applies it.
    pub fn replay(&mut self, stamped: &TimedAction) {
        let RunTimestamp { at_us, k } = stamped.when;
        while self.step_before(at_us, k) {}
        if !self.is_over() {
            self.world.pass_to(at_us);
            let _ =
                self.world.act(&stamped.action, &mut DynEventSink::of(&mut self.watcher, &mut Vec::new()));
            self.actions.push(stamped.clone());
        }
    }

    /// Runs the next event if it is due by `until_us`. Returns whether there was one.
    pub fn step(&mut self, until_us: u64) -> bool {
        self.step_before(until_us, u32::MAX)
    }

    fn step_before(&mut self, at_us: u64, k: u32) -> bool {
        !self.is_over()
            && self
                .world
                .step_before(at_us, k, &mut DynEventSink::of(&mut self.watcher, &mut Vec::new()))
                .is_some()
    }

    /// Advances until the condition holds, for at most `for_us`. Returns whether it holds.
    pub fn wait(&mut self, for_us: u64, mut holds: impl FnMut(&GuestTestRun<H>) -> bool) -> bool {
        let until_us = self.world.now_us() + for_us;
        while !holds(self) {
            if !self.step(until_us) {
                if !self.is_over() {
                    self.world.pass_to(until_us);
                }
                return false;
            }
        }
        true
    }

    pub fn advance_by(&mut self, for_us: u64) {
        self.wait(for_us, |_| false);
    }

    /// Advances to `at_us`, if that is in the future. So no event runs between actions of one instant, and
    /// their time is enough to replay them.
    pub fn advance_to(&mut self, at_us: u64) {
        if at_us > self.world.now_us() {
            self.advance_by(at_us - self.world.now_us());
        }
    }

    /// Returns the recording, with the answers of the servers under test. It ends in manual mode, since no
    /// further answers are known.
    pub fn recording(&self) -> Recording {
        let shorthand: Vec<String> = self.start.iter().map(ServerShorthand::to_string).collect();
        let start = StartState::Guests(GuestStart::new(
            &self.world,
            shorthand.join(" / "),
            self.host().answers().clone(),
        ));
        let (mut actions, end) = (self.actions.clone(), moment(&self.world));
        if !self.world.is_manual() {
            actions.push(TimedAction { when: end, action: Action::Manual { on: true } });
        }
        Recording { actions, end, ..Recording::new(self.world.setup().clone(), start) }
    }
}

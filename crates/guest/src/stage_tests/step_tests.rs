//! Step tests ("drills" in reports): one server under test among built-in servers, which follow a fixed case
//! or act at random. So every input is one that a real cluster could send. A failing test is shrunk by
//! dropping moves, and by starting from a later state.

pub mod fixed_cases;
mod random_cases;

use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::server_state::GuestServerState;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::stages_and_checks::JudgeCheck;
use std::collections::BTreeMap;
use wavetank_raft::{Index, RoleName, ServerId, ServerSet, Timer};
use wavetank_sim::kv::Op;
use wavetank_sim::notation::{self, ServerShorthand};
use wavetank_sim::{Action, Endpoint, PacketName, Setup};

/// How long a step test waits for the server under test, in multiples of its longest election timeout.
const WAITED_TIMEOUTS: u64 = 3;

/// One move of a step test, such as firing a timer or delivering a message.
#[derive(Clone, Copy, Debug)]
enum StepTestMove {
    Fire(ServerId, Timer),
    /// Time passes for the server under test, until it times out or, as leader, sends something.
    Wait,
    Propose(ServerId),
    /// One built-in server sends its request to another, and gets the reply.
    Exchange(ServerId, ServerId),
    /// A built-in leader sends the server under test its entries from `next` on, or only a heartbeat.
    Send {
        from: ServerId,
        next: Index,
        empty: bool,
    },
    /// Delivers a message. With `again`, a duplicate stays in flight.
    Deliver {
        message: StableMessageId,
        again: bool,
    },
    /// The server under test crashes and restarts.
    Restart,
}

/// Identifies a message by the move that sent it, which stays valid when shrinking drops other moves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct StableMessageId {
    number: usize,
    from: ServerId,
    to: ServerId,
    nth: usize,
}

/// A replayable step test: an initial cluster and a list of moves.
#[derive(Clone, Debug)]
pub struct StepTest {
    setup: Setup,
    start: Vec<ServerShorthand>,
    /// The moves, each with an id that counts from 1 and survives shrinking.
    moves: Vec<(usize, StepTestMove)>,
}

/// Executes the moves of a step test in a simulated cluster.
struct StepTestRunner {
    test_run: GuestTestRun,
    guest: ServerId,
    /// The messages in flight to and from the server under test.
    in_flight: BTreeMap<StableMessageId, PacketName>,
    /// Whether the server under test missed its election timeout. The timed scenarios report that, so this
    /// test just stops.
    is_stuck: bool,
}

fn first_server() -> ServerId {
    ServerId::new(1).expect("there is an S1")
}

impl StepTestRunner {
    fn new(examinee: GuestUnderTest, step_test: &StepTest, has_guest: bool) -> StepTestRunner {
        let guest = first_server();
        let guest_ids: ServerSet = has_guest.then_some(guest).into_iter().collect();
        let trial = GuestTestRun::new(examinee, &step_test.setup, &step_test.start, guest_ids, true);
        let mut table =
            StepTestRunner { test_run: trial, guest, in_flight: BTreeMap::new(), is_stuck: false };
        table.name_messages(0);
        table
    }

    fn name_messages(&mut self, number: usize) {
        let guest = Endpoint::Server(self.guest);
        let names = self.test_run.world.network().packets().map(|packet| packet.name);
        let mut unnamed: Vec<PacketName> = names.filter(|it| it.from == guest || it.to == guest).collect();
        unnamed.sort();

        // Forgets the messages that are gone, and leaves only the new ones in `unnamed`.
        self.in_flight.retain(|_, name| unnamed.binary_search(name).map(|at| unnamed.remove(at)).is_ok());
        for name in unnamed {
            let (Some(from), Some(to)) = (name.from.server(), name.to.server()) else { continue };
            let nth =
                self.in_flight.keys().filter(|it| (it.number, it.from, it.to) == (number, from, to)).count();
            self.in_flight.insert(StableMessageId { number, from, to, nth }, name);
        }
    }

    fn newest(&self, from: ServerId, to: ServerId) -> Option<PacketName> {
        let between = self.test_run.world.network().between(Endpoint::Server(from), Endpoint::Server(to));
        between.map(|packet| packet.name).max()
    }

    fn play(&mut self, number: usize, step: StepTestMove) {
        let (trial, guest) = (&mut self.test_run, self.guest);
        match step {
            _ if self.is_stuck => return,
            StepTestMove::Fire(server, timer) => {
                trial.act(Action::Fire { server, timer });
            }
            StepTestMove::Wait => self.wait(number),
            StepTestMove::Propose(server) => {
                trial.act(Action::Propose { server, op: Op::put("x", number.to_string()) });
            }
            StepTestMove::Exchange(from, to) => self.exchange(from, to),
            StepTestMove::Send { from, next, empty } => {
                if trial.act(Action::Mislead { leader: from, follower: guest, next }) {
                    trial.act(Action::Send { from, to: guest, empty });
                }
            }
            StepTestMove::Deliver { message: origin, again } => {
                let Some(&message) = self.in_flight.get(&origin) else { return };
                let copy = trial.world.network().next_copy(message).filter(|_| again);
                if let Some(copy) = copy.filter(|_| trial.act(Action::Duplicate { message })) {
                    self.in_flight.insert(origin, copy);
                }
                trial.act(Action::Deliver { message });
            }
            StepTestMove::Restart => {
                trial.act(Action::Crash { server: guest });
                trial.act(Action::Restart { server: guest });
            }
        }

        // Fire timers until the server has done its deferred work, such as a late reply, so that this counts
        // as part of the move.
        while self.with_guest_server(|server_state| server_state.observed.has_obligations()) == Some(true)
            && self.fire_next(false)
        {}
        self.name_messages(number);
    }

    fn with_guest_server<T>(&self, read: impl FnOnce(&mut GuestServerState) -> T) -> Option<T> {
        self.test_run.host().servers.get_mut(&self.guest).map(read)
    }

    fn role(&self, id: ServerId) -> RoleName {
        self.test_run.server(id).node.role().name()
    }

    /// Fires the next timer of the server under test. Returns whether there was one.
    fn fire_next(&mut self, may_time_out: bool) -> bool {
        let may_time_out = may_time_out || self.test_run.timing().polls;
        let timer = self.with_guest_server(|server_state| {
            server_state.next_timer(|timer| may_time_out || timer != Timer::Election)
        });
        timer.flatten().is_some_and(|timer| self.test_run.act(Action::Fire { server: self.guest, timer }))
    }

    fn wait(&mut self, number: usize) {
        let (timing, leads) = (self.test_run.timing(), self.role(self.guest) == RoleName::Leader);
        // Jumping the clock saves most ticks of a server that polls a deadline. A server that counts ticks
        // still gets them all.
        let pause_us = if leads { timing.shortest_us / 2 } else { timing.longest_us };
        let Some(until_us) = self.with_guest_server(|server_state| {
            server_state.ahead_us += if timing.polls { pause_us } else { 0 };
            server_state.ahead_us + WAITED_TIMEOUTS * timing.longest_us
        }) else {
            return;
        };

        while self.with_guest_server(|server_state| server_state.ahead_us < until_us) == Some(true)
            && self.fire_next(!leads)
        {
            self.name_messages(number);
            if self.test_run.has_timed_out() || leads && self.in_flight.keys().any(|it| it.number == number) {
                return;
            }
        }
        self.is_stuck = !leads;
    }

    fn exchange(&mut self, from: ServerId, to: ServerId) {
        if self.test_run.act(Action::Send { from, to, empty: false }) {
            for (from, to) in [(from, to), (to, from)] {
                self.newest(from, to).map(|message| self.test_run.act(Action::Deliver { message }));
            }
        }
    }

    /// Returns the cluster's state as the start of another test. The notation has no votes, so all but
    /// built-in leaders become followers in the latest term, and no election can be held twice.
    fn as_start(&self) -> Vec<ServerShorthand> {
        let mut states = notation::of_world(&self.test_run.world);
        let latest = states.iter().map(|state| state.term).max().unwrap_or_default();
        for state in &mut states {
            if state.role != Some(RoleName::Leader) || state.server == self.guest {
                (state.role, state.term) = (Some(RoleName::Follower), latest);
            }
        }
        states
    }
}

/// Plays moves, and keeps them for a replay.
struct StepTestMoveRecorder {
    runner: StepTestRunner,
    moves: Vec<(usize, StepTestMove)>,
}

impl StepTestMoveRecorder {
    fn new(examinee: GuestUnderTest, step_test: &StepTest, has_guest: bool) -> StepTestMoveRecorder {
        StepTestMoveRecorder {
            runner: StepTestRunner::new(examinee, step_test, has_guest),
            moves: Vec::new(),
        }
    }

    fn play(&mut self, step: StepTestMove) {
        let number = self.moves.len() + 1;
        self.moves.push((number, step));
        self.runner.play(number, step);
    }

    /// Returns the built-in servers.
    fn peers(&self) -> Vec<ServerId> {
        let world = &self.runner.test_run.world;
        world.ids().filter(|id| !world.guest_ids().contains(*id)).collect()
    }

    /// Returns the messages in flight from one server to another, the oldest first.
    fn in_flight_between(
        &self,
        from: ServerId,
        to: ServerId,
    ) -> impl DoubleEndedIterator<Item = StableMessageId> {
        self.runner.in_flight.keys().filter(move |it| (it.from, it.to) == (from, to)).copied()
    }

    /// Lets the election timeout of the server under test elapse.
    fn time_out(&mut self) {
        let StepTestRunner { test_run: trial, guest, .. } = &self.runner;
        let has_timer = !trial.timing().polls && trial.server(*guest).timer(Timer::Election).is_some();
        self.play(if has_timer { StepTestMove::Fire(*guest, Timer::Election) } else { StepTestMove::Wait });
    }

    /// Makes a built-in server a candidate, which asks the other built-in servers for votes until it wins.
    fn elect(&mut self, peer: ServerId) {
        self.play(StepTestMove::Fire(peer, Timer::Election));
        for voter in self.peers() {
            if voter != peer && self.runner.role(peer) == RoleName::Candidate {
                self.play(StepTestMove::Exchange(peer, voter));
            }
        }
    }

    fn finish(self, step_test: StepTest) -> (StepTest, GuestTestRun) {
        (StepTest { moves: self.moves, ..step_test }, self.runner.test_run)
    }
}

impl StepTest {
    fn play(&self, examinee: GuestUnderTest) -> StepTestRunner {
        let mut table = StepTestRunner::new(examinee, self, true);
        self.moves.iter().for_each(|(number, step)| table.play(*number, *step));
        table
    }

    pub fn replay(&self, examinee: GuestUnderTest) -> GuestTestRun {
        self.play(examinee).test_run
    }

    /// Returns the shortest variant found of this test that breaks `check` with an ambiguity of at most
    /// `doubt`.
    pub fn shrink(mut self, examinee: GuestUnderTest, check: JudgeCheck, doubt: usize) -> StepTest {
        let fails = |step_test: &StepTest| {
            step_test
                .replay(examinee)
                .host()
                .finding
                .as_ref()
                .is_some_and(|it| it.check == check && it.ambiguity <= doubt)
        };

        loop {
            let length = self.moves.len();
            // Drop runs of moves, long ones first.
            for size in [16, 8, 4, 3, 2, 1] {
                let mut end = self.moves.len();
                while end >= size {
                    let mut shorter = self.clone();
                    shorter.moves.drain(end - size..end);
                    if fails(&shorter) {
                        (self, end) = (shorter, end - size);
                    } else {
                        end -= size.div_ceil(2);
                    }
                }
            }

            // Replace the first moves with the state that they lead to.
            let later = (1..self.moves.len()).rev().map(|done| {
                let (past, rest) = self.moves.split_at(done);
                let start = StepTest { moves: past.to_vec(), ..self.clone() }.play(examinee).as_start();
                StepTest { start, moves: rest.to_vec(), setup: self.setup.clone() }
            });
            if let Some(later) = later.into_iter().find(fails) {
                self = later;
            }

            if self.moves.len() == length {
                return self;
            }
        }
    }
}

//! Generates random step tests, choosing each move from the cluster's current state.

use super::{StableMessageId, StepTest, StepTestMove, StepTestMoveRecorder};
use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::{GuestTestRun, empty_followers};
use crate::stages_and_checks::CourseStage;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};
use wavetank_raft::{Index, Options, RoleName, ServerId, Timer};
use wavetank_sim::{Setup, SimOptions, within};

/// Chooses random moves for a step test, and executes each at once.
struct RandomMoveGenerator {
    recorder: StepTestMoveRecorder,
    rng: Xoshiro256PlusPlus,
}

type MoveGeneratorFn = fn(&mut RandomMoveGenerator);

/// Returns the generators of moves for a stage, each with its relative frequency.
fn weighted_moves(stage: CourseStage) -> &'static [(u64, MoveGeneratorFn)] {
    use RandomMoveGenerator as E;
    match stage {
        CourseStage::Vote => &[(3, E::peer_times_out), (2, E::deliver_any)],
        CourseStage::Win => {
            &[(2, E::peer_times_out), (3, E::guest_times_out), (2, E::round_trip), (6, E::deliver_any)]
        }
        CourseStage::Lead => &[
            (1, E::peer_times_out),
            (2, E::peer_wins),
            (3, E::append),
            (2, E::guest_times_out),
            (2, E::guest_wins),
            (2, E::guest_timer),
            (2, E::round_trip),
            (4, E::deliver_any),
        ],
        CourseStage::Follow => &[
            (2, E::peer_wins),
            (3, E::peer_replicates),
            (8, E::append),
            (3, E::deliver_any),
            (1, E::peer_times_out),
        ],
        CourseStage::Commit => &[
            (3, E::guest_wins),
            (3, E::command),
            (3, E::guest_timer),
            (9, E::round_trip),
            (5, E::deliver_any),
            (1, E::peer_wins),
            (1, E::peer_replicates),
            (2, E::append),
        ],
        CourseStage::Survive | CourseStage::Storm => &[
            (2, E::restart),
            (2, E::peer_times_out),
            (2, E::peer_wins),
            (2, E::peer_replicates),
            (4, E::append),
            (2, E::guest_wins),
            (2, E::command),
            (1, E::guest_timer),
            (5, E::round_trip),
            (3, E::deliver_any),
        ],
    }
}

impl RandomMoveGenerator {
    fn between(&mut self, min: u64, max: u64) -> u64 {
        within(self.rng.next_u64(), min, max)
    }

    fn one_in(&mut self, n: u64) -> bool {
        self.between(1, n) == 1
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> Option<T> {
        let last = all.len().checked_sub(1)?;
        Some(all[self.between(0, last as u64) as usize])
    }

    fn play_one_of(&mut self, plays: &[(u64, MoveGeneratorFn)]) {
        let all: Vec<MoveGeneratorFn> =
            plays.iter().flat_map(|(weight, play)| (0..*weight).map(|_| *play)).collect();
        self.pick(&all).inspect(|play| play(self));
    }

    fn peer(&mut self, leads: bool) -> Option<ServerId> {
        let peers: Vec<ServerId> = self
            .recorder
            .peers()
            .into_iter()
            .filter(|id| (self.recorder.runner.role(*id) == RoleName::Leader) == leads)
            .collect();
        self.pick(&peers)
    }

    /// Delivers the newest message on a link five times in six. Other messages stay in flight, to arrive
    /// late.
    fn deliver_newest(&mut self, from: ServerId, to: ServerId) {
        let newest = self.recorder.in_flight_between(from, to).next_back();
        if let Some(message) = newest.filter(|_| !self.one_in(6)) {
            let again = self.one_in(4);
            self.recorder.play(StepTestMove::Deliver { message, again });
        }
    }

    fn deliver_request_and_reply(&mut self, from: ServerId, to: ServerId) {
        self.deliver_newest(from, to);
        self.deliver_newest(to, from);
    }

    fn deliver_any(&mut self) {
        let guest = self.recorder.runner.guest;
        let to_guest = !self.one_in(3);
        let flying: Vec<StableMessageId> = self
            .recorder
            .runner
            .in_flight
            .keys()
            .filter(|it| (it.to == guest) == to_guest)
            .copied()
            .collect();
        if let Some(message) = self.pick(&flying) {
            let again = self.one_in(3);
            self.recorder.play(StepTestMove::Deliver { message, again });
        }
    }

    fn peer_times_out(&mut self) {
        let Some(peer) = self.peer(false) else { return };
        self.recorder.play(StepTestMove::Fire(peer, Timer::Election));
        self.deliver_request_and_reply(peer, self.recorder.runner.guest);
    }

    fn peer_wins(&mut self) {
        let Some(peer) = self.peer(false) else { return };
        self.recorder.elect(peer);
        if self.recorder.runner.role(peer) == RoleName::Candidate || self.one_in(2) {
            self.deliver_request_and_reply(peer, self.recorder.runner.guest);
        }
    }

    fn peer_replicates(&mut self) {
        let Some(leader) = self.peer(true) else { return self.peer_wins() };
        (0..self.between(1, 2)).for_each(|_| self.recorder.play(StepTestMove::Propose(leader)));
        for follower in self.recorder.peers() {
            let rounds = if follower == leader { 0 } else { self.between(0, 5).saturating_sub(2) };
            (0..rounds).for_each(|_| self.recorder.play(StepTestMove::Exchange(leader, follower)));
        }
    }

    fn append(&mut self) {
        let Some(from) = self.peer(true) else { return self.peer_wins() };
        let last = self.recorder.runner.test_run.server(from).node.log().last_index();
        let (next, empty) = (Index(self.between(1, last.0 + 1)), self.one_in(4));
        self.recorder.play(StepTestMove::Send { from, next, empty });
        self.deliver_newest(from, self.recorder.runner.guest);
    }

    fn guest_timer(&mut self) {
        let guest = self.recorder.runner.guest;
        if self.recorder.runner.test_run.timing().polls
            && self.recorder.runner.role(guest) == RoleName::Leader
        {
            return self.recorder.play(StepTestMove::Wait);
        }
        let running = Timer::ALL
            .into_iter()
            .filter(|timer| self.recorder.runner.test_run.server(guest).timer(*timer).is_some());
        if let Some(timer) = self.pick(&running.collect::<Vec<_>>()) {
            self.recorder.play(StepTestMove::Fire(guest, timer));
        }
    }

    fn guest_times_out(&mut self) {
        self.recorder.time_out();
        self.round_trip();
    }

    fn guest_wins(&mut self) {
        let guest = self.recorder.runner.guest;
        if self.recorder.runner.role(guest) == RoleName::Leader {
            return self.round_trip();
        }
        self.guest_times_out();
        // Ask each peer twice, since PreVote needs an extra round.
        for peer in self.recorder.peers().repeat(2) {
            if self.recorder.runner.role(guest) != RoleName::Leader {
                self.deliver_request_and_reply(guest, peer);
            }
        }
    }

    fn round_trip(&mut self) {
        if let Some(peer) = self.pick(&self.recorder.peers()) {
            self.deliver_request_and_reply(self.recorder.runner.guest, peer);
        }
    }

    fn command(&mut self) {
        self.recorder.play(StepTestMove::Propose(self.recorder.runner.guest));
    }

    fn restart(&mut self) {
        self.recorder.play(StepTestMove::Restart);
    }
}

impl StepTest {
    /// Generates and runs a random step test. Returns the test and its finished run.
    pub fn sample(examinee: GuestUnderTest, seed: u64) -> (StepTest, GuestTestRun) {
        let dice = Xoshiro256PlusPlus::seed_from_u64(seed);
        let servers = [3, 5, 3, 4][(seed % 4) as usize];
        let options = SimOptions {
            raft: Options { max_entries: [64, 1, 2][(seed % 3) as usize], ..Options::default() },
            ..SimOptions::default()
        };
        let mut step_test = StepTest {
            setup: Setup { options, ..Setup::new(servers, seed) },
            start: empty_followers(servers),
            moves: Vec::new(),
        };

        // A random run of built-in servers alone provides the initial state. In stage 3 the logs stay empty,
        // since the learner has no code for them yet.
        let mut past = RandomMoveGenerator {
            recorder: StepTestMoveRecorder::new(examinee, &step_test, false),
            rng: dice,
        };
        let writes = if examinee.stage == CourseStage::Lead { 0 } else { 3 };
        for _ in 0..past.between(0, 10) {
            past.play_one_of(&[
                (2, RandomMoveGenerator::peer_wins),
                (writes, RandomMoveGenerator::peer_replicates),
            ]);
        }
        step_test.start = past.recorder.runner.as_start();

        let mut examiner = RandomMoveGenerator {
            recorder: StepTestMoveRecorder::new(examinee, &step_test, true),
            rng: past.rng,
        };
        for _ in 0..if examinee.stage < CourseStage::Commit { 14 } else { 30 } {
            if !examiner.recorder.runner.test_run.is_over() {
                examiner.play_one_of(weighted_moves(examinee.stage));
            }
        }
        examiner.recorder.finish(step_test)
    }
}

//! Generates random step tests, choosing each move from the cluster's current state.

use super::{Drill, Move, MoveRecorder, Origin};
use crate::checks::Stage;
use crate::host::Examinee;
use crate::raft::{Index, RoleName, ServerId, Timer};
use crate::sim::{Options, Setup, within};
use crate::trial::{Trial, empty};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};

/// Chooses random moves for a step test, and executes each at once.
struct Examiner {
    recorder: MoveRecorder,
    dice: Xoshiro256PlusPlus,
}

type Play = fn(&mut Examiner);

/// Returns the generators of moves for a stage, each with its relative frequency.
fn plays(stage: Stage) -> &'static [(u64, Play)] {
    use Examiner as E;
    match stage {
        Stage::Vote => &[(3, E::peer_stands), (2, E::deliver_any)],
        Stage::Win => &[(2, E::peer_stands), (3, E::guest_stands), (2, E::round), (6, E::deliver_any)],
        Stage::Lead => &[
            (1, E::peer_stands),
            (2, E::peer_wins),
            (3, E::append),
            (2, E::guest_stands),
            (2, E::guest_wins),
            (2, E::guest_timer),
            (2, E::round),
            (4, E::deliver_any),
        ],
        Stage::Follow => &[
            (2, E::peer_wins),
            (3, E::peer_replicates),
            (8, E::append),
            (3, E::deliver_any),
            (1, E::peer_stands),
        ],
        Stage::Commit => &[
            (3, E::guest_wins),
            (3, E::command),
            (3, E::guest_timer),
            (9, E::round),
            (5, E::deliver_any),
            (1, E::peer_wins),
            (1, E::peer_replicates),
            (2, E::append),
        ],
        Stage::Survive | Stage::Storm => &[
            (2, E::restart),
            (2, E::peer_stands),
            (2, E::peer_wins),
            (2, E::peer_replicates),
            (4, E::append),
            (2, E::guest_wins),
            (2, E::command),
            (1, E::guest_timer),
            (5, E::round),
            (3, E::deliver_any),
        ],
    }
}

impl Examiner {
    fn between(&mut self, min: u64, max: u64) -> u64 {
        within(self.dice.next_u64(), min, max)
    }

    fn one_in(&mut self, n: u64) -> bool {
        self.between(1, n) == 1
    }

    fn pick<T: Copy>(&mut self, all: &[T]) -> Option<T> {
        let last = all.len().checked_sub(1)?;
        Some(all[self.between(0, last as u64) as usize])
    }

    fn play_one_of(&mut self, plays: &[(u64, Play)]) {
        let all: Vec<Play> = plays.iter().flat_map(|(weight, play)| (0..*weight).map(|_| *play)).collect();
        self.pick(&all).inspect(|play| play(self));
    }

    fn peer(&mut self, leads: bool) -> Option<ServerId> {
        let peers: Vec<ServerId> = self
            .recorder
            .peers()
            .into_iter()
            .filter(|id| (self.recorder.table.role(*id) == RoleName::Leader) == leads)
            .collect();
        self.pick(&peers)
    }

    /// Delivers the newest message on a link five times in six. Other messages stay in flight, to arrive
    /// late.
    fn deliver_newest(&mut self, from: ServerId, to: ServerId) {
        let newest = self.recorder.between(from, to).next_back();
        if let Some(message) = newest.filter(|_| !self.one_in(6)) {
            let again = self.one_in(4);
            self.recorder.play(Move::Deliver { message, again });
        }
    }

    fn there_and_back(&mut self, from: ServerId, to: ServerId) {
        self.deliver_newest(from, to);
        self.deliver_newest(to, from);
    }

    fn deliver_any(&mut self) {
        let guest = self.recorder.table.guest;
        let to_guest = !self.one_in(3);
        let flying: Vec<Origin> =
            self.recorder.table.flying.keys().filter(|it| (it.to == guest) == to_guest).copied().collect();
        if let Some(message) = self.pick(&flying) {
            let again = self.one_in(3);
            self.recorder.play(Move::Deliver { message, again });
        }
    }

    fn peer_stands(&mut self) {
        let Some(peer) = self.peer(false) else { return };
        self.recorder.play(Move::Fire(peer, Timer::Election));
        self.there_and_back(peer, self.recorder.table.guest);
    }

    fn peer_wins(&mut self) {
        let Some(peer) = self.peer(false) else { return };
        self.recorder.elect(peer);
        if self.recorder.table.role(peer) == RoleName::Candidate || self.one_in(2) {
            self.there_and_back(peer, self.recorder.table.guest);
        }
    }

    fn peer_replicates(&mut self) {
        let Some(leader) = self.peer(true) else { return self.peer_wins() };
        (0..self.between(1, 2)).for_each(|_| self.recorder.play(Move::Propose(leader)));
        for follower in self.recorder.peers() {
            let rounds = if follower == leader { 0 } else { self.between(0, 5).saturating_sub(2) };
            (0..rounds).for_each(|_| self.recorder.play(Move::Exchange(leader, follower)));
        }
    }

    fn append(&mut self) {
        let Some(from) = self.peer(true) else { return self.peer_wins() };
        let last = self.recorder.table.trial.server(from).node.log().last_index();
        let (next, empty) = (Index(self.between(1, last.0 + 1)), self.one_in(4));
        self.recorder.play(Move::Send { from, next, empty });
        self.deliver_newest(from, self.recorder.table.guest);
    }

    fn guest_timer(&mut self) {
        let guest = self.recorder.table.guest;
        if self.recorder.table.trial.timing().polls && self.recorder.table.role(guest) == RoleName::Leader {
            return self.recorder.play(Move::Wait);
        }
        let running = Timer::ALL
            .into_iter()
            .filter(|timer| self.recorder.table.trial.server(guest).timer(*timer).is_some());
        if let Some(timer) = self.pick(&running.collect::<Vec<_>>()) {
            self.recorder.play(Move::Fire(guest, timer));
        }
    }

    fn guest_stands(&mut self) {
        self.recorder.time_out();
        self.round();
    }

    fn guest_wins(&mut self) {
        let guest = self.recorder.table.guest;
        if self.recorder.table.role(guest) == RoleName::Leader {
            return self.round();
        }
        self.guest_stands();
        // Ask each peer twice, since PreVote needs an extra round.
        for peer in self.recorder.peers().repeat(2) {
            if self.recorder.table.role(guest) != RoleName::Leader {
                self.there_and_back(guest, peer);
            }
        }
    }

    fn round(&mut self) {
        if let Some(peer) = self.pick(&self.recorder.peers()) {
            self.there_and_back(self.recorder.table.guest, peer);
        }
    }

    fn command(&mut self) {
        self.recorder.play(Move::Propose(self.recorder.table.guest));
    }

    fn restart(&mut self) {
        self.recorder.play(Move::Restart);
    }
}

impl Drill {
    /// Generates and runs a random step test. Returns the test and its finished run.
    pub fn draw(examinee: Examinee, seed: u64) -> (Drill, Trial) {
        let dice = Xoshiro256PlusPlus::seed_from_u64(seed);
        let servers = [3, 5, 3, 4][(seed % 4) as usize];
        let options = Options { max_entries: [64, 1, 2][(seed % 3) as usize], ..Options::default() };
        let mut drill = Drill {
            setup: Setup { options, ..Setup::new(servers, seed) },
            start: empty(servers),
            moves: Vec::new(),
        };

        // A random run of built-in servers alone provides the initial state. In stage 3 the logs stay empty,
        // since the learner has no code for them yet.
        let mut past = Examiner { recorder: MoveRecorder::new(examinee, &drill, false), dice };
        let writes = if examinee.stage == Stage::Lead { 0 } else { 3 };
        for _ in 0..past.between(0, 10) {
            past.play_one_of(&[(2, Examiner::peer_wins), (writes, Examiner::peer_replicates)]);
        }
        drill.start = past.recorder.table.as_start();

        let mut examiner = Examiner { recorder: MoveRecorder::new(examinee, &drill, true), dice: past.dice };
        for _ in 0..if examinee.stage < Stage::Commit { 14 } else { 30 } {
            if !examiner.recorder.table.trial.is_over() {
                examiner.play_one_of(plays(examinee.stage));
            }
        }
        examiner.recorder.finish(drill)
    }
}

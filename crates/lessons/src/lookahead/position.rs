//! A possible future of an attempt, and how actions and time change it.

use super::Lookahead;
use crate::goals::move_count::move_cost;
use wavetank_check::goal::GoalMemory;
use wavetank_sim::{Action, Endpoint, World};
use wavetank_timeline::Run;

/// How many events pass in one wait.
const WAIT_EVENTS: u32 = 100;

#[derive(Clone)]
pub(super) struct Position {
    pub(super) run: Run,
    /// The memory of each goal and `wrong:` condition.
    pub(super) memories: Vec<GoalMemory>,
    pub(super) ticks: Vec<bool>,
    /// Identifies the last step whose effects a fingerprint may miss. Only positions that share it can be equal.
    pub(super) origin: u32,
    pub(super) is_solved: bool,
    pub(super) is_wrong: bool,
    moves: u32,
}

impl Position {
    /// Returns the moves that have led to the goals. A reply is free, but still has to be delivered.
    pub(super) fn distance(&self) -> Option<u32> {
        self.is_solved.then_some(self.moves.max(1))
    }
}

impl Lookahead<'_> {
    pub(super) fn start(&self) -> Position {
        let (run, memories) = self.tracker.copy_state();
        let ticks = self.reached.clone();
        let mut position =
            Position { run, memories, ticks, origin: 0, is_solved: false, is_wrong: false, moves: 0 };
        self.observe(&mut position);
        self.finish_writes(&mut position);
        position
    }

    /// Applies an action, unless the goals are reached already. Returns false if the world refuses it.
    pub(super) fn act(&self, position: &mut Position, action: &Action) -> bool {
        if position.is_solved {
            return true;
        }
        position.moves += move_cost(&position.run, action);
        if position.run.act(action.clone()).is_err() {
            return false;
        }

        self.observe(position);
        self.finish_writes(position);
        if !is_comparable_after(action, position.run.world()) {
            position.origin = self.steps.get();
        }
        true
    }

    /// Lets time pass. `None` in manual mode.
    pub(super) fn wait(&self, position: &Position) -> Option<Position> {
        if position.run.world().is_manual() {
            return None;
        }
        let mut next = position.clone();
        for _ in 0..WAIT_EVENTS {
            next.run.step();
            self.observe(&mut next);
        }
        next.origin = self.steps.get();
        Some(next)
    }

    /// In manual mode, disk writes complete at once, as on the page.
    fn finish_writes(&self, position: &mut Position) {
        while position.run.world().is_manual() && position.run.step().is_some() {
            self.observe(position);
        }
    }

    fn observe(&self, position: &mut Position) {
        self.steps.set(self.steps.get() + 1);
        let scene = (position.run.world(), position.run.checker());
        for (n, condition) in self.conditions().iter().enumerate() {
            position.memories[n] = condition.remember(&scene, position.memories[n]);
            let holds = condition.holds(&scene, position.memories[n]);
            match position.ticks.get_mut(n) {
                Some(tick) => {
                    *tick = holds || *tick && self.step.goals.get(n).is_some_and(|goal| goal.is_kept)
                }
                None => position.is_wrong |= holds,
            }
        }
        position.is_solved |= !position.ticks.contains(&false);
    }
}

/// Whether a fingerprint shows all effects of this action. It has nothing of clients, options, time or chance.
fn is_comparable_after(action: &Action, world: &World) -> bool {
    let is_simple = match action {
        Action::Deliver { message } => message.from.server().and(message.to.server()).is_some(),
        Action::Drop { .. }
        | Action::Fire { .. }
        | Action::Send { .. }
        | Action::Crash { .. }
        | Action::Restart { .. }
        | Action::Cut { .. }
        | Action::Mend { .. }
        | Action::Partition { .. }
        | Action::Heal => true,
        _ => false,
    };
    let is_reliable = |from, to| {
        let link = world.network().link(Endpoint::Server(from), Endpoint::Server(to));
        link.loss_ppm == 0 && link.duplicate_ppm == 0
    };
    is_simple
        && world.is_manual()
        && world.servers().iter().all(|server| !server.paused && !server.disk.lies)
        && world.ids().all(|from| world.ids().all(|to| is_reliable(from, to)))
}

//! Tries a step's own moves on copies of the learner's run, to find a way to the goals or to prove that there is none.

mod moves;
mod position;
mod visited;

use super::{GoalTracker, LessonStep};
use position::Position;
use std::cell::Cell;
use visited::Visited;
use wavetank_check::goal::Goal;
use wavetank_sim::{Action, Packet, PacketName};
use wavetank_timeline::{Recording, ReplayCursor, Run};

/// The most steps of the simulator for a proof, which the page attempts after every move.
const PROOF_STEPS: u32 = 3_000;
/// The most moves in a row that a proof follows. It ends here early if terms or logs can grow without limit.
const PROOF_DEPTH: u32 = 40;
/// The most steps of the simulator for a hint.
const HINT_STEPS: u32 = 10_000;

/// The futures of an attempt, from its current moment.
pub struct Lookahead<'a> {
    tracker: &'a GoalTracker,
    step: &'a LessonStep,
    /// For each goal, whether an earlier attempt has reached it. This counts only for `kept:` goals.
    reached: Vec<bool>,
    /// Whether a button acts on the first message of a link, so that the order of messages matters.
    is_ordered: bool,
    steps: Cell<u32>,
}

impl<'a> Lookahead<'a> {
    pub(super) fn new(tracker: &'a GoalTracker, step: &'a LessonStep, reached: Vec<bool>) -> Self {
        let is_ordered = step.controls.iter().any(|control| control.picks_messages());
        Lookahead { tracker, step, reached, is_ordered, steps: Cell::new(0) }
    }

    /// Returns the step's goals, followed by its `wrong:` conditions.
    fn conditions(&self) -> &[Goal] {
        self.tracker.goals()
    }

    /// Whether every way from here runs out of moves, goes in a circle, or meets a `wrong:` condition. False if
    /// that is not known.
    #[must_use]
    pub fn is_lost(self) -> bool {
        // `kept:` goals may be meant for several runs.
        self.knows_all_moves()
            && !self.step.goals.iter().any(|goal| goal.is_kept)
            && self.always_fails(&self.start(), &mut Visited::new(self.is_ordered), PROOF_DEPTH)
    }

    fn always_fails(&self, position: &Position, visited: &mut Visited, depth: u32) -> bool {
        if position.is_solved || !position.run.world().is_manual() {
            return false;
        }
        if position.is_wrong || !visited.insert(position) {
            return true;
        }
        if depth == 0 || self.steps.get() > PROOF_STEPS {
            return false;
        }

        self.list_moves(&position.run).iter().all(|actions| {
            let mut next = position.clone();
            visited.replenish(&mut next, actions)
                && actions.iter().all(|action| self.act(&mut next, action))
                && self.always_fails(&next, visited, depth - 1)
        })
    }

    /// Returns the moves of a short way to the goals, if a breadth-first search finds one soon.
    #[must_use]
    pub fn find_distance(self) -> Option<u32> {
        let mut visited = Visited::new(self.is_ordered);
        let mut level = vec![self.start()];
        while !level.is_empty() {
            let mut next_level = Vec::new();
            for position in level.iter().take_while(|_| self.steps.get() < HINT_STEPS) {
                let successors = self.list_successors(position).into_iter();
                next_level.extend(successors.filter(|it| it.is_solved || !it.is_wrong && visited.insert(it)));
            }
            if let Some(fewest) = next_level.iter().filter_map(Position::distance).min() {
                return Some(fewest);
            }
            level = next_level;
        }
        None
    }

    /// Returns the positions after each move. A request with its reply is a move too, and so is waiting.
    fn list_successors(&self, position: &Position) -> Vec<Position> {
        let mut successors = Vec::from_iter(self.wait(position));
        for actions in self.list_moves(&position.run) {
            let mut next = position.clone();
            if !actions.iter().all(|action| self.act(&mut next, action)) {
                continue;
            }
            if let [Action::Deliver { message }] = actions[..]
                && let Some(reply) = find_reply(&position.run, &next.run, message)
            {
                let mut answered = next.clone();
                if self.use_tool(&mut answered, &Action::Deliver { message: reply }) {
                    successors.push(answered);
                }
            }
            successors.push(next);
        }
        successors
    }

    /// Follows a run of the exhaustive search with the step's tools, and returns the moves if that reaches the goals.
    ///
    /// That search sees much further, but knows neither the tools nor the messages in flight.
    #[must_use]
    pub fn follow_plan(self, plan: &Recording) -> Option<u32> {
        let mut position = self.start();
        let (mut model, mut cursor) = ReplayCursor::begin(plan).ok()?;
        for (at, planned) in plan.actions.iter().enumerate().skip(position.run.actions().len()) {
            while (model.actions().len() < at || model.stamp() < planned.when)
                && cursor.step(&mut model, &mut |_, _| {})
            {}
            self.imitate(&mut position, &model, &planned.action);
        }
        position.distance()
    }

    /// Does what `action` does in `model`, as far as the tools allow.
    fn imitate(&self, position: &mut Position, model: &Run, action: &Action) {
        match action {
            Action::Deliver { message } | Action::Hold { message } => {
                let twin = model.world().network().packet(*message).and_then(|it| self.obtain(position, it));
                if let (Action::Deliver { .. }, Some(message)) = (action, twin) {
                    self.use_tool(position, &Action::Deliver { message });
                }
            }
            Action::Fire { .. }
            | Action::Propose { .. }
            | Action::Crash { .. }
            | Action::Restart { .. }
            | Action::Heal => _ = self.use_tool(position, action),
            _ => {}
        }
    }

    /// Finds a message like `wanted` in flight, or else has it sent.
    fn obtain(&self, position: &mut Position, wanted: &Packet) -> Option<PacketName> {
        let find = |run: &Run| {
            run.world().network().packets().find(|it| it.content == wanted.content).map(|it| it.name)
        };
        let (from, to) = wanted.name.from.server().zip(wanted.name.to.server())?;
        for empty in [false, true] {
            if find(&position.run).is_none() {
                self.use_tool(position, &Action::Send { from, to, empty });
            }
        }
        find(&position.run)
    }

    fn use_tool(&self, position: &mut Position, action: &Action) -> bool {
        self.offers(action) && self.act(position, action)
    }
}

/// Returns the message that the delivery of `request` has sent back.
fn find_reply(before: &Run, after: &Run, request: PacketName) -> Option<PacketName> {
    let mut back = after.world().network().between(request.to, request.from).map(|packet| packet.name);
    back.find(|name| before.world().network().packet(*name).is_none())
}

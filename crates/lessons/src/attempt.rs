//! A learner's attempt at the goals of a step: which of them hold, whether it is done, and whether it is stuck.

use super::{FewestMoves, GoalTracker, LessonStep, Lookahead};
use std::sync::OnceLock;
use wavetank_sim::Action;
use wavetank_timeline::{Recording, Run};

/// An attempt counts as too long after twice the longest solution's actions, plus this many.
const SPARE_ACTIONS: usize = 2;
/// An attempt counts as too long after idling for twice the first solution's duration, plus this time.
const SPARE_US: u64 = 700_000;
/// The tools that need a message in flight.
const MESSAGE_TOOLS: [&str; 5] = ["deliver", "drop", "hold", "release", "duplicate"];

/// A learner's attempt at a step's goals. Undone actions do not count.
#[derive(Clone, Debug)]
pub struct TaskAttempt {
    /// Tracks the step's goals, followed by its `wrong:` conditions.
    tracker: GoalTracker,
    unstarted: GoalTracker,
    goals: usize,
    /// The number of actions and events before the learner's turn, and its time.
    given: (usize, u64, u64),
    actions_max: usize,
    patience_us: u64,
    /// Whether the attempt is known to be lost at the tracker's moment. Finding out takes a search.
    is_lost: OnceLock<bool>,
}

/// Why the learner should undo or restart an attempt.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum LearnerStuckReason {
    /// The step's `wrong:` condition with this index has held.
    Wrong(usize),
    /// The step offers nothing that can still be done.
    NoMove,
    /// The attempt has taken far more actions or time than the solutions.
    TooLong,
    /// Moves are left, but none of them leads to the goals without meeting a `wrong:` condition.
    Lost,
}

impl TaskAttempt {
    /// An attempt that begins at this moment of a run.
    #[must_use]
    pub fn new(run: &Run, step: &LessonStep) -> TaskAttempt {
        let goals = step.goals.iter().chain(&step.wrong).map(|part| part.goal.clone());
        let together = (0..step.goals.len()).filter(|goal| !step.goals[*goal].is_kept);
        let watch = GoalTracker::new(run, goals.collect()).with_together(together.collect());

        let (world, mut solved) = (run.world(), run.clone());
        // A solution that fails after the learner's own earlier steps still gives an estimate.
        let _ = step.solutions.first().map(|solution| solution.perform(&mut solved));
        let longest = step.solutions.iter().map(|solution| solution.moves.len()).max();

        TaskAttempt {
            unstarted: watch.clone(),
            tracker: watch,
            goals: step.goals.len(),
            given: (run.actions().len(), world.events(), world.now_us()),
            actions_max: longest.map_or(usize::MAX, |moves| 2 * moves + SPARE_ACTIONS),
            patience_us: longest
                .map_or(u64::MAX, |_| 2 * (solved.world().now_us() - world.now_us()) + SPARE_US),
            is_lost: OnceLock::new(),
        }
    }

    /// Processes at most `steps` more steps of the run. Returns whether it has caught up.
    pub fn follow(&mut self, run: &Run, steps: u64) -> bool {
        if self.tracker.is_of(run) && !self.tracker.leads_to(run) {
            self.tracker = self.unstarted.clone();
            self.is_lost.take();
        }
        if self.tracker.events() != run.world().events() {
            self.is_lost.take();
        }
        self.tracker.follow(run, steps)
    }

    /// Prepares a search from the moment that was followed last. `is_reached` says which `kept:` goals are done.
    #[must_use]
    pub fn look_ahead<'a>(
        &'a self,
        step: &'a LessonStep,
        is_reached: &dyn Fn(usize) -> bool,
    ) -> Lookahead<'a> {
        Lookahead::new(&self.tracker, step, (0..self.goals).map(is_reached).collect())
    }

    /// Returns the tracker of the attempt's goals.
    #[must_use]
    pub fn watch(&self) -> &GoalTracker {
        &self.tracker
    }

    /// Returns the run up to the first moment at which all `goal:` conditions held at once. `kept:`
    /// conditions are not considered.
    #[must_use]
    pub fn solution(&self) -> Option<&Recording> {
        self.tracker.met()
    }

    /// Returns the learner's score so far, in which messages cost the same in any order.
    ///
    /// A par does count the late messages that its task needs. Not counting those must not beat it.
    #[must_use]
    pub fn score(&self, par: Option<FewestMoves>) -> u32 {
        let moves = self.tracker.learner_moves();
        let is_solved = self.tracker.reached()[..self.goals].iter().all(|reached| *reached);
        match par {
            Some(par) if is_solved => moves.max(par.gestures.min(self.tracker.moves())),
            _ => moves,
        }
    }

    /// How many events there were before the learner's turn.
    #[must_use]
    pub fn first_event(&self) -> u64 {
        self.given.1
    }

    /// How many actions the learner has taken.
    #[must_use]
    pub fn actions(&self, run: &Run) -> usize {
        run.actions().len().saturating_sub(self.given.0)
    }

    /// Returns why an unfinished attempt is stuck, if it is.
    #[must_use]
    pub fn stuck(&self, run: &Run, step: &LessonStep) -> Option<LearnerStuckReason> {
        if let Some(wrong) = self.tracker.reached()[self.goals..].iter().position(|taken| *taken) {
            return Some(LearnerStuckReason::Wrong(wrong));
        }
        if !has_move(run, step) {
            return Some(LearnerStuckReason::NoMove);
        }
        let is_open = self.actions(run) > 0 && self.solution().is_none() && run.world().is_manual();
        if is_open && *self.is_lost.get_or_init(|| self.look_ahead(step, &|_| false).is_lost()) {
            return Some(LearnerStuckReason::Lost);
        }

        let acted_us = run.actions().last().map_or(0, |last| last.when.at_us).max(self.given.2);
        let waited_us = run.world().now_us().saturating_sub(acted_us);
        // With sites, one command may go on to set many links.
        let own = run.actions().get(self.given.0..).unwrap_or_default();
        let commands = own.chunk_by(|one, next| {
            one.when.at_us == next.when.at_us && matches!(next.action, Action::SetLink { .. })
        });
        (commands.count() > self.actions_max || waited_us > self.patience_us)
            .then_some(LearnerStuckReason::TooLong)
    }
}

/// Whether time can run, or the step offers something that can be done.
fn has_move(run: &Run, step: &LessonStep) -> bool {
    let has_messages = run.world().network().packets().next().is_some();
    let is_usable = |tool: &String| has_messages || !MESSAGE_TOOLS.contains(&tool.as_str());
    !run.world().is_manual()
        || step.tools.as_ref().is_none_or(|tools| tools.iter().any(is_usable))
        || step.controls.iter().any(|control| control.actions(run, control.first_value()).is_ok())
}

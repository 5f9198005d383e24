//! Tracks which goals a learner's run has reached.
//!
//! The tracker replays the run on its own copy. It thus sees every state, however fast the run plays and
//! whatever the learner undoes.

use super::move_count::{learner_cost, move_cost};
use wavetank_check::goal::{Goal, GoalMemory};
use wavetank_timeline::{Recording, ReplayCursor, Run};

/// Evaluates goals after every step of a run.
#[derive(Clone, Debug)]
pub struct GoalTracker {
    goals: Vec<Goal>,
    run: Run,
    memories: Vec<GoalMemory>,
    holds: Vec<bool>,
    reached: Vec<bool>,
    /// Goals count as reached only from this event on.
    from: u64,
    /// After a fork, the number of shared actions. `from` moves back to the fork if that is earlier.
    forked: Option<usize>,
    /// How many actions the run had at the beginning. They are not the learner's.
    initial_action_count: usize,
    /// The number of moves that the learner has made.
    moves: u32,
    /// The same, with nothing added for late messages.
    learner_moves: u32,
    /// The goals that have to hold at once, and the run up to the first moment at which they did.
    simultaneous_goals: Vec<usize>,
    met: Option<Recording>,
}

impl GoalTracker {
    /// Starts tracking `goals` at the run's current state.
    #[must_use]
    pub fn new(run: &Run, goals: Vec<Goal>) -> GoalTracker {
        let mut watch = GoalTracker {
            run: initial_run(run),
            memories: Vec::new(),
            holds: vec![false; goals.len()],
            reached: vec![false; goals.len()],
            from: run.world().events(),
            forked: None,
            initial_action_count: run.actions().len(),
            moves: 0,
            learner_moves: 0,
            simultaneous_goals: Vec::new(),
            met: None,
            goals,
        };
        watch.begin();
        watch
    }

    /// Also records the first moment at which the goals with these indexes hold at once.
    pub(crate) fn with_together(self, together: Vec<usize>) -> GoalTracker {
        GoalTracker { simultaneous_goals: together, ..self }
    }

    pub(crate) fn goals(&self) -> &[Goal] {
        &self.goals
    }

    /// Returns the run as far as it was followed, and what each goal remembers of it.
    pub(crate) fn copy_state(&self) -> (Run, Vec<GoalMemory>) {
        (self.run.clone(), self.memories.clone())
    }

    /// Returns the number of events followed so far.
    pub(crate) fn events(&self) -> u64 {
        self.run.world().events()
    }

    pub(crate) fn met(&self) -> Option<&Recording> {
        self.met.as_ref()
    }

    /// Whether `run` is a continuation of the part replayed so far.
    pub(crate) fn leads_to(&self, run: &Run) -> bool {
        let (known, stamp) = (self.run.actions(), self.run.stamp());
        let next = run.actions().get(known.len()).map_or(run.stamp(), |next| next.when);
        run.actions().starts_with(known) && stamp <= next
    }

    /// Returns for each goal whether it holds now.
    #[must_use]
    pub fn holds(&self) -> &[bool] {
        &self.holds
    }

    /// Returns for each goal whether it has ever held, in any branch.
    #[must_use]
    pub fn reached(&self) -> &[bool] {
        &self.reached
    }

    /// Returns the number of moves since tracking began.
    #[must_use]
    pub fn moves(&self) -> u32 {
        self.moves
    }

    pub(crate) fn learner_moves(&self) -> u32 {
        self.learner_moves
    }

    /// Whether `run` is a branch of the tracked run.
    #[must_use]
    pub fn is_of(&self, run: &Run) -> bool {
        self.run.world().setup() == run.world().setup() && self.run.start() == run.start()
    }

    /// Replays at most `steps` new steps of `run`, and returns whether it has caught up. Ignores an unrelated
    /// run.
    pub fn follow(&mut self, run: &Run, steps: u64) -> bool {
        if !self.is_of(run) {
            return true;
        }

        let (known, done) = (self.run.actions(), run.actions());
        let common = known.iter().zip(done).take_while(|(one, other)| one == other).count();
        // The run has forked if an action was added or removed in the part already replayed.
        let differs =
            |next: Option<&wavetank_timeline::TimedAction>, at| next.is_some_and(|next| next.when < at);
        let parted = common < known.len() && (common < done.len() || differs(known.get(common), run.stamp()))
            || common == known.len() && differs(done.get(common), self.run.stamp());
        if parted {
            self.run = initial_run(run);
            self.forked = Some(common);
            self.begin();
        } else if common < known.len() {
            // The learner has only rewound the run.
            return true;
        }

        let mut script = ReplayCursor::rest(&run.actions()[self.run.actions().len()..], run.stamp());
        for _ in 0..steps {
            let known = self.run.actions().len();
            let next = run.actions().get(known).filter(|_| known >= self.initial_action_count);
            let costs = next.map_or(0, |next| move_cost(&self.run, &next.action));
            let costs_learner = next.map_or(0, |next| learner_cost(&self.run, &next.action));
            if !script.step(&mut self.run, &mut |_, _| {}) {
                return true;
            }
            if self.run.actions().len() > known {
                self.moves += costs;
                self.learner_moves += costs_learner;
            }
            self.evaluate_goals();
        }
        false
    }

    fn begin(&mut self) {
        self.moves = 0;
        self.learner_moves = 0;
        self.memories = vec![GoalMemory::default(); self.goals.len()];
        self.evaluate_goals();
    }

    fn evaluate_goals(&mut self) {
        let events = self.run.world().events();
        if self.forked.is_some_and(|actions| self.run.actions().len() >= actions) {
            self.from = self.from.min(events);
            self.forked = None;
        }

        let scene = (self.run.world(), self.run.checker());
        for (n, goal) in self.goals.iter().enumerate() {
            self.memories[n] = goal.remember(&scene, self.memories[n]);
            self.holds[n] = goal.holds(&scene, self.memories[n]);
            self.reached[n] |= self.holds[n] && events >= self.from;
        }

        let all_hold = !self.simultaneous_goals.is_empty()
            && self.simultaneous_goals.iter().all(|goal| self.holds[*goal]);
        if all_hold && events >= self.from && self.met.is_none() {
            self.met = Some(self.run.recording());
        }
    }
}

/// Returns the run in its initial state, with the trace turned off.
fn initial_run(run: &Run) -> Run {
    let begun = Run::from_start(run.world().setup(), run.start().clone());
    let mut begun = begun.unwrap_or_else(|_| run.clone());
    begun.keep_events(0);
    begun
}

//! The conditions under which the goals of a step count, for grades and for the best result in a challenge.

use super::{Flaw, Lesson, Watch};
use crate::check::goal::Goal;
use crate::sim::Action;
use crate::timeline::{Recording, Run, Stamped};

/// The goals of a step, and the conditions on a run that reaches them.
#[derive(Clone, Debug)]
pub struct Task {
    goals: Vec<Goal>,
    /// The run when it is the learner's turn, if all steps before went as the lesson shows them.
    begun: Run,
    /// The block `start` that the step builds on. Learners may have taken their own way from there.
    given: Recording,
    /// Whether the lesson's own solutions switch rules after that.
    switches_rules: bool,
}

fn switches_rules(actions: &[Stamped]) -> bool {
    actions.iter().any(|stamped| matches!(stamped.action, Action::SetRules { .. }))
}

impl Lesson {
    /// The task of a step, by its number from 0. A number beyond the end, as saved progress may have, means the last step.
    ///
    /// # Errors
    /// A command of the lesson that can't be carried out.
    pub fn task(&self, number: usize) -> Result<Task, Flaw> {
        let number = number.min(self.steps.len() - 1);
        let step = &self.steps[number];
        let opens = self.steps[..=number].iter().rposition(|step| step.opening.is_some());
        let given = self.opening(opens.unwrap_or(0))?.recording();
        let mut begun = self.opening(number)?;
        step.happen(&mut begun)?;
        let mut switches = false;
        for solution in &step.solutions {
            let mut run = begun.clone();
            solution.perform(&mut run)?;
            switches |= switches_rules(&run.actions()[given.actions.len()..]);
        }
        let goals = step.goals.iter().map(|part| part.goal.clone()).collect();
        Ok(Task { goals, begun, given, switches_rules: switches })
    }
}

impl Task {
    /// Whether a run has the setup, the state and the opening commands of the task.
    #[must_use]
    pub fn begins(&self, run: &Recording) -> bool {
        let given = &self.given;
        run.setup == given.setup && run.start == given.start && run.actions.starts_with(&given.actions)
    }

    /// Whether a run leaves Raft's rules alone, or the task is about switching them.
    #[must_use]
    pub fn allows(&self, run: &Recording) -> bool {
        self.switches_rules || !run.actions.get(self.given.actions.len()..).is_some_and(switches_rules)
    }

    /// The number of gestures of a run that reaches all goals by itself, without other branches and under the task's conditions.
    #[must_use]
    pub fn score(&self, run: &Run) -> Option<u32> {
        let recording = run.recording();
        let mut watch = Watch::new(&self.begun, self.goals.clone());
        watch.follow(run, u64::MAX);
        let solved = watch.reached().iter().all(|reached| *reached);
        (solved && self.begins(&recording) && self.allows(&recording)).then(|| watch.gestures())
    }
}

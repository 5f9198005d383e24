//! The conditions under which the goals of a step count, for grades and for the best result in a challenge.

use crate::tools_for_actions::may_perform;
use crate::{GoalTracker, Lesson, LessonError, LessonScript};
use std::mem::{Discriminant, discriminant};
use wavetank_check::goal::Goal;
use wavetank_console::Command;
use wavetank_raft::{Rules, ServerId};
use wavetank_sim::Action;
use wavetank_sim::notation::VotedState;
use wavetank_timeline::{Recording, Run, TimedAction};

/// The goals of a step, and the conditions on a run that reaches them.
#[derive(Clone, Debug)]
pub struct LessonTask {
    goals: Vec<Goal>,
    /// The run when it is the learner's turn, if all steps before went as the lesson shows them.
    begun: Run,
    /// The run after the latest `start` block. Learners may have solved the steps since then differently.
    given: Recording,
    /// The kinds of actions that the lesson's own scripts use after `given`. They are always allowed.
    shown: Vec<Discriminant<Action>>,
    /// The tools of all steps since the `start` block. `None` if one of them offers everything.
    tools: Option<Vec<String>>,
    /// The commands of those steps' buttons and sliders.
    button_commands: Vec<Command>,
    /// The rule set without the rules whose absence the run must exploit.
    missing: Rules,
    has_sites: bool,
}

/// Why a run does not count, even if it reaches the goals.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RunDisqualificationReason {
    /// The run switches rules of Raft, and the lesson's solutions do not.
    Rules,
    /// The run uses a tool that the lesson does not offer.
    Tools,
}

impl Lesson {
    /// The task of a step, by its number from 0. A number beyond the end, as saved progress may have, means the last step.
    ///
    /// # Errors
    /// A command of the lesson that can't be carried out.
    pub fn task(&self, number: usize) -> Result<LessonTask, LessonError> {
        let number = number.min(self.steps.len() - 1);
        let step = &self.steps[number];
        let opens = self.steps[..=number].iter().rposition(|step| step.opening.is_some()).unwrap_or(0);
        let given = self.opening(opens)?.recording();
        let mut begun = self.opening(number)?;
        step.play_predicted_event(&mut begun)?;

        let kinds = |run: &Run| -> Vec<_> {
            run.actions().iter().skip(given.actions.len()).map(|done| discriminant(&done.action)).collect()
        };
        let mut shown = kinds(&begun);
        for solution in &step.solutions {
            let mut run = begun.clone();
            solution.perform(&mut run)?;
            shown.extend(kinds(&run));
        }

        let goals = step.goals.iter().map(|part| part.goal.clone()).collect();
        let steps = &self.steps[opens..=number];
        let tools: Option<Vec<_>> = steps.iter().map(|step| step.tools.clone()).collect();
        Ok(LessonTask {
            goals,
            begun,
            given,
            shown,
            has_sites: self.has_sites(),
            missing: Rules::without(&step.missing),
            tools: tools.map(|tools| tools.concat()),
            button_commands: steps.iter().flat_map(|step| step.button_commands()).collect(),
        })
    }
}

impl LessonTask {
    /// Whether a run has the setup, the state and the opening commands of the task.
    #[must_use]
    pub fn begins(&self, run: &Recording) -> bool {
        let given = &self.given;
        run.setup == given.setup && run.start == given.start && run.actions.starts_with(&given.actions)
    }

    /// Whether a run's opening commands differ from the task's, but only in what they write. Before 0.8, a lesson in
    /// format 3 kept the quotes around a proposed value, so the same text may have given students another start.
    pub(crate) fn begins_with_other_writes(&self, run: &Recording) -> bool {
        let given = &self.given;
        let is_alike = |(own, given): (&TimedAction, &TimedAction)| match (&own.action, &given.action) {
            (Action::Propose { .. }, Action::Propose { .. })
            | (Action::Submit { .. }, Action::Submit { .. }) => true,
            (own, given) => own == given,
        };
        !self.begins(run)
            && (&run.setup, &run.start) == (&given.setup, &given.start)
            && run.actions.len() >= given.actions.len()
            && run.actions.iter().zip(&given.actions).all(is_alike)
    }

    /// Gives a run the task's start, if that only adds the votes that the checker suggests.
    pub(crate) fn add_votes(&self, run: &Recording) -> Option<Recording> {
        let [own, given] = [run, &self.given].map(|it| VotedState::parse(it.start.shorthand()?).ok());
        (own?.with_assumed_votes() == given?)
            .then(|| Recording { start: self.given.start.clone(), ..run.clone() })
    }

    /// The first violation of the task's conditions in a run.
    #[must_use]
    pub fn disqualification(&self, run: &Recording) -> Option<RunDisqualificationReason> {
        run.actions.iter().skip(self.given.actions.len()).find_map(|done| self.forbids(&done.action))
    }

    /// Why an action is not allowed in this task, if it is not.
    #[must_use]
    pub fn forbids(&self, action: &Action) -> Option<RunDisqualificationReason> {
        match action {
            _ if self.shown.contains(&discriminant(action)) => None,
            _ if self.button_commands.iter().any(|command| may_perform(command, action)) => None,
            Action::SetRules { .. } => Some(RunDisqualificationReason::Rules),
            Action::SetLink { from: Some(from), to: Some(to), .. } if self.may_update_link(*from.max(to)) => {
                None
            }
            _ => {
                let offered = self.tools.as_ref()?.iter().any(|tool| action.tools().contains(&tool.as_str()));
                (!offered).then_some(RunDisqualificationReason::Tools)
            }
        }
    }

    /// Whether an allowed action may set a link of this server: with sites, links follow new servers and options.
    fn may_update_link(&self, server: ServerId) -> bool {
        let sets_options =
            self.shown.contains(&discriminant(&Action::SetOptions { options: Box::default() }));
        self.has_sites && (sets_options || server.number() > self.given.setup.servers)
    }

    /// Whether a run of an experiment reaches the goals even with the missing rules on, for example through a disk that lies.
    #[must_use]
    pub fn succeeds_with_rules_on(&self, run: &Recording) -> bool {
        if self.missing == Rules::ALL_ON {
            return false;
        }
        let repaired = |run: &Recording| Run::replay(&run.clone().with_rules_on(self.missing));
        let (Ok(begun), Ok(run)) = (repaired(&self.given), repaired(run)) else { return false };
        self.count_moves(&begun, &run).is_some()
    }

    /// Returns the number of moves since `begun`, if the run reaches all goals.
    fn count_moves(&self, begun: &Run, run: &Run) -> Option<u32> {
        let mut watch = GoalTracker::new(begun, self.goals.clone());
        watch.follow(run, u64::MAX);
        watch.reached().iter().all(|reached| *reached).then(|| watch.moves())
    }

    pub(crate) fn given(&self) -> &Recording {
        &self.given
    }

    pub(crate) fn begun(&self) -> &Run {
        &self.begun
    }

    /// The [`score`](LessonTask::score) of a script, played from the beginning of the task.
    #[must_use]
    pub fn play(&self, script: &LessonScript) -> Option<u32> {
        let mut run = self.begun.clone();
        script.perform(&mut run).ok()?;
        self.score(&run)
    }

    /// Returns a run's number of moves, if it reaches all goals in one branch and under the task's
    /// conditions.
    #[must_use]
    pub fn score(&self, run: &Run) -> Option<u32> {
        let (moves, run) = (self.count_moves(&self.begun, run)?, run.recording());
        (self.begins(&run) && self.disqualification(&run).is_none() && !self.succeeds_with_rules_on(&run))
            .then_some(moves)
    }
}

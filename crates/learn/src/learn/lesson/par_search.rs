//! The search for the shortest way through a challenge: its par.

use super::{Flaw, Lesson};
use crate::check::goal::Goal;
use crate::explore::{Grain, Model, Search, at_rest};
use crate::i18n::{Said, say};
use crate::timeline::Run;
use std::fmt::Display;

/// One goal for a search that reaches all of these parts. Each part is reached by itself, and stays reached.
#[must_use]
pub fn all_of(parts: impl Iterator<Item = impl Display>) -> String {
    match parts.collect::<Vec<_>>().as_slice() {
        [one] => one.to_string(),
        all => all.iter().map(|part| format!("once({part})")).collect::<Vec<_>>().join(" and "),
    }
}

impl Lesson {
    /// The number of the first step that has goals, from 0. The par belongs to that step.
    #[must_use]
    pub fn first_task(&self) -> usize {
        self.steps.iter().position(|step| !step.goals.is_empty()).unwrap_or(0)
    }

    /// The run at the beginning of the lesson, at rest, and the search from there for a shortest run that reaches all goals of
    /// its first step that has any.
    ///
    /// # Errors
    /// Why there is none.
    pub fn quest(&self) -> Result<(Run, Search), Flaw> {
        self.quest_of(self.first_task())
    }

    /// The same for any step, by its number from 0.
    ///
    /// # Errors
    /// Why there is none.
    ///
    /// # Panics
    /// If there is no such step.
    pub fn quest_of(&self, at: usize) -> Result<(Run, Search), Flaw> {
        let step = &self.steps[at];
        let wrong = |what: Said| Flaw { line: step.line, what };
        let start = at_rest(&self.opening(at)?).map_err(|why| wrong(say!("lesson-no-quest", why)))?;
        let goal: Goal = all_of(step.goals.iter().map(|part| &part.goal))
            .parse()
            .map_err(|why| wrong(super::script::goal_flaw(&why)))?;
        let world = start.world();
        let search = Search {
            from: Model::of(world, start.checker()),
            rules: world.rules(),
            ..Search::new(world.servers().len() as u8, Grain::Gesture, goal)
        };
        Ok((start, search))
    }
}

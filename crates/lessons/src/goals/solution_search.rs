//! Sets up the exhaustive search for a challenge's shortest solution.

use crate::{Lesson, LessonError};
use std::fmt::Display;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::goal::Goal;
use wavetank_search::{ModelState, SearchConfig, SearchStepGranularity, bring_to_rest};
use wavetank_timeline::Run;

/// Combines goals into one that requires each to have held at some time.
#[must_use]
pub fn all_of(parts: impl Iterator<Item = impl Display>) -> String {
    match parts.collect::<Vec<_>>().as_slice() {
        [one] => one.to_string(),
        all => all.iter().map(|part| format!("once({part})")).collect::<Vec<_>>().join(" and "),
    }
}

impl Lesson {
    /// Returns the index of the first step with goals, for which a challenge's moves are counted.
    #[must_use]
    pub fn first_task(&self) -> usize {
        self.steps.iter().position(|step| !step.goals.is_empty()).unwrap_or(0)
    }

    /// Returns the settled initial run of the first step with goals, and the search for its shortest
    /// solution.
    ///
    /// # Errors
    /// If the step's run or goals cannot be searched.
    pub fn solution_search(&self) -> Result<(Run, SearchConfig), LessonError> {
        self.solution_search_of(self.first_task())
    }

    /// Like [`Lesson::solution_search`], for the step with index `at`.
    ///
    /// # Errors
    /// If the step's run or goals cannot be searched.
    ///
    /// # Panics
    /// If there is no such step.
    pub fn solution_search_of(&self, at: usize) -> Result<(Run, SearchConfig), LessonError> {
        let step = &self.steps[at];
        let wrong = |what: LocalizedText| LessonError { line: step.line, what };
        let start = bring_to_rest(&self.opening(at)?).map_err(|why| wrong(say!("lesson-no-quest", why)))?;
        let goal: Goal = all_of(step.goals.iter().map(|part| &part.goal))
            .parse()
            .map_err(|why| wrong(wavetank_console::goal_error(&why)))?;
        if goal.needs_world() {
            goal.fits_search().map_err(|why| wrong(say!("lesson-no-quest", why)))?;
        }
        let world = start.world();
        let search = SearchConfig {
            from: ModelState::of(world, start.checker()),
            rules: world.rules(),
            ..SearchConfig::new(world.servers().len() as u8, SearchStepGranularity::Gesture, goal)
        };
        Ok((start, search))
    }
}

//! Parses the lines of a step that shows an experiment.

use super::super::experiment_step::ExperimentLessonStep;
use super::super::{LessonScript, LessonStep};
use super::LessonParser;
use wavetank_base::i18n::say;

/// The text before `:: measured`, and the condition after it.
pub(super) fn split_condition(text: &str) -> Option<(&str, &str)> {
    let (words, condition) = text.rsplit_once("::")?;
    Some((words, condition.trim_start().strip_prefix("measured ")?))
}

impl LessonParser<'_> {
    /// Keeps the condition of an answer, and returns the rest of it. Format 1 has no experiments.
    pub(super) fn take_measured_answer<'t>(&mut self, text: &'t str, is_marked: bool) -> Option<&'t str> {
        let (words, condition) = split_condition(text).filter(|_| self.format.has_presentation())?;
        self.measured.answers.push((self.line, condition.trim().into()));
        if !is_marked {
            self.measured.unmarked.push(self.line);
            self.report(self.line, say!("measure-needs-mark"));
        }
        Some(words)
    }

    pub(super) fn take_experiment(&mut self, begin: usize, lines: &[(usize, &str)]) {
        self.measured.block = (begin, lines.iter().map(|(_, text)| format!("{text}\n")).collect());
    }

    /// Parses a `solution` or `wrong` block with a slider position. Returns `false` for other blocks.
    pub(super) fn take_slider_position(
        &mut self,
        name: &str,
        begin: usize,
        lines: &[(usize, &str)],
        step: &mut LessonStep,
    ) -> bool {
        let at = match lines {
            [(line, text)] => text.trim().strip_prefix("at=").map(|at| (*line, at.into())),
            _ => None,
        };
        let script = LessonScript::new(begin, Vec::new());
        match (name, at) {
            ("solution", Some(at)) => {
                self.measured.solutions.push(at);
                step.solutions.push(script);
            }
            ("wrong", Some(at)) => {
                self.measured.wrong.push(at);
                step.wrong_ways.push(script);
            }
            _ => return false,
        }
        true
    }

    /// A step without commands or tools keeps the previous step's experiment.
    pub(super) fn end_measured(&mut self, step: &mut LessonStep) {
        let mut own = std::mem::take(&mut self.measured);
        let lines = [&own.answers, &own.goals, &own.solutions, &own.wrong].into_iter().flatten();
        let first_use = lines.map(|(line, _)| *line).min();
        let has_run = step.opening.is_some()
            || step.question.as_ref().is_some_and(|question| question.then.is_some())
            || step.goals.len() > own.goals.len()
            || step.solutions.len() > own.solutions.len()
            || step.wrong_ways.len() > own.wrong.len()
            || !step.wrong.is_empty()
            || self.scene.majorities.is_some()
            || !step.controls.is_empty()
            || step.tools.as_ref().is_none_or(|tools| !tools.is_empty());

        if own.block.0 == 0 {
            if has_run && first_use.is_none() {
                return;
            }
            let mut steps = self.lesson.steps.iter();
            let before = steps.rfind(|it| it.inserted_as.is_none()).and_then(|it| it.scene.measure.as_ref());
            match (before, first_use) {
                (Some(ExperimentLessonStep { block, .. }), _) => own.block = block.clone(),
                (None, Some(line)) => return self.report(line, say!("measure-no-block")),
                (None, None) => return,
            }
        }

        if has_run {
            self.report(own.block.0.max(step.line), say!("measure-with-run"));
        }
        // An experiment's goals stay ticked once reached.
        step.goals.iter_mut().for_each(|goal| goal.is_kept = true);
        self.scene.measure =
            Some(ExperimentLessonStep { has_current_defaults: self.format.has_current_defaults(), ..own });
    }
}

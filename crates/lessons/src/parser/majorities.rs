//! Parses `majorities` blocks, and numbers the steps that were inserted for them.

use super::super::majorities_block::{MajoritiesBlock, parse_given, parse_pick};
use super::super::markdown_line_parser::split_keyword;
use super::super::{AnswerChoice, ChoiceCorrectnessRule, LessonStep};
use super::LessonParser;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{LocalizedText, say};

const KEYWORDS: [&str; 2] = ["given", "pick"];

/// Whether a fenced block is a drawing. Without either keyword it is code for the reader, as in earlier releases.
pub(super) fn is_block(name: &str, lines: &[(usize, &str)]) -> bool {
    name == "majorities" && lines.iter().any(|(_, line)| split_keyword(line, &KEYWORDS).is_some())
}

impl LessonParser<'_> {
    pub(super) fn parse_majorities(&mut self, begin: usize, lines: Vec<(usize, &str)>) {
        if !self.format.has_presentation() {
            return self.report(begin, say!("lesson-needs-format", word = "majorities"));
        }

        if self.scene.majorities.is_some() {
            return self.report(begin, say!("overlap-second-block"));
        }

        let given = self.parse_keyword(begin, &lines, "given", parse_given);
        let pick = self.parse_keyword(begin, &lines, "pick", parse_pick);
        let commands = lines.into_iter().filter(|(_, line)| split_keyword(line, &KEYWORDS).is_none());
        let cluster = self.parse_start_block(begin, commands.collect());
        self.scene.majorities = given.zip(pick).map(|(given, pick)| MajoritiesBlock { cluster, given, pick });
    }

    /// Parses the block's one line with this keyword. A missing or repeated line gets the error of an empty one.
    fn parse_keyword<T>(
        &mut self,
        begin: usize,
        lines: &[(usize, &str)],
        keyword: &'static str,
        parse: fn(&str) -> Result<T, LocalizedText>,
    ) -> Option<(usize, T)> {
        let found =
            lines.iter().filter_map(|(number, line)| Some((*number, split_keyword(line, &[keyword])?.1)));
        let (number, text) = match found.collect::<Vec<_>>()[..] {
            [] => (begin, ""),
            [only] => only,
            [_, (second, _), ..] => (second, ""),
        };
        parse(text).map(|value| (number, value)).map_err(|what| self.report(number, what)).ok()
    }

    /// Checks that a step with a drawing has nothing that needs the picture of the run.
    pub(super) fn end_majorities(&mut self, step: &LessonStep) {
        let has_run = !step.goals.is_empty()
            || !step.solutions.is_empty()
            || step.question.as_ref().is_some_and(|question| question.then.is_some())
            || self.measured.block.0 > 0
            || step.tools.as_ref().is_none_or(|tools| !tools.is_empty())
            || !step.controls.is_empty()
            || !self.scene.cells.is_empty()
            || self.scene.focus.is_some();
        if self.scene.majorities.is_some() && has_run {
            self.report(step.line, say!("overlap-with-run"));
        }

        // Conditions and numbers are about the run, not about the drawing's cluster.
        if let Some(question) = step.question.as_ref().filter(|_| self.scene.majorities.is_some()) {
            let is_stated = |choice: &AnswerChoice| matches!(choice.right, ChoiceCorrectnessRule::Stated(_));
            if question.choices.is_empty()
                || !question.choices.iter().all(is_stated)
                || self.claims.iter().any(|claim| claim.mark.is_none())
            {
                self.report(question.line, say!("overlap-stated-answers"));
            }
        }

        let is_only_drawing =
            self.scene.majorities.is_some() && step.question.is_none() && step.opening.is_none();
        if step.inserted_as.is_some() && !is_only_drawing && self.errors.is_empty() {
            self.report(step.line, say!("lesson-inserted-alone"));
        }
    }

    /// Moves inserted steps behind the others, so that every step keeps the number that links and progress use.
    pub(super) fn number_steps(&mut self) {
        let lesson = &mut self.lesson;
        let ends = [lesson.steps.first(), lesson.steps.last()].map(|step| step.map(|step| step.line));
        lesson.steps = by_key(lesson.steps.drain(..), |step| step.inserted_as);

        let mut errors = Vec::new();
        for (number, step) in (1..).zip(&lesson.steps) {
            if step.inserted_as.is_some() && ends.contains(&Some(step.line)) {
                errors.push((step.line, say!("lesson-inserted-alone")));
            } else if step.inserted_as.is_some_and(|own| own != number) {
                errors.push((step.line, say!("lesson-inserted-number", number)));
            }
        }
        errors.into_iter().for_each(|(line, what)| self.report(line, what));
    }
}

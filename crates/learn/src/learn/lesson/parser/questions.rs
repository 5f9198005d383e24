//! Parses a question's extras: the kind of answer, points, order, and choices about the `start` state.

use super::super::answer_key::CHOICES_MAX;
use super::super::script::goal_error;
use super::super::{AnswerKind, ChoiceCorrectnessRule, LessonStep};
use super::LessonParser;
use crate::explore;
use crate::i18n::say;
use crate::sim::notation::ClusterStatePattern;

/// The most points of a question or a task.
const POINTS_MAX: u32 = 1000;

impl LessonParser<'_> {
    /// `select:`, `number:`, `order:` or `points:`.
    pub(super) fn about_answer(&mut self, word: &str, rest: &str, step: &LessonStep) {
        let usage = |usage: &str| say!("lesson-move-usage", usage);
        match (word, &step.question) {
            ("points", _) => self.parse_points(rest, step),
            (_, None) => self.report(self.line, say!("lesson-kind-without-question", word)),
            ("order", _) => {
                // A word that is no number counts as a choice that does not exist.
                let read = |word: &str| word.trim().parse().map_or(usize::MAX, |n: usize| n.wrapping_sub(1));
                self.shown.order = rest.split(',').map(read).collect();
            }
            ("select", _) if rest == "all" => self.shown.answer_kind = AnswerKind::Several,
            ("select", _) => self.report(self.line, usage("select: all")),
            _ if rest == "?" && self.assignment.is_some() => {
                self.shown.answer_kind = AnswerKind::Number(None)
            }
            _ => {
                let quantity = self.ok_or_report(rest.parse().map_err(|why| goal_error(&why)));
                self.shown.answer_kind = AnswerKind::Number(quantity);
            }
        }
    }

    /// Parses `points:`, which applies to the question or the goals, whichever came last.
    fn parse_points(&mut self, rest: &str, step: &LessonStep) {
        let Some(points) = rest.parse().ok().filter(|points| *points <= POINTS_MAX) else {
            return self.report(self.line, say!("lesson-no-points", found = rest, most = POINTS_MAX));
        };
        match (step.question.as_ref().map(|it| it.line), step.goals.last().map(|it| it.line)) {
            (None, None) => self.report(self.line, say!("lesson-points-for-nothing")),
            (question, goal) if question > goal => self.shown.question_points = Some(points),
            _ => self.shown.goal_points = Some(points),
        }
    }

    /// Checks the step's question, and resolves its `reachable` and `impossible` choices.
    pub(super) fn end_question(&mut self, step: &mut LessonStep) {
        if let Some(opening) = &step.opening {
            self.start = opening.start.clone();
        }

        let Some(question) = &mut step.question else { return };
        let (line, choices) = (question.line, question.choices.len());
        match self.shown.answer_kind {
            AnswerKind::Number(_) if choices > 0 => self.report(line, say!("lesson-number-with-choices")),
            AnswerKind::Several if choices > CHOICES_MAX => {
                self.report(line, say!("lesson-too-many-choices", most = CHOICES_MAX));
            }
            AnswerKind::One | AnswerKind::Several if choices < 2 => {
                self.report(line, say!("lesson-too-few-choices"))
            }
            _ => {}
        }

        let order = &self.shown.order;
        let has_each_once = order.len() == choices && (0..choices).all(|choice| order.contains(&choice));
        if order.is_empty() {
            self.shown.order = (0..choices).collect();
        } else if !has_each_once {
            self.report(line, say!("lesson-wrong-order", choices));
        }
        if question.because.is_empty() && self.assignment.is_none() {
            self.report(line, say!("lesson-no-reason"));
        }

        let claims = std::mem::take(&mut self.claims);
        if claims.is_empty() {
            return;
        }
        let Some(is_reachable) = self.start.shorthand().and_then(is_reachable) else {
            return self.report(line, say!("lesson-reachability-unknown"));
        };
        for choice in &mut question.choices {
            if let Some((_, claim)) = claims.iter().find(|(line, _)| *line == choice.line) {
                choice.right = ChoiceCorrectnessRule::Stated(*claim == is_reachable);
            }
        }
    }
}

/// Whether Raft can reach a state as it was typed, if that is known without a search.
fn is_reachable(text: &str) -> Option<bool> {
    let answer = explore::check_reachability(&ClusterStatePattern::parse_shorthand(text).ok()?);
    if answer.objections.is_empty() { answer.steps.map(|_| true) } else { Some(false) }
}

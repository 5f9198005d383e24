//! Parses a question's answers, their kind and order, and its points.

use super::super::answer_key::CHOICES_MAX;
use super::super::line_roles::{LineRole, StepPart};
use super::super::markdown_line_parser::checkbox_item;
use super::super::{
    AnswerChoice, AnswerKind, ChoiceCorrectnessRule, LessonError, LessonStep, PredictionQuestion,
};
use super::LessonParser;
use super::text::Wrapping;
use wavetank_check::goal::{Goal, NumericGoalExpr};
use wavetank_console::goal_error;

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::notation::ClusterStatePattern;

/// The most points of a question or a task.
const POINTS_MAX: u32 = 1000;

/// An answer that ends in `:: reachable` or `:: impossible`.
pub(super) struct ReachabilityClaim {
    line: usize,
    is_reachable: bool,
    /// Its `[x]` or `[ ]`, if it has one too.
    pub(super) mark: Option<bool>,
}

impl LessonParser<'_> {
    pub(super) fn parse_choice(&mut self, first: &str, step: &mut LessonStep) {
        self.part = StepPart::Question;
        self.note_keyword("-", self.line);
        let line = self.read_sentence(first, Wrapping::Indented);
        let Some(question) = &mut step.question else {
            return self.report(self.line, say!("lesson-choice-without-question"));
        };

        let (words, right) = self.split_choice(&line, question);
        self.redact(format!("- [ ] {}", words.trim()));
        let links = self.lesson.links.len();
        question.choices.push(AnswerChoice { line: self.line, text: self.text(words), right, reply: None });
        if self.lesson.links.len() > links {
            self.add_finding(self.line, say!("lesson-link-in-answer"));
        }
    }

    /// Returns an answer's words, and what makes it right.
    fn split_choice<'t>(
        &mut self,
        line: &'t str,
        question: &mut PredictionQuestion,
    ) -> (&'t str, ChoiceCorrectnessRule) {
        let (line, mark) = checkbox_item(line).map_or((line, None), |(rest, mark)| (rest, Some(mark)));
        let stated = ChoiceCorrectnessRule::Stated(mark == Some(true));
        if let Some(words) = self.take_measured_answer(line, mark.is_some()) {
            return (words, stated);
        }

        // In a marked answer, `::` may be a part of the words, as in `Role::Leader`.
        let is_condition = |(words, condition): &(&str, &str)| {
            let is_apart = words.ends_with(' ') || condition.starts_with(' ');
            words.matches('`').count() % 2 == 0 && (is_apart || condition.parse::<Goal>().is_ok())
        };
        let Some((words, condition)) =
            line.rsplit_once("::").filter(|parts| mark.is_none() || is_condition(parts))
        else {
            if mark.is_none() {
                self.report(self.line, say!("lesson-undecided-choice"));
            }
            return (line, stated);
        };

        match (condition.trim(), mark) {
            (claim @ ("reachable" | "impossible"), _) => {
                self.claims.push(ReachabilityClaim {
                    line: self.line,
                    is_reachable: claim == "reachable",
                    mark,
                });
                (words, stated)
            }
            (goal, None) => (words, self.goal(goal).map_or(stated, ChoiceCorrectnessRule::If)),
            (goal, Some(_)) => match goal.parse::<Goal>() {
                Ok(goal) => {
                    question.marked_conditions.push((self.line, goal));
                    (words, stated)
                }
                Err(why) => {
                    self.add_finding(self.line, goal_error(&why));
                    (line, stated)
                }
            },
        }
    }

    pub(super) fn parse_reply(&mut self, first: &str, question: &mut PredictionQuestion) {
        self.part = StepPart::Text;
        self.note_keyword(">", self.line);
        let reply = self.read_sentence(first, Wrapping::Quoted);
        self.set_role(self.line, LineRole::Secret);
        let Some(choice) = question.choices.last_mut() else {
            return self.report(self.line, say!("lesson-reply-without-choice"));
        };

        if choice.reply.replace(self.text(&reply)).is_some() {
            self.report_replaced(">");
        } else if self.roles[choice.line..].contains(&LineRole::Reason) {
            self.add_finding(self.line, say!("lesson-reply-without-choice"));
        }
    }

    /// `select:`, `number:`, `order:` or `points:`.
    pub(super) fn about_answer(&mut self, word: &str, rest: &str, step: &mut LessonStep) {
        if word == "points" {
            return self.parse_points(rest, step);
        }
        let Some(question) = &mut step.question else {
            return self.report(self.line, say!("lesson-kind-without-question", word));
        };
        match word {
            "order" => {
                // A word that is no number counts as a choice that does not exist.
                let read = |word: &str| word.trim().parse().map_or(usize::MAX, |n: usize| n.wrapping_sub(1));
                question.order = rest.split(',').map(read).collect();
            }
            "select" if rest == "all" => question.kind = AnswerKind::Several,
            "select" if rest == "any" => {
                question.accepts_any = true;
                // Students are not to know that several choices are right.
                self.set_role(self.line, LineRole::Secret);
            }
            "select" => self.report(self.line, say!("lesson-select-usage")),
            _ if rest == "?" && self.assignment.is_some() => question.kind = AnswerKind::Number(None),
            _ => {
                let mut quantities =
                    self.ok_or_report(parse_quantities(rest)).unwrap_or_default().into_iter();
                question.kind = AnswerKind::Number(quantities.next());
                question.other_numbers = quantities.collect();
                self.redact("number: ?".into());
            }
        }
    }

    /// Parses `points:`, which applies to the question or the goals, whichever came last.
    fn parse_points(&mut self, rest: &str, step: &mut LessonStep) {
        let Some(points) = rest.parse().ok().filter(|points| *points <= POINTS_MAX) else {
            return self.report(self.line, say!("lesson-no-points", found = rest, most = POINTS_MAX));
        };
        let earned = match (&mut step.question, step.goals.last().map(|it| it.line)) {
            _ if !self.is_intact(StepPart::Task) => return,
            (None, None) => return self.report(self.line, say!("lesson-points-for-nothing")),
            (Some(question), goal) if Some(question.line) > goal => &mut question.points,
            _ => &mut step.goal_points,
        };
        if earned.replace(points).is_some() {
            self.report_replaced("points");
        }
    }

    /// Checks the step's question, and resolves its `reachable` and `impossible` choices.
    pub(super) fn end_question(&mut self, step: &mut LessonStep) {
        if let Some(opening) = &step.opening {
            self.start = opening.start.clone();
        }

        let Some(question) = &mut step.question else { return };
        let (line, choices) = (question.line, question.choices.len());
        match question.kind {
            AnswerKind::Number(_) if choices > 0 => self.report(line, say!("lesson-number-with-choices")),
            AnswerKind::Several if choices > CHOICES_MAX => {
                self.report(line, say!("lesson-too-many-choices", most = CHOICES_MAX));
            }
            AnswerKind::One | AnswerKind::Several if choices < 2 => {
                self.report(line, say!("lesson-too-few-choices"))
            }
            _ => {}
        }

        let order = &question.order;
        let has_each_once = order.len() == choices && (0..choices).all(|choice| order.contains(&choice));
        if order.is_empty() {
            question.order = (0..choices).collect();
        } else if !has_each_once {
            self.report(line, say!("lesson-wrong-order", choices));
        }
        self.resolve_claims(question);
    }

    fn resolve_claims(&mut self, question: &mut PredictionQuestion) {
        let claims = std::mem::take(&mut self.claims);
        if claims.is_empty() {
            return;
        }
        question.asks_reachability = true;
        let Some(is_reachable) = self.start.shorthand().and_then(is_reachable) else {
            return match claims.iter().all(|claim| claim.mark.is_some()) {
                true => self.add_finding(question.line, say!("lesson-reachability-unknown")),
                false => self.report(question.line, say!("lesson-reachability-unknown")),
            };
        };

        for choice in &mut question.choices {
            let Some(claim) = claims.iter().find(|claim| claim.line == choice.line) else { continue };
            let holds = claim.is_reachable == is_reachable;
            match claim.mark {
                None => choice.right = ChoiceCorrectnessRule::Stated(holds),
                Some(right) if right != holds => {
                    let what = say!("lesson-wrong-mark", right);
                    question.refuted_claims.push(LessonError { line: claim.line, what });
                }
                Some(_) => {}
            }
        }
    }
}

/// Parses an expression, or several with `or` between them. Within `count(…)`, that word joins conditions.
fn parse_quantities(text: &str) -> Result<Vec<NumericGoalExpr>, LocalizedText> {
    text.parse().map(|one| vec![one]).or_else(|why| {
        text.split(" or ").map(str::parse).collect::<Result<_, _>>().map_err(|_| goal_error(&why))
    })
}

/// Whether Raft can reach a state as it was typed, if that is known without a search.
fn is_reachable(text: &str) -> Option<bool> {
    let answer = wavetank_search::check_reachability(&ClusterStatePattern::parse_shorthand(text).ok()?);
    if answer.objections.is_empty() { answer.steps.map(|_| true) } else { Some(false) }
}

//! The answer to a question: text, the deciding rule, supporting events and follow-up questions.

use super::rule_to_figure2_line::Figure2Line;
use super::{QuestionAtEvent, RunQuestion};
use crate::account::{Account, Importance};
use crate::sentences::{CaptionText, EventDescriptionContext, decided_by, sentence};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Guard, Rule};
use wavetank_sim::{Event, EventId};
use wavetank_timeline::{Caption, Recording, Run};

/// The answer to a question.
#[derive(Clone, Debug, PartialEq)]
pub struct QuestionAnswer {
    /// The answer in sentences.
    pub text: String,
    /// Details, a sentence each.
    pub points: Vec<String>,
    /// The rule that decides, if one does.
    pub rule: Option<Rule>,
    /// The line of the paper's Figure 2 that decides, if it is there.
    pub line: Option<Figure2Line>,
    /// The events that support the answer, the decisive one first.
    pub events: Vec<EventId>,
    /// Suggested follow-up questions.
    pub then: Vec<QuestionAtEvent>,
    /// A hypothetical run that demonstrates the answer.
    pub run: Option<Box<AnswerDemonstrationRun>>,
    /// The name of an example that shows what has not happened in this run.
    pub example: Option<&'static str>,
}

/// A hypothetical continuation of a run that demonstrates an answer.
#[derive(Clone, Debug, PartialEq)]
pub struct AnswerDemonstrationRun {
    /// The run.
    pub recording: Recording,
    /// Captions for the key events.
    pub marks: Vec<Caption>,
    /// The number of events shared with the original run.
    pub from: u64,
}

impl AnswerDemonstrationRun {
    /// Records `run`, with captions for the key events after the first `from` events.
    pub(super) fn record_since(run: &Run, from: u64) -> AnswerDemonstrationRun {
        let scene = EventDescriptionContext::of(run);
        let account = Account::of(run);
        let rounds = account.rounds.iter().filter(|round| {
            round.last().id.0 >= from && round.importance() >= Importance::Normal && !round.topic.is_state()
        });
        let marks = rounds.map(|round| {
            CaptionText::of_message(&sentence(round.last(), scene).text).until(round.last().id.0 + 1)
        });
        AnswerDemonstrationRun { recording: run.recording(), marks: marks.collect(), from }
    }
}

impl QuestionAnswer {
    pub(super) fn new(text: impl Into<String>) -> QuestionAnswer {
        QuestionAnswer {
            text: text.into(),
            points: Vec::new(),
            rule: None,
            line: None,
            events: Vec::new(),
            then: Vec::new(),
            run: None,
            example: None,
        }
    }

    /// Appends a sentence.
    pub(super) fn and(mut self, text: impl Into<String>) -> QuestionAnswer {
        self.text = say!("why-more", first = self.text, next = text.into()).into();
        self
    }

    /// Appends a sentence, if there is one.
    pub(super) fn and_some(self, text: Option<LocalizedText>) -> QuestionAnswer {
        match text {
            Some(text) => self.and(text),
            None => self,
        }
    }

    /// Appends another answer. This answer's rule and line of Figure 2 take precedence.
    pub(super) fn join(self, other: QuestionAnswer) -> QuestionAnswer {
        let mut answer = self.and(other.text).with_events(other.events);
        answer.rule = answer.rule.or(other.rule);
        answer.line = answer.line.or(other.line);
        answer.points.extend(other.points);
        other.then.into_iter().fold(answer, QuestionAnswer::push_follow_up)
    }

    pub(super) fn with_detail(mut self, text: impl Into<String>) -> QuestionAnswer {
        self.points.push(text.into());
        self
    }

    /// Sets the deciding rule, and its line of Figure 2 if it has one.
    pub(super) fn with_rule(mut self, rule: impl Into<Option<Rule>>) -> QuestionAnswer {
        self.rule = rule.into();
        self.line = self.rule.and_then(Figure2Line::of).or(self.line);
        self
    }

    /// Sets the deciding line of Figure 2, for answers without a switchable rule.
    pub(super) fn with_figure2_line(mut self, line: Figure2Line) -> QuestionAnswer {
        self.line = Some(line);
        self
    }

    /// Adds supporting events.
    pub(super) fn with_events(mut self, events: impl IntoIterator<Item = EventId>) -> QuestionAnswer {
        for event in events {
            if !self.events.contains(&event) {
                self.events.push(event);
            }
        }
        self
    }

    /// Suggests a follow-up question.
    pub(super) fn follow_up(self, question: RunQuestion) -> QuestionAnswer {
        self.push_follow_up(question.into())
    }

    fn push_follow_up(mut self, asked: QuestionAtEvent) -> QuestionAnswer {
        if !self.then.contains(&asked) {
            self.then.push(asked);
        }
        self
    }

    /// Suggests a follow-up question, to be answered as of `event`.
    pub(super) fn follow_up_at(self, question: RunQuestion, event: EventId) -> QuestionAnswer {
        self.push_follow_up(QuestionAtEvent::at(question, event))
    }

    /// Appends a remark if a rule that is off decided the event.
    pub(super) fn note_rule_off(self, event: &Event) -> QuestionAnswer {
        let off = |rule: &Rule| event.guards.iter().any(|guard| guard.rule == *rule && Guard::broken(guard));
        match decided_by(event).filter(off) {
            Some(rule) => self.and(say!("answer-rule-off", rule = rule.title())).with_rule(rule),
            None => self,
        }
    }
}

//! Answers why an event happened: its deciding guard, and the events that caused it.

use super::RunQuestion;
use super::answer::QuestionAnswer;
use super::context::QuestionContext;
use super::suggestions::about_event;
use crate::sentences::{decided_by, describe_guard};
use wavetank_base::i18n::say;
use wavetank_raft::{Guard, Rule};
use wavetank_sim::{Event, EventId};

/// Explains an event, and suggests a question about each of its causes.
pub(super) fn explain_event(view: QuestionContext, id: EventId) -> QuestionAnswer {
    let Some(event) = view.run.event(id) else { return QuestionAnswer::new(say!("answer-event-forgotten")) };
    let answer =
        QuestionAnswer::new(say!("answer-told", event = view.describe(event).text)).with_events([id]);
    let rule = decided_by(event);
    let guard = event.guards.iter().find(|guard| Some(guard.rule) == rule);
    let answer = match guard {
        Some(guard) if repeats_sentence(guard) => answer.with_rule(rule),
        // This guard only holds back the messages. It is no reason for what the server has done.
        Some(guard) if guard.on && guard.rule == Rule::ReplyAfterFsync => {
            answer.and(say!("answer-waits-for-disk")).with_rule(rule)
        }
        Some(guard) => answer.and(say!("answer-because", reason = describe_guard(guard))).with_rule(rule),
        None => answer,
    };

    causes(view, event).into_iter().fold(answer, |answer, cause| {
        // Prefer a specific question, such as one about an election, to the generic one.
        let why = about_event(view.run, cause).map_or(RunQuestion::Event(cause.id), |asked| asked.question);
        answer.with_events([cause.id]).follow_up_at(why, cause.id)
    })
}

fn causes<'a>(view: QuestionContext<'a>, event: &Event) -> Vec<&'a Event> {
    let earlier = event.causes.into_iter().flatten().filter(|cause| *cause < event.id);
    earlier.filter_map(|cause| view.run.event(cause)).map(|event| &**event).collect()
}

/// Whether describing the guard would only repeat the event's sentence.
fn repeats_sentence(guard: &Guard) -> bool {
    use Rule::*;
    let keeps = matches!(guard.rule, TermSurvivesCrash | VoteSurvivesCrash | LogSurvivesCrash);
    let carries = matches!(guard.rule, SnapshotCarriesConfiguration | SnapshotCarriesSessions);
    guard.on && (keeps || carries || guard.rule == QuorumOfAll)
}

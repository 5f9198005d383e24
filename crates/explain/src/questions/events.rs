//! Answers why an event happened: its deciding guard, and the events that caused it.

use super::Question;
use super::answer::Answer;
use super::offers::about_event;
use super::view::View;
use crate::explain::{because, decided_by};
use crate::i18n::say;
use crate::raft::{Guard, Rule};
use crate::sim::{Event, EventId};

/// Explains an event, and suggests a question about each of its causes.
pub(super) fn event(view: View, id: EventId) -> Answer {
    let Some(event) = view.run.event(id) else { return Answer::new(say!("answer-event-forgotten")) };
    let answer = Answer::new(say!("answer-told", event = view.told(event).text)).show([id]);
    let rule = decided_by(event);
    let guard = event.guards.iter().find(|guard| Some(guard.rule) == rule);
    let answer = match guard {
        Some(guard) if is_no_reason(guard) => answer.by(rule),
        Some(guard) => answer.and(say!("answer-because", reason = because(guard))).by(rule),
        None => answer,
    };

    causes(view, event).into_iter().fold(answer, |answer, cause| {
        // Prefer a specific question, such as one about an election, to the generic one.
        let why = about_event(view.run, cause).map_or(Question::Event(cause.id), |asked| asked.question);
        answer.show([cause.id]).then_at(why, cause.id)
    })
}

fn causes<'a>(view: View<'a>, event: &Event) -> Vec<&'a Event> {
    let earlier = event.causes.into_iter().flatten().filter(|cause| *cause < event.id);
    earlier.filter_map(|cause| view.run.event(cause)).map(|event| &**event).collect()
}

/// Whether describing the guard would only repeat the event's sentence.
fn is_no_reason(guard: &Guard) -> bool {
    use Rule::*;
    let keeps = matches!(guard.rule, TermSurvivesCrash | VoteSurvivesCrash | LogSurvivesCrash);
    let carries = matches!(guard.rule, SnapshotCarriesConfiguration | SnapshotCarriesSessions);
    guard.on && (keeps || carries || guard.rule == QuorumOfAll)
}

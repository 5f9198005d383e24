//! Reads the available questions and their answers from the run.

use crate::picture::proof::{self, ProofView};
use crate::state::run_store::RunStore;
use std::rc::Rc;
use wavetank_explain::why_questions::{QuestionAnswer, QuestionAtEvent, about_server};
use wavetank_raft::{RoleName, ServerId, Term};
use wavetank_sim::{EventId, Server};

/// The most events offered under "Show me".
const EVENTS_MAX: usize = 6;

/// The state on which a server's questions depend. It is cheap to read, unlike the questions.
#[derive(PartialEq)]
pub struct ServerQuestionsCacheKey {
    generation: u64,
    /// Whether the server is up, and its role, term and known leader.
    server: Option<(bool, RoleName, Term, Option<ServerId>)>,
}

pub fn cache_key(run_store: &RunStore, id: ServerId) -> ServerQuestionsCacheKey {
    let summary = run_store.with_run(|run| run.world().server(id).map(Server::summary));
    ServerQuestionsCacheKey {
        generation: run_store.generation(),
        server: summary.map(|it| (it.up, it.role, it.term, it.leader)),
    }
}

/// Returns the questions that currently apply to a server.
pub fn server_questions(run_store: &RunStore, id: ServerId) -> Vec<QuestionAtEvent> {
    run_store.with_run(|run| about_server(run, id)).into_iter().map(QuestionAtEvent::from).collect()
}

/// An event's ID, time in microseconds, and description.
pub type DescribedEvent = (EventId, u64, String);

/// Describes those of `events` that the trace still has.
#[must_use]
pub fn describe_events(run_store: &RunStore, events: &[EventId]) -> Vec<DescribedEvent> {
    let known = events.iter().filter_map(|id| run_store.event(*id));
    known.map(|event| (event.id, event.at_us, run_store.describe_event(&event).text.to_string())).collect()
}

/// An answer with the time at which it was computed. The run may advance while the user reads it.
#[derive(Debug, PartialEq)]
pub struct TimestampedAnswer {
    pub answer: QuestionAnswer,
    /// The number of events in the run when the answer was computed.
    pub event_count: u64,
    pub at_us: u64,
    /// The events that support the answer.
    pub supporting_events: Vec<DescribedEvent>,
    pub proof: Option<Rc<ProofView>>,
}

/// The answer to a question, as of now.
pub fn answer_now(run_store: &RunStore, asked: QuestionAtEvent) -> TimestampedAnswer {
    let (answer, at_us) = run_store.with_run(|run| (asked.answer(run), run.world().now_us()));
    let shown = describe_events(run_store, &answer.events[..answer.events.len().min(EVENTS_MAX)]);
    let proof = run_store.with_run(|run| proof::source::of_answer(run, asked, &answer)).map(Rc::new);
    TimestampedAnswer { answer, proof, event_count: event_count(run_store), at_us, supporting_events: shown }
}

/// How many events have happened.
pub fn event_count(run_store: &RunStore) -> u64 {
    run_store.with_run(|run| run.world().events())
}

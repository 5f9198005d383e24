//! Reads the available questions and their answers from the run.

use crate::questions::{Answer, Asked, about_server};
use crate::raft::{RoleName, ServerId, Term};
use crate::sim::{EventId, Server};
use crate::ui::state::tank::Tank;

/// The most events offered under "Show me".
const EVENTS_MAX: usize = 6;

/// The state on which a server's questions depend. It is cheap to read, unlike the questions.
#[derive(PartialEq)]
pub struct Standing {
    generation: u64,
    /// Whether the server is up, and its role, term and known leader.
    server: Option<(bool, RoleName, Term, Option<ServerId>)>,
}

pub fn standing(tank: &Tank, id: ServerId) -> Standing {
    let brief = tank.with(|run| run.world().server(id).map(Server::brief));
    Standing { generation: tank.generation(), server: brief.map(|it| (it.up, it.role, it.term, it.leader)) }
}

/// Returns the questions that currently apply to a server.
pub fn about(tank: &Tank, id: ServerId) -> Vec<Asked> {
    tank.with(|run| about_server(run, id)).into_iter().map(Asked::from).collect()
}

/// An event's ID, time in microseconds, and description.
pub type Told = (EventId, u64, String);

/// Describes those of `events` that the trace still has.
#[must_use]
pub fn tell(tank: &Tank, events: &[EventId]) -> Vec<Told> {
    let known = events.iter().filter_map(|id| tank.event(*id));
    known.map(|event| (event.id, event.at_us, tank.sentence(&event).text.to_string())).collect()
}

/// An answer with the time at which it was computed. The run may advance while the user reads it.
#[derive(Debug, PartialEq)]
pub struct Given {
    pub answer: Answer,
    /// The number of events in the run when the answer was computed.
    pub events: u64,
    pub at_us: u64,
    /// The events that support the answer.
    pub shown: Vec<Told>,
}

/// The answer to a question, as of now.
pub fn given(tank: &Tank, asked: Asked) -> Given {
    let (answer, at_us) = tank.with(|run| (asked.answer(run), run.world().now_us()));
    let shown = tell(tank, &answer.events[..answer.events.len().min(EVENTS_MAX)]);
    Given { answer, events: events(tank), at_us, shown }
}

/// How many events have happened.
pub fn events(tank: &Tank) -> u64 {
    tank.with(|run| run.world().events())
}

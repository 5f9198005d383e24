//! Reads from the run what can be asked, and the answers.

use crate::questions::{Answer, Asked, about_server};
use crate::raft::{RoleName, ServerId, Term};
use crate::sim::{EventId, Server};
use crate::ui::tank::Tank;

/// The most events offered under "Show me".
const EVENTS_MAX: usize = 6;

/// What the questions about a server depend on. It is cheap to read; the questions are not.
#[derive(PartialEq)]
pub struct Standing {
    generation: u64,
    /// Whether it is up, its role, its term, and the leader that it follows.
    server: Option<(bool, RoleName, Term, Option<ServerId>)>,
}

/// Where a server stands now.
pub fn standing(tank: &Tank, id: ServerId) -> Standing {
    let brief = tank.with(|run| run.world().server(id).map(Server::brief));
    Standing { generation: tank.generation(), server: brief.map(|it| (it.up, it.role, it.term, it.leader)) }
}

/// What can be asked about a server now.
pub fn about(tank: &Tank, id: ServerId) -> Vec<Asked> {
    tank.with(|run| about_server(run, id)).into_iter().map(Asked::from).collect()
}

/// An event that is shown: when it happened, and its sentence.
pub type Told = (EventId, u64, String);

/// Events in words, those that are still known.
#[must_use]
pub fn tell(tank: &Tank, events: &[EventId]) -> Vec<Told> {
    let known = events.iter().filter_map(|id| tank.event(*id));
    known.map(|event| (event.id, event.at_us, tank.sentence(&event).text.to_string())).collect()
}

/// An answer as it was given: time may go on while it is read.
#[derive(Debug, PartialEq)]
pub struct Given {
    pub answer: Answer,
    /// After how many events, and when.
    pub events: u64,
    pub at_us: u64,
    /// The events that show it.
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

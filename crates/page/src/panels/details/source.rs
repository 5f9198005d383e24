//! Reads from the run the details of an event, a link, a message, a client and an entry.

use crate::labels::{LabelledValue, line, outcome_text, payload_text, truncate_with_ellipsis};
use crate::panels::why_questions::{DescribedEvent, describe_events};
use crate::state::run_store::RunStore;
use std::collections::VecDeque;
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_explain::why_questions::{
    LogEntryRef, QuestionAnswer, QuestionAtEvent, RunQuestion, arrival, entry_history, reply_to,
    request_events,
};
use wavetank_raft::{Index, Payload, ServerId, ServerSet, Term};
use wavetank_sim::{
    ClientId, Endpoint, Event, EventId, NetworkLinkOptions, PacketContent, PacketName, Server, ServerSummary,
};
use wavetank_timeline::{BranchId, Run};

/// How many earlier events may contribute to an event's sentence.
const CONTEXT_EVENTS: u64 = 500;

/// Which run is shown, and which branch of it.
pub fn shown_branch(run_store: &RunStore) -> (u64, BranchId) {
    (run_store.generation(), run_store.with_timeline(|timeline| timeline.branch().id()))
}

/// Returns an event of the current branch with its description, even if it is later than the time shown.
pub fn event(run_store: &RunStore, id: EventId) -> Option<(Arc<Event>, String)> {
    // The description needs the preceding events as context.
    let from = id.0.saturating_sub(CONTEXT_EVENTS);
    let trace: VecDeque<_> = run_store
        .with_timeline(|timeline| timeline.trace(from, id.0 + 1, CONTEXT_EVENTS as usize + 1))
        .into();
    let event = trace.back().filter(|event| event.id == id).cloned()?;
    let servers = run_store.server_count();
    let text = sentence(&event, EventDescriptionContext { servers, trace: &trace }).to_string();
    Some((event, text))
}

/// One direction of a link.
#[derive(PartialEq)]
pub struct LinkDirectionView {
    pub from: ServerId,
    pub to: ServerId,
    pub cut: bool,
    pub link: NetworkLinkOptions,
    /// The number of messages in flight in this direction.
    pub in_flight: usize,
}

/// Both directions of the link between two servers.
pub fn link_directions(run_store: &RunStore, a: ServerId, b: ServerId) -> [LinkDirectionView; 2] {
    run_store.with_run(|run| {
        let network = run.world().network();
        let way = |from, to| {
            let (start, end) = (Endpoint::Server(from), Endpoint::Server(to));
            let in_flight = network.between(start, end).count();
            LinkDirectionView {
                from,
                to,
                cut: network.is_cut(start, end),
                link: network.link(start, end),
                in_flight,
            }
        };
        [way(a, b), way(b, a)]
    })
}

/// The content and delivery status of a message in flight.
#[derive(Clone, PartialEq)]
pub struct InFlightMessageView {
    pub content: PacketContent,
    pub cause: EventId,
    pub arrives_us: u64,
    pub held: bool,
    pub lost: bool,
}

/// Returns the message with this name, or `None` if it is no longer in flight.
pub fn message_in_flight(run_store: &RunStore, name: PacketName) -> Option<InFlightMessageView> {
    run_store.with_run(|run| {
        let packet = run.world().network().packet(name)?;
        Some(InFlightMessageView {
            content: packet.content.clone(),
            cause: packet.cause,
            arrives_us: packet.arrives_us,
            held: packet.held,
            lost: packet.doomed.is_some(),
        })
    })
}

/// The state of a message's receiver, if that is a server.
pub fn receiver_state(run_store: &RunStore, name: PacketName) -> Option<ServerSummary> {
    let id = name.to.server()?;
    run_store.with_run(|run| run.world().server(id).map(Server::summary))
}

/// The event that a message would cause if it arrived now, with its sentence; or why it can't arrive. This copies the run.
pub fn if_delivered(run_store: &RunStore, name: PacketName) -> Result<(Arc<Event>, String), String> {
    run_store.with_run(|run| arrival(run, name))
}

/// The event in which a message arrived, and its reply while that is in flight.
pub fn delivery_event(run_store: &RunStore, name: PacketName) -> Option<(EventId, Option<PacketName>)> {
    run_store.with_run(|run| reply_to(run, name))
}

/// Lists a client's presumed leader, session and requests.
pub fn client_lines(run_store: &RunStore, id: ClientId) -> Option<Vec<LabelledValue>> {
    run_store.with_run(|run| client_lines_in(run, id))
}

pub fn client_lines_in(run: &Run, id: ClientId) -> Option<Vec<LabelledValue>> {
    // A local client enters the world with its first request.
    let unused = id.local_server().map(|host| wavetank_sim::Client::new(id, host));
    let client = run.world().client(id).or(unused.as_ref())?;
    let mut lines: Vec<LabelledValue> = vec![
        line(say!("panel-line-believed"), client.target),
        line(say!("panel-line-session"), say!("panel-session", open = client.has_session)),
    ];

    if let Some(call) = &client.call {
        lines.push(line(say!("panel-line-operation"), truncate_with_ellipsis(&call.op.as_typed(), 60)));
        lines.push(line(say!("panel-line-since"), LocalizedTextArgument::Moment(call.called_us)));
        lines.push(line(say!("panel-line-attempts"), call.attempts));
    }
    lines.push(line(say!("panel-line-queue"), client.queue.len()));
    for done in client.finished.iter().rev() {
        let text =
            format!("{}: {}", truncate_with_ellipsis(&done.op.as_typed(), 40), outcome_text(&done.outcome));
        lines.push(line(say!("panel-line-request-number", number = done.serial), text));
    }
    Some(lines)
}

/// The progress of a client's last request. It is cheap to read, and is the cache key for the request's
/// history.
#[derive(Clone, Copy, PartialEq)]
pub struct LastClientRequestStatus {
    /// The request under way: its number, its attempts, and whether the client waits for an answer.
    call: Option<(u32, u32, bool)>,
    /// The number of the last request that has finished.
    finished: Option<u32>,
    target: ServerId,
    committed: Index,
}

impl LastClientRequestStatus {
    /// The number of the last request, if there was one.
    pub fn serial(self) -> Option<u32> {
        self.call.map(|(serial, ..)| serial).or(self.finished)
    }
}

/// Returns the current progress of a client's last request.
pub fn request_progress(run_store: &RunStore, id: ClientId) -> Option<LastClientRequestStatus> {
    run_store.with_run(|run| {
        let client = run.world().clients().iter().find(|client| client.id == id)?;
        Some(LastClientRequestStatus {
            call: client.call.as_ref().map(|call| (call.serial, call.attempts, call.asked)),
            finished: client.finished.back().map(|done| done.serial),
            target: client.target,
            committed: run.checker().committed(),
        })
    })
}

/// Explains the status of a client's last request, and describes the events that concern it.
pub fn explain_last_request(
    run_store: &RunStore,
    id: ClientId,
    serial: u32,
) -> (QuestionAnswer, Vec<DescribedEvent>) {
    let (answer, events) = run_store.with_run(|run| {
        (QuestionAtEvent::from(RunQuestion::Client(id)).answer(run), request_events(run, id, serial))
    });
    (answer, describe_events(run_store, &events))
}

/// The servers that have stored, persisted, committed and applied an entry. Cheap enough to read in every
/// frame.
#[derive(Clone, Copy, PartialEq)]
pub struct EntryReplicationStatus {
    term: Term,
    on: ServerSet,
    durable: ServerSet,
    /// The servers whose matchIndex on some leader covers the entry.
    acknowledged: ServerSet,
    known: ServerSet,
    applied: ServerSet,
}

/// Returns the replication status of server `id`'s entry at `index`, or `None` if it has none there.
pub fn replication_status(
    run_store: &RunStore,
    id: ServerId,
    index: Index,
) -> Option<EntryReplicationStatus> {
    run_store.with_run(|run| {
        let servers = run.world().servers();
        let entry = run.world().server(id)?.node.log().get(index)?;
        let those = |has: &dyn Fn(&Server) -> bool| -> ServerSet {
            let same = servers.iter().filter(|it| it.node.log().get(index) == Some(entry));
            same.filter(|it| has(it)).map(|it| it.node.id()).collect()
        };
        let leaders = || servers.iter().filter(|it| it.up && it.node.is_leader());
        let matches = |leader: &Server, id| leader.node.progress(id).is_some_and(|it| it.matched >= index);

        Some(EntryReplicationStatus {
            term: entry.term,
            on: those(&|_| true),
            durable: those(&|it| it.node.durable_index() >= index),
            acknowledged: those(&|it| leaders().any(|leader| matches(leader, it.node.id()))),
            known: those(&|it| it.node.commit() >= index),
            applied: those(&|it| it.node.applied() >= index),
        })
    })
}

/// Explains whether an entry is committed, and lists its details.
pub fn explain_entry(
    run_store: &RunStore,
    id: ServerId,
    index: Index,
    spread: EntryReplicationStatus,
) -> (QuestionAnswer, Vec<LabelledValue>) {
    let committed = QuestionAtEvent::from(RunQuestion::Committed(LogEntryRef { index, log: Some(id) }));
    run_store.with_run(|run| (committed.answer(run), entry_lines(run, id, index, spread)))
}

/// Lists an entry's content, replication status and origin.
fn entry_lines(run: &Run, id: ServerId, index: Index, spread: EntryReplicationStatus) -> Vec<LabelledValue> {
    let EntryReplicationStatus { term, on, durable, acknowledged, known, applied } = spread;
    let payload = run.world().server(id).and_then(|it| it.node.log().get(index)).map(|entry| &entry.payload);
    let configuration = matches!(payload, Some(Payload::Configuration(_)));
    let text = payload.map(|payload| truncate_with_ellipsis(&payload_text(payload), 200)).unwrap_or_default();
    let history = entry_history(run, index, term);
    let some = |servers: ServerSet| {
        if servers.is_empty() { say!("panel-nowhere").into() } else { LocalizedTextArgument::from(servers) }
    };
    let mut lines = vec![
        line(say!("panel-line-payload", configuration), text),
        line(say!("panel-line-copies"), some(on)),
        line(say!("panel-line-on-disk"), some(durable)),
        line(say!("panel-line-acknowledged"), some(acknowledged)),
        line(say!("panel-line-committed"), some(known)),
        line(say!("panel-line-applied"), some(applied)),
        line(say!("panel-line-term"), term),
    ];

    if let Some((server, at_us, _)) = history.created {
        lines.push(line(
            say!("panel-line-created"),
            say!("panel-created", server, at = LocalizedTextArgument::Moment(at_us)),
        ));
    }
    if let Some((at_us, _)) = history.committed {
        lines.push(line(say!("panel-line-committed-at"), LocalizedTextArgument::Moment(at_us)));
    }
    lines
}

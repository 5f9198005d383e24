//! Answers questions about a client's last request and its log entry.

use super::answer::QuestionAnswer;
use super::context::QuestionContext;
use super::entries::{explain_commitment, term_of};
use super::{LogEntryRef, RunQuestion};
use crate::account::{Cluster, find_hindrance};
use crate::sentences::format_command;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{Entry, Index, Payload, ReadMode, Rule, ServerSet, Term};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{
    Client, ClientId, Event, EventId, EventKind, FinishedRequest, PacketContent, RequestOutcome,
};
use wavetank_timeline::Run;

/// What a client knows about its last request.
pub(super) fn explain_last_request(view: QuestionContext, id: ClientId) -> QuestionAnswer {
    let client = view.world().clients().iter().find(|client| client.id == id);
    // A local client enters the world with its first request.
    let unused =
        id.local_server().filter(|host| view.server(*host).is_some()).map(|host| Client::new(id, host));
    let Some(client) = client.or(unused.as_ref()) else {
        return QuestionAnswer::new(say!("answer-no-client", client = id));
    };
    let (serial, op, text) = match (&client.call, client.finished.back()) {
        (Some(call), _) => {
            let (at, server) = (LocalizedTextArgument::Moment(call.called_us), client.target);
            let again = call.attempts > 1;
            let text = say!(
                "answer-client-waits",
                client = id,
                op = &call.op,
                at,
                server,
                asked = call.asked,
                again
            );
            (call.serial, &call.op, text)
        }
        (None, Some(done)) => {
            let (outcome, output) = match &done.outcome {
                RequestOutcome::Done(output) => ("done", output.in_sentence(output.to_string())),
                RequestOutcome::Failed => ("failed", String::new()),
                RequestOutcome::Unknown => ("unknown", String::new()),
            };
            let after = LocalizedTextArgument::Time(done.returned_us - done.called_us);
            let text = say!("answer-client-knows", outcome, client = id, op = &done.op, output, after);
            (done.serial, &done.op, text)
        }
        (None, None) => return QuestionAnswer::new(say!("answer-client-idle", client = id)),
    };

    let answer = QuestionAnswer::new(text).with_events(request_events(view.run, id, serial));
    let done = client.finished.back().filter(|_| client.call.is_none());
    let answer = answer.and_some(done.and_then(|done| describe_staleness(view, done)));
    let given_up = done.filter(|done| !matches!(done.outcome, RequestOutcome::Done(_)));
    let hindrance = || given_up.and_then(|done| describe_hindrance(view, done));
    let Some(place) = locate_command(view, id, serial) else {
        // Reads may bypass the log, and failed requests are in no log, so mention only pending writes.
        let waits = client.call.is_some() && !matches!(op, Op::Get { .. });
        return if waits { answer.and(say!("answer-command-nowhere")) } else { answer.and_some(hindrance()) };
    };

    let ClientCommandEntry { index, servers, committed, term } = place;
    // Name a server's log only if the leader has a different entry at that index.
    let leaders = term_of(view, LogEntryRef { index, log: None });
    let slot = LogEntryRef { index, log: servers.iter().next().filter(|_| leaders != Some(term)) };
    let in_log = say!("answer-command-in-log", index, servers, committed);
    if given_up.is_some() && !committed {
        return answer.and(in_log).join(explain_commitment(view, slot));
    }
    answer.and_some(hindrance()).and(in_log).follow_up(RunQuestion::Committed(slot))
}

/// Says what stood in the way when a client gave up.
fn describe_hindrance(view: QuestionContext, done: &FinishedRequest) -> Option<LocalizedText> {
    let events = view.run.events();
    let end = events.iter().rposition(|event| event.finished.as_deref() == Some(done))?;
    let cluster = Cluster::before(events.range(end + 1..).map(AsRef::as_ref), view.world());
    let hindrance = find_hindrance(done, &cluster, events.range(..end).rev().map(AsRef::as_ref))?;
    Some(say!("answer-gave-up-because", why = hindrance.describe(&cluster)))
}

/// Says what a stale read has missed, and how its server came to answer it.
fn describe_staleness(view: QuestionContext, done: &FinishedRequest) -> Option<LocalizedText> {
    let key = done.op.key()?;
    let newer = match &view.run.checker().stale_read(done)?.committed {
        Some(value) => Op::put(key, value),
        None => Op::Delete { key: key.into() },
    };
    let stale = say!("answer-stale-read", newer = format_command(&newer, ReadMode::Log));

    let arrival = view.events().find(|event| event.finished.as_deref() == Some(done));
    let answered = arrival.and_then(|event| view.run.event(event.causes[0]?));
    let how = answered.map(|event| say!("answer-told", event = view.describe(event).text));
    Some(how.into_iter().fold(stale, |first, next| say!("why-more", first, next)))
}

/// Why the request that is committed at an index is committed at others too (§8).
pub(super) fn explain_repetition(view: QuestionContext, index: Index) -> QuestionAnswer {
    let checker = view.run.checker();
    let command_at = |index| match checker.entry_committed_at(index)?.0.payload {
        Payload::Command(bytes) => KvCommand::decode(&bytes).filter(|command| command.client > 0),
        _ => None,
    };
    let command = command_at(index);
    let copies =
        Vec::from_iter((1..=checker.committed().0).map(Index).filter(|at| command_at(*at) == command));
    let Some(command) = command.filter(|_| copies.len() > 1) else {
        return QuestionAnswer::new(say!("answer-not-repeated", index));
    };

    let client = ClientId(command.client);
    let has_session = command.session && view.world().rules().is_on(Rule::Sessions);
    let request = format_command(&command.op, ReadMode::Log);
    QuestionAnswer::new(say!("answer-repeated", client, request, copies = all(copies), has_session))
        .with_rule(command.session.then_some(Rule::Sessions))
        .with_events(request_events(view.run, client, command.serial))
        .follow_up(RunQuestion::Meaning("session"))
}

/// An entry with a client's command.
#[derive(Clone, Copy, PartialEq, Eq)]
struct ClientCommandEntry {
    committed: bool,
    term: Term,
    index: Index,
    /// The servers that have the entry.
    servers: ServerSet,
}

/// Finds a client's command in the logs. After a retry it may be there twice: prefers the committed entry,
/// then the newest term.
fn locate_command(view: QuestionContext, client: ClientId, serial: u32) -> Option<ClientCommandEntry> {
    let theirs = |entry: &Entry| match &entry.payload {
        Payload::Command(bytes) => KvCommand::decode(bytes)
            .is_some_and(|command| (command.client, command.serial) == (client.0, serial)),
        _ => false,
    };

    let mut best: Option<ClientCommandEntry> = None;
    for server in view.world().servers() {
        let log = server.node.log();
        for index in (log.first_index().0..=log.last_index().0).map(Index) {
            let Some(entry) = log.get(index).filter(|entry| theirs(entry)) else { continue };
            let committed =
                view.run.checker().committed_at(index).is_some_and(|(term, _)| term == entry.term);
            let rank = |place: &ClientCommandEntry| (place.committed, place.term, place.index);
            let mut place =
                ClientCommandEntry { committed, term: entry.term, index, servers: ServerSet::EMPTY };
            let same = best.filter(|best| rank(best) == rank(&place));
            place.servers = same.map_or(ServerSet::EMPTY, |best| best.servers);
            place.servers.insert(server.node.id());
            if best.is_none_or(|best| rank(&best) <= rank(&place)) {
                best = Some(place);
            }
        }
    }
    best
}

/// Returns the events of a client's request, oldest first: the sending, delivery or loss of the request and
/// its response, and the client's timeouts.
#[must_use]
pub fn request_events(run: &Run, client: ClientId, serial: u32) -> Vec<EventId> {
    let concerns = |event: &&std::sync::Arc<Event>| match &event.what {
        EventKind::Delivered { message, content } | EventKind::Dropped { message, content, .. } => {
            match content {
                PacketContent::Request { serial: of, .. } => {
                    *of == serial && message.from == wavetank_sim::Endpoint::Client(client)
                }
                PacketContent::Response { serial: of, .. } => {
                    *of == serial && message.to == wavetank_sim::Endpoint::Client(client)
                }
                PacketContent::Raft(_) => false,
            }
        }
        EventKind::Woke { client: who, serial: of, .. } => (*who, *of) == (client, serial),
        _ => false,
    };

    let mut events: Vec<EventId> = Vec::new();
    for event in run.events().iter().filter(concerns) {
        // The first cause of a message's arrival is the event that sent it.
        events.extend(event.causes[0].filter(|sent| run.event(*sent).is_some()));
        events.push(event.id);
    }

    wavetank_base::collections::sort(&mut events);
    events.dedup();
    events
}

/// Returns the serial number of the client's last request, if it has sent any.
pub(super) fn last_serial(client: &Client) -> Option<u32> {
    client.call.as_ref().map(|call| call.serial).or_else(|| client.finished.back().map(|done| done.serial))
}

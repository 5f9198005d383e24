//! Sentences for clients' requests, redirects, responses and final outcomes.

use super::term_comparison_sentences::describe_higher_term;
use crate::sentences::event_category::EventCategory;
use crate::sentences::formatting::{format_command, format_kv_output, format_request};
use crate::sentences::guards::{find_passed, find_refused};
use crate::sentences::role_changes::role_change;
use crate::sentences::sentence_builder::{EventSentenceBuilder, begin_sentence, fallback_sentence};
use crate::sentences::sentence_claims::{LogEntriesChange, SentenceClaim};
use crate::sentences::trace_context::{EventDescriptionContext, change_of};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{Index, Message, ReadMode, RoleName, Rule, ServerSet, Term};
use wavetank_sim::kv::{KvOutput, Op};
use wavetank_sim::{
    ClientId, ClientReply, Endpoint, Event, FinishedRequest, PacketName, RequestOutcome, ServerSummary,
};

/// Says that a client sends a request. A local client's name already tells where that goes.
pub(super) fn describe_sending(
    client: Endpoint,
    server: Endpoint,
    command: impl Into<LocalizedTextArgument>,
) -> LocalizedText {
    let command = command.into();
    match client {
        Endpoint::Client(id) if id.local_server().map(Endpoint::Server) == Some(server) => {
            say!("deed-submitted-here", client, command)
        }
        _ => say!("deed-submitted", client, server, command),
    }
}

/// Describes the arrival of a client's request at a server.
pub(crate) fn describe_request(
    event: &Event,
    name: PacketName,
    op: &Op,
    mode: ReadMode,
) -> EventSentenceBuilder {
    let (client, server) = (name.from, name.to);
    let (request, command) = (format_request(op, mode), format_command(op, mode));
    let Some(change) = &event.change else {
        return begin_sentence(EventCategory::Client, &["§8"], describe_sending(client, server, command));
    };

    let now = *change.after;
    if mode == ReadMode::Local && matches!(op, Op::Get { .. }) {
        let text = say!("deed-read-local", server, client, request, applied = now.applied);
        return begin_sentence(EventCategory::Client, &["D6.4"], text);
    }
    if now.role == RoleName::Leader {
        return describe_request_at_leader(event, name, op, mode, *change.before, now);
    }

    let text = match now.leader {
        Some(leader)
            if sends_to(event, Endpoint::Server(leader))
                || (mode == ReadMode::Follower && event.waiting > 0) =>
        {
            say!(
                "deed-read-follower",
                waits = !sends_to(event, Endpoint::Server(leader)),
                server,
                client,
                request,
                leader
            )
        }
        Some(leader) => say!("deed-redirects", server, client = name_client(client, server), leader, command),
        None => say!("deed-turns-away", server, client = name_client(client, server), command),
    };
    begin_sentence(EventCategory::Client, &["§8"], text)
}

/// Names a client in a sentence whose subject is `server`.
fn name_client(client: Endpoint, server: Endpoint) -> LocalizedTextArgument {
    let is_own = server.server().is_some_and(|id| client == Endpoint::Client(ClientId::local_to(id)));
    if is_own { say!("deed-own-client").into() } else { client.into() }
}

/// Whether the event sent a message to `to`.
fn sends_to(event: &Event, to: Endpoint) -> bool {
    event.sent.iter().any(|sent| sent.to == to)
}

fn describe_request_at_leader(
    event: &Event,
    name: PacketName,
    op: &Op,
    mode: ReadMode,
    before: ServerSummary,
    now: ServerSummary,
) -> EventSentenceBuilder {
    let (client, server) = (name.from, name.to);
    let (request, command) = (format_request(op, mode), format_command(op, mode));
    if mode != ReadMode::Log {
        return describe_read(event, name, request, mode, now);
    }
    if now.last_index == before.last_index
        && let Some(to) = now.transferring
    {
        let text = say!("deed-waits-for-transfer", server, to, client, request);
        return begin_sentence(EventCategory::Client, &["D3.10"], text);
    }

    let (index, to) = (now.last_index, sent_to(event));
    let sent = !to.is_empty();
    let text = say!("deed-appended", sent, server, command, index, to);
    begin_sentence(EventCategory::Client, &["§5.3"], text)
        .at_index(index)
        .with_claims(append_claim(event, index))
}

/// Describes the arrival of a follower's ReadIndex request (D6.4).
pub(crate) fn describe_read_index_request(event: &Event, message: &Message) -> EventSentenceBuilder {
    let (before, now) = change_of(event);
    let how = if now.role != RoleName::Leader || now.term != message.term {
        let deposed = before.role != now.role && message.term > before.term;
        if deposed { "deposed" } else { "notLeader" }
    } else if find_refused(event, Rule::ReadAfterOwnTermCommit).is_some() {
        "waits"
    } else {
        "noted"
    };

    let (leader, follower, term, commit) = (message.to, message.from, message.term, now.commit);
    let text = say!("deed-index-asked", how, follower, leader, term, commit);
    begin_sentence(EventCategory::Client, &["D6.4"], text)
        .at_index(now.commit)
        .with_claims(role_change(event))
}

/// Describes the arrival of the leader's reply to a ReadIndex request (D6.4).
pub(crate) fn describe_read_index_reply(
    event: &Event,
    message: &Message,
    asked: Term,
    index: Option<Index>,
) -> EventSentenceBuilder {
    if let Some(draft) = describe_higher_term(event, message) {
        return draft;
    }

    let (_, now) = change_of(event);
    let answers = event.sent.iter().any(|name| matches!(name.to, Endpoint::Client(_)));
    let how = match index {
        Some(_) if answers => "answers",
        Some(index) if now.applied < index => "waits",
        Some(_) => "late",
        None => "none",
    };

    let (leader, follower, applied) = (message.from, message.to, now.applied);
    let index = index.unwrap_or_default();
    let text = say!("deed-index-came", how, leader, follower, index, applied, term = asked);
    begin_sentence(EventCategory::Client, &["D6.4"], text)
}

/// Describes how a leader handles a read that bypasses the log.
fn describe_read(
    event: &Event,
    name: PacketName,
    request: LocalizedText,
    mode: ReadMode,
    now: ServerSummary,
) -> EventSentenceBuilder {
    let (client, server, commit) = (name.from, name.to, now.commit);
    let (done, to) = (sends_to(event, client), sent_to(event));
    let (section, how) = if done && find_passed(event, Rule::ReadConfirmed).is_none() {
        ("D6.4.1", "lease")
    } else if done {
        ("D6.4", "now")
    } else if find_refused(event, Rule::ReadAfterOwnTermCommit).is_some() {
        ("D6.4", "ownTerm")
    } else if to.is_empty() {
        ("D6.4", "nextRound")
    } else {
        ("D6.4", if mode == ReadMode::Lease { "noLease" } else { "round" })
    };

    let text = say!("deed-read", how, server, client, request, commit, to);
    begin_sentence(EventCategory::Client, &[section], text).at_index(commit)
}

/// Returns the claim that the event's server appended an entry at `index`.
pub(crate) fn append_claim(event: &Event, index: Index) -> Option<SentenceClaim> {
    event.server.map(|server| SentenceClaim::Entries {
        server,
        from: index,
        to: index,
        fate: LogEntriesChange::Stored,
    })
}

/// Returns the servers to which the event sent messages.
pub(crate) fn sent_to(event: &Event) -> ServerSet {
    event.sent.iter().filter_map(|name| name.to.server()).collect()
}

/// Describes the arrival of a response at a client.
pub(crate) fn describe_response(
    event: &Event,
    name: PacketName,
    answer: &ClientReply,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    let (server, client) = (name.from, name.to);
    let ended = matches!(answer, ClientReply::Done(KvOutput::NoSession | KvOutput::Outdated));
    if let Some(finished) = &event.finished {
        return describe_final_response(server, finished, ended);
    }

    let next = event.sent.first().map(|name| name.to);
    let done = matches!(answer, ClientReply::Done(_));
    if next.is_none() && (done || pending_target(scene, event, client) != Some(server)) {
        return begin_sentence(EventCategory::Client, &["§8"], say!("deed-answered-late", server, client));
    }

    let is_local = matches!(client, Endpoint::Client(id) if id.is_local());
    let text = match (answer, next) {
        (ClientReply::NotLeader(Some(leader)), Some(next)) => {
            say!("deed-told-leader", server, client, leader = *leader, next)
        }
        (ClientReply::NotLeader(Some(leader)), None) if is_local && Endpoint::Server(*leader) != server => {
            say!("deed-cannot-follow", client, leader = *leader)
        }
        (ClientReply::NotLeader(_), _) => say!("deed-told-wait", server, client),
        (ClientReply::Done(_), Some(next)) if ended => say!("deed-told-session-ended", server, client, next),
        (ClientReply::Done(_), Some(next)) => say!("deed-told-session", server, client, next),
        _ => say!("deed-told-erased", server, client),
    };

    let sections = if done { &["D6.3"] } else { &["§8"] };
    begin_sentence(EventCategory::Client, sections, text).with_claims(claim_of_request(event, false))
}

/// Describes the response that ends a client's request.
fn describe_final_response(
    server: Endpoint,
    finished: &FinishedRequest,
    ended: bool,
) -> EventSentenceBuilder {
    let client = finished.client;
    if ended {
        let text = say!("deed-answered-ended", server, client);
        return begin_sentence(EventCategory::Client, &["D6.3"], text).and(describe_outcome(finished));
    }
    let RequestOutcome::Done(output) = &finished.outcome else {
        let text = say!("deed-answered-last", server, client);
        return begin_sentence(EventCategory::Client, &["§8"], text).and(describe_outcome(finished));
    };

    let how = match output {
        KvOutput::Done => "done",
        KvOutput::Value(None) => "nothing",
        _ => "other",
    };
    let (command, output) = (format_command(&finished.op, ReadMode::Log), format_kv_output(output));
    begin_sentence(
        EventCategory::Client,
        &["§8"],
        say!(
            "deed-answered",
            how,
            server,
            client = name_client(Endpoint::Client(client), server),
            command,
            output
        ),
    )
}

/// Returns the server that the client contacted last, or `None` if its request has ended.
fn pending_target(scene: EventDescriptionContext, event: &Event, client: Endpoint) -> Option<Endpoint> {
    let over =
        |other: &Event| other.finished.as_ref().is_some_and(|over| Endpoint::Client(over.client) == client);
    let asked = |other: &Event| other.sent.iter().rev().find(|name| name.from == client).map(|name| name.to);
    scene.before(event.id).find_map(|other| asked(other).map(Some).or(over(other).then_some(None))).flatten()
}

/// Returns the claim that a client sent a request in this event, if one did.
fn claim_of_request(event: &Event, again: bool) -> Option<SentenceClaim> {
    event.sent.first().and_then(|name| match (name.from, name.to) {
        (Endpoint::Client(client), Endpoint::Server(server)) => {
            Some(SentenceClaim::Asks { client, server, again })
        }
        _ => None,
    })
}

/// Describes the outcome of a finished request, as the client knows it.
fn describe_outcome(finished: &FinishedRequest) -> LocalizedText {
    let (outcome, output) = match &finished.outcome {
        RequestOutcome::Done(output) => ("done", format_kv_output(output)),
        RequestOutcome::Failed => ("failed", String::new()),
        RequestOutcome::Unknown => ("unknown", String::new()),
    };
    let command = format_command(&finished.op, ReadMode::Log);
    say!("deed-outcome", outcome, client = finished.client, command, output)
}

/// Describes the expiry of a client's timer: it retries or gives up.
pub(crate) fn describe_wakeup(event: &Event, client: ClientId, timed_out: bool) -> EventSentenceBuilder {
    if let Some(finished) = &event.finished {
        return begin_sentence(EventCategory::Client, &["§8"], describe_outcome(finished));
    }
    // A client that does not give up asks again, unless it is a local one whose server is down.
    let Some(name) = event.sent.first() else {
        return match client.local_server() {
            Some(server) => {
                begin_sentence(EventCategory::Client, &["§8"], say!("deed-cannot-connect", client, server))
            }
            None => fallback_sentence(EventCategory::Client, "§8"),
        };
    };
    let text = say!("deed-woke-asks", timed_out, client, server = name.to);
    begin_sentence(EventCategory::Client, &["§8"], text).with_claims(claim_of_request(event, true))
}

/// Describes a tick of the workload: the client sends a new request, unless one is pending.
pub(crate) fn describe_workload_tick(event: &Event, client: ClientId) -> EventSentenceBuilder {
    let text = match event.sent.first() {
        Some(name) => say!("deed-ticked", client, server = name.to),
        None => say!("deed-ticked-busy", client),
    };
    begin_sentence(EventCategory::Client, &["§8"], text).with_claims(claim_of_request(event, false))
}

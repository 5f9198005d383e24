//! Sentences for clients' requests, redirects, responses and final outcomes.

use super::claim::{Claim, Fate};
use super::draft::{Draft, bare, draft};
use super::guards::{passed, refused};
use super::kind::Kind;
use super::roles::role_change;
use super::scene::{Scene, change_of};
use super::terms::only_a_term;
use super::words::{command, request, result};
use crate::i18n::{Said, say};
use crate::kv::{Op, Output};
use crate::raft::{Index, Message, ReadMode, RoleName, Rule, ServerSet, Term};
use crate::sim::{
    Action, Answer, Brief, ClientId, Content, Endpoint, Event, Finished, Outcome, PacketName, What,
};

/// Whether an event is a step of a request that an action submitted, as opposed to one of the background workload.
pub(super) fn is_step_of_submitted(event: &Event, scene: Scene) -> bool {
    let Some(client) = step_of(event) else { return false };
    // Clients other than the user's also run the workload, so check where the latest request came from.
    let by_action = |other: &Event| match other.what {
        What::Acted { action: Action::Submit { client: Some(by), .. }, refused: None } if by == client => {
            Some(true)
        }
        What::Ticked { client: by } if by == client && !other.sent.is_empty() => Some(false),
        _ => None,
    };
    client == ClientId::PERSON || scene.before(event.id).find_map(by_action) == Some(true)
}

/// Returns the client whose request arrives, is queued, is lost or ends in this event. A redirect does not
/// count, since it only repeats the server's decision.
fn step_of(event: &Event) -> Option<ClientId> {
    let (What::Delivered { message, content: Content::Request { .. } }
    | What::Dropped { message, .. }
    | What::Queued { message, .. }) = &event.what
    else {
        return event.finished.as_ref().map(|finished| finished.client);
    };
    match (message.from, message.to) {
        (Endpoint::Client(client), _) | (_, Endpoint::Client(client)) => Some(client),
        _ => None,
    }
}

/// Describes the arrival of a client's request at a server.
pub(super) fn asked(event: &Event, name: PacketName, op: &Op, mode: ReadMode) -> Draft {
    let (client, server) = (name.from, name.to);
    let (request, command) = (request(op, mode), command(op, mode));
    let Some(change) = &event.change else {
        return draft(Kind::Client, &["§8"], say!("deed-submitted", client, server, command));
    };

    let now = *change.after;
    if mode == ReadMode::Local && matches!(op, Op::Get { .. }) {
        let text = say!("deed-read-local", server, client, request, applied = now.applied);
        return draft(Kind::Client, &["D6.4"], text);
    }
    if now.role == RoleName::Leader {
        return by_leader(event, name, op, mode, *change.before, now);
    }

    let text = match now.leader {
        Some(leader)
            if asks(event, Endpoint::Server(leader)) || (mode == ReadMode::Follower && event.waiting > 0) =>
        {
            say!(
                "deed-read-follower",
                waits = !asks(event, Endpoint::Server(leader)),
                server,
                client,
                request,
                leader
            )
        }
        Some(leader) => say!("deed-redirects", server, client, leader, command),
        None => say!("deed-turns-away", server, client, command),
    };
    draft(Kind::Client, &["§8"], text)
}

/// Whether the event sent a message to `to`.
fn asks(event: &Event, to: Endpoint) -> bool {
    event.sent.iter().any(|sent| sent.to == to)
}

fn by_leader(event: &Event, name: PacketName, op: &Op, mode: ReadMode, before: Brief, now: Brief) -> Draft {
    let (client, server) = (name.from, name.to);
    let (request, command) = (request(op, mode), command(op, mode));
    if mode != ReadMode::Log {
        return read(event, name, request, mode, now);
    }
    if now.last_index == before.last_index
        && let Some(to) = now.transferring
    {
        let text = say!("deed-waits-for-transfer", server, to, client, request);
        return draft(Kind::Client, &["D3.10"], text);
    }

    let (index, to) = (now.last_index, sent_to(event));
    let sent = !to.is_empty();
    let text = say!("deed-appended", sent, server, command, index, to);
    draft(Kind::Client, &["§5.3"], text).at(index).claim(appended(event, index))
}

/// Describes the arrival of a follower's ReadIndex request (D6.4).
pub(super) fn index_asked(event: &Event, said: &Message) -> Draft {
    let (before, now) = change_of(event);
    let how = if now.role != RoleName::Leader || now.term != said.term {
        let deposed = before.role != now.role && said.term > before.term;
        if deposed { "deposed" } else { "notLeader" }
    } else if refused(event, Rule::ReadAfterOwnTermCommit).is_some() {
        "waits"
    } else {
        "noted"
    };

    let (leader, follower, term, commit) = (said.to, said.from, said.term, now.commit);
    let text = say!("deed-index-asked", how, follower, leader, term, commit);
    draft(Kind::Client, &["D6.4"], text).at(now.commit).claim(role_change(event))
}

/// Describes the arrival of the leader's reply to a ReadIndex request (D6.4).
pub(super) fn index_came(event: &Event, said: &Message, asked: Term, index: Option<Index>) -> Draft {
    if let Some(draft) = only_a_term(event, said) {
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

    let (leader, follower, applied) = (said.from, said.to, now.applied);
    let index = index.unwrap_or_default();
    let text = say!("deed-index-came", how, leader, follower, index, applied, term = asked);
    draft(Kind::Client, &["D6.4"], text)
}

/// Describes how a leader handles a read that bypasses the log.
fn read(event: &Event, name: PacketName, request: Said, mode: ReadMode, now: Brief) -> Draft {
    let (client, server, commit) = (name.from, name.to, now.commit);
    let (done, to) = (asks(event, client), sent_to(event));
    let (section, how) = if done && passed(event, Rule::ReadConfirmed).is_none() {
        ("D6.4.1", "lease")
    } else if done {
        ("D6.4", "now")
    } else if refused(event, Rule::ReadAfterOwnTermCommit).is_some() {
        ("D6.4", "ownTerm")
    } else if to.is_empty() {
        ("D6.4", "nextRound")
    } else {
        ("D6.4", if mode == ReadMode::Lease { "noLease" } else { "round" })
    };

    let text = say!("deed-read", how, server, client, request, commit, to);
    draft(Kind::Client, &[section], text).at(commit)
}

/// Returns the claim that the event's server appended an entry at `index`.
pub(super) fn appended(event: &Event, index: Index) -> Option<Claim> {
    event.server.map(|server| Claim::Entries { server, from: index, to: index, fate: Fate::Stored })
}

/// Returns the servers to which the event sent messages.
pub(super) fn sent_to(event: &Event) -> ServerSet {
    event.sent.iter().filter_map(|name| name.to.server()).collect()
}

/// Describes the arrival of a response at a client.
pub(super) fn answered(event: &Event, name: PacketName, answer: &Answer, scene: Scene) -> Draft {
    let (server, client) = (name.from, name.to);
    let ended = matches!(answer, Answer::Done(Output::NoSession | Output::Outdated));
    if let Some(finished) = &event.finished {
        return last_answer(server, finished, ended);
    }

    let next = event.sent.first().map(|name| name.to);
    let done = matches!(answer, Answer::Done(_));
    if next.is_none() && (done || asked_last(scene, event, client) != Some(server)) {
        return draft(Kind::Client, &["§8"], say!("deed-answered-late", server, client));
    }

    let text = match (answer, next) {
        (Answer::NotLeader(Some(leader)), Some(next)) => {
            say!("deed-told-leader", server, client, leader = *leader, next)
        }
        (Answer::NotLeader(_), _) => say!("deed-told-wait", server, client),
        (Answer::Done(_), Some(next)) if ended => say!("deed-told-session-ended", server, client, next),
        (Answer::Done(_), Some(next)) => say!("deed-told-session", server, client, next),
        _ => say!("deed-told-erased", server, client),
    };

    let sections = if done { &["D6.3"] } else { &["§8"] };
    draft(Kind::Client, sections, text).claim(claim_of_request(event, false))
}

/// Describes the response that ends a client's request.
fn last_answer(server: Endpoint, finished: &Finished, ended: bool) -> Draft {
    let client = finished.client;
    if ended {
        let text = say!("deed-answered-ended", server, client);
        return draft(Kind::Client, &["D6.3"], text).and(known(finished));
    }
    let Outcome::Done(output) = &finished.outcome else {
        let text = say!("deed-answered-last", server, client);
        return draft(Kind::Client, &["§8"], text).and(known(finished));
    };

    let how = match output {
        Output::Done => "done",
        Output::Value(None) => "nothing",
        _ => "other",
    };
    let (command, output) = (command(&finished.op, ReadMode::Log), result(output));
    draft(Kind::Client, &["§8"], say!("deed-answered", how, server, client, command, output))
}

/// Returns the server that the client contacted last, or `None` if its request has ended.
fn asked_last(scene: Scene, event: &Event, client: Endpoint) -> Option<Endpoint> {
    let over =
        |other: &Event| other.finished.as_ref().is_some_and(|over| Endpoint::Client(over.client) == client);
    let asked = |other: &Event| other.sent.iter().rev().find(|name| name.from == client).map(|name| name.to);
    scene.before(event.id).find_map(|other| asked(other).map(Some).or(over(other).then_some(None))).flatten()
}

/// Returns the claim that a client sent a request in this event, if one did.
fn claim_of_request(event: &Event, again: bool) -> Option<Claim> {
    event.sent.first().and_then(|name| match (name.from, name.to) {
        (Endpoint::Client(client), Endpoint::Server(server)) => Some(Claim::Asks { client, server, again }),
        _ => None,
    })
}

/// Describes the outcome of a finished request, as the client knows it.
fn known(finished: &Finished) -> Said {
    let (outcome, output) = match &finished.outcome {
        Outcome::Done(output) => ("done", result(output)),
        Outcome::Failed => ("failed", String::new()),
        Outcome::Unknown => ("unknown", String::new()),
    };
    let command = command(&finished.op, ReadMode::Log);
    say!("deed-outcome", outcome, client = finished.client, command, output)
}

/// Describes the expiry of a client's timer: it retries or gives up.
pub(super) fn woke(event: &Event, client: ClientId, timed_out: bool) -> Draft {
    if let Some(finished) = &event.finished {
        return draft(Kind::Client, &["§8"], known(finished));
    }
    // A client that does not give up asks again.
    let Some(name) = event.sent.first() else { return bare(Kind::Client, "§8") };
    let text = say!("deed-woke-asks", timed_out, client, server = name.to);
    draft(Kind::Client, &["§8"], text).claim(claim_of_request(event, true))
}

/// Describes a tick of the workload: the client sends a new request, unless one is pending.
pub(super) fn ticked(event: &Event, client: ClientId) -> Draft {
    let text = match event.sent.first() {
        Some(name) => say!("deed-ticked", client, server = name.to),
        None => say!("deed-ticked-busy", client),
    };
    draft(Kind::Client, &["§8"], text).claim(claim_of_request(event, false))
}

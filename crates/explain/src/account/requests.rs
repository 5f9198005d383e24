//! Whose request a message or an entry is.

use wavetank_raft::{Index, Payload, ServerId};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{Action, ClientId, Endpoint, Event, EventKind, PacketContent, PacketName};
use wavetank_timeline::Run;

/// The most committed entries that are searched for a write.
pub(super) const SEARCHED_MAX: usize = 64;

/// Returns the client that sends a request in this event, and the server that it asks.
pub(super) fn find_request(event: &Event) -> Option<(ClientId, ServerId)> {
    match *event.sent.first()? {
        PacketName { from: Endpoint::Client(client), to: Endpoint::Server(server), .. } => {
            Some((client, server))
        }
        _ => None,
    }
}

/// Returns the client at which an event happens, or whose message it loses.
pub(super) fn find_client(event: &Event) -> Option<ClientId> {
    match &event.what {
        EventKind::Acted { action: Action::Submit { client, .. }, refused: None } => {
            Some(client.unwrap_or(ClientId::PERSON))
        }
        EventKind::Woke { client, .. } => Some(*client),
        EventKind::Delivered { message, content } if event.server.is_none() => {
            Some(identify_request(*message, content)?.0)
        }
        EventKind::Dropped { message, content, .. } => Some(identify_request(*message, content)?.0),
        _ => None,
    }
}

/// Returns the client and the serial number of a request or its response.
pub(super) fn identify_request(name: PacketName, content: &PacketContent) -> Option<(ClientId, u32)> {
    match (content, name.from, name.to) {
        (PacketContent::Request { serial, .. }, Endpoint::Client(client), _)
        | (PacketContent::Response { serial, .. }, _, Endpoint::Client(client)) => Some((client, *serial)),
        _ => None,
    }
}

/// Returns the client and the serial number of an entry's command. A proposed command has neither.
pub(super) fn identify_entry(payload: &Payload) -> Option<(ClientId, u32)> {
    let Payload::Command(bytes) = payload else { return None };
    let command = KvCommand::decode(bytes).filter(|command| command.client > 0)?;
    Some((ClientId(command.client), command.serial))
}

/// Returns the command that is committed at an index.
pub(super) fn find_committed(run: &Run, index: Index) -> Option<KvCommand> {
    let Payload::Command(bytes) = run.checker().entry_committed_at(index)?.0.payload else { return None };
    KvCommand::decode(&bytes)
}

/// Finds the latest entry after index `after`, up to the committed `last`, that changes a value or the members.
pub(super) fn find_last_change(run: &Run, after: Index, last: Index) -> Option<Index> {
    (after.0 + 1..=last.0).rev().take(SEARCHED_MAX).map(Index).find(|index| {
        match find_committed(run, *index) {
            Some(command) => is_write(&command),
            None => run
                .checker()
                .entry_committed_at(*index)
                .is_some_and(|(entry, _)| entry.payload != Payload::Noop),
        }
    })
}

pub(super) fn is_write(command: &KvCommand) -> bool {
    !matches!(command.op, Op::Get { .. } | Op::Register { .. })
}

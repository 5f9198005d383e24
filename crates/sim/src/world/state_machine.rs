//! The application around a Raft node: it accepts client requests, applies committed entries to the store,
//! and takes and restores snapshots.

use super::{EventDraft, World, WorldObserver};
use crate::event::{EventId, ExecutedSessionCommand};
use crate::ids::ClientId;
use crate::kv::{KvApplyResult, KvCommand, KvStore, Op};
use crate::packet_content::ClientReply;
use crate::server::PendingClientRead;
use std::sync::Arc;
use wavetank_raft::{Entry, Index, Input, Payload, ReadId, ReadMode, Rule, ServerId, Snapshot, rules};

impl World {
    /// Handles a client's request: a read that bypasses the log, or a command to append. During a leadership
    /// transfer, commands are held back (D3.10).
    pub(super) fn receive_request<W: WorldObserver>(
        &mut self,
        id: ServerId,
        client: ClientId,
        command: KvCommand,
        mode: ReadMode,
        draft: &mut EventDraft,
        observer: &mut W,
    ) {
        let server = &mut self.servers[id.slot()];
        match command {
            KvCommand { op: Op::Get { key }, serial, .. } if mode != ReadMode::Log => {
                let read = ReadId(u64::from(client.0) << 32 | u64::from(serial));
                server.reads.insert(read, PendingClientRead { client, serial, key });
                self.on_server(id, Input::ReadAsked(read, mode), draft, observer);
            }
            command if server.node.transferring().is_some() => server.held.push((client, command)),
            command => self.propose(id, client, &command, draft, observer),
        }
    }

    fn propose<W: WorldObserver>(
        &mut self,
        id: ServerId,
        client: ClientId,
        command: &KvCommand,
        draft: &mut EventDraft,
        observer: &mut W,
    ) {
        draft.request = Some((client, command.serial));
        let payload = Payload::Command(command.encode());
        self.on_server(id, Input::Proposed(vec![payload]), draft, observer);
        draft.request = None;
    }

    /// Proposes the commands held back during a leadership transfer, once it is over. A server that is no
    /// longer the leader redirects their clients.
    pub(super) fn propose_held<W: WorldObserver>(
        &mut self,
        id: ServerId,
        draft: &mut EventDraft,
        observer: &mut W,
    ) {
        let server = &mut self.servers[id.slot()];
        if server.held.is_empty() || server.node.transferring().is_some() {
            return;
        }

        for (client, command) in std::mem::take(&mut server.held) {
            self.propose(id, client, &command, draft, observer);
        }
    }

    /// Applies the log to the state machine, and answers the clients whose requests these were.
    pub(super) fn apply_committed<W: WorldObserver>(
        &mut self,
        id: ServerId,
        upto: Index,
        event: EventId,
        observer: &mut W,
    ) {
        while self.servers[id.slot()].applied < upto {
            let server = &mut self.servers[id.slot()];
            let index = server.applied.next();
            server.applied = index;

            let Some(Entry { term, payload }) = server.node.log().get(index) else { continue };
            let term = *term;
            let output = match payload {
                Payload::Command(bytes) => {
                    decode_command_cached(&mut self.last_decoded, bytes).map(|command| {
                        let once = is_deduplicated(&server.store, command, self.rules, observer);
                        let KvApplyResult { output, carried_out } =
                            server.store.apply(index.0, command, once);
                        if carried_out && command.session {
                            let KvCommand { client, serial, .. } = *command;
                            self.took_effect.push(ExecutedSessionCommand {
                                index,
                                client: ClientId(client),
                                serial,
                            });
                        }
                        output
                    })
                }
                Payload::Noop | Payload::Configuration(_) => None,
            };

            if let Some(request) = server.requests.remove(&index) {
                let answer = match output {
                    Some(output) if request.term == term => ClientReply::Done(output),
                    _ => ClientReply::Erased,
                };
                self.answer(id, request.client, request.serial, answer, event);
            }
        }
    }

    /// Hands the server a snapshot of its state machine as it is now.
    pub(super) fn take_snapshot<W: WorldObserver>(
        &mut self,
        id: ServerId,
        draft: &mut EventDraft,
        observer: &mut W,
    ) {
        let server = &self.servers[id.slot()];
        let (index, data) = (server.applied, server.store.encode());
        self.on_server(id, Input::SnapshotTaken(index, data), draft, observer);
    }

    /// Replaces the state machine with a leader's snapshot. The results of requests that it covers are
    /// unknown here, so their clients time out and retry.
    pub(super) fn restore_snapshot<W: WorldObserver>(
        &mut self,
        id: ServerId,
        snapshot: &Snapshot,
        observer: &mut W,
    ) {
        let store = KvStore::decode(&snapshot.data).unwrap_or_default();
        let sessions = store.sessions().len() as u32;
        let server = &mut self.servers[id.slot()];
        let kept = rules::choose(self.rules, observer, Rule::SnapshotCarriesSessions, sessions, 0);
        server.store = if kept == sessions { store } else { store.without_sessions() };

        server.applied = snapshot.index;
        server.requests.retain(|index, _| *index > snapshot.index);
    }

    /// Answers a read that did not go through the log.
    pub(super) fn answer_read(
        &mut self,
        id: ServerId,
        read: ReadId,
        answer: impl FnOnce(&str, &KvStore) -> ClientReply,
        event: EventId,
    ) {
        let server = &mut self.servers[id.slot()];
        if let Some(PendingClientRead { client, serial, key }) = server.reads.remove(&read) {
            let answer = answer(&key, &server.store);
            self.answer(id, client, serial, answer, event);
        }
    }
}

/// Decodes a command, with `last` as a cache of one entry.
fn decode_command_cached<'a>(
    last: &'a mut Option<(Arc<[u8]>, Arc<KvCommand>)>,
    bytes: &Arc<[u8]>,
) -> Option<&'a KvCommand> {
    if last.as_ref().is_none_or(|(known, _)| !Arc::ptr_eq(known, bytes)) {
        *last = Some((Arc::clone(bytes), Arc::new(KvCommand::decode(bytes)?)));
    }
    last.as_ref().map(|(_, command)| &**command)
}

/// Whether a command is checked against its session, so that it takes effect at most once (D6.3).
fn is_deduplicated<W: WorldObserver>(
    store: &KvStore,
    command: &KvCommand,
    rules: rules::Rules,
    observer: &mut W,
) -> bool {
    if !command.session {
        return false;
    }

    let session = store.sessions().get(&command.client);
    let fresh = session.is_some_and(|session| !session.ended && session.serial < command.serial);
    let known = session.map_or(0, |session| session.serial);
    fresh || !rules::guard(rules, observer, Rule::Sessions, false, command.serial, known)
}

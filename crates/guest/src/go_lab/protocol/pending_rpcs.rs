//! Tracks the pending RPCs of a Go solution. Each ends either with its reply, or with a failure because a
//! message was lost.

use super::kit_protocol::{GoKitMessage, PaperRpcKind};
use super::rpc_conversion::SentRpcMessage;
use std::collections::{BTreeMap, HashMap};
use wavetank_raft::{Message, ServerId, Term};
use wavetank_sim::{Action, Event, EventKind, PacketName};

#[derive(Default)]
pub struct PendingRpcs {
    /// The messages that are in flight or await a reply, by the ids that the Go process gave them.
    messages: HashMap<u64, SentRpcMessage>,
    packets: HashMap<PacketName, u64>,
    /// The messages of the current event, which the simulator has not named yet.
    outgoing: Vec<u64>,
    /// The requests whose handlers have not returned, and their servers. A crash loses them.
    handling: BTreeMap<u64, ServerId>,
    lost: BTreeMap<ServerId, Vec<u64>>,
}

impl PendingRpcs {
    pub fn get(&self, id: u64) -> Option<&SentRpcMessage> {
        self.messages.get(&id)
    }

    pub fn find(&self, packet: PacketName) -> Option<u64> {
        self.packets.get(&packet).copied()
    }

    /// Whether a handler of this server has not returned. That of InstallSnapshot does not count: it may wait
    /// for the service, and no rule depends on its reply.
    pub fn is_handling(&self, server: ServerId) -> bool {
        let is_snapshot = |id: u64| self.get(id).is_some_and(|it| it.is(PaperRpcKind::InstallSnapshot));
        self.handling.iter().any(|(id, at)| *at == server && !is_snapshot(*id))
    }

    pub fn take_lost(&mut self, caller: ServerId) -> Vec<u64> {
        self.lost.remove(&caller).unwrap_or_default()
    }

    /// Marks a message as delivered, and returns it. `None` for a reply whose caller has crashed since.
    pub fn deliver(&mut self, id: u64) -> Option<SentRpcMessage> {
        let sent = self.messages.get(&id)?;
        if sent.is_reply() {
            return self.messages.remove(&id).filter(|reply| reply.is_awaited);
        }
        self.handling.insert(id, sent.mail.message.to);
        Some(sent.clone())
    }

    /// Decodes and stores the messages that a server has sent, and returns them.
    pub fn send(&mut self, from: ServerId, term: Term, sent: Vec<GoKitMessage>) -> Vec<SentRpcMessage> {
        let mut add = |message: GoKitMessage| {
            let to = ServerId::new(message.to.checked_add(1)?)?;
            let request = message.answers.and_then(|request| {
                self.handling.remove(&request);
                self.messages.remove(&request)
            });
            let message = SentRpcMessage::read(message, from, to, term, request.as_ref());
            self.messages.insert(message.id, message.clone());
            Some(message)
        };
        sent.into_iter().filter_map(&mut add).collect()
    }

    /// Returns these messages for the simulator to send, and remembers their ids until it names them.
    pub fn dispatch(&mut self, sent: Vec<u64>) -> Vec<Message> {
        self.outgoing = sent;
        self.outgoing.iter().filter_map(|id| Some(self.get(*id)?.mail.message.clone())).collect()
    }

    pub fn on_event(&mut self, event: &Event) {
        self.packets.extend(event.sent.iter().copied().zip(self.outgoing.drain(..)));
        match &event.what {
            EventKind::Dropped { message, .. }
            | EventKind::Acted { action: Action::Drop { message }, refused: None } => {
                self.packets.remove(message).into_iter().for_each(|id| self.lose(id));
            }
            EventKind::Delivered { message, .. } => self.packets.retain(|name, _| name != message),
            EventKind::Acted { action: Action::Crash { server }, refused: None } => {
                let held: Vec<u64> =
                    self.handling.iter().filter(|(_, at)| *at == server).map(|(id, _)| *id).collect();
                held.into_iter().for_each(|id| self.lose(id));
                self.messages.values_mut().for_each(|it| it.is_awaited &= it.caller != *server);
            }
            _ => {}
        }
    }

    fn lose(&mut self, id: u64) {
        self.handling.remove(&id);
        if let Some(message) = self.messages.remove(&id) {
            self.lost.entry(message.caller).or_default().push(id);
        }
    }
}

//! Tracks the pending RPCs of a Go solution. Each ends either with its reply, or with a failure because a
//! message was lost.

use super::kit_protocol::GoKitMessage;
use super::rpc_and_command_conversion::SentRpcMessage;
use crate::raft::{Message, RaftOrUnknownMessage, ServerId, Term};
use crate::server_step_record::GuestMessage;
use crate::sim::{Action, Event, EventKind, PacketName};
use std::collections::{BTreeMap, HashMap};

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
    /// The method of the last RPC that was not recognised as one of Figure 2.
    pub unknown_method: Option<String>,
}

impl PendingRpcs {
    pub fn get(&self, id: u64) -> Option<&SentRpcMessage> {
        self.messages.get(&id)
    }

    pub fn find(&self, packet: PacketName) -> Option<u64> {
        self.packets.get(&packet).copied()
    }

    /// Whether a handler of this server has not returned.
    pub fn is_handling(&self, server: ServerId) -> bool {
        self.handling.values().any(|at| *at == server)
    }

    pub fn take_lost(&mut self, caller: ServerId) -> Vec<u64> {
        self.lost.remove(&caller).unwrap_or_default()
    }

    /// Marks a message as delivered, and returns it. `None` for a reply whose caller has crashed since.
    pub fn deliver(&mut self, id: u64) -> Option<GuestMessage> {
        let SentRpcMessage { mail, caller, .. } = self.messages.get(&id)?;
        if *caller == mail.message.to {
            return self.messages.remove(&id).filter(|reply| reply.is_awaited).map(|reply| reply.mail);
        }
        self.handling.insert(id, mail.message.to);
        Some(mail.clone())
    }

    /// Decodes and stores the messages that a server has sent, and returns their ids.
    pub fn send(&mut self, from: ServerId, term: Term, sent: Vec<GoKitMessage>) -> Vec<u64> {
        let mut add = |message: GoKitMessage| {
            let (id, to) = (message.id, ServerId::new(message.to.checked_add(1)?)?);
            let request = message.answers.and_then(|request| {
                self.handling.remove(&request);
                self.messages.remove(&request)
            });
            let message = SentRpcMessage::read(message, from, to, term, request.as_ref());
            if message.mail.message.protocol() == RaftOrUnknownMessage::Unknown && !message.is_flagged {
                self.unknown_method = Some(message.mail.kind().into());
            }
            self.messages.insert(id, message);
            Some(id)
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

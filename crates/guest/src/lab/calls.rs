//! The RPCs of a run. Each has one outcome: its reply, or the news that a message of it was lost.

use super::kit::KitMessage;
use super::messages::SentMessage;
use crate::raft::{Message, ServerId, Term};
use crate::sim::{Action, Event, PacketName, What};
use crate::step::Mail;
use std::collections::{BTreeMap, HashMap};

#[derive(Default)]
pub struct OpenCalls {
    /// The messages that are on their way or await a reply, by the kit's ids.
    messages: HashMap<u64, SentMessage>,
    packets: HashMap<PacketName, u64>,
    /// The messages of the event under way, which the world has not named yet.
    leaving: Vec<u64>,
    /// The requests whose handlers have not returned, and their servers. A crash loses them.
    handling: BTreeMap<u64, ServerId>,
    lost: BTreeMap<ServerId, Vec<u64>>,
    /// The last message that the judge can't read.
    pub unknown_method: Option<String>,
}

impl OpenCalls {
    pub fn get(&self, id: u64) -> Option<&SentMessage> {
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

    /// The message, unless it is a reply that nobody waits for.
    pub fn deliver(&mut self, id: u64) -> Option<Mail> {
        let SentMessage { mail, caller, .. } = self.messages.get(&id)?;
        if *caller == mail.message.to {
            return self.messages.remove(&id).filter(|reply| reply.is_awaited).map(|reply| reply.mail);
        }
        self.handling.insert(id, mail.message.to);
        Some(mail.clone())
    }

    /// Reads what a server in this term has sent, and returns the ids.
    pub fn send(&mut self, from: ServerId, term: Term, sent: Vec<KitMessage>) -> Vec<u64> {
        let mut add = |message: KitMessage| {
            let (id, to) = (message.id, ServerId::new(message.to.checked_add(1)?)?);
            let request = message.answers.and_then(|request| {
                self.handling.remove(&request);
                self.messages.remove(&request)
            });
            let message = SentMessage::read(message, from, to, term, request.as_ref());
            if message.mail.message.is_unknown() && !message.is_flagged {
                self.unknown_method = Some(message.mail.kind().into());
            }
            self.messages.insert(id, message);
            Some(id)
        };
        sent.into_iter().filter_map(&mut add).collect()
    }

    /// Hands messages to the world.
    pub fn leave(&mut self, sent: Vec<u64>) -> Vec<Message> {
        self.leaving = sent;
        self.leaving.iter().filter_map(|id| Some(self.get(*id)?.mail.message.clone())).collect()
    }

    pub fn note(&mut self, event: &Event) {
        self.packets.extend(event.sent.iter().copied().zip(self.leaving.drain(..)));
        match &event.what {
            What::Dropped { message, .. }
            | What::Acted { action: Action::Drop { message }, refused: None } => {
                self.packets.remove(message).into_iter().for_each(|id| self.lose(id));
            }
            What::Delivered { message, .. } => self.packets.retain(|name, _| name != message),
            What::Acted { action: Action::Crash { server }, refused: None } => {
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

//! Recognises positions that offer nothing new.
//!
//! No message has to be delivered, so a position offers all that the same one with fewer messages does. Heartbeats
//! can be sent without end, so two equal messages stand for any number.

use super::position::Position;
use std::collections::BTreeMap;
use std::hash::{DefaultHasher, Hash, Hasher};
use wavetank_base::collections;
use wavetank_raft::Index;
use wavetank_sim::{Action, Packet, World};

/// The number of equal messages that stands for any number.
const MANY: usize = 2;

pub(super) struct Visited {
    /// Whether messages are compared exactly, and in their order.
    is_ordered: bool,
    /// For each fingerprint, the messages with which it was seen.
    seen: BTreeMap<u64, Vec<Vec<u64>>>,
}

impl Visited {
    pub(super) fn new(is_ordered: bool) -> Visited {
        Visited { is_ordered, seen: BTreeMap::default() }
    }

    /// Returns false if an earlier position offers all that this one does.
    pub(super) fn insert(&mut self, position: &Position) -> bool {
        let messages = hash_messages(position.run.world());
        let covers = |earlier: &Vec<u64>| match self.is_ordered {
            true => *earlier == messages,
            false => messages.iter().all(|it| count(earlier, *it) >= count(&messages, *it).min(MANY)),
        };

        let earlier = self.seen.entry(fingerprint(position)).or_default();
        let is_new = !earlier.iter().any(covers);
        if is_new {
            earlier.push(messages);
        }
        is_new
    }

    /// Before a move delivers one of many equal messages, adds a copy, so that they never run out. Returns false
    /// if that is needed but impossible.
    pub(super) fn replenish(&self, position: &mut Position, actions: &[Action]) -> bool {
        let &[Action::Deliver { message }] = actions else { return true };
        let world = position.run.world();
        let copies = world.network().packet(message).map(|it| count(&hash_messages(world), hash_message(it)));
        self.is_ordered || copies != Some(MANY) || position.run.act(Action::Duplicate { message }).is_ok()
    }
}

/// Hashes the servers, and what goals can know of the past.
fn fingerprint(position: &Position) -> u64 {
    let hasher = &mut DefaultHasher::new();
    let world = position.run.world();
    (position.origin, &position.memories, &position.ticks, world.network().cuts()).hash(hasher);
    for server in world.servers() {
        (server.node.clone().canonical(), server.node.leader(), server.up, &server.disk.durable).hash(hasher);
        (server.requests.len(), server.reads.len(), server.held.len()).hash(hasher);
    }

    let checker = position.run.checker();
    checker.leaders().for_each(|leader| leader.hash(hasher));
    (1..=checker.committed().0).for_each(|index| checker.committed_at(Index(index)).hash(hasher));
    checker.violations().iter().for_each(|violation| (violation.property as u8).hash(hasher));
    hasher.finish()
}

/// Hashes each message in flight, link by link in the order of sending.
fn hash_messages(world: &World) -> Vec<u64> {
    collections::by_key(world.network().packets(), |packet| packet.name)
        .into_iter()
        .map(hash_message)
        .collect()
}

fn hash_message(packet: &Packet) -> u64 {
    let mut hasher = DefaultHasher::new();
    (packet.name.from, packet.name.to, &packet.content, packet.held, packet.doomed).hash(&mut hasher);
    hasher.finish()
}

fn count(messages: &[u64], message: u64) -> usize {
    messages.iter().filter(|it| **it == message).count()
}

//! Encodes a state in a few bytes. States that differ only by a permutation of server ids get the same
//! encoding.

use crate::SearchConfig;
use crate::state::{
    ClusterState, CommittedEntry, Entry, Log, Message, MessageBody, Role, Server, ServerId, ServerSet,
    TermLeaders,
};

/// Encodes and decodes the states of one search.
pub struct StateEncoder {
    servers: u8,
    /// The bit widths of a server id (with a spare value for none), a term, and an index or length.
    bits: EncodingBitWidths,
    /// The permutations of the servers to try, starting with the identity. An unreduced search has only that
    /// one.
    permutations: Vec<Vec<ServerId>>,
    best: BitWriter,
    other: BitWriter,
}

#[derive(Clone, Copy)]
struct EncodingBitWidths {
    server: u32,
    term: u32,
    index: u32,
}

impl StateEncoder {
    pub fn new(setup: &SearchConfig) -> StateEncoder {
        let bits = |most: u8| u8::BITS - most.leading_zeros();
        let own: Vec<ServerId> = (0..setup.servers).collect();
        StateEncoder {
            servers: setup.servers,
            bits: EncodingBitWidths {
                server: bits(setup.servers),
                term: bits(setup.bounds.terms),
                index: bits(setup.bounds.entries),
            },
            permutations: if setup.reduced { orders_of(&own) } else { vec![own] },
            best: BitWriter::default(),
            other: BitWriter::default(),
        }
    }

    /// Returns the canonical encoding of a state: the smallest over the permutations of the servers.
    ///
    /// Only permutations that sort the servers by [`symmetry_key`] are tried, which picks the same set for all
    /// symmetric states.
    pub fn encode(&mut self, state: &ClusterState) -> &[u8] {
        let mut found = false;
        for order in &self.permutations {
            let servers = || order.iter().map(|id| symmetry_key(state.server(*id)));
            if self.permutations.len() > 1 && !servers().is_sorted() {
                continue;
            }
            self.other.clear();
            encode_permuted(&mut self.other, self.bits, state, order);
            if !found || self.other.bytes < self.best.bytes {
                std::mem::swap(&mut self.best, &mut self.other);
                found = true;
            }
        }
        &self.best.bytes
    }

    /// Decodes a state.
    pub fn decode(&self, bytes: &[u8]) -> ClusterState {
        read(&mut BitReader { bytes, at: 0 }, self.bits, self.servers)
    }
}

/// Lists all permutations of the ids.
fn orders_of(ids: &[ServerId]) -> Vec<Vec<ServerId>> {
    if ids.is_empty() {
        return vec![Vec::new()];
    }
    let with_first = |first: &ServerId| {
        let rest: Vec<ServerId> = ids.iter().copied().filter(|id| id != first).collect();
        orders_of(&rest).into_iter().map(move |rest| [vec![*first], rest].concat()).collect::<Vec<_>>()
    };
    ids.iter().flat_map(with_first).collect()
}

/// Returns the part of a server's state that contains no server ids.
fn symmetry_key(server: &Server) -> (u8, u8, u8, Log) {
    let role = match server.role {
        Role::Follower => 0,
        Role::Candidate { .. } => 1,
        Role::Leader { .. } => 2,
    };
    (role, server.term, server.commit, server.log)
}

/// Encodes the state with server `order[i]` renamed to `i`.
fn encode_permuted(to: &mut BitWriter, bits: EncodingBitWidths, state: &ClusterState, order: &[ServerId]) {
    let mut names = [0; 8];
    (0..).zip(order).for_each(|(new, old)| names[usize::from(*old)] = new);
    let servers = order.len() as u8;
    let named = |id: ServerId| names[usize::from(id)];
    let renamed = |set: ServerSet| {
        order.iter().filter(|id| set.has(**id)).fold(ServerSet::default(), |to, id| to.with(named(*id)))
    };

    for id in order {
        let server = state.server(*id);
        to.put(server.term, bits.term);
        to.put(server.voted_for.map_or(servers, named), bits.server);
        write_log(to, bits, &server.log);
        to.put(server.commit, bits.index);
        match server.role {
            Role::Follower => to.put(0, 2),
            Role::Candidate { votes, copies, refused } => {
                to.put(1, 2);
                to.put(renamed(votes).0, u32::from(servers));
                to.put(copies, bits.server);
                to.put(renamed(refused).0, u32::from(servers));
            }
            Role::Leader { next, matched } => {
                to.put(2, 2);
                for other in order.iter().filter(|other| *other != id) {
                    // nextIndex is at least 1, so store it less one.
                    to.put(next[usize::from(*other)] - 1, bits.index);
                    to.put(matched[usize::from(*other)], bits.index);
                }
            }
        }
    }
    to.put(state.restarts, 4);
    for leaders in &state.leaders[1..1 << bits.term] {
        to.put(leaders.ids().len() as u8, bits.server);
        leaders.ids().iter().for_each(|id| to.put(named(*id), bits.server));
    }
    to.put(state.committed.len() as u8, 8);
    for fact in &state.committed {
        to.put(fact.index, bits.index);
        write_entry(to, bits, fact.entry);
        to.put(fact.term, bits.term);
    }
    let mut held: Vec<Message> = state.held.clone();
    held.iter_mut().for_each(|message| (message.from, message.to) = (named(message.from), named(message.to)));
    held.sort_unstable();
    to.put(held.len() as u8, 3);
    held.iter().for_each(|message| write_message(to, bits, message));
    to.end();
}

fn write_entry(to: &mut BitWriter, bits: EncodingBitWidths, entry: Entry) {
    to.put(entry.term, bits.term);
    to.put(entry.index, bits.index);
    to.put(entry.leader, bits.server);
}

fn write_log(to: &mut BitWriter, bits: EncodingBitWidths, log: &Log) {
    to.put(log.last(), bits.index);
    log.entries().iter().for_each(|entry| write_entry(to, bits, *entry));
}

fn write_message(to: &mut BitWriter, bits: EncodingBitWidths, message: &Message) {
    to.put(message.from, bits.server);
    to.put(message.to, bits.server);
    to.put(message.term, bits.term);
    match message.body {
        MessageBody::RequestVote { last_index, last_term } => {
            to.put(0, 2);
            to.put(last_index, bits.index);
            to.put(last_term, bits.term);
        }
        MessageBody::Vote { asked, granted } => {
            to.put(1, 2);
            to.put(asked, bits.term);
            to.put(u8::from(granted), 1);
        }
        MessageBody::AppendEntries { prev_index, prev_term, entries, leader_commit } => {
            to.put(2, 2);
            to.put(prev_index, bits.index);
            to.put(prev_term, bits.term);
            write_log(to, bits, &entries);
            to.put(leader_commit, bits.index);
        }
        MessageBody::Appended { asked, up_to } => {
            to.put(3, 2);
            to.put(asked, bits.term);
            to.put(u8::from(up_to.is_some()), 1);
            up_to.iter().for_each(|up_to| to.put(*up_to, bits.index));
        }
    }
}

fn read(from: &mut BitReader, bits: EncodingBitWidths, servers: u8) -> ClusterState {
    let mut state = ClusterState::new();
    for id in 0..servers {
        *state.server_mut(id) = read_server(from, bits, servers, id);
    }
    state.restarts = from.take(4);
    for leaders in &mut state.leaders[1..1 << bits.term] {
        *leaders = TermLeaders::default();
        (0..from.take(bits.server)).for_each(|_| leaders.record_leader(from.take(bits.server)));
    }
    for _ in 0..from.take(8) {
        let (index, entry) = (from.take(bits.index), read_entry(from, bits));
        state.committed.push(CommittedEntry { index, entry, term: from.take(bits.term) });
    }
    for _ in 0..from.take(3) {
        state.held.push(read_message(from, bits));
    }
    state
}

fn read_server(from: &mut BitReader, bits: EncodingBitWidths, servers: u8, id: ServerId) -> Server {
    let mut server = *ClusterState::new().server(id);
    server.term = from.take(bits.term);
    server.voted_for = Some(from.take(bits.server)).filter(|id| *id < servers);
    server.log = read_log(from, bits);
    server.commit = from.take(bits.index);
    server.role = match from.take(2) {
        0 => Role::Follower,
        1 => Role::Candidate {
            votes: ServerSet(from.take(u32::from(servers))),
            copies: from.take(bits.server),
            refused: ServerSet(from.take(u32::from(servers))),
        },
        _ => {
            // A leader never reads its own nextIndex and matchIndex, so they are not encoded.
            let (mut next, mut matched) = ([1; crate::state::SERVERS], [0; crate::state::SERVERS]);
            for other in (0..servers).filter(|other| *other != id) {
                next[usize::from(other)] = from.take(bits.index) + 1;
                matched[usize::from(other)] = from.take(bits.index);
            }
            Role::Leader { next, matched }
        }
    };
    server
}

fn read_entry(from: &mut BitReader, bits: EncodingBitWidths) -> Entry {
    Entry { term: from.take(bits.term), index: from.take(bits.index), leader: from.take(bits.server) }
}

fn read_log(from: &mut BitReader, bits: EncodingBitWidths) -> Log {
    let mut log = Log::default();
    (0..from.take(bits.index)).for_each(|_| log.push(read_entry(from, bits)));
    log
}

fn read_message(from: &mut BitReader, bits: EncodingBitWidths) -> Message {
    Message {
        from: from.take(bits.server),
        to: from.take(bits.server),
        term: from.take(bits.term),
        body: match from.take(2) {
            0 => MessageBody::RequestVote {
                last_index: from.take(bits.index),
                last_term: from.take(bits.term),
            },
            1 => MessageBody::Vote { asked: from.take(bits.term), granted: from.take(1) == 1 },
            2 => MessageBody::AppendEntries {
                prev_index: from.take(bits.index),
                prev_term: from.take(bits.term),
                entries: read_log(from, bits),
                leader_commit: from.take(bits.index),
            },
            _ => MessageBody::Appended {
                asked: from.take(bits.term),
                up_to: (from.take(1) == 1).then(|| from.take(bits.index)),
            },
        },
    }
}

/// Writes bits, starting at the low end of each byte.
#[derive(Default)]
struct BitWriter {
    bytes: Vec<u8>,
    /// The pending bits that do not fill a byte yet.
    rest: u32,
    len: u32,
}

impl BitWriter {
    fn clear(&mut self) {
        self.bytes.clear();
        (self.rest, self.len) = (0, 0);
    }

    fn put(&mut self, value: u8, bits: u32) {
        debug_assert!(u32::from(value) < 1 << bits, "{value} does not fit into {bits} bits");
        self.rest |= u32::from(value) << self.len;
        self.len += bits;
        if self.len >= 8 {
            self.bytes.push(self.rest as u8);
            self.rest >>= 8;
            self.len -= 8;
        }
    }

    fn end(&mut self) {
        if self.len > 0 {
            self.bytes.push(self.rest as u8);
        }
    }
}

/// Reads what a [`BitWriter`] wrote.
struct BitReader<'a> {
    bytes: &'a [u8],
    /// How many bits were read.
    at: usize,
}

impl BitReader<'_> {
    fn take(&mut self, bits: u32) -> u8 {
        let byte = |place: usize| u32::from(self.bytes.get(place).copied().unwrap_or_default());
        let place = self.at / 8;
        let value = (byte(place) | byte(place + 1) << 8) >> (self.at % 8);
        self.at += bits as usize;
        (value & ((1 << bits) - 1)) as u8
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{SearchConfig, apply, enabled_steps};

    /// Visits the states of several walks, each with different choices of steps.
    fn walk(setup: &SearchConfig, steps: usize, mut look: impl FnMut(&ClusterState)) {
        for start in 0..40usize {
            let mut state = ClusterState::new();
            for step in 0..steps {
                let offered = enabled_steps(setup, &state);
                let Some(search_step) =
                    offered.get((start * 31 + step * 17 + step * step * start) % offered.len())
                else {
                    break;
                };
                state = apply(setup, &state, search_step).0;
                look(&state);
            }
        }
    }

    /// Returns the state with its servers permuted by `order`.
    fn renamed(state: &ClusterState, setup: &SearchConfig, order: &[ServerId]) -> ClusterState {
        let packer = StateEncoder::new(&SearchConfig { reduced: false, ..*setup });
        let mut writer = BitWriter::default();
        encode_permuted(&mut writer, packer.bits, state, order);
        packer.decode(&writer.bytes)
    }

    #[test]
    fn a_state_that_is_unpacked_is_spelled_as_before() {
        for reduced in [false, true] {
            let setup = SearchConfig { reduced, ..SearchConfig::default() };
            let mut packer = StateEncoder::new(&setup);
            walk(&setup, 40, |state| {
                let bytes = packer.encode(state).to_vec();
                let again = packer.decode(&bytes);
                assert_eq!(packer.encode(&again), bytes, "{state:?}");
                if !reduced {
                    assert_eq!(again.committed, state.committed);
                    assert_eq!(again.held, state.held);
                    assert_eq!(again.leaders, state.leaders);
                }
            });
        }
    }

    #[test]
    fn all_names_of_the_servers_give_one_spelling() {
        let setup = SearchConfig::default();
        let mut packer = StateEncoder::new(&setup);
        walk(&setup, 40, |state| {
            let bytes = packer.encode(state).to_vec();
            for order in orders_of(&[0, 1, 2]) {
                assert_eq!(packer.encode(&renamed(state, &setup, &order)), bytes, "{order:?} of {state:?}");
            }
        });
    }

    #[test]
    fn there_are_as_many_orders_as_there_should_be() {
        assert_eq!(orders_of(&[0, 1, 2, 3]).len(), 24);
        assert_eq!(orders_of(&[0, 1, 2])[0], [0, 1, 2]);
    }
}

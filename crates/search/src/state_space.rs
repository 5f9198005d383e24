//! The state space: a compact encoding of states, and the transitions between them.
//!
//! A state is a *row* of ids of interned values: one for each server, one for the history, and one for each
//! message in flight. The effect of a step on a server is computed once by [`ModelServer`], and cached. Each worker
//! has its own caches; the ids are shared.

use super::bound_kinds::{BoundSet, SearchBoundKind};
use super::compact_step::{CompactSearchStep, RequestEntriesMode};
use super::intern_pool::{InternPool, WorkerInternCache};
use super::interned_value_summaries::{ModelMessageSummary, ModelServerSummary, SafetyHistorySummary};
use super::model::{ModelState, SearchBounds};
use super::model_server::ModelServer;
use super::permutations::{SYMMETRY_SERVERS_MAX, permutations};
use super::safety_history::{SafetyHistory, SafetyHistoryUpdate, ServerChangeFlags, logs_match};
use super::step::SearchStepGranularity;
use hashbrown::HashMap;
use rustc_hash::FxBuildHasher;
use wavetank_check::Property;
use wavetank_raft::{Index, LeaderState, Message, Rule, Rules, ServerId, Term};

type MemoTable<K, V> = HashMap<K, V, FxBuildHasher>;

/// Marks a missing id. An `Option<u32>` would double its size in the caches.
pub(super) const NO_ID: u32 = u32::MAX;

/// Estimates of the heap memory that one interned value owns, in bytes.
const SERVER_HEAP_BYTES: usize = 1500;
const MESSAGE_HEAP_BYTES: usize = 300;
const HISTORY_HEAP_BYTES: usize = 500;
/// The size of a pointer and a hash, which each worker keeps for every interned value.
const CACHE_ENTRY_BYTES: usize = 16;

/// The interned servers, messages and histories, shared by all workers.
#[derive(Debug, Default)]
pub(super) struct SharedInternPools {
    pub(super) server_states: InternPool<ModelServer>,
    pub(super) messages: InternPool<Message>,
    pub(super) histories: InternPool<SafetyHistory>,
}

impl SharedInternPools {
    /// Estimates the size of the pools in bytes. Data that many values share is not counted for each.
    pub(super) fn estimated_bytes(&self) -> u64 {
        let servers = self.server_states.len()
            * (size_of::<ModelServer>() + size_of::<LeaderState>() + SERVER_HEAP_BYTES);
        let messages = self.messages.len() * (size_of::<Message>() + MESSAGE_HEAP_BYTES);
        let histories = self.histories.len() * (size_of::<SafetyHistory>() + HISTORY_HEAP_BYTES);
        (servers + messages + histories) as u64
    }
}

/// The settings that determine the states and transitions of a search.
#[derive(Clone, Copy, Debug)]
pub(super) struct StateSpaceConfig {
    pub(super) servers: usize,
    pub(super) rules: Rules,
    pub(super) bounds: SearchBounds,
    pub(super) granularity: SearchStepGranularity,
    /// Whether states that differ only in server ids count as one.
    pub(super) symmetric: bool,
    /// Whether the history of terms that all servers have left may be dropped.
    pub(super) forgets_old_terms: bool,
    /// Whether a violation is reported at once, instead of being stored in the state.
    pub(super) reports_violations: bool,
}

/// The cached result of one input to one server.
#[derive(Clone, Copy, Debug)]
struct CachedServerTransition {
    after: u32,
    changes: ServerChangeFlags,
    /// The range of [`StateSpace::sent`] that holds the messages sent.
    sent: (u32, u32),
}

/// The cached result of delivering a request and its reply.
#[derive(Clone, Copy, Debug)]
struct CachedRpcExchange {
    request: u32,
    /// The receiver's state after the request, and what changed.
    receiver_after: (u32, ServerChangeFlags),
    reply: u32,
    /// The sender's state after the reply, and what changed.
    sender_after: (u32, ServerChangeFlags),
}

/// Codes for a server's inputs, used as cache keys. Any value below `REQUEST` is the id of a message.
const TIMEOUT: u32 = u32::MAX;
const RESTART: u32 = u32::MAX - 1;
const HEARTBEAT: u32 = u32::MAX - 2;
/// The code of a command for a term's first leader. The following codes are for further leaders of that term.
const REQUEST: u32 = u32::MAX - 1000;

/// A bit that is set on the peer in a cache key if the request is an empty heartbeat.
const HEARTBEAT_ONLY: u8 = 1 << 7;

/// Combines a hash with the hash of one more part.
#[inline]
fn combine_hashes(hash: u64, part: u64) -> u64 {
    const MULTIPLIER: u64 = 0x517c_c1b7_2722_0a95;
    (hash.rotate_left(5) ^ part).wrapping_mul(MULTIPLIER)
}

/// One worker's access to the state space, with its caches of transitions.
#[derive(Debug)]
pub(super) struct StateSpace<'a> {
    pub(super) pools: &'a SharedInternPools,
    pub(super) config: StateSpaceConfig,
    pub(super) server_states: WorkerInternCache<ModelServer>,
    pub(super) messages: WorkerInternCache<Message>,
    pub(super) histories: WorkerInternCache<SafetyHistory>,
    pub(super) server_summaries: Vec<ModelServerSummary>,
    message_summaries: Vec<ModelMessageSummary>,
    history_summaries: Vec<SafetyHistorySummary>,
    steps: MemoTable<(u32, u32), CachedServerTransition>,
    sent: Vec<u32>,
    exchanges: MemoTable<(u32, u32, bool), CachedRpcExchange>,
    requests: MemoTable<(u32, u8), u32>,
    misleads: MemoTable<(u32, u8, u32), u32>,
    history_updates: MemoTable<(u32, SafetyHistoryUpdate), u32>,
    /// All permutations of server ids. Empty without symmetry reduction.
    pub(super) permutations: Vec<Vec<u8>>,
    /// For servers, messages and histories: a cache from an id and a permutation to the id of the permuted
    /// value.
    pub(super) renamed: [Vec<u32>; 3],
    pub(super) scratch: Vec<u32>,
    /// The bounds that have excluded a step.
    pub(super) bounds_reached: BoundSet,
}

impl<'a> StateSpace<'a> {
    pub(super) fn new(parts: &'a SharedInternPools, frame: StateSpaceConfig) -> StateSpace<'a> {
        let servers = frame.servers;
        let symmetric = frame.symmetric && servers <= SYMMETRY_SERVERS_MAX;

        StateSpace {
            pools: parts,
            config: StateSpaceConfig { symmetric, ..frame },
            server_states: WorkerInternCache::default(),
            messages: WorkerInternCache::default(),
            histories: WorkerInternCache::default(),
            server_summaries: Vec::new(),
            message_summaries: Vec::new(),
            history_summaries: Vec::new(),
            steps: MemoTable::default(),
            sent: Vec::new(),
            exchanges: MemoTable::default(),
            requests: MemoTable::default(),
            misleads: MemoTable::default(),
            history_updates: MemoTable::default(),
            permutations: if symmetric { permutations(servers) } else { Vec::new() },
            renamed: Default::default(),
            scratch: Vec::new(),
            bounds_reached: BoundSet::default(),
        }
    }

    /// Estimates the size of this worker's caches in bytes.
    pub(super) fn estimated_bytes(&self) -> u64 {
        fn of<K, V>(memo: &MemoTable<K, V>) -> usize {
            // A table is at most 7/8 full and has a control byte per slot. While it grows, the old half-sized
            // table exists too.
            memo.capacity() * 8 / 7 * (size_of::<(K, V)>() + 1) * 3 / 2
        }

        let memos = of(&self.steps)
            + of(&self.exchanges)
            + of(&self.requests)
            + of(&self.misleads)
            + of(&self.history_updates);
        let renamed: usize = self.renamed.iter().map(Vec::capacity).sum();
        let known = self.server_summaries.capacity() * (size_of::<ModelServerSummary>() + CACHE_ENTRY_BYTES)
            + self.message_summaries.capacity() * (size_of::<ModelMessageSummary>() + CACHE_ENTRY_BYTES)
            + self.history_summaries.capacity() * (size_of::<SafetyHistorySummary>() + CACHE_ENTRY_BYTES);
        (memos + known + (renamed + self.sent.capacity()) * size_of::<u32>()) as u64
    }

    pub(super) fn config(&self) -> &StateSpaceConfig {
        &self.config
    }

    /// Encodes a state as a row of ids.
    pub(super) fn encode(&mut self, model: &ModelState) -> Vec<u32> {
        let mut row: Vec<u32> =
            model.servers.iter().map(|local| self.pools.server_states.intern(local.clone())).collect();
        row.push(self.pools.histories.intern(model.past.clone()));
        self.cache_parts(&row);

        for message in &model.messages {
            let number = self.intern_message(message.clone());
            self.add_message(&mut row, number);
        }
        row
    }

    /// Decodes a row of ids into a state.
    pub(super) fn decode(&mut self, row: &[u32]) -> ModelState {
        self.cache_parts(row);
        ModelState {
            servers: self.servers(row).cloned().collect(),
            messages: row[self.config.servers + 1..]
                .iter()
                .map(|&m| (**self.messages.get(m)).clone())
                .collect(),
            past: self.history(row).clone(),
        }
    }

    pub(super) fn servers<'s>(&'s self, row: &'s [u32]) -> impl Iterator<Item = &'s ModelServer> + Clone {
        row[..self.config.servers].iter().map(|&number| &**self.server_states.get(number))
    }

    pub(super) fn history(&self, row: &[u32]) -> &SafetyHistory {
        self.histories.get(row[self.config.servers])
    }

    pub(super) fn history_summary(&self, row: &[u32]) -> SafetyHistorySummary {
        self.history_summaries[row[self.config.servers] as usize]
    }

    /// Caches the values that `row` refers to, since another worker may have interned them.
    pub(super) fn cache_parts(&mut self, row: &[u32]) {
        let (servers, rest) = row.split_at(self.config.servers);
        servers.iter().for_each(|&local| self.cache_server(local));
        self.cache_history(rest[0]);
        rest[1..].iter().for_each(|&message| self.cache_message(message));
    }

    fn cache_server(&mut self, number: u32) {
        let traits = &mut self.server_summaries;
        self.server_states
            .catch_up(&self.pools.server_states, number, |local| traits.push(ModelServerSummary::of(local)));
    }

    pub(super) fn cache_history(&mut self, number: u32) {
        let gists = &mut self.history_summaries;
        self.histories
            .catch_up(&self.pools.histories, number, |past| gists.push(SafetyHistorySummary::of(past)));
    }

    fn cache_message(&mut self, number: u32) {
        let ways = &mut self.message_summaries;
        self.messages.catch_up(&self.pools.messages, number, |message| {
            ways.push(ModelMessageSummary::of(message));
        });
    }

    pub(super) fn intern_server(&mut self, local: ModelServer) -> u32 {
        let number = self.pools.server_states.intern(local);
        self.cache_server(number);
        number
    }

    pub(super) fn intern_message(&mut self, message: Message) -> u32 {
        let number = self.pools.messages.intern(message);
        self.cache_message(number);
        number
    }

    /// Returns a hash of a state that is the same for every worker and platform.
    pub(super) fn hash_row(&self, row: &[u32]) -> u64 {
        let servers = self.config.servers;
        let hash = row[..servers]
            .iter()
            .fold(0, |hash, &local| combine_hashes(hash, self.server_states.hash_of(local)));
        let hash = combine_hashes(hash, self.histories.hash_of(row[servers]));
        let hash =
            row[servers + 1..].iter().fold(hash, |hash, &m| combine_hashes(hash, self.messages.hash_of(m)));
        hash ^ (hash >> 32)
    }

    /// Writes the state after `step` to `out`. Returns `false` if the step is impossible or pointless.
    pub(super) fn apply_step(&mut self, row: &[u32], step: CompactSearchStep, out: &mut Vec<u32>) -> bool {
        out.clear();
        out.extend_from_slice(row);

        let possible = self.take_step(out, step);
        if possible && self.config.rules.is_on(Rule::TermSurvivesCrash) {
            self.drop_obsolete(out);
        }
        possible
    }

    fn take_step(&mut self, out: &mut Vec<u32>, step: CompactSearchStep) -> bool {
        match step {
            CompactSearchStep::Timeout(at) => self.apply_input(out, at, TIMEOUT),
            CompactSearchStep::Request(at) => {
                let which = self.which_leader(out, at);
                self.apply_input(out, at, REQUEST + u32::from(which))
            }
            CompactSearchStep::HeartbeatTimeout(at) => self.apply_input(out, at, HEARTBEAT),
            CompactSearchStep::Restart(at) => {
                let before = out[usize::from(at)];
                self.apply_input(out, at, RESTART);
                self.update_history(out, SafetyHistoryUpdate::Restarted);
                // Skip restarts that lose no state.
                out[usize::from(at)] != before
            }
            CompactSearchStep::Rpc(from, to, load) => match self.exchange(out, from, to, load) {
                Some(result) => {
                    self.set_server(out, to, result.receiver_after);
                    self.set_server(out, from, result.sender_after);
                    true
                }
                None => false,
            },
            CompactSearchStep::HoldRequest(from, to, load) => {
                match self.next_request_id(out[usize::from(from)], to, load) {
                    NO_ID => false,
                    request => self.add_message(out, request),
                }
            }
            CompactSearchStep::HoldReply(from, to, load) => match self.exchange(out, from, to, load) {
                Some(CachedRpcExchange { receiver_after: asked, reply, .. }) if reply != NO_ID => {
                    self.set_server(out, to, asked);
                    self.add_message(out, reply)
                }
                _ => false,
            },
            CompactSearchStep::Send(from, to) => {
                match self.next_request_id(out[usize::from(from)], to, RequestEntriesMode::Nothing) {
                    NO_ID => false,
                    request => self.add_message(out, request),
                }
            }
            CompactSearchStep::Release(at) => self.deliver_held(out, at),
            CompactSearchStep::SetNextIndex(at, to, next) => self.set_next_index(out, at, to, next),
            CompactSearchStep::Deliver(at) => {
                let message = self.remove_message(out, at);
                let ModelMessageSummary { to, .. } = self.message_summaries[message as usize];
                self.server_summaries[out[usize::from(to)] as usize].up && self.apply_input(out, to, message)
            }
            CompactSearchStep::Drop(at) => {
                self.remove_message(out, at);
                true
            }
        }
    }

    /// Applies an input, given as a message id or a code such as `TIMEOUT`, to the server at position `at`.
    /// Returns `false` if the messages sent exceed the bound.
    fn apply_input(&mut self, row: &mut Vec<u32>, at: u8, input: u32) -> bool {
        let result = self.transition(row[usize::from(at)], input);
        self.set_server(row, at, (result.after, result.changes));

        // Messages that a server sends on its own are kept only if each message is a step.
        if self.config.granularity == SearchStepGranularity::Message {
            for sent in result.sent.0..result.sent.1 {
                let message = self.sent[sent as usize];
                if !self.add_message(row, message) {
                    return false;
                }
            }
        }
        true
    }

    /// Returns the result of an input to a server state, from the cache if possible.
    fn transition(&mut self, local: u32, input: u32) -> CachedServerTransition {
        if let Some(&result) = self.steps.get(&(local, input)) {
            return result;
        }

        let before = self.server_states.get(local).clone();
        let rules = self.config.rules;
        let (after, messages) = match input {
            TIMEOUT => before.time_out(rules),
            RESTART => (before.restart(rules), Vec::new()),
            HEARTBEAT => before.on_heartbeat_timeout(rules),
            REQUEST.. => before.request((input - REQUEST) as u8, rules),
            message => before.receive((**self.messages.get(message)).clone(), rules),
        };
        let changes = ServerChangeFlags::between(&before, &after);

        let first = self.sent.len() as u32;
        for message in messages {
            let message = self.intern_message(message);
            self.sent.push(message);
        }

        let result = CachedServerTransition {
            after: self.intern_server(after),
            changes,
            sent: (first, self.sent.len() as u32),
        };
        self.steps.insert((local, input), result);
        result
    }

    /// Returns the position, from 0, of the server `at` among the leaders of its term.
    pub(super) fn which_leader(&self, row: &[u32], at: u8) -> u8 {
        let node = &self.server_states.get(row[usize::from(at)]).node;
        self.history(row).which_leader(node.id(), node.term())
    }

    /// Returns the id of the request that a server would send to the peer `to`, or `NO_ID`.
    fn next_request_id(&mut self, local: u32, to: u8, load: RequestEntriesMode) -> u32 {
        let key = (local, if load == RequestEntriesMode::Nothing { to | HEARTBEAT_ONLY } else { to });
        if let Some(&request) = self.requests.get(&key) {
            return request;
        }

        let node = &self.server_states.get(local).node;
        let request = ServerId::new(to + 1).and_then(|peer| match load {
            RequestEntriesMode::All => node.rpc_for(peer),
            RequestEntriesMode::Nothing => node.heartbeat_for(peer),
        });
        let request = request.map_or(NO_ID, |request| self.intern_message(request));
        self.requests.insert(key, request);
        request
    }

    /// Returns the result of a whole RPC, or `None` if the sender has no request or the receiver is down.
    fn exchange(
        &mut self,
        row: &[u32],
        from: u8,
        to: u8,
        load: RequestEntriesMode,
    ) -> Option<CachedRpcExchange> {
        let asker = row[usize::from(from)];
        let asked = row[usize::from(to)];
        let key = (asker, asked, load == RequestEntriesMode::Nothing);
        if let Some(result) = self.exchanges.get(&key) {
            return (result.request != NO_ID).then_some(*result);
        }

        let request = if self.server_summaries[asked as usize].up {
            self.next_request_id(asker, to, load)
        } else {
            NO_ID
        };
        let unchanged = ServerChangeFlags::default();
        let mut result = CachedRpcExchange {
            request,
            receiver_after: (asked, unchanged),
            reply: NO_ID,
            sender_after: (asker, unchanged),
        };
        if request != NO_ID {
            let received = self.transition(asked, request);
            result.receiver_after = (received.after, received.changes);
            result.reply = self.reply_in(received, from);
            if result.reply != NO_ID {
                let received = self.transition(asker, result.reply);
                result.sender_after = (received.after, received.changes);
            }
        }

        self.exchanges.insert(key, result);
        (request != NO_ID).then_some(result)
    }

    /// Returns the id of the reply to the server `to` among a transition's messages, or `NO_ID`.
    fn reply_in(&self, result: CachedServerTransition, to: u8) -> u32 {
        for &message in &self.sent[result.sent.0 as usize..result.sent.1 as usize] {
            let summary = self.message_summaries[message as usize];
            if summary.to == to && !summary.is_request {
                return message;
            }
        }
        NO_ID
    }

    /// Delivers a held message and its reply. Returns `false` if the receiver is down.
    fn deliver_held(&mut self, row: &mut Vec<u32>, at: u8) -> bool {
        let message = self.remove_message(row, at);
        let ModelMessageSummary { from, to, is_request, .. } = self.message_summaries[message as usize];
        if !self.server_summaries[row[usize::from(to)] as usize].up {
            return false;
        }

        let received = self.transition(row[usize::from(to)], message);
        self.set_server(row, to, (received.after, received.changes));

        let reply = if is_request { self.reply_in(received, from) } else { NO_ID };
        if reply != NO_ID && self.server_summaries[row[usize::from(from)] as usize].up {
            let received = self.transition(row[usize::from(from)], reply);
            self.set_server(row, from, (received.after, received.changes));
        }
        true
    }

    /// Overwrites the nextIndex that the leader `at` has for `to`. Returns `false` if that changes nothing.
    fn set_next_index(&mut self, row: &mut [u32], at: u8, to: u8, next: u32) -> bool {
        let local = row[usize::from(at)];
        let key = (local, to, next);
        let after = match self.misleads.get(&key) {
            Some(&after) => after,
            None => {
                let before = self.server_states.get(local).clone();
                let peer = ServerId::new(to + 1).unwrap_or(before.node.id());
                let node = before.node.clone().with_next(peer, Index(u64::from(next)));
                let after = self.intern_server(ModelServer { node, ..(*before).clone() });
                self.misleads.insert(key, after);
                after
            }
        };

        if after == local {
            return false;
        }
        row[usize::from(at)] = after;
        self.update_history(row, SafetyHistoryUpdate::Misled);
        true
    }

    /// Sets a server's new state, checks the safety properties that its changes affect, and updates the
    /// history.
    fn set_server(&mut self, row: &mut [u32], at: u8, (after, changes): (u32, ServerChangeFlags)) {
        row[usize::from(at)] = after;
        if changes.is_none() {
            return;
        }

        if changes.has(ServerChangeFlags::OVERWRITTEN) {
            self.update_history(row, SafetyHistoryUpdate::Violated(Property::LeaderAppendOnly));
        }

        if changes.has(ServerChangeFlags::LOG) && !self.matches_all_logs(row, after) {
            self.update_history(row, SafetyHistoryUpdate::Violated(Property::LogMatching));
        }

        if changes.has(ServerChangeFlags::LEADS) {
            self.update_history(row, SafetyHistoryUpdate::Elected(after));
        }
        if changes.has(ServerChangeFlags::COMMITTED) {
            self.update_history(row, SafetyHistoryUpdate::Committed(after));
            for at in 0..self.config.servers {
                if self.server_summaries[row[at] as usize].leads {
                    self.update_history(row, SafetyHistoryUpdate::Leads(row[at]));
                }
            }
        }
    }

    /// Returns whether the log of the server state `server` satisfies Log Matching with every log in `row`.
    fn matches_all_logs(&self, row: &[u32], server: u32) -> bool {
        let log = self.server_states.get(server).node.log();
        row[..self.config.servers]
            .iter()
            .all(|&other| other == server || logs_match(log, self.server_states.get(other).node.log()))
    }

    /// Applies an update to the history of the state `row`, from the cache if possible.
    pub(super) fn update_history(&mut self, row: &mut [u32], update: SafetyHistoryUpdate) {
        let past = &mut row[self.config.servers];
        *past = match self.history_updates.get(&(*past, update)) {
            Some(&known) => known,
            None => self.compute_history(*past, update),
        };
    }

    #[cold]
    fn compute_history(&mut self, before: u32, update: SafetyHistoryUpdate) -> u32 {
        let mut past = (**self.histories.get(before)).clone();
        past.apply(update, |local| self.server_states.get(local));
        let after = self.pools.histories.intern(past);
        self.cache_history(after);
        self.history_updates.insert((before, update), after);
        after
    }

    /// Drops data that can no longer matter, so that more states are equal. Requires that terms survive
    /// crashes.
    ///
    /// Terms on disk then only grow, so no server can lead a term again that all servers have left, and its
    /// history can go. So can a reply to a request from a term that the requester has left.
    fn drop_obsolete(&mut self, row: &mut Vec<u32>) {
        let servers = self.config.servers;
        if self.config.forgets_old_terms {
            let durable_terms =
                row[..servers].iter().map(|&local| self.server_summaries[local as usize].durable_term);
            let oldest = durable_terms.min().unwrap_or(0);
            if self.history_summary(row).earliest < oldest {
                self.update_history(row, SafetyHistoryUpdate::AllReachedTerm(Term(oldest)));
            }
        }

        if self.config.rules.is_on(Rule::DropStaleReplies) {
            for at in (servers + 1..row.len()).rev() {
                let summary = self.message_summaries[row[at] as usize];
                let term = self.server_summaries[row[usize::from(summary.to)] as usize].durable_term;
                if !summary.is_request && summary.asked < term && summary.term <= term {
                    row.remove(at);
                }
            }
        }
    }

    /// Adds a message to those in flight, which are sorted by hash. Returns `false` if their bound is
    /// reached.
    pub(super) fn add_message(&mut self, row: &mut Vec<u32>, message: u32) -> bool {
        let first = self.config.servers + 1;
        if row.len() - first >= usize::from(self.config.bounds.messages_max) {
            self.bounds_reached.add(SearchBoundKind::Messages);
            return false;
        }

        let hash = self.messages.hash_of(message);
        let at = row[first..].partition_point(|&other| self.messages.hash_of(other) <= hash);
        row.insert(first + at, message);
        true
    }

    fn remove_message(&self, row: &mut Vec<u32>, at: u8) -> u32 {
        row.remove(self.config.servers + 1 + usize::from(at))
    }
}

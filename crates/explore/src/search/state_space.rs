//! The state space: a compact encoding of states, and the transitions between them.
//!
//! A state is a *row* of ids of interned values: one for each server, one for the history, and one for each
//! message in flight. The effect of a step on a server is computed once by [`Local`], and cached. Each worker
//! has its own caches; the ids are shared.

use super::bound::{Bound, BoundSet};
use super::compact_step::{Load, Move};
use super::intern_pool::{Known, Pool};
use super::model::{Bounds, Model};
use super::model_server::Local;
use super::permutations::{RENAMED_MAX, permutations};
use super::safety_history::{News, Note, Past, match_up};
use super::state_summaries::{Gist, Traits, Way};
use super::step::Grain;
use crate::check::Property;
use crate::raft::{Index, Leadership, Message, Rule, Rules, ServerId, Term};
use hashbrown::HashMap;
use rustc_hash::FxBuildHasher;

type Memo<K, V> = HashMap<K, V, FxBuildHasher>;

/// Marks a missing id. An `Option<u32>` would double its size in the caches.
pub(super) const NONE: u32 = u32::MAX;

/// Estimates of the heap memory that one interned value owns, in bytes.
const SERVER_HEAP_BYTES: usize = 1500;
const MESSAGE_HEAP_BYTES: usize = 300;
const HISTORY_HEAP_BYTES: usize = 500;
/// The size of a pointer and a hash, which each worker keeps for every interned value.
const CACHE_ENTRY_BYTES: usize = 16;

/// The interned servers, messages and histories, shared by all workers.
#[derive(Debug, Default)]
pub(super) struct Parts {
    pub(super) locals: Pool<Local>,
    pub(super) messages: Pool<Message>,
    pub(super) pasts: Pool<Past>,
}

impl Parts {
    /// Estimates the size of the pools in bytes. Data that many values share is not counted for each.
    pub(super) fn bytes(&self) -> u64 {
        let servers = self.locals.len() * (size_of::<Local>() + size_of::<Leadership>() + SERVER_HEAP_BYTES);
        let messages = self.messages.len() * (size_of::<Message>() + MESSAGE_HEAP_BYTES);
        let histories = self.pasts.len() * (size_of::<Past>() + HISTORY_HEAP_BYTES);
        (servers + messages + histories) as u64
    }
}

/// The settings that determine the states and transitions of a search.
#[derive(Clone, Copy, Debug)]
pub(super) struct Frame {
    pub(super) servers: usize,
    pub(super) rules: Rules,
    pub(super) bounds: Bounds,
    pub(super) grain: Grain,
    /// Whether states that differ only in server ids count as one.
    pub(super) symmetric: bool,
    /// Whether the history of terms that all servers have left may be dropped.
    pub(super) forgets: bool,
    /// Whether a violation is reported at once, instead of being stored in the state.
    pub(super) tells: bool,
}

/// The cached result of one input to one server.
#[derive(Clone, Copy, Debug)]
struct Done {
    after: u32,
    news: News,
    /// The range of [`Space::sent`] that holds the messages sent.
    sent: (u32, u32),
}

/// The cached result of delivering a request and its reply.
#[derive(Clone, Copy, Debug)]
struct Exchange {
    request: u32,
    /// The receiver's state after the request, and what changed.
    asked: (u32, News),
    reply: u32,
    /// The sender's state after the reply, and what changed.
    asker: (u32, News),
}

/// Codes for a server's inputs, used as cache keys. Any value below `REQUEST` is the id of a message.
const TIMEOUT: u32 = u32::MAX;
const RESTART: u32 = u32::MAX - 1;
const BEAT: u32 = u32::MAX - 2;
/// The code of a command for a term's first leader. The following codes are for further leaders of that term.
const REQUEST: u32 = u32::MAX - 1000;

/// A bit that is set on the peer in a cache key if the request is an empty heartbeat.
const NOTHING: u8 = 1 << 7;

/// Combines a hash with the hash of one more part.
#[inline]
fn mix(hash: u64, part: u64) -> u64 {
    const MULTIPLIER: u64 = 0x517c_c1b7_2722_0a95;
    (hash.rotate_left(5) ^ part).wrapping_mul(MULTIPLIER)
}

/// One worker's access to the state space, with its caches of transitions.
#[derive(Debug)]
pub(super) struct Space<'a> {
    pub(super) parts: &'a Parts,
    pub(super) frame: Frame,
    pub(super) locals: Known<Local>,
    pub(super) messages: Known<Message>,
    pub(super) pasts: Known<Past>,
    pub(super) traits: Vec<Traits>,
    ways: Vec<Way>,
    gists: Vec<Gist>,
    steps: Memo<(u32, u32), Done>,
    sent: Vec<u32>,
    exchanges: Memo<(u32, u32, bool), Exchange>,
    requests: Memo<(u32, u8), u32>,
    misleads: Memo<(u32, u8, u32), u32>,
    notes: Memo<(u32, Note), u32>,
    /// All permutations of server ids. Empty without symmetry reduction.
    pub(super) names: Vec<Vec<u8>>,
    /// For servers, messages and histories: a cache from an id and a permutation to the id of the permuted
    /// value.
    pub(super) renamed: [Vec<u32>; 3],
    pub(super) scratch: Vec<u32>,
    /// The bounds that have excluded a step.
    pub(super) met: BoundSet,
}

impl<'a> Space<'a> {
    pub(super) fn new(parts: &'a Parts, frame: Frame) -> Space<'a> {
        let servers = frame.servers;
        let symmetric = frame.symmetric && servers <= RENAMED_MAX;

        Space {
            parts,
            frame: Frame { symmetric, ..frame },
            locals: Known::default(),
            messages: Known::default(),
            pasts: Known::default(),
            traits: Vec::new(),
            ways: Vec::new(),
            gists: Vec::new(),
            steps: Memo::default(),
            sent: Vec::new(),
            exchanges: Memo::default(),
            requests: Memo::default(),
            misleads: Memo::default(),
            notes: Memo::default(),
            names: if symmetric { permutations(servers) } else { Vec::new() },
            renamed: Default::default(),
            scratch: Vec::new(),
            met: BoundSet::default(),
        }
    }

    /// Estimates the size of this worker's caches in bytes.
    pub(super) fn bytes(&self) -> u64 {
        fn of<K, V>(memo: &Memo<K, V>) -> usize {
            // A table is at most 7/8 full and has a control byte per slot. While it grows, the old half-sized
            // table exists too.
            memo.capacity() * 8 / 7 * (size_of::<(K, V)>() + 1) * 3 / 2
        }

        let memos =
            of(&self.steps) + of(&self.exchanges) + of(&self.requests) + of(&self.misleads) + of(&self.notes);
        let renamed: usize = self.renamed.iter().map(Vec::capacity).sum();
        let known = self.traits.capacity() * (size_of::<Traits>() + CACHE_ENTRY_BYTES)
            + self.ways.capacity() * (size_of::<Way>() + CACHE_ENTRY_BYTES)
            + self.gists.capacity() * (size_of::<Gist>() + CACHE_ENTRY_BYTES);
        (memos + known + (renamed + self.sent.capacity()) * size_of::<u32>()) as u64
    }

    pub(super) fn frame(&self) -> &Frame {
        &self.frame
    }

    /// Encodes a state as a row of ids.
    pub(super) fn row(&mut self, model: &Model) -> Vec<u32> {
        let mut row: Vec<u32> =
            model.servers.iter().map(|local| self.parts.locals.number(local.clone())).collect();
        row.push(self.parts.pasts.number(model.past.clone()));
        self.know(&row);

        for message in &model.messages {
            let number = self.message(message.clone());
            self.add(&mut row, number);
        }
        row
    }

    /// Decodes a row of ids into a state.
    pub(super) fn model(&mut self, row: &[u32]) -> Model {
        self.know(row);
        Model {
            servers: self.servers(row).cloned().collect(),
            messages: row[self.frame.servers + 1..]
                .iter()
                .map(|&m| (**self.messages.get(m)).clone())
                .collect(),
            past: self.past(row).clone(),
        }
    }

    pub(super) fn servers<'s>(&'s self, row: &'s [u32]) -> impl Iterator<Item = &'s Local> + Clone {
        row[..self.frame.servers].iter().map(|&number| &**self.locals.get(number))
    }

    pub(super) fn past(&self, row: &[u32]) -> &Past {
        self.pasts.get(row[self.frame.servers])
    }

    pub(super) fn gist(&self, row: &[u32]) -> Gist {
        self.gists[row[self.frame.servers] as usize]
    }

    /// Caches the values that `row` refers to, since another worker may have interned them.
    pub(super) fn know(&mut self, row: &[u32]) {
        let (servers, rest) = row.split_at(self.frame.servers);
        servers.iter().for_each(|&local| self.know_local(local));
        self.know_past(rest[0]);
        rest[1..].iter().for_each(|&message| self.know_message(message));
    }

    fn know_local(&mut self, number: u32) {
        let traits = &mut self.traits;
        self.locals.learn(&self.parts.locals, number, |local| traits.push(Traits::of(local)));
    }

    pub(super) fn know_past(&mut self, number: u32) {
        let gists = &mut self.gists;
        self.pasts.learn(&self.parts.pasts, number, |past| gists.push(Gist::of(past)));
    }

    fn know_message(&mut self, number: u32) {
        let ways = &mut self.ways;
        self.messages.learn(&self.parts.messages, number, |message| {
            ways.push(Way::of(message));
        });
    }

    pub(super) fn local(&mut self, local: Local) -> u32 {
        let number = self.parts.locals.number(local);
        self.know_local(number);
        number
    }

    pub(super) fn message(&mut self, message: Message) -> u32 {
        let number = self.parts.messages.number(message);
        self.know_message(number);
        number
    }

    /// Returns a hash of a state that is the same for every worker and platform.
    pub(super) fn print(&self, row: &[u32]) -> u64 {
        let servers = self.frame.servers;
        let hash = row[..servers].iter().fold(0, |hash, &local| mix(hash, self.locals.print(local)));
        let hash = mix(hash, self.pasts.print(row[servers]));
        let hash = row[servers + 1..].iter().fold(hash, |hash, &m| mix(hash, self.messages.print(m)));
        hash ^ (hash >> 32)
    }

    /// Writes the state after `step` to `out`. Returns `false` if the step is impossible or pointless.
    pub(super) fn make(&mut self, row: &[u32], step: Move, out: &mut Vec<u32>) -> bool {
        out.clear();
        out.extend_from_slice(row);

        let possible = self.take_step(out, step);
        if possible && self.frame.rules.is_on(Rule::TermSurvivesCrash) {
            self.forget(out);
        }
        possible
    }

    fn take_step(&mut self, out: &mut Vec<u32>, step: Move) -> bool {
        match step {
            Move::Timeout(at) => self.happens(out, at, TIMEOUT),
            Move::Request(at) => {
                let which = self.which_leader(out, at);
                self.happens(out, at, REQUEST + u32::from(which))
            }
            Move::Beat(at) => self.happens(out, at, BEAT),
            Move::Restart(at) => {
                let before = out[usize::from(at)];
                self.happens(out, at, RESTART);
                self.note(out, Note::Restarted);
                // Skip restarts that lose no state.
                out[usize::from(at)] != before
            }
            Move::Rpc(from, to, load) => match self.exchange(out, from, to, load) {
                Some(result) => {
                    self.put(out, to, result.asked);
                    self.put(out, from, result.asker);
                    true
                }
                None => false,
            },
            Move::HoldRequest(from, to, load) => match self.request(out[usize::from(from)], to, load) {
                NONE => false,
                request => self.add(out, request),
            },
            Move::HoldReply(from, to, load) => match self.exchange(out, from, to, load) {
                Some(Exchange { asked, reply, .. }) if reply != NONE => {
                    self.put(out, to, asked);
                    self.add(out, reply)
                }
                _ => false,
            },
            Move::Send(from, to) => match self.request(out[usize::from(from)], to, Load::Nothing) {
                NONE => false,
                request => self.add(out, request),
            },
            Move::Release(at) => self.release(out, at),
            Move::Mislead(at, to, next) => self.mislead(out, at, to, next),
            Move::Deliver(at) => {
                let message = self.take(out, at);
                let Way { to, .. } = self.ways[message as usize];
                self.traits[out[usize::from(to)] as usize].up && self.happens(out, to, message)
            }
            Move::Drop(at) => {
                self.take(out, at);
                true
            }
        }
    }

    /// Applies an input, given as a message id or a code such as `TIMEOUT`, to the server at position `at`.
    /// Returns `false` if the messages sent exceed the bound.
    fn happens(&mut self, row: &mut Vec<u32>, at: u8, input: u32) -> bool {
        let result = self.step(row[usize::from(at)], input);
        self.put(row, at, (result.after, result.news));

        // Messages that a server sends on its own are kept only if each message is a step.
        if self.frame.grain == Grain::Message {
            for sent in result.sent.0..result.sent.1 {
                let message = self.sent[sent as usize];
                if !self.add(row, message) {
                    return false;
                }
            }
        }
        true
    }

    /// Returns the result of an input to a server state, from the cache if possible.
    fn step(&mut self, local: u32, input: u32) -> Done {
        if let Some(&result) = self.steps.get(&(local, input)) {
            return result;
        }

        let before = self.locals.get(local).clone();
        let rules = self.frame.rules;
        let (after, messages) = match input {
            TIMEOUT => before.time_out(rules),
            RESTART => (before.restart(rules), Vec::new()),
            BEAT => before.beat(rules),
            REQUEST.. => before.request((input - REQUEST) as u8, rules),
            message => before.receive((**self.messages.get(message)).clone(), rules),
        };
        let news = News::of(&before, &after);

        let first = self.sent.len() as u32;
        for message in messages {
            let message = self.message(message);
            self.sent.push(message);
        }

        let result = Done { after: self.local(after), news, sent: (first, self.sent.len() as u32) };
        self.steps.insert((local, input), result);
        result
    }

    /// Returns the position, from 0, of the server `at` among the leaders of its term.
    pub(super) fn which_leader(&self, row: &[u32], at: u8) -> u8 {
        let node = &self.locals.get(row[usize::from(at)]).node;
        self.past(row).which_leader(node.id(), node.term())
    }

    /// Returns the id of the request that a server would send to the peer `to`, or `NONE`.
    fn request(&mut self, local: u32, to: u8, load: Load) -> u32 {
        let key = (local, if load == Load::Nothing { to | NOTHING } else { to });
        if let Some(&request) = self.requests.get(&key) {
            return request;
        }

        let node = &self.locals.get(local).node;
        let request = ServerId::new(to + 1).and_then(|peer| match load {
            Load::All => node.rpc_for(peer),
            Load::Nothing => node.heartbeat_for(peer),
        });
        let request = request.map_or(NONE, |request| self.message(request));
        self.requests.insert(key, request);
        request
    }

    /// Returns the result of a whole RPC, or `None` if the sender has no request or the receiver is down.
    fn exchange(&mut self, row: &[u32], from: u8, to: u8, load: Load) -> Option<Exchange> {
        let asker = row[usize::from(from)];
        let asked = row[usize::from(to)];
        let key = (asker, asked, load == Load::Nothing);
        if let Some(result) = self.exchanges.get(&key) {
            return (result.request != NONE).then_some(*result);
        }

        let request = if self.traits[asked as usize].up { self.request(asker, to, load) } else { NONE };
        let unchanged = News::default();
        let mut result =
            Exchange { request, asked: (asked, unchanged), reply: NONE, asker: (asker, unchanged) };
        if request != NONE {
            let received = self.step(asked, request);
            result.asked = (received.after, received.news);
            result.reply = self.reply_in(received, from);
            if result.reply != NONE {
                let received = self.step(asker, result.reply);
                result.asker = (received.after, received.news);
            }
        }

        self.exchanges.insert(key, result);
        (request != NONE).then_some(result)
    }

    /// Returns the id of the reply to the server `to` among a transition's messages, or `NONE`.
    fn reply_in(&self, result: Done, to: u8) -> u32 {
        for &message in &self.sent[result.sent.0 as usize..result.sent.1 as usize] {
            let summary = self.ways[message as usize];
            if summary.to == to && !summary.is_request {
                return message;
            }
        }
        NONE
    }

    /// Delivers a held message and its reply. Returns `false` if the receiver is down.
    fn release(&mut self, row: &mut Vec<u32>, at: u8) -> bool {
        let message = self.take(row, at);
        let Way { from, to, is_request, .. } = self.ways[message as usize];
        if !self.traits[row[usize::from(to)] as usize].up {
            return false;
        }

        let received = self.step(row[usize::from(to)], message);
        self.put(row, to, (received.after, received.news));

        let reply = if is_request { self.reply_in(received, from) } else { NONE };
        if reply != NONE && self.traits[row[usize::from(from)] as usize].up {
            let received = self.step(row[usize::from(from)], reply);
            self.put(row, from, (received.after, received.news));
        }
        true
    }

    /// Overwrites the nextIndex that the leader `at` has for `to`. Returns `false` if that changes nothing.
    fn mislead(&mut self, row: &mut [u32], at: u8, to: u8, next: u32) -> bool {
        let local = row[usize::from(at)];
        let key = (local, to, next);
        let after = match self.misleads.get(&key) {
            Some(&after) => after,
            None => {
                let before = self.locals.get(local).clone();
                let peer = ServerId::new(to + 1).unwrap_or(before.node.id());
                let node = before.node.clone().with_next(peer, Index(u64::from(next)));
                let after = self.local(Local { node, ..(*before).clone() });
                self.misleads.insert(key, after);
                after
            }
        };

        if after == local {
            return false;
        }
        row[usize::from(at)] = after;
        self.note(row, Note::Misled);
        true
    }

    /// Sets a server's new state, checks the safety properties that its changes affect, and updates the
    /// history.
    fn put(&mut self, row: &mut [u32], at: u8, (after, news): (u32, News)) {
        row[usize::from(at)] = after;
        if news.is_none() {
            return;
        }

        if news.has(News::OVERWRITTEN) {
            self.note(row, Note::Violated(Property::LeaderAppendOnly));
        }

        if news.has(News::LOG) && !self.matches_all_logs(row, after) {
            self.note(row, Note::Violated(Property::LogMatching));
        }

        if news.has(News::LEADS) {
            self.note(row, Note::Elected(after));
        }
        if news.has(News::COMMITTED) {
            self.note(row, Note::Committed(after));
            for at in 0..self.frame.servers {
                if self.traits[row[at] as usize].leads {
                    self.note(row, Note::Leads(row[at]));
                }
            }
        }
    }

    /// Returns whether the log of the server state `server` satisfies Log Matching with every log in `row`.
    fn matches_all_logs(&self, row: &[u32], server: u32) -> bool {
        let log = self.locals.get(server).node.log();
        row[..self.frame.servers]
            .iter()
            .all(|&other| other == server || match_up(log, self.locals.get(other).node.log()))
    }

    /// Applies an update to the history of the state `row`, from the cache if possible.
    pub(super) fn note(&mut self, row: &mut [u32], update: Note) {
        let past = &mut row[self.frame.servers];
        *past = match self.notes.get(&(*past, update)) {
            Some(&known) => known,
            None => self.work_out(*past, update),
        };
    }

    #[cold]
    fn work_out(&mut self, before: u32, update: Note) -> u32 {
        let mut past = (**self.pasts.get(before)).clone();
        past.note(update, |local| self.locals.get(local));
        let after = self.parts.pasts.number(past);
        self.know_past(after);
        self.notes.insert((before, update), after);
        after
    }

    /// Drops data that can no longer matter, so that more states are equal. Requires that terms survive
    /// crashes.
    ///
    /// Terms on disk then only grow, so no server can lead a term again that all servers have left, and its
    /// history can go. So can a reply to a request from a term that the requester has left.
    fn forget(&mut self, row: &mut Vec<u32>) {
        let servers = self.frame.servers;
        if self.frame.forgets {
            let durable_terms = row[..servers].iter().map(|&local| self.traits[local as usize].on_disk);
            let oldest = durable_terms.min().unwrap_or(0);
            if self.gist(row).earliest < oldest {
                self.note(row, Note::Reached(Term(oldest)));
            }
        }

        if self.frame.rules.is_on(Rule::DropStaleReplies) {
            for at in (servers + 1..row.len()).rev() {
                let summary = self.ways[row[at] as usize];
                let term = self.traits[row[usize::from(summary.to)] as usize].on_disk;
                if !summary.is_request && summary.asked < term && summary.term <= term {
                    row.remove(at);
                }
            }
        }
    }

    /// Adds a message to those in flight, which are sorted by hash. Returns `false` if their bound is
    /// reached.
    pub(super) fn add(&mut self, row: &mut Vec<u32>, message: u32) -> bool {
        let first = self.frame.servers + 1;
        if row.len() - first >= usize::from(self.frame.bounds.messages_max) {
            self.met.add(Bound::Messages);
            return false;
        }

        let hash = self.messages.print(message);
        let at = row[first..].partition_point(|&other| self.messages.print(other) <= hash);
        row.insert(first + at, message);
        true
    }

    fn take(&self, row: &mut Vec<u32>, at: u8) -> u32 {
        row.remove(self.frame.servers + 1 + usize::from(at))
    }
}

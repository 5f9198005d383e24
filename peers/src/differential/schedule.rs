//! Generates the random events and link failures of each round.
//!
//! Both implementations run the same round, so it uses only features that both have. Links fail in both
//! directions: over a one-way link we would still send entries, while raft-rs waits for a reply first.

use super::cluster_trait::{MessageKind, MessageRouteAndKind, ServerIndex, ServerInput};
use std::fmt;

/// The maximum number of servers.
pub const SERVERS_MAX: ServerIndex = 5;

/// The splitmix64 random number generator.
pub struct SplitMix64(u64);

impl SplitMix64 {
    pub fn new(seed: u64) -> SplitMix64 {
        let mut rng = SplitMix64(seed);
        // Scramble the seed, so that different seeds do not give shifted copies of one sequence.
        SplitMix64(rng.next())
    }

    pub fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut z = self.0;
        z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        z ^ (z >> 31)
    }

    /// Returns a number in `0..n`.
    pub fn below(&mut self, n: usize) -> usize {
        (self.next() % n as u64) as usize
    }

    /// Returns `true` with a probability of `chance` percent.
    pub fn percent(&mut self, chance: usize) -> bool {
        self.below(100) < chance
    }
}

/// A matrix of the links that are up.
#[derive(Clone, Default)]
pub struct LinkMatrix([[bool; SERVERS_MAX]; SERVERS_MAX]);

impl LinkMatrix {
    /// Returns a fully connected network.
    pub fn all() -> LinkMatrix {
        LinkMatrix([[true; SERVERS_MAX]; SERVERS_MAX])
    }

    fn up(&self, a: ServerIndex, b: ServerIndex) -> bool {
        self.0[a][b]
    }

    /// Keeps only the links that satisfy `keep`, symmetrically.
    fn only(&self, keep: impl Fn(ServerIndex, ServerIndex) -> bool) -> LinkMatrix {
        let mut links = self.clone();
        for (a, row) in links.0.iter_mut().enumerate() {
            for (b, up) in row.iter_mut().enumerate() {
                *up = *up && keep(a.min(b), a.max(b));
            }
        }
        links
    }

    /// Removes links at random: isolates a server, splits the cluster in two, or cuts arbitrary ones.
    fn fewer(&self, servers: ServerIndex, rng: &mut SplitMix64) -> LinkMatrix {
        match rng.below(5) {
            0 | 1 => {
                let alone = rng.below(servers);
                self.only(|a, b| a != alone && b != alone)
            }
            2 | 3 => {
                let group = rng.next();
                self.only(|a, b| (group >> a) & 1 == (group >> b) & 1)
            }
            _ => {
                let cut = rng.next() & rng.next();
                self.only(|a, b| (cut >> (a * SERVERS_MAX + b)) & 1 == 0)
            }
        }
    }
}

/// The links that are up: `S1-S2 S2-S3`.
impl fmt::Debug for LinkMatrix {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let links = (0..SERVERS_MAX).flat_map(|a| (a + 1..SERVERS_MAX).map(move |b| (a, b)));
        let up = links.filter(|&(a, b)| self.up(a, b)).map(|(a, b)| format!("S{}-S{}", a + 1, b + 1));
        f.write_str(&up.collect::<Vec<_>>().join(" "))
    }
}

/// The kinds of messages that are delivered during a round's events.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryFilter {
    Everything,
    /// Only election messages, and nothing from the new leader.
    Votes,
    /// AppendEntries requests, but not their replies.
    Requests,
    /// Everything, but entries of the leader's own term are stripped. It may then find old entries on a
    /// majority, and must not commit them (Figure 8).
    ///
    /// Used only with one entry per message, since batches differ. Never combined with `Requests`, after
    /// which raft-rs probes and we resend.
    Old,
}

/// What a schedule may do.
#[derive(Clone, Copy, Debug)]
pub struct ScheduleLimits {
    pub servers: ServerIndex,
    /// The most commands that one round proposes.
    pub commands: usize,
    /// Whether messages carry a single entry.
    pub single: bool,
    /// Whether PreVote, leader stickiness and CheckQuorum are on.
    pub guarded: bool,
}

/// An event at one server.
#[derive(Clone, Copy, Debug)]
pub struct ScheduledInput {
    pub slot: ServerIndex,
    pub event: ServerInput,
}

#[derive(Clone, Debug)]
pub struct ScheduleRound {
    /// The links that are up before the events, while delayed votes arrive and followers catch up.
    pub links: LinkMatrix,
    /// The links that are up during the events: a subset of `links`.
    pub event_links: LinkMatrix,
    pub passes: DeliveryFilter,
    pub happenings: Vec<ScheduledInput>,
    /// The links on which votes are slow: they arrive in the next round.
    pub slow: LinkMatrix,
    /// In which order vote requests arrive that are sent at the same time.
    pub order: [[u64; SERVERS_MAX]; SERVERS_MAX],
}

impl ScheduleRound {
    /// Creates a round without events.
    pub fn quiet(links: LinkMatrix) -> ScheduleRound {
        ScheduleRound {
            event_links: links.clone(),
            links,
            passes: DeliveryFilter::Everything,
            happenings: Vec::new(),
            slow: LinkMatrix::default(),
            order: [[0; SERVERS_MAX]; SERVERS_MAX],
        }
    }

    /// Creates a round with one event and no network faults.
    pub fn plain(slot: ServerIndex, event: ServerInput) -> ScheduleRound {
        ScheduleRound {
            happenings: vec![ScheduledInput { slot, event }],
            ..ScheduleRound::quiet(LinkMatrix::all())
        }
    }

    /// Returns the network conditions before this round's events.
    pub fn before(&self) -> ScheduleRound {
        let passes =
            if self.passes == DeliveryFilter::Old { DeliveryFilter::Old } else { DeliveryFilter::Everything };
        ScheduleRound { passes, ..ScheduleRound::quiet(self.links.clone()) }
    }

    /// Returns this round, restricted to the links between a server and `peers`.
    pub fn between(&self, slot: ServerIndex, peers: &[bool; SERVERS_MAX]) -> ScheduleRound {
        let links = self.event_links.only(|a, b| (a == slot && peers[b]) || (b == slot && peers[a]));
        ScheduleRound { event_links: links, ..self.clone() }
    }

    /// Generates a random round for a cluster with these leaders.
    pub fn draw(
        limits: ScheduleLimits,
        leaders: &[ServerIndex],
        before: &LinkMatrix,
        command: &mut u64,
        rng: &mut SplitMix64,
    ) -> ScheduleRound {
        let servers = limits.servers;
        let links = match rng.below(4) {
            0 => LinkMatrix::all(),
            1 => LinkMatrix::all().fewer(servers, rng),
            _ => before.clone(),
        };
        let event_links = if rng.percent(30) { links.fewer(servers, rng) } else { links.clone() };
        let slow =
            if rng.percent(40) { LinkMatrix::all().fewer(servers, rng) } else { LinkMatrix::default() };
        let order = std::array::from_fn(|_| std::array::from_fn(|_| rng.next()));
        let mut round = ScheduleRound {
            event_links,
            passes: DeliveryFilter::Everything,
            happenings: vec![],
            slow,
            order,
            links,
        };
        round.draw_happenings(limits, leaders, command, rng);
        round
    }

    fn draw_happenings(
        &mut self,
        limits: ScheduleLimits,
        leaders: &[ServerIndex],
        command: &mut u64,
        rng: &mut SplitMix64,
    ) {
        let servers = limits.servers;
        match rng.below(10) {
            0..=3 if !leaders.is_empty() => {
                let slot = leaders[rng.below(leaders.len())];
                for _ in 0..=rng.below(limits.commands) {
                    *command += 1;
                    self.add(slot, ServerInput::Propose(*command));
                }
                let unanswered = !limits.single && rng.percent(40);
                self.passes = if unanswered { DeliveryFilter::Requests } else { DeliveryFilter::Everything };
            }
            4 | 5 if limits.single => self.passes = DeliveryFilter::Old,
            4 => {}
            5 => self.add(rng.below(servers), ServerInput::Restart),
            6 if !leaders.is_empty() => self.draw_for_leader(limits, leaders[rng.below(leaders.len())], rng),
            _ => self.draw_elections(limits, rng),
        }
    }

    fn draw_for_leader(&mut self, limits: ScheduleLimits, leader: ServerIndex, rng: &mut SplitMix64) {
        if limits.guarded && rng.percent(50) {
            self.add(leader, ServerInput::CheckQuorum);
        } else {
            self.add(leader, ServerInput::Transfer(rng.below(limits.servers)));
        }
    }

    fn draw_elections(&mut self, limits: ScheduleLimits, rng: &mut SplitMix64) {
        let share = [0, 50, 100, 100][rng.below(4)];
        for slot in (0..limits.servers).filter(|_| limits.guarded) {
            if rng.percent(share) {
                self.add(slot, ServerInput::Silence);
            }
        }
        for _ in 0..=rng.below(3) {
            self.add(rng.below(limits.servers), ServerInput::ElectionTimeout);
        }
        self.passes = if rng.percent(40) { DeliveryFilter::Votes } else { DeliveryFilter::Everything };
    }

    pub fn add(&mut self, slot: ServerIndex, event: ServerInput) {
        self.happenings.push(ScheduledInput { slot, event });
    }

    /// Whether such a message arrives.
    pub fn lets_pass(&self, route: MessageRouteAndKind) -> bool {
        let kind = match self.passes {
            DeliveryFilter::Everything | DeliveryFilter::Old => true,
            DeliveryFilter::Votes => is_vote(route.kind),
            DeliveryFilter::Requests => route.kind != MessageKind::AppendReply,
        };
        kind && self.event_links.up(route.from, route.to)
    }

    /// Whether a message is delayed to the next round. PreVotes never are, since raft-rs would count a late
    /// grant for the wrong term.
    pub fn delays(&self, route: MessageRouteAndKind) -> bool {
        matches!(route.kind, MessageKind::VoteRequest | MessageKind::VoteReply)
            && self.slow.up(route.from, route.to)
    }
}

fn is_vote(kind: MessageKind) -> bool {
    matches!(
        kind,
        MessageKind::PreVoteRequest
            | MessageKind::PreVoteReply
            | MessageKind::VoteRequest
            | MessageKind::VoteReply
    )
}

//! The observer of a test run, which combines Raft's checker with the checks on leaders, transfers and
//! clients.

use super::admin_request_checks;
use super::client_replies::ClientReplyCheck;
use super::leader_stability_check::{ElectionDeadlineCheck, LeaderStabilityCheck};
use super::transfers::LeadershipTransferCheck;
use std::fmt;
use wavetank::check::{Property, PropertyChecker, Violation};
use wavetank::raft::{Guard, GuardObserver, MAX_SERVERS, RoleName, ServerSet, Term, quorum};
use wavetank::sim::{
    Action, Event, EventKind, Server, SimOptions, StepFactsForChecker, World, WorldObserver,
};

/// How often each check's premise held, which shows that the check was not vacuous.
#[derive(Clone, Copy, Debug, Default)]
pub struct CheckPremiseCounts {
    /// Leaders that had lasting contact with a majority, with PreVote, CheckQuorum and stickiness on.
    pub stable_leaders: u64,
    /// Times without a leader, while a majority was up and connected.
    pub leaderless_periods: u64,
    /// Transfers to a server that was caught up, which nothing disturbed.
    pub transfers: u64,
    /// Requests that ended.
    pub requests: u64,
}

impl CheckPremiseCounts {
    pub fn add(&mut self, other: &CheckPremiseCounts) {
        self.stable_leaders += other.stable_leaders;
        self.leaderless_periods += other.leaderless_periods;
        self.transfers += other.transfers;
        self.requests += other.requests;
    }
}

impl fmt::Display for CheckPremiseCounts {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let CheckPremiseCounts { stable_leaders: reigns, leaderless_periods: unled, transfers, requests } =
            self;
        write!(f, "{reigns} heard leaders, {unled} times unled, {transfers} transfers, {requests} requests")
    }
}

/// An event, with the world after it and the run's history.
#[derive(Clone, Copy)]
pub struct ObservedEvent<'a> {
    pub world: &'a World,
    pub event: &'a Event,
    pub past: &'a EarlierEventFacts,
}

/// The facts about earlier events that several checks need.
pub struct EarlierEventFacts {
    /// Since when a server has been running without a crash.
    pub up_since_us: [u64; MAX_SERVERS as usize],
    /// When each server last resumed from a pause.
    pub resumed_us: [u64; MAX_SERVERS as usize],
    /// The candidates of each term.
    pub candidates: std::collections::BTreeMap<Term, ServerSet>,
    /// When each term was first reached by a server.
    pub terms: std::collections::BTreeMap<Term, u64>,
    /// When several servers were last candidates of one term.
    pub split_us: u64,
    /// By how much the clocks may run fast or slow, in millionths.
    pub drift_ppm: u64,
}

impl EarlierEventFacts {
    fn new(world: &World) -> EarlierEventFacts {
        EarlierEventFacts {
            up_since_us: [0; MAX_SERVERS as usize],
            resumed_us: [0; MAX_SERVERS as usize],
            candidates: Default::default(),
            terms: Default::default(),
            split_us: 0,
            drift_ppm: u64::from(world.options().raft.drift_ppm),
        }
    }

    fn note(&mut self, world: &World, event: &Event) {
        let now_us = event.at_us;
        if let EventKind::Acted { action, refused: None } = &event.what {
            match action {
                Action::Restart { server } | Action::Boot { server } => {
                    self.up_since_us[server.slot()] = now_us
                }
                Action::Resume { server } => self.resumed_us[server.slot()] = now_us,
                _ => {}
            }
        }
        let Some(server) = event.server.and_then(|id| world.server(id)) else { return };
        let (id, term) = (server.node.id(), server.node.term());
        self.terms.entry(term).or_insert(now_us);
        if server.node.role().name() == RoleName::Candidate {
            let candidates = self.candidates.entry(term).or_insert(ServerSet::EMPTY);
            if !candidates.contains(id) {
                candidates.insert(id);
                if candidates.len() > 1 {
                    self.split_us = now_us;
                }
            }
        }
    }

    /// Returns the real length of a duration that the slowest clock measures.
    pub fn by_slowest_us(&self, length_us: u64) -> u64 {
        length_us * 1_000_000 / (1_000_000 - self.drift_ppm)
    }

    /// Returns the real length of a duration that the fastest clock measures.
    pub fn by_fastest_us(&self, length_us: u64) -> u64 {
        length_us * 1_000_000 / (1_000_000 + self.drift_ppm)
    }

    /// Returns the longest time for a request and its reply, including writes to busy disks.
    pub fn round_trip_us(&self, options: &SimOptions) -> u64 {
        2 * options.link.latency.max_us + 6 * options.fsync.max_us
    }
}

/// Returns the servers that are running and not paused.
pub fn active(world: &World) -> impl Iterator<Item = &Server> {
    world.servers().iter().filter(|server| server.is_active())
}

pub fn active_set(world: &World) -> ServerSet {
    active(world).map(|server| server.node.id()).collect()
}

/// Returns whether nothing prevents an election or a transfer: no link is cut, a majority of every
/// configuration in use is up, and no removed server can disrupt the others.
pub fn is_healthy(world: &World) -> bool {
    let up = active_set(world);
    let options = world.options();
    let known = |server: &&Server| !server.node.configuration().all_voters().is_empty();
    let latest = active(world).filter(known).max_by_key(|server| {
        let log = server.node.log();
        (log.term_at(log.configuration_index()), log.configuration_index())
    });
    let Some(latest) = latest.map(|server| *server.node.configuration()) else { return false };
    // A removed server starts elections as long as it can't know that its removal is committed.
    let removed = |server: &Server| {
        let (id, node) = (server.node.id(), &server.node);
        let unsure = node.configuration().all_voters().contains(id)
            || node.commit() < node.log().configuration_index();
        !latest.all_voters().contains(id) && unsure
    };
    let prevented = options.raft.pre_vote && options.raft.stickiness;
    !world.network().any_cut()
        && active(world).filter(known).all(|server| quorum::is_quorum(server.node.configuration(), up))
        && (prevented || !active(world).any(removed))
}

/// Whether a majority follows a leader.
pub fn is_led(world: &World) -> bool {
    active(world).filter(|server| server.node.is_leader()).any(|leader| {
        let (id, term) = (leader.node.id(), leader.node.term());
        let follows = |server: &&Server| server.node.term() == term && server.node.leader() == Some(id);
        let following: ServerSet = active(world).filter(follows).map(|server| server.node.id()).collect();
        quorum::is_quorum(leader.node.configuration(), following)
    })
}

pub struct FeaturePairChecker {
    checker: PropertyChecker,
    past: EarlierEventFacts,
    leader_stability: LeaderStabilityCheck,
    election_deadline: ElectionDeadlineCheck,
    transfers: LeadershipTransferCheck,
    client_replies: ClientReplyCheck,
    /// The rules' decisions during the current event.
    guards: Vec<Guard>,
    failure: Option<String>,
}

impl FeaturePairChecker {
    pub fn new(world: &World) -> FeaturePairChecker {
        FeaturePairChecker {
            checker: PropertyChecker::new(world),
            past: EarlierEventFacts::new(world),
            leader_stability: LeaderStabilityCheck::default(),
            election_deadline: ElectionDeadlineCheck::default(),
            transfers: LeadershipTransferCheck::default(),
            client_replies: ClientReplyCheck::default(),
            guards: Vec::new(),
            failure: None,
        }
    }

    /// Returns the first failure, if any.
    pub fn wrong(&self) -> Option<&str> {
        self.failure.as_deref()
    }

    pub fn held(&self) -> CheckPremiseCounts {
        CheckPremiseCounts {
            stable_leaders: self.leader_stability.held(),
            leaderless_periods: self.election_deadline.premise_count,
            transfers: self.transfers.premise_count,
            requests: self.client_replies.premise_count,
        }
    }
}

impl GuardObserver for FeaturePairChecker {
    fn watches(&self) -> bool {
        true
    }

    fn decided(&mut self, guard: Guard) {
        self.guards.push(guard);
    }
}

impl WorldObserver for FeaturePairChecker {
    fn happened(&mut self, world: &World, step: &StepFactsForChecker, event: Option<Event>) {
        self.checker.check_step(world, step);
        let event = &event.expect("one who watches is told");
        // Check leaders before updating the history, since that check needs the terms from before this event.
        let before = ObservedEvent { world, event, past: &self.past };
        let mut wrong = self.leader_stability.look(before);
        self.past.note(world, event);
        let sight = ObservedEvent { world, event, past: &self.past };
        wrong = wrong.or(self.transfers.look(sight)).or(self.client_replies.look(sight));
        wrong = wrong.or(self.election_deadline.look(sight, self.transfers.accepted_us));
        wrong = wrong.or_else(|| admin_request_checks::look(sight, &self.guards));
        self.guards.clear();
        // With very short sessions, clients expire each other's, so their progress is not guaranteed (D6.3).
        let options = world.options();
        let turns = 2 * world.clients().len() as u32;
        let livelock = options.sessions && (1..turns).contains(&options.session_life);
        let counts = |violation: &&Violation| !(livelock && violation.property == Property::Liveness);
        let lamp = self
            .checker
            .violations()
            .iter()
            .find(counts)
            .map(|it| format!("{:?}: {}", it.property, it.sentence));
        if self.failure.is_none() {
            self.failure = wrong.or(lamp).map(|failure| format!("at {} ms: {failure}", event.at_us / 1000));
        }
    }
}

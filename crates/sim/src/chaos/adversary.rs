//! An adversary that stops time and drives the protocol step by step in manual mode.
//!
//! Many bugs need a few events in an exact order: a leader crashes with an entry that one other server has,
//! the next leader does not get far, and the first one returns. Random faults rarely achieve that, since
//! heartbeats repair the logs many times a second. The adversary sees the leaders, the logs and the messages
//! in flight, and chooses among the steps that are possible.

use super::FaultRng;
use crate::action::Action;
use crate::ids::{ClientId, Endpoint, PacketName};
use crate::kv::Op;
use crate::network::Packet;
use crate::packet_content::PacketContent;
use crate::rng::{RandomSamplePurpose, sample};
use crate::world::World;
use rand::SeedableRng;
use rand::rngs::Xoshiro256PlusPlus;
use wavetank_raft::{ConfigChange, Node, ReadMode, ServerId, ServerSet, Timer};

/// A kind of step that the adversary can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum AdversaryStepKind {
    /// A server starts an election, and some peers receive its request.
    Elect,
    /// A leader sends missing entries to some followers.
    Replicate,
    /// A leader takes a command.
    Command,
    /// A server crashes, and restarts.
    Restart,
    /// A random message in flight arrives.
    Deliver,
    /// A random message in flight arrives, and a copy stays in flight.
    Repeat,
    /// A client sends a request to a leader, which replicates it and answers.
    Serve,
    /// A leader adds a server, removes one, or replaces several.
    Reconfigure,
    /// A leader hands its leadership over.
    Transfer,
    /// A server takes a snapshot.
    Snapshot,
}

use AdversaryStepKind::{
    Command, Deliver, Elect, Reconfigure, Repeat, Replicate, Restart, Serve, Snapshot, Transfer,
};

/// The steps within Figure 2 of the paper. Repeats make a step more likely.
const FIGURE2: [AdversaryStepKind; 13] = [
    Elect, Elect, Elect, Elect, Replicate, Replicate, Replicate, Replicate, Command, Restart, Deliver,
    Repeat, Serve,
];
/// The steps that need the dissertation's extensions.
const EXTENSIONS: [AdversaryStepKind; 6] = [Reconfigure, Reconfigure, Reconfigure, Transfer, Snapshot, Serve];

/// An item on the adversary's stack of planned work.
#[derive(Clone, Debug)]
enum PlannedAdversaryAction {
    Act(Action),
    /// The next action follows before any disk has finished a write.
    AtOnce,
    /// Delivers the latest message from the first endpoint to the second, then the latest one back, up to
    /// this many in all.
    Exchange(Endpoint, Endpoint, u8),
}

/// Generates a short burst of manual actions, chosen from the cluster's current state.
pub struct Adversary {
    rng: FaultRng,
    /// Whether to use the dissertation's extensions.
    uses_extensions: bool,
    /// The key that the client writes and reads. Each burst has a new one, so few operations on it stay
    /// unfinished.
    key: String,
    /// The random subset of steps that this burst uses.
    steps: Vec<AdversaryStepKind>,
    /// Whether disks are slow: then one write is done between two steps, and a crash can lose others.
    pub slow: bool,
    steps_left: u64,
    /// The planned work, as a stack: the last item runs first.
    next: Vec<PlannedAdversaryAction>,
}

impl Adversary {
    /// Creates an adversary, which goes beyond Figure 2 if `more` is set. Its random choices are determined
    /// by the run's seed and its number of events.
    #[must_use]
    pub fn new(world: &World, more: bool) -> Adversary {
        let seed = sample(world.setup().seed, RandomSamplePurpose::FaultActions, 0, world.events(), 0);
        let mut dice = FaultRng(Xoshiro256PlusPlus::seed_from_u64(seed));

        let left = dice.between(4, 24);
        let kinds = dice.between(0, 1023);
        let all = FIGURE2.into_iter().chain(EXTENSIONS.into_iter().filter(|_| more));
        let steps = all.filter(|&step| step == Elect || kinds >> step as u64 & 1 == 0).collect();

        let slow = dice.one_in(4);
        // The other clients of a fault plan use k0 to k4.
        let key = format!("k{}", 5 + world.events());
        Adversary {
            rng: dice,
            uses_extensions: more,
            key,
            steps,
            slow,
            steps_left: left,
            next: vec![PlannedAdversaryAction::Act(Action::Manual { on: true })],
        }
    }

    /// Returns the next action, or `None` when the burst is over.
    pub fn next(&mut self, world: &World) -> Option<Action> {
        loop {
            match self.next.pop() {
                Some(PlannedAdversaryAction::Act(action)) if world.check(&action).is_ok() => {
                    return Some(action);
                }
                Some(PlannedAdversaryAction::Act(_) | PlannedAdversaryAction::AtOnce) => {}
                Some(PlannedAdversaryAction::Exchange(from, to, times)) => {
                    if let Some(message) = latest_message(world, from, to) {
                        if times > 1 {
                            self.next.push(PlannedAdversaryAction::Exchange(to, from, times - 1));
                        }
                        return Some(Action::Deliver { message });
                    }
                }
                None if self.steps_left > 0 => {
                    self.steps_left -= 1;
                    self.plan_step(world);
                }
                None => return world.is_manual().then_some(Action::Manual { on: false }),
            }
        }
    }

    /// Whether the disks must not advance before its next action.
    #[must_use]
    pub fn interrupts(&self) -> bool {
        matches!(self.next.last(), Some(PlannedAdversaryAction::AtOnce))
    }

    /// Chooses a step, and pushes its actions onto the stack in reverse order.
    fn plan_step(&mut self, world: &World) {
        let step = self.rng.pick(&self.steps);
        let server = self.rng.server(world.servers().len() as u8);
        let leads = world.servers().iter().filter(|server| server.is_active() && server.node.is_leader());
        let leaders: Vec<ServerId> = leads.map(|server| server.node.id()).collect();
        let leader = self.rng.index_below(leaders.len()).map(|at| leaders[at]);

        match (step, leader) {
            (Elect, _) => self.plan_election(world, server),
            (Restart, _) => self.restart(server),
            (Deliver | Repeat, _) => self.plan_delivery(world, step == Repeat),
            (Snapshot, Some(leader)) if leader != server => self.plan_snapshot_install(world, leader, server),
            (Snapshot, _) => self.act(Action::Snapshot { server }),
            (_, None) => {}
            (Replicate, Some(leader)) => {
                let times = self.rng.pick(&[1, 2, 4, 8]);
                let heard = self.sample_peers(world, leader);
                self.send(leader, heard, times);
            }
            (Command, Some(leader)) if self.uses_extensions && self.rng.one_in(2) => {
                self.plan_torn_write(world, leader, server)
            }
            (Command, Some(leader)) => self.command(world, leader),
            (Serve, Some(leader)) => self.plan_client_request(world, &leaders, leader),
            (Reconfigure, Some(leader)) => self.change(world, leader),
            (Transfer, Some(leader)) => {
                self.exchange(leader, [server].into_iter().collect(), 2);
                self.act(Action::Transfer { to: server, at: Some(leader) });
            }
        }
    }

    fn act(&mut self, action: Action) {
        self.next.push(PlannedAdversaryAction::Act(action));
    }

    fn exchange(&mut self, from: ServerId, heard: ServerSet, times: u8) {
        let talk = |to| PlannedAdversaryAction::Exchange(Endpoint::Server(from), Endpoint::Server(to), times);
        self.next.extend(heard.iter().map(talk));
    }

    fn send(&mut self, from: ServerId, heard: ServerSet, times: u8) {
        self.exchange(from, heard, times);
        for to in heard.iter() {
            let empty = self.rng.one_in(8);
            self.act(Action::Send { from, to, empty });
        }
    }

    fn command(&mut self, world: &World, server: ServerId) {
        let op = Op::Submit { text: format!("command {}", world.events()) };
        self.act(Action::Propose { server, op });
    }

    fn change(&mut self, world: &World, leader: ServerId) {
        let server = self.rng.server(world.servers().len() as u8);
        let members = world.server(leader).map(|leader| leader.node.configuration().members());
        let change = match members.is_some_and(|members| members.contains(server)) {
            _ if self.rng.one_in(4) => {
                let voters = self.rng.server_subset(world.servers().len() as u8);
                ConfigChange::Joint { voters, learners: ServerSet::EMPTY, manual: false }
            }
            true => ConfigChange::Remove(server),
            false => ConfigChange::Add(server),
        };
        self.act(Action::Change { change, at: Some(leader) });
    }

    /// A follower crashes while it writes a new entry.
    fn plan_torn_write(&mut self, world: &World, leader: ServerId, server: ServerId) {
        self.act(Action::Restart { server });
        self.act(Action::Tear { server });
        self.next.push(PlannedAdversaryAction::AtOnce);
        self.send(leader, [server].into_iter().collect(), 1);
        self.command(world, leader);
    }

    /// A leader commits an entry without one follower, takes a snapshot, and sends it there twice. One copy stays in flight.
    fn plan_snapshot_install(&mut self, world: &World, leader: ServerId, behind: ServerId) {
        self.send(leader, [behind].into_iter().collect(), 6);
        self.act(Action::Send { from: leader, to: behind, empty: false });
        self.act(Action::Snapshot { server: leader });
        self.send(leader, world.ids().filter(|id| ![leader, behind].contains(id)).collect(), 4);
        self.command(world, leader);
    }

    fn restart(&mut self, server: ServerId) {
        self.act(Action::Restart { server });
        self.act(Action::Crash { server });
        if self.uses_extensions {
            // Tear the write in progress, if there is one. The plain crash is then skipped.
            self.act(Action::Tear { server });
        }
    }

    /// Plans an election in the highest term of the chosen voters, or in the term after it.
    fn plan_election(&mut self, world: &World, candidate: ServerId) {
        let Some(node) = world.server(candidate).map(|server| &server.node) else { return };
        let heard = if self.rng.one_in(3) {
            self.sample_peers(world, candidate)
        } else {
            self.possible_voters(world, node)
        };

        match self.rng.between(0, 5) {
            0 | 1 => self.command(world, candidate),
            2 | 3 if self.steps.contains(&Reconfigure) => self.change(world, candidate),
            _ => {}
        }

        let times = if self.rng.one_in(6) { 1 } else { 2 };
        let rounds = if world.options().raft.pre_vote { 2 } else { 1 };
        (0..rounds).for_each(|_| self.exchange(candidate, heard, times));

        if self.rng.one_in(6)
            && let Some(voter) = heard.iter().next()
        {
            // One voter crashes as soon as it has voted.
            let alone = [voter].into_iter().collect();
            self.exchange(voter, [candidate].into_iter().collect(), 1);
            self.restart(voter);
            self.exchange(candidate, alone, 1);
        }

        let latest = heard.iter().filter_map(|id| world.server(id)).map(|s| s.node.term().0).max();
        let behind = latest.unwrap_or(0).saturating_sub(node.term().0).min(5);
        let stands = (behind + u64::from(self.rng.one_in(2))).max(1);
        (0..stands).for_each(|_| self.act(Action::Fire { server: candidate, timer: Timer::Election }));
    }

    /// Returns the running servers whose logs allow a vote for `candidate`. Leaders are usually left out, so
    /// that they miss the election.
    fn possible_voters(&mut self, world: &World, candidate: &Node) -> ServerSet {
        let end = |node: &Node| (node.log().last_term(), node.log().last_index());
        let includes_leaders = self.rng.one_in(4);
        let agrees = |node: &&Node| end(node) <= end(candidate) && (includes_leaders || !node.is_leader());
        let up = world.servers().iter().filter(|server| server.is_active()).map(|server| &server.node);
        up.filter(agrees).map(Node::id).filter(|&id| id != candidate.id()).collect()
    }

    /// Plans the delivery of a random message in flight, and of its reply.
    fn plan_delivery(&mut self, world: &World, again: bool) {
        // Old replies are few, and do more harm than old requests.
        let replies = self.rng.one_in(2);
        let fits = |packet: &&Packet| match &packet.content {
            PacketContent::Raft(message) => !replies || !message.is_request(),
            _ => !replies,
        };
        let mut names: Vec<PacketName> =
            world.network().packets().filter(fits).map(|packet| packet.name).collect();
        wavetank_base::collections::sort(&mut names);
        let Some(message) = self.rng.index_below(names.len()).map(|at| names[at]) else { return };

        self.next.push(PlannedAdversaryAction::Exchange(message.to, message.from, 1));
        self.act(Action::Deliver { message });
        if again {
            self.act(Action::Duplicate { message });
        }
    }

    /// Plans a client's write or read. With two leaders, the client writes to the newer one and reads from
    /// the stale one.
    fn plan_client_request(&mut self, world: &World, leaders: &[ServerId], leader: ServerId) {
        let term = |id: &ServerId| world.server(*id).map(|server| server.node.term());
        let latest = leaders.iter().copied().max_by_key(term).unwrap_or(leader);

        if latest != leader || self.rng.one_in(2) {
            let modes = [ReadMode::Log, ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Lease];
            let mode = if self.uses_extensions { self.rng.pick(&modes) } else { ReadMode::Log };
            self.submit(world, leader, Op::Get { key: self.key.clone() }, Some(mode));
        }
        if latest != leader || self.rng.one_in(2) {
            let put = Op::Put { key: self.key.clone(), value: world.events().to_string() };
            self.submit(world, latest, put, None);
        }
    }

    fn submit(&mut self, world: &World, leader: ServerId, op: Op, mode: Option<ReadMode>) {
        let (client, server) = (Endpoint::Client(ClientId(1)), Endpoint::Server(leader));
        // Replicate only to non-leaders, so that a stale leader stays unaware.
        let follows = world.servers().iter().filter(|server| !server.node.is_leader());
        let heard: ServerSet = follows.map(|server| server.node.id()).collect();

        // With sessions, the first request opens one.
        for _ in 0..if world.options().sessions { 2 } else { 1 } {
            self.next.push(PlannedAdversaryAction::Exchange(server, client, 1));
            self.send(leader, heard, 6);
            self.next.push(PlannedAdversaryAction::Exchange(client, server, 1));
        }
        self.act(Action::Submit { op, to: Some(leader), mode, client: None });
    }

    /// Returns a random set of servers without `id`, which may be empty.
    fn sample_peers(&mut self, world: &World, id: ServerId) -> ServerSet {
        let servers = world.servers().len() as u8;
        let one = [self.rng.server(servers)].into_iter().collect();
        let some = if self.rng.one_in(2) { self.rng.server_subset(servers) } else { one };
        some.minus([id].into_iter().collect())
    }
}

/// Returns the most recently sent message in flight from `from` to `to`.
fn latest_message(world: &World, from: Endpoint, to: Endpoint) -> Option<PacketName> {
    world.network().between(from, to).map(|packet| packet.name).max()
}

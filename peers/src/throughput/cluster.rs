//! The benchmark loop that both implementations share. Messages are delivered at once, in order and without
//! loss, and writes are durable at once.

use std::collections::VecDeque;
use std::ops::Range;
use std::time::{Duration, Instant};

/// Bytes of a command.
pub const COMMAND: usize = 16;
/// The number of commands before a cluster is replaced, small enough for its memory to stay in the CPU
/// caches.
const COMMANDS: u64 = 2_000;

/// The count and checksum of the commands that a server has applied. The checksum forces them to be read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct AppliedChecksum {
    pub count: u64,
    pub sum: u64,
}

impl AppliedChecksum {
    /// Adds a command to the count and the checksum.
    pub fn apply(&mut self, command: &[u8]) {
        let (number, _) = command.split_first_chunk().expect("a command begins with its number");
        self.count += 1;
        self.sum = self.sum.wrapping_mul(31).wrapping_add(u64::from_le_bytes(*number));
    }
}

/// The command of that number.
pub fn command(number: u64) -> [u8; COMMAND] {
    let mut command = [0x5a; COMMAND];
    command[..8].copy_from_slice(&number.to_le_bytes());
    command
}

/// A Raft node with the code that drives it. `out` collects the messages that it sends.
pub trait BenchmarkServer {
    type Message;

    /// Handles an election timeout.
    fn on_election_timeout(&mut self, out: &mut Vec<Self::Message>);
    /// Handles a heartbeat timeout.
    fn on_heartbeat_timeout(&mut self, out: &mut Vec<Self::Message>);
    /// Handles a message.
    fn receive(&mut self, message: Self::Message, out: &mut Vec<Self::Message>);
    /// Proposes commands on the leader.
    fn propose(&mut self, commands: Range<u64>, out: &mut Vec<Self::Message>);
    /// Processes the work left by the preceding inputs.
    fn carry_out(&mut self, out: &mut Vec<Self::Message>);
    /// Returns the summary of the applied commands.
    fn applied(&self) -> AppliedChecksum;
    /// Returns the index of a message's receiver, from 0.
    fn receiver(message: &Self::Message) -> usize;
}

/// How clients propose, and how servers batch their inputs.
#[derive(Clone, Copy)]
pub struct Workload {
    pub name: &'static str,
    pub clients: ProposalPattern,
    pub intake: InputBatching,
}

/// How clients propose.
#[derive(Clone, Copy)]
pub enum ProposalPattern {
    /// As soon as fewer than this many commands are uncommitted, the next is proposed.
    Window(u64),
    /// This many commands together, and the next when all of them are committed.
    Batch(u64),
}

/// When a server processes the work that its inputs cause.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum InputBatching {
    /// After each input.
    Each,
    /// Once, after all waiting inputs.
    Drained,
}

/// Servers and the messages between them. Server 0 leads.
pub struct BenchmarkCluster<S: BenchmarkServer> {
    servers: Vec<S>,
    queue: VecDeque<S::Message>,
    out: Vec<S::Message>,
    proposed: u64,
}

impl<S: BenchmarkServer> BenchmarkCluster<S> {
    /// A cluster that has just elected its leader, and is quiet.
    pub fn new(servers: impl Iterator<Item = S>) -> BenchmarkCluster<S> {
        let servers = servers.collect();
        let mut cluster = BenchmarkCluster { servers, queue: VecDeque::new(), out: Vec::new(), proposed: 0 };
        cluster.tell(0, S::on_election_timeout);
        cluster.settle();
        cluster
    }

    /// Commits that many commands more, until every server has applied them.
    pub fn run(&mut self, workload: Workload, commands: u64) {
        let end = self.proposed + commands;
        while self.committed() < end {
            self.propose(workload, end);
            match workload.intake {
                InputBatching::Each => self.deliver_one(),
                InputBatching::Drained => self.deliver_all(),
            }
        }
        self.settle();
        self.tell(0, S::on_heartbeat_timeout);
        self.settle();
    }

    /// What every server has applied, which must be the same.
    pub fn applied(&self) -> AppliedChecksum {
        let first = self.servers[0].applied();
        assert!(self.servers.iter().all(|server| server.applied() == first), "servers differ");
        first
    }

    fn committed(&self) -> u64 {
        self.servers[0].applied().count
    }

    fn propose(&mut self, workload: Workload, end: u64) {
        let open = self.proposed - self.committed();
        let (room, together) = match workload.clients {
            ProposalPattern::Window(most) => (most - open, workload.intake == InputBatching::Drained),
            ProposalPattern::Batch(size) => (if open == 0 { size } else { 0 }, true),
        };
        let upto = end.min(self.proposed + room);
        while self.proposed < upto {
            let next = if together { upto } else { self.proposed + 1 };
            let commands = self.proposed..next;
            self.proposed = next;
            match workload.intake {
                InputBatching::Each => self.tell(0, |leader, out| leader.propose(commands, out)),
                InputBatching::Drained => self.servers[0].propose(commands, &mut self.out),
            }
        }
    }

    /// Gives a server one input, and processes the resulting work.
    fn tell(&mut self, slot: usize, happen: impl FnOnce(&mut S, &mut Vec<S::Message>)) {
        let server = &mut self.servers[slot];
        happen(server, &mut self.out);
        server.carry_out(&mut self.out);
        self.queue.extend(self.out.drain(..));
    }

    fn deliver_one(&mut self) {
        if let Some(message) = self.queue.pop_front() {
            self.tell(S::receiver(&message), |server, out| server.receive(message, out));
        }
    }

    fn deliver_all(&mut self) {
        while let Some(message) = self.queue.pop_front() {
            self.servers[S::receiver(&message)].receive(message, &mut self.out);
        }
        for server in &mut self.servers {
            server.carry_out(&mut self.out);
        }
        self.queue.extend(self.out.drain(..));
    }

    fn settle(&mut self) {
        while !self.queue.is_empty() {
            self.deliver_one();
        }
    }
}

/// A number of commands, and the time that they took.
#[derive(Clone, Copy, Default)]
pub struct ThroughputSample {
    commands: u64,
    time: Duration,
}

impl ThroughputSample {
    /// Committed commands a second.
    pub fn speed(self) -> f64 {
        self.commands as f64 / self.time.as_secs_f64()
    }

    pub fn add(&mut self, other: ThroughputSample) {
        self.commands += other.commands;
        self.time += other.time;
    }
}

/// Runs fresh clusters for at least the given time. Only the span from the election to the last apply is
/// measured.
pub fn measure<S: BenchmarkServer>(
    servers: u8,
    workload: Workload,
    at_least: Duration,
    server: impl Fn(u8) -> S,
) -> ThroughputSample {
    let mut taken = ThroughputSample::default();
    while taken.time < at_least {
        let mut cluster = BenchmarkCluster::new((1..=servers).map(&server));
        let start = Instant::now();
        cluster.run(workload, COMMANDS);
        taken.add(ThroughputSample { commands: COMMANDS, time: start.elapsed() });
        assert_eq!(cluster.applied(), expected());
    }
    taken
}

/// Returns the count and checksum that every server must reach.
fn expected() -> AppliedChecksum {
    let mut applied = AppliedChecksum::default();
    (0..COMMANDS).for_each(|number| applied.apply(&command(number)));
    applied
}

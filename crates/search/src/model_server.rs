//! One server of the searched model: a Raft node and its disk.

use wavetank_raft::{
    DiskWrite, DurableState, Effect, HardState, Index, Input, Message, Node, Payload, Role, Rule, Rules,
    ServerId, Term, Timer, Unobserved, WriteToken,
};
use wavetank_sim::Disk;
use wavetank_sim::kv::{KvCommand, Op};

/// The rules about disk writes. The timing of a write matters only if one of them is off; otherwise the model
/// completes writes at once.
const DISK_RULES: [Rule; 3] =
    [Rule::ReplyAfterFsync, Rule::LeaderCountsSelfWhenDurable, Rule::TermAndVoteTogether];

/// A server in the searched model.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ModelServer {
    /// The Raft node, in canonical form ([`Node::canonical`]).
    pub node: Node,
    /// Whether the server is running.
    pub up: bool,
    /// Whether the server has lost its disk, and so can never restart.
    pub retired: bool,
    /// The state of the disk, if it differs from the server's memory.
    pub dirty: Option<Box<UnsyncedDisk>>,
}

/// A disk that lags behind its server's memory.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct UnsyncedDisk {
    /// The state that would survive a crash.
    pub durable: DurableState,
    /// The pending writes, for which nothing has waited yet.
    pub writes: Vec<DiskWrite>,
}

impl ModelServer {
    /// Returns a running server without pending writes.
    #[must_use]
    pub fn new(node: Node) -> ModelServer {
        ModelServer { node: node.canonical(), up: true, retired: false, dirty: None }
    }

    /// Converts a server of the simulator, including its pending writes.
    #[must_use]
    pub fn with_disk(node: Node, up: bool, disk: &Disk) -> ModelServer {
        let writes: Vec<DiskWrite> = disk.queue.iter().map(|pending| pending.write.clone()).collect();
        let dirty = UnsyncedDisk { durable: disk.durable.clone(), writes };
        // Keep a torn write, since the server detects it only when it restarts.
        let behind = !dirty.writes.is_empty() || dirty.durable.torn.is_some();
        let dirty = behind.then(|| Box::new(dirty));
        ModelServer { up, dirty, ..ModelServer::new(node) }.with_renumbered_writes()
    }

    /// Renumbers the pending writes from 1, so that equivalent states compare equal.
    fn with_renumbered_writes(mut self) -> ModelServer {
        if let Some(dirty) = &mut self.dirty {
            let by = self.node.renumber_writes();
            dirty.writes.iter_mut().for_each(|write| write.token.0 = write.token.0.saturating_sub(by));
        }
        self
    }

    /// Applies one input, and returns the new state and the messages sent.
    ///
    /// A write completes within the step if something waits for it: a message, or the server itself, which
    /// counts its own copy and its own vote only when they are on disk. If all disk rules are on, every write
    /// completes at once, since the difference cannot be observed.
    #[must_use]
    pub fn step(&self, input: Input, rules: Rules) -> (ModelServer, Vec<Message>) {
        let disk_matters = disk_matters(rules);
        let mut after = self.clone();
        let mut dirty = after.dirty.take().map(|dirty| *dirty);
        if disk_matters && dirty.is_none() {
            dirty = Some(UnsyncedDisk { durable: self.durable_state(), writes: Vec::new() });
        }

        let mut sent = Vec::new();
        let mut effects = Vec::new();
        let mut awaited = WriteToken(0);
        after.node.step(input, rules, &mut Unobserved, &mut effects);
        loop {
            let mut writes =
                dirty.as_mut().map(|dirty| std::mem::take(&mut dirty.writes)).unwrap_or_default();
            for effect in effects.drain(..) {
                match effect {
                    Effect::Persist(write) => writes.push(write),
                    Effect::Send(message, waits_for) => {
                        awaited = awaited.max(waits_for.unwrap_or(awaited));
                        sent.push(message);
                    }
                    _ => {}
                }
            }

            let all = !disk_matters || waits_for_own_disk(&after.node, rules);
            let done = writes.iter().take_while(|write| all || write.token <= awaited).count();
            let pending = writes.split_off(done);
            for write in writes {
                let last = match &mut dirty {
                    Some(dirty) => dirty.durable.write(&write),
                    None => write
                        .log
                        .as_ref()
                        .map(|_| (after.node.log().last_index(), after.node.log().last_term())),
                };
                let input = Input::Persisted(write.token, last);
                after.node.step(input, rules, &mut Unobserved, &mut effects);
            }
            if let Some(dirty) = &mut dirty {
                dirty.writes = pending;
            }

            if effects.is_empty() {
                break;
            }
        }

        after.node = after.node.canonical();
        after.dirty = dirty.filter(|dirty| !dirty.writes.is_empty()).map(Box::new);
        (after.with_renumbered_writes(), sent)
    }

    /// Returns the state that would survive a crash.
    fn durable_state(&self) -> DurableState {
        let node = &self.node;
        match &self.dirty {
            Some(dirty) => dirty.durable.clone(),
            None => DurableState {
                hard: HardState { term: node.term(), voted_for: node.voted_for() },
                log: node.log().clone(),
                snapshot: node.snapshot().cloned(),
                torn: None,
            },
        }
    }

    /// Returns the term that would survive a crash.
    #[must_use]
    pub fn term_on_disk(&self) -> Term {
        self.dirty.as_ref().map_or(self.node.term(), |dirty| dirty.durable.hard.term)
    }

    /// Returns the server after a crash and a restart from its disk. A server without a disk is unchanged.
    #[must_use]
    pub fn restart(&self, rules: Rules) -> ModelServer {
        if self.retired {
            return self.clone();
        }
        let node =
            Node::new(self.node.id(), *self.node.options(), &self.durable_state(), rules, &mut Unobserved);
        ModelServer::new(node)
    }

    /// Fires the election timer.
    #[must_use]
    pub fn time_out(&self, rules: Rules) -> (ModelServer, Vec<Message>) {
        self.step(Input::Fired(Timer::Election), rules)
    }

    /// Fires the heartbeat timer.
    #[must_use]
    pub fn on_heartbeat_timeout(&self, rules: Rules) -> (ModelServer, Vec<Message>) {
        self.step(Input::Fired(Timer::Heartbeat), rules)
    }

    /// Proposes a client command. `which` counts the leaders of the current term, from 0.
    #[must_use]
    pub fn request(&self, which: u8, rules: Rules) -> (ModelServer, Vec<Message>) {
        let op = unique_command(self.node.term(), self.node.log().last_index().next(), which);
        let bytes = KvCommand { client: 0, serial: 0, session: false, op }.encode();
        self.step(Input::Proposed(vec![Payload::Command(bytes)]), rules)
    }

    /// Delivers a message to the server.
    #[must_use]
    pub fn receive(&self, message: Message, rules: Rules) -> (ModelServer, Vec<Message>) {
        self.step(Input::Received(message), rules)
    }

    /// Returns a copy with all server ids mapped by `names`, as [`Node::renamed`] does.
    #[must_use]
    pub fn renamed(&self, names: &impl Fn(ServerId) -> ServerId) -> ModelServer {
        let dirty = self.dirty.as_ref().map(|dirty| {
            let writes = dirty.writes.iter().map(|write| write.renamed(names)).collect();
            Box::new(UnsyncedDisk { durable: dirty.durable.renamed(names), writes })
        });
        ModelServer { node: self.node.renamed(names), up: self.up, retired: self.retired, dirty }
    }
}

/// Returns the unique command for a term, an index, and the `which`-th leader of that term. The first
/// leader's command has the text that the state shorthand gives to an entry; with all rules on, a term has no
/// other leader.
pub(super) fn unique_command(term: Term, index: Index, which: u8) -> Op {
    let text = match which {
        0 => format!("{term}.{index}"),
        _ => format!("{term}.{index} of leader {}", which + 1),
    };
    Op::Submit { text }
}

/// Returns whether the timing of disk writes is observable under these rules.
pub(super) fn disk_matters(rules: Rules) -> bool {
    DISK_RULES.iter().any(|&rule| !rules.is_on(rule))
}

/// Whether a server waits for its own disk before it counts its own copy or its own vote.
pub(super) fn waits_for_own_disk(node: &Node, rules: Rules) -> bool {
    let counts = matches!(node.role(), Role::Leader(_) | Role::Candidate { .. });
    counts && rules.is_on(Rule::LeaderCountsSelfWhenDurable)
}

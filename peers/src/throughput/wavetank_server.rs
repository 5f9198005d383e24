//! Drives a Wavetank node in the throughput benchmark.

use super::cluster::{AppliedChecksum, BenchmarkServer, command};
use std::ops::Range;
use wavetank::raft::{
    Configuration, DurableState, Effect, Index, Input, Message, Node, Options, Payload, Rules, ServerId,
    Timer, Unobserved,
};

/// A node with its disk and state machine.
pub struct WavetankServer {
    node: Node,
    disk: DurableState,
    /// The effects of the last step. `spare` is the buffer for those of the next.
    effects: Vec<Effect>,
    spare: Vec<Effect>,
    applied_index: Index,
    applied: AppliedChecksum,
}

/// Creates server `id` of a cluster of `servers`.
pub fn server(id: u8, servers: u8) -> WavetankServer {
    let id = ServerId::new(id).expect("few servers");
    let disk = DurableState::new(Configuration::of_first(servers));
    WavetankServer {
        node: Node::new(id, options(), &disk, Rules::ALL_ON, &mut Unobserved),
        disk,
        effects: Vec::new(),
        spare: Vec::new(),
        applied_index: Index(0),
        applied: AppliedChecksum::default(),
    }
}

/// Returns options with pipelining, and with limits comparable to those given to raft-rs.
fn options() -> Options {
    Options { noop: true, max_entries: 4096, window: 4096, ..Options::default() }
}

impl WavetankServer {
    /// Steps the node, and carries out its effects until none is left.
    fn step(&mut self, input: Input, out: &mut Vec<Message>) {
        self.node.step(input, Rules::ALL_ON, &mut Unobserved, &mut self.effects);
        while !self.effects.is_empty() {
            std::mem::swap(&mut self.effects, &mut self.spare);
            let mut written = None;
            for effect in self.spare.drain(..) {
                match effect {
                    Effect::Persist(write) => written = Some((write.token, self.disk.write(&write))),
                    // The message is delivered after this call, when all writes are durable.
                    Effect::Send(message, _) => out.push(message),
                    Effect::Apply(upto) => {
                        apply(&self.node, &mut self.applied, self.applied_index, upto);
                        self.applied_index = upto;
                    }
                    _ => {}
                }
            }
            if let Some((token, last)) = written {
                let input = Input::Persisted(token, last);
                self.node.step(input, Rules::ALL_ON, &mut Unobserved, &mut self.effects);
            }
        }
    }
}

fn apply(node: &Node, applied: &mut AppliedChecksum, after: Index, upto: Index) {
    for index in after.0 + 1..=upto.0 {
        let entry = node.log().get(Index(index)).expect("what is applied is there");
        if let Payload::Command(command) = &entry.payload {
            applied.apply(command);
        }
    }
}

impl BenchmarkServer for WavetankServer {
    type Message = Message;

    fn on_election_timeout(&mut self, out: &mut Vec<Message>) {
        self.step(Input::Fired(Timer::Election), out);
    }

    fn on_heartbeat_timeout(&mut self, out: &mut Vec<Message>) {
        self.step(Input::Fired(Timer::Heartbeat), out);
    }

    fn receive(&mut self, message: Message, out: &mut Vec<Message>) {
        self.step(Input::Received(message), out);
    }

    fn propose(&mut self, commands: Range<u64>, out: &mut Vec<Message>) {
        let payloads = commands.map(|number| Payload::Command(command(number)[..].into()));
        self.step(Input::Proposed(payloads.collect()), out);
    }

    /// Does nothing, since `step` has carried out all effects.
    fn carry_out(&mut self, _: &mut Vec<Message>) {}

    fn applied(&self) -> AppliedChecksum {
        self.applied
    }

    fn receiver(message: &Message) -> usize {
        message.to.slot()
    }
}

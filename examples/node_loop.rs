//! Drives three `raft::Node`s without the simulator: `cargo run --example node_loop`.
//!
//! A node has no clock, disk or network. This loop supplies them in the simplest way: writes finish at once,
//! messages arrive in order, and `main` decides when a timer fires.

use std::collections::VecDeque;
use wavetank::raft::{
    Configuration, DurableState, Effect, Index, Input, Node, Options, Payload, Rules, ServerId, Timer,
    Unobserved,
};

const SERVERS: u8 = 3;

struct Server {
    node: Node,
    disk: DurableState,
    /// The state machine, which only remembers its commands.
    commands: Vec<String>,
    last_applied: Index,
}

impl Server {
    fn new(id: ServerId) -> Server {
        let disk = DurableState::new(Configuration::of_first(SERVERS));
        let node = Node::new(id, Options::default(), &disk, Rules::ALL_ON, &mut Unobserved);
        Server { node, disk, commands: Vec::new(), last_applied: Index(0) }
    }

    /// Handles one input, and carries out all its effects in order.
    fn step(&mut self, input: Input, queue: &mut VecDeque<(ServerId, Input)>) {
        let mut effects = Vec::new();
        self.node.step(input, Rules::ALL_ON, &mut Unobserved, &mut effects);

        for effect in effects {
            match effect {
                Effect::Persist(write) => {
                    let last_entry = self.disk.write(&write);
                    queue.push_back((self.node.id(), Input::Persisted(write.token, last_entry)));
                }
                // With a real disk, the message would have to wait until the write that it names is durable.
                Effect::Send(message, _write) => queue.push_back((message.to, Input::Received(message))),
                Effect::Apply(index) => self.apply_up_to(index),
                // A real server also runs timers, answers clients and takes snapshots.
                _ => {}
            }
        }
    }

    fn apply_up_to(&mut self, index: Index) {
        while self.last_applied < index {
            self.last_applied = self.last_applied.next();
            let payload = self.node.log().get(self.last_applied).map(|entry| &entry.payload);
            if let Some(Payload::Command(bytes)) = payload {
                let command = String::from_utf8_lossy(bytes).into_owned();
                println!("{} applies entry {}: {command}", self.node.id(), self.last_applied);
                self.commands.push(command);
            }
        }
    }
}

/// Gives a server an input, and runs the cluster until nothing is left to deliver.
fn run(servers: &mut [Server], id: ServerId, input: Input) {
    let mut queue = VecDeque::from([(id, input)]);
    while let Some((id, input)) = queue.pop_front() {
        servers[id.slot()].step(input, &mut queue);
    }
}

fn main() {
    let mut servers = Vec::from_iter(ServerId::first(SERVERS).map(Server::new));
    for id in ServerId::first(SERVERS) {
        run(&mut servers, id, Input::Started);
    }

    let first = servers[0].node.id();
    run(&mut servers, first, Input::Fired(Timer::Election));
    assert!(servers[0].node.is_leader());
    println!("{first} leads term {}", servers[0].node.term());

    run(&mut servers, first, Input::Proposed(vec![Payload::Command(b"x = 1"[..].into())]));
    // The followers learn of the commit from the next AppendEntries.
    run(&mut servers, first, Input::Fired(Timer::Heartbeat));
    assert!(servers.iter().all(|server| server.commands == ["x = 1"]));
}

#[test]
fn the_example_runs() {
    main();
}

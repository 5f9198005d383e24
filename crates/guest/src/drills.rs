//! Drills: one guest among our own servers, which are moved by hand at random. So every input is one that a real
//! cluster sends. A drill that fails is made short by leaving out moves, and by starting later.

mod examiner;

use crate::checks::Check;
use crate::kv::Op;
use crate::raft::{Index, RoleName, ServerId, ServerSet, Timer};
use crate::sim::notation::{self, Shorthand};
use crate::sim::{Action, Endpoint, PacketName, Setup};
use crate::trial::{Examinee, Trial};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug)]
enum Move {
    Fire(ServerId, Timer),
    Propose(ServerId),
    /// One of our servers sends its request to another, and gets the reply.
    Exchange(ServerId, ServerId),
    /// Our leader sends the guest its entries from this index on, or only a heartbeat.
    Send {
        from: ServerId,
        next: Index,
        empty: bool,
    },
    /// The message arrives. With `again`, a copy stays on its way.
    Deliver {
        message: Origin,
        again: bool,
    },
    /// The guest crashes and starts again.
    Restart,
}

/// Names a message by the move that sent it, so that the name holds when other moves are left out.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Origin {
    number: usize,
    from: ServerId,
    to: ServerId,
    nth: usize,
}

#[derive(Clone, Debug)]
pub struct Drill {
    setup: Setup,
    start: Vec<Shorthand>,
    /// Each with its number, which is above 0.
    moves: Vec<(usize, Move)>,
}

/// A drill under way.
struct Table {
    trial: Trial,
    guest: ServerId,
    /// The messages to and from the guest that are on their way.
    flying: BTreeMap<Origin, PacketName>,
}

fn first_server() -> ServerId {
    ServerId::new(1).expect("there is an S1")
}

impl Table {
    fn new(examinee: Examinee, drill: &Drill, has_guest: bool) -> Table {
        let guest = first_server();
        let seats: ServerSet = has_guest.then_some(guest).into_iter().collect();
        let trial = Trial::new(examinee, &drill.setup, &drill.start, seats, true);
        let mut table = Table { trial, guest, flying: BTreeMap::new() };
        table.name_messages(0);
        table
    }

    fn name_messages(&mut self, number: usize) {
        let guest = Endpoint::Server(self.guest);
        let names = self.trial.world.network().packets().map(|packet| packet.name);
        let mut unnamed: Vec<PacketName> = names.filter(|it| it.from == guest || it.to == guest).collect();
        unnamed.sort();
        // Forgets the messages that are gone, and leaves only the new ones in `unnamed`.
        self.flying.retain(|_, name| unnamed.binary_search(name).map(|at| unnamed.remove(at)).is_ok());
        for name in unnamed {
            let (Some(from), Some(to)) = (name.from.server(), name.to.server()) else { continue };
            let nth =
                self.flying.keys().filter(|it| (it.number, it.from, it.to) == (number, from, to)).count();
            self.flying.insert(Origin { number, from, to, nth }, name);
        }
    }

    fn newest(&self, from: ServerId, to: ServerId) -> Option<PacketName> {
        let between = self.trial.world.network().between(Endpoint::Server(from), Endpoint::Server(to));
        between.map(|packet| packet.name).max()
    }

    fn play(&mut self, number: usize, step: Move) {
        let (trial, guest) = (&mut self.trial, self.guest);
        match step {
            Move::Fire(server, timer) => {
                trial.act(Action::Fire { server, timer });
            }
            Move::Propose(server) => {
                trial.act(Action::Propose { server, op: Op::put("x", number.to_string()) });
            }
            Move::Exchange(from, to) => self.exchange(from, to),
            Move::Send { from, next, empty } => {
                if trial.act(Action::Mislead { leader: from, follower: guest, next }) {
                    trial.act(Action::Send { from, to: guest, empty });
                }
            }
            Move::Deliver { message: origin, again } => {
                let Some(&message) = self.flying.get(&origin) else { return };
                let copy = trial.world.network().next_copy(message).filter(|_| again);
                if let Some(copy) = copy.filter(|_| trial.act(Action::Duplicate { message })) {
                    self.flying.insert(origin, copy);
                }
                trial.act(Action::Deliver { message });
            }
            Move::Restart => {
                trial.act(Action::Crash { server: guest });
                trial.act(Action::Restart { server: guest });
            }
        }
        self.name_messages(number);
    }

    fn exchange(&mut self, from: ServerId, to: ServerId) {
        if self.trial.act(Action::Send { from, to, empty: false }) {
            for (from, to) in [(from, to), (to, from)] {
                self.newest(from, to).map(|message| self.trial.act(Action::Deliver { message }));
            }
        }
    }

    /// The cluster as a start. The shorthand has no votes, so all but leaders move on to the latest term: then no
    /// election can be held twice.
    fn as_start(&self) -> Vec<Shorthand> {
        let mut states = notation::of_world(&self.trial.world);
        let latest = states.iter().map(|state| state.term).max().unwrap_or_default();
        for state in &mut states {
            if state.role != Some(RoleName::Leader) || state.server == self.guest {
                (state.role, state.term) = (Some(RoleName::Follower), latest);
            }
        }
        states
    }
}

impl Drill {
    fn play(&self, examinee: Examinee) -> Table {
        let mut table = Table::new(examinee, self, true);
        self.moves.iter().for_each(|(number, step)| table.play(*number, *step));
        table
    }

    pub fn replay(&self, examinee: Examinee) -> Trial {
        self.play(examinee).trial
    }

    /// The shortest drill found that breaks the same check with no more doubt.
    pub fn shrink(mut self, examinee: Examinee, check: Check, doubt: usize) -> Drill {
        let fails = |drill: &Drill| {
            drill
                .replay(examinee)
                .host()
                .finding
                .as_ref()
                .is_some_and(|it| it.check == check && it.doubt <= doubt)
        };
        loop {
            let length = self.moves.len();
            for size in [16, 8, 4, 3, 2, 1] {
                let mut end = self.moves.len();
                while end >= size {
                    let mut shorter = self.clone();
                    shorter.moves.drain(end - size..end);
                    if fails(&shorter) {
                        (self, end) = (shorter, end - size);
                    } else {
                        end -= size.div_ceil(2);
                    }
                }
            }
            let later = (1..self.moves.len()).rev().map(|done| {
                let (past, rest) = self.moves.split_at(done);
                let start = Drill { moves: past.to_vec(), ..self.clone() }.play(examinee).as_start();
                Drill { start, moves: rest.to_vec(), setup: self.setup.clone() }
            });
            if let Some(later) = later.into_iter().find(fails) {
                self = later;
            }
            if self.moves.len() == length {
                return self;
            }
        }
    }
}

//! What happens next: one number for each thing that is due, and the first of those that servers and clients do by
//! themselves.

use crate::raft::MAX_SERVERS;
use crate::sim::client::Client;
use crate::sim::server::Server;

/// Something that is going to happen, and when, as one number: the smaller one comes first. At one instant that is
/// the order that [`World::step`](super::World::step) states.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Due(u64);

/// What can be due, in the order of one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Write,
    Arrival,
    Timer,
    Client,
    Schedule,
}

impl Due {
    /// The bits that tell things of one kind apart.
    const WHICH_BITS: u32 = 4;
    const BITS: u32 = 3 + Due::WHICH_BITS;
    const NEVER: Due = Due(u64::MAX);

    /// Number `which` of its kind is due then. A time that never comes is [`u64::MAX`].
    pub(super) fn new(at_us: u64, kind: Kind, which: usize) -> Due {
        let at_us = at_us.min(u64::MAX >> Due::BITS);
        Due(at_us << Due::BITS | (kind as u64) << Due::WHICH_BITS | which as u64)
    }

    pub(super) fn at_us(self) -> u64 {
        self.0 >> Due::BITS
    }

    pub(super) fn never_comes(self) -> bool {
        self.at_us() == u64::MAX >> Due::BITS
    }

    pub(super) fn what(self) -> (Kind, usize) {
        let code = self.0 as usize % (1 << Due::BITS);
        let kind = match code >> Due::WHICH_BITS {
            0 => Kind::Write,
            1 => Kind::Arrival,
            2 => Kind::Timer,
            3 => Kind::Client,
            _ => Kind::Schedule,
        };
        (kind, code % (1 << Due::WHICH_BITS))
    }

    /// The same, but not before then.
    pub(super) fn not_before(self, us: u64) -> Due {
        self.max(Due((us << Due::BITS) | (self.0 % (1 << Due::BITS))))
    }
}

/// What servers and clients do next. It follows from them, but is asked for before every event, and most events
/// change little of it.
#[derive(Clone, Debug)]
pub(super) struct Agenda {
    /// By server: the first of what it does by itself.
    servers: [Due; MAX_SERVERS as usize],
    /// The first of these.
    first: Due,
    /// What a client does next.
    clients: Due,
}

impl Agenda {
    pub(super) fn new() -> Agenda {
        Agenda { servers: [Due::NEVER; MAX_SERVERS as usize], first: Due::NEVER, clients: Due::NEVER }
    }

    /// What servers or clients do first.
    #[inline]
    pub(super) fn first(&self) -> Due {
        self.first.min(self.clients)
    }

    /// What clients do first.
    pub(super) fn clients(&self) -> Due {
        self.clients
    }

    /// Notes what a server does next.
    #[inline]
    pub(super) fn put(&mut self, slot: usize, server: &Server) {
        let next = write_of((slot, server)).min(timer_of((slot, server)));
        let before = std::mem::replace(&mut self.servers[slot], next);
        if next <= self.first {
            self.first = next;
        } else if before == self.first {
            self.first = self.look_for_first();
        }
    }

    fn look_for_first(&self) -> Due {
        self.servers.iter().fold(Due::NEVER, |first, next| first.min(*next))
    }

    /// Notes what clients do next.
    #[inline(never)]
    pub(super) fn put_clients(&mut self, clients: &[Client]) {
        self.clients = first_of(clients);
    }

    /// Whether it says of these what they do.
    pub(super) fn is_of(&self, servers: &[Server], clients: &[Client]) -> bool {
        self.first == first_write(servers).min(first_timer(servers)) && self.clients == first_of(clients)
    }
}

/// The write of a server that is done next; none while it is paused.
#[inline]
fn write_of((slot, server): (usize, &Server)) -> Due {
    let done_us = server.disk.next_done_us().filter(|_| !server.paused);
    Due::new(done_us.unwrap_or(u64::MAX), Kind::Write, slot)
}

/// The timer of a server that fires next; none while it is paused.
#[inline]
fn timer_of((slot, server): (usize, &Server)) -> Due {
    let timer = server.next_timer().filter(|_| !server.paused);
    Due::new(timer.map_or(u64::MAX, |(fires_us, _)| fires_us), Kind::Timer, slot)
}

/// The first write of these servers.
pub(super) fn first_write(servers: &[Server]) -> Due {
    servers.iter().enumerate().map(write_of).min().unwrap_or(Due::NEVER)
}

/// The first timer of these servers.
pub(super) fn first_timer(servers: &[Server]) -> Due {
    servers.iter().enumerate().map(timer_of).min().unwrap_or(Due::NEVER)
}

/// The first that a client does: it stops waiting, or asks for something new.
fn first_of(clients: &[Client]) -> Due {
    let due = |(slot, client): (usize, &Client)| {
        let wake_us = client.call.as_ref().map_or(u64::MAX, |call| call.wake_us);
        let tick_us = client.tick_us.unwrap_or(u64::MAX);
        Due::new(wake_us, Kind::Client, 2 * slot).min(Due::new(tick_us, Kind::Client, 2 * slot + 1))
    };
    clients.iter().enumerate().map(due).min().unwrap_or(Due::NEVER)
}

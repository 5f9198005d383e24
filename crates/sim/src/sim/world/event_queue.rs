//! Finds the earliest pending event of the servers and clients.

use crate::raft::MAX_SERVERS;
use crate::sim::client::Client;
use crate::sim::server::Server;

/// A pending event's time, kind and slot, packed so that integer order is the order of
/// [`World::step`](super::World::step).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Due(u64);

/// The kinds of pending event, in the order in which they run at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Write,
    Arrival,
    Timer,
    Client,
    Schedule,
}

impl Due {
    /// The number of bits for the server's or client's slot.
    const WHICH_BITS: u32 = 4;
    const BITS: u32 = 3 + Due::WHICH_BITS;
    const NEVER: Due = Due(u64::MAX);

    /// Packs an event for slot `which`. An `at_us` of [`u64::MAX`] means never.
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

    /// Postpones the event to `us`, if it is earlier.
    pub(super) fn not_before(self, us: u64) -> Due {
        self.max(Due((us << Due::BITS) | (self.0 % (1 << Due::BITS))))
    }
}

/// Caches the next event of each server and of the clients. It is read before every event, and most events
/// change little of it.
#[derive(Clone, Debug)]
pub(super) struct Agenda {
    /// Each server's next write or timeout.
    servers: [Due; MAX_SERVERS as usize],
    /// The minimum of `servers`.
    first: Due,
    /// The earliest event of any client.
    clients: Due,
}

impl Agenda {
    pub(super) fn new() -> Agenda {
        Agenda { servers: [Due::NEVER; MAX_SERVERS as usize], first: Due::NEVER, clients: Due::NEVER }
    }

    /// Returns the earliest event of any server or client.
    #[inline]
    pub(super) fn first(&self) -> Due {
        self.first.min(self.clients)
    }

    /// Returns the earliest event of any client.
    pub(super) fn clients(&self) -> Due {
        self.clients
    }

    /// Recomputes a server's next event.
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

    /// Recomputes the clients' next event.
    #[inline(never)]
    pub(super) fn put_clients(&mut self, clients: &[Client]) {
        self.clients = first_of(clients);
    }

    /// Whether the cache agrees with the servers and clients.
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

/// Returns the earliest timeout or background request of any client.
fn first_of(clients: &[Client]) -> Due {
    let due = |(slot, client): (usize, &Client)| {
        let wake_us = client.call.as_ref().map_or(u64::MAX, |call| call.wake_us);
        let tick_us = client.tick_us.unwrap_or(u64::MAX);
        Due::new(wake_us, Kind::Client, 2 * slot).min(Due::new(tick_us, Kind::Client, 2 * slot + 1))
    };
    clients.iter().enumerate().map(due).min().unwrap_or(Due::NEVER)
}

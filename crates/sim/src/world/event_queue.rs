//! Finds the earliest pending event of the servers and clients.

use crate::client::Client;
use crate::server::Server;
use wavetank_raft::MAX_SERVERS;

/// A pending event's time, kind and slot, packed so that integer order is the order of
/// [`World::step`](super::World::step).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct PendingEventKey(u64);

/// The kinds of pending event, in the order in which they run at the same time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PendingEventKind {
    Write,
    Arrival,
    Timer,
    Client,
    Schedule,
}

impl PendingEventKey {
    /// The number of bits for the server's or client's slot. Each of up to 15 clients has two.
    const WHICH_BITS: u32 = 5;
    const BITS: u32 = 3 + PendingEventKey::WHICH_BITS;
    const NEVER: PendingEventKey = PendingEventKey(u64::MAX);

    /// Packs an event for slot `which`. An `at_us` of [`u64::MAX`] means never.
    pub(super) fn new(at_us: u64, kind: PendingEventKind, which: usize) -> PendingEventKey {
        let at_us = at_us.min(u64::MAX >> PendingEventKey::BITS);
        PendingEventKey(
            at_us << PendingEventKey::BITS | (kind as u64) << PendingEventKey::WHICH_BITS | which as u64,
        )
    }

    pub(super) fn at_us(self) -> u64 {
        self.0 >> PendingEventKey::BITS
    }

    pub(super) fn never_comes(self) -> bool {
        self.at_us() == u64::MAX >> PendingEventKey::BITS
    }

    pub(super) fn kind_and_slot(self) -> (PendingEventKind, usize) {
        let code = self.0 as usize % (1 << PendingEventKey::BITS);
        let kind = match code >> PendingEventKey::WHICH_BITS {
            0 => PendingEventKind::Write,
            1 => PendingEventKind::Arrival,
            2 => PendingEventKind::Timer,
            3 => PendingEventKind::Client,
            _ => PendingEventKind::Schedule,
        };
        (kind, code % (1 << PendingEventKey::WHICH_BITS))
    }

    /// Postpones the event to `us`, if it is earlier.
    pub(super) fn not_before(self, us: u64) -> PendingEventKey {
        self.max(PendingEventKey((us << PendingEventKey::BITS) | (self.0 % (1 << PendingEventKey::BITS))))
    }
}

/// Caches the next event of each server and of the clients. It is read before every event, and most events
/// change little of it.
#[derive(Clone, Debug)]
pub(super) struct NextEventCache {
    /// Each server's next write or timeout.
    servers: [PendingEventKey; MAX_SERVERS as usize],
    /// The minimum of `servers`.
    first: PendingEventKey,
    /// The earliest event of any client.
    clients: PendingEventKey,
}

impl NextEventCache {
    pub(super) fn new() -> NextEventCache {
        NextEventCache {
            servers: [PendingEventKey::NEVER; MAX_SERVERS as usize],
            first: PendingEventKey::NEVER,
            clients: PendingEventKey::NEVER,
        }
    }

    /// Returns the earliest event of any server or client.
    #[inline]
    pub(super) fn earliest(&self) -> PendingEventKey {
        self.first.min(self.clients)
    }

    /// Returns the earliest event of any client.
    pub(super) fn earliest_of_clients(&self) -> PendingEventKey {
        self.clients
    }

    /// Recomputes a server's next event.
    #[inline]
    pub(super) fn update_server(&mut self, slot: usize, server: &Server) {
        let next = write_of((slot, server)).min(timer_of((slot, server)));
        let before = std::mem::replace(&mut self.servers[slot], next);
        if next <= self.first {
            self.first = next;
        } else if before == self.first {
            self.first = self.look_for_first();
        }
    }

    fn look_for_first(&self) -> PendingEventKey {
        self.servers.iter().fold(PendingEventKey::NEVER, |first, next| first.min(*next))
    }

    /// Recomputes the clients' next event.
    #[inline(never)]
    pub(super) fn put_clients(&mut self, clients: &[Client]) {
        self.clients = first_client_event(clients);
    }

    /// Whether the cache agrees with the servers and clients.
    pub(super) fn is_up_to_date(&self, servers: &[Server], clients: &[Client]) -> bool {
        self.first == first_write(servers).min(first_timer(servers))
            && self.clients == first_client_event(clients)
    }
}

/// The write of a server that is done next; none while it is paused.
#[inline]
fn write_of((slot, server): (usize, &Server)) -> PendingEventKey {
    let done_us = server.disk.next_done_us().filter(|_| !server.paused);
    PendingEventKey::new(done_us.unwrap_or(u64::MAX), PendingEventKind::Write, slot)
}

/// The timer of a server that fires next; none while it is paused.
#[inline]
fn timer_of((slot, server): (usize, &Server)) -> PendingEventKey {
    let timer = server.next_timer().filter(|_| !server.paused);
    PendingEventKey::new(timer.map_or(u64::MAX, |(fires_us, _)| fires_us), PendingEventKind::Timer, slot)
}

/// The first write of these servers.
pub(super) fn first_write(servers: &[Server]) -> PendingEventKey {
    servers.iter().enumerate().map(write_of).min().unwrap_or(PendingEventKey::NEVER)
}

/// The first timer of these servers.
pub(super) fn first_timer(servers: &[Server]) -> PendingEventKey {
    servers.iter().enumerate().map(timer_of).min().unwrap_or(PendingEventKey::NEVER)
}

/// Returns the earliest timeout or background request of any client.
fn first_client_event(clients: &[Client]) -> PendingEventKey {
    let due = |(slot, client): (usize, &Client)| {
        let wake_us = client.call.as_ref().map_or(u64::MAX, |call| call.wake_us);
        let tick_us = client.tick_us.unwrap_or(u64::MAX);
        PendingEventKey::new(wake_us, PendingEventKind::Client, 2 * slot).min(PendingEventKey::new(
            tick_us,
            PendingEventKind::Client,
            2 * slot + 1,
        ))
    };
    clients.iter().enumerate().map(due).min().unwrap_or(PendingEventKey::NEVER)
}

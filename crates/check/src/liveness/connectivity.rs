//! The current connectivity between the running servers, for the liveness check.

use wavetank_raft::{MAX_SERVERS, ServerId, ServerSet};
use wavetank_sim::{Endpoint, World};

const SLOTS: usize = MAX_SERVERS as usize;

/// Which servers can reach each other, with the links' reliability and latency.
pub(super) struct ConnectivityGraph {
    /// The servers that are up and not paused.
    pub(super) active: ServerSet,
    /// For each sender, the servers that it can reach.
    reaches: [ServerSet; SLOTS],
    /// For each sender, the servers that it reaches without lost or held messages.
    reaches_reliably: [ServerSet; SLOTS],
    /// The maximum latency from each sender to each receiver.
    latency_us: [[u64; SLOTS]; SLOTS],
    /// The lowest `latency_us` of any working link, or [`u64::MAX`] if there is none.
    pub(super) fastest_us: u64,
}

impl ConnectivityGraph {
    pub(super) fn of(world: &World) -> ConnectivityGraph {
        let network = world.network();
        let running = world.servers().iter().filter(|server| server.is_active());
        let active: ServerSet = running.map(|server| server.node.id()).collect();
        let mut lines = ConnectivityGraph {
            active,
            reaches: Default::default(),
            reaches_reliably: Default::default(),
            latency_us: Default::default(),
            fastest_us: u64::MAX,
        };

        for from in active.iter() {
            let mut hear = active.minus(network.cuts()[from.slot()]);
            hear.remove(from);
            lines.reaches[from.slot()] = hear;
            for to in hear.iter() {
                let link = network.link(Endpoint::Server(from), Endpoint::Server(to));
                lines.latency_us[from.slot()][to.slot()] = link.latency.max_us;
                lines.fastest_us = lines.fastest_us.min(link.latency.max_us);
                if link.loss_ppm == 0 {
                    lines.reaches_reliably[from.slot()].insert(to);
                }
            }
        }

        for held in network.held() {
            if let (Some(from), Some(to)) = (held.name.from.server(), held.name.to.server()) {
                lines.reaches_reliably[from.slot()].remove(to);
            }
        }
        lines
    }

    /// Whether `a` and `b` can reach each other.
    pub(super) fn are_connected(&self, a: ServerId, b: ServerId) -> bool {
        a == b || self.reaches[a.slot()].contains(b) && self.reaches[b.slot()].contains(a)
    }

    /// Whether `a` and `b` can reach each other without loss.
    pub(super) fn are_reliably_connected(&self, a: ServerId, b: ServerId) -> bool {
        a == b || self.reaches_reliably[a.slot()].contains(b) && self.reaches_reliably[b.slot()].contains(a)
    }

    /// Calls `find` on each clique of at least `least` reliably connected servers, largest first, until it
    /// returns `Some`. Usually the whole cluster succeeds, and no smaller clique is built.
    pub(super) fn find_in_cliques<T>(&self, least: u32, find: impl Fn(ServerSet) -> Option<T>) -> Option<T> {
        if self.active.len() < least {
            return None;
        }

        let all = Some(self.active).filter(|all| self.is_clique(*all));
        all.and_then(&find).or_else(|| {
            let sets = self.all_cliques();
            let of_size = |size| sets.iter().filter(move |(count, _)| *count == size).map(|(_, set)| *set);
            (least..self.active.len()).rev().flat_map(of_size).find_map(find)
        })
    }

    fn is_clique(&self, set: ServerSet) -> bool {
        set.iter().all(|id| {
            set.minus([id].into_iter().collect()).minus(self.reaches_reliably[id.slot()]).is_empty()
        })
    }

    /// Returns all cliques of reliably connected servers with their sizes, in ascending order of their bit
    /// sets.
    fn all_cliques(&self) -> Vec<(u32, ServerSet)> {
        // Each server extends every earlier clique to whose members it is reliably connected.
        let mut sets = Vec::with_capacity(1 << self.active.len());
        sets.push((0, ServerSet::EMPTY));
        for id in self.active.iter() {
            let hears = |other: &ServerId| self.reaches_reliably[other.slot()].contains(id);
            let mates =
                self.active.iter().filter(hears).collect::<ServerSet>().and(self.reaches_reliably[id.slot()]);
            for nth in 0..sets.len() {
                let (size, set) = sets[nth];
                if set.minus(mates).is_empty() {
                    sets.push((size + 1, set.or([id].into_iter().collect())));
                }
            }
        }
        sets
    }

    /// Returns the servers outside `set` that can reach it, directly or through others.
    pub(super) fn outsiders_reaching(&self, set: ServerSet) -> ServerSet {
        let mut all = set;
        loop {
            let heard = |id: &ServerId| !self.reaches[id.slot()].and(all).is_empty();
            let more: ServerSet = self.active.minus(all).iter().filter(heard).collect();
            if more.is_empty() {
                return all.minus(set);
            }
            all = all.or(more);
        }
    }

    /// Whether every working link within `set` is lossless.
    pub(super) fn is_lossless(&self, set: ServerSet) -> bool {
        set.iter()
            .all(|id| self.reaches[id.slot()].and(set).minus(self.reaches_reliably[id.slot()]).is_empty())
    }

    /// Returns the maximum latency between two servers of `set`.
    pub(super) fn latency_us_max(&self, set: ServerSet) -> u64 {
        let of = |from: ServerId| set.iter().map(move |to| self.latency_us[from.slot()][to.slot()]);
        set.iter().flat_map(of).max().unwrap_or(0)
    }

    /// Returns the maximum latency between `hub` and a server of `set`, in either direction.
    pub(super) fn latency_us_max_around(&self, hub: ServerId, set: ServerSet) -> u64 {
        let both =
            |to: ServerId| self.latency_us[hub.slot()][to.slot()].max(self.latency_us[to.slot()][hub.slot()]);
        set.iter().map(both).max().unwrap_or(0)
    }
}

//! Who hears whom, and how well: the network as it is now, for the servers that run.

use crate::raft::{MAX_SERVERS, ServerId, ServerSet};
use crate::sim::{Endpoint, World};

const SLOTS: usize = MAX_SERVERS as usize;

/// Who hears whom, and how well.
pub(super) struct Lines {
    /// The servers that are up and not paused.
    pub(super) active: ServerSet,
    /// By sender: who hears it.
    hear: [ServerSet; SLOTS],
    /// By sender: who hears all of it, since nothing is lost or held on the way.
    hear_all: [ServerSet; SLOTS],
    /// By sender and receiver: the longest that a message travels.
    latency_us: [[u64; SLOTS]; SLOTS],
    /// The least of these between two of which one hears the other; [`u64::MAX`] where no server hears another.
    pub(super) fastest_us: u64,
}

impl Lines {
    pub(super) fn of(world: &World) -> Lines {
        let network = world.network();
        let running = world.servers().iter().filter(|server| server.is_active());
        let active: ServerSet = running.map(|server| server.node.id()).collect();
        let mut lines = Lines {
            active,
            hear: Default::default(),
            hear_all: Default::default(),
            latency_us: Default::default(),
            fastest_us: u64::MAX,
        };
        for from in active.iter() {
            let mut hear = active.minus(network.cuts()[from.slot()]);
            hear.remove(from);
            lines.hear[from.slot()] = hear;
            for to in hear.iter() {
                let link = network.link(Endpoint::Server(from), Endpoint::Server(to));
                lines.latency_us[from.slot()][to.slot()] = link.latency.max_us;
                lines.fastest_us = lines.fastest_us.min(link.latency.max_us);
                if link.loss_ppm == 0 {
                    lines.hear_all[from.slot()].insert(to);
                }
            }
        }
        for held in network.held() {
            if let (Some(from), Some(to)) = (held.name.from.server(), held.name.to.server()) {
                lines.hear_all[from.slot()].remove(to);
            }
        }
        lines
    }

    /// Whether these two hear each other.
    pub(super) fn talk(&self, a: ServerId, b: ServerId) -> bool {
        a == b || self.hear[a.slot()].contains(b) && self.hear[b.slot()].contains(a)
    }

    /// Whether these two hear each other, and nothing is lost.
    pub(super) fn talk_well(&self, a: ServerId, b: ServerId) -> bool {
        a == b || self.hear_all[a.slot()].contains(b) && self.hear_all[b.slot()].contains(a)
    }

    /// Looks into all sets of at least `least` servers that hear each other, all of each other, until it finds
    /// something. The largest sets come first, and sets of one size in their own order. Mostly all servers are such a
    /// set, and the others are not even put together.
    pub(super) fn find_in_sets<T>(&self, least: u32, find: impl Fn(ServerSet) -> Option<T>) -> Option<T> {
        if self.active.len() < least {
            return None;
        }
        let all = Some(self.active).filter(|all| self.hear_each_other(*all));
        all.and_then(&find).or_else(|| {
            let sets = self.all_sets();
            let of_size = |size| sets.iter().filter(move |(count, _)| *count == size).map(|(_, set)| *set);
            (least..self.active.len()).rev().flat_map(of_size).find_map(find)
        })
    }

    fn hear_each_other(&self, set: ServerSet) -> bool {
        set.iter().all(|id| set.minus([id].into_iter().collect()).minus(self.hear_all[id.slot()]).is_empty())
    }

    /// In their own order, each with its size.
    fn all_sets(&self) -> Vec<(u32, ServerSet)> {
        // Each server makes of every set so far one more, if it and the others hear all of each other.
        let mut sets = Vec::with_capacity(1 << self.active.len());
        sets.push((0, ServerSet::EMPTY));
        for id in self.active.iter() {
            let hears = |other: &ServerId| self.hear_all[other.slot()].contains(id);
            let mates = self.active.iter().filter(hears).collect::<ServerSet>().and(self.hear_all[id.slot()]);
            for nth in 0..sets.len() {
                let (size, set) = sets[nth];
                if set.minus(mates).is_empty() {
                    sets.push((size + 1, set.or([id].into_iter().collect())));
                }
            }
        }
        sets
    }

    /// The servers outside of this set that are heard in it, directly or because others are.
    pub(super) fn heard_in(&self, set: ServerSet) -> ServerSet {
        let mut all = set;
        loop {
            let heard = |id: &ServerId| !self.hear[id.slot()].and(all).is_empty();
            let more: ServerSet = self.active.minus(all).iter().filter(heard).collect();
            if more.is_empty() {
                return all.minus(set);
            }
            all = all.or(more);
        }
    }

    /// Whether everyone of this set who is heard by another one is heard with nothing lost.
    pub(super) fn is_whole(&self, set: ServerSet) -> bool {
        set.iter().all(|id| self.hear[id.slot()].and(set).minus(self.hear_all[id.slot()]).is_empty())
    }

    /// The longest that a message travels between two of these.
    pub(super) fn latency_us_max(&self, set: ServerSet) -> u64 {
        let of = |from: ServerId| set.iter().map(move |to| self.latency_us[from.slot()][to.slot()]);
        set.iter().flat_map(of).max().unwrap_or(0)
    }

    /// The longest that a message travels from this server to one of these, or back.
    pub(super) fn latency_us_max_around(&self, hub: ServerId, set: ServerSet) -> u64 {
        let both =
            |to: ServerId| self.latency_us[hub.slot()][to.slot()].max(self.latency_us[to.slot()][hub.slot()]);
        set.iter().map(both).max().unwrap_or(0)
    }
}

//! The simulated network: link settings, cut links and messages in flight.

use super::event::EventId;
use super::ids::{Endpoint, PacketName};
use super::options::NetworkLinkOptions;
use super::packet_content::{DropReason, PacketContent};
use super::rng::{KeyedSampler, RandomSamplePurpose, Seed, happens};
use wavetank_raft::{MAX_SERVERS, ServerId, ServerSet};

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Packet {
    /// The message's unique name.
    pub name: PacketName,
    /// The arrival time, in microseconds. A held message does not arrive until it is released.
    pub arrives_us: u64,
    /// The event that produced the message.
    pub cause: EventId,
    /// The completed disk write that the message had to wait for, if any.
    pub also: Option<EventId>,
    /// The message's payload.
    pub content: PacketContent,
    /// Whether the message is held back until an action releases it.
    pub held: bool,
    /// The reason, if it was decided at send time that the message will be dropped.
    pub doomed: Option<DropReason>,
}

/// Counts the messages sent on one link in the current time bucket, for their names and random samples.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct LinkSendCounter {
    link: u16,
    in_bucket: u64,
    at_us: u64,
    at_instant: u32,
}

/// The width of the time buckets that key a message's random samples, in microseconds.
const BUCKET_US: u64 = 1024;

/// Returns the links that a partition cuts: for each sender ([`ServerId::slot`]), the servers that share no
/// group with it. A server in no group is isolated.
#[must_use]
pub fn cuts_between(all: ServerSet, groups: &[ServerSet]) -> [ServerSet; MAX_SERVERS as usize] {
    let mut cuts = [ServerSet::EMPTY; MAX_SERVERS as usize];
    for id in all.iter() {
        let mut reachable: ServerSet = [id].into_iter().collect();
        for group in groups.iter().filter(|group| group.contains(id)) {
            reachable = reachable.or(*group);
        }
        cuts[id.slot()] = all.minus(reachable);
    }

    cuts
}

/// A small index entry for a packet in flight. Lookups scan these, and read only the packets on the wanted
/// link.
#[derive(Clone, Copy, Debug, Default)]
struct InFlightPacketIndexEntry {
    arrives_us: u64,
    slot: u32,
    link: u16,
}

/// Packs the two endpoints of a directed link. The code keys random samples, so the low byte is frozen; only
/// local clients use the high one.
fn link_code(from: Endpoint, to: Endpoint) -> u16 {
    let (from, to) = (from.code(), to.code());
    u16::from(from & 0xf0 | to >> 4) << 8 | u16::from(from << 4 | to & 0x0f)
}

/// Returns the two servers whose link a message takes, unless one end is a client without a side.
// Every message asks this three times, and nearly all are between servers.
#[inline(always)]
fn locate(from: Endpoint, to: Endpoint) -> Option<(ServerId, ServerId)> {
    match (from, to) {
        (Endpoint::Server(from), Endpoint::Server(to)) => Some((from, to)),
        _ => from.location().zip(to.location()),
    }
}

/// Messages sorted by arrival time, and then by the order of sending.
#[derive(Clone, Debug, Default)]
struct ArrivalQueue {
    /// Insertion searches from the end, since new messages tend to arrive last.
    list: Vec<InFlightPacketIndexEntry>,
    /// How many entries at the front have already arrived. They are removed in batches.
    past: usize,
}

impl ArrivalQueue {
    const PAST_MAX: usize = 64;

    #[inline]
    fn pending(&self) -> &[InFlightPacketIndexEntry] {
        &self.list[self.past..]
    }

    #[inline]
    fn first(&self) -> Option<&InFlightPacketIndexEntry> {
        self.list.get(self.past)
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn insert(&mut self, flight: InFlightPacketIndexEntry) {
        // Push a placeholder, so that the CPU need not wait for the arrival time to be computed.
        self.list.push(InFlightPacketIndexEntry::default());
        let coming = &mut self.list[self.past..];
        let mut place = coming.len() - 1;
        while place > 0 && coming[place - 1].arrives_us > flight.arrives_us {
            coming[place] = coming[place - 1];
            place -= 1;
        }

        coming[place] = flight;
    }

    #[inline]
    fn take_first(&mut self) -> Option<u32> {
        let slot = self.first()?.slot;
        self.past += 1;
        if self.past == ArrivalQueue::PAST_MAX {
            self.list.drain(..self.past);
            self.past = 0;
        }
        Some(slot)
    }

    fn take(&mut self, slot: u32) -> Option<InFlightPacketIndexEntry> {
        let place = self.pending().iter().rposition(|flight| flight.slot == slot)?;
        Some(self.list.remove(self.past + place))
    }
}

/// The random sources for a message's latency, loss and duplication.
#[derive(Clone, Copy, Debug)]
struct PacketSamplers {
    latency: KeyedSampler,
    loss: KeyedSampler,
    duplication: KeyedSampler,
    copy_latency: KeyedSampler,
}

/// The simulated network between all servers and clients.
#[derive(Clone, Debug)]
pub struct Network {
    samplers: PacketSamplers,
    /// The settings of links that have no override.
    pub default: NetworkLinkOptions,
    /// Overrides of link settings, by sender and receiver. Empty until the first is set.
    links: Vec<[Option<NetworkLinkOptions>; MAX_SERVERS as usize]>,
    /// For each sender, the servers that it cannot reach.
    cuts: [ServerSet; MAX_SERVERS as usize],
    /// The messages in flight, unordered. `free` lists the empty slots.
    slots: Vec<Option<Packet>>,
    free: Vec<u32>,
    /// The arrival order of the messages that are not held.
    queue: ArrivalQueue,
    held: Vec<InFlightPacketIndexEntry>,
    /// The time bucket of the last send, and each link's counts in that bucket.
    counts: (u64, Vec<LinkSendCounter>),
}

impl Network {
    /// Creates an empty, fully connected network.
    #[must_use]
    pub fn new(seed: Seed, default: NetworkLinkOptions) -> Network {
        Network {
            samplers: PacketSamplers {
                latency: KeyedSampler::new(seed, RandomSamplePurpose::Latency),
                loss: KeyedSampler::new(seed, RandomSamplePurpose::Loss),
                duplication: KeyedSampler::new(seed, RandomSamplePurpose::Duplication),
                copy_latency: KeyedSampler::new(seed, RandomSamplePurpose::CopyLatency),
            },
            default,
            links: Vec::new(),
            cuts: Default::default(),
            slots: Vec::new(),
            free: Vec::new(),
            queue: ArrivalQueue::default(),
            held: Vec::new(),
            counts: (0, Vec::new()),
        }
    }

    /// Returns the effective settings of a directed link.
    #[must_use]
    pub fn link(&self, from: Endpoint, to: Endpoint) -> NetworkLinkOptions {
        match locate(from, to) {
            Some((from, to)) => self.own_link(from, to).unwrap_or(self.default),
            None => self.default,
        }
    }

    /// Returns the override for a directed link, if it has one.
    #[must_use]
    pub fn own_link(&self, from: ServerId, to: ServerId) -> Option<NetworkLinkOptions> {
        self.links.get(from.slot())?[to.slot()]
    }

    /// Overrides the settings of a directed link.
    pub fn set_link(&mut self, from: ServerId, to: ServerId, link: NetworkLinkOptions) {
        self.links.resize(MAX_SERVERS as usize, Default::default());
        self.links[from.slot()][to.slot()] = Some(link);
    }

    /// Whether the link from `from` to `to` is cut. Those of C1 to C6 never are.
    #[must_use]
    pub fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        match locate(from, to) {
            Some((from, to)) => self.cuts[from.slot()].contains(to),
            None => false,
        }
    }

    /// Whether any link is cut.
    #[must_use]
    pub fn any_cut(&self) -> bool {
        self.cuts.iter().any(|cut| !cut.is_empty())
    }

    /// Returns, for each sender ([`ServerId::slot`]), the servers that it cannot reach.
    #[must_use]
    pub fn cuts(&self) -> &[ServerSet; MAX_SERVERS as usize] {
        &self.cuts
    }

    /// Replaces the set of cut links.
    pub fn set_cuts(&mut self, cuts: [ServerSet; MAX_SERVERS as usize]) {
        self.cuts = cuts;
    }

    /// Returns the messages in flight, including held ones, in no particular order.
    pub fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.slots.iter().flatten()
    }

    /// Counts the messages in flight that are not held.
    #[must_use]
    pub fn flying(&self) -> usize {
        self.queue.pending().len()
    }

    /// The messages that are held.
    pub fn held(&self) -> impl Iterator<Item = &Packet> {
        self.held.iter().filter_map(|flight| self.packet_of(flight))
    }

    /// Returns the messages in flight from `from` to `to`, including held ones.
    pub fn between(&self, from: Endpoint, to: Endpoint) -> impl Iterator<Item = &Packet> {
        self.flights(from, to).filter_map(|flight| self.packet_of(flight))
    }

    /// Looks up a message in flight.
    #[must_use]
    pub fn packet(&self, name: PacketName) -> Option<&Packet> {
        self.slots[self.slot(name)? as usize].as_ref()
    }

    fn flights(&self, from: Endpoint, to: Endpoint) -> impl Iterator<Item = &InFlightPacketIndexEntry> {
        let link = link_code(from, to);
        self.queue.pending().iter().chain(&self.held).filter(move |flight| flight.link == link)
    }

    #[inline]
    fn packet_of(&self, flight: &InFlightPacketIndexEntry) -> Option<&Packet> {
        self.slots[flight.slot as usize].as_ref()
    }

    /// Sends a message, and returns its name. Its latency, loss and duplication are sampled now.
    // Inlining avoids copies of the message. In WebAssembly, code size matters more.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn send(
        &mut self,
        (from, to): (Endpoint, Endpoint),
        content: PacketContent,
        now_us: u64,
        cause: EventId,
        also: Option<EventId>,
    ) -> PacketName {
        let code = link_code(from, to);
        let (k, in_bucket) = self.count_send(code, now_us);
        let name = PacketName { from, to, sent_us: now_us, k, copy: 0 };

        let link = self.link(from, to);

        // All samples for this message share one key.
        let sample_from =
            |sampler: KeyedSampler| sampler.sample(u64::from(code), now_us / BUCKET_US, in_bucket);
        let latency_from =
            |sampler| link.shape.within(sample_from(sampler), link.latency.min_us, link.latency.max_us);
        let PacketSamplers { latency, loss, duplication, copy_latency } = self.samplers;

        // Clients' links never duplicate. Otherwise a request could be both refused and accepted, and no
        // client could be sure that it failed.
        let can_duplicate = from.server().is_some() && to.server().is_some() && link.duplicate_ppm > 0;
        let is_duplicated = can_duplicate && happens(sample_from(duplication), link.duplicate_ppm);

        let doomed = if self.is_cut(from, to) {
            Some(DropReason::Cut)
        } else if link.loss_ppm > 0 && happens(sample_from(loss), link.loss_ppm) {
            Some(DropReason::Lost)
        } else {
            None
        };

        let arrives_us = now_us + latency_from(latency);
        if is_duplicated {
            let name = PacketName { copy: 1, ..name };
            let arrives_us = now_us + latency_from(copy_latency);
            let content = content.clone();
            self.insert(Packet { name, arrives_us, cause, also, content, held: false, doomed });
        }
        self.insert(Packet { name, arrives_us, cause, also, content, held: false, doomed });
        name
    }

    /// Adds a copy of a message, with the same arrival time, and returns the copy's name.
    pub fn duplicate(&mut self, name: PacketName) -> Option<PacketName> {
        let original = self.packet(name)?.clone();
        let name = self.next_copy(name)?;
        self.insert(Packet { name, ..original });
        Some(name)
    }

    /// Returns the name for the next copy of a message. `None` if it is not in flight, or already has copy
    /// 255.
    #[must_use]
    pub fn next_copy(&self, name: PacketName) -> Option<PacketName> {
        let names = self.between(name.from, name.to).map(|packet| packet.name);
        let copies = names.filter(|other| (other.sent_us, other.k) == (name.sent_us, name.k));
        let copy = copies.map(|other| other.copy).max()?.checked_add(1)?;
        Some(PacketName { copy, ..name })
    }

    /// Counts a send on `link`. Returns its ordinal at this instant, and its ordinal in this time bucket.
    fn count_send(&mut self, link: u16, now_us: u64) -> (u32, u64) {
        let bucket = now_us / BUCKET_US;
        let (last_bucket, counts) = &mut self.counts;
        // Counts start again in each bucket.
        if std::mem::replace(last_bucket, bucket) != bucket {
            counts.clear();
        }

        match counts.iter_mut().find(|count| count.link == link) {
            Some(count) => {
                count.in_bucket += 1;
                count.at_instant = if count.at_us == now_us { count.at_instant + 1 } else { 0 };
                count.at_us = now_us;
                (count.at_instant, count.in_bucket)
            }
            None => {
                counts.push(LinkSendCounter { link, in_bucket: 0, at_us: now_us, at_instant: 0 });
                (0, 0)
            }
        }
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn insert(&mut self, packet: Packet) {
        let slot = self.free.pop().unwrap_or_else(|| {
            self.slots.push(None);
            self.slots.len() as u32 - 1
        });

        let link = link_code(packet.name.from, packet.name.to);
        let flight = InFlightPacketIndexEntry { arrives_us: packet.arrives_us, slot, link };
        if packet.held {
            self.held.push(flight);
        } else {
            self.queue.insert(flight);
        }

        self.slots[slot as usize] = Some(packet);
    }

    /// Returns the earliest arrival time of the messages that are not held.
    #[inline]
    #[must_use]
    pub fn next_arrival_us(&self) -> Option<u64> {
        self.queue.first().map(|flight| flight.arrives_us)
    }

    /// Returns the latest arrival time of the messages that are not held.
    #[must_use]
    pub fn last_arrival_us(&self) -> Option<u64> {
        self.queue.pending().last().map(|flight| flight.arrives_us)
    }

    /// Returns the message that arrives next.
    #[inline]
    #[must_use]
    pub fn next_to_arrive(&self) -> Option<&Packet> {
        self.packet_of(self.queue.first()?)
    }

    /// Removes and returns the message that arrives next.
    #[inline]
    pub fn take_next(&mut self) -> Option<Packet> {
        let slot = self.queue.take_first()?;
        self.free.push(slot);
        self.slots[slot as usize].take()
    }

    /// Removes and returns the named message, even if it is held.
    pub fn take(&mut self, name: PacketName) -> Option<Packet> {
        let slot = self.slot(name)?;
        if self.queue.take(slot).is_none() {
            self.held.retain(|flight| flight.slot != slot);
        }

        self.free.push(slot);
        self.slots[slot as usize].take()
    }

    fn slot(&self, name: PacketName) -> Option<u32> {
        self.flights(name.from, name.to)
            .filter(|flight| self.packet_of(flight).is_some_and(|packet| packet.name == name))
            .map(|flight| flight.slot)
            .min()
    }

    /// Puts a removed message back in flight, to arrive at `arrives_us`.
    pub fn put_back(&mut self, packet: Packet, arrives_us: u64) {
        self.insert(Packet { arrives_us, held: false, ..packet });
    }

    /// Keeps a message from arriving until it is released.
    pub fn hold(&mut self, name: PacketName) {
        let Some(slot) = self.slot(name) else { return };
        self.held.extend(self.queue.take(slot));
        if let Some(packet) = &mut self.slots[slot as usize] {
            packet.held = true;
        }
    }

    /// Releases a held message. It arrives at its original time, or now if that has passed.
    pub fn release(&mut self, name: PacketName, now_us: u64) {
        if let Some(packet) = self.take(name) {
            let arrives_us = packet.arrives_us.max(now_us);
            self.put_back(packet, arrives_us);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::Op;
    use wavetank_raft::ReadMode;

    fn request(network: &mut Network, from: &str, to: &str, now_us: u64) -> PacketName {
        let content = PacketContent::Request {
            serial: 1,
            op: Op::Get { key: "x".into() },
            session: false,
            mode: ReadMode::Log,
        };
        network.send((from.parse().unwrap(), to.parse().unwrap()), content, now_us, EventId(0), None)
    }

    #[test]
    fn messages_of_one_instant_have_different_names_and_arrive_in_the_order_of_their_times() {
        let mut network = Network::new(Seed(1), NetworkLinkOptions::default());
        let names: Vec<PacketName> = (0..20).map(|_| request(&mut network, "C1", "S1", 5000)).collect();
        assert_eq!(names.iter().map(|name| name.k).collect::<Vec<_>>(), (0..20).collect::<Vec<_>>());
        let arrivals: Vec<u64> =
            std::iter::from_fn(|| network.take_next()).map(|packet| packet.arrives_us).collect();
        assert_eq!(arrivals.len(), 20);
        assert!(arrivals.is_sorted());
        assert!(arrivals.iter().all(|at| (15_000..=20_000).contains(at)));
    }

    #[test]
    fn a_held_message_stays_until_it_is_released_and_a_copy_follows_its_original() {
        let mut network = Network::new(Seed(1), NetworkLinkOptions::default());
        let name = request(&mut network, "S1", "S2", 0);
        network.hold(name);
        assert_eq!(network.next_arrival_us(), None);
        network.release(name, 100_000);
        assert_eq!(network.next_arrival_us(), Some(100_000));
        let copy = network.duplicate(name).unwrap();
        assert_eq!(copy.copy, 1);
        assert_eq!(network.take_next().map(|packet| packet.name), Some(name));
        assert_eq!(network.take_next().map(|packet| packet.name), Some(copy));
        assert_eq!(network.take_next(), None);
    }

    #[test]
    fn a_message_is_found_by_its_link_whether_it_flies_or_is_held() {
        let mut network = Network::new(Seed(1), NetworkLinkOptions::default());
        let [flies, held, _] = ["S2", "S2", "S3"].map(|to| request(&mut network, "S1", to, 0));
        network.hold(held);
        let names = |packets: &mut dyn Iterator<Item = &Packet>| packets.map(|p| p.name).collect::<Vec<_>>();
        assert_eq!(names(&mut network.between(flies.from, flies.to)), [flies, held]);
        assert_eq!(names(&mut network.between(flies.to, flies.from)), []);
        assert_eq!(names(&mut network.held()), [held]);
        let last_us = network.packets().filter(|packet| !packet.held).map(|packet| packet.arrives_us).max();
        assert_eq!(network.last_arrival_us(), last_us);
        assert!(network.take(held).is_some());
        // The next message takes the slot of the held one.
        let next = request(&mut network, "S1", "S2", 50_000);
        assert_eq!(names(&mut network.held()), []);
        assert_eq!(names(&mut network.between(flies.from, flies.to)), [flies, next]);
    }

    #[test]
    fn a_draw_does_not_depend_on_what_other_links_carry() {
        let alone = {
            let mut network = Network::new(Seed(9), NetworkLinkOptions::default());
            request(&mut network, "S1", "S2", 77);
            network.take_next().unwrap().arrives_us
        };
        let mut network = Network::new(Seed(9), NetworkLinkOptions::default());
        request(&mut network, "S2", "S1", 70);
        request(&mut network, "S1", "S3", 77);
        let name = request(&mut network, "S1", "S2", 77);
        assert_eq!(network.take(name).unwrap().arrives_us, alone);
    }
}

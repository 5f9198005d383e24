//! The network: who can talk, and messages on their way.

use super::content::{Content, DropReason};
use super::event::EventId;
use super::names::{Endpoint, PacketName};
use super::options::Link;
use super::rng::{Draws, Purpose, Seed, happens};
use crate::raft::{MAX_SERVERS, ServerId, ServerSet};

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Packet {
    /// Its name.
    pub name: PacketName,
    /// When it arrives, in microseconds. A held message has no arrival until it is released.
    pub arrives_us: u64,
    /// The event that sent it.
    pub cause: EventId,
    /// The event without which it would have left later: the write that it waited for.
    pub also: Option<EventId>,
    /// What it says.
    pub content: Content,
    /// Whether it is held.
    pub held: bool,
    /// Whether, and why, it is already known that it will not arrive.
    pub doomed: Option<DropReason>,
}

/// How many messages left on one link in a bucket, for names and draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
struct Count {
    link: u8,
    in_bucket: u64,
    at_us: u64,
    at_instant: u32,
}

/// Draws for messages are named by the bucket of their sending, of this many microseconds.
const BUCKET_US: u64 = 1024;

/// The cuts of a partition, by sender ([`ServerId::slot`]): everyone is cut off from whoever is in no
/// common group with it. Who is in no group is alone.
#[must_use]
pub fn cuts_between(all: ServerSet, groups: &[ServerSet]) -> [ServerSet; MAX_SERVERS as usize] {
    let mut cuts = [ServerSet::EMPTY; MAX_SERVERS as usize];
    for id in all.iter() {
        let mut heard: ServerSet = [id].into_iter().collect();
        for group in groups.iter().filter(|group| group.contains(id)) {
            heard = heard.or(*group);
        }
        cuts[id.slot()] = all.minus(heard);
    }
    cuts
}

/// A message in flight, in brief. A search reads these, and only the messages on the link in question.
#[derive(Clone, Copy, Debug, Default)]
struct Flight {
    arrives_us: u64,
    slot: u32,
    link: u8,
}

/// One number for each direction between two endpoints.
fn link_code(from: Endpoint, to: Endpoint) -> u8 {
    from.code() << 4 | to.code()
}

/// Messages in the order of their arrival. Of those that arrive at one time, the one sent first comes first.
#[derive(Clone, Debug, Default)]
struct Arrivals {
    /// A new one finds its place from the end, which is near.
    list: Vec<Flight>,
    /// How many of them, at the beginning of the list, are over. They leave it together.
    past: usize,
}

impl Arrivals {
    const PAST_MAX: usize = 64;

    #[inline]
    fn coming(&self) -> &[Flight] {
        &self.list[self.past..]
    }

    #[inline]
    fn first(&self) -> Option<&Flight> {
        self.list.get(self.past)
    }

    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    fn insert(&mut self, flight: Flight) {
        // Pushing the flight itself would wait for its time to be drawn.
        self.list.push(Flight::default());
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
        if self.past == Arrivals::PAST_MAX {
            self.list.drain(..self.past);
            self.past = 0;
        }
        Some(slot)
    }

    fn take(&mut self, slot: u32) -> Option<Flight> {
        let place = self.coming().iter().rposition(|flight| flight.slot == slot)?;
        Some(self.list.remove(self.past + place))
    }
}

/// The draws that decide what becomes of a message.
#[derive(Clone, Copy, Debug)]
struct Fate {
    latency: Draws,
    loss: Draws,
    duplication: Draws,
    copy_latency: Draws,
}

/// The network.
#[derive(Clone, Debug)]
pub struct Network {
    draws: Fate,
    /// How messages travel where a link has no setting of its own.
    pub default: Link,
    /// By sender and receiver: the settings that links have of their own. Empty, where none has one.
    links: Vec<[Option<Link>; MAX_SERVERS as usize]>,
    /// By sender: who does not hear it.
    cuts: [ServerSet; MAX_SERVERS as usize],
    /// Messages on their way, in no order, with holes.
    slots: Vec<Option<Packet>>,
    free: Vec<u32>,
    /// Their arrivals, without held messages.
    queue: Arrivals,
    held: Vec<Flight>,
    /// The bucket in which a message was sent last, and what was sent in it.
    counts: (u64, Vec<Count>),
}

impl Network {
    /// A network without a message.
    #[must_use]
    pub fn new(seed: Seed, default: Link) -> Network {
        Network {
            draws: Fate {
                latency: Draws::new(seed, Purpose::Latency),
                loss: Draws::new(seed, Purpose::Loss),
                duplication: Draws::new(seed, Purpose::Duplication),
                copy_latency: Draws::new(seed, Purpose::CopyLatency),
            },
            default,
            links: Vec::new(),
            cuts: Default::default(),
            slots: Vec::new(),
            free: Vec::new(),
            queue: Arrivals::default(),
            held: Vec::new(),
            counts: (0, Vec::new()),
        }
    }

    /// How messages travel in this direction.
    #[must_use]
    pub fn link(&self, from: Endpoint, to: Endpoint) -> Link {
        match (from, to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => self.own_link(from, to).unwrap_or(self.default),
            _ => self.default,
        }
    }

    /// The setting that this direction has of its own, if it has one.
    #[must_use]
    pub fn own_link(&self, from: ServerId, to: ServerId) -> Option<Link> {
        self.links.get(from.slot())?[to.slot()]
    }

    /// From now on messages travel like this in this direction.
    pub fn set_link(&mut self, from: ServerId, to: ServerId, link: Link) {
        self.links.resize(MAX_SERVERS as usize, Default::default());
        self.links[from.slot()][to.slot()] = Some(link);
    }

    /// Whether `to` does not hear `from`. Clients hear and are heard by everyone.
    #[must_use]
    pub fn is_cut(&self, from: Endpoint, to: Endpoint) -> bool {
        match (from, to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => self.cuts[from.slot()].contains(to),
            _ => false,
        }
    }

    /// Whether any link is cut.
    #[must_use]
    pub fn any_cut(&self) -> bool {
        self.cuts.iter().any(|cut| !cut.is_empty())
    }

    /// By sender ([`ServerId::slot`]): who does not hear it.
    #[must_use]
    pub fn cuts(&self) -> &[ServerSet; MAX_SERVERS as usize] {
        &self.cuts
    }

    /// Puts other cuts in place of those that are.
    pub fn set_cuts(&mut self, cuts: [ServerSet; MAX_SERVERS as usize]) {
        self.cuts = cuts;
    }

    /// The messages on their way, held ones included, in no particular order.
    pub fn packets(&self) -> impl Iterator<Item = &Packet> {
        self.slots.iter().flatten()
    }

    /// How many messages are on their way and not held.
    #[must_use]
    pub fn flying(&self) -> usize {
        self.queue.coming().len()
    }

    /// The messages that are held.
    pub fn held(&self) -> impl Iterator<Item = &Packet> {
        self.held.iter().filter_map(|flight| self.packet_of(flight))
    }

    /// The messages in this direction, held ones included.
    pub fn between(&self, from: Endpoint, to: Endpoint) -> impl Iterator<Item = &Packet> {
        self.flights(from, to).filter_map(|flight| self.packet_of(flight))
    }

    /// The message of that name.
    #[must_use]
    pub fn packet(&self, name: PacketName) -> Option<&Packet> {
        self.slots[self.slot(name)? as usize].as_ref()
    }

    fn flights(&self, from: Endpoint, to: Endpoint) -> impl Iterator<Item = &Flight> {
        let link = link_code(from, to);
        self.queue.coming().iter().chain(&self.held).filter(move |flight| flight.link == link)
    }

    #[inline]
    fn packet_of(&self, flight: &Flight) -> Option<&Packet> {
        self.slots[flight.slot as usize].as_ref()
    }

    /// Sends a message, which gets its name, its travel time and perhaps its doom by draws. It may
    /// become two. Returns its name.
    // A message is most of what there is to move. On the page, size counts for more.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub fn send(
        &mut self,
        (from, to): (Endpoint, Endpoint),
        content: Content,
        now_us: u64,
        cause: EventId,
        also: Option<EventId>,
    ) -> PacketName {
        let code = link_code(from, to);
        let (k, in_bucket) = self.count(code, now_us);
        let name = PacketName { from, to, sent_us: now_us, k, copy: 0 };
        let link = self.link(from, to);
        let draw = |draws: Draws| draws.draw(u64::from(code), now_us / BUCKET_US, in_bucket);
        let travel = |draws| link.shape.within(draw(draws), link.latency.min_us, link.latency.max_us);
        let Fate { latency, loss, duplication, copy_latency } = self.draws;

        // A client's connection does not duplicate: else a request could be refused and taken as well, and
        // nobody could say of it that it failed.
        let duplicates = from.server().is_some() && to.server().is_some() && link.duplicate_ppm > 0;
        let twice = duplicates && happens(draw(duplication), link.duplicate_ppm);
        let lost = || link.loss_ppm > 0 && happens(draw(loss), link.loss_ppm);
        let doomed =
            if self.is_cut(from, to) { Some(DropReason::Cut) } else { lost().then_some(DropReason::Lost) };
        let arrives_us = now_us + travel(latency);
        if twice {
            let name = PacketName { copy: 1, ..name };
            let arrives_us = now_us + travel(copy_latency);
            let content = content.clone();
            self.insert(Packet { name, arrives_us, cause, also, content, held: false, doomed });
        }
        self.insert(Packet { name, arrives_us, cause, also, content, held: false, doomed });
        name
    }

    /// A second copy of a message, that arrives when the first one does, after it.
    pub fn duplicate(&mut self, name: PacketName) -> Option<PacketName> {
        let original = self.packet(name)?.clone();
        let name = self.next_copy(name)?;
        self.insert(Packet { name, ..original });
        Some(name)
    }

    /// The name of the next copy of a message that is on its way. None: it has had 255, and there are names for no
    /// more.
    #[must_use]
    pub fn next_copy(&self, name: PacketName) -> Option<PacketName> {
        let names = self.between(name.from, name.to).map(|packet| packet.name);
        let copies = names.filter(|other| (other.sent_us, other.k) == (name.sent_us, name.k));
        let copy = copies.map(|other| other.copy).max()?.checked_add(1)?;
        Some(PacketName { copy, ..name })
    }

    /// Ordinals of the next message on a link: at this instant, and in this bucket.
    fn count(&mut self, link: u8, now_us: u64) -> (u32, u64) {
        let bucket = now_us / BUCKET_US;
        let (last_bucket, counts) = &mut self.counts;
        // What is of an earlier bucket counts as nothing, so it can go.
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
                counts.push(Count { link, in_bucket: 0, at_us: now_us, at_instant: 0 });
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
        let flight = Flight { arrives_us: packet.arrives_us, slot, link };
        if packet.held {
            self.held.push(flight);
        } else {
            self.queue.insert(flight);
        }
        self.slots[slot as usize] = Some(packet);
    }

    /// When the next message arrives that is not held.
    #[inline]
    #[must_use]
    pub fn next_arrival_us(&self) -> Option<u64> {
        self.queue.first().map(|flight| flight.arrives_us)
    }

    /// When the last message arrives that is not held.
    #[must_use]
    pub fn last_arrival_us(&self) -> Option<u64> {
        self.queue.coming().last().map(|flight| flight.arrives_us)
    }

    /// The next message that arrives and is not held.
    #[inline]
    #[must_use]
    pub fn next_to_arrive(&self) -> Option<&Packet> {
        self.packet_of(self.queue.first()?)
    }

    /// Takes the next message that arrives and is not held.
    #[inline]
    pub fn take_next(&mut self) -> Option<Packet> {
        let slot = self.queue.take_first()?;
        self.free.push(slot);
        self.slots[slot as usize].take()
    }

    /// Takes the message of that name.
    pub fn take(&mut self, name: PacketName) -> Option<Packet> {
        let slot = self.slot(name)?;
        if self.queue.take(slot).is_none() {
            self.held.retain(|flight| flight.slot != slot);
        }
        self.free.push(slot);
        self.slots[slot as usize].take()
    }

    fn slot(&self, name: PacketName) -> Option<u32> {
        let is_named = |flight: &&Flight| self.packet_of(flight).is_some_and(|packet| packet.name == name);
        self.flights(name.from, name.to).filter(is_named).map(|flight| flight.slot).min()
    }

    /// Puts a message back on its way, to arrive then.
    pub fn put_back(&mut self, packet: Packet, arrives_us: u64) {
        self.insert(Packet { arrives_us, held: false, ..packet });
    }

    /// Holds a message where it is.
    pub fn hold(&mut self, name: PacketName) {
        let Some(slot) = self.slot(name) else { return };
        self.held.extend(self.queue.take(slot));
        if let Some(packet) = &mut self.slots[slot as usize] {
            packet.held = true;
        }
    }

    /// Lets a held message go on: it arrives when it would have, or now if that is past.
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
    use crate::raft::ReadMode;

    fn request(network: &mut Network, from: &str, to: &str, now_us: u64) -> PacketName {
        let content = Content::Request {
            serial: 1,
            op: Op::Get { key: "x".into() },
            session: false,
            mode: ReadMode::Log,
        };
        network.send((from.parse().unwrap(), to.parse().unwrap()), content, now_us, EventId(0), None)
    }

    #[test]
    fn messages_of_one_instant_have_different_names_and_arrive_in_the_order_of_their_times() {
        let mut network = Network::new(Seed(1), Link::default());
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
        let mut network = Network::new(Seed(1), Link::default());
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
        let mut network = Network::new(Seed(1), Link::default());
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
            let mut network = Network::new(Seed(9), Link::default());
            request(&mut network, "S1", "S2", 77);
            network.take_next().unwrap().arrives_us
        };
        let mut network = Network::new(Seed(9), Link::default());
        request(&mut network, "S2", "S1", 70);
        request(&mut network, "S1", "S3", 77);
        let name = request(&mut network, "S1", "S2", 77);
        assert_eq!(network.take(name).unwrap().arrives_us, alone);
    }
}

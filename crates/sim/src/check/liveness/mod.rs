//! Liveness (§5.2, §5.6, D9): once a majority is healthy, it elects a stable leader, its logs converge, and
//! requests are answered, all within time bounds. [`preconditions`] defines a healthy majority and the
//! bounds; [`serving`] checks the leader's progress.
//!
//! Only actions and configuration changes alter which majority is healthy. After the last of these, the
//! checker samples the world four times per election bound. Any other step costs one comparison.

mod connectivity;
mod preconditions;
mod serving;

use super::violation::Finding;
use crate::i18n::{Arg, say};
use crate::raft::{MAX_SERVERS, ServerId, ServerSet, Term, quorum};
use crate::sim::{Server, World};
use connectivity::Lines;
use preconditions::{Promise, aftermath_us, patience_us};
use serving::{Court, Due, behind, following, is_found, unserved};

/// How often the world is sampled within the time allowed for electing a stable leader.
const LOOKS: u32 = 4;
/// How many consecutive samples must lack a stable leader for a violation.
const UNLED: u32 = 3;

/// A leader, and its term.
type Reign = (ServerId, Term);

#[derive(Clone, Debug)]
pub(super) struct Liveness {
    /// The servers that must elect a leader, if any.
    promise: Option<Promise>,
    /// The time since which the majority has been undisturbed.
    since_us: u64,
    /// The time of the next sample.
    next_us: u64,
    /// The number of samples since the last action.
    looks: u32,
    /// The number of samples since the majority was last disturbed.
    undisturbed: u32,
    /// The number of consecutive samples with no leader, or with a new one.
    unled: u32,
    last: Option<Seen>,
    /// The index that the members must commit, and their deadlines.
    due: Option<Due>,
    /// The number of samples at which a leader was required.
    judged: u64,
}

/// The terms and the leader at one sample of the world.
#[derive(Clone, Debug)]
struct Seen {
    terms: [Term; MAX_SERVERS as usize],
    leader: Option<Reign>,
    /// The majority that the leader reaches.
    court: Option<Court>,
    /// The time of the first sample with this leader.
    led_since_us: u64,
    /// The time since which clients can find the leader and it reaches its majority, or [`u64::MAX`].
    found_since_us: u64,
    /// The time since which the leader has committed an entry of its own term, or [`u64::MAX`].
    reads_since_us: u64,
    at_us: u64,
}

impl Seen {
    fn now(world: &World, lines: &Lines, leader: Option<&Server>, before: Option<&Seen>) -> Seen {
        let now_us = world.now_us();
        let reign = leader.map(|server| (server.node.id(), server.node.term()));
        let court = leader.and_then(|leader| Court::of(world, lines, leader));
        let before = before.filter(|before| before.leader == reign);

        let since = |holds: bool, known: Option<u64>| match known {
            _ if !holds => u64::MAX,
            Some(since_us) if since_us < u64::MAX => since_us,
            _ => now_us,
        };

        let found = court.is_some() && leader.is_some_and(|leader| is_found(world, lines, leader));
        let found_before = before.filter(|before| before.court == court).map(|before| before.found_since_us);
        let own = |node: &crate::raft::Node| node.log().term_at(node.commit()) == Some(node.term());
        let reads = leader.is_some_and(|leader| own(&leader.node));

        Seen {
            terms: std::array::from_fn(|slot| world.servers().get(slot).map_or(Term(0), |s| s.node.term())),
            leader: reign,
            court,
            led_since_us: before.map_or(now_us, |before| before.led_since_us),
            found_since_us: since(found, found_before),
            reads_since_us: since(reads, before.map(|before| before.reads_since_us)),
            at_us: now_us,
        }
    }
}

/// Returns a leader that a majority follows, preferring a member of the healthy majority.
fn leader<'a>(world: &'a World, lines: &Lines, promise: Option<Promise>) -> Option<&'a Server> {
    let leads = |server: &&Server| {
        server.is_active()
            && server.node.is_leader()
            && quorum::is_quorum(server.node.configuration(), following(world, lines, server))
    };
    let member = |id| promise.is_some_and(|promise| promise.majority.contains(id));
    world.servers().iter().filter(leads).max_by_key(|s| (member(s.node.id()), s.node.term()))
}

impl Liveness {
    pub(super) fn new(world: &World) -> Liveness {
        let mut liveness = Liveness::waiting(None, 0, 0);
        liveness.begin(world, Promise::of(world, None));
        liveness
    }

    /// Returns the state before the first sample.
    fn waiting(promise: Option<Promise>, since_us: u64, judged: u64) -> Liveness {
        Liveness {
            promise,
            since_us,
            next_us: u64::MAX,
            looks: 0,
            undisturbed: 0,
            unled: 0,
            last: None,
            due: None,
            judged,
        }
    }

    /// Restarts the time allowed for electing a leader.
    fn begin(&mut self, world: &World, promise: Option<Promise>) {
        // Manual mode has no deadlines, and the action that leaves it restarts the wait.
        let since_us = if world.is_manual() { world.now_us() } else { aftermath_us(world) };
        *self = Liveness::waiting(promise, since_us, self.judged);
        self.look_again(world, since_us);
    }

    fn look_again(&mut self, world: &World, now_us: u64) {
        let within_us = self.promise.map_or_else(|| patience_us(world), |promise| promise.bounds.leader_us);
        self.next_us =
            if world.is_manual() { u64::MAX } else { now_us + within_us.div_ceil(u64::from(LOOKS)) };
    }

    /// Returns the servers that must elect a leader, as of the last sample.
    pub(super) fn majority(&self) -> Option<ServerSet> {
        let undisturbed = self.looks == 0 || self.undisturbed > 0;
        self.promise.filter(|_| undisturbed).map(|promise| promise.majority)
    }

    /// Returns the number of samples at which a leader was required.
    pub(super) fn judged(&self) -> u64 {
        self.judged
    }

    /// Handles a step, and samples the world if that is due. An action (`acted`) restarts the wait.
    #[inline]
    pub(super) fn look(&mut self, world: &World, acted: bool) -> Option<Finding> {
        if acted {
            self.begin(world, Promise::of(world, None));
        }
        if world.now_us() < self.next_us { None } else { self.look_closely(world) }
    }

    fn look_closely(&mut self, world: &World) -> Option<Finding> {
        let promise = Promise::of(world, self.promise);
        if promise != self.promise {
            // The configuration has changed, so start over.
            self.begin(world, promise);
            return None;
        }

        self.look_again(world, world.now_us());
        self.looks += 1;

        let lines = &Lines::of(world);
        let leads = leader(world, lines, promise);
        let before = self.last.take();
        let seen = Seen::now(world, lines, leads, before.as_ref());
        self.last = Some(seen.clone());

        let stays = leads.filter(|_| before.as_ref().is_none_or(|before| before.leader == seen.leader));
        self.count(world, before.as_ref(), stays.is_some());

        let before = before.filter(|_| self.looks >= LOOKS)?;
        match stays.zip(seen.court) {
            Some((leader, court)) => {
                behind(&mut self.due, world, leader, court).or_else(|| unserved(world, leader, court, &seen))
            }
            None if stays.is_none() && self.unled >= UNLED => self.unled(promise?, &before, &seen),
            None => None,
        }
    }

    /// Counts consecutive samples without a stable leader. A disturbance from outside the majority resets the
    /// count.
    fn count(&mut self, world: &World, before: Option<&Seen>, led: bool) {
        self.undisturbed += 1;
        self.unled = if led { 0 } else { self.unled + 1 };

        let disturbed =
            |promise: Promise| before.is_some_and(|before| promise.is_disturbed(world, &before.terms));
        if self.promise.is_none_or(disturbed) {
            (self.since_us, self.undisturbed, self.unled) = (world.now_us(), 0, 0);
        }
        self.judged += u64::from(self.undisturbed >= LOOKS);
    }

    /// Reports that the majority has no stable leader, if it has been undisturbed for long enough.
    fn unled(&self, promise: Promise, before: &Seen, now: &Seen) -> Option<Finding> {
        if self.undisturbed < LOOKS {
            return None;
        }

        let able = promise.majority;
        let most = |seen: &Seen| able.iter().map(|id| seen.terms[id.slot()]).max().unwrap_or_default();
        let (was, is) = (most(before), most(now));
        let undisturbed = Arg::Time(now.at_us - self.since_us);
        let sentence = if is > was {
            say!("property-elections-go-on", time = undisturbed.clone(), servers = able, was, is)
        } else {
            say!("property-no-leader", time = undisturbed.clone(), servers = able, term = is)
        };

        let finding = Finding::new(able.iter(), sentence);
        Some(
            finding
                .value(say!("property-fact-undisturbed"), undisturbed)
                .value(say!("property-fact-term"), is),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::preconditions::Bounds;
    use super::*;
    use crate::check::Property;
    use crate::kv::Op;
    use crate::raft::{Guard, Observer, TimerRange};
    use crate::sim::{Action, Event, EventId, Options, Setup, Stepped, Watch, notation};

    /// Runs the progress checks with time bounds of zero, which no cluster can meet.
    #[derive(Default)]
    struct Hurried {
        due: Option<Due>,
        last: Option<Seen>,
        found: Vec<String>,
    }

    fn told(finding: Finding) -> String {
        finding.dated(Property::Liveness, EventId(0), 0).sentence.to_string()
    }

    impl Observer for Hurried {
        fn watches(&self) -> bool {
            false
        }

        fn decided(&mut self, _: Guard) {}
    }

    impl Watch for Hurried {
        fn happened(&mut self, world: &World, _: &Stepped, _: Option<Event>) {
            let lines = Lines::of(world);
            let Some(leader) = leader(world, &lines, None) else { return };
            let seen = Seen::now(world, &lines, Some(leader), self.last.as_ref());
            let court = seen.court.map(|court| Court {
                bounds: Bounds { round_trip_us: 0, heartbeat_us: 0, leader_us: 0 },
                ..court
            });
            self.last = Some(seen.clone());
            let Some(court) = court else { return };
            let found = [behind(&mut self.due, world, leader, court), unserved(world, leader, court, &seen)];
            self.found.extend(found.into_iter().flatten().map(told));
        }
    }

    /// Runs a cluster with this latency between servers, submits a write at 20 s, and returns the findings of
    /// the next second.
    fn found(options: Options, between_servers_us: u64) -> Vec<String> {
        let election = TimerRange { min_us: 60_000_000, max_us: 90_000_000 };
        let setup = Setup { options: Options { election, ..options }, ..Setup::new(3, 1) };
        let states = notation::parse("S1:L2 2 / S2:F2 2 / S3:F2 2").expect("it is shorthand");
        let mut world = World::in_state(&setup, &states).expect("it makes a world");
        let mut hurried = Hurried::default();
        let latency = TimerRange { min_us: between_servers_us, max_us: between_servers_us };
        let link = crate::sim::Link { latency, ..Default::default() };
        for from in world.ids() {
            for to in world.ids().filter(|&to| to != from) {
                let action = Action::SetLink { from: Some(from), to: Some(to), link };
                world.act(&action, &mut hurried).expect("the link is set");
            }
        }
        world.run_until(20_000_000, &mut hurried);
        // Ignore the findings from before the cluster settled.
        hurried.found.clear();
        let op = Op::Put { key: "x".into(), value: "1".into() };
        world
            .act(&Action::Submit { op, to: None, mode: None, client: None }, &mut hurried)
            .expect("it is asked");
        world.run_until(21_000_000, &mut hurried);
        hurried.found
    }

    #[test]
    fn a_member_that_does_not_come_to_commit_what_the_leader_has_is_noticed() {
        let found = found(Options::default(), 15_000);
        let told = "the leader S1 had entries up to 2 in its log";
        assert!(
            found
                .iter()
                .any(|found| found.contains(told) && found.contains("committed entries only up to 1"))
        );
    }

    #[test]
    fn a_client_that_is_not_answered_is_noticed() {
        let near = TimerRange { min_us: 1000, max_us: 1000 };
        let link = crate::sim::Link { latency: near, ..Default::default() };
        let options =
            Options { link, client_timeout_us: 10_000, client_attempts: 10_000, ..Options::default() };
        let told = "C1 sent x = 1 at 20.000 s and still has no result, although S1 has led a majority";
        // An answer takes two seconds and more.
        assert!(found(options.clone(), 1_000_000).iter().any(|found| found.contains(told)));
        assert!(!found(options, 1000).iter().any(|found| found.contains(told)));
    }
}

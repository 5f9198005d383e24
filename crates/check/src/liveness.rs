//! Liveness (§5.2, §5.6, D9): once a majority is healthy, it elects a stable leader, its logs converge, and
//! requests are answered, all within time bounds. [`preconditions`] defines a healthy majority and the
//! bounds; [`leader_progress`] checks the leader's progress.
//!
//! Only actions and configuration changes alter which majority is healthy. After the last of these, the
//! checker samples the world four times per election bound. Any other step costs one comparison.

mod connectivity;
mod leader_progress;
mod preconditions;

use super::violation::ViolationDraft;
use connectivity::ConnectivityGraph;
use leader_progress::{
    CommitDeadline, LeaderConnectedMajority, check_clients_answered, check_followers_commit, is_discoverable,
    leader_and_connected_followers,
};
use preconditions::{HealthyMajority, default_bound_us, pending_work_end_us};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{MAX_SERVERS, ServerId, ServerSet, Term, quorum};
use wavetank_sim::{Server, World};

/// How often the world is sampled within the time allowed for electing a stable leader.
const SAMPLES_PER_BOUND: u32 = 4;
/// How many consecutive samples must lack a stable leader for a violation.
const LEADERLESS_SAMPLES_MIN: u32 = 3;

/// A leader, and its term.
type LeaderAndTerm = (ServerId, Term);

#[derive(Clone, Debug)]
pub(super) struct LivenessChecker {
    /// The servers that must elect a leader, if any.
    healthy_majority: Option<HealthyMajority>,
    /// The time since which the majority has been undisturbed.
    since_us: u64,
    /// The time of the next sample.
    next_us: u64,
    /// The number of samples since the last action.
    samples: u32,
    /// The number of samples since the majority was last disturbed.
    undisturbed: u32,
    /// The number of consecutive samples with no leader, or with a new one.
    leaderless: u32,
    last: Option<LivenessSample>,
    /// The index that the members must commit, and their deadlines.
    commit_deadline: Option<CommitDeadline>,
    /// The number of samples at which a leader was required.
    samples_requiring_leader: u64,
}

/// The terms and the leader at one sample of the world.
#[derive(Clone, Debug)]
struct LivenessSample {
    terms: [Term; MAX_SERVERS as usize],
    leader: Option<LeaderAndTerm>,
    /// The majority that the leader reaches.
    quorum: Option<LeaderConnectedMajority>,
    /// The time of the first sample with this leader.
    led_since_us: u64,
    /// The time since which clients can find the leader and it reaches its majority, or [`u64::MAX`].
    found_since_us: u64,
    /// The time since which the leader has committed an entry of its own term, or [`u64::MAX`].
    reads_since_us: u64,
    at_us: u64,
}

impl LivenessSample {
    fn now(
        world: &World,
        lines: &ConnectivityGraph,
        leader: Option<&Server>,
        before: Option<&LivenessSample>,
    ) -> LivenessSample {
        let now_us = world.now_us();
        let reign = leader.map(|server| (server.node.id(), server.node.term()));
        let court = leader.and_then(|leader| LeaderConnectedMajority::find(world, lines, leader));
        let before = before.filter(|before| before.leader == reign);

        let since = |holds: bool, known: Option<u64>| match known {
            _ if !holds => u64::MAX,
            Some(since_us) if since_us < u64::MAX => since_us,
            _ => now_us,
        };

        let found = court.is_some() && leader.is_some_and(|leader| is_discoverable(world, lines, leader));
        let found_before = before.filter(|before| before.quorum == court).map(|before| before.found_since_us);
        let own = |node: &wavetank_raft::Node| node.log().term_at(node.commit()) == Some(node.term());
        let reads = leader.is_some_and(|leader| own(&leader.node));

        LivenessSample {
            terms: std::array::from_fn(|slot| world.servers().get(slot).map_or(Term(0), |s| s.node.term())),
            leader: reign,
            quorum: court,
            led_since_us: before.map_or(now_us, |before| before.led_since_us),
            found_since_us: since(found, found_before),
            reads_since_us: since(reads, before.map(|before| before.reads_since_us)),
            at_us: now_us,
        }
    }
}

/// Returns a leader that a majority follows, preferring a member of the healthy majority.
fn leader_with_majority<'a>(
    world: &'a World,
    lines: &ConnectivityGraph,
    healthy: Option<HealthyMajority>,
) -> Option<&'a Server> {
    let leads = |server: &&Server| {
        server.is_active()
            && server.node.is_leader()
            && quorum::is_quorum(
                server.node.configuration(),
                leader_and_connected_followers(world, lines, server),
            )
    };
    let member = |id| healthy.is_some_and(|healthy| healthy.majority.contains(id));
    world.servers().iter().filter(leads).max_by_key(|s| (member(s.node.id()), s.node.term()))
}

impl LivenessChecker {
    pub(super) fn new(world: &World) -> LivenessChecker {
        let mut liveness = LivenessChecker::before_first_sample(None, 0, 0);
        liveness.restart_election_deadline(world, HealthyMajority::find(world, None));
        liveness
    }

    /// Returns the state before the first sample.
    fn before_first_sample(healthy: Option<HealthyMajority>, since_us: u64, judged: u64) -> LivenessChecker {
        LivenessChecker {
            healthy_majority: healthy,
            since_us,
            next_us: u64::MAX,
            samples: 0,
            undisturbed: 0,
            leaderless: 0,
            last: None,
            commit_deadline: None,
            samples_requiring_leader: judged,
        }
    }

    /// Restarts the time allowed for electing a leader.
    fn restart_election_deadline(&mut self, world: &World, healthy: Option<HealthyMajority>) {
        // Manual mode has no deadlines, and the action that leaves it restarts the wait.
        let since_us = if world.is_manual() { world.now_us() } else { pending_work_end_us(world) };
        *self = LivenessChecker::before_first_sample(healthy, since_us, self.samples_requiring_leader);
        self.schedule_sample(world, since_us);
    }

    fn schedule_sample(&mut self, world: &World, now_us: u64) {
        let within_us =
            self.healthy_majority.map_or_else(|| default_bound_us(world), |healthy| healthy.bounds.leader_us);
        self.next_us = if world.is_manual() {
            u64::MAX
        } else {
            now_us + within_us.div_ceil(u64::from(SAMPLES_PER_BOUND))
        };
    }

    /// Returns the servers that must elect a leader, as of the last sample.
    pub(super) fn majority(&self) -> Option<ServerSet> {
        let undisturbed = self.samples == 0 || self.undisturbed > 0;
        self.healthy_majority.filter(|_| undisturbed).map(|healthy| healthy.majority)
    }

    /// Returns the number of samples at which a leader was required.
    pub(super) fn samples_requiring_leader(&self) -> u64 {
        self.samples_requiring_leader
    }

    /// Handles a step, and samples the world if that is due. An action (`acted`) restarts the wait.
    #[inline]
    pub(super) fn check(&mut self, world: &World, acted: bool) -> Option<ViolationDraft> {
        if acted {
            self.restart_election_deadline(world, HealthyMajority::find(world, None));
        }
        if world.now_us() < self.next_us { None } else { self.take_sample(world) }
    }

    fn take_sample(&mut self, world: &World) -> Option<ViolationDraft> {
        let healthy = HealthyMajority::find(world, self.healthy_majority);
        if healthy != self.healthy_majority {
            // The configuration has changed, so start over.
            self.restart_election_deadline(world, healthy);
            return None;
        }

        self.schedule_sample(world, world.now_us());
        self.samples += 1;

        let lines = &ConnectivityGraph::of(world);
        let leads = leader_with_majority(world, lines, healthy);
        let before = self.last.take();
        let seen = LivenessSample::now(world, lines, leads, before.as_ref());
        self.last = Some(seen.clone());

        let stays = leads.filter(|_| before.as_ref().is_none_or(|before| before.leader == seen.leader));
        self.count_leaderless_samples(world, before.as_ref(), stays.is_some());

        let before = before.filter(|_| self.samples >= SAMPLES_PER_BOUND)?;
        match stays.zip(seen.quorum) {
            Some((leader, court)) => check_followers_commit(&mut self.commit_deadline, world, leader, court)
                .or_else(|| check_clients_answered(world, leader, court, &seen)),
            None if stays.is_none() && self.leaderless >= LEADERLESS_SAMPLES_MIN => {
                self.no_leader_finding(healthy?, &before, &seen)
            }
            None => None,
        }
    }

    /// Counts consecutive samples without a stable leader. A disturbance from outside the majority resets the
    /// count.
    fn count_leaderless_samples(&mut self, world: &World, before: Option<&LivenessSample>, led: bool) {
        self.undisturbed += 1;
        self.leaderless = if led { 0 } else { self.leaderless + 1 };

        let disturbed = |healthy: HealthyMajority| {
            before.is_some_and(|before| healthy.is_disturbed(world, &before.terms))
        };
        if self.healthy_majority.is_none_or(disturbed) {
            (self.since_us, self.undisturbed, self.leaderless) = (world.now_us(), 0, 0);
        }
        self.samples_requiring_leader += u64::from(self.undisturbed >= SAMPLES_PER_BOUND);
    }

    /// Reports that the majority has no stable leader, if it has been undisturbed for long enough.
    fn no_leader_finding(
        &self,
        healthy: HealthyMajority,
        before: &LivenessSample,
        now: &LivenessSample,
    ) -> Option<ViolationDraft> {
        if self.undisturbed < SAMPLES_PER_BOUND {
            return None;
        }

        let able = healthy.majority;
        let most =
            |seen: &LivenessSample| able.iter().map(|id| seen.terms[id.slot()]).max().unwrap_or_default();
        let (was, is) = (most(before), most(now));
        let undisturbed = LocalizedTextArgument::Time(now.at_us - self.since_us);
        let sentence = if is > was {
            say!("property-elections-go-on", time = undisturbed.clone(), servers = able, was, is)
        } else {
            say!("property-no-leader", time = undisturbed.clone(), servers = able, term = is)
        };

        let finding = ViolationDraft::new(able.iter(), sentence);
        Some(
            finding
                .value(say!("property-fact-undisturbed"), undisturbed)
                .value(say!("property-fact-term"), is),
        )
    }
}

#[cfg(test)]
mod tests {
    use super::preconditions::LivenessTimeBounds;
    use super::*;
    use crate::Property;
    use wavetank_raft::{Guard, GuardObserver, TimerRange};
    use wavetank_sim::kv::Op;
    use wavetank_sim::{
        Action, Event, EventId, Setup, SimOptions, StepFactsForChecker, WorldObserver, notation,
    };

    /// Runs the progress checks with time bounds of zero, which no cluster can meet.
    #[derive(Default)]
    struct ZeroDeadlineObserver {
        due: Option<CommitDeadline>,
        last: Option<LivenessSample>,
        found: Vec<String>,
    }

    fn violation_text(finding: ViolationDraft) -> String {
        finding.into_violation(Property::Liveness, EventId(0), 0).sentence.to_string()
    }

    impl GuardObserver for ZeroDeadlineObserver {
        fn watches(&self) -> bool {
            false
        }

        fn decided(&mut self, _: Guard) {}
    }

    impl WorldObserver for ZeroDeadlineObserver {
        fn happened(&mut self, world: &World, _: &StepFactsForChecker, _: Option<Event>) {
            let lines = ConnectivityGraph::of(world);
            let Some(leader) = leader_with_majority(world, &lines, None) else { return };
            let seen = LivenessSample::now(world, &lines, Some(leader), self.last.as_ref());
            let court = seen.quorum.map(|court| LeaderConnectedMajority {
                bounds: LivenessTimeBounds { round_trip_us: 0, heartbeat_us: 0, leader_us: 0 },
                ..court
            });
            self.last = Some(seen.clone());
            let Some(court) = court else { return };
            let found = [
                check_followers_commit(&mut self.due, world, leader, court),
                check_clients_answered(world, leader, court, &seen),
            ];
            self.found.extend(found.into_iter().flatten().map(violation_text));
        }
    }

    /// Runs a cluster with this latency between servers, submits a write at 20 s, and returns the findings of
    /// the next second.
    fn found(options: SimOptions, between_servers_us: u64) -> Vec<String> {
        let election = TimerRange { min_us: 60_000_000, max_us: 90_000_000 };
        let setup = Setup {
            options: SimOptions { raft: wavetank_raft::Options { election, ..options.raft }, ..options },
            ..Setup::new(3, 1)
        };
        let states = notation::parse("S1:L2 2 / S2:F2 2 / S3:F2 2").expect("it is shorthand");
        let mut world = World::in_state(&setup, &states).expect("it makes a world");
        let mut hurried = ZeroDeadlineObserver::default();
        let latency = TimerRange { min_us: between_servers_us, max_us: between_servers_us };
        let link = wavetank_sim::NetworkLinkOptions { latency, ..Default::default() };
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
        let found = found(SimOptions::default(), 15_000);
        let expected = "the leader S1 had entries up to 2 in its log";
        assert!(
            found
                .iter()
                .any(|found| found.contains(expected) && found.contains("committed entries only up to 1"))
        );
    }

    #[test]
    fn a_client_that_is_not_answered_is_noticed() {
        let near = TimerRange { min_us: 1000, max_us: 1000 };
        let link = wavetank_sim::NetworkLinkOptions { latency: near, ..Default::default() };
        let options =
            SimOptions { link, client_timeout_us: 10_000, client_attempts: 10_000, ..SimOptions::default() };
        let expected = "C1 sent x = 1 at 20.000 s and still has no result, although S1 has been the leader of a majority";
        // An answer takes two seconds and more.
        assert!(found(options.clone(), 1_000_000).iter().any(|found| found.contains(expected)));
        assert!(!found(options, 1000).iter().any(|found| found.contains(expected)));
    }
}

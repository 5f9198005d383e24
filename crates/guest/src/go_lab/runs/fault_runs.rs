//! Fault runs ("storms" in reports) for a Go solution: those random faults of `wavetank fuzz` that MIT's
//! labrpc has too, and then a check of recovery.
//!
//! Replay and shrinking are shared with `crate::stage_tests::fault_runs`. The faults differ: a lab has no clients, no
//! duplicates, and no crashes before part C.

use super::liveness_checks::recover;
use super::split_vote::restart_voters_of_split_vote;
use crate::cluster::guest_host::GuestHost;
use crate::go_lab::cluster::host::{GoLabHost, GoSolutionUnderTest};
use crate::go_lab::cluster::test_cluster_control::{GoLabTestRun, begin, isolate, isolate_only, propose};
use crate::go_lab::part::GoLabPart;
use crate::stage_tests::fault_script::{FaultRunSubject, GuestFaultScript};
use crate::stage_tests::liveness::SECOND_US;
use wavetank_raft::ServerId;
use wavetank_sim::chaos::{self, perturb_message};
use wavetank_sim::{
    Action, NetworkLinkOptions, Packet, PacketContent, PacketName, RandomSamplePurpose, Seed, Setup,
    SimOptions, World, sample, within,
};
use wavetank_timeline::Recording;

/// How long a run injects faults, before scaling to the solution's election timeout.
pub const FAULTS_DURATION_US: u64 = 5 * SECOND_US;
/// The interval at which commands and extra faults are injected, between the planned faults.
const TICK_US: u64 = 40_000;
/// The faults end early after this much work, so that the check of recovery has its turn. Most solutions take
/// a few thousand steps.
const FAULT_WORK_MAX: u64 = 100_000;
/// From part C on, one run in this many begins with a split vote.
const SPLIT_VOTE_EVERY: u64 = 4;

impl FaultRunSubject for GoSolutionUnderTest<'_> {
    type Host = GoLabHost;

    fn begin(self, setup: &Setup) -> GoLabTestRun {
        begin(self, setup)
    }

    fn check_recovery(self, trial: &mut GoLabTestRun) {
        recover(trial, self.part);
    }

    /// Replays are too slow to also simplify options and times.
    fn is_worth_replaying(self, simpler: &Recording, best: &Recording) -> bool {
        let size = |it: &Recording| (it.setup.servers, it.actions.len());
        size(simpler) < size(best)
    }
}

/// Turns off duplication on a link, since MIT's labrpc never delivers a message twice.
fn without_duplicates(link: NetworkLinkOptions) -> NetworkLinkOptions {
    NetworkLinkOptions { duplicate_ppm: 0, ..link }
}

/// Adapts a planned fault to a part of the lab. `None` if it does not apply to Go solutions.
fn adapt_fault_to_part(action: Action, part: GoLabPart, world: &World) -> Option<Action> {
    Some(match action {
        Action::Crash { server } if part < GoLabPart::C => isolate(world, server),
        Action::Restart { .. } if part < GoLabPart::C => Action::Heal,
        Action::SetOptions { options } => {
            Action::SetLink { from: None, to: None, link: without_duplicates(options.link) }
        }
        Action::SetLink { from, to, link } => Action::SetLink { from, to, link: without_duplicates(link) },
        Action::Submit { .. } | Action::Propose { .. } | Action::Duplicate { .. } => return None,
        // Only built-in servers support these actions.
        Action::Fire { .. } | Action::Send { .. } | Action::StepDown { .. } => return None,
        action => action,
    })
}

/// A random decision in [`inject_commands_and_faults`].
#[derive(Clone, Copy)]
enum RandomFaultDecision {
    DeposeLeader,
    RestartServer,
    DisturbMessage,
    /// Hold back a reply to the leader that is being deposed.
    HoldReply,
    IsolateServer,
    /// Give a command to the nth of the servers that consider themselves leader.
    Propose(u64),
}

impl RandomFaultDecision {
    /// The key of the random number that selects the server to restart or isolate.
    const VICTIM_KEY: u64 = 0;

    /// Returns the key of this decision's random numbers. Changing a key changes the run of every seed.
    fn rng_key(self) -> u64 {
        match self {
            Self::DeposeLeader => 1,
            Self::RestartServer => 2,
            Self::DisturbMessage => 3,
            Self::HoldReply => 4,
            Self::IsolateServer => 5,
            Self::Propose(nth) => 10 + nth,
        }
    }

    /// Returns the odds that a run may have for this decision, each as the N of "one in N".
    fn possible_odds(self, part: GoLabPart) -> &'static [u64] {
        // Snapshots need many commands, and leaders that last.
        let has_snapshots = part == GoLabPart::D;
        match self {
            Self::DeposeLeader if has_snapshots => &[8, 30, 100],
            Self::DeposeLeader => &[3, 8, 30],
            Self::RestartServer if has_snapshots => &[10, 100],
            Self::RestartServer => &[3, 10, 100],
            Self::DisturbMessage => &[1, 2, 10],
            Self::HoldReply => &[2],
            Self::IsolateServer => &[5, 15],
            Self::Propose(_) if has_snapshots => &[1, 2],
            Self::Propose(_) => &[2, 3, 8],
        }
    }
}

/// Makes the random decisions of one tick.
struct FaultDecisionSampler {
    seed: Seed,
    now_us: u64,
    part: GoLabPart,
}

impl FaultDecisionSampler {
    fn decides(&self, decision: RandomFaultDecision) -> bool {
        // The odds are sampled for time 0, so they hold throughout the run.
        let possible = decision.possible_odds(self.part);
        let odds = possible[sample_below(self.seed, 0, decision.rng_key(), possible.len() as u64) as usize];
        sample_below(self.seed, self.now_us, decision.rng_key(), odds) == 0
    }

    fn choose_victim(&self, world: &World) -> ServerId {
        let servers = world.servers();
        let slot =
            sample_below(self.seed, self.now_us, RandomFaultDecision::VICTIM_KEY, servers.len() as u64);
        servers[slot as usize].node.id()
    }
}

/// Returns a random number below `count` for the key `k`.
fn sample_below(seed: Seed, at_us: u64, k: u64, count: u64) -> u64 {
    within(sample(seed, RandomSamplePurpose::FaultActions, 0, at_us, k), 0, count - 1)
}

/// Injects random commands and faults. It often deposes the leader, since a solution's own timeouts cause few
/// elections.
fn inject_commands_and_faults(trial: &mut GoLabTestRun, part: GoLabPart) {
    let sampler = FaultDecisionSampler { seed: trial.world.setup().seed, now_us: trial.world.now_us(), part };

    let leaders = trial.world.servers().iter().filter(|server| server.up && server.node.is_leader());
    let leaders: Vec<ServerId> = leaders.map(|server| server.node.id()).collect();
    for (nth, leader) in (0..).zip(leaders) {
        if part >= GoLabPart::B && sampler.decides(RandomFaultDecision::Propose(nth)) {
            propose(trial, leader);
        }
    }

    if sampler.decides(RandomFaultDecision::DeposeLeader)
        && let Some(leader) = trial.world.leader().map(|server| server.node.id())
    {
        isolate_leader(trial, leader, sampler.decides(RandomFaultDecision::HoldReply));
    }

    let server = sampler.choose_victim(&trial.world);
    if part >= GoLabPart::C && sampler.decides(RandomFaultDecision::RestartServer) {
        trial.act(Action::Crash { server });
        trial.act(Action::Restart { server });
    }
    // A snapshot is only sent to a follower that has fallen behind.
    if part == GoLabPart::D && sampler.decides(RandomFaultDecision::IsolateServer) {
        isolate_only(trial, server);
    }

    if sampler.decides(RandomFaultDecision::DisturbMessage)
        && let Some(action) = perturb_message(&trial.world)
        && let Some(action) = adapt_fault_to_part(action, part, &trial.world)
    {
        trial.act(action);
    }
}

/// Isolates a leader. With `holds`, one message to it is held back until it leads a later term.
fn isolate_leader(trial: &mut GoLabTestRun, leader: ServerId, holds: bool) {
    let find_reply = |trial: &GoLabTestRun| {
        let mut packets = trial.world.network().packets();
        packets.find(|it| it.name.to.server() == Some(leader) && !it.held).map(|it| it.name)
    };
    if holds && trial.wait(trial.timing().scale_long(TICK_US) / 2, |trial| find_reply(trial).is_some()) {
        // Move past this instant, since a replay applies actions only after all events of their time.
        trial.advance_by(1);
        find_reply(trial).map(|message| trial.act(Action::Hold { message }));
    }
    isolate_only(trial, leader);
}

/// Finds a held-back message of an earlier term to the current leader.
fn find_stale(trial: &GoLabTestRun) -> Option<PacketName> {
    let leader = &trial.world.leader()?.node;
    let is_stale = |it: &&Packet| matches!(&it.content, PacketContent::Raft(it) if it.to == leader.id() && it.term < leader.term());
    trial.world.network().packets().filter(|it| it.held).filter(is_stale).map(|it| it.name).min()
}

/// Lets time pass. A new leader gets its stale messages at once, before it has heard from its followers.
fn pass_to(trial: &mut GoLabTestRun, at_us: u64) {
    while at_us > trial.world.now_us()
        && trial.wait(at_us - trial.world.now_us(), |trial| find_stale(trial).is_some())
    {
        trial.advance_by(1);
        if !find_stale(trial).is_some_and(|message| trial.act(Action::Deliver { message })) {
            return trial.advance_to(at_us);
        }
    }
}

/// Plays the fault run of this seed.
pub fn sample_fault_run(examinee: GoSolutionUnderTest, seed: u64) -> (GuestFaultScript, GoLabTestRun) {
    let (timing, part) = (examinee.timing, examinee.part);
    let (setup, plan) = chaos::plan(Seed(seed), [3, 5, 3, 4, 3][(seed % 5) as usize], FAULTS_DURATION_US);
    let options = timing
        .scale_options(SimOptions { link: without_duplicates(setup.options.link), ..SimOptions::default() });
    let mut trial = begin(examinee, &Setup { options, ..setup });

    if part >= GoLabPart::C && seed % SPLIT_VOTE_EVERY == SPLIT_VOTE_EVERY - 1 {
        restart_voters_of_split_vote(&mut trial);
    }

    let mut plan = plan.into_iter().peekable();
    let first_tick = trial.world.now_us() / timing.scale_long(TICK_US) + 1;
    for tick_us in (first_tick..=FAULTS_DURATION_US / TICK_US).map(|nth| nth * TICK_US) {
        if trial.host().count_steps() > FAULT_WORK_MAX {
            break;
        }
        while let Some((at_us, action)) = plan.next_if(|(at_us, _)| *at_us <= tick_us) {
            pass_to(&mut trial, timing.scale_long(at_us));
            adapt_fault_to_part(action, part, &trial.world)
                .map(|action| trial.act(timing.scale_action(action)));
        }
        pass_to(&mut trial, timing.scale_long(tick_us));
        inject_commands_and_faults(&mut trial, part);
    }
    let end_us = trial.world.now_us();
    (GuestFaultScript::finish(examinee, &mut trial, end_us), trial)
}

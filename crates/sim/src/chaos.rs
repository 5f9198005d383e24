//! Generates runs with random faults: the cluster, its options and the faults all come from one seed.
//!
//! A plan is sampled before the run, so it is plain data. It is the same on every machine, because it uses
//! only fixed-width integers from a specified generator. A plan cannot name messages that are not sent yet,
//! so [`perturb_message`] picks those during the run.

mod adversary;
mod fault_plan_with_extensions;
mod healing;

pub use adversary::Adversary;
pub use fault_plan_with_extensions::plan_with_extensions;
pub use healing::{MajorityHealingPlan, final_fault, heal_all, heal_majority, heals_a_majority_only};

use super::action::Action;
use super::options::{NetworkLinkOptions, SimOptions};
use super::rng::{DistributionShape, RandomSamplePurpose, Seed, sample, within};
use super::setup::Setup;
use super::world::World;
use crate::kv::Op;
use rand::rngs::Xoshiro256PlusPlus;
use rand::{Rng, SeedableRng};
use std::ops::Range;
use wavetank_raft::{Backtracking, MAX_SERVERS, Options, ServerId, ServerSet, Timer, TimerRange};

/// A seeded random number generator with helpers for choosing faults.
struct FaultRng(Xoshiro256PlusPlus);

impl FaultRng {
    fn between(&mut self, min: u64, max: u64) -> u64 {
        within(self.0.next_u64(), min, max)
    }

    fn one_in(&mut self, n: u64) -> bool {
        self.between(1, n) == 1
    }

    fn pick<T: Copy>(&mut self, from: &[T]) -> T {
        from[self.between(0, from.len() as u64 - 1) as usize]
    }

    /// Returns a random index below `length`, or `None` if `length` is 0.
    fn index_below(&mut self, length: usize) -> Option<usize> {
        Some(self.between(0, length.checked_sub(1)? as u64) as usize)
    }

    fn server(&mut self, servers: u8) -> ServerId {
        ServerId::new(self.between(1, u64::from(servers)) as u8).expect("a cluster has S1 to S9 at most")
    }

    /// Returns two different servers, or `None` in a cluster of one.
    fn server_pair(&mut self, servers: u8) -> Option<(ServerId, ServerId)> {
        let from = self.server(servers);
        let others: Vec<ServerId> = ServerId::first(servers).filter(|&id| id != from).collect();
        (!others.is_empty()).then(|| (from, self.pick(&others)))
    }

    /// Returns a random, non-empty subset of the fault kinds. Each run omits some, since one fault can mask
    /// the bugs that another would reveal (Groce and others, Swarm Testing, 2012).
    fn fault_kind_subset(&mut self, kinds: Range<u64>) -> Vec<u64> {
        let some: Vec<u64> = kinds.clone().filter(|_| !self.one_in(3)).collect();
        if some.is_empty() { kinds.collect() } else { some }
    }

    /// Returns a random, non-empty set of servers.
    fn server_subset(&mut self, servers: u8) -> ServerSet {
        let some = ServerId::first(servers).filter(|_| self.one_in(2)).collect::<ServerSet>();
        if some.is_empty() { [self.server(servers)].into_iter().collect() } else { some }
    }
}

/// Returns a random setup, and random actions up to `until_us`, sorted by time. If `servers` is 0, the
/// cluster's size is random too.
///
/// Every crash, pause and cut is undone by `until_us`. A degraded link may stay degraded.
///
/// # Panics
/// When there are more than [`MAX_SERVERS`].
#[must_use]
pub fn plan(seed: Seed, servers: u8, until_us: u64) -> (Setup, Vec<(u64, Action)>) {
    assert!(servers <= MAX_SERVERS, "a cluster has at most {MAX_SERVERS} servers");

    let dice = &mut FaultRng(Xoshiro256PlusPlus::seed_from_u64(seed.0));
    // Prefer small clusters, where faults have an effect sooner.
    let drawn = dice.pick(&[1, 2, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 6, 7, 8, 9]);
    let servers = if servers == 0 { drawn } else { servers };
    let setup = Setup { options: options(dice), ..Setup::new(servers, seed.0) };

    let kinds = dice.fault_kind_subset(0..20);
    let mut plan =
        FaultPlanBuilder { servers, until_us, kinds, down: [0; 9], paused: [0; 9], actions: Vec::new() };

    // Vary the fault rate between runs, since some behaviour shows only in quiet periods.
    let pause_ms = dice.pick(&[100, 300, 300, 800, 2500]);
    let mut now_us = 0;
    loop {
        now_us += dice.between(1000, pause_ms * 2000);
        if now_us >= until_us {
            break;
        }
        plan.add_fault(now_us, &setup, dice);
    }

    // Actions of the same moment stay in the order in which they were planned.
    wavetank_base::collections::sort_by_key(&mut plan.actions, |&(at_us, _)| at_us);
    (setup, plan.actions)
}

const fn range(min_us: u64, max_us: u64) -> TimerRange {
    TimerRange { min_us, max_us }
}

fn link(dice: &mut FaultRng) -> NetworkLinkOptions {
    let latency = dice.pick(&[
        range(0, 0),
        range(100, 2000),
        range(1000, 5000),
        range(10_000, 15_000),
        range(10_000, 15_000),
        range(1000, 60_000),
        range(5000, 250_000),
    ]);
    NetworkLinkOptions {
        latency,
        shape: dice.pick(&[DistributionShape::Uniform, DistributionShape::LongTail]),
        loss_ppm: dice.pick(&[0, 0, 1000, 20_000, 100_000, 300_000]),
        duplicate_ppm: dice.pick(&[0, 0, 10_000, 100_000, 300_000]),
    }
}

/// The order of the draws decides which options a seed gives, so it never changes.
fn options(dice: &mut FaultRng) -> SimOptions {
    let (election, heartbeat_us) = dice.pick(&[
        (range(150_000, 300_000), 50_000),
        (range(150_000, 300_000), 50_000),
        (range(100_000, 200_000), 50_000),
        (range(50_000, 400_000), 20_000),
        (range(300_000, 350_000), 100_000),
    ]);
    SimOptions {
        link: link(dice),
        fsync: dice.pick(&[
            range(0, 0),
            range(500, 1500),
            range(500, 1500),
            range(2000, 30_000),
            range(100, 400_000),
        ]),
        raft: Options {
            election,
            heartbeat_us,
            noop: dice.one_in(2),
            backtracking: dice.pick(&[Backtracking::StepByOne, Backtracking::ConflictHints]),
            max_entries: dice.pick(&[1, 2, 8, 64]),
            ..Options::default()
        },
        client_timeout_us: dice.pick(&[100_000, 600_000, 2_000_000]),
        client_attempts: dice.pick(&[1, 3, 10]),
        workload_every_us: dice.pick(&[0, 50_000, 100_000, 400_000]),
        ..SimOptions::default()
    }
}

/// A list of timed faults under construction.
struct FaultPlanBuilder {
    servers: u8,
    until_us: u64,
    /// The fault kinds that this run uses.
    kinds: Vec<u64>,
    /// For each server, the time of its planned restart.
    down: [u64; MAX_SERVERS as usize],
    /// For each server, the time at which it is planned to resume.
    paused: [u64; MAX_SERVERS as usize],
    actions: Vec<(u64, Action)>,
}

impl FaultPlanBuilder {
    fn at(&mut self, at_us: u64, action: Action) {
        self.actions.push((at_us, action));
    }

    /// Samples the end time of a fault that begins at `now_us`.
    fn sample_end_us(&self, now_us: u64, dice: &mut FaultRng) -> u64 {
        let lasts_ms = dice.pick(&[50, 500, 500, 3000, 10_000]);
        (now_us + dice.between(1000, lasts_ms * 1000)).min(self.until_us)
    }

    fn add_fault(&mut self, now_us: u64, setup: &Setup, dice: &mut FaultRng) {
        let servers = self.servers;
        match dice.pick(&self.kinds) {
            0..=2 => self.crash(now_us, dice.server(servers), dice),
            // Crash a random group of servers at once.
            3 if dice.one_in(4) => {
                let group = dice.server_subset(servers);
                group.iter().for_each(|id| self.crash(now_us, id, dice));
            }
            3 | 4 => self.pause(now_us, dice.server(servers), dice),
            5..=7 => self.plan_partition(now_us, dice),
            8 | 9 => {
                if let Some((from, to)) = dice.server_pair(servers) {
                    self.at(now_us, Action::Cut { from, to });
                    let end_us = self.sample_end_us(now_us, dice);
                    self.at(end_us, Action::Mend { from, to });
                }
            }
            10 => self.at(now_us, Action::Heal),
            11 => {
                if let Some((from, to)) = dice.server_pair(servers) {
                    let (from, to) = (Some(from), Some(to));
                    self.at(now_us, Action::SetLink { from, to, link: link(dice) });
                    let end_us = self.sample_end_us(now_us, dice);
                    self.at(end_us, Action::SetLink { from, to, link: setup.options.link });
                }
            }
            12 => {
                let options = options(dice);
                self.at(now_us, Action::SetOptions { options: options.into() });
                let end_us = self.sample_end_us(now_us, dice);
                self.at(end_us, Action::SetOptions { options: setup.options.clone().into() });
            }
            13 => {
                let server = dice.server(servers);
                self.at(now_us, Action::Fire { server, timer: Timer::Election });
            }
            14 => match dice.server_pair(servers) {
                Some((from, to)) if dice.one_in(2) => {
                    self.at(now_us, Action::Send { from, to, empty: false })
                }
                _ => self.at(now_us, Action::StepDown { server: dice.server(servers) }),
            },
            _ => self.add_commands(now_us, dice),
        }
    }

    fn crash(&mut self, now_us: u64, server: ServerId, dice: &mut FaultRng) {
        if self.down[server.slot()] > now_us {
            return;
        }
        let end_us = self.sample_end_us(now_us, dice);
        self.down[server.slot()] = end_us;
        self.at(now_us, Action::Crash { server });
        self.at(end_us, Action::Restart { server });
    }

    fn pause(&mut self, now_us: u64, server: ServerId, dice: &mut FaultRng) {
        if self.down[server.slot()].max(self.paused[server.slot()]) > now_us {
            return;
        }
        let end_us = self.sample_end_us(now_us, dice);
        self.paused[server.slot()] = end_us;
        self.at(now_us, Action::Pause { server });
        self.at(end_us, Action::Resume { server });
    }

    /// Plans a partition: two groups, two groups bridged by a shared server, or one isolated server.
    fn plan_partition(&mut self, now_us: u64, dice: &mut FaultRng) {
        let all = ServerSet::first(self.servers);
        let one = dice.server_subset(self.servers);
        let mut other = all.minus(one);
        match dice.between(0, 3) {
            0 => other.insert(dice.server(self.servers)),
            1 => {
                let alone = dice.server(self.servers);
                self.at(now_us, Action::Partition { groups: vec![all.minus([alone].into_iter().collect())] });
                let end_us = self.sample_end_us(now_us, dice);
                return self.at(end_us, Action::Heal);
            }
            _ => {}
        }

        self.at(now_us, Action::Partition { groups: vec![one, other] });
        let end_us = self.sample_end_us(now_us, dice);
        self.at(end_us, Action::Heal);
    }

    fn add_commands(&mut self, now_us: u64, dice: &mut FaultRng) {
        for n in 0..dice.pick(&[1, 1, 1, 5]) {
            let key = format!("k{}", dice.between(0, 4));
            let value = format!("{now_us}.{n}");
            let op = match dice.between(0, 7) {
                0 => Op::Get { key },
                1 => Op::Delete { key },
                2 => Op::Append { key, value },
                3 => Op::Cas { key, expect: dice.one_in(2).then(|| "1".into()), value },
                4 => Op::Set { value },
                5 => Op::Submit { text: value },
                _ => Op::Put { key, value },
            };

            let to = dice.one_in(4).then(|| dice.server(self.servers));
            if dice.one_in(4) {
                self.at(now_us, Action::Propose { server: dice.server(self.servers), op });
            } else {
                self.at(now_us, Action::Submit { op, to, mode: None, client: None });
            }
        }
    }
}

/// Returns an action that drops, holds, releases, duplicates or delivers a random message in flight. The
/// choice is determined by the run's seed and its number of events.
#[must_use]
pub fn perturb_message(world: &World) -> Option<Action> {
    let random = |k| sample(world.setup().seed, RandomSamplePurpose::MessageFault, 0, world.events(), k);
    let mut names: Vec<_> = world.network().packets().map(|packet| (packet.name, packet.held)).collect();
    wavetank_base::collections::sort(&mut names);
    let last = names.len().checked_sub(1)?;
    let (message, held) = names[within(random(0), 0, last as u64) as usize];

    Some(match within(random(1), 0, 5) {
        _ if held => Action::Release { message },
        0 => Action::Drop { message },
        1 => Action::Hold { message },
        2 | 3 => Action::Duplicate { message },
        _ => Action::Deliver { message },
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::Digest;

    /// A seed gives the same plan on 32-bit and 64-bit targets.
    #[test]
    fn golden_plan() {
        let (setup, actions) = plan(Seed(8), 0, 10_000_000);
        let mut digest = Digest::default();
        digest.bytes(serde_json::to_string(&(&setup, &actions)).unwrap().as_bytes());
        assert_eq!((setup.servers, actions.len(), digest.to_string().as_str()), (4, 33, "bf07679944419347"));
    }

    #[test]
    fn every_plan_makes_a_run_and_nobody_is_left_behind() {
        for seed in 0..300 {
            let until_us = 20_000_000;
            let (setup, actions) = plan(Seed(seed), 0, until_us);
            assert_eq!(setup.check(), Ok(()));
            assert!(actions.is_sorted_by_key(|&(at_us, _)| at_us));
            assert!(actions.iter().all(|&(at_us, _)| at_us <= until_us));
            for id in ServerId::first(setup.servers) {
                let count = |wanted: Action| actions.iter().filter(|(_, action)| *action == wanted).count();
                assert_eq!(count(Action::Crash { server: id }), count(Action::Restart { server: id }));
                assert_eq!(count(Action::Pause { server: id }), count(Action::Resume { server: id }));
            }
        }
    }

    #[test]
    fn plans_differ_in_everything_that_is_drawn() {
        let plans: Vec<_> = (0..300).map(|seed| plan(Seed(seed), 0, 20_000_000)).collect();
        for servers in 1..=MAX_SERVERS {
            assert!(plans.iter().any(|(setup, _)| setup.servers == servers), "{servers}");
        }
        assert!((1..=MAX_SERVERS).all(|n| plan(Seed(1), n, 1).0.servers == n));
        let kind = |action: &Action| match serde_json::to_value(action).unwrap() {
            serde_json::Value::Object(fields) => fields.keys().next().unwrap().clone(),
            name => name.as_str().unwrap().to_string(),
        };
        let kinds: std::collections::BTreeSet<String> =
            plans.iter().flat_map(|(_, actions)| actions).map(|(_, action)| kind(action)).collect();
        let expected = "crash cut fire heal mend partition pause propose restart resume send setLink \
                        setOptions stepDown submit";
        assert_eq!(kinds.into_iter().collect::<Vec<_>>().join(" "), expected);
    }
}

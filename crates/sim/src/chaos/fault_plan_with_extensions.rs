//! Random fault plans that also cover the dissertation's extensions, disk faults, fault schedules and link
//! presets.

use super::{FaultRng, plan, range};
use crate::action::Action;
use crate::kv::Op;
use crate::link_failure_presets::LinkPreset;
use crate::options::SimOptions;
use crate::rng::Seed;
use crate::scheduled_fault_kinds::ScheduledFaultKind;
use crate::setup::Setup;
use crate::workload::{BACKGROUND_MAX, Workload};
use rand::SeedableRng;
use rand::rngs::Xoshiro256PlusPlus;
use wavetank_raft::{ConfigChange, MAX_SERVERS, Options, ReadMode, ServerId};

/// Like [`plan`], but also samples the options of the dissertation's extensions, and adds membership changes,
/// transfers, snapshots, all read modes, disk faults, link presets, schedules, workloads and clock drift.
///
/// Drift stays within what leases tolerate, so every property must hold.
///
/// # Panics
/// When there are more than [`MAX_SERVERS`].
#[must_use]
pub fn plan_with_extensions(seed: Seed, servers: u8, until_us: u64) -> (Setup, Vec<(u64, Action)>) {
    let (mut setup, mut actions) = plan(seed, servers, until_us);
    let dice = &mut FaultRng(Xoshiro256PlusPlus::seed_from_u64(seed.0 ^ 0x5eed_0fa1));
    setup.options = sample_extension_options(&setup.options, dice);

    let mut more = Vec::new();
    for (at_us, action) in &mut actions {
        match action {
            Action::SetOptions { options } => {
                let SimOptions { sessions, session_life, .. } = setup.options;
                let drawn = SimOptions { sessions, session_life, ..sample_extension_options(options, dice) };
                **options = if dice.one_in(2) { drawn } else { setup.options.with_timings_of(options) };
            }
            // Tear the write in progress, if there is one. Otherwise the planned crash happens.
            Action::Crash { server } if dice.one_in(4) => {
                more.push((*at_us, Action::Tear { server: *server }))
            }
            Action::Submit { op, mode, .. } => *mode = read_mode(op, dice),
            Action::Propose { op, .. } => *op = with_c1_keys(op),
            _ => {}
        }
    }

    let hurry_ms = dice.pick(&[200, 1000, 4000]);
    let kinds = dice.fault_kind_subset(0..20);
    let mut booted = setup.servers;
    let mut now_us = 0;
    loop {
        now_us += dice.between(1000, hurry_ms * 2000);
        if now_us >= until_us {
            break;
        }
        more.push((now_us, sample_admin_action(&kinds, &mut booted, &setup, dice)));
    }

    // The sort is stable, so a torn write stays before the crash at the same time.
    more.extend(actions);
    let dice = &mut FaultRng(Xoshiro256PlusPlus::seed_from_u64(seed.0 ^ 0x0d15_c0fa));
    more.extend(sample_extra_faults(&setup, until_us, dice));
    wavetank_base::collections::sort_by_key(&mut more, |&(at_us, _)| at_us);
    (setup, more)
}

/// How far clocks drift in these plans, at most, in millionths.
const DRIFT_PPM: i32 = 100_000;

fn sample_extension_options(base: &SimOptions, dice: &mut FaultRng) -> SimOptions {
    // The options that suppress elections share one probability. If they were independent, nearly every run
    // would have one.
    let rare = dice.pick(&[1, 2, 4, 16]);
    let mut options = SimOptions {
        raft: Options {
            window: dice.pick(&[0, 1, 4, 64]),
            write_before_send: dice.one_in(4),
            pre_vote: dice.one_in(rare),
            check_quorum: dice.one_in(rare),
            stickiness: dice.one_in(rare),
            lease: dice.one_in(rare),
            drift_ppm: DRIFT_PPM as u32,
            catch_up_rounds: dice.pick(&[0, 0, 1, 10]),
            snapshot_every: dice.pick(&[0, 1, 5, 30, 200]),
            snapshot_chunk: dice.pick(&[0, 7, 100]),
            ..base.raft
        },
        sessions: dice.one_in(2),
        session_life: dice.pick(&[0, 0, 10, 100]),
        reads: dice.pick(&[ReadMode::Log, ReadMode::ReadIndex, ReadMode::Lease, ReadMode::Follower]),
        ..base.clone()
    };
    // This is drawn last, so that each seed keeps its options.
    options.raft.hand_over_on_removal = dice.one_in(2);
    options
}

fn read_mode(op: &mut Op, dice: &mut FaultRng) -> Option<ReadMode> {
    match op {
        // Reads use keys that only the background client writes, so that stale reads can be detected.
        Op::Get { .. } => Some(dice.pick(&[
            ReadMode::Log,
            ReadMode::ReadIndex,
            ReadMode::Lease,
            ReadMode::Lease,
            ReadMode::Follower,
        ])),
        _ => {
            *op = if dice.one_in(2) { Op::Increment { key: "counter".into() } } else { with_c1_keys(op) };
            None
        }
    }
}

/// Prefixes the key of a write with `c1.`, to keep it apart from the background client's keys.
fn with_c1_keys(op: &Op) -> Op {
    let own = |key: String| format!("c1.{key}");
    match op.clone() {
        Op::Put { key, value } => Op::Put { key: own(key), value },
        Op::Append { key, value } => Op::Append { key: own(key), value },
        Op::Cas { key, expect, value } => Op::Cas { key: own(key), expect, value },
        Op::Delete { key } => Op::Delete { key: own(key) },
        other => other,
    }
}

/// Samples an administrator's request, or a fault of a single server.
fn sample_admin_action(kinds: &[u64], booted: &mut u8, setup: &Setup, dice: &mut FaultRng) -> Action {
    let any = |dice: &mut FaultRng| dice.server(*booted);
    let change = |change| Action::Change { change, at: None };
    match dice.pick(kinds) {
        0..=2 if *booted < MAX_SERVERS => {
            *booted += 1;
            Action::Boot { server: ServerId::new(*booted).expect("there are not too many") }
        }
        0..=4 => change(ConfigChange::Add(any(dice))),
        5 => change(ConfigChange::Learner(any(dice))),
        6 | 7 => change(ConfigChange::Remove(any(dice))),
        8 | 9 => {
            let voters = dice.server_subset(*booted);
            let learners = dice.server_subset(*booted).minus(voters);
            change(ConfigChange::Joint { voters, learners, manual: dice.one_in(3) })
        }
        10..=12 => change(ConfigChange::Leave),
        13 => Action::Transfer { to: any(dice), at: None },
        14 | 15 => Action::Snapshot { server: any(dice) },
        16 | 17 => {
            let ppm = dice.pick(&[0, DRIFT_PPM, -DRIFT_PPM]);
            Action::SetClock { server: any(dice), ppm }
        }
        // Losing more than one disk can lose what is committed, and no protocol helps.
        18 if dice.one_in(3) && *booted < MAX_SERVERS && *booted == setup.servers && *booted > 2 => {
            let server = any(dice);
            *booted += 1;
            Action::Wipe { server }
        }
        _ if dice.one_in(2) => Action::Crash { server: any(dice) },
        _ => Action::Restart { server: any(dice) },
    }
}

/// Samples slow or stalled disks, link presets, fault schedules, workloads and extra heartbeats.
fn sample_extra_faults(setup: &Setup, until_us: u64, dice: &mut FaultRng) -> Vec<(u64, Action)> {
    let pause_ms = dice.pick(&[1000, 4000, 15_000]);
    let kinds = dice.fault_kind_subset(0..10);
    let mut actions = Vec::new();
    let mut now_us = 0;
    loop {
        now_us += dice.between(1000, pause_ms * 2000);
        if now_us >= until_us {
            return actions;
        }

        let lasts_ms = dice.pick(&[500, 3000, 10_000]);
        let end_us = (now_us + dice.between(1000, lasts_ms * 1000)).min(until_us);
        let server = dice.server(setup.servers);
        let (begin, end) = match dice.pick(&kinds) {
            0 | 1 => {
                let slow = dice.pick(&[range(0, 200), range(2000, 30_000), range(100, 400_000)]);
                let disk = |fsync| Action::SetDisk { server, lies: false, fsync };
                (disk(Some(slow)), Some(disk(None)))
            }
            2 | 3 => (Action::StallDisk { server, for_us: end_us - now_us }, None),
            4 | 5 => (Action::LinkPreset { preset: dice.pick(&LinkPreset::ALL) }, Some(Action::Heal)),
            6 => {
                let schedule = schedule(dice);
                let Action::Schedule { fault, .. } = schedule else { continue };
                (schedule, Some(Action::Schedule { fault, every_us: 0, for_us: None }))
            }
            7 => (Action::Workload(workload(dice)), Some(Action::Workload(Workload::none()))),
            _ => match dice.server_pair(setup.servers) {
                Some((from, to)) => (Action::Send { from, to, empty: true }, None),
                None => continue,
            },
        };

        actions.push((now_us, begin));
        actions.extend(end.map(|end| (end_us, end)));
    }
}

fn schedule(dice: &mut FaultRng) -> Action {
    let fault = match dice.between(0, ScheduledFaultKind::PLAIN.len() as u64) {
        0 => ScheduledFaultKind::Links(dice.pick(&LinkPreset::ALL)),
        _ => dice.pick(&ScheduledFaultKind::PLAIN),
    };
    let every_us = dice.pick(&[200_000, 1_000_000, 5_000_000]);
    let for_us = dice.pick(&[50_000, 500_000, 3_000_000]);
    Action::Schedule { fault, every_us, for_us: fault.ends().then_some(for_us) }
}

fn workload(dice: &mut FaultRng) -> Workload {
    Workload {
        clients: dice.between(1, u64::from(BACKGROUND_MAX)) as u8,
        every_us: dice.pick(&[5000, 50_000, 400_000]),
        reads_ppm: dice.pick(&[0, 300_000, 900_000]),
        increments_ppm: dice.pick(&[0, 100_000]),
        keys: dice.pick(&[1, 5]),
        hot_ppm: dice.pick(&[None, Some(500_000)]),
        mode: dice.pick(&[None, Some(ReadMode::ReadIndex), Some(ReadMode::Lease), Some(ReadMode::Follower)]),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    #[test]
    fn plans_over_all_of_raft_have_everything_that_can_be_done_but_by_hand() {
        let mut kinds = BTreeSet::new();
        for seed in 0..400 {
            let (setup, actions) = plan_with_extensions(Seed(seed), 0, 20_000_000);
            assert_eq!(setup.check(), Ok(()));
            assert!(actions.is_sorted_by_key(|&(at_us, _)| at_us));
            for (at_us, action) in actions {
                assert!(at_us <= 20_000_000);
                if let Action::Workload(workload) = &action {
                    assert_eq!(workload.check(), Ok(()));
                }
                kinds.insert(match serde_json::to_value(&action).expect("an action is JSON") {
                    serde_json::Value::Object(fields) => fields.keys().next().expect("it has a name").clone(),
                    name => name.as_str().expect("it is a name").to_string(),
                });
            }
        }
        let expected = "boot change crash cut fire heal linkPreset mend partition pause propose restart resume \
                        schedule send setClock setDisk setLink setOptions snapshot stallDisk stepDown submit tear \
                        transfer wipe workload";
        assert_eq!(kinds.into_iter().collect::<Vec<_>>().join(" "), expected);
    }
}

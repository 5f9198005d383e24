//! The small scene with which each stage ends in the page. It is there to be watched, and judges nothing.

use super::initial_clusters::{guest_cluster, mixed_cluster, parse_state};
use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::stage_tests::fault_runs::sample_fault_run;
use crate::stage_tests::liveness::{SECOND_US, elect};
use crate::stages_and_checks::CourseStage;
use wavetank_raft::{Index, ServerSet, Term, Timer};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, NetworkLinkOptions};

/// S3 is down, so our S2 needs the vote of S1.
const NEEDED_VOTE: &str = "S1:F0 - / S2:F0 - / S3:x0 -";
/// Our S1 leads. S2 lacks entries, and S3 has one that conflicts.
const LOGS_TO_REPAIR: &str = "S1:L3 113 / S2:F3 1 / S3:F3 112";
const SEEDS_TRIED: u64 = 10;
/// The time between two parts of a scene.
const PAUSE_US: u64 = SECOND_US / 10;

/// Plays a stage's scene up to its last action. Only the storm of the last stage depends on `seed`.
pub fn play_stage_scene(examinee: GuestUnderTest, seed: u64) -> GuestTestRun {
    let first = ServerSet::first(1);
    let mixed = |state, guests| mixed_cluster(examinee, 1, &parse_state(state), guests);
    let alone = |script: fn(&mut GuestTestRun)| {
        let mut trial = start_with_one_candidate(examinee);
        script(&mut trial);
        trial
    };
    match examinee.stage {
        CourseStage::Vote => mixed(NEEDED_VOTE, first),
        CourseStage::Win => alone(|_| {}),
        CourseStage::Lead => alone(crash_leader),
        CourseStage::Follow => mixed(LOGS_TO_REPAIR, ServerSet::first(3).minus(first)),
        CourseStage::Commit => alone(|trial| write(trial, "x")),
        CourseStage::Survive => alone(crash_all_between_writes),
        CourseStage::Storm => sample_fault_run(examinee, seed).1,
    }
}

/// Starts three servers, if possible with a seed whose first election has no rival.
fn start_with_one_candidate(examinee: GuestUnderTest) -> GuestTestRun {
    let start = |seed| guest_cluster(examinee, 3, seed, NetworkLinkOptions::default());
    let has_head_start = |trial: &GuestTestRun| {
        let timers = trial.world.servers().iter().filter_map(|server| server.timer(Timer::Election));
        let mut due_us: Vec<u64> = timers.map(|timer| timer.fires_us).collect();
        due_us.sort_unstable();
        matches!(due_us[..], [first, second, ..] if second - first > trial.world.options().link.latency.max_us)
    };
    (1..=SEEDS_TRIED).map(start).find(has_head_start).unwrap_or_else(|| start(1))
}

fn pause(trial: &mut GuestTestRun) {
    trial.advance_by(trial.timing().scale_long(PAUSE_US));
}

fn crash_leader(trial: &mut GuestTestRun) {
    let Some(server) = elect(trial, Term(0)) else { return };
    pause(trial);
    trial.act(Action::Crash { server });
}

fn write(trial: &mut GuestTestRun, key: &str) {
    elect(trial, Term(0));
    pause(trial);
    trial.act(Action::submit(Op::put(key, "1")));
}

fn crash_all_between_writes(trial: &mut GuestTestRun) {
    write(trial, "x");
    let is_applied = |trial: &GuestTestRun| trial.world.servers().iter().all(|it| it.applied > Index(0));
    trial.wait(trial.timing().scale_long(SECOND_US), is_applied);
    for fault in [Action::crash, Action::restart] {
        pause(trial);
        for server in trial.world.ids() {
            trial.act(fault(server));
        }
    }
    write(trial, "y");
}

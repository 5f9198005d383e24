//! Starts and steers a simulated cluster in which all servers run a Go solution.

use super::host::{GoLabHost, GoSolutionUnderTest};
use crate::cluster::test_cluster_run::{GuestTestRun, empty_followers};
use crate::go_lab::protocol::command_conversion::command_op;
use crate::stage_tests::liveness::SECOND_US;
use wavetank_raft::{ServerId, ServerSet};
use wavetank_sim::notation::ServerShorthand;
use wavetank_sim::{Action, Setup, SimOptions, World};

pub type GoLabTestRun = GuestTestRun<GoLabHost>;

/// The number of the first command, as in MIT's tests.
const FIRST_COMMAND: u64 = 101;
/// With this seed, the service reads promptly, and takes a snapshot at every fourth index.
const CALM_SEED: u64 = 2;

pub fn begin(examinee: GoSolutionUnderTest, setup: &Setup) -> GoLabTestRun {
    let start: Vec<ServerShorthand> =
        empty_followers(setup.servers).into_iter().map(|it| ServerShorthand { role: None, ..it }).collect();
    let mut world = World::in_state(setup, &start).expect("storms have 3 to 5 servers");
    if examinee.is_black_box {
        world.mark_black_box();
    }
    GuestTestRun::begin(GoLabHost::new(examinee, setup), world, start, ServerSet::first(setup.servers), false)
}

/// Calls `Start` with a command that the run has not had yet, and returns its number.
pub fn propose(trial: &mut GoLabTestRun, server: ServerId) -> u64 {
    let last = trial.actions.iter().rev().find_map(|it| match &it.action {
        Action::Propose { op, .. } => op.to_string().parse::<u64>().ok(),
        _ => None,
    });
    let number = last.map_or(FIRST_COMMAND, |last| last + 1);
    trial.act(Action::Propose { server, op: command_op(number) });
    number
}

pub fn isolate(world: &World, server: ServerId) -> Action {
    Action::Partition { groups: vec![world.ids().filter(|other| *other != server).collect()] }
}

/// Starts three servers on a healthy network, and records their steps.
pub fn begin_calm(examinee: GoSolutionUnderTest) -> GoLabTestRun {
    let options = examinee.timing.scale_options(SimOptions::default());
    begin(GoSolutionUnderTest { records: true, ..examinee }, &Setup { options, ..Setup::new(3, CALM_SEED) })
}

/// Heals all cuts, and isolates this server.
pub fn isolate_only(trial: &mut GoLabTestRun, server: ServerId) {
    trial.act(Action::Heal);
    trial.act(isolate(&trial.world, server));
}

/// Gives the leader some commands at once, and returns whether it applies them soon.
pub fn commit_commands(trial: &mut GoLabTestRun, leader: ServerId, count: u64) -> bool {
    let Some(last) = (0..count).map(|_| propose(trial, leader)).last() else { return true };
    trial.wait(trial.timing().scale_long(2 * SECOND_US), |trial| {
        trial.host().applied.has_reached(leader, last)
    })
}

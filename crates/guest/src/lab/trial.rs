//! Starts and steers a simulated cluster in which all servers run a Go solution.

use super::host::{LabExaminee, LabHost};
use super::messages::command_op;
use crate::raft::{ServerId, ServerSet};
use crate::sim::notation::Shorthand;
use crate::sim::{Action, Setup, World};
use crate::trial::{Trial, empty};

pub type LabTrial = Trial<LabHost>;

/// The number of the first command, as in MIT's tests.
const FIRST_COMMAND: u64 = 101;

pub fn begin(examinee: LabExaminee, setup: &Setup) -> LabTrial {
    let start: Vec<Shorthand> =
        empty(setup.servers).into_iter().map(|it| Shorthand { role: None, ..it }).collect();
    let mut world = World::in_state(setup, &start).expect("storms have 3 to 5 servers");
    if examinee.fields.is_none() {
        world.hide_state();
    }
    Trial::begin(LabHost::new(examinee, setup), world, start, ServerSet::first(setup.servers), false)
}

/// Calls `Start` with a command that the run has not had yet, and returns its number.
pub fn propose(trial: &mut LabTrial, server: ServerId) -> u64 {
    let earlier = trial.actions.iter().filter(|it| matches!(it.action, Action::Propose { .. })).count();
    let number = FIRST_COMMAND + earlier as u64;
    trial.act(Action::Propose { server, op: command_op(number) });
    number
}

pub fn isolate(world: &World, server: ServerId) -> Action {
    Action::Partition { groups: vec![world.ids().filter(|other| *other != server).collect()] }
}

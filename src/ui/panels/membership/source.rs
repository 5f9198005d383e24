//! Reads the members of the cluster from the run.

use crate::raft::{Configuration, ServerId, ServerSet};
use crate::ui::state::run_store::RunStore;
use crate::ui::state::run_store::membership::displayed_configuration;

/// The servers, and the configuration that gives each its role.
#[derive(PartialEq)]
pub struct MembersView {
    /// The configuration that the page shows.
    pub configuration: Configuration,
    /// All servers, members or not.
    pub ids: Vec<ServerId>,
    /// The servers that have lost their disks and never return.
    pub retired: ServerSet,
}

/// Returns the cluster's current servers and configuration.
pub fn members(run_store: &RunStore) -> MembersView {
    run_store.with_run(|run| {
        let world = run.world();
        let retired = world.servers().iter().filter(|server| server.retired).map(|server| server.node.id());
        MembersView {
            configuration: displayed_configuration(world),
            ids: world.ids().collect(),
            retired: retired.collect(),
        }
    })
}

//! Reads from the run which keys are worth showing.

use super::rank_keys;
use wavetank_sim::World;
use wavetank_sim::kv::KvStore;

/// Returns the keys whose values tell the running servers apart, and then those written last.
pub fn rank_shown_keys(world: &World) -> Vec<String> {
    let running = world.servers().iter().filter(|server| server.up);
    let Some(ahead) = running.clone().max_by_key(|server| server.applied) else { return Vec::new() };
    let mut stores: Vec<&KvStore> = running.map(|server| &server.store).collect();
    stores.dedup();
    rank_keys(ahead.node.log(), ahead.applied, &stores)
}

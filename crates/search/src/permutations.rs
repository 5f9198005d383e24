//! Helpers for symmetry reduction: the permutations of server ids, and a hash that they leave unchanged.

use super::intern_pool::portable_hash;
use super::model_server::ModelServer;
use wavetank_raft::Role;

/// The largest cluster for which symmetry reduction is used. Six servers already have 720 permutations.
pub(super) const SYMMETRY_SERVERS_MAX: usize = 5;

/// Hashes the parts of a server's state that do not change when server ids are permuted.
pub(super) fn hash_without_ids(local: &ModelServer) -> u64 {
    let node = &local.node;
    let voted = node.voted_for().map(|id| id == node.id());
    let role = match node.role() {
        Role::Follower { .. } => (0, 0, 0),
        Role::PreCandidate { granted, refused } => (1, granted.len(), refused.len()),
        Role::Candidate { granted, refused, .. } => (2, granted.len(), refused.len()),
        Role::Leader(_) => (3, 0, 0),
    };

    let peers = node.leadership().into_iter().flat_map(|leading| &leading.progress);
    let progress =
        wavetank_base::collections::by_key(peers.map(|peer| (peer.next, peer.matched)), |far| *far);
    let whole = (local.up, node.term(), node.commit(), node.log(), voted, role, progress);
    portable_hash(&whole)
}

/// Returns all permutations of `0..servers`.
pub(super) fn permutations(servers: usize) -> Vec<Vec<u8>> {
    let mut all = vec![Vec::new()];
    for _ in 0..servers {
        let longer = |names: &Vec<u8>| {
            let free = (0..servers as u8).filter(|name| !names.contains(name)).collect::<Vec<u8>>();
            let names = names.clone();
            free.into_iter().map(move |name| [names.as_slice(), &[name]].concat())
        };
        all = all.iter().flat_map(longer).collect();
    }
    all
}

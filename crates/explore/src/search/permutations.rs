//! What stays the same when servers exchange their names, and all the ways to exchange them.

use super::intern_pool::print_of;
use super::model_server::Local;
use crate::raft::Role;

/// More servers have too many names: 720 ways to exchange those of six.
pub(super) const RENAMED_MAX: usize = 5;

/// A fingerprint of what stays the same when servers exchange their names.
pub(super) fn nameless(local: &Local) -> u64 {
    let node = &local.node;
    let voted = node.voted_for().map(|id| id == node.id());
    let role = match node.role() {
        Role::Follower { .. } => (0, 0, 0),
        Role::PreCandidate { granted, refused } => (1, granted.len(), refused.len()),
        Role::Candidate { granted, refused, .. } => (2, granted.len(), refused.len()),
        Role::Leader(_) => (3, 0, 0),
    };
    let peers = node.leadership().into_iter().flat_map(|leading| &leading.progress);
    let progress = crate::collections::by_key(peers.map(|peer| (peer.next, peer.matched)), |far| *far);
    let whole = (local.up, node.term(), node.commit(), node.log(), voted, role, progress);
    print_of(&whole)
}

/// All the ways to exchange the names of `servers` servers: what each becomes.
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

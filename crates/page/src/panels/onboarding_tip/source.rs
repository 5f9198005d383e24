//! Reads from the run what the visitor has tried, and what can be tried now.

use crate::state::run_store::RunStore;
use wavetank_explain::sentences::reached;
use wavetank_explain::story::{Advice, advise};
use wavetank_raft::quorum::is_quorum;
use wavetank_sim::{Action, Server, World};

/// Returns the action that follows from what the story has left open.
pub fn advice(run_store: &RunStore) -> Option<Advice> {
    run_store.with_run(advise)
}

/// Whether a request of the visitor has not ended yet.
pub fn awaits_reply(run_store: &RunStore) -> bool {
    run_store
        .with_run(|run| run.world().clients().iter().any(|it| !it.id.is_background() && it.call.is_some()))
}

/// Whether any entry is committed.
pub fn has_committed(run_store: &RunStore) -> bool {
    run_store.with_run(|run| run.checker().committed().0 > 0)
}

/// Whether the current branch has an action that satisfies `kind`.
pub fn has_action(run_store: &RunStore, kind: fn(&Action) -> bool) -> bool {
    run_store
        .with_timeline(|timeline| timeline.recording().actions.iter().any(|stamped| kind(&stamped.action)))
}

/// Whether more than one server acts as leader.
pub fn has_several_leaders(run_store: &RunStore) -> bool {
    run_store.with_run(|run| run.world().leaders().len() > 1)
}

/// Whether the user has rewound the run, or created a second branch.
pub fn went_back(run_store: &RunStore) -> bool {
    run_store.with_timeline(|timeline| !timeline.is_at_end() || timeline.branches().count() > 1)
}

/// Whether no link is cut, and a majority runs.
pub fn is_healthy(run_store: &RunStore) -> bool {
    run_store.with_run(|run| !run.world().network().any_cut() && can_elect(run.world(), None))
}

/// Whether a healthy cluster has yet to agree on one leader, to answer the visitor, or to tell the followers what is
/// committed. A crash before that would leave no server that knows.
pub fn is_settling(run_store: &RunStore) -> bool {
    let is_agreed = run_store.with_run(|run| {
        let [leader] = run.world().leaders()[..] else { return false };
        let members = leader.node.configuration().all_voters();
        let mut followers =
            run.world().servers().iter().filter(|it| it.is_active() && members.contains(it.node.id()));
        followers.all(|it| it.node.commit() >= leader.node.commit())
    });
    is_healthy(run_store) && (!is_agreed || awaits_reply(run_store))
}

/// Whether no link is cut, and the others could do without the leader.
pub fn can_replace_leader(run_store: &RunStore) -> bool {
    run_store.with_run(|run| {
        let world = run.world();
        !world.network().any_cut() && world.leader().is_some() && can_elect(world, world.leader())
    })
}

/// Whether the leader reaches no majority, while others do.
pub fn is_leader_cut_off(run_store: &RunStore) -> bool {
    run_store.with_run(|run| {
        let world = run.world();
        let is_cut_off =
            |leader: &Server| !is_quorum(leader.node.configuration(), reached(world, leader.node.id()));
        world.leader().is_some_and(is_cut_off) && can_elect(world, world.leader())
    })
}

/// Whether some running server reaches a majority, not counting `without`.
fn can_elect(world: &World, without: Option<&Server>) -> bool {
    let absent = without.map(|server| server.node.id()).into_iter().collect();
    let mut running = world.servers().iter().filter(|server| server.is_active());
    running
        .any(|server| is_quorum(server.node.configuration(), reached(world, server.node.id()).minus(absent)))
}

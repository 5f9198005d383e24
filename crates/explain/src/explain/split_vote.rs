//! Split votes (§5.2), recognised from the servers' states: now, or as the trace shows them before an election.

use super::trace_context::{EventDescriptionContext, change_of};
use crate::raft::{ServerId, ServerSet, Term, quorum};
use crate::sim::{DropReason, Event, EventKind, ServerSummary};
use std::cmp::Ordering;

/// The most events that are searched for the servers' states.
const LOOK_BACK: usize = 2000;

/// Returns the newest term if its vote is split: no candidate has a majority, or can get one from the running
/// servers. `servers` may omit a crashed server that has not voted in that term.
#[must_use]
pub fn split_term(servers: &[(ServerId, ServerSummary)]) -> Option<Term> {
    let states = || servers.iter().map(|(_, state)| state);
    let term = states().filter(|state| state.up).map(|state| state.term).max()?;
    let in_term = || states().filter(|state| state.term == term);
    if in_term().any(|state| state.leader.is_some()) {
        return None;
    }

    let those = |counts: &dyn Fn(&ServerSummary) -> bool| -> ServerSet {
        servers.iter().filter(|(_, state)| counts(state)).map(|(id, _)| *id).collect()
    };
    let may_vote = |voter: &ServerSummary, id: ServerId| match voter.term.cmp(&term) {
        Ordering::Less => voter.up,
        Ordering::Equal => voter.voted_for.map_or(voter.up, |choice| choice == id),
        // A crashed server in a later term no longer shows how it voted in this one.
        Ordering::Greater => true,
    };

    // Every server that has a vote counts as a candidate, since a winner may have crashed.
    let mut votes = in_term().filter_map(|state| Some((state.voted_for?, &state.configuration))).peekable();
    // Without a running majority, the election fails for another reason.
    let is_blocked = |(candidate, configuration)| {
        quorum::is_quorum(configuration, those(&|voter| voter.up))
            && !quorum::is_quorum(configuration, those(&|voter| may_vote(voter, candidate)))
    };
    (votes.peek().is_some() && votes.all(is_blocked)).then_some(term)
}

/// Whether the votes were split in the term that a server leaves in this event. The answer is no unless recent events show every voter.
pub(super) fn follows_split_vote(event: &Event, scene: EventDescriptionContext) -> bool {
    let (before, _) = change_of(event);
    // Most elections are the first, or follow a leader.
    let Some(server) = event.server.filter(|_| before.term > Term(0) && before.leader.is_none()) else {
        return false;
    };

    let mut states = vec![(server, before)];
    let mut unseen = before.configuration.all_voters();
    unseen.remove(server);
    // A server that crashed long ago shows only in the messages that do not reach it.
    let mut down = ServerSet::EMPTY;
    for other in scene.before(event.id).take(LOOK_BACK) {
        if let EventKind::Dropped { message, reason: DropReason::Down, .. } = other.what {
            down = down.or(message.to.server().into_iter().collect());
        } else if let (Some(id), Some(change)) =
            (other.server.filter(|id| unseen.contains(*id)), &other.change)
        {
            states.push((id, *change.after));
            unseen.remove(id);
        }
        if unseen.is_empty() {
            break;
        }
    }

    unseen.minus(down).is_empty() && split_term(&states) == Some(before.term)
}

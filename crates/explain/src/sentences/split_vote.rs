//! Split votes (§5.2), recognised from the servers' states: now, or as the trace shows them before an election.

use super::trace_context::{EventDescriptionContext, change_of};
use crate::account::is_split;
use wavetank_raft::{ServerId, ServerSet, Term};
use wavetank_sim::{DropReason, Event, EventKind, ServerSummary};
use wavetank_timeline::term_history::RecordedCutLinks;

/// The most events that are searched for the servers' states.
const LOOK_BACK: usize = 2000;

/// Returns the newest term if its vote is split: no candidate has a majority, or can get one from the running
/// servers. `servers` may omit a crashed server that has not voted in that term.
#[must_use]
pub fn split_term(servers: &[(ServerId, ServerSummary)]) -> Option<Term> {
    let term = servers.iter().filter(|(_, state)| state.up).map(|(_, state)| state.term).max()?;
    is_split(servers, term, &|_, _| true).then_some(term)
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

    unseen.minus(down).is_empty() && split_term(&states) == Some(before.term) && {
        // Candidates whose messages are all lost fail for that reason, however they have voted.
        let lossy = list_lossy_links(event, scene);
        let is_lossy = |from: ServerId, to| lossy[from.slot()].contains(to);
        is_split(&states, before.term, &|one, other| !is_lossy(one, other) && !is_lossy(other, one))
    }
}

/// Returns the links on which the network has lost the latest message before an event.
fn list_lossy_links(event: &Event, scene: EventDescriptionContext) -> RecordedCutLinks {
    let mut seen = RecordedCutLinks::default();
    let mut lossy = RecordedCutLinks::default();
    for other in scene.before(event.id).take(LOOK_BACK) {
        let (message, is_lost) = match other.what {
            EventKind::Delivered { message, .. } => (message, false),
            EventKind::Dropped { message, reason: DropReason::Lost, .. } => (message, true),
            _ => continue,
        };
        let Some((from, to)) = message.from.server().zip(message.to.server()) else { continue };
        if is_lost && !seen[from.slot()].contains(to) {
            lossy[from.slot()].insert(to);
        }
        seen[from.slot()].insert(to);
    }
    lossy
}

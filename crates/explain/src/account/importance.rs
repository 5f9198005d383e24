//! How much each deed matters.

use super::deed::{Ballot, Deed, Replication};
use super::reasons::Denial;
use wavetank_raft::{MessageBody, RoleName};
use wavetank_sim::{Event, EventKind, PacketContent};
use wavetank_timeline::Run;

/// The most events of a move that are ranked.
const RANKED_MAX: usize = 200;
/// A refusal is the point of a move only among this many last decisions: its own, and that on its reply.
const REFUSAL_AGE_MAX: usize = 2;

/// How much of a reader's attention something deserves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Importance {
    /// It only repeats something, or is the work of background clients.
    Routine,
    /// It decides nothing.
    Minor,
    /// It is a step towards a decision.
    Normal,
    /// It decides something, or says what has come of it.
    Major,
}

impl Deed {
    /// How much the deed matters the first time.
    pub fn importance(self) -> Importance {
        match self {
            Deed::Wins
            | Deed::Commits(_)
            | Deed::Installs(_)
            | Deed::Replicates(Replication { deleted: Some(_), .. })
            | Deed::Finishes => Importance::Major,
            Deed::Votes(Ballot { denial: Some(Denial::HasVoted), .. })
            | Deed::Replicates(Replication {
                stored: None,
                lost_role: None | Some(RoleName::Candidate | RoleName::PreCandidate),
                ..
            })
            | Deed::Yields(RoleName::Candidate | RoleName::PreCandidate) => Importance::Minor,
            Deed::Crashes
            | Deed::Starts
            | Deed::Pauses
            | Deed::Resumes
            | Deed::Campaigns(_)
            | Deed::Votes(_)
            | Deed::Yields(_)
            | Deed::Appends(_)
            | Deed::Replicates(_)
            | Deed::RejectsTerm { .. }
            | Deed::RejectsLog { .. }
            | Deed::Compacts(_)
            | Deed::Changes
            | Deed::Applies(_) => Importance::Normal,
            Deed::Follows(_) | Deed::AdoptsTerm(_) => Importance::Routine,
        }
    }

    /// Whether the deed gets the cluster further. The others can repeat for ever, as when elections fail.
    pub(crate) fn is_progress(self) -> bool {
        match self {
            Deed::Votes(ballot) => ballot.steps_down,
            Deed::Yields(role) => role == RoleName::Leader,
            Deed::Campaigns(_) | Deed::RejectsTerm { .. } | Deed::RejectsLog { .. } | Deed::AdoptsTerm(_) => {
                false
            }
            Deed::Crashes
            | Deed::Starts
            | Deed::Pauses
            | Deed::Resumes
            | Deed::Wins
            | Deed::Appends(_)
            | Deed::Replicates(_)
            | Deed::Commits(_)
            | Deed::Installs(_)
            | Deed::Compacts(_)
            | Deed::Changes
            | Deed::Applies(_)
            | Deed::Follows(_)
            | Deed::Finishes => true,
        }
    }

    fn overwrites(self) -> bool {
        matches!(self, Deed::Replicates(Replication { deleted: Some(_), .. }))
    }

    fn refuses(self) -> bool {
        matches!(
            self,
            Deed::Votes(Ballot { denial: Some(_), .. }) | Deed::RejectsTerm { .. } | Deed::RejectsLog { .. }
        )
    }
}

/// Whether an event is at least a step towards a decision.
#[must_use]
pub(super) fn has_notable_deed(event: &Event) -> bool {
    Deed::of(event).is_some_and(|deed| deed.importance() > Importance::Minor)
}

fn is_about_vote(event: &Event) -> bool {
    let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else {
        return false;
    };
    matches!(message.body, MessageBody::RequestVote { .. } | MessageBody::RequestVoteReply { .. })
}

/// Finds the point of a move that began with event number `from`: its latest overwrite, or else its latest major deed
/// that still stands, or else the refusal on which it ends.
#[must_use]
pub fn find_turning_point(run: &Run, from: u64) -> Option<&Event> {
    let is_deposed = |event: &Event| {
        event.server.and_then(|id| run.world().server(id)).is_some_and(|it| it.up && !it.node.is_leader())
    };
    let events = run.events().iter().rev().take_while(|event| event.id.0 >= from).take(RANKED_MAX);
    let decisions = events.filter(|event| !event.guards.is_empty()).map(|event| (&**event, Deed::of(event)));

    let mut major = decisions.clone().filter(|(event, deed)| {
        deed.is_some_and(|deed| {
            deed.importance() == Importance::Major && !(deed == Deed::Wins && is_deposed(event))
        })
    });
    let overwrite = major.clone().find(|(_, deed)| deed.is_some_and(Deed::overwrites));
    // The votes that a candidate does get don't hide the denial that keeps it from winning.
    let votes = decisions.clone().take_while(|(event, _)| is_about_vote(event)).count();
    let refusal =
        decisions.take(votes.max(REFUSAL_AGE_MAX)).find(|(_, deed)| deed.is_some_and(Deed::refuses));
    overwrite.or(major.next()).or(refusal).map(|(event, _)| event)
}

//! Why a vote is denied, and why a timer runs out. The story and *Why?* both word these.

use wavetank_raft::{RoleName, Rule, ServerId, Term};
use wavetank_sim::{DropReason, Event, EventKind, ServerSummary, vote_refused};

/// Why a server denies a vote or a PreVote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Denial {
    /// It has voted for another server (§5.2).
    HasVoted,
    /// The candidate's log is less up to date than its own (§5.4.1).
    OldLog,
    /// It has left the term behind, or has reached the one that a PreVote asks about (§5.1).
    OldTerm,
    /// It leads, or has lately heard from the leader of its term (D4.2.3, D9.6).
    HasLeader,
    /// It knows no leader, but has to allow for one, as after a restart (D6.4.1).
    MayHaveLeader,
    /// The event shows no reason. That is so for all guests.
    Unknown,
}

impl Denial {
    /// Returns the reason of a built-in server, or `None` if it denies nothing in this event.
    pub fn of(event: &Event) -> Option<Denial> {
        let has_leader = event.change.as_ref().is_some_and(|it| it.before.leader.is_some());
        Some(match vote_refused(&event.guards)?.rule {
            Rule::OneVotePerTerm => Denial::HasVoted,
            Rule::LogUpToDate | Rule::PreVoteLogUpToDate => Denial::OldLog,
            Rule::RefuseStaleVoteRequest => Denial::OldTerm,
            Rule::Stickiness | Rule::PreVote if has_leader => Denial::HasLeader,
            Rule::Stickiness | Rule::PreVote => Denial::MayHaveLeader,
            _ => Denial::Unknown,
        })
    }
}

/// Why an election timer runs out (§5.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimeoutCause {
    /// An action fires it.
    ByHand,
    /// No heartbeat has come from this leader.
    Silent(ServerId, Silence),
    /// The most up-to-date log has a configuration without the server (D4.2.3).
    Removed,
    /// The server knows no leader of its term.
    NoLeader,
    /// Nobody could win this term.
    SplitVote(Term),
    /// The server's own request for votes or PreVotes has found no majority.
    NoMajority,
    /// Only a guest's code knows when it restarts its timer.
    Unknown,
}

/// Why a follower gets no heartbeats.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Silence {
    Down,
    Paused,
    SteppedDown,
    /// The follower is not in the leader's configuration.
    Removed,
    Cut,
    DroppedByHand,
    Lost,
    Late,
}

impl Silence {
    /// The selector for the message catalogue.
    pub fn name(self) -> &'static str {
        match self {
            Silence::Down => "down",
            Silence::Paused => "paused",
            Silence::SteppedDown => "stepped-down",
            Silence::Removed => "removed",
            Silence::Cut => "cut",
            Silence::DroppedByHand => "by-hand",
            Silence::Lost => "lost",
            Silence::Late => "late",
        }
    }
}

/// Finds why a leader in this state was not heard, and the last loss of its messages if that is why. `waited` has the
/// events since the follower's timer began, newest first.
pub fn find_silence<'a>(
    leader: ServerId,
    state: Option<&ServerSummary>,
    follower: ServerId,
    mut waited: impl Iterator<Item = &'a Event>,
) -> (Silence, Option<&'a Event>) {
    match state {
        Some(state) if !state.up => return (Silence::Down, None),
        Some(state) if state.paused => return (Silence::Paused, None),
        Some(state) if state.role != RoleName::Leader => return (Silence::SteppedDown, None),
        Some(state) if !state.configuration.members().contains(follower) => return (Silence::Removed, None),
        _ => {}
    }

    let loss = waited.find_map(|event| {
        let EventKind::Dropped { message, reason, .. } = event.what else { return None };
        let silence = match reason {
            DropReason::Cut => Silence::Cut,
            DropReason::ByHand => Silence::DroppedByHand,
            DropReason::Lost | DropReason::Down => Silence::Lost,
        };
        let is_missed = message.from.server() == Some(leader) && message.to.server() == Some(follower);
        is_missed.then_some((silence, Some(event)))
    });
    loss.unwrap_or((Silence::Late, None))
}

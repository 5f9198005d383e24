//! Detects a server's change of role in an event, and describes its cause.

use super::sentence_claims::{RoleChangeCause, SentenceClaim};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Message, MessageBody, RoleName, ServerId, Timer};
use wavetank_sim::{Event, EventKind, PacketContent, ServerSummary};

/// Returns the claim that the event's server changed its role or started another election, if it did.
pub(super) fn role_change(event: &Event) -> Option<SentenceClaim> {
    let (server, change) = (event.server?, event.change.as_ref()?);
    let (before, after) = (*change.before, *change.after);
    let stands_again = before.role == RoleName::Candidate
        && after.role == before.role
        && started_election(server, before, after);
    (before.role != after.role || stands_again).then(|| SentenceClaim::Role {
        server,
        role: after.role,
        term: after.term,
        because: cause_of_event(event, before, after),
    })
}

/// Whether a server has begun an election: in a new term, and with its own vote.
pub(super) fn started_election(server: ServerId, before: ServerSummary, after: ServerSummary) -> bool {
    after.term > before.term && after.role != RoleName::Follower && after.voted_for == Some(server)
}

fn cause_of_event(event: &Event, before: ServerSummary, after: ServerSummary) -> RoleChangeCause {
    match &event.what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => {
            cause_of_message(message, before, after)
        }
        EventKind::Fired { timer: Timer::Election } => RoleChangeCause::Timeout,
        EventKind::Fired { timer: Timer::Quorum } => RoleChangeCause::NoQuorum,
        EventKind::Synced { .. } if after.role == RoleName::Leader => RoleChangeCause::Votes,
        EventKind::Acted { .. } => RoleChangeCause::Hand,
        _ => RoleChangeCause::Removed,
    }
}

fn cause_of_message(message: &Message, before: ServerSummary, after: ServerSummary) -> RoleChangeCause {
    let Message { from, term, body, .. } = message;
    if *term > before.term && *term == after.term {
        return RoleChangeCause::HigherTerm { saw: *term, own: before.term };
    }
    match body {
        MessageBody::AppendEntries { .. } | MessageBody::InstallSnapshot { .. } => {
            RoleChangeCause::Leader { leader: *from, term: *term }
        }
        MessageBody::RequestVote { .. } => RoleChangeCause::Voted { candidate: *from },
        MessageBody::TimeoutNow => RoleChangeCause::Asked { leader: *from },
        MessageBody::RequestVoteReply { .. } | MessageBody::PreVoteReply { .. } => RoleChangeCause::Votes,
        _ => RoleChangeCause::Removed,
    }
}

/// Returns a clause that says why the server became a follower, or `None` if it did not.
pub(super) fn step_down_clause(event: &Event) -> Option<LocalizedText> {
    let Some(SentenceClaim::Role { role: RoleName::Follower, because, .. }) = role_change(event) else {
        return None;
    };
    let (before, after) = event.change.as_ref().map(|change| (*change.before, *change.after))?;
    let does = match before.role {
        RoleName::Leader => say!("event-steps-down"),
        RoleName::Candidate => say!("event-abandons-candidacy"),
        _ => say!("event-abandons-pre-vote"),
    };
    Some(match because {
        RoleChangeCause::HigherTerm { saw, .. } => say!("event-for-higher-term", does, term = saw),
        RoleChangeCause::Leader { leader, term } if term != after.term => {
            say!("event-for-older-leader", does, leader, term)
        }
        _ => does,
    })
}

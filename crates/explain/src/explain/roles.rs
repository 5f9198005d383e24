//! Detects a server's change of role in an event, and describes its cause.

use super::claim::{Because, Claim};
use crate::i18n::{Said, say};
use crate::raft::{Body, Message, RoleName, ServerId, Timer};
use crate::sim::{Brief, Content, Event, What};

/// Returns the claim that the event's server changed its role or started another election, if it did.
pub(super) fn role_change(event: &Event) -> Option<Claim> {
    let (server, change) = (event.server?, event.change.as_ref()?);
    let (before, after) = (*change.before, *change.after);
    let stands_again =
        before.role == RoleName::Candidate && after.role == before.role && stood(server, before, after);
    (before.role != after.role || stands_again).then(|| Claim::Role {
        server,
        role: after.role,
        term: after.term,
        because: because(event, before, after),
    })
}

/// Whether a server has begun an election: in a new term, and with its own vote.
pub(super) fn stood(server: ServerId, before: Brief, after: Brief) -> bool {
    after.term > before.term && after.role != RoleName::Follower && after.voted_for == Some(server)
}

fn because(event: &Event, before: Brief, after: Brief) -> Because {
    match &event.what {
        What::Delivered { content: Content::Raft(message), .. } => because_of(message, before, after),
        What::Fired { timer: Timer::Election } => Because::Timeout,
        What::Fired { timer: Timer::Quorum } => Because::NoQuorum,
        What::Synced { .. } if after.role == RoleName::Leader => Because::Votes,
        What::Acted { .. } => Because::Hand,
        _ => Because::Removed,
    }
}

fn because_of(message: &Message, before: Brief, after: Brief) -> Because {
    let Message { from, term, body, .. } = message;
    if *term > before.term && *term == after.term {
        return Because::HigherTerm { saw: *term, own: before.term };
    }
    match body {
        Body::AppendEntries { .. } | Body::InstallSnapshot { .. } => {
            Because::Leader { leader: *from, term: *term }
        }
        Body::RequestVote { .. } => Because::Voted { candidate: *from },
        Body::TimeoutNow => Because::Asked { leader: *from },
        Body::RequestVoteReply { .. } | Body::PreVoteReply { .. } => Because::Votes,
        _ => Because::Removed,
    }
}

/// Returns a clause that says why the server became a follower, or `None` if it did not.
pub(super) fn gives_up(event: &Event) -> Option<Said> {
    let Some(Claim::Role { role: RoleName::Follower, because, .. }) = role_change(event) else { return None };
    let (before, after) = event.change.as_ref().map(|change| (*change.before, *change.after))?;
    let does = match before.role {
        RoleName::Leader => say!("event-steps-down"),
        RoleName::Candidate => say!("event-abandons-candidacy"),
        _ => say!("event-abandons-pre-vote"),
    };
    Some(match because {
        Because::HigherTerm { saw, .. } => say!("event-for-higher-term", does, term = saw),
        Because::Leader { leader, term } if term != after.term => {
            say!("event-for-older-leader", does, leader, term)
        }
        _ => does,
    })
}

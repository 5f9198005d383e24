//! Words for timeouts, votes and changes of role (§5.2).

use crate::account::{Ballot, Deed, Denial, Prompt, Round, TimeoutCause};
use crate::sentences::EventSentence;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{RoleName, ServerId, ServerSet};
use wavetank_sim::{Event, ServerImplementationKind, ServerStateChange};

pub(super) fn describe_timeout(cause: TimeoutCause, event: &Event) -> Option<Vec<LocalizedText>> {
    let server = event.server?;
    let ServerStateChange { before, after, .. } = event.change.as_ref()?;
    let term = after.term;
    let silent = matches!(cause, TimeoutCause::Silent(..));
    let is_pre_vote = after.role == RoleName::PreCandidate;

    let headline = if is_pre_vote {
        say!("story-asks-pre-votes", server, silent)
    } else if silent {
        say!("story-misses-heartbeats", server, term)
    } else {
        say!("event-starts-election", server, term, again = before.role == RoleName::Candidate)
    };
    let why = match cause {
        TimeoutCause::Silent(leader, silence) => {
            Some(say!("story-silence", why = silence.name(), leader, server))
        }
        TimeoutCause::Removed => Some(say!("story-is-removed", server)),
        TimeoutCause::NoLeader => Some(say!("story-knew-no-leader")),
        TimeoutCause::SplitVote(term) => Some(say!("event-after-split-vote", term)),
        TimeoutCause::NoMajority => Some(say!("story-no-majority")),
        TimeoutCause::ByHand | TimeoutCause::Unknown => None,
    };
    Some(
        [headline]
            .into_iter()
            .chain(why)
            .chain(is_pre_vote.then(|| say!("story-keeps-term", server)))
            .collect(),
    )
}

pub(super) fn describe_campaign(prompt: Prompt, event: &Event) -> Option<Vec<LocalizedText>> {
    let server = event.server?;
    let term = event.change.as_ref()?.after.term;
    match prompt {
        _ if event.source != ServerImplementationKind::BuiltIn => describe_guest_role(event),
        Prompt::PreVotes => Some(vec![say!("story-has-pre-votes", server, term)]),
        Prompt::Transfer => Some(vec![say!("story-takes-over", server, term)]),
        Prompt::Timeout | Prompt::Other => None,
    }
}

pub(super) fn describe_votes(ballot: Ballot, round: &Round) -> Option<Vec<LocalizedText>> {
    let Ballot { candidate, term, is_pre_vote: pre, denial, steps_down } = ballot;
    let servers = round.servers();
    let count = servers.len();
    let candidates: ServerSet = round.events().iter().filter_map(|event| find_candidate(event)).collect();
    let why = match denial {
        Some(Denial::HasVoted) if candidates.len() > 1 => {
            return Some(vec![say!("story-contested", candidates, term)]);
        }
        None if pre => return Some(vec![say!("story-pre-votes", servers, candidate, term)]),
        None => return Some(describe_granted(ballot, round)),
        Some(Denial::Unknown) if steps_down => return describe_guest_role(round.last()),
        Some(Denial::Unknown) => return Some(vec![say!("story-no-vote", count, servers, candidate, term)]),
        // The sentence of one voter has the values that it compared.
        Some(_) if count == 1 => return None,
        Some(Denial::HasVoted) => "voted",
        Some(Denial::OldLog) => "log",
        Some(Denial::OldTerm) => "term",
        Some(Denial::HasLeader) => "leader",
        Some(Denial::MayHaveLeader) => "wait",
    };
    Some(vec![say!("story-denials", pre, servers, candidate, term, why)])
}

fn find_candidate(event: &Event) -> Option<ServerId> {
    let Deed::Votes(ballot) = Deed::of(event)? else { return None };
    Some(ballot.candidate)
}

fn describe_granted(Ballot { candidate, term, steps_down, .. }: Ballot, round: &Round) -> Vec<LocalizedText> {
    let servers = round.servers();
    let count = servers.len();
    let does = say!("story-votes", count, candidate);
    if steps_down {
        return vec![
            say!("story-yields", role = "leader", count, servers, does),
            say!("story-newer-term", term),
        ];
    }

    let rivals = round
        .events()
        .iter()
        .filter(|it| it.change.as_ref().is_some_and(|it| it.before.role != it.after.role));
    let rivals: ServerSet = rivals.filter_map(|event| event.server).collect();
    let has_rule = round.is_sound && !(round.is_in_move && rivals.is_empty());
    let rule = has_rule.then(|| say!("story-one-vote", term, rivals, yielding = rivals.len()));
    [say!("event-does", server = servers, does)].into_iter().chain(rule).collect()
}

/// Names the extension that makes a leader step down on its own (D6.2), or else describes a guest's new role.
pub(super) fn describe_yielding(event: &Event, own: &EventSentence) -> Option<Vec<LocalizedText>> {
    match own.text.name() {
        "event-quorum-check" => Some(vec![own.text.clone(), say!("story-check-quorum")]),
        _ => describe_guest_role(event),
    }
}

/// Describes a guest's new role. The sentence of a built-in server has its reason too.
pub(super) fn describe_guest_role(event: &Event) -> Option<Vec<LocalizedText>> {
    if event.source == ServerImplementationKind::BuiltIn {
        return None;
    }
    let ServerStateChange { before, after, .. } = event.change.as_ref()?;
    let role = match after.role {
        RoleName::Leader => "leader",
        RoleName::Candidate | RoleName::PreCandidate => "candidate",
        RoleName::Follower if before.role == RoleName::Leader => "deposed",
        RoleName::Follower => "follower",
    };
    Some(vec![say!("story-guest-role", server = event.server?, role, term = after.term)])
}

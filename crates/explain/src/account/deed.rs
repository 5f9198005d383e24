//! What one event does. It is read from the server's change, so that a guest's step has the same deed as ours.

use super::reasons::Denial;
use wavetank_raft::{Index, Message, MessageBody, RoleName, Rule, ServerId, Term, Timer};
use wavetank_sim::{Event, EventKind, PacketContent, ServerImplementationKind, ServerStateChange};

/// The first and the last index of some entries.
pub type Span = (Index, Index);

/// The main thing that a server or client does in an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Deed {
    Crashes,
    Starts,
    Pauses,
    Resumes,
    /// It asks for votes or PreVotes.
    Campaigns(Prompt),
    Votes(Ballot),
    Wins,
    /// It gives up this role, and becomes a follower.
    Yields(RoleName),
    /// A leader adds entries to its own log.
    Appends(Span),
    Replicates(Replication),
    /// It rejects an AppendEntries of an older term (§5.1).
    RejectsTerm {
        leader: ServerId,
        term: Term,
    },
    /// An AppendEntries fails the consistency check (§5.3).
    RejectsLog {
        term: Term,
        prev_index: Index,
    },
    /// A leader's commitIndex rises.
    Commits(Span),
    /// It takes over this leader's snapshot (§7).
    Installs(ServerId),
    /// Its own snapshot replaces its log up to this index (§7).
    Compacts(Index),
    /// Its log, commitIndex, configuration or transfer changes in some other way.
    Changes,
    /// It only applies entries. That is all that a black box shows of its log.
    Applies(Span),
    /// A follower learns who leads.
    Follows(ServerId),
    /// A follower learns of a term.
    AdoptsTerm(Term),
    /// A client gets its answer, or gives up.
    Finishes,
}

/// What makes a server campaign.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Prompt {
    Timeout,
    /// A majority would vote for it (D9.6).
    PreVotes,
    /// The leader hands over (D3.10).
    Transfer,
    Other,
}

/// A server's answer to a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Ballot {
    pub candidate: ServerId,
    pub term: Term,
    pub is_pre_vote: bool,
    /// `None` if the vote is granted.
    pub denial: Option<Denial>,
    /// Whether the voter was a leader until the request came.
    pub steps_down: bool,
}

/// What an accepted AppendEntries changes at its receiver (§5.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Replication {
    pub leader: ServerId,
    /// The role that the receiver gives up.
    pub lost_role: Option<RoleName>,
    /// The overwritten entries, and the term of the last.
    pub deleted: Option<(Span, Term)>,
    pub stored: Option<Span>,
    /// Whether the leader had already committed the first stored entry.
    pub is_late: bool,
    /// The entries that the receiver learns to be committed.
    pub learned: Option<Span>,
}

impl Deed {
    /// Returns `None` for an event that changes and decides nothing, such as most heartbeats.
    pub fn of(event: &Event) -> Option<Deed> {
        if event.finished.is_some() {
            return Some(Deed::Finishes);
        }
        let change = event.change.as_ref()?;
        if event.source == ServerImplementationKind::BlackBox {
            return read_role(event, change).or_else(|| read_rest(change));
        }
        let deed = read_role(event, change).or_else(|| read_request(event, find_message(event)?, change));
        // Most events change nothing, and a chart reads thousands of them.
        if deed.is_some() || change.log_from.is_none() && change.before == change.after {
            return deed;
        }
        read_log(change).or_else(|| read_rest(change))
    }

    /// Returns the entries that the deed is about.
    pub fn entries(self) -> Option<Span> {
        match self {
            Deed::Appends(span) | Deed::Commits(span) | Deed::Applies(span) => Some(span),
            Deed::Replicates(replication) => replication.stored.or(replication.learned),
            Deed::RejectsLog { prev_index, .. } => Some((prev_index, prev_index)),
            _ => None,
        }
    }
}

/// Whether an event changes or decides anything.
#[must_use]
pub fn has_deed(event: &Event) -> bool {
    Deed::of(event).is_some()
}

/// Returns the message from another server that arrives in this event.
pub(super) fn find_message(event: &Event) -> Option<&Message> {
    let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else { return None };
    Some(message)
}

fn span(from: Index, to: Index) -> Option<Span> {
    (from <= to).then_some((from, to))
}

/// Reads a server's stop or start, or its step towards leadership.
fn read_role(event: &Event, ServerStateChange { before, after, .. }: &ServerStateChange) -> Option<Deed> {
    if before.up != after.up {
        return Some(if after.up { Deed::Starts } else { Deed::Crashes });
    }
    if before.paused != after.paused {
        return Some(if after.paused { Deed::Pauses } else { Deed::Resumes });
    }

    let is_new = (before.role, before.term) != (after.role, after.term);
    let times_out = matches!(event.what, EventKind::Fired { timer: Timer::Election });
    match after.role {
        RoleName::Leader if before.role != RoleName::Leader => Some(Deed::Wins),
        RoleName::PreCandidate if times_out => Some(Deed::Campaigns(Prompt::Timeout)),
        RoleName::Candidate | RoleName::PreCandidate if is_new => {
            Some(Deed::Campaigns(match find_message(event).map(|message| &message.body) {
                None if times_out => Prompt::Timeout,
                Some(MessageBody::PreVoteReply { .. }) => Prompt::PreVotes,
                Some(MessageBody::TimeoutNow) => Prompt::Transfer,
                _ => Prompt::Other,
            }))
        }
        _ => None,
    }
}

/// Reads what a server makes of another's request.
fn read_request(event: &Event, message: &Message, change: &ServerStateChange) -> Option<Deed> {
    let ServerStateChange { before, after, .. } = change;
    let Message { from, term, .. } = *message;
    let is_built_in = event.source == ServerImplementationKind::BuiltIn;
    let ballot = |term, is_pre_vote, denial| {
        let steps_down = before.role == RoleName::Leader && after.role != RoleName::Leader;
        Some(Deed::Votes(Ballot { candidate: from, term, is_pre_vote, denial, steps_down }))
    };

    match message.body {
        MessageBody::PreVote { asked, .. } if is_built_in => ballot(asked, true, Denial::of(event)),
        MessageBody::RequestVote { .. } if is_built_in => ballot(term, false, Denial::of(event)),
        MessageBody::RequestVote { .. } if read_log(change).is_none() => {
            let has_voted = (after.term, after.voted_for) == (term, Some(from));
            ballot(term, false, (!has_voted).then_some(Denial::Unknown))
        }
        MessageBody::AppendEntries { prev_index, leader_commit, .. } => {
            let mut refusals = event.guards.iter().filter(|guard| guard.refused());
            let rejection = refusals.find_map(|guard| match guard.rule {
                Rule::RefuseStaleAppend => Some(Deed::RejectsTerm { leader: from, term }),
                Rule::PrevLogIndex | Rule::PrevLogTerm => Some(Deed::RejectsLog { term, prev_index }),
                _ => None,
            });
            rejection.or_else(|| read_replication(from, leader_commit, change))
        }
        MessageBody::InstallSnapshot { .. } if after.first_index > before.first_index => {
            Some(Deed::Installs(from))
        }
        _ => None,
    }
}

fn read_replication(leader: ServerId, leader_commit: Index, change: &ServerStateChange) -> Option<Deed> {
    let ServerStateChange { before, after, log_from } = change;
    let lost_role = (before.role != after.role).then_some(before.role);
    let learned = span(before.commit.next(), after.commit);
    if lost_role.is_none() && learned.is_none() && log_from.is_none() {
        return None;
    }
    Some(Deed::Replicates(Replication {
        leader,
        lost_role,
        deleted: log_from.and_then(|from| Some((span(from, before.last_index)?, before.last_term))),
        stored: log_from.and_then(|from| span(from, after.last_index)),
        is_late: log_from.is_some_and(|from| from <= leader_commit),
        learned,
    }))
}

fn read_log(ServerStateChange { before, after, log_from }: &ServerStateChange) -> Option<Deed> {
    if before.role == RoleName::Leader {
        let committed = span(before.commit.next(), after.commit).map(Deed::Commits);
        let appended = span(before.last_index.next(), after.last_index).map(Deed::Appends);
        if let Some(deed) = committed.or(appended) {
            return Some(deed);
        }
    }

    let changes = log_from.is_some()
        || (before.commit, before.last_index) != (after.commit, after.last_index)
        || before.configuration != after.configuration
        || before.role == after.role && before.transferring != after.transferring;
    changes.then_some(Deed::Changes)
}

fn read_rest(ServerStateChange { before, after, .. }: &ServerStateChange) -> Option<Deed> {
    if before.role != after.role {
        Some(Deed::Yields(before.role))
    } else if let Some(applied) = span(before.applied.next(), after.applied) {
        Some(Deed::Applies(applied))
    } else if after.first_index > before.first_index {
        Some(Deed::Compacts(after.first_index.prev()))
    } else if after.leader.is_some() && before.leader != after.leader {
        after.leader.map(Deed::Follows)
    } else {
        (before.term != after.term).then_some(Deed::AdoptsTerm(after.term))
    }
}

//! The events that one line of the story tells, and what they have in common.

use super::cluster::Cluster;
use super::conditions::ClusterProgressObstacle;
use super::deed::{Ballot, Deed, Prompt, Span};
use super::importance::Importance;
use super::open_issue::OpenIssue;
use super::reasons::{Denial, TimeoutCause};
use super::requests::find_client;
use super::scene::{Ending, Outcome};
use super::shortfall::Shortfall;
use std::sync::Arc;
use wavetank_raft::{RoleName, ServerId, ServerSet, Term};
use wavetank_sim::{ClientId, Event, EventKind};

/// Events that are told in one sentence, such as the votes for one candidate.
#[derive(Clone, Debug)]
pub struct Round {
    /// Oldest first, and never empty.
    pub(super) events: Vec<Arc<Event>>,
    pub(crate) topic: Topic,
    /// Whether this only repeats something, or is the work of background clients.
    pub(super) is_routine: bool,
    /// Whether Raft's guarantees have held so far, so that an index and a term identify an entry.
    pub(crate) is_sound: bool,
    /// Whether this is part of a move, during which no time passes.
    pub(crate) is_in_move: bool,
    /// The cluster that a condition or an ending speaks of, or in which a client gives up.
    pub(crate) cluster: Option<Arc<Cluster>>,
}

/// What a round is about.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Subject {
    /// The servers that act, or that something is said of.
    pub servers: ServerSet,
    /// The first and the last entry, in the logs of those servers.
    pub entries: Option<Span>,
    /// The client that sends, waits or gets its answer.
    pub client: Option<ClientId>,
}

/// What an event adds to the story.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Topic {
    /// All that one event does: an action, a client's step, or a step that is made by hand or against Raft's rules.
    Event,
    /// A link gets new settings. One command may set many.
    Link,
    /// An action drops a message.
    Drop,
    Deed(Deed),
    Timeout(TimeoutCause),
    /// A server answers a read that bypasses the log.
    Read,
    /// A client without a side retries across a partition.
    Crossing {
        client: ClientId,
        to: ServerId,
    },
    /// A server's disk is wiped, and this new server starts.
    Replacement(ServerId),
    Condition(ClusterProgressObstacle),
    Ending(Ending),
    Shortfall(Shortfall),
}

impl Topic {
    /// Whether several servers may do this in response to one broadcast.
    pub(crate) fn is_shared(self) -> bool {
        matches!(
            self,
            Topic::Deed(Deed::Votes(_) | Deed::RejectsTerm { .. } | Deed::Replicates(_) | Deed::Compacts(_))
        )
    }

    /// Whether one sentence tells both. In a contested election, all who have voted deny the other candidates alike.
    pub(super) fn is_told_with(self, other: Topic) -> bool {
        match (self, other) {
            (Topic::Deed(Deed::Votes(one)), Topic::Deed(Deed::Votes(next)))
                if one.denial == Some(Denial::HasVoted) && !one.is_pre_vote && !one.steps_down =>
            {
                one == Ballot { candidate: one.candidate, ..next }
            }
            _ => self == other,
        }
    }

    /// Whether this is a step between an election's start and its success. Elections can fail for ever.
    pub(super) fn is_in_election(self) -> bool {
        matches!(
            self,
            Topic::Deed(
                Deed::Votes(Ballot { steps_down: false, .. })
                    | Deed::Campaigns(Prompt::PreVotes)
                    | Deed::Yields(RoleName::Candidate | RoleName::PreCandidate)
            ) | Topic::Condition(ClusterProgressObstacle::SplitVote { .. })
        )
    }

    /// Whether this speaks of the whole cluster. Its event is only the occasion for telling it.
    pub(crate) fn is_state(self) -> bool {
        matches!(self, Topic::Condition(_) | Topic::Ending(_) | Topic::Shortfall(_))
    }
}

impl Round {
    /// The round's latest event, which is its moment in the story.
    #[must_use]
    pub fn last(&self) -> &Event {
        &self.events[self.events.len() - 1]
    }

    /// The round's events, oldest first.
    #[must_use]
    pub fn events(&self) -> &[Arc<Event>] {
        &self.events
    }

    /// For a round of votes, the term of their election.
    #[must_use]
    pub fn election(&self) -> Option<Term> {
        match self.topic {
            Topic::Deed(Deed::Votes(ballot)) if !ballot.steps_down => Some(ballot.term),
            _ => None,
        }
    }

    /// How much of a reader's attention the round deserves.
    #[must_use]
    pub fn importance(&self) -> Importance {
        match self.topic {
            _ if self.is_routine => Importance::Routine,
            Topic::Deed(deed) => deed.importance(),
            Topic::Event => {
                Deed::of(self.last()).map_or(Importance::Normal, Deed::importance).max(Importance::Normal)
            }
            Topic::Link
            | Topic::Drop
            | Topic::Replacement(_)
            | Topic::Timeout(_)
            | Topic::Read
            | Topic::Crossing { .. } => Importance::Normal,
            Topic::Condition(_) | Topic::Ending(_) | Topic::Shortfall(_) => Importance::Major,
        }
    }

    /// Whether the round closes a scene.
    #[must_use]
    pub fn is_ending(&self) -> bool {
        matches!(self.topic, Topic::Ending(_))
    }

    pub(crate) fn servers(&self) -> ServerSet {
        self.events.iter().filter_map(|event| event.server).collect()
    }

    pub(crate) fn is_action(&self) -> bool {
        matches!(self.last().what, EventKind::Acted { .. })
    }

    pub(crate) fn subject(&self) -> Subject {
        let own = Subject { servers: self.servers(), ..Subject::default() };
        match (self.topic, &self.cluster) {
            (Topic::Ending(ending), Some(cluster)) => ending.subject(cluster),
            (Topic::Condition(ClusterProgressObstacle::StuckWrite { index, .. }), _) => {
                Subject { entries: Some((index, index)), ..own }
            }
            (Topic::Condition(ClusterProgressObstacle::TwoLeaders { old, new }), _) => {
                Subject { servers: [old, new].into_iter().collect(), ..own }
            }
            (Topic::Condition(ClusterProgressObstacle::SplitVote { term }), Some(cluster)) => {
                let votes =
                    cluster.states().filter(|(_, it)| it.term == term).filter_map(|(_, it)| it.voted_for);
                Subject { servers: votes.collect(), ..own }
            }
            _ => Subject {
                entries: Deed::of(self.last()).and_then(Deed::entries),
                client: find_client(self.last()),
                ..own
            },
        }
    }
}

impl Ending {
    /// An ending may stay for long, so it has a subject only if something is amiss.
    pub(crate) fn subject(self, cluster: &Cluster) -> Subject {
        let (servers, index) = match (self.outcome, self.open) {
            (Some(Outcome::Duplicate { index, .. }), _) => {
                (cluster.select(|it| it.commit >= index), Some(index))
            }
            (Some(_), _) | (None, None | Some(OpenIssue::NoLeader)) => (ServerSet::EMPTY, None),
            (
                None,
                Some(
                    OpenIssue::Stranded { leader, entry: (index, _), .. }
                    | OpenIssue::OldTerm { leader, entry: (index, _) }
                    | OpenIssue::Unapplied { leader, index },
                ),
            ) => ([leader].into_iter().collect(), Some(index)),
            (None, Some(OpenIssue::Surplus { servers, entry: (index, _), .. })) => (servers, Some(index)),
            (
                None,
                Some(
                    OpenIssue::CutOff { servers, .. }
                    | OpenIssue::Outside { servers }
                    | OpenIssue::DeadEnd { wiped: servers }
                    | OpenIssue::Unsaved { servers, .. }
                    | OpenIssue::Delayed { servers, .. }
                    | OpenIssue::Unexplained { servers, .. },
                ),
            ) => (servers, None),
        };
        Subject { servers, entries: index.map(|index| (index, index)), client: None }
    }
}

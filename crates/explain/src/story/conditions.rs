//! Finds the moments at which a lasting condition is worth a line of its own. The world of a past event is gone,
//! so this follows the servers' states through the trace.

use crate::collections::Map;
use crate::explain::split_term;
use crate::raft::quorum::is_quorum;
use crate::raft::{Index, RoleName, ServerId, ServerSet, Term};
use crate::sim::{Action, Event, EventId, EventKind, ServerSummary, World};
use crate::timeline::term_history::RecordedCutLinks;

/// A state of the cluster that lasts until a fault ends, or a timer runs out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Condition {
    /// The event's leader reaches no majority. `write` is the event in which it has since appended a user's command.
    CannotCommit {
        write: Option<EventId>,
        reached: ServerSet,
        unheard: ServerSet,
    },
    /// The event's candidate reaches no majority.
    CannotWin {
        reached: ServerSet,
    },
    /// The event's leader has a rival from an older term.
    TwoLeaders {
        old: ServerId,
        old_term: Term,
    },
    SplitVote {
        term: Term,
    },
}

/// The servers and links, as of the last event that was observed.
#[derive(Clone, Debug, Default)]
pub(super) struct ClusterState {
    servers: Map<ServerId, ServerSummary>,
    /// `None` until the first change, if the trace does not show what was cut before it.
    cuts: Option<RecordedCutLinks>,
    /// Who has begun an election since the last fault or repair. Earlier candidates may hold votes from across a cut.
    new_candidates: ServerSet,
    /// Each leader's latest append of a user's command, since the last fault or repair.
    writes: Map<ServerId, EventId>,
}

impl ClusterState {
    /// Returns the state before `events`, given the world after them.
    pub(super) fn before<'a>(
        events: impl DoubleEndedIterator<Item = &'a Event>,
        world: &World,
    ) -> ClusterState {
        let servers = world.servers().iter().map(|server| (server.node.id(), server.summary())).collect();
        let mut state =
            ClusterState { servers, cuts: Some(*world.network().cuts()), ..ClusterState::default() };
        for event in events.rev() {
            if let Some((id, change)) = event.server.zip(event.change.as_ref()) {
                state.servers.insert(id, *change.before);
            }
            if boots_server(event)
                && let Some(newest) = ServerId::new(state.servers.len() as u8)
            {
                state.servers.remove(&newest);
            }
            if event.id == EventId(0) {
                state.cuts = Some(RecordedCutLinks::default());
            } else if event.cuts.is_some() {
                state.cuts = None;
            }
        }
        state
    }

    /// Applies an event. Returns whether it changes who can reach whom.
    pub(super) fn observe(&mut self, event: &Event) -> bool {
        let mut is_fault = event.cuts.is_some();
        self.cuts = event.cuts.as_deref().copied().or(self.cuts);

        if let Some((id, change)) = event.server.zip(event.change.as_ref()) {
            let (before, after) = (&change.before, &change.after);
            is_fault |= is_active(before) != is_active(after) || before.configuration != after.configuration;
            if (before.role, before.term) != (after.role, after.term) {
                self.writes.remove(&id);
                self.new_candidates.insert(id);
            }
            if boots_server(event)
                && let Some(new) = ServerId::new(self.servers.len() as u8 + 1)
            {
                // An event that wipes a disk shows only the old server.
                let empty = ServerSummary {
                    up: true,
                    paused: false,
                    role: RoleName::Follower,
                    term: Term(0),
                    voted_for: None,
                    leader: None,
                    last_index: Index(0),
                    ..**after
                };
                self.servers.insert(new, empty);
                is_fault = true;
            }
            self.servers.insert(id, **after);
        }

        if is_fault {
            self.new_candidates = ServerSet::EMPTY;
            self.writes.clear();
        }
        is_fault
    }

    pub(super) fn note_write(&mut self, leader: ServerId, event: EventId) {
        self.writes.insert(leader, event);
    }

    pub(super) fn last_write(&self, leader: ServerId) -> Option<EventId> {
        self.writes.get(&leader).copied()
    }

    /// Whether a server still has this role in this term.
    pub(super) fn has_role(&self, id: ServerId, role: RoleName, term: Term) -> bool {
        self.servers.get(&id).is_some_and(|state| state.up && state.role == role && state.term == term)
    }

    /// Whether some server knows a leader of this term.
    pub(super) fn is_decided(&self, term: Term) -> bool {
        self.servers.values().any(|state| state.term == term && state.leader.is_some())
    }

    fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        from != to && self.cuts.is_some_and(|cuts| cuts[from.slot()].contains(to))
    }

    /// Whether the link between two servers is cut in both directions.
    pub(super) fn are_apart(&self, one: ServerId, other: ServerId) -> bool {
        self.is_cut(one, other) && self.is_cut(other, one)
    }

    /// Returns the running servers that exchange messages with this one, and those that only get its messages.
    fn find_reach(&self, id: ServerId) -> (ServerSet, ServerSet) {
        let listening =
            self.servers.iter().filter(|(other, state)| is_active(state) && !self.is_cut(id, **other));
        let listening: ServerSet = listening.map(|(other, _)| *other).collect();
        let reached: ServerSet = listening.iter().filter(|other| !self.is_cut(*other, id)).collect();
        (reached, listening.minus(reached))
    }

    /// Whether a membership change may move this server's majority without any action.
    pub(super) fn is_changing(&self, id: ServerId) -> bool {
        let configuration = self.servers.get(&id).map(|own| own.configuration);
        configuration.is_some_and(|it| it.is_joint() || !it.learners.and(self.find_reach(id).0).is_empty())
    }

    pub(super) fn reaches_majority(&self, id: ServerId) -> bool {
        self.servers.get(&id).is_some_and(|own| is_quorum(&own.configuration, self.find_reach(id).0))
    }

    /// Returns the condition of a leader or candidate that reaches no majority.
    pub(super) fn find_minority(&self, id: ServerId) -> Option<Condition> {
        let own = self.servers.get(&id)?;
        self.cuts?;
        let (reached, unheard) = self.find_reach(id);
        if is_quorum(&own.configuration, reached) || self.is_changing(id) {
            return None;
        }

        // Let the reachable servers have their round first.
        let mut others =
            reached.and(own.configuration.members()).iter().filter_map(|other| self.servers.get(&other));
        match own.role {
            RoleName::Leader if others.all(|other| other.last_index >= own.last_index) => {
                Some(Condition::CannotCommit { write: self.last_write(id), reached, unheard })
            }
            RoleName::Candidate | RoleName::PreCandidate if self.new_candidates.contains(id) => {
                Some(Condition::CannotWin { reached })
            }
            _ => None,
        }
    }

    pub(super) fn find_older_leader(&self, id: ServerId) -> Option<Condition> {
        let own = self.servers.get(&id)?;
        let mut leaders = self.servers.iter().filter(|(_, state)| state.up && state.role == RoleName::Leader);
        if own.role != RoleName::Leader || leaders.clone().count() != 2 {
            return None;
        }
        let (old, state) = leaders.find(|(_, state)| state.term < own.term)?;
        Some(Condition::TwoLeaders { old: *old, old_term: state.term })
    }

    pub(super) fn find_split_vote(&self, term: Term) -> Option<Condition> {
        let states: Vec<_> = self.servers.iter().map(|(id, state)| (*id, *state)).collect();
        (split_term(&states) == Some(term)).then_some(Condition::SplitVote { term })
    }
}

/// Whether an event adds a server. One whose disk is wiped stays down, and gets a successor.
fn boots_server(event: &Event) -> bool {
    match event.what {
        EventKind::Acted { action: Action::Boot { .. }, refused: None } => true,
        EventKind::Acted { action: Action::Wipe { .. }, refused: None } => {
            event.change.as_ref().is_some_and(|it| !it.after.up)
        }
        _ => false,
    }
}

fn is_active(state: &ServerSummary) -> bool {
    state.up && !state.paused
}

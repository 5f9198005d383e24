//! Infers a Go server's Raft state from its struct fields and from the messages that it has sent.

use crate::go_lab::protocol::command_conversion::{empty_disk, read_entry, unsigned};
use crate::go_lab::protocol::kit_protocol::GoStateFieldsUpdate;
use crate::protocol::server_step_record::ReportedState;
use std::collections::{BTreeMap, BTreeSet};
use wavetank_raft::{DurableState, HardState, Index, Log, Message, MessageBody, RoleName, ServerId, Term};

/// The Raft fields of a Go server's memory or disk, as last reported.
pub struct GoRaftStateFields {
    pub fields: GoStateFieldsUpdate,
    /// The whole log. It includes the entries that the snapshot replaces, so that Figure 2's rules apply.
    pub log: Log,
}

impl GoRaftStateFields {
    pub fn new(servers: u8) -> GoRaftStateFields {
        GoRaftStateFields { fields: GoStateFieldsUpdate::default(), log: empty_disk(servers).log }
    }

    /// Applies a change. `committed` supplies the entries of a new snapshot. Returns false, and changes
    /// nothing, if it lacks some of them.
    pub fn update(&mut self, change: GoStateFieldsUpdate, committed: &Log) -> bool {
        if change.snapshot_index != self.fields.snapshot_index {
            if change.snapshot_index > committed.last_index().0 {
                return false;
            }
            self.log = committed.clone();
        }
        self.log.truncate_after(Index(change.snapshot_index + change.kept).min(self.log.last_index()));
        self.log.extend(&change.entries.iter().map(read_entry).collect::<Vec<_>>());
        self.fields = change;
        true
    }

    pub fn snapshot_index(&self) -> Index {
        Index(self.fields.snapshot_index)
    }

    pub fn term(&self) -> Term {
        Term(unsigned(self.fields.current_term))
    }

    fn vote(&self) -> Option<ServerId> {
        ServerId::new(u8::try_from(self.fields.voted_for.checked_add(1)?).ok()?)
    }
}

/// The votes and leaders observed in a run. Solutions name their roles freely, and store other things in
/// votedFor, so neither field is trusted.
#[derive(Default)]
pub struct ObservedVotesAndLeaders {
    /// The votes cast, as (voter, term, candidate).
    votes: BTreeSet<(ServerId, Term, ServerId)>,
    leaders: BTreeSet<(Term, ServerId)>,
}

impl ObservedVotesAndLeaders {
    pub fn note_leader(&mut self, term: Term, leader: ServerId) {
        self.leaders.insert((term, leader));
    }

    pub fn has_led(&self, term: Term, server: ServerId) -> bool {
        self.leaders.contains(&(term, server))
    }

    pub fn note_sent(&mut self, message: &Message) {
        match message.body {
            MessageBody::RequestVote { .. } => self.note_candidate(message.term, message.from),
            MessageBody::RequestVoteReply { asked, granted: true } => {
                self.votes.insert((message.from, asked, message.to));
            }
            _ => {}
        }
    }

    pub fn note_candidate(&mut self, term: Term, candidate: ServerId) {
        self.votes.insert((candidate, term, candidate));
    }

    /// Returns the vote that a server was seen to cast in its term, if its votedFor still reflects it.
    fn read_vote(&self, voter: ServerId, memory: &GoRaftStateFields) -> Option<ServerId> {
        let (term, noted) = (memory.term(), memory.vote()?);
        let has_voted = |candidate: &ServerId| self.votes.contains(&(voter, term, *candidate));
        // Some solutions overwrite votedFor with the term's leader, which also prevents a second vote.
        let replaced = || {
            ServerId::first(wavetank_raft::MAX_SERVERS).find(has_voted).filter(|_| self.has_led(term, noted))
        };
        Some(noted).filter(has_voted).or_else(replaced)
    }

    pub fn read_disk(&self, server: ServerId, disk: &GoRaftStateFields) -> DurableState {
        let hard = HardState { term: disk.term(), voted_for: self.read_vote(server, disk) };
        DurableState { hard, log: disk.log.clone(), snapshot: None, torn: None }
    }

    pub fn read_state(&self, server: ServerId, role: RoleName, memory: &GoRaftStateFields) -> ReportedState {
        let of_peers = |indexes: &[i64]| -> BTreeMap<ServerId, i64> {
            let all = ServerId::first(indexes.len() as u8).zip(indexes.iter().copied());
            all.filter(|(peer, _)| *peer != server && role == RoleName::Leader).collect()
        };
        ReportedState {
            role,
            term: memory.term(),
            vote: self.read_vote(server, memory),
            log: memory.log.clone(),
            // Some solutions leave commitIndex behind when they install a snapshot.
            commit: Index(unsigned(memory.fields.commit_index)).max(memory.snapshot_index()),
            leader: None,
            next: of_peers(&memory.fields.next_index),
            matched: of_peers(&memory.fields.match_index),
        }
    }

    /// Whether a server has started an election, even if it has not sent its requests yet.
    pub fn starts_election(
        server: ServerId,
        memory: &GoRaftStateFields,
        before: Term,
        received: Option<&Message>,
    ) -> bool {
        let is_told = received
            .is_some_and(|message| message.term == memory.term() && message.body != MessageBody::Other);
        memory.term() > before && !is_told && memory.vote() == Some(server)
    }
}

/// What all servers of a run have shown so far.
pub struct ObservedLabCluster {
    pub servers: u8,
    /// Whether the solution has to save its state, as it does from part C on.
    pub saves: bool,
    pub elections: ObservedVotesAndLeaders,
    /// The entries that any server has committed.
    pub committed: Log,
}

impl ObservedLabCluster {
    pub fn note_committed(&mut self, log: &Log, commit: Index) {
        let known = self.committed.last_index();
        if commit > known && log.last_index() > known {
            self.committed.extend(&log.slice(known.next(), commit.0 - known.0));
        }
    }
}

//! The history that a searched state carries, because the safety properties of Figure 3 refer to earlier
//! leaders and commits.

use super::model_server::ModelServer;
use std::collections::{BTreeMap, BTreeSet};
use wavetank_check::Property;
use wavetank_check::goal::GoalMemory;
use wavetank_raft::{Entry, Index, Log, ServerId, Term};

/// The facts about earlier states that are needed to check safety properties and goals.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct SafetyHistory {
    /// The leaders of each term, in the order of their elections.
    pub leaders: BTreeMap<Term, Vec<ServerId>>,
    /// For each index from 1, the first entry that was committed there, and the term in which that happened.
    pub committed: Vec<(Entry, Term)>,
    /// The properties that have been violated.
    pub violated: BTreeSet<Property>,
    /// How many restarts there were.
    pub restarts: u8,
    /// How often a step has overwritten a leader's nextIndex.
    pub misled: u8,
    /// The goal's record of conditions that held in earlier states.
    pub memory: GoalMemory,
}

/// Bit flags for the changes to one server that the history must record.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct ServerChangeFlags(u8);

/// One update of the history. A `u32` is the id of an interned server state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum SafetyHistoryUpdate {
    Violated(Property),
    /// This server has won an election.
    Elected(u32),
    /// This server's commitIndex has advanced.
    Committed(u32),
    /// This server is a leader while some entry becomes committed, so Leader Completeness must be checked.
    Leads(u32),
    Restarted,
    Misled,
    /// The violations have been reported, and can be cleared.
    ViolationsReported,
    GoalMemory(GoalMemory),
    /// All servers have reached this term.
    AllReachedTerm(Term),
}

impl ServerChangeFlags {
    pub(super) const LEADS: u8 = 1;
    pub(super) const COMMITTED: u8 = 2;
    pub(super) const LOG: u8 = 4;
    pub(super) const OVERWRITTEN: u8 = 8;

    /// Compares a server's state before and after a step.
    pub(super) fn between(before: &ModelServer, after: &ModelServer) -> ServerChangeFlags {
        let was = &before.node;
        let is = &after.node;
        let led = before.up && was.is_leader() && was.term() == is.term();
        let leads = after.up && is.is_leader();

        let mut changes = 0;
        if leads && !led {
            changes |= ServerChangeFlags::LEADS;
        }
        if is.commit().min(is.log().last_index()) > was.commit().min(was.log().last_index()) {
            changes |= ServerChangeFlags::COMMITTED;
        }
        if was.log() != is.log() {
            changes |= ServerChangeFlags::LOG;
            if led && leads && !begins_with(is.log(), was.log()) {
                changes |= ServerChangeFlags::OVERWRITTEN;
            }
        }
        ServerChangeFlags(changes)
    }

    pub(super) fn is_none(self) -> bool {
        self.0 == 0
    }

    pub(super) fn has(self, bit: u8) -> bool {
        self.0 & bit != 0
    }
}

/// Returns whether `start` is a prefix of `log`, ignoring entries that either has compacted.
fn begins_with(log: &Log, start: &Log) -> bool {
    let from = log.first_index().max(start.first_index());
    (from.0..=start.last_index().0).all(|index| log.term_at(Index(index)) == start.term_at(Index(index)))
}

/// Checks Log Matching (§5.3): two logs must be equal up to the last index at which their terms are.
pub(super) fn logs_match(a: &Log, b: &Log) -> bool {
    let first = a.first_index().max(b.first_index());
    let last = a.last_index().min(b.last_index());
    let agree = |index: u64| a.get(Index(index)) == b.get(Index(index));
    let same_term = |index: u64| a.term_at(Index(index)) == b.term_at(Index(index));
    let Some(upto) = (first.0..=last.0).rev().find(|&index| same_term(index)) else { return true };
    (first.0..=upto).all(agree)
}

impl SafetyHistory {
    /// Applies an update. `state` looks up a server state by its id.
    pub(super) fn apply<'a>(&mut self, note: SafetyHistoryUpdate, state: impl Fn(u32) -> &'a ModelServer) {
        match note {
            SafetyHistoryUpdate::Violated(property) => drop(self.violated.insert(property)),
            SafetyHistoryUpdate::Elected(leader) => self.record_leader(state(leader)),
            SafetyHistoryUpdate::Committed(server) => self.record_commit(state(server)),
            SafetyHistoryUpdate::Leads(leader) => self.check_leader_completeness(state(leader)),
            SafetyHistoryUpdate::Restarted => self.restarts += 1,
            SafetyHistoryUpdate::Misled => self.misled += 1,
            SafetyHistoryUpdate::ViolationsReported => self.violated.clear(),
            SafetyHistoryUpdate::GoalMemory(memory) => self.memory = memory,
            SafetyHistoryUpdate::AllReachedTerm(term) => self.forget_before(term),
        }
    }

    fn record_leader(&mut self, leader: &ModelServer) {
        let leaders = self.leaders.entry(leader.node.term()).or_default();
        leaders.push(leader.node.id());
        if leaders[0] != leader.node.id() {
            self.violated.insert(Property::ElectionSafety);
        }
        self.check_leader_completeness(leader);
    }

    fn record_commit(&mut self, server: &ModelServer) {
        let node = &server.node;
        for index in 1..=node.commit().0.min(node.log().last_index().0) {
            let Some(entry) = node.log().get(Index(index)) else { continue };
            match self.committed.get(index as usize - 1) {
                None => self.committed.push((entry.clone(), node.term())),
                Some((committed, _)) if committed != entry => {
                    self.violated.insert(Property::StateMachineSafety);
                }
                Some(_) => {}
            }
        }
    }

    /// Checks that a leader has every entry that was committed in an earlier term (§5.4).
    fn check_leader_completeness(&mut self, leader: &ModelServer) {
        let log = leader.node.log();
        let has = |(index, (entry, in_term)): (u64, &(Entry, Term))| {
            *in_term >= leader.node.term()
                || index <= log.base_index().0
                || log.get(Index(index)) == Some(entry)
        };
        if !(1..).zip(&self.committed).all(has) {
            self.violated.insert(Property::LeaderCompleteness);
        }
    }

    /// Returns the position of `leader` among the leaders of `term`, from 0.
    pub(super) fn which_leader(&self, leader: ServerId, term: Term) -> u8 {
        let leaders = self.leaders.get(&term);
        leaders.and_then(|leaders| leaders.iter().rposition(|&id| id == leader)).unwrap_or(0) as u8
    }

    /// Erases the leaders and commit terms before `oldest`. They no longer matter, since every future leader
    /// has at least that term.
    fn forget_before(&mut self, oldest: Term) {
        self.leaders.retain(|term, _| *term >= oldest);
        for (_, in_term) in self.committed.iter_mut().filter(|(_, in_term)| *in_term < oldest) {
            *in_term = Term(0);
        }
    }

    /// Returns a copy with all server ids mapped by `names`.
    #[must_use]
    pub(super) fn with_permuted_ids(&self, names: &impl Fn(ServerId) -> ServerId) -> SafetyHistory {
        let name = |leaders: &Vec<ServerId>| leaders.iter().map(|&leader| names(leader)).collect();
        let leaders = BTreeMap::from_iter(self.leaders.iter().map(|(&term, leaders)| (term, name(leaders))));
        SafetyHistory { leaders, ..self.clone() }
    }
}

//! The constraints that a run must satisfy to end in the state that the user typed.

use super::log_tree::{LogBitSet, LogPrefixTree, at_most, only};
use std::collections::BTreeMap;
use wavetank_raft::{RoleName, Term, quorum};
use wavetank_sim::notation::{ClusterStatePattern, ServerPattern};

pub(super) struct FinalStateConstraints<'a> {
    pub(super) tree: LogPrefixTree<'a>,
    pub(super) servers: Vec<FinalServerConstraints>,
    /// The terms that must have had a leader, in ascending order.
    pub(super) terms: Vec<TermRequiringLeader>,
    pub(super) majority: usize,
}

/// The constraints on one server's final state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct FinalServerConstraints {
    /// The logs that the server may end with.
    pub(super) logs: LogBitSet,
    /// The last term in which the server may vote or receive entries.
    pub(super) last_term: Term,
    pub(super) leads: RequiredLeadership,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RequiredLeadership {
    None,
    /// The server must end as the leader of [`FinalServerConstraints::last_term`].
    InLastTerm,
    /// The server must end as a leader, but the user did not say of which term.
    InAnyTerm,
}

/// A term that must have had a leader.
#[derive(Clone, Copy)]
pub(super) struct TermRequiringLeader {
    pub(super) term: Term,
    /// The term's leader, if it still leads in the final state.
    pub(super) leader: Option<usize>,
    /// If the term has entries: the leader's log when it was elected, and after it appended all of them.
    pub(super) logs: Option<(usize, usize)>,
}

impl<'a> FinalStateConstraints<'a> {
    /// Returns `None` if the logs have too many terms.
    pub(super) fn new(pattern: &'a ClusterStatePattern) -> Option<FinalStateConstraints<'a>> {
        let tree = LogPrefixTree::new(pattern.servers.iter().filter_map(|server| server.entries.as_deref()))?;

        let mut terms: BTreeMap<Term, TermRequiringLeader> = BTreeMap::new();
        // The longest log of each term comes last.
        for (whole, log) in tree.logs.iter().enumerate() {
            let Some(&term) = log.last() else { continue };
            let before = tree.index_of(&log[..log.partition_point(|entry| *entry < term)]);
            terms.insert(term, TermRequiringLeader { term, leader: None, logs: Some((before, whole)) });
        }

        for (leader, server) in pattern.servers.iter().enumerate().filter(|(_, server)| server.leads()) {
            if let Some(term) = server.term {
                terms.entry(term).or_insert(TermRequiringLeader { term, leader: None, logs: None }).leader =
                    Some(leader);
            }
        }

        Some(FinalStateConstraints {
            servers: pattern
                .servers
                .iter()
                .map(|server| FinalServerConstraints::new(server, &tree))
                .collect(),
            terms: terms.into_values().collect(),
            majority: quorum::majority_of(pattern.servers.len() as u32) as usize,
            tree,
        })
    }
}

impl FinalServerConstraints {
    fn new(server: &ServerPattern, tree: &LogPrefixTree) -> FinalServerConstraints {
        let any_log = at_most(tree.logs.len() - 1);
        let last_term = match server.term {
            // A candidate has voted for itself, so it cannot have helped a leader of its own term.
            Some(term) if server.role == Some(RoleName::Candidate) => Term(term.0.saturating_sub(1)),
            term => term.unwrap_or(Term(u64::MAX)),
        };
        let leads = match (server.leads(), server.term) {
            (false, _) => RequiredLeadership::None,
            (true, Some(_)) => RequiredLeadership::InLastTerm,
            (true, None) => RequiredLeadership::InAnyTerm,
        };

        FinalServerConstraints {
            logs: server.entries.as_ref().map_or(any_log, |log| only(tree.index_of(log))),
            last_term,
            leads,
        }
    }
}

//! The constraints that a run must satisfy to end in the state that the user typed.

use super::log_tree::{LogSet, LogTree, at_most, only};
use crate::collections::Map;
use crate::raft::{RoleName, Term, quorum};
use crate::sim::notation::{Pattern, ServerPattern};

pub(super) struct Problem<'a> {
    pub(super) tree: LogTree<'a>,
    pub(super) servers: Vec<Demand>,
    /// The terms that must have had a leader, in ascending order.
    pub(super) terms: Vec<LedTerm>,
    pub(super) majority: usize,
}

/// The constraints on one server's final state.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Demand {
    /// The logs that the server may end with.
    pub(super) logs: LogSet,
    /// The last term in which the server may vote or receive entries.
    pub(super) last_term: Term,
    pub(super) leads: Leadership,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Leadership {
    None,
    /// The server must end as the leader of [`Demand::last_term`].
    InLastTerm,
    /// The server must end as a leader, but the user did not say of which term.
    InAnyTerm,
}

/// A term that must have had a leader.
#[derive(Clone, Copy)]
pub(super) struct LedTerm {
    pub(super) term: Term,
    /// The term's leader, if it still leads in the final state.
    pub(super) leader: Option<usize>,
    /// If the term has entries: the leader's log when it was elected, and after it appended all of them.
    pub(super) logs: Option<(usize, usize)>,
}

impl<'a> Problem<'a> {
    /// Returns `None` if the logs have too many terms.
    pub(super) fn new(pattern: &'a Pattern) -> Option<Problem<'a>> {
        let tree = LogTree::new(pattern.servers.iter().filter_map(|server| server.entries.as_deref()))?;

        let mut terms: Map<Term, LedTerm> = Map::new();
        // The longest log of each term comes last.
        for (whole, log) in tree.logs.iter().enumerate() {
            let Some(&term) = log.last() else { continue };
            let before = tree.place(&log[..log.partition_point(|entry| *entry < term)]);
            terms.insert(term, LedTerm { term, leader: None, logs: Some((before, whole)) });
        }

        for (leader, server) in pattern.servers.iter().enumerate().filter(|(_, server)| server.leads()) {
            if let Some(term) = server.term {
                terms.get_or_insert(term, LedTerm { term, leader: None, logs: None }).leader = Some(leader);
            }
        }

        Some(Problem {
            servers: pattern.servers.iter().map(|server| Demand::new(server, &tree)).collect(),
            terms: terms.into_iter().map(|(_, term)| term).collect(),
            majority: quorum::majority_of(pattern.servers.len() as u32) as usize,
            tree,
        })
    }
}

impl Demand {
    fn new(server: &ServerPattern, tree: &LogTree) -> Demand {
        let any_log = at_most(tree.logs.len() - 1);
        let last_term = match server.term {
            // A candidate has voted for itself, so it cannot have helped a leader of its own term.
            Some(term) if server.role == Some(RoleName::Candidate) => Term(term.0.saturating_sub(1)),
            term => term.unwrap_or(Term(u64::MAX)),
        };
        let leads = match (server.leads(), server.term) {
            (false, _) => Leadership::None,
            (true, Some(_)) => Leadership::InLastTerm,
            (true, None) => Leadership::InAnyTerm,
        };

        Demand {
            logs: server.entries.as_ref().map_or(any_log, |log| only(tree.place(log))),
            last_term,
            leads,
        }
    }
}

//! What a typed state demands of a run.

use super::log_tree::{LogSet, LogTree, at_most, only};
use crate::collections::Map;
use crate::raft::{RoleName, Term, quorum};
use crate::sim::notation::{Pattern, ServerPattern};

pub(super) struct Problem<'a> {
    pub(super) tree: LogTree<'a>,
    pub(super) servers: Vec<Demand>,
    /// In ascending order.
    pub(super) terms: Vec<LedTerm>,
    pub(super) majority: usize,
}

/// How one server has to end.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Demand {
    /// The logs with which it may end.
    pub(super) logs: LogSet,
    /// The last term in which it may vote or receive entries.
    pub(super) last_term: Term,
    pub(super) leads: Leadership,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Leadership {
    None,
    /// It leads [`Demand::last_term`].
    InLastTerm,
    /// It leads a term that was not typed.
    InAnyTerm,
}

/// A term that must have had a leader.
#[derive(Clone, Copy)]
pub(super) struct LedTerm {
    pub(super) term: Term,
    /// Its leader, if that still leads.
    pub(super) leader: Option<usize>,
    /// If it has entries: the leader's log at its election, and with all of them.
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
            // It has voted for itself in its own term.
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

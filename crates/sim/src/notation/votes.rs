//! The votes of a typed state. A term that has a leader or an entry has had its election, so a majority has used its
//! votes (§5.2). If the state forgets them, a rival can win that term again.

use super::example_logs::with_example_logs;
use super::pasted::without_typed;
use super::server_pattern::end_of;
use super::{ServerPattern, ServerShorthand, shorthand_parser};
use std::collections::BTreeSet;
use std::fmt;
use wavetank_raft::{RoleName, ServerId, Term};

/// The servers with which a run starts, and whom each has voted for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VotedState {
    /// Their roles, terms and logs.
    pub servers: Vec<ServerShorthand>,
    /// The votes that the shorthand spells out. A leader's or candidate's own needs no mention.
    pub votes: Vec<Option<ServerId>>,
}

impl fmt::Display for VotedState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let write = |(server, vote): (&ServerShorthand, &Option<ServerId>)| match vote {
            Some(vote) => format!("{server} v{}", vote.number()),
            None => server.to_string(),
        };
        f.write_str(&self.servers.iter().zip(&self.votes).map(write).collect::<Vec<_>>().join(" / "))
    }
}

impl VotedState {
    /// Reads the shorthand of a run's start.
    pub fn parse(text: &str) -> Result<VotedState, String> {
        let servers = shorthand_parser::read(without_typed(text))
            .map_err(|why| wavetank_base::spelling::shortened(why.into()))?;
        Ok(VotedState::of(&servers))
    }

    pub(super) fn of(servers: &[ServerPattern]) -> VotedState {
        VotedState {
            servers: with_example_logs(servers).iter().map(ServerPattern::filled).collect(),
            votes: servers.iter().map(|it| it.vote).collect(),
        }
    }

    pub(super) fn vote_of(&self, state: &ServerShorthand) -> Option<ServerId> {
        let stands = matches!(state.role, Some(RoleName::Leader | RoleName::Candidate));
        stands.then_some(state.server).or(self.votes.get(state.server.slot()).copied().flatten())
    }

    /// Returns the terms that have a leader or an entry, and that another server could still win.
    pub fn list_contested_terms(&self) -> impl Iterator<Item = Term> {
        let of_entries = self.servers.iter().flat_map(|it| it.entries.iter().copied());
        let terms = BTreeSet::from_iter(of_entries.chain(self.servers.iter().map(|it| it.term)));
        terms.into_iter().filter(|term| self.is_contested(*term))
    }

    /// Fills in the votes of each contested term, if that settles it.
    #[must_use]
    pub fn with_assumed_votes(&self) -> VotedState {
        let mut settled = self.clone();
        for term in self.list_contested_terms() {
            let Some(winner) = self.find_winner(term) else { continue };
            let mut assumed = settled.clone();
            for voter in self.servers.iter().filter(|it| it.term == term && self.vote_of(it).is_none()) {
                if end_of(voter.entries_before_term(term)) <= end_of(winner.entries_before_term(term)) {
                    assumed.votes[voter.server.slot()] = Some(winner.server);
                }
            }
            if !assumed.is_contested(term) {
                settled = assumed;
            }
        }
        settled
    }

    /// Returns a term's leader, or else the first server with most of its entries.
    /// That server can't start another election in the term.
    fn find_winner(&self, term: Term) -> Option<&ServerShorthand> {
        let leads = |it: &ServerShorthand| it.term == term && it.role == Some(RoleName::Leader);
        let known = self.servers.iter().rev().filter(|it| leads(it) || it.entries.contains(&term));
        known.max_by_key(|it| (leads(it), it.entries.iter().filter(|entry| **entry == term).count()))
    }

    fn is_contested(&self, term: Term) -> bool {
        let Some(winner) = self.find_winner(term) else { return false };
        // A leader of an earlier term can still extend a rival's log.
        let logs_may_grow = self.servers.iter().any(|it| it.term < term && it.role == Some(RoleName::Leader));
        let may_vote = |voter: &ServerShorthand, rival: &ServerShorthand| {
            let is_free = voter.term < term
                || voter.term == term && self.vote_of(voter).is_none_or(|it| it == rival.server);
            let stays_ahead = voter.entries.contains(&term)
                || !logs_may_grow
                    && winner.entries.starts_with(&voter.entries)
                    && end_of(&voter.entries) > end_of(&rival.entries);
            is_free && !stays_ahead
        };

        let mut rivals = self
            .servers
            .iter()
            .filter(|it| it.term < term || it.term == term && it.role == Some(RoleName::Candidate));
        rivals.any(|rival| {
            2 * self.servers.iter().filter(|voter| may_vote(voter, rival)).count() > self.servers.len()
        })
    }
}

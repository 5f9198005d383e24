//! One server's state as the user entered it, with omitted fields left unknown.

use super::ServerShorthand;
use crate::i18n::{LocalizedText, say};
use crate::raft::{Index, RoleName, ServerId, Term};

/// A partial description of one server's state.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ServerPattern {
    /// The server's id.
    pub server: ServerId,
    /// The server's name in the input.
    pub name: String,
    /// The role, or `None` if the server has crashed. Defaults to follower, the role after a restart.
    pub role: Option<RoleName>,
    /// currentTerm.
    pub term: Option<Term>,
    /// The terms of the log entries. `None` for `*`, which matches any log.
    pub entries: Option<Vec<Term>>,
    /// commitIndex.
    pub commit: Option<Index>,
    /// votedFor, if it was given.
    pub vote: Option<ServerId>,
    /// The name with its brackets, if it has them.
    pub(super) label: Option<String>,
}

impl ServerPattern {
    /// A follower of which nothing else is known.
    pub(super) fn any(server: ServerId) -> ServerPattern {
        let (name, role) = (server.to_string(), Some(RoleName::Follower));
        ServerPattern { server, name, role, term: None, entries: None, commit: None, vote: None, label: None }
    }

    /// Returns the name as the user typed it, for messages.
    #[must_use]
    pub fn label(&self) -> &str {
        self.label.as_ref().unwrap_or(&self.name)
    }

    /// Checks that this server's state is possible, regardless of the other servers.
    pub(super) fn check(&self) -> Result<(), LocalizedText> {
        let ServerPattern { server, role, term, commit, .. } = *self;
        let entries = self.entries.as_deref().unwrap_or_default();
        if !entries.is_sorted() {
            return Err(say!("error-state-terms-fall", server));
        }
        if let Some(term) = term.filter(|term| *term < self.last_term()) {
            return Err(say!("error-state-later-entry", server, term));
        }
        if let Some(commit) = commit.filter(|commit| commit.0 > entries.len() as u64) {
            return Err(say!("error-state-commits-more", server, commit, entries = entries.len()));
        }
        if term == Some(Term(0)) && matches!(role, Some(RoleName::Leader | RoleName::Candidate)) {
            return Err(say!("error-state-term-0", server));
        }
        Ok(())
    }

    /// Checks that this server's vote is possible in a cluster of `servers`.
    pub(super) fn check_vote(&self, servers: usize) -> Result<(), LocalizedText> {
        let stands = matches!(self.role, Some(RoleName::Leader | RoleName::Candidate));
        match self.vote {
            Some(vote) if vote.slot() >= servers => {
                Err(say!("error-state-vote-unknown", server = self.server, vote))
            }
            Some(vote) if stands && vote != self.server => {
                Err(say!("error-state-vote-own", server = self.server))
            }
            _ => Ok(()),
        }
    }

    /// Whether the server is a leader.
    #[must_use]
    pub fn leads(&self) -> bool {
        self.role == Some(RoleName::Leader)
    }

    pub(super) fn last_term(&self) -> Term {
        self.entries.iter().flatten().last().copied().unwrap_or_default()
    }

    pub(super) fn filled(&self) -> ServerShorthand {
        let ServerPattern { server, role, term, commit, .. } = *self;
        let least = Term(u64::from(matches!(role, Some(RoleName::Leader | RoleName::Candidate))));
        let (entries, term) =
            (self.entries.clone().unwrap_or_default(), term.unwrap_or(self.last_term().max(least)));
        ServerShorthand { server, role, term, covered: 0, entries, commit: commit.unwrap_or_default() }
    }

    pub(super) fn fits(&self, state: &ServerShorthand) -> bool {
        let is_down = self.role.is_none();
        (is_down || self.role == state.role && self.commit.is_none_or(|commit| commit == state.commit))
            && self.term.is_none_or(|term| term == state.term)
            && self.entries.as_ref().is_none_or(|entries| *entries == state.entries)
    }
}

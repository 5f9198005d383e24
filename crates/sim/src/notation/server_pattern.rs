//! One server's state as the user entered it, with omitted fields left unknown.

use super::ServerShorthand;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, RoleName, ServerId, Term};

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
    /// The term and index of the last entry, if nothing else is known of the log.
    pub last_entry: Option<(Term, Index)>,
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
        ServerPattern {
            server,
            name,
            role,
            term: None,
            entries: None,
            last_entry: None,
            commit: None,
            vote: None,
            label: None,
        }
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
        if let Some((commit, (_, last_index))) = commit.zip(self.log_end())
            && commit > last_index
        {
            return Err(say!("error-state-commits-more", server, commit, entries = last_index));
        }
        if term == Some(Term(0)) && matches!(role, Some(RoleName::Leader | RoleName::Candidate)) {
            return Err(say!("error-state-term-0", server));
        }
        Ok(())
    }

    /// Checks that the commitIndex has a log to refer to, and the vote a fitting server among `servers`. A fault here
    /// is one of the text, and does not show that the state cannot occur.
    pub(super) fn check_references(&self, servers: usize) -> Result<(), LocalizedText> {
        if self.log_end().is_none() && self.commit > Some(Index(0)) {
            return Err(say!("error-state-commit-no-log", server = self.server));
        }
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

    /// The term and index of the last entry, if they are known. They are all that a voter compares (§5.4.1).
    #[must_use]
    pub fn log_end(&self) -> Option<(Term, Index)> {
        self.entries.as_deref().map(end_of).or(self.last_entry)
    }

    pub(super) fn last_term(&self) -> Term {
        self.log_end().unwrap_or_default().0
    }

    pub(super) fn filled(&self) -> ServerShorthand {
        let ServerPattern { server, role, term, commit, .. } = *self;
        let least = Term(u64::from(matches!(role, Some(RoleName::Leader | RoleName::Candidate))));
        let (entries, term) =
            (self.entries.clone().unwrap_or_default(), term.unwrap_or(self.last_term().max(least)));
        let commit = commit.filter(|_| self.entries.is_some()).unwrap_or_default();
        ServerShorthand { server, role, term, covered: 0, entries, commit }
    }

    pub(super) fn fits(&self, state: &ServerShorthand) -> bool {
        let is_down = self.role.is_none();
        (is_down || self.role == state.role && self.commit.is_none_or(|commit| commit == state.commit))
            && self.term.is_none_or(|term| term == state.term)
            && self.entries.as_ref().is_none_or(|entries| *entries == state.entries)
            && self.last_entry.is_none_or(|last| last == end_of(&state.entries))
    }
}

/// The term and index of a log's last entry. These pairs order logs by how up to date they are (§5.4.1).
pub(super) fn end_of(entries: &[Term]) -> (Term, Index) {
    (entries.last().copied().unwrap_or_default(), Index(entries.len() as u64))
}

//! The state as it was read, which the sheet shows before its answers.

use serde::Serialize;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, RoleName, Term};
use wavetank_sim::notation::ServerPattern;

/// What the text says about one server. `None` is a value that it leaves out, or the role of a crashed server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct ServerAsRead {
    name: String,
    role: Option<RoleName>,
    term: Option<Term>,
    commit_index: Option<Index>,
    log: Option<Vec<Term>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_log_term: Option<Term>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_log_index: Option<Index>,
}

impl ServerAsRead {
    pub(super) fn of(server: &ServerPattern) -> ServerAsRead {
        ServerAsRead {
            name: server.label().into(),
            role: server.role,
            term: server.term,
            commit_index: server.commit,
            log: server.entries.clone(),
            last_log_term: server.last_entry.map(|(term, _)| term),
            last_log_index: server.last_entry.map(|(_, index)| index),
        }
    }

    pub(super) fn describe(&self) -> LocalizedText {
        let role = match self.role {
            Some(RoleName::Follower) => "follower",
            Some(RoleName::PreCandidate) => "preCandidate",
            Some(RoleName::Candidate) => "candidate",
            Some(RoleName::Leader) => "leader",
            None => "crashed",
        };
        let log = match self.log.as_deref() {
            None if self.last_log_term.is_some() => "last",
            None => "any",
            Some([]) => "empty",
            Some(_) => "terms",
        };
        let terms: Vec<String> = self.log.iter().flatten().map(Term::to_string).collect();

        say!(
            "sheet-server",
            server = self.name.as_str(),
            role,
            has_term = self.term.is_some(),
            term = self.term.unwrap_or_default(),
            has_commit = self.commit_index.is_some(),
            commit = self.commit_index.unwrap_or_default(),
            log,
            last_term = self.last_log_term.unwrap_or_default(),
            last_index = self.last_log_index.unwrap_or_default(),
            terms = terms.join(" "),
        )
    }
}

//! A server's decision, with the values that its rules compared.

use crate::raft::{Index, ServerId, ServerSet, Term};
use crate::ui::picture::logs::view_model::LogCellView;

#[derive(Clone, Debug, PartialEq)]
pub enum ServerDecisionView {
    Append(AppendEntriesView),
    Next(NextIndexChangeView),
    Compare(RequestValueComparisonView),
    Count(QuorumTally),
}

/// An AppendEntries at its receiver (§5.3).
#[derive(Clone, Debug, PartialEq)]
pub struct AppendEntriesView {
    pub from: Option<ServerId>,
    pub prev_index: Index,
    pub prev_term: Term,
    /// The term of the receiver's entry at `prev_index`, if it has one.
    pub own_term: Option<Term>,
    pub entries: Vec<LogCellView>,
    pub is_accepted: bool,
}

/// A leader's nextIndex for a follower, after a reply.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct NextIndexChangeView {
    pub follower: ServerId,
    pub from: Index,
    pub to: Index,
}

/// One of two values that were compared.
#[derive(Clone, Debug, PartialEq)]
pub struct RuleComparisonOperand {
    pub server: ServerId,
    /// A caption that says which of the server's values this is.
    pub title: String,
    pub text: String,
    /// A shorter form of `text`, for small screens.
    pub short: String,
    pub term: Option<Term>,
    /// The log index, if the value is a log entry.
    pub index: Option<Index>,
}

/// A value from a request, compared with the receiver's own.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestValueComparisonView {
    pub theirs: RuleComparisonOperand,
    pub sign: &'static str,
    pub own: RuleComparisonOperand,
    pub is_vote: bool,
    pub is_accepted: bool,
}

/// The votes for a candidate, or the copies of an entry, counted against the voters.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct QuorumTally {
    /// The candidate or leader that counts.
    pub server: ServerId,
    /// The entry whose copies are counted, or `None` if votes are counted.
    pub index: Option<Index>,
    pub counted: ServerSet,
    pub voters: ServerSet,
    /// The old voters, during joint consensus (§6).
    pub outgoing: ServerSet,
}

impl ServerDecisionView {
    /// Returns the log entries that the decision involves, each with whether it was counted rather than
    /// compared.
    pub fn list_cells(&self) -> Vec<(ServerId, Index, bool)> {
        match self {
            ServerDecisionView::Compare(RequestValueComparisonView { theirs, own, .. }) => [theirs, own]
                .into_iter()
                .filter_map(|value| Some((value.server, value.index?, false)))
                .collect(),
            ServerDecisionView::Count(QuorumTally { index: Some(index), counted, .. }) => {
                counted.iter().map(|id| (id, *index, true)).collect()
            }
            _ => Vec::new(),
        }
    }
}

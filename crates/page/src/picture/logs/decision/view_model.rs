//! A server's decision, with the values that its rules compared.

use crate::picture::logs::view_model::LogCellView;
use wavetank_explain::sentences::majority_overlap::{CountedGroup, GroupCriterion};
use wavetank_raft::{Index, ServerId, Term};

#[derive(Clone, Debug, PartialEq)]
pub enum ServerDecisionView {
    Append(AppendEntriesView),
    Compare(RequestComparisonView),
    /// The votes for a candidate, or the acknowledgements of an entry.
    Count(CountedGroup),
}

/// An AppendEntries (§5.3).
#[derive(Clone, Debug, PartialEq)]
pub struct AppendEntriesView {
    /// The leader and the follower. `None` in a test's verdict, where the student's server has decided.
    pub link: Option<(ServerId, ServerId)>,
    pub prev_index: Index,
    pub prev_term: Term,
    pub entries: Vec<LogCellView>,
    /// leaderCommit, if it is news to the follower.
    pub leader_commit: Option<Index>,
    /// `None` while the request is on its way.
    pub check: Option<ConsistencyCheckView>,
}

/// The result of a follower's consistency check.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ConsistencyCheckView {
    /// The term of the follower's entry at prevLogIndex, if it has one.
    pub own_term: Option<Term>,
    pub is_accepted: bool,
}

/// A value from a request, and the receiver's own.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum ComparedValues {
    /// The request's term, and currentTerm.
    Terms { theirs: Term, own: Term },
    /// lastLogTerm and lastLogIndex, and those of the voter's log (§5.4.1).
    LogEnds { theirs: (Term, Index), own: (Term, Index) },
    /// votedFor, which is not the candidate (§5.2).
    Vote { voted_for: ServerId },
}

/// A request that was decided by one comparison.
#[derive(Clone, Debug, PartialEq)]
pub struct RequestComparisonView {
    /// The request's selector in the message catalogue.
    pub kind: &'static str,
    pub from: ServerId,
    pub to: ServerId,
    pub values: ComparedValues,
    pub is_vote: bool,
    pub is_accepted: bool,
}

/// How a decision marks a log entry.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum DecisionCellMark {
    Compared,
    Counted,
}

impl ServerDecisionView {
    /// Returns the entry of a server's log that was compared or counted.
    pub fn find_mark(&self, server: ServerId) -> Option<(Index, DecisionCellMark)> {
        match *self {
            ServerDecisionView::Compare(RequestComparisonView {
                from,
                to,
                values: ComparedValues::LogEnds { theirs, own },
                ..
            }) => {
                let (_, (_, index)) =
                    [(from, theirs), (to, own)].into_iter().find(|(id, _)| *id == server)?;
                Some((index, DecisionCellMark::Compared))
            }
            ServerDecisionView::Count(CountedGroup {
                criterion: GroupCriterion::Acknowledged { index, .. },
                servers,
                ..
            }) if servers.contains(server) => Some((index, DecisionCellMark::Counted)),
            _ => None,
        }
    }
}

//! An independent model checker for Figure 2 of the Raft paper (Ongaro and Ousterhout, extended version,
//! 2014). It cross-checks Wavetank's search, with which it shares a specification but no code.
//!
//! Start at [`search`], a plain breadth-first search. A [`ClusterState`] holds the servers' variables and the
//! delayed messages, and a [`SearchStep`] leads to the next. `state_transitions.rs` can be read beside the figure. The
//! properties are the five of Figure 3 ([`Property`]).
//!
//! # Steps
//!
//! A step is one of: an election timeout; a RequestVote or AppendEntries with its reply; a client's command;
//! a crash with its restart; holding or releasing a message. A leader sends either everything from nextIndex,
//! or an empty heartbeat. A request or its reply can be held, and a released request is answered in the same
//! step. Writes are durable at once. A new leader appends no entry.
//!
//! # Where the paper leaves a choice
//!
//! - A candidate may ask a server again until it has its vote (§5.5). Refusals are remembered only without
//!   `quorumOfAll`, where they count.
//! - Without `quorumOfAll`, a candidate's own vote is at first the only answer, and so a majority.
//! - nextIndex stays above matchIndex, a late reply never lowers matchIndex, and commitIndex never decreases.
//! - A leader ignores AppendEntries of its own term, which occur only with a rule off. So no rule of this
//!   model violates Leader Append-Only. A leader that keeps its role in a higher term leads that term.
//! - A heartbeat's "last new entry" is the one at prevLogIndex. Without `heartbeatChecked`, prevLogIndex is
//!   ignored, and commitIndex rises to leaderCommit or the end of the log.
//! - Without `truncateOnlyOnConflict`, a heartbeat deletes the entries after prevLogIndex.
//! - Without both `lastTermFirst` and `lengthBreaksTies`, only the terms of the last entries are compared.
//!   Without both `truncateOnlyOnConflict` and `deleteConflicts`, a conflict deletes nothing.
//! - The commit rule is evaluated whenever a leader's log, role or matchIndex changes. An entry is committed
//!   when commitIndex passes it, and not by being written below commitIndex later.
//! - An entry's commit term is the lowest term of a server whose commitIndex reached it. Leader Completeness
//!   applies to the leaders at that time or later. If two entries were committed at one index, it applies to
//!   the first.
//! - Log Matching compares the logs of one state. The other properties cover the whole history.
//! - A held reply is discarded if it answers a request of an earlier term and carries no higher term, since
//!   its receiver would drop it. It is kept if stale replies count, or if a server may forget its term.
//!
//! A command is identified by its index, its term, and which of that term's leaders accepted it, so that two
//! leaders of one term accept different commands. Servers see only the term.

#![allow(missing_docs, reason = "its names are those of Figure 2, and only tests use it")]

mod property;
mod rule_switches;
mod search;
mod search_step;
mod state;
mod state_encoding;
mod state_transitions;
mod visited_states;

pub use property::{Property, PropertySet};
pub use rule_switches::{Rule, Rules};
pub use search::{SearchBounds, SearchConfig, SearchGoal, SearchResult, StopReason, search};
pub use search_step::{RpcDelivery, SearchStep, apply, enabled_steps};
pub use state::{
    ClusterState, CommittedEntry, Entry, Index, Log, Message, MessageBody, Role, Server, ServerId, ServerSet,
    Term, TermLeaders,
};

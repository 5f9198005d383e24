//! The Raft protocol as a pure state machine, written to be read beside the paper.
//!
//! A [`Node`] takes one [`Input`] and returns [`Effect`]s. It has no clock, no I/O and no random numbers. The
//! caller delivers messages, owns the disk, runs the timers, and reports the results as further inputs.
//!
//! **Every effect of a step is carried out, in order, before the next step of that node.** A message with a
//! write token waits until that write is durable.
//!
//! # Reading order
//!
//! In comments, § is a section of the paper (Ongaro and Ousterhout, "In Search of an Understandable Consensus
//! Algorithm", extended version, 2014), and D is a section of Ongaro's dissertation. The first five rows
//! cover Figure 2.
//!
//! | read | for |
//! |---|---|
//! | [`node`], [`role`] | a server's state, and the rules for all servers (§5.1) |
//! | [`message`] | the arguments and results of the RPCs |
//! | `election.rs` | RequestVote, and the rules for candidates (§5.2, §5.4.1) |
//! | `replication.rs` | AppendEntries, and the rules for leaders (§5.3, §5.4.2) |
//! | [`persistence`], `requests.rs` | disk writes, and the messages that wait for them (D3.8) |
//! | [`config`], `membership.rs` | membership changes (§6, D4) |
//! | [`snapshots`] | log compaction and InstallSnapshot (§7, D5) |
//! | `reads.rs` | ReadIndex and leases (§8, D6.4) |
//! | `transfer.rs` | leadership transfer (D3.10) |
//! | [`types`], [`log`], [`quorum`] | terms and indexes, the log's storage, majorities |
//! | [`interface`], [`options`], [`rules`] | inputs and effects, settings, the rules' switches |
//! | `overwrite.rs`, `canonical.rs` | not Raft: setting a node's state from outside, and support for the search |
//!
//! # Guards and choices
//!
//! Every [`Rule`] can be switched off, to show what breaks without it. So decisions go through three calls.
//! To read the code as correct Raft, use the middle column:
//!
//! | call | normally | with the rule off |
//! |---|---|---|
//! | `step.guard(rule, condition, ..)` | `condition` | `true` |
//! | `step.enforces(rule, ..)` | `true` | `false` |
//! | `step.choose(rule, right, wrong)` | `right` | `wrong` |
//!
//! The omitted arguments are the compared values, which serve only to explain the decision.
//!
//! # Example
//!
//! A server times out and becomes a candidate. Its vote for itself has to reach the disk.
//!
//! ```
//! use wavetank_raft::{Configuration, DurableState, Effect, Input, Node, Options, Rules, ServerId, Term, Timer, Unobserved};
//!
//! let s1 = ServerId::new(1).expect("servers are S1 to S9");
//! let disk = DurableState::new(Configuration::of_first(3));
//! let mut node = Node::new(s1, Options::default(), &disk, Rules::ALL_ON, &mut Unobserved);
//!
//! let mut effects = Vec::new();
//! node.step(Input::Fired(Timer::Election), Rules::ALL_ON, &mut Unobserved, &mut effects);
//! assert_eq!((node.term(), node.voted_for()), (Term(1), Some(s1)));
//! assert!(effects.iter().any(|effect| matches!(effect, Effect::Persist(_))));
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod canonical;
pub mod config;
mod election;
pub mod interface;
pub mod log;
mod membership;
pub mod message;
pub mod node;
pub mod options;
mod overwrite;
pub mod persistence;
pub mod quorum;
mod reads;
mod replication;
mod requests;
pub mod role;
pub mod rules;
pub mod snapshots;
mod transfer;
pub mod types;

pub use config::{ConfigChange, ConfigChangeError, Configuration};
pub use interface::{Effect, Input, RefusalReason};
pub use log::{Entries, Entry, Log, Payload};
pub use message::{AppendOutcome, ConflictHint, Message, MessageBody, SnapshotChunk, SnapshotOutcome};
pub use node::Node;
pub use options::{Backtracking, Options, TimerRange};
pub use overwrite::NodeState;
pub use persistence::{DiskWrite, DurableState, HardState, LogSuffix, SnapshotWrite};
pub use role::{
    CatchUp, CatchUpStatus, FollowerProgress, FollowerRead, LeaderState, LeadershipTransfer, Lease,
    PendingRead, ReplicationMode, Role, RoleName,
};
pub use rules::{Guard, GuardObserver, GuardValue, Rule, Rules, Unobserved};
pub use snapshots::Snapshot;
pub use types::{
    HeartbeatRound, Index, MAX_SERVERS, ReadId, ReadMode, ServerId, ServerSet, Term, Timer, WriteToken,
};

//! Small summaries of interned servers, messages and histories. They are computed once, and read in the
//! search's inner loop.

use super::model_server::ModelServer;
use super::permutations::hash_without_ids;
use super::safety_history::SafetyHistory;
use wavetank_check::goal::GoalMemory;
use wavetank_raft::{FollowerProgress, Message, MessageBody, Node, Role};

/// The facts about a server that decide which steps are possible.
#[derive(Clone, Copy, Debug)]
pub(super) struct ModelServerSummary {
    pub(super) up: bool,
    pub(super) leads: bool,
    /// Whether the server is a running leader or candidate.
    pub(super) sends_requests: bool,
    pub(super) term: u64,
    /// The term that would survive a crash.
    pub(super) durable_term: u64,
    pub(super) last_index: u64,
    /// The peers to which this leader has entries to send, one bit each.
    pub(super) lagging_peers: u16,
    /// A hash that does not change when server ids are permuted.
    pub(super) hash_without_ids: u64,
}

/// The endpoints and terms of a message in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct ModelMessageSummary {
    pub(super) from: u8,
    pub(super) to: u8,
    pub(super) is_request: bool,
    pub(super) term: u64,
    /// For a reply, the term of its request. Otherwise `u64::MAX`.
    pub(super) asked: u64,
}

/// The parts of the history that every step reads.
#[derive(Clone, Copy, Debug)]
pub(super) struct SafetyHistorySummary {
    pub(super) restarts: u8,
    pub(super) misled: u8,
    pub(super) memory: GoalMemory,
    /// The earliest term that the history mentions.
    pub(super) earliest: u64,
}

impl SafetyHistorySummary {
    pub(super) fn of(past: &SafetyHistory) -> SafetyHistorySummary {
        let commits = past.committed.iter().map(|(_, in_term)| in_term.0).filter(|&term| term > 0);
        let earliest = past.leaders.keys().map(|term| term.0).chain(commits).min().unwrap_or(u64::MAX);
        SafetyHistorySummary { restarts: past.restarts, misled: past.misled, memory: past.memory, earliest }
    }
}

impl ModelMessageSummary {
    pub(super) fn of(message: &Message) -> ModelMessageSummary {
        let asked = match message.body {
            MessageBody::RequestVoteReply { asked, .. } | MessageBody::AppendEntriesReply { asked, .. } => {
                asked.0
            }
            // Other messages never count as stale.
            _ => u64::MAX,
        };
        let from = message.from.slot() as u8;
        let to = message.to.slot() as u8;
        ModelMessageSummary { from, to, is_request: message.is_request(), term: message.term.0, asked }
    }
}

impl ModelServerSummary {
    pub(super) fn of(local: &ModelServer) -> ModelServerSummary {
        let node = &local.node;
        ModelServerSummary {
            up: local.up,
            leads: local.up && node.is_leader(),
            sends_requests: local.up && !matches!(node.role(), Role::Follower { .. }),
            term: node.term().0,
            durable_term: local.term_on_disk().0,
            last_index: node.log().last_index().0,
            lagging_peers: lagging_peers(node),
            hash_without_ids: hash_without_ids(local),
        }
    }
}

/// Returns the peers to which a leader has entries to send, one bit each.
fn lagging_peers(node: &Node) -> u16 {
    let Some(leading) = node.leadership() else { return 0 };
    let behind = |peer: &FollowerProgress| peer.next <= node.log().last_index();
    (0..).zip(&leading.progress).filter(|(_, peer)| behind(peer)).fold(0, |bits, (slot, _)| bits | 1 << slot)
}

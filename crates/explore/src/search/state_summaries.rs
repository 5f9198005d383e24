//! Small summaries of interned servers, messages and histories. They are computed once, and read in the
//! search's inner loop.

use super::model_server::Local;
use super::permutations::nameless;
use super::safety_history::Past;
use crate::check::goal::Memory;
use crate::raft::{Body, Message, Node, Progress, Role};

/// The facts about a server that decide which steps are possible.
#[derive(Clone, Copy, Debug)]
pub(super) struct Traits {
    pub(super) up: bool,
    pub(super) leads: bool,
    /// Whether the server is a running leader or candidate.
    pub(super) asks: bool,
    pub(super) term: u64,
    /// The term that would survive a crash.
    pub(super) on_disk: u64,
    pub(super) last: u64,
    /// The peers to which this leader has entries to send, one bit each.
    pub(super) waits: u16,
    /// A hash that does not change when server ids are permuted.
    pub(super) nameless: u64,
}

/// The endpoints and terms of a message in flight.
#[derive(Clone, Copy, Debug)]
pub(super) struct Way {
    pub(super) from: u8,
    pub(super) to: u8,
    pub(super) is_request: bool,
    pub(super) term: u64,
    /// For a reply, the term of its request. Otherwise `u64::MAX`.
    pub(super) asked: u64,
}

/// The parts of the history that every step reads.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gist {
    pub(super) restarts: u8,
    pub(super) misled: u8,
    pub(super) memory: Memory,
    /// The earliest term that the history mentions.
    pub(super) earliest: u64,
}

impl Gist {
    pub(super) fn of(past: &Past) -> Gist {
        let commits = past.committed.iter().map(|(_, in_term)| in_term.0).filter(|&term| term > 0);
        let earliest = past.leaders.iter().map(|(term, _)| term.0).chain(commits).min().unwrap_or(u64::MAX);
        Gist { restarts: past.restarts, misled: past.misled, memory: past.memory, earliest }
    }
}

impl Way {
    pub(super) fn of(message: &Message) -> Way {
        let asked = match message.body {
            Body::RequestVoteReply { asked, .. } | Body::AppendEntriesReply { asked, .. } => asked.0,
            // Other messages never count as stale.
            _ => u64::MAX,
        };
        let from = message.from.slot() as u8;
        let to = message.to.slot() as u8;
        Way { from, to, is_request: message.is_request(), term: message.term.0, asked }
    }
}

impl Traits {
    pub(super) fn of(local: &Local) -> Traits {
        let node = &local.node;
        Traits {
            up: local.up,
            leads: local.up && node.is_leader(),
            asks: local.up && !matches!(node.role(), Role::Follower { .. }),
            term: node.term().0,
            on_disk: local.term_on_disk().0,
            last: node.log().last_index().0,
            waits: waits(node),
            nameless: nameless(local),
        }
    }
}

/// Returns the peers to which a leader has entries to send, one bit each.
fn waits(node: &Node) -> u16 {
    let Some(leading) = node.leadership() else { return 0 };
    let behind = |peer: &Progress| peer.next <= node.log().last_index();
    (0..).zip(&leading.progress).filter(|(_, peer)| behind(peer)).fold(0, |bits, (slot, _)| bits | 1 << slot)
}

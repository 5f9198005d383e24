//! What there is to know of servers, messages and the past before a step is chosen, read off each of them once.

use super::model_server::Local;
use super::permutations::nameless;
use super::safety_history::Past;
use crate::check::goal::Memory;
use crate::raft::{Body, Message, Node, Progress, Role};

/// What there is to know of a server before a step is chosen.
#[derive(Clone, Copy, Debug)]
pub(super) struct Traits {
    pub(super) up: bool,
    pub(super) leads: bool,
    /// Whether it sends requests.
    pub(super) asks: bool,
    pub(super) term: u64,
    /// The term that a crash would leave.
    pub(super) on_disk: u64,
    pub(super) last: u64,
    /// The peers for which entries wait, a bit each.
    pub(super) waits: u16,
    /// A fingerprint of what does not change with names.
    pub(super) nameless: u64,
}

/// What there is to know of a message on its way.
#[derive(Clone, Copy, Debug)]
pub(super) struct Way {
    pub(super) from: u8,
    pub(super) to: u8,
    pub(super) is_request: bool,
    pub(super) term: u64,
    /// The term of the request that it answers, if it answers one.
    pub(super) asked: u64,
}

/// What every step asks of the past.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gist {
    pub(super) restarts: u8,
    pub(super) misled: u8,
    pub(super) memory: Memory,
    /// The earliest term of which anything is remembered.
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
            // Of any other nothing is known: it is never past.
            _ => u64::MAX,
        };
        let (from, to) = (message.from.slot() as u8, message.to.slot() as u8);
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

/// The peers for which a leader has entries, a bit each.
fn waits(node: &Node) -> u16 {
    let Some(leading) = node.leadership() else { return 0 };
    let behind = |peer: &Progress| peer.next <= node.log().last_index();
    (0..).zip(&leading.progress).filter(|(_, peer)| behind(peer)).fold(0, |bits, (slot, _)| bits | 1 << slot)
}

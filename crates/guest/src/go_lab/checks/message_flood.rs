//! Finds the exchange that repeats in a run whose servers send messages without end.

use crate::go_lab::protocol::rpc_conversion::{RpcAsWritten, SentRpcMessage};
use crate::go_lab::step_recorder::describe_message;
use crate::judge::GuestTestFinding;
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use wavetank_raft::ServerId;

/// This many requests to one server within an election timeout are far more than heartbeats and repairs need.
const FLOOD_REQUESTS: usize = 200;

/// A request or a reply, with the time at which it was sent.
type TimedRpc = (u64, Arc<RpcAsWritten>);

/// Keeps the recent calls between each pair of servers.
pub struct FloodDetector {
    window_us: u64,
    /// By caller and callee.
    recent: BTreeMap<(ServerId, ServerId), VecDeque<TimedRpc>>,
}

impl FloodDetector {
    pub fn new(election_timeout_us: u64) -> FloodDetector {
        FloodDetector { window_us: election_timeout_us, recent: BTreeMap::new() }
    }

    /// Adds a message, and returns a finding if it is part of a flood.
    pub fn add(&mut self, at_us: u64, sent: &SentRpcMessage) -> Option<GuestTestFinding> {
        let caller = sent.caller;
        let callee = if sent.is_reply() { sent.mail.message.from } else { sent.mail.message.to };
        let recent = self.recent.entry((caller, callee)).or_default();
        recent.drain(..recent.partition_point(|(sent_us, _)| sent_us + self.window_us < at_us));
        recent.push_back((at_us, Arc::clone(&sent.source)));

        let count = recent.iter().filter(|(_, rpc)| rpc.request.is_none()).count();
        if count != FLOOD_REQUESTS {
            return None;
        }

        let ms = (at_us - recent.front()?.0).div_ceil(1000).max(1);
        let (request, at, reply) = find_commonest_exchange(recent)?;
        let has_reply = reply.is_some();
        let reply = reply.unwrap_or_default();
        let sentence = say!("lab-flood", caller, callee, count, ms, request, at, has_reply, reply);
        Some(GuestTestFinding::new(JudgeCheck::EndlessMessages, caller, sentence.into()))
    }
}

/// Returns the request that was answered alike most often, its source line, and that reply. If none was
/// answered, it is the commonest request.
fn find_commonest_exchange(recent: &VecDeque<TimedRpc>) -> Option<(String, String, Option<String>)> {
    let mut counts = BTreeMap::new();
    for (_, rpc) in recent {
        let request = rpc.request.as_ref().unwrap_or(rpc);
        let reply = rpc.request.is_some().then(|| describe_message(rpc));
        *counts.entry((describe_message(request), request.at.clone(), reply)).or_insert(0) += 1;
    }
    let commonest = counts.into_iter().max_by_key(|((.., reply), count)| (reply.is_some(), *count));
    commonest.map(|(exchange, _)| exchange)
}

//! Helpers that drive a single node in any configuration, and inspect its effects as data.
#![allow(dead_code)]

use crate::common::node_harness::*;
use crate::common::{s, set};
use std::sync::Arc;
use wavetank::raft::{
    ConfigChange, Configuration, Effect, Entry, HeartbeatRound, Index, Input, Message, MessageBody, Node,
    Options, Payload, ReadId, ReadMode, RefusalReason, Role, Rules, SnapshotChunk, SnapshotOutcome, Term,
    Timer, Unobserved,
};

/// A configuration in shorthand: `123` has three voters, `12+3` a learner besides; `124&123` is the
/// joint one on the way from 123 to 124.
pub fn members(text: &str) -> Configuration {
    let (voting, learners) = text.split_once('+').unwrap_or((text, ""));
    let (voters, outgoing) = voting.split_once('&').unwrap_or((voting, ""));
    Configuration {
        voters: set(voters),
        outgoing: set(outgoing),
        learners: set(learners),
        ..Configuration::NOBODY
    }
}

/// An entry of that term with that configuration.
pub fn change(term: u64, text: &str) -> Entry {
    Entry { term: Term(term), payload: Payload::Configuration(members(text)) }
}

/// Entries of these terms.
pub fn of_terms(terms: &str) -> Vec<Entry> {
    entries(terms).iter().cloned().collect()
}

/// Starts S1 with this configuration, and these entries on its disk.
pub fn node(options: Options, configuration: &str, term: u64, log: &[Entry]) -> NodeHarness {
    let mut bench = NodeHarness::with(options, 1, term, 0, "");
    bench.disk.log = wavetank::raft::Log::new(members(configuration));
    log.iter().for_each(|entry| bench.disk.log.push(entry.clone()));
    bench.node = Node::new(s(1), options, &bench.disk, Rules::ALL_ON, &mut Unobserved);
    bench
}

/// Like [`node`], but elected leader of the next term, with all writes complete.
pub fn leader(options: Options, configuration: &str, term: u64, log: &[Entry]) -> NodeHarness {
    let mut bench = node(options, configuration, term, log);
    elect(&mut bench);
    bench
}

/// S1 times out, and everyone votes for it.
#[track_caller]
pub fn elect(bench: &mut NodeHarness) {
    bench.step(Input::Fired(Timer::Election));
    let voters = bench.node.configuration().all_voters();
    let term = bench.node.term().0;
    if matches!(bench.node.role(), Role::PreCandidate { .. }) {
        for voter in voters.iter() {
            bench.receive(voter.number(), term, pre_yes(term + 1));
        }
    }
    bench.sync_all();
    let term = bench.node.term().0;
    for voter in voters.iter().filter(|voter| *voter != s(1)) {
        bench.receive(voter.number(), term, vote(term, true));
    }
    bench.sync_all();
    assert!(bench.node.is_leader(), "{}", bench.state());
}

/// Delivers a message, and returns the node's effects.
pub fn hear(bench: &mut NodeHarness, from: u8, term: u64, body: MessageBody) -> Vec<Effect> {
    bench.step(Input::Received(Message { from: s(from), to: s(1), term: Term(term), body }))
}

/// AppendEntries after the entry (index, term), with these entries and that leaderCommit.
pub fn append_entries((index, term): (u64, u64), new: &[Entry], leader_commit: u64) -> MessageBody {
    MessageBody::AppendEntries {
        prev_index: Index(index),
        prev_term: Term(term),
        entries: new.iter().cloned().collect(),
        leader_commit: Index(leader_commit),
        round: HeartbeatRound(0),
    }
}

/// Completes all pending writes, and returns the resulting effects.
pub fn write_all(bench: &mut NodeHarness) -> Vec<Effect> {
    let mut effects = Vec::new();
    while let Some(write) = bench.queue.pop_front() {
        let last = bench.disk.write(&write);
        effects.extend(bench.step(Input::Persisted(write.token, last)));
    }
    effects
}

pub fn pre_vote(asked: u64, last_index: u64, last_term: u64) -> MessageBody {
    MessageBody::PreVote { asked: Term(asked), last_index: Index(last_index), last_term: Term(last_term) }
}

pub fn pre_yes(asked: u64) -> MessageBody {
    MessageBody::PreVoteReply { asked: Term(asked), granted: true }
}

pub fn pre_no(asked: u64) -> MessageBody {
    MessageBody::PreVoteReply { asked: Term(asked), granted: false }
}

/// A whole snapshot in one message.
pub fn install(last_index: u64, last_term: u64, configuration: &str) -> MessageBody {
    piece(last_index, last_term, configuration, 0, b"state", true)
}

/// Builds one chunk of a snapshot.
pub fn piece(
    index: u64,
    term: u64,
    configuration: &str,
    offset: u64,
    data: &[u8],
    done: bool,
) -> MessageBody {
    MessageBody::InstallSnapshot {
        last_index: Index(index),
        last_term: Term(term),
        configuration: members(configuration),
        offset,
        data: SnapshotChunk(data.into()),
        done,
        round: HeartbeatRound(0),
    }
}

/// Builds the reply that confirms a snapshot up to `last_index`.
pub fn installed(asked: u64, last_index: u64) -> MessageBody {
    MessageBody::InstallSnapshotReply {
        asked: Term(asked),
        last_index: Index(last_index),
        offset: 0,
        outcome: SnapshotOutcome::Installed,
        round: HeartbeatRound(0),
    }
}

/// The messages to that server among these effects.
pub fn to(effects: &[Effect], peer: u8) -> Vec<&MessageBody> {
    let to_peer = effects.iter().filter_map(|effect| match effect {
        Effect::Send(message, _) if message.to == s(peer) => Some(&message.body),
        _ => None,
    });
    to_peer.collect()
}

/// Whether the effects send any message.
pub fn sends_any(effects: &[Effect]) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::Send(..)))
}

/// Whether the effects send TimeoutNow to `peer`.
pub fn sends_timeout_now(effects: &[Effect], peer: u8) -> bool {
    to(effects, peer).contains(&&MessageBody::TimeoutNow)
}

/// How many entries go to that server, all messages together.
pub fn entries_sent(effects: &[Effect], peer: u8) -> usize {
    let count = |body: &&MessageBody| match body {
        MessageBody::AppendEntries { entries, .. } => entries.len(),
        _ => 0,
    };
    to(effects, peer).iter().map(count).sum()
}

/// Returns the outcomes of all InstallSnapshot replies among the effects.
pub fn outcomes(effects: &[Effect]) -> Vec<SnapshotOutcome> {
    let replies = effects.iter().filter_map(|effect| match effect {
        Effect::Send(Message { body: MessageBody::InstallSnapshotReply { outcome, .. }, .. }, _) => {
            Some(*outcome)
        }
        _ => None,
    });
    replies.collect()
}

/// Replies with success to every AppendEntries that the effects send to `peer`.
pub fn acknowledge_all(bench: &mut NodeHarness, peer: u8, effects: &[Effect]) -> Vec<Effect> {
    let term = bench.node.term().0;
    let mut then = Vec::new();
    for body in to(effects, peer) {
        if let MessageBody::AppendEntries { prev_index, entries, round, .. } = body {
            let body = MessageBody::AppendEntriesReply {
                asked: Term(term),
                prev_index: *prev_index,
                count: entries.len() as u64,
                outcome: wavetank::raft::AppendOutcome::Success,
                round: *round,
            };
            then.extend(hear(bench, peer, term, body));
        }
    }
    then
}

/// Fires a heartbeat that `peers` acknowledge, and returns the leader's effects.
pub fn heartbeat_round(bench: &mut NodeHarness, peers: &[u8]) -> Vec<Effect> {
    let mut effects = bench.step(Input::Fired(Timer::Heartbeat));
    let sent = effects.clone();
    for peer in peers {
        let then = acknowledge_all(bench, *peer, &sent);
        effects.extend(then);
    }
    effects
}

/// An empty list of read ids.
pub const NONE: [u64; 0] = [];

/// Which reads are answered by these effects.
pub fn answered(effects: &[Effect]) -> Vec<u64> {
    let reads = effects.iter().filter_map(|effect| match effect {
        Effect::ReadReady(ReadId(id)) => Some(*id),
        _ => None,
    });
    reads.collect()
}

/// Which reads are refused by these effects.
pub fn refused_reads(effects: &[Effect]) -> Vec<u64> {
    let reads = effects.iter().filter_map(|effect| match effect {
        Effect::ReadRefused(ReadId(id), _) => Some(*id),
        _ => None,
    });
    reads.collect()
}

/// Returns the first refusal among the effects.
pub fn refusal(effects: &[Effect]) -> Option<RefusalReason> {
    effects.iter().find_map(|effect| match effect {
        Effect::Refused(why) => Some(*why),
        _ => None,
    })
}

/// Proposes a command, and returns whether the node accepted it.
pub fn accepts(bench: &mut NodeHarness) -> bool {
    let term = bench.node.term().0;
    let effects = bench.step(Input::Proposed(vec![entry(term).payload]));
    effects.iter().any(|effect| matches!(effect, Effect::Accepted(..)))
}

pub fn read(bench: &mut NodeHarness, id: u64, mode: ReadMode) -> Vec<Effect> {
    bench.step(Input::ReadAsked(ReadId(id), mode))
}

pub fn ask_change(bench: &mut NodeHarness, change: ConfigChange) -> Vec<Effect> {
    bench.step(Input::ChangeAsked(change))
}

pub fn ask_transfer(bench: &mut NodeHarness, to: u8) -> Vec<Effect> {
    bench.step(Input::TransferAsked(s(to)))
}

/// Gives the node a snapshot up to `index`, and completes its write.
pub fn compact(bench: &mut NodeHarness, index: u64) -> Vec<Effect> {
    let data: Arc<[u8]> = format!("state at {index}").into_bytes().into();
    let mut effects = bench.step(Input::SnapshotTaken(Index(index), data));
    effects.extend(write_all(bench));
    effects
}

/// Returns the last index of the node's snapshot, or 0 without one.
pub fn snapshot_index(bench: &NodeHarness) -> u64 {
    bench.node.snapshot().map_or(0, |snapshot| snapshot.index.0)
}

pub fn commit(bench: &NodeHarness) -> u64 {
    bench.node.commit().0
}

/// Whether the effects set that timer.
pub fn starts(effects: &[Effect], timer: Timer) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::SetTimer(which, _) if *which == timer))
}

/// Whether the effects include a disk write.
pub fn writes(effects: &[Effect]) -> bool {
    effects.iter().any(|effect| matches!(effect, Effect::Persist(_)))
}

//! Snapshots and log compaction (§7, D5).
//!
//! A snapshot of the state machine replaces the log up to some index. A follower that needs compacted entries
//! receives the snapshot instead, in chunks (Figure 13).

use super::config::Configuration;
use super::interface::{Effect, RefusalReason};
use super::message::{MessageBody, SnapshotChunk, SnapshotOutcome};
use super::node::{Node, StepContext};
use super::persistence::SnapshotWrite;
use super::role::{LeaderState, ReplicationMode};
use super::rules::{GuardObserver, Rule};
use super::types::{HeartbeatRound, Index, ServerId, Term};
use std::sync::Arc;

/// The state machine's state after some entry, with Raft's metadata for that entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// lastIncludedIndex: the index of the last entry that the snapshot covers.
    pub index: Index,
    /// lastIncludedTerm: the term of the last entry that the snapshot covers.
    pub term: Term,
    /// The configuration as of `index`.
    pub configuration: Configuration,
    /// The state machine, clients' sessions included. Raft does not look inside.
    pub data: Arc<[u8]>,
}

/// The part of a leader's snapshot received so far. A crash loses it, and the leader starts over.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct IncomingSnapshot {
    /// The sender's term. Chunks from different leaders must not be mixed.
    leader_term: Term,
    /// The last index that the snapshot covers.
    pub(super) index: Index,
    term: Term,
    data: Vec<u8>,
}

impl IncomingSnapshot {
    pub(super) fn received(&self) -> u64 {
        self.data.len() as u64
    }
}

/// The arguments of InstallSnapshot (Figure 13), apart from term and leaderId.
pub(super) struct InstallSnapshotArgs {
    pub(super) last_index: Index,
    pub(super) last_term: Term,
    pub(super) configuration: Configuration,
    pub(super) offset: u64,
    pub(super) data: SnapshotChunk,
    pub(super) done: bool,
    pub(super) round: HeartbeatRound,
}

impl InstallSnapshotArgs {
    /// Builds the reply to this request, which was sent in `term`.
    fn reply(&self, term: Term, outcome: SnapshotOutcome) -> MessageBody {
        let InstallSnapshotArgs { last_index, offset, round, .. } = *self;
        MessageBody::InstallSnapshotReply { asked: term, last_index, offset, outcome, round }
    }
}

// Taking a snapshot.
impl Node {
    /// Asks the state machine for a snapshot if enough entries were applied since the last one.
    pub(super) fn request_snapshot_if_due<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        let every = u64::from(self.options.snapshot_every);
        let applied = self.last_applied.0.saturating_sub(self.log.base_index().0);
        if every > 0 && applied >= every && self.pending_snapshot.is_none() {
            step.effects.push(Effect::TakeSnapshot);
        }
    }

    /// Writes the state machine's snapshot at `index` to disk, with the configuration at that index. The log
    /// is compacted only once the write is durable.
    pub(super) fn take_snapshot<O: GuardObserver>(
        &mut self,
        index: Index,
        data: Arc<[u8]>,
        step: &mut StepContext<O>,
    ) {
        let term = match self.log.get(index) {
            Some(entry) if index <= self.last_applied && self.pending_snapshot.is_none() => entry.term,
            _ => {
                step.effects.push(Effect::Refused(RefusalReason::NothingToCompact));
                return;
            }
        };

        let configuration = *self.log.configuration_at(index);
        let snapshot = Arc::new(Snapshot { index, term, configuration, data });
        self.pending_snapshot = Some((self.next_token(), Arc::clone(&snapshot)));
        step.snapshot = Some(SnapshotWrite { snapshot, keep: true });
    }

    /// Compacts the log if this server's pending snapshot has reached the disk.
    pub(super) fn compact_if_snapshot_durable(&mut self) {
        if self.pending_snapshot.as_ref().is_some_and(|(token, _)| *token <= self.writes.durable)
            && let Some((_, snapshot)) = self.pending_snapshot.take()
        {
            let Snapshot { index, term, configuration, .. } = *snapshot;
            self.log.compact(index, term, configuration, true);
            self.snapshot = Some(snapshot);
        }
    }
}

// The sender of InstallSnapshot.
impl Node {
    /// Builds the next InstallSnapshot for `peer`. Returns `None` if the log still has the entries that it
    /// needs.
    pub(super) fn snapshot_request_for(
        &self,
        peer: ServerId,
        leadership: &LeaderState,
    ) -> Option<MessageBody> {
        let progress = &leadership.progress[peer.slot()];
        let (snapshot, from) = match progress.mode {
            ReplicationMode::Snapshot { offset } => (leadership.sending.get(&peer)?, offset),
            _ if progress.next <= self.log.base_index() => (self.snapshot.as_ref()?, 0),
            _ => return None,
        };

        let size = snapshot.data.len();
        let chunk_size = self.options.snapshot_chunk as usize;
        let begin = (from as usize).min(size);
        let end = if chunk_size == 0 { size } else { size.min(begin + chunk_size) };
        Some(MessageBody::InstallSnapshot {
            last_index: snapshot.index,
            last_term: snapshot.term,
            configuration: snapshot.configuration,
            offset: begin as u64,
            data: SnapshotChunk(snapshot.data[begin..end].into()),
            done: end == size,
            round: leadership.round,
        })
    }

    /// Handles the reply to the InstallSnapshot with this `last_index` and `offset`.
    pub(super) fn handle_install_snapshot_reply<O: GuardObserver>(
        &mut self,
        from: ServerId,
        last_index: Index,
        offset: u64,
        outcome: SnapshotOutcome,
        step: &mut StepContext<O>,
    ) {
        match outcome {
            SnapshotOutcome::Stale => {}
            // What is in the snapshot is committed, so the follower's log agrees with the leader's there.
            SnapshotOutcome::Installed => {
                self.finish_sending_snapshot(from, last_index);
                self.advance_match_index(from, last_index, step);
            }
            SnapshotOutcome::More { offset: next } => {
                let Some(leadership) = self.leadership_mut() else { return };

                // Only a reply to the latest chunk counts, and only if it asks for another chunk.
                let same_snapshot =
                    leadership.sending.get(&from).is_some_and(|snapshot| snapshot.index == last_index);
                let mode = &mut leadership.progress[from.slot()].mode;
                if !same_snapshot || *mode != (ReplicationMode::Snapshot { offset }) || next == offset {
                    return;
                }

                *mode = ReplicationMode::Snapshot { offset: next };
                self.send_request(from, step);
            }
        }
    }

    /// Returns a follower to probing after it has installed the snapshot. If the leader has compacted further
    /// meanwhile, another snapshot will follow.
    fn finish_sending_snapshot(&mut self, from: ServerId, index: Index) {
        let Some(leadership) = self.leadership_mut() else { return };
        if leadership.sending.get(&from).is_some_and(|snapshot| snapshot.index == index) {
            leadership.sending.remove(&from);
            leadership.progress[from.slot()].mode = ReplicationMode::default();
        }
    }
}

// The receiver of InstallSnapshot.
impl Node {
    /// Handles InstallSnapshot. The steps are numbered as in Figure 13. Unlike the figure, it also resets the
    /// state machine (step 8) if it keeps its log's tail (step 6), which saves applying those entries.
    pub(super) fn handle_install_snapshot<O: GuardObserver>(
        &mut self,
        leader: ServerId,
        term: Term,
        request: InstallSnapshotArgs,
        step: &mut StepContext<O>,
    ) {
        // 1. Refuse a request from an older term (§5.1).
        if !step.guard(Rule::RefuseStaleAppend, term >= self.current_term, term, self.current_term) {
            self.send_to(leader, request.reply(term, SnapshotOutcome::Stale), step);
            return;
        }

        // Correct Raft never has two leaders in one term, so the paper does not cover this case.
        if self.is_leader() {
            return;
        }
        self.recognise_leader(leader, step);
        self.set_election_timer(step);
        self.record_leader_contact(step);

        // Everything up to commitIndex is here already, in the log or in a snapshot.
        let InstallSnapshotArgs { last_index, last_term, configuration, .. } = request;
        if !step.guard(
            Rule::SnapshotOnlyIfNewer,
            last_index > self.commit_index,
            last_index,
            self.commit_index,
        ) {
            self.incoming_snapshot = None;
            let write = self.pending_write_up_to(last_index);
            self.send_after(write, leader, request.reply(term, SnapshotOutcome::Installed), step);
            return;
        }

        match self.store_chunk(term, &request) {
            // 2 to 4. Collect chunks until the snapshot is complete.
            Err(offset) => self.send_to(leader, request.reply(term, SnapshotOutcome::More { offset }), step),
            // 5 to 8. Install the snapshot, and reply once it is on disk.
            Ok(data) => {
                self.install_snapshot(
                    Snapshot { index: last_index, term: last_term, configuration, data },
                    step,
                );
                let write = Some(self.next_token()).max(self.pending_hard_state_write());
                self.send_after(write, leader, request.reply(term, SnapshotOutcome::Installed), step);
            }
        }
    }

    /// Stores a chunk. Returns the snapshot's data if it is complete, or else the offset of the next chunk.
    fn store_chunk(&mut self, request_term: Term, request: &InstallSnapshotArgs) -> Result<Arc<[u8]>, u64> {
        // Chunks of any other snapshot are discarded.
        let InstallSnapshotArgs { last_index: index, last_term: term, .. } = *request;
        let mut incoming = match self.incoming_snapshot.take() {
            Some(known)
                if known.leader_term == request_term && known.index == index && known.term == term =>
            {
                known
            }
            _ => IncomingSnapshot { leader_term: request_term, index, term, data: Vec::new() },
        };

        if incoming.received() == request.offset {
            incoming.data.extend_from_slice(&request.data.0);
            if request.done {
                return Ok(incoming.data.into());
            }
        }

        let next_offset = incoming.received();
        self.incoming_snapshot = Some(incoming);
        Err(next_offset)
    }

    /// Replaces the state machine, the configuration and the start of the log with a complete snapshot (§7).
    fn install_snapshot<O: GuardObserver>(&mut self, snapshot: Snapshot, step: &mut StepContext<O>) {
        let Snapshot { index, term, configuration: received, data } = snapshot;
        let own = *self.log.configuration();
        let configuration = step.choose(Rule::SnapshotCarriesConfiguration, received, own);
        let snapshot = Arc::new(Snapshot { index, term, configuration, data });

        // If the log has the snapshot's last entry, keep the entries after it. Otherwise discard the log. Also
        // discard it if a newer snapshot of this server's own is being written, which needs a rule to be off.
        let has_last_entry = self.log.term_at(index) == Some(term);
        let is_newest = self.pending_snapshot.as_ref().is_none_or(|(_, pending)| pending.index <= index);
        let keep = step.choose(Rule::SnapshotKeepsSuffix, has_last_entry && is_newest, false);

        self.writes.last_log = self.next_token();
        if !keep {
            self.mark_log_truncated();
            self.writes.durable_index = self.writes.durable_index.min(self.commit_index).min(index);
        }
        self.log.compact(index, term, configuration, keep);

        self.commit_index = index;
        self.last_applied = index;
        self.pending_snapshot = None;
        self.snapshot = Some(Arc::clone(&snapshot));
        self.update_configuration(step);

        step.effects.push(Effect::Restore(Arc::clone(&snapshot)));
        step.snapshot = Some(SnapshotWrite { snapshot, keep });
    }
}

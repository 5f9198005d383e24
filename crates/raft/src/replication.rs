//! Log replication (§5.3) and commitment (§5.4.2).
//!
//! The file begins with Figure 2: the receiver of AppendEntries, and the leader. Flow control for the optional
//! pipelining (D10.2.2) comes last.

use super::interface::{Effect, RefusalReason};
use super::message::{AppendOutcome, ConflictHint, MessageBody};
use super::node::{Node, StepContext};
use super::options::Backtracking;
use super::quorum;
use super::role::{FollowerProgress, LeaderState, ReplicationMode, Role};
use super::rules::{GuardObserver, Rule};
use super::types::{HeartbeatRound, Index, ServerId, Term};
use super::{Entries, Entry, Payload};

/// The arguments of AppendEntries (Figure 2), apart from term and leaderId.
pub(super) struct AppendEntriesArgs {
    pub(super) prev_log_index: Index,
    pub(super) prev_log_term: Term,
    pub(super) entries: Entries,
    pub(super) leader_commit: Index,
    /// The leader's heartbeat round, which the reply echoes (D6.4).
    pub(super) round: HeartbeatRound,
}

impl AppendEntriesArgs {
    /// Builds the reply to this request, which was sent in `term`.
    #[inline]
    fn reply(&self, term: Term, outcome: AppendOutcome) -> MessageBody {
        MessageBody::AppendEntriesReply {
            asked: term,
            prev_index: self.prev_log_index,
            count: self.entries.len() as u64,
            outcome,
            round: self.round,
        }
    }
}

// Figure 2, the receiver of AppendEntries.
impl Node {
    /// Handles AppendEntries. The steps are numbered as in Figure 2.
    pub(super) fn handle_append_entries<O: GuardObserver>(
        &mut self,
        leader: ServerId,
        term: Term,
        request: AppendEntriesArgs,
        step: &mut StepContext<O>,
    ) {
        // 1. Refuse a request from an older term (§5.1). It must not reset the election timer.
        if !step.guard(Rule::RefuseStaleAppend, term >= self.current_term, term, self.current_term) {
            if !self.is_leader() && !step.enforces(Rule::AppendTimerOnlyCurrent, term, self.current_term) {
                self.set_election_timer(step);
            }
            self.send_to(leader, request.reply(term, AppendOutcome::Stale), step);
            return;
        }

        // Correct Raft never has two leaders in one term, so the paper does not cover this case.
        if self.is_leader() {
            return;
        }

        // There is a leader, so no election is needed, even if step 2 refuses the request (§5.2).
        self.recognise_leader(leader, step);
        self.set_election_timer(step);
        self.record_leader_contact(step);

        // 2. Refuse unless the entry at prevLogIndex has prevLogTerm (§5.3).
        let is_heartbeat = request.entries.is_empty();
        if !self.log_matches_at(request.prev_log_index, request.prev_log_term, is_heartbeat, step) {
            let hint = match self.options.backtracking {
                Backtracking::StepByOne => None,
                Backtracking::ConflictHints => Some(self.conflict_hint_at(request.prev_log_index)),
            };
            self.send_to(leader, request.reply(term, AppendOutcome::Mismatch { hint }), step);
            return;
        }

        // 3 and 4. Delete conflicting entries, and append the new ones (§5.3).
        let last_new = self.store_entries(request.prev_log_index, &request.entries, step);

        // 5. Advance commitIndex. A server that skips step 2 for heartbeats wrongly trusts its whole log.
        let unchecked = is_heartbeat && !step.rules.is_on(Rule::HeartbeatChecked);
        let last_matching = if unchecked { self.log.last_index() } else { last_new };
        self.follow_leader_commit(request.leader_commit, last_matching, step);

        // Success means that the log is on disk up to the last new entry, even in reply to a heartbeat.
        let write = self.pending_write_up_to(last_new);
        self.send_after(write, leader, request.reply(term, AppendOutcome::Success), step);
    }

    /// Accepts `leader` as the leader of the current term. A candidate becomes a follower again (§5.2).
    pub(super) fn recognise_leader<O: GuardObserver>(&mut self, leader: ServerId, step: &mut StepContext<O>) {
        let is_new_leader = self.leader() != Some(leader);
        if let Role::Follower { leader: known } = &mut self.role {
            *known = Some(leader);
        } else if step.enforces(Rule::CandidateStepsBack, self.current_term, self.current_term) {
            self.become_follower(Some(leader), step);
        }

        // votedFor stays, since a late RequestVote may still arrive in this term. That is decided once for each
        // leader. With the rule off, every request from the leader erases the vote.
        if self.voted_for.is_some() && (is_new_leader || !step.rules.is_on(Rule::VoteKeptWithinTerm)) {
            self.keep_vote(step);
        }
    }

    /// The consistency check (§5.3): whether the log has an entry at `index` with `term`. If so, all earlier
    /// entries match the leader's too, by the Log Matching property.
    fn log_matches_at<O: GuardObserver>(
        &self,
        index: Index,
        term: Term,
        is_heartbeat: bool,
        step: &mut StepContext<O>,
    ) -> bool {
        // A snapshot covers only committed entries, and the leader has the same ones (§7).
        if index < self.log.base_index() {
            return true;
        }

        let last_index = self.log.last_index();
        let has_entry = index <= last_index;
        let own_term = self.log.term_at(index);
        let matches = step.guard(Rule::PrevLogIndex, has_entry, index, last_index)
            && (!has_entry || step.guard(Rule::PrevLogTerm, own_term == Some(term), own_term, Some(term)));

        // A heartbeat must pass the check like any other AppendEntries.
        step.choose(Rule::HeartbeatChecked, matches, matches || is_heartbeat)
    }

    /// Returns the hint that lets the leader skip a whole term after a mismatch at `index` (end of §5.3).
    fn conflict_hint_at(&self, index: Index) -> ConflictHint {
        match self.log.term_at(index) {
            Some(term) => ConflictHint { term: Some(term), index: self.log.first_index_of_term_at(index) },
            None => ConflictHint { term: None, index: self.log.last_index().next() },
        }
    }

    /// Steps 3 and 4 of AppendEntries (§5.3): stores `entries` after `prev_index`. Returns the index of the
    /// last new entry.
    fn store_entries<O: GuardObserver>(
        &mut self,
        prev_index: Index,
        entries: &Entries,
        step: &mut StepContext<O>,
    ) -> Index {
        let last_index = self.log.last_index();
        let prev_index = prev_index.min(last_index);
        let last_new = Index(prev_index.0.saturating_add(entries.len() as u64));

        // Two entries conflict if they have the same index and different terms.
        let last_matching = self.last_matching_index(prev_index, entries);
        let conflict = last_matching < last_new && last_matching < last_index;

        // 3. Find what stays: a conflicting entry goes, with all that follow it.
        let last_kept = self.last_index_to_keep(prev_index, conflict.then_some(last_matching), step);
        if last_matching == last_new && last_kept == last_index {
            return last_new;
        }

        // 4. Continue the log from there with the entries that it lacks.
        let already_stored = (last_kept.0 - prev_index.0) as usize;
        self.replace_tail(last_kept, entries.get(already_stored..).unwrap_or(&[]), conflict, step);

        // If all entries are new, the disk write shares them with the request.
        if already_stored == 0 {
            step.shared_entries = (prev_index.next(), entries.clone());
        }
        last_new
    }

    /// Step 3 of AppendEntries (§5.3): returns the index of the last entry that is not deleted.
    fn last_index_to_keep<O: GuardObserver>(
        &self,
        prev_index: Index,
        before_conflict: Option<Index>,
        step: &mut StepContext<O>,
    ) -> Index {
        // Without a conflict, delete nothing: the request may be a delayed one, and the log longer by now.
        let last_index = self.log.last_index();
        let last_kept = before_conflict.unwrap_or(last_index);
        let last_kept = step.choose(Rule::TruncateOnlyOnConflict, last_kept, prev_index);

        // What a snapshot covers can't be deleted (§7).
        let last_kept = last_kept.max(self.log.base_index());
        match before_conflict {
            Some(_) => step.choose(Rule::DeleteConflicts, last_kept, last_index),
            None => last_kept,
        }
    }

    /// Replaces all entries after `last_kept` with `new`, and schedules the disk write.
    fn replace_tail<O: GuardObserver>(
        &mut self,
        last_kept: Index,
        new: &[Entry],
        conflict: bool,
        step: &mut StepContext<O>,
    ) {
        let truncates = last_kept < self.log.last_index();
        self.write_tail(last_kept, new, conflict, step);

        if truncates {
            self.mark_log_truncated();
        }
        if truncates || !new.is_empty() {
            self.mark_log_changed(last_kept.next(), step);
        }
    }

    /// Makes the log end with `new`. After a conflict, old entries go even beyond the last new one (§5.3).
    fn write_tail<O: GuardObserver>(
        &mut self,
        last_kept: Index,
        new: &[Entry],
        conflict: bool,
        step: &mut StepContext<O>,
    ) {
        let mut beyond = Entries::default();
        if conflict && last_kept < self.log.last_index() {
            beyond = self.log.slice(Index(last_kept.0 + new.len() as u64).next(), u64::MAX);
        }

        self.log.truncate_after(last_kept);
        self.log.extend(new);

        // The mistake is to overwrite entries in place, which leaves those beyond the new ones.
        let left = step.choose(Rule::NewTailReplacesSuffix, 0, beyond.len() as u32);
        self.log.extend(&beyond[..left as usize]);
    }

    /// Returns the index up to which the log or its snapshot already holds `entries`, which follow `prev_index`.
    #[inline]
    fn last_matching_index(&self, prev_index: Index, entries: &[Entry]) -> Index {
        let mut last_matching = prev_index;
        for entry in entries {
            let index = last_matching.next();
            if index > self.log.base_index() && self.log.term_at(index) != Some(entry.term) {
                break;
            }
            last_matching = index;
        }
        last_matching
    }

    /// Step 5 of AppendEntries (Figure 2): raises commitIndex towards leaderCommit.
    fn follow_leader_commit<O: GuardObserver>(
        &mut self,
        leader_commit: Index,
        last_new: Index,
        step: &mut StepContext<O>,
    ) {
        if leader_commit > self.commit_index {
            // Stop at the last new entry: later entries of this log may differ from the leader's.
            let up_to_last_new = leader_commit.min(last_new);
            let up_to_log_end = leader_commit.min(self.log.last_index());
            let committed = step.choose(Rule::CommitUpToLastNew, up_to_last_new, up_to_log_end);
            self.commit_index = self.commit_index.max(committed);
        }

        // Drop a partly received snapshot once the entries that it covers are committed here.
        if self.incoming_snapshot.as_ref().is_some_and(|incoming| incoming.index <= self.commit_index) {
            self.incoming_snapshot = None;
        }
    }
}

// Figure 2, rules for leaders.
impl Node {
    /// Appends clients' commands to the log and replicates them. A client gets its result only once the entry
    /// is applied (§5.3).
    pub(super) fn propose<O: GuardObserver>(&mut self, payloads: Vec<Payload>, step: &mut StepContext<O>) {
        // Other servers redirect the client to the leader, if they know it (§8).
        if !self.is_leader() {
            step.effects.push(Effect::NotLeader(self.leader()));
            return;
        }
        if let Some(to) = self.transferring() {
            step.effects.push(Effect::Refused(RefusalReason::Transferring { to }));
            return;
        }

        let first_index = self.log.last_index().next();
        for payload in payloads {
            self.log.push(Entry { term: self.current_term, payload });
        }
        self.mark_log_changed(first_index, step);
        step.effects.push(Effect::Accepted(first_index, self.current_term));

        self.replicate_to_all(step);
    }

    /// Appends an entry to the leader's own log, which only ever grows (Leader Append-Only, Figure 3).
    pub(super) fn append<O: GuardObserver>(&mut self, entry: Entry, step: &mut StepContext<O>) {
        self.log.push(entry);
        self.mark_log_changed(self.log.last_index(), step);
    }

    /// Builds the AppendEntries for `peer`, with as many entries from nextIndex on as fit (§5.3). If those
    /// were compacted, builds an InstallSnapshot instead (§7).
    pub(super) fn append_request_for(
        &self,
        peer: ServerId,
        leadership: &LeaderState,
        get_entries: impl FnOnce(Index, u64) -> Entries,
    ) -> MessageBody {
        if let Some(request) = self.snapshot_request_for(peer, leadership) {
            return request;
        }

        let progress = &leadership.progress[peer.slot()];
        let prev_index = progress.next.prev();
        let limit = u64::from(self.options.max_entries.max(1)).min(self.free_window(progress));
        MessageBody::AppendEntries {
            prev_index,
            prev_term: self.log.term_at(prev_index).unwrap_or_default(),
            entries: get_entries(progress.next, limit),
            leader_commit: self.commit_index,
            round: leadership.round,
        }
    }

    /// Accepts a follower's reply only if this server leads the term in which the request was sent (§5.1). An
    /// older reply is about a log that may have changed since.
    pub(super) fn accept_reply<O: GuardObserver>(
        &mut self,
        follower: ServerId,
        request_term: Term,
        round: HeartbeatRound,
        step: &mut StepContext<O>,
    ) -> bool {
        let term = self.current_term;
        if !self.is_leader() || !step.guard(Rule::DropStaleReplies, request_term == term, request_term, term)
        {
            return false;
        }

        self.record_reply(follower, round, step);
        true
    }

    /// Handles the reply to an AppendEntries that carried `count` entries after `prev_index`.
    pub(super) fn handle_append_entries_reply<O: GuardObserver>(
        &mut self,
        follower: ServerId,
        prev_index: Index,
        count: u64,
        outcome: AppendOutcome,
        step: &mut StepContext<O>,
    ) {
        match outcome {
            AppendOutcome::Success => {
                let last_sent = Index(prev_index.0.saturating_add(count));
                self.advance_match_index(follower, last_sent, step);
            }
            AppendOutcome::Mismatch { hint } => self.backtrack_next_index(follower, prev_index, hint, step),
            // A refusal because of the term says nothing about the follower's log.
            AppendOutcome::Stale => {}
        }
    }

    /// Updates matchIndex and nextIndex after a follower has stored the log up to `last_sent` (§5.3).
    pub(super) fn advance_match_index<O: GuardObserver>(
        &mut self,
        follower: ServerId,
        last_sent: Index,
        step: &mut StepContext<O>,
    ) {
        // The reply covers only what its request carried. The leader's log may have grown since.
        let last_index = self.log.last_index();
        let match_index = step.choose(Rule::MatchFromRequest, last_sent.min(last_index), last_index);

        // Replies can arrive late and out of order, so matchIndex never decreases.
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = &mut leadership.progress[follower.slot()];
        let advanced = match_index > progress.matched;
        let ends_probing = match_index >= progress.matched
            && !matches!(progress.mode, ReplicationMode::Replicate)
            && match_index >= self.log.base_index();
        if !advanced && !ends_probing {
            return;
        }
        progress.matched = match_index;
        progress.next = progress.next.max(match_index.next());

        let pipelining = self.options.window > 0;
        if ends_probing {
            // The leader now knows where the logs match, and still has all entries after that point.
            progress.mode = ReplicationMode::Replicate;
            if pipelining {
                progress.next = match_index.next();
            }
            leadership.sending.remove(&follower);
        }

        let has_more = progress.next <= last_index;
        if advanced {
            self.advance_commit_index(step);
            self.advance_transfer(step);
            self.advance_catch_up(step);
        }
        if has_more && (advanced || pipelining) {
            self.replicate_to(follower, step);
        }
    }

    /// Lowers nextIndex and retries, after a follower's consistency check failed at `prev_index` (§5.3).
    fn backtrack_next_index<O: GuardObserver>(
        &mut self,
        follower: ServerId,
        prev_index: Index,
        hint: Option<ConflictHint>,
        step: &mut StepContext<O>,
    ) {
        let Some(FollowerProgress { next, matched, mode, .. }) = self.progress(follower) else { return };

        // Only the reply to the latest attempt counts. With pipelining, any request in flight may be the one
        // that was lost or overtaken.
        let pipelining = mode == ReplicationMode::Replicate && self.options.window > 0;
        let is_latest = prev_index.next() == next || pipelining;
        let in_range = matched < prev_index && prev_index < next;
        if !is_latest || !in_range || matches!(mode, ReplicationMode::Snapshot { .. }) {
            return;
        }

        // The logs match at matchIndex and differ at `prev_index`, so the next attempt lies between the two.
        // A pipeline restarts after the last acknowledged entry.
        let next_index =
            if pipelining { matched.next() } else { self.next_index_after_mismatch(prev_index, hint) };
        if let Some(leadership) = self.leadership_mut() {
            let progress = &mut leadership.progress[follower.slot()];
            progress.next = next_index.clamp(matched.next(), prev_index);
            progress.mode = ReplicationMode::Probe { sent: false };
        }

        self.send_request(follower, step);
    }

    /// Returns the nextIndex to try after a mismatch at `prev_index`: one less than before, unless a hint
    /// allows a jump (end of §5.3).
    fn next_index_after_mismatch(&self, prev_index: Index, hint: Option<ConflictHint>) -> Index {
        let (Some(hint), Backtracking::ConflictHints) = (hint, self.options.backtracking) else {
            return prev_index;
        };

        // Continue after the leader's last entry of the conflicting term. If it has none, skip that term.
        match hint.term.and_then(|term| self.log.last_index_of_term(term)) {
            Some(last_of_term) => last_of_term.next(),
            None => hint.index,
        }
    }

    /// Commits up to the highest index N that a majority has stored, if entry N is from the current term
    /// (the last rule of Figure 2; §5.3, §5.4.2).
    pub(super) fn advance_commit_index<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        // The leader's own copy counts only once it is on disk (D10.2.1).
        let last_index = self.log.last_index();
        let own_match = step.choose(Rule::LeaderCountsSelfWhenDurable, self.durable_index(), last_index);

        let majority_match = self.majority_match_index(own_match, step);
        let n = step.choose(Rule::CommitAfterQuorum, majority_match, last_index);
        if n <= self.commit_index {
            return;
        }

        // A majority is not enough for an entry from an older term: a server without it could still be elected
        // and overwrite it (Figure 8). It is committed together with a later entry from the current term.
        // Terms never decrease along the log, so if this N fails the check, every lower N does.
        let term = self.log.term_at(n);
        if step.guard(
            Rule::CommitOnlyCurrentTerm,
            term == Some(self.current_term),
            term,
            Some(self.current_term),
        ) {
            self.commit_index = n;
            self.advance_membership_change(step);
        }
    }

    /// Returns the highest index that a majority of the voters has stored; during joint consensus, both
    /// majorities (§6). `own_match` serves as the leader's own matchIndex.
    fn majority_match_index<O: GuardObserver>(&self, own_match: Index, step: &mut StepContext<O>) -> Index {
        let Some(leadership) = self.leadership() else { return Index(0) };
        let match_index =
            |id: ServerId| if id == self.id { own_match } else { leadership.progress[id.slot()].matched };

        let stored = quorum::majority_index(&self.configuration, match_index);
        self.ignore_non_voters(stored, match_index, step)
    }
}

// Flow control: how much the leader sends, with and without pipelining (D10.2.2).
impl Node {
    /// Sends new entries to every member, as far as flow control allows.
    pub(super) fn replicate_to_all<O: GuardObserver>(&mut self, step: &mut StepContext<O>) {
        for peer in self.configuration.members().iter() {
            self.replicate_to(peer, step);
        }
    }

    /// Sends `peer` the entries from its nextIndex on.
    ///
    /// Without pipelining, or while probing, that is one request. With pipelining, requests are sent until the
    /// window is full. Entries that must wait go together in a later request, so batches grow with the load.
    fn replicate_to<O: GuardObserver>(&mut self, peer: ServerId, step: &mut StepContext<O>) {
        while let Some(before) = self.progress(peer)
            && self.may_send(peer, &before)
        {
            self.send_request(peer, step);

            // Only a pipelined request advances nextIndex.
            if self.progress(peer).is_none_or(|after| after.next == before.next) {
                return;
            }
        }
    }

    fn may_send(&self, peer: ServerId, progress: &FollowerProgress) -> bool {
        // A late reply from a removed server must not trigger more requests.
        if !self.configuration.members().contains(peer) {
            return false;
        }

        match progress.mode {
            ReplicationMode::Snapshot { .. } => false,
            _ if self.options.window == 0 => true,
            ReplicationMode::Probe { sent } => !sent,
            ReplicationMode::Replicate => {
                self.free_window(progress) > 0 && progress.next <= self.log.last_index()
            }
        }
    }

    /// Returns how many more entries may be in flight to a follower.
    fn free_window(&self, progress: &FollowerProgress) -> u64 {
        let window = u64::from(self.options.window);
        if window == 0 {
            return u64::MAX;
        }

        // The entries between matchIndex and nextIndex are sent but not acknowledged.
        let in_flight = progress.next.prev().0.saturating_sub(progress.matched.0);
        match progress.mode {
            ReplicationMode::Replicate => window.saturating_sub(in_flight),
            ReplicationMode::Probe { .. } | ReplicationMode::Snapshot { .. } => window,
        }
    }

    /// Updates a follower's progress for a request that is being sent. With pipelining, nextIndex advances
    /// without waiting for the reply.
    pub(super) fn record_sent(&mut self, peer: ServerId, request: &MessageBody) {
        let Role::Leader(leadership) = &mut self.role else { return };
        let progress = &mut leadership.progress[peer.slot()];

        match (request, &mut progress.mode) {
            (MessageBody::AppendEntries { .. }, ReplicationMode::Probe { sent }) => *sent = true,
            (MessageBody::AppendEntries { entries, .. }, ReplicationMode::Replicate)
                if self.options.window > 0 =>
            {
                progress.next.0 += entries.len() as u64;
            }
            (
                MessageBody::InstallSnapshot { .. },
                mode @ (ReplicationMode::Probe { .. } | ReplicationMode::Replicate),
            ) => {
                *mode = ReplicationMode::Snapshot { offset: 0 };
                if let Some(snapshot) = &self.snapshot {
                    leadership.sending.insert(peer, snapshot.clone());
                }
            }
            _ => {}
        }
    }
}

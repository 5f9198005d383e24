//! Checks snapshots against §7 and Figure 13 of the paper.

use crate::go_lab::protocol::kit_protocol::{GoKitResponse, PaperRpcKind};
use crate::go_lab::protocol::rpc_conversion::SentRpcMessage;
use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::{GuestStep, common_prefix};
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{Index, Log, MessageBody, ServerId};

/// What one server's Persister holds as its snapshot. This is known of a black box too.
#[derive(Clone, Copy, Default)]
pub struct SavedSnapshotChecker {
    index: Index,
    /// Whether the server has saved anything since its start.
    has_saved: bool,
}

impl SavedSnapshotChecker {
    pub fn restart(&mut self) {
        self.has_saved = false;
    }

    /// Checks that a save keeps the snapshot, or replaces it by a newer one (Figure 13, step 5).
    pub fn check(&mut self, server: ServerId, answer: &GoKitResponse) -> Option<GuestTestFinding> {
        let snapshot = answer.stored?.snapshot;
        let index = Index(snapshot.index);
        let before = std::mem::replace(&mut self.index, index);
        let at = answer.saved.as_deref()?;
        let is_first = !std::mem::replace(&mut self.has_saved, true);
        if index >= before {
            return None;
        }

        let sentence = if index > Index(0) {
            say!("lab-saves-older-snapshot", server, at, index, before)
        } else {
            say!("lab-saves-no-snapshot", server, at, is_empty = snapshot.bytes == 0, before, is_first)
        };
        Some(GuestTestFinding::new(JudgeCheck::SaveSnapshot, server, sentence.into()))
    }
}

/// A step of a server whose fields can be read. Its logs include the entries that its snapshot replaces.
pub struct SnapshotStepFacts<'a> {
    pub step: &'a GuestStep,
    /// What it sent, except for repeats of old requests.
    pub sent: &'a [&'a SentRpcMessage],
    /// The index after which its log began before the step.
    pub before: Index,
    /// The index after which its log begins now.
    pub after: Index,
    /// The index after which its log would begin after a restart.
    pub on_disk: Index,
    /// The index of the snapshot in the Persister, if the step has saved.
    pub saved: Option<Index>,
}

type BrokenSnapshotRule = Option<(JudgeCheck, LocalizedText)>;

impl SnapshotStepFacts<'_> {
    /// Returns the first rule that the step breaks.
    pub fn check(&self) -> Option<GuestTestFinding> {
        let (check, sentence) = self
            .check_trimming()
            .or_else(|| self.check_saved())
            .or_else(|| self.sent.iter().find_map(|sent| self.check_sent(sent)))?;
        Some(GuestTestFinding::new(check, self.step.server, sentence.into()))
    }

    fn check_trimming(&self) -> BrokenSnapshotRule {
        let server = self.step.server;
        let index = self.after;
        if index < self.before {
            let sentence = say!("lab-snapshot-goes-back", server, index, before = self.before);
            return Some((JudgeCheck::SnapshotOnlyIfNewer, sentence));
        }
        // The rules of AppendEntries say which entries may follow then.
        let is_append =
            self.step.received().is_some_and(|it| matches!(it.body, MessageBody::AppendEntries { .. }));
        if index == self.before || is_append {
            return None;
        }

        let old = &self.step.before.log;
        let new = &self.step.after.log;
        let own = old.term_at(index)?;
        let term = new.term_at(index)?;
        if own == term {
            // Step 6: keep the entries that follow a matching one.
            let first = find_last_equal(index, old, new).next();
            let last = old.last_index();
            let sentence = || {
                say!("lab-snapshot-drops-suffix", server, index, term, first, last, is_one = first == last)
            };
            return (first <= last).then(|| (JudgeCheck::SnapshotKeepsSuffix, sentence()));
        }
        // Step 7: otherwise discard the entire log.
        let sentence = || say!("lab-snapshot-keeps-conflict", server, index, term, own);
        (find_last_equal(index, old, new) > index).then(|| (JudgeCheck::DiscardConflictingLog, sentence()))
    }

    /// Checks that the saved log and the saved snapshot fit together.
    fn check_saved(&self) -> BrokenSnapshotRule {
        let server = self.step.server;
        let saved = self.saved?;
        if saved < self.on_disk {
            let is_empty = saved == Index(0);
            let sentence =
                say!("lab-saves-log-without-snapshot", server, index = self.on_disk, is_empty, saved);
            return Some((JudgeCheck::SaveSnapshot, sentence));
        }

        let disk = &self.step.disk_after().log;
        let is_shifted = common_prefix(disk, &self.step.after.log) < saved;
        let sentence = || say!("lab-saves-log-without-index", server, index = saved, restored = self.on_disk);
        (self.on_disk < saved && saved == self.after && is_shifted)
            .then(|| (JudgeCheck::SaveSnapshot, sentence()))
    }

    /// Checks that a request describes the snapshot's last entry as the log did (§7).
    fn check_sent(&self, sent: &SentRpcMessage) -> BrokenSnapshotRule {
        let message = &sent.mail.message;
        let server = self.step.server;
        let log = &self.step.after.log;
        if self.after == Index(0) {
            return None;
        }

        let (index, term) = match message.body {
            MessageBody::RequestVote { last_index, last_term, .. } => (last_index, last_term),
            MessageBody::AppendEntries { prev_index, prev_term, .. } => (prev_index, prev_term),
            MessageBody::InstallSnapshot { last_index, last_term, .. } => (last_index, last_term),
            _ => return None,
        };
        let method = sent.source.method.as_str();
        let at = sent.source.at.as_str();
        if let Some(data) = sent.source.snapshot.filter(|data| data.index != index.0) {
            let content = if data.bytes == 0 { "empty" } else { "other" };
            // Bytes that the service did not write may be a wrapper of the student's own.
            let is_known = data.bytes == 0 || data.index > 0;
            let sentence = say!("lab-sends-other-snapshot", server, at, index, content, real = data.index);
            return is_known.then_some((JudgeCheck::SendOwnSnapshot, sentence));
        }

        if sent.is(PaperRpcKind::RequestVote) && index.0 + self.after.0 == log.last_index().0 {
            let sentence = say!(
                "lab-forgets-snapshot",
                server,
                at,
                index,
                last = log.last_index(),
                snapshot = self.after
            );
            return Some((JudgeCheck::SnapshotKeepsLastEntry, sentence));
        }
        let real = log.term_at(index).filter(|real| index == self.after && *real != term)?;
        let sentence = say!("lab-snapshot-wrong-term", server, at, method, index, term, real);
        Some((JudgeCheck::SnapshotKeepsLastEntry, sentence))
    }
}

/// Returns the last index up to which two logs have the same entries after `index`.
fn find_last_equal(index: Index, one: &Log, other: &Log) -> Index {
    let is_equal = |at: &u64| one.get(Index(*at)).is_some_and(|entry| other.get(Index(*at)) == Some(entry));
    Index((index.0 + 1..).take_while(is_equal).last().unwrap_or(index.0))
}

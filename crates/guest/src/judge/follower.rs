//! Checks how a server handles AppendEntries.

use super::deferred_obligations::DeferrableObligation;
use super::{GuestStepChecker, last_entry};
use crate::protocol::server_step_record::common_prefix;
use crate::stages_and_checks::{JudgeCheck, MistakeConsequence};
use crate::transcript_text::terms;
use crate::verdict_text::{say, with_hint};
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{AppendOutcome, Entry, Index, Log, Message, MessageBody, RoleName, ServerId, Term};

struct ReceivedAppendEntries<'a> {
    leader: ServerId,
    term: Term,
    prev_index: Index,
    prev_term: Term,
    entries: &'a [Entry],
    leader_commit: Index,
}

impl ReceivedAppendEntries<'_> {
    fn of(message: &Message) -> Option<ReceivedAppendEntries<'_>> {
        let MessageBody::AppendEntries { prev_index, prev_term, ref entries, leader_commit, .. } =
            message.body
        else {
            return None;
        };
        Some(ReceivedAppendEntries {
            leader: message.from,
            term: message.term,
            prev_index,
            prev_term,
            entries,
            leader_commit,
        })
    }

    fn last_new(&self) -> Index {
        Index(self.prev_index.0 + self.entries.len() as u64)
    }

    /// Returns the first index at which the log conflicts with a new entry (Figure 2, AppendEntries, step 3).
    fn first_conflict_index(&self, log: &Log) -> Option<Index> {
        let differs =
            |(index, new): &(Index, &Entry)| log.term_at(*index).is_some_and(|term| term != new.term);
        (self.prev_index.0 + 1..).map(Index).zip(self.entries).find(differs).map(|(index, _)| index)
    }

    /// Returns the log after deleting conflicts and appending new entries (Figure 2, AppendEntries, steps 3
    /// and 4).
    fn applied_to(&self, log: &Log) -> Log {
        let mut log = log.clone();
        if let Some(conflict) = self.first_conflict_index(&log) {
            log.truncate_after(conflict.prev());
        }
        log.extend(self.entries.get((log.last_index().0 - self.prev_index.0) as usize..).unwrap_or_default());
        log
    }
}

impl GuestStepChecker<'_> {
    fn answers_append(&self, success: bool) -> bool {
        self.step.replies().any(|mail| {
            matches!(mail.message.body, MessageBody::AppendEntriesReply { outcome, .. }
                if (outcome == AppendOutcome::Success) == success)
        })
    }

    pub(super) fn check_append_entries(&mut self) {
        let Some(append) = &self.step.received().and_then(ReceivedAppendEntries::of) else { return };
        let ReceivedAppendEntries { leader, term, prev_index, prev_term, .. } = *append;
        let (before, after) = (&self.step.before, &self.step.after);
        if self.answers_append(false) && self.answers_append(true) {
            self.report_error(
                JudgeCheck::StopAfterRefusal,
                say!("verdict-append-refused-and-accepted", server = self.me, leader),
            );
        }

        if term < before.term {
            let why = say!("verdict-why-old-request", term, server = self.me, own = before.term);
            return self.must_refuse(append, JudgeCheck::RefuseStaleAppend, why, before.log.last_index());
        }

        self.observed.term.leader = Some(leader);
        self.observed.term.leader_commit = self.observed.term.leader_commit.max(append.leader_commit);
        if matches!(after.role, RoleName::Candidate | RoleName::PreCandidate) {
            let message = say!("verdict-no-step-back", server = self.me, leader, term);
            self.note_habit(JudgeCheck::CandidateStepsBack, MistakeConsequence::LikeLostMessage, message);
        }

        match before.log.term_at(prev_index) {
            Some(own) if own == prev_term => self.must_accept(append),
            own => self.check_mismatch(append, own),
        }
    }

    fn check_mismatch(&mut self, append: &ReceivedAppendEntries, own: Option<Term>) {
        let (log, prev) = (&self.step.before.log, append.prev_index);
        let (check, why, kept) = match own {
            None => {
                let end = last_entry((log.last_term(), log.last_index()));
                (JudgeCheck::PrevLogIndex, say!("verdict-why-no-entry", prev, end), log.last_index())
            }
            // The entry at prevLogIndex conflicts with the leader's log, so it may be deleted at once.
            Some(own) => {
                let why = say!("verdict-why-other-term", term = append.prev_term, prev, own);
                (JudgeCheck::PrevLogTerm, why, prev.prev())
            }
        };
        self.must_refuse(
            append,
            if append.entries.is_empty() { JudgeCheck::HeartbeatChecked } else { check },
            why,
            kept,
        );
    }

    /// Checks that an AppendEntries which must be refused has no effect, except that entries after `kept` may
    /// be deleted.
    fn must_refuse(
        &mut self,
        append: &ReceivedAppendEntries,
        check: JudgeCheck,
        why: LocalizedText,
        kept: Index,
    ) {
        let (before, after, leader) = (&self.step.before, &self.step.after, append.leader);
        let common = common_prefix(&before.log, &after.log);
        let changed = match () {
            () if common < kept || common < after.log.last_index() => {
                Some(say!("verdict-changed-log", before = terms(&before.log), after = terms(&after.log)))
            }
            () if after.commit > before.commit.max(self.known_match(append)) => {
                Some(say!("verdict-changed-commit", commit = after.commit))
            }
            () if after.term == before.term && before.leads() && !after.leads() => {
                Some(say!("verdict-changed-role"))
            }
            () => None,
        };

        let request = || say!("verdict-append-request", leader, empty = append.entries.is_empty());
        match changed {
            _ if self.answers_append(true) => self.report_error(
                check,
                say!("verdict-append-wrongly-accepted", server = self.me, request = request(), why),
            ),
            Some(changed) if self.answers_append(false) => {
                self.report_error(
                    JudgeCheck::StopAfterRefusal,
                    say!(
                        "verdict-append-refused-with-effect",
                        server = self.me,
                        request = request(),
                        why,
                        changed
                    ),
                );
            }
            Some(changed) => self.report_error(
                check,
                say!("verdict-append-with-effect", server = self.me, changed, request = request(), why),
            ),
            None => {}
        }
    }

    fn must_accept(&mut self, append: &ReceivedAppendEntries) {
        let ReceivedAppendEntries { leader, term, prev_index, prev_term, .. } = *append;
        let is_refused = self.answers_append(false);
        let expected = append.applied_to(&self.step.before.log);
        self.is_accepted = !is_refused && self.step.after.log == expected;
        if is_refused || !self.answers_append(true) {
            let message = say!(
                "verdict-append-not-accepted",
                server = self.me,
                refused = is_refused,
                leader,
                term,
                prev_index,
                prev_term
            );
            if !self.is_accepted {
                return self.report_error(JudgeCheck::AcceptMatchingEntries, message);
            }
            self.add_obligation(DeferrableObligation::Reply(
                self.step.number,
                JudgeCheck::AcceptMatchingEntries,
                message,
            ));
        }

        let claimed = self.step.replies().find_map(|mail| mail.match_index());
        let log = &self.step.after.log;
        // A follower may append only some of the entries, or none, if its reply's matchIndex says so.
        let taken = claimed.map_or(append.last_new(), |claimed| claimed.min(append.last_new()));
        let some = append.entries.get(..taken.0.saturating_sub(prev_index.0) as usize).unwrap_or_default();
        let is_partial =
            *log == ReceivedAppendEntries { entries: some, ..*append }.applied_to(&self.step.before.log);
        if *log != expected && !is_partial {
            self.report_wrong_log(append, &expected);
        }

        self.observed.term.verified =
            self.observed.term.verified.max(common_prefix(log, &expected).min(append.last_new()));
        let known = self.known_match(append);
        if let Some(claimed) = claimed.filter(|claimed| *claimed > known) {
            let message = say!("verdict-match-overstated", server = self.me, claimed, leader, known);
            self.report_error(JudgeCheck::MatchFromRequest, message);
        }
        self.check_follower_commit(append, known);
    }

    /// Returns the index up to which the log is known to match the leader's. By Log Matching, an entry of the
    /// leader's term proves a match too.
    fn known_match(&self, append: &ReceivedAppendEntries) -> Index {
        let log = &self.step.after.log;
        let own_term = if log.last_term() == append.term { log.last_index() } else { Index(0) };
        own_term.max(self.observed.term.verified).max(self.observed.commit)
    }

    fn report_wrong_log(&mut self, append: &ReceivedAppendEntries, expected: &Log) {
        let (before, log, leader) = (&self.step.before.log, &self.step.after.log, append.leader);
        let differs = common_prefix(log, expected).next();
        let is_old = log.get(differs).is_some() && log.get(differs) == before.get(differs);
        let (check, message) = match append.first_conflict_index(before) {
            None if differs <= before.last_index() && log.get(differs).is_none() => {
                let (first, last) = (differs, before.last_index());
                (
                    JudgeCheck::TruncateOnlyOnConflict,
                    say!("verdict-deleted", server = self.me, single = first == last, first, last, leader),
                )
            }
            Some(conflict) if is_old && differs == conflict => {
                let theirs = expected.term_at(conflict).unwrap_or_default();
                (
                    JudgeCheck::DeleteConflicts,
                    say!("verdict-conflict-kept", server = self.me, conflict, leader, theirs),
                )
            }
            Some(conflict) if is_old => (
                JudgeCheck::NewTailReplacesSuffix,
                say!("verdict-tail-kept", server = self.me, conflict, differs),
            ),
            None if log.last_index() > expected.last_index() => {
                (JudgeCheck::AppendOnlyNew, say!("verdict-appended-again", server = self.me, leader))
            }
            _ => {
                (JudgeCheck::AppendNewEntries, say!("verdict-wrong-entry", server = self.me, leader, differs))
            }
        };

        let hint = say!(
            "verdict-hint-log",
            same = log == before,
            before = terms(before),
            after = terms(log),
            expected = terms(expected)
        );
        self.report_error(check, with_hint(message, hint));
    }

    fn check_follower_commit(&mut self, append: &ReceivedAppendEntries, known: Index) {
        let (commit, leader_commit) = (self.step.after.commit, self.observed.term.leader_commit);
        if commit <= self.observed.commit {
        } else if commit > leader_commit {
            self.report_error(
                JudgeCheck::CommitUpToLeaderCommit,
                say!("verdict-commit-beyond-leader", server = self.me, commit, told = leader_commit),
            );
        } else if commit > known {
            let (leader, last) = (append.leader, append.last_new());
            let message = say!("verdict-commit-beyond-request", server = self.me, commit, leader, last);
            // This can't happen under a leader that always sends the whole rest of its log, so it is only a
            // note if a built-in leader sent the request.
            if self.context.is_from_guest || commit > self.step.after.log.last_index() {
                self.report_error(JudgeCheck::CommitUpToLastNew, message);
            } else {
                self.note_habit(JudgeCheck::CommitUpToLastNew, MistakeConsequence::SafeAmongOwnKind, message);
            }
        }
    }
}

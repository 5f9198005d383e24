//! Checks that persistent state is saved before a message reveals it, and is restored after a restart.

use super::{GuestStepChecker, server_or_nobody};
use crate::protocol::server_step_record::{GuestEffect, GuestInput, GuestMessage, common_prefix};
use crate::stages_and_checks::JudgeCheck;
use crate::transcript_text::{role, terms};
use crate::verdict_text::say;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{AppendOutcome, DurableState, Index, MessageBody, RoleName, Term};

impl GuestStepChecker<'_> {
    pub(super) fn check_restored_state(&mut self) {
        let (disk, state) = (&self.step.before, &self.step.after);
        let (check, message) = match () {
            () if !matches!(self.step.input, GuestInput::Start) => return,
            () if state.role != RoleName::Follower => {
                return self.report_error(
                    JudgeCheck::StartAsFollower,
                    say!("verdict-started-as", server = self.me, role = role(state.role)),
                );
            }
            () if state.commit > self.context.committed => {
                let message = say!("verdict-started-with-commit", server = self.me, commit = state.commit);
                return self.report_error(JudgeCheck::StartAsFollower, message);
            }
            () if state.term != disk.term => (
                JudgeCheck::TermSurvivesCrash,
                say!("verdict-started-with-term", server = self.me, own = state.term, saved = disk.term),
            ),
            () if state.vote != disk.vote => (
                JudgeCheck::VoteSurvivesCrash,
                say!(
                    "verdict-started-with-vote",
                    server = self.me,
                    own = server_or_nobody(state.vote),
                    saved = server_or_nobody(disk.vote)
                ),
            ),
            () if state.log.term_at(Index(1)) == Some(Term(0)) => {
                return self.report_error(
                    JudgeCheck::NoPlaceholderEntry,
                    say!("verdict-placeholder", server = self.me),
                );
            }
            () if state.log != disk.log => (
                JudgeCheck::LogSurvivesCrash,
                say!(
                    "verdict-started-with-log",
                    server = self.me,
                    own = terms(&state.log),
                    saved = terms(&disk.log)
                ),
            ),
            () => return,
        };
        self.report_error(check, message);
    }

    pub(super) fn check_persistence(&mut self) {
        let tells_vote = |mail: &GuestMessage| {
            mail.message.term == self.step.after.term
                && matches!(
                    mail.message.body,
                    MessageBody::RequestVote { .. } | MessageBody::RequestVoteReply { granted: true, .. }
                )
        };
        self.observed.term.has_revealed_vote |= self.step.after.leads() || self.step.sent().any(tells_vote);
        if !self.context.saves {
            return;
        }

        let mut disk = &self.step.disk;
        for effect in &self.step.effects {
            match effect {
                GuestEffect::Save(saved) => disk = saved,
                GuestEffect::Send(mail) => self.check_saved_before_send(mail, disk),
                _ => {}
            }
        }
        self.check_overwrite(disk);

        let (commit, log) = (self.step.after.commit, &self.step.after.log);
        if self.commits_new_entries()
            && common_prefix(&disk.log, log) < commit
            && !self.followers_are_majority(commit)
        {
            let message = say!("verdict-counted-unsaved", server = self.me, commit, saved = terms(&disk.log));
            self.report_error(JudgeCheck::LeaderCountsSelfWhenDurable, message);
        }
    }

    fn check_saved_before_send(&mut self, mail: &GuestMessage, disk: &DurableState) {
        let Some((check, unsaved)) = self.find_unsaved(mail, disk) else { return };
        let (kind, to) = (mail.kind(), mail.message.to);
        match self.find_unsaved(mail, self.step.disk_after()) {
            None => self.report_error(
                JudgeCheck::ReplyAfterFsync,
                say!("verdict-saved-late", server = self.me, kind, to, unsaved),
            ),
            Some(_) => {
                self.report_error(check, say!("verdict-not-saved", server = self.me, kind, to, unsaved))
            }
        }
    }

    /// Returns the state that a message relies on but the disk lacks, with the check that this breaks.
    fn find_unsaved(&self, mail: &GuestMessage, disk: &DurableState) -> Option<(JudgeCheck, LocalizedText)> {
        let (message, log) = (&mail.message, &self.step.after.log);
        let (vote, entries) = match message.body {
            MessageBody::RequestVote { .. } => (Some(self.me), Index(0)),
            MessageBody::RequestVoteReply { granted, .. } => (granted.then_some(message.to), Index(0)),
            MessageBody::AppendEntriesReply {
                prev_index, count, outcome: AppendOutcome::Success, ..
            } => (None, Index(prev_index.0 + count)),
            MessageBody::AppendEntries { .. } | MessageBody::AppendEntriesReply { .. } => (None, Index(0)),
            _ => return None,
        };

        if mail.earlier.is_some() && disk.hard.term > message.term {
            // The server is in a later term, so its disk no longer shows what it had saved for this reply.
            None
        } else if disk.hard.term < message.term {
            Some((
                JudgeCheck::TermSurvivesCrash,
                say!("verdict-unsaved-term", term = message.term, saved = disk.hard.term),
            ))
        } else if vote.is_some() && disk.hard.voted_for != vote {
            Some((JudgeCheck::VoteSurvivesCrash, say!("verdict-unsaved-vote", vote = server_or_nobody(vote))))
        } else {
            let missing = common_prefix(&disk.log, log).next();
            (missing <= entries)
                .then(|| (JudgeCheck::LogSurvivesCrash, say!("verdict-unsaved-entry", missing)))
        }
    }

    /// Checks that a save does not undo a term, vote or entry that was saved earlier.
    fn check_overwrite(&mut self, new: &DurableState) {
        let (old, log) = (&self.step.disk, &self.step.after.log);
        if new.hard.term < old.hard.term || new.hard.term > self.step.after.term {
            let message = say!(
                "verdict-saved-wrong-term",
                server = self.me,
                saved = new.hard.term,
                own = self.step.after.term
            );
            self.report_error(JudgeCheck::TermSurvivesCrash, message);
        } else if new.hard.term == old.hard.term && old.hard.voted_for.is_some() && new.hard != old.hard {
            let (old, vote) = (server_or_nobody(old.hard.voted_for), server_or_nobody(new.hard.voted_for));
            self.report_error(
                JudgeCheck::VoteSurvivesCrash,
                say!("verdict-saved-wrong-vote", server = self.me, vote, old, term = new.hard.term),
            );
        } else if common_prefix(&new.log, log) < common_prefix(&old.log, log) {
            self.report_error(
                JudgeCheck::LogSurvivesCrash,
                say!("verdict-saved-wrong-log", server = self.me, saved = terms(&new.log), own = terms(log)),
            );
        }
    }
}

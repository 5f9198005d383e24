//! Checks Figure 2's rules for all servers: terms, commitIndex and applying entries.

use super::GuestStepChecker;
use crate::protocol::server_step_record::{GuestEffect, GuestInput};
use crate::stages_and_checks::{JudgeCheck, MistakeConsequence};
use crate::transcript_text::role;
use crate::verdict_text::say;
use wavetank_raft::{Index, MessageBody, Payload, RoleName, Term};

impl GuestStepChecker<'_> {
    /// Returns the term of the received message. `None` for a PreVote or its grant, whose term is only
    /// proposed.
    pub(super) fn received_term(&self) -> Option<Term> {
        let GuestInput::Message(mail) = &self.step.input else { return None };
        match mail.message.body {
            MessageBody::PreVote { .. } | MessageBody::PreVoteReply { granted: true, .. } => None,
            _ => mail.json["term"].as_u64().map(Term),
        }
    }

    /// Whether the server starts an election in this step.
    pub(super) fn starts_election(&self) -> bool {
        let (before, after) = (&self.step.before, &self.step.after);
        after.term > before.term
            && self.received_term() != Some(after.term)
            && after.role != RoleName::Follower
    }

    pub(super) fn check_term(&mut self) {
        let (before, after) = (self.step.before.term, self.step.after.term);
        if matches!(self.step.input, GuestInput::Start) {
            return;
        }
        if after < before {
            return self.report_error(
                JudgeCheck::TermNeverFalls,
                say!("verdict-term-falls", server = self.me, before, after),
            );
        }

        let has_cause = match (&self.step.input, self.step.received().map(|message| &message.body)) {
            (GuestInput::Timer(_), _) | (_, Some(MessageBody::PreVoteReply { .. })) => true,
            _ => self.is_unknown_input() || self.received_term() == Some(after),
        };
        if after > before && !has_cause {
            let explanation = say!("verdict-term-without-cause", server = self.me, before, after);
            self.report_error(JudgeCheck::TermOnlyByRule, explanation);
        }

        if let Some(received) = self.received_term().filter(|received| *received > before) {
            self.check_higher_term(received);
        }
    }

    fn check_higher_term(&mut self, received: Term) {
        let GuestInput::Message(mail) = &self.step.input else { return };
        let (before, after, from, kind) =
            (&self.step.before, &self.step.after, mail.message.from, mail.kind());
        let may_ignore = match mail.message.body {
            MessageBody::RequestVote { .. } => self.context.uses.stickiness && !self.grants_vote(),
            // Many servers drop a reply to an old request unread.
            MessageBody::RequestVoteReply { asked, .. } => {
                asked != before.term || before.role != RoleName::Candidate
            }
            MessageBody::AppendEntriesReply { asked, .. } => asked != before.term || !before.leads(),
            MessageBody::AppendEntries { .. } => false,
            _ => true,
        };

        if after.term == before.term && !may_ignore {
            let message = say!(
                "verdict-term-not-adopted",
                server = self.me,
                term = after.term,
                from,
                kind,
                told = received
            );
            // Ignoring a reply, or a request that has to be refused anyway, is equivalent to losing the
            // message.
            let is_dropped = self.step.effects.is_empty() && self.step.keeps_state();
            if !mail.message.is_request() && is_dropped || self.must_refuse_vote() && !self.grants_vote() {
                return self.note_habit(
                    JudgeCheck::AdoptHigherTerm,
                    MistakeConsequence::LikeLostMessage,
                    message,
                );
            }

            let has_leader = before.leads() || self.observed.term.leader.is_some();
            let is_sticky = has_leader
                && matches!(mail.message.body, MessageBody::RequestVote { .. })
                && !self.grants_vote();
            self.report_error(
                JudgeCheck::AdoptHigherTerm,
                self.suggest_extension(message, "stickiness", is_sticky),
            );
        } else if after.term == received && after.role != RoleName::Follower && !self.is_unknown_input() {
            let message = say!(
                "verdict-no-step-down",
                server = self.me,
                role = role(after.role),
                from,
                kind,
                term = before.term,
                told = received
            );
            self.report_error(JudgeCheck::StepDownOnHigherTerm, message);
        }
    }

    /// Checks that commitIndex never decreases, and rises only for a reason. Rises on a leader or through
    /// AppendEntries are checked elsewhere.
    pub(super) fn check_commit_index(&mut self) {
        let (before, after) = (self.step.before.commit, self.step.after.commit);
        let leader_commit = match self.step.received().map(|message| &message.body) {
            Some(MessageBody::AppendEntries { leader_commit, .. }) => Some(*leader_commit),
            _ => None,
        };
        if after < before && leader_commit.is_some_and(|received| received > before) {
            let explanation = say!("verdict-commit-falls-by-min", server = self.me, before, after);
            self.report_note(JudgeCheck::CommitFallsByMin, explanation);
        } else if after < before {
            self.report_error(
                JudgeCheck::CommitNeverFalls,
                say!("verdict-commit-falls", server = self.me, before, after),
            );
        }

        let is_covered = leader_commit.is_some() || self.step.after.leads();
        if !is_covered && after > before.max(self.context.committed).max(self.observed.term.leader_commit) {
            let explanation = say!("verdict-commit-without-leader", server = self.me, after);
            self.report_error(JudgeCheck::CommitUpToLeaderCommit, explanation);
        }
        self.observed.commit = self.observed.commit.max(after);
    }

    pub(super) fn check_applied(&mut self) {
        for effect in &self.step.effects {
            let GuestEffect::Apply(index) = *effect else { continue };
            let (applied, commit, log) = (self.observed.applied, self.observed.commit, &self.step.after.log);
            let is_command = |at: &Index| log.get(*at).is_some_and(|entry| entry.payload != Payload::Noop);

            if index > commit.min(log.last_index()) {
                let last = log.last_index();
                let message = say!("verdict-applied-uncommitted", server = self.me, index, commit, last);
                self.report_error(JudgeCheck::ApplyOnlyCommitted, message);
            } else if index == Index(0) {
                self.report_error(JudgeCheck::ApplyInOrder, say!("verdict-applied-zero", server = self.me));
            } else if index <= applied {
                self.report_error(
                    JudgeCheck::ApplyOnce,
                    say!("verdict-applied-again", server = self.me, index, applied),
                );
            } else if let Some(skipped) = (applied.0 + 1..index.0).map(Index).find(is_command) {
                self.report_error(
                    JudgeCheck::ApplyInOrder,
                    say!("verdict-applied-out-of-order", server = self.me, index, skipped),
                );
            }
            self.observed.applied = applied.max(index);
        }
    }
}

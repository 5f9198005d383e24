//! Checks how a server handles RequestVote, and how its votedFor changes.

use super::deferred_obligations::DeferrableObligation;
use super::{GuestStepChecker, last_entry, server_or_nobody};
use crate::protocol::server_step_record::GuestInput;
use crate::stages_and_checks::{JudgeCheck, MistakeConsequence};
use crate::verdict_text::{say, with_hint};
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{Index, Message, MessageBody, ServerId, Term};

/// Term and index of a log's last entry. The greater one is more up-to-date (§5.4.1).
type LastLogPosition = (Term, Index);

impl GuestStepChecker<'_> {
    fn answers_vote(&self, granted: bool) -> bool {
        let says = |body: &MessageBody| matches!(body, MessageBody::RequestVoteReply { granted: it, .. } if *it == granted);
        self.step.replies().any(|mail| says(&mail.message.body))
    }

    /// Whether the server grants the requested vote, in this step or by a later reply.
    pub(super) fn grants_vote(&self) -> bool {
        self.answers_vote(true) || self.is_accepted
    }

    /// Whether the input is a request for a vote that Figure 2 refuses.
    pub(super) fn must_refuse_vote(&self) -> bool {
        self.received_vote_request()
            .is_some_and(|(from, term, theirs)| self.reason_to_refuse(from, term, theirs).is_some())
    }

    /// Returns the sender, term and last log position of the received RequestVote.
    fn received_vote_request(&self) -> Option<(ServerId, Term, LastLogPosition)> {
        match *self.step.received()? {
            Message { from, term, body: MessageBody::RequestVote { last_index, last_term, .. }, .. } => {
                Some((from, term, (last_term, last_index)))
            }
            _ => None,
        }
    }

    fn own_end(&self) -> LastLogPosition {
        (self.step.before.log.last_term(), self.step.before.log.last_index())
    }

    pub(super) fn check_request_vote(&mut self) {
        let Some((from, term, theirs)) = self.received_vote_request() else { return };
        let (before, after) = (&self.step.before, &self.step.after);
        let objection = self.reason_to_refuse(from, term, theirs);
        self.is_accepted = objection.is_none()
            && (after.term, after.vote) == (term, Some(from))
            && !self.answers_vote(false);

        let votes_anew = after.vote == Some(from) && before.vote != after.vote;
        match objection {
            _ if self.answers_vote(false) && self.grants_vote() => {
                self.report_error(
                    JudgeCheck::StopAfterRefusal,
                    say!("verdict-vote-refused-and-granted", server = self.me, from),
                );
            }
            Some((check, why)) if self.grants_vote() => {
                self.report_error(
                    check,
                    say!("verdict-vote-wrongly-granted", server = self.me, from, term, why),
                );
            }
            Some((_, why)) if votes_anew => {
                let message = say!("verdict-vote-set-anyway", server = self.me, from, why);
                self.report_error(JudgeCheck::StopAfterRefusal, message);
            }
            None if !self.answers_vote(true) => self.check_withheld_vote(from, term, theirs),
            None if after.vote != Some(from) => {
                let message = say!(
                    "verdict-vote-not-recorded",
                    server = self.me,
                    from,
                    term,
                    vote = server_or_nobody(after.vote)
                );
                self.report_error(JudgeCheck::RecordVote, message);
            }
            _ => {}
        }
    }

    /// Returns the reason why Figure 2 refuses this vote, if it does.
    fn reason_to_refuse(
        &self,
        from: ServerId,
        term: Term,
        theirs: LastLogPosition,
    ) -> Option<(JudgeCheck, LocalizedText)> {
        let (before, own) = (&self.step.before, self.own_end());
        if term < before.term {
            return Some((
                JudgeCheck::RefuseStaleVoteRequest,
                say!("verdict-why-later-term", term = before.term),
            ));
        }
        if let Some(other) = before.vote.filter(|vote| term == before.term && *vote != from) {
            return Some((JudgeCheck::OneVotePerTerm, say!("verdict-why-voted", other)));
        }

        let check = match () {
            () if theirs >= own => return None,
            () if theirs.0 == own.0 => JudgeCheck::LengthBreaksTies,
            () if theirs.1 >= own.1 => JudgeCheck::LastTermFirst,
            () => JudgeCheck::LogUpToDate,
        };
        Some((check, say!("verdict-why-older-log", from, theirs = last_entry(theirs), own = last_entry(own))))
    }

    fn check_withheld_vote(&mut self, from: ServerId, term: Term, theirs: LastLogPosition) {
        // A term that has a leader needs no more votes.
        if self.context.uses.stickiness || self.observed.term.leader.is_some() {
            return;
        }

        let (before, own) = (&self.step.before, self.own_end());
        if (before.term, before.vote) == (term, Some(from)) {
            // Only an explicit refusal counts, in this step or a later one.
            if self.answers_vote(false) {
                self.note_vote_not_repeated(from);
            } else {
                self.add_obligation(DeferrableObligation::RepeatVote(self.step.number));
            }
            return;
        }

        let message = say!(
            "verdict-vote-withheld",
            server = self.me,
            refused = self.answers_vote(false),
            from,
            term,
            theirs = last_entry(theirs),
            own = last_entry(own)
        );
        let is_kept = term > before.term && self.step.after.vote == before.vote;
        match before.vote.filter(|vote| *vote != from || is_kept) {
            _ if self.is_accepted => self.add_obligation(DeferrableObligation::Reply(
                self.step.number,
                JudgeCheck::GrantVote,
                message,
            )),
            Some(old) => {
                let hint = say!("verdict-hint-old-vote", old, term = before.term);
                self.report_error(JudgeCheck::ClearVoteInNewTerm, with_hint(message, hint));
            }
            None if theirs.1 < own.1 => self
                .report_error(JudgeCheck::LastTermFirst, with_hint(message, say!("verdict-hint-term-first"))),
            None => self.report_error(JudgeCheck::GrantVote, message),
        }
    }

    pub(super) fn note_vote_not_repeated(&mut self, from: ServerId) {
        let message = say!("verdict-vote-not-repeated", server = self.me, from, term = self.step.after.term);
        self.note_habit(JudgeCheck::GrantVote, MistakeConsequence::LikeLostMessage, message);
    }

    pub(super) fn check_voted_for(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        if matches!(self.step.input, GuestInput::Start) || self.starts_election() {
            return;
        }

        // Some servers store the leader in votedFor, which is harmless.
        let sender =
            self.step.received().filter(|it| it.term == after.term && it.is_request()).map(|it| it.from);
        let (old, new, term) = (server_or_nobody(before.vote), server_or_nobody(after.vote), after.term);
        if after.term == before.term && before.vote.is_some() && after.vote != before.vote {
            self.report_error(
                JudgeCheck::VoteKeptWithinTerm,
                say!("verdict-vote-changed", server = self.me, old, new, term),
            );
        } else if after.vote.is_none() || after.vote == sender {
        } else if after.term > before.term && after.vote == before.vote {
            let message = say!("verdict-vote-kept", server = self.me, old, before = before.term, term);
            self.report_error(JudgeCheck::ClearVoteInNewTerm, message);
        } else if after.vote != before.vote && !self.step.is_election_timeout() {
            self.report_error(JudgeCheck::RecordVote, say!("verdict-vote-unasked", server = self.me, new));
        }
    }
}

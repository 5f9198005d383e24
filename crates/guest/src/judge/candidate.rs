//! Checks how a server starts an election and counts its votes.

use super::deferred_obligations::DeferrableObligation;
use super::{GuestStepChecker, server_or_nobody};
use crate::protocol::server_step_record::GuestInput;
use crate::stages_and_checks::JudgeCheck;
use crate::transcript_text::role;
use crate::verdict_text::{join_clauses, say, with_hint};
use std::collections::BTreeSet;
use wavetank_base::i18n::{LocalizedText, all};
use wavetank_raft::{Message, MessageBody, RoleName, ServerId};

/// A kind of reply that adds no vote, but that a server may count by mistake.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Miscount {
    Refusal,
    Duplicate,
    EarlierElection,
}

impl Miscount {
    fn as_cause(self) -> (JudgeCheck, LocalizedText) {
        match self {
            Self::Refusal => (JudgeCheck::CountOnlyGranted, say!("verdict-hint-refusal")),
            Self::Duplicate => (JudgeCheck::CountVotesOnce, say!("verdict-hint-duplicate")),
            Self::EarlierElection => (JudgeCheck::DropStaleReplies, say!("verdict-hint-earlier-election")),
        }
    }

    fn as_possibility(self) -> LocalizedText {
        match self {
            Self::Refusal => say!("verdict-miscount-refusal"),
            Self::Duplicate => say!("verdict-miscount-duplicate"),
            Self::EarlierElection => say!("verdict-miscount-earlier-election"),
        }
    }
}

impl GuestStepChecker<'_> {
    pub(super) fn check_election_start(&mut self) {
        let (before, after, uses) = (&self.step.before, &self.step.after, self.context.uses);
        let is_due =
            self.step.is_election_timeout() && !before.leads() && !uses.pre_vote && !self.context.polls;
        let is_new_candidate = before.role == RoleName::Follower && after.role == RoleName::Candidate;
        let has_begun = self.step.timer().is_some() && (after.term > before.term || is_new_candidate)
            || self.starts_election();
        if !is_due && !has_begun || matches!(self.step.input, GuestInput::Start) {
            return;
        }

        if after.term != before.term.next() || after.role == RoleName::Follower {
            let again = before.role == RoleName::Candidate && after.term == before.term;
            let message = say!(
                "verdict-no-election",
                server = self.me,
                was = role(before.role),
                before = before.term,
                role = role(after.role),
                term = after.term,
                next = before.term.next()
            );
            let message = self.suggest_extension(message, "preVote", self.step.sends_pre_vote());
            return self.report_error(
                if again { JudgeCheck::NewElectionOnTimeout } else { JudgeCheck::StartElection },
                message,
            );
        }

        let term = after.term;
        if after.vote != Some(self.me) {
            let message =
                say!("verdict-no-vote-for-self", server = self.me, term, vote = server_or_nobody(after.vote));
            self.report_error(JudgeCheck::VoteForSelf, message);
        }
        self.add_obligation(DeferrableObligation::AskForVotes);
    }

    fn voters(&self) -> BTreeSet<ServerId> {
        self.observed.term.votes.iter().copied().chain([self.me]).collect()
    }

    pub(super) fn describe_votes(&self) -> LocalizedText {
        let (voters, servers) = (self.voters(), usize::from(self.context.servers));
        say!("verdict-tally", count = voters.len(), names = all(voters), servers)
    }

    /// Records a reply to RequestVote. Returns its kind if it adds no vote.
    fn count_vote_reply(&mut self) -> Option<Miscount> {
        let &Message { from, body: MessageBody::RequestVoteReply { asked, granted }, .. } =
            self.step.received()?
        else {
            return None;
        };

        if !granted {
            self.observed.term.refusals.push(from);
            Some(Miscount::Refusal)
        } else if asked != self.step.after.term || self.step.before.role != RoleName::Candidate {
            self.observed.old_votes.push(from);
            Some(Miscount::EarlierElection)
        } else {
            let is_duplicate = self.observed.term.votes.contains(&from);
            self.observed.term.votes.push(from);
            is_duplicate.then_some(Miscount::Duplicate)
        }
    }

    pub(super) fn check_vote_count(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        let reply = self.count_vote_reply();

        let (has_majority, term) = (self.voters().len() >= self.majority(), after.term);
        if self.step.wins() && !has_majority {
            self.report_early_win(
                reply,
                say!("verdict-early-win", server = self.me, term, tally = self.describe_votes()),
            );
        } else if self.step.wins() && before.role != RoleName::Candidate && !self.starts_election() {
            let message = say!("verdict-win-without-candidacy", server = self.me, term);
            self.report_error(JudgeCheck::DropStaleReplies, message);
        } else if self.step.wins() {
            self.add_obligation(DeferrableObligation::SendHeartbeat);
        } else if has_majority && after.role == RoleName::Candidate {
            self.add_obligation(DeferrableObligation::Lead);
        }
    }

    /// Lists the kinds of replies that would make a majority if they counted.
    fn list_miscounts(&self) -> Vec<Miscount> {
        let voters = self.voters().len();
        let tallies = [
            (Miscount::Refusal, voters + self.observed.term.refusals.len()),
            (Miscount::Duplicate, 1 + self.observed.term.votes.len()),
            (Miscount::EarlierElection, voters + self.observed.old_votes.len()),
        ];
        tallies.into_iter().filter(|(_, tally)| *tally >= self.majority()).map(|(kind, _)| kind).collect()
    }

    /// Reports a win without a majority. A miscount is named as the cause only if the server wins on that very
    /// `reply`, since too small a majority explains any other win as well.
    fn report_early_win(&mut self, reply: Option<Miscount>, message: LocalizedText) {
        let majority = self.majority();
        let possible = self.list_miscounts();
        // A server may look at its tally after a refusal without counting it. Only step tests tell the two
        // apart, by also trying elections without refusals.
        let is_refusal_clear = possible.len() == 1 && !self.context.is_from_guest;
        let cause =
            reply.filter(|it| possible.contains(it) && (*it != Miscount::Refusal || is_refusal_clear));

        if let Some((check, hint)) = cause.map(Miscount::as_cause) {
            self.report_error(check, with_hint(message, hint));
        } else if possible.is_empty() {
            let is_plain = self.observed.term.refusals.is_empty() && self.observed.old_votes.is_empty();
            let message = with_hint(message, say!("verdict-hint-majority", majority));
            self.report_ambiguous_error(JudgeCheck::QuorumOfAll, usize::from(!is_plain), message);
        } else {
            let mistakes = join_clauses(possible.iter().map(|it| it.as_possibility().into()).collect());
            let message = with_hint(message, say!("verdict-hint-miscounts", mistakes, majority));
            self.report_ambiguous_error(JudgeCheck::QuorumOfAll, possible.len(), message);
        }
    }
}

//! Checks how a server starts an election and counts its votes.

use super::deferred_obligations::DeferrableObligation;
use super::{GuestStepChecker, server_or_nobody};
use crate::i18n::{LocalizedText, all};
use crate::raft::{Message, MessageBody, RoleName, ServerId};
use crate::server_step_record::GuestInput;
use crate::stages_and_checks::JudgeCheck;
use crate::transcript_text::role;
use crate::verdict_text::{say, with_hint};
use std::collections::BTreeSet;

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

    pub(super) fn check_vote_count(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        if let Some(&Message { from, body: MessageBody::RequestVoteReply { asked, granted }, .. }) =
            self.step.received()
        {
            let is_current = asked == after.term && before.role == RoleName::Candidate;
            match (granted, is_current) {
                (true, true) => self.observed.term.votes.push(from),
                (true, false) => self.observed.old_votes.push(from),
                (false, _) => self.observed.term.refusals.push(from),
            }
        }

        let voters = self.voters();
        let (has_majority, term) = (voters.len() >= self.majority(), after.term);
        if self.step.wins() && !has_majority {
            self.report_early_win(
                &voters,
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

    /// Reports a win without a majority, and guesses which replies the server counted wrongly.
    fn report_early_win(&mut self, voters: &BTreeSet<ServerId>, message: LocalizedText) {
        let (ledger, majority) = (&self.observed, self.majority());
        let with = |more: &[ServerId]| voters.iter().chain(more).collect::<BTreeSet<_>>().len();
        let causes = [
            (JudgeCheck::CountOnlyGranted, with(&ledger.term.refusals), say!("verdict-hint-refusal")),
            (JudgeCheck::CountVotesOnce, ledger.term.votes.len() + 1, say!("verdict-hint-duplicate")),
            (JudgeCheck::DropStaleReplies, with(&ledger.old_votes), say!("verdict-hint-earlier-election")),
        ];

        let possible: Vec<_> = causes.into_iter().filter(|(_, count, _)| *count >= majority).collect();
        match &possible[..] {
            [] => {
                let is_plain = ledger.term.refusals.is_empty() && ledger.old_votes.is_empty();
                let message = with_hint(message, say!("verdict-hint-majority", majority));
                self.report_ambiguous_error(JudgeCheck::QuorumOfAll, usize::from(!is_plain), message);
            }
            [(check, _, hint), ..] => {
                self.report_ambiguous_error(*check, possible.len() - 1, with_hint(message, hint.clone()))
            }
        }
    }
}

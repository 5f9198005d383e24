//! Checks how a server starts an election and counts its votes.

use super::obligations::Duty;
use super::{Judge, name};
use crate::checks::Check;
use crate::i18n::{Said, all};
use crate::raft::{Body, Message, RoleName, ServerId};
use crate::script::role;
use crate::step::Input;
use crate::words::{say, with_hint};
use std::collections::BTreeSet;

impl Judge<'_> {
    pub(super) fn candidacy(&mut self) {
        let (before, after, uses) = (&self.step.before, &self.step.after, self.context.uses);
        let is_due =
            self.step.is_election_timeout() && !before.leads() && !uses.pre_vote && !self.context.polls;
        let is_new_candidate = before.role == RoleName::Follower && after.role == RoleName::Candidate;
        let has_begun =
            self.step.timer().is_some() && (after.term > before.term || is_new_candidate) || self.stands();
        if !is_due && !has_begun || matches!(self.step.input, Input::Start) {
            return;
        }

        if after.term != before.term.next() || after.role == RoleName::Follower {
            let again = before.role == RoleName::Candidate && after.term == before.term;
            let said = say!(
                "verdict-no-election",
                server = self.me,
                was = role(before.role),
                before = before.term,
                role = role(after.role),
                term = after.term,
                next = before.term.next()
            );
            let said = self.suggest_extension(said, "preVote", self.step.sends_pre_vote());
            return self.flag(if again { Check::NewElectionOnTimeout } else { Check::StartElection }, said);
        }

        let term = after.term;
        if after.vote != Some(self.me) {
            let said = say!("verdict-no-vote-for-self", server = self.me, term, vote = name(after.vote));
            self.flag(Check::VoteForSelf, said);
        }
        self.owe(Duty::AskForVotes);
    }

    fn voters(&self) -> BTreeSet<ServerId> {
        self.ledger.term.votes.iter().copied().chain([self.me]).collect()
    }

    pub(super) fn tally(&self) -> Said {
        let (voters, servers) = (self.voters(), usize::from(self.context.servers));
        say!("verdict-tally", count = voters.len(), names = all(voters), servers)
    }

    pub(super) fn vote_count(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        if let Some(&Message { from, body: Body::RequestVoteReply { asked, granted }, .. }) =
            self.step.received()
        {
            let is_current = asked == after.term && before.role == RoleName::Candidate;
            match (granted, is_current) {
                (true, true) => self.ledger.term.votes.push(from),
                (true, false) => self.ledger.old_votes.push(from),
                (false, _) => self.ledger.term.refusals.push(from),
            }
        }

        let voters = self.voters();
        let (has_majority, term) = (voters.len() >= self.majority(), after.term);
        if self.step.wins() && !has_majority {
            self.early_win(&voters, say!("verdict-early-win", server = self.me, term, tally = self.tally()));
        } else if self.step.wins() && before.role != RoleName::Candidate && !self.stands() {
            let said = say!("verdict-win-without-candidacy", server = self.me, term);
            self.flag(Check::DropStaleReplies, said);
        } else if self.step.wins() {
            self.owe(Duty::SendHeartbeat);
        } else if has_majority && after.role == RoleName::Candidate {
            self.owe(Duty::Lead);
        }
    }

    /// Reports a win without a majority, and guesses which replies the server counted wrongly.
    fn early_win(&mut self, voters: &BTreeSet<ServerId>, said: Said) {
        let (ledger, majority) = (&self.ledger, self.majority());
        let with = |more: &[ServerId]| voters.iter().chain(more).collect::<BTreeSet<_>>().len();
        let causes = [
            (Check::CountOnlyGranted, with(&ledger.term.refusals), say!("verdict-hint-refusal")),
            (Check::CountVotesOnce, ledger.term.votes.len() + 1, say!("verdict-hint-duplicate")),
            (Check::DropStaleReplies, with(&ledger.old_votes), say!("verdict-hint-earlier-election")),
        ];

        let possible: Vec<_> = causes.into_iter().filter(|(_, count, _)| *count >= majority).collect();
        match &possible[..] {
            [] => {
                let is_plain = ledger.term.refusals.is_empty() && ledger.old_votes.is_empty();
                let said = with_hint(said, say!("verdict-hint-majority", majority));
                self.flag_doubtful(Check::QuorumOfAll, usize::from(!is_plain), said);
            }
            [(check, _, hint), ..] => {
                self.flag_doubtful(*check, possible.len() - 1, with_hint(said, hint.clone()))
            }
        }
    }
}

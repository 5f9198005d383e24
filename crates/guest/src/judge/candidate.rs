//! Starting an election, and counting its votes.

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
        let is_due = self.step.is_election_timeout() && !before.leads() && !uses.pre_vote && !uses.ticks;
        let has_begun =
            after.term > before.term && matches!(self.step.input, Input::Timer(_)) || self.stands();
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
            return self.flag(if again { Check::NewElectionOnTimeout } else { Check::StartElection }, said);
        }
        let term = after.term;
        if after.vote != Some(self.me) {
            let said = say!("verdict-no-vote-for-self", server = self.me, term, vote = name(after.vote));
            self.flag(Check::VoteForSelf, said);
        }
        let asks = |peer: &ServerId| {
            self.step
                .sent()
                .any(|it| it.message.to == *peer && matches!(it.message.body, Body::RequestVote { .. }))
        };
        let unasked: Vec<ServerId> = self.peers().filter(|peer| !asks(peer)).collect();
        if !unasked.is_empty() {
            let said = say!("verdict-not-all-asked", server = self.me, term, unasked = all(unasked));
            self.flag(Check::AskAllServers, said);
        }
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
        let voters: BTreeSet<ServerId> = self.ledger.term.votes.iter().copied().chain([self.me]).collect();
        let tally = || {
            let servers = usize::from(self.context.servers);
            say!("verdict-tally", names = all(voters.clone()), count = voters.len(), servers)
        };
        let (has_majority, term) = (voters.len() >= self.majority(), after.term);
        if self.step.wins() && !has_majority {
            self.early_win(&voters, say!("verdict-early-win", server = self.me, term, tally = tally()));
        } else if self.step.wins() && before.role != RoleName::Candidate {
            let said = say!("verdict-win-without-candidacy", server = self.me, term);
            self.flag(Check::DropStaleReplies, said);
        } else if has_majority && after.role == RoleName::Candidate {
            self.flag(Check::LeadOnMajority, say!("verdict-no-win", server = self.me, term, tally = tally()));
        }
    }

    /// Names what the guest must have counted to reach a majority.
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

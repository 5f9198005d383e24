//! Starting an election, and counting its votes.

use super::{Judge, name};
use crate::checks::Check;
use crate::raft::{Body, Message, RoleName, ServerId};
use crate::script::{names, role};
use crate::step::Input;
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
            let deed = format!(
                "timed out as {} in term {}, and is now {} in term {}. It has to become a candidate in term {}",
                role(before.role),
                before.term,
                role(after.role),
                after.term,
                before.term.next()
            );
            return self.flag(if again { Check::NewElectionOnTimeout } else { Check::StartElection }, deed);
        }
        let term = after.term;
        if after.vote != Some(self.me) {
            let deed = format!("became a candidate in term {term}, but its votedFor is {}", name(after.vote));
            self.flag(Check::VoteForSelf, deed);
        }
        let asks = |peer: &ServerId| {
            self.step
                .sent()
                .any(|it| it.message.to == *peer && matches!(it.message.body, Body::RequestVote { .. }))
        };
        let unasked: Vec<ServerId> = self.peers().filter(|peer| !asks(peer)).collect();
        if !unasked.is_empty() {
            let deed =
                format!("became a candidate in term {term}, but sent no RequestVote to {}", names(unasked));
            self.flag(Check::AskAllServers, deed);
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
            format!(
                "the votes of {}: {} of {} servers",
                names(voters.clone()),
                voters.len(),
                self.context.servers
            )
        };
        let (has_majority, term) = (voters.len() >= self.majority(), after.term);
        if self.step.wins() && !has_majority {
            self.early_win(&voters, format!("became leader in term {term} with only {}", tally()));
        } else if self.step.wins() && before.role != RoleName::Candidate {
            let deed = format!("became leader in term {term}, although it was no longer a candidate");
            self.flag(Check::DropStaleReplies, deed);
        } else if has_majority && after.role == RoleName::Candidate {
            self.flag(
                Check::LeadOnMajority,
                format!("is still a candidate in term {term}, although it has {}", tally()),
            );
        }
    }

    /// Names what the guest must have counted to reach a majority.
    fn early_win(&mut self, voters: &BTreeSet<ServerId>, deed: String) {
        let (ledger, majority) = (&self.ledger, self.majority());
        let with = |more: &[ServerId]| voters.iter().chain(more).collect::<BTreeSet<_>>().len();
        let causes = [
            (Check::CountOnlyGranted, with(&ledger.term.refusals), "A refusal is no vote"),
            (
                Check::CountVotesOnce,
                ledger.term.votes.len() + 1,
                "A reply that arrives twice is still one vote",
            ),
            (
                Check::DropStaleReplies,
                with(&ledger.old_votes),
                "A vote from an earlier election does not count",
            ),
        ];
        let possible: Vec<_> = causes.into_iter().filter(|(_, count, _)| *count >= majority).collect();
        match possible[..] {
            [] => {
                let is_plain = ledger.term.refusals.is_empty() && ledger.old_votes.is_empty();
                let deed = format!("{deed}. A majority is {majority}");
                self.flag_doubtful(Check::QuorumOfAll, usize::from(!is_plain), deed);
            }
            [(check, _, hint), ..] => {
                self.flag_doubtful(check, possible.len() - 1, format!("{deed}. {hint}"))
            }
        }
    }
}

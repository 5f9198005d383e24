//! Receiving RequestVote, and what may happen to votedFor.

use super::{Judge, last_entry, name};
use crate::checks::Check;
use crate::raft::{Body, Index, Message, ServerId, Term};
use crate::step::Input;

/// Term and index of a log's last entry. The greater one is more up-to-date (§5.4.1).
type End = (Term, Index);

impl Judge<'_> {
    fn answers_vote(&self, granted: bool) -> bool {
        let says = |body: &Body| matches!(body, Body::RequestVoteReply { granted: it, .. } if *it == granted);
        self.step.replies().any(|mail| says(&mail.message.body))
    }

    pub(super) fn grants(&self) -> bool {
        self.answers_vote(true)
    }

    pub(super) fn vote_request(&mut self) {
        let Some(&Message { from, term, body: Body::RequestVote { last_index, last_term, .. }, .. }) =
            self.step.received()
        else {
            return;
        };
        let (before, after) = (&self.step.before, &self.step.after);
        let (theirs, own) = ((last_term, last_index), (before.log.last_term(), before.log.last_index()));
        let objection = self.objection(from, term, theirs, own);
        let votes_anew = after.vote == Some(from) && before.vote != after.vote;
        match objection {
            _ if self.answers_vote(false) && self.grants() => {
                self.flag(
                    Check::StopAfterRefusal,
                    format!("refused {from}'s request, and then granted it as well"),
                );
            }
            Some((check, why)) if self.grants() => {
                self.flag(check, format!("voted for {from} in term {term}, although {why}"));
            }
            Some((_, why)) if votes_anew => {
                let deed =
                    format!("did not grant {from}'s request, since {why}, but set votedFor to {from} anyway");
                self.flag(Check::StopAfterRefusal, deed);
            }
            None if !self.grants() => self.withheld_vote(from, term, theirs, own),
            None if after.vote != Some(from) => {
                let deed = format!(
                    "granted its vote to {from} in term {term}, but its votedFor is {}",
                    name(after.vote)
                );
                self.flag(Check::RecordVote, deed);
            }
            _ => {}
        }
    }

    /// Why Figure 2 refuses this request.
    fn objection(&self, from: ServerId, term: Term, theirs: End, own: End) -> Option<(Check, String)> {
        let before = &self.step.before;
        if term < before.term {
            return Some((Check::RefuseStaleVoteRequest, format!("it is already in term {}", before.term)));
        }
        if let Some(other) = before.vote.filter(|vote| term == before.term && *vote != from) {
            return Some((Check::OneVotePerTerm, format!("it has already voted for {other} in that term")));
        }
        let check = match () {
            () if theirs >= own => return None,
            () if theirs.0 == own.0 => Check::LengthBreaksTies,
            () if theirs.1 >= own.1 => Check::LastTermFirst,
            () => Check::LogUpToDate,
        };
        Some((
            check,
            format!(
                "{from}'s log is less up-to-date: it {}, and its own {}",
                last_entry(theirs),
                last_entry(own)
            ),
        ))
    }

    fn withheld_vote(&mut self, from: ServerId, term: Term, theirs: End, own: End) {
        // A term that has a leader needs no more votes.
        if self.context.uses.stickiness || self.ledger.term.leader.is_some() {
            return;
        }
        let before = &self.step.before;
        let did = if self.answers_vote(false) { "refused" } else { "did not answer" };
        let deed = format!(
            "{did} {from}'s request for a vote in term {term}, although it has voted for nobody else in that term and \
             {from}'s log is up-to-date: it {}, and its own {}",
            last_entry(theirs),
            last_entry(own)
        );
        match before.vote.filter(|vote| *vote != from) {
            Some(old) => {
                let deed = format!("{deed}. Its vote for {old} belongs to term {}", before.term);
                self.flag(Check::ClearVoteInNewTerm, deed);
            }
            None if theirs.1 < own.1 => {
                self.flag(Check::LastTermFirst, format!("{deed}. The later term counts first"))
            }
            None => self.flag(Check::GrantVote, deed),
        }
    }

    pub(super) fn vote(&mut self) {
        let (before, after) = (&self.step.before, &self.step.after);
        if matches!(self.step.input, Input::Start) || self.stands() {
            return;
        }
        // Some servers note a leader as their vote, which is harmless.
        let sender =
            self.step.received().filter(|it| it.term == after.term && it.is_request()).map(|it| it.from);
        let (old, new, term) = (name(before.vote), name(after.vote), after.term);
        if after.term == before.term && before.vote.is_some() && after.vote != before.vote {
            self.flag(
                Check::VoteKeptWithinTerm,
                format!("changed votedFor from {old} to {new} within term {term}"),
            );
        } else if after.vote.is_none() || after.vote == sender {
        } else if after.term > before.term && after.vote == before.vote {
            let deed = format!("kept votedFor = {old} from term {} in the new term {term}", before.term);
            self.flag(Check::ClearVoteInNewTerm, deed);
        } else if after.vote != before.vote && !self.step.is_election_timeout() {
            self.flag(
                Check::RecordVote,
                format!("set votedFor to {new}, who did not ask for a vote in this step"),
            );
        }
    }
}

//! Receiving RequestVote, and what may happen to votedFor.

use super::{Judge, last_entry, name};
use crate::checks::Check;
use crate::i18n::Said;
use crate::raft::{Body, Index, Message, ServerId, Term};
use crate::step::Input;
use crate::words::{say, with_hint};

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
                    say!("verdict-vote-refused-and-granted", server = self.me, from),
                );
            }
            Some((check, why)) if self.grants() => {
                self.flag(check, say!("verdict-vote-wrongly-granted", server = self.me, from, term, why));
            }
            Some((_, why)) if votes_anew => {
                let said = say!("verdict-vote-set-anyway", server = self.me, from, why);
                self.flag(Check::StopAfterRefusal, said);
            }
            None if !self.grants() => self.withheld_vote(from, term, theirs, own),
            None if after.vote != Some(from) => {
                let said =
                    say!("verdict-vote-not-recorded", server = self.me, from, term, vote = name(after.vote));
                self.flag(Check::RecordVote, said);
            }
            _ => {}
        }
    }

    /// Why Figure 2 refuses this request.
    fn objection(&self, from: ServerId, term: Term, theirs: End, own: End) -> Option<(Check, Said)> {
        let before = &self.step.before;
        if term < before.term {
            return Some((Check::RefuseStaleVoteRequest, say!("verdict-why-later-term", term = before.term)));
        }
        if let Some(other) = before.vote.filter(|vote| term == before.term && *vote != from) {
            return Some((Check::OneVotePerTerm, say!("verdict-why-voted", other)));
        }
        let check = match () {
            () if theirs >= own => return None,
            () if theirs.0 == own.0 => Check::LengthBreaksTies,
            () if theirs.1 >= own.1 => Check::LastTermFirst,
            () => Check::LogUpToDate,
        };
        Some((check, say!("verdict-why-older-log", from, theirs = last_entry(theirs), own = last_entry(own))))
    }

    fn withheld_vote(&mut self, from: ServerId, term: Term, theirs: End, own: End) {
        // A term that has a leader needs no more votes.
        if self.context.uses.stickiness || self.ledger.term.leader.is_some() {
            return;
        }
        let before = &self.step.before;
        let said = say!(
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
            Some(old) => {
                let hint = say!("verdict-hint-old-vote", old, term = before.term);
                self.flag(Check::ClearVoteInNewTerm, with_hint(said, hint));
            }
            None if theirs.1 < own.1 => {
                self.flag(Check::LastTermFirst, with_hint(said, say!("verdict-hint-term-first")))
            }
            None => self.flag(Check::GrantVote, said),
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
                say!("verdict-vote-changed", server = self.me, old, new, term),
            );
        } else if after.vote.is_none() || after.vote == sender {
        } else if after.term > before.term && after.vote == before.vote {
            let said = say!("verdict-vote-kept", server = self.me, old, before = before.term, term);
            self.flag(Check::ClearVoteInNewTerm, said);
        } else if after.vote != before.vote && !self.step.is_election_timeout() {
            self.flag(Check::RecordVote, say!("verdict-vote-unasked", server = self.me, new));
        }
    }
}

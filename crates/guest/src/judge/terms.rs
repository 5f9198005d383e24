//! Checks Figure 2's rules for all servers: terms, commitIndex and applying entries.

use super::Judge;
use crate::checks::{Check, Cost};
use crate::raft::{Body, Index, Payload, RoleName, Term};
use crate::script::role;
use crate::step::{Effect, Input};
use crate::words::say;

impl Judge<'_> {
    /// Returns the term of the received message. `None` for a PreVote or its grant, whose term is only
    /// proposed.
    pub(super) fn told_term(&self) -> Option<Term> {
        let Input::Message(mail) = &self.step.input else { return None };
        match mail.message.body {
            Body::PreVote { .. } | Body::PreVoteReply { granted: true, .. } => None,
            _ => mail.json["term"].as_u64().map(Term),
        }
    }

    /// Whether the server starts an election in this step.
    pub(super) fn stands(&self) -> bool {
        let (before, after) = (&self.step.before, &self.step.after);
        after.term > before.term && self.told_term() != Some(after.term) && after.role != RoleName::Follower
    }

    pub(super) fn term(&mut self) {
        let (before, after) = (self.step.before.term, self.step.after.term);
        if matches!(self.step.input, Input::Start) {
            return;
        }
        if after < before {
            return self
                .flag(Check::TermNeverFalls, say!("verdict-term-falls", server = self.me, before, after));
        }

        let has_cause = match (&self.step.input, self.step.received().map(|message| &message.body)) {
            (Input::Timer(_), _) | (_, Some(Body::PreVoteReply { .. })) => true,
            _ => self.is_unknown_input() || self.told_term() == Some(after),
        };
        if after > before && !has_cause {
            let said = say!("verdict-term-without-cause", server = self.me, before, after);
            self.flag(Check::TermOnlyByRule, said);
        }

        if let Some(told) = self.told_term().filter(|told| *told > before) {
            self.higher_term(told);
        }
    }

    fn higher_term(&mut self, told: Term) {
        let Input::Message(mail) = &self.step.input else { return };
        let (before, after, from, kind) =
            (&self.step.before, &self.step.after, mail.message.from, mail.kind());
        let may_ignore = match mail.message.body {
            Body::RequestVote { .. } => self.context.uses.stickiness && !self.grants(),
            // Many servers drop a reply to an old request unread.
            Body::RequestVoteReply { asked, .. } => {
                asked != before.term || before.role != RoleName::Candidate
            }
            Body::AppendEntriesReply { asked, .. } => asked != before.term || !before.leads(),
            Body::AppendEntries { .. } => false,
            _ => true,
        };

        if after.term == before.term && !may_ignore {
            let said =
                say!("verdict-term-not-adopted", server = self.me, term = after.term, from, kind, told);
            // Ignoring a reply, or a request that has to be refused anyway, is equivalent to losing the
            // message.
            let is_dropped = self.step.effects.is_empty() && self.step.keeps_state();
            if !mail.message.is_request() && is_dropped || self.must_refuse_vote() && !self.grants() {
                return self.note_habit(Check::AdoptHigherTerm, Cost::LikeLostMessage, said);
            }

            let has_leader = before.leads() || self.ledger.term.leader.is_some();
            let is_sticky =
                has_leader && matches!(mail.message.body, Body::RequestVote { .. }) && !self.grants();
            self.flag(Check::AdoptHigherTerm, self.suggest_extension(said, "stickiness", is_sticky));
        } else if after.term == told && after.role != RoleName::Follower && !self.is_unknown_input() {
            let said = say!(
                "verdict-no-step-down",
                server = self.me,
                role = role(after.role),
                from,
                kind,
                term = before.term,
                told
            );
            self.flag(Check::StepDownOnHigherTerm, said);
        }
    }

    /// Checks that commitIndex never falls, and rises only with a reason. Rises on a leader or through
    /// AppendEntries are checked elsewhere.
    pub(super) fn commit_index(&mut self) {
        let (before, after) = (self.step.before.commit, self.step.after.commit);
        let leader_commit = match self.step.received().map(|message| &message.body) {
            Some(Body::AppendEntries { leader_commit, .. }) => Some(*leader_commit),
            _ => None,
        };
        if after < before && leader_commit.is_some_and(|told| told > before) {
            let said = say!("verdict-commit-falls-by-min", server = self.me, before, after);
            self.remark(Check::CommitFallsByMin, said);
        } else if after < before {
            self.flag(Check::CommitNeverFalls, say!("verdict-commit-falls", server = self.me, before, after));
        }

        let is_covered = leader_commit.is_some() || self.step.after.leads();
        if !is_covered && after > before.max(self.context.committed).max(self.ledger.term.leader_commit) {
            let said = say!("verdict-commit-without-leader", server = self.me, after);
            self.flag(Check::CommitUpToLeaderCommit, said);
        }
        self.ledger.commit = self.ledger.commit.max(after);
    }

    pub(super) fn applying(&mut self) {
        for effect in &self.step.effects {
            let Effect::Apply(index) = *effect else { continue };
            let (applied, commit, log) = (self.ledger.applied, self.ledger.commit, &self.step.after.log);
            let is_command = |at: &Index| log.get(*at).is_some_and(|entry| entry.payload != Payload::Noop);

            if index > commit.min(log.last_index()) {
                let last = log.last_index();
                let said = say!("verdict-applied-uncommitted", server = self.me, index, commit, last);
                self.flag(Check::ApplyOnlyCommitted, said);
            } else if index == Index(0) {
                self.flag(Check::ApplyInOrder, say!("verdict-applied-zero", server = self.me));
            } else if index <= applied {
                self.flag(Check::ApplyOnce, say!("verdict-applied-again", server = self.me, index, applied));
            } else if let Some(skipped) = (applied.0 + 1..index.0).map(Index).find(is_command) {
                self.flag(
                    Check::ApplyInOrder,
                    say!("verdict-applied-out-of-order", server = self.me, index, skipped),
                );
            }
            self.ledger.applied = applied.max(index);
        }
    }
}

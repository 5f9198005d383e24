//! Rules for all servers: terms, commitIndex and applying.

use super::Judge;
use crate::checks::Check;
use crate::raft::{Body, Index, Payload, RoleName, Term};
use crate::script::role;
use crate::step::{Effect, Input};

impl Judge<'_> {
    /// The term that the input tells of. A PreVote and its grant only ask about a term.
    pub(super) fn told_term(&self) -> Option<Term> {
        let Input::Message(mail) = &self.step.input else { return None };
        match mail.message.body {
            Body::PreVote { .. } | Body::PreVoteReply { granted: true, .. } => None,
            _ => mail.json["term"].as_u64().map(Term),
        }
    }

    /// Whether it has begun a term of its own.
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
            return self.flag(Check::TermNeverFalls, format!("lowered currentTerm from {before} to {after}"));
        }
        let has_cause = match (&self.step.input, self.step.received().map(|message| &message.body)) {
            (Input::Timer(_), _) | (_, Some(Body::PreVoteReply { .. })) => true,
            _ => self.is_unknown_input() || self.told_term() == Some(after),
        };
        if after > before && !has_cause {
            let deed = format!(
                "went from term {before} to {after}, although no timer ran out and no message had that term"
            );
            self.flag(Check::TermOnlyByRule, deed);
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
            Body::RequestVoteReply { asked, .. } | Body::AppendEntriesReply { asked, .. } => {
                asked != before.term
            }
            Body::AppendEntries { .. } => false,
            _ => true,
        };
        if after.term == before.term && !may_ignore {
            let deed =
                format!("stayed in term {}, although {from}'s {kind} has the higher term {told}", after.term);
            self.flag(Check::AdoptHigherTerm, deed);
        } else if after.term == told && after.role != RoleName::Follower && !self.is_unknown_input() {
            let deed = format!(
                "is still {} after {from}'s {kind} took it from term {} to {told}. A higher term makes every \
                 server a follower",
                role(after.role),
                before.term
            );
            self.flag(Check::StepDownOnHigherTerm, deed);
        }
    }

    /// A rise is judged here unless the rules of a leader or of AppendEntries cover it.
    pub(super) fn commit_index(&mut self) {
        let (before, after) = (self.step.before.commit, self.step.after.commit);
        let leader_commit = match self.step.received().map(|message| &message.body) {
            Some(Body::AppendEntries { leader_commit, .. }) => Some(*leader_commit),
            _ => None,
        };
        if after < before && leader_commit.is_some_and(|told| told > before) {
            let deed = format!(
                "lowered commitIndex from {before} to {after}. Figure 2's own min() does that with a short \
                 AppendEntries; most servers keep the higher value"
            );
            self.remark(Check::CommitFallsByMin, deed);
        } else if after < before {
            self.flag(Check::CommitNeverFalls, format!("lowered commitIndex from {before} to {after}"));
        }
        let is_covered = leader_commit.is_some() || self.step.after.leads();
        if !is_covered && after > before.max(self.context.committed).max(self.ledger.term.leader_commit) {
            let deed = format!("raised commitIndex to {after}, although no leader has committed that entry");
            self.flag(Check::CommitUpToLeaderCommit, deed);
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
                let deed = format!(
                    "applied entry {index}, although its commitIndex is {commit} and its log has {last} entries"
                );
                self.flag(Check::ApplyOnlyCommitted, deed);
            } else if index == Index(0) {
                self.flag(
                    Check::ApplyInOrder,
                    "applied entry 0, although the first entry has index 1".into(),
                );
            } else if index <= applied {
                self.flag(
                    Check::ApplyOnce,
                    format!("applied entry {index} again, after it had got to entry {applied}"),
                );
            } else if let Some(skipped) = (applied.0 + 1..index.0).map(Index).find(is_command) {
                self.flag(
                    Check::ApplyInOrder,
                    format!("applied entry {index} without having applied entry {skipped}"),
                );
            }
            self.ledger.applied = applied.max(index);
        }
    }
}

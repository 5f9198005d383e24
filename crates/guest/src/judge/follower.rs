//! Receiving AppendEntries.

use super::{Judge, last_entry};
use crate::checks::Check;
use crate::raft::{AppendOutcome, Body, Entry, Index, Log, Message, RoleName, ServerId, Term};
use crate::script::{entries, terms};
use crate::step::common_prefix;

struct Append<'a> {
    leader: ServerId,
    term: Term,
    prev_index: Index,
    prev_term: Term,
    entries: &'a [Entry],
    leader_commit: Index,
}

impl Append<'_> {
    fn last_new(&self) -> Index {
        Index(self.prev_index.0 + self.entries.len() as u64)
    }

    /// The first index at which the log has an entry of another term (step 3).
    fn conflict(&self, log: &Log) -> Option<Index> {
        let differs =
            |(index, new): &(Index, &Entry)| log.term_at(*index).is_some_and(|term| term != new.term);
        (self.prev_index.0 + 1..).map(Index).zip(self.entries).find(differs).map(|(index, _)| index)
    }

    /// The log after steps 3 and 4.
    fn applied_to(&self, log: &Log) -> Log {
        let mut log = log.clone();
        if let Some(conflict) = self.conflict(&log) {
            log.truncate_after(conflict.prev());
        }
        log.extend(self.entries.get((log.last_index().0 - self.prev_index.0) as usize..).unwrap_or_default());
        log
    }
}

impl Judge<'_> {
    fn answers_append(&self, success: bool) -> bool {
        self.step.replies().any(|mail| {
            matches!(mail.message.body, Body::AppendEntriesReply { outcome, .. }
                if (outcome == AppendOutcome::Success) == success)
        })
    }

    pub(super) fn append_request(&mut self) {
        let Some(Message {
            from,
            term,
            body: Body::AppendEntries { prev_index, prev_term, entries, leader_commit, .. },
            ..
        }) = self.step.received()
        else {
            return;
        };
        let (leader, term, prev_index, prev_term) = (*from, *term, *prev_index, *prev_term);
        let append = &Append { leader, term, prev_index, prev_term, entries, leader_commit: *leader_commit };
        let (before, after) = (&self.step.before, &self.step.after);
        if self.answers_append(false) && self.answers_append(true) {
            self.flag(
                Check::StopAfterRefusal,
                format!("refused {leader}'s AppendEntries, and then accepted it as well"),
            );
        }
        if term < before.term {
            let why = format!("it is from term {term}, and {} is already in term {}", self.me, before.term);
            return self.must_refuse(append, Check::RefuseStaleAppend, &why, before.log.last_index());
        }
        self.ledger.term.leader = Some(leader);
        self.ledger.term.leader_commit = self.ledger.term.leader_commit.max(append.leader_commit);
        if matches!(after.role, RoleName::Candidate | RoleName::PreCandidate) {
            let deed = format!(
                "is still a candidate, although {leader}'s AppendEntries shows that {leader} leads term {term}"
            );
            self.flag(Check::CandidateStepsBack, deed);
        }
        match before.log.term_at(prev_index) {
            Some(own) if own == prev_term => self.must_accept(append),
            own => self.mismatch(append, own),
        }
    }

    fn mismatch(&mut self, append: &Append, own: Option<Term>) {
        let (log, prev) = (&self.step.before.log, append.prev_index);
        let (check, why, kept) = match own {
            None => {
                let end = last_entry((log.last_term(), log.last_index()));
                (
                    Check::PrevLogIndex,
                    format!("prevLogIndex is {prev} and its own log {end}"),
                    log.last_index(),
                )
            }
            // That entry conflicts with the leader's log, so it may be deleted at once.
            Some(own) => {
                let why =
                    format!("prevLogTerm is {} and its own entry {prev} is of term {own}", append.prev_term);
                (Check::PrevLogTerm, why, prev.prev())
            }
        };
        self.must_refuse(
            append,
            if append.entries.is_empty() { Check::HeartbeatChecked } else { check },
            &why,
            kept,
        );
    }

    /// The request may have no effect, except that entries after `kept` may go.
    fn must_refuse(&mut self, append: &Append, check: Check, why: &str, kept: Index) {
        let (before, after, leader) = (&self.step.before, &self.step.after, append.leader);
        let common = common_prefix(&before.log, &after.log);
        let changed = match () {
            () if common < kept || common < after.log.last_index() => {
                Some(format!("changed its log from {} to {}", terms(&before.log), terms(&after.log)))
            }
            () if after.commit > before.commit.max(self.known_match(append)) => {
                Some(format!("raised commitIndex to {}", after.commit))
            }
            () if after.term == before.term && before.leads() && !after.leads() => {
                Some("stepped down".into())
            }
            () => None,
        };
        let what = if append.entries.is_empty() { "empty AppendEntries" } else { "AppendEntries" };
        match changed {
            _ if self.answers_append(true) => {
                self.flag(check, format!("accepted {leader}'s {what}, although {why}"))
            }
            Some(changed) if self.answers_append(false) => {
                self.flag(
                    Check::StopAfterRefusal,
                    format!("refused {leader}'s {what}, since {why}, but {changed} anyway"),
                );
            }
            Some(changed) => {
                self.flag(check, format!("{changed} because of {leader}'s {what}, although {why}"))
            }
            None => {}
        }
    }

    fn must_accept(&mut self, append: &Append) {
        let Append { leader, term, prev_index, prev_term, .. } = *append;
        let is_refused = self.answers_append(false);
        if is_refused || !self.answers_append(true) && !append.entries.is_empty() {
            let did = if is_refused { "refused" } else { "did not answer" };
            let fits = match prev_index {
                Index(0) => "prevLogIndex 0 fits every log".into(),
                _ => format!("its own entry {prev_index} is of term {prev_term}, as prevLogTerm says"),
            };
            let deed = format!("{did} {leader}'s AppendEntries, although term {term} is current and {fits}");
            return self.flag(Check::AcceptMatchingEntries, deed);
        }
        let claimed = self.step.replies().find_map(|mail| mail.match_index());
        let expected = append.applied_to(&self.step.before.log);
        let log = &self.step.after.log;
        // A follower may take only some of the entries, or none, if it says so.
        let taken = claimed.map_or(append.last_new(), |claimed| claimed.min(append.last_new()));
        let some = append.entries.get(..taken.0.saturating_sub(prev_index.0) as usize).unwrap_or_default();
        let is_partial = *log == Append { entries: some, ..*append }.applied_to(&self.step.before.log);
        if *log != expected && !is_partial {
            self.wrong_log(append, &expected);
        }
        self.ledger.term.verified =
            self.ledger.term.verified.max(common_prefix(log, &expected).min(append.last_new()));
        let known = self.known_match(append);
        if let Some(claimed) = claimed.filter(|claimed| *claimed > known) {
            let deed = format!(
                "replied with matchIndex {claimed}, although its log is only known to match {leader}'s up to {known}"
            );
            self.flag(Check::MatchFromRequest, deed);
        }
        self.follower_commit(append, known);
    }

    /// How far the log is known to be the leader's. By Log Matching, an entry of the leader's term proves it too.
    fn known_match(&self, append: &Append) -> Index {
        let log = &self.step.after.log;
        let own_term = if log.last_term() == append.term { log.last_index() } else { Index(0) };
        own_term.max(self.ledger.term.verified).max(self.ledger.commit)
    }

    fn wrong_log(&mut self, append: &Append, expected: &Log) {
        let (before, log, leader) = (&self.step.before.log, &self.step.after.log, append.leader);
        let differs = common_prefix(log, expected).next();
        let is_old = log.get(differs).is_some() && log.get(differs) == before.get(differs);
        let (check, deed) = match append.conflict(before) {
            None if differs <= before.last_index() && log.get(differs).is_none() => {
                let lost = entries(differs, before.last_index());
                let it = if differs == before.last_index() { "it" } else { "them" };
                (
                    Check::TruncateOnlyOnConflict,
                    format!(
                        "deleted {lost}, although nothing in {leader}'s AppendEntries conflicts with {it}"
                    ),
                )
            }
            Some(conflict) if is_old && differs == conflict => {
                let theirs = expected.term_at(conflict).unwrap_or_default();
                (
                    Check::DeleteConflicts,
                    format!(
                        "kept its entry {conflict}, although {leader}'s AppendEntries has one of term {theirs} there"
                    ),
                )
            }
            Some(conflict) if is_old => (
                Check::NewTailReplacesSuffix,
                format!(
                    "replaced the conflicting entry {conflict}, but kept entry {differs}, which follows it"
                ),
            ),
            None if log.last_index() > expected.last_index() => {
                (Check::AppendOnlyNew, format!("appended entries from {leader} that it already had"))
            }
            _ => (
                Check::AppendNewEntries,
                format!(
                    "accepted {leader}'s AppendEntries, but its entry {differs} is not the one that belongs there"
                ),
            ),
        };
        let logs = match log == before {
            true => format!("It reports no change of its log {}", terms(log)),
            false => format!("Its log was {} and is {}", terms(before), terms(log)),
        };
        self.flag(check, format!("{deed}. {logs}, but it has to be {}", terms(expected)));
    }

    fn follower_commit(&mut self, append: &Append, known: Index) {
        let (commit, told) = (self.step.after.commit, self.ledger.term.leader_commit);
        if commit <= self.ledger.commit {
        } else if commit > told {
            self.flag(
                Check::CommitUpToLeaderCommit,
                format!("raised commitIndex to {commit}, although leaderCommit is {told}"),
            );
        } else if commit > known {
            let (leader, last) = (append.leader, append.last_new());
            let deed = format!(
                "raised commitIndex to {commit}, although {leader}'s AppendEntries ends at index {last}. What \
                 comes after that may not be {leader}'s"
            );
            self.flag(Check::CommitUpToLastNew, deed);
        }
    }
}

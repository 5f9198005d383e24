//! Checks Raft's safety properties on an imported log, as far as its facts allow.
//!
//! The checks must not assume what healthy systems contradict: that every entry's term had a leader (etcd's
//! first entries), that indexes begin at 1, or that logs are complete. Replacing an entry is a violation only
//! if it was committed, or if a leader replaced its own. `docs/foreign-files.md` lists what can be checked
//! for each format.

use super::cluster_log::{
    ImportedClusterLog, ImportedLeader, ImportedLogFormat, IndexAndTerm, LogFact, LogFactKind, ServerIndex,
};
use super::rollbacks::find_rollbacks;
use super::server_state_reconstruction::{
    PersistentStateRollback, ReconstructedServer, ReconstructedServers, replay,
};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::Property;

/// A check that is run on an imported log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum ImportedLogCheckKind {
    /// Whether each vote went to a candidate whose log was at least as up-to-date as the voter's (§5.4.1).
    UpToDateVotes,
    /// Whether this property held.
    #[serde(untagged)]
    Property(Property),
}

impl ImportedLogCheckKind {
    /// All checks, in the order of their results.
    pub const ALL: [ImportedLogCheckKind; 9] = [
        ImportedLogCheckKind::Property(Property::ElectionSafety),
        ImportedLogCheckKind::Property(Property::LeaderAppendOnly),
        ImportedLogCheckKind::Property(Property::LogMatching),
        ImportedLogCheckKind::Property(Property::LeaderCompleteness),
        ImportedLogCheckKind::Property(Property::StateMachineSafety),
        ImportedLogCheckKind::Property(Property::OneVote),
        ImportedLogCheckKind::UpToDateVotes,
        ImportedLogCheckKind::Property(Property::Monotone),
        ImportedLogCheckKind::Property(Property::Order),
    ];

    /// Returns the check's display name.
    #[must_use]
    pub fn name(self) -> LocalizedText {
        match self {
            ImportedLogCheckKind::Property(property) => property.name(),
            ImportedLogCheckKind::UpToDateVotes => say!("foreign-up-to-date-votes"),
        }
    }
}

/// The result of one check on an imported log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedLogCheckResult {
    /// The check that was run.
    pub question: ImportedLogCheckKind,
    /// Whether the check passed.
    pub verdict: LogPropertyVerdict,
    /// Explains the verdict: the violation, what was compared, or which data is missing.
    pub sentence: LocalizedText,
    /// The facts that show the violation, as indexes into [`ImportedClusterLog::facts`].
    pub facts: Vec<usize>,
}

/// Whether a property held in an imported log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum LogPropertyVerdict {
    /// The property held wherever it could be checked.
    Held,
    /// The property was violated. Only the first violation is reported.
    Violated,
    /// The files lack the data to decide.
    Unknown,
}

/// Runs every check, in the order of [`ImportedLogCheckKind::ALL`].
#[must_use]
pub fn judge(cluster_log: &ImportedClusterLog) -> Vec<ImportedLogCheckResult> {
    let leaders = cluster_log.leaders();
    let mut judge = ImportedLogChecker {
        cluster_log,
        leaders: &leaders,
        violations: BTreeMap::new(),
        case_counts: BTreeMap::new(),
        votes: HashMap::new(),
        entries: HashMap::new(),
        committed: BTreeMap::new(),
        commits_beyond_log: BTreeMap::new(),
    };

    let states = replay(cluster_log, |state, number, fact| judge.check_fact(state, number, fact));
    judge.check_commits_beyond_log(&states);
    judge.check_leader_completeness();

    let mut judgements: Vec<ImportedLogCheckResult> =
        ImportedLogCheckKind::ALL.into_iter().map(|question| judge.answer(question)).collect();
    if judgements.iter().any(|judgement| judgement.verdict == LogPropertyVerdict::Violated) {
        let rollbacks = find_rollbacks(cluster_log);
        judgements.iter_mut().for_each(|judgement| blame_rollback(judgement, cluster_log, &rollbacks));
    }
    judgements
}

/// Names the last data loss before a violation as its cause, since Raft guarantees nothing after one. Prefers
/// a loss on the violating server.
fn blame_rollback(
    judgement: &mut ImportedLogCheckResult,
    cluster_log: &ImportedClusterLog,
    rollbacks: &[(usize, PersistentStateRollback)],
) {
    let Some(&shown) = judgement.facts.iter().max() else { return };
    let earlier = rollbacks.iter().filter(|(fact, _)| *fact <= shown);
    let server = |fact: usize| cluster_log.facts[fact].server;
    if let Some(&(fact, rollback)) = earlier.max_by_key(|(fact, _)| server(*fact) == server(shown)) {
        let cause = rollback.describe(cluster_log, server(fact));
        let violation = judgement.sentence.clone();
        judgement.sentence = say!("foreign-after-rollback", cause, violation);
        judgement.facts.insert(0, fact);
    }
}

struct ImportedLogChecker<'a> {
    cluster_log: &'a ImportedClusterLog,
    leaders: &'a BTreeMap<u64, ImportedLeader>,
    /// The first violation found by each check.
    violations: BTreeMap<ImportedLogCheckKind, (LocalizedText, Vec<usize>)>,
    /// The number of cases that each check has examined.
    case_counts: BTreeMap<ImportedLogCheckKind, u64>,
    /// The vote of each server in each term.
    votes: HashMap<(ServerIndex, u64), (ServerIndex, usize)>,
    /// The first entry of each index and term.
    entries: HashMap<IndexAndTerm, ObservedEntry>,
    /// The first committed entry of each index.
    committed: BTreeMap<u64, ObservedCommit>,
    /// For each server, a commitIndex beyond its log's end, that end, and the fact. A later snapshot may
    /// explain it.
    commits_beyond_log: BTreeMap<ServerIndex, (u64, u64, usize)>,
}

#[derive(Clone, Copy)]
struct ObservedEntry {
    content: u64,
    /// The term of the preceding entry, if known.
    before: Option<u64>,
    fact: usize,
}

#[derive(Clone, Copy)]
struct ObservedCommit {
    term: u64,
    content: u64,
    /// The earliest term in which a server was seen to commit the entry. The real commit may be earlier.
    in_term: u64,
    /// The index of the fact that appended the entry. `commit` is that of the fact that first committed it.
    entry: usize,
    commit: usize,
}

const ELECTION_SAFETY: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::ElectionSafety);
const APPEND_ONLY: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::LeaderAppendOnly);
const LOG_MATCHING: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::LogMatching);
const COMPLETENESS: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::LeaderCompleteness);
const SAFETY: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::StateMachineSafety);
const ONE_VOTE: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::OneVote);
const MONOTONE: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::Monotone);
const ORDER: ImportedLogCheckKind = ImportedLogCheckKind::Property(Property::Order);

impl<'a> ImportedLogChecker<'a> {
    fn name(&self, server: ServerIndex) -> &'a str {
        self.cluster_log.name(server)
    }

    fn server(&self, fact: usize) -> &'a str {
        self.name(self.cluster_log.facts[fact].server)
    }

    /// Counts one more case that a check has examined.
    fn count_case(&mut self, question: ImportedLogCheckKind) {
        *self.case_counts.entry(question).or_default() += 1;
    }

    fn violated(
        &mut self,
        question: ImportedLogCheckKind,
        facts: impl IntoIterator<Item = usize>,
        sentence: LocalizedText,
    ) {
        self.violations.entry(question).or_insert_with(|| (sentence, facts.into_iter().collect()));
    }

    fn leads(&self, server: ServerIndex, term: u64) -> bool {
        self.leaders.get(&term).is_some_and(|leader| leader.server == server)
    }

    fn check_fact(&mut self, state: &ReconstructedServer, number: usize, fact: &LogFact) {
        if let Some((term, leader)) = fact.leader() {
            self.check_leader(number, term, leader);
        }

        // Only files that record the disk prove that a value was persisted. In other logs, a crash may
        // legally undo it.
        let is_a_log = self.cluster_log.system_of(fact).records_disk_state();
        if is_a_log && let Some(term) = fact.what.proven_term() {
            self.count_case(MONOTONE);
            if term < state.term {
                let server = self.name(fact.server);
                let sentence =
                    say!("property-decreased", server, what = "currentTerm", was = state.term, is = term);
                self.violated(MONOTONE, [number], sentence);
            }
        }

        match &fact.what {
            LogFactKind::Vote { term, candidate, logs } => {
                self.check_vote(number, *term, *candidate);
                if let Some(logs) = logs {
                    self.check_up_to_date(number, *candidate, **logs);
                }
            }
            LogFactKind::Entry { last, content, .. } => self.check_entry(state, number, *last, *content),
            LogFactKind::LogEnd { index } if state.log.at(index + 1).is_some() => {
                self.check_truncation(state, number, index + 1)
            }
            LogFactKind::Snapshot { last } => {
                self.commits_beyond_log
                    .retain(|server, (commit, ..)| *server != fact.server || *commit > last.index);
            }
            LogFactKind::Commit { index } if is_a_log => self.check_commit(state, number, *index),
            _ => {}
        }
    }

    fn check_leader(&mut self, number: usize, term: u64, leader: ServerIndex) {
        self.count_case(ELECTION_SAFETY);
        if let Some(first) = self.leaders.get(&term).filter(|first| first.server != leader) {
            let one = self.name(first.server);
            let other = self.name(leader);
            let facts = [first.fact, number];
            self.violated(ELECTION_SAFETY, facts, say!("foreign-two-leaders", term, one, other));
        }
    }

    fn check_vote(&mut self, number: usize, term: u64, candidate: ServerIndex) {
        self.count_case(ONE_VOTE);
        let voter = self.cluster_log.facts[number].server;
        let (first, fact) = *self.votes.entry((voter, term)).or_insert((candidate, number));
        if first != candidate {
            let itself = match voter {
                _ if voter == first => "first",
                _ if voter == candidate => "second",
                _ => "neither",
            };
            let server = self.name(voter);
            let first = self.name(first);
            let second = self.name(candidate);
            let sentence = say!("property-two-votes", itself, server, term, first, second);
            self.violated(ONE_VOTE, [fact, number], sentence);
        }
    }

    fn check_up_to_date(&mut self, number: usize, candidate: ServerIndex, [own, theirs]: [IndexAndTerm; 2]) {
        self.count_case(ImportedLogCheckKind::UpToDateVotes);
        if !theirs.is_up_to_date(own) {
            let voter = self.server(number);
            let candidate = self.name(candidate);
            let sentence = say!(
                "foreign-outdated-vote",
                voter,
                candidate,
                index = theirs.index,
                term = theirs.term,
                own_index = own.index,
                own_term = own.term
            );
            self.violated(ImportedLogCheckKind::UpToDateVotes, [number], sentence);
        }
    }

    fn check_entry(&mut self, state: &ReconstructedServer, number: usize, last: IndexAndTerm, content: u64) {
        let IndexAndTerm { index, term } = last;
        let server = self.cluster_log.facts[number].server;
        let is_leader = self.leads(server, state.term);
        self.count_case(SAFETY);
        if is_leader {
            self.count_case(APPEND_ONLY);
        }

        // The same entry again, after a restart or from a repeated message, changes nothing.
        let old = state.log.at(index).filter(|old| (old.term, old.content) != (term, content));
        if let Some(old) = old {
            if is_leader {
                let sentence =
                    say!("property-leader-overwrote", leader = self.name(server), term = state.term, index);
                self.violated(APPEND_ONLY, [old.fact, number], sentence);
            }
            if index <= state.commit {
                let server = self.name(server);
                let was = old.term;
                let sentence = say!("foreign-replaced-committed", server, index, was, is = term);
                self.violated(SAFETY, [old.fact, number], sentence);
            }
        }

        let before = index.checked_sub(1).and_then(|before| state.log.term_at(before));
        let seen = ObservedEntry { content, before, fact: number };
        let first = *self.entries.entry(last).or_insert(seen);
        if first.fact != number {
            self.check_log_matching(last, first, seen);
        }
    }

    /// Checks that a server may delete its entries from `index` on.
    fn check_truncation(&mut self, state: &ReconstructedServer, number: usize, index: u64) {
        let server = self.cluster_log.facts[number].server;
        if self.leads(server, state.term) {
            self.count_case(APPEND_ONLY);
            let leader = self.name(server);
            self.violated(
                APPEND_ONLY,
                [number],
                say!("property-leader-overwrote", leader, term = state.term, index),
            );
        }
        if index <= state.commit {
            self.violated(
                SAFETY,
                [number],
                say!("foreign-deleted-committed", server = self.name(server), index),
            );
        }
    }

    /// Checks Log Matching: two entries with the same index and term have the same payload and the same
    /// preceding term. Earlier entries follow by induction.
    fn check_log_matching(
        &mut self,
        IndexAndTerm { index, term }: IndexAndTerm,
        one: ObservedEntry,
        other: ObservedEntry,
    ) {
        self.count_case(LOG_MATCHING);
        let first = self.server(one.fact);
        let second = self.server(other.fact);
        let facts = [one.fact, other.fact];
        let same = first == second;
        if one.content != other.content {
            self.violated(
                LOG_MATCHING,
                facts,
                say!("property-other-content", index, term, first, second, same),
            );
        } else if let (Some(was), Some(is)) = (one.before, other.before)
            && was != is
        {
            let sentence = say!("property-other-predecessor", index, term, was, first, is, second, same);
            self.violated(LOG_MATCHING, facts, sentence);
        }
    }

    fn check_commit(&mut self, state: &ReconstructedServer, number: usize, index: u64) {
        let server = self.cluster_log.facts[number].server;
        self.count_case(MONOTONE);
        if index < state.commit {
            let server = self.name(server);
            let was = state.commit;
            let sentence = say!("property-decreased", server, what = "commitIndex", was, is = index);
            self.violated(MONOTONE, [number], sentence);
        }

        self.count_case(ORDER);
        let last = state.log.last_index();
        if index > last {
            self.commits_beyond_log.entry(server).or_insert((index, last, number));
        }

        for index in state.commit.max(state.log.base).saturating_add(1)..=index.min(last) {
            let Some(kept) = state.log.at(index) else { continue };
            let term = kept.term;
            let content = kept.content;
            let new = ObservedCommit { term, content, in_term: state.term, entry: kept.fact, commit: number };
            let first = self.committed.entry(index).or_insert(new);
            first.in_term = first.in_term.min(new.in_term);
            let first = *first;
            if (first.term, first.content) != (term, content) {
                let one = self.server(first.entry);
                let other = self.server(kept.fact);
                let sentence = say!(
                    "foreign-committed-other",
                    index,
                    first = one,
                    one = first.term,
                    second = other,
                    other = term,
                    equal = first.term == term
                );
                self.violated(SAFETY, [first.entry, kept.fact], sentence);
            }
        }
    }

    /// Reports each commitIndex beyond the log's end that no later snapshot has explained.
    fn check_commits_beyond_log(&mut self, states: &ReconstructedServers) {
        for (server, (commit, last, fact)) in std::mem::take(&mut self.commits_beyond_log) {
            let has_entries =
                states.iter().any(|((other, _), state)| *other == server && !state.log.is_empty());
            if has_entries {
                let sentence = say!("property-committed-not-there", server = self.name(server), commit, last);
                self.violated(ORDER, [fact], sentence);
            }
        }
    }

    /// Checks that each leader, when elected, had the entries committed in earlier terms. By Log Matching it
    /// is enough to check the last of them.
    fn check_leader_completeness(&mut self) {
        // For each term, the highest index committed in that term or earlier.
        let mut until: BTreeMap<u64, u64> = BTreeMap::new();
        for (index, committed) in &self.committed {
            until.entry(committed.in_term).and_modify(|last| *last = *index.max(last)).or_insert(*index);
        }
        let mut highest = 0;
        for last in until.values_mut() {
            highest = highest.max(*last);
            *last = highest;
        }

        let mut lacking = Vec::new();
        let mut elected = |state: &ReconstructedServer, server: ServerIndex, term: u64, number: usize| {
            let Some((_, index)) = until.range(..term).next_back() else { return };
            lacking.push((server, term, *index, state.log.term_at(*index), state.log.last_index(), number));
        };
        let cluster_log = self.cluster_log;
        let leads = |server, term| self.leaders.get(&term).is_some_and(|leader| leader.server == server);
        // Where etcd's log begins in the middle of a term, nothing shows how it was at the election.
        let is_unknown = |state: &ReconstructedServer| {
            cluster_log.system == ImportedLogFormat::EtcdWal && state.log.is_empty() && state.log.base == 0
        };
        let own_begun = |state: &ReconstructedServer, term| {
            state.log.term_at(state.log.last_index()) == Some(term) || is_unknown(state)
        };

        let states = replay(cluster_log, |state, number, fact| {
            if !cluster_log.system_of(fact).records_disk_state() {
                return;
            }
            match fact.what {
                // Just before its first own entry, a leader's log is as it was at the election.
                LogFactKind::Entry { last: IndexAndTerm { term, .. }, .. }
                    if leads(fact.server, term) && !own_begun(state, term) =>
                {
                    elected(state, fact.server, term, number);
                }
                // The server led its term without appending anything.
                _ if fact.what.proven_term().is_some_and(|term| term > state.term)
                    && leads(fact.server, state.term)
                    && !own_begun(state, state.term) =>
                {
                    elected(state, fact.server, state.term, number);
                }
                _ => {}
            }
        });

        for ((server, system), state) in &states {
            if system.records_disk_state() && leads(*server, state.term) && !own_begun(state, state.term) {
                let last = cluster_log.facts.iter().rposition(|fact| fact.server == *server).unwrap_or(0);
                elected(state, *server, state.term, last);
            }
        }

        for (server, term, index, has, last, number) in lacking {
            self.count_case(COMPLETENESS);
            let committed = self.committed[&index];
            // An entry that is compacted into a snapshot can't be compared.
            if has == Some(committed.term) || (has.is_none() && last >= index) {
                continue;
            }
            let leader = self.name(server);
            let by = self.server(committed.commit);
            let of_term = committed.term;
            let in_term = committed.in_term;
            let sentence = say!("property-leader-lacks", leader, term, index, of_term, by, in_term);
            self.violated(COMPLETENESS, [committed.commit, number], sentence);
        }
    }

    fn answer(&mut self, question: ImportedLogCheckKind) -> ImportedLogCheckResult {
        let compared = self.case_counts.get(&question).copied().unwrap_or(0);
        let word = match question {
            ImportedLogCheckKind::Property(property) => property.word(),
            ImportedLogCheckKind::UpToDateVotes => "UpToDateVotes".into(),
        };
        let (verdict, sentence, facts) = match self.violations.remove(&question) {
            Some((sentence, facts)) => (LogPropertyVerdict::Violated, sentence, facts),
            None if let Some(limit) = self.cluster_log.limit() => {
                (LogPropertyVerdict::Unknown, limit, Vec::new())
            }
            None if compared > 0 => (
                LogPropertyVerdict::Held,
                say!("foreign-compared", question = word, count = compared),
                Vec::new(),
            ),
            None => (LogPropertyVerdict::Unknown, self.describe_missing_data(question), Vec::new()),
        };
        ImportedLogCheckResult { question, verdict, sentence, facts }
    }

    /// Describes the data that the files lack for this check.
    fn describe_missing_data(&self, question: ImportedLogCheckKind) -> LocalizedText {
        let has = |what: fn(&LogFactKind) -> bool| self.cluster_log.facts.iter().any(|fact| what(&fact.what));
        let entries = has(|what| matches!(what, LogFactKind::Entry { .. }));
        let missing = match question {
            ELECTION_SAFETY => "leaders",
            ONE_VOTE => "votes",
            ImportedLogCheckKind::UpToDateVotes => "logEnds",
            ORDER if self.case_counts.contains_key(&MONOTONE) => "commits",
            MONOTONE | ORDER => "disks",
            _ if !entries => "entries",
            LOG_MATCHING => "otherLogs",
            APPEND_ONLY => "leaders",
            _ => "laterLeaders",
        };
        say!("foreign-missing", missing)
    }
}

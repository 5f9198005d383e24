//! Checks Raft's safety properties on an imported log, as far as its facts allow.
//!
//! The checks must not assume what healthy systems contradict: that every entry's term had a leader (etcd's
//! first entries), that indexes begin at 1, or that logs are complete. Replacing an entry is a violation only
//! if it was committed, or if a leader replaced its own. `docs/foreign-files.md` lists what can be checked
//! for each format.

use super::account::{Account, Fact, Last, Leader, Server, System, What};
use super::replay::{Rollback, State, States, replay};
use super::rollbacks::rollbacks;
use crate::check::Property;
use crate::i18n::{Said, say};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashMap};

/// A check that is run on an imported log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Question {
    /// Whether each vote went to a candidate whose log was at least as up-to-date as the voter's (§5.4.1).
    UpToDateVotes,
    /// Whether this property held.
    #[serde(untagged)]
    Property(Property),
}

impl Question {
    /// All checks, in the order of their results.
    pub const ALL: [Question; 9] = [
        Question::Property(Property::ElectionSafety),
        Question::Property(Property::LeaderAppendOnly),
        Question::Property(Property::LogMatching),
        Question::Property(Property::LeaderCompleteness),
        Question::Property(Property::StateMachineSafety),
        Question::Property(Property::OneVote),
        Question::UpToDateVotes,
        Question::Property(Property::Monotone),
        Question::Property(Property::Order),
    ];

    /// Returns the check's display name.
    #[must_use]
    pub fn name(self) -> Said {
        match self {
            Question::Property(property) => property.name(),
            Question::UpToDateVotes => say!("foreign-up-to-date-votes"),
        }
    }
}

/// The result of one check on an imported log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Judgement {
    /// The check that was run.
    pub question: Question,
    /// Whether the check passed.
    pub verdict: Verdict,
    /// Explains the verdict: the violation, what was compared, or which data is missing.
    pub sentence: Said,
    /// The facts that show the violation, as indexes into [`Account::facts`].
    pub facts: Vec<usize>,
}

/// Whether a property held in an imported log.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Verdict {
    /// The property held wherever it could be checked.
    Held,
    /// The property was violated. Only the first violation is reported.
    Violated,
    /// The files lack the data to decide.
    Unknown,
}

/// Runs every check, in the order of [`Question::ALL`].
#[must_use]
pub fn judge(account: &Account) -> Vec<Judgement> {
    let leaders = account.leaders();
    let mut judge = Judge {
        account,
        leaders: &leaders,
        found: BTreeMap::new(),
        compared: BTreeMap::new(),
        votes: HashMap::new(),
        entries: HashMap::new(),
        committed: BTreeMap::new(),
        beyond: BTreeMap::new(),
    };

    let states = replay(account, |state, number, fact| judge.look(state, number, fact));
    judge.settle(&states);
    judge.completeness();

    let mut judgements: Vec<Judgement> =
        Question::ALL.into_iter().map(|question| judge.answer(question)).collect();
    if judgements.iter().any(|judgement| judgement.verdict == Verdict::Violated) {
        let rollbacks = rollbacks(account);
        judgements.iter_mut().for_each(|judgement| name_the_cause(judgement, account, &rollbacks));
    }
    judgements
}

/// Names the last data loss before a violation as its cause, since Raft guarantees nothing after one. Prefers
/// a loss on the violating server.
fn name_the_cause(judgement: &mut Judgement, account: &Account, rollbacks: &[(usize, Rollback)]) {
    let Some(&shown) = judgement.facts.iter().max() else { return };
    let earlier = rollbacks.iter().filter(|(fact, _)| *fact <= shown);
    let server = |fact: usize| account.facts[fact].server;
    if let Some(&(fact, rollback)) = earlier.max_by_key(|(fact, _)| server(*fact) == server(shown)) {
        let cause = rollback.said(account, server(fact));
        let violation = judgement.sentence.clone();
        judgement.sentence = say!("foreign-after-rollback", cause, violation);
        judgement.facts.insert(0, fact);
    }
}

struct Judge<'a> {
    account: &'a Account,
    leaders: &'a BTreeMap<u64, Leader>,
    /// The first violation found by each check.
    found: BTreeMap<Question, (Said, Vec<usize>)>,
    /// The number of cases that each check has examined.
    compared: BTreeMap<Question, u64>,
    /// The vote of each server in each term.
    votes: HashMap<(Server, u64), (Server, usize)>,
    /// The first entry of each index and term.
    entries: HashMap<Last, Seen>,
    /// The first committed entry of each index.
    committed: BTreeMap<u64, Committed>,
    /// For each server, a commitIndex beyond its log's end, that end, and the fact. A later snapshot may
    /// explain it.
    beyond: BTreeMap<Server, (u64, u64, usize)>,
}

#[derive(Clone, Copy)]
struct Seen {
    content: u64,
    /// The term of the preceding entry, if known.
    before: Option<u64>,
    fact: usize,
}

#[derive(Clone, Copy)]
struct Committed {
    term: u64,
    content: u64,
    /// The earliest term in which a server was seen to commit the entry. The real commit may be earlier.
    in_term: u64,
    /// The index of the fact that appended the entry. `commit` is that of the fact that first committed it.
    entry: usize,
    commit: usize,
}

const ELECTION_SAFETY: Question = Question::Property(Property::ElectionSafety);
const APPEND_ONLY: Question = Question::Property(Property::LeaderAppendOnly);
const LOG_MATCHING: Question = Question::Property(Property::LogMatching);
const COMPLETENESS: Question = Question::Property(Property::LeaderCompleteness);
const SAFETY: Question = Question::Property(Property::StateMachineSafety);
const ONE_VOTE: Question = Question::Property(Property::OneVote);
const MONOTONE: Question = Question::Property(Property::Monotone);
const ORDER: Question = Question::Property(Property::Order);

impl<'a> Judge<'a> {
    fn name(&self, server: Server) -> &'a str {
        self.account.name(server)
    }

    fn server(&self, fact: usize) -> &'a str {
        self.name(self.account.facts[fact].server)
    }

    /// Counts one more case that a check has examined.
    fn count(&mut self, question: Question) {
        *self.compared.entry(question).or_default() += 1;
    }

    fn violated(&mut self, question: Question, facts: impl IntoIterator<Item = usize>, sentence: Said) {
        self.found.entry(question).or_insert_with(|| (sentence, facts.into_iter().collect()));
    }

    fn leads(&self, server: Server, term: u64) -> bool {
        self.leaders.get(&term).is_some_and(|leader| leader.server == server)
    }

    fn look(&mut self, state: &State, number: usize, fact: &Fact) {
        if let Some((term, leader)) = fact.leader() {
            self.leader(number, term, leader);
        }

        // Only files that record the disk prove that a value was persisted. In other logs, a crash may
        // legally undo it.
        let is_a_log = self.account.system_of(fact).is_a_log();
        if is_a_log && let Some(term) = fact.what.term() {
            self.count(MONOTONE);
            if term < state.term {
                let server = self.name(fact.server);
                let sentence =
                    say!("property-decreased", server, what = "currentTerm", was = state.term, is = term);
                self.violated(MONOTONE, [number], sentence);
            }
        }

        match &fact.what {
            What::Vote { term, candidate, logs } => {
                self.vote(number, *term, *candidate);
                if let Some(logs) = logs {
                    self.up_to_date(number, *candidate, **logs);
                }
            }
            What::Entry { last, content, .. } => self.entry(state, number, *last, *content),
            What::LogEnd { index } if state.log.at(index + 1).is_some() => self.cut(state, number, index + 1),
            What::Snapshot { last } => {
                self.beyond.retain(|server, (commit, ..)| *server != fact.server || *commit > last.index);
            }
            What::Commit { index } if is_a_log => self.commit(state, number, *index),
            _ => {}
        }
    }

    fn leader(&mut self, number: usize, term: u64, leader: Server) {
        self.count(ELECTION_SAFETY);
        if let Some(first) = self.leaders.get(&term).filter(|first| first.server != leader) {
            let one = self.name(first.server);
            let other = self.name(leader);
            let facts = [first.fact, number];
            self.violated(ELECTION_SAFETY, facts, say!("foreign-two-leaders", term, one, other));
        }
    }

    fn vote(&mut self, number: usize, term: u64, candidate: Server) {
        self.count(ONE_VOTE);
        let voter = self.account.facts[number].server;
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

    fn up_to_date(&mut self, number: usize, candidate: Server, [own, theirs]: [Last; 2]) {
        self.count(Question::UpToDateVotes);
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
            self.violated(Question::UpToDateVotes, [number], sentence);
        }
    }

    fn entry(&mut self, state: &State, number: usize, last: Last, content: u64) {
        let Last { index, term } = last;
        let server = self.account.facts[number].server;
        let is_leader = self.leads(server, state.term);
        self.count(SAFETY);
        if is_leader {
            self.count(APPEND_ONLY);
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

        let before = index.checked_sub(1).and_then(|before| state.log.term(before));
        let seen = Seen { content, before, fact: number };
        let first = *self.entries.entry(last).or_insert(seen);
        if first.fact != number {
            self.matching(last, first, seen);
        }
    }

    /// Checks that a server may delete its entries from `index` on.
    fn cut(&mut self, state: &State, number: usize, index: u64) {
        let server = self.account.facts[number].server;
        if self.leads(server, state.term) {
            self.count(APPEND_ONLY);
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
    fn matching(&mut self, Last { index, term }: Last, one: Seen, other: Seen) {
        self.count(LOG_MATCHING);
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

    fn commit(&mut self, state: &State, number: usize, index: u64) {
        let server = self.account.facts[number].server;
        self.count(MONOTONE);
        if index < state.commit {
            let server = self.name(server);
            let was = state.commit;
            let sentence = say!("property-decreased", server, what = "commitIndex", was, is = index);
            self.violated(MONOTONE, [number], sentence);
        }

        self.count(ORDER);
        let last = state.log.last();
        if index > last {
            self.beyond.entry(server).or_insert((index, last, number));
        }

        for index in state.commit.max(state.log.base).saturating_add(1)..=index.min(last) {
            let Some(kept) = state.log.at(index) else { continue };
            let term = kept.term;
            let content = kept.content;
            let new = Committed { term, content, in_term: state.term, entry: kept.fact, commit: number };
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
    fn settle(&mut self, states: &States) {
        for (server, (commit, last, fact)) in std::mem::take(&mut self.beyond) {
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
    fn completeness(&mut self) {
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
        let mut elected = |state: &State, server: Server, term: u64, number: usize| {
            let Some((_, index)) = until.range(..term).next_back() else { return };
            lacking.push((server, term, *index, state.log.term(*index), state.log.last(), number));
        };
        let account = self.account;
        let leads = |server, term| self.leaders.get(&term).is_some_and(|leader| leader.server == server);
        // Where etcd's log begins in the middle of a term, nothing shows how it was at the election.
        let is_unknown =
            |state: &State| account.system == System::EtcdWal && state.log.is_empty() && state.log.base == 0;
        let own_begun =
            |state: &State, term| state.log.term(state.log.last()) == Some(term) || is_unknown(state);

        let states = replay(account, |state, number, fact| {
            if !account.system_of(fact).is_a_log() {
                return;
            }
            match fact.what {
                // Just before its first own entry, a leader's log is as it was at the election.
                What::Entry { last: Last { term, .. }, .. }
                    if leads(fact.server, term) && !own_begun(state, term) =>
                {
                    elected(state, fact.server, term, number);
                }
                // The server led its term without appending anything.
                _ if fact.what.term().is_some_and(|term| term > state.term)
                    && leads(fact.server, state.term)
                    && !own_begun(state, state.term) =>
                {
                    elected(state, fact.server, state.term, number);
                }
                _ => {}
            }
        });

        for ((server, system), state) in &states {
            if system.is_a_log() && leads(*server, state.term) && !own_begun(state, state.term) {
                let last = account.facts.iter().rposition(|fact| fact.server == *server).unwrap_or(0);
                elected(state, *server, state.term, last);
            }
        }

        for (server, term, index, has, last, number) in lacking {
            self.count(COMPLETENESS);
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

    fn answer(&mut self, question: Question) -> Judgement {
        let compared = self.compared.get(&question).copied().unwrap_or(0);
        let word = match question {
            Question::Property(property) => property.word(),
            Question::UpToDateVotes => "UpToDateVotes".into(),
        };
        let (verdict, sentence, facts) = match self.found.remove(&question) {
            Some((sentence, facts)) => (Verdict::Violated, sentence, facts),
            None if let Some(limit) = self.account.limit() => (Verdict::Unknown, limit, Vec::new()),
            None if compared > 0 => {
                (Verdict::Held, say!("foreign-compared", question = word, count = compared), Vec::new())
            }
            None => (Verdict::Unknown, self.missing(question), Vec::new()),
        };
        Judgement { question, verdict, sentence, facts }
    }

    /// Describes the data that the files lack for this check.
    fn missing(&self, question: Question) -> Said {
        let has = |what: fn(&What) -> bool| self.account.facts.iter().any(|fact| what(&fact.what));
        let entries = has(|what| matches!(what, What::Entry { .. }));
        let missing = match question {
            ELECTION_SAFETY => "leaders",
            ONE_VOTE => "votes",
            Question::UpToDateVotes => "logEnds",
            ORDER if self.compared.contains_key(&MONOTONE) => "commits",
            MONOTONE | ORDER => "disks",
            _ if !entries => "entries",
            LOG_MATCHING => "otherLogs",
            APPEND_ONLY => "leaders",
            _ => "laterLeaders",
        };
        say!("foreign-missing", missing)
    }
}

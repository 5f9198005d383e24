//! Decides the fate of log entries: whether every future leader will have an entry, only some, or none.
//!
//! A server can be elected if its log is at least as up-to-date as those of a majority (§5.4.1), so the median log decides who can
//! lead. That median can fall: a leader that overwrites a follower may stop after the first entry, which can be older than those that
//! it replaces. Two bounds settle nearly every entry, and a search over such partial repairs settles the rest.
//!
//! All rules are on, every server votes, crashed servers may restart, and no message is in flight.

use serde::Serialize;
use std::collections::BTreeSet;
use wavetank_base::collections::sort_by_key;
use wavetank_raft::{Index, RoleName, Term};
use wavetank_sim::Digest;
use wavetank_sim::notation::ServerShorthand;

/// The maximum number of states that the search visits.
const STATES_MAX: usize = 20_000;
/// A server's term after a future election. No current leader can overwrite its log.
const FUTURE_TERM: Term = Term(u64::MAX);

/// Whether a log entry will survive future elections.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub enum EntryFate {
    /// Every future leader has the entry.
    Safe,
    /// The entry may be committed, or may be overwritten.
    Open,
    /// No future leader has the entry, so it will never be committed.
    Doomed,
    /// The fate could not be determined.
    Unknown,
}

/// The logs that future leaders can have.
#[derive(Clone, Debug)]
pub struct ElectableLogs {
    /// Logs with which a server can be elected.
    certain: Vec<Vec<Term>>,
    /// Logs with which an election is neither confirmed nor ruled out.
    doubtful: Vec<Vec<Term>>,
}

type EntryTermSlice<'a> = &'a [Term];

/// Returns a log's last term and length, which order logs by how up to date they are (§5.4.1).
#[must_use]
pub fn recency(log: &[Term]) -> (Term, usize) {
    (log.last().copied().unwrap_or_default(), log.len())
}

impl ElectableLogs {
    /// Computes the electable logs for these servers, whose logs must not be compacted.
    #[must_use]
    pub fn of(servers: &[ServerShorthand]) -> ElectableLogs {
        let appended: Vec<Option<Vec<Term>>> = servers.iter().map(with_next_entry).collect();
        let logs: Vec<EntryTermSlice> = servers.iter().map(|server| &server.entries[..]).collect();
        let of_leaders: Vec<EntryTermSlice> = appended.iter().flatten().map(|log| &log[..]).collect();

        let mut certain = at_least(least_electable_log_end(&logs), &[&logs[..], &of_leaders].concat());
        let mut doubtful = upper_bound(&logs, &of_leaders);
        doubtful.retain(|log| recency(log) < least_electable_log_end(&logs));
        if !doubtful.is_empty() && search_electable_logs(servers, &appended, &mut certain) {
            doubtful.clear();
        }

        let owned = |logs: Vec<EntryTermSlice>| logs.into_iter().map(<[Term]>::to_vec).collect();
        ElectableLogs { certain: owned(certain), doubtful: owned(doubtful) }
    }

    /// Whether the fate of every entry is known.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.doubtful.is_empty()
    }

    /// Returns the fate of the entry with this index and term.
    #[must_use]
    pub fn fate(&self, index: Index, term: Term) -> EntryFate {
        let place = usize::try_from(index.0).ok().and_then(|index| index.checked_sub(1));
        let has = |log: &Vec<Term>| place.and_then(|place| log.get(place)) == Some(&term);
        match (self.certain.iter().any(has), self.certain.iter().all(has)) {
            (true, false) => EntryFate::Open,
            (true, true) if self.doubtful.iter().all(has) => EntryFate::Safe,
            (false, _) if !self.doubtful.iter().any(has) => EntryFate::Doomed,
            _ => EntryFate::Unknown,
        }
    }
}

/// A leader's log after its next write. That entry makes it more up-to-date than every log of an earlier term.
fn with_next_entry(server: &ServerShorthand) -> Option<Vec<Term>> {
    (server.role == Some(RoleName::Leader)).then(|| [&server.entries[..], &[server.term]].concat())
}

/// Returns the lowest last term and length with which a candidate gets a majority of the votes.
fn least_electable_log_end(logs: &[EntryTermSlice]) -> (Term, usize) {
    let mut all: Vec<(Term, usize)> = logs.iter().map(|log| recency(log)).collect();
    sort_by_key(&mut all, |recency| *recency);
    all.get(all.len() / 2).copied().unwrap_or_default()
}

fn at_least<'a>(least: (Term, usize), logs: &[EntryTermSlice<'a>]) -> Vec<EntryTermSlice<'a>> {
    logs.iter().copied().filter(|log| recency(log) >= least).collect()
}

/// A follower's log after the leader has sent the first entry that it lacks (§5.3).
fn after_one_entry<'a>(follower: EntryTermSlice, leader: EntryTermSlice<'a>) -> Option<EntryTermSlice<'a>> {
    let common = follower.iter().zip(leader).take_while(|(own, other)| own == other).count();
    leader.get(..=common)
}

/// Returns the logs that the search must distinguish: the existing ones, and their prefixes that end just
/// after two logs diverge.
fn distinct_prefixes<'a>(logs: &[EntryTermSlice<'a>]) -> Vec<EntryTermSlice<'a>> {
    let forks = logs.iter().flat_map(|one| {
        logs.iter().filter(|other| !other.starts_with(one)).filter_map(|other| after_one_entry(one, other))
    });
    let mut all = Vec::new();
    logs.iter().copied().chain(forks).for_each(|log| add(&mut all, log));
    all
}

fn add<'a>(logs: &mut Vec<EntryTermSlice<'a>>, log: EntryTermSlice<'a>) {
    if !logs.contains(&log) {
        logs.push(log);
    }
}

/// The logs that could be elected if a server kept every log that it is ever given, and voted with the oldest of them.
fn upper_bound<'a>(
    logs: &[EntryTermSlice<'a>],
    of_leaders: &[EntryTermSlice<'a>],
) -> Vec<EntryTermSlice<'a>> {
    let (all, mut least) = (distinct_prefixes(&[logs, of_leaders].concat()), least_electable_log_end(logs));
    loop {
        let electable = at_least(least, &all);
        let senders = [&electable[..], of_leaders].concat();
        let oldest: Vec<EntryTermSlice> =
            logs.iter().map(|log| oldest_after_repairs(log, &senders, &all)).collect();
        if least_electable_log_end(&oldest) == least {
            return electable;
        }
        least = least_electable_log_end(&oldest);
    }
}

fn oldest_after_repairs<'a>(
    log: EntryTermSlice<'a>,
    senders: &[EntryTermSlice<'a>],
    all: &[EntryTermSlice<'a>],
) -> EntryTermSlice<'a> {
    let (mut reached, mut next) = (vec![log], 0);
    while let Some(&from) = reached.get(next) {
        senders
            .iter()
            .flat_map(|leader| possible_repaired_logs(from, leader, all))
            .for_each(|to| add(&mut reached, to));
        next += 1;
    }
    reached.into_iter().min_by_key(|log| recency(log)).unwrap_or(log)
}

/// Returns the logs among `all` into which `leader` can turn `follower` by sending entries.
fn possible_repaired_logs<'a>(
    follower: EntryTermSlice,
    leader: EntryTermSlice<'a>,
    all: &[EntryTermSlice<'a>],
) -> Vec<EntryTermSlice<'a>> {
    all.iter().copied().filter(|log| leader.starts_with(log) && !follower.starts_with(log)).collect()
}

/// Each server's log and currentTerm.
type ServerLogsAndTerms<'a> = Vec<(EntryTermSlice<'a>, Term)>;

/// Adds the logs that can be elected after any repairs. Returns whether it has tried them all.
fn search_electable_logs<'a>(
    servers: &'a [ServerShorthand],
    appended: &'a [Option<Vec<Term>>],
    found: &mut Vec<EntryTermSlice<'a>>,
) -> bool {
    let start: ServerLogsAndTerms = servers.iter().map(|server| (&server.entries[..], server.term)).collect();
    let logs = start.iter().map(|(log, _)| *log).chain(appended.iter().flatten().map(|log| &log[..]));
    let all = distinct_prefixes(&logs.collect::<Vec<_>>());
    let key = |state: &ServerLogsAndTerms| {
        let mut digest = Digest::default();
        for (log, term) in state {
            digest.bytes(&[all.iter().position(|one| one == log).unwrap_or_default() as u8]);
            digest.bytes(&term.0.to_le_bytes());
        }
        digest.0
    };

    let (mut seen, mut waiting) = (BTreeSet::new(), vec![start]);
    while let Some(state) = waiting.pop() {
        let logs: Vec<EntryTermSlice> = state.iter().map(|(log, _)| *log).collect();
        let electable = at_least(least_electable_log_end(&logs), &logs);
        let next = [
            successors_by_leaders(&state, servers, appended, &all),
            successors_by_elections(&logs, &electable, &all),
        ];
        waiting.extend(next.into_iter().flatten().filter(|state| seen.insert(key(state))));
        electable.into_iter().for_each(|log| add(found, log));
        if seen.len() > STATES_MAX {
            return false;
        }
    }
    true
}

/// Returns the states reachable without an election: a current leader appends an entry, or repairs a server
/// that has not seen a later term.
fn successors_by_leaders<'a>(
    state: &ServerLogsAndTerms<'a>,
    servers: &[ServerShorthand],
    appended: &'a [Option<Vec<Term>>],
    all: &[EntryTermSlice<'a>],
) -> Vec<ServerLogsAndTerms<'a>> {
    let mut next = Vec::new();
    let mut change = |at: usize, to| next.push([&state[..at], &[to], &state[at + 1..]].concat());
    for (at, &(log, term)) in state.iter().enumerate() {
        let Some(appended) = appended[at].as_ref().filter(|_| term == servers[at].term) else { continue };
        change(at, (&appended[..], term));
        for (follower, (own, _)) in state.iter().enumerate().filter(|(_, (_, own))| *own <= term) {
            possible_repaired_logs(own, log, all).into_iter().for_each(|log| change(follower, (log, term)));
        }
    }
    next
}

/// Returns the states in which a newly elected leader has repaired one server. Servers are then
/// interchangeable, so they are sorted.
fn successors_by_elections<'a>(
    logs: &[EntryTermSlice<'a>],
    electable: &[EntryTermSlice<'a>],
    all: &[EntryTermSlice<'a>],
) -> Vec<ServerLogsAndTerms<'a>> {
    let mut next = Vec::new();
    for (at, own) in logs.iter().enumerate() {
        for repaired in electable.iter().flat_map(|leader| possible_repaired_logs(own, leader, all)) {
            let mut state: ServerLogsAndTerms = logs.iter().map(|log| (*log, FUTURE_TERM)).collect();
            state[at].0 = repaired;
            sort_by_key(&mut state, |(log, _)| recency(log));
            next.push(state);
        }
    }
    next
}

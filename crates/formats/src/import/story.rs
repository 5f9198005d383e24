//! Summarises an imported log as its key events: elections, leaders, commits and restarts. Duplicates are
//! reported once.

use super::account::{Account, Fact, Last, Role, Server, Shift, System, What, place};
use super::causes::{ATTEMPT, Consequence, FOLLOWS, KnownCause, LEADS, own_words};
use super::replay::{State, replay};
use super::rollbacks::rollbacks;
use crate::i18n::{Arg, Said, all, say};
use crate::spelling::printable;
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of rollbacks listed in the notes.
const ROLLBACKS_TOLD: usize = 5;
/// The maximum number of log messages quoted when the files yield no term.
const REMARKS_TOLD: usize = 10;

/// A key event of an imported log, described in a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The last fact that the sentence covers, as an index into [`Account::facts`].
    pub fact: usize,
    /// The description of the event.
    pub sentence: Said,
}

/// Returns all key events of an imported log.
#[must_use]
pub fn story(account: &Account) -> Vec<Line> {
    story_ends(account, usize::MAX).0
}

/// Returns the first and the last `kept` key events, and the number omitted between them. Omitted events take
/// no memory.
#[must_use]
pub fn story_ends(account: &Account, kept: usize) -> (Vec<Line>, usize) {
    let (told, started, configurations, trying) = Default::default();
    let mut teller = Teller {
        account,
        lines: Vec::new(),
        left_out: 0,
        told,
        started,
        configurations,
        trying,
        cause: None,
        commit: 0,
        run: None,
    };

    let leaders = account.leaders();
    let by_votes: BTreeSet<usize> = crate::collections::gathered(
        leaders.values().filter(|leader| leader.by_votes).map(|leader| leader.fact),
    );

    replay(account, |state, number, fact| {
        if by_votes.contains(&number)
            && let What::Entry { last: Last { term, .. }, .. } = fact.what
        {
            let leader = account.name(leaders[&term].server);
            teller.line(number, say!("foreign-led-by-votes", leader, term));
        }
        teller.tell(state, number, fact);
        if teller.lines.len() > kept.saturating_mul(4) {
            teller.shorten(kept);
        }
    });

    teller.shorten(kept);
    (teller.lines, teller.left_out)
}

struct Teller<'a> {
    account: &'a Account,
    lines: Vec<Line>,
    left_out: usize,
    /// The events reported so far. Several files and servers may mention the same one.
    told: BTreeSet<Told>,
    started: BTreeSet<Server>,
    configurations: Configurations<'a>,
    /// The servers whose attempt to be elected has not ended yet.
    trying: BTreeSet<Server>,
    /// The reason given in the last line, if any: its server, its expected consequence and its text.
    cause: Option<(Server, Consequence, Said)>,
    /// The highest commitIndex of any server so far.
    commit: u64,
    /// If the last line is a commit, its server and first index.
    run: Option<(Server, u64)>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Told {
    Left(Server),
    Election(Server, u64),
    Vote(Server, u64, Server),
    Refusal(Server, u64, Server),
    PreVote(Server, u64, Server, bool),
    Leader(u64, Server),
}

/// Decides when to report a configuration: when the first server enters it, and again if the cluster returns
/// to it.
#[derive(Default)]
struct Configurations<'a> {
    /// Each server's current configuration in each file format.
    current: BTreeMap<(Server, System), &'a [Server]>,
    entered: BTreeMap<(Server, System, &'a [Server]), u32>,
    told: BTreeSet<(&'a [Server], u32)>,
}

impl<'a> Configurations<'a> {
    fn is_news(&mut self, server: Server, system: System, voters: &'a [Server]) -> bool {
        if self.current.insert((server, system), voters) == Some(voters) {
            return false;
        }
        let times = self.entered.entry((server, system, voters)).or_default();
        *times += 1;
        self.told.insert((voters, *times))
    }
}

impl<'a> Teller<'a> {
    fn shorten(&mut self, kept: usize) {
        let end = self.lines.len().saturating_sub(kept);
        self.left_out += self.lines.drain(kept.min(end)..end).count();
    }

    fn line(&mut self, fact: usize, sentence: Said) {
        (self.run, self.cause) = (None, None);
        self.lines.push(Line { fact, sentence });
    }

    /// Merges the previous line into the sentence `event`, if that line gave the reason for it.
    fn with_cause(&mut self, server: Server, consequence: Consequence, event: Said) -> Said {
        match self.cause.take_if(|cause| (cause.0, cause.1) == (server, consequence)) {
            Some((.., cause)) => {
                self.lines.pop();
                say!("foreign-because", event, cause)
            }
            None => event,
        }
    }

    /// Reports a server's log message that was kept as text: a reason, or a change of role without a
    /// confirmed term.
    fn own_words(&mut self, state: &State, number: usize, server: Server, words: &str) {
        let name = self.account.name(server);
        let sentence = if let Some(term) = words.strip_prefix(ATTEMPT) {
            self.trying.insert(server);
            let term = term.trim_start_matches(": term=");
            let attempt = say!("foreign-tries", server = name, has_term = !term.is_empty(), term);
            self.with_cause(server, Consequence::Election, attempt)
        } else if words == LEADS {
            self.trying.remove(&server);
            say!("foreign-leads-unknown-term", server = name)
        } else if words == FOLLOWS {
            let Some(sentence) = self.follows_again(server) else { return };
            sentence
        } else if let Some(known) = KnownCause::of(words) {
            if known.is_higher_term() && state.role == Some(Role::Follower) && !self.trying.contains(&server)
            {
                return;
            }
            let cause = known.said(self.account, words);
            self.line(number, say!("foreign-states-cause", server = name, cause = cause.clone()));
            self.cause = Some((server, known.2, cause));
            return;
        } else {
            return;
        };
        self.line(number, sentence);
    }

    /// The sentence for a server that becomes a follower, if that ends an attempt or has a cause.
    fn follows_again(&mut self, server: Server) -> Option<Said> {
        let has_cause = matches!(self.cause, Some((own, Consequence::SteppingDown, _)) if own == server);
        let has_tried = self.trying.remove(&server);
        let sentence = say!("foreign-follows-again", server = self.account.name(server), has_tried);
        (has_tried || has_cause).then(|| self.with_cause(server, Consequence::SteppingDown, sentence))
    }

    fn tell(&mut self, state: &State, number: usize, fact: &'a Fact) {
        let account = self.account;
        let server = account.name(fact.server);
        if let Some(rollback) = state.rollback(&fact.what) {
            // After a rollback the same terms recur, so report their events again.
            self.told.clear();
            self.line(number, rollback.said(account, fact.server));
        }
        if let Some(words) = own_words(account, fact) {
            return self.own_words(state, number, fact.server, words);
        }
        if matches!(fact.what, What::Started | What::Role { role: Role::Leader, .. }) {
            self.trying.remove(&fact.server);
        }

        let sentence = match &fact.what {
            What::Started => match self.started.insert(fact.server) && !state.down {
                true => say!("foreign-starts", server),
                false => say!("foreign-starts-again", server),
            },
            What::Role { role: Role::Candidate, term }
                if self.told.insert(Told::Election(fact.server, *term)) =>
            {
                // Only hashicorp/raft needs this. Other logs go on to name the winner of the election.
                if account.system == System::Hashicorp {
                    self.trying.insert(fact.server);
                }
                self.with_cause(
                    fact.server,
                    Consequence::Election,
                    say!("foreign-election", server, term = term.to_string()),
                )
            }
            What::Role { role: Role::PreCandidate, term } => {
                let term = term.saturating_add(1).to_string();
                say!("foreign-tries", server, has_term = true, term)
            }
            What::Role { role: Role::Leader, term } if self.told.insert(Told::Leader(*term, fact.server)) => {
                say!("foreign-leads", server, term = term.to_string())
            }
            What::Role { role: Role::Follower, term }
                if state.role == Some(Role::Leader)
                    && (state.term == *term
                        || self.cause.as_ref().is_some_and(|cause| cause.0 == fact.server)) =>
            {
                let sentence = say!("foreign-steps-down", server, term = state.term.to_string());
                self.with_cause(fact.server, Consequence::SteppingDown, sentence)
            }
            What::Role { role: Role::Follower, .. } => {
                let Some(sentence) = self.follows_again(fact.server) else { return };
                sentence
            }
            What::Follows { term, leader } if self.told.insert(Told::Leader(*term, *leader)) => {
                say!("foreign-follows", server, term = term.to_string(), leader = account.name(*leader))
            }
            What::Vote { term, candidate, .. }
                if *candidate != fact.server
                    && self.told.insert(Told::Vote(fact.server, *term, *candidate)) =>
            {
                say!("foreign-votes", server, term = term.to_string(), candidate = account.name(*candidate))
            }
            What::Refused { term, candidate }
                if self.told.insert(Told::Refusal(fact.server, *term, *candidate)) =>
            {
                let sentence = say!(
                    "foreign-refuses",
                    server,
                    term = term.to_string(),
                    candidate = account.name(*candidate)
                );
                self.with_cause(fact.server, Consequence::Refusal, sentence)
            }
            What::PreVote { term, candidate, granted }
                if self.told.insert(Told::PreVote(fact.server, *term, *candidate, *granted)) =>
            {
                let candidate = account.name(*candidate);
                let sentence =
                    say!("foreign-pre-vote", granted = *granted, server, term = term.to_string(), candidate);
                self.with_cause(fact.server, Consequence::Refusal, sentence)
            }
            What::Entry { last, content, .. } => {
                let old =
                    state.log.at(last.index).filter(|old| (old.term, old.content) != (last.term, *content));
                let Some(old) = old else { return };
                // Replacing committed entries is reported separately, as a violation.
                let from = last.index;
                let to = state.log.last();
                let was = old.term;
                say!("foreign-replaces", server, count = (to - from).saturating_add(1), from, to, was)
            }
            // Other systems mention only now and then what has long been committed.
            What::Commit { index } if *index > self.commit && account.system_of(fact).tells_logs() => {
                // Entries before the log's beginning were committed in files that were not supplied.
                if !state.log.is_empty() && self.commit < state.log.base {
                    (self.commit, self.run) = (state.log.base.min(*index), None);
                }
                if *index > self.commit {
                    self.commit(number, fact.server, *index);
                }
                return;
            }
            What::Snapshot { last } => {
                self.commit = self.commit.max(last.index);
                return;
            }
            What::Voters { voters }
                if self.configurations.is_news(fact.server, account.system_of(fact), voters) =>
            {
                let voters = all(voters.iter().map(|voter| account.name(*voter)));
                say!("foreign-voters", server, voters)
            }
            What::Transfer { to } => say!("foreign-transfers", server, to = account.name(*to)),
            What::Left if self.told.insert(Told::Left(fact.server)) => say!("foreign-leaves", server),
            What::Crashed => say!("foreign-crashes", server),
            What::Partition { groups } => partition(account, groups),
            What::Remark { text } => say!("foreign-remark", text = printable(text).as_ref()),
            What::Event { text, .. } => say!("foreign-event", server, text = printable(text).as_ref()),
            _ => return,
        };
        self.line(number, sentence);
    }

    /// Reports a commit, merging consecutive commits of one server into one line.
    fn commit(&mut self, number: usize, server: Server, index: u64) {
        let from = match self.run {
            Some((same, from)) if same == server => {
                self.lines.pop();
                from
            }
            _ => self.commit + 1,
        };
        self.commit = index;
        let sentence = say!(
            "foreign-commits",
            server = self.account.name(server),
            count = index - from + 1,
            from,
            to = index
        );
        self.line(number, sentence);
        self.run = Some((server, from));
    }
}

fn partition(account: &Account, groups: &[Box<[Server]>]) -> Said {
    let names = |group: &[Server]| group.iter().map(|server| account.name(*server)).collect::<Vec<_>>();
    match groups {
        [] => say!("foreign-heals"),
        _ => say!(
            "foreign-splits",
            groups = all(groups.iter().map(|group| format!("[{}]", names(group).join(", "))))
        ),
    }
}

/// Returns caveats about an imported log: what its format can't show, which clocks were corrected, and which
/// servers lost data.
#[must_use]
pub fn notes(account: &Account) -> Vec<Said> {
    let has = |system| account.files.iter().any(|file| file.system == system);
    let unseen = match has(System::EtcdWal) && has(System::EtcdLog) {
        true => say!("foreign-unseen-by-both"),
        false => say!("foreign-unseen", system = account.system.word()),
    };
    let clock = |shift: &Shift| {
        let by = Arg::Time(shift.by_us.unsigned_abs());
        say!("foreign-clock", server = account.name(shift.server), by)
    };
    let rollbacks = rollbacks(account).into_iter().take(ROLLBACKS_TOLD).map(|(fact, rollback)| {
        let fact = &account.facts[fact];
        say!(
            "foreign-rollback-note",
            cause = rollback.said(account, fact.server),
            place = account.place(fact)
        )
    });

    account
        .limit()
        .into_iter()
        .map(|limit| say!("foreign-limit-note", limit))
        .chain([unseen])
        .chain(account.clocks.iter().map(clock))
        .chain(rollbacks)
        .collect()
}

/// Returns an error message with advice if the logs say nothing about Raft. Such files must never pass the
/// checks.
#[must_use]
pub fn nothing_read(accounts: &[Account]) -> Option<Said> {
    let is_start =
        |fact: &Fact| matches!(fact.what, What::Started | What::Voters { .. } | What::LogEnd { index: 0 });
    let says_something = |account: &Account| {
        !account.facts.iter().all(|fact| is_start(fact) || own_words(account, fact).is_some())
            || !rollbacks(account).is_empty()
    };
    if accounts.iter().any(says_something) {
        return None;
    }

    let files = || accounts.iter().flat_map(|account| &account.files);
    let damaged = files().find_map(|file| Some((file, file.damage.first()?)));
    Some(match (damaged, files().next()) {
        (Some((file, damage)), _) => {
            say!(
                "foreign-nothing-read-damaged",
                kind = file.system.file(),
                place = place(file, damage.at),
                what = damage.what.clone()
            )
        }
        (_, Some(file)) => {
            let why = say!("foreign-nothing-read", kind = file.system.file(), system = file.system.word());
            accounts
                .iter()
                .flat_map(remarks)
                .take(REMARKS_TOLD)
                .fold(why, |why, line| say!("foreign-but-says", why, line))
        }
        (_, None) => say!("foreign-no-files"),
    })
}

/// Returns the servers' own log messages among the first and last key events, each with its source location.
fn remarks(account: &Account) -> impl Iterator<Item = Said> {
    let lines = story_ends(account, REMARKS_TOLD).0.into_iter();
    lines.filter(|line| own_words(account, &account.facts[line.fact]).is_some()).map(|line| {
        say!("foreign-damage", place = account.place(&account.facts[line.fact]), what = line.sentence)
    })
}

//! Tells what happened: elections, leaders, commits, restarts. What repeats itself is told once.

use super::account::{Account, Fact, Last, Role, Server, Shift, System, What};
use super::replay::{State, replay};
use crate::i18n::{Arg, Said, all, say};
use std::collections::BTreeSet;

/// A sentence of the story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The fact that it tells, the last of several, as its place in [`Account::facts`].
    pub fact: usize,
    /// What happened.
    pub sentence: Said,
}

/// The story of an account.
#[must_use]
pub fn story(account: &Account) -> Vec<Line> {
    story_ends(account, usize::MAX).0
}

/// The first and the last `kept` lines of the story, and the number of lines between them, which take no memory.
#[must_use]
pub fn story_ends(account: &Account, kept: usize) -> (Vec<Line>, usize) {
    let mut teller =
        Teller { account, lines: Vec::new(), left_out: 0, told: BTreeSet::new(), commit: 0, run: None };
    let leaders = account.leaders();
    let by_votes: BTreeSet<usize> =
        leaders.values().filter(|leader| leader.by_votes).map(|leader| leader.fact).collect();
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
    /// What was told, so that it is told once: several files and several servers know of it.
    told: BTreeSet<Told>,
    /// How far entries are committed anywhere.
    commit: u64,
    /// A commit was told last: whose, and from where on.
    run: Option<(Server, u64)>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Told {
    Start(Server),
    Left(Server),
    Election(Server, u64),
    Vote(Server, u64, Server),
    Refusal(Server, u64, Server),
    PreVote(Server, u64, Server, bool),
    Leader(u64, Server),
    Voters(Box<[Server]>),
}

impl Teller<'_> {
    fn shorten(&mut self, kept: usize) {
        let end = self.lines.len().saturating_sub(kept);
        self.left_out += self.lines.drain(kept.min(end)..end).count();
    }

    fn line(&mut self, fact: usize, sentence: Said) {
        self.run = None;
        self.lines.push(Line { fact, sentence });
    }

    fn tell(&mut self, state: &State, number: usize, fact: &Fact) {
        let account = self.account;
        let server = account.name(fact.server);
        let sentence = match &fact.what {
            What::Started => match self.told.insert(Told::Start(fact.server)) && !state.down {
                true => say!("foreign-starts", server),
                false => say!("foreign-starts-again", server),
            },
            What::Role { role: Role::Candidate, term }
                if self.told.insert(Told::Election(fact.server, *term)) =>
            {
                say!("foreign-election", server, term = *term)
            }
            What::Role { role: Role::Leader, term } if self.told.insert(Told::Leader(*term, fact.server)) => {
                say!("foreign-leads", server, term = *term)
            }
            What::Role { role: Role::Follower, term }
                if state.role == Some(Role::Leader) && state.term == *term =>
            {
                say!("foreign-steps-down", server, term = *term)
            }
            What::Follows { term, leader } if self.told.insert(Told::Leader(*term, *leader)) => {
                say!("foreign-follows", server, term = *term, leader = account.name(*leader))
            }
            What::Vote { term, candidate, .. }
                if *candidate != fact.server
                    && self.told.insert(Told::Vote(fact.server, *term, *candidate)) =>
            {
                say!("foreign-votes", server, term = *term, candidate = account.name(*candidate))
            }
            What::Refused { term, candidate }
                if self.told.insert(Told::Refusal(fact.server, *term, *candidate)) =>
            {
                say!("foreign-refuses", server, term = *term, candidate = account.name(*candidate))
            }
            What::PreVote { term, candidate, granted }
                if self.told.insert(Told::PreVote(fact.server, *term, *candidate, *granted)) =>
            {
                let candidate = account.name(*candidate);
                say!("foreign-pre-vote", granted = *granted, server, term = *term, candidate)
            }
            What::Entry { last, content, .. } => {
                let old =
                    state.log.at(last.index).filter(|old| (old.term, old.content) != (last.term, *content));
                let Some(old) = old else { return };
                // What was committed is no part of the story, but a violation.
                let (from, to, was) = (last.index, state.log.last(), old.term);
                say!("foreign-replaces", server, count = (to - from).saturating_add(1), from, to, was)
            }
            // Other systems mention only now and then what has long been committed.
            What::Commit { index } if *index > self.commit && account.system_of(fact).tells_logs() => {
                return self.commit(number, fact.server, *index);
            }
            What::Snapshot { last } => {
                self.commit = self.commit.max(last.index);
                return;
            }
            What::Voters { voters } if self.told.insert(Told::Voters(voters.clone())) => {
                let voters = all(voters.iter().map(|voter| account.name(*voter)));
                say!("foreign-voters", server, voters)
            }
            What::Transfer { to } => say!("foreign-transfers", server, to = account.name(*to)),
            What::Left if self.told.insert(Told::Left(fact.server)) => say!("foreign-leaves", server),
            What::Crashed => say!("foreign-crashes", server),
            What::Partition { groups } => partition(account, groups),
            What::Remark { text } => say!("foreign-remark", text = text.as_ref()),
            What::Event { text, .. } => say!("foreign-event", server, text = text.as_ref()),
            _ => return,
        };
        self.line(number, sentence);
    }

    /// Commits of one server that follow each other are one line.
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

/// What to know before reading it: why some of what happened can't be in it, and which clocks were put forward.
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
    std::iter::once(unseen).chain(account.clocks.iter().map(clock)).collect()
}

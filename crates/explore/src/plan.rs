//! Who leads which term, and when each server gets its log, so that given logs come about.
//!
//! A server with less in its log may vote for more candidates (§5.4.1). So every server gets each log that it needs from the last
//! leader that can give it. Where that is too early, a term without entries is added, whose leader only hands its log on. Leaders
//! are tried out depth first, within a budget.

use crate::collections::{Map, sort_by_key};
use crate::raft::{RoleName, Term, quorum};
use crate::sim::notation::Pattern;
use std::cell::Cell;

/// The most partial plans that are looked at for each number of added terms.
const TRIES: u32 = 4000;
/// The most terms without entries that are added before the last term with entries.
const ADDED_MAX: u32 = 2;

/// A term with a leader.
#[derive(Clone)]
pub(super) struct Reign<'a> {
    pub(super) term: Term,
    pub(super) leader: usize,
    /// The leader's log at the end of the term. It was elected with the first `elected_with` entries.
    pub(super) log: &'a [Term],
    pub(super) elected_with: usize,
    /// The log of each server at the election.
    pub(super) logs: Vec<&'a [Term]>,
    /// The servers that get the leader's log, each with its length then.
    pub(super) gives: Vec<(usize, usize)>,
}

impl Reign<'_> {
    fn offers(&self, log: &[Term]) -> bool {
        log.len() >= self.elected_with && self.log.starts_with(log)
    }

    /// Whether that server's log lets it vote for the leader.
    pub(super) fn has_vote_of(&self, server: usize) -> bool {
        end(self.logs[server]) <= end(&self.log[..self.elected_with])
    }
}

/// Orders logs by how up to date they are.
fn end(log: &[Term]) -> (Option<&Term>, usize) {
    (log.last(), log.len())
}

#[derive(Clone)]
struct Plan<'a> {
    reigns: Vec<Reign<'a>>,
    /// The log of each server after these, and the first reign that may change it.
    logs: Vec<(&'a [Term], usize)>,
}

/// A term that must have had a leader.
struct Needed<'a> {
    term: Term,
    log: &'a [Term],
    /// Its leader, if that still leads.
    leader: Option<usize>,
}

impl<'a> Needed<'a> {
    fn before(&self) -> &'a [Term] {
        &self.log[..self.log.partition_point(|entry| *entry < self.term)]
    }
}

pub(super) struct Planner<'a> {
    /// The log with which each server ends, unless any will do.
    wanted: Vec<Option<&'a [Term]>>,
    /// The last term in which each server may take part.
    last_terms: Vec<Term>,
    needed: Vec<Needed<'a>>,
    tries: Cell<u32>,
}

impl<'a> Planner<'a> {
    /// For a pattern in which every leader has a term.
    pub(super) fn new(pattern: &'a Pattern) -> Planner<'a> {
        let wanted: Vec<_> = pattern.servers.iter().map(|server| server.entries.as_deref()).collect();
        let mut needed: Map<Term, Needed> = Map::new();
        for log in wanted.iter().flatten() {
            for (length, &term) in (1..).zip(*log) {
                let longest = needed.get_or_insert(term, Needed { term, log: &[], leader: None });
                if longest.log.len() < length {
                    longest.log = &log[..length];
                }
            }
        }
        for (leader, server) in pattern.servers.iter().enumerate().filter(|(_, server)| server.leads()) {
            let (term, log) = (server.term.unwrap_or_default(), wanted[leader].unwrap_or_default());
            needed.insert(term, Needed { term, log, leader: Some(leader) });
        }
        let last_terms = pattern.servers.iter().map(|server| match server.term {
            // It has voted for itself in its own term.
            Some(term) if server.role == Some(RoleName::Candidate) => Term(term.0.saturating_sub(1)),
            term => term.unwrap_or(Term(u64::MAX)),
        });
        let needed = needed.into_iter().map(|(_, needed)| needed).collect();
        Planner { wanted, last_terms: last_terms.collect(), needed, tries: Cell::new(0) }
    }

    /// The reigns in their order, if a plan is found.
    pub(super) fn plan(&self) -> Option<Vec<Reign<'a>>> {
        let start = Plan { reigns: Vec::new(), logs: vec![(&[], 0); self.wanted.len()] };
        let found = (0..=ADDED_MAX).find_map(|added| {
            self.tries.set(TRIES);
            self.continue_from(&start, 0, added)
        });
        found.map(|plan| plan.reigns)
    }

    pub(super) fn takes_part(&self, server: usize, term: Term) -> bool {
        self.last_terms[server] >= term
    }

    /// Plans the needed terms from `next` on, with up to `added` terms without entries between them.
    fn continue_from(&self, plan: &Plan<'a>, next: usize, added: u32) -> Option<Plan<'a>> {
        self.tries.set(self.tries.get().checked_sub(1)?);
        let Some(needed) = self.needed.get(next) else { return self.finish(plan, &self.final_logs()) };
        let with_leader = |leader: usize| {
            let mut plan = self.elect(plan, leader, needed.term, needed.log, needed.before().len())?;
            self.give_last_chances(&mut plan, next + 1)?;
            self.continue_from(&plan, next + 1, added)
        };
        self.leaders(plan, needed).into_iter().find_map(with_leader).or_else(|| {
            let (fewer, free) = (added.checked_sub(1)?, Term(needed.term.0 - 1));
            let term = plan.reigns.last().map_or(Term(1), |last| last.term.next());
            (term <= free).then_some(())?;
            let mut logs: Vec<&[Term]> =
                self.needed[next..].iter().map(Needed::before).chain(self.final_logs()).collect();
            sort_by_key(&mut logs, |log| end(log));
            logs.dedup();
            let choices = logs
                .iter()
                .filter(|log| !log.is_empty())
                .flat_map(|log| (0..self.wanted.len()).map(move |leader| (leader, *log)));
            choices
                .filter_map(|(leader, log)| self.elect(plan, leader, term, log, log.len()))
                .find_map(|plan| self.continue_from(&plan, next, fewer))
        })
    }

    /// Who may lead a term, the likeliest first: one that keeps its entries, and has its log already.
    fn leaders(&self, plan: &Plan, needed: &Needed) -> Vec<usize> {
        let mut leaders: Vec<usize> = (0..self.wanted.len())
            .filter(|server| needed.leader.is_none_or(|leader| leader == *server))
            .collect();
        sort_by_key(&mut leaders, |server| {
            let keeps = self.wanted[*server].is_none_or(|log| log.starts_with(needed.log));
            (!keeps, plan.logs[*server].0 != needed.before(), self.wanted[*server].map(<[Term]>::len))
        });
        leaders
    }

    /// The plan with one more reign, if its leader can have that log and win.
    fn elect(
        &self,
        plan: &Plan<'a>,
        leader: usize,
        term: Term,
        log: &'a [Term],
        elected_with: usize,
    ) -> Option<Plan<'a>> {
        // A leader that is to keep leading hears of no later term, and no entry is deleted without a conflict.
        let is_too_long =
            self.wanted[leader].is_some_and(|wanted| wanted.len() < log.len() && log.starts_with(wanted));
        (self.takes_part(leader, term) && !is_too_long).then_some(())?;
        let mut plan = plan.clone();
        self.give(&mut plan, leader, &log[..elected_with])?;
        let logs = plan.logs.iter().map(|(log, _)| *log).collect();
        let reign = Reign { term, leader, log, elected_with, logs, gives: Vec::new() };
        self.wins(&reign).then_some(())?;
        plan.reigns.push(reign);
        plan.logs[leader] = (log, plan.reigns.len());
        Some(plan)
    }

    fn wins(&self, reign: &Reign) -> bool {
        let voters = (0..self.wanted.len())
            .filter(|voter| self.takes_part(*voter, reign.term) && reign.has_vote_of(*voter));
        voters.count() >= quorum::majority_of(self.wanted.len() as u32) as usize
    }

    /// Gives a server a log in the last reign that offers it, if the leaders since then still win.
    fn give(&self, plan: &mut Plan<'a>, server: usize, log: &'a [Term]) -> Option<()> {
        let (own, from) = plan.logs[server];
        if own.starts_with(log) {
            return (own == log).then_some(());
        }
        let can_give = |reign: &Reign| reign.offers(log) && self.takes_part(server, reign.term);
        let at = from + plan.reigns[from..].iter().rposition(can_give)?;
        plan.reigns[at].gives.push((server, log.len()));
        plan.logs[server] = (log, at + 1);
        plan.reigns[at + 1..].iter_mut().try_for_each(|later| {
            later.logs[server] = log;
            self.wins(later).then_some(())
        })
    }

    /// Gives each server its final log if no later leader can: the plan fails early then, or not at all.
    fn give_last_chances(&self, plan: &mut Plan<'a>, next: usize) -> Option<()> {
        for (server, log) in
            self.wanted.iter().enumerate().filter_map(|(server, log)| Some((server, (*log)?)))
        {
            let is_offered =
                |needed: &Needed| log.len() >= needed.before().len() && needed.log.starts_with(log);
            let is_shared =
                self.wanted.iter().filter(|other| other.is_none_or(|other| other == log)).count() > 1;
            if !is_shared && !self.needed[next..].iter().any(is_offered) {
                self.give(plan, server, log)?;
            }
        }
        Some(())
    }

    /// The different logs with which servers end, the least up to date first.
    fn final_logs(&self) -> Vec<&'a [Term]> {
        let mut logs: Vec<&[Term]> = self.wanted.iter().flatten().copied().collect();
        sort_by_key(&mut logs, |log| end(log));
        logs.dedup();
        logs
    }

    /// Gives each of these logs to the servers that end with it, if need be in one more term.
    fn finish(&self, plan: &Plan<'a>, logs: &[&'a [Term]]) -> Option<Plan<'a>> {
        self.tries.set(self.tries.get().checked_sub(1)?);
        let [log, rest @ ..] = logs else { return Some(plan.clone()) };
        let servers = || 0..self.wanted.len();
        let give_all = |mut plan: Plan<'a>| {
            servers()
                .filter(|server| self.wanted[*server] == Some(*log))
                .try_for_each(|server| self.give(&mut plan, server, log))?;
            self.finish(&plan, rest)
        };
        let term = plan.reigns.last().map_or(Term(1), |last| last.term.next());
        let leaders = servers().filter(|server| self.wanted[*server].is_none_or(|wanted| wanted == *log));
        give_all(plan.clone()).or_else(|| {
            leaders.filter_map(|leader| self.elect(plan, leader, term, log, log.len())).find_map(give_all)
        })
    }
}

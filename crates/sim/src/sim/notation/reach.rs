//! Whether any run of Raft comes to a state: what speaks against it, each in a sentence.
//!
//! **Nothing is said without certainty.** An objection holds whatever was lost, delayed or doubled, whoever
//! crashed and came back, and in whatever terms nobody that we see has led; it takes for granted that
//! all rules are on, that disks keep what they have acknowledged, and that these servers were the voters
//! from the beginning. Where nothing is said, the state may still be out of reach.
//!
//! What is known of a term: whoever leads it, or has entries of it in a log, shows with which log its
//! leader was elected. Servers only ever go to higher terms, so what a server did in a term it did before
//! what it did in any later one.

use super::Shorthand;
use crate::collections::Map;
use crate::i18n::{Arg, Said, clauses, say};
use crate::raft::{Index, RoleName, ServerId, ServerSet, Term, quorum};
use std::fmt;

/// Why no run of Raft comes to a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Objection {
    /// A sentence or two, without the last full stop.
    pub why: Said,
    /// Where Raft says so.
    pub section: &'static str,
}

impl fmt::Display for Objection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        say!("error-objection", why = self.why.clone(), section = self.section).fmt(f)
    }
}

/// What speaks against that a run of Raft comes to this state; nothing if nothing is known to.
#[must_use]
pub fn objections(states: &[Shorthand]) -> Vec<Objection> {
    objections_despite(states, Unknown { commits: ServerSet::EMPTY, logs: ServerSet::EMPTY })
}

/// The servers whose commitIndex, and whose log, was not typed. In the state they have 0, and an empty log.
#[derive(Clone, Copy)]
pub(super) struct Unknown {
    pub(super) commits: ServerSet,
    pub(super) logs: ServerSet,
}

/// What speaks against a state, whatever its unknown parts are.
pub(super) fn objections_despite(states: &[Shorthand], unknown: Unknown) -> Vec<Objection> {
    if states.iter().any(|state| state.covered > 0) {
        // The terms of what a snapshot covers are not written.
        return Vec::new();
    }
    let mut judge = Judge { states, unknown, terms: Map::new(), found: Vec::new() };
    judge.look_at_logs();
    // What follows reads the logs as one tree.
    if judge.found.is_empty() {
        judge.learn_terms();
        judge.look_at_elections();
        // An unknown log may hold the copies that a commit needs.
        if unknown.logs.is_empty() {
            judge.look_at_commits();
        }
    }
    judge.found
}

/// What is known of a term that had a leader.
#[derive(Clone, Copy)]
struct Reign<'a> {
    /// Who leads it now.
    leader: Option<ServerId>,
    /// The log with which its leader was elected.
    before: &'a [Term],
}

/// That no run leads to a state, in a sentence without its full stop. The objections follow it.
#[must_use]
pub fn unreachable() -> Said {
    say!("error-state-unreachable")
}

struct Judge<'a> {
    states: &'a [Shorthand],
    unknown: Unknown,
    /// By term: those that are known to have had a leader.
    terms: Map<Term, Reign<'a>>,
    found: Vec<Objection>,
}

impl Shorthand {
    fn leads(&self) -> bool {
        self.role == Some(RoleName::Leader)
    }

    fn stands(&self) -> bool {
        self.role == Some(RoleName::Candidate)
    }

    /// The term of its entry at that index.
    fn at(&self, index: usize) -> Option<Term> {
        index.checked_sub(1).and_then(|slot| self.entries.get(slot)).copied()
    }

    /// Its entries of earlier terms.
    fn before(&self, term: Term) -> &[Term] {
        &self.entries[..self.entries.partition_point(|&entry| entry < term)]
    }

    /// The index of its first entry of that term.
    fn first_of(&self, term: Term) -> Option<usize> {
        let first = self.before(term).len() + 1;
        (self.at(first) == Some(term)).then_some(first)
    }

    fn committed(&self) -> usize {
        // A crash forgets commitIndex.
        if self.role.is_some() { self.commit.0 as usize } else { 0 }
    }
}

// Each server, and any two.
impl<'a> Judge<'a> {
    fn object(&mut self, section: &'static str, why: Said) {
        self.found.push(Objection { why, section });
    }

    fn look_at_logs(&mut self) {
        for (place, one) in self.states.iter().enumerate() {
            self.look_at_candidate(one);
            for other in &self.states[place + 1..] {
                self.compare(one, other);
            }
        }
    }

    fn look_at_candidate(&mut self, state: &Shorthand) {
        let Shorthand { server, term, ref entries, .. } = *state;
        if state.stands() && entries.last() == Some(&term) {
            self.object("§5.2", say!("error-candidate-has-entry", server, term));
        }
    }

    fn compare(&mut self, one: &'a Shorthand, other: &'a Shorthand) {
        if one.leads() && other.leads() && one.term == other.term {
            let (a, b, term) = (one.server, other.server, one.term);
            return self.object("§5.2", say!("error-two-leaders", term, a, b));
        }
        self.match_logs(one, other);
        self.look_at_leader(one, other);
        self.look_at_leader(other, one);
        let upto = one.committed().min(other.committed());
        if let Some(index) = (1..=upto).find(|&index| one.at(index) != other.at(index)) {
            let (a, b) = (one.server, other.server);
            self.object("§5.4.3", say!("error-commits-differ", a, b, index));
        }
    }

    /// Log Matching, and that the entries of a term stand in one row.
    fn match_logs(&mut self, one: &Shorthand, other: &Shorthand) {
        let (a, b) = (one.server, other.server);
        let length = one.entries.len().min(other.entries.len());
        let differ = (1..=length).find(|&index| one.at(index) != other.at(index));
        let equal = differ.and_then(|differ| (differ..=length).find(|&at| one.at(at) == other.at(at)));
        if let (Some(differ), Some(equal)) = (differ, equal) {
            return self.object("§5.3", say!("error-logs-differ", a, b, equal, differ));
        }
        let mut terms = one.entries.clone();
        terms.dedup();
        for term in terms {
            if let (Some(first), Some(second)) = (one.first_of(term), other.first_of(term))
                && first != second
            {
                return self.object("§5.3", say!("error-terms-begin", term, a, first, b, second));
            }
        }
    }

    /// A leader has every entry of its term: nobody else makes them, and it removes none.
    fn look_at_leader(&mut self, leader: &Shorthand, other: &Shorthand) {
        let (server, term, b) = (leader.server, leader.term, other.server);
        if !leader.leads() || self.unknown.logs.contains(server) {
            return;
        }
        let of_term = (1..=other.entries.len()).filter(|&index| other.at(index) == Some(term));
        if let Some(index) = of_term.into_iter().find(|&index| leader.at(index) != Some(term)) {
            self.object("§5.3", say!("error-leader-lacks-own", leader = server, term, b, index));
        }
    }
}

// Elections.
impl<'a> Judge<'a> {
    fn learn_terms(&mut self) {
        for state in self.states {
            for &term in &state.entries {
                self.terms.get_or_insert(term, Reign { leader: None, before: state.before(term) });
            }
        }
        for state in
            self.states.iter().filter(|state| state.leads() && !self.unknown.logs.contains(state.server))
        {
            let reign = Reign { leader: Some(state.server), before: state.before(state.term) };
            self.terms.insert(state.term, reign);
        }
    }

    fn majority(&self) -> usize {
        quorum::majority_of(self.states.len() as u32) as usize
    }

    /// A majority, as in “3 of 5”.
    fn most(&self) -> Said {
        say!("error-majority", majority = self.majority(), servers = self.states.len())
    }

    fn look_at_elections(&mut self) {
        let terms = std::mem::take(&mut self.terms);
        for (&term, &reign) in &terms {
            self.look_at_election(term, reign, &terms);
        }
        self.terms = terms;
    }

    fn look_at_election(&mut self, term: Term, reign: Reign, terms: &Map<Term, Reign>) {
        let there: Vec<&Shorthand> = self.states.iter().filter(|state| state.term >= term).collect();
        let led = match reign.leader {
            Some(leader) => say!("error-term-led", leader, term),
            None => say!("error-term-was-led", term),
        };
        let most = self.most();
        if there.len() < self.majority() {
            let who = servers(&there);
            return self
                .object("§5.2", say!("error-too-few-in-term", led, most, count = there.len(), who, term));
        }
        // A candidate has voted for itself.
        let stood = |state: &&Shorthand| state.stands() && state.term == term;
        let (own, others): (Vec<&Shorthand>, Vec<&Shorthand>) = there.iter().copied().partition(stood);
        let newer: Vec<&Shorthand> =
            others.iter().copied().filter(|state| !self.may_have_voted(state, term, reign, terms)).collect();
        if others.len() - newer.len() < self.majority() {
            let absent: Vec<&Shorthand> = self.states.iter().filter(|state| state.term < term).collect();
            let behind = (!absent.is_empty()).then(|| {
                let who = servers(&absent);
                say!("error-not-in-term", count = absent.len(), who, term)
            });
            let stood = (!own.is_empty()).then(|| {
                let who = servers(&own);
                say!("error-voted-for-itself", count = own.len(), who)
            });
            let ahead = (!newer.is_empty()).then(|| {
                let who = servers(&newer);
                say!("error-had-newer-log", count = newer.len(), who, log = show(reign.before))
            });
            let section = if newer.is_empty() { "§5.2" } else { "§5.4.1" };
            let why = clauses(behind.into_iter().chain(stood).chain(ahead));
            self.object(section, say!("error-too-few-votes", led, most, why));
        }
    }

    /// Whether a server that did not stand can have voted for the leader of that term, or been it.
    fn may_have_voted(&self, state: &Shorthand, term: Term, reign: Reign, terms: &Map<Term, Reign>) -> bool {
        let own = state.before(term);
        let up_to_date = (own.last(), own.len()) <= (reign.before.last(), reign.before.len());
        up_to_date || self.may_have_come_later(state, term, terms)
    }

    /// Whether a server's last entry of an earlier term can have come to it after that term: from the leader
    /// of a later one, which had it. Of a term that nobody is known to have led somebody may have been the
    /// leader, if there was a majority to vote in it.
    fn may_have_come_later(&self, state: &Shorthand, term: Term, terms: &Map<Term, Reign>) -> bool {
        let own = state.before(term);
        let later = (term.0 + 1)..=state.term.0;
        let known = || terms.from(&Term(*later.start())).take_while(|(known, _)| known.0 <= *later.end());
        if later.is_empty() {
            return false;
        }
        let voted = self.term_of_majority().0.min(*later.end());
        let known_voted = known().filter(|(known, _)| known.0 <= voted).count() as u64;
        let unknown = voted.saturating_sub(term.0) > known_voted;
        unknown || known().any(|(_, reign)| reign.before.starts_with(own))
    }

    /// The highest term in which a majority can have been.
    fn term_of_majority(&self) -> Term {
        let mut terms: Vec<Term> = self.states.iter().map(|state| state.term).collect();
        crate::collections::sort_by_key(&mut terms, |term| std::cmp::Reverse(*term));
        terms.get(self.majority() - 1).copied().unwrap_or_default()
    }
}

// What is committed.
impl Judge<'_> {
    fn look_at_commits(&mut self) {
        for state in self.states.iter().filter(|state| state.committed() > 0) {
            if let Err(objection) = self.commit_of(state) {
                self.found.push(objection);
            }
        }
    }

    /// Somebody committed it: the leader of some term, when an entry of that term, there or behind, was on a
    /// majority (§5.4.2). Those who stored it have it still, and all later leaders have it.
    fn commit_of(&self, state: &Shorthand) -> Result<(), Objection> {
        let (server, commit) = (state.server, state.committed());
        let mut reason = None;
        for term in self.terms.keys() {
            match self.committed_in(state, commit, *term) {
                Ok(()) => return Ok(()),
                // The reason that comes closest.
                Err(why) => reason = reason.max(why),
            }
        }
        let most = self.most();
        Err(match reason {
            Some(Against::Later(leader)) => Objection {
                section: "§5.4",
                why: say!("error-commit-later-leader", server, commit, term = leader),
            },
            Some(Against::Leader(leader)) => Objection {
                section: "§5.3",
                why: say!("error-commit-not-by-leader", server, commit, leader),
            },
            None => {
                Objection { section: "§5.4.2", why: say!("error-commit-no-majority", server, commit, most) }
            }
        })
    }

    /// Whether the leader of that term can have committed what a server has committed.
    fn committed_in(&self, state: &Shorthand, commit: usize, term: Term) -> Result<(), Option<Against>> {
        let holders = |index: usize| self.states.iter().filter(move |it| it.at(index) == Some(term));
        let first = self.states.iter().find_map(|it| it.first_of(term)).unwrap_or(0).max(commit);
        // One who stored it shows what came before.
        let same = holders(first).next().is_some_and(|it| it.at(commit) == state.at(commit));
        let committed = same && holders(first).count() >= self.majority();
        // Who stands in that term has heard of no leader of it, and a leader counts entries of its own term.
        let own = state.term == term && (state.stands() || state.leads() && state.at(commit) != Some(term));
        if !committed || own || term > state.term {
            return Err(None);
        }
        let mut later = self.terms.from(&Term(term.0 + 1));
        let has = |reign: &Reign| reign.before.get(first - 1) == Some(&term);
        if let Some((&leader, _)) = later.find(|(_, reign)| !has(reign)) {
            return Err(Some(Against::Later(leader)));
        }
        let leader = self.terms[&term].leader.filter(|id| !self.unknown.commits.contains(*id));
        let leader = leader.and_then(|id| self.states.get(id.slot()));
        match leader {
            Some(leader) if leader.commit < Index(commit as u64) => Err(Some(Against::Leader(leader.server))),
            _ => Ok(()),
        }
    }
}

/// What speaks against that the leader of some term committed something; the last comes closest to it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Against {
    /// The leader of this later term lacks it.
    Later(Term),
    /// The leader leads still, and has not committed it.
    Leader(ServerId),
}

/// A log in shorthand.
fn show(terms: &[Term]) -> Arg {
    if terms.is_empty() { say!("error-empty-log").into() } else { super::write_terms(terms).into() }
}

fn servers(states: &[&Shorthand]) -> ServerSet {
    states.iter().map(|state| state.server).collect()
}

//! Finds reasons why no run of Raft can reach a given cluster state.
//!
//! **Every reason is a proof.** It holds for any message loss, delay or duplication, any crashes, and any
//! leaders of terms that left no trace. It assumes that all rules are on, that disks keep acknowledged
//! writes, and that membership never changed. A state without such a reason may still be unreachable.
//!
//! The arguments rest on two facts. A term's leader, or any log with entries of that term, reveals the log
//! with which the leader was elected. And terms only increase, so a server's steps in one term precede its
//! steps in later terms.

use super::ServerShorthand;
use std::collections::BTreeMap;
use std::fmt;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, clauses, say};
use wavetank_raft::{Index, RoleName, ServerId, ServerSet, Term, quorum};

/// A reason why no run of Raft reaches a state.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnreachableReason {
    /// A sentence or two, without the last full stop.
    pub why: LocalizedText,
    /// The section of the paper that supports the reason.
    pub section: &'static str,
}

impl fmt::Display for UnreachableReason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        say!("error-objection", why = self.why.clone(), section = self.section).fmt(f)
    }
}

/// Returns the reasons why Raft cannot reach this state. An empty list does not prove it reachable.
#[must_use]
pub fn objections(states: &[ServerShorthand]) -> Vec<UnreachableReason> {
    objections_despite(states, OmittedNotationFields { commits: ServerSet::EMPTY, logs: ServerSet::EMPTY })
}

/// The servers whose commitIndex or log the user left out. The state has 0 or an empty log in their place.
#[derive(Clone, Copy)]
pub(super) struct OmittedNotationFields {
    pub(super) commits: ServerSet,
    pub(super) logs: ServerSet,
}

/// Returns the reasons that make a state unreachable for all values of its omitted fields.
pub(super) fn objections_despite(
    states: &[ServerShorthand],
    unknown: OmittedNotationFields,
) -> Vec<UnreachableReason> {
    if states.iter().any(|state| state.covered > 0) {
        // The terms of the entries in a snapshot are unknown.
        return Vec::new();
    }

    let mut judge = UnreachableReasonFinder { states, unknown, terms: BTreeMap::new(), found: Vec::new() };
    judge.check_logs();
    // The remaining checks assume that Log Matching holds.
    if judge.found.is_empty() {
        judge.collect_terms();
        judge.check_elections();
        // An unknown log may hold the copies that a commit needs.
        if unknown.logs.is_empty() {
            judge.check_commits();
        }
    }
    judge.found
}

/// What is known of a term that had a leader.
#[derive(Clone, Copy)]
struct TermLeaderFacts<'a> {
    /// The server that still leads this term, if any.
    leader: Option<ServerId>,
    /// The log with which its leader was elected.
    before: &'a [Term],
}

/// Returns the sentence that introduces the reasons why a state is unreachable, without its full stop.
#[must_use]
pub fn unreachable() -> LocalizedText {
    say!("error-state-unreachable")
}

struct UnreachableReasonFinder<'a> {
    states: &'a [ServerShorthand],
    unknown: OmittedNotationFields,
    /// The terms that are known to have had a leader.
    terms: BTreeMap<Term, TermLeaderFacts<'a>>,
    found: Vec<UnreachableReason>,
}

impl ServerShorthand {
    fn leads(&self) -> bool {
        self.role == Some(RoleName::Leader)
    }

    fn is_candidate(&self) -> bool {
        self.role == Some(RoleName::Candidate)
    }

    /// Returns the term of the entry at `index`, counted from 1.
    fn term_at(&self, index: usize) -> Option<Term> {
        index.checked_sub(1).and_then(|slot| self.entries.get(slot)).copied()
    }

    /// Returns the entries of terms before `term`.
    pub(super) fn entries_before_term(&self, term: Term) -> &[Term] {
        &self.entries[..self.entries.partition_point(|&entry| entry < term)]
    }

    /// Returns the index of the first entry of `term`.
    fn first_of(&self, term: Term) -> Option<usize> {
        let first = self.entries_before_term(term).len() + 1;
        (self.term_at(first) == Some(term)).then_some(first)
    }

    fn committed(&self) -> usize {
        // A crash forgets commitIndex.
        if self.role.is_some() { self.commit.0 as usize } else { 0 }
    }
}

// Checks of single servers and of pairs.
impl<'a> UnreachableReasonFinder<'a> {
    fn object(&mut self, section: &'static str, why: LocalizedText) {
        self.found.push(UnreachableReason { why, section });
    }

    fn check_logs(&mut self) {
        for (place, one) in self.states.iter().enumerate() {
            self.check_candidate(one);
            for other in &self.states[place + 1..] {
                self.compare(one, other);
            }
        }
    }

    fn check_candidate(&mut self, state: &ServerShorthand) {
        let ServerShorthand { server, term, ref entries, .. } = *state;
        if state.is_candidate() && entries.last() == Some(&term) {
            self.object("§5.2", say!("error-candidate-has-entry", server, term));
        }
    }

    fn compare(&mut self, one: &'a ServerShorthand, other: &'a ServerShorthand) {
        if one.leads() && other.leads() && one.term == other.term {
            let (a, b, term) = (one.server, other.server, one.term);
            return self.object("§5.2", say!("error-two-leaders", term, a, b));
        }

        self.match_logs(one, other);
        self.check_leader(one, other);
        self.check_leader(other, one);

        let upto = one.committed().min(other.committed());
        if let Some(index) = (1..=upto).find(|&index| one.term_at(index) != other.term_at(index)) {
            let (a, b) = (one.server, other.server);
            self.object("§5.4.3", say!("error-commits-differ", a, b, index));
        }
    }

    /// Checks Log Matching, and that each term's entries begin at the same index in both logs.
    fn match_logs(&mut self, one: &ServerShorthand, other: &ServerShorthand) {
        let (a, b) = (one.server, other.server);
        let length = one.entries.len().min(other.entries.len());
        let differ = (1..=length).find(|&index| one.term_at(index) != other.term_at(index));
        let equal =
            differ.and_then(|differ| (differ..=length).find(|&at| one.term_at(at) == other.term_at(at)));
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
    fn check_leader(&mut self, leader: &ServerShorthand, other: &ServerShorthand) {
        let (server, term, b) = (leader.server, leader.term, other.server);
        if !leader.leads() || self.unknown.logs.contains(server) {
            return;
        }

        let of_term = (1..=other.entries.len()).filter(|&index| other.term_at(index) == Some(term));
        if let Some(index) = of_term.into_iter().find(|&index| leader.term_at(index) != Some(term)) {
            self.object("§5.3", say!("error-leader-lacks-own", leader = server, term, b, index));
        }
    }
}

// Checks of elections.
impl<'a> UnreachableReasonFinder<'a> {
    fn collect_terms(&mut self) {
        for state in self.states {
            for &term in &state.entries {
                self.terms
                    .entry(term)
                    .or_insert(TermLeaderFacts { leader: None, before: state.entries_before_term(term) });
            }
        }
        for state in
            self.states.iter().filter(|state| state.leads() && !self.unknown.logs.contains(state.server))
        {
            let reign =
                TermLeaderFacts { leader: Some(state.server), before: state.entries_before_term(state.term) };
            self.terms.insert(state.term, reign);
        }
    }

    fn majority(&self) -> usize {
        quorum::majority_of(self.states.len() as u32) as usize
    }

    /// A majority, as in “3 of 5”.
    fn majority_text(&self) -> LocalizedText {
        say!("error-majority", majority = self.majority(), servers = self.states.len())
    }

    fn check_elections(&mut self) {
        let terms = std::mem::take(&mut self.terms);
        for (&term, &reign) in &terms {
            self.check_election(term, reign, &terms);
        }
        self.terms = terms;
    }

    fn check_election(
        &mut self,
        term: Term,
        reign: TermLeaderFacts,
        terms: &BTreeMap<Term, TermLeaderFacts>,
    ) {
        let there: Vec<&ServerShorthand> = self.states.iter().filter(|state| state.term >= term).collect();
        let led = match reign.leader {
            Some(leader) => say!("error-term-led", leader, term),
            None => say!("error-term-was-led", term),
        };
        let most = self.majority_text();
        if there.len() < self.majority() {
            let who = servers(&there);
            return self
                .object("§5.2", say!("error-too-few-in-term", led, most, count = there.len(), who, term));
        }

        // A candidate has voted for itself.
        let stood = |state: &&ServerShorthand| state.is_candidate() && state.term == term;
        let (own, others): (Vec<&ServerShorthand>, Vec<&ServerShorthand>) =
            there.iter().copied().partition(stood);
        let newer: Vec<&ServerShorthand> =
            others.iter().copied().filter(|state| !self.may_have_voted(state, term, reign, terms)).collect();

        if others.len() - newer.len() < self.majority() {
            let absent: Vec<&ServerShorthand> =
                self.states.iter().filter(|state| state.term < term).collect();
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
                say!("error-had-newer-log", count = newer.len(), who, log = log_text(reign.before))
            });

            let section = if newer.is_empty() { "§5.2" } else { "§5.4.1" };
            let why = clauses(behind.into_iter().chain(stood).chain(ahead));
            self.object(section, say!("error-too-few-votes", led, most, why));
        }
    }

    /// Whether a server that is not a candidate in `term` can have voted for that term's leader, or been that
    /// leader.
    fn may_have_voted(
        &self,
        state: &ServerShorthand,
        term: Term,
        reign: TermLeaderFacts,
        terms: &BTreeMap<Term, TermLeaderFacts>,
    ) -> bool {
        let own = state.entries_before_term(term);
        let up_to_date = (own.last(), own.len()) <= (reign.before.last(), reign.before.len());
        up_to_date || self.may_have_come_later(state, term, terms)
    }

    /// Whether a server can have received its last entry from before `term` only later, from the leader of a
    /// later term. Any term that a majority has reached may have had such a leader, even if none is known.
    fn may_have_come_later(
        &self,
        state: &ServerShorthand,
        term: Term,
        terms: &BTreeMap<Term, TermLeaderFacts>,
    ) -> bool {
        let own = state.entries_before_term(term);
        let later = (term.0 + 1)..=state.term.0;
        let known = || terms.range(Term(*later.start())..).take_while(|(known, _)| known.0 <= *later.end());
        if later.is_empty() {
            return false;
        }

        let voted = self.term_of_majority().0.min(*later.end());
        let known_voted = known().filter(|(known, _)| known.0 <= voted).count() as u64;
        let unknown = voted.saturating_sub(term.0) > known_voted;
        unknown || known().any(|(_, reign)| reign.before.starts_with(own))
    }

    /// Returns the highest term that a majority has reached.
    fn term_of_majority(&self) -> Term {
        let mut terms: Vec<Term> = self.states.iter().map(|state| state.term).collect();
        wavetank_base::collections::sort_by_key(&mut terms, |term| std::cmp::Reverse(*term));
        terms.get(self.majority() - 1).copied().unwrap_or_default()
    }
}

// Checks of commit indexes.
impl UnreachableReasonFinder<'_> {
    fn check_commits(&mut self) {
        for state in self.states.iter().filter(|state| state.committed() > 0) {
            if let Err(objection) = self.check_commit(state) {
                self.found.push(objection);
            }
        }
    }

    /// Checks that some leader can have committed up to this server's commitIndex. That needs an entry of the
    /// leader's term, at that index or later, on a majority (§5.4.2) and in the logs of all later leaders.
    fn check_commit(&self, state: &ServerShorthand) -> Result<(), UnreachableReason> {
        let (server, commit) = (state.server, state.committed());
        let mut reason = None;
        for term in self.terms.keys() {
            match self.committed_in(state, commit, *term) {
                Ok(()) => return Ok(()),
                // Keep the reason of the term that passed the most checks.
                Err(why) => reason = reason.max(why),
            }
        }

        let most = self.majority_text();
        Err(match reason {
            Some(ImpossibleCommitReason::Later(leader)) => UnreachableReason {
                section: "§5.4",
                why: say!("error-commit-later-leader", server, commit, term = leader),
            },
            Some(ImpossibleCommitReason::Leader(leader)) => UnreachableReason {
                section: "§5.3",
                why: say!("error-commit-not-by-leader", server, commit, leader),
            },
            None => UnreachableReason {
                section: "§5.4.2",
                why: say!("error-commit-no-majority", server, commit, most),
            },
        })
    }

    /// Whether the leader of that term can have committed what a server has committed.
    fn committed_in(
        &self,
        state: &ServerShorthand,
        commit: usize,
        term: Term,
    ) -> Result<(), Option<ImpossibleCommitReason>> {
        let holders = |index: usize| self.states.iter().filter(move |it| it.term_at(index) == Some(term));
        let first = self.states.iter().find_map(|it| it.first_of(term)).unwrap_or(0).max(commit);
        // By Log Matching, any server with that entry shows the leader's log before it.
        let same = holders(first).next().is_some_and(|it| it.term_at(commit) == state.term_at(commit));
        let committed = same && holders(first).count() >= self.majority();

        // A candidate has not heard from a leader of its term, and a leader commits only up to entries of its
        // own term.
        let own = state.term == term
            && (state.is_candidate() || state.leads() && state.term_at(commit) != Some(term));
        if !committed || own || term > state.term {
            return Err(None);
        }

        let mut later = self.terms.range(Term(term.0 + 1)..);
        let has = |reign: &TermLeaderFacts| reign.before.get(first - 1) == Some(&term);
        if let Some((&leader, _)) = later.find(|(_, reign)| !has(reign)) {
            return Err(Some(ImpossibleCommitReason::Later(leader)));
        }

        let leader = self.terms[&term].leader.filter(|id| !self.unknown.commits.contains(*id));
        let leader = leader.and_then(|id| self.states.get(id.slot()));
        match leader {
            Some(leader) if leader.commit < Index(commit as u64) => {
                Err(Some(ImpossibleCommitReason::Leader(leader.server)))
            }
            _ => Ok(()),
        }
    }
}

/// Why a term's leader cannot have committed an entry. Later variants have passed more checks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum ImpossibleCommitReason {
    /// The leader of this later term lacks the entry.
    Later(Term),
    /// The term's leader is still in office, and its commitIndex is lower.
    Leader(ServerId),
}

/// A log in shorthand.
fn log_text(terms: &[Term]) -> LocalizedTextArgument {
    if terms.is_empty() { say!("error-empty-log").into() } else { super::write_terms(terms).into() }
}

fn servers(states: &[&ServerShorthand]) -> ServerSet {
    states.iter().map(|state| state.server).collect()
}

//! Searches for a series of elections that leads to given logs. It tries runs with the fewest empty terms
//! first.

use super::final_state_constraints::{FinalStateConstraints, RequiredLeadership, TermRequiringLeader};
use super::log_tree::{LogBitSet, at_most, members, only};
use wavetank_raft::Term;

/// The budget of one search, in comparisons of two states: about half a second.
const COMPARISONS_MAX: u64 = 100_000_000;
/// The cost of creating a state, in comparisons.
const POSITION_COST: u64 = 100;

/// How the search treats entries that were overwritten on all servers, and so appear in no final log.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OverwrittenEntriesMode {
    /// Assumes that there were no overwritten entries, so every result is a run of Raft.
    Strict,
    /// Allows every effect that overwritten entries could have had, so every run of Raft is a result. They
    /// can shorten a log, and while they exist they make a log more up to date ([`StateAfterTerm::ranks`]). A
    /// leader may also lose entries that it sent before they were on its own disk (§10.2.1 of the
    /// dissertation).
    Lenient,
}

/// A set of servers, a bit for each.
pub(super) type ServerBits = u16;

/// A successful election, and the entries that its winner appends.
#[derive(Clone, Copy)]
pub(super) struct PlannedElection {
    pub(super) term: Term,
    pub(super) leader: usize,
    /// The other servers that vote for the leader.
    pub(super) voters: ServerBits,
    /// The leader's log at its election, and at the end of the term.
    pub(super) log_at_election: usize,
    pub(super) log_at_term_end: usize,
}

/// The cluster after a term.
#[derive(Clone)]
pub(super) struct StateAfterTerm {
    term: Term,
    /// How many of [`FinalStateConstraints::terms`] have had their leader.
    pub(super) required_terms_done: usize,
    /// The logs that each server may have.
    pub(super) logs: Vec<LogBitSet>,
    /// The servers that must end as leaders of an unspecified term, and have won their final election.
    pub(super) final_leaders: ServerBits,
    /// For each log, the most up-to-date log whose holder may vote for it, thanks to later entries that were
    /// since overwritten. Empty in a strict search.
    ranks: Vec<u8>,
}

pub(super) enum ElectionSearchResult {
    /// The elections in order, each with the servers' possible logs before it; and their possible logs at the
    /// end.
    Found((Vec<(PlannedElection, Vec<LogBitSet>)>, Vec<LogBitSet>)),
    /// The target is unreachable. Holds the state that came closest.
    Exhausted(StateAfterTerm),
    OverBudget,
}

struct ElectionSearchNode {
    state: StateAfterTerm,
    /// The index of the previous state, and the election that led from it to this one.
    origin: Option<(usize, PlannedElection)>,
}

struct ElectionSequenceSearch<'a> {
    constraints: &'a FinalStateConstraints<'a>,
    precision: OverwrittenEntriesMode,
    visits: Vec<ElectionSearchNode>,
    /// For each value of [`StateAfterTerm::required_terms_done`], the indexes of the states that no other state covers.
    best: Vec<Vec<usize>>,
    spent: u64,
}

pub(super) fn search_elections(
    problem: &FinalStateConstraints,
    precision: OverwrittenEntriesMode,
) -> ElectionSearchResult {
    let ranks = match precision {
        OverwrittenEntriesMode::Strict => Vec::new(),
        OverwrittenEntriesMode::Lenient => (0..problem.tree.logs.len() as u8).collect(),
    };
    let logs = vec![only(0); problem.servers.len()];
    let position = StateAfterTerm { term: Term(0), required_terms_done: 0, logs, final_leaders: 0, ranks };
    let best = vec![Vec::new(); problem.terms.len() + 1];
    let mut explorer =
        ElectionSequenceSearch { constraints: problem, precision, visits: Vec::new(), best, spent: 0 };
    let mut stack: Vec<usize> = explorer.record(position, None).into_iter().collect();

    // Each round takes the states of the previous round, and adds one term without entries.
    let mut round = Vec::new();
    while !stack.is_empty() {
        while let Some(visit) = stack.pop() {
            if explorer.unmet_constraint_counts(&explorer.visits[visit].state) == (0, 0) {
                return explorer.path_to(visit);
            }
            round.push(visit);
            stack.extend(explorer.expand(visit, true).into_iter().rev());
            if explorer.spent > COMPARISONS_MAX {
                return ElectionSearchResult::OverBudget;
            }
        }

        for visit in std::mem::take(&mut round) {
            stack.extend(explorer.expand(visit, false));
            if explorer.spent > COMPARISONS_MAX {
                return ElectionSearchResult::OverBudget;
            }
        }
        wavetank_base::collections::sort_by_key(&mut stack, |visit| {
            explorer.visits[*visit].state.required_terms_done
        });
    }

    let positions = explorer.visits.iter().map(|visit| &visit.state);
    let closest = positions.min_by_key(|position| explorer.unmet_constraint_counts(position));
    closest.cloned().map_or(ElectionSearchResult::OverBudget, ElectionSearchResult::Exhausted)
}

impl StateAfterTerm {
    /// Returns whether every state that is reachable from `other` is also reachable from `self`.
    fn covers(&self, other: &StateAfterTerm) -> bool {
        self.logs.iter().zip(&other.logs).all(|(own, other)| other & !own == 0)
            && self.term <= other.term
            && self.final_leaders == other.final_leaders
            && self.ranks.iter().zip(&other.ranks).all(|(own, other)| own >= other)
    }

    /// Returns whether `server` meets the constraints on its final state.
    pub(super) fn satisfies(&self, problem: &FinalStateConstraints, server: usize) -> bool {
        let demand = problem.servers[server];
        self.logs[server] & demand.logs != 0
            && (demand.leads != RequiredLeadership::InAnyTerm || self.final_leaders & 1 << server != 0)
    }
}

impl ElectionSequenceSearch<'_> {
    fn servers(&self) -> std::ops::Range<usize> {
        0..self.constraints.servers.len()
    }

    /// Returns how many required terms still need a leader, and how many servers do not yet meet their
    /// constraints.
    fn unmet_constraint_counts(&self, position: &StateAfterTerm) -> (usize, usize) {
        let unsatisfied = self.servers().filter(|server| !position.satisfies(self.constraints, *server));
        (self.constraints.terms.len() - position.required_terms_done, unsatisfied.count())
    }

    fn path_to(&self, visit: usize) -> ElectionSearchResult {
        let origins = std::iter::successors(self.visits[visit].origin, |(from, _)| self.visits[*from].origin);
        let mut path: Vec<_> =
            origins.map(|(from, election)| (election, self.visits[from].state.logs.clone())).collect();
        path.reverse();
        ElectionSearchResult::Found((path, self.visits[visit].state.logs.clone()))
    }

    /// Stores a state and returns its index, or `None` if a known state covers it.
    fn record(
        &mut self,
        position: StateAfterTerm,
        origin: Option<(usize, PlannedElection)>,
    ) -> Option<usize> {
        let visits = &self.visits;
        let best = &mut self.best[position.required_terms_done];
        let known = best.iter().rev().position(|known| visits[*known].state.covers(&position));
        self.spent += known.unwrap_or(2 * best.len()) as u64;
        if known.is_some() {
            return None;
        }

        best.retain(|known| !position.covers(&visits[*known].state));
        best.push(visits.len());
        self.visits.push(ElectionSearchNode { state: position, origin });
        Some(self.visits.len() - 1)
    }

    /// Returns the new states after one more term: the next required term if `is_required`, or else a term
    /// without entries.
    fn expand(&mut self, visit: usize, is_required: bool) -> Vec<usize> {
        let from = self.visits[visit].state.clone();
        let required = self.constraints.terms.get(from.required_terms_done).copied();
        let led = match is_required {
            true => required,
            false => Some(TermRequiringLeader { term: from.term.next(), leader: None, logs: None })
                .filter(|free| required.is_none_or(|required| free.term < required.term)),
        };
        let Some(led) = led else { return Vec::new() };

        let mut found = Vec::new();
        for election in self.possible_elections(&from, led) {
            self.spent += POSITION_COST;
            let position = StateAfterTerm {
                required_terms_done: from.required_terms_done + usize::from(is_required),
                ..self.apply_election(&from, election)
            };
            for position in
                [self.with_final_leader(&position, election), Some(position)].into_iter().flatten()
            {
                if self.can_still_succeed(&position) {
                    found.extend(self.record(position, Some((visit, election))));
                }
            }
        }
        found
    }

    fn takes_part(&self, position: &StateAfterTerm, server: usize, term: Term) -> bool {
        term <= self.constraints.servers[server].last_term && position.final_leaders & 1 << server == 0
    }

    /// Returns the logs whose holders would vote for a candidate with the log `before`. Overwritten entries
    /// help only a leader that leaves no entries of its own.
    fn supporting_logs(&self, position: &StateAfterTerm, before: usize, whole: usize) -> LogBitSet {
        match position.ranks.get(before) {
            Some(&rank) if before == whole => at_most(rank.into()),
            _ => at_most(before),
        }
    }

    /// Returns every possible election for a term. Leaders that keep their log come first, as they give the
    /// simplest runs.
    fn possible_elections(
        &self,
        position: &StateAfterTerm,
        led: TermRequiringLeader,
    ) -> Vec<PlannedElection> {
        let TermRequiringLeader { term, leader, logs } = led;
        let mut all = Vec::new();
        let candidates = self.servers().filter(|server| leader.is_none_or(|leader| leader == *server));
        for leader in candidates.filter(|server| self.takes_part(position, *server, term)) {
            for before in
                members(position.logs[leader] & logs.map_or(LogBitSet::MAX, |(before, _)| only(before)))
            {
                let whole = logs.map_or(before, |(_, whole)| whole);
                let election = PlannedElection {
                    term,
                    leader,
                    voters: 0,
                    log_at_election: before,
                    log_at_term_end: whole,
                };
                all.extend(
                    self.majorities(position, election).map(|voters| PlannedElection { voters, ..election }),
                );
            }
        }

        wavetank_base::collections::sort_by_key(&mut all, |it| {
            self.constraints.servers[it.leader].logs & self.constraints.tree.extensions[it.log_at_term_end]
                == 0
        });
        all
    }

    /// Returns the sets of voters that can elect this leader. A vote that rules out none of the voter's
    /// possible logs is always taken, and among interchangeable servers the first ones vote.
    fn majorities(
        &self,
        position: &StateAfterTerm,
        election: PlannedElection,
    ) -> impl Iterator<Item = ServerBits> {
        let supporters = self.supporting_logs(position, election.log_at_election, election.log_at_term_end);
        let able: Vec<usize> = self
            .servers()
            .filter(|server| *server != election.leader && self.takes_part(position, *server, election.term))
            .filter(|server| position.logs[*server] & supporters != 0)
            .collect();
        let (free, costly): (Vec<usize>, Vec<usize>) =
            able.into_iter().partition(|server| position.logs[*server] & !supporters == 0);

        let needed = self.constraints.majority - 1;
        let mut sets: Vec<ServerBits> = vec![free.iter().take(needed).map(|server| 1 << server).sum()];
        for (at, &server) in costly.iter().enumerate() {
            let kind = |server: usize| (position.logs[server], self.constraints.servers[server]);
            let twin = costly[..at].iter().rfind(|other| kind(**other) == kind(server));
            for set in sets.clone() {
                if (set.count_ones() as usize) < needed && twin.is_none_or(|twin| set & 1 << twin != 0) {
                    sets.push(set | 1 << server);
                }
            }
        }

        sets.into_iter().filter(move |set| set.count_ones() as usize == needed)
    }

    fn apply_election(&self, from: &StateAfterTerm, election: PlannedElection) -> StateAfterTerm {
        let PlannedElection { term, leader, voters, log_at_election: before, log_at_term_end: whole } =
            election;
        let tree = &self.constraints.tree;
        let is_lenient = self.precision == OverwrittenEntriesMode::Lenient;
        let supporters = self.supporting_logs(from, before, whole);

        let logs_of = |server: usize| {
            let own = from.logs[server] & if voters & 1 << server != 0 { supporters } else { LogBitSet::MAX };
            match (server == leader, is_lenient) {
                (true, false) => only(whole),
                (true, true) => tree.prefixes[whole] & tree.extensions[before],
                _ if !self.takes_part(from, server, term) => own,
                (false, false) => tree.logs_after_replication(own, whole),
                (false, true) => own | tree.prefixes[whole],
            }
        };

        let mut ranks = from.ranks.clone();
        if before == whole
            && let Some(rank) = ranks.get_mut(before)
        {
            *rank = tree.logs_up_to_term(term).ilog2() as u8;
        }
        StateAfterTerm { term, logs: self.servers().map(logs_of).collect(), ranks, ..*from }
    }

    /// Returns the state in which the winner stays the leader until the end, if it must lead an unspecified
    /// term.
    fn with_final_leader(
        &self,
        position: &StateAfterTerm,
        election: PlannedElection,
    ) -> Option<StateAfterTerm> {
        let demand = self.constraints.servers[election.leader];
        (demand.leads == RequiredLeadership::InAnyTerm && demand.logs & only(election.log_at_term_end) != 0)
            .then(|| StateAfterTerm {
                final_leaders: position.final_leaders | 1 << election.leader,
                ..position.clone()
            })
    }

    /// Returns `false` if a server can no longer get its final log, or if required entries are lost.
    fn can_still_succeed(&self, position: &StateAfterTerm) -> bool {
        let is_stuck = |server: usize| {
            !self.takes_part(position, server, position.term.next())
                && !position.satisfies(self.constraints, server)
        };
        let tree = &self.constraints.tree;
        let leaves: Vec<usize> = tree.leaves(tree.logs_up_to_term(position.term)).collect();
        !self.servers().any(is_stuck) && self.has_distinct_holders(position, &leaves, 0)
    }

    /// Returns whether each log in `leaves` can be assigned to a different server that is not in `taken`.
    fn has_distinct_holders(&self, position: &StateAfterTerm, leaves: &[usize], taken: ServerBits) -> bool {
        let [leaf, rest @ ..] = leaves else { return true };
        let has = |server: &usize| taken & 1 << server == 0 && position.logs[*server] & only(*leaf) != 0;
        self.servers()
            .filter(has)
            .any(|server| self.has_distinct_holders(position, rest, taken | 1 << server))
    }
}

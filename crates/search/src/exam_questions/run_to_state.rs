//! Constructs a run to a complete cluster state directly, without a search over messages.
//!
//! Any run can be reordered by term, since a server's term only grows and a message takes effect in its own
//! term. So the run is built term by term: a leader is elected, appends its entries one by one, and sends
//! each server the entries that it needs. The leaders are chosen by backtracking.
//!
//! The result is compared with the target, so a returned run is correct. A run may exist even if none is
//! found.

use super::model_run_builder::ModelRunBuilder;
use crate::step::SearchStep;
use std::collections::BTreeMap;
use wavetank_raft::{RoleName, ServerId, Term, quorum};
use wavetank_sim::notation::{ServerShorthand, objections};

/// The maximum number of assignments of leaders to terms that are tried.
const TRIES: usize = 500;
/// The longest log, and the highest term, for which a run is constructed. Each takes at least one step.
const ENTRIES_MAX: usize = 60;

/// Constructs a run from a new cluster to this state, or returns `None`. Servers that are down in the state
/// are still running at the end of the steps.
#[must_use]
pub fn construct_run(states: &[ServerShorthand]) -> Option<Vec<SearchStep>> {
    let asks = |state: &ServerShorthand| state.role == Some(RoleName::PreCandidate);
    let long =
        |state: &ServerShorthand| state.entries.len() > ENTRIES_MAX || state.term.0 > ENTRIES_MAX as u64;
    if states.iter().any(|state| asks(state) || long(state)) || !objections(states).is_empty() {
        return None;
    }

    let reigns = plan_terms(states);
    let mut leaders = Vec::new();
    let mut tries = TRIES;
    assign_leaders(states, &reigns, &mut leaders, &mut tries)
}

/// A term that must have had a leader, with that leader's logs.
struct TermLeaderPlan {
    term: Term,
    /// The leader's log when it was elected, and after it appended the term's entries.
    log_at_election: Vec<Term>,
    log_at_term_end: Vec<Term>,
    /// The possible leaders, the likeliest first.
    may_lead: Vec<ServerId>,
}

fn plan_terms(states: &[ServerShorthand]) -> Vec<TermLeaderPlan> {
    let mut whole: BTreeMap<Term, &[Term]> = BTreeMap::new();
    for state in states {
        for (end, term) in (1..).zip(&state.entries) {
            let longest = whole.entry(*term).or_insert(&[]);
            if longest.len() < end {
                *longest = &state.entries[..end];
            }
        }
    }
    for leader in states.iter().filter(|state| state.role == Some(RoleName::Leader)) {
        whole.insert(leader.term, &leader.entries);
    }

    let plan = |(term, whole): (Term, &[Term])| TermLeaderPlan {
        term,
        log_at_election: whole.iter().copied().filter(|entry| *entry < term).collect(),
        log_at_term_end: whole.to_vec(),
        may_lead: may_lead(states, term, whole),
    };
    whole.into_iter().map(plan).collect()
}

fn may_lead(states: &[ServerShorthand], term: Term, whole: &[Term]) -> Vec<ServerId> {
    let leads = |state: &&ServerShorthand| state.role == Some(RoleName::Leader) && state.term == term;
    if let Some(leader) = states.iter().find(leads) {
        return vec![leader.server];
    }

    let stands = |state: &&ServerShorthand| state.role == Some(RoleName::Candidate) && state.term == term;
    let may: Vec<&ServerShorthand> =
        states.iter().filter(|state| state.term >= term && !stands(state)).collect();
    let mut servers: Vec<&ServerShorthand> = may.clone();
    // Prefer servers that end with all entries of the term, and with no commitIndex that a restart would
    // lose.
    wavetank_base::collections::sort_by_key(&mut servers, |state| {
        (!state.entries.starts_with(whole), state.commit.0 > 0)
    });
    servers.into_iter().map(|state| state.server).collect()
}

/// Assigns a leader to each remaining term by backtracking, and returns the first run that reaches the state.
fn assign_leaders(
    states: &[ServerShorthand],
    reigns: &[TermLeaderPlan],
    leaders: &mut Vec<ServerId>,
    tries: &mut usize,
) -> Option<Vec<SearchStep>> {
    let Some(plan) = reigns.get(leaders.len()) else {
        *tries = tries.checked_sub(1)?;
        let make = |late| RunToStateBuilder::new(states, reigns, leaders, late).construct();
        return make(false).or_else(|| make(true));
    };

    for &leader in &plan.may_lead {
        leaders.push(leader);
        let way = assign_leaders(states, reigns, leaders, tries);
        leaders.pop();
        if way.is_some() || *tries == 0 {
            return way;
        }
    }
    None
}

/// Constructs the run for one assignment of leaders to terms.
struct RunToStateBuilder<'a> {
    states: &'a [ServerShorthand],
    plans: &'a [TermLeaderPlan],
    leaders: &'a [ServerId],
    /// Whether servers receive their final logs as late as possible. A server with a shorter log can vote for
    /// more candidates.
    replicates_late: bool,
    steps: ModelRunBuilder,
}

impl<'a> RunToStateBuilder<'a> {
    fn new(
        states: &'a [ServerShorthand],
        reigns: &'a [TermLeaderPlan],
        leaders: &'a [ServerId],
        late: bool,
    ) -> RunToStateBuilder<'a> {
        RunToStateBuilder {
            states,
            plans: reigns,
            leaders,
            replicates_late: late,
            steps: ModelRunBuilder::new(states.len()),
        }
    }

    fn construct(mut self) -> Option<Vec<SearchStep>> {
        for (plan, &leader) in self.plans.iter().zip(self.leaders) {
            self.elect(plan, leader)?;
            self.replicate_term(plan, leader)?;
        }
        for state in self.states {
            self.reach_final_role(state)?;
        }
        self.states.iter().all(|state| self.matches_target(state)).then_some(self.steps.done)
    }

    fn matches_target(&self, state: &ServerShorthand) -> bool {
        let node = &self.steps.servers[state.server.slot()].node;
        let stays = node.term() == state.term && self.steps.log(state.server) == state.entries;
        stays && state.role.is_none_or(|role| node.role().name() == role && node.commit() == state.commit)
    }
}

// The steps within one term.
impl RunToStateBuilder<'_> {
    fn elect(&mut self, plan: &TermLeaderPlan, leader: ServerId) -> Option<()> {
        if self.steps.log(leader) != plan.log_at_election || self.steps.term(leader) >= plan.term {
            return None;
        }

        let target = &self.states[leader.slot()];
        // Restart first if the server leads, since a leader has no election timer, or if its commitIndex is
        // above the target's.
        let knows_much = target.term == plan.term && self.steps.commit(leader) > target.commit.0;
        if self.steps.role(leader) == RoleName::Leader || knows_much {
            self.steps.restart(leader);
        }
        self.steps.time_out_until(leader, plan.term);

        let stood =
            |state: &&ServerShorthand| state.role == Some(RoleName::Candidate) && state.term == plan.term;
        let others = self.states.iter().filter(|state| state.server != leader && state.term >= plan.term);
        let mut voters: Vec<ServerId> =
            others.filter(|state| !stood(state)).map(|state| state.server).collect();
        // Ask old leaders first. They then step down and keep their commitIndex, which a restart would lose.
        let steps_down =
            |id: &ServerId| self.steps.role(*id) == RoleName::Leader && self.states[id.slot()].commit.0 > 0;
        wavetank_base::collections::sort_by_key(&mut voters, |id| !steps_down(id));

        for voter in voters {
            if self.steps.role(leader) == RoleName::Leader {
                break;
            }
            if self.steps.term(voter) < plan.term {
                self.steps.exchange_rpc(leader, voter);
            }
        }
        (self.steps.role(leader) == RoleName::Leader).then_some(())
    }

    /// Appends the term's entries one by one, and replicates each prefix to the servers that need it.
    fn replicate_term(&mut self, plan: &TermLeaderPlan, leader: ServerId) -> Option<()> {
        for length in plan.log_at_election.len()..=plan.log_at_term_end.len() {
            if length > plan.log_at_election.len() {
                self.steps.request(leader);
            }

            let learners = self.servers_learning_commit(plan, length);
            if !learners.is_empty() {
                self.commit_on_majority(plan, leader, length)?;
            }
            for server in self.servers_needing_prefix(plan, length) {
                self.steps.replicate_log(leader, server, false)?;
            }
            for server in learners.into_iter().filter(|server| *server != leader) {
                self.steps.replicate_log(leader, server, false)?;
                self.steps.exchange_rpc(leader, server);
            }
        }
        Some(())
    }

    /// Returns the servers that need the leader's first `length` entries, as their final log or for a later
    /// election.
    fn servers_needing_prefix(&self, plan: &TermLeaderPlan, length: usize) -> Vec<ServerId> {
        let is_last = |log: &[Term]| log.len() == length && log.last() == Some(&plan.term);
        let elected = |id: ServerId| {
            let later = self.plans.iter().zip(self.leaders).filter(|(later, _)| later.term > plan.term);
            let mut own = later.filter(|(_, leader)| **leader == id);
            own.any(|(later, _)| is_last(&later.log_at_election))
        };
        let ends = |state: &ServerShorthand| {
            state.entries.len() == length && self.final_log_term(state) == Some(plan.term)
        };
        let needs = |state: &&ServerShorthand| ends(state) || elected(state.server);

        let leads =
            |id: ServerId| self.steps.role(id) == RoleName::Leader && self.steps.term(id) == plan.term;
        let needing = self.states.iter().filter(needs).map(|state| state.server);
        needing.filter(|id| !leads(*id)).collect()
    }

    /// Returns the term in which a server receives its final log.
    fn final_log_term(&self, state: &ServerShorthand) -> Option<Term> {
        let has = |plan: &&TermLeaderPlan| {
            let length = state.entries.len();
            let gives = length > plan.log_at_election.len()
                || self.replicates_late && length == plan.log_at_election.len();
            gives && plan.term <= state.term && plan.log_at_term_end.starts_with(&state.entries)
        };
        self.plans.iter().rev().find(has).map(|plan| plan.term)
    }

    /// The servers that learn in this term that `length` entries are committed.
    fn servers_learning_commit(&self, plan: &TermLeaderPlan, length: usize) -> Vec<ServerId> {
        let learns = |state: &&ServerShorthand| {
            let commit = state.commit.0 as usize;
            state.role.is_some()
                && commit > 0
                && self.last_committed(state) == Some((plan.term, commit))
                && commit == length
        };
        self.states.iter().filter(learns).map(|state| state.server).collect()
    }

    /// Returns the term and index of a server's last committed entry. The run commits it in that term.
    fn last_committed(&self, state: &ServerShorthand) -> Option<(Term, usize)> {
        let commit = state.commit.0 as usize;
        Some((*state.entries.get(commit.checked_sub(1)?)?, commit))
    }

    /// Commits the first `length` entries, by replicating them to a majority of servers that have them in the
    /// final state.
    fn commit_on_majority(&mut self, plan: &TermLeaderPlan, leader: ServerId, length: usize) -> Option<()> {
        let part = &plan.log_at_term_end[..length];
        let has = |state: &&ServerShorthand| state.entries.starts_with(part) && state.term >= plan.term;
        let mut holders: Vec<&ServerShorthand> = self.states.iter().filter(has).collect();
        // Prefer servers whose final commitIndex is exactly `length`: later they would learn a higher one.
        wavetank_base::collections::sort_by_key(&mut holders, |state| {
            (state.commit.0 as usize != length, state.entries.len())
        });

        let majority = quorum::majority_of(self.states.len() as u32) as usize;
        let others: Vec<ServerId> =
            holders.iter().map(|state| state.server).filter(|id| *id != leader).collect();
        for server in others.into_iter().take(majority - 1) {
            self.steps.replicate_log(leader, server, true)?;
        }
        (self.steps.commit(leader) == length as u64).then_some(())
    }

    /// Brings a server to its final term and role.
    fn reach_final_role(&mut self, state: &ServerShorthand) -> Option<()> {
        let id = state.server;
        let role = state.role.unwrap_or(RoleName::Follower);
        let forgets = state.role.is_some() && self.steps.commit(id) > state.commit.0;
        if role != RoleName::Leader
            && (self.steps.role(id) == RoleName::Leader && self.steps.term(id) < state.term || forgets)
        {
            self.steps.restart(id);
        }

        if self.steps.term(id) < state.term && role == RoleName::Follower {
            self.learn_term_from_candidate(id, state.term);
        }
        if self.steps.term(id) < state.term {
            self.steps.time_out_until(id, state.term);
        }

        if role == RoleName::Follower && self.steps.role(id) != RoleName::Follower && state.role.is_some() {
            self.steps.restart(id);
        }
        Some(())
    }

    /// Raises a server's term through a RequestVote from a candidate of that term, if there is one. Unlike a
    /// timeout and restart, this keeps its commitIndex.
    fn learn_term_from_candidate(&mut self, id: ServerId, term: Term) {
        let tells = |state: &&ServerShorthand| state.role == Some(RoleName::Candidate) && state.term == term;
        let Some(candidate) = self.states.iter().find(tells).map(|state| state.server) else { return };
        self.steps.time_out_until(candidate, term);

        let others = self.steps.servers.clone();
        self.steps.exchange_rpc(candidate, id);
        if self.steps.role(candidate) != RoleName::Candidate {
            // Undo the request: this vote would make the candidate win.
            self.steps.servers = others;
            self.steps.done.pop();
        }
    }
}

//! Checks Raft's properties during a run: those of Figure 3, and the invariants that they rest on. The
//! checker never changes the world, and a violation is a value, not a panic.
//!
//! Each property keeps the history that it needs, and examines only what a step changed. So the cost of a
//! step does not grow with the run. Clones of a checker share their history.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod at_most_once;
mod durable_commit;
mod election_safety;
pub mod entry_fate;
pub mod goal;
pub mod history;
pub mod imported_history_data;
mod index_order;
mod latest_configuration;
mod leader_append_only;
mod leader_completeness;
pub mod linearizability;
mod liveness;
mod log_matching;
mod monotonicity;
mod one_vote;
mod property;
mod segmented_vec;
mod server_before_and_after;
mod stale_reads;
mod state_machine_safety;
mod violation;

pub use property::Property;
pub use stale_reads::StaleRead;
pub use violation::{Violation, ViolationDetail};

use durable_commit::DurableCommitChecker;
use server_before_and_after::{CheckedServerFields, ServerBeforeAndAfter};
use violation::{START, ViolationDraft};
use wavetank_raft::{Entry, Guard, GuardObserver, Index, MAX_SERVERS, Rules, ServerId, ServerSet, Term};
use wavetank_sim::{Event, EventId, FinishedRequest, Server, StepFactsForChecker, World, WorldObserver};

/// Checks all properties after each step of a run, and collects their violations.
#[derive(Clone, Debug)]
pub struct PropertyChecker {
    known: [Option<CheckedServerFields>; MAX_SERVERS as usize],
    election_safety: election_safety::ElectionSafetyChecker,
    log_matching: log_matching::LogMatchingChecker,
    leader_completeness: leader_completeness::LeaderCompletenessChecker,
    state_machine_safety: state_machine_safety::StateMachineSafetyChecker,
    monotone: monotonicity::MonotonicityChecker,
    one_vote: one_vote::OneVoteChecker,
    at_most_once: at_most_once::AtMostOnceChecker,
    linearizability: linearizability::OnlineLinearizabilityChecker,
    liveness: liveness::LivenessChecker,
    stale_reads: stale_reads::StaleReads,
    violations: Vec<Violation>,
}

impl PropertyChecker {
    /// A checker of a run that begins with this world.
    #[must_use]
    pub fn new(world: &World) -> PropertyChecker {
        let mut checker = PropertyChecker {
            known: Default::default(),
            election_safety: Default::default(),
            log_matching: Default::default(),
            leader_completeness: Default::default(),
            state_machine_safety: Default::default(),
            monotone: Default::default(),
            one_vote: Default::default(),
            at_most_once: Default::default(),
            linearizability: linearizability::OnlineLinearizabilityChecker::new(world),
            liveness: liveness::LivenessChecker::new(world),
            stale_reads: Default::default(),
            violations: Vec::new(),
        };

        for id in world.ids() {
            let (event, log_from) = (START, Some(Index(1)));
            let took_effect = &[];
            let step = StepFactsForChecker {
                event,
                server: Some(id),
                client: None,
                acted: false,
                log_from,
                reborn: true,
                took_effect,
            };
            checker.check_step(world, &step);
        }
        checker
    }

    /// Checks the properties that a step may have affected.
    pub fn check_step(&mut self, world: &World, step: &StepFactsForChecker) {
        self.check_client(world, step);
        if let Some(finding) = self.liveness.check(world, step.acted) {
            self.report(Property::Liveness, finding, step.event, world);
        }

        let Some((id, server)) = step.server.and_then(|id| Some((id, world.server(id)?))) else { return };
        if let Some(disordered) = index_order::find_disordered_progress(server) {
            self.report(Property::Order, index_order::progress_finding(id, disordered), step.event, world);
        }

        // Most steps change nothing that the remaining properties depend on.
        let known = &mut self.known[id.slot()];
        if step.log_from.is_none()
            && !step.reborn
            && step.took_effect.is_empty()
            && known.as_ref().is_some_and(|known| *known == CheckedServerFields::of(server))
            && !self.one_vote.is_pending(id, server)
        {
            return;
        }

        let now = CheckedServerFields::of(server);
        let before = known.replace(now);
        // Treat a server that is seen for the first time as just restarted.
        let step = &StepFactsForChecker { reborn: step.reborn || before.is_none(), ..*step };
        self.check_server(world, server, step, before.unwrap_or(now), now);
    }

    /// Checks the safety properties after a server's state has changed.
    fn check_server(
        &mut self,
        world: &World,
        server: &Server,
        step: &StepFactsForChecker,
        before: CheckedServerFields,
        now: CheckedServerFields,
    ) {
        let StepFactsForChecker { event, log_from, reborn, took_effect, .. } = *step;
        let node = &server.node;
        let look = &ServerBeforeAndAfter {
            world,
            event,
            server,
            node,
            id: node.id(),
            now,
            before,
            log_from,
            restarted: reborn,
        };

        // These three go first, because other properties use the history that they record.
        let election_safety = self.election_safety.check(look);
        let log_matching = self.log_matching.check(look);
        let new_commit = self.leader_completeness.record_commits(look);
        let leaders = &self.election_safety;
        let durable_commit =
            DurableCommitChecker { committed: &self.leader_completeness, seen: &self.log_matching };

        // Skip the expensive checks once they have failed, since a violation may persist for many steps.
        let holds = |property| self.violations.iter().all(|violation| violation.property != property);
        let completeness = holds(Property::LeaderCompleteness)
            .then(|| self.leader_completeness.check(look, new_commit, leaders))
            .flatten();
        let durable =
            holds(Property::DurableCommit).then(|| durable_commit.check(look, new_commit)).flatten();

        let findings = [
            (Property::ElectionSafety, election_safety),
            (Property::LeaderAppendOnly, leader_append_only::check(look, leaders)),
            (Property::LogMatching, log_matching),
            (Property::LeaderCompleteness, completeness),
            (Property::StateMachineSafety, self.state_machine_safety.check(look)),
            (Property::Monotone, self.monotone.check(look)),
            (Property::DurableCommit, durable),
            (Property::OneVote, self.one_vote.check(look)),
            (Property::Order, index_order::check(look)),
            (Property::LatestConfiguration, latest_configuration::check(look)),
            (Property::AtMostOnce, self.at_most_once.check(look, took_effect)),
        ];
        self.linearizability.record_proposals(look);

        for (property, finding) in findings {
            if let Some(finding) = finding {
                self.report(property, finding, event, world);
            }
        }
    }

    /// Passes a client's call or response to the linearizability check.
    fn check_client(&mut self, world: &World, step: &StepFactsForChecker) {
        let Some(client) = step.client.and_then(|id| world.client(id)) else { return };
        let finding = self.linearizability.check_client(client, step.event);
        let is_inconsistent = finding.is_some();
        if let Some(finding) = finding {
            self.report(Property::Linearizability, finding, step.event, world);
        }
        let is_broken = !self.violations.is_empty() || world.rules() != Rules::ALL_ON;
        self.stale_reads.check(client, world, &self.leader_completeness, is_broken, is_inconsistent);
    }

    /// Records a violation if it is the property's first. Later ones are often just its consequences.
    fn report(&mut self, property: Property, finding: ViolationDraft, event: EventId, world: &World) {
        if property.is_checked_in(world)
            && self.violations.iter().all(|violation| violation.property != property)
        {
            self.violations.push(finding.into_violation(property, event, world.now_us()));
        }
    }

    /// Returns the first violation of each property, in the order in which they occurred.
    #[must_use]
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// The terms that had a leader, with the first one of each.
    pub fn leaders(&self) -> impl Iterator<Item = (Term, ServerId)> {
        self.election_safety.leaders()
    }

    /// The servers that became the leader for a term that already had one, in that order.
    #[must_use]
    pub fn rival_leaders(&self) -> &[(Term, ServerId)] {
        self.election_safety.rivals()
    }

    /// Returns the first leader of `term`, if it had one.
    #[must_use]
    pub fn leader_of(&self, term: Term) -> Option<ServerId> {
        self.election_safety.leader_of(term)
    }

    /// Returns the term of the first entry committed at `index`, and the term in which it was committed.
    #[must_use]
    pub fn committed_at(&self, index: Index) -> Option<(Term, Term)> {
        self.leader_completeness.get(index).map(|committed| (committed.entry.term, committed.in_term))
    }

    /// Returns the first entry committed at `index`, and the term in which it was committed.
    #[must_use]
    pub fn entry_committed_at(&self, index: Index) -> Option<(Entry, Term)> {
        self.leader_completeness.get(index).map(|committed| (committed.entry.clone(), committed.in_term))
    }

    /// Returns what a read has missed, if its answer was stale.
    #[must_use]
    pub fn stale_read(&self, read: &FinishedRequest) -> Option<&StaleRead> {
        self.stale_reads.find(read)
    }

    /// Returns the highest index that any server has ever committed.
    #[must_use]
    pub fn committed(&self) -> Index {
        self.leader_completeness.committed()
    }

    /// Returns the number of responses whose linearizability was not decided, because there were too many
    /// possible orders.
    #[must_use]
    pub fn undecided(&self) -> u64 {
        self.linearizability.unchecked_responses()
    }

    /// Returns the servers that [`Property::Liveness`] currently requires to elect a leader, or `None` if no
    /// majority is healthy.
    #[must_use]
    pub fn healthy_majority(&self) -> Option<ServerSet> {
        self.liveness.majority()
    }

    /// Returns how often the liveness check has required a leader.
    #[must_use]
    pub fn leaders_due(&self) -> u64 {
        self.liveness.samples_requiring_leader()
    }
}

// A checker can observe a world directly, if no trace is needed.
impl GuardObserver for PropertyChecker {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl WorldObserver for PropertyChecker {
    fn happened(&mut self, world: &World, step: &StepFactsForChecker, _: Option<Event>) {
        self.check_step(world, step);
    }
}

//! Checks Raft's properties during a run: those of Figure 3, and the invariants that they rest on. The
//! checker never changes the world, and a violation is a value, not a panic.
//!
//! Each property keeps the history that it needs, and examines only what a step changed. So the cost of a
//! step does not grow with the run. Clones of a checker share their history.

mod at_most_once;
mod durable_commit;
mod election_safety;
pub mod goal;
pub mod history;
#[doc(hidden)]
pub mod imported_history;
mod latest_configuration;
mod leader_append_only;
mod leader_completeness;
pub mod linearizability;
mod liveness;
mod log_matching;
mod monotone;
mod one_vote;
mod order;
pub mod outlook;
mod past;
mod property;
mod state_machine_safety;
mod step_view;
mod violation;

pub use property::Property;
pub use violation::{Fact, Violation};

use crate::raft::{Entry, Guard, Index, MAX_SERVERS, Observer, ServerId, ServerSet, Term};
use crate::sim::{Event, EventId, Server, Stepped, Watch, World};
use durable_commit::DurableCommit;
use step_view::{Known, Look};
use violation::{Finding, START};

/// Checks all properties after each step of a run, and collects their violations.
#[derive(Clone, Debug)]
pub struct Checker {
    known: [Option<Known>; MAX_SERVERS as usize],
    election_safety: election_safety::ElectionSafety,
    log_matching: log_matching::LogMatching,
    leader_completeness: leader_completeness::LeaderCompleteness,
    state_machine_safety: state_machine_safety::StateMachineSafety,
    monotone: monotone::Monotone,
    one_vote: one_vote::OneVote,
    at_most_once: at_most_once::AtMostOnce,
    linearizability: linearizability::Watching,
    liveness: liveness::Liveness,
    violations: Vec<Violation>,
    /// The number of server steps checked.
    looked: u64,
}

impl Checker {
    /// A checker of a run that begins with this world.
    #[must_use]
    pub fn new(world: &World) -> Checker {
        let mut checker = Checker {
            known: Default::default(),
            election_safety: Default::default(),
            log_matching: Default::default(),
            leader_completeness: Default::default(),
            state_machine_safety: Default::default(),
            monotone: Default::default(),
            one_vote: Default::default(),
            at_most_once: Default::default(),
            linearizability: linearizability::Watching::new(world),
            liveness: liveness::Liveness::new(world),
            violations: Vec::new(),
            looked: 0,
        };

        for id in world.ids() {
            let (event, log_from) = (START, Some(Index(1)));
            let took_effect = &[];
            let step = Stepped {
                event,
                server: Some(id),
                client: None,
                acted: false,
                log_from,
                reborn: true,
                took_effect,
            };
            checker.look(world, &step);
        }
        checker
    }

    /// Checks the properties that a step may have affected.
    pub fn look(&mut self, world: &World, step: &Stepped) {
        self.look_at_client(world, step);
        if let Some(finding) = self.liveness.look(world, step.acted) {
            self.report(Property::Liveness, finding, step.event, world);
        }

        let Some((id, server)) = step.server.and_then(|id| Some((id, world.server(id)?))) else { return };
        self.looked += 1;
        if let Some(disordered) = order::disordered(server) {
            self.report(Property::Order, order::judge(id, disordered), step.event, world);
        }

        // Most steps change nothing that the remaining properties depend on.
        let known = &mut self.known[id.slot()];
        if step.log_from.is_none()
            && !step.reborn
            && step.took_effect.is_empty()
            && known.as_ref().is_some_and(|known| *known == Known::of(server))
            && !self.one_vote.is_pending(id, server)
        {
            return;
        }

        let now = Known::of(server);
        let before = known.replace(now);
        // Treat a server that is seen for the first time as just restarted.
        let step = &Stepped { reborn: step.reborn || before.is_none(), ..*step };
        self.look_closely(world, server, step, before.unwrap_or(now), now);
    }

    /// Checks the safety properties after a server's state has changed.
    fn look_closely(&mut self, world: &World, server: &Server, step: &Stepped, before: Known, now: Known) {
        let Stepped { event, log_from, reborn, took_effect, .. } = *step;
        let node = &server.node;
        let look = &Look { world, event, server, node, id: node.id(), now, before, log_from, reborn };

        // These three go first, because other properties use the history that they record.
        let election_safety = self.election_safety.look(look);
        let log_matching = self.log_matching.look(look);
        let new_commit = self.leader_completeness.note_commits(look);
        let leaders = &self.election_safety;
        let durable_commit = DurableCommit { committed: &self.leader_completeness, seen: &self.log_matching };

        // Skip the expensive checks once they have failed, since a violation may persist for many steps.
        let holds = |property| self.violations.iter().all(|violation| violation.property != property);
        let completeness = holds(Property::LeaderCompleteness)
            .then(|| self.leader_completeness.look(look, new_commit, leaders))
            .flatten();
        let durable = holds(Property::DurableCommit).then(|| durable_commit.look(look, new_commit)).flatten();

        let findings = [
            (Property::ElectionSafety, election_safety),
            (Property::LeaderAppendOnly, leader_append_only::look(look, leaders)),
            (Property::LogMatching, log_matching),
            (Property::LeaderCompleteness, completeness),
            (Property::StateMachineSafety, self.state_machine_safety.look(look)),
            (Property::Monotone, self.monotone.look(look)),
            (Property::DurableCommit, durable),
            (Property::OneVote, self.one_vote.look(look)),
            (Property::Order, order::look(look)),
            (Property::LatestConfiguration, latest_configuration::look(look)),
            (Property::AtMostOnce, self.at_most_once.look(look, took_effect)),
        ];
        self.linearizability.look_at_log(look);

        for (property, finding) in findings {
            if let Some(finding) = finding {
                self.report(property, finding, event, world);
            }
        }
    }

    /// Passes a client's call or response to the linearizability check.
    fn look_at_client(&mut self, world: &World, step: &Stepped) {
        let client = step.client.and_then(|id| world.client(id));
        if let Some(finding) = client.and_then(|client| self.linearizability.look(client, step.event)) {
            self.report(Property::Linearizability, finding, step.event, world);
        }
    }

    /// Records a violation if it is the property's first. Later ones are often just its consequences.
    fn report(&mut self, property: Property, finding: Finding, event: EventId, world: &World) {
        if property.is_checked_in(world)
            && self.violations.iter().all(|violation| violation.property != property)
        {
            self.violations.push(finding.dated(property, event, world.now_us()));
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

    /// Returns the highest index that any server has ever committed.
    #[must_use]
    pub fn committed(&self) -> Index {
        self.leader_completeness.committed()
    }

    /// Returns the number of responses whose linearizability was not decided, because there were too many
    /// possible orders.
    #[must_use]
    pub fn undecided(&self) -> u64 {
        self.linearizability.unjudged()
    }

    /// Returns the servers that [`Property::Liveness`] currently requires to elect a leader, or `None` if no
    /// majority is healthy.
    #[must_use]
    pub fn promised(&self) -> Option<ServerSet> {
        self.liveness.majority()
    }

    /// Returns how often the liveness check has required a leader.
    #[must_use]
    pub fn leaders_due(&self) -> u64 {
        self.liveness.judged()
    }

    /// Returns the number of server steps checked.
    #[must_use]
    pub fn looked(&self) -> u64 {
        self.looked
    }
}

// A checker can observe a world directly, if no trace is needed.
impl Observer for Checker {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl Watch for Checker {
    fn happened(&mut self, world: &World, step: &Stepped, _: Option<Event>) {
        self.look(world, step);
    }
}

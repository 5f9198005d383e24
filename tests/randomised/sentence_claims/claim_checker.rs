//! An observer that keeps the servers' states from before each event, and verifies every claim about the
//! event.

use super::verify::{SentenceClaimContext, unmentioned_changes, verify_claim, wrong_commands};
use std::collections::{BTreeMap, VecDeque};
use std::sync::Arc;
use wavetank::check::{Property, PropertyChecker, Violation};
use wavetank::explain::{EventDescriptionContext, sentence};
use wavetank::explore::FaultRunObserver;
use wavetank::raft::{
    Guard, GuardObserver, Message, MessageBody, Node, Role, RoleName, ServerId, ServerSet, Term, Timer,
};
use wavetank::sim::{Event, EventKind, PacketContent, Server, StepFactsForChecker, World, WorldObserver};

/// The number of earlier events that are kept for describing an event.
const REMEMBERED: usize = 4000;

/// The parts of a server's earlier state that claims refer to.
#[derive(Clone)]
pub struct ServerStateBeforeEvent {
    pub node: Node,
    pub up: bool,
    /// Those of a candidate's votes that answered a request of an older term.
    pub stale: ServerSet,
}

pub struct SentenceClaimChecker {
    checker: PropertyChecker,
    guards: Vec<Guard>,
    trace: VecDeque<Arc<Event>>,
    servers: BTreeMap<ServerId, ServerStateBeforeEvent>,
    /// Each term's first leader, and whether it was elected in that term.
    leaders: BTreeMap<Term, (ServerId, bool)>,
    /// How often a term had two leaders.
    pub two_leaders: u64,
    pub failures: Vec<String>,
    pub claims: u64,
}

impl SentenceClaimChecker {
    pub fn new(world: &World) -> SentenceClaimChecker {
        let servers = world.servers().iter().map(|server| (server.node.id(), seen(server, ServerSet::EMPTY)));
        let lead = world.servers().iter().filter(|server| server.up && server.node.is_leader());
        let leaders = lead.map(|server| (server.node.term(), (server.node.id(), true)));
        SentenceClaimChecker {
            checker: PropertyChecker::new(world),
            guards: Vec::new(),
            trace: VecDeque::new(),
            servers: servers.collect(),
            leaders: leaders.collect(),
            two_leaders: 0,
            failures: Vec::new(),
            claims: 0,
        }
    }
}

fn seen(server: &Server, stale: ServerSet) -> ServerStateBeforeEvent {
    ServerStateBeforeEvent { node: server.node.clone(), up: server.up, stale }
}

impl GuardObserver for SentenceClaimChecker {
    fn watches(&self) -> bool {
        true
    }

    fn decided(&mut self, guard: Guard) {
        self.guards.push(guard);
    }
}

impl WorldObserver for SentenceClaimChecker {
    fn happened(&mut self, world: &World, stepped: &StepFactsForChecker, event: Option<Event>) {
        self.checker.happened(world, stepped, None);
        let mut event = event.expect("a watcher is told");
        event.guards = std::mem::take(&mut self.guards)[..].into();
        let event = Arc::new(event);
        if self.trace.len() == REMEMBERED {
            self.trace.pop_front();
        }
        self.trace.push_back(Arc::clone(&event));
        let scene = EventDescriptionContext { servers: world.servers().len() as u8, trace: &self.trace };
        let event_sentence = sentence(&event, scene);
        let stale = event.server.map(|id| self.stale_now(world, &event, id)).unwrap_or_default();
        let text = event_sentence.text.to_string();
        let moment = SentenceClaimContext { world, event: &event, before: &self.servers, stale, text: &text };
        let found = event_sentence
            .claims
            .iter()
            .filter_map(|claim| verify_claim(&moment, claim).err().map(|why| format!("{claim:?}: {why}")));
        let found = found
            .chain(unmentioned_changes(&moment, &event_sentence.claims))
            .chain(wrong_commands(&moment, &event_sentence.text));
        let found: Vec<String> =
            found.map(|why| format!("event {}: {}\n    {why}", event.id.0, text)).collect();
        self.failures.extend(found);
        self.claims += event_sentence.claims.len() as u64;
        self.judge_leader(world, &event);
        self.remember(world, &event, stale);
    }
}

impl SentenceClaimChecker {
    /// Saves the server states that an event may have changed: all after an action, and otherwise only one.
    fn remember(&mut self, world: &World, event: &Event, stale: ServerSet) {
        let all = matches!(event.what, EventKind::Acted { .. });
        for server in world.servers().iter().filter(|server| all || Some(server.node.id()) == event.server) {
            let id = server.node.id();
            let kept = self.servers.get(&id).map(|past| past.stale).unwrap_or_default();
            let stood = server.node.role().name() == RoleName::Candidate
                && self.servers.get(&id).is_some_and(|past| past.node.role().name() != RoleName::Candidate);
            let stale = if Some(id) == event.server { stale } else { kept };
            let stale = if stood { ServerSet::EMPTY } else { stale };
            self.servers.insert(id, seen(server, stale));
        }
    }

    /// For a term with two leaders, verifies the text about whether each was elected in it.
    fn judge_leader(&mut self, world: &World, event: &Event) {
        let Some(server) = event.server.and_then(|id| world.server(id)).filter(|server| server.up) else {
            return;
        };
        let (id, term) = (server.node.id(), server.node.term());
        let past = self.servers.get(&id);
        let led = past.is_some_and(|past| past.up && past.node.is_leader());
        if !server.node.is_leader() || (led && past.is_some_and(|past| past.node.term() == term)) {
            return;
        }
        let &mut (first, elected) = self.leaders.entry(term).or_insert((id, !led));
        let says = |violation: &&Violation| {
            violation.property == Property::ElectionSafety && violation.event == event.id
        };
        let Some(violation) = self.checker.violations().iter().find(says).filter(|_| first != id) else {
            return;
        };
        self.two_leaders += 1;
        let elder = format!("the leader for a lower term, adopted term {term} without stepping down");
        let how = match (elected, !led) {
            (true, true) => format!("{first} and {id} were both elected in it"),
            (true, false) => format!("{first} was elected in it, and {id}, {elder}"),
            (false, true) => format!("{first}, {elder}, and {id} was elected in it"),
            (false, false) => {
                format!(
                    "{first} and {id} were leaders for lower terms and adopted term {term} without stepping down"
                )
            }
        };
        let expected = format!("Term {term} has two leaders: {how}.");
        if violation.sentence.to_string() != expected {
            self.failures
                .push(format!("event {}: {}\n    right: {expected}", event.id.0, violation.sentence));
        }
    }

    /// Returns the voters whose votes for an older term a candidate has counted, after this event.
    fn stale_now(&self, world: &World, event: &Event, id: ServerId) -> ServerSet {
        let (Some(past), Some(server)) = (self.servers.get(&id), world.server(id)) else {
            return ServerSet::EMPTY;
        };
        let (before, after) = (&past.node, &server.node);
        let begins = matches!(event.what, EventKind::Fired { timer: Timer::Election })
            || arrived(event) == Some(&MessageBody::TimeoutNow);
        if begins && (after.term() > before.term() || after.role().name() == RoleName::PreCandidate) {
            return ServerSet::EMPTY;
        }
        let mut stale = past.stale;
        if let EventKind::Delivered { content: PacketContent::Raft(Message { from, body, .. }), .. } =
            &event.what
        {
            let late = match (body, before.role()) {
                (MessageBody::RequestVoteReply { asked, granted: true }, Role::Candidate { .. }) => {
                    *asked != after.term()
                }
                (MessageBody::PreVoteReply { asked, granted: true }, Role::PreCandidate { .. }) => {
                    *asked != before.term().next()
                }
                _ => false,
            };
            if late && counted(before) != counted(after) {
                stale.insert(*from);
            }
        }
        stale
    }
}

/// Returns the Raft message that an event delivered, if any.
fn arrived(event: &Event) -> Option<&MessageBody> {
    match &event.what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => Some(&message.body),
        _ => None,
    }
}

/// Returns a server's role, its voters, and the number of votes that it has counted.
pub fn counted(node: &Node) -> (RoleName, ServerSet, u32) {
    match node.role() {
        Role::Candidate { granted, again, .. } => (RoleName::Candidate, *granted, *again),
        Role::PreCandidate { granted, .. } => (RoleName::PreCandidate, *granted, 0),
        other => (other.name(), ServerSet::EMPTY, 0),
    }
}

impl FaultRunObserver for SentenceClaimChecker {
    fn checker(&self) -> &PropertyChecker {
        &self.checker
    }

    fn is_over(&self) -> bool {
        false
    }
}

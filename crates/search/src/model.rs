//! The model that the search explores: servers, messages in flight, and the history needed to check safety.

use super::model_server::ModelServer;
use super::safety_history::SafetyHistory;
use super::step::SearchStepGranularity;
use wavetank_check::PropertyChecker;
use wavetank_raft::{
    Configuration, DurableState, Index, Message, Node, Options, Rules, ServerId, Unobserved,
};
use wavetank_sim::World;

/// More entries than any searched log has, so that one AppendEntries carries them all.
const UNLIMITED_ENTRIES: u32 = 100_000;

/// The limits that keep the state space finite, and the optional kinds of steps.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SearchBounds {
    /// The highest term.
    pub term_max: u64,
    /// The longest log.
    pub log_max: u64,
    /// The maximum number of restarts in a run.
    pub restarts_max: u8,
    /// The maximum number of messages that are held or in flight at once. A reply to a request from a term
    /// that the requester has left does not count, since it would be ignored on arrival.
    pub messages_max: u8,
    /// Whether a step can drop a message. Otherwise a message can stay in flight for ever, which is
    /// equivalent except that it counts towards `messages_max`. Applies only to [`SearchStepGranularity::Message`].
    pub drops: bool,
    /// Whether a leader may send an empty heartbeat to a follower that lacks entries. Any other AppendEntries
    /// carries all entries from nextIndex.
    pub heartbeats: bool,
    /// How often in a run a leader's nextIndex may be overwritten with any value from 1 to one past the end
    /// of its log. This tests the claim that a wrong nextIndex cannot harm safety.
    pub misled_max: u8,
}

impl SearchBounds {
    /// Returns the default bounds for a granularity.
    #[must_use]
    pub fn of(granularity: SearchStepGranularity) -> SearchBounds {
        let messages_max = match granularity {
            SearchStepGranularity::Gesture => 1,
            SearchStepGranularity::Message => 8,
        };

        SearchBounds {
            term_max: 4,
            log_max: 3,
            restarts_max: 2,
            messages_max,
            drops: false,
            heartbeats: true,
            misled_max: 0,
        }
    }
}

/// A state of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ModelState {
    /// The servers, S1 first.
    pub servers: Vec<ModelServer>,
    /// The messages in flight.
    pub messages: Vec<Message>,
    /// The earlier leaders, commits and violations.
    pub past: SafetyHistory,
}

/// Returns the model's protocol options: no no-op entry, nextIndex goes back by one, and all entries fit in
/// one message. The model ignores times.
#[must_use]
pub fn options() -> Options {
    Options { max_entries: UNLIMITED_ENTRIES, ..Options::default() }
}

impl ModelState {
    /// Returns the initial state of a new cluster.
    #[must_use]
    pub fn new(servers: u8) -> ModelState {
        let disk = DurableState::new(Configuration::of_first(servers));
        let nodes = ServerId::first(servers)
            .map(|id| Node::new(id, options(), &disk, Rules::ALL_ON, &mut Unobserved));
        ModelState {
            servers: nodes.map(ModelServer::new).collect(),
            messages: Vec::new(),
            past: SafetyHistory::default(),
        }
    }

    /// Converts a simulated world, which must be at rest ([`bring_to_rest`](crate::bring_to_rest)). The history comes from
    /// `checker`.
    #[must_use]
    pub fn of(world: &World, checker: &PropertyChecker) -> ModelState {
        let servers = world.servers().iter().map(|server| {
            let mut node = server.node.clone();
            node.set_options(options());
            ModelServer { retired: server.retired, ..ModelServer::with_disk(node, server.up, &server.disk) }
        });

        let mut past = SafetyHistory::default();
        for (term, first) in checker.leaders() {
            past.leaders.insert(term, vec![first]);
        }
        for leader in world.servers().iter().map(|server| &server.node).filter(|node| node.is_leader()) {
            let leaders = past.leaders.entry(leader.term()).or_default();
            if !leaders.contains(&leader.id()) {
                leaders.push(leader.id());
            }
        }

        let committed = (1..=checker.committed().0).map(Index);
        past.committed = committed.map_while(|index| checker.entry_committed_at(index)).collect();
        past.violated = std::collections::BTreeSet::from_iter(
            checker.violations().iter().map(|violation| violation.property),
        );

        ModelState { servers: servers.collect(), messages: Vec::new(), past }
    }

    /// Returns whether the servers are interchangeable: every configuration contains all of them, and none
    /// has a snapshot.
    #[must_use]
    pub(super) fn is_symmetric(&self) -> bool {
        let all = Configuration::of_first(self.servers.len() as u8);
        self.servers.iter().all(|server| {
            let node = &server.node;
            node.log().configurations_from(Index(0)).all(|configuration| *configuration == all)
                && *node.configuration() == all
                && node.snapshot().is_none()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_raft::{Entry, Payload, Term};

    #[test]
    fn servers_are_not_alike_where_a_log_names_them() {
        let [two, three] = [2, 3].map(Configuration::of_first);
        for (changes, symmetric) in [
            (vec![], true),
            (vec![three], true),
            (vec![two], false),
            // S3 was removed, and added again.
            (vec![two, three], false),
        ] {
            let mut disk = DurableState::new(three);
            for change in changes {
                disk.log.push(Entry { term: Term(1), payload: Payload::Configuration(change) });
            }
            let server = |id| Node::new(id, options(), &disk, Rules::ALL_ON, &mut Unobserved);
            let servers = ServerId::first(3).map(|id| ModelServer::new(server(id))).collect();
            let model = ModelState { servers, ..ModelState::new(3) };
            assert_eq!(model.is_symmetric(), symmetric, "{:?}", disk.log);
        }
    }
}

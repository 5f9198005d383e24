//! Checks the five safety properties of Figure 3.

use crate::state::{ClusterState, Server, ServerId};

/// A property of Figure 3.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, PartialOrd, Ord)]
pub enum Property {
    /// At most one server leads in a term.
    ElectionSafety,
    /// A leader only appends to its log.
    LeaderAppendOnly,
    /// Logs that have an entry of one term at one index are the same up to it.
    LogMatching,
    /// What was committed in a term is in the log of every leader of a later term.
    LeaderCompleteness,
    /// No two entries are committed at one index.
    StateMachineSafety,
}

impl Property {
    pub const ALL: [Property; 5] = [
        Property::ElectionSafety,
        Property::LeaderAppendOnly,
        Property::LogMatching,
        Property::LeaderCompleteness,
        Property::StateMachineSafety,
    ];

    /// The property's name in the paper.
    pub fn name(self) -> &'static str {
        match self {
            Property::ElectionSafety => "Election Safety",
            Property::LeaderAppendOnly => "Leader Append-Only",
            Property::LogMatching => "Log Matching",
            Property::LeaderCompleteness => "Leader Completeness",
            Property::StateMachineSafety => "State Machine Safety",
        }
    }
}

/// A set of properties.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PropertySet(u8);

impl PropertySet {
    pub fn of(properties: &[Property]) -> PropertySet {
        properties.iter().fold(PropertySet::default(), |set, property| set.with(*property))
    }

    pub fn with(self, property: Property) -> PropertySet {
        PropertySet(self.0 | 1 << property as u8)
    }

    pub fn has(self, property: Property) -> bool {
        self.0 & (1 << property as u8) != 0
    }

    pub fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The members, in the order of Figure 3.
    pub fn iter(self) -> impl Iterator<Item = Property> {
        Property::ALL.into_iter().filter(move |property| self.has(*property))
    }

    /// Returns the intersection.
    pub fn and(self, other: PropertySet) -> PropertySet {
        PropertySet(self.0 & other.0)
    }

    /// Returns the difference.
    pub fn without(self, other: PropertySet) -> PropertySet {
        PropertySet(self.0 & !other.0)
    }
}

/// Returns the properties that a state and its recorded history violate. Two others are checked during a
/// step: Leader Append-Only by [`leader_overwrote_entry`], and State Machine Safety when commitIndex advances.
pub fn violated_properties(state: &ClusterState, servers: u8) -> PropertySet {
    let logs = &state.servers[..usize::from(servers)];
    let mut violated = PropertySet::default();
    if state.leaders.iter().any(|leaders| leaders.ids().len() > 1) {
        violated = violated.with(Property::ElectionSafety);
    }
    if (1..logs.len()).any(|i| logs[..i].iter().any(|other| !match_each_other(&logs[i], other))) {
        violated = violated.with(Property::LogMatching);
    }
    if logs.iter().filter(|server| server.leads()).any(|leader| lacks_committed_entry(state, leader)) {
        violated = violated.with(Property::LeaderCompleteness);
    }
    violated
}

/// Checks Log Matching: two logs must be identical up to the last index at which their terms agree.
fn match_each_other(one: &Server, other: &Server) -> bool {
    let pairs = || one.log.entries().iter().zip(other.log.entries());
    let common = pairs().rposition(|(one, other)| one.term == other.term).map_or(0, |place| place + 1);
    pairs().take(common).all(|(one, other)| one == other)
}

/// Whether a leader lacks an entry that was committed in an earlier term.
fn lacks_committed_entry(state: &ClusterState, leader: &Server) -> bool {
    let earlier = state.committed.iter().filter(|fact| fact.term < leader.term);
    earlier.into_iter().any(|fact| leader.log.get(fact.index) != Some(fact.entry))
}

/// Whether a server that stayed leader during a step has lost or replaced an entry.
pub fn leader_overwrote_entry(before: &ClusterState, after: &ClusterState, id: ServerId) -> bool {
    let (before, after) = (before.server(id), after.server(id));
    before.leads() && after.leads() && !after.log.begins_with(&before.log)
}

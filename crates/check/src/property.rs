//! The list of checked properties, with their names and descriptions.

use serde::{Deserialize, Serialize};
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};

/// A safety or liveness property that the checker verifies.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Property {
    /// At most one leader in a term (§5.2).
    ElectionSafety,
    /// A leader never overwrites or deletes entries of its own log (§5.3).
    LeaderAppendOnly,
    /// Two entries of the same index and term are the same, and so is everything before them (§5.3).
    LogMatching,
    /// What is committed in a term is in the logs of the leaders of all later terms (§5.4).
    LeaderCompleteness,
    /// No two servers apply different commands at the same index (§5.4.3).
    StateMachineSafety,
    /// A term on disk never decreases. Nor do commitIndex and lastApplied, except in a restart (Figure 2).
    Monotone,
    /// What a leader commits is on the disks of a majority then, of both majorities in joint consensus,
    /// and no server that lacks it can be elected later (§5.4, D10.2.1).
    DurableCommit,
    /// A server votes for at most one candidate in a term (§5.2).
    OneVote,
    /// Snapshot ≤ lastApplied ≤ commitIndex ≤ the end of the log, and matchIndex < nextIndex (Figure 2).
    Order,
    /// A server uses the last configuration in its log, or else its snapshot's (§6).
    LatestConfiguration,
    /// A command takes effect at most once, however often it is sent (§8, D6.3).
    AtMostOnce,
    /// To clients it looks as if there were one copy, on which each operation takes effect at one moment
    /// between its call and its return (§8, D6).
    Linearizability,
    /// A healthy majority elects a leader, makes its logs converge and answers requests, in bounded time
    /// (§5.2, D9).
    Liveness,
}

impl Property {
    /// Whether the world's servers expose enough state to check this property.
    #[must_use]
    pub fn is_checked_in(self, world: &wavetank_sim::World) -> bool {
        match self {
            Property::ElectionSafety | Property::StateMachineSafety => true,
            // The recovery time of a user's own server depends on timers that the options don't describe.
            Property::Liveness => world.guest_ids().is_empty(),
            _ => !world.is_black_box(),
        }
    }

    /// All properties, Figure 3's first.
    pub const ALL: [Property; 13] = [
        Property::ElectionSafety,
        Property::LeaderAppendOnly,
        Property::LogMatching,
        Property::LeaderCompleteness,
        Property::StateMachineSafety,
        Property::Monotone,
        Property::DurableCommit,
        Property::OneVote,
        Property::Order,
        Property::LatestConfiguration,
        Property::AtMostOnce,
        Property::Linearizability,
        Property::Liveness,
    ];

    /// The five properties of the paper's Figure 3.
    pub const FIGURE_3: [Property; 5] = [
        Property::ElectionSafety,
        Property::LeaderAppendOnly,
        Property::LogMatching,
        Property::LeaderCompleteness,
        Property::StateMachineSafety,
    ];

    /// Returns the untranslated identifier used in commands and goals, such as `ElectionSafety`.
    #[must_use]
    pub fn word(self) -> String {
        format!("{self:?}")
    }

    /// Returns the property's translatable name.
    #[must_use]
    pub fn name(self) -> LocalizedText {
        say!("property-title", property = self.word())
    }

    /// The property in one sentence.
    #[must_use]
    pub fn sentence(self) -> LocalizedText {
        say!("property-sentence", property = self.word())
    }
}

impl fmt::Display for Property {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.name().fmt(f)
    }
}

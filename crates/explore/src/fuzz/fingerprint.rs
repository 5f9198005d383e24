//! Which violations come from the same mistake, as far as can be told: a campaign that finds one mistake in a
//! thousand runs has one thing to show, not a thousand.

use crate::check::{Property, Violation};
use crate::explain::{Kind, Scene, decided_by, sentence};
use crate::raft::Rule;
use crate::sim::{EventId, World};
use crate::timeline::Recording;
use crate::timeline::tell::{Listener, Moment, tell};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::io;

/// How many events a sentence may look back on.
const REMEMBERED: usize = 2000;

/// What violations of the same cause have in common.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Fingerprint {
    /// The property that was violated first.
    pub property: Property,
    /// The rule that decided: the last one that was off and let something pass, among the events that violate the
    /// property and their causes; else the last one that turned something away. None where no rule was needed.
    pub rule: Option<Rule>,
    /// The kinds of those events.
    pub kinds: BTreeSet<Kind>,
}

impl Fingerprint {
    /// The fingerprint of a violation in a recording.
    #[must_use]
    pub fn of(recording: &Recording, violation: &Violation) -> Fingerprint {
        let mut witness = Witness { events: &violation.events, ..Witness::default() };
        // A recording with a violation makes a run; if not, the property is all that is known.
        let _ = tell(recording, &mut witness);
        let Witness { passed, decided, kinds, .. } = witness;
        Fingerprint { property: violation.property, rule: passed.or(decided), kinds }
    }
}

/// One who remembers the events that violate a property, and of all others only which rule they go back to.
#[derive(Default)]
struct Witness<'a> {
    events: &'a [EventId],
    /// For each event so far the rule that was off and let it happen, or one of its causes.
    by: Vec<Option<Rule>>,
    passed: Option<Rule>,
    decided: Option<Rule>,
    kinds: BTreeSet<Kind>,
}

impl Listener for Witness<'_> {
    fn remembers(&self) -> usize {
        REMEMBERED
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, Moment { world, event, trace, .. }: Moment) -> io::Result<()> {
        let own = event.guards.iter().rfind(|guard| guard.broken()).map(|guard| guard.rule);
        let of = |cause: &EventId| self.by.get(usize::try_from(cause.0).ok()?).copied().flatten();
        let by = own.or_else(|| event.causes.iter().flatten().find_map(of));
        self.by.push(by);
        if self.events.contains(&event.id) {
            self.passed = by.or(self.passed);
            self.decided = decided_by(event).or(self.decided);
            let scene = Scene { servers: world.servers().len() as u8, trace };
            self.kinds.insert(sentence(event, scene).kind);
        }
        Ok(())
    }
}

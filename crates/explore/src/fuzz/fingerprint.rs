//! Groups violations by their likely cause, so that a bug which appears in a thousand runs is reported once.

use crate::check::{Property, Violation};
use crate::explain::{Kind, Scene, decided_by, sentence};
use crate::raft::Rule;
use crate::sim::{EventId, World};
use crate::timeline::Recording;
use crate::timeline::tell::{Listener, Moment, tell};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::io;

/// The number of earlier events that are kept for describing an event.
const REMEMBERED: usize = 2000;

/// A key that is equal for violations with the same likely cause.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Fingerprint {
    /// The property that was violated first.
    pub property: Property,
    /// The decisive rule: the last rule that was off and would have prevented one of the violating events or
    /// their causes; or else the last rule that refused something. `None` if no rule was involved.
    pub rule: Option<Rule>,
    /// The kinds of the violating events.
    pub kinds: BTreeSet<Kind>,
}

impl Fingerprint {
    /// Replays `recording` to compute the fingerprint of one of its violations.
    #[must_use]
    pub fn of(recording: &Recording, violation: &Violation) -> Fingerprint {
        let mut witness = Witness { events: &violation.events, ..Witness::default() };
        // If the recording does not replay, the fingerprint holds only the property.
        let _ = tell(recording, &mut witness);
        let Witness { passed, decided, kinds, .. } = witness;
        Fingerprint { property: violation.property, rule: passed.or(decided), kinds }
    }
}

/// Listens to a replay, and collects the kinds of the violating events and the rules behind them.
#[derive(Default)]
struct Witness<'a> {
    events: &'a [EventId],
    /// For each event so far, the switched-off rule that allowed the event or one of its causes.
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

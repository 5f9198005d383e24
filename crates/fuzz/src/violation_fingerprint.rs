//! Groups violations by their likely cause, so that a bug which appears in a thousand runs is reported once.

use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::io;
use wavetank_check::{Property, Violation};
use wavetank_explain::sentences::{EventCategory, EventDescriptionContext, decided_by, sentence};
use wavetank_raft::Rule;
use wavetank_sim::{EventId, World};
use wavetank_timeline::Recording;
use wavetank_timeline::event_replay::{ReplayListener, ReplayedEvent, replay_into};

/// The number of earlier events that are kept for describing an event.
const TRACE_EVENTS: usize = 2000;

/// A key that is equal for violations with the same likely cause.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ViolationFingerprint {
    /// The property that was violated first.
    pub property: Property,
    /// The decisive rule: the last rule that was off and would have prevented one of the violating events or
    /// their causes; or else the last rule that refused something. `None` if no rule was involved.
    pub rule: Option<Rule>,
    /// The kinds of the violating events.
    pub kinds: BTreeSet<EventCategory>,
}

impl ViolationFingerprint {
    /// Replays `recording` to compute the fingerprint of one of its violations.
    #[must_use]
    pub fn of(recording: &Recording, violation: &Violation) -> ViolationFingerprint {
        let mut witness = ViolationFingerprintCollector {
            events: &violation.events,
            ..ViolationFingerprintCollector::default()
        };
        // If the recording does not replay, the fingerprint holds only the property.
        let _ = replay_into(recording, &mut witness);
        let ViolationFingerprintCollector { passed, decided, kinds, .. } = witness;
        ViolationFingerprint { property: violation.property, rule: passed.or(decided), kinds }
    }
}

/// Listens to a replay, and collects the kinds of the violating events and the rules behind them.
#[derive(Default)]
struct ViolationFingerprintCollector<'a> {
    events: &'a [EventId],
    /// For each event so far, the switched-off rule that allowed the event or one of its causes.
    rule_by_event: Vec<Option<Rule>>,
    passed: Option<Rule>,
    decided: Option<Rule>,
    kinds: BTreeSet<EventCategory>,
}

impl ReplayListener for ViolationFingerprintCollector<'_> {
    fn remembers(&self) -> usize {
        TRACE_EVENTS
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, ReplayedEvent { world, event, trace, .. }: ReplayedEvent) -> io::Result<()> {
        let own = event.guards.iter().rfind(|guard| guard.broken()).map(|guard| guard.rule);
        let of = |cause: &EventId| self.rule_by_event.get(usize::try_from(cause.0).ok()?).copied().flatten();
        let by = own.or_else(|| event.causes.iter().flatten().find_map(of));
        self.rule_by_event.push(by);

        if self.events.contains(&event.id) {
            self.passed = by.or(self.passed);
            self.decided = decided_by(event).or(self.decided);
            let scene = EventDescriptionContext { servers: world.servers().len() as u8, trace };
            self.kinds.insert(sentence(event, scene).kind);
        }
        Ok(())
    }
}

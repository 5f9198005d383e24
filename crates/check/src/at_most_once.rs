//! At Most Once (§8, D6.3): a state machine executes each command of a client's session at most once, however
//! often it was sent or appears in the log.
//!
//! Commands without a session have no such guarantee, and are not checked.

use super::ViolationDraft;
use super::segmented_vec::SegmentedVec;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::describe_log_at;
use std::collections::BTreeMap;
use wavetank_base::i18n::say;
use wavetank_raft::{Index, Log, Payload, ServerId};
use wavetank_sim::kv::KvCommand;
use wavetank_sim::{EventId, ExecutedSessionCommand};

/// Remembers the log index at which each command took effect.
#[derive(Clone, Debug, Default)]
pub(super) struct AtMostOnceChecker {
    /// Each client's executed commands, sorted by serial number.
    effects: BTreeMap<u8, SegmentedVec<FirstCommandExecution>>,
}

/// The log index at which a command took effect, and the server that applied it first.
#[derive(Clone, Copy, Debug)]
struct FirstCommandExecution {
    serial: u32,
    index: Index,
    server: ServerId,
    event: EventId,
}

impl AtMostOnceChecker {
    pub(super) fn check(
        &mut self,
        look: &ServerBeforeAndAfter,
        took_effect: &[ExecutedSessionCommand],
    ) -> Option<ViolationDraft> {
        let mut finding = None;
        for now in took_effect {
            let effects = self.effects.entry(now.client.0).or_default();
            match effects.find(now.serial, |effect| effect.serial) {
                None => {
                    let ExecutedSessionCommand { serial, index, .. } = *now;
                    let effect = FirstCommandExecution { serial, index, server: look.id, event: look.event };
                    effects.insert(effect, |effect| effect.serial);
                }
                // Applying the same entry on another server, or again after a restart, is not a duplicate.
                Some(first) if first.index < now.index && first.is_in(look.node.log(), now) => {
                    finding = finding.or_else(|| Some(first.duplicate_finding(now, look)));
                }
                Some(_) => {}
            }
        }
        finding
    }
}

impl FirstCommandExecution {
    /// Whether `log` also has this command at this index. Entries under a snapshot are assumed to match.
    fn is_in(&self, log: &Log, now: &ExecutedSessionCommand) -> bool {
        match log.get(self.index).map(|entry| &entry.payload) {
            None => self.index <= log.base_index(),
            Some(Payload::Command(bytes)) => KvCommand::decode(bytes)
                .is_some_and(|command| (command.client, command.serial) == (now.client.0, now.serial)),
            Some(_) => false,
        }
    }

    #[cold]
    fn duplicate_finding(&self, now: &ExecutedSessionCommand, look: &ServerBeforeAndAfter) -> ViolationDraft {
        let FirstCommandExecution { serial, index: first, server: on, event } = *self;
        let (id, second, client) = (look.id, now.index, now.client);
        let sentence = say!("property-took-effect-twice", serial, client, server = id, first, second);
        let log = look.node.log();
        ViolationDraft::new([on, id], sentence)
            .at(second)
            .caused_by([event])
            .value(say!("property-entry-number", index = first), describe_log_at(log, first))
            .value(say!("property-entry-number", index = second), describe_log_at(log, second))
    }
}

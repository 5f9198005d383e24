//! Whether a run keeps to Raft's rules and fault model, on which all of its guarantees rest.

use crate::account::voids_guarantees;
use crate::sentences::{EventSentence, LogEntriesChange, SentenceClaim};
use wavetank_raft::{Rules, ServerSet};
use wavetank_sim::World;
use wavetank_timeline::Run;

/// Whether Raft's guarantees apply now: every rule is on, and no disk lies.
pub(super) fn is_sound(world: &World) -> bool {
    world.rules().off().next().is_none() && lying_disks(world).is_empty()
}

/// Whether Raft's guarantees have applied throughout. A rule that is on again does not undo the harm that was done without it.
pub(super) fn was_always_sound(run: &Run) -> bool {
    run.world().setup().rules_off == Rules::ALL_ON
        && !run.actions().iter().any(|done| voids_guarantees(&done.action))
}

/// Whether a sentence describes a deletion of entries that Raft allows, since they cannot have been
/// committed.
#[must_use]
pub fn is_harmless_deletion(run: &Run, sentence: &EventSentence) -> bool {
    let deletes = |claim: &SentenceClaim| {
        matches!(claim, SentenceClaim::Entries { fate: LogEntriesChange::Deleted, .. })
    };
    // A sound run can still violate a property, if it starts from a state that Raft cannot reach.
    sentence.claims.iter().any(deletes) && was_always_sound(run) && run.violations().is_empty()
}

/// The servers whose disks lie.
pub(super) fn lying_disks(world: &World) -> ServerSet {
    world.servers().iter().filter(|server| server.disk.lies).map(|server| server.node.id()).collect()
}

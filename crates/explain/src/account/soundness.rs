//! Whether Raft's guarantees apply, so that an index and a term identify an entry.

use wavetank_raft::{Rules, Timer};
use wavetank_sim::{Action, Event};
use wavetank_timeline::Run;

/// Whether an action turns a rule off, or is a fault against which Raft does not protect its logs.
pub fn voids_guarantees(action: &Action) -> bool {
    match action {
        Action::SetRules { off } => *off != Rules::ALL_ON,
        // That endangers only leases, and no entry.
        Action::Fire { timer: Timer::Stickiness, .. } => false,
        _ => action.is_outside_fault_model(Rules::ALL_ON),
    }
}

/// Whether the guarantees had always applied before this event. A guest keeps them until the checker finds that it does
/// not, unless it hides its log.
pub(super) fn was_sound_before(run: &Run, event: &Event) -> bool {
    let mut actions =
        run.actions().iter().take_while(|done| event.id.0 > 0 && done.when.at_us <= event.at_us);
    run.world().setup().rules_off == Rules::ALL_ON
        && !run.world().is_black_box()
        && run.violations().iter().all(|violation| violation.event >= event.id && violation.at_us > 0)
        && !actions.any(|done| voids_guarantees(&done.action))
}

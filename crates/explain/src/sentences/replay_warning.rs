//! The warning for a stored run that may replay differently in this version.

use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_timeline::{ReplayDivergenceRange, ReplayMatchStatus, RunPosition, SEMANTICS};

/// Describes where and why a run recorded with semantics version `made_by` diverges on replay, or that this
/// cannot be checked. `None` if no divergence is known.
#[must_use]
pub fn describe_replay_status(status: ReplayMatchStatus, made_by: u32) -> Option<String> {
    let text = match status {
        ReplayMatchStatus::Own | ReplayMatchStatus::Open | ReplayMatchStatus::GoneOn => return None,
        ReplayMatchStatus::Unmarked => say!("event-run-unmarked", made_by, semantics = SEMANTICS),
        ReplayMatchStatus::Differs(ReplayDivergenceRange { same_until, by }) => {
            let place = |RunPosition { events, at_us }: RunPosition| {
                say!(
                    "event-run-place",
                    event = events.to_string(),
                    time = LocalizedTextArgument::Moment(at_us)
                )
            };
            let place = match same_until.events {
                0 => say!("event-run-differs-by", by = place(by)),
                _ => say!("event-run-differs-between", same_until = place(same_until), by = place(by)),
            };
            let earlier = made_by < SEMANTICS;
            say!("event-run-differs", place, earlier, made_by, semantics = SEMANTICS)
        }
    };
    Some(text.to_string())
}

//! The warning for a stored run that may replay differently in this version.

use crate::i18n::{Arg, say};
use crate::timeline::{Differs, Place, SEMANTICS, Standing};

/// Describes where and why a run recorded with semantics version `made_by` diverges on replay, or that this
/// cannot be checked. `None` if no divergence is known.
#[must_use]
pub fn standing(standing: Standing, made_by: u32) -> Option<String> {
    let said = match standing {
        Standing::Own | Standing::Open | Standing::GoneOn => return None,
        Standing::Unmarked => say!("event-run-unmarked", made_by, semantics = SEMANTICS),
        Standing::Differs(Differs { same_until, by }) => {
            let place = |Place { events, at_us }: Place| {
                say!("event-run-place", event = events.to_string(), time = Arg::Moment(at_us))
            };
            let place = match same_until.events {
                0 => say!("event-run-differs-by", by = place(by)),
                _ => say!("event-run-differs-between", same_until = place(same_until), by = place(by)),
            };
            let earlier = made_by < SEMANTICS;
            say!("event-run-differs", place, earlier, made_by, semantics = SEMANTICS)
        }
    };
    Some(said.to_string())
}

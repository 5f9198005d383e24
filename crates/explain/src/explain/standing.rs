//! Whether a run that was written down runs here as it did there, in words.

use crate::i18n::{Arg, say};
use crate::timeline::{Differs, Place, SEMANTICS, Standing};

/// Where a run that was written down by that meaning (`made_by`) runs differently here, and why; nothing where
/// it runs as it did, as far as anybody knows yet.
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

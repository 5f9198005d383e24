//! Reads the view of the time bar from the run.

use crate::raft::Term;
use crate::timeline::tape::{Class, MarkKind};
use crate::ui::state::tank::Tank;

/// The number of latest terms that are coloured.
const TERMS_MAX: usize = 40;

/// The data from which the time bar is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// The number of events up to the current moment, and the number of all known events.
    pub events: u64,
    pub known: u64,
    /// The current time, or `None` during playback.
    pub paused_us: Option<u64>,
    /// After how many events each leader was elected, and in which term.
    pub leaders: Vec<(u64, Term)>,
}

pub fn bar(tank: &Tank) -> Bar {
    tank.look(|timeline| {
        let world = timeline.run().world();
        let marks = timeline.tape().marks(Class::Leader);
        let leaders = marks.from(marks.len().saturating_sub(TERMS_MAX)).filter_map(|mark| match mark.what {
            MarkKind::Leader { term, .. } => Some((mark.after, term)),
            _ => None,
        });
        Bar {
            events: world.events(),
            known: timeline.events_known(),
            paused_us: (!tank.is_playing()).then(|| world.now_us()),
            leaders: leaders.collect(),
        }
    })
}

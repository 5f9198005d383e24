//! Reads the view of the time bar from the run.

use crate::raft::Term;
use crate::timeline::tape::{Class, MarkKind};
use crate::ui::tank::Tank;

/// The most terms that get their colour.
const TERMS_MAX: usize = 40;

/// What the bar shows.
#[derive(Clone, Debug, PartialEq)]
pub struct Bar {
    /// How many events have happened at the moment, and how many are known.
    pub events: u64,
    pub known: u64,
    /// The time, unless it is passing.
    pub paused_us: Option<u64>,
    /// After how many events each leader was elected, and in which term.
    pub leaders: Vec<(u64, Term)>,
}

pub fn bar(tank: &Tank) -> Bar {
    tank.look(|timeline| {
        let (world, marks) = (timeline.run().world(), timeline.tape().marks(Class::Leader));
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

//! Reads the view of the time bar from the run.

use crate::state::run_store::RunStore;
use wavetank_raft::Term;
use wavetank_timeline::term_history::{NotableEventKind, TermHistoryEvent};

/// The number of latest terms that are coloured.
const TERMS_MAX: usize = 40;
/// The number of latest actions that are marked.
const ACTIONS_MAX: usize = 40;

/// The data from which the time bar is drawn.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeBarView {
    /// The number of events up to the current moment, and the number of all known events.
    pub events: u64,
    pub known: u64,
    /// The current time, or `None` during playback.
    pub paused_us: Option<u64>,
    /// After how many events each leader was elected, and in which term.
    pub leaders: Vec<(u64, Term)>,
    /// After how many events each action was done.
    pub actions: Vec<u64>,
}

pub fn bar(run_store: &RunStore) -> TimeBarView {
    run_store.with_timeline(|timeline| {
        let world = timeline.run().world();
        let marks = timeline.term_history().marks(NotableEventKind::Leader);
        let leaders = marks.from(marks.len().saturating_sub(TERMS_MAX)).filter_map(|mark| match mark.what {
            TermHistoryEvent::Leader { term, .. } => Some((mark.after, term)),
            _ => None,
        });
        let actions = timeline.term_history().marks(NotableEventKind::Action);
        let mut actions = Vec::from_iter(actions.from(actions.len().saturating_sub(ACTIONS_MAX)));
        // Once time runs, the many deliveries of a stopped stretch would only blacken the bar.
        actions.dedup_by(|next, mark| !world.is_manual() && next.at_us == mark.at_us);
        TimeBarView {
            actions: actions.iter().map(|mark| mark.after).collect(),
            events: world.events(),
            known: timeline.events_known(),
            paused_us: (!run_store.is_playing()).then(|| world.now_us()),
            leaders: leaders.collect(),
        }
    })
}

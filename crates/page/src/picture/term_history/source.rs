//! Reads the data of the term history from the run.

use super::view_model::{BranchExtentAndSelection, PlayheadPosition, TermHistoryView};
use crate::state::run_store::{RunStore, SelectedItem};
use std::sync::Arc;
use wavetank_explain::layout::term_history::TermHistoryAxisUnit;
use wavetank_explain::sentences::{EventDescriptionContext, phrase, sentence};
use wavetank_sim::Event;
use wavetank_timeline::Timeline;
use wavetank_timeline::term_history::NotableEventKind;

/// Calls a function with the current view of the term history.
pub fn with_view<T>(
    run_store: &RunStore,
    measure: TermHistoryAxisUnit,
    look: impl FnOnce(&TermHistoryView) -> T,
) -> T {
    run_store.with_timeline(|timeline| {
        look(&TermHistoryView {
            history: timeline.term_history(),
            position: position(timeline, run_store, measure),
            view_us: run_store.playback().view_us(),
            events: timeline.run().world().events(),
            events_known: timeline.events_known(),
            playing: run_store.is_playing(),
            generation: run_store.generation(),
        })
    })
}

/// Returns the positions of the playhead and of the run's ends, in the unit of `measure`.
fn position(timeline: &Timeline, run_store: &RunStore, measure: TermHistoryAxisUnit) -> PlayheadPosition {
    let fork = timeline.branch().origin().map(|(_, fork)| match measure {
        TermHistoryAxisUnit::Events => fork as f64,
        // A branch starts at the action that made it differ from its parent.
        TermHistoryAxisUnit::Time => timeline
            .term_history()
            .find(NotableEventKind::Action, fork, true)
            .map_or(0.0, |mark| mark.at_us as f64),
    });
    let selected = match run_store.selection().get() {
        Some(SelectedItem::Server(id)) => Some(id),
        _ => None,
    };

    let (head, known, end) = match measure {
        TermHistoryAxisUnit::Time => {
            let head = run_store.playback().view_us();
            let known = (timeline.known_us() as f64).max(head);
            (head, known, (timeline.end_us() as f64).max(known))
        }
        TermHistoryAxisUnit::Events => {
            let known = timeline.events_known() as f64;
            // The total number of events is unknown until they have been replayed.
            (timeline.run().world().events() as f64, known, known)
        }
    };
    PlayheadPosition { head, markers: BranchExtentAndSelection { known, end, fork, selected } }
}

/// Returns whether the run is in manual mode, in which time does not advance.
pub fn is_manual(run_store: &RunStore) -> bool {
    run_store.with_run(|run| run.world().is_manual())
}

/// Returns at most `most` of the events from `from` to `to`. Omits past events that would need a replay.
pub fn events(run_store: &RunStore, from: u64, to: u64, most: usize) -> Vec<Arc<Event>> {
    run_store.with_timeline(|timeline| {
        let now = timeline.run().world().events();
        let kept = timeline.run().events().front().map_or(now, |event| event.id.0);
        timeline.trace(from.max(kept).min(now), to, most)
    })
}

/// Describes the recording's n-th action.
pub fn action_text(run_store: &RunStore, n: usize) -> Option<String> {
    run_store.with_timeline(|timeline| Some(phrase(&timeline.recording().actions.get(n)?.action)))
}

/// Describes an event.
pub fn event_text(run_store: &RunStore, event: &Event) -> String {
    run_store.with_run(|run| sentence(event, EventDescriptionContext::of(run)).to_string())
}

//! Reads the data of the term history from the run.

use super::view::{Places, Position, TapeView};
use crate::explain::{Scene, phrase, sentence};
use crate::layout::tape::Measure;
use crate::sim::Event;
use crate::timeline::Timeline;
use crate::timeline::tape::Class;
use crate::ui::state::tank::{Selected, Tank};
use std::sync::Arc;

/// Calls a function with the current view of the term history.
pub fn with_view<T>(tank: &Tank, measure: Measure, look: impl FnOnce(&TapeView) -> T) -> T {
    tank.look(|timeline| {
        look(&TapeView {
            tape: timeline.tape(),
            position: position(timeline, tank, measure),
            view_us: tank.view_us(),
            events: timeline.run().world().events(),
            events_known: timeline.events_known(),
            playing: tank.is_playing(),
            generation: tank.generation(),
        })
    })
}

/// Returns the positions of the playhead and of the run's ends, in the unit of `measure`.
fn position(timeline: &Timeline, tank: &Tank, measure: Measure) -> Position {
    let fork = timeline.branch().origin().map(|(_, fork)| match measure {
        Measure::Events => fork as f64,
        // A branch starts at the action that made it differ from its parent.
        Measure::Time => {
            timeline.tape().find(Class::Action, fork, true).map_or(0.0, |mark| mark.at_us as f64)
        }
    });
    let selected = match tank.selected() {
        Some(Selected::Server(id)) => Some(id),
        _ => None,
    };

    let (head, known, end) = match measure {
        Measure::Time => {
            let head = tank.view_us();
            let known = (timeline.known_us() as f64).max(head);
            (head, known, (timeline.end_us() as f64).max(known))
        }
        Measure::Events => {
            let known = timeline.events_known() as f64;
            // The total number of events is unknown until they have been replayed.
            (timeline.run().world().events() as f64, known, known)
        }
    };
    Position { head, places: Places { known, end, fork, selected } }
}

/// Returns whether the run is in manual mode, in which time does not advance.
pub fn is_manual(tank: &Tank) -> bool {
    tank.with(|run| run.world().is_manual())
}

/// Returns at most `most` of the events from `from` to `to`. Omits past events that would need a replay.
pub fn events(tank: &Tank, from: u64, to: u64, most: usize) -> Vec<Arc<Event>> {
    tank.look(|timeline| {
        let now = timeline.run().world().events();
        let kept = timeline.run().events().front().map_or(now, |event| event.id.0);
        timeline.trace(from.max(kept).min(now), to, most)
    })
}

/// Describes the recording's n-th action.
pub fn action_text(tank: &Tank, n: usize) -> Option<String> {
    tank.look(|timeline| Some(phrase(&timeline.recording().actions.get(n)?.action)))
}

/// Describes an event.
pub fn event_text(tank: &Tank, event: &Event) -> String {
    tank.with(|run| sentence(event, Scene::of(run)).to_string())
}

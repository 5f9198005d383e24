//! Reads the view of the tape from the run.

use super::view::{Places, Position, TapeView};
use crate::explain::{Scene, phrase, sentence};
use crate::layout::tape::Measure;
use crate::sim::Event;
use crate::timeline::Timeline;
use crate::timeline::tape::Class;
use crate::ui::tank::{Selected, Tank};
use std::sync::Arc;

/// Looks at the tape, as it is now.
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

/// Where the run is.
fn position(timeline: &Timeline, tank: &Tank, measure: Measure) -> Position {
    let fork = timeline.branch().origin().map(|(_, fork)| match measure {
        Measure::Events => fork as f64,
        // It begins with the action that made it another one.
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
            // How many events are to come nobody knows before they have come.
            (timeline.run().world().events() as f64, known, known)
        }
    };
    Position { head, places: Places { known, end, fork, selected } }
}

/// Whether time stands still, so that only events pass.
pub fn is_manual(tank: &Tank) -> bool {
    tank.with(|run| run.world().is_manual())
}

/// At most `most` of the events from `from` up to `to`. Of the past, only those that need no replay.
pub fn events(tank: &Tank, from: u64, to: u64, most: usize) -> Vec<Arc<Event>> {
    tank.look(|timeline| {
        let now = timeline.run().world().events();
        let kept = timeline.run().events().front().map_or(now, |event| event.id.0);
        timeline.trace(from.max(kept).min(now), to, most)
    })
}

/// The n-th action of the recording, in words.
pub fn action_text(tank: &Tank, n: usize) -> Option<String> {
    tank.look(|timeline| Some(phrase(&timeline.recording().actions.get(n)?.action)))
}

/// An event in words.
pub fn event_text(tank: &Tank, event: &Event) -> String {
    tank.with(|run| sentence(event, Scene::of(run)).to_string())
}

//! How the tape's window follows a run.

use super::TermHistoryCanvasState;
use crate::state::run_store::{NoAutosave, RunStore};
use wavetank_sim::Setup;
use wavetank_timeline::StartState;

#[test]
fn a_short_run_fills_most_of_the_tape_until_the_user_zooms() {
    let run_store = RunStore::new_headless(&Setup::new(5, 7), StartState::Empty, &NoAutosave, true).unwrap();
    let mut tape = TermHistoryCanvasState::default();
    tape.window.width = 1000.0;
    let head_after = |tape: &mut TermHistoryCanvasState, ms: u64| {
        run_store.run_for(ms * 1000);
        let position = tape.position(&run_store);
        tape.follow(&position);
        tape.window.x(position.head)
    };

    for ms in [400, 600] {
        let head = head_after(&mut tape, ms);
        assert!((750.0..900.0).contains(&head), "{head}");
    }
    tape.zoom(2.0, None, &run_store);
    assert!(head_after(&mut tape, 100) < 600.0, "the chosen scale stays");
}

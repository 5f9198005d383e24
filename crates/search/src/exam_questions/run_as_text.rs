//! Tells a run that a search has found.

use super::state_as_search_goal::replay_to_state;
use crate::replay::SearchStepReplayError;
use crate::step::{SearchStep, SearchStepGranularity};
use wavetank_explain::sentences::{EventCategory, EventDescriptionContext, sentence};
use wavetank_sim::notation::ServerShorthand;
use wavetank_timeline::Run;

/// Like [`replay_to_state`]. Also returns a numbered line for each step, with what the servers did below it.
///
/// # Errors
/// If a step is not possible from `start`.
pub fn replay_as_text(
    start: Run,
    states: &[ServerShorthand],
    granularity: SearchStepGranularity,
    steps: &[SearchStep],
) -> Result<(Run, String), SearchStepReplayError> {
    let mut text = String::new();
    let mut next_event = start.world().events();
    let mut number = 0;
    let run = replay_to_state(start, states, granularity, steps, |run, step| {
        number += 1;
        text += &format!("{number:>3}. {step}.\n");
        let scene = EventDescriptionContext::of(run);
        for event in run.events().iter().filter(|event| event.id.0 >= next_event) {
            let line = sentence(event, scene);
            if !matches!(line.kind, EventCategory::Network | EventCategory::Action | EventCategory::Disk) {
                text += &format!("     {line}\n");
            }
        }
        next_event = run.world().events();
    })?;
    Ok((run, text))
}

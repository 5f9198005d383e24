//! Reads the active fault preset from the run.

use crate::state::run_store::RunStore;
use wavetank_examples::fault_presets::FaultPreset;

/// Returns the name of the active fault preset, or `custom` if the settings match none.
pub fn active_preset(run_store: &RunStore) -> &'static str {
    run_store.with_run(|run| FaultPreset::matching(run.world()).map_or("custom", |preset| preset.name))
}

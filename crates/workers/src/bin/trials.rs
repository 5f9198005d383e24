//! The trials of experiments as a module of their own, for the page's workers (`static/worker.js`). Unlike the
//! page, it is compiled for speed, and is small enough to start once for each core.

use js_sys::Date;
use wasm_bindgen::prelude::*;
use wavetank_experiments::TrialBatch;

/// The real duration of a batch. It is short, since a moved slider must wait for the batches under way.
const BATCH_MS: f64 = 15.0;
/// The first batch of a setting is shorter still, since its dot appears only with the answer.
const FIRST_BATCH_MS: f64 = 3.0;

/// Runs as much of a batch as fits into its time. Takes the batch as JSON, and returns the page's
/// `JobUpdate::Measured` as JSON.
///
/// # Errors
/// When the batch can't be read.
#[wasm_bindgen(js_name = runTrials)]
pub fn run_trials(batch: &str) -> Result<String, JsError> {
    let batch: TrialBatch = serde_json::from_str(batch)?;
    let until_ms = Date::now() + if batch.is_first() { FIRST_BATCH_MS } else { BATCH_MS };
    let outcomes =
        batch.run_trials(|| Date::now() < until_ms).ok_or_else(|| JsError::new("invalid experiment"))?;
    Ok(format!(r#"{{"measured":{}}}"#, serde_json::to_string(&outcomes)?))
}

fn main() {}

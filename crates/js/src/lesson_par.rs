//! Finds a challenge's par for the npm package's command line.

use super::bridge::{JsResult, error, plain};
use serde::{Deserialize, Serialize};
use wasm_bindgen::prelude::wasm_bindgen;
use wavetank_base::i18n::say;
use wavetank_lessons::{Lesson, describe_shortest_known};
use wavetank_search::{SearchBounds, SearchConfig, SearchStopReason};

/// The most memory that the search takes, in bytes.
const BYTES_MAX: u64 = 1 << 30;
/// The defaults of the native program's `--max` and `--restarts`.
const MOVES: u32 = 1000;
const RESTARTS: u8 = 2;

/// The limits that the command line gives.
#[derive(Deserialize)]
struct ParLimits {
    max: Option<u32>,
    terms: Option<u64>,
    logs: Option<u64>,
    restarts: Option<u8>,
    messages: Option<u8>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ParResult {
    /// The line `par:` and the moves, if a run was found.
    text: Option<String>,
    /// Whether all runs within the bounds were tried in vain.
    is_exhausted: bool,
}

/// Searches for the shortest run that reaches a lesson's first goals. `limits` is JSON.
#[wasm_bindgen(js_name = findPar)]
pub fn find_par(text: &str, limits: &str) -> JsResult {
    plain(&search(text, limits).map_err(|why| error("lesson", &why.to_string()))?)
}

fn search(text: &str, limits: &str) -> Result<ParResult, Box<dyn std::error::Error>> {
    let lesson: Lesson = text.parse()?;
    if lesson.par.is_some_and(|par| !par.proven) {
        return Ok(ParResult { text: Some(describe_shortest_known(&lesson, text)?), is_exhausted: false });
    }

    let limits: ParLimits = serde_json::from_str(limits)?;
    let (start, usual) = lesson.solution_search()?;
    let bounds = SearchBounds {
        term_max: limits.terms.unwrap_or(usual.bounds.term_max),
        log_max: limits.logs.unwrap_or(usual.bounds.log_max),
        restarts_max: limits.restarts.unwrap_or(RESTARTS),
        messages_max: limits.messages.unwrap_or(usual.bounds.messages_max),
        ..usual.bounds
    };
    let config = SearchConfig {
        bounds,
        steps_max: limits.max.unwrap_or(MOVES),
        bytes_max: BYTES_MAX,
        threads: 1,
        ..usual
    };
    let found = wavetank_search::search(&config, |_| true);
    let Some(steps) = &found.run else {
        return Ok(ParResult { text: None, is_exhausted: found.ended == SearchStopReason::Exhausted });
    };

    let (_, moves) = wavetank_search::replay_as_text(start, &[], config.grain, steps)
        .map_err(|why| String::from(say!("error-run-not-repeated", why = why.to_string())))?;
    Ok(ParResult { text: Some(format!("par: {}\n{moves}", steps.len())), is_exhausted: false })
}

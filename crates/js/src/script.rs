//! Plays a file of commands for the npm package's command line.

use super::bridge::{JsResult, error, plain};
use js_sys::Reflect;
use serde::Serialize;
use wasm_bindgen::prelude::wasm_bindgen;
use wavetank_scripts::run_report::{self, ClusterFlags, RunResultJson, Story};
use wavetank_scripts::scenario::Scenario;
use wavetank_scripts::what_if::tell_verdict;
use wavetank_sim::options::presets::{describe_model, list_names};
use wavetank_timeline::Run;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct ScriptResult {
    text: String,
    json: String,
    /// The file that the page opens.
    saved: String,
    warnings: Vec<String>,
    is_good: bool,
}

/// Plays a file, and returns what `wavetank run` prints and saves. The error of a line has the `story` before it.
#[wasm_bindgen(js_name = playScript)]
pub fn play_script(text: &str, servers: Option<u8>, seed: Option<u64>, preset: Option<String>) -> JsResult {
    let flags = ClusterFlags { servers, seed, preset };
    let script = run_report::play_file(text, &flags.setup(), &flags).map_err(|failure| {
        let thrown = error("script", &failure.message);
        let story = failure.format_story(format_table).unwrap_or_default();
        // The error is still useful without the story.
        let _ = Reflect::set(&thrown, &"story".into(), &story.into());
        thrown
    })?;
    plain(&report(&script, &flags).map_err(|why| error("script", &why))?)
}

/// Returns the names that `--preset` takes.
#[wasm_bindgen(js_name = listPresets)]
pub fn list_presets() -> Vec<String> {
    list_names().map(String::from).collect()
}

fn report(script: &Scenario, flags: &ClusterFlags) -> Result<ScriptResult, String> {
    let recording = script.run.recording();
    let run = Run::replay_keeping(&recording, run_report::EVENTS_MAX).map_err(|why| why.to_string())?;
    let (world, checker) = (run.world(), run.checker());
    let story = Story { run: &run, script: Some(script) };
    let verdict = tell_verdict(story);

    let mut text = story.format(format_table) + &run_report::format_totals(&recording, world, checker);
    if run.violations().is_empty() {
        text += run_report::describe_success(world);
    }
    text.extend(run.violations().iter().map(run_report::describe_violation));
    text.extend(flags.preset.as_deref().and_then(describe_model).map(|caveat| format!("{caveat}\n")));
    text.extend(verdict.iter().map(|sentence| format!("{sentence}\n")));
    text.extend(script.unmet.iter().map(run_report::format_unmet));

    let json = RunResultJson::new(world, checker, run.digest(), Some(story), verdict);
    Ok(ScriptResult {
        text,
        json: serde_json::to_string(&json).map_err(|why| why.to_string())? + "\n",
        saved: recording.to_json(),
        warnings: script.warnings.iter().map(run_report::format_warning).collect(),
        is_good: run.violations().is_empty() && script.unmet.is_none(),
    })
}

/// Pads each column to its longest cell.
pub(crate) fn format_table(rows: Vec<Vec<String>>) -> String {
    let measure =
        |column: usize| rows.iter().filter_map(|row| row.get(column)).map(|it| it.chars().count()).max();
    let widths: Vec<usize> = (0..).map_while(measure).collect();
    let format_row = |row: &Vec<String>| {
        let cells = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}  "));
        cells.collect::<String>().trim_end().to_owned() + "\n"
    };
    rows.iter().map(format_row).collect()
}

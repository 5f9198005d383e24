//! Lets the npm package's command line check lessons and experiments, and make the students' copies for a course.

use super::bridge::{JsResult, plain};
use js_sys::Function;
use serde::Serialize;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;
use wavetank_interop::import;
use wavetank_lessons::{LessonError, TEXT_MAX, describe_slow_check, parse};
use wavetank_urls::page_address::check_experiment_address;

/// The result of checking a lesson: its errors, and if it can be read, its metadata and the text to publish.
#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
struct LessonValidationResult {
    flaws: Vec<(usize, String)>,
    warnings: Vec<(usize, String)>,
    key: String,
    text: String,
    is_strict: bool,
    has_solutions: bool,
    title: String,
    minutes: u32,
    par: Option<u32>,
    version: String,
    pictures: Vec<String>,
    /// The links, with their lines in the teacher's text.
    links: Vec<(usize, String)>,
}

/// Checks the lesson in a file's bytes. If that is slow, `on_progress` gets the percent done and a sentence.
#[wasm_bindgen(js_name = checkLesson)]
pub fn check_lesson(bytes: &[u8], is_assignment: bool, on_progress: &Function) -> JsResult {
    let mut report = |percent: u32| {
        // The check goes on even if its progress can't be shown.
        let _ = on_progress.call2(&JsValue::NULL, &percent.into(), &describe_slow_check().to_string().into());
    };
    let refused = |errors: Vec<LessonError>| LessonValidationResult {
        flaws: list_sentences(&errors),
        ..LessonValidationResult::default()
    };
    plain(&checked(bytes, is_assignment, &mut report).unwrap_or_else(refused))
}

/// Lists the cluster's state in each step of a lesson.
#[wasm_bindgen(js_name = describeStates)]
pub fn describe_states(text: &str) -> String {
    wavetank_lessons::describe_states(text)
}

/// Returns what is wrong with an experiment's address, if anything is.
#[wasm_bindgen(js_name = checkExperiment)]
pub fn check_experiment(address: &str) -> Option<String> {
    check_experiment_address(address).err().map(|why| why.to_string())
}

/// Decodes a file in any supported encoding. Returns `None` if it is not text, or longer than `bytes_max`.
#[wasm_bindgen(js_name = readText)]
pub fn read_text(bytes: &[u8], bytes_max: usize) -> Option<String> {
    import::text(bytes, bytes_max).ok()
}

fn checked(
    bytes: &[u8],
    is_assignment: bool,
    report: &mut dyn FnMut(u32),
) -> Result<LessonValidationResult, Vec<LessonError>> {
    let text = import::text(bytes, TEXT_MAX).map_err(|what| vec![LessonError { line: 1, what }])?;
    let check = wavetank_lessons::check_lesson(&text, is_assignment, report);
    let result = LessonValidationResult {
        flaws: list_sentences(&check.errors),
        warnings: list_sentences(&check.warnings),
        key: check.key,
        ..LessonValidationResult::default()
    };
    let Ok(lesson) = parse(&text) else { return Ok(result) };

    let text = check.copy.unwrap_or(text);
    // List the pictures and links of the published text, since a removed solution may have had some.
    let published = parse(&text)?;
    let pictures = published.steps.iter().flat_map(|step| step.pictures());
    let links =
        lesson.links.iter().filter(|(_, address)| published.links.iter().any(|(_, other)| other == address));
    Ok(LessonValidationResult {
        is_strict: lesson.is_strict,
        links: links.cloned().collect(),
        text,
        has_solutions: !published.is_assignment
            && lesson.steps.iter().any(|step| step.question.is_some() || !step.goals.is_empty()),
        title: lesson.title,
        minutes: lesson.minutes,
        par: lesson.par.map(|par| par.gestures),
        pictures: pictures.map(String::from).collect(),
        version: lesson.version,
        ..result
    })
}

fn list_sentences(errors: &[LessonError]) -> Vec<(usize, String)> {
    errors.iter().map(|error| (error.line, error.sentence())).collect()
}

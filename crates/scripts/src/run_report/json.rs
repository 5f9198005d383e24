//! The output of `run --json`.

use super::story_text::Story;
use serde::Serialize;
use std::collections::BTreeMap;
use wavetank_check::{PropertyChecker, Violation};
use wavetank_lessons::LessonError;
use wavetank_sim::{Digest, World};

/// A run's result, as `docs/results.md` describes it.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct RunResultJson {
    format: &'static str,
    version: u32,
    events: u64,
    end_us: u64,
    digest: String,
    leaders: BTreeMap<u64, String>,
    committed: u64,
    violations: Vec<ViolationJson>,
    #[serde(skip_serializing_if = "Option::is_none")]
    story: Option<Vec<StoryLineJson>>,
    #[serde(skip_serializing_if = "Option::is_none")]
    unmet: Option<UnmetJson>,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    verdict: Vec<String>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct StoryLineJson {
    at_us: u64,
    events: Vec<u64>,
    text: String,
}

#[derive(Serialize)]
struct UnmetJson {
    line: usize,
    text: String,
}

impl RunResultJson {
    /// Collects the result of a run that has ended in this world.
    #[must_use]
    pub fn new(
        world: &World,
        checker: &PropertyChecker,
        digest: Digest,
        story: Option<Story>,
        verdict: Vec<String>,
    ) -> RunResultJson {
        let lines = story.map(|story| {
            let lines = story.list_lines().into_iter();
            lines
                .map(|line| StoryLineJson { at_us: line.at_us, events: line.events, text: line.whole + "." })
                .collect()
        });
        let unmet = story.and_then(|story| story.script?.unmet.as_ref());
        RunResultJson {
            format: "wavetank-run",
            version: 1,
            events: world.events(),
            end_us: world.now_us(),
            digest: digest.to_string(),
            leaders: checker.leaders().map(|(term, leader)| (term.0, leader.to_string())).collect(),
            committed: checker.committed().0,
            violations: violations_to_json(checker.violations()),
            story: lines,
            unmet: unmet.map(|LessonError { line, what }| UnmetJson { line: *line, text: what.to_string() }),
            verdict,
        }
    }
}

/// A violation in JSON output.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ViolationJson {
    property: String,
    at_us: u64,
    event: u64,
    sentence: String,
}

/// Converts violations for JSON output.
pub fn violations_to_json<'a>(all: impl IntoIterator<Item = &'a Violation>) -> Vec<ViolationJson> {
    let broken = |violation: &Violation| ViolationJson {
        property: violation.property.word(),
        at_us: violation.at_us,
        event: violation.event.0,
        sentence: violation.sentence.to_string(),
    };
    all.into_iter().map(broken).collect()
}

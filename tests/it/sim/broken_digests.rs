//! Compares native replays of the recordings of broken rules with a golden list. The JavaScript package's
//! tests compare WebAssembly with the same list.
//!
//! Regenerate it with `WAVETANK_GOLDEN=write cargo test --test it sim::broken_digests::`.

use crate::common::folders::read_visible;
use std::fs;
use std::path::Path;
use wavetank::timeline::{Recording, Run};

const GOLDEN: &str = "tests/data/golden/broken_digests.txt";

#[test]
fn the_recordings_of_broken_rules_have_the_digests_that_are_kept() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let mut names: Vec<String> = read_visible(root.join("static/broken"))
        .filter_map(|entry| entry.file_name().to_str()?.strip_suffix(".json").map(str::to_string))
        .filter(|name| name != "index")
        .collect();
    names.sort();
    let now: String = names.iter().map(|name| line(root, name)).collect();
    if std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write") {
        fs::write(root.join(GOLDEN), &now).expect("the list can be written");
    }
    let kept = fs::read_to_string(root.join(GOLDEN)).expect("the list is there");
    assert_eq!(now, kept);
}

/// Returns a recording's name, digest and first violated property.
fn line(root: &Path, name: &str) -> String {
    let text = fs::read_to_string(root.join(format!("static/broken/{name}.json"))).expect("it can be read");
    let run = Run::replay(&Recording::from_json(&text).expect("it is a recording")).expect("it makes a run");
    let property = run.violations().first().map(|violation| serde_json::to_value(violation.property));
    let property = property.and_then(Result::ok).and_then(|name| name.as_str().map(str::to_string));
    format!("{name} {} {}\n", run.digest(), property.unwrap_or("none".into()))
}

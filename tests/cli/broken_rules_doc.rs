//! What `docs/broken-rules.md` says of each recording is what `wavetank run` reports.

use super::{expect_exit, file};
use serde_json::Value;
use std::collections::BTreeMap;
use std::fs;
use wavetank::learn::broken_rules::{TABLE, costs_only_availability};

/// The cells of each row under `heading` that begins with a link to a recording.
fn recording_rows(heading: &str) -> Vec<Vec<String>> {
    let manual = fs::read_to_string(file("docs/broken-rules.md")).unwrap();
    let section = manual.split("\n## ").find(|section| section.starts_with(heading)).expect(heading);
    let rows = section.lines().filter_map(|line| line.strip_prefix("| [")?.strip_suffix(" |"));
    rows.map(|row| row.split(" | ").map(String::from).collect()).collect()
}

/// The rule that a row's first cell names, and the path of the recording that its link plays.
fn parse_link(cell: &str) -> (&str, String) {
    let (name, rest) = cell.split_once("](../?show=").unwrap();
    let rule = name.trim_matches('`').split('.').next().unwrap();
    (rule, file(&format!("static/broken/{}.json", rest.split_once(')').unwrap().0)))
}

#[test]
fn each_recording_violates_exactly_what_its_row_says_and_nothing_with_the_rule_on() {
    let rows = recording_rows("One rule off");
    assert_eq!(rows.len(), TABLE.iter().filter(|row| row.falls.is_some()).count());
    for row in rows {
        let (rule, path) = parse_link(&row[0]);
        let claimed: Vec<&str> = match row.last().unwrap() {
            cell if cell.starts_with("nothing") => Vec::new(),
            cell => cell.split(", ").map(|property| property.trim_matches('*')).collect(),
        };
        let report = expect_exit(&["run", &path], i32::from(!claimed.is_empty()));
        let reported: Vec<&str> =
            report.lines().filter_map(|line| Some(line.split_once(" was violated at ")?.0)).collect();
        assert_eq!(claimed, reported, "{path}");
        assert!(expect_exit(&["run", &path, "--on", rule], 0).contains("All properties held."), "{path}");
    }
}

/// The leaders and commits of a run without violations, as the manual writes them.
fn summarise_run(arguments: &[&str]) -> String {
    let result: Value = serde_json::from_str(&expect_exit(arguments, 0)).unwrap();
    let leaders: BTreeMap<u64, String> = serde_json::from_value(result["leaders"].clone()).unwrap();
    let leaders: Vec<String> = leaders.iter().map(|(term, leader)| format!("{leader} ({term})")).collect();
    format!("{}; {}", leaders.join(", "), result["committed"])
}

#[test]
fn each_loss_of_availability_shows_in_the_leaders_or_commits_of_its_row() {
    let rows = recording_rows("Rules that protect availability");
    assert_eq!(rows.len(), TABLE.iter().filter(|row| costs_only_availability(row.rule)).count());
    for row in rows {
        let (rule, path) = parse_link(&row[0]);
        let off = summarise_run(&["run", &path, "--json"]);
        let on = summarise_run(&["run", &path, "--json", "--on", rule]);
        assert_ne!(off, on, "{rule}");
        assert_eq!(row[2..], [off, on], "{rule}");
    }
}

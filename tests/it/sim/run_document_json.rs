//! Tests that documents (runs with all their branches) round-trip through JSON, and the errors for invalid
//! ones.

use serde_json::{Value, json};
use wavetank::raft::ServerId;
use wavetank::sim::{Action, Digest, Setup};
use wavetank::timeline::{
    BRANCHES_MAX, BranchData, Caption, DOCUMENT_ACTIONS_MAX, DigestMark, InitialPlayback, Recording,
    RunDocument, RunTimestamp, StartState, TimedAction,
};

fn recording() -> Recording {
    let when = RunTimestamp { at_us: 400_000, k: 0 };
    let action = Action::Crash { server: ServerId::first(1).next().unwrap() };
    let actions = vec![TimedAction { when, action }];
    let end = RunTimestamp { at_us: 900_000, k: 0 };
    Recording { actions, end, ..Recording::new(Setup::new(3, 7), StartState::Empty) }
}

/// Returns a document with two branches that uses every field.
fn document() -> RunDocument {
    let mut document = RunDocument::of(recording());
    document.name = "Two leaders — “at last” <b>".into();
    document.branches[0].marks =
        vec![DigestMark { events: 5, digest: Digest(7) }, DigestMark { events: 9, digest: Digest(u64::MAX) }];
    document.branches.push(BranchData {
        name: "Without the crash".into(),
        parent: Some(0),
        fork: 12,
        recording: Recording { actions: Vec::new(), ..recording() },
        marks: Vec::new(),
        captions: vec![Caption { until: 30, headline: "S1 leads.".into(), detail: String::new() }],
    });
    document.script = Some("# Why?\ncrash S1\n".into());
    document.current = 1;
    document.open = InitialPlayback { events: Some(20), playing: true };
    document
}

#[test]
fn a_document_reads_back_as_it_was_written() {
    let document = document();
    let text = document.to_json();
    assert!(text.contains(r#""digest": "0000000000000007""#), "{text}");
    assert_eq!(RunDocument::from_text(&text), Ok(document.clone()));
    assert_eq!(RunDocument::from_text(&format!("\u{feff}\n {text}\n")), Ok(document.clone()));
    assert_eq!(document.branch(), Some(&document.branches[1]));
}

#[test]
fn a_plain_recording_is_a_document_of_one_branch_that_opens_at_its_end() {
    let recording = recording();
    let document = RunDocument::from_text(&recording.to_json()).unwrap();
    assert_eq!(document, RunDocument::of(recording));
    assert_eq!(document.open, InitialPlayback { events: None, playing: false });
    assert_eq!(document.check(), Ok(()));
}

#[test]
fn empty_fields_are_omitted_and_read_as_empty() {
    let text = RunDocument::of(recording()).to_json();
    for name in ["parent", "fork", "marks", "captions", "\"events\""] {
        assert!(!text.contains(name), "{name} in {text}");
    }
    let mut value: Value = serde_json::from_str(&text).unwrap();
    for name in ["name", "current", "open"] {
        value.as_object_mut().unwrap().remove(name);
    }
    assert_eq!(RunDocument::from_text(&value.to_string()), Ok(RunDocument::of(recording())));
}

/// A document with one thing changed in its JSON.
fn changed(pointer: &str, value: Value) -> String {
    let mut document = serde_json::to_value(document()).unwrap();
    match document.pointer_mut(pointer) {
        Some(place) => *place = value,
        None => {
            let (parent, name) = pointer.rsplit_once('/').unwrap();
            document.pointer_mut(parent).unwrap()[name] = value;
        }
    }
    document.to_string()
}

#[test]
fn what_does_not_fit_together_is_refused_with_a_sentence_that_says_what() {
    let many = |n: usize| -> Value { "é".repeat(n).into() };
    let branch = serde_json::to_value(&document().branches[0]).unwrap();
    let table = [
        ("/wavetank", json!(2), "only reads format versions up to 1"),
        ("/wavetank", json!(4_000_000_000_u32), "only reads format versions up to 1"),
        ("/wavetank", json!(0), "version 0, which never existed"),
        ("/wavetank", json!("1"), "line 1 column"),
        (
            "/branches/1/parent",
            json!(2),
            "branch 2 has the ‘parent’ 2, counting from 0, but there is no such branch",
        ),
        ("/branches/1/parent", json!(1), "the ancestors of branch 2 form a cycle"),
        ("/branches/0/parent", json!(1), "the ancestors of branch 1 form a cycle"),
        ("/branches/1/parent", json!(-1), "line 1 column"),
        (
            "/branches/1/fork",
            json!(6_000_000),
            "in branch 2, the fork comes after more than 5,000,000 events",
        ),
        ("/branches", json!([]), "it has no branch"),
        ("/branches", json!({}), "expected a list"),
        ("/branches", Value::Array(vec![branch; BRANCHES_MAX + 1]), "more than 64 branches"),
        ("/current", json!(2), "‘current’ is branch 2, counting from 0"),
        ("/name", many(121), "the name has 121 characters; the maximum is 120"),
        ("/branches/0/name", many(121), "in branch 1, the name has 121 characters"),
        ("/branches/1/captions/0/text", many(2001), "a caption has 2,001 characters"),
        (
            "/branches/1/captions",
            json!([{"until": 5, "text": ""}, {"until": 4, "text": ""}]),
            "the captions are not in event order",
        ),
        ("/branches/0/marks/1/events", json!(5), "the digests are not in event order"),
        ("/branches/0/marks/1/digest", json!("7"), "16 hexadecimal digits"),
        ("/branches/0/marks/1/digest", json!("+00000000000000f"), "16 hexadecimal digits"),
        ("/branches/0/marks/1/digest", json!(7), "line 1 column"),
        (
            "/branches/1/recording/setup/servers",
            json!(10),
            "Branch 2 of this run cannot be opened. The recording's setup",
        ),
        ("/branches/1/recording/end/atUs", json!(7_200_000_001_u64), "the maximum is 7200 s"),
        (
            "/branches/0/recording/format",
            json!(2),
            "Branch 1 of this run cannot be opened. The recording uses format 2, but",
        ),
        (
            "/branches/0/recording/semantics",
            json!(3),
            "Branch 1 of this run cannot be opened. The recording was made by a later",
        ),
        ("/branches/1/recording/semantics", json!(3), "(semantics 3; this version uses 2)"),
        ("/branches/0/recording/format", json!(0), "use format 0, which never existed"),
        ("/branches/0/recording/semantics", json!(0), "use semantics 0, which never existed"),
        ("/branches/0/recording/actions/0/action", json!({"explode": {}}), "explode"),
        (
            "/branches/0/recording/actions/0/action",
            json!({"crash": "S1"}),
            "(invalid type: string \"S1\", expected an object with fields at line 1 column",
        ),
        ("/open/events", json!(5_000_001), "it opens after more than"),
        ("/open/sound", json!(true), "sound"),
        ("/colour", json!("red"), "colour"),
    ];
    for (pointer, value, expected) in table {
        let text = changed(pointer, value);
        let why = RunDocument::from_text(&text).expect_err(pointer).to_string();
        assert!(why.contains(expected), "{pointer}: {why}");
        assert!(why.ends_with(['.', '?']) && why.len() < 600, "{pointer}: {why}");
    }
}

#[test]
fn a_document_of_a_later_version_says_so_whatever_else_is_in_it() {
    let text = r#"{"wavetank":3,"worlds":[{"seed":7.5}],"branches":"elsewhere"}"#;
    let why = RunDocument::from_text(text).unwrap_err().to_string();
    assert!(why.contains("version 3") && why.contains("Reload the page"), "{why}");
    // A branch's recording may be newer too, with unknown actions.
    let mut newer: Value =
        serde_json::from_str(&changed("/branches/1/recording/semantics", json!(3))).unwrap();
    newer["branches"][1]["recording"]["actions"] = json!([{"when": {"atUs": 0}, "action": {"freeze": {}}}]);
    let why = RunDocument::from_text(&newer.to_string()).unwrap_err().to_string();
    assert!(
        why.starts_with("Branch 2 of this run cannot be opened. The recording was made by a later version"),
        "{why}"
    );
    assert!(why.contains("(semantics 3;"), "{why}");
}

#[test]
fn a_document_with_too_many_actions_is_refused_before_all_of_it_is_read() {
    let action = r#"{"when":{"atUs":0},"action":"heal"}"#;
    let start = serde_json::to_string(&Recording::new(Setup::new(3, 7), StartState::Empty)).unwrap();
    let actions = vec![action; DOCUMENT_ACTIONS_MAX / 4 + 1].join(",");
    let recording = start.replace(r#""actions":[]"#, &format!(r#""actions":[{actions}]"#));
    let branch = format!(r#"{{"recording":{recording}}}"#);
    // Parsing stops after the fourth branch.
    let text = format!(r#"{{"wavetank":1,"branches":[{branch},{branch},{branch},{branch},"and so on"]}}"#);
    let why = RunDocument::from_text(&text).unwrap_err().to_string();
    assert!(why.contains("more than 200,000 actions across all branches"), "{why}");
}

#[test]
fn what_is_no_run_at_all_is_distinguished_from_a_broken_one() {
    for text in ["", "  \n", "[]", "hello", "\u{1f980}", "<html>", "{}", r#"{"name":"package"}"#] {
        let why = RunDocument::from_text(text).unwrap_err().to_string();
        assert!(why.starts_with("This is not a Wavetank run"), "{text}: {why}");
    }
    for text in ["{", r#"{"wavetank":1"#, r#"{"wavetank":1,"branches":[{"recording""#] {
        let why = RunDocument::from_text(text).unwrap_err().to_string();
        assert!(why.contains("is incomplete") && why.contains("line 1 column"), "{text}: {why}");
        assert!(why.contains("It may have been cut off"), "{text}: {why}");
    }
    // These texts are complete but invalid, so the error must not call them truncated.
    for text in [r#"{"format":1}"#, r#"{"format":"1"}"#, r#"{"wavetank":1,"branches":7}"#] {
        let why = RunDocument::from_text(text).unwrap_err().to_string();
        assert!(why.contains("not a valid Wavetank") && why.contains("line 1 column"), "{text}: {why}");
        assert!(why.contains("Was it edited") && !why.contains("cut off"), "{text}: {why}");
    }
}

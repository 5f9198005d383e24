//! Checks `docs/formats.md` against the exporters: its examples are current, it names every field, and the
//! trace's schema has not changed within its version.
//!
//! `WAVETANK_GOLDEN=write cargo test --test it formats::export::` writes the examples and the shape anew.

use crate::common::generated;
use serde_json::Value;
use std::collections::BTreeSet;
use wavetank::export::history::ClientHistoryExporter;
use wavetank::export::replay_into;
use wavetank::export::shiviz::ShivizExporter;
use wavetank::export::trace::TraceExporter;
use wavetank::export::{TextExporter, describe_event};
use wavetank::kv::Op;
use wavetank::raft::ServerId;
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{BranchData, Caption, DigestMark, InitialPlayback, Recording, Run, RunDocument};

const DOCS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/docs/formats.md");
const SCHEMA: &str = include_str!("../../../../docs/wavetank.schema.json");
const SHAPE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/golden/trace_shape.txt");

fn writes() -> bool {
    std::env::var("WAVETANK_GOLDEN").is_ok_and(|value| value == "write")
}

/// Three servers elect a leader, a client writes and reads, the leader crashes and comes back.
fn example() -> Recording {
    let mut run = Run::new(&Setup::new(3, 4)).unwrap();
    run.run_until(350_000);
    let leader = run.world().servers().iter().find(|server| server.node.is_leader());
    let leader = leader.expect("somebody leads by now").node.id();
    let [key, value] = ["x", "1"].map(String::from);
    let asks = [Op::Put { key: key.clone(), value }, Op::Get { key }];
    for op in asks {
        run.act(Action::Submit { op, to: None, mode: None, client: None }).unwrap();
    }
    run.run_until(600_000);
    run.act(Action::Crash { server: leader }).unwrap();
    run.act(Action::Restart { server: leader }).unwrap();
    run.act(Action::Submit { op: Op::Delete { key: "x".into() }, to: None, mode: None, client: None })
        .unwrap();
    run.recording()
}

/// Two branches: in one S1 crashes, in the other it does not.
fn example_document() -> RunDocument {
    let mut run = Run::new(&Setup::new(3, 4)).unwrap();
    run.run_until(350_000);
    let fork = run.world().events();
    let mut calm = run.clone();
    calm.run_until(400_000);
    run.act(Action::Crash { server: ServerId::first(1).next().unwrap() }).unwrap();
    run.run_until(400_000);
    let mark = |run: &Run| vec![DigestMark { events: run.world().events(), digest: run.digest() }];
    let mut document = RunDocument::of(calm.recording());
    document.name = "A crash, and none".into();
    document.branches[0].name = "Main".into();
    document.branches[0].marks = mark(&calm);
    document.branches.push(BranchData {
        name: "S1 crashes".into(),
        parent: Some(0),
        fork,
        recording: run.recording(),
        marks: mark(&run),
        captions: vec![Caption {
            until: fork,
            headline: "Nothing happens yet.".into(),
            detail: String::new(),
        }],
    });
    document.current = 1;
    document.open = InitialPlayback { events: Some(fork), playing: false };
    document
}

/// Puts each value at `depth` of pretty-printed JSON on one line.
fn fold_json(pretty: &str, depth: usize) -> String {
    let mut folded = String::new();
    for line in pretty.lines() {
        let content = line.trim_start();
        let level = (line.len() - content.len()) / 2;
        if level > depth || (level == depth && content.starts_with(['}', ']'])) {
            folded.pop();
            folded.push_str(&content.replacen("\": ", "\":", 1));
        } else {
            folded.push_str(line);
        }
        folded.push('\n');
    }
    folded
}

/// Returns the expected example blocks of the docs, by their marker names.
fn examples() -> Vec<(&'static str, String)> {
    let recording = example();
    let mut trace = Vec::new();
    replay_into(&recording, &mut TraceExporter::new(&mut trace)).unwrap();
    let trace = String::from_utf8(trace).unwrap();
    let first = |like: &dyn Fn(&Value) -> bool| {
        let found = trace.lines().find(|line| like(&serde_json::from_str(line).unwrap()));
        format!("{}\n", found.expect("the example has one of each"))
    };
    let message = |line: &Value, kind: &str| line["message"]["type"] == kind;
    let entries = |line: &Value| line["message"]["entries"].as_array().map_or(0, Vec::len);
    let mut history = Vec::new();
    replay_into(&recording, &mut ClientHistoryExporter::new(&mut history)).unwrap();
    let mut shiviz = Vec::new();
    replay_into(
        &recording,
        &mut ShivizExporter::new(&mut shiviz, |moment| describe_event(moment).to_string()),
    )
    .unwrap();
    let shiviz = String::from_utf8(shiviz).unwrap();
    let beginning = |text: &str, lines| {
        let lines: Vec<&str> = text.lines().take(lines).collect();
        format!("{}\n", lines.join("\n"))
    };
    let mut words = Vec::new();
    replay_into(&recording, &mut TextExporter::new(&mut words, |_| true)).unwrap();
    let words = String::from_utf8(words).unwrap();
    let events = [
        first(&|line| line["kind"] == "fired"),
        first(&|line| message(line, "requestVote")),
        first(&|line| message(line, "appendEntries") && entries(line) > 0),
        first(&|line| line["action"].get("crash").is_some()),
    ];
    let blocks = [
        ("recording", "json", fold_json(&recording.to_json(), 2)),
        ("document", "json", fold_json(&example_document().to_json(), 3)),
        ("trace header", "json", first(&|_| true)),
        ("trace events", "json", events.concat()),
        ("history", "json", String::from_utf8(history).unwrap()),
        ("shiviz", "text", beginning(&shiviz, 8)),
        ("words", "text", beginning(&words, 5)),
    ];
    blocks.map(|(name, language, text)| (name, format!("```{language}\n{text}```\n"))).into()
}

#[test]
fn the_examples_in_the_docs_are_what_is_written() {
    generated::check_page("formats.md", &examples());
}

/// Collects a line for each field's path and type. Names of servers, keys and rules count as data, not as
/// fields.
fn shape(value: &Value, path: &str, out: &mut BTreeSet<String>) {
    match value {
        Value::Object(fields) => {
            for (name, value) in fields {
                let data = name.parse::<ServerId>().is_ok();
                let name = if data { "S…" } else { name };
                shape(value, &format!("{path}.{name}"), out);
            }
        }
        Value::Array(values) => values.iter().for_each(|value| shape(value, &format!("{path}[]"), out)),
        _ => {
            let kind = match value {
                Value::Null => "null",
                Value::Bool(_) => "yes or no",
                Value::Number(_) => "number",
                _ => "text",
            };
            out.insert(format!("{path}: {kind}"));
        }
    }
}

/// Replaces each run of digits with one `0`.
fn zero_numbers(text: &str) -> Vec<u8> {
    let mut bytes = Vec::with_capacity(text.len());
    for &byte in text.as_bytes() {
        if !byte.is_ascii_digit() {
            bytes.push(byte);
        } else if bytes.last() != Some(&b'0') {
            bytes.push(b'0');
        }
    }
    bytes
}

/// Returns the schema of all trace lines. Messages and actions are listed under their own names.
fn shapes() -> BTreeSet<String> {
    let mut shapes = BTreeSet::new();
    let mut seen = BTreeSet::new();
    // Use all seeds, since a subset would lack the rare fields.
    for recording in &super::record_fault_runs(|all| all) {
        let mut trace = Vec::new();
        replay_into(recording, &mut TraceExporter::new(&mut trace)).unwrap();
        for text in String::from_utf8(trace).unwrap().lines() {
            // Most lines differ from an earlier one only in their numbers, and so have its shape.
            if !seen.insert(zero_numbers(text)) {
                continue;
            }
            let mut line: Value = serde_json::from_str(text).unwrap();
            for key in ["sent", "message"] {
                let found = line.as_object_mut().unwrap().remove(key);
                for message in found.iter().flat_map(|found| match found {
                    Value::Array(messages) => messages.iter().collect(),
                    message => vec![message],
                }) {
                    shape(message, message["type"].as_str().unwrap(), &mut shapes);
                }
            }
            let action = line.as_object_mut().unwrap().remove("action");
            action.iter().for_each(|action| shape(action, "action", &mut shapes));
            // The reason for a refusal has too many forms to list.
            if let Some(refused) = line.get_mut("refused") {
                refused["why"] = "…".into();
            }
            let kind = line["kind"].as_str().unwrap_or("header").to_string();
            shape(&line, &kind, &mut shapes);
        }
    }
    shapes
}

#[test]
fn the_shape_of_a_trace_is_what_it_was_and_the_docs_name_every_field() {
    let shapes = shapes();
    let text: String = shapes.iter().map(|line| format!("{line}\n")).collect();
    if writes() {
        std::fs::write(SHAPE, &text).unwrap();
    }
    let golden = std::fs::read_to_string(SHAPE).expect("the shape is there");
    let golden: BTreeSet<&str> = golden.lines().collect();
    let now: BTreeSet<&str> = text.lines().collect();
    let gone: Vec<_> = golden.difference(&now).collect();
    let new: Vec<_> = now.difference(&golden).collect();
    assert!(gone.is_empty() && new.is_empty(), "gone: {gone:#?}\nnew: {new:#?}");
    let docs = std::fs::read_to_string(DOCS).unwrap();
    for line in &shapes {
        let path = line.rsplit_once(": ").unwrap().0;
        // The page refers to the schema for the parts that a trace shares with a recording.
        let is_shared = ["action.", "header.setup."].iter().any(|part| path.starts_with(part));
        // The first name is that of the line, of a message or of an action.
        for name in
            path.split('.').skip(1).map(|part| part.trim_end_matches("[]")).filter(|name| *name != "S…")
        {
            let is_in_schema = is_shared && SCHEMA.contains(&format!("\"{name}\": {{"));
            assert!(
                is_in_schema || docs.contains(&format!("`{name}`")),
                "the docs don't name `{name}` of {path}"
            );
        }
    }
}

//! Checks the exports for other tools against the run, without running those tools.
//! `tools/real-systems/exports.sh` gives the same files to the tools themselves.

use super::{figure_7, no_listener, recordings, trace_of};
use crate::common::least;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use wavetank::export::ExportFormat;
use wavetank::export::sequence::{LINES_MAX, SequenceDiagramDialect};
use wavetank::export::{ReplayFinalState, replay_into};
use wavetank::import::{StreamingLogImporter, final_states, merge_files};
use wavetank::raft::{Backtracking, RoleName};
use wavetank::sim::{Setup, SimOptions};
use wavetank::timeline::{Recording, Run, StartState};

fn written(recording: &Recording, form: ExportFormat) -> (String, ReplayFinalState) {
    let mut text = Vec::new();
    let summary = replay_into(recording, &mut form.writer(&mut text, &|_| ())).unwrap();
    (String::from_utf8(text).expect("it is text"), summary)
}

#[test]
fn the_trace_for_etcds_specification_ends_where_the_run_ends() {
    let mut count = 0;
    for recording in recordings() {
        let (text, summary) = written(recording, ExportFormat::Etcd);
        let (mut latest, mut sent) = (BTreeMap::new(), BTreeSet::new());
        let times: Vec<&str> = text.lines().map(|line| line.split(['"', ',']).nth(7).unwrap()).collect();
        assert!(times.is_sorted_by(|one, next| one < next), "etcd's script sorts the lines by these texts");
        for line in text.lines().skip(1) {
            let line: Value = serde_json::from_str(line).unwrap();
            let event = &line["event"];
            let name = event["name"].as_str().unwrap();
            if let Some(message) = event.get("msg") {
                if name.starts_with("Send") {
                    sent.insert(message.to_string());
                } else if recording.start == StartState::Empty {
                    // In a run with an initial state, the leader's first messages are already in flight.
                    assert!(sent.contains(&message.to_string()), "{name}, and never sent: {message}");
                }
            }
            latest.insert(event["nid"].as_str().unwrap().to_string(), event.clone());
            count += 1;
        }
        for server in summary.world.servers() {
            let (server_summary, id) = (server.summary(), server.node.id());
            // A server with pending writes has transitions that are not exported yet.
            let settled = server_summary.up && server.disk.queue.is_empty();
            let Some(event) = latest.get(&id.number().to_string()).filter(|_| settled) else { continue };
            let vote = server_summary.voted_for.map_or(0, |id| id.number()).to_string();
            let exported = (&event["state"]["term"], &event["state"]["vote"], &event["log"]);
            assert_eq!(
                exported,
                (&server_summary.term.0.into(), &vote.into(), &server_summary.last_index.0.into()),
                "{id}"
            );
            assert_eq!(event["role"] == "StateLeader", server_summary.role == RoleName::Leader, "{id}");
        }
    }
    assert!(count > least(20_000), "{count} lines");
}

#[test]
fn the_last_state_for_apalache_is_that_of_the_servers() {
    for recording in recordings() {
        let (text, summary) = written(recording, ExportFormat::Itf);
        let trace: Value = serde_json::from_str(&text).unwrap();
        let states = trace["states"].as_array().unwrap();
        let last = states.last().unwrap();
        let variables: Vec<&str> =
            trace["vars"].as_array().unwrap().iter().filter_map(Value::as_str).collect();
        for state in states {
            assert!(variables.iter().all(|name| state.get(name).is_some()), "each state has all variables");
        }
        for server in summary.world.servers() {
            let of = |name: &str| {
                let pairs = last[name]["#map"].as_array().unwrap();
                pairs.iter().find(|pair| pair[0] == server.node.id().to_string()).unwrap()[1].clone()
            };
            assert_eq!(of("currentTerm")["#bigint"], server.node.term().to_string());
            assert_eq!(of("commitIndex")["#bigint"], server.node.commit().0.to_string());
            let terms: Vec<String> = server.node.log().iter().map(|entry| entry.term.0.to_string()).collect();
            let log = of("log");
            let log: Vec<&str> = log
                .as_array()
                .unwrap()
                .iter()
                .map(|entry| entry["term"]["#bigint"].as_str().unwrap())
                .collect();
            assert_eq!(log, terms);
        }
    }
}

#[test]
fn states_for_tlc_are_read_back_as_the_servers_were() {
    for recording in recordings() {
        let (text, summary) = written(recording, ExportFormat::Tlc);
        let trace: Value = serde_json::from_str(&text).unwrap();
        let states = trace["counterexample"]["state"].as_array().unwrap();
        let itf: Value = serde_json::from_str(&written(recording, ExportFormat::Itf).0).unwrap();
        assert_eq!(states.len(), itf["states"].as_array().unwrap().len());
        assert!((1..).zip(states).all(|(number, state)| state[0] == number), "TLC counts from 1");

        let mut reader = StreamingLogImporter::new("run.json");
        reader.take(text.as_bytes()).unwrap();
        let cluster_log = merge_files(vec![reader.finish().unwrap()]).remove(0);
        for (server, read) in summary.world.servers().iter().zip(final_states(&cluster_log)) {
            let (node, id) = (&server.node, server.node.id());
            assert_eq!(cluster_log.name(read.server), id.to_string());
            let vote = read.vote.map(|vote| cluster_log.name(vote).to_string());
            assert_eq!(
                (read.term, vote),
                (node.term().0, node.voted_for().map(|vote| vote.to_string())),
                "{id}"
            );
            // A compacted log can't be compared, since it lacks its first entries.
            if node.log().first_index().0 == 1 {
                let (last, commit) = (node.log().last_index().0, node.commit().0);
                assert_eq!((read.last.unwrap_or(0), read.commit), (last, Some(commit)), "{id}");
            }
        }
    }
}

#[test]
fn perfetto_sees_each_server_in_one_role_at_any_time_and_every_message() {
    for recording in recordings() {
        let (text, summary) = written(recording, ExportFormat::Perfetto);
        let trace: Value = serde_json::from_str(&text).unwrap();
        let events = trace["traceEvents"].as_array().unwrap();
        let number = |event: &Value, name: &str| event[name].as_u64().unwrap();
        let (mut ends, mut messages): (BTreeMap<(u64, u64), u64>, u64) = Default::default();
        for event in events.iter().filter(|event| event["ph"] == "X") {
            let begin = number(event, "ts");
            let end = ends.entry((number(event, "pid"), number(event, "tid"))).or_insert(begin);
            if event["cat"] == "role" {
                assert_eq!(*end, begin, "a role begins where the one before ends");
            } else {
                assert!(*end <= begin, "slices of a thread don't overlap: {event}");
                messages += 1;
            }
            *end = begin + number(event, "dur");
        }
        let roles: Vec<u64> = ends.iter().filter(|((_, tid), _)| *tid == 1).map(|(_, end)| *end).collect();
        assert_eq!(roles, vec![summary.world.now_us(); summary.world.servers().len()]);
        let (lines, ..) = trace_of(recording, no_listener());
        let arrived = |line: &&Value| line["kind"] == "delivered" && !line["server"].is_null();
        assert_eq!(messages, lines.iter().filter(arrived).count() as u64);
    }
}

#[test]
fn a_sequence_diagram_names_its_participants_and_says_what_it_leaves_out() {
    let mut run = Run::new(&Setup::new(5, 7)).unwrap();
    run.run_until(5_000_000);
    let recording = run.recording();
    for (dialect, remark) in
        [(SequenceDiagramDialect::Mermaid, "%% "), (SequenceDiagramDialect::Plantuml, "' ")]
    {
        let (text, _) = written(&recording, ExportFormat::Sequence { dialect, from_us: 0 });
        let names: Vec<&str> = text.lines().filter_map(|line| line.strip_prefix("participant ")).collect();
        let messages: Vec<&str> =
            text.lines().filter(|line| line.contains("->") || line.contains("-x")).collect();
        for message in &messages {
            let ends = message.split_once(':').unwrap().0;
            let (from, to) = ends.split_once('-').unwrap();
            let to = to.trim_start_matches(['-', '>', 'x']);
            assert!(names.contains(&from) && names.contains(&to), "{message}");
        }
        assert!(messages.len() > 50 && text.len() < 50_000, "Mermaid refuses more: {}", text.len());
        let left_out = text.lines().nth(1).unwrap();
        assert!(
            left_out.starts_with(remark) && left_out.ends_with("earlier lines are left out."),
            "{left_out}"
        );
        let lines = text.lines().filter(|line| !line.starts_with("participant")).count();
        assert_eq!(lines, LINES_MAX + if dialect == SequenceDiagramDialect::Mermaid { 2 } else { 3 });
    }
    let (late, _) = written(
        &recording,
        ExportFormat::Sequence { dialect: SequenceDiagramDialect::Mermaid, from_us: recording.end.at_us + 1 },
    );
    assert!(!late.contains("->"), "nothing happens after the end");
}

#[test]
fn only_a_run_of_figure_2_that_begins_empty_becomes_a_module_for_tlc() {
    let setup = Setup { options: SimOptions::default().restricted_to_paper(), ..Setup::new(3, 4) };
    let mut run = Run::new(&setup).unwrap();
    run.run_until(1_000_000);
    let recording = run.recording();
    assert!(ExportFormat::Tla.unsupported_reason(&recording).is_none());
    let (module, summary) = written(&recording, ExportFormat::Tla);
    let led = summary.world.servers().iter().any(|server| server.node.is_leader());
    assert_eq!(module.contains(r#"do |-> "BecomeLeader""#), led);
    assert!(led && module.starts_with("---") && module.trim_end().ends_with("==="));
    let why =
        ExportFormat::Tla.unsupported_reason(&Run::new(&Setup::new(3, 4)).unwrap().recording()).unwrap();
    assert!(why.to_string().contains("‘paper’"), "{why}");
    assert!(ExportFormat::Tla.unsupported_reason(&figure_7(Backtracking::StepByOne)).is_some());
}

//! Tests of the export formats. Each is parsed by an independent reader that follows only `docs/formats.md`.

// These tests use only part of the helpers for fault runs.
use crate::common::seeded_fault_runs as storms;
#[allow(dead_code)]
use crate::common::{least, seeds};

mod client_history;
mod figure2_only;
mod formats_doc;
mod message_causes;
mod rebuild_state_from_trace;
mod shiviz;
mod third_party_formats;

use serde_json::Value;
use std::io::{self, Write};
use std::sync::LazyLock;
use wavetank::export::trace::TraceExporter;
use wavetank::export::{EventReplayError, ReplayFinalState, ReplayListener, ReplayedEvent, replay_into};
use wavetank::kv::Op;
use wavetank::raft::{Backtracking, Options, ServerId};
use wavetank::sim::{Action, Setup, SimOptions, World};
use wavetank::timeline::{Recording, Run, StartState};

/// Returns the recordings to export: runs with random faults, for Figure 2 alone and for all of Raft.
fn recordings() -> &'static [Recording] {
    static RECORDINGS: LazyLock<Vec<Recording>> = LazyLock::new(|| record_fault_runs(seeds));
    &RECORDINGS
}

/// Records runs with random faults. `share` maps the full number of seeds to the number to use.
fn record_fault_runs(share: fn(u64) -> u64) -> Vec<Recording> {
    let plain = (0..share(6)).map(|seed| storms::fault_run(seed).recording());
    let whole = plain.chain((0..share(28)).map(|seed| storms::extended_fault_run(seed).recording()));
    let fault_runs = whole.map(|recording| cut(recording, 6_000_000));
    fault_runs.chain([figure_7(Backtracking::StepByOne), figure_7(Backtracking::ConflictHints)]).collect()
}

/// A leader repairs the followers (a) to (f) of the paper's Figure 7, so logs are truncated and overwritten.
fn figure_7(backtracking: Backtracking) -> Recording {
    let state = "S1:L8 1114455666 c3 / S2 111445566 / S3 1114 / S4 11144556666 / S5 111445566677 \
                 / S6 1114444 / S7 11122233333";
    let setup = Setup {
        options: SimOptions { raft: Options { backtracking, ..Options::default() }, ..SimOptions::default() },
        ..Setup::new(7, 1)
    };
    let mut run = Run::from_start(&setup, StartState::State(state.into())).unwrap();
    let op = Op::Put { key: "x".into(), value: "1".into() };
    let leader = ServerId::first(1).next().unwrap();
    run.act(Action::Propose { server: leader, op }).unwrap();
    run.run_until(1_500_000);
    run.recording()
}

/// Truncates a recording at `end_us`.
fn cut(mut recording: Recording, end_us: u64) -> Recording {
    recording.end.at_us = end_us;
    recording.end.k = 0;
    recording.actions.retain(|stamped| stamped.when <= recording.end);
    recording
}

/// Exports a trace while `beside` listens too. Returns the parsed lines, that listener and the replay's
/// summary.
fn trace_of<L: ReplayListener>(recording: &Recording, beside: L) -> (Vec<Value>, L, ReplayFinalState) {
    let mut text = Vec::new();
    let mut listeners = (TraceExporter::new(&mut text), beside);
    let summary = replay_into(recording, &mut listeners).expect("the recording makes a run");
    let beside = listeners.1;
    let text = String::from_utf8(text).expect("a trace is text");
    assert!(text.ends_with('\n'));
    let lines = text.lines().map(|line| serde_json::from_str(line).expect("each line is JSON")).collect();
    (lines, beside, summary)
}

/// Returns an absent second listener.
fn no_listener() -> Option<TraceExporter<io::Sink>> {
    None
}

#[test]
fn an_export_does_exactly_what_the_recording_says() {
    let mut events = 0;
    for recording in recordings() {
        let run = Run::replay(recording).unwrap();
        let (lines, _, summary) = trace_of(recording, no_listener());
        assert_eq!(summary.digest, run.digest());
        assert_eq!(summary.checker.violations(), run.violations());
        assert_eq!(lines.len() as u64, 1 + run.world().events());
        let header = &lines[0];
        assert_eq!((&header["format"], &header["version"]), (&"wavetank-trace".into(), &1.into()));
        for (id, line) in (0..).zip(&lines[1..]) {
            assert_eq!(line["id"], id);
            let causes = line["causes"].as_array().unwrap();
            assert!(causes.iter().all(|cause| cause.as_u64().unwrap() < id), "{line}");
        }
        let times: Vec<_> = lines[1..].iter().map(|line| line["atUs"].as_u64().unwrap()).collect();
        assert!(times.is_sorted());
        events += times.len();
    }
    assert!(events > least(20_000), "the storms are not idle: {events} events");
}

/// A writer that fails like a closed pipe after this many bytes.
struct BrokenPipeWriter(usize);

impl Write for BrokenPipeWriter {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0 = self.0.checked_sub(bytes.len()).ok_or(io::ErrorKind::BrokenPipe)?;
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A listener that counts events.
#[derive(Default)]
struct EventCounter(u64);

impl ReplayListener for EventCounter {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, _: ReplayedEvent) -> io::Result<()> {
        self.0 += 1;
        Ok(())
    }
}

#[test]
fn a_closed_pipe_ends_the_replay_at_once() {
    let recording = storms::fault_run(3).recording();
    let mut whole = EventCounter::default();
    replay_into(&recording, &mut whole).unwrap();
    let mut listeners = (EventCounter::default(), TraceExporter::new(BrokenPipeWriter(50_000)));
    let Err(EventReplayError::Listener(why)) = replay_into(&recording, &mut listeners) else {
        panic!("the pipe was closed")
    };
    assert_eq!(why.kind(), io::ErrorKind::BrokenPipe);
    let heard = listeners.0.0;
    assert!(heard > 0 && heard < whole.0 / 4, "{heard} of {} events were told", whole.0);
}

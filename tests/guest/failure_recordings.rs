//! Tests the recordings of failed tests: they replay without the server's code, refuse actions that need it,
//! and never panic when damaged.

use crate::builtin_server_as_guest::own;
use crate::{LIMIT, first_failure};
use rand::rngs::Xoshiro256PlusPlus;
use rand::{RngExt, SeedableRng};
use wavetank::explain::{EventDescriptionContext, sentence};
use wavetank::explore::{SoughtViolationOrGoal, bring_to_rest, shrink};
use wavetank::raft::{Index, Options, Rule, ServerId};
use wavetank::sim::Action;
use wavetank::timeline::{Recording, Run, RunDocument, RunDriver, StartState, Timeline};
use wavetank_guest::{GuestTestFailure, GuestTestSuite};

fn step_test_failure() -> GuestTestFailure {
    first_failure(&own(Options::default(), &[Rule::OneVotePerTerm])).unwrap()
}

fn fault_run_failure() -> GuestTestFailure {
    let start = own(Options::default(), &[Rule::TruncateOnlyOnConflict]);
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    (0..200).find_map(|seed| suite.test_fault_run(seed, false).failure).unwrap()
}

fn recording(failure: &GuestTestFailure) -> Recording {
    let saved = failure.run.as_ref().unwrap().to_json();
    RunDocument::from_text(&saved).unwrap().branches.remove(0).recording
}

fn event_sentences(run: &Run) -> Vec<String> {
    run.events().iter().map(|event| sentence(event, EventDescriptionContext::of(run)).to_string()).collect()
}

#[test]
fn a_step_test_replays_with_the_guests_mistake() {
    let run = Run::replay(&recording(&step_test_failure())).unwrap();
    let votes: Vec<String> = event_sentences(&run)
        .into_iter()
        .filter(|line| line.contains("S1 receives") && line.contains("It votes for"))
        .collect();
    assert_eq!(votes.len(), 2, "{:#?}", event_sentences(&run));
    assert_eq!(run.violations()[0].property.word(), "OneVote");
}

#[test]
fn a_fault_run_replays_to_its_last_step_and_stops_there() {
    let failure = fault_run_failure();
    let mut run = Run::replay(&recording(&failure)).unwrap();
    let last = run.events().iter().rfind(|event| event.change.is_some()).unwrap();
    let change = last.change.as_ref().unwrap();
    assert!(
        change.after.last_index < change.before.last_index && change.after.last_index > Index(0),
        "{}",
        failure.to_terminal_text()
    );
    assert!(event_sentences(&run).iter().all(|line| !line.contains("does not respond")));
    assert_eq!(run.step(), None);
}

#[test]
fn every_failing_fault_run_fails_again_when_it_is_replayed() {
    let start = own(Options::default(), &[Rule::TruncateOnlyOnConflict]);
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    let failures: Vec<GuestTestFailure> =
        (0..20).filter_map(|seed| suite.test_fault_run(seed, false).failure).collect();
    assert!(failures.len() > 5 && failures.iter().all(|failure| failure.run.is_some()), "{failures:#?}");
}

#[test]
fn what_needs_the_guests_code_is_refused_with_the_reason() {
    let recording = recording(&step_test_failure());
    let run = Run::replay(&recording).unwrap();
    let s1 = ServerId::new(1).unwrap();
    let refusal = Timeline::of(&recording).unwrap().act(Action::crash(s1)).unwrap_err().to_string();
    assert!(refusal.contains("code that is not in this file"), "{refusal}");
    let reasons = [
        bring_to_rest(&run).err().unwrap(),
        shrink(&recording, &SoughtViolationOrGoal::Any, 10, |_, _| true).unwrap_err().to_string(),
        wavetank::explain::forecast_election(run.world(), s1).unwrap_err(),
    ];
    for reason in reasons {
        assert!(reason.contains("other code"), "{reason}");
    }
}

#[test]
fn only_a_recording_with_answers_has_the_format_that_earlier_releases_refuse() {
    let recording = recording(&step_test_failure());
    let format = |recording: &Recording| serde_json::to_value(recording).unwrap()["format"].take();
    assert_eq!(format(&recording), 2);
    assert_eq!(format(&Recording::new(recording.setup, StartState::Empty)), 1);
}

#[test]
fn a_guests_own_timer_is_stored_as_in_earlier_releases_and_read_back_as_its_own() {
    let mut recording = recording(&step_test_failure());
    let guests = recording.start.world(&recording.setup).unwrap().guest_ids();
    for id in wavetank::raft::ServerId::first(recording.setup.servers) {
        let timer =
            if guests.contains(id) { wavetank::raft::Timer::Custom } else { wavetank::raft::Timer::Quorum };
        let action = wavetank::sim::Action::Fire { server: id, timer };
        recording.actions.push(wavetank::timeline::TimedAction { when: recording.end, action });
    }
    assert!(!recording.to_json().contains("custom"));
    assert_eq!(Recording::from_json(&recording.to_json()).unwrap().actions, recording.actions);
}

#[test]
fn a_caption_has_the_input_of_its_step_or_the_verdict_as_the_headline() {
    let failure = fault_run_failure();
    let (verdict, steps) = failure.run.as_ref().unwrap().branches[0].captions.split_last().unwrap();
    let (headline, detail) = (verdict.headline.as_str(), verdict.detail.as_str());
    assert!(failure.verdict.sentence.starts_with(headline) && !headline.contains(". "), "{verdict:?}");
    assert!(detail.contains(&failure.verdict.cost), "{verdict:?}");
    assert!(!steps.is_empty());
    for step in steps {
        let (headline, detail) = (step.headline.as_str(), step.detail.as_str());
        assert!(headline.contains("S1 gets") && detail.starts_with("It "), "{step:?}");
    }
}

#[test]
fn a_stored_run_replays_to_its_digest() {
    let document = RunDocument::from_text(include_str!("../data/golden/guest.wavetank.json")).unwrap();
    let branch = document.branch().unwrap();
    let run = Run::replay(&branch.recording).unwrap();
    assert_eq!(run.digest(), branch.marks.last().unwrap().digest);
    assert!(
        event_sentences(&run).iter().any(|line| line.contains("It deletes entries 5–6")),
        "{:#?}",
        event_sentences(&run)
    );
}

fn read_run_with_snapshots() -> RunDocument {
    RunDocument::from_text(include_str!("../data/golden/lab_snapshots.wavetank.json")).unwrap()
}

#[test]
fn a_stored_run_has_its_guests_snapshots() {
    let document = read_run_with_snapshots();
    let branch = document.branch().unwrap();
    let run = Run::replay(&branch.recording).unwrap();
    assert_eq!(run.digest(), branch.marks.last().unwrap().digest);

    let follower = &run.world().servers()[1];
    let extent = |log: &wavetank::raft::Log| (log.base_index(), log.last_index());
    assert_eq!([extent(follower.node.log()), extent(&follower.disk.durable.log)], [(Index(2), Index(2)); 2]);
    let sentences = event_sentences(&run);
    let installs =
        |line: &String| line.contains("has a snapshot up to index 2") && line.contains("deletes entry 3");
    assert!(sentences.iter().any(installs), "{sentences:#?}");
}

fn stored_start(recording: &Recording) -> String {
    serde_json::to_value(&recording.start).unwrap()["state"].as_str().unwrap().into()
}

/// Replays a recording whose stored start was replaced.
fn replay_from(recording: &Recording, text: String) -> Option<Run> {
    let start = serde_json::from_value(serde_json::json!({ "state": text })).ok()?;
    Run::replay(&Recording { start, ..recording.clone() }).ok()
}

#[test]
fn a_snapshot_of_entries_that_nobody_had_is_not_replayed() {
    let recording = read_run_with_snapshots().branches.remove(0).recording;
    let text = stored_start(&recording);
    // The effect 5 is a snapshot, with its index and term.
    let (before, after) = text.split_once(" 5 2 1 ").unwrap();
    let run = replay_from(&recording, format!("{before} 5 1000 1 {after}")).unwrap();
    assert!(run.world().servers().iter().all(|server| server.node.log().last_index() < Index(1000)));
    assert!(run.world().servers().iter().any(|server| server.paused));
}

#[test]
fn damaged_answers_never_panic() {
    let dice = &mut Xoshiro256PlusPlus::seed_from_u64(1);
    let (mut refused, mut opened) = (0, 0);
    let with_snapshots = read_run_with_snapshots().branches.remove(0).recording;
    for recording in [recording(&step_test_failure()), recording(&fault_run_failure()), with_snapshots] {
        let text = stored_start(&recording);
        for _ in 0..if crate::is_long() { 5000 } else { 500 } {
            let mut words: Vec<&str> = text.split(' ').collect();
            for _ in 0..dice.random_range(1..4) {
                let at = dice.random_range(0..words.len());
                words[at] = ["0", "1", "2", "3", "4", "7", "9", "1099511627775"][dice.random_range(0..8)];
            }
            match replay_from(&recording, words.join(" ")) {
                Some(run) => opened += event_sentences(&run).len().min(1),
                None => refused += 1,
            }
        }
    }
    assert!(refused > 100 && opened > 100, "{refused} refused, {opened} opened");
}

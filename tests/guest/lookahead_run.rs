//! Tests live runs, in which a learner's servers are simulated ahead of the page.

use crate::LIMIT;
use crate::builtin_server_as_guest::own;
use wavetank::raft::{Options, Rule, ServerId, ServerSet};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{Run, RunDriver, Timeline};
use wavetank_guest::failure_diagram::FailureDiagramRowKind;
use wavetank_guest::live_run::{LearnerCodeRunRequest, LearnerCodeRunResult};
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, GuestTestSuite};

const AHEAD_US: u64 = 500_000;

fn play(suite: &GuestTestSuite, timeline: Option<&Timeline>, until_us: u64) -> LearnerCodeRunResult {
    let actions = timeline.map(|it| it.recording().actions.clone()).unwrap_or_default();
    let watch = LearnerCodeRunRequest {
        setup: Setup::new(3, 7),
        seats: ServerSet::first(3),
        saves: true,
        actions,
        until_us,
    };
    match SandboxTestJob::Watch(Box::new(watch)).run(suite, &|_| ()) {
        SandboxTestResult::Watched(watched) => *watched,
        other => panic!("{other:?}"),
    }
}

fn begin(suite: &GuestTestSuite) -> Timeline {
    let mut timeline = Timeline::of(&play(suite, None, 0).recording).unwrap();
    timeline.set_live(true);
    timeline
}

fn run_until(suite: &GuestTestSuite, timeline: &mut Timeline, until_us: u64) -> Result<(), String> {
    let watched = play(suite, Some(timeline), until_us + AHEAD_US);
    timeline.take_answers(watched.recording.start, watched.events)?;
    timeline.run_until(until_us);
    Ok(())
}

#[test]
fn actions_in_a_run_that_was_played_ahead_lead_to_a_recording_that_replays() {
    let start = own(Options::default(), &[]);
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    let mut timeline = begin(&suite);
    // The interval is uneven, so that the actions interrupt all kinds of events.
    for round in 0..40 {
        run_until(&suite, &mut timeline, 400_000 + round * 37_000).unwrap();
        let server = ServerId::new(1).unwrap();
        timeline.act(if round % 2 == 0 { Action::crash(server) } else { Action::restart(server) }).unwrap();
    }
    run_until(&suite, &mut timeline, 3_000_000).unwrap();
    assert!(timeline.run().world().servers().iter().any(|server| server.node.is_leader()));
    assert_eq!(Run::replay(timeline.recording()).unwrap().digest(), timeline.run().digest());
}

#[test]
fn a_run_waits_for_answers_and_refuses_those_that_contradict_it() {
    let (start, other) = (own(Options::default(), &[]), own(Options::default(), &[Rule::RandomisedTimeouts]));
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    let mut timeline = begin(&suite);
    run_until(&suite, &mut timeline, 400_000).unwrap();
    timeline.run_until(10_000_000);
    assert!(timeline.awaits_answers() && timeline.run().world().now_us() < 2_000_000);
    let why = run_until(&GuestTestSuite::new(&other, LIMIT, 1), &mut timeline, 2_000_000).unwrap_err();
    assert!(why.contains("two different answers"), "{why}");
}

#[test]
fn a_mistake_has_a_picture_and_a_fault_run_that_shows_its_cost() {
    let start = own(Options::default(), &[Rule::TruncateOnlyOnConflict]);
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    let SandboxTestResult::Failed(report) =
        SandboxTestJob::Test(vec![CourseStage::Follow]).run(&suite, &|_| ())
    else {
        panic!("it passes")
    };
    let parts: Vec<FailureDiagramRowKind> = report.picture.iter().map(|row| row.part).collect();
    assert_eq!(
        parts,
        [
            FailureDiagramRowKind::Before,
            FailureDiagramRowKind::Input,
            FailureDiagramRowKind::After,
            FailureDiagramRowKind::Allowed
        ]
    );
    assert!(report.picture[2].cells.iter().any(|cell| cell.is_deleted));
    let SandboxTestResult::Failed(cost) =
        SandboxTestJob::Cost(CourseStage::Follow, report.verdict.check).run(&suite, &|_| ())
    else {
        panic!("no storm shows it")
    };
    assert_eq!((cost.verdict.check.as_str(), cost.run.is_some()), ("property", true));
}

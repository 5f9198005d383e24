//! Tests live runs, in which a learner's servers are simulated ahead of the page.

use crate::LIMIT;
use crate::builtin_server_as_guest::own;
use wavetank::raft::{Options, Rule, ServerId, ServerSet};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{Run, RunDriver, Timeline};
use wavetank_guest::live_run::{LearnerCodeRunRequest, LearnerCodeRunResult};
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, GuestTestSuite, StepLines};

const AHEAD_US: u64 = 500_000;

fn play(suite: &GuestTestSuite, timeline: Option<&Timeline>, until_us: u64) -> LearnerCodeRunResult {
    let actions = timeline.map(|it| it.recording().actions.clone()).unwrap_or_default();
    let watch = LearnerCodeRunRequest {
        setup: Setup::new(3, 7),
        seats: ServerSet::first(3),
        start: String::new(),
        stage: CourseStage::Survive,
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
fn a_mistake_has_a_run_and_a_fault_run_that_shows_its_cost() {
    let start = own(Options::default(), &[Rule::TruncateOnlyOnConflict]);
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    let SandboxTestResult::Failed(report) =
        SandboxTestJob::Test(vec![CourseStage::Follow]).run(&suite, &|_| ())
    else {
        panic!("it passes")
    };
    assert!(report.run.is_some());
    // This guest knows nothing of `wantsLines`, like the kits of earlier releases.
    assert!(!report.steps.is_empty() && report.steps.iter().all(|step| step.lines == StepLines::Unknown));
    let SandboxTestResult::Failed(cost) =
        SandboxTestJob::Cost(CourseStage::Follow, report.verdict.check).run(&suite, &|_| ())
    else {
        panic!("no storm shows it")
    };
    assert_eq!((cost.verdict.check.as_str(), cost.run.is_some()), ("property", true));
    assert!(cost.verdict.sentence.starts_with("Durable Commit"), "{}", cost.verdict.sentence);
    assert_eq!(cost.verdict.source, "§5.4", "this property is not in Figure 3");
}

#[test]
fn the_scene_of_each_stage_shows_what_that_stage_adds_and_goes_on_in_another_sandbox() {
    let start = own(Options::default(), &[]);
    let [suite, other] = [(); 2].map(|()| GuestTestSuite::new(&start, LIMIT, 1));
    for stage in CourseStage::ALL {
        let watch = |suite, job: SandboxTestJob| match job.run(suite, &|_| ()) {
            SandboxTestResult::Watched(watched) => watched,
            other => panic!("{other:?}"),
        };
        let first = watch(&suite, SandboxTestJob::Scene(stage, 3));
        let mut timeline = Timeline::of(&first.recording).unwrap();
        timeline.set_live(true);
        timeline.take_answers(first.recording.start, first.events).unwrap();

        let until_us = first.recording.end.at_us + 700_000;
        let job = SandboxTestJob::Watch(LearnerCodeRunRequest::continuing(&timeline, stage, until_us).into());
        let later = watch(&suite, job.clone());
        assert_eq!(later, watch(&other, job), "{stage:?}");
        timeline.take_answers(later.recording.start, later.events).unwrap();
        timeline.run_until(until_us);

        let (run, world) = (timeline.run(), timeline.run().world());
        let leaders = run.checker().leaders().count();
        let applied = world.servers().iter().map(|server| server.applied.0).min().unwrap();
        let has_log = |slot: usize| world.servers()[slot].node.log() == world.servers()[0].node.log();
        let is_shown = match stage {
            CourseStage::Vote => world.servers()[0].node.voted_for() == ServerId::new(2) && leaders == 1,
            CourseStage::Win => leaders >= 1,
            CourseStage::Lead => leaders == 2,
            CourseStage::Follow => has_log(1) && has_log(2),
            CourseStage::Commit => applied >= 1 && leaders == 1,
            CourseStage::Survive => applied >= 2 && leaders == 2,
            CourseStage::Storm => run.actions().len() > 10,
        };
        assert!(is_shown && run.violations().is_empty(), "{stage:?}: {leaders} leaders, {applied} applied");
    }
}

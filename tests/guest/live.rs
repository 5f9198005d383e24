//! Tests live runs, in which a learner's servers are simulated ahead of the page.

use crate::LIMIT;
use crate::own::own;
use wavetank::raft::{Options, Rule, ServerId, ServerSet};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{Actor, Run, Timeline};
use wavetank_guest::jobs::{Job, Reply};
use wavetank_guest::picture::Part;
use wavetank_guest::watch::{Watch, Watched};
use wavetank_guest::{Stage, Suite};

const AHEAD_US: u64 = 500_000;

fn play(suite: &Suite, timeline: Option<&Timeline>, until_us: u64) -> Watched {
    let actions = timeline.map(|it| it.recording().actions.clone()).unwrap_or_default();
    let watch = Watch { setup: Setup::new(3, 7), seats: ServerSet::first(3), saves: true, actions, until_us };
    match Job::Watch(Box::new(watch)).run(suite, &|_| ()) {
        Reply::Watched(watched) => *watched,
        other => panic!("{other:?}"),
    }
}

fn begin(suite: &Suite) -> Timeline {
    let mut timeline = Timeline::of(&play(suite, None, 0).recording).unwrap();
    timeline.set_live(true);
    timeline
}

fn run_until(suite: &Suite, timeline: &mut Timeline, until_us: u64) -> Result<(), String> {
    let watched = play(suite, Some(timeline), until_us + AHEAD_US);
    timeline.take_answers(watched.recording.start, watched.events)?;
    timeline.run_until(until_us);
    Ok(())
}

#[test]
fn actions_in_a_run_that_was_played_ahead_lead_to_a_recording_that_replays() {
    let start = own(Options::default(), &[]);
    let suite = Suite::new(&start, LIMIT, 1);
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
    let suite = Suite::new(&start, LIMIT, 1);
    let mut timeline = begin(&suite);
    run_until(&suite, &mut timeline, 400_000).unwrap();
    timeline.run_until(10_000_000);
    assert!(timeline.awaits_answers() && timeline.run().world().now_us() < 2_000_000);
    let why = run_until(&Suite::new(&other, LIMIT, 1), &mut timeline, 2_000_000).unwrap_err();
    assert!(why.contains("two different answers"), "{why}");
}

#[test]
fn a_mistake_has_a_picture_and_a_storm_that_shows_its_cost() {
    let start = own(Options::default(), &[Rule::TruncateOnlyOnConflict]);
    let suite = Suite::new(&start, LIMIT, 1);
    let Reply::Failed(report) = Job::Test(vec![Stage::Follow]).run(&suite, &|_| ()) else {
        panic!("it passes")
    };
    let parts: Vec<Part> = report.picture.iter().map(|row| row.part).collect();
    assert_eq!(parts, [Part::Before, Part::Input, Part::After, Part::Allowed]);
    assert!(report.picture[2].cells.iter().any(|cell| cell.is_deleted));
    let Reply::Failed(cost) = Job::Cost(Stage::Follow, report.verdict.check).run(&suite, &|_| ()) else {
        panic!("no storm shows it")
    };
    assert_eq!((cost.verdict.check.as_str(), cost.run.is_some()), ("property", true));
}

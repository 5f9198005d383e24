//! Tests that a student's servers get the story of the built-in ones, without reasons.

use crate::solution_patches::SolutionPatch;
use crate::{LIMIT, process};
use wavetank::learn::scenario::play;
use wavetank::raft::ServerSet;
use wavetank::sim::Setup;
use wavetank::story::story;
use wavetank::timeline::Run;
use wavetank_guest::GuestTestSuite;
use wavetank_guest::live_run::LearnerCodeRunRequest;
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};

/// Plays a script on five built-in servers, and the same actions on five of the reference solution.
fn play_both(script: &str, seed: u64) -> [Run; 2] {
    let setup = Setup::new(5, seed);
    let ours = play(&format!("wait 1ms; {script}").replace("; ", "\n"), &setup).unwrap().run;
    let request = LearnerCodeRunRequest {
        setup,
        seats: ServerSet::first(5),
        start: String::new(),
        stage: wavetank_guest::CourseStage::Survive,
        actions: Vec::new(),
        until_us: 0,
    };

    let start = process(&SolutionPatch::default().command());
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    let watch = |request| match SandboxTestJob::Watch(Box::new(request)).run(&suite, &|_| ()) {
        SandboxTestResult::Watched(watched) => watched.recording,
        other => panic!("{other:?}"),
    };
    // The guests' own first actions start them.
    let actions = [&watch(request.clone()).actions, ours.actions()].concat();
    let mut recording = watch(LearnerCodeRunRequest { actions, until_us: ours.world().now_us(), ..request });
    recording.end = ours.stamp();
    [ours, Run::replay(&recording).unwrap()]
}

fn lines_with(run: &Run, words: &[&str]) -> Vec<String> {
    let headlines = story(run).into_iter().map(|line| line.headline(run).text);
    headlines.filter(|text| words.iter().any(|word| text.contains(word))).collect()
}

#[test]
fn the_same_elections_commits_and_overwrites_are_told() {
    let script = "timeout S1; x = 1; partition S1 S2; wait 20ms; timeout S3; client S1 x = 2; client S3 x = 3; mend S3 S2";
    for seed in 1..=3 {
        let [ours, theirs] = play_both(script, seed).map(|run| {
            lines_with(&run, &["candidate in", " vote for", "becomes leader", " commits", "overwrite"])
        });
        assert_eq!(theirs[..9], ours[..9], "seed {seed}");
        assert_eq!(theirs[8], "S2 overwrites x = 2 with x = 3");
    }
}

#[test]
fn no_reason_is_guessed() {
    let [_, run] = play_both("timeout S1 S2; x = 1; kill S1 S2 S3 S4 S5; restart S1 S2 S3 S4 S5", 1);
    let text: String = story(&run).iter().map(|line| format!("{}\n", line.sentence.text)).collect();
    assert!(
        text.contains("not vote for S1 in term 1") && text.contains("are missing a committed value"),
        "{text}"
    );
    assert!(run.world().servers().iter().all(|server| server.store.get("x").is_none()));
    assert!(
        !["already voted", "heartbeat", "commitIndex", "next write"].iter().any(|it| text.contains(it)),
        "{text}"
    );
}

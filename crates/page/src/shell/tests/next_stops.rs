//! *Next* stops at the same events in a live run and in its file.

use super::harness::tab::Tab;
use crate::state::run_store::RunStore;
use wavetank_timeline::SeekTarget;

/// Presses *Next* until this time, and returns the numbers of events after the presses that found news.
fn press_until(run: &RunStore, until_us: u64) -> Vec<u64> {
    let mut stops = Vec::new();
    while run.now_us() < until_us {
        while let Some(notice) = run.notices().current() {
            run.notices().dismiss(notice.id);
        }
        run.step_to_next_caption();
        let notice = run.notices().current().map(|it| it.text.to_string()).unwrap_or_default();
        if !notice.starts_with("Nothing new happened") {
            stops.push(run.count_events());
        }
        assert!(stops.len() < 300, "Next never gets there");
    }
    stops
}

/// Enters these lines after one second. Returns the tab, and its number of events.
fn disturb(seed: u64, lines: &str) -> (Tab, u64) {
    let tab = Tab::open(&format!("?seed={seed}"));
    tab.run().pause();
    tab.run_for(1000);
    let leader = tab.run().with_run(|run| run.world().leader().unwrap().node.id().to_string());
    for line in lines.replace("LEADER", &leader).lines() {
        assert!(tab.enter(line), "{line}");
    }
    let from = tab.run().count_events();
    (tab, from)
}

#[test]
fn a_live_run_and_its_file_have_the_same_stops() {
    let faults = [
        "partition S1",
        "partition LEADER",
        "crash LEADER",
        "crash S1 S2 S3",
        "partition S1 S2\nwrite x 1",
        "option preVote on\npause LEADER",
        "disk LEADER stall 2s\nwrite x 1",
        "schedule crash 3s for 1s",
        "workload 2 clients 200ms\ncrash LEADER",
        "rule oneVotePerTerm off\ncrash LEADER",
    ];
    for (seed, lines) in [3, 7, 11].into_iter().flat_map(|seed| faults.map(|lines| (seed, lines))) {
        let (tab, from) = disturb(seed, lines);
        let run = tab.run();
        let live = press_until(&run, 6_000_000);
        run.walkthroughs().open_as_walkthrough(run.recording(), "", Vec::new(), from).unwrap();
        let replayed =
            Vec::from_iter(run.walkthroughs().walkthrough().unwrap().steps.iter().map(|step| step.until));
        assert_eq!(live, replayed, "seed {seed}: {lines}");
    }
}

#[test]
fn next_and_back_pass_over_repeated_timeouts() {
    let (tab, from) = disturb(11, "partition S1");
    let run = tab.run();
    let stops = press_until(&run, 6_000_000);
    assert!((1..=3).contains(&stops.len()), "{stops:?}");

    // No press leads here, so Back has to find the stops itself.
    run.run_for(1000);
    for stop in stops.into_iter().rev().chain([from]) {
        run.step_back();
        assert_eq!(run.count_events(), stop);
    }
}

#[test]
fn one_press_reaches_news_that_is_long_in_coming() {
    let (tab, _) = disturb(7, "");
    tab.run_for(4000);
    tab.perform("crash S2");
    let run = tab.run();
    run.seek(SeekTarget::Time(1_000_000));
    run.finish_seek();
    run.step_to_next_caption();
    assert_eq!(run.now_us(), 5_000_000);
}

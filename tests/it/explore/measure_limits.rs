//! An experiment says what it did not simulate, and its claims about trials hold in their replayed runs.

use super::measure::{measure, parse};
use wavetank::explore::measure::{Experiment, PercentileStatistic, SweepCoverage, SweepResults};
use wavetank::sim::options::presets::{is_system, list_names};
use wavetank::sim::sites::SiteLayout;
use wavetank::timeline::Run;

fn finding(words: &str) -> String {
    measure(words).finding().unwrap().to_string()
}

#[test]
fn what_is_said_of_a_failover_is_true_of_its_replayed_run() {
    for (words, must_have) in [
        ("failover preset=etcd loss.S2-S3=100 limit=5s", "a leader was elected"),
        ("failover preset=etcd sites=4+1 rtt=600 limit=1400", "a leader was elected"),
        ("failover limit=150", "elected no leader"),
    ] {
        let results = measure(&format!("{words} trials=20"));
        let (mut leaderless, mut divided) = (0, 0);
        for trial in (0..20).map(|n| results.replay(0, n).unwrap()) {
            let run = Run::replay(&trial.recording).unwrap();
            let leader = run.world().leader().map(|it| it.node.id());
            let mut running = run.world().servers().iter().filter(|it| it.up);
            assert_eq!(
                trial.value.is_some(),
                leader.is_some() && running.all(|it| it.node.leader() == leader)
            );
            match run.checker().leaders().any(|(term, _)| term.0 > 1) {
                false => leaderless += 1,
                true => divided += usize::from(trial.value.is_none()),
            }
        }

        let text = results.finding().unwrap().to_string();
        assert!(text.contains(must_have), "{text}");
        for (count, claim) in [
            (leaderless, " of 20 trials elected no leader"),
            (divided, " of 20 trials, a leader was elected"),
        ] {
            let stated = text
                .split_once(claim)
                .map_or(0, |(before, _)| before.rsplit(' ').next().unwrap().parse().unwrap());
            assert_eq!(stated, count, "{text}");
        }
    }
}

#[test]
fn a_cluster_that_cannot_elect_a_leader_gets_no_number() {
    for metric in ["availability fault=none", "commit"] {
        for (setting, can_elect) in [
            ("sites=2+2+1 rtt=300 timeout=150", false),
            ("election=20-22", false),
            ("sites=2+2+1 rtt=300 timeout=3000", true),
        ] {
            let results = measure(&format!("{metric} {setting} trials=2"));
            let text = results.finding().unwrap().to_string();
            assert!(results.curves()[0].values().iter().all(|it| it.is_some() == can_elect), "{text}");
            assert_eq!(text.contains("can't elect a leader"), !can_elect, "{text}");
        }
    }
}

#[test]
fn a_write_that_stays_in_the_leaders_site_is_said_to() {
    let says = |sites| {
        finding(&format!("commit trials=2 sites={sites}")).contains("The leader's site has a majority")
    };
    assert_eq!(["3+2", "2+3", "3+2 down=1"].map(says), [true, false, false]);
}

#[test]
fn hashicorp_waits_for_the_leaders_disk_under_each_of_its_names() {
    for name in ["hashicorp", "vault", "consul"] {
        let results = measure(&format!(
            "commit preset={name} servers=3 latency=0.5 clientLatency=0 disk.S1=100 trials=9"
        ));
        let median_us = results.curves()[0].distribution().value(PercentileStatistic::Median).unwrap();
        assert!((100_000..115_000).contains(&median_us), "{median_us}");
        assert!(!results.finding().unwrap().to_string().contains("may differ"));
    }
}

#[test]
fn each_system_says_how_its_model_differs() {
    let mut differences = std::collections::BTreeSet::new();
    for name in list_names() {
        let text = finding(&format!("commit preset={name} trials=1"));
        let said = text.split_once("In the real system, ").map(|it| it.1[..30].to_owned());
        assert_eq!(said.is_some(), is_system(name), "{text}");
        differences.extend(said);
    }
    assert_eq!(differences.len(), 9, "only the names of etcd and of hashicorp share theirs");
}

#[test]
fn a_tail_is_named_where_the_medians_are_the_same() {
    let text = finding("wan");
    assert!(text.split_once("about the same").unwrap().1.contains("99th-percentile"), "{text}");
}

#[test]
fn a_whole_sweep_names_its_best_range() {
    let describe = |words, coverage| {
        SweepResults::new(measure(words), coverage)
            .complete(1, |_| true)
            .describe_best_range()
            .map(String::from)
    };
    // A slow follower delays a write only if the leader needs it.
    let rising = "commit servers=2 latency=20 fsync=0 clientLatency=0 trials=30 slider=disk.S2={0..14} at=7";
    let text = describe(rising, SweepCoverage::WholeCurve).unwrap();
    assert!(text.ends_with("from 0 ms to 4 ms."), "{text}");
    assert_eq!(describe(rising, SweepCoverage::Attempts), None);
    let flat = rising.replace("servers=2", "servers=3");
    assert_eq!(describe(&flat, SweepCoverage::WholeCurve), None);
}

#[test]
fn a_duration_means_the_same_everywhere() {
    assert_eq!(
        parse("availability duration=0.01h").settings(),
        parse("availability duration=36000").settings()
    );
    assert_eq!(SiteLayout::parse("3", Some("0.06/0.08/0.14s"), 5).unwrap().rtt_text(), "60/80/140");
    let range = wavetank::sim::options::number_parsing_and_formatting::range;
    assert!(["1s-2s", "1-2s", "1000ms-2s", "1s-2000"].iter().all(|text| range(text) == range("1000-2000")));
    assert_eq!(
        wavetank::console::parse("disk S1 stall 0.5m").unwrap(),
        wavetank::console::parse("disk S1 stall 30s").unwrap()
    );

    for (text, why) in [
        ("availability\nduration=2h", "10 minutes"),
        ("commit\nservers=3ms", "whole number"),
        ("etcd", "add preset=etcd"),
        ("commit\npreset=wan", "that is an experiment"),
    ] {
        let error = Experiment::parse(text).unwrap_err().to_string();
        assert!(error.contains(why), "{error}");
    }
}

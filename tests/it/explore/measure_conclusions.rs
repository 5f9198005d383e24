//! What an experiment concludes: no difference within chance, true numbers, and what else decided.

use super::measure::{measure, parse};
use wavetank::explore::measure::{ExperimentResults, MeasuredClaim, ResultFocus, preset_names};

fn headline(results: &ExperimentResults) -> String {
    results.headline(&ResultFocus::default()).unwrap().to_string()
}

fn claims_difference(results: &ExperimentResults) -> bool {
    headline(results).contains(" than with ")
}

/// Returns results with these samples as their curves.
fn compare(metric: &str, samples: &[&[Option<u32>]]) -> ExperimentResults {
    let names = ["1", "2", "3", "4", "5", "6"][..samples.len()].join(",");
    let experiment = parse(&format!("{metric} vary=loss={names} trials={}", samples[0].len()));
    let mut results = ExperimentResults::new(experiment.clone());
    for (setting, sample) in experiment.settings().iter().zip(samples) {
        results.add(setting, 1, sample);
    }
    results
}

/// Reads a percentile of a curve from the CSV, in milliseconds or percent.
fn read_percentile(results: &ExperimentResults, curve: usize, percent: usize) -> f64 {
    let csv = results.to_csv();
    let sign = if csv.contains("availability") { -1.0 } else { 1.0 };
    let trials = results.experiment().trials() as usize;
    let cells =
        csv.lines().skip(1 + curve * trials).take(trials).map(|line| line.rsplit(',').next().unwrap());
    let mut costs = Vec::from_iter(cells.map(|cell| cell.parse().map_or(f64::INFINITY, |it: f64| sign * it)));
    costs.sort_by(f64::total_cmp);
    sign * costs[(trials * percent).div_ceil(100) - 1]
}

/// Checks each sentence of the headline against the CSV.
fn check_headline(results: &ExperimentResults) {
    let whole = headline(results);
    let text = whole.strip_prefix("With ").map_or(whole.as_str(), |rest| rest.split_once(": ").unwrap().1);
    let read = |text: &str| {
        let number: f64 = text.split([' ', '%']).next().unwrap().parse().unwrap();
        if text.ends_with(" s") { 1000.0 * number } else { number }
    };
    let check_number = |stated: &str, exact: f64| {
        let (worse_by, step) = if stated.ends_with('%') {
            (exact - read(stated), 0.1)
        } else {
            (read(stated) - exact, exact.max(1.0) / 100.0)
        };
        assert!((-1e-9..=step).contains(&worse_by), "{stated} for {exact} in {text}");
    };

    for sentence in text.trim_end_matches('.').split(". ") {
        let percent = if sentence.contains("99th") || sentence.starts_with("99%") { 99 } else { 50 };
        // The values of the curves whose labels occur in a part of the sentence, in rising order.
        let values_in = |part: &str| {
            let part = format!(" {} ", part.replace(',', ""));
            let named = results
                .curves()
                .iter()
                .enumerate()
                .filter(|(_, it)| part.contains(&format!(" {} ", it.label())));
            let mut values = Vec::from_iter(named.map(|(curve, _)| read_percentile(results, curve, percent)));
            values.sort_by(f64::total_cmp);
            values
        };
        let check_range = |range: &str, values: &[f64]| {
            let (least, most) = range.split_once(" to ").unwrap_or((range, range));
            check_number(least, values[0]);
            check_number(most, values[values.len() - 1]);
        };

        if let Some((better, worse)) = sentence.split_once(" than ") {
            let [better, worse] = [better, worse].map(|part| {
                let (label, stated) = part.trim_end_matches(')').split_once('(').unwrap();
                check_number(stated, values_in(label)[0]);
                read(stated)
            });
            assert!(if sentence.contains("shorter") { better < worse } else { better > worse }, "{text}");
        } else if let Some((_, rest)) = sentence.split_once("about the same with") {
            let values = values_in(rest.split(": ").next().unwrap());
            assert!(values.len() > 1 && values[values.len() - 1] <= 1.17 * values[0], "{values:?} in {text}");
            rest.split(": ").skip(1).for_each(|range| check_range(range, &values));
        } else if let Some((_, stated)) = sentence.split_once("within ").or(sentence.split_once("at least "))
        {
            check_number(stated, read_percentile(results, 0, 99));
        } else if !sentence.ends_with("could be chance") && !sentence.ends_with("be ranked") {
            let (range, labels) = sentence.split_once(" is ").unwrap().1.split_once(" with ").unwrap();
            check_range(range, &values_in(labels));
        }
    }
}

#[test]
fn of_200_comparisons_of_one_setting_at_most_ten_claim_a_difference() {
    let mut claims = 0;
    for (words, trials) in [
        ("failover servers=3", 100),
        ("failover servers=3 election=150-170", 40),
        ("commit servers=3 latency=1-60 loss=5", 100),
        ("availability servers=3 within=250 every=300 duration=1000", 12),
    ] {
        let pool = measure(&format!("{words} trials={}", 200 * trials));
        let mut samples = pool.curves()[0].values().chunks(trials);
        for case in 0..50 {
            let results =
                compare(pool.experiment().name(), &Vec::from_iter(samples.by_ref().take(2 + case % 5)));
            check_headline(&results);
            claims += usize::from(claims_difference(&results));
        }
    }
    println!("{claims} of 200 comparisons claim a difference");
    assert!(claims <= 10, "{claims}");
}

#[test]
fn a_gap_of_a_fifth_in_the_median_is_reported_at_1000_trials() {
    for words in ["failover servers=3", "commit servers=3 latency=1-60"] {
        let pool = measure(&format!("{words} trials=6000"));
        for count in 2..=6 {
            let mut samples = Vec::from_iter(pool.curves()[0].values().chunks(1000).take(count));
            let slower = Vec::from_iter(samples[count - 1].iter().map(|value| value.map(|us| us / 5 * 6)));
            samples[count - 1] = &slower;
            let text = headline(&compare(pool.experiment().name(), &samples));
            assert!(
                text.starts_with("Median") && text.contains(&format!("than with {count}% loss")),
                "{text}"
            );
        }
    }
}

#[test]
fn every_headline_is_true_of_its_csv() {
    for name in preset_names() {
        check_headline(&measure(&format!("{name} trials=8")));
    }
    for (words, expected) in [
        ("commit servers=3 latency=0.1-0.3 fsync=100 timeout=1000 trials=100", "finish within 101 ms."),
        (
            "commit vary=servers=3,5,7 latency=10 fsync=1 trials=50",
            "about the same with 3 servers, 5 servers and 7 servers: 41 ms.",
        ),
        ("commit vary=servers=1,3,5 trials=50", "It is about the same with 3 servers and 5 servers."),
        ("failover servers=3 vary=election=150-300,150-320", "about the same"),
        ("commit vary=loss=0,3", "The 99th-percentile write time is shorter with 0% loss"),
        ("wan at=200 trials=8", "With timeout 200–400 ms: Median"),
        ("failover vary=timeout=100,1000 trials=2", "could be chance"),
        ("availability servers=3 vary=timeout=3s,5s heartbeat=500 duration=60s trials=12", "can't be ranked"),
    ] {
        let results = measure(words);
        check_headline(&results);
        assert!(headline(&results).contains(expected), "{words}: {}", headline(&results));
    }
    assert!(!headline(&measure("commit trials=99")).contains("99%"));
}

#[test]
fn what_else_decided_a_result_is_named_with_the_parameter_to_change() {
    for (words, expected) in [
        ("availability within=10 latency=1 fault=none trials=1", "limit of 200,000 events. Lower “duration”"),
        (
            "failover timers=fresh election=1 latency=1 limit=600000 trials=1",
            "limit of 200,000 events. Lower “limit”",
        ),
        (
            "failover limit=50 trials=3",
            "3 of 3 trials elected no leader before the limit of 50 ms. Raise “limit”.",
        ),
        ("failover servers=3 election=1000 heartbeat=100 trials=3", "timeout=1000 makes them random"),
        (
            "commit latency=200 timeout=4s clientTimeout=50 trials=3",
            "gave up in 3 of 3 trials. Raise “clientAttempts”.",
        ),
        ("commit loss=20 trials=20", "timeout of 600 ms and sent the write again. Set clientLoss=0"),
        ("failover vary=limit=40,50,5000 trials=3", "50 ms. Results with limit 40 ms are affected too."),
        ("failover vary=limit=30,40,50 trials=3", "50 ms. 2 more settings are affected."),
        ("failover loss=100 trials=1", "limit of 10 s. Lower “loss”"),
        ("commit latency=31 trials=1", "round trip of 62 ms. Set clientLatency=0"),
        (
            "commit sites=3 rtt=600 leader=C limit=1s trials=3",
            "had to step down in 3 of 3 trials. Raise “timeout”.",
        ),
        ("availability sites=3 fault=cutSite checkQuorum=no trials=1", "cut off. With checkQuorum=yes"),
        ("availability sites=3 fault=crashSite preset=etcd trials=1", "later faults missed the leader"),
        ("failover sites=3 rtt=600 trials=1", "take longer than the election timeout. Raise “timeout”."),
        ("availability fault=none sites=3 rtt=300 timeout=2s sessions=yes trials=1", "opens a session"),
        ("availability clientTimeout=600 trials=1", "Lower “clientTimeout”."),
        ("availability within=30 fault=none duration=300 trials=1", "deadline of 30 ms. Raise “within”."),
        (
            "availability vary=timeout=100,20s heartbeat=50 trials=2",
            "With timeout 20000–40000 ms: 6 of 8 faults were skipped because there was no leader",
        ),
    ] {
        let results = measure(words);
        let finding = results.finding().unwrap().to_string();
        assert!(finding.contains(expected), "{words}: {finding}");
        assert_eq!(results.reused_for(results.experiment().clone()), results);
    }
}

#[test]
fn by_default_raft_decides() {
    for words in [
        "failover servers=3 timeout=10000",
        "commit servers=3 timeout=20s latency=4s clientLatency=0",
        "availability vary=fault=crashLeader,transfer,stallDisk,pause",
        "cluster-size",
        "packet-loss",
    ] {
        let results = measure(&format!("{words} trials=5"));
        let caveats = Vec::from_iter(results.caveats(&ResultFocus::default()).iter().map(|it| it.name()));
        assert_eq!(caveats, (words == "cluster-size").then_some("measure-no-load").as_slice(), "{words}");
    }

    let means = |words: &str| {
        let results = measure(&format!("availability latency=0.5 vary=timeout=50,250,1000 trials=3 {words}"));
        [0, 1, 2].map(|curve| results.curves()[curve].distribution().mean().unwrap())
    };
    assert!(matches!(means(""), [1_000_000, 950_000..=1_000_000, 0..900_000]), "{:?}", means(""));
    assert_eq!(means("defaults=1")[..2], [845_000; 2]);
}

#[test]
fn a_lessons_headline_states_the_number_that_it_asks_about() {
    let results = measure("commit fsync=0.99 vary=latency=10,20,30 trials=2");
    for (goal, answer, expected, target) in [
        (
            "worst(2) <= 90",
            "median(1) > 1",
            "The worst write time is 81 ms with latency 20 ms.",
            Some(0..=90_000),
        ),
        (
            "121 > mean(3) and mean(3) >= 5",
            "",
            "Mean write time is 120.99 ms with latency 30 ms.",
            Some(5000..=120_999),
        ),
        ("unfinished(1) = 0", "", "The number of unfinished trials is 0 of 2 with latency 10 ms.", None),
        (
            "",
            "best(2) > 1 and median(3) < median(1)",
            "Median write time is 41 ms with latency 10 ms and 121 ms with latency 30 ms.",
            None,
        ),
    ] {
        let [goals, answers] =
            [goal, answer].map(|text| Vec::from_iter(MeasuredClaim::parse(text, results.experiment())));
        let focus = ResultFocus::for_lesson_step(&goals, &answers);
        assert_eq!(
            (results.headline(&focus).unwrap().to_string().as_str(), focus.target()),
            (expected, target)
        );
    }
}

#[test]
fn a_slider_at_a_compared_setting_does_not_count_it_twice() {
    let fixed = "commit vary=loss=0,20 trials=40";
    assert_eq!(measure(&format!("{fixed} slider=loss={{0..50}} at=20")).finding(), measure(fixed).finding());
}

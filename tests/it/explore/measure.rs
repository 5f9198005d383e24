//! Experiments against published figures, a formula, and replays of their own trials.

use wavetank::explore::measure::{
    CumulativePlot, Experiment, ExperimentResults, MeasuredClaim, PercentileStatistic, PlotPoint,
    TRIAL_EVENTS_MAX, TrialDistribution, TrialMetric, TrialRun, preset_names,
};
use wavetank::raft::{MessageBody, RoleName};
use wavetank::sim::{Action, Event, EventKind, PacketContent, RequestOutcome};
use wavetank::timeline::{Recording, Run};

pub(super) fn parse(words: &str) -> Experiment {
    Experiment::parse(&words.replace(' ', "\n")).unwrap_or_else(|why| panic!("{words}: {why}"))
}

pub(super) fn measure(words: &str) -> ExperimentResults {
    ExperimentResults::new(parse(words)).complete(1, |_| true)
}

fn distributions(words: &str) -> Vec<TrialDistribution> {
    measure(words).curves().iter().map(|curve| curve.distribution()).collect()
}

#[test]
fn the_wan_means_are_within_a_tenth_of_the_dissertations() {
    for (distribution, published_us) in distributions("wan vary=down=1,2").iter().zip([475_000, 650_000]) {
        let mean_us = distribution.mean().unwrap();
        assert!(mean_us.abs_diff(published_us) <= published_us / 10, "{mean_us}");
    }
}

#[test]
fn figure_16_shows_what_randomness_buys() {
    assert_eq!(distributions("figure-16 election=150 trials=100")[0].unfinished(), 100, "none within 10 s");
    let [narrow, wide] = &distributions("figure-16 vary=election=150-155,150-200")[..] else { panic!() };
    assert!(narrow.unfinished() == 0 && narrow.value(PercentileStatistic::Median) < Some(500_000));
    assert!(
        wide.value(PercentileStatistic::Worst).unwrap()
            < narrow.value(PercentileStatistic::Worst).unwrap() / 3
    );
}

#[test]
fn a_commit_takes_two_round_trips_and_the_disks_that_it_waits_for() {
    for (latency_ms, disk_ms) in [(1, 0), (7, 3), (20, 11)] {
        for (more, messages, writes) in [
            ("servers=1", 2, 1),
            ("servers=3", 4, 1),
            ("servers=9 down=4", 4, 1),
            ("window=8", 4, 1),
            // Opening the session counts neither towards the time nor towards its limit.
            ("sessions=yes limit=100", 4, 1),
            ("writeBeforeSend=yes", 4, 2),
        ] {
            let results = measure(&format!("commit latency={latency_ms} fsync={disk_ms} trials=40 {more}"));
            let expected_us = 1000 * (messages * latency_ms + writes * disk_ms);
            assert_eq!(
                results.curves()[0].values(),
                [Some(expected_us); 40],
                "{latency_ms} {disk_ms} {more}"
            );
        }
    }
}

/// Writes a trial's recording as JSON, reads and replays it, and returns all events and the run.
pub(super) fn replay(trial: &TrialRun) -> (Vec<Event>, Run) {
    let run = Run::replay(&Recording::from_json(&trial.recording.to_json()).unwrap()).unwrap();
    assert_eq!(run.events().len() as u64, run.world().events());
    assert_eq!(run.violations(), []);
    (run.events().iter().map(|event| (**event).clone()).collect(), run)
}

/// A trial's value, read from its events without the code that measured it.
fn read_value(metric: TrialMetric, trial: &TrialRun) -> u64 {
    let (events, run) = replay(trial);
    let first = &events[trial.from as usize];
    let mut answers = events.iter().filter_map(|event| event.finished.as_ref());
    match metric {
        TrialMetric::Failover => {
            let is_crash = matches!(first.what, EventKind::Acted { action: Action::Crash { .. }, .. });
            assert!(is_crash || trial.from == 0);
            let leader = &run.world().leader().unwrap().node;
            let hears = |event: &&Event| {
                let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else {
                    return false;
                };
                message.term == leader.term() && matches!(message.body, MessageBody::AppendEntries { .. })
            };
            let others =
                run.world().servers().iter().filter(|it| it.up && it.summary().role != RoleName::Leader);
            let heard = others.map(|it| events.iter().filter(hears).find(|e| e.server == Some(it.node.id())));
            heard.map(|event| event.unwrap().at_us).max().unwrap() - if is_crash { first.at_us } else { 0 }
        }
        TrialMetric::Commit => {
            assert!(matches!(first.what, EventKind::Acted { action: Action::Submit { .. }, .. }));
            answers.next().unwrap().returned_us - first.at_us
        }
        _ => {
            let due = events
                .iter()
                .filter(|it| matches!(it.what, EventKind::Ticked { .. }) && it.at_us <= 6_000_000);
            let punctual = answers.filter(|it| {
                matches!(it.outcome, RequestOutcome::Done(_))
                    && it.called_us <= 6_000_000
                    && it.returned_us - it.called_us < 500_000
            });
            punctual.count() as u64 * 1_000_000 / due.count() as u64
        }
    }
}

#[test]
fn a_hundred_points_open_runs_with_exactly_their_values() {
    for words in [
        "figure-16 vary=election=150-155,150-300 trials=50",
        "wan logs=uneven preVote=yes trials=50",
        "failover down=2 loss=20 noop=yes vary=servers=5,9 trials=50",
        "commit vary=loss=0,10 trials=50",
        "availability duration=6000 every=2500 loss=3 vary=fault=crashLeader,partition,ring,pause trials=8",
    ] {
        let results = measure(words);
        let plot = CumulativePlot::new(&results, 800.0, 400.0);
        for n in 0..20 {
            let point = plot.find_nearest(f64::from(n * 331 % 800), f64::from(n * 173 % 400)).unwrap();
            let plotted = plot.distributions()[point.curve].get(point.rank).unwrap();
            let trial = results.replay(point.curve, plotted.trial).unwrap();
            assert_eq!(trial.value, plotted.value);
            let read = read_value(results.experiment().metric(), &trial);
            assert_eq!(Some(read), plotted.value.map(u64::from), "{words}: {point:?}");
        }
    }
}

#[test]
fn an_outage_opens_just_before_its_fault() {
    let results = measure("availability duration=6000 every=4050 clientTimeout=600 trials=5");
    for trial in (0..5).map(|trial| results.replay(0, trial).unwrap()) {
        let opened_us = replay(&trial).0[trial.from as usize].at_us;
        assert!((3_800_000..=4_050_000).contains(&opened_us), "{opened_us}");
    }
}

#[test]
fn uneven_logs_keep_two_survivors_from_winning() {
    let results = measure("figure-16 election=150-300 trials=60");
    let winner =
        |trial| replay(&results.replay(0, trial).unwrap()).1.world().leader().unwrap().node.id().number();
    assert_eq!(Vec::from_iter(std::collections::BTreeSet::from_iter((0..60).map(winner))), [4, 5]);
}

#[test]
fn a_trial_ends_at_its_limit_of_events_and_is_counted() {
    let results = measure("failover timers=fresh election=1 latency=1 limit=600000 trials=1");
    let run = Run::replay(&results.replay(0, 0).unwrap().recording).unwrap();
    assert_eq!(run.world().events(), TRIAL_EVENTS_MAX);
    assert_eq!(results.curves()[0].distribution().unfinished(), 1);
    assert!(results.to_csv().ends_with("servers=5,1,false,\n") && results.to_svg().contains(">unfinished<"));
}

#[test]
fn an_operators_words_mean_the_same_as_ours() {
    for (theirs, ours) in [
        ("timeout=150-300", "election=150-300"),
        ("election-timeout=1s\nheartbeat-interval=100ms # etcd's flags", "timeout=1000\nheartbeat=100"),
        ("latency=10ms-15ms\ndisk=500us\nlimit=1 min", "fsync=0.5\nlimit=60000"),
        ("vary=election=1-2s,500ms-1s", "vary=election=1000-2000,500-1000"),
        ("latency S4 S1 10ms\ndisk S3 100ms", "latency.S1-S4=10\ndisk.S3=100"),
        ("preVote=no\npreset=etcd", "preset=etcd\npreVote=no\nheartbeat=100\nelection=1000-1900"),
        ("rtt=0.1s\nsites=2\nservers=3", "sites=2+1\nrtt=100\nlatency=0.5"),
    ] {
        let [one, other] =
            [theirs, ours].map(|lines| Experiment::parse(&format!("commit\n{lines}")).unwrap());
        assert_eq!(one.settings(), other.settings(), "{theirs}");
        assert_eq!(Experiment::parse(&one.text()).unwrap().settings(), one.settings());
    }
}

#[test]
fn the_clients_timeout_is_named_once_if_a_write_can_get_lost() {
    for (words, expected) in [
        ("availability vary=timeout=50,150", &["63 ms"][..]),
        ("availability clientTimeout=100", &["100 ms"]),
        ("availability latency=100", &["201 ms"]),
        ("commit vary=loss=0,5", &["600 ms"]),
        ("availability vary=clientTimeout=100,200", &[]),
        ("availability fault=none", &[]),
        ("commit", &[]),
        ("failover loss=5", &[]),
    ] {
        let conditions = ExperimentResults::new(parse(words)).conditions();
        let named: Vec<&str> =
            conditions.split(" · ").filter_map(|it| it.strip_prefix("client timeout ")).collect();
        assert_eq!(named, expected, "{words}");
    }
}

#[test]
fn a_claim_takes_the_units_of_its_metric() {
    let [commit, availability] = ["commit trials=1", "availability trials=1"].map(measure);
    let claim = |bound| MeasuredClaim::parse(&format!("p99(1) < {bound}"), commit.experiment()).unwrap();
    for bound in ["1.5s", "1.5 s", "1500 ms", "1500000us"] {
        assert_eq!(claim(bound), claim("1500"));
    }
    assert!(MeasuredClaim::parse("p99(1) < 1.5s", availability.experiment()).is_err());
}

#[test]
fn unfinished_trials_count_in_percentiles_and_prove_nothing() {
    let results = measure("commit loss=30 limit=300 trials=100");
    let distribution = results.curves()[0].distribution();
    assert!((51..100).contains(&distribution.unfinished()), "{}", distribution.unfinished());
    assert_eq!([distribution.value(PercentileStatistic::Median), distribution.mean()], [None; 2]);
    let holds = |text| MeasuredClaim::parse(text, results.experiment()).unwrap().holds(&results);
    assert_eq!(["median(1) > 1", "median(1) < 1000", "unfinished(1) > 50"].map(holds), [false, false, true]);
    assert!(
        results
            .finding()
            .unwrap()
            .to_string()
            .contains("of 100 trials got no answer before the limit of 300 ms.")
    );
}

#[test]
fn the_values_do_not_depend_on_threads_or_on_what_was_known() {
    let all = measure("failover vary=timeout=50,150 trials=100");
    assert_eq!(ExperimentResults::new(all.experiment().clone()).complete(5, |_| true), all);
    for earlier in ["failover timeout=150 trials=37", "failover timeout=150 trials=37 seed=2"] {
        assert_eq!(measure(earlier).reused_for(all.experiment().clone()).complete(2, |_| true), all);
    }
}

#[test]
fn own_lines_replace_those_of_a_preset() {
    for (words, settings, slider_curve) in [
        ("figure-16", 6, Some(5)),
        ("figure-16 vary=servers=3,5", 2, None),
        ("figure-16 timeout=100", 1, None),
        ("wan down=1", 1, Some(0)),
        ("wan at=500", 3, None),
    ] {
        let experiment = parse(words);
        assert_eq!(
            (experiment.settings().len(), experiment.slider_curve()),
            (settings, slider_curve),
            "{words}"
        );
        assert_eq!(Experiment::parse(&experiment.expanded()).unwrap().settings(), experiment.settings());
    }

    for (words, timings) in
        [("preset=etcd", "1000–1900 ms · heartbeat 100 ms"), ("timeout=40", "40–80 ms · heartbeat 20 ms")]
    {
        let conditions = ExperimentResults::new(parse(&format!("packet-loss {words}"))).conditions();
        assert!(conditions.contains(timings), "{conditions}");
    }
}

#[test]
fn what_makes_no_sense_is_refused_with_its_cause() {
    for (words, line, cause) in [
        ("", 1, "The experiments are failover, commit and availability"),
        ("failover electoin=5", 2, "Did you mean “election”?"),
        ("failover election=300-150", 1, "reversed"),
        ("failover election=soon", 2, "election cannot be “soon”: enter a range"),
        ("failover down=3", 1, "With 3 of 5 servers down, no majority is left."),
        ("failover vary=servers=5,2", 1, "With 1 of 2 servers down"),
        ("failover slider=down={1..3}", 1, "With 3 of 5 servers down"),
        ("failover down=0", 1, "add timers=fresh"),
        ("failover heartbeat=150", 1, "no stable leader"),
        ("failover fault=crash", 2, "“fault” has no effect on failover"),
        ("failover trials=1000001", 2, "use 1 to 1,000,000"),
        ("failover trials=0", 2, "use 1 to"),
        ("failover timeout=5 vary=election=1,2", 3, "“election” is given twice"),
        ("failover vary=loss=1,2,3,4,5,6,7", 1, "Compare at most 6"),
        ("failover vary=loss", 2, "Name a parameter and its values"),
        ("failover slider=loss={5..5}", 2, "rising range"),
        ("failover at=3", 2, "no slider"),
        ("availability duration=5000", 1, "longer than “every”"),
        ("availability fault=ring servers=3", 1, "at least 4 servers"),
        ("availability within=0", 2, "enter a time from 1 ms to 10 minutes"),
        ("commit banana=1", 2, "clientLatency and clientLoss."),
        ("commit preset=banana", 2, "etcd"),
        ("commit limit=10days", 2, "limit cannot be “10days”"),
        ("commit defaults=3", 2, "use 1 or 2"),
        ("commit rtt=60", 2, "it needs sites"),
        ("commit sites=2 leader=C", 1, "There is no site C"),
        ("commit sites=3+2 down=A", 1, "With 3 of 5 servers down"),
        ("commit sites=3 down=A leader=A", 1, "can't be in the site that is down"),
        ("commit disk.S6=1", 1, "There is no S6"),
        ("commit disk.S1=9-1", 2, "reversed"),
        ("commit latency.S1=5", 2, "Write latency.S1-S4=10"),
        ("commit loss.S1-S2=1 loss.S2-S1=2", 3, "“loss.S1-S2” is given twice"),
        ("availability sites=2 site=B", 1, "fault=crashSite"),
        ("availability sites=1 fault=cutSite", 1, "at least two sites"),
        ("availability sites=3 down=A fault=crashSite", 1, "already down"),
        ("commit sites=1 vary=rtt=10,200", 1, "rtt needs at least two sites"),
        ("failover timers=fresh down=0 leader=S2", 1, "nobody leads at first"),
        ("commit vary=defaults=1,2", 2, "can't be varied"),
        ("commit servers=10", 1, "use 1 to 9"),
    ] {
        let error = Experiment::parse(&words.replace(' ', "\n")).unwrap_err();
        assert!(error.line == line && error.to_string().contains(cause), "{words}: {}: {error}", error.line);
    }
}

#[test]
fn values_grow_to_the_right_also_where_more_is_better() {
    for words in ["commit trials=8", "availability duration=6000 every=2500 trials=8"] {
        let plot = CumulativePlot::new(&measure(words), 800.0, 400.0);
        let values = [0, 7].map(|rank| plot.distributions()[0].get(rank).unwrap().value);
        let places = [0, 7].map(|rank| plot.locate(PlotPoint::new(0, rank)).unwrap().0);
        assert_ne!(values[0], values[1], "{words}");
        assert_eq!(values[0] < values[1], places[0] < places[1], "{words}");
    }
}

#[test]
fn every_point_of_every_preset_lies_within_the_plot_and_every_curve_has_a_label() {
    let extremes =
        ["commit latency=0 fsync=0", "availability fault=none duration=1000", "commit loss=100 limit=100"];
    for words in preset_names().chain(extremes) {
        let results = measure(&format!("{words} trials=4"));
        for (width, height) in [(300.0, 150.0), (1000.0, 480.0)] {
            let plot = CumulativePlot::new(&results, width, height);
            let svg = plot.to_svg();
            for (index, curve) in results.curves().iter().enumerate() {
                assert!(
                    svg.contains(&format!(">{}</text>", curve.label())) && !svg.contains("NaN"),
                    "{words}"
                );
                for (x, y) in (0..4).map(|rank| plot.locate(PlotPoint::new(index, rank)).unwrap()) {
                    assert!((0.0..=width).contains(&x) && (0.0..=height).contains(&y), "{words}: {x} {y}");
                }
            }
        }
    }
}

#[test]
fn a_parameter_may_lose_its_effect_at_one_end_of_the_slider() {
    let moved = parse("failover timers=fresh leader=S2 slider=down={0..2} at=1").with_slider_at("0").unwrap();
    assert_eq!(Experiment::parse(&moved.text()).unwrap().settings(), moved.settings());
}

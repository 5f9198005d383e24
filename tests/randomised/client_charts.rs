//! Holds the chart of clients' requests against a plain map, and against trying every order.

use crate::common::{least, seeds};
use crate::story::{play, sample};
use rand::rngs::Xoshiro256PlusPlus as Random;
use rand::{RngExt, SeedableRng};
use std::collections::BTreeMap;
use wavetank::check::history::{ClientHistory, HistoryOperation, OperationReturn};
use wavetank::check::imported_history_data::ImportedHistory;
use wavetank::check::linearizability::{LinearizabilityLimits, judge};
use wavetank::kv::{KvOutput, Op};
use wavetank::layout::history::{HistoryChart, OperationBarStatus, OrderVerdict, Request, RunHistory};
use wavetank::learn::{lesson::parse, scenario};
use wavetank::raft::Rules;
use wavetank::sim::Setup;

type Values = BTreeMap<String, String>;

fn apply(values: &mut Values, op: &Op) -> KvOutput {
    let key = op.key().unwrap().to_owned();
    let old = values.remove(&key);
    let (new, output) = match op.clone() {
        Op::Put { value, .. } => (Some(value), KvOutput::Done),
        Op::Append { value, .. } => (Some(old.unwrap_or_default() + &value), KvOutput::Done),
        Op::Delete { .. } => (None, KvOutput::Done),
        Op::Cas { expect, value, .. } if expect == old => {
            (Some(value), KvOutput::Cas { swapped: true, was: old })
        }
        Op::Cas { .. } => (old.clone(), KvOutput::Cas { swapped: false, was: old }),
        _ => (old.clone(), KvOutput::Value(old)),
    };
    values.extend(new.map(|new| (key, new)));
    output
}

fn gives_answer(values: &mut Values, operation: &HistoryOperation) -> bool {
    let output = apply(values, &operation.op);
    operation.done.as_ref().is_none_or(|done| done.answer == output.into())
}

/// Makes overlapping requests, of which some get no answer. If `lies`, some reads get a random one.
fn make_history(random: &mut Random, count: u64, lies: bool) -> Vec<HistoryOperation> {
    let mut values = Values::new();
    let mut make = |n: u64| {
        let key = String::from("x");
        let value = random.random_range(0..3).to_string();
        let op = match random.random_range(0..9) {
            0..=2 => Op::put(key, &value),
            3 => Op::Append { key, value: value.clone() },
            4 => Op::Cas { key, expect: Some("1".into()), value: value.clone() },
            5 => Op::Delete { key },
            _ => Op::get(key),
        };
        let answer = match apply(&mut values, &op) {
            KvOutput::Value(_) if lies && random.random_ratio(1, 2) => KvOutput::Value(Some(value)),
            output => output,
        };
        let effect_us = 100 + 10 * n;
        let done = OperationReturn { at_us: effect_us + random.random_range(1..20), answer: answer.into() };
        HistoryOperation {
            client: n as u32 % 4 + 1,
            op,
            call_us: effect_us - random.random_range(1..20),
            done: random.random_ratio(9, 10).then_some(done),
        }
    };
    let mut operations: Vec<_> = (0..count).map(&mut make).collect();
    operations.sort_by_key(|it| it.call_us);
    operations
}

fn as_run(operations: &[HistoryOperation]) -> RunHistory {
    let requests = operations
        .iter()
        .map(|it| Request { end: it.done.as_ref().map(|done| done.at_us), ..Request::default() });
    RunHistory { operations: operations.into(), requests: requests.collect(), is_whole: true, known_from: 0 }
}

fn draw_run(history: &RunHistory, key: &str) -> HistoryChart {
    let order = history.find_order(key);
    history.draw(&order, &history.list_drawn(&order), 9000.0, 9000.0)
}

/// Draws a history as a run's, and as a file's.
fn draw_both(operations: &[HistoryOperation]) -> [HistoryChart; 2] {
    let file = ImportedHistory::of(ClientHistory(operations.into()));
    [
        draw_run(&as_run(operations), "x"),
        HistoryChart::of_file(&file, &judge(&file.history, LinearizabilityLimits::default(), |_| true)),
    ]
}

/// Returns the operations of the dots from left to right, as a reader would find them: by the bar that each lies in.
fn read_dots(chart: &HistoryChart) -> Vec<usize> {
    let mut points = chart.diagram.points.clone();
    points.sort_by(|one, other| one.x.total_cmp(&other.x));
    let find_bar = |x, y| chart.diagram.bars.iter().position(|bar| bar.y == y && bar.from < x && x < bar.to);
    points.iter().map(|it| chart.operations[find_bar(it.x, it.y).expect("a dot lies in a bar")]).collect()
}

#[test]
fn each_dot_lies_in_its_bar_and_their_order_gives_every_answer_on_a_plain_map() {
    for seed in 0..1000 {
        let operations = make_history(&mut Random::seed_from_u64(seed), 1 + seed % 30, false);
        for chart in draw_both(&operations) {
            let order = read_dots(&chart);
            let values = &mut Values::new();
            assert!(order.iter().all(|at| gives_answer(values, &operations[*at])), "seed {seed}");
            for (at, operation) in operations.iter().enumerate() {
                let dots = order.iter().filter(|it| **it == at).count();
                assert!(dots == 1 || dots == 0 && operation.done.is_none(), "seed {seed}");
            }
        }
    }
}

fn has_order(values: &Values, rest: &[HistoryOperation]) -> bool {
    let first_answer_us = rest.iter().filter_map(|it| Some(it.done.as_ref()?.at_us)).min();
    first_answer_us.is_none_or(|limit_us| {
        (0..rest.len()).filter(|n| rest[*n].call_us < limit_us).any(|n| {
            let mut values = values.clone();
            gives_answer(&mut values, &rest[n]) && has_order(&values, &[&rest[..n], &rest[n + 1..]].concat())
        })
    })
}

#[test]
fn an_answer_is_marked_exactly_when_trying_all_orders_finds_none() {
    let mut wrong = 0;
    for seed in 0..1000 {
        let operations = make_history(&mut Random::seed_from_u64(seed), 2 + seed % 7, true);
        let is_wrong = !has_order(&Values::new(), &operations);
        wrong += usize::from(is_wrong);
        for chart in draw_both(&operations) {
            assert_eq!(chart.diagram.stuck_at().is_some(), is_wrong, "seed {seed}");
            assert_eq!(read_dots(&chart), chart.order, "seed {seed}");
        }
    }
    assert!((200..800).contains(&wrong), "{wrong}");
}

#[test]
fn the_end_of_a_long_history_is_explained_without_its_beginning() {
    for seed in 0..100 {
        let order = as_run(&make_history(&mut Random::seed_from_u64(seed), 120, false)).find_order("x");
        assert_eq!((order.verdict, order.anchor.is_some()), (OrderVerdict::Explained, true), "seed {seed}");
    }
}

fn done(op: Op, call_us: u64, at_us: u64, answer: KvOutput) -> HistoryOperation {
    HistoryOperation { client: 0, op, call_us, done: Some(OperationReturn { at_us, answer: answer.into() }) }
}

#[test]
fn a_search_that_gives_up_marks_nothing() {
    let append = |length| Op::Append { key: "x".into(), value: "x".repeat(length) };
    // No subset of the even lengths adds up to the odd one, and the search has to try them all.
    let mut operations =
        vec![done(append(1), 0, 1, KvOutput::Done), done(Op::put("x", ""), 10, 99, KvOutput::Done)];
    operations.extend((1..=30).map(|n| done(append(2 * n), 10, 99, KvOutput::Done)));
    operations.push(done(Op::get("x"), 100, 101, KvOutput::Value(Some("x".repeat(465)))));

    assert_eq!(as_run(&operations).find_order("x").verdict, OrderVerdict::TooHard);
    let file = ImportedHistory::of(ClientHistory(operations.clone()));
    let report = judge(
        &file.history,
        LinearizabilityLimits { steps: 1000, ..LinearizabilityLimits::default() },
        |_| true,
    );
    for chart in [draw_run(&as_run(&operations), "x"), HistoryChart::of_file(&file, &report)] {
        assert_eq!((chart.diagram.stuck_at(), chart.diagram.points.len()), (None, 0));
    }
}

#[test]
fn with_all_rules_on_only_stale_local_reads_are_marked_however_little_the_run_remembers() {
    let mut marks = 0;
    for seed in 0..seeds(1000) {
        let mut run = play(sample(seed, 6_000_000, Rules::ALL_ON), |_, _| {});
        for keep in [usize::MAX, 500, 60] {
            run.keep_events(keep);
            let history = RunHistory::of_run(&run, true);
            let keys =
                std::collections::BTreeSet::from_iter(history.operations.iter().filter_map(|it| it.op.key()));
            for key in keys {
                for at in history.find_order(key).marked {
                    assert!(
                        history.requests[at].is_reported,
                        "seed {seed}, {keep}: {:?}",
                        history.operations[at]
                    );
                    marks += 1;
                }
                let chart = draw_run(&history, key);
                assert_eq!(read_dots(&chart), chart.order, "seed {seed}");
            }
        }
    }
    assert!(marks >= least(100), "{marks}");
}

#[test]
fn a_resent_write_is_judged_by_the_options_of_its_time() {
    let twice = "increment n; until applied(S1) = 3; drop S1 C1; wait 2s";
    let table = [
        ("put a 1", "option sessions on", OrderVerdict::Explained),
        ("put a 1", "option clientTimeout 9s", OrderVerdict::Explained),
        ("option sessions on; rule sessions off", "option sessions off", OrderVerdict::Unexplained),
    ];
    for (before, after, verdict) in table {
        let commands = format!("timeout S1; {before}; put b 1; {twice}; {after}").replace("; ", "\n");
        let mut run = scenario::play(&commands, &Setup::new(3, 1)).unwrap().run;
        assert_eq!(run.world().servers()[0].store.get("n"), Some("2"));
        assert_eq!(RunHistory::of_run(&run, true).find_order("n").verdict, verdict, "{after}");
        run.keep_events(10);
        let is_marked = !RunHistory::of_run(&run, true).find_order("n").marked.is_empty();
        assert!(!is_marked || verdict == OrderVerdict::Unexplained, "{after}");
    }
}

#[test]
fn an_unanswered_try_begins_with_its_request() {
    let commands = "timeout S1\nput a 1\nincrement n\nuntil applied(S1) = 2\ndrop S1 C1\nwait 2s";
    let run = scenario::play(commands, &Setup::new(3, 1)).unwrap().run;
    let bars = draw_run(&RunHistory::of_run(&run, true), "n").diagram.bars;
    assert!(bars[2].words.contains("unanswered") && bars[2].from == bars[1].from, "{bars:?}");
}

#[test]
fn a_refused_swap_is_not_called_confirmed() {
    let swap = Op::Cas { key: "x".into(), expect: Some("5".into()), value: "6".into() };
    let operations = [
        done(Op::put("x", "1"), 0, 99, KvOutput::Done),
        done(swap, 1, 2, KvOutput::Cas { swapped: false, was: Some("1".into()) }),
        done(Op::get("x"), 3, 4, KvOutput::Value(None)),
    ];
    let chart = draw_run(&as_run(&operations), "x");
    assert!(chart.figure.labels().any(|it| it.text.ends_with("✕ 1 had ended")));
}

#[test]
fn a_stale_local_read_is_marked_with_the_write_that_it_missed() {
    let start = "S1:L1 / S2:F1 / S3:F1\nput x 1\nwait 200ms\npartition S1 | S2 S3\nwait 1s\nclient S2 put x 2\nwait 200ms\n\
                 client S1 get x --mode local\nclient S1 put x 3\nwait 9s";
    let mut run =
        parse(&format!("# A\nminutes: 1\n\nA.\n\n```start\n{start}\n```\n")).unwrap().opening(0).unwrap();
    // The clients remember their requests after the trace has forgotten them.
    for keep in [20_000, 10] {
        run.keep_events(keep);
        let chart = draw_run(&RunHistory::of_run(&run, true), "x");
        let bars = Vec::from_iter(chart.diagram.bars.iter().map(|bar| (bar.words.as_str(), bar.look)));
        use OperationBarStatus::{Open, Returned, Stuck};
        assert_eq!(
            bars,
            [("x = 1 ✓", Returned), ("x = 2 ✓", Returned), ("get x → 1", Stuck), ("x = 3 (no answer)", Open)]
        );
        assert!(chart.figure.labels().any(|it| it.text == "began after x = 2 was confirmed"));
    }
}

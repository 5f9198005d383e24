//! Native benchmarks of the simulator. Compared variants run in turns, so that load on the machine affects
//! them equally. Each figure is a median with its range.

use std::collections::BTreeSet;
use std::hint::black_box;
use std::sync::Arc;
use std::time::Instant;
use wavetank::check::PropertyChecker;
use wavetank::check::goal::Goal;
use wavetank::explore::{SearchConfig, SearchStepGranularity, search, threads};
use wavetank::import::{ClusterLogView, StreamingLogImporter, merge_files};
use wavetank::raft::{
    Configuration, DurableState, Effect, Entries, Guard, GuardObserver, HeartbeatRound, Index, Input,
    Message, MessageBody, Node, Rules, ServerId, Term, Unobserved,
};
use wavetank::sim::{Event, RandomSamplePurpose, Seed, ServerSummary, Setup, SimOptions, World, sample};
use wavetank::timeline::{Run, RunDriver, SeekTarget, StartState, Timeline};

/// How often each variant is measured.
const ROUNDS: u64 = 9;
/// The number of states at which a search stops.
const STATES: u64 = 3_000_000;
/// Simulated seconds of each run.
const SECONDS: u64 = 1500;

fn main() {
    match std::env::args().nth(1).as_deref() {
        Some("search") => return bench_searches(),
        Some("seek") => return bench_seeks(),
        Some("open") => return bench_log_import(),
        _ => {}
    }

    println!(
        "Five servers, election timeout 100–200 ms, heartbeat 50 ms, latency 10–15 ms, fsync 0.5–1.5 ms."
    );
    println!("{ROUNDS} rounds. Median (least to greatest); × is against the first line of each table.\n");
    bench_simulation("heartbeats only", 0);
    bench_simulation("10 requests a second", 100_000);
    bench_guards();
    bench_event_size("heartbeats only", 0);
    bench_event_size("10 requests a second", 100_000);
    bench_clones();
    bench_seeks();
    bench_searches();
    bench_log_import();
}

fn setup(workload_every_us: u64, seed: u64) -> Setup {
    Setup { options: SimOptions { workload_every_us, ..SimOptions::raftscope() }, ..Setup::new(5, seed) }
}

/// Prints simulated seconds per real second, for each amount of checking and tracing.
fn bench_simulation(workload: &str, every_us: u64) {
    const UNTIL_US: u64 = SECONDS * 1_000_000;
    let world = |seed| World::new(&setup(every_us, seed));
    let run = |seed| Run::new(&setup(every_us, seed)).expect("the setup makes a run");

    let mut speeds = [const { Vec::new() }; 4];
    for seed in 0..ROUNDS {
        let mut unobserved = world(seed);
        let mut checked = world(seed);
        let mut checker = PropertyChecker::new(&checked);
        let (mut digested, mut traced) = (run(seed), run(seed));
        digested.keep_events(0);
        let seconds = [
            time_seconds(|| unobserved.run_until(UNTIL_US, &mut Unobserved)),
            time_seconds(|| checked.run_until(UNTIL_US, &mut checker)),
            time_seconds(|| digested.run_until(UNTIL_US)),
            time_seconds(|| traced.run_until(UNTIL_US)),
        ];

        assert_eq!(traced.violations(), []);
        assert_eq!(unobserved.events(), traced.world().events(), "whoever looks on changes nothing");
        for (speeds, seconds) in speeds.iter_mut().zip(seconds) {
            speeds.push(SECONDS as f64 / seconds);
        }
    }

    println!("| {workload} | simulated seconds per second | × |\n|---|---:|---:|");
    let lookers = [
        "nobody looks on",
        "checks",
        "checks, events with guards, digest; no event kept",
        "the same, 20,000 events kept (`Run`)",
    ];
    for (name, theirs) in lookers.iter().zip(&speeds) {
        let ratios: Vec<f64> = theirs.iter().zip(&speeds[0]).map(|(theirs, first)| theirs / first).collect();
        println!(
            "| {name} | {} | {} |",
            format_median_and_range(theirs, 0),
            format_median_and_range(&ratios, 2)
        );
    }
    println!();
}

/// Prints the cost of recording guards, measured on a follower that receives heartbeats.
fn bench_guards() {
    const STEPS: u32 = 500_000;
    let (mut unobserved, mut observed) = (Vec::new(), Vec::new());
    let mut guards: Vec<Guard> = Vec::new();
    for _ in 0..ROUNDS {
        unobserved.push(time_heartbeat_ns(STEPS, &mut Unobserved, |_| {}));
        observed.push(time_heartbeat_ns(STEPS, &mut guards, Vec::clear));
    }
    time_heartbeat_ns(1, &mut guards, |_| {});

    let ratios: Vec<f64> = observed.iter().zip(&unobserved).map(|(with, without)| with / without).collect();
    println!("| a follower hears a heartbeat | ns | × |\n|---|---:|---:|");
    println!("| unobserved | {} | 1.00 |", format_median_and_range(&unobserved, 1));
    let (count, size) = (guards.len(), size_of::<Guard>());
    println!(
        "| {count} guards of {size} bytes noted | {} | {} |\n",
        format_median_and_range(&observed, 1),
        format_median_and_range(&ratios, 2)
    );
}

/// Returns the nanoseconds that a follower takes to handle one heartbeat.
fn time_heartbeat_ns<O: GuardObserver>(steps: u32, observer: &mut O, mut after: impl FnMut(&mut O)) -> f64 {
    let [leader, follower] = [1, 2].map(|n| ServerId::new(n).expect("there are nine"));
    let disk = DurableState::new(Configuration::of_first(5));
    let options = SimOptions::raftscope().raft;
    let mut node = Node::new(follower, options, &disk, Rules::ALL_ON, &mut Unobserved);
    let mut effects: Vec<Effect> = Vec::new();
    let heartbeat = MessageBody::AppendEntries {
        prev_index: Index(0),
        prev_term: Term(0),
        entries: Entries::default(),
        leader_commit: Index(0),
        round: HeartbeatRound(0),
    };
    let heartbeat = Message { from: leader, to: follower, term: Term(0), body: heartbeat };

    let seconds = time_seconds(|| {
        for _ in 0..steps {
            let input = Input::Received(black_box(heartbeat.clone()));
            node.step(input, black_box(Rules::ALL_ON), observer, &mut effects);
            black_box(&mut effects).clear();
            after(observer);
        }
    });
    seconds * 1e9 / f64::from(steps)
}

/// Prints the mean size of a trace event. Entries in messages are shared with the log and not counted; data
/// that several events share is counted once.
fn bench_event_size(workload: &str, every_us: u64) {
    let mut run = Run::new(&setup(every_us, 1)).expect("the setup makes a run");
    run.run_until(60_000_000);

    let mut seen = BTreeSet::new();
    let mut once = |place: *const u8, size: usize| if seen.insert(place) { size } else { 0 };
    let mut bytes = 0;
    for event in run.events() {
        bytes += size_of::<Event>() + size_of_val(&event.sent[..]);
        bytes += once(event.guards.as_ptr().cast(), size_of_val(&event.guards[..]));
        for summary in event.change.iter().flat_map(|change| [&change.before, &change.after]) {
            bytes += once(Arc::as_ptr(summary).cast(), size_of::<ServerSummary>());
        }
    }

    let guards: usize = run.events().iter().map(|event| event.guards.len()).sum();
    let count = run.events().len();
    println!(
        "{workload}: {} bytes an event, of which {} itself; {:.1} guards.",
        bytes / count,
        size_of::<Event>(),
        guards as f64 / count as f64
    );
}

/// Prints the time to clone a world and its checker, for several log lengths.
fn bench_clones() {
    let lengths = [100, 1_000, 10_000];
    let runs = lengths.map(|length| {
        let mut world = World::new(&setup(20_000, 1));
        let mut checker = PropertyChecker::new(&world);
        while world.servers()[0].node.log().last_index() < Index(length) {
            world.step(&mut checker);
        }
        (world, checker)
    });
    print_clone_times("a world whose logs have", lengths, runs.each_ref().map(|(world, _)| world));
    print_clone_times("its checker", lengths, runs.each_ref().map(|(_, checker)| checker));
}

fn print_clone_times<T: Clone>(what: &str, lengths: [u64; 3], originals: [&T; 3]) {
    const CLONES: u32 = 10_000;
    let mut costs = [const { Vec::new() }; 3];
    for _ in 0..ROUNDS {
        for (original, costs) in originals.iter().zip(&mut costs) {
            let seconds = time_seconds(|| (0..CLONES).for_each(|_| drop(black_box(T::clone(original)))));
            costs.push(seconds * 1e9 / f64::from(CLONES));
        }
    }
    println!("\n| a clone of {what} | ns | × |\n|---|---:|---:|");
    for (length, theirs) in lengths.iter().zip(&costs) {
        let ratios: Vec<f64> = theirs.iter().zip(&costs[0]).map(|(theirs, first)| theirs / first).collect();
        println!(
            "| {length} entries | {} | {} |",
            format_median_and_range(theirs, 0),
            format_median_and_range(&ratios, 2)
        );
    }
}

/// Prints the time to seek in a run of five busy servers.
fn bench_seeks() {
    const SEEKS: u64 = 1000;
    println!(
        "\n| 10 requests a second | events | seek | p50 ms | p95 ms | most ms |\n|---|---:|---|---:|---:|---:|"
    );
    for minutes in [10, 60] {
        let mut timeline =
            Timeline::new(&setup(100_000, 1), StartState::Empty).expect("the setup makes a run");
        timeline.run_until(minutes * 60_000_000);
        let events = timeline.events_known();
        let mut times = [const { Vec::new() }; 3];
        for n in 0..SEEKS {
            // Three targets: a random event, the event before it, and one nearby.
            let far = sample(Seed(1), RandomSamplePurpose::Latency, 0, 0, n) % events;
            let near =
                (far + sample(Seed(2), RandomSamplePurpose::Latency, 0, 0, n) % 1000).saturating_sub(500);
            for (times, to) in times.iter_mut().zip([far, far.saturating_sub(1), near.min(events)]) {
                let seconds = time_seconds(|| while !timeline.seek(SeekTarget::Events(to), u64::MAX / 2) {});
                times.push(seconds * 1e3);
            }
        }

        for (name, mut times) in ["anywhere", "back by one event", "within 500 events"].iter().zip(times) {
            times.sort_by(f64::total_cmp);
            let [p50, p95, most] =
                [50, 95, 100].map(|part| times[(times.len() * part / 100).min(times.len() - 1)]);
            println!("| {minutes} minutes | {events} | {name} | {p50:.2} | {p95:.2} | {most:.2} |");
        }
    }
}

/// Prints the distinct states per second of a search over correct Raft, which finds no violation.
fn bench_searches() {
    println!("| search, three servers | states | distinct states per second |\n|---|---:|---:|");
    let goal: Goal = "violated".parse().expect("it is a goal");
    for (name, granularity) in
        [("moves", SearchStepGranularity::Gesture), ("single messages", SearchStepGranularity::Message)]
    {
        for (names, symmetry) in [("every state", false), ("states up to names", true)] {
            let cores = threads();
            let within = |threads| SearchConfig {
                threads,
                symmetry,
                states_max: STATES,
                ..SearchConfig::new(3, granularity, goal.clone())
            };
            let mut speeds = [const { Vec::new() }; 2];
            let mut states = 0;
            for _ in 0..3 {
                for (speeds, threads) in speeds.iter_mut().zip([1, cores]) {
                    let within = within(threads);
                    let seconds = time_seconds(|| states = search(&within, |_| true).progress.states);
                    speeds.push(states as f64 / seconds);
                }
            }
            for (speeds, threads) in speeds.iter().zip([1, cores]) {
                println!(
                    "| {name}, {names}, {threads} threads | {states} | {} |",
                    format_median_and_range(speeds, 0)
                );
            }
        }
    }
}

/// Prints the time to import an etcd log, from its bytes to the view that the page draws.
fn bench_log_import() {
    const BYTES: usize = 100_000_000;
    const FILE: &str =
        concat!(env!("CARGO_MANIFEST_DIR"), "/tests/data/foreign/etcd-3.5.1/replaced/n1.log.gz");
    let packed = std::fs::read(FILE).expect("the file is there");
    // `gzip -n` writes 10 bytes before the data and 8 after it.
    let log = miniz_oxide::inflate::decompress_to_vec(&packed[10..packed.len() - 8]).expect("it is packed");

    // Each copy gets a year of its own: lines that are repeated exactly would be read once.
    let log = String::from_utf8_lossy(&log);
    let copies = (2026..).take(BYTES / log.len()).map(|year| log.replace("2026-", &format!("{year}-")));
    let log = copies.collect::<String>().into_bytes();

    let seconds: Vec<f64> = (0..ROUNDS)
        .map(|_| {
            time_seconds(|| {
                let mut reader = StreamingLogImporter::new("n1.log");
                log.chunks(1 << 20).for_each(|piece| reader.take(piece).expect("it can be read"));
                let cluster_logs = merge_files(vec![reader.finish().expect("it is a log")]);
                black_box(cluster_logs.iter().map(ClusterLogView::of).collect::<Vec<_>>());
            })
        })
        .collect();

    println!(
        "\n| 100 MB of a log of etcd 3.5 | seconds |\n|---|---:|\n| read, judged and told | {} |",
        format_median_and_range(&seconds, 2)
    );
}

/// Returns the seconds that `work` takes.
fn time_seconds(work: impl FnOnce()) -> f64 {
    let start = Instant::now();
    work();
    start.elapsed().as_secs_f64()
}

/// Formats the median, the minimum and the maximum.
fn format_median_and_range(numbers: &[f64], digits: usize) -> String {
    let mut sorted = numbers.to_vec();
    sorted.sort_by(f64::total_cmp);
    let (median, least, greatest) = (sorted[sorted.len() / 2], sorted[0], sorted[sorted.len() - 1]);
    format!("{median:.digits$} ({least:.digits$} to {greatest:.digits$})")
}

//! Tests what the chart of messages shows and hides, and holds its words against the servers' own logs.

use crate::common::{least, seeds};
use crate::story::{play, sample};
use std::collections::BTreeMap;
use wavetank::kv::KvCommand;
use wavetank::layout::figure::Stroke;
use wavetank::learn::lesson::parse;
use wavetank::raft::{Index, Node, Payload, Rules, ServerSet, Term};
use wavetank::sim::{Action, EventKind, PacketName};
use wavetank::story::chart::{ChartOptions, MessageChart};
use wavetank::timeline::Run;

const WIDE: ChartOptions = ChartOptions {
    width: 3000.0,
    height: 600.0,
    before: None,
    shown: None,
    earlier_cuts: [ServerSet::EMPTY; 9],
    shows_heartbeats: false,
    is_exercise: false,
};

/// The chart in a window of 1280×720.
const LAPTOP: ChartOptions = ChartOptions { width: 1196.0, height: 389.0, ..WIDE };
/// The README's scene, up to the healing.
const SCENE: &str =
    "x = 1; wait 300ms; partition S2; client S2 x = 2; wait 400ms; client S1 x = 3; wait 200ms";

fn run_of(commands: &str) -> Run {
    run_script(&format!("servers 3; timeout S1; wait 200ms; {commands}"))
}

/// S2 leads.
fn run_of_five(commands: &str) -> Run {
    run_script(&format!("servers 5; seed 7; wait 1s; {commands}"))
}

fn draw(run: &Run, options: ChartOptions) -> MessageChart {
    MessageChart::new(run, run.events(), options)
}

fn run_script(script: &str) -> Run {
    let start = script.replace("; ", "\n");
    parse(&format!("# A\nminutes: 1\n\nA.\n\n```start\n{start}\n```\n")).unwrap().opening(0).unwrap()
}

/// Returns the labels that are not faded, in reading order.
fn read(chart: &MessageChart) -> String {
    let parts = chart.figure.parts.iter().filter(|part| !part.is_faded);
    let sorted = BTreeMap::from_iter(parts.filter_map(|part| Some((part.key?, &part.labels))));
    Vec::from_iter(sorted.into_values().flatten().map(|it| it.text.as_str())).join(", ")
}

fn count_arrows(run: &Run, options: ChartOptions) -> usize {
    MessageChart::new(run, run.events(), options).subjects.iter().filter(|it| it.1.message.is_some()).count()
}

#[test]
fn an_election_and_a_write_read_as_a_lecturer_would_label_them() {
    let run = run_of("put x 1; wait 2s");
    assert_eq!(
        read(&MessageChart::new(&run, run.events(), WIDE)),
        "times out, RequestVote, votes, votes, leader of term 1, heartbeat, follows S1, follows S1, x = 1, appends x = 1, \
         AppendEntries, adds x = 1, adds x = 1, commits x = 1, x = 1 ✓, leaderCommit 1, applies x = 1, applies x = 1"
    );
    assert_eq!(count_arrows(&run, WIDE), 14);
    assert!(count_arrows(&run, ChartOptions { shows_heartbeats: true, ..WIDE }) > 2 * 14);
    assert!(
        !read(&MessageChart::new(&run, run.events(), ChartOptions { is_exercise: true, ..WIDE }))
            .contains("adds")
    );
}

#[test]
fn repeats_to_a_crashed_server_are_hidden_but_the_heartbeats_of_a_read_are_not() {
    let count = |commands: &str| count_arrows(&run_of(commands), WIDE);
    assert_eq!(count("kill S3; put x 1; wait 300ms"), count("kill S3; put x 1; wait 3s"));
    let written = "option reads readIndex; put x 1; wait 300ms";
    assert_eq!(count(&format!("{written}; get x; wait 300ms")), count(written) + 6);
}

#[test]
fn a_selection_keeps_only_the_way_of_an_entry_or_the_past_and_future_of_an_event() {
    let run = run_of("put x 1; wait 300ms; put y 2; wait 300ms");
    let mut chart = MessageChart::new(&run, run.events(), WIDE);
    chart.highlight_entry(&run, Index(2), Term(1));
    let way = read(&chart);
    assert!(
        way.starts_with("y = 2, appends") && way.matches("applies y = 2").count() == 2 && !way.contains('x'),
        "{way}"
    );

    let vote = chart.figure.parts.iter().find(|part| part.about == "S2: votes").unwrap().key.unwrap();
    chart.highlight_cone(&run, chart.subject(vote).unwrap().event);
    let cone = read(&chart);
    assert!(
        cone.starts_with("times out") && cone.matches("votes").count() == 1 && cone.contains("commits y = 2"),
        "{cone}"
    );
}

#[test]
fn a_cause_long_ago_is_not_faded() {
    let run = run_of("put x 1; wait 60s; wait 60s; wait 20s; put y 2; wait 300ms");
    let mut chart = MessageChart::new(&run, run.events(), WIDE);
    chart.highlight_cone(&run, chart.subjects.iter().map(|it| it.1.event).max().unwrap());
    assert!(read(&chart).contains("commits x = 1"), "{}", read(&chart));
}

#[test]
fn a_request_that_waited_for_the_one_before_has_its_label() {
    let run = run_of("put x 1; put y 2; wait 300ms");
    assert!(read(&MessageChart::new(&run, run.events(), WIDE)).contains("x = 1 ✓, y = 2, "));
}

#[test]
fn a_message_from_before_the_chart_that_has_not_arrived_is_counted() {
    let run = run_of("propose S1 x=1; hold S1 S3; wait 300ms; put y 2; wait 300ms");
    let is_counted = |width| {
        let chart = MessageChart::new(&run, run.events(), ChartOptions { width, ..WIDE });
        chart.figure.labels().any(|it| it.text == "1 earlier message is still on its way")
    };
    assert_eq!([400.0, 3000.0].map(is_counted), [true, false]);
}

#[test]
fn an_arrow_that_has_not_arrived_ends_clear_of_the_lanes_and_of_arrivals() {
    let mut count = 0;
    for seed in 0..seeds(1000) {
        let run = play(sample(seed, 1_500_000, Rules::ALL_ON), |_, _| {});
        let figure = MessageChart::new(&run, run.events(), WIDE).figure;
        let arrows = figure.parts.iter().filter(|part| part.key.is_some() && !part.paths.is_empty());
        let tips = Vec::from_iter(arrows.map(|part| {
            let (x, y) = part.paths[0].1.rsplit('L').next().unwrap().split_once(' ').unwrap();
            (part.about.ends_with("arrives"), x.parse::<f64>().unwrap(), y.parse::<f64>().unwrap())
        }));
        for (_, x, y) in tips.iter().filter(|it| !it.0) {
            assert!(figure.parts[0].labels.iter().all(|lane| (lane.y - y).abs() > 5.0), "seed {seed}");
            assert!(tips.iter().all(|it| !it.0 || f64::hypot(it.1 - x, it.2 - y) > 14.0), "seed {seed}");
            count += 1;
        }
    }
    assert!(count > least(1000), "{count}");
}

/// Asserts that on each lane, the ends of the arrows come in the order of their events.
fn assert_lanes_keep_their_order(chart: &MessageChart, run: &Run) {
    let mut ends = BTreeMap::new();
    for part in chart.figure.parts.iter().filter(|part| part.about.ends_with("arrives")) {
        let subject = chart.subject(part.key.unwrap()).unwrap();
        let name = subject.message.unwrap();
        let xs = Vec::from_iter(
            part.paths[0].1.split(['M', 'L', ' ']).skip(1).step_by(2).map(|it| it.parse::<f64>().unwrap()),
        );
        ends.insert((name.to, subject.event, false), xs[xs.len() - 1]);
        let mut earlier = run.events().range(..subject.event.0 as usize).rev();
        let sender =
            earlier.find(|event| event.sent.contains(&name)).filter(|event| Some(event.id) >= chart.cut_at);
        ends.extend(sender.map(|event| ((name.from, event.id, true), xs[0])));
    }
    for ((one, x), (next, next_x)) in ends.iter().zip(ends.iter().skip(1)) {
        assert!(one.0 != next.0 || x <= next_x, "{one:?} is drawn after {next:?}");
    }
}

/// Whether a label names the entries that end at `index`.
fn names(text: &str, logs: [&Node; 2], index: Index) -> bool {
    let is_numbered = text.contains("entr") && text.replace(',', "").ends_with(&index.to_string());
    // A snapshot in the same step leaves nothing to compare with.
    let Some(entry) = logs.iter().find_map(|node| node.log().get(index)) else { return true };
    let Payload::Command(bytes) = &entry.payload else { return is_numbered };
    let command = KvCommand::decode(bytes).unwrap().op.as_typed().replace(' ', "");
    is_numbered || command.starts_with(text.replace(' ', "").split('…').next().unwrap())
}

#[test]
fn the_pages_together_show_every_election_won_and_their_words_are_true() {
    let mut judged = 0;
    for seed in 0..seeds(200) {
        let mut steps = BTreeMap::new();
        let run = play(sample(seed, 3_000_000, Rules::ALL_ON), |run, before| {
            let Some((event, id)) = run.events().back().and_then(|it| Some((it.id, it.server?))) else {
                return;
            };
            if let Some(before) = before.get(id.slot()) {
                steps.entry(event).or_insert((before.clone(), run.world().server(id).unwrap().node.clone()));
            }
        });

        let draw =
            |before| MessageChart::new(&run, run.events(), ChartOptions { before, width: 1200.0, ..WIDE });
        let mut elected = 0;
        for chart in std::iter::successors(Some(draw(None)), |later| Some(draw(Some(later.cut_at?)))) {
            assert_lanes_keep_their_order(&chart, &run);
            for part in chart.figure.parts.iter().filter(|part| !part.labels.is_empty()) {
                let Some((before, now)) = part.key.and_then(|key| steps.get(&chart.subject(key)?.event))
                else {
                    continue;
                };
                let text = part.labels[0].text.replace(" with ", " ");
                let (verb, rest) = text.split_once(' ').unwrap_or((&text, ""));
                let is_true = match verb {
                    "leader" => now.is_leader() && rest == format!("of term {}", now.term()),
                    "votes" => now.voted_for().is_some_and(|vote| vote != now.id()),
                    "adds" | "appends" | "overwrites" => names(rest, [now, before], now.log().last_index()),
                    "commits" => now.is_leader() && names(rest, [now, before], now.commit()),
                    "applies" => {
                        now.applied() > before.applied() && names(rest, [now, before], now.applied())
                    }
                    _ => continue,
                };
                assert!(is_true, "seed {seed}: {}", part.about);
                elected += usize::from(verb == "leader");
                judged += 1;
            }
        }
        let wins = steps
            .values()
            .filter(|(before, now)| now.is_leader() && !(before.is_leader() && before.term() == now.term()));
        assert_eq!(elected, wins.count(), "seed {seed}");
    }
    assert!(judged > least(5000), "{judged}");
}

fn read_points(path: &str) -> Vec<(f64, f64)> {
    let pairs = path.split(['M', 'L']).filter_map(|it| it.split_once(' '));
    pairs.map(|(x, y)| (x.parse().unwrap(), y.parse().unwrap())).collect()
}

fn list_walls(chart: &MessageChart) -> Vec<Vec<(f64, f64)>> {
    let paths = chart.figure.parts.iter().flat_map(|part| &part.paths);
    paths.filter(|it| it.0 == Stroke::Wall).map(|it| read_points(&it.1)).collect()
}

/// Returns the names of the lanes from the top, with a bar for each wall.
fn read_lanes(chart: &MessageChart) -> String {
    let mut lanes =
        BTreeMap::from_iter(chart.figure.parts[0].labels.iter().map(|it| (it.y as u32, &*it.text)));
    lanes.extend(list_walls(chart).iter().map(|wall| (wall[0].1 as u32, "|")));
    Vec::from_iter(lanes.into_values()).join(" ")
}

fn list_shafts(chart: &MessageChart) -> BTreeMap<PacketName, Vec<(f64, f64)>> {
    let parts = chart.figure.parts.iter();
    parts.filter_map(|it| Some((chart.subject(it.key?)?.message?, read_points(&it.paths[0].1)))).collect()
}

#[test]
fn lanes_are_grouped_by_side_each_with_its_client() {
    for (commands, lanes) in [
        ("cut S1 S2", "client S1 S2 S3 S4 S5"),
        ("partition S2 S4", "client S1 S3 S5 | S2 S4 client"),
        (SCENE, "C1 at S1 S1 S3 S4 S5 | S2 at S2"),
        ("partition S1 S5 | S2 | S3 S4; client S2 x = 1", "client S1 S5 | at S2 S2 | S3 S4 client"),
        ("partition S2; wait 1s; partition S3", "client S1 S2 S4 S5 | S3 client"),
    ] {
        assert_eq!(read_lanes(&draw(&run_of_five(commands), WIDE)), lanes, "{commands}");
    }
}

#[test]
fn the_wall_stands_from_the_partition_to_the_healing_and_stops_messages() {
    let chart = draw(&run_of_five(&format!("{SCENE}; heal; wait 300ms")), WIDE);
    let [(start, y), (end, _)] = list_walls(&chart).concat()[..] else { panic!("not one wall") };
    for (heading, x) in [("partition", start), ("healed", end)] {
        assert!(chart.figure.labels().any(|it| it.text == heading && (it.x - x).abs() < 0.1), "{heading}");
    }

    let lost = Vec::from_iter(chart.figure.parts.iter().filter(|it| it.about.ends_with("is lost")));
    assert!(lost.len() > 4 && lost.iter().all(|it| read_points(&it.paths[0].1)[1].1 == y));
}

#[test]
fn a_partition_from_before_the_chart_or_the_trace_has_its_wall() {
    let run = run_of_five(SCENE);
    let later = run.events().iter().skip_while(|it| it.cuts.is_none()).skip(1).cloned().collect();
    let earlier_cuts = *run.world().network().cuts();
    for chart in [
        draw(&run, ChartOptions { width: 400.0, ..WIDE }),
        MessageChart::new(&run, &later, ChartOptions { earlier_cuts, ..WIDE }),
        MessageChart::new(&run, &[].into(), ChartOptions { earlier_cuts, ..WIDE }),
    ] {
        assert!(read_lanes(&chart).contains("S5 | S2") && !read(&chart).contains("partition"));
        assert!(chart.figure.labels().any(|it| it.text == "partition"));
    }
}

#[test]
fn repeats_are_drawn_once_and_counted() {
    let run = run_of_five("partition S3; wait 400ms; client S2 x = 1; wait 3s");
    let timers = run
        .events()
        .iter()
        .filter(|it| it.server == "S3".parse().ok() && matches!(it.what, EventKind::Fired { .. }));
    let resent = timers.clone().filter(|it| !it.sent.is_empty()).count();
    let expected =
        format!("times out, ×{}, RequestVote, RequestVote, ×{resent}, x = 1", timers.count() - resent);
    let text = read(&draw(&run, LAPTOP));
    assert!(text.contains(&expected), "{text}");

    for options in
        [ChartOptions { shows_heartbeats: true, ..WIDE }, ChartOptions { is_exercise: true, ..WIDE }]
    {
        assert!(!read(&draw(&run, options)).contains('×'));
    }
}

#[test]
fn a_count_ends_with_anything_else_on_its_lane() {
    let text = read(&draw(&run_of_five("partition S3; wait 1s; kill S3; restart S3; wait 1s"), WIDE));
    assert_eq!(Vec::from_iter(text.split("crashes").map(|it| it.matches("times out, ×").count())), [1, 1]);
}

/// Replays a run, and returns the chart that a viewer sees after each event.
fn watch(run: &Run) -> Vec<MessageChart> {
    let mut actions = Vec::from_iter(run.actions().iter().map(|it| (it.when.at_us, it.action.clone())));
    // Playing ends with the last action, and this one is refused.
    actions.push((run.world().now_us(), Action::Calm));
    let mut charts: Vec<MessageChart> = Vec::new();
    play((run.world().setup().clone(), actions), |run, _| {
        charts.push(draw(run, ChartOptions { shown: charts.last().and_then(|it| it.span), ..LAPTOP }));
    });
    charts
}

#[test]
fn the_readmes_scene_fits_a_laptop_whether_it_is_watched_or_opened_at_its_end() {
    let run = run_of_five(&format!("{SCENE}; heal; wait 300ms"));
    for chart in [draw(&run, LAPTOP), watch(&run).pop().unwrap()] {
        let text = read(&chart);
        for part in ["partition", "appends x = 2", "leader of term 2", "x = 3 ✓", "healed", "overwrites"] {
            assert!(text.contains(part), "{part}: {text}");
        }
        assert!(chart.figure.height <= LAPTOP.height);
    }
}

#[test]
fn arrows_stay_where_they_were_drawn_until_the_page_is_full() {
    // The chart changes its scale once, regroups at a partition, and turns its page. After the healing, it also makes
    // room for a heartbeat that was hidden until it was rejected.
    for (commands, most) in [
        ("x = 1; wait 300ms".into(), 0),
        (["x = 1; wait 300ms"; 6].join("; "), 3),
        ("partition S3; wait 400ms; client S2 x = 1; wait 2s".into(), 1),
        (format!("{SCENE}; heal; wait 300ms"), 3),
    ] {
        let shafts = Vec::from_iter(watch(&run_of_five(&commands)).iter().map(list_shafts));
        let moves = shafts.windows(2).filter(|pair| {
            pair[0].iter().any(|(name, shaft)| {
                // An arrow on its way still grows.
                pair[1].get(name).is_none_or(|later| later[0] != shaft[0] || later.last() < shaft.last())
            })
        });
        let count = moves.count();
        assert!(count <= most, "{commands}: {count}");
    }
}

#[test]
fn a_late_acknowledgement_arrives_where_it_was_heading() {
    let mut aims = BTreeMap::new();
    for chart in watch(&run_of_five("x = 1; wait 300ms")) {
        for part in chart.figure.parts.iter().filter(|it| it.about.starts_with("reply")) {
            let name = chart.subject(part.key.unwrap()).unwrap().message.unwrap();
            // Until a message arrives, a faint line leads on to its receiver.
            let way = part.paths.iter().rfind(|it| matches!(it.0, Stroke::Reply | Stroke::Lane)).unwrap();
            let aim = read_points(&way.1).pop();
            assert_eq!(*aims.entry(name).or_insert(aim), aim, "{name}");
        }
    }
    assert_eq!(aims.len(), 10);
}

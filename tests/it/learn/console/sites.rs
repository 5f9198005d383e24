//! Sites: their text, their links, and what has to follow when something else changes.

use super::request;
use super::{answer, cluster, s, say};
use wavetank::console::{ConsoleOutput, ConsoleShell, complete};
use wavetank::kv::Op;
use wavetank::learn::lesson::{TaskAttempt, parse};
use wavetank::sim::{Action, Endpoint, NetworkLinkOptions};
use wavetank::timeline::Run;

fn play(lines: &str) -> Run {
    let mut run = cluster();
    let mut shell = ConsoleShell::new();
    for line in lines.split(';') {
        let output = shell.execute(line, &mut run);
        assert!(output.iter().all(|it| matches!(it, ConsoleOutput::Text(_))), "{line}: {output:?}");
    }
    run
}

fn describe_sites(run: &Run) -> String {
    run.world().sites().cloned().map_or("none".into(), |it| format!("{} {}", it.sites_text(), it.rtt_text()))
}

fn list_links(run: &Run) -> Vec<NetworkLinkOptions> {
    let world = run.world();
    let pairs = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
    pairs.map(|(from, to)| world.network().link(Endpoint::Server(from), Endpoint::Server(to))).collect()
}

#[test]
fn sites_are_read_back_from_the_links_and_from_a_replay() {
    let table = [
        ("sites 2", "3+2 60"),
        ("sites 3", "2+2+1 60/80/140"),
        ("sites 1+1+3 2.5ms", "1+1+3 2.5/2.5/2.5"),
        ("sites abcab 1/2/1s", "ABCAB 1/2/1000"),
        ("sites 3; sites 2 20/30/40", "3+2 20"),
        ("sites 3; sites 2; option latency 1ms", "3+2 60"),
        ("sites 3; sites 1", "none"),
        ("sites 3; latency S1 S3 5ms oneway", "none"),
        ("sites 3; boot", "2+2+2 60/80/140"),
        ("sites 3; boot; boot", "AABBCCA 60/80/140"),
        ("sites 3; wipe S3", "AABBCB 60/80/140"),
        ("sites 3; latency S1 S2 1ms; latency S3 S4 1ms; boot", "2+2+2 60/80/140"),
    ];
    for (lines, expected) in table {
        let run = play(lines);
        assert_eq!(describe_sites(&run), expected, "{lines}");
        assert_eq!(describe_sites(&Run::replay(&run.recording()).unwrap()), expected, "{lines}");
    }
}

#[test]
fn a_new_default_reaches_the_same_links_before_and_after_sites() {
    let options = "option loss 5%; option duplicate 2%; option latency 1-2ms";
    for sites in ["sites 3", "sites 3; sites 2", "sites 3; boot", "sites 2; wipe S1", "sites 3; sites 1"] {
        let links = list_links(&play(&format!("{sites}; {options}")));
        assert_eq!(links, list_links(&play(&format!("{options}; {sites}"))), "{sites}");
        assert!(links.iter().all(|link| (link.loss_ppm, link.duplicate_ppm) == (50_000, 20_000)), "{sites}");
    }
}

#[test]
fn a_default_delay_that_joins_the_sites_is_reported() {
    let mut run = cluster();
    let mut shell = ConsoleShell::new();
    shell.execute("sites 2 60", &mut run);
    assert!(
        format!("{:?}", shell.execute("option latency 30ms", &mut run)).contains("not divided into sites")
    );
}

#[test]
fn a_raw_action_sets_no_other_link() {
    let mut run = play("sites 2");
    let link = NetworkLinkOptions { loss_ppm: 1, ..NetworkLinkOptions::default() };
    run.act(Action::SetLink { from: None, to: None, link }).unwrap();
    run.act(Action::Boot { server: s(6) }).unwrap();
    assert_eq!(run.world().network().own_link(s(1), s(5)).unwrap().loss_ppm, 0);
    assert_eq!(run.world().network().own_link(s(1), s(6)), None);
}

#[test]
fn a_script_without_the_command_sites_records_no_further_links() {
    let far = "latency S1 S5 30ms; latency S2 S5 30ms; latency S3 S5 30ms; latency S4 S5 30ms";
    assert_eq!(describe_sites(&play(far)), "4+1 60");
    for line in ["option loss 10%", "boot", "wipe S1"] {
        assert_eq!(play(&format!("{far}; {line}")).actions().len(), 9, "{line}");

        let mut run = play(far);
        let mut shell = ConsoleShell::new();
        shell.set_updates_links(true);
        shell.execute(line, &mut run);
        assert!(run.actions().len() > 9, "{line}");
    }
}

#[test]
fn a_whole_site_crashes_restarts_and_is_cut_off() {
    let table = [
        ("kill S3; crash site b", "kill S3 S4"),
        ("kill S1 S3; restart site A", "kill S3"),
        ("partition site B", "partition S3 S4"),
        ("partition site B; partition site C", "partition S1 S2 | S3 S4 | S5"),
    ];
    let list_faults = |run: Run| {
        (*run.world().network().cuts(), Vec::from_iter(run.world().servers().iter().map(|it| it.up)))
    };
    for (lines, by_server) in table {
        assert_eq!(list_faults(play(&format!("sites 3; {lines}"))), list_faults(play(by_server)), "{lines}");
    }
}

#[test]
fn a_mistake_is_named_and_changes_nothing() {
    let table = [
        ("sites 4", "one to three sites"),
        ("sites 2+1+1+1", "one to three sites"),
        ("sites 5+0", "one to three sites"),
        ("sites 2+2", "add up to 4"),
        ("sites 200+200", "at most 9"),
        ("sites BBAAA", "start with A"),
        ("sites 3 60/80", "one round trip"),
        ("sites 2 0", "above 0"),
        ("sites 2 20", "look like one"),
        ("kill site C", "no site C"),
        ("kill site 1", "not a site"),
        ("kill site B", "already down"),
        ("restart site A", "no server to restart"),
        ("partition site A", "already cut off"),
    ];
    let mut run = play("option latency 10ms; sites 2; kill site B; partition site B");
    let before = run.recording();
    for (line, expected) in table {
        let why = answer(&mut run, line).unwrap_err();
        assert!(why.contains(expected), "{line}: {why}");
    }
    assert_eq!(run.recording(), before);
}

#[test]
fn the_console_completes_sites_and_warns_of_a_short_timeout() {
    let warns = |lines| format!("{:?}", say(&mut play(lines), "sites")).contains("Try 500-1000 ms");
    assert!(warns("sites 3") && !warns("sites 3; option election 280-500ms"));
    assert_eq!(complete("kill si", &play("sites 2")), ["kill site"]);
    assert_eq!(complete("kill site ", &play("sites 2")), ["kill site A", "kill site B"]);
    assert_eq!(request("sites = 3").unwrap().0, Op::put("sites", "3"));
}

#[test]
fn a_lesson_takes_a_replaced_server_with_its_links_for_one_move() {
    let text = "# A\nformat: 2\nminutes: 1\n\nA.\n\n```start\nservers 5\nsites 3\n```\ntools: wipe, crash\n\
                goal: Down :: not up(S1)\n```solution\nkill S1\n```\n```wrong\nwipe S1\n```\ndo: Wipe :: wipe S1\n";
    let lesson = parse(text).unwrap();
    let mut run = lesson.opening(0).unwrap();
    let attempt = TaskAttempt::new(&run, &lesson.steps[0]);
    let button = lesson.steps[0].controls[0].actions(&run, 0).unwrap();
    lesson.steps[0].wrong_ways[0].perform(&mut run).unwrap();
    assert_eq!(describe_sites(&run), "AABBCA 60/80/140");
    assert_eq!(button.len(), attempt.actions(&run));
    assert_eq!(attempt.stuck(&run, &lesson.steps[0]), None);
    assert_eq!(lesson.task(0).unwrap().score(&run), Some(1));

    let older = text.replace("servers 5\nsites 3", "servers 2\nlatency S1 S2 25ms\nsites = 3");
    let lesson = parse(&older).unwrap();
    let mut run = lesson.opening(0).unwrap();
    lesson.steps[0].wrong_ways[0].perform(&mut run).unwrap();
    assert_eq!(run.actions().len(), 4, "a lesson without sites gets no further links");
}

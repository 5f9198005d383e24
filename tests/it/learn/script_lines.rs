//! A line means the same in the write field, the console, a file and a lesson.

use wavetank::console::{ClientRequest, Command, ConsoleOutput, ConsoleShell, FieldLine, ServerRef, parse};
use wavetank::kv::Op;
use wavetank::learn::lesson::{self, check_lesson, judge};
use wavetank::learn::scenario::{Scenario, play};
use wavetank::learn::what_if::Transcript;
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{Recording, Run};

/// S1 leads, and its heartbeats are on their way.
const START: &str = "manual\ntimeout S1\nexchange S1 S2\nexchange S1 S3";

fn played(script: &str) -> Scenario {
    play(script, &Setup::new(5, 1)).unwrap_or_else(|why| panic!("{script}: {why}"))
}

fn actions(run: &Run) -> Vec<Action> {
    run.actions().iter().map(|it| it.action.clone()).collect()
}

fn in_console(line: &str) -> Vec<Action> {
    let mut run = played(START).run;
    let answer = ConsoleShell::new().execute(line, &mut run);
    assert!(!matches!(answer[0], ConsoleOutput::Error(_)), "{line}: {answer:?}");
    actions(&run)
}

fn in_field(line: &str) -> Vec<Action> {
    let command = match FieldLine::read(line).unwrap() {
        FieldLine::Request((op, to, mode)) => {
            Command::Ask(ClientRequest { op, from: None, to: to.map(ServerRef::Id), mode })
        }
        FieldLine::Command(command) => command,
        other => panic!("{line}: {other:?}"),
    };
    let mut run = played(START).run;
    ConsoleShell::new().execute_parsed(line, Ok(command), &mut run, &mut |_, _| ());
    actions(&run)
}

fn lesson(format: u8, line: &str) -> String {
    let head = if format > 1 { format!("format: {format}\n") } else { String::new() };
    format!("# A\n{head}minutes: 1\n\nGo.\n\n```start\nservers 5\n{START}\n{line}\n```\n")
}

/// Returns whether the checker warns that a script would read the line differently.
fn is_read_differently(lesson: &str) -> bool {
    let checked = check_lesson(lesson, false, &mut |_| ());
    assert_eq!(checked.errors, [], "{lesson}");
    checked.warnings.iter().any(|warning| warning.what.to_string().contains("earlier format"))
}

fn in_file(line: &str) -> Vec<Action> {
    actions(&played(&format!("{START}\n{line}")).run)
}

fn in_lesson(format: u8, line: &str) -> Vec<Action> {
    let lesson = lesson::parse(&lesson(format, line)).unwrap_or_else(|why| panic!("{line}: {why:?}"));
    let mut run = Run::new(&Setup::new(5, 1)).unwrap();
    lesson.steps[0].opening.as_ref().unwrap().script.perform(&mut run).unwrap();
    actions(&run)
}

fn in_button(line: &str) -> Vec<Action> {
    let with_button = lesson::parse(&format!("{}do: Go :: {line}\n", lesson(3, ""))).unwrap();
    let run = played(START).run;
    [actions(&run), with_button.steps[0].controls[0].actions(&run, 0).unwrap()].concat()
}

fn warnings(script: &str) -> Vec<(usize, String)> {
    played(script).warnings.iter().map(|it| (it.line, it.what.to_string())).collect()
}

#[test]
fn one_table_of_lines_runs_in_all_four_places() {
    for (line, plain) in [
        ("x = 5", "put x 5"),
        ("x ← 5", "put x 5"),
        ("status = active", "put status active"),
        ("wait = 5", "put wait 5"),
        ("elect = 1", "put elect 1"),
        ("replicate=3", "put replicate 3"),
        ("expect?", "get expect"),
        ("propose S1 x = 5", "propose S1 x 5"),
        ("propose S1 x= 5", "propose S1 x 5"),
        ("propose S1 x = a b", "propose S1 x \"a b\""),
        ("propose leader x 5", "propose S1 x 5"),
        ("crash leader", "kill S1"),
        ("Crash the leader", "kill S1"),
        ("cut S2 leader", "cut S2 S1"),
        ("kill S2, S3 and S4", "kill S2 S3 S4"),
        ("partition {S1, S2} {S3, S4, S5}", "partition S1 S2"),
        ("partition {S1, S2} and {S3, S4, S5}", "partition S1 S2"),
        ("elect S2 by S3 and S4", "elect S2 by S4 S3"),
        ("replicate leader to all", "replicate S1 to S2 S3 S4 S5"),
        ("deliver S1 S2 append", "deliver S1 S2"),
        ("drop all", "DROP ALL"),
        ("client leader x = 1", "client S1 put x 1"),
        ("client the leader x = the leader", "client S1 put x \"the leader\""),
        ("client S2 get x --at leader", "client S2 get x --at S1"),
        ("at leader write x 1", "at S1 put x 1"),
        ("get x --at leader", "get x --at S1"),
        ("get x --at=LEADER", "get x --at S1"),
        ("crash leader, S2", "kill S1 S2"),
        ("crash S2,the leader", "kill S2 S1"),
        ("partition {leader, S3} {S2, S4, S5}", "partition S1 S3"),
        ("partition {the leader} {S2, S3, S4, S5}", "partition S1"),
        ("latency leader S2 25ms", "latency S1 S2 25ms"),
        ("heartbeat leader", "heartbeat S1"),
        ("exchange leader S2", "exchange S1 S2"),
        ("write-here leader leader 5", "client S1 put leader 5"),
        ("submit leader hello", "submit \"leader hello\""),
        ("leader = 5", "put leader 5"),
        ("kill S2 # it's \"slow", "kill S2"),
        ("crash leader # why not", "kill S1"),
        ("write x 'a # b'", "put x \"a # b\""),
        ("put x \"a\\\" # b\" # c", "put x 'a\" # b'"),
        ("colour=#fff", "put colour \"#fff\""),
        ("propose S1 x=\"red\"", "propose S1 x red"),
        ("Propose S1 x = 'a # b'", "propose S1 x \"a # b\""),
        ("x = 1 # first", "put x 1"),
        ("write x 1 # first; second", "put x 1"),
        ("client S1 hello # there", "client S1 submit hello"),
        ("x = \"1; y = 2\"", "put x '1; y = 2'"),
        ("X = 1", "put X 1"),
        ("get x --at the leader", "get x --at S1"),
        ("put the leader", "the = leader"),
        ("propose the leader the leader", "propose S1 the=leader"),
    ] {
        let expected = in_console(plain);
        assert!(expected.len() > actions(&played(START).run).len(), "{plain}");
        assert_eq!(in_console(line), expected, "console: {line}");
        assert_eq!(in_field(line), expected, "field: {line}");
        assert_eq!(in_file(line), expected, "file: {line}");
        assert_eq!(in_lesson(3, line), expected, "lesson: {line}");
        assert_eq!(in_button(line), expected, "button: {line}");
        assert!(!is_read_differently(&lesson(3, line)), "{line}");
    }
}

#[test]
fn a_value_that_needs_quotes_is_refused_everywhere() {
    for (line, why) in [
        ("x = 1; y = 2", "each command on a line of its own"),
        ("propose S1 x = 1;", "each command on a line of its own"),
        ("kill S1; kill S2", "each command on a line of its own"),
        ("colour = #fff", "# begins a comment"),
    ] {
        let errors = [
            parse(line).unwrap_err().to_string(),
            FieldLine::read(line).unwrap_err().to_string(),
            play(&format!("{START}\n{line}"), &Setup::new(5, 1)).err().unwrap().to_string(),
            lesson::parse(&lesson(3, line)).unwrap_err()[0].to_string(),
        ];
        assert!(errors.iter().all(|error| error.contains(why)), "{line}: {errors:?}");
    }
}

#[test]
fn a_request_is_written_as_a_line_that_means_it() {
    for line in [
        "x = \"1 # \\\"; \\\\\"",
        "client leader at S2 get 'a b' --mode lease",
        "cas x - '-'",
        "set 'lease'",
        "'S2'",
        "append '' =",
        "delete é",
        "at S3 increment n",
    ] {
        let Ok(Command::Ask(request)) = parse(line) else { panic!("{line}") };
        assert_eq!(parse(&request.to_string()), Ok(Command::Ask(request)), "{line}");
    }
}

fn last_op(mut actions: Vec<Action>) -> Op {
    match actions.pop() {
        Some(Action::Submit { op, .. } | Action::Propose { op, .. }) => op,
        other => panic!("{other:?}"),
    }
}

#[test]
fn a_lesson_in_an_earlier_format_keeps_its_values_and_gets_a_warning() {
    for (line, key, value) in [
        ("propose S1 x = 5", "x ", " 5"),
        ("propose S1 x=\"red\"", "x", "\"red\""),
        ("Propose S1 x = 'a # b'", "x ", " 'a # b'"),
        ("x = 1 # first", "x", "1 # first"),
        ("x = 1; y = 2", "x", "1; y = 2"),
        ("X = 1", "x", "1"),
    ] {
        for format in [1, 2] {
            assert_eq!(last_op(in_lesson(format, line)), Op::put(key, value), "{format}: {line}");
            assert!(is_read_differently(&lesson(format, line)), "{format}: {line}");
        }
    }
    assert!(!is_read_differently(&lesson(2, "propose S1 x=5")));
}

#[test]
fn a_stored_script_is_requoted_so_that_it_yields_its_recording() {
    // Each line as release 0.7 read it, and one that does the same today.
    for (old, same) in [
        ("x = 1 # first", "x = '1 # first'"),
        ("x = 1; y = 2", "x = '1; y = 2'"),
        ("colour = #fff", "colour = '#fff'"),
        ("put x a;b # why", "put x 'a;b'"),
        ("propose leader x = 1 # first", "propose S1 x = '1 # first'"),
        ("client S2 room  #5", "client S2 submit 'room  #5'"),
        ("client S2 elect S3", "client S2 submit 'elect S3'"),
    ] {
        let script = |line| format!("# Look.\nelect S1 # now\n{line}\n");
        let recording = Transcript::play(&script(same)).unwrap().run.recording();
        let opened = Transcript::of_recording(&script(old), &recording).expect(old);
        assert!(opened.text().starts_with("# Look.\nelect S1 # now\n"), "{}", opened.text());
        assert_eq!(opened.text().contains("# why"), old.contains("# why"));
        assert!(Transcript::of_recording(&script("x = 2"), &recording).is_none());
    }

    let today = Transcript::play("elect S1\nx = 1 # first\n").unwrap();
    assert_eq!(Transcript::of_recording(&today.text(), &today.run.recording()).unwrap().text(), today.text());
}

#[test]
fn the_field_suggests_an_assignment_and_replicates_other_text() {
    for (line, near) in [
        ("z <- 3", "z = 3"),
        ("z := 3", "z = 3"),
        ("z == 3", "z = 3"),
        ("let z = 3;", "z = 3"),
        ("set w= 5", "w = 5"),
        ("x+=1", "increment x"),
        ("x++", "increment x"),
        ("x -= 2", "x = VALUE"),
    ] {
        let why = FieldLine::read(line).unwrap_err().to_string();
        assert!(why.contains(&format!("was not sent. Did you mean ‘{near}’?")), "{line}: {why}");
    }
    for text in [
        "elect a president",
        "expect rain",
        "replicate me",
        "drop everything",
        "room #5; first floor",
        "at leader level",
        "# note",
        "a <-> b",
        "wait 5s",
    ] {
        assert_eq!(
            FieldLine::read(text),
            Ok(FieldLine::Request((Op::Submit { text: text.into() }, None, None)))
        );
    }
    for (line, op) in
        [("x=-1", Op::put("x", "-1")), ("set x=1", Op::put("x", "1")), ("let = 1", Op::put("let", "1"))]
    {
        assert_eq!(FieldLine::read(line), Ok(FieldLine::Request((op, None, None))), "{line}");
    }
    assert!(FieldLine::read("delete the leader").is_err());
}

#[test]
fn text_that_a_release_took_stays_text() {
    for text in [
        "elect S3 by S4",
        "replicate S1",
        "expect leaders = 1",
        "drop all",
        "fire the leader",
        "at leader put x 1",
        "z <- 3",
    ] {
        assert_eq!(last_op(in_lesson(2, &format!("client S1 {text}"))), Op::Submit { text: text.into() });
    }
    for code in [
        "elect S1",
        "crash leader",
        "client S1 get x --at leader",
        "status = active",
        "kill S1 and S2",
        "partition {S1} {S2}",
        "wait = 5",
    ] {
        let text = format!("# A\nformat: 3\nminutes: 1\n\nRead this.\n\n```\n{code}\n```\n");
        let lesson = lesson::parse(&text).unwrap_or_else(|why| panic!("{code}: {why:?}"));
        assert_eq!(judge(&lesson), [], "{code}");
    }
}

#[test]
fn a_file_sets_up_its_cluster_and_takes_comments() {
    let run = played("servers 3 # small\nSeed 7\nkill S2  # why not\nwait 1s # long").run;
    assert_eq!(run.digest(), play("kill S2\nwait 1s", &Setup::new(3, 7)).unwrap().run.digest());

    for (script, line, why) in [
        ("x = 1\nservers 3", 2, "before all commands"),
        ("servers 12", 1, "from 1 to 9"),
        ("servers 3\nstate S1:F1 1 / S2:F1 1", 2, "earlier line gives it a size of 3"),
        ("manual\ncrash leader", 2, "leader"),
        ("option heartbeat 1ms\nwait 60s", 2, "the limit for a script"),
    ] {
        let error = play(script, &Setup::new(5, 1)).err().expect(script);
        assert!(error.line == line && error.to_string().contains(why), "{script}: {error}");
    }
}

#[test]
fn a_line_that_works_keeps_its_meaning_and_gets_a_warning() {
    for (line, op, warning) in [
        ("propose S1 x=1 to S2", Op::put("x", "1 to S2"), "replicate S1 to S2"),
        ("propose S1 my key=5", Op::put("my", "key=5"), "needs quotes, as in ‘propose S1 \"my key\" = 5’"),
        ("set servers 3", Op::put("servers", "3"), "begin the file with ‘servers 3’"),
        ("x+=1", Op::put("x+", "1"), "Did you mean ‘increment x’?"),
    ] {
        let script = format!("{START}\n{line}");
        let done = actions(&played(&script).run).pop().unwrap();
        assert!(
            matches!(&done, Action::Submit { op: it, .. } | Action::Propose { op: it, .. } if *it == op),
            "{done:?}"
        );
        let warnings = warnings(&script);
        assert!(matches!(&warnings[..], [(5, text)] if text.contains(warning)), "{line}: {warnings:?}");
    }
    assert_eq!(warnings("x = \"1 # first\"\ncolour=#fff\nnote = \"a; kill S1\"\nway = back to school"), []);
    for line in
        ["propose S1 \"my key\" = 5", "propose S1 my \"key=5\"", "propose S1 x = a=b", "propose S1 x=a=b"]
    {
        assert_eq!(warnings(&format!("{START}\n{line}")), [], "{line}");
    }
}

#[test]
fn a_pause_that_changes_the_story_gets_a_warning() {
    let state = "state S1:L2 12 / S2:F2 12 / S3:F2 1 / S4:F2 1 / S5:F2 1";
    let found = warnings(&format!("{state}\nkill S1"));
    assert!(
        matches!(&found[..], [(2, text)] if text.contains("the state that you typed changed")),
        "{found:?}"
    );
    let found = warnings("timeout S1\nkill S1\ntimeout S2");
    assert!(matches!(&found[..], [(3, text)] if text.contains("timed out first")), "{found:?}");

    assert_eq!(warnings(&format!("{state}\nwait 0ms\nkill S1\nwait 0ms\ntimeout S3")), []);
    assert_eq!(warnings("timeout S1\nx = 1\ntimeout S2"), []);
}

#[test]
fn the_totals_name_a_rule_that_a_line_turns_off() {
    let run = played("manual\nrule oneVotePerTerm off\nrule oneVotePerTerm on").run;
    let totals = wavetank::learn::run_report::format_totals(&run.recording(), run.world(), run.checker());
    assert!(totals.contains("Rules off: oneVotePerTerm."), "{totals}");
}

#[test]
fn an_election_timeout_in_a_scripts_setup_holds_for_the_first_timers() {
    let elected_ms = |top: &str| played(&format!("{top}\nuntil leaders = 1")).run.world().now_us() / 1000;
    for top in [
        "option election 1-2s",
        "option election 5-6s\nset election 1-2s",
        "state S1:F1 / S2:F1 / S3:F1\nrule oneVotePerTerm off\nsites 3\noption election 1-2s",
        "rounds\noption election 1-2s\nmanual off",
    ] {
        assert!((1000..5000).contains(&elected_ms(top)), "{top}");
    }
    assert!(elected_ms("wait 0ms\noption election 1-2s") < 1000);
    let lines = Transcript::play("option noop on\noption election 1-2s").unwrap().lines;
    assert!(lines[0].until == 1 && lines[1].words.concat().contains("leader"), "{:?}", lines[1].words);
    assert_eq!(play("\noption election 2-1s\nx = 1", &Setup::new(5, 1)).err().unwrap().line, 2);
}

#[test]
fn a_stored_script_that_set_its_election_timeout_too_late_still_opens_with_its_run() {
    let stored: Vec<(String, Recording)> =
        serde_json::from_str(include_str!("../../data/late_election_timeouts.json")).unwrap();
    for (script, recording) in stored {
        let opened = Transcript::of_recording(&script, &recording).expect(&script);
        assert_eq!(opened.text(), script.replacen("option election", "wait 0ms\noption election", 1));
    }
}

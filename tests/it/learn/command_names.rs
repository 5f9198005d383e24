//! An act has one name as a tool, in a block and in the console, and a wrong guess gets the right form.

use super::console::request;
use wavetank::console::{ConsoleOutput, ConsoleShell};
use wavetank::kv::Op;
use wavetank::learn::lesson::{LessonScript, judge, parse, reference, without_solutions};
use wavetank::raft::{Rule, Rules};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::Run;

fn script(lines: &str) -> LessonScript {
    LessonScript::read(&Vec::from_iter(lines.split("; ").map(String::from))).unwrap()
}

fn lesson(step: &str) -> String {
    format!("# A\nformat: 2\nminutes: 1\n\nGo.\n\n```start\nservers 3\nmanual\n```\n{step}\n")
}

fn task(tools: &str, solution: &str) -> String {
    lesson(&format!("tools: {tools}\ngoal: Runs :: currentTerm(S1) = 1\n```solution\n{solution}\n```"))
}

fn errors(text: &str) -> String {
    let errors = parse(text).map_or_else(|errors| errors, |lesson| judge(&lesson));
    errors.iter().map(ToString::to_string).collect()
}

#[test]
fn a_command_does_the_same_in_a_block_and_in_the_console() {
    let mut start = Run::new(&Setup::new(3, 1)).unwrap();
    script("manual; timeout S1; exchange S1 S2; hold S1 S3").perform(&mut start).unwrap();
    let synonyms = [
        ("write x 5", "put x 5"),
        ("write x=5", "put x 5"),
        ("ask x = 5", "put x 5"),
        ("ask-server S2 write x 5", "at S2 put x 5"),
        ("propose S1 x 5", "propose S1 x=5"),
        ("write-here S3 x 5", "client S3 put x 5"),
        ("read-here S3 x", "client S3 get x"),
        ("read-memory S3 x", "client S3 get x --mode local"),
        ("fire S2", "timeout S2"),
        ("step-down S1", "state S1 follower"),
        ("send-heartbeat S1 S2", "send S1 S2 empty"),
        ("exchange S1 S2", "deliver S1 S2; deliver S2 S1"),
    ];
    let others = ["heartbeat S1", "manual off", "drop S1 S2", "hold S1 S2", "release S1 S3"];
    for (line, same) in synonyms.into_iter().chain(others.map(|line| (line, line))) {
        let [mut expected, mut in_block, mut in_console] = [(); 3].map(|()| start.clone());
        script(same).perform(&mut expected).unwrap();
        script(line).perform(&mut in_block).unwrap();
        ConsoleShell::new().execute(line, &mut in_console);
        assert_eq!([in_block.actions(), in_console.actions()], [expected.actions(); 2], "{line}");
    }

    script("duplicate S1 S2; drop S1 S2; drop S1 S2").perform(&mut start).unwrap();
    assert!(matches!(
        ConsoleShell::new().execute("exchange S1 S2", &mut start)[..],
        [ConsoleOutput::Error(_)]
    ));
}

#[test]
fn the_names_of_tools_are_still_keys_and_text() {
    for key in ["write", "fire", "at", "release"] {
        assert_eq!(request(&format!("{key} = 5")).unwrap().0, Op::put(key, "5"));
    }
    for text in ["hold the door", "at noon", "write it all down", "wrote a letter", "fire drill"] {
        assert_eq!(request(text).unwrap().0, Op::Submit { text: text.into() });
    }
    assert_eq!(errors(&task("timeout, write", "kill = 5\ntimeout S1")), "");
    assert!(request(&"at S1 client S1 ".repeat(120)).is_err());
}

#[test]
fn tools_take_the_names_of_commands() {
    let lesson = parse(&task("Timeout, heartbeat, kill, write, read, send, cut-way", "fire S1")).unwrap();
    assert_eq!(lesson.steps[0].tools.as_ref().unwrap(), &["fire", "crash", "ask", "send", "cut-way"]);
    assert_eq!(errors(&task("timeout", "fire S1")), "");
    for (tools, solution, expected) in [
        ("timeot", "timeout S1", "Did you mean “timeout”?"),
        ("drop", "fire S1", "“fire S1”: timeout."),
        ("timeout", "write x 5\ntimeout S1", "“write x 5”: write and at."),
        ("timeout", "x = 5\ntimeout S1", "“x = 5”: write and at."),
        ("timeout", "timeout S1\nduplicate S1 S2", "“duplicate S1 S2”: duplicate."),
    ] {
        let errors = errors(&task(tools, solution));
        assert!(errors.contains(expected), "{errors}");
    }
}

#[test]
fn a_guess_in_a_block_gets_the_right_form() {
    let off = "‘rule logUpToDate off’";
    for (guess, expected) in [
        ("rule off logUpToDate", off),
        ("rules off: logUpToDate", off),
        ("disable logUpToDate", off),
        ("logUpToDate off", off),
        ("option logUpToDate=false", off),
        ("without logUpToDate", off),
        ("rule logUpToDate", off),
        ("turn off the election restriction", "‘rule NAME off’"),
        ("enable preVote", "‘option preVote on’"),
        ("heartbeat 20ms", "‘option heartbeat 20ms’"),
        ("duplicate 5%", "‘option duplicate 5%’"),
        ("delivr S1 S2", "‘deliver’"),
        ("untill leaders = 1", "‘until’"),
        ("sleep 1s", "‘wait’"),
        ("fier S1", "‘timeout’"),
        ("write S1 x=5", "write KEY VALUE"),
        ("servers 3", "“start” block"),
        ("frobnicate", "“Commands and tools” in the manual"),
    ] {
        let why = LessonScript::read(&[guess.into()]).unwrap_err().to_string();
        assert!(why.contains(expected), "{guess}: {why}");
    }
}

#[test]
fn the_search_for_a_par_refuses_a_goal_about_values() {
    let text = lesson("tools: write\ngoal: Set :: value(S1, x) = 5\n```solution\nwrite x 5\n```");
    let why = parse(&text).unwrap().solution_search().err().unwrap();
    assert!(why.to_string().contains("a search has no keys"), "{why}");
}

#[test]
fn an_assignment_can_offer_every_command_as_a_button() {
    let start = "servers 5\nsites 2+2+1\nelect S1\npropose S1 x=1\nreplicate S1\nincrement n";
    let mut tried = 0;
    for example in reference::commands().iter().flat_map(|command| command.examples) {
        // Some commands need another one before them.
        for before in
            ["", "kill S2; ", "pause S2; ", "cut S1 S2; ", "kill site A; ", "heartbeat S1; ", "manual off; "]
        {
            let step = format!("Go.\n\n```start\n{start}\n```\ndo: Go :: {before}{example}\n");
            let text = format!("# A\nformat: 3\nminutes: 1\n\n{step}");
            let Ok(lesson) = parse(&text) else { continue };
            let Ok(actions) = lesson.steps[0].controls[0].actions(&lesson.opening(0).unwrap(), 0) else {
                continue;
            };
            let task = lesson.task(0).unwrap();
            assert!(
                actions.iter().all(|action| task.forbids(action).is_none()),
                "{before}{example}: {actions:?}"
            );
            tried += 1;
        }
    }
    assert!(tried > 300, "{tried}");
}

#[test]
fn a_button_allows_only_what_it_does() {
    let lesson = parse(&lesson("do: Go :: option loss 5%; stop S1")).unwrap();
    let task = lesson.task(0).unwrap();
    let server = "S2".parse().unwrap();
    assert_eq!(task.forbids(&Action::Crash { server }), None);
    assert!(task.forbids(&Action::Pause { server }).is_some());
    assert!(task.forbids(&Action::SetRules { off: Rules::without(&[Rule::OneVotePerTerm]) }).is_some());
}

#[test]
fn the_students_copy_of_a_task_can_make_a_client_retry() {
    let start = "servers 3\nelect S1\nincrement n\nreplicate S1 unconfirmed\ncrash leader\nelect S2";
    for offer in ["do: Ask again :: retry C1; replicate S2", "tools: retry, replicate"] {
        let task = "goal: It counts twice :: value(S2, n) = 2\n```solution\nretry C1\nreplicate S2\n```";
        let text = format!("# A\nformat: 3\nminutes: 1\n\nGo.\n\n```start\n{start}\n```\n{offer}\n{task}\n");
        assert_eq!(without_solutions(&text).err(), None, "{offer}");
    }
}

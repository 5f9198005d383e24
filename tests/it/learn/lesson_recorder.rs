//! Tests the recording of lessons: actions become commands, changes become proposed goals, and the file is a
//! valid lesson.

use wavetank::explore::FuzzFeatureSet;
use wavetank::learn::lesson::{LessonScript, commands, judge, opening, parse};
use wavetank::learn::lesson_recorder::{DraftLessonGoal, LessonAuthoringStage, LessonDraft, proposals};
use wavetank::raft::Rules;
use wavetank::sim::Setup;
use wavetank::timeline::{Recording, Run, RunStateDump, StartState};

/// Returns a copy of `from` after these commands.
fn played(from: &Run, lines: &[&str]) -> Run {
    let lines: Vec<String> = lines.iter().map(ToString::to_string).collect();
    let mut run = from.clone();
    LessonScript::read(&lines)
        .and_then(|script| script.perform(&mut run))
        .unwrap_or_else(|error| panic!("{error}"));
    run
}

fn begun(servers: u8) -> Run {
    played(&Run::new(&Setup::new(servers, 1)).unwrap(), &["manual"])
}

/// Returns a run's state for comparison. The event count omits refused actions.
fn look(run: &Run) -> serde_json::Value {
    let mut state = serde_json::to_value(RunStateDump::of(run)).unwrap();
    state.as_object_mut().unwrap().remove("events");
    state
}

#[test]
fn whatever_was_played_comes_back_as_the_commands_of_a_lesson() {
    let mut lines_seen = 0;
    for seed in 0..60 {
        let plan = if seed % 2 == 0 { FuzzFeatureSet::Figure2 } else { FuzzFeatureSet::All };
        let (setup, actions) = plan.sample(seed, 5, 2_000_000, Rules::ALL_ON, |_| {});
        let mut run = Run::new(&setup).unwrap();
        for (at_us, action) in actions {
            run.run_until(at_us);
            let _ = run.act(action);
        }
        run.run_until(2_000_000);
        let recording = run.recording();
        let mut lines = opening(&recording.setup, &recording.start);
        lines.extend(commands(&mut Run::new(&setup).unwrap(), &recording));
        let text = format!("# A\nminutes: 1\n\nA.\n\n```start\n{}\n```\n", lines.join("\n"));
        let lesson = parse(&text).unwrap_or_else(|errors| panic!("{seed}: {}\n{text}", errors[0]));
        let again = lesson.opening(0).unwrap_or_else(|error| panic!("{seed}: {error}\n{text}"));
        assert_eq!(again.world().setup(), &recording.setup, "{seed}");
        assert_eq!(look(&again), look(&run), "{seed}\n{text}");
        lines_seen += lines.len();
    }
    assert!(lines_seen > 600, "{lines_seen}");
}

#[test]
fn goals_are_proposed_from_what_has_changed_the_most_informative_first() {
    let proposal_texts = |before: &Run, lines: &[&str]| -> Vec<String> {
        proposals(before, &played(before, lines)).iter().map(|it| it.goal.to_string()).collect()
    };
    let begun = begun(3);
    let elected = ["timeout S1", "exchange S1 S2"];
    let first = proposal_texts(&begun, &elected);
    assert_eq!(first[0], "role(S1) = leader");
    assert!(first.contains(&"vote(S2) = S1".into()) && first.len() >= 3, "{first:?}");

    let leader = played(&begun, &elected);
    let written = ["propose S1 x=5", "deliver S1 S2", "deliver S1 S2", "deliver S2 S1", "deliver S2 S1"];
    let second = proposal_texts(&leader, &written);
    assert_eq!(second[0], "committed(1)", "{second:?}");

    // S2 has voted in term 1, so S3 needs another term.
    let deposed = ["timeout S3", "drop S3 S2", "timeout S3", "exchange S3 S2"];
    let two = proposal_texts(&leader, &deposed);
    assert_eq!(two[0], "leaders >= 2", "{two:?}");

    // An entry that is created and lost during the run. At first it is still on a disk.
    let mut lines = [&["propose S1 x=5", "kill S1"][..], &deposed, &["propose S3 x=6"]].concat();
    let kept = proposal_texts(&leader, &lines);
    assert!(!kept.iter().any(|goal| goal.starts_with("lost")), "{kept:?}");
    lines.extend(["restart S1", "manual off", "wait 1s"]);
    let overwritten = proposal_texts(&leader, &lines);
    assert_eq!(overwritten[0], "lost(1 of term 1)", "{overwritten:?}");

    assert_eq!(proposal_texts(&begun, &["wait 1ms"]), [""; 0], "nothing has changed");
}

/// Returns a recorded lesson in which electing S1 is the goal, and electing S2 the mistake.
fn draft() -> LessonDraft {
    let turn = played(&begun(3), &["kill S3"]);
    let good = played(&turn, &["timeout S1", "exchange S1 S2"]);
    let bad = played(&turn, &["timeout S2", "exchange S2 S1"]);
    let mut draft = LessonDraft {
        title: "A vote".into(),
        task: "S3 is down.\nMake *S1* the leader.".into(),
        turn: Some(turn.recording()),
        solution: Some(good.recording()),
        hint: "Two of three are enough.".into(),
        end: "A majority of all servers is two.".into(),
        ..LessonDraft::default()
    };
    let aim = |found: &wavetank::learn::lesson_recorder::SuggestedLessonGoal| DraftLessonGoal {
        goal: found.goal.to_string(),
        text: found.text.to_string(),
    };
    draft.goals = draft.proposals(&good.recording(), false).unwrap().iter().take(1).map(aim).collect();
    let wrong = draft.proposals(&bad.recording(), true).unwrap();
    draft.wrong = Some(bad.recording());
    draft.reply =
        DraftLessonGoal { text: "S1 was asked for its vote, and gave it.".into(), ..aim(&wrong[0]) };
    draft
}

#[test]
fn a_played_lesson_is_a_file_that_the_checker_finds_good() {
    let mut draft = draft();
    assert_eq!(draft.next(), None);
    for challenge in [false, true] {
        draft.challenge = challenge;
        let text = draft.to_markdown().unwrap();
        let lesson = parse(&text).unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]));
        let errors: Vec<String> = judge(&lesson).iter().map(ToString::to_string).collect();
        assert_eq!(errors, [""; 0], "{text}");
        assert_eq!(lesson.par.map(|par| par.gestures), challenge.then_some(2), "{text}");
        assert_eq!((lesson.steps.len(), lesson.steps[0].goals.len()), (2, 1));
    }
}

#[test]
fn the_list_knows_what_comes_next() {
    let whole = draft();
    let mut draft = LessonDraft::default();
    assert_eq!(draft.next(), Some(LessonAuthoringStage::Turn));
    draft.turn = whole.turn.clone();
    assert_eq!(draft.next(), Some(LessonAuthoringStage::Solution));
    draft.solution = whole.solution.clone();
    draft.goals = whole.goals.clone();
    assert_eq!(draft.next(), Some(LessonAuthoringStage::Title));
    let solution = whole.solution.clone().unwrap();
    assert!(draft.continues_from_turn(&solution));
    let other = Recording { end: solution.end, ..Recording::new(Setup::new(3, 2), StartState::Empty) };
    assert!(!draft.continues_from_turn(&other), "another run leads nowhere");
}

#[test]
fn what_an_author_types_stays_text() {
    let mut draft = draft();
    draft.task =
        "goal: be quick\n- one\n```solution\nkill S1\n---\n# A title\n<script>alert(1)</script>".into();
    draft.title = "A\nminutes: 0".into();
    let text = draft.to_markdown().unwrap();
    let lesson = parse(&text).unwrap_or_else(|errors| panic!("{}\n{text}", errors[0]));
    assert_eq!((lesson.steps.len(), lesson.steps[0].prose().len()), (2, 7));
    assert_eq!(lesson.title, "A minutes: 0");
    assert_eq!(judge(&lesson), []);
}

#[test]
fn a_shorter_way_takes_the_place_of_the_authors() {
    let mut draft = draft();
    let turn = Run::replay(draft.turn.as_ref().unwrap()).unwrap();
    let long = played(&turn, &["timeout S1", "drop S1 S2", "timeout S1", "exchange S1 S2"]);
    draft.solution = Some(long.recording());
    assert_eq!(draft.solution_moves().unwrap(), 3);
    let short = played(&turn, &["timeout S1", "exchange S1 S2"]);
    let from = turn.world().events();
    assert!(draft.take_shorter(&short.recording(), from).unwrap());
    assert_eq!(draft.solution_moves().unwrap(), 2);
    assert!(!draft.take_shorter(&long.recording(), from).unwrap(), "a longer one does not");
}

#[test]
fn a_recorded_lesson_is_written_as_plain_markdown() {
    assert_eq!(include_str!("../../data/golden/recorded_lesson.md"), draft().to_markdown().unwrap());
}

#[test]
fn a_lesson_that_would_keep_the_page_from_answering_is_refused() {
    let waits = "wait 60s\n".repeat(500);
    let text = format!("# A\nminutes: 1\n\nA.\n\n```start\nworkload 5 clients 1ms\n{waits}```\n");
    let error = parse(&text).unwrap().opening(0).unwrap_err();
    assert!(error.line > 7, "{error}");
    assert!(error.to_string().contains("too long to open"), "{error}");
}

#[test]
fn whatever_is_in_a_lesson_opens_or_is_refused_with_a_sentence() {
    let text = draft().to_markdown().unwrap();
    let lines: Vec<&str> = text.lines().collect();
    let odd = [
        r#"{"crash":{"server":"S9"}}"#,
        r#"{"setOptions":{"options":{"heartbeatUs":0,"maxEntries":0,"election":{"minUs":9,"maxUs":1}}}}"#,
        r#"{"partition":{"groups":[[],["S1","S1"]]}}"#,
        r#"{"setClock":{"server":"S1","ppm":-2147483648}}"#,
        r#"{"stallDisk":{"server":"S1","forUs":18446744073709551615}}"#,
        r#"{"deliver":{"message":"S1>S1@0"}}"#,
        r#"{"#,
        "wait 18446744073709551615 events",
        "wait 9999 events",
        "---",
        "```",
        "goal: <script> :: role(S9) = leader",
        "# \u{202e}\u{0}",
    ];
    let (mut opened, mut refused) = (0, 0);
    for at in 0..lines.len() {
        for line in odd {
            let mut changed = lines.clone();
            changed.insert(at, line);
            match parse(&changed.join("\n")) {
                Ok(lesson) => match lesson.opening(lesson.steps.len() - 1) {
                    Ok(_) => opened += 1,
                    Err(error) => assert!(!error.to_string().is_empty()),
                },
                Err(errors) => refused += usize::from(errors.iter().all(|error| error.line > 0)),
            }
        }
    }
    assert!(opened > 20 && refused > 100, "{opened} opened, {refused} refused");
}

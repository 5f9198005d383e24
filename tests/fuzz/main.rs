//! Fuzzes the parsers of goals, recordings, documents, links, histories, lessons and learners' submissions.
//! None may panic, and each error must say where the problem is.
//!
//! `WAVETANK_FUZZ=50000 cargo test --test fuzz` sets the number of inputs of each kind. `WAVETANK_LONG` tries
//! a million lessons and a million submissions.

#![cfg(not(target_arch = "wasm32"))]

mod documents_and_links;
#[path = "../common/folders.rs"]
mod folders;

use folders::read_visible;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::{Config, TestRunner};
use std::cell::Cell;
use std::fs;
use std::path::Path;
use std::sync::Arc;
use wavetank::check::goal::{Goal, GoalMemory, words};
use wavetank::check::history::ClientHistory;
use wavetank::check::linearizability::{LinearizabilityLimits, LinearizabilityVerdict, judge};
use wavetank::explore::FuzzFeatureSet;
use wavetank::learn::grade::AssignmentGrader;
use wavetank::learn::lesson::{Lesson, parse};
use wavetank::learn::progress::{
    CourseProgress, LessonProgress, RecordedAnswer, Solution, SubmittedSolution,
};
use wavetank::learn::stored_progress::StoredProgress;
use wavetank::raft::Rules;
use wavetank::sim::{Setup, notation};
use wavetank::timeline::{Recording, Run, RunTimestamp, StartState, TimedAction};

/// Runs a check on generated inputs, and counts how many are accepted and refused.
fn try_all<T: std::fmt::Debug>(
    inputs: impl Strategy<Value = T>,
    accepts: impl Fn(&T) -> Result<bool, TestCaseError>,
) {
    try_so_many(3000, inputs, accepts);
}

/// Like [`try_all`], with a given number of inputs unless `WAVETANK_FUZZ` overrides it.
fn try_so_many<T: std::fmt::Debug>(
    usual: u32,
    inputs: impl Strategy<Value = T>,
    accepts: impl Fn(&T) -> Result<bool, TestCaseError>,
) {
    let cases = std::env::var("WAVETANK_FUZZ").ok().and_then(|n| n.parse().ok()).unwrap_or(usual);
    let (good, bad) = (Cell::new(0_u64), Cell::new(0_u64));
    let mut runner = TestRunner::new(Config { failure_persistence: None, ..Config::with_cases(cases) });
    let result = runner.run(&inputs, |input| {
        let count = if accepts(&input)? { &good } else { &bad };
        count.set(count.get() + 1);
        Ok(())
    });
    if let Err(why) = result {
        panic!("{why}");
    }
    println!("{cases} inputs: {} read, {} refused", good.get(), bad.get());
    assert!(good.get() * 200 > u64::from(cases), "hardly any makes sense: {}", good.get());
    assert!(bad.get() * 10 > u64::from(cases), "hardly any makes no sense: {}", bad.get());
}

#[test]
fn each_run_draws_the_same_inputs() {
    let [one, other] = [(); 2].map(|()| any::<u128>().new_tree(&mut TestRunner::default()).unwrap());
    assert_eq!(one.current(), other.current());
}

/// Generates unexpected characters and tokens to insert into a text.
fn noise() -> impl Strategy<Value = String> {
    let odd = [
        "",
        " ",
        "(",
        ")",
        "((((((((((",
        "))))))",
        "[[[[[[[[",
        "{\"",
        "\"",
        "\\",
        "\\u0000",
        "\u{0}",
        "\u{feff}",
        "é",
        "‘",
        "🦀",
        "\u{202e}",
        "99999999999999999999999",
        "-1",
        "1e308",
        "1e999",
        "0x10",
        "18446744073709551615",
        "18446744073709551616",
        "9007199254740993",
        "NaN",
        "null",
        "true",
        "..",
        "1..3",
        "1..99999999999999",
        "S0",
        "S9",
        "S10",
        "S256",
        ":",
        ",",
        ";",
        "=",
        "==",
        "≠",
        "<>",
        "not ",
        "any s: ",
        "all a, b, c, d, e: ",
        "once(",
        "count(",
        "lost(1 of term ",
        "implies ",
        "+1",
        "-",
        "\n",
        "\r\n",
        "\t",
        "//",
        "<script>",
    ];
    prop_oneof![
        4 => proptest::sample::select(odd.to_vec()).prop_map(String::from),
        1 => "\\PC{0,6}",
        1 => proptest::collection::vec(any::<u8>(), 0..8).prop_map(|b| String::from_utf8_lossy(&b).into_owned()),
        1 => (proptest::sample::select(odd.to_vec()), 1..400_usize).prop_map(|(piece, n)| piece.repeat(n)),
    ]
}

/// One change to a text.
#[derive(Clone, Debug)]
enum TextMutation {
    Insert(prop::sample::Index, String),
    Remove(prop::sample::Index, usize),
    Cut(prop::sample::Index),
    Copy(prop::sample::Index, prop::sample::Index, usize),
}

fn text_mutation() -> impl Strategy<Value = TextMutation> {
    let place = any::<prop::sample::Index>;
    prop_oneof![
        3 => (place(), noise()).prop_map(|(at, what)| TextMutation::Insert(at, what)),
        2 => (place(), 1..20_usize).prop_map(|(at, n)| TextMutation::Remove(at, n)),
        1 => place().prop_map(TextMutation::Cut),
        2 => (place(), place(), 1..30_usize).prop_map(|(from, to, n)| TextMutation::Copy(from, to, n)),
    ]
}

fn apply_mutations(text: &str, changes: &[TextMutation]) -> String {
    let mut letters: Vec<char> = text.chars().collect();
    for change in changes {
        let at = |place: &prop::sample::Index, letters: &[char]| place.index(letters.len() + 1);
        match change {
            TextMutation::Insert(place, what) => {
                let at = at(place, &letters);
                letters.splice(at..at, what.chars());
            }
            TextMutation::Remove(place, n) => {
                let at = at(place, &letters);
                letters.drain(at..letters.len().min(at + n));
            }
            TextMutation::Cut(place) => letters.truncate(at(place, &letters)),
            TextMutation::Copy(from, to, n) => {
                let from = at(from, &letters);
                let piece = letters[from..letters.len().min(from + n)].to_vec();
                let to = at(to, &letters);
                letters.splice(to..to, piece);
            }
        }
    }
    letters.into_iter().collect()
}

/// Generates one of `texts` with zero or more random mutations.
fn mutated_texts(texts: Vec<String>) -> impl Strategy<Value = String> {
    (proptest::sample::select(texts), proptest::collection::vec(text_mutation(), 0..4))
        .prop_map(|(text, changes)| apply_mutations(&text, &changes))
}

/// The goals of the language's test cases.
fn goals() -> Vec<String> {
    let cases = include_str!("../it/sim/goal_cases.md");
    let examples = cases.lines().filter(|line| line.ends_with(" yes") || line.ends_with(" no"));
    let goals = examples.filter_map(|line| line.rsplit_once(' ')).map(|(text, _)| text.trim().to_string());
    let goals: Vec<String> = goals.filter(|text| text.parse::<Goal>().is_ok()).collect();
    assert!(goals.len() > 80);
    goals
}

/// Generates random sequences of the goal language's tokens, which get further into the parser than random
/// characters.
fn word_salad() -> impl Strategy<Value = String> {
    let signs = [
        "(", ")", ",", ":", "=", "<", ">=", "+", "-", "..", "S1", "S3", "s", "i", "2", "1122", "9.10.12",
        "term",
    ];
    let pieces: Vec<&str> = words().chain(signs).collect();
    let piece = prop_oneof![9 => proptest::sample::select(pieces).prop_map(String::from), 1 => noise()];
    proptest::collection::vec(piece, 0..12).prop_map(|pieces| pieces.join(" "))
}

#[test]
fn no_goal_panics_and_what_is_none_says_where() {
    let run = |state: &str| Run::from_start(&Setup::new(5, 1), StartState::State(state.into())).unwrap();
    let run = run("S1:L4 1122224 c2 / S2:C5 1113 / S3:F2 11222 c1 / S4:x1 1 / S5:P2");
    let scene = (run.world(), run.checker());
    try_all(prop_oneof![3 => mutated_texts(goals()), 2 => word_salad(), 1 => noise()], |text| {
        match text.parse::<Goal>() {
            Ok(goal) => {
                let written = goal.to_string();
                let again: Result<Goal, _> = written.parse();
                prop_assert!(again.as_ref() == Ok(&goal), "{} is written {}", text, written);
                let memory = goal.remember(&scene, GoalMemory::default());
                let _ = goal.holds(&scene, memory);
                prop_assert!(goal.remembers() == 64 || memory.0 < 1 << goal.remembers());
                prop_assert_eq!(goal.remember(&scene, memory), memory, "the same moment tells nothing new");
                Ok(true)
            }
            Err(why) => {
                prop_assert!((1..=text.chars().count() + 1).contains(&why.column), "{}: {}", text, why);
                prop_assert!(!why.what.to_string().is_empty() && why.to_string().len() < 800, "{}", why);
                Ok(false)
            }
        }
    });
}

/// Returns recordings that contain every kind of random fault.
fn recordings() -> Vec<String> {
    let mut texts = vec![include_str!("../data/golden/run.json").to_string()];
    for (seed, plan) in [
        (1, FuzzFeatureSet::Figure2),
        (2, FuzzFeatureSet::All),
        (3, FuzzFeatureSet::All),
        (4, FuzzFeatureSet::All),
    ] {
        let (setup, actions) = plan.sample(seed, 0, 3_000_000, Rules::ALL_ON, |_| {});
        let stamped = |(at_us, action)| TimedAction { when: RunTimestamp { at_us, k: 0 }, action };
        let actions = actions.into_iter().map(stamped).collect();
        let end = RunTimestamp { at_us: 3_000_000, k: 0 };
        let recording = Recording { actions, end, ..Recording::new(setup, StartState::Empty) };
        texts.push(recording.to_json());
        texts.push(serde_json::to_string(&recording).unwrap());
    }
    let mut small =
        Recording::new(Setup::new(3, 1), StartState::State("S1:L2 12 c1 / S2:F1 1 / S3:x1".into()));
    small.end.at_us = 1000;
    // In a small recording, a mutation is more likely to hit an important field.
    (0..8).for_each(|_| texts.push(serde_json::to_string(&small).unwrap()));
    texts
}

#[test]
fn no_recording_panics_and_what_is_none_says_where() {
    try_all(prop_oneof![9 => mutated_texts(recordings()), 1 => noise()], |text| {
        match Recording::from_json(text) {
            Ok(recording) => {
                let again = Recording::from_json(&recording.to_json());
                prop_assert!(again.as_ref() == Ok(&recording), "{}", text);
                // Replay only short recordings, to keep the many cases fast.
                if recording.end.at_us <= 1_000_000 && recording.setup.options.raft.heartbeat_us >= 1000 {
                    let _ = Run::replay(&recording);
                }
                Ok(true)
            }
            Err(why) => {
                let why = why.to_string();
                prop_assert!(why.chars().count() < 700, "{}", why);
                prop_assert!(why.ends_with(['.', '?', '!']), "{}", why);
                let names_place = why.contains("line ") && why.contains("column ");
                let is_unreadable = ["whole", "valid"]
                    .iter()
                    .any(|kind| why.contains(&format!("not a {kind} Wavetank recording")));
                prop_assert!(names_place || !is_unreadable, "{}", why);
                Ok(false)
            }
        }
    });
}

#[test]
fn no_history_panics_and_what_is_none_says_where() {
    let whole = r#"[{"client":1,"key":"x","op":"put","value":"1","ok":true,"call":1,"ret":5},
        {"client":2,"key":"x","op":"get","out":"1","ok":true,"call":6,"ret":9},
        {"client":2,"key":"x","op":"cas","expect":"1","value":"2","call":10,"ret":null},
        {"client":1,"key":"y","op":"append","value":"é","call":10,"ret":null},
        {"client":1,"key":"y","op":"delete","ok":true,"call":20,"ret":30},
        {"client":3,"key":"x","op":"cas","expect":"7","value":"2","ok":false,"call":11,"ret":12},
        {"client":0,"key":"y","op":"increment","out":"1","ok":true,"call":31,"ret":40}]"#;
    let short = r#"[{"client":1,"key":"x","op":"get","out":null,"ok":true,"call":1,"ret":2}]"#;
    for text in [whole, short] {
        ClientHistory::parse(text).unwrap();
    }
    let texts = vec![whole.to_string(), short.to_string(), "[]".to_string()];
    try_all(prop_oneof![9 => mutated_texts(texts), 1 => noise()], |text| match ClientHistory::parse(text) {
        Ok(history) => {
            prop_assert_eq!(ClientHistory::parse(&history.to_json()), Ok(history.clone()));
            let bounds = LinearizabilityLimits { steps: 10_000, bytes: 100_000 };
            let judgement = judge(&history, bounds, |at| at.steps < 20_000);
            prop_assert!(judgement.keys.iter().flat_map(|key| &key.order).all(|at| *at < history.0.len()));
            if let LinearizabilityVerdict::No(failure) = judgement.verdict {
                prop_assert!((1..1500).contains(&failure.sentence.chars().count()), "{}", failure.sentence);
                prop_assert!(failure.nowhere.iter().chain(&failure.order).all(|at| *at < history.0.len()));
            }
            Ok(true)
        }
        Err(why) => {
            let says_where = why.contains("line ") && why.contains("column ") || why.contains("of the file)");
            prop_assert!(says_where, "{}", why);
            prop_assert!(why.chars().count() < 700, "{}", why);
            Ok(false)
        }
    });
}

#[test]
fn no_shorthand_panics_and_what_is_none_says_where() {
    let texts = [
        "S1:L4 1122224 c2 / S2:F3 1113 / S3:F2 11222 / S4:x1 1",
        "S1:L12 9.10.12 c3 / S2:F10 10. / S3:x0",
        "S1",
    ];
    let texts = texts.map(String::from).to_vec();
    try_all(prop_oneof![9 => mutated_texts(texts), 1 => noise()], |text| match notation::parse(text) {
        Ok(states) => {
            if states.len() <= 9 {
                prop_assert!(
                    Run::from_start(&Setup::new(1, 1), StartState::State(text.clone())).is_ok(),
                    "{}",
                    text
                );
            }
            Ok(true)
        }
        Err(why) => {
            prop_assert!((1..700).contains(&why.chars().count()), "{}", why);
            Ok(false)
        }
    });
}

/// The lessons of the page, in all languages.
fn lessons() -> Vec<String> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("static");
    let files = ["lessons/en", "lessons/zh", "earlier-lessons/en", "earlier-lessons/zh"]
        .into_iter()
        .flat_map(|path| read_visible(folder.join(path)));
    let files = files.map(|file| file.path()).filter(|path| path.extension().is_some_and(|it| it == "md"));
    let texts: Vec<String> = files.map(|path| fs::read_to_string(path).unwrap()).collect();
    assert!(texts.len() > 60);
    texts
}

/// Generates lessons with some lines deleted, or taken from other lessons.
fn mixed(lessons: Vec<String>) -> impl Strategy<Value = String> {
    let lines: Vec<String> = lessons.iter().flat_map(|text| text.lines().map(String::from)).collect();
    let place = any::<prop::sample::Index>;
    let change = (place(), 0..3_usize, proptest::option::of(proptest::sample::select(lines)));
    (proptest::sample::select(lessons), proptest::collection::vec(change, 0..5)).prop_map(
        |(text, changes)| {
            let mut lines: Vec<&str> = text.lines().collect();
            for (place, gone, new) in &changes {
                let at = place.index(lines.len() + 1);
                lines.splice(at..lines.len().min(at + gone), new.as_deref());
            }
            lines.join("\n")
        },
    )
}

fn of_learners() -> u32 {
    if std::env::var_os("WAVETANK_LONG").is_some() { 1_000_000 } else { 3000 }
}

#[test]
fn no_lesson_panics_and_what_is_none_says_where() {
    let texts = lessons();
    let inputs = prop_oneof![4 => mutated_texts(texts.clone()), 4 => mixed(texts), 1 => noise()];
    try_so_many(of_learners(), inputs, |text| {
        let errors = match parse(text) {
            Ok(lesson) => match lesson.opening(lesson.steps.len() - 1) {
                Ok(_) => return Ok(true),
                Err(error) => vec![error],
            },
            Err(errors) => errors,
        };
        prop_assert!(!errors.is_empty());
        // A lone carriage return ends a line too.
        let lines = text.replace("\r\n", "\n").replace('\r', "\n").lines().count();
        for error in errors {
            prop_assert!((1..=lines + 1).contains(&error.line), "{}", error);
            prop_assert!((10..500).contains(&error.to_string().chars().count()), "{}", error);
        }
        Ok(false)
    });
}

/// Returns the submission of a learner who follows the lesson's own solution.
fn handed_in(name: &str, lesson: &Lesson) -> String {
    let mut progress = LessonProgress { lesson: name.into(), ..LessonProgress::default() };
    for (number, step) in lesson.steps.iter().enumerate() {
        let mut run = lesson.opening(number).unwrap();
        if step.question.is_some() {
            progress.answers.push((number, RecordedAnswer { chosen: 0, right: 0 }));
        }
        step.play_predicted_event(&mut run).unwrap();
        if let Some(solution) = step.solutions.first() {
            let from = run.world().events();
            solution.perform(&mut run).unwrap();
            let goals = (0..step.goals.len()).collect();
            progress.works.push(SubmittedSolution {
                step: number,
                goals,
                solution: Solution::Run { from, run: Arc::new(run.recording()) },
            });
        }
    }
    CourseProgress { lessons: vec![progress], ..CourseProgress::default() }.to_file()
}

#[test]
fn nothing_that_is_handed_in_panics() {
    let lesson = parse(include_str!("../../static/earlier-lessons/en/votes.md")).unwrap();
    let text = handed_in("votes", &lesson);
    let assignment = AssignmentGrader::new(lesson).unwrap();
    let inputs = prop_oneof![9 => mutated_texts(vec![text]), 1 => noise()];
    try_so_many(of_learners(), inputs, |text| {
        let Ok(StoredProgress { record, .. }) = StoredProgress::parse(text) else { return Ok(false) };
        for progress in &record.lessons {
            let grade = assignment.grade(progress);
            prop_assert!(assignment.right(&grade) <= assignment.questions.len());
            prop_assert_eq!(grade.tasks.len(), assignment.tasks().count());
        }
        Ok(true)
    });
}

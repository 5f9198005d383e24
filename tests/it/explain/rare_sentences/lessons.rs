//! Tests the messages for faulty lessons and generated questions.

use super::{check, error, lines};
use wavetank::learn::grade::AssignmentGrader;
use wavetank::learn::lesson::{TEXT_MAX, judge, parse, question, sorting};
use wavetank::learn::progress::{LessonProgress, Solution, SubmittedSolution};

/// A challenge whose body begins on line 11.
fn lesson(body: &str) -> String {
    format!("# A\nminutes: 1\npar: 2\n\nA.\n\n```start\nservers 3\nmanual\n```\n{body}\n{TASK}")
}

const TASK: &str = "goal: A :: term(S1) = 1\nhint: A.\n```solution\ntimeout S1\n```\n";

#[test]
fn the_errors_of_a_lesson_are_named() {
    let cases = [
        ("", "The par is 2, but the first solution takes 1 move."),
        ("goal: B :: leaders = 0", "reached before the student has done anything"),
        ("goal: B :: violated(3)", "such as ElectionSafety"),
        ("goal: B :: log(S1) = 1.0", "‘1.0’ is not a log"),
        ("tools: deliver", "any of the tools for “timeout S1”"),
        ("wrong: B :: term(S1) = 1", "The solution on line 14 would trigger this reply"),
        ("wrong: B :: term(S2) = 1", "No “wrong” block leads to this reply"),
        ("```wrong\ntimeout S1\n```", "This “wrong” block reaches all goals."),
        ("```wrong\nwait 300000 events\n```", "at most 200,000 events"),
        ("```wrong\nclear\n```", "“clear” cannot be used"),
        ("```wrong\n{\"crash\":{}}\n```", "this is not one: missing field `server`"),
        (
            "ask: B?\n- C :: leaders = 1\n- D :: leaders = 2\nbecause: E.",
            "No answer to this question is right.",
        ),
        ("ask: B?\n- C :: leaders = 0\n- D :: leaders < 2\nbecause: E.", "is right: lines 12 and 13."),
        (&"A".repeat(TEXT_MAX), "the maximum is 100,000. Split it"),
    ];
    let errors = |body| parse(&lesson(body)).map_or_else(lines, |lesson| lines(judge(&lesson)));
    check(cases.map(|(body, fragment)| (errors(body), fragment)));
}

#[test]
fn a_search_cannot_begin_in_paper_mode() {
    let lesson = parse(
        &lesson("").replace("manual", "option maxEntries 1\noption writeBeforeSend on\noption paper on"),
    )
    .unwrap();
    check([(error(lesson.solution_search()), "A search can't begin here: searches do not support")]);
}

#[test]
fn the_evidence_for_a_generated_question_has_a_title() {
    let titles =
        |seed, level| lines(question(seed, level).unwrap().evidence.iter().flatten().map(|it| &it.title));
    check([
        (titles(0, 0), "The event in question"),
        (titles(0, 3), "From an empty cluster to that state"),
        (titles(1, 3), "S1 reaches every running server and still loses"),
        (titles(2, 3), "is overwritten"),
    ]);
}

#[test]
fn a_wrong_order_of_events_is_explained() {
    // In this puzzle, a command reaches S2, which does not lead at first.
    let puzzle = sorting(20).unwrap();
    let verdicts =
        lines((0..puzzle.events.len()).map(|first| puzzle.said(&puzzle.judge(&[first]).0, &[first])));
    check([
        (lines(puzzle.events.iter().map(|event| &event.text)), "reaches S2, which appends it as entry"),
        (verdicts.clone(), "you left out an event that can also happen"),
        (verdicts, "S2 isn't the leader and doesn't accept commands."),
    ]);
}

#[test]
fn a_run_with_too_many_events_is_not_graded() {
    let lesson = parse(&lesson("").replace("servers 3\nmanual", "servers 1\noption heartbeat 1ms")).unwrap();
    let mut run = lesson.opening(0).unwrap().recording();
    run.end.at_us = 300_000_000;
    let works = vec![SubmittedSolution {
        step: 0,
        goals: vec![0],
        solution: Solution::Run { from: 0, run: run.into() },
    }];
    let grade =
        AssignmentGrader::new(lesson).unwrap().grade(&LessonProgress { works, ..LessonProgress::default() });
    check([(format!("{:?}", grade.tasks), "more than 200,000 events, which is too many to replay")]);
}

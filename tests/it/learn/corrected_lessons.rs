//! Built-in lessons whose commands differ from those of release 702f7203 keep their versions and marks.

use super::lessons::oldest_text;
use wavetank::learn::grade::{AssignmentGrader, TaskGradingOutcome};
use wavetank::learn::lesson::parse;
use wavetank::learn::progress::{LessonProgress, Solution, SubmittedSolution};

/// A lesson, a part of its text, and what the release has there.
const CORRECTIONS: [(&str, &str, &str); 7] = [
    ("figure-8", "S1:L4 12 /", "S1:L4 12 c1 /"),
    ("figure-8", "S5:F4 13\n", "S5:F4 13 c1\n"),
    ("figure-8", "commit(S1) < 2", "commit(S1) = 1"),
    ("repair", "S3:F6 112223\n", "S3:F6 112223 c2\n"),
    ("repair", "S1:L4 13 c1 / S2:F4 13 c1 / S3:F4", "S1:L3 13 c1 / S2:F3 13 c1 / S3:F3"),
    ("repair", "propose S1 x=2\n", "propose S1 x=2\nsend S1 S2\n"),
    (
        "study-after",
        "```then\nexchange S1 S3\n```\nbecause: An old",
        "```then\nsend S1 S3\nexchange S1 S3\n```\nbecause: An old",
    ),
];

/// The lesson as release a6c231f0 has it.
fn read_without_votes(name: &str) -> String {
    oldest_text(name).replace(" v1", "").replace(" v2", "")
}

fn read_released(name: &str) -> String {
    let own = CORRECTIONS.iter().filter(|(lesson, ..)| *lesson == name);
    own.fold(read_without_votes(name), |text, (_, now, then)| {
        assert!(text.contains(now), "{name}: {now}");
        text.replace(now, then)
    })
}

fn create_grader(text: &str) -> AssignmentGrader {
    let lesson = parse(text).unwrap();
    AssignmentGrader::new(lesson).unwrap()
}

fn start_of(work: &SubmittedSolution) -> Option<&str> {
    let Solution::Run { run, .. } = &work.solution else { panic!("{work:?}") };
    run.start.shorthand()
}

/// Solves each task with its first solution.
fn solve(text: &str) -> LessonProgress {
    let lesson = parse(text).unwrap();
    let mut progress = LessonProgress::default();
    for (at, step) in lesson.steps.iter().enumerate().filter(|(_, step)| !step.goals.is_empty()) {
        let mut run = lesson.opening(at).unwrap();
        let from = run.world().events();
        step.solutions[0].perform(&mut run).unwrap();
        let goals = (0..step.goals.len()).collect();
        progress.works.push(SubmittedSolution {
            step: at,
            goals,
            solution: Solution::Run { from, run: run.recording().into() },
        });
    }
    progress
}

#[test]
fn the_versions_and_right_answers_are_the_released_ones() {
    for name in ["figure-8", "order", "repair", "study-after", "study-before"] {
        let [then, later, now] =
            [read_released(name), read_without_votes(name), oldest_text(name)].map(|text| {
                let lesson = parse(&text).unwrap();
                (lesson.version, lesson.students_version, create_grader(&text).questions)
            });
        assert_eq!([&then, &later], [&now; 2], "{name}");
    }
}

#[test]
fn runs_from_either_start_state_earn_their_marks_but_not_in_another_lesson() {
    for (name, tasks) in [("figure-8", 2), ("order", 2), ("repair", 1)] {
        let [then, later, now] = [read_released(name), read_without_votes(name), oldest_text(name)];
        for (students, teachers) in [(&then, &now), (&now, &then), (&later, &now), (&now, &later)] {
            let progress = solve(students);
            let grader = create_grader(teachers);
            assert_eq!(grader.grade(&progress).tasks, vec![TaskGradingOutcome::Reached; tasks], "{name}");
            assert!(grader.fits(&progress), "{name}");

            let other = create_grader(
                &format!("{teachers}\n---\n\nOne more step.\n").replace("inserted: 10", "inserted: 12"),
            );
            let expected = progress.works.iter().zip(solve(teachers).works).map(|(work, own)| {
                if start_of(work) == start_of(&own) {
                    TaskGradingOutcome::Reached
                } else {
                    TaskGradingOutcome::Elsewhere
                }
            });
            assert_eq!(other.grade(&progress).tasks, Vec::from_iter(expected), "{name}");
        }
    }
}

//! Tests the grading of honest and tampered submissions.

use crate::common::folders::read_visible;
use std::sync::Arc;
use wavetank::learn::grade::{AssignmentGrader, StudentGrade, TaskGradingOutcome};
use wavetank::learn::lesson::{LessonScript, parse};
use wavetank::learn::progress::{
    CourseProgress, LessonProgress, ProgressFileIntegrity, RecordedAnswer, Solution, SubmittedSolution,
};
use wavetank::learn::stored_progress::StoredProgress;
use wavetank::timeline::{Recording, Run};

const VOTES: &str = include_str!("../../../static/earlier-lessons/en/votes.md");

/// Returns the progress of a learner who plays each first solution, and answers as `choose` says.
fn done(text: &str, choose: impl Fn(usize, usize) -> usize) -> LessonProgress {
    let lesson = parse(text).unwrap();
    let mut progress = LessonProgress { lesson: lesson.progress_name("votes"), ..LessonProgress::default() };
    for (number, step) in lesson.steps.iter().enumerate() {
        let mut run = lesson.opening(number).unwrap();
        step.play_predicted_event(&mut run).unwrap();
        if let Some(question) = &step.question {
            let right = question.right(&run).unwrap();
            progress.answers.push((number, RecordedAnswer { chosen: choose(number, right), right }));
        }
        let from = run.world().events();
        if let Some(solution) = step.solutions.first() {
            solution.perform(&mut run).unwrap();
            let goals = (0..step.goals.len()).collect();
            progress.works.push(SubmittedSolution {
                step: number,
                goals,
                solution: Solution::Run { from, run: Arc::new(run.recording()) },
            });
        }
    }
    progress
}

fn assignment() -> AssignmentGrader {
    AssignmentGrader::new(parse(VOTES).unwrap()).unwrap()
}

#[test]
fn honest_work_is_graded_by_what_it_does() {
    let assignment = assignment();
    let all = assignment.grade(&done(VOTES, |_, right| right));
    assert_eq!(assignment.right(&all), assignment.questions.len());
    assert!(all.tasks.iter().all(|outcome| *outcome == TaskGradingOutcome::Reached), "{all:?}");
    let none = assignment.grade(&done(VOTES, |_, right| usize::from(right == 0)));
    assert_eq!(assignment.right(&none), 0);
    let nothing = assignment.grade(&LessonProgress::default());
    assert_eq!(nothing.answers, vec![None; assignment.questions.len()]);
    assert!(nothing.tasks.iter().all(|outcome| *outcome == TaskGradingOutcome::Missing));
}

/// Every solution of every lesson is handed in as it is, and then tampered with in each of these ways.
#[test]
fn honest_and_tampered_exports_of_every_lesson_get_the_right_verdict() {
    let files = ["static/lessons/en", "static/earlier-lessons/en"].into_iter().flat_map(read_visible);
    let mut exports = 0;
    for path in files.map(|file| file.path()).filter(|path| !path.ends_with("index.json")) {
        let lesson = parse(&std::fs::read_to_string(&path).unwrap()).unwrap();
        let assignment = AssignmentGrader::new(lesson.clone()).unwrap();
        for (place, number) in assignment.tasks().enumerate() {
            let (step, mut begun) = (&lesson.steps[number], lesson.opening(number).unwrap());
            step.play_predicted_event(&mut begun).unwrap();
            let mut verdict_from = |run: Recording, from: u64| {
                let goals = (0..step.goals.len()).collect();
                let works = vec![SubmittedSolution {
                    step: number,
                    goals,
                    solution: Solution::Run { from, run: Arc::new(run) },
                }];
                let record = CourseProgress {
                    lessons: vec![LessonProgress { works, ..LessonProgress::default() }],
                    ..CourseProgress::default()
                };
                exports += 1;
                assignment
                    .grade(&StoredProgress::parse(&record.to_file()).unwrap().record.lessons[0])
                    .tasks
                    .remove(place)
            };
            // The solution to an experiment step is its slider's position.
            if let Some(measure) = &assignment.lesson().steps[number].scene.measure {
                let solution = measure.solution().unwrap().parse().unwrap();
                assert_eq!(
                    verdict_from(begun.recording(), solution),
                    TaskGradingOutcome::Reached,
                    "{path:?}"
                );
                assert!(
                    matches!(verdict_from(begun.recording(), 1 << 30), TaskGradingOutcome::Broken { .. }),
                    "{path:?}"
                );
                continue;
            }
            let mut verdict = |run| verdict_from(run, begun.world().events());
            assert_eq!(verdict(begun.recording()), TaskGradingOutcome::NotReached, "{path:?}: cut short");
            for solution in &step.solutions {
                let (mut run, at) = (begun.clone(), (&path, solution.line));
                solution.perform(&mut run).unwrap();
                assert_eq!(verdict(run.recording()), TaskGradingOutcome::Reached, "{at:?}");
                let later = verdict(Recording { semantics: 99, ..run.recording() });
                assert!(matches!(later, TaskGradingOutcome::Broken { .. }), "{at:?}");
                let mut other = run.recording();
                other.setup.seed.0 += 1;
                assert_eq!(verdict(other), TaskGradingOutcome::Elsewhere, "{at:?}");
            }
        }
    }
    println!("{exports} exports");
    assert!(exports >= 200);
}

#[test]
fn a_run_earns_nothing_without_the_opening_commands_or_with_other_rules_or_tools() {
    let text = "# Elect\nminutes: 1\n\nS3 is down.\n\n```start\nservers 3\nmanual\nkill S3\n```\n\
                tools: fire, deliver, drop\ngoal: S1 leads :: role(S1) = leader\n```solution\ntimeout S1\nexchange S1 S2\n```\n";
    let lesson = parse(text).unwrap();
    let (task, assignment) = (lesson.task(0).unwrap(), AssignmentGrader::new(lesson.clone()).unwrap());
    let cases = [
        ("manual; kill S3; timeout S1; exchange S1 S2", TaskGradingOutcome::Reached, Some(2)),
        ("manual; kill S3; timeout S1; drop S1 S3; exchange S1 S2", TaskGradingOutcome::Reached, Some(2)),
        ("manual; kill S3; restart S3; timeout S1; exchange S1 S3", TaskGradingOutcome::OtherTools, None),
        ("manual; kill S3; timeout S1; manual off; wait 100ms", TaskGradingOutcome::OtherTools, None),
        ("manual; kill S3; timeout S1", TaskGradingOutcome::NotReached, None),
        ("manual; timeout S1; exchange S1 S3", TaskGradingOutcome::Elsewhere, None),
        (
            r#"manual; kill S3; {"setRules":{"off":["quorumOfAll"]}}; timeout S1; exchange S1 S2"#,
            TaskGradingOutcome::OtherRules,
            None,
        ),
    ];
    for (commands, outcome, score) in cases {
        let mut run = Run::new(lesson.opening(0).unwrap().world().setup()).unwrap();
        let lines: Vec<String> = commands.split("; ").map(String::from).collect();
        LessonScript::read(&lines).unwrap().perform(&mut run).unwrap();
        let works = vec![SubmittedSolution {
            step: 0,
            goals: vec![0],
            solution: Solution::Run { from: 0, run: Arc::new(run.recording()) },
        }];
        assert_eq!(
            assignment.grade(&LessonProgress { works, ..LessonProgress::default() }).tasks,
            [outcome],
            "{commands}"
        );
        assert_eq!(task.score(&run), score, "{commands}");
    }
}

#[test]
fn a_saved_step_beyond_the_end_means_the_last_one() {
    let lesson = parse(VOTES).unwrap();
    let last = lesson.opening(lesson.steps.len() - 1).unwrap();
    assert!(lesson.task(99).unwrap().begins(&last.recording()));
}

#[test]
fn a_file_says_whether_it_was_edited() {
    let record = CourseProgress { lessons: vec![done(VOTES, |_, _| 0)], ..CourseProgress::default() };
    let read = |text: &str| StoredProgress::parse(text).ok().map(|it| (it.record.clone(), it.seal(text)));
    let file = record.to_file();
    assert_eq!(read(&file), Some((record.clone(), ProgressFileIntegrity::Whole)));
    let edited = file.replacen("\"chosen\":0", "\"chosen\":1", 1);
    assert_ne!(edited, file);
    assert_eq!(read(&edited).unwrap().1, ProgressFileIntegrity::Changed);
    // Earlier versions saved the file without a digest.
    let bare = serde_json::to_string(&record).unwrap();
    assert_eq!(read(&bare), Some((record, ProgressFileIntegrity::None)));
    for wrong in ["", "{}", "{\"lessons\":3}", "[1]", "\"lessons\"", &file[..file.len() / 2]] {
        assert_eq!(read(wrong), None, "{wrong}");
    }
}

#[test]
fn a_question_distinguishes_the_strong_from_the_weak() {
    let assignment = assignment();
    let first = assignment.questions[0].0;
    // Half of the class is always right and half is always wrong; the first question can be the other way round.
    let class = |turned: bool| -> Vec<StudentGrade> {
        let learner = |strong: bool| {
            let wrong = |right: usize| usize::from(right == 0);
            done(
                VOTES,
                move |step, right| {
                    if strong != (turned && step == first) { right } else { wrong(right) }
                },
            )
        };
        (0..10).map(|n| assignment.grade(&learner(n % 2 == 0))).collect()
    };
    let items = assignment.items(&class(false));
    assert_eq!(items.len(), assignment.questions.len());
    for item in &items {
        assert_eq!((item.answered, item.right), (10, 5));
        assert_eq!(item.favourite.map(|(_, times)| times), Some(5));
        assert!(item.tells.unwrap() > 0.99, "{item:?}");
    }
    assert!(assignment.items(&class(true))[0].tells.unwrap() < -0.99);
}

/// The example of docs/grading.md is what the command prints.
#[cfg(feature = "cli")]
#[test]
fn the_docs_show_what_a_class_looks_like() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("class");
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    let write = |name: &str, progress: LessonProgress, edit: &dyn Fn(String) -> String| {
        let record = CourseProgress { lessons: vec![progress], ..CourseProgress::default() };
        std::fs::write(folder.join(format!("{name}.json")), edit(record.to_file())).unwrap();
    };
    let elections = include_str!("../../../static/lessons/en/elections.md");
    let lesson = parse(elections).unwrap().progress_name("elections");
    let wrong = |step, right| if step == 1 { right } else { usize::from(right == 0) };
    let ada = LessonProgress { lesson: lesson.clone(), ..done(elections, |_, right| right) };
    let bob = LessonProgress { lesson, ..done(elections, wrong) };
    write("ada", ada, &|text| text);
    write("bob", bob, &|text| text.replacen("\"asked\":0", "\"asked\":9", 1));
    write("carl", LessonProgress { lesson: "commit".into(), ..LessonProgress::default() }, &|text| text);
    let mut command = std::process::Command::new(env!("CARGO_BIN_EXE_wavetank"));
    let output = command.arg("grade").arg(&folder).args(["--assignment", "elections"]).output().unwrap();
    let printed = String::from_utf8(output.stdout).unwrap();
    assert!(
        include_str!("../../../docs/grading.md").contains(&format!("```text\n{printed}```")),
        "{printed}"
    );
}

#[test]
fn a_task_keeps_its_points_if_this_release_reads_its_start_differently() {
    let lesson = |value: &str| {
        let start = format!("```start\nservers 3\nelect S1\npropose S1 x={value}\n```");
        let task = "tools: replicate\ngoal: Commit it :: commitIndex(S1) = 1\n```solution\nreplicate S1\n```";
        format!("# A\nformat: 3\nminutes: 1\n\nGo.\n\n{start}\n{task}\n")
    };
    // Release 0.7 took the quotes for a part of the value.
    let stored = done(&lesson(r#""\"red\"""#), |_, right| right);
    let today = parse(&lesson("\"red\"")).unwrap();
    let grader = AssignmentGrader::new(today).unwrap();
    assert_eq!(grader.grade(&stored).tasks, [TaskGradingOutcome::Elsewhere]);
    assert_eq!(grader.grade_carried(&mut stored.into()).tasks, [TaskGradingOutcome::Reached]);
}

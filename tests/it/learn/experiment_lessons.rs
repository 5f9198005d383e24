//! Lessons with experiments: what the checker says, the students' copy, and grades.

use std::sync::Arc;
use wavetank::explore::measure::Experiment;
use wavetank::learn::grade::{AssignmentGrader, TaskGradingOutcome};
use wavetank::learn::lesson::{judge, parse, without_solutions};
use wavetank::learn::progress::{LessonProgress, Solution, SubmittedSolution};
use wavetank::sim::Setup;
use wavetank::timeline::{Recording, StartState};

/// A write takes four times the latency.
const LESSON: &str = "# Latency
format: 2
minutes: 1

Predict.

```measure
commit
# It takes 80 ms.
fsync=0
slider=latency={1..20}
at=20
trials=10
```
ask: How long?
- [x] Long :: measured median(1) = 80
- [ ] Short :: measured median(1) < 80
because: Four messages.

---

Tune.

goal: It is quick :: measured worst(1) <= 40 and slider > 2
```solution
at=10
```
```wrong
at=11
```

---

Done.
";

fn check(text: &str) -> Vec<String> {
    let errors = parse(text).map_or_else(|errors| errors, |it| judge(&it));
    errors.iter().map(|error| format!("{}: {}", error.line, error.sentence())).collect()
}

#[test]
fn an_experiment_stays_until_a_step_has_a_cluster() {
    let text = format!("{LESSON}\n---\n\nLook.\n\n```start\nservers 3\n```\n\n---\n\nStill.\n");
    assert_eq!(check(&text), [""; 0]);
    let steps = parse(&text).unwrap().steps;
    assert_eq!(
        Vec::from_iter(steps.iter().map(|it| it.scene.measure.is_some())),
        [true, true, true, false, false]
    );
}

#[test]
fn the_checker_measures_and_names_the_line() {
    for (from, to, expected) in [
        (
            "= 80",
            "= 81",
            "16: This answer is marked as right, but its condition does not hold. Measured: 80 = 81.",
        ),
        ("< 80", "< 90", "17: This answer is marked as wrong, but its condition holds."),
        ("[ ] Short", "Short", "17: Mark this answer"),
        ("median(1) <", "median(2) <", "17: “median(2) < 80” is not a comparison"),
        ("fsync=0", "fsinc=0", "10: There is no parameter “fsinc”. Did you mean “fsync”?"),
        ("trials=10", "trials=10001", "13: trials cannot be “10001”: use 1 to 10,000."),
        (
            "at=10",
            "at=12",
            "26: With the slider at 12, the goal on line 24 is not reached. Measured: 48 <= 40",
        ),
        ("at=10", "at=2", "26: With the slider at 2,"),
        ("at=10", "at=21", "26: The slider cannot be at “21”: use 1 to 20."),
        ("at=11", "at=9", "29: This “wrong” block reaches all goals."),
        ("<= 40", "<= 80", "24: "),
        ("at=10", "kill S1", "21: A step with an experiment cannot have commands"),
        ("```measure", "```text", "16: This needs a “measure” block"),
    ] {
        let errors = check(&LESSON.replacen(from, to, 1));
        assert!(errors.first().is_some_and(|error| error.starts_with(expected)), "{to}: {errors:?}");
    }
}

#[test]
fn the_version_follows_the_experiment_and_its_goal() {
    let version = |from, to| parse(&LESSON.replace(from, to)).unwrap().version;
    assert_eq!(version("It takes 80", "It needs 80"), version("", ""));
    assert_ne!(version("fsync=0", "fsync=1"), version("", ""));
    assert_ne!(version("<= 40", "<= 44"), version("", ""));
}

#[test]
fn the_students_copy_has_the_experiment_and_no_answer() {
    let copy = without_solutions(LESSON).unwrap();
    assert!(copy.contains("slider=latency") && copy.contains("worst(1) <= 40"), "{copy}");
    for secret in ["80", "[x]", "at=10", "at=11"] {
        assert!(!copy.lines().skip(2).any(|line| line.contains(secret)), "{secret} in {copy}");
    }
    assert_eq!(check(&copy), [""; 0]);
}

#[test]
fn grading_measures_the_students_number_again() {
    let lesson = parse(LESSON).unwrap();
    let assignment = AssignmentGrader::new(lesson).unwrap();
    let grade = |from| {
        let run = Arc::new(Recording::new(Setup::new(3, 9), StartState::Empty));
        // Up to 0.7, a position was stored beside a run.
        let [now, then] = [Solution::Slider(from), Solution::Run { from, run }].map(|solution| {
            let works = vec![SubmittedSolution { step: 1, goals: vec![0], solution }];
            let progress = LessonProgress { works, reached: vec![(1, 0)], ..LessonProgress::default() };
            assert_eq!(
                serde_json::from_str::<LessonProgress>(&serde_json::to_string(&progress).unwrap()).unwrap(),
                progress
            );
            assert!(assignment.fits(&progress));
            assignment.grade(&progress).tasks.remove(0)
        });
        assert_eq!(now, then);
        now
    };
    assert_eq!(
        [10, 11, 5].map(grade),
        [TaskGradingOutcome::Reached, TaskGradingOutcome::NotReached, TaskGradingOutcome::Reached]
    );
    assert!(matches!(grade(0), TaskGradingOutcome::Broken { .. }));
}

#[test]
fn the_example_of_the_manual_is_a_good_lesson() {
    let steps = include_str!("../../../docs/experiments.md").split("````").nth(1).unwrap();
    let text = format!("# Example\nformat: 3\nminutes: 1\n{}", steps.trim_start_matches("markdown"));
    assert_eq!(check(&text), [""; 0]);
}

#[test]
fn a_block_keeps_the_first_defaults_and_presets_unless_it_opts_in() {
    for (block, released) in [
        ("availability\ntimeout=50", "median(1) = 84.5"),
        ("commit\nsessions=yes\nlatency=10\nfsync=0", "median(1) = 80"),
        ("failover\ntimeout=30000\nheartbeat=100", "unfinished(1) = 3"),
        ("cluster-size\nlatency=10\nfsync=0", "median(1) = 20"),
    ] {
        let lesson = |line: &str| {
            format!(
                "# Old\nformat: 2\nminutes: 1\n\nText.\n\n```measure\n{block}\ntrials=3\n{line}```\n\
                 ask: Well?\n- [x] Yes :: measured {released}\n- [ ] No\nbecause: So.\n"
            )
        };
        assert_eq!(check(&lesson("")), [""; 0], "{block}");
        assert!(check(&lesson("defaults=2\n"))[0].contains("its condition does not hold"), "{block}");

        // The page's workers get only the text.
        let experiment =
            parse(&lesson("")).unwrap().steps[0].scene.measure.as_ref().unwrap().experiment().unwrap();
        assert_eq!(Experiment::parse(&experiment.text()).unwrap().settings(), experiment.settings());
    }
}

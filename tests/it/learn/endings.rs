//! The line `ending:`, which says what a solved task has shown.

use super::lessons::{course_names, text};
use wavetank::learn::lesson::{InlineSpan, check_lesson, parse, without_solutions};

fn write_lesson(format: u32, prose: &str, ending: &str) -> String {
    format!(
        "# A\nformat: {format}\nminutes: 1\n\n{prose}\n\n```start\nservers 3\nmanual\n```\ntools: kill\n\
         goal: S1 is down :: not up(S1)\n{ending}\n```solution\nkill S1\n```\n"
    )
}

#[test]
fn every_task_of_the_course_has_an_ending() {
    let mut missing = Vec::new();
    for (name, language) in course_names().flat_map(|name| [(name, "en"), (name, "zh")]) {
        let lesson = parse(&text(language, name)).unwrap();
        for step in &lesson.steps {
            if !step.goals.is_empty() && step.ending.is_none() {
                missing.push(format!("{language}/{name}:{}", step.line));
            }
        }
    }
    assert_eq!(missing, [""; 0]);
}

#[test]
fn an_ending_keeps_the_version_and_is_not_in_the_students_copy() {
    for (format, ending) in [(2, "ending: Two remain."), (3, "ending: Two\nremain.")] {
        let text = write_lesson(format, "Go.", ending);
        let with = parse(&text).unwrap();
        let without = parse(&write_lesson(format, "Go.", "")).unwrap();
        assert_eq!(with.steps[0].ending, Some(vec![InlineSpan::Plain("Two remain.".into())]));
        assert_eq!((with.version, with.students_version), (without.version, without.students_version));

        let copy = without_solutions(&text).unwrap();
        assert!(!copy.contains("Two") && !copy.contains("remain"), "{copy}");
    }
}

#[test]
fn text_that_resembles_an_ending_stays_text() {
    for prose in ["Ending: 3", "- A happy\n  ending: S1 stops."] {
        let text = write_lesson(3, prose, "");
        assert_eq!(parse(&text).unwrap().steps[0].ending, None);
        assert_eq!(check_lesson(&text, false, &mut |_| {}).errors, []);
    }
}

#[test]
fn an_ending_without_effect_is_an_error() {
    let twice = write_lesson(3, "Go.", "ending: One.\nending: Two.");
    let without_task = "# A\nformat: 3\nminutes: 1\n\nRead.\n\nending: Done.\n";
    for (text, line) in [(twice.as_str(), 13), (without_task, 7)] {
        let errors = check_lesson(text, false, &mut |_| {}).errors;
        assert_eq!(Vec::from_iter(errors.iter().map(|error| error.line)), [line]);
    }
}

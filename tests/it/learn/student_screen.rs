//! What the checker says of the screen that a student gets.

use wavetank::learn::lesson::{ShownLesson, check_lesson, parse, without_solutions};

const START: &str = "```start\nS1:L1 / S2:F1 v1 / S3:F1 v1\n```\n";

fn write_task(controls: &str, goal: &str, solution: &str) -> String {
    format!(
        "# T\nformat: 3\nminutes: 1\n\nDo it.\n\n{START}{controls}\ngoal: Done :: {goal}\n```solution\n{solution}\n```\n"
    )
}

/// Returns the lines that get a warning. The lesson has to be good.
fn list_warned(text: &str) -> Vec<&str> {
    let check = check_lesson(text, false, &mut |_| ());
    assert_eq!(check.errors, []);
    check.warnings.iter().map(|warning| text.lines().nth(warning.line - 1).unwrap()).collect()
}

#[test]
fn a_solution_has_to_work_with_the_values_of_the_controls() {
    let slider = "slider: Loss :: option loss {0..50}%";
    let (down, stored) = ("not up(S2)", "value(S1, x) = 42");
    for (controls, goal, solution, warned) in [
        ("do: Crash :: kill S2", down, "kill S2", None),
        ("do: Crash :: kill S3", down, "kill S2", Some("kill S2")),
        ("do: Crash :: kill S3; kill S2", down, "kill S3\nkill S2", None),
        ("do: Crash :: kill S2; kill S3", down, "kill S2", Some("kill S2")),
        ("do: Crash :: kill S3\ntools: kill", down, "kill S2", None),
        ("do: Write :: client S1 x = 1", stored, "client S1 x = 42\nwait 500ms", Some("client S1 x = 42")),
        ("tools: client", stored, "client S1 x = 42\nwait 500ms", None),
        ("tools: write-here", "result(S1) = done", "client S1 x?\nwait 500ms", Some("client S1 x?")),
        (&format!("{slider}\ntools: kill"), down, "option loss 30%\nkill S2", None),
        (&format!("{slider}\ntools: kill"), down, "option loss 80%\nkill S2", Some("option loss 80%")),
        ("do: Crash :: kill S2", down, "kill S3\nkill S2\n```\n```solution\nkill S2", None),
    ] {
        assert_eq!(list_warned(&write_task(controls, goal, solution)), Vec::from_iter(warned), "{controls}");
    }
}

#[test]
fn text_below_a_solution_gets_a_warning() {
    let task = write_task("tools: kill", "leaders = 0", "kill S1");
    assert_eq!(
        list_warned(&format!("{task}\nWell done: you crashed S1.\n\nReally.\n")),
        ["Well done: you crashed S1."]
    );
    assert_eq!(list_warned(&format!("{task}ending: Well done.\n\n---\n\nNext.\n")), [""; 0]);
}

#[test]
fn a_step_without_a_task_can_hide_its_picture() {
    let text = format!(
        "# T\nformat: 2\nminutes: 1\n\nOne.\n\n{START}show: rows\n\n---\n\nTwo.\n\nshow: none\n\n---\n\nThree.\n"
    );
    let lesson = parse(&text).unwrap();
    assert!(lesson.steps.iter().map(|step| step.scene.hides_picture).eq([false, true, false]));
    assert_eq!(lesson.steps[2].scene.layers, Some(vec!["rows"]));

    let task = write_task("tools: kill\nshow: none", "leaders = 0", "kill S1");
    assert!(parse(&task).unwrap_err()[0].to_string().contains("needs its picture"));
}

#[test]
fn what_is_stored_of_a_built_in_lesson_does_not_depend_on_its_key() {
    let mut copies = 0;
    for file in crate::common::folders::read_visible("static/lessons/en") {
        let text = std::fs::read_to_string(file.path()).unwrap();
        if let Ok(copy) = without_solutions(&text) {
            assert_eq!(ShownLesson::of(&copy), ShownLesson::of(&text), "{file:?}");
            copies += 1;
        }
    }
    assert!(copies > 20);
}

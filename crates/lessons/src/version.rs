//! The version of a lesson, which ties stored work to what the lesson asked.

use super::format::LessonFormat;
use super::{AnswerKind, ExperimentLessonStep, Lesson};
use crate::released_lessons::restore_released_version;
use wavetank_sim::Digest;

impl Lesson {
    /// The name under which progress in this version of a lesson is stored.
    #[must_use]
    pub fn progress_name(&self, lesson: &str) -> String {
        format!("{lesson}@{}", self.version)
    }
}

/// The lesson that progress belongs to, whatever its version.
#[must_use]
pub fn unversioned(progress_name: &str) -> &str {
    progress_name.rsplit_once('@').map_or(progress_name, |(lesson, _)| lesson)
}

/// Computes a [`Lesson::version`], or without the key a [`Lesson::students_version`].
pub(super) fn version(lesson: &Lesson, text: &str, format: LessonFormat, with_key: bool) -> String {
    let lines: Vec<&str> = text.lines().collect();
    let line =
        |number: usize| format.strip_comment(lines.get(number - 1).copied().unwrap_or_default()).trim();
    let mut digest = Digest::default();
    let mut add = |part: &str| digest.bytes(format!("{part}\n").as_bytes());
    format.version_tag().into_iter().for_each(&mut add);

    for step in lesson.steps.iter().filter(|step| step.inserted_as.is_none()) {
        add("---");
        match step.answer_kind() {
            AnswerKind::Several => add("all"),
            AnswerKind::Number(Some(quantity)) if with_key => add(&quantity.to_string()),
            AnswerKind::Number(_) => add("number"),
            _ => {}
        }
        let question = step.question.as_ref();
        let others = question.iter().flat_map(|question| &question.other_numbers);
        others.filter(|_| with_key).for_each(|quantity| add(&quantity.to_string()));

        let then = question.and_then(|question| question.then.as_ref());
        let start = step.opening.iter().flat_map(|opening| opening.line + 1..=lines.len());
        let start =
            start.map(line).take_while(|line| super::markdown_line_parser::fence_name(line).is_none());
        start.filter(|line| !line.is_empty()).for_each(&mut add);
        then.iter().flat_map(|script| &script.moves).for_each(|one| add(line(one.line)));
        for choice in question.iter().flat_map(|question| &question.choices) {
            match &choice.right {
                _ if !with_key => add("choice"),
                super::ChoiceCorrectnessRule::Stated(right) => add(&right.to_string()),
                super::ChoiceCorrectnessRule::If(goal) => add(&goal.to_string()),
            }
        }

        step.goals.iter().for_each(|part| add(&part.goal.to_string()));
        if let Some(ExperimentLessonStep { block: (_, block), goals, .. }) = &step.scene.measure {
            block
                .lines()
                .map(|line| format.strip_comment(line).trim())
                .filter(|it| !it.is_empty())
                .for_each(&mut add);
            goals.iter().for_each(|(_, condition)| add(condition));
        }
    }

    restore_released_version(digest.to_string().chars().take(8).collect())
}

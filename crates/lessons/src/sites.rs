//! Makes the links follow new options and servers in a lesson with sites, and in format 3. Other lessons have to
//! record the same actions as in earlier releases, or work that was handed in would no longer fit them.

use super::Lesson;
use super::format::LessonFormat;
use wavetank_console::Command;

impl Lesson {
    /// Whether a block of the lesson has the command `sites`.
    #[must_use]
    pub fn has_sites(&self) -> bool {
        let scripts = self.steps.iter().flat_map(|step| {
            let start = step.opening.iter().map(|block| &block.script);
            start.chain(step.question.iter().flat_map(|question| &question.then)).chain(&step.solutions)
        });
        scripts.flat_map(|script| &script.moves).any(|one| matches!(one.command, Command::Sites(_)))
    }
}

/// Each block and control runs in a console of its own, so each has to be told of the sites.
pub(super) fn update_links_throughout(lesson: &mut Lesson, format: LessonFormat) {
    if !lesson.has_sites() && !format.updates_links() {
        return;
    }

    for step in &mut lesson.steps {
        if let Some(block) = &mut step.opening {
            block.script.updates_links = format.updates_links();
        }
        let then = step.question.iter_mut().flat_map(|question| &mut question.then);
        for script in then.chain(&mut step.solutions).chain(&mut step.wrong_ways) {
            script.updates_links = true;
        }
        step.controls.iter_mut().for_each(|control| control.updates_links = true);
    }
}

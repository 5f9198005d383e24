//! Reads what the caption under the picture is about.

use crate::picture::lesson_display_settings::LessonDisplaySettings;
use crate::state::run_store::RunStore;
use std::rc::Rc;
use wavetank_explain::story::Subject;

/// Returns what to mark. That is nothing without the story's caption, or while the picture runs far ahead of it.
pub fn read_subject(run_store: &RunStore, layers: &Option<Rc<LessonDisplaySettings>>) -> Subject {
    if let Some(subject) = run_store.walkthroughs().authored_subject() {
        return subject;
    }
    let has_caption =
        layers.as_ref().map_or_else(|| run_store.walkthroughs().is_narrated(), |layers| layers.has_caption);
    if has_caption && !run_store.is_flow() {
        run_store.subject(layers.as_ref().map(|layers| layers.since))
    } else {
        Subject::default()
    }
}

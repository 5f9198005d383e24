//! The English lessons, compiled into the program so that it needs no checkout.

use crate::exit::{CliError, file_error};
use crate::input_file::InputFile;
use include_dir::{Dir, include_dir};
use serde::Deserialize;
use wavetank_lessons::TEXT_MAX;

static LESSONS: Dir = include_dir!("$CARGO_MANIFEST_DIR/../../static/lessons/en");
static EARLIER_LESSONS: Dir = include_dir!("$CARGO_MANIFEST_DIR/../../static/earlier-lessons/en");

/// The text of a lesson's file, or else of the built-in lesson with that name.
pub fn read_lesson(path: &InputFile) -> Result<String, CliError> {
    let is_name = path.components().count() == 1 && path.extension().is_none() && !path.is_stdin();
    if path.is_file() || !is_name {
        return path.read_text(TEXT_MAX as u64);
    }
    let builtin = path.file_name().and_then(|name| read_built_in(name.to_str()?));
    let unknown = || {
        file_error(
            path,
            "there is no such file, and no such built-in lesson. `wavetank lesson list` names them.",
        )
    };
    builtin.ok_or_else(unknown)
}

/// The text of the built-in lesson with this name.
pub fn read_built_in(name: &str) -> Option<String> {
    let file = [&LESSONS, &EARLIER_LESSONS].iter().find_map(|folder| folder.get_file(format!("{name}.md")));
    file.map_or_else(|| wavetank_grading::read_archived(name), |file| file.contents_utf8()).map(String::from)
}

/// The name and the title of each built-in lesson, in the order of the course. Earlier lessons come last.
pub fn list_lessons() -> Vec<(String, String)> {
    #[derive(Deserialize)]
    struct LessonIndexRow {
        lesson: String,
        title: String,
        successor: Option<String>,
    }
    let index = LESSONS.get_file("index.json").and_then(|file| file.contents_utf8()).unwrap_or_default();
    let rows: Vec<LessonIndexRow> = serde_json::from_str(index).unwrap_or_default();
    let describe = |row: LessonIndexRow| match row.successor {
        Some(successor) => (row.lesson, format!("{} (earlier; see {successor})", row.title)),
        None => (row.lesson, row.title),
    };
    rows.into_iter().map(describe).collect()
}

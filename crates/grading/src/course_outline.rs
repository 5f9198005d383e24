//! Reads `course.md`: the title of a course, its chapters, and the order of its items. Publishing and grading
//! share this reader, so both see the same assignments.
//!
//! **Every line that is no heading and no item stays text.**

mod blocks;
mod items;
#[cfg(feature = "npm")]
mod links;
mod markers;
mod source;
mod stray_markers;
mod targets;
#[cfg(test)]
mod tests;

use super::stage_range::StageRange;
use blocks::BlockKind;
use items::{ItemReader, Marking};
use serde::Serialize;
use source::Source;
use std::ops::Range;

/// The outline's name in a course's folder.
pub const OUTLINE_FILE: &str = "course.md";
/// Where a site has the teacher's files.
pub const COURSE_FOLDER: &str = "course/";

/// The content of `course.md`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct CourseOutline {
    /// The first heading with a single `#`.
    pub title: Option<String>,
    /// The other headings, in order.
    pub headings: Vec<OutlineHeading>,
    /// The text before all chapters and items.
    pub about: Option<OutlineText>,
    /// The other texts, in order.
    pub texts: Vec<OutlineText>,
    /// The bullets that name something, in order.
    pub items: Vec<OutlineItem>,
    /// The numbers of the lines that say “(assignment)” where it has no effect.
    pub idle_markers: Vec<usize>,
    /// The numbers of the lines with words that are plainly meant as the marker, and count as one.
    pub guessed_markers: Vec<usize>,
    /// The numbers of the lines with words that may be meant as the marker, and do not count.
    pub doubtful_markers: Vec<usize>,
    /// The numbers of the lines with a bullet that is text, although it may be meant as an item.
    pub doubtful_items: Vec<usize>,
}

/// The heading of a chapter, or of a part of one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OutlineHeading {
    /// Its line, counted from 1.
    pub line: usize,
    /// How many headings it stands below, apart from the title. A chapter has 0.
    pub depth: usize,
    /// Its words.
    pub text: String,
}

/// The text between two headings or items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OutlineText {
    /// Its first line, counted from 1.
    pub line: usize,
    /// The heading of its chapter, or empty.
    pub chapter: String,
    /// Markdown, followed by the link definitions that it uses.
    pub text: String,
}

/// A bullet that names something.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct OutlineItem {
    /// Its line, counted from 1.
    pub line: usize,
    /// A file, the name of a built-in lesson, or an address.
    pub target: String,
    /// What the target is.
    #[serde(flatten)]
    pub kind: OutlineItemKind,
    /// The text of the link, if the item is one.
    pub title: Option<String>,
    /// The words after its link, or in the lines below its name, in the form of [`OutlineText::text`].
    pub note: Option<String>,
    /// The heading of its chapter, or empty.
    pub chapter: String,
    /// Whether the item is graded.
    pub is_assignment: bool,
    /// Whether the item is an assignment that is marked “(returned)”.
    pub is_returned: bool,
}

/// What an item leads to, judged by its text alone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
#[non_exhaustive]
pub enum OutlineItemKind {
    /// A Markdown file in the course's folder: a lesson, or else a reading.
    Lesson,
    /// A saved run in the course's folder.
    Run,
    /// Any other name, which may be that of a built-in lesson.
    BuiltIn,
    /// *Write your own*.
    Code {
        /// The stages that are asked for.
        stages: StageRange,
    },
    /// An address with `measure`.
    Experiment,
    /// The address of anything else: a web page, a file, an example or a setup.
    Link,
    /// Something that no course can list.
    Invalid {
        /// The reason, as a sentence.
        why: String,
    },
}

impl OutlineItem {
    /// Whether it is the teacher's own lesson or code, and no assignment.
    fn is_unmarked(&self) -> bool {
        !self.is_assignment && matches!(self.kind, OutlineItemKind::Lesson | OutlineItemKind::Code { .. })
    }
}

impl CourseOutline {
    /// Reads an outline as if every file that it may name existed.
    #[must_use]
    pub fn parse(text: &str) -> CourseOutline {
        CourseOutline::parse_in(text, &|_| true)
    }

    /// Reads the outline of a course. `exists` says whether a name is that of a file or a built-in lesson.
    #[must_use]
    pub fn parse_in(text: &str, exists: &dyn Fn(&str) -> bool) -> CourseOutline {
        let mut source = Source::new(text);
        let blocks = blocks::find(&mut source, &|source, bullet| {
            ItemReader { source, exists }.read(bullet, 0).is_some()
        });
        let reader = ItemReader { source: &source, exists };

        let mut outline = CourseOutline::default();
        let mut open_levels = Vec::new();
        let mut other_lines = Vec::new();
        let mut text_start = 0;
        for block in blocks {
            let line = block.lines.start + 1;
            match block.kind {
                BlockKind::Heading { level, text } => {
                    outline.add_text(&source, text_start..block.lines.start);
                    outline.add_heading(line, level, text, &mut open_levels);
                    other_lines.extend(text_start..block.lines.end);
                }
                BlockKind::Bullet(bullet) => {
                    let Some((item, marking)) = reader.read(&bullet, line) else {
                        outline.doubtful_items.extend(reader.resembles_item(&bullet).then_some(line));
                        continue;
                    };
                    outline.add_text(&source, text_start..block.lines.start);
                    outline.add_item(item, marking);
                    other_lines.extend(text_start..block.lines.start);
                }
            }
            text_start = block.lines.end;
        }
        outline.add_text(&source, text_start..source.lines.len());
        other_lines.extend(text_start..source.lines.len());

        stray_markers::check(&mut outline, &source, &other_lines);
        outline
    }

    /// The chapter that is being read.
    fn chapter(&self) -> String {
        self.headings.iter().rfind(|it| it.depth == 0).map(|it| it.text.clone()).unwrap_or_default()
    }

    /// `open_levels` has the levels of the headings that the previous line stands below.
    fn add_heading(&mut self, line: usize, level: usize, text: String, open_levels: &mut Vec<usize>) {
        if level == 1 && self.title.is_none() {
            self.title = Some(text);
            return;
        }
        open_levels.retain(|open| *open < level);
        self.headings.push(OutlineHeading { line, depth: open_levels.len(), text });
        open_levels.push(level);
    }

    fn add_item(&mut self, item: OutlineItem, marking: Marking) {
        match marking {
            Marking::Clear => {}
            Marking::Guessed => self.guessed_markers.push(item.line),
            Marking::Doubtful => self.doubtful_markers.push(item.line),
        }
        self.items.push(OutlineItem { chapter: self.chapter(), ..item });
    }

    fn add_text(&mut self, source: &Source, lines: Range<usize>) {
        let Some(first) = lines.clone().find(|at| !source.lines[*at].trim().is_empty()) else { return };
        let text =
            OutlineText { line: first + 1, chapter: self.chapter(), text: source.extract(first..lines.end) };
        if self.headings.is_empty() && self.items.is_empty() && self.about.is_none() {
            self.about = Some(text);
        } else {
            self.texts.push(text);
        }
    }
}

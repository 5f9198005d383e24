//! Reads `course.md`: the title of a course, its chapters, and the order of its items. Publishing and grading
//! share this reader, so both see the same assignments.

mod lines;
#[cfg(feature = "npm")]
mod links;
mod markers;

use super::stage_range::StageRange;
use crate::i18n::say;
use crate::learn::page_address::{PageAddress, decode};
use lines::LineKind;
use markers::MARKER;
use serde::Serialize;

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
    /// The text before all chapters and items.
    pub about: Option<OutlineText>,
    /// The other texts, in order.
    pub texts: Vec<OutlineText>,
    /// The list items, in order.
    pub items: Vec<OutlineItem>,
    /// The numbers of the lines that say “(assignment)”, or nearly, where it has no effect.
    pub idle_markers: Vec<usize>,
    /// The numbers of the lines with a sentence that may be meant to mark its chapter's lessons.
    pub doubtful_markers: Vec<usize>,
}

/// The text between two headings or items.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[non_exhaustive]
pub struct OutlineText {
    /// Its first line, counted from 1.
    pub line: usize,
    /// The heading above the text, or empty.
    pub chapter: String,
    /// Markdown, followed by the link definitions that it uses.
    pub text: String,
}

/// One list item of the outline.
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
    /// The heading above the item, or empty.
    pub chapter: String,
    /// Whether the item is marked as an assignment.
    pub is_assignment: bool,
}

/// What an item leads to, judged by its text alone.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
#[non_exhaustive]
pub enum OutlineItemKind {
    /// A lesson in the course's folder.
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
    /// Whether it could be an assignment, but is none.
    fn is_unmarked(&self) -> bool {
        !self.is_assignment && matches!(self.kind, OutlineItemKind::Lesson | OutlineItemKind::Code { .. })
    }
}

impl CourseOutline {
    /// Reads an outline. A line that is no heading and no list item is text.
    #[must_use]
    pub fn parse(text: &str) -> CourseOutline {
        let (lines, definitions) = lines::split(text);
        let mut outline = CourseOutline::default();
        let mut chapter = "";
        for run in lines.chunk_by(|one, next| one.kind == LineKind::Text && next.kind == LineKind::Text) {
            let first = &run[0];
            match first.kind {
                LineKind::Heading(1) if outline.title.is_none() => outline.title = Some(first.plain.clone()),
                LineKind::Heading(_) => chapter = &first.plain,
                LineKind::Item => outline.items.push(parse_item(&first.plain, first.number, chapter)),
                LineKind::Text => outline.add_text(run, chapter, &definitions),
            }
        }

        for section in lines.chunk_by(|_, next| !matches!(next.kind, LineKind::Heading(_))) {
            outline.check_markers(section);
        }
        outline
    }

    fn add_text(&mut self, lines: &[lines::Line], chapter: &str, definitions: &str) {
        let Some(first) = lines.iter().find(|line| !line.source.is_empty()) else { return };
        let sources: Vec<&str> = lines.iter().map(|line| line.source.as_str()).collect();
        let mut text = sources.join("\n").trim().to_owned();
        for definition in definitions.lines() {
            if lines::count_labels(&text, definition) > 0 {
                text += &format!("\n\n{definition}");
            }
        }

        let text = OutlineText { line: first.number, chapter: chapter.into(), text };
        if chapter.is_empty() && self.items.is_empty() && self.about.is_none() {
            self.about = Some(text);
        } else {
            self.texts.push(text);
        }
    }

    /// Finds the lines of a section that look like a marker, and are none. Brackets with further words count
    /// only where a marker is missing, so that “(assignment due Friday)” can stand above a marked lesson.
    fn check_markers(&mut self, section: &[lines::Line]) {
        let item_at = |line: &lines::Line| self.items.iter().find(|item| item.line == line.number);
        let mut items = section.iter().filter_map(item_at);
        let lacks_marker =
            !items.clone().any(|item| item.is_assignment) && items.any(OutlineItem::is_unmarked);
        let mut follows_unmarked = false;
        for line in section {
            let text = &line.plain;
            let is_label = lacks_marker && line.kind == LineKind::Text && markers::is_word(text);
            let is_suspect = is_label || (lacks_marker || follows_unmarked) && markers::has_remark(text);
            let is_idle = match item_at(line) {
                Some(item) => {
                    follows_unmarked = item.is_unmarked();
                    has_idle_marker(item, text)
                }
                None if line.kind == LineKind::Text => {
                    markers::is_bare_marker(text)
                        || markers::has_marker(text)
                        || is_suspect && text.starts_with(markers::OPENING)
                }
                None => markers::has_marker(text) || is_suspect,
            };
            if is_idle {
                self.idle_markers.push(line.number);
            } else if is_suspect && line.kind == LineKind::Text {
                self.doubtful_markers.push(line.number);
            }
        }
    }
}

fn has_idle_marker(item: &OutlineItem, text: &str) -> bool {
    if item.is_assignment {
        return false;
    }
    let is_unreadable = matches!(item.kind, OutlineItemKind::BuiltIn | OutlineItemKind::Invalid { .. });
    markers::has_marker(text)
        || is_unreadable && markers::has_word(text.rsplit("](").next().unwrap_or(text))
        || item.is_unmarked() && item.title.as_deref().is_some_and(markers::has_remark)
}

fn parse_item(text: &str, line: usize, chapter: &str) -> OutlineItem {
    let lower = text.to_ascii_lowercase();
    let text = text[..lower.strip_suffix(MARKER).unwrap_or(&lower).len()].trim_end();
    let link = split_link(text);
    let (mut target, kind) = match link {
        Some((_, address)) => classify(address.trim_start_matches('<').trim_end_matches('>'), true),
        None if text.contains("](") => {
            (text.into(), OutlineItemKind::Invalid { why: say!("grade-words-beside-link").into() })
        }
        None => classify(text, false),
    };
    if let OutlineItemKind::Code { stages } = kind {
        target = format!("?write&stages={stages}");
    }
    OutlineItem {
        line,
        target,
        kind,
        title: link.map(|(title, _)| title.into()),
        chapter: chapter.into(),
        is_assignment: lower.contains(MARKER),
    }
}

/// Returns the text and the address, if the item is a link and nothing else. The address may have spaces.
fn split_link(item: &str) -> Option<(&str, &str)> {
    let (title, address) = item.strip_prefix('[')?.strip_suffix(')')?.rsplit_once("](")?;
    let has_remark = address.rfind('(') > address.rfind(')') && address.contains(')');
    let has_other_link = title.split_once("](").is_some_and(|(_, rest)| rest.contains('['));
    (!has_remark && !has_other_link).then_some((title, address))
}

/// Returns an item's target and kind. Only a link's address has percent escapes.
fn classify(written: &str, is_link: bool) -> (String, OutlineItemKind) {
    let written = written.replace('`', "").replace('\\', "/");
    let address = written.strip_prefix("./").unwrap_or(&written);
    if let Some(query) = address.strip_prefix('?') {
        return (address.into(), classify_address(query));
    }
    if (address.contains("://") || address.starts_with("mailto:")) && (is_link || !address.contains(' ')) {
        return (address.into(), OutlineItemKind::Link);
    }

    let path = if is_link { decode(&address.replace('+', "%2B")) } else { address.into() };
    match classify_path(&path) {
        OutlineItemKind::Link => (address.into(), OutlineItemKind::Link),
        kind => (path, kind),
    }
}

fn classify_path(target: &str) -> OutlineItemKind {
    if target.starts_with('/') || target.contains(':') || target.split('/').any(|it| it.starts_with('.')) {
        return OutlineItemKind::Invalid { why: say!("grade-outside-course", target).into() };
    }

    let has_extension =
        target.rsplit_once('.').is_some_and(|(_, it)| !it.is_empty() && !it.contains([' ', '(', '[']));
    match target.split_once(' ').unwrap_or((target, "")) {
        _ if target.ends_with(".md") => OutlineItemKind::Lesson,
        _ if target.ends_with(".json") => OutlineItemKind::Run,
        _ if has_extension || target.ends_with('/') => OutlineItemKind::Link,
        ("write", "") => OutlineItemKind::Code { stages: StageRange::ALL },
        ("write", stages) => classify_stages(stages.trim_start_matches("stage").trim_start_matches('s')),
        _ => OutlineItemKind::BuiltIn,
    }
}

/// Unlike the page, this ignores no parameter of the editor, since a misspelt one would assign all stages.
fn classify_address(query: &str) -> OutlineItemKind {
    let address = PageAddress::parse(query);
    let is_understood = address.errors.is_empty() && address.foreign.is_empty();
    if address.get("write").is_some() && is_understood {
        address.get("stages").map_or(OutlineItemKind::Code { stages: StageRange::ALL }, classify_stages)
    } else if address.get("measure").is_some() {
        OutlineItemKind::Experiment
    } else if address.get("write").or(address.get("stages")).is_some() || !address.foreign.is_empty() {
        OutlineItemKind::Invalid { why: say!("grade-bad-course-address", query).into() }
    } else {
        OutlineItemKind::Link
    }
}

fn classify_stages(text: &str) -> OutlineItemKind {
    match StageRange::parse(text.trim()) {
        Ok(stages) => OutlineItemKind::Code { stages },
        Err(why) => OutlineItemKind::Invalid { why: why.into() },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_outline_has_a_title_an_introduction_and_items_in_chapters() {
        let text = "# Raft\r\nRead\n\nfirst. <!-- a\n- b.md -->\n## One\n1. `./a b.md` (Assignment)\n• [A](B](<c%20d.json>)\n-not an item";
        let outline = CourseOutline::parse(text);
        assert_eq!(outline.title.as_deref(), Some("Raft"));
        let texts = outline.about.iter().chain(&outline.texts).map(|it| (it.line, &*it.chapter, &*it.text));
        assert!(texts.eq([(2, "", "Read\n\nfirst."), (9, "One", "-not an item")]));
        let items = outline.items.iter().map(|it| {
            format!(
                "{} {} {:?} {} {} {:?}",
                it.line, it.target, it.title, it.chapter, it.is_assignment, it.kind
            )
        });
        assert!(items.eq(["7 a b.md None One true Lesson", "8 c d.json Some(\"A](B\") One false Run"]));
    }

    #[test]
    fn an_item_is_known_by_its_text() {
        for (item, expected) in [
            ("write", "?write&stages=1-7 code"),
            ("write stages 1 to 3", "?write&stages=1-3 code"),
            ("write stage 2 (assignment)", "?write&stages=2 code"),
            ("[Lab](?write&stages=4-6) (assignment)", "?write&stages=4-6 code"),
            ("write up.md", "write up.md lesson"),
            ("[Plot](?measure=figure-16)", "?measure=figure-16 experiment"),
            ("[Slides](./week%201.pdf#page=2)", "week%201.pdf#page=2 link"),
            ("[Slides](slides/)", "slides/ link"),
            ("[Raft](https://example.org/Raft_(algorithm))", "https://example.org/Raft_(algorithm) link"),
            ("<https://example.org/a.md>", "https://example.org/a.md link"),
            ("?servers=7", "?servers=7 link"),
            ("[A](%C3%9Cbung+1%2Emd)", "Übung+1.md lesson"),
            ("[A](week 1 (b).md)", "week 1 (b).md lesson"),
            ("week1\\quiz.md", "week1/quiz.md lesson"),
            ("[A](https://example.org) (part 1)", "[A](https://example.org) (part 1) invalid"),
            ("[A](a.pdf), [B](b.pdf)", "[A](a.pdf), [B](b.pdf) invalid"),
            ("[A](%2e%2e/a.pdf)", "../a.pdf invalid"),
            ("votes", "votes builtIn"),
            ("write 1-9", "write 1-9 invalid"),
            ("?write&stage=1", "?write&stage=1 invalid"),
            ("../a.md", "../a.md invalid"),
        ] {
            let item = serde_json::to_value(&CourseOutline::parse(&format!("- {item}")).items[0]).unwrap();
            let [target, kind] = ["target", "kind"].map(|field| item[field].as_str().unwrap());
            assert_eq!(format!("{target} {kind}"), expected);
        }
    }

    #[test]
    fn a_marker_without_effect_is_found() {
        let idle = "## Homework (assignment)\n  (assignment)\n[Assignment]\n- [Quiz (assigment)](a.md)\n- a.md （作业）\n*assignment*";
        assert_eq!(CourseOutline::parse(idle).idle_markers, [1, 2, 3, 4, 5, 6]);
        let harmless = "## Assignment\n- [Assignment](a.md)\n- b.md (assignment)\nAn (assessment) follows.";
        assert!(CourseOutline::parse(harmless).idle_markers.is_empty());
    }

    #[test]
    fn whatever_resembles_a_marker_beside_an_unmarked_lesson_is_found() {
        for marker in [
            "(asignment)",
            "(assignmnet)",
            "[assignment]",
            "\\[assignment\\]",
            "(Assignment, due Friday)",
            "(graded assignment)",
        ] {
            for form in
                ["- a.md @", "- [A](a.md) @", "- [A @](a.md)", "- a.md\n  @", "## A @\n- a.md", "- write 1 @"]
            {
                let text = form.replace('@', marker);
                assert_eq!(CourseOutline::parse(&text).idle_markers.len(), 1, "{text}");
            }
        }
        for text in ["- a.md assignment", "- [A](a.md): assignment", "- [A](a.md \"assignment\")"] {
            assert_eq!(CourseOutline::parse(text).idle_markers, [1], "{text}");
        }

        let sentence = CourseOutline::parse("Do this (the assignment is due Friday).\nAssignments:\n- a.md");
        assert_eq!((sentence.idle_markers, sentence.doubtful_markers), (vec![], vec![1, 2]));
        let harmless = CourseOutline::parse(
            "## A (assignment due Friday)\n- a.md\nAssignments:\n- b.md (assignment)\nDo the\nassignment.\n## B (alignment)\nSee [it](assignment.pdf).\n- [Assignment 1](assignment.md)",
        );
        assert_eq!((harmless.idle_markers, harmless.doubtful_markers), (vec![], vec![]));
    }

    #[test]
    fn an_outline_means_the_same_after_an_editor_has_rewritten_it() {
        let read = |text: &str| {
            let outline = CourseOutline::parse(text);
            let items: Vec<_> = outline.items.into_iter().map(|it| OutlineItem { line: 0, ..it }).collect();
            let texts: Vec<_> = outline.texts.into_iter().map(|it| it.text).collect();
            (outline.title, outline.about, items, texts, outline.idle_markers)
        };
        let text = "# Q & A\n## Week 1\n- quiz_1.md (assignment)\nDue soon.\n- [The *first* lab](?write&stages=1) (assignment)\n";
        for (from, to) in [
            ("\n", "\r\n"),
            ("\n", "\r"),
            ("\n", "  \n\n"),
            ("\n", "\n    "),
            (" ", "\u{a0}"),
            ("- ", "*\t"),
            ("- ", "1.  "),
            ("_", "\\_"),
            ("*", "_"),
            ("&", "\\&"),
            ("&", "&amp;"),
            ("# Q", "\u{feff}# Q"),
            ("# Q", "---\neditor: visual\n---\n# Q"),
            ("# Q & A\n## Week 1", "Q & A\n=====\n\nWeek 1\n------"),
            ("Week 1", "Week 1 ##"),
            (" lab", "\n  lab"),
            (" (assignment)", "\n  (assignment)"),
            ("(?write&stages=1) (assignment)", "[1] (assignment)\n\n[1]: ?write&stages=1"),
        ] {
            assert_eq!(read(&text.replace(from, to)), read(text), "{to:?}");
        }
    }

    #[test]
    fn a_fence_holds_code_unless_it_has_items() {
        let code = "```sh\n# Test it\n  go test\n```\n\n* * *";
        assert_eq!(CourseOutline::parse(code).about.unwrap().text, code);
        assert_eq!(CourseOutline::parse("```markdown\n# A\n- a.md\n```").items.len(), 1);
    }
}

//! The assignments of a course, and the names by which a teacher chooses among them.

use super::course_outline::{CourseOutline, OUTLINE_FILE, OutlineItem, OutlineItemKind};
use super::lesson_path_normalisation::{COURSE, NormalisedLessonPath, to_nfc};
use super::stage_range::StageRange;
use super::submission_walker::FileReadResult;
use serde::{Deserialize, Serialize};
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_interop::import;
use wavetank_lessons::{TEXT_MAX, parse};

/// Returns the text of the built-in lesson with a name, if there is one.
pub type BuiltInReader<'a> = &'a dyn Fn(&str) -> Option<String>;

/// How an assignment is shown and chosen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct AssignmentName {
    /// Its file or address in the outline, which always chooses it.
    pub target: String,
    /// The heading of its column, whichever other assignments are chosen.
    pub heading: String,
    /// Whether `target` is meant as the name of a built-in lesson.
    pub is_built_in: bool,
}

/// An item of the outline that is marked as an assignment.
pub(super) struct Assignment {
    pub name: AssignmentName,
    /// Unlike the heading, another assignment may share this.
    title: String,
    /// What is asked for, or why it can't be graded.
    pub content: Result<AssignmentContent, String>,
}

pub(super) enum AssignmentContent {
    Lesson {
        title: String,
        text: String,
        translations: Vec<String>,
        /// The name under which students' work on it is stored.
        address: String,
    },
    Code(StageRange),
}

/// Lists the assignments of a course. `paths` are those of its files, and `read` takes an index into them.
/// Built-in lessons are not read, so their names stand for their titles.
///
/// # Errors
/// If the outline is missing or can't be read.
pub fn list_assignments(
    paths: &[String],
    read: &dyn Fn(usize) -> FileReadResult,
) -> Result<Vec<AssignmentName>, LocalizedText> {
    let outline = read_outline(paths, read)?;
    Ok(read_assignments(&outline, paths, read, &|_| None).into_iter().map(|it| it.name).collect())
}

pub(super) fn read_outline(
    paths: &[String],
    read: &dyn Fn(usize) -> FileReadResult,
) -> Result<CourseOutline, LocalizedText> {
    let at = paths.iter().position(|path| path == OUTLINE_FILE).ok_or_else(|| say!("grade-no-outline"))?;
    let text = read(at).and_then(|bytes| import::text(&bytes, TEXT_MAX));
    let text = text.map_err(|why| say!("grade-refused", file = OUTLINE_FILE, why))?;
    // An assignment is an item whatever it names, so only a lesson's spelling depends on the folder.
    Ok(CourseOutline::parse_in(&text, &|name| name.ends_with(".md") && !find_lesson(name, paths).is_empty()))
}

pub(super) fn read_assignments(
    outline: &CourseOutline,
    paths: &[String],
    read: &dyn Fn(usize) -> FileReadResult,
    read_built_in: BuiltInReader,
) -> Vec<Assignment> {
    let mut assignments: Vec<Assignment> = Vec::new();
    for item in outline.items.iter().filter(|item| item.is_assignment) {
        let mut assignment = Assignment::read(item, paths, read, read_built_in);
        // Canvas would give two columns with one heading the marks of the first.
        if assignments.iter().any(|other| other.title == assignment.title) {
            assignment.name.heading = format!("{}, {}", assignment.title, assignment.short_name());
        }
        assignments.push(assignment);
    }
    assignments
}

/// Returns the target of the one assignment that a teacher means by a file, a title or stages.
pub(super) fn find_target<'a>(assignments: &'a [Assignment], typed: &str) -> Result<&'a str, LocalizedText> {
    let best = assignments.iter().filter_map(|it| it.match_name(typed)).max();
    // If none matches, this lists them all.
    let found: Vec<&Assignment> = assignments.iter().filter(|it| it.match_name(typed) == best).collect();
    if best.is_some() && found.iter().all(|it| it.name.target == found[0].name.target) {
        return Ok(&found[0].name.target);
    }

    let choices = found.iter().map(|it| match &it.content {
        Ok(_) => say!("grade-choice", name = it.short_name(), title = &*it.title),
        Err(why) => say!("grade-flawed-choice", name = it.short_name(), why = why.as_str()),
    });
    Err(say!("grade-bad-choice", typed, is_ambiguous = best.is_some(), choices = all(choices)))
}

/// How well a typed name fits an assignment, from worst to best.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum NameMatch {
    /// The first words of the title.
    Beginning,
    /// The title, the stages, or the end of the file's path.
    Name,
    Target,
}

impl Assignment {
    fn read(
        item: &OutlineItem,
        paths: &[String],
        read: &dyn Fn(usize) -> FileReadResult,
        read_built_in: BuiltInReader,
    ) -> Assignment {
        let content = match &item.kind {
            OutlineItemKind::Lesson => read_lesson(&item.target, paths, read),
            OutlineItemKind::BuiltIn => match read_built_in(&item.target) {
                Some(text) => parse_lesson(text, Vec::new(), item.target.clone()),
                None => Err(say!("grade-built-in-missing").into()),
            },
            OutlineItemKind::Code { stages } => Ok(AssignmentContent::Code(*stages)),
            OutlineItemKind::Invalid { why } => Err(why.clone()),
            _ => Err(say!("grade-not-gradable").into()),
        };
        let title = item.title.clone().or_else(|| content.as_ref().ok().map(AssignmentContent::title));
        let title = title.unwrap_or_else(|| item.target.clone());
        let is_built_in = item.kind == OutlineItemKind::BuiltIn;
        let name = AssignmentName { target: item.target.clone(), heading: title.clone(), is_built_in };
        Assignment { name, title, content }
    }

    /// Returns the file, or the stages.
    fn short_name(&self) -> String {
        match &self.content {
            Ok(AssignmentContent::Code(stages)) => stages.to_string(),
            _ => self.name.target.clone(),
        }
    }

    fn match_name(&self, typed: &str) -> Option<NameMatch> {
        if typed == self.name.target {
            return Some(NameMatch::Target);
        }
        let by_content = match &self.content {
            Ok(AssignmentContent::Code(stages)) => {
                (parse_stages(typed) == Some(*stages)).then_some(NameMatch::Name)
            }
            _ => match_path(&self.name.target, typed),
        };
        by_content.max(match_title(&self.title, typed)).max(match_title(&self.name.heading, typed))
    }
}

impl AssignmentContent {
    fn title(&self) -> String {
        match self {
            AssignmentContent::Lesson { title, .. } => title.clone(),
            AssignmentContent::Code(stages) => code_title(*stages),
        }
    }
}

pub(super) fn code_title(stages: StageRange) -> String {
    say!("grade-code-title", is_all = stages == StageRange::ALL, stages = stages.to_string()).into()
}

/// Finds a lesson's file and then its translations, which have the same answers.
fn find_lesson(target: &str, paths: &[String]) -> Vec<usize> {
    let wanted = NormalisedLessonPath::of(target);
    let texts = (0..paths.len())
        .filter(|at| paths[*at].ends_with(".md") && NormalisedLessonPath::of(&paths[*at]) == wanted);
    by_key(texts, |at| paths[*at].len())
}

fn read_lesson(
    target: &str,
    paths: &[String],
    read: &dyn Fn(usize) -> FileReadResult,
) -> Result<AssignmentContent, String> {
    let mut texts = find_lesson(target, paths).into_iter().map(|at| import::text(&read(at)?, TEXT_MAX));
    let text = texts.next().ok_or_else(|| say!("grade-lesson-missing"))??;
    // Answers are stored with the original's words too, so grading can do without a translation.
    parse_lesson(text, texts.flatten().collect(), format!("{COURSE}/{target}"))
}

fn parse_lesson(
    text: String,
    translations: Vec<String>,
    address: String,
) -> Result<AssignmentContent, String> {
    let lesson = parse(&text).map_err(|errors| errors[0].to_string())?;
    Ok(AssignmentContent::Lesson { title: lesson.title, text, translations, address })
}

/// Parses `1-3`, `stages 1 to 3` or `write 1-3`.
fn parse_stages(typed: &str) -> Option<StageRange> {
    let typed = typed.to_lowercase();
    let range =
        ["write", "stages", "stage"].iter().fold(&*typed, |rest, word| rest.trim().trim_start_matches(word));
    StageRange::parse(range).ok()
}

fn match_path(target: &str, typed: &str) -> Option<NameMatch> {
    let [target, typed] = [target, typed].map(|path| NormalisedLessonPath::of(&path.trim().to_lowercase()));
    (typed.stem == target.stem && target.folders.ends_with(&typed.folders)).then_some(NameMatch::Name)
}

/// Compares whole words, so that “Lab 1” never chooses “Lab 10”.
fn match_title(title: &str, typed: &str) -> Option<NameMatch> {
    let [title, typed] = [title, typed].map(split_words);
    let likeness = if title == typed { NameMatch::Name } else { NameMatch::Beginning };
    (!typed.is_empty() && title.starts_with(&typed)).then_some(likeness)
}

fn split_words(text: &str) -> Vec<String> {
    let text = to_nfc(text).to_lowercase();
    let words = text.split(|letter: char| !letter.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(String::from).collect()
}

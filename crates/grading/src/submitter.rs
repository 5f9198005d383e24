//! Finds whose each file is, from the names that Canvas and Moodle give to submissions.
//!
//! The names are those of `ContentZipper` and `QuizSubmissionZipper` in Canvas, and of
//! `mod/assign/classes/downloader.php` in Moodle.

use super::submission_paths::is_archive;
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use wavetank_base::i18n::{LocalizedText, say};

/// Moodle names a team's folder like a student's, so only such a word tells them apart.
const TEAM_WORDS: [&str; 10] =
    ["team", "group", "gruppe", "groupe", "grupo", "gruppo", "équipe", "equipo", "小组", "团队"];

/// The name of every student in an anonymous download from Moodle.
const MOODLE_ANONYMOUS: &str = "Participant";

/// A learning platform.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[non_exhaustive]
pub enum LearningPlatform {
    /// `doejane_LATE_1234_99_work.json`: the user's ID, and then that of the attachment.
    Canvas,
    /// `Jane Doe_4821_assignsubmission_file/work.json`: the participant's ID in this assignment.
    Moodle,
}

impl LearningPlatform {
    /// All supported platforms.
    pub const ALL: [LearningPlatform; 2] = [LearningPlatform::Canvas, LearningPlatform::Moodle];

    /// Returns the platform's display name.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            LearningPlatform::Canvas => "Canvas",
            LearningPlatform::Moodle => "Moodle",
        }
    }
}

/// A student as a platform names them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct PlatformStudent {
    pub platform: LearningPlatform,
    pub id: String,
    pub name: String,
    /// Whether nothing separated the ID from the name, so that it may have taken digits of that.
    is_id_joined: bool,
}

/// Who handed a file in, according to its path.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(super) enum Submitter {
    /// No platform has named the file.
    #[default]
    Unnamed,
    /// The path has a platform's form, but names no single student, for this reason.
    Unclear(LearningPlatform, String),
    Student(PlatformStudent),
}

impl Submitter {
    pub fn student(&self) -> Option<&PlatformStudent> {
        match self {
            Submitter::Student(student) => Some(student),
            _ => None,
        }
    }

    pub fn platform(&self) -> Option<LearningPlatform> {
        match self {
            Submitter::Unnamed => None,
            Submitter::Unclear(platform, _) => Some(*platform),
            Submitter::Student(student) => Some(student.platform),
        }
    }
}

/// A part of a path that has the form of a platform's name.
struct NamedPathPart {
    /// The path up to and including this part.
    path: String,
    submitter: Submitter,
}

/// Returns the submitter of each path, and remarks on names that may mislead. Each path comes with whether
/// its file is a student's work, since a photo such as `IMG_20261012_101500_HDR.jpg` has Canvas's form too.
///
/// So has a teacher's archive `hw_1_2_all.zip`. It is known to be the teacher's by the work of several
/// students in it, and so are other archives called `hw_…`.
pub(super) fn find_submitters(paths: &[(&str, bool)]) -> (Vec<Submitter>, Vec<LocalizedText>) {
    let named: Vec<_> = paths.iter().map(|(path, is_work)| (list_named_parts(path), *is_work)).collect();

    let mut contents: BTreeMap<&str, (&PlatformStudent, Vec<&PlatformStudent>)> = BTreeMap::new();
    for pair in named.iter().filter(|(_, is_work)| *is_work).flat_map(|(parts, _)| parts.windows(2)) {
        if let (Some(archive), Some(inner)) = (pair[0].submitter.student(), pair[1].submitter.student())
            && archive.platform == LearningPlatform::Canvas
        {
            contents.entry(&pair[0].path).or_insert((archive, Vec::new())).1.push(inner);
        }
    }
    contents.retain(|_, (_, inner)| inner.iter().any(|it| it.id != inner[0].id && it.name != inner[0].name));
    let class_names: BTreeSet<&str> = contents.values().map(|(archive, _)| archive.name.as_str()).collect();

    let submitters = named.iter().map(|(parts, is_work)| {
        let last_of_class = parts.iter().rposition(|part| {
            is_archive(&part.path)
                && part.submitter.student().is_some_and(|it| class_names.contains(&*it.name))
        });
        match &parts[last_of_class.map_or(0, |at| at + 1)..] {
            [outermost, ..] if !is_work => outermost.submitter.clone(),
            parts => agree_on_submitter(parts),
        }
    });
    let submitters: Vec<Submitter> = submitters.collect();

    let mut remarks: Vec<_> =
        contents.keys().map(|path| say!("grade-class-archive", file = last_part(path))).collect();
    remarks.extend(explain_mixed_downloads(&submitters));
    if submitters.iter().filter_map(Submitter::student).any(|student| student.is_id_joined) {
        remarks.push(say!("grade-canvas-quiz"));
    }
    (submitters, remarks)
}

/// Moodle gives a student another ID in each assignment. Rows are not joined by name, which two may share.
fn explain_mixed_downloads(submitters: &[Submitter]) -> Option<LocalizedText> {
    let mut ids = BTreeMap::new();
    let students = submitters.iter().filter_map(Submitter::student);
    students.filter(|it| it.platform == LearningPlatform::Moodle && it.name != MOODLE_ANONYMOUS).find_map(
        |student| {
            let one = *ids.entry(student.name.as_str()).or_insert(student.id.as_str());
            (one != student.id)
                .then(|| say!("grade-moodle-ids", name = &*student.name, one, other = &*student.id))
        },
    )
}

/// Whether any part of a path has the form of a platform's name.
#[must_use]
pub fn has_platform_name(path: &str) -> bool {
    !list_named_parts(path).is_empty()
}

fn last_part(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

fn agree_on_submitter(parts: &[NamedPathPart]) -> Submitter {
    let mut agreed = Submitter::Unnamed;
    for part in parts {
        match (&agreed, &part.submitter) {
            (Submitter::Unnamed, submitter) => agreed = submitter.clone(),
            (Submitter::Student(one), Submitter::Student(other)) if one.id != other.id => {
                let why = say!("grade-id-conflict", one = one.id.as_str(), other = other.id.as_str());
                agreed = Submitter::Unclear(one.platform, why.into());
            }
            (Submitter::Student(_), unclear @ Submitter::Unclear(..)) => agreed = unclear.clone(),
            _ => {}
        }
    }
    agreed
}

/// Lists the parts of a path that a platform may have named, outermost first.
fn list_named_parts(path: &str) -> Vec<NamedPathPart> {
    let mut parts = Vec::new();
    for part in path.split('/') {
        if part == ".." {
            parts.pop();
        } else {
            parts.push(part);
        }
    }

    let is_moodle = parts.iter().any(|part| part.contains("_assignsubmission_"));
    let mut named = Vec::new();
    for (at, part) in parts.iter().enumerate() {
        let submitter = if is_moodle {
            parse_moodle_name(part)
        } else if is_archive(part) || at + 1 == parts.len() {
            parse_canvas_name(part)
        } else {
            // Canvas makes no folders.
            None
        };
        let Some(submitter) = submitter else { continue };

        // This marker shows that Canvas named the archive, so the names inside are the student's own.
        let is_certain = submitter.student().is_some_and(|it| part.contains(&format!("_LATE_{}_", it.id)));
        named.push(NamedPathPart { path: parts[..=at].join("/"), submitter });
        if is_certain {
            break;
        }
    }
    named
}

fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether two numbers are a year and a month, as in `quiz_2026_10_a.zip`, rather than two IDs.
fn is_date(year: &str, month: &str) -> bool {
    matches!(year.parse(), Ok(2000..=2099_u32)) && month.len() == 2 && matches!(month.parse(), Ok(1..=12_u32))
}

fn parse_canvas_name(file: &str) -> Option<Submitter> {
    let platform = LearningPlatform::Canvas;
    let words: Vec<&str> = file.split('_').collect();
    let has_ids = |at: &usize| is_number(words[*at]) && is_number(words[at + 1]);
    let at = (1..words.len().saturating_sub(2)).find(has_ids)?;
    if words[at - 1] == "question"
        && let Some(submitter) = parse_quiz_student(&words[..at - 1].join("_"))
    {
        return Some(submitter);
    }
    if is_number(words[0]) || is_date(words[at], words[at + 1]) {
        return None;
    }

    let is_late = words[at - 1] == "LATE";
    let name = words[..at - usize::from(is_late)].join("_");
    if name.rsplit('_').next() == Some("anon") {
        return Some(Submitter::Unclear(platform, say!("grade-id-anonymous").into()));
    }
    // A third number may end the student's name, or begin that of the file.
    if !is_late && words.len() > at + 3 && is_number(words[at + 2]) {
        let why = say!("grade-id-ambiguous", one = words[at], other = words[at + 1]);
        return Some(Submitter::Unclear(platform, why.into()));
    }
    Some(Submitter::Student(PlatformStudent { platform, id: words[at].into(), name, is_id_joined: false }))
}

/// Parses the beginning of `doe_jane1234_question_555_99_work.json`, an upload to a question of a Canvas quiz.
fn parse_quiz_student(text: &str) -> Option<Submitter> {
    let platform = LearningPlatform::Canvas;
    let (name, id) = text.split_at(text.trim_end_matches(|letter: char| letter.is_ascii_digit()).len());
    if id.starts_with('0') {
        return Some(Submitter::Unclear(platform, say!("grade-id-joined", text).into()));
    }
    // Canvas keeps only ASCII letters, so nothing may be left of a name.
    let name = if name.contains(char::is_alphabetic) { name } else { id };
    let student = PlatformStudent { platform, id: id.into(), name: name.into(), is_id_joined: true };
    is_number(id).then_some(Submitter::Student(student))
}

fn parse_moodle_name(part: &str) -> Option<Submitter> {
    let platform = LearningPlatform::Moodle;
    let prefix = part.split_once("_assignsubmission_")?.0;
    let (name, id) = prefix.rsplit_once('_').unwrap_or((prefix, ""));

    let lower = name.to_lowercase();
    if lower.split(|letter: char| !letter.is_alphabetic()).any(|word| TEAM_WORDS.contains(&word)) {
        return Some(Submitter::Unclear(platform, say!("grade-id-team", name).into()));
    }
    is_number(id).then(|| {
        Submitter::Student(PlatformStudent {
            platform,
            id: id.into(),
            name: name.into(),
            is_id_joined: false,
        })
    })
}

//! Reads a bullet as an item, if it names something.

use super::markers::{self, Markers};
use super::source::Source;
use super::targets::classify;
use super::{OutlineItem, OutlineItemKind};
use wavetank_base::i18n::say;
use wavetank_urls::page_address::decode;

/// How the files end that outlines list most often.
const FILE_ENDINGS: [&str; 3] = [".md", ".json", ".pdf"];
/// What may stand between an item and its note.
const SEPARATORS: [char; 12] = [' ', '\n', ',', '.', ';', ':', '-', '–', '—', '，', '。', '：'];
/// From here on, Unicode has the scripts that put no spaces between words.
const UNSPACED_SCRIPTS: char = '\u{2e80}';

/// How certain it is whether an item is an assignment.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Marking {
    Clear,
    /// It is one, since its words are plainly meant as the marker.
    Guessed,
    /// It is none, although its words may be meant as the marker.
    Doubtful,
}

/// The parts of a bullet.
struct Parts<'a> {
    /// The text of its link, if it begins with one.
    title: Option<&'a str>,
    /// The link's address, or else the first line up to a marker.
    name: &'a str,
    rest: &'a str,
}

impl<'a> Parts<'a> {
    fn of(bullet: &'a str) -> Parts<'a> {
        Parts::of_link(bullet).unwrap_or_else(|| {
            let line_end = bullet.find('\n').unwrap_or(bullet.len());
            let (name, rest) = bullet.split_at(markers::find(bullet).unwrap_or(line_end).min(line_end));
            Parts { title: None, name: name.trim_end(), rest }
        })
    }

    /// Unlike in CommonMark, the address may have spaces.
    fn of_link(bullet: &'a str) -> Option<Parts<'a>> {
        let inner = bullet.strip_prefix('[')?;
        let links = inner.match_indices("](").filter_map(|(at, sign)| {
            let after = &inner[at + sign.len()..];
            let end = find_closing_bracket(after)?;
            let name = after[..end].trim_start_matches('<').trim_end_matches('>');
            Some(Parts { title: Some(&inner[..at]), name, rest: &after[end + 1..] })
        });
        // The text may hold another link, whose end comes first.
        links
            .min_by_key(|link| link.title.is_some_and(|it| it.matches('[').count() > it.matches(']').count()))
    }

    /// Takes the first line letter by letter, as release 0.4.0 did: `week1\_intro.md` is a path on Windows.
    fn of_literal(bullet: &'a str) -> Parts<'a> {
        let line = bullet.lines().next().unwrap_or_default();
        let name = markers::take(line).1;
        let rest = bullet.strip_prefix(name).unwrap_or(bullet);
        let link = name.strip_prefix('[').and_then(|it| it.strip_suffix(')')?.split_once("]("));
        match link {
            Some((title, address)) => {
                Parts { title: Some(title), name: address.trim_matches(['<', '>']), rest }
            }
            None => Parts { title: None, name, rest },
        }
    }
}

pub struct ItemReader<'a> {
    pub source: &'a Source,
    /// Whether a name is that of a file or a built-in lesson.
    pub exists: &'a dyn Fn(&str) -> bool,
}

impl ItemReader<'_> {
    /// Returns `None` if the bullet is text. The item has no chapter yet.
    pub fn read(&self, bullet: &str, line: usize) -> Option<(OutlineItem, Marking)> {
        let plain = self.source.to_plain_words(bullet);
        let (parts, target, kind) = self.find_target(bullet, &plain);
        let (Markers { is_assignment, is_returned }, words) = markers::take(parts.rest);
        let mut item = OutlineItem {
            line,
            target,
            kind,
            title: parts.title.map(String::from),
            note: words.contains(char::is_alphanumeric).then(|| self.read_note(bullet, &parts)),
            chapter: String::new(),
            is_assignment: is_assignment
                || parts.title.into_iter().chain([parts.name]).any(markers::has_exact),
            is_returned,
        };

        let marking = judge_marking(&item, words);
        if parts.title.is_none() && !item.is_assignment && !self.is_item(&item, parts.name, marking) {
            return None;
        }
        item.is_assignment |= marking == Marking::Guessed;
        if let OutlineItemKind::Code { stages } = item.kind {
            item.target = format!("?write&stages={stages}");
        }
        if parts.title.is_none() && parts.name.contains("](") {
            item.kind = OutlineItemKind::Invalid { why: say!("grade-words-beside-link").into() };
        } else if is_returned
            && !matches!(item.kind, OutlineItemKind::Lesson | OutlineItemKind::Invalid { .. })
        {
            item.kind = OutlineItemKind::Invalid { why: say!("grade-not-returnable").into() };
        }
        Some((item, marking))
    }

    /// Whether a bullet that is text begins or ends with a file, or is a name with a remark.
    pub fn resembles_item(&self, bullet: &str) -> bool {
        let plain = self.source.to_plain_words(bullet);
        let ends = [plain.split_whitespace().next(), plain.split_whitespace().next_back()];
        let is_file =
            |word: &str| FILE_ENDINGS.iter().any(|it| word.trim_end_matches(SEPARATORS).ends_with(it));
        ends.into_iter().flatten().any(is_file)
            || plain.split_once(" (").is_some_and(|(name, _)| (self.exists)(name))
    }

    /// Reads the name as Markdown, unless only its literal spelling is that of a file.
    fn find_target<'a>(&self, bullet: &'a str, plain: &'a str) -> (Parts<'a>, String, OutlineItemKind) {
        let parts = Parts::of(plain);
        let (target, kind) = classify(parts.name, parts.title.is_some());

        let literal = Parts::of_literal(bullet);
        let path =
            if literal.title.is_some() { literal.name.replace("%20", " ") } else { literal.name.into() };
        let (path, path_kind) = classify(&path, false);
        let is_file = matches!(path_kind, OutlineItemKind::Lesson | OutlineItemKind::Run);
        if is_file && !(self.exists)(&target) && (self.exists)(&path) {
            return (literal, path, path_kind);
        }
        (parts, target, kind)
    }

    /// Whether a bullet without a link or a marker is an item. A single word is, so that a typo gets an error.
    fn is_item(&self, item: &OutlineItem, name: &str, marking: Marking) -> bool {
        if name.is_empty() || name.contains("](") || name.ends_with(':') {
            return false;
        }
        let has_spaces = name.contains(char::is_whitespace);
        let is_word = !has_spaces && name.chars().all(|it| it < UNSPACED_SCRIPTS);
        let has_ending = FILE_ENDINGS.iter().any(|it| name.ends_with(it));
        match item.kind {
            _ if name.starts_with('?') || has_ending && !has_spaces => true,
            _ if is_word && (item.note.is_none() || marking == Marking::Guessed) => true,
            OutlineItemKind::Code { .. } | OutlineItemKind::Experiment => true,
            OutlineItemKind::Invalid { .. } => is_meant_as_code(name),
            OutlineItemKind::BuiltIn => is_word && (self.exists)(&item.target),
            OutlineItemKind::Lesson | OutlineItemKind::Run => (self.exists)(&item.target),
            OutlineItemKind::Link => {
                let path = item.target.split(['?', '#']).next().unwrap_or_default();
                let is_web = name.contains("://") || name.starts_with("mailto:");
                is_word || is_web || (self.exists)(&decode(&path.replace('+', "%2B")))
            }
        }
    }

    /// Returns the words after an item, with their markup if the bullet's own text can be split likewise.
    fn read_note(&self, bullet: &str, parts: &Parts) -> String {
        let written = Parts::of(bullet);
        let rest = if written.title.is_some() == parts.title.is_some() { written.rest } else { parts.rest };
        let words = markers::take(rest).1;
        self.source.add_definitions(words.trim_start_matches("\\\n").trim_start_matches(SEPARATORS))
    }
}

/// Looks for an attempt at the marker in an item's title, and in the words after it.
fn judge_marking(item: &OutlineItem, words: &str) -> Marking {
    let title = item.title.as_deref().unwrap_or_default();
    if !item.is_unmarked() {
        let is_meant =
            !item.is_assignment && item.kind == OutlineItemKind::BuiltIn && markers::has_meant(words);
        return if is_meant { Marking::Guessed } else { Marking::Clear };
    }

    let before_brackets = words.split(markers::OPENING).next().unwrap_or_default();
    // With a colon, the word introduces what follows.
    let is_bare = markers::is_meant(before_brackets) && !words.lines().any(|it| it.ends_with(':'));
    if markers::has_meant(title) || markers::has_meant(words) || is_bare {
        Marking::Guessed
    } else if markers::has_remark(title) || markers::has_remark(words) || markers::has_word(before_brackets) {
        Marking::Doubtful
    } else {
        Marking::Clear
    }
}

/// Tells `write 1-9` from “write a summary”.
fn is_meant_as_code(name: &str) -> bool {
    let Some(stages) = name.strip_prefix("write ") else { return false };
    stages.split(|it: char| !it.is_alphabetic()).all(|word| ["", "stage", "stages", "to"].contains(&word))
}

/// Finds the `)` that closes a bracket which was opened before the text.
fn find_closing_bracket(text: &str) -> Option<usize> {
    let mut depth = 1;
    text.bytes().position(|byte| {
        depth += i32::from(byte == b'(') - i32::from(byte == b')');
        depth == 0
    })
}

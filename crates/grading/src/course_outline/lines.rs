//! Splits an outline into headings, items and text. It is more lenient than CommonMark: lists do not
//! nest, `•` is a bullet, and the line after an item is text. Within a line, CommonMark applies.

use super::markers::{self, MARKER};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum LineKind {
    /// With its level, from 1.
    Heading(usize),
    Item,
    Text,
}

/// One line, or several that belong together.
pub struct Line {
    pub number: usize,
    pub kind: LineKind,
    /// The Markdown, without a bullet or a heading's signs.
    pub source: String,
    /// The same without escapes and emphasis, and with each link as `[text](address)`.
    pub plain: String,
}

/// Returns the lines, and the link definitions, which apply to all of them.
pub fn split(text: &str) -> (Vec<Line>, String) {
    let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\u{a0}', " ");
    let text = remove_comments(&text.replace(['\u{feff}', '\u{200b}', '\u{1a}'], ""));
    let mut raw: Vec<&str> = text.split('\n').map(str::trim_end).collect();
    let definitions: Vec<&str> = raw
        .iter()
        .map(|line| line.trim())
        .filter(|line| is_definition(line) && count_labels(&text, line) > 1)
        .collect();
    for line in raw.iter_mut().filter(|line| definitions.contains(&line.trim())) {
        *line = "";
    }
    let definitions = definitions.join("\n");

    let mut lines = Vec::new();
    let mut at = count_front_matter(&raw);
    while at < raw.len() {
        let starts_block = at == 0 || raw[at - 1].is_empty() || is_rule(raw[at - 1], '=');
        let (kind, source, count) = read_line(&raw[at..], starts_block);
        lines.push(Line { number: at + 1, kind, plain: to_plain(&source, &definitions), source });
        at += count;
    }
    (lines, definitions)
}

/// Returns the kind and the source of what `lines` begin with, and how many of them that takes.
fn read_line(lines: &[&str], starts_block: bool) -> (LineKind, String, usize) {
    let line = lines[0].trim();
    let heading = line.trim_start_matches('#');
    let underline = ['=', '-'].into_iter().position(|sign| lines.get(1).is_some_and(|it| is_rule(it, sign)));
    if line.is_empty() {
        (LineKind::Text, String::new(), 1)
    } else if let Some(count) = count_code(lines) {
        (LineKind::Text, lines[..count].join("\n"), count)
    } else if heading.len() < line.len() {
        (LineKind::Heading(line.len() - heading.len()), heading.trim().into(), 1)
    } else if is_rule(line, '*') || is_rule(line, '-') {
        (LineKind::Text, line.into(), 1)
    } else if let Some(item) = strip_bullet(line) {
        let (source, count) = join_wrapped(item, &lines[1..]);
        (LineKind::Item, source, count)
    } else if starts_block && let Some(index) = underline {
        (LineKind::Heading(index + 1), line.into(), 2)
    } else {
        (LineKind::Text, line.into(), 1)
    }
}

/// Joins an item that an editor has wrapped within its link or before its marker, and counts its lines.
fn join_wrapped(item: &str, following: &[&str]) -> (String, usize) {
    let mut item = item.to_owned();
    let mut count = 1;
    for raw in following {
        let line = raw.trim();
        let is_open =
            item.starts_with('[') && !item.contains(']') && !line.is_empty() && strip_bullet(line).is_none();
        // A marker that is not indented may be meant for the whole list.
        let is_marker = line.eq_ignore_ascii_case(MARKER) && raw.starts_with(char::is_whitespace);
        if !is_open && !is_marker {
            break;
        }
        item = format!("{item} {line}");
        count += 1;
    }
    (item, count)
}

/// Counts the lines of the code block that `lines` begin with. Fences around items hide none of them.
fn count_code(lines: &[&str]) -> Option<usize> {
    let sign = lines[0].trim().chars().next().filter(|sign| "`~".contains(*sign))?;
    if !is_rule(lines[0].trim_end_matches(char::is_alphanumeric), sign) {
        return None;
    }
    let mut inside = lines[1..].iter().take_while(|line| strip_bullet(line.trim()).is_none());
    Some(inside.position(|line| is_rule(line, sign))? + 2)
}

/// Counts the lines of the settings that some editors put first, between two `---`.
fn count_front_matter(lines: &[&str]) -> usize {
    let ["---", rest @ ..] = lines else { return 0 };
    let is_setting = |line: &str| line.split_once(':').is_some_and(|(key, _)| !key.trim().contains(' '));
    let count = rest.iter().take_while(|line| is_setting(line)).count();
    if rest.get(count) == Some(&"---") { count + 2 } else { 0 }
}

/// Whether a line has three or more of a sign, and nothing else.
fn is_rule(line: &str, sign: char) -> bool {
    line.matches(sign).count() >= 3 && line.chars().all(|it| it == sign || it.is_whitespace())
}

fn is_definition(line: &str) -> bool {
    line.starts_with('[') && Parser::new(line).next().is_none()
}

/// Counts how often a text has the label of a link definition.
pub fn count_labels(text: &str, definition: &str) -> usize {
    let label = definition.split_inclusive(']').next().unwrap_or(definition);
    text.to_lowercase().matches(&label.to_lowercase()).count()
}

fn to_plain(source: &str, definitions: &str) -> String {
    let mut plain = String::new();
    let mut link_end = String::new();
    // In a heading, nothing is taken for the start of a block.
    for event in Parser::new(&format!("# {}\n\n{definitions}", source.replace('\n', " "))) {
        match event {
            Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => plain += &text,
            Event::Start(Tag::Link { dest_url, title, .. }) => {
                plain.push('[');
                link_end = format!("]({dest_url})");
                // A tooltip is dropped, unless it may be meant as a marker.
                if markers::has_word(&title) {
                    link_end += &format!(" {title}");
                }
            }
            Event::End(TagEnd::Link) => plain += &link_end,
            _ => {}
        }
    }
    plain
}

/// Removes HTML comments, but keeps their line breaks, so that line numbers stay true.
fn remove_comments(mut text: &str) -> String {
    let mut kept = String::new();
    while let Some((before, rest)) = text.split_once("<!--")
        && let Some((comment, after)) = rest.split_once("-->")
    {
        kept += before;
        kept.extend(comment.matches('\n'));
        text = after;
    }
    kept + text
}

/// Returns what follows the bullet or number of a list item.
fn strip_bullet(line: &str) -> Option<&str> {
    let after_digits = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let rest = if after_digits.len() < line.len() {
        after_digits.strip_prefix(['.', ')'])?
    } else {
        line.strip_prefix(['-', '*', '+', '•', '–', '—'])?
    };
    rest.starts_with(char::is_whitespace).then(|| rest.trim_start())
}

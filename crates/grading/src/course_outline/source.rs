//! The text of an outline, without what editors add to it and readers never see.

use super::markers;
use pulldown_cmark::{CodeBlockKind, Event, Parser, Tag, TagEnd};
use std::ops::Range;

/// A space that makes a line a paragraph, whatever follows it.
const PARAGRAPH_START: char = '\u{a0}';

pub struct Source {
    /// Comments, settings and link definitions are blank, so that every line keeps its number.
    pub lines: Vec<String>,
    /// The lines such as `[paper]: https://…` that a link uses. Each part of the outline needs its own copy.
    definitions: Vec<String>,
}

impl Source {
    pub fn new(text: &str) -> Source {
        let text = text.replace("\r\n", "\n").replace('\r', "\n").replace('\u{a0}', " ");
        let text = remove_comments(&text.replace(['\u{feff}', '\u{200b}', '\u{1a}'], ""));
        let mut lines: Vec<String> = text.split('\n').map(String::from).collect();
        let settings = count_front_matter(&lines);
        lines[..settings].fill(String::new());

        let is_used = |line: &str| is_definition(line) && count_labels(&text, line) > 1;
        let definitions = lines.iter_mut().filter(|line| is_used(line.trim()));
        let definitions = definitions.map(|line| std::mem::take(line).trim().to_owned()).collect();
        Source { lines, definitions }
    }

    /// Returns some lines as Markdown that stands alone. They lose the indentation of the first.
    pub fn extract(&self, lines: Range<usize>) -> String {
        let margin = self.indentation(lines.start);
        let lines = lines.map(|at| {
            let line: String = self.lines[at].chars().skip(margin.min(self.indentation(at))).collect();
            if line.trim_start().starts_with("• ") { line.replacen('•', "-", 1) } else { line }
        });
        self.add_definitions(lines.collect::<Vec<_>>().join("\n").trim())
    }

    pub fn indentation(&self, at: usize) -> usize {
        self.lines[at].chars().take_while(|it| it.is_whitespace()).count()
    }

    /// Appends the link definitions that a text uses.
    pub fn add_definitions(&self, text: &str) -> String {
        let used = self.definitions.iter().filter(|definition| count_labels(text, definition) > 0);
        used.fold(text.into(), |text, definition| format!("{text}\n\n{definition}"))
    }

    /// Like [`Source::to_plain`], for words that begin no block, even if they look so.
    pub fn to_plain_words(&self, words: &str) -> String {
        let words = words.replace("\n=", "\n\\=").replace("\n<", "\n\\<");
        self.to_plain(&format!("{PARAGRAPH_START}{words}"))
    }

    /// Returns a block without escapes and emphasis, and with each link as `[text](address)`.
    pub fn to_plain(&self, block: &str) -> String {
        let mut plain = String::new();
        let mut link_end = None;
        for event in Parser::new(&self.add_definitions(block)) {
            match event {
                Event::Text(text) | Event::Code(text) | Event::InlineHtml(text) => plain += &text,
                Event::SoftBreak | Event::HardBreak => {
                    plain.push(if link_end.is_some() { ' ' } else { '\n' })
                }
                Event::Start(Tag::Link { dest_url, title, .. }) => {
                    plain.push('[');
                    // A tooltip is dropped, unless it may be meant as a marker.
                    let tooltip = if markers::has_word(&title) { format!(" {title}") } else { String::new() };
                    link_end = Some(format!("]({dest_url}){tooltip}"));
                }
                Event::End(TagEnd::Link) => plain.extend(link_end.take()),
                _ => {}
            }
        }
        plain.trim().into()
    }
}

/// Counts the lines of the settings that some editors put first, between two `---`.
fn count_front_matter(lines: &[String]) -> usize {
    let is_rule = |at: usize| lines.get(at).is_some_and(|line| line.trim_end() == "---");
    let is_setting = |line: &str| line.split_once(':').is_some_and(|(key, _)| !key.trim().contains(' '));
    let count = lines.iter().skip(1).take_while(|line| is_setting(line)).count();
    if is_rule(0) && is_rule(count + 1) { count + 2 } else { 0 }
}

fn is_definition(line: &str) -> bool {
    line.starts_with('[') && Parser::new(line).next().is_none()
}

/// Counts how often a text has the label of a link definition.
fn count_labels(text: &str, definition: &str) -> usize {
    let label = definition.split_inclusive(']').next().unwrap_or(definition);
    text.to_lowercase().matches(&label.to_lowercase()).count()
}

/// Removes HTML comments outside code, but keeps their line breaks, so that line numbers stay true.
fn remove_comments(text: &str) -> String {
    let code = find_code(text);
    let is_code =
        |at: usize| code.get(code.partition_point(|it| it.end <= at)).is_some_and(|it| it.start <= at);
    let mut kept = String::new();
    let mut done = 0;
    for (start, opening) in text.match_indices("<!--") {
        if start < done || is_code(start) {
            continue;
        }
        let Some((comment, after)) = text[start + opening.len()..].split_once("-->") else { break };
        kept += &text[done..start];
        kept.extend(comment.matches('\n'));
        done = text.len() - after.len();
    }
    kept + &text[done..]
}

/// Finds what is surely code. Backticks in two lines may be apostrophes, and a fence with bullets may hold items.
fn find_code(text: &str) -> Vec<Range<usize>> {
    let code = Parser::new(text).into_offset_iter().filter(|(event, range)| match event {
        Event::Code(_) => !text[range.clone()].contains('\n'),
        Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(_))) => {
            text[range.clone()].lines().all(|line| strip_bullet(line).is_none())
        }
        _ => false,
    });
    code.map(|(_, range)| range).collect()
}

/// Returns what follows the bullet or number of a list item.
pub fn strip_bullet(line: &str) -> Option<&str> {
    let line = line.trim_start();
    let after_digits = line.trim_start_matches(|letter: char| letter.is_ascii_digit());
    let rest = if after_digits.len() < line.len() {
        after_digits.strip_prefix(['.', ')'])?
    } else {
        line.strip_prefix(['-', '*', '+', '•', '–', '—'])?
    };
    let is_rule = rest.chars().all(|it| "*-".contains(it) || it.is_whitespace());
    (rest.starts_with(char::is_whitespace) && !is_rule).then(|| rest.trim_start())
}

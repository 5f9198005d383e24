//! Collects a step's lines of text, and has them read as Markdown.

use super::super::line_roles::LineRole;
use super::super::markdown_line_parser::{
    DIRECTIVES, fence_name, is_horizontal_rule, list_item_text, numbered_item, parse_image, split_keyword,
};
use super::super::{InlineSpan, LessonError, LessonStep, Paragraph};
use super::{LessonParser, SENTENCES, lower_case_keyword};
use crate::markdown::{Block, Prose};
use wavetank_base::i18n::say;

/// The prefix that a continuation line has.
#[derive(Clone, Copy)]
pub(super) enum Wrapping {
    Plain,
    /// An answer continues only in indented lines, so that a mistyped answer or reason does not join it.
    Indented,
    /// A reply's lines may begin with `>`.
    Quoted,
}

impl Wrapping {
    /// Returns the words of a line, if it continues the sentence.
    fn continuation(self, line: &str) -> Option<&str> {
        let words = match self {
            Wrapping::Plain => line.trim_start(),
            Wrapping::Indented => line.strip_prefix(' ')?.trim_start(),
            Wrapping::Quoted => line.trim_start_matches([' ', '>']),
        };
        let is_answer = numbered_item(words).is_some_and(|it| it.contains("::") || it.starts_with('['));
        let begins_block = words.starts_with(['|', '>']) || words.starts_with("1. ");
        (continues_paragraph(words) && !is_answer && !begins_block).then_some(words)
    }
}

impl LessonParser<'_> {
    /// Reads the lines of a paragraph, heading, picture or list item.
    pub(super) fn parse_paragraph(&mut self, first: &str, step: &LessonStep) {
        let begin = self.line;
        // The document has the addresses of links already.
        if first.starts_with('[')
            && let prose = self.document.parse_blocks(first, begin)
            && prose.blocks.is_empty()
        {
            self.add_prose(prose);
            return self.set_role(begin, LineRole::LinkDefinition);
        }

        let follows_reply = self.follows(begin, &[">"])
            || !self.pending_text.is_empty() && self.roles[begin - 2] == LineRole::Secret;
        self.check_place_of_text(begin, continues_paragraph(first));
        let is_numbered = numbered_item(first).is_some();
        // CommonMark has no lists with letters, so each such item is a paragraph.
        if is_numbered && first.trim_start().starts_with(char::is_alphabetic) {
            self.end_text();
        }

        let is_heading =
            first.split_once("# ").is_some_and(|(marks, _)| marks.bytes().all(|mark| mark == b'#'));
        if is_heading || parse_image(first).is_some() {
            self.pending_text.push((begin, enclose_picture_address(first)));
            return self.set_role(begin, LineRole::Text);
        }

        self.add_text_line(first);
        // A line of a paragraph may well begin with the “8.” of “Figure 8.”
        let is_next_item =
            |line: &str| numbered_item(line).is_some() && (is_numbered || line.trim_start().starts_with('1'));
        while self.peek().is_some_and(|line| continues_paragraph(line) && !is_next_item(line)) {
            let line = self.next().unwrap_or_default();
            self.add_text_line(line);
        }

        // Before format 3, the rest of a wrapped reply is text. Students must not get it.
        let is_reply = follows_reply && continues_paragraph(first)
            || step.question.is_some() && first.trim_start().starts_with('>');
        self.set_role(begin, if is_reply { LineRole::Secret } else { LineRole::Text });
        if !is_reply && (is_numbered || list_item_text(first).is_some()) {
            self.roles[begin - 1] = LineRole::ListItem;
        }
    }

    fn add_text_line(&mut self, line: &str) {
        if line.contains([':', '：']) {
            self.lesson.colon_lines.push((self.line, line.into()));
        }

        let is_item = |line: &str| list_item_text(line).or(numbered_item(line)).is_some();
        let is_nested = is_item(line) && self.pending_text.last().is_some_and(|(_, above)| is_item(above));
        let line = if self.format.has_markdown_layout() || is_nested { line } else { line.trim_start() };
        // Word processors have bullets of their own.
        let line = match line.trim_start().starts_with(['•', '–', '—']) && is_item(line) {
            true => line.replacen(['•', '–', '—'], "-", 1),
            false => line.into(),
        };
        self.pending_text.push((self.line, line));
    }

    pub(super) fn add_code_sample(&mut self, begin: usize, lines: &[(usize, &str)]) {
        self.check_place_of_text(begin, false);
        self.set_role(begin, LineRole::Text);
        let code: Vec<&str> = lines.iter().map(|(_, line)| *line).collect();
        self.blocks.push(Block::Paragraph(vec![InlineSpan::Code(code.join("\n") + "\n")]));
    }

    /// All text of a step stands above its question and goals, wherever it was written.
    fn check_place_of_text(&mut self, line: usize, is_plain: bool) {
        let is_below_answers =
            self.seen.iter().any(|(word, _)| ["-", "number", "because"].contains(&word.as_str()));
        let is_wrapped = self.follows(line, &SENTENCES) || self.follows(line, &["-", ">"]);
        if is_plain && is_wrapped && !self.format.has_markdown_layout() {
            self.add_finding(line, say!("lesson-wrapped-line"));
        } else if is_below_answers && self.pending_text.is_empty() {
            self.add_finding(line, say!("lesson-text-below-answers"));
        } else if self.pending_text.is_empty()
            && self.seen.iter().any(|(word, _)| ["solution", "ending"].contains(&word.as_str()))
        {
            self.lesson.warnings.push(LessonError { line, what: say!("lesson-text-below-solution") });
        }
    }

    /// Whether the line above this one has one of these keywords.
    fn follows(&self, line: usize, keywords: &[&str]) -> bool {
        self.seen.last().is_some_and(|(word, at)| at + 1 == line && keywords.contains(&word.as_str()))
    }

    fn peek(&mut self) -> Option<&str> {
        let line = *self.lines.peek()?;
        Some(self.unindent_directive(line, self.written.last()?))
    }

    /// Returns a sentence with the lines that continue it.
    pub(super) fn read_sentence(&mut self, first: &str, wrapping: Wrapping) -> String {
        let begin = self.line;
        let mut text = first.trim().to_owned();
        while self.format.has_markdown_layout()
            && self.peek().and_then(|it| wrapping.continuation(it)).is_some()
        {
            let line = self.next().and_then(|it| wrapping.continuation(it)).unwrap_or_default();
            if line.contains([':', '：']) && !line.contains("::") {
                self.lesson.colon_lines.push((self.line, line.into()));
            }
            text += " ";
            text += line;
        }
        self.line = begin;
        text
    }

    /// Parses the text of a directive.
    pub(super) fn text(&mut self, text: &str) -> Paragraph {
        let (spans, prose) = self.document.parse_inline(text, self.line);
        self.add_prose(prose);
        let has_mark =
            |words: &str| [" :: ", " [x] ", " [X] ", " [ ] ", "-[x]"].iter().any(|mark| words.contains(mark));
        let is_reported = self.lesson.findings.last().is_some_and(|it| it.line == self.line);
        if !is_reported
            && spans.iter().any(|span| matches!(span, InlineSpan::Plain(words) if has_mark(words)))
        {
            self.add_finding(self.line, say!("lesson-stray-mark"));
        }
        spans
    }

    /// Parses the lines of text that have been collected.
    pub(super) fn end_text(&mut self) {
        let lines = std::mem::take(&mut self.pending_text);
        let Some(&(first, _)) = lines.first() else { return };
        let mut text = String::new();
        let mut last = first;
        for (number, line) in lines {
            text += &"\n".repeat(number - last);
            text += &line;
            last = number;
        }
        self.add_prose(self.document.parse_blocks(&text, first));
    }

    fn add_prose(&mut self, prose: Prose) {
        self.blocks.extend(prose.blocks);
        self.lesson.links.extend(prose.links);
        self.lesson.findings.extend(prose.warnings);
        self.errors.extend(prose.errors);
    }

    pub(super) fn check_title(&mut self) {
        let (spans, prose) = self.document.parse_inline(&self.lesson.title, self.line);
        let has_markup = spans.iter().any(|span| !matches!(span, InlineSpan::Plain(_)));
        if has_markup || !prose.links.is_empty() || !prose.warnings.is_empty() {
            self.add_finding(self.line, say!("lesson-title-markup"));
        }
    }
}

/// Whether a line belongs to the paragraph above it.
fn continues_paragraph(line: &str) -> bool {
    let begins = fence_name(line).or(list_item_text(line)).is_some()
        || line.trim_start().starts_with("> ")
        || line.starts_with('#');
    !begins
        && split_keyword(line, &DIRECTIVES).or(lower_case_keyword(line)).is_none()
        && parse_image(line).is_none()
        && !line.trim().is_empty()
        && !is_horizontal_rule(line)
}

/// A picture's address may have spaces, for which CommonMark needs angle brackets.
fn enclose_picture_address(line: &str) -> String {
    match parse_image(line) {
        Some((words, address)) if !address.contains(['<', '"', '[']) => format!("![{words}](<{address}>)"),
        _ => line.trim_start().into(),
    }
}

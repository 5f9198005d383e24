//! Turns the CommonMark parser's events into the spans of a paragraph, and reports markup that is not rendered.

use super::reader::{JOINER, Reader};
use super::{InlineReferenceTarget, InlineSpan, LinkTarget, Paragraph};
use crate::figure2::PARTS;
use crate::lesson_error::LessonError;
use pulldown_cmark::{Event, LinkType, Tag};
use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::nearest;
use wavetank_raft::Rule;
use wavetank_urls::page_address::PageAddress;

/// The longest text between brackets that can be a reference, in bytes.
const REFERENCE_MAX: usize = 60;

/// A paragraph that is being read.
#[derive(Default)]
struct Spans {
    spans: Paragraph,
    /// Whether more text may join the last span.
    is_open: bool,
}

impl Spans {
    fn push_text(&mut self, text: &str, is_strong: bool) {
        let text = text.replace(JOINER, "");
        match (self.spans.last_mut(), is_strong) {
            _ if text.is_empty() => return,
            (None, _) if text == " " => return,
            (Some(InlineSpan::Plain(last)), false) | (Some(InlineSpan::Strong(last)), true)
                if self.is_open =>
            {
                *last += &text;
            }
            (_, false) => self.spans.push(InlineSpan::Plain(text)),
            (_, true) => self.spans.push(InlineSpan::Strong(text)),
        }
        self.is_open = true;
    }

    fn push(&mut self, span: InlineSpan) {
        self.spans.push(span);
        self.is_open = false;
    }
}

impl Reader<'_> {
    /// Reads up to the next block or picture, or to the end of the current element.
    pub(super) fn read_spans(&mut self) -> Paragraph {
        let mut spans = Spans::default();
        while !self.is_at_picture()
            && let Some((event, range)) = self.events.next_if(|(event, _)| is_inline(event))
        {
            if event != Event::SoftBreak || !self.is_at_picture() {
                self.read_span(event, range, &mut spans, false);
            }
        }
        spans.spans
    }

    /// Reads the rest of an element that holds no blocks.
    pub(super) fn read_cell(&mut self, is_strong: bool) -> Paragraph {
        let mut spans = Spans::default();
        self.read_rest(&mut spans, is_strong);
        spans.spans
    }

    /// Reads through the end of the current element.
    fn read_rest(&mut self, spans: &mut Spans, is_strong: bool) {
        while let Some((event, range)) = self.events.next().filter(|(event, _)| is_inline(event)) {
            self.read_span(event, range, spans, is_strong);
        }
    }

    /// Reads through the end of the current element, and returns its text without markup.
    pub(super) fn read_words(&mut self) -> String {
        let mut words = String::new();
        while let Some((event, range)) = self.events.next() {
            match event {
                Event::End(_) => break,
                Event::Start(Tag::Image { dest_url, .. }) => {
                    self.warn(range.start, say!("text-no-picture", found = &*dest_url));
                    words += &self.read_words();
                }
                Event::Start(_) => words += &self.read_words(),
                Event::Text(text) | Event::Code(text) | Event::Html(text) => words += &text,
                Event::SoftBreak | Event::HardBreak => words.push(' '),
                _ => words += &self.source[range],
            }
        }
        words.replace(JOINER, "")
    }

    fn read_span(&mut self, event: Event, range: Range<usize>, spans: &mut Spans, is_strong: bool) {
        let typed = &self.source[range.clone()];
        match event {
            Event::Text(text) => self.read_text(&text, range, spans, is_strong),
            Event::Code(code) => spans.push(InlineSpan::Code(code.replace(JOINER, ""))),
            Event::SoftBreak => spans.push_text(" ", is_strong),
            Event::HardBreak => spans.push(InlineSpan::Plain("\n".into())),
            Event::Start(Tag::Link { link_type: LinkType::Email, dest_url, .. }) => {
                self.read_link(&format!("mailto:{dest_url}"), range, spans, is_strong);
            }
            Event::Start(Tag::Link { dest_url, .. }) => self.read_link(&dest_url, range, spans, is_strong),
            Event::Start(Tag::Image { dest_url, .. }) => {
                match InlineReferenceTarget::read(&dest_url) {
                    Some(_) => spans.push_text("!", is_strong),
                    None => self.warn(range.start, say!("text-no-picture", found = &*dest_url)),
                }
                self.read_link(&dest_url, range, spans, is_strong);
            }
            Event::Start(_) => {
                if is_product(&self.source[..range.start], typed, &self.source[range.end..]) {
                    self.warn(range.start, say!("text-not-rendered", kind = "formula", found = typed));
                }
                self.read_rest(spans, true);
            }
            Event::InlineHtml(_) => {
                if is_meant_as_html(typed) {
                    self.warn(range.start, say!("text-not-rendered", kind = "html", found = typed));
                }
                spans.push_text(typed, is_strong);
            }
            _ => {
                self.warn(range.start, say!("text-not-rendered", kind = "formula", found = typed));
                spans.push_text(typed, is_strong);
            }
        }
    }

    fn read_text(&mut self, text: &str, range: Range<usize>, spans: &mut Spans, is_strong: bool) {
        let (before, after) = (&self.source[..range.start], &self.source[range.end..]);
        let is_escaped = before.ends_with('\\');
        if let Some((kind, found)) = find_stray_markup(before, &self.source[range.clone()], after) {
            self.warn(range.start, say!("text-not-rendered", kind, found));
        }

        // The parser gives each bracket that begins no link as a text of its own. Those of nextIndex[S2] stay.
        let is_subscript = text == "[" && before.ends_with(|sign: char| sign.is_ascii_alphabetic());
        if !is_escaped && !is_subscript && matches!(&self.source[range.clone()], "[" | "![") {
            match parse_reference(after) {
                Ok(Some((words, target))) => {
                    spans.push_text(text.trim_end_matches('['), is_strong);
                    let end = range.end + words.len() + "]".len();
                    while self
                        .events
                        .next_if(|(it, at)| matches!(it, Event::Text(_)) && at.end <= end)
                        .is_some()
                    {}
                    return spans.push(InlineSpan::Thing(words.into(), target));
                }
                Ok(None) => {}
                Err(what) => self.refuse(range.start, what, is_strong),
            }
        }

        // An escaped colon begins a span, so that `judge` can tell its line from a directive.
        spans.is_open &= !(is_escaped && text.starts_with(':'));
        spans.push_text(text, is_strong);
    }

    fn read_link(&mut self, address: &str, range: Range<usize>, spans: &mut Spans, is_strong: bool) {
        let offset = range.start;
        let is_nested = self.source[range].matches('[').count() > 1;
        let words = self.read_words();
        if let Some(target) = InlineReferenceTarget::read(address) {
            return spans.push(InlineSpan::Thing(words, target));
        }

        match LinkTarget::parse(address) {
            Some(target) => {
                self.prose.links.push((self.line_at(offset), address.into()));
                if let (LinkTarget::Lesson(_) | LinkTarget::Run(_), Some(at)) =
                    (&target, address.find(['?', '#']))
                {
                    self.warn(offset, say!("text-lost-suffix", found = &address[at..]));
                }
                if let LinkTarget::Page(address) = target
                    && let Some(error) = PageAddress::parse(&address).errors.pop()
                {
                    self.warn(offset, say!("text-wrong-parameter", name = error.name, why = error.why));
                }
            }
            None if address.contains(['/', '.', '#', '?', ':']) && !is_server(address) => {
                self.warn(offset, say!("text-no-link", found = address));
            }
            None => {
                let what = match address.parse::<Rule>() {
                    Ok(rule) if rule.name() == address => say!("text-other-rule", rule = address),
                    _ => say!("lesson-no-thing", found = address),
                };
                self.refuse(offset, what, is_strong || is_nested);
            }
        }
        spans.push(InlineSpan::Link { words, address: address.into() });
    }

    /// Reports brackets that point at nothing. Released lessons may have any within emphasis, headings and links.
    fn refuse(&mut self, offset: usize, what: LocalizedText, is_nested: bool) {
        if is_nested {
            self.warn(offset, what);
        } else {
            self.prose.errors.push(LessonError { line: self.line_at(offset), what });
        }
    }
}

fn is_inline(event: &Event) -> bool {
    match event {
        Event::Start(tag) => {
            matches!(tag, Tag::Emphasis | Tag::Strong | Tag::Link { .. } | Tag::Image { .. })
        }
        Event::End(_) | Event::Rule => false,
        _ => true,
    }
}

/// Whether emphasis was meant as multiplication, as in `2*f*n`, and not for a part of a word, as in `un*commit*ted`.
fn is_product(before: &str, emphasis: &str, after: &str) -> bool {
    let lies_between = |is: fn(char) -> bool| before.ends_with(is) && after.starts_with(is);
    let inner = emphasis.trim_matches('*');
    let is_syllable = inner.len() > 1 && inner.chars().all(char::is_alphabetic);
    lies_between(|sign| sign.is_ascii_alphanumeric()) && !(is_syllable && lies_between(char::is_alphabetic))
}

fn is_server(text: &str) -> bool {
    text.strip_prefix('S').is_some_and(|rest| rest.starts_with(|digit: char| digit.is_ascii_digit()))
}

/// Parses what follows a `[`. Returns `None` for other brackets, such as `[1, 2]`.
///
/// # Errors
/// If the brackets look like a reference, but have no valid target.
fn parse_reference(inside: &str) -> Result<Option<(&str, InlineReferenceTarget)>, LocalizedText> {
    let Some(end) = inside.bytes().take(REFERENCE_MAX).position(|byte| byte == b']') else {
        let is_open = is_server(inside) && !inside.contains(']');
        return if is_open { Err(say!("lesson-open-mark", mark = "[")) } else { Ok(None) };
    };

    let words = &inside[..end];
    if let Some(target) = InlineReferenceTarget::read(words) {
        return Ok(Some((words, target)));
    }
    let rules = PARTS.iter().flat_map(|(_, rules)| *rules).map(|rule| rule.name());
    let is_misspelt =
        is_server(words) && !words.contains([',', ' ', '\n']) || nearest(words, rules).is_some();
    if is_misspelt { Err(say!("lesson-no-thing", found = words)) } else { Ok(None) }
}

/// Whether a tag is more than a word in angle brackets, as in `Vec<Entry>`.
fn is_meant_as_html(tag: &str) -> bool {
    tag.contains(['/', '=']) || ["<br>", "<hr>"].iter().any(|it| it.eq_ignore_ascii_case(tag))
}

/// Finds what is left of markup that the parser did not accept. Returns its kind, and its signs.
fn find_stray_markup(before: &str, text: &str, after: &str) -> Option<(&'static str, &'static str)> {
    if before.ends_with('\\') {
        return ["\\(", "\\[ "]
            .into_iter()
            .find(|it| text.starts_with(&it[1..]))
            .map(|it| ("formula", it.trim_end()));
    }

    // A star between spaces or between letters multiplies.
    let begins_word = !before.ends_with(|sign: char| !sign.is_whitespace())
        && after.starts_with(|sign: char| sign.is_alphabetic() || sign == '*');
    match text {
        "*" if begins_word => Some(("emphasis", "*")),
        "]" if after.starts_with('(') => Some(("link", "](")),
        "[" if after.starts_with('^') => Some(("other", "[^")),
        "[" if after.starts_with('!') && before.ends_with("> ") => Some(("other", "[!")),
        "[" if after.starts_with("//]") || after.starts_with("comment]") => Some(("comment", "[…]: #")),
        "$" if after.starts_with(' ') && !before.ends_with(|sign: char| !sign.is_whitespace()) => {
            Some(("formula", "$"))
        }
        "<" if after.starts_with("!--") => Some(("comment", "<!--")),
        _ if text.contains("~~") => Some(("other", "~~")),
        _ if text.contains("$$") => Some(("formula", "$$")),
        _ if text.starts_with('|') && before.ends_with('\n') || text.contains("--|") => Some(("table", "|")),
        _ => None,
    }
}

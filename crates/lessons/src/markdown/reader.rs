//! Turns the CommonMark parser's events into blocks.

use super::links::is_below_folder;
use super::{Block, InlineReferenceTarget, InlineSpan, Paragraph, Prose};
use crate::lesson_error::LessonError;
use pulldown_cmark::{BrokenLink, Event, Options, Parser, Tag};
use std::collections::BTreeMap;
use std::iter::Peekable;
use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, say};

/// How deeply markup may be nested. Reading and drawing it are recursive.
const DEPTH_MAX: usize = 32;
/// An invisible character that counts as a letter beside a `*`. It is removed again from all text.
pub(super) const JOINER: char = '\u{2060}';
/// A space that makes a line a paragraph, whatever follows it.
const PARAGRAPH_START: char = '\u{a0}';

type Events<'a> = Vec<(Event<'a>, Range<usize>)>;

/// What the texts of one file share.
#[derive(Default)]
pub(crate) struct Document {
    /// The addresses of lines such as `[paper]: https://…` that a link uses, by their labels in lower case.
    definitions: BTreeMap<String, String>,
    has_pictures: bool,
}

impl Document {
    pub(crate) fn new(file: &str, has_pictures: bool) -> Document {
        let mut definitions = BTreeMap::new();
        for (event, _) in Document::default().list_events(file).0 {
            if let Event::Start(Tag::Link { id, dest_url, .. } | Tag::Image { id, dest_url, .. }) = event
                && !id.is_empty()
                && InlineReferenceTarget::read(&id).is_none()
                && dest_url.trim_end_matches('.').contains(['.', '/', '?'])
            {
                definitions.insert(id.to_lowercase(), dest_url.to_string());
            }
        }
        Document { definitions, has_pictures }
    }

    /// Parses a text that begins at this line of the file.
    pub(crate) fn parse_blocks(&self, text: &str, first_line: usize) -> Prose {
        let source = self.escape_unused_definitions(allow_emphasis_without_spaces(text));
        let (events, _) = self.list_events(&source);
        if measure_depth(&events) > DEPTH_MAX {
            return Prose {
                blocks: vec![Block::Paragraph(vec![InlineSpan::Plain(text.into())])],
                warnings: vec![LessonError {
                    line: first_line,
                    what: say!("text-too-deep", most = DEPTH_MAX),
                }],
                ..Prose::default()
            };
        }

        let warnings = self.find_second_definitions(&source, &events, first_line);
        let mut reader = Reader {
            document: self,
            source: &source,
            first_line,
            line_ends: source.match_indices('\n').map(|(at, _)| at).collect(),
            events: events.into_iter().peekable(),
            prose: Prose { warnings, ..Prose::default() },
        };
        let blocks = reader.read_blocks();
        Prose { blocks, ..reader.prose }
    }

    /// Parses a text that can only be one paragraph, such as the answer “3.”. The [`Prose`] has no blocks.
    pub(crate) fn parse_inline(&self, text: &str, line: usize) -> (Paragraph, Prose) {
        let mut prose =
            self.parse_blocks(&format!("{PARAGRAPH_START}{}", text.trim().replace('\n', " ")), line);
        let Some(Block::Paragraph(mut spans)) = prose.blocks.pop() else { return (Vec::new(), prose) };
        if let Some(InlineSpan::Plain(words)) = spans.first_mut() {
            *words = words.trim_start().into();
            if words.is_empty() {
                spans.remove(0);
            }
        }
        (spans, prose)
    }

    /// Returns the events, and where the definitions begin that no link uses.
    fn list_events<'a>(&self, source: &'a str) -> (Events<'a>, Vec<usize>) {
        let resolve = |link: BrokenLink<'a>| {
            self.definitions
                .get(&link.reference.to_lowercase())
                .map(|address| (address.clone().into(), "".into()))
        };
        // Formulas are parsed so that they can be reported.
        let options = Options::ENABLE_TABLES | Options::ENABLE_MATH;
        let events = Parser::new_with_broken_link_callback(source, options, Some(resolve)).into_offset_iter();
        let definitions = events.reference_definitions().iter();
        let unused = definitions.filter(|(label, _)| !self.definitions.contains_key(&label.to_lowercase()));
        let unused = unused.map(|(_, definition)| definition.span.start).collect();
        (events.collect(), unused)
    }

    /// Reports each line that gives a label another address than the file's first definition does.
    fn find_second_definitions(&self, source: &str, events: &Events, first_line: usize) -> Vec<LessonError> {
        let mut found = Vec::new();
        let mut end = 0;
        for (line, text) in (first_line..).zip(source.split_inclusive('\n')) {
            let start = end;
            end += text.len();
            let Some((label, _)) = text.trim_start().strip_prefix('[').and_then(|it| it.split_once("]:"))
            else {
                continue;
            };
            let Some(address) = self.definitions.get(&label.to_lowercase()) else { continue };

            let alone = Document::new(&format!("{text}\n\n[{label}]"), false);
            let differs = alone.definitions.values().any(|own| own != address);
            // In a paragraph or a block of code, the line defines nothing.
            if differs && !events.iter().any(|(_, range)| range.contains(&start)) {
                found.push(LessonError {
                    line,
                    what: say!("text-second-definition", label, address = address.as_str()),
                });
            }
        }
        found
    }

    /// Keeps a line such as “[S1]: leader” as text. CommonMark would take it for a definition, and hide it.
    fn escape_unused_definitions(&self, mut source: String) -> String {
        // The parser lists only the first definition of each label.
        for _ in 0..DEPTH_MAX {
            let unused = if source.contains("]:") { self.list_events(&source).1 } else { Vec::new() };
            if unused.is_empty() {
                break;
            }
            for start in wavetank_base::collections::by_key(unused, |start| usize::MAX - start) {
                if let Some(end) = source[start..].find("]:") {
                    source.insert(start + end + 1, JOINER);
                }
            }
        }
        source
    }
}

/// In CommonMark, emphasis that ends in punctuation needs a space after it. Chinese has none: `**注意：**这是`.
fn allow_emphasis_without_spaces(text: &str) -> String {
    let needs_joiner = |inner: Option<char>, outer: Option<char>| {
        inner.zip(outer).is_some_and(|(inner, outer)| {
            let is_punctuation = !inner.is_alphanumeric() && !inner.is_whitespace() && inner != '\\';
            is_punctuation && outer.is_alphanumeric() && !(inner.is_ascii() && outer.is_ascii())
        })
    };

    let mut joined = String::new();
    let mut rest = text;
    while let Some(at) = rest.find('*') {
        let before = &rest[..at];
        let after = rest[at..].trim_start_matches('*');
        joined += before;
        joined.extend(needs_joiner(before.chars().next_back(), after.chars().next()).then_some(JOINER));
        joined += &rest[at..rest.len() - after.len()];
        joined.extend(needs_joiner(after.chars().next(), before.chars().next_back()).then_some(JOINER));
        rest = after;
    }
    joined + rest
}

fn measure_depth(events: &Events) -> usize {
    let depths = events.iter().scan(0, |depth, (event, _)| {
        match event {
            Event::Start(_) => *depth += 1,
            Event::End(_) => *depth -= 1,
            _ => {}
        }
        Some(*depth)
    });
    depths.max().unwrap_or(0)
}

pub(super) struct Reader<'a> {
    document: &'a Document,
    pub(super) source: &'a str,
    first_line: usize,
    line_ends: Vec<usize>,
    pub(super) events: Peekable<std::vec::IntoIter<(Event<'a>, Range<usize>)>>,
    pub(super) prose: Prose,
}

impl Reader<'_> {
    pub(super) fn line_at(&self, offset: usize) -> usize {
        self.first_line + self.line_ends.partition_point(|end| *end < offset)
    }

    /// Reports markup that is not rendered, once for each line.
    pub(super) fn warn(&mut self, offset: usize, what: LocalizedText) {
        let line = self.line_at(offset);
        if self.prose.warnings.last().is_none_or(|last| last.line != line) {
            self.prose.warnings.push(LessonError { line, what });
        }
    }

    /// Reads the rest of the current element.
    fn read_blocks(&mut self) -> Vec<Block> {
        let mut blocks = Vec::new();
        loop {
            let text = self.read_spans();
            if !text.is_empty() {
                blocks.push(Block::Paragraph(text));
            }
            match self.events.next() {
                None | Some((Event::End(_), _)) => return blocks,
                Some((Event::Start(Tag::Paragraph), _)) => blocks.extend(self.read_blocks()),
                Some((Event::Start(tag), range)) => blocks.push(self.read_block(tag, range)),
                Some(_) => blocks.push(Block::Rule),
            }
        }
    }

    fn read_block(&mut self, tag: Tag, range: Range<usize>) -> Block {
        match tag {
            Tag::Heading { .. } => Block::Heading(self.read_cell(true)),
            Tag::List(start) => Block::List { start, items: self.read_children(|it, _| it.read_blocks()) },
            Tag::Table(columns) => Block::Table { columns, rows: self.read_children(Self::read_row) },
            Tag::Image { dest_url, .. } => {
                Block::Picture { words: self.read_words(), address: dest_url.to_string() }
            }
            Tag::CodeBlock(_) => {
                Block::Paragraph(vec![InlineSpan::Code(self.read_words().trim_end().to_owned() + "\n")])
            }
            Tag::HtmlBlock => self.read_html(range.start),
            _ => Block::Quote(self.read_blocks()),
        }
    }

    /// Reads the elements within the current one. `read` gets each one's place, and reads through its end.
    fn read_children<T>(&mut self, mut read: impl FnMut(&mut Self, Range<usize>) -> T) -> Vec<T> {
        let mut children = Vec::new();
        while let Some((Event::Start(_), range)) = self.events.next() {
            children.push(read(self, range));
        }
        children
    }

    fn read_row(&mut self, row: Range<usize>) -> Vec<Paragraph> {
        let mut end = row.start;
        let cells = self.read_children(|reader, cell| {
            end = cell.end;
            reader.read_cell(false)
        });
        let dropped = self.source.get(end..row.end).unwrap_or_default().trim_matches(['|', ' ', '\r', '\n']);
        if !dropped.is_empty() {
            self.warn(row.start, say!("text-extra-cell", found = dropped));
        }
        cells
    }

    /// HTML is text, so the Markdown between its tags counts.
    fn read_html(&mut self, offset: usize) -> Block {
        let (text, prose) = self.document.parse_inline(&self.read_words(), self.line_at(offset));
        self.prose.links.extend(prose.links);
        self.prose.errors.extend(prose.errors);
        self.prose.warnings.extend(prose.warnings);
        Block::Paragraph(text)
    }

    /// Whether the next event begins a picture that is shown: one that is alone in its line.
    pub(super) fn is_at_picture(&mut self) -> bool {
        let Some((Event::Start(Tag::Image { dest_url, .. }), range)) = self.events.peek() else {
            return false;
        };
        let before = self.source[..range.start].trim_end_matches(' ');
        let after = self.source[range.end..].trim_start_matches([' ', '\r']);
        self.document.has_pictures
            && is_below_folder(dest_url)
            && (before.is_empty() || before.ends_with('\n'))
            && (after.is_empty() || after.starts_with('\n'))
    }
}

//! Finds the headings and bullets of an outline with the CommonMark parser.
//!
//! Released outlines rely on more than CommonMark: `•` is a bullet, `#` needs no space, and neither
//! indentation, HTML nor a fence hides an item. So the parser gets a respelt copy with the same lines.

use super::markers::MARKER;
use super::source::{Source, strip_bullet};
use pulldown_cmark::{Event, Parser, Tag, TagEnd};
use std::ops::Range;

const HEADING_LEVEL_MAX: usize = 6;
/// How often fences are removed. Each time, the remaining ones may pair up in another way.
const FENCE_ROUNDS_MAX: usize = 8;

pub enum BlockKind {
    Heading {
        level: usize,
        text: String,
    },
    /// The Markdown after the bullet.
    Bullet(String),
}

pub struct OutlineBlock {
    pub kind: BlockKind,
    /// Indexes into the source's lines.
    pub lines: Range<usize>,
}

/// Returns the blocks in their order. It removes the fences around code whose bullets are all items.
pub fn find(source: &mut Source, is_item: &dyn Fn(&Source, &str) -> bool) -> Vec<OutlineBlock> {
    for _ in 0..FENCE_ROUNDS_MAX {
        let (blocks, mut code) = parse(source);
        code.retain(|lines| {
            let mut bullets = lines.clone().filter_map(|at| strip_bullet(&source.lines[at])).peekable();
            bullets.peek().is_some() && bullets.all(|bullet| is_item(source, bullet))
        });
        if code.is_empty() {
            return blocks;
        }
        for at in code.into_iter().flat_map(|lines| [lines.start, lines.end - 1]) {
            // A block that is never closed ends without a fence.
            if source.lines[at].trim_start().starts_with(['`', '~']) {
                source.lines[at].clear();
            }
        }
    }
    parse(source).0
}

/// Returns the headings and bullets, and the lines of each block of code.
fn parse(source: &Source) -> (Vec<OutlineBlock>, Vec<Range<usize>>) {
    let lines: Vec<String> = source.lines.iter().map(|line| respell(line)).collect();
    let text = lines.join("\n");
    let line_ends: Vec<usize> = text.match_indices('\n').map(|(at, _)| at).collect();
    let line_at = |offset: usize| line_ends.partition_point(|end| *end < offset);

    let mut blocks: Vec<OutlineBlock> = Vec::new();
    let mut code = Vec::new();
    let mut open_tags = Vec::new();
    for (event, range) in Parser::new(&text).into_offset_iter() {
        let first = line_at(range.start);
        let all = first..line_at(range.end.saturating_sub(1)) + 1;
        match (&event, &open_tags[..]) {
            // A paragraph of several lines above a rule is seldom meant as a chapter.
            (Event::Start(Tag::Heading { level, .. }), []) if all.len() <= 2 => {
                let text = source.to_plain(&text[range]);
                blocks.push(OutlineBlock {
                    kind: BlockKind::Heading { level: *level as usize, text },
                    lines: all,
                });
            }
            (Event::Start(Tag::CodeBlock(_)), []) => code.push(all),
            (Event::Start(Tag::Item), [_]) if let Some(bullet) = strip_bullet(&source.lines[first]) => {
                blocks.push(OutlineBlock { kind: BlockKind::Bullet(bullet.into()), lines: first..first + 1 });
            }
            (Event::SoftBreak | Event::HardBreak, [TagEnd::List(_), ..]) => {
                if let Some(OutlineBlock { kind: BlockKind::Bullet(bullet), lines }) = blocks.last_mut()
                    && lines.end == first + 1
                    && lines.end < source.lines.len()
                    && (open_tags.contains(&TagEnd::Link) || continues(source, lines))
                {
                    *bullet += &format!("\n{}", source.lines[lines.end].trim_start());
                    lines.end += 1;
                }
            }
            _ => {}
        }
        match event {
            Event::Start(tag) => open_tags.push(tag.to_end()),
            Event::End(_) => drop(open_tags.pop()),
            _ => {}
        }
    }
    (blocks, code)
}

/// Whether the line after a bullet belongs to it. One that is not indented may be meant for the whole list.
fn continues(source: &Source, bullet: &Range<usize>) -> bool {
    let is_marker = source.lines[bullet.end].trim().eq_ignore_ascii_case(MARKER);
    source.indentation(bullet.end) > if is_marker { 0 } else { source.indentation(bullet.start) }
}

fn respell(line: &str) -> String {
    let line = line.trim();
    let heading = line.trim_start_matches('#');
    if heading.len() < line.len() {
        format!("{} {heading}", "#".repeat(HEADING_LEVEL_MAX.min(line.len() - heading.len())))
    } else if let Some(bullet) = strip_bullet(line) {
        format!("- {bullet}")
    } else if line.starts_with('<') {
        format!("\\{line}")
    } else {
        line.into()
    }
}

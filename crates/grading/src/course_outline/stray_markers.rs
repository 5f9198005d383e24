//! Deals with markers in headings and text, where they belong to no item.

use super::source::Source;
use super::{CourseOutline, OutlineHeading, OutlineItem, markers};
use std::ops::Range;

/// Checks the lines with these indexes. A remark such as “(assignment due Friday)” counts only where a marker
/// is missing, so that it can stand above a marked lesson.
pub fn check(outline: &mut CourseOutline, source: &Source, lines: &[usize]) {
    for (line, written) in lines.iter().map(|at| (at + 1, &source.lines[*at])) {
        let is_heading =
            written.trim_start().starts_with('#') || outline.headings.iter().any(|it| it.line == line);
        if markers::has_exact(written) || !is_heading && markers::is_bare_marker(written) {
            outline.idle_markers.push(line);
            continue;
        }

        let text = source.to_plain_words(written.trim());
        let is_label = !is_heading && markers::is_word(&text);
        if !is_label && !markers::has_remark(&text) {
            continue;
        }
        let unmarked = list_unmarked(outline, line, text.starts_with(markers::OPENING));
        if !unmarked.is_empty() && markers::has_meant(&text) {
            unmarked.into_iter().for_each(|item| item.is_assignment = true);
            outline.guessed_markers.push(line);
        } else if !unmarked.is_empty() || markers::has_marker(&text) {
            outline.doubtful_markers.push(line);
        }
    }
    outline.guessed_markers.sort_unstable();
    outline.doubtful_markers.sort_unstable();
}

/// Lists the items that a marker in this line may be meant for: all of a section that has no marker, or else
/// the one above a line that begins with brackets.
fn list_unmarked(
    outline: &mut CourseOutline,
    line: usize,
    begins_with_bracket: bool,
) -> Vec<&mut OutlineItem> {
    let section = find_section(&outline.headings, line);
    let mut items: Vec<_> = outline.items.iter_mut().filter(|item| section.contains(&item.line)).collect();
    if items.iter().any(|item| item.is_assignment) {
        items = items.into_iter().rfind(|item| begins_with_bracket && item.line < line).into_iter().collect();
    }
    items.retain(|item| item.is_unmarked());
    items
}

/// Returns the lines below a heading, or those between the headings around a text.
fn find_section(headings: &[OutlineHeading], line: usize) -> Range<usize> {
    let (above, below) = headings.split_at(headings.partition_point(|it| it.line <= line));
    let depth = above.last().filter(|it| it.line == line).map_or(usize::MAX, |it| it.depth);
    let end = below.iter().find(|it| it.depth <= depth).map_or(usize::MAX, |it| it.line);
    above.last().map_or(0, |it| it.line)..end
}

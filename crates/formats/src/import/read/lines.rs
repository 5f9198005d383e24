//! Files that are lines of text.

use super::Reader;
use crate::import::draft::{Draft, Left};

/// The longest line that is read, in bytes.
const LINE_MAX: usize = 1 << 20;

/// Reads one line after the other.
pub(super) trait LineReader {
    /// A line without its end, and its number, counted from 1.
    fn line(&mut self, line: &str, number: u64, draft: &mut Draft);

    /// There are no more lines.
    fn end(&mut self, _draft: &mut Draft) {}
}

/// Cuts a file into lines.
pub(super) struct Lines<R> {
    reader: R,
    number: u64,
    /// The line is too long, and so is passed over up to its end.
    too_long: bool,
}

impl<R: LineReader> Lines<R> {
    pub(super) fn new(reader: R) -> Lines<R> {
        Lines { reader, number: 0, too_long: false }
    }

    fn line(&mut self, line: &[u8], draft: &mut Draft) {
        self.number += 1;
        if std::mem::take(&mut self.too_long) || line.len() > LINE_MAX {
            return draft.left_out(Left::LongLines);
        }
        let text = String::from_utf8_lossy(line);
        let text = text.trim_end_matches('\r');
        let text = if self.number == 1 { text.trim_start_matches('\u{feff}') } else { text };
        self.reader.line(text, self.number, draft);
    }
}

impl<R: LineReader> Reader for Lines<R> {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut Draft) -> usize {
        let mut done = 0;
        for line in bytes.split_inclusive(|byte| *byte == b'\n') {
            match line.strip_suffix(b"\n") {
                Some(whole) => self.line(whole, draft),
                None if last => self.line(line, draft),
                // Its beginning is forgotten, so that memory stays bounded.
                None if line.len() > LINE_MAX => self.too_long = true,
                None => return done,
            }
            done += line.len();
        }
        if last {
            self.reader.end(draft);
        }
        done
    }
}

/// The parts of a text that stand where a pattern has `{}`. Each goes as far as the next words of the pattern; the last one, if
/// nothing follows it, to the end.
pub(super) fn parts<'a, const N: usize>(text: &'a str, pattern: &str) -> Option<[&'a str; N]> {
    let mut words = pattern.split("{}");
    let mut rest = text.strip_prefix(words.next()?)?;
    let mut found = [""; N];
    for part in &mut found {
        let next = words.next()?;
        let end = if next.is_empty() { rest.len() } else { rest.find(next)? };
        *part = &rest[..end];
        rest = &rest[end + next.len()..];
    }
    Some(found)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_stand_where_the_pattern_leaves_room() {
        assert_eq!(parts("a1 became leader at term 2", "{} became leader at term {}"), Some(["a1", "2"]));
        assert_eq!(parts("x [y: 1] z", "x [y: {}]"), Some(["1"]));
        assert_eq!(parts::<1>("x [y: 1", "x [y: {}]"), None);
        assert_eq!(parts::<1>("y", "x{}"), None);
    }
}

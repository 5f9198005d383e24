//! Splits streamed text into lines, or JSON objects, for the readers of line-based formats.

use super::FormatReader;
use crate::import::input::without_colours;
use crate::import::parsed_file_contents::{ImportLimit, ImportedFileFacts, SkipReason};
use serde::de::IgnoredAny;

/// The longest line that is read, in bytes.
const LINE_MAX: usize = 1 << 20;
/// The deepest nesting of a JSON record that spans lines. It bounds how often a byte is looked at.
const DEPTH_MAX: usize = 16;

/// A parser for a line-based format.
pub(super) trait LineBasedLogReader {
    /// Whether a JSON object counts as one line, also where it is pretty-printed or a member of an array.
    const JSON: bool = false;

    /// Reads a line, without its line break and colour codes. `number` counts from 1.
    fn line(&mut self, line: &str, number: u64, draft: &mut ImportedFileFacts);

    /// Reads a last line that may be truncated. That is reported already.
    fn open_line(&mut self, line: &str, number: u64, draft: &mut ImportedFileFacts) {
        self.line(line, number, draft);
    }

    /// Called after the last line.
    fn end(&mut self, _draft: &mut ImportedFileFacts) {}
}

/// Cuts a file into lines.
pub(super) struct LineSplitter<R> {
    pub(super) reader: R,
    /// The number of line breaks so far.
    breaks: u64,
    /// Whether the current line exceeds [`LINE_MAX`], and is being skipped.
    too_long: bool,
}

/// The result of looking for a JSON object at the start of the input.
enum JsonObjectScanResult {
    /// The byte range of an object that is pretty-printed or a member of an array.
    At(usize, usize),
    Incomplete,
    None,
}

impl<R: LineBasedLogReader> LineSplitter<R> {
    pub(super) fn new(reader: R) -> LineSplitter<R> {
        LineSplitter { reader, breaks: 0, too_long: false }
    }

    fn line(&mut self, line: &[u8], is_open: bool, draft: &mut ImportedFileFacts) {
        if std::mem::take(&mut self.too_long) || line.len() > LINE_MAX {
            return draft.count_skipped(SkipReason::Beyond(ImportLimit::LineLength));
        }

        let text = String::from_utf8_lossy(line);
        // Files that were joined keep their byte-order marks.
        let text = without_colours(text.trim_start_matches('\u{feff}'));
        let number = self.breaks + 1;
        if is_open && may_be_cut_off(&text) {
            draft.report_open_line(number);
            self.reader.open_line(&text, number, draft);
        } else {
            self.reader.line(&text, number, draft);
        }
    }

    /// Reads one line or object, and returns its length; 0 if it is incomplete.
    fn next(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let breaks = |bytes: &[u8]| bytes.iter().filter(|byte| **byte == b'\n').count() as u64;
        match if R::JSON && !self.too_long { find_json_object(bytes) } else { JsonObjectScanResult::None } {
            JsonObjectScanResult::At(from, to) => {
                self.breaks += breaks(&bytes[..from]);
                self.line(&bytes[from..to], false, draft);
                self.breaks += breaks(&bytes[from..to]);
                return to;
            }
            JsonObjectScanResult::Incomplete if !last => return 0,
            _ => {}
        }

        match bytes.iter().position(|byte| *byte == b'\n') {
            Some(end) => {
                self.line(&bytes[..end], false, draft);
                self.breaks += 1;
                return end + 1;
            }
            None if last => self.line(bytes, true, draft),
            // Discard the overlong line so far, so that memory stays bounded.
            None if bytes.len() > LINE_MAX => self.too_long = true,
            None => return 0,
        }
        bytes.len()
    }
}

impl<R: LineBasedLogReader> FormatReader for LineSplitter<R> {
    fn read(&mut self, bytes: &[u8], last: bool, draft: &mut ImportedFileFacts) -> usize {
        let mut done = 0;
        while done < bytes.len() {
            match self.next(&bytes[done..], last, draft) {
                0 => return done,
                used => done += used,
            }
        }
        if last {
            if self.too_long {
                // The file ends with the part of an overlong line that was discarded.
                self.line(&[], true, draft);
            }
            self.reader.end(draft);
        }
        done
    }
}

/// Whether a last line without a line break may lack its end. JSON shows by itself that it is complete.
fn may_be_cut_off(line: &str) -> bool {
    let ends_array = line.trim_end() == "]";
    let is_object = line.starts_with('{') && serde_json::from_str::<IgnoredAny>(line).is_ok();
    !(line.trim().is_empty() || ends_array || is_object)
}

/// Finds a JSON object that follows `[` or `,`, or whose first line is only its brace.
fn find_json_object(bytes: &[u8]) -> JsonObjectScanResult {
    let (begin, is_member) = match bytes.trim_ascii_start() {
        _ if bytes.starts_with(b"\n") => return JsonObjectScanResult::None,
        [b'[' | b',', rest @ ..] => (rest.trim_ascii_start(), true),
        begin => (begin, false),
    };
    let from = bytes.len() - begin.len();
    match begin {
        [] | [b'{'] if bytes.len() < LINE_MAX => return JsonObjectScanResult::Incomplete,
        [b'{', next, ..] if is_member || *next == b'\n' => {}
        _ => return JsonObjectScanResult::None,
    }

    let mut depth = 0;
    let mut in_string = false;
    let mut escaped = false;
    for (at, byte) in begin.iter().enumerate().take(LINE_MAX) {
        match byte {
            b'\n' if in_string => return JsonObjectScanResult::None,
            _ if escaped => escaped = false,
            b'\\' => escaped = true,
            b'"' => in_string = !in_string,
            _ if in_string => {}
            // An object that was cut off ends where the next one begins.
            b'{' if depth == DEPTH_MAX || at > 0 && begin[at - 1] == b'\n' => {
                return JsonObjectScanResult::None;
            }
            b'{' => depth += 1,
            b'}' if depth == 1 => return JsonObjectScanResult::At(from, from + at + 1),
            b'}' => depth -= 1,
            _ => {}
        }
    }
    if begin.len() < LINE_MAX { JsonObjectScanResult::Incomplete } else { JsonObjectScanResult::None }
}

/// Matches `text` against a pattern, like `scanf`, and returns the text of each `{}`. A placeholder extends
/// to the pattern's next literal, or else to the end.
pub(super) fn match_pattern<'a, const N: usize>(text: &'a str, pattern: &str) -> Option<[&'a str; N]> {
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
    fn parts_match_the_placeholders_of_the_pattern() {
        assert_eq!(
            match_pattern("a1 became leader at term 2", "{} became leader at term {}"),
            Some(["a1", "2"])
        );
        assert_eq!(match_pattern("x [y: 1] z", "x [y: {}]"), Some(["1"]));
        assert_eq!(match_pattern::<1>("x [y: 1", "x [y: {}]"), None);
        assert_eq!(match_pattern::<1>("y", "x{}"), None);
    }
}

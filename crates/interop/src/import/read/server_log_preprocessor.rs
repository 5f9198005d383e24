//! Undoes what log collectors do to a server's log: they wrap lines in JSON, add prefixes, interleave several
//! servers, and put the newest line first.

use super::FormatReader;
use super::line_splitter::{LineBasedLogReader, LineSplitter};
use crate::import::cluster_log::{ImportedLogFormat, ServerIndex};
use crate::import::input::without_colours;
use crate::import::parsed_file_contents::{FactSequenceId, ImportLimit, ImportedFileFacts, SkipReason};
use crate::import::timestamps;
use serde_json::Value;
use std::borrow::Cow;
use std::collections::HashMap;

/// The fields in which Docker, journald, Loki, Elastic and Google Cloud keep the original line.
const WRAPPERS: [&str; 5] = ["\"log\"", "\"MESSAGE\"", "\"line\"", "\"message\"", "\"textPayload\""];
/// The fields in which log collectors name a line's host, container or pod.
const ORIGINS: [&str; 8] = [
    "/CONTAINER_NAME",
    "/_HOSTNAME",
    "/_SYSTEMD_UNIT",
    "/container_name",
    "/kubernetes/pod_name",
    "/labels/pod",
    "/host/name",
    "/resource/labels/pod_name",
];
/// The most bytes about Raft that are kept of a log whose newest line is first.
const REVERSED_MAX: usize = 128 << 20;
/// A jump back in time by more than this many microseconds marks the start of another concatenated file.
pub(super) const JUMP_US: i64 = 1_000_000;

/// A line of a log.
#[derive(Clone, Copy)]
pub(super) struct ServerLogLine<'a> {
    /// The line without a collector's JSON wrapper, but with any prefix.
    pub(super) text: &'a str,
    pub(super) line: u64,
    /// Whether the line may be truncated.
    pub(super) is_open: bool,
}

/// A parser for one system's server log. It receives the lines oldest first.
pub(super) trait ServerLogParser: Default {
    /// Whether a line may be a relevant one of this system. This must be fast, since it runs on every line.
    fn is_own(line: &str) -> bool;

    /// Reads a line that passed [`ServerLogParser::is_own`].
    fn record(&mut self, record: ServerLogLine, draft: &mut ImportedFileFacts);

    /// Called after the last line.
    fn end(&mut self, _draft: &mut ImportedFileFacts) {}
}

pub(super) struct ServerLogPreprocessor<R> {
    reader: R,
    /// The lines that wait for the end of the file, if the newest is first.
    reversed: Option<Vec<(u64, Box<str>)>>,
    reversed_bytes: usize,
}

impl<R: ServerLogParser> ServerLogPreprocessor<R> {
    /// Creates a reader, and detects from `head` whether the log is newest first.
    pub(super) fn reader(head: &str) -> LineSplitter<ServerLogPreprocessor<R>> {
        let reversed = is_reversed(&lines_of(head)).then(Vec::new);
        LineSplitter::new(ServerLogPreprocessor { reader: R::default(), reversed, reversed_bytes: 0 })
    }

    fn take(&mut self, text: &str, line: u64, is_open: bool, draft: &mut ImportedFileFacts) {
        // Skip blank lines, and the closing bracket of a JSON array.
        if text.trim_matches([' ', ']']).is_empty() {
            return;
        }

        let mut text = unwrap_collector_json(text);
        // A log copied from a web page may have non-breaking spaces.
        if text.contains('\u{a0}') {
            text = text.replace('\u{a0}', " ").into();
        }

        match &mut self.reversed {
            _ if !R::is_own(&text) => draft.count_skipped(SkipReason::Lines),
            None => self.reader.record(ServerLogLine { text: &text, line, is_open }, draft),
            Some(_) if self.reversed_bytes > REVERSED_MAX => {
                draft.count_skipped(SkipReason::Beyond(ImportLimit::Reversed))
            }
            // Skip a possibly truncated oldest line: no earlier line can show whether its last number is
            // complete.
            Some(_) if is_open && !text.ends_with('}') => draft.count_skipped(SkipReason::Details),
            Some(lines) => {
                self.reversed_bytes += text.len();
                lines.push((line, text.into()));
            }
        }
    }
}

impl<R: ServerLogParser> LineBasedLogReader for ServerLogPreprocessor<R> {
    const JSON: bool = true;

    fn line(&mut self, line: &str, number: u64, draft: &mut ImportedFileFacts) {
        self.take(line, number, false, draft);
    }

    fn open_line(&mut self, line: &str, number: u64, draft: &mut ImportedFileFacts) {
        self.take(line, number, true, draft);
    }

    fn end(&mut self, draft: &mut ImportedFileFacts) {
        for (line, text) in self.reversed.take().into_iter().flatten().rev() {
            self.reader.record(ServerLogLine { text: &text, line, is_open: false }, draft);
        }
        self.reader.end(draft);
    }
}

impl LineBasedLogReader for Vec<String> {
    const JSON: bool = true;

    fn line(&mut self, line: &str, _: u64, _: &mut ImportedFileFacts) {
        self.push(unwrap_collector_json(line).into());
    }
}

/// The lines of the head of a log, unwrapped.
pub(super) fn lines_of(head: &str) -> Vec<String> {
    let mut lines = LineSplitter::new(Vec::new());
    lines.read(head.as_bytes(), true, &mut ImportedFileFacts::new(ImportedLogFormat::EtcdLog));
    lines.reader
}

/// Whether the log is newest first: its timestamps mostly decrease. In concatenated logs they decrease only
/// at the joins.
fn is_reversed(lines: &[String]) -> bool {
    let seconds = |line: &str| {
        let number = line.split_once("\"ts\":")?.1.split([',', '}']).next()?;
        number.trim().parse::<f64>().ok().map(|seconds| (seconds * 1e6) as i64)
    };
    let times: Vec<i64> =
        lines.iter().filter_map(|line| seconds(line).or_else(|| timestamps::first_in_line(line))).collect();
    let count = |is: fn(&i64, &i64) -> bool| times.windows(2).filter(|pair| is(&pair[0], &pair[1])).count();
    count(i64::gt) > count(i64::lt)
}

/// Extracts a line from a collector's JSON wrapper, with its origin as a prefix. Returns other lines
/// unchanged.
fn unwrap_collector_json(line: &str) -> Cow<'_, str> {
    let is_original = || line.contains("\"msg\"") || line.contains("\"@message\"");
    if !line.trim_start().starts_with('{')
        || is_original()
        || !WRAPPERS.iter().any(|name| line.contains(name))
    {
        return line.into();
    }

    let Ok(wrapper) = serde_json::from_str::<Value>(line) else { return line.into() };
    let inner = match WRAPPERS.iter().find_map(|name| wrapper.get(name.trim_matches('"'))) {
        Some(Value::String(text)) => text.clone(),
        // journald writes a line with colour codes as its bytes.
        Some(Value::Array(bytes)) => {
            bytes.iter().filter_map(|byte| char::from_u32(byte.as_u64()? as u32)).collect()
        }
        _ => return line.into(),
    };

    let origin: Vec<&str> = ORIGINS.iter().filter_map(|path| wrapper.pointer(path)?.as_str()).collect();
    format!("{} | {}", origin.join(" "), without_colours(inner.trim_end())).into()
}

/// Splits a line into its prefix and the JSON object that follows.
pub(super) fn split_json(line: &str) -> Option<(&str, &str)> {
    let (at, _) = line.match_indices('{').find(|(at, _)| line[at + 1..].trim_start().starts_with('"'))?;
    Some(line.split_at(at))
}

/// The words of a prefix that stay the same for one server: its host, container or pod, without times and process IDs.
pub(super) fn origin_from_prefix(prefix: &str) -> String {
    const NOISE: &str =
        "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri Sat Sun UTC stdout stderr F";
    const LEVELS: &str = "trace debug info warn warning err error dbg inf wrn";
    const FIELDS: [&str; 6] = ["time=", "ts=", "level=", "lvl=", "msg=", "message="];

    let words = prefix.split(|letter: char| letter.is_whitespace() || "[]|>".contains(letter));
    let is_name = |word: &&str| {
        word.contains(|letter: char| letter.is_alphabetic() && !matches!(letter, 'T' | 'Z'))
            && !NOISE.split(' ').any(|noise| noise == *word)
            && !LEVELS.split(' ').any(|level| level.eq_ignore_ascii_case(word))
            && !FIELDS.iter().any(|field| word.starts_with(field))
            && !word.ends_with(".go")
    };
    // `grep` puts a colon after the name of the file, and after the number of the line.
    words.flat_map(|word| word.split(':')).filter(is_name).collect::<Vec<_>>().join(" ")
}

/// The current fact sequence of each server that logs to a file.
#[derive(Default)]
pub(super) struct FactSequencesByServer(
    HashMap<(ServerIndex, Option<String>), (FactSequenceId, Option<i64>)>,
);

impl FactSequencesByServer {
    /// Returns the sequence for a server's line. A jump back in time starts a new one, since rotated files
    /// may be concatenated newest first. Merging sorts them later.
    pub(super) fn sequence_for(
        &mut self,
        own: ServerIndex,
        cluster: Option<&str>,
        at_us: Option<i64>,
        draft: &mut ImportedFileFacts,
    ) -> FactSequenceId {
        let key = (own, cluster.map(String::from));
        let known = self.0.get(&key).copied();
        let jumps = |before: Option<i64>| {
            at_us.zip(before).is_some_and(|(now, before)| now < before.saturating_sub(JUMP_US))
        };
        let strand = match known {
            Some((strand, before)) if !jumps(before) || !draft.has_spare_sequences() => strand,
            _ => draft.add_sequence(key.1.clone(), Some(own), at_us.unwrap_or_default()),
        };
        self.0.insert(key, (strand, at_us));
        strand
    }
}

/// Server names that were logged in one line, and wait for a later line with the server's ID.
#[derive(Default)]
pub(super) struct PendingServerNames(HashMap<String, Option<String>>);

impl PendingServerNames {
    const MAX: usize = 1024;

    /// Remembers a logged name. If a different name from the same origin is still pending, both are ambiguous
    /// and dropped.
    pub(super) fn remember(&mut self, prefix: &str, name: &str) {
        if self.0.len() < Self::MAX {
            let known = self.0.entry(origin_from_prefix(prefix)).or_insert_with(|| Some(name.into()));
            known.take_if(|known| known != name);
        }
    }

    pub(super) fn claim(&mut self, prefix: &str) -> Option<String> {
        self.0.remove(&origin_from_prefix(prefix))?
    }
}

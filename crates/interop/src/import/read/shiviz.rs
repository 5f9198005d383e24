//! Reads logs with vector clocks in ShiViz's format, from any distributed system.
//!
//! A line has a host and its clock, such as `S1 {"S1":2,"S2":1}`. The event's text is on the same line or the
//! next. It is on the previous line if the log begins with an event, or with a regular expression that says
//! so. ShiViz's rules for clocks are in `js/parser.js` and `js/util` of DistributedClocks/shiviz.

use super::line_splitter::LineBasedLogReader;
use crate::import::cluster_log::{LogFactKind, ServerIndex};
use crate::import::parsed_file_contents::{FactSequenceId, ImportedFileFacts, SkipReason};
use std::collections::{BTreeMap, HashMap, HashSet};

#[derive(Default)]
pub(super) struct ShivizReader {
    /// Whether an event's text precedes its clock.
    event_first: bool,
    /// The regular expression says that the line after a clock is an event, whatever it looks like.
    event_follows: bool,
    /// The number of earlier executions in the file.
    executions: u64,
    /// The hosts whose first event has appeared in the current execution.
    begun: HashSet<ServerIndex>,
    sequences: HashMap<ServerIndex, FactSequenceId>,
    /// An event's text that waits for its clock.
    event: Option<String>,
    /// A clock that waits for its event's text, with its line number and host.
    clock: Option<(u64, ServerIndex, ServerVectorClock)>,
}

type ServerVectorClock = Box<[(ServerIndex, u64)]>;

impl LineBasedLogReader for ShivizReader {
    fn line(&mut self, line: &str, number: u64, draft: &mut ImportedFileFacts) {
        if number == 1 && line.contains("(?<") {
            self.event_first = line.find("(?<event>") < line.find("(?<clock>");
            self.event_follows = line.contains("\\n(?<event>");
            return;
        }

        if let Some((number, server, clock)) = self.clock.take_if(|_| self.event_follows) {
            self.add_event(number, server, clock, line.into(), draft);
        } else if line.starts_with("=== ") && line.ends_with(" ===") {
            self.end(draft);
            self.next_execution(draft);
        } else if let Some((server, clock, rest)) = parse_clock_line(line, draft) {
            self.add_waiting_clock(draft);
            if !rest.is_empty() {
                self.add_event(number, server, clock, rest, draft);
            } else if self.event_first {
                let event = self.event.take().unwrap_or_default();
                self.add_event(number, server, clock, event, draft);
            } else {
                self.clock = Some((number, server, clock));
            }
        } else if self.event_first {
            self.skip_waiting_event(draft);
            self.event = Some(line.into());
        } else if let Some((number, server, clock)) = self.clock.take() {
            self.add_event(number, server, clock, line.into(), draft);
        } else if self.sequences.is_empty() && !line.trim().is_empty() {
            self.event_first = true;
            self.event = Some(line.into());
        } else if !line.trim().is_empty() {
            draft.count_skipped(SkipReason::Details);
        }
    }

    fn end(&mut self, draft: &mut ImportedFileFacts) {
        self.add_waiting_clock(draft);
        self.skip_waiting_event(draft);
    }
}

impl ShivizReader {
    /// Emits a pending clock whose event has no text.
    fn add_waiting_clock(&mut self, draft: &mut ImportedFileFacts) {
        if let Some((number, server, clock)) = self.clock.take() {
            self.add_event(number, server, clock, String::new(), draft);
        }
    }

    /// Counts a pending text that no clock follows.
    fn skip_waiting_event(&mut self, draft: &mut ImportedFileFacts) {
        if self.event.take().is_some_and(|text| !text.trim().is_empty()) {
            draft.count_skipped(SkipReason::Details);
        }
    }

    /// Each execution in a file is a cluster of its own.
    fn next_execution(&mut self, draft: &mut ImportedFileFacts) {
        self.executions += u64::from(!self.sequences.is_empty());
        self.begun.clear();
        for (_, strand) in self.sequences.drain() {
            draft.sequences[strand].cluster.get_or_insert_with(|| "#1".into());
        }
    }

    fn add_event(
        &mut self,
        at: u64,
        server: ServerIndex,
        clock: ServerVectorClock,
        text: String,
        draft: &mut ImportedFileFacts,
    ) {
        if clock.contains(&(server, 1)) && !self.begun.insert(server) {
            self.next_execution(draft);
            self.begun.insert(server);
        }

        let name = (self.executions > 0).then(|| format!("#{}", self.executions + 1));
        let strand =
            self.sequences.entry(server).or_insert_with(|| draft.add_sequence(name, Some(server), 0));
        draft.add_fact(*strand, server, at, None, LogFactKind::Event { text: text.into(), clock });
    }
}

/// Splits a line into host, vector clock and remaining text. Returns `None` unless it has a clock that
/// includes its own host.
fn parse_clock_line(
    line: &str,
    draft: &mut ImportedFileFacts,
) -> Option<(ServerIndex, ServerVectorClock, String)> {
    let from = line.find("{\"")?;
    let to = from + line[from..].find('}')? + 1;
    let times: BTreeMap<&str, u64> = serde_json::from_str(&line[from..to]).ok()?;
    let before = line[..from].trim_end();
    let host = before.rsplit(char::is_whitespace).next()?;
    times.get(host).filter(|time| **time > 0)?;

    let rest = format!("{}{}", &before[..before.len() - host.len()], &line[to..]).trim().to_string();
    let clock = times
        .iter()
        .filter(|(_, time)| **time > 0)
        .map(|(host, time)| (draft.get_or_add_server(host), *time))
        .collect();
    Some((draft.get_or_add_server(host), clock, rest))
}

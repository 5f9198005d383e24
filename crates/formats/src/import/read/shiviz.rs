//! Reads logs with vector clocks in ShiViz's format, from any distributed system.
//!
//! A line has a host and its clock, such as `S1 {"S1":2,"S2":1}`. The event's text is on the same line or the
//! next. It is on the previous line if the log begins with an event, or with a regular expression that says
//! so. ShiViz's rules for clocks are in `js/parser.js` and `js/util` of DistributedClocks/shiviz.

use super::lines::LineReader;
use crate::import::account::{Server, What};
use crate::import::draft::{Draft, Left, StrandId};
use std::collections::{BTreeMap, HashMap, HashSet};

#[derive(Default)]
pub(super) struct Shiviz {
    /// Whether an event's text precedes its clock.
    event_first: bool,
    /// The regular expression says that the line after a clock is an event, whatever it looks like.
    event_follows: bool,
    /// The number of earlier executions in the file.
    executions: u64,
    /// The hosts whose first event has appeared in the current execution.
    begun: HashSet<Server>,
    strands: HashMap<Server, StrandId>,
    /// An event's text that waits for its clock.
    event: Option<String>,
    /// A clock that waits for its event's text, with its line number and host.
    clock: Option<(u64, Server, Clock)>,
}

type Clock = Box<[(Server, u64)]>;

impl LineReader for Shiviz {
    fn line(&mut self, line: &str, number: u64, draft: &mut Draft) {
        if number == 1 && line.contains("(?<") {
            self.event_first = line.find("(?<event>") < line.find("(?<clock>");
            self.event_follows = line.contains("\\n(?<event>");
            return;
        }

        if let Some((number, server, clock)) = self.clock.take_if(|_| self.event_follows) {
            self.tell(number, server, clock, line.into(), draft);
        } else if line.starts_with("=== ") && line.ends_with(" ===") {
            self.end(draft);
            self.next_execution(draft);
        } else if let Some((server, clock, rest)) = clock(line, draft) {
            self.end(draft);
            if !rest.is_empty() {
                self.tell(number, server, clock, rest, draft);
            } else if self.event_first {
                let event = self.event.take().unwrap_or_default();
                self.tell(number, server, clock, event, draft);
            } else {
                self.clock = Some((number, server, clock));
            }
        } else if self.event_first {
            self.event = Some(line.into());
        } else if let Some((number, server, clock)) = self.clock.take() {
            self.tell(number, server, clock, line.into(), draft);
        } else if self.strands.is_empty() && !line.is_empty() {
            self.event_first = true;
            self.event = Some(line.into());
        } else if !line.is_empty() {
            draft.left_out(Left::Details);
        }
    }

    /// Emits a pending clock whose event has no text.
    fn end(&mut self, draft: &mut Draft) {
        if let Some((number, server, clock)) = self.clock.take() {
            self.tell(number, server, clock, String::new(), draft);
        }
    }
}

impl Shiviz {
    /// Each execution in a file is a cluster of its own.
    fn next_execution(&mut self, draft: &mut Draft) {
        self.executions += u64::from(!self.strands.is_empty());
        self.begun.clear();
        for (_, strand) in self.strands.drain() {
            draft.strands[strand].cluster.get_or_insert_with(|| "#1".into());
        }
    }

    fn tell(&mut self, at: u64, server: Server, clock: Clock, text: String, draft: &mut Draft) {
        if clock.contains(&(server, 1)) && !self.begun.insert(server) {
            self.next_execution(draft);
            self.begun.insert(server);
        }

        let name = (self.executions > 0).then(|| format!("#{}", self.executions + 1));
        let strand = self.strands.entry(server).or_insert_with(|| draft.strand(name, Some(server), 0));
        draft.tell(*strand, server, at, None, What::Event { text: text.into(), clock });
    }
}

/// Splits a line into host, vector clock and remaining text. Returns `None` unless it has a clock that
/// includes its own host.
fn clock(line: &str, draft: &mut Draft) -> Option<(Server, Clock, String)> {
    let from = line.find("{\"")?;
    let to = from + line[from..].find('}')? + 1;
    let times: BTreeMap<&str, u64> = serde_json::from_str(&line[from..to]).ok()?;
    let before = line[..from].trim_end();
    let host = before.rsplit(char::is_whitespace).next()?;
    times.get(host).filter(|time| **time > 0)?;

    let rest = format!("{}{}", &before[..before.len() - host.len()], &line[to..]).trim().to_string();
    let clock =
        times.iter().filter(|(_, time)| **time > 0).map(|(host, time)| (draft.server(host), *time)).collect();
    Some((draft.server(host), clock, rest))
}

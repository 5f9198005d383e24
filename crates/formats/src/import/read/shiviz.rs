//! Logs with vector clocks, as ShiViz reads them, of any system: events, and which can have had an effect on which.
//!
//! A line has a host and its clock, `S1 {"S1":2,"S2":1}`. The event stands on the same line, on the line after it, or on the
//! line before it: then the log begins with an event, or with a regular expression that says so. What ShiViz demands of clocks
//! is in `js/parser.js` and `js/util` of DistributedClocks/shiviz.

use super::lines::LineReader;
use crate::import::account::{Server, What};
use crate::import::draft::{Draft, Left, StrandId};
use std::collections::BTreeMap;
use std::collections::HashMap;

#[derive(Default)]
pub(super) struct Shiviz {
    /// Events stand before their clocks.
    event_first: bool,
    strands: HashMap<Server, StrandId>,
    /// An event, or a clock, that waits for the other: with its line.
    event: Option<String>,
    clock: Option<(u64, Server, Clock)>,
}

type Clock = Box<[(Server, u64)]>;

impl LineReader for Shiviz {
    fn line(&mut self, line: &str, number: u64, draft: &mut Draft) {
        if number == 1 && line.contains("(?<") {
            self.event_first = line.find("(?<event>") < line.find("(?<clock>");
            return;
        }
        if let Some((server, clock, rest)) = clock(line, draft) {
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

    /// A clock without an event.
    fn end(&mut self, draft: &mut Draft) {
        if let Some((number, server, clock)) = self.clock.take() {
            self.tell(number, server, clock, String::new(), draft);
        }
    }
}

impl Shiviz {
    fn tell(&mut self, at: u64, server: Server, clock: Clock, text: String, draft: &mut Draft) {
        let strand = self.strands.entry(server).or_insert_with(|| draft.strand(None, Some(server), 0));
        draft.tell(*strand, server, at, None, What::Event { text: text.into(), clock });
    }
}

/// The host of a line, its clock, and what else the line says; nothing if it has no clock with its own host in it.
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

//! Exports the end of a run as a sequence diagram for Mermaid or PlantUML. A message is drawn at the time
//! when it arrives or is lost. Messages still in flight at the end are left out.

use super::labels::{self, on_one_line};
use super::{Listener, Moment};
use crate::collections::Set;
use crate::i18n::{Arg, say};
use crate::sim::{Brief, Content, Endpoint, Server, What, World};
use crate::timeline::Recording;
use serde::{Deserialize, Serialize};
use std::collections::VecDeque;
use std::io::{self, Write};

/// The maximum number of messages and notes in a diagram; the last ones are kept. Mermaid refuses more than
/// 50,000 characters.
pub const LINES_MAX: usize = 400;
/// The maximum length of a message's or note's text, in characters.
const TEXT_MAX: usize = 100;

/// The syntax of a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Dialect {
    /// For Mermaid (mermaid.js.org).
    Mermaid,
    /// For PlantUML (plantuml.com).
    Plantuml,
}

/// Collects the events of a replayed run, and writes a sequence diagram at its end. The callback `F`
/// describes an action.
#[derive(Debug)]
pub struct Sequence<W, F> {
    out: W,
    dialect: Dialect,
    from_us: u64,
    words: F,
    servers: Vec<Brief>,
    /// The diagram's lines, each with the client that it involves, if any.
    lines: VecDeque<(String, Option<Endpoint>)>,
    /// The number of earlier lines dropped because of [`LINES_MAX`].
    more: usize,
}

impl<W: Write, F: Fn(Moment) -> String> Sequence<W, F> {
    /// Creates an exporter for the events from `from_us` on.
    pub fn new(out: W, dialect: Dialect, from_us: u64, words: F) -> Sequence<W, F> {
        Sequence { out, dialect, from_us, words, servers: Vec::new(), lines: VecDeque::new(), more: 0 }
    }

    fn line(&mut self, line: String, client: Option<Endpoint>) {
        if self.lines.len() == LINES_MAX {
            self.lines.pop_front();
            self.more += 1;
        }
        self.lines.push_back((line, client));
    }

    fn message(&mut self, from: Endpoint, to: Endpoint, text: &str, arrives: bool, reply: bool) {
        let text = self.dialect.text(text);
        let arrow = match (self.dialect, arrives, reply) {
            (Dialect::Mermaid, true, false) => "->>",
            (Dialect::Mermaid, true, true) => "-->>",
            (Dialect::Mermaid, false, false) => "-x",
            (Dialect::Mermaid, false, true) => "--x",
            (Dialect::Plantuml, true, false) => "->",
            (Dialect::Plantuml, true, true) => "-->",
            (Dialect::Plantuml, false, false) => "->x",
            (Dialect::Plantuml, false, true) => "-->x",
        };
        let client = [from, to].into_iter().find(|end| end.server().is_none());
        self.line(format!("{from}{arrow}{to}: {text}"), client);
    }

    fn note(&mut self, over: &str, at_us: u64, text: &str) {
        let text = self.dialect.text(&format!("{}: {text}", Arg::Moment(at_us)));
        let note = if self.dialect == Dialect::Mermaid { "Note" } else { "note" };
        self.line(format!("{note} over {over}: {text}"), None);
    }
}

impl Dialect {
    /// Shortens a label, and escapes the characters that this dialect treats as markup.
    fn text(self, text: &str) -> String {
        let text = crate::spelling::shortened_to(TEXT_MAX, on_one_line(text));
        let mut safe = String::with_capacity(text.len());
        for letter in text.chars() {
            // PlantUML marks styles and links with doubled characters, such as `**` and `[[`.
            let is_doubled =
                || "*_-/[]{}\"^=".contains(letter) && text.contains(&format!("{letter}{letter}"));
            match (self, letter) {
                (Dialect::Plantuml, _) if is_doubled() => {
                    safe.push_str(&format!("<U+{:04X}>", u32::from(letter)))
                }
                (Dialect::Mermaid, '#' | ';' | '<' | '>' | '&' | '"' | '%' | '$' | '`') => {
                    safe.push_str(&format!("#{};", u32::from(letter)));
                }
                (Dialect::Plantuml, '\\' | '~' | '<' | '>' | '&' | '%') => {
                    safe.push_str(&format!("<U+{:04X}>", u32::from(letter)))
                }
                _ => safe.push(letter),
            }
        }
        safe
    }
}

impl<W: Write, F: Fn(Moment) -> String> Listener for Sequence<W, F> {
    fn remembers(&self) -> usize {
        2000
    }

    fn begin(&mut self, _: &Recording, world: &World) -> io::Result<()> {
        self.servers = world.servers().iter().map(Server::brief).collect();
        Ok(())
    }

    fn hear(&mut self, moment: Moment) -> io::Result<()> {
        let world = moment.world;
        let event = moment.event;
        let now: Vec<Brief> = world.servers().iter().map(Server::brief).collect();
        let before = std::mem::replace(&mut self.servers, now);
        if event.at_us < self.from_us {
            return Ok(());
        }

        match &event.what {
            What::Delivered { message, content } | What::Dropped { message, content, .. } => {
                let arrives = matches!(event.what, What::Delivered { .. });
                let reply = match content {
                    Content::Raft(message) => !message.is_request(),
                    Content::Request { .. } => false,
                    Content::Response { .. } => true,
                };
                self.message(message.from, message.to, &labels::message(content).to_string(), arrives, reply);
            }
            What::Acted { refused: None, .. } => {
                let over = match (event.server, self.servers.len()) {
                    (Some(id), _) => id.to_string(),
                    (None, 1) => "S1".into(),
                    (None, last) => format!("S1,S{last}"),
                };
                let words = (self.words)(moment);
                self.note(&over, event.at_us, &words);
                return Ok(());
            }
            _ => {}
        }

        for (id, after) in world.ids().zip(self.servers.clone()) {
            let changed = before.get(id.slot()).and_then(|before| labels::change(before, &after));
            if let Some(change) = changed {
                self.note(&id.to_string(), event.at_us, &change.to_string());
            }
        }
        Ok(())
    }

    fn end(&mut self, _: &World) -> io::Result<()> {
        let (begin, end, remark) = match self.dialect {
            Dialect::Mermaid => ("sequenceDiagram", "", "%%"),
            Dialect::Plantuml => ("@startuml", "@enduml\n", "'"),
        };
        writeln!(self.out, "{begin}")?;
        if self.more > 0 {
            writeln!(self.out, "{remark} {}", say!("format-sequence-more", count = self.more))?;
        }

        let clients = Set::from_iter(self.lines.iter().filter_map(|(_, client)| *client));
        let clients = clients.iter().map(ToString::to_string);
        let servers = (1..=self.servers.len()).map(|number| format!("S{number}"));
        for name in clients.chain(servers) {
            writeln!(self.out, "participant {name}")?;
        }

        for (line, _) in &self.lines {
            writeln!(self.out, "{line}")?;
        }
        write!(self.out, "{end}")
    }
}

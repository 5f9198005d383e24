//! Exports the end of a run as a sequence diagram for Mermaid or PlantUML. A message is drawn at the time
//! when it arrives or is lost. Messages still in flight at the end are left out.

use super::diagram_labels::{self, on_one_line};
use super::{ReplayListener, ReplayedEvent};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeSet, VecDeque};
use std::io::{self, Write};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_sim::{Endpoint, EventKind, PacketContent, Server, ServerSummary, World};
use wavetank_timeline::Recording;

/// The maximum number of messages and notes in a diagram; the last ones are kept. Mermaid refuses more than
/// 50,000 characters.
pub const LINES_MAX: usize = 400;
/// The maximum length of a message's or note's text, in characters.
const TEXT_MAX: usize = 100;

/// The syntax of a sequence diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum SequenceDiagramDialect {
    /// For Mermaid (mermaid.js.org).
    Mermaid,
    /// For PlantUML (plantuml.com).
    Plantuml,
}

/// Collects the events of a replayed run, and writes a sequence diagram at its end. The callback `F`
/// describes an action.
#[derive(Debug)]
pub struct SequenceDiagramExporter<W, F> {
    out: W,
    dialect: SequenceDiagramDialect,
    from_us: u64,
    describe_action: F,
    servers: Vec<ServerSummary>,
    /// The diagram's lines, each with the client that it involves, if any.
    lines: VecDeque<(String, Option<Endpoint>)>,
    /// The number of earlier lines dropped because of [`LINES_MAX`].
    dropped_lines: usize,
}

impl<W: Write, F: Fn(ReplayedEvent) -> String> SequenceDiagramExporter<W, F> {
    /// Creates an exporter for the events from `from_us` on.
    pub fn new(
        out: W,
        dialect: SequenceDiagramDialect,
        from_us: u64,
        words: F,
    ) -> SequenceDiagramExporter<W, F> {
        SequenceDiagramExporter {
            out,
            dialect,
            from_us,
            describe_action: words,
            servers: Vec::new(),
            lines: VecDeque::new(),
            dropped_lines: 0,
        }
    }

    fn line(&mut self, line: String, client: Option<Endpoint>) {
        if self.lines.len() == LINES_MAX {
            self.lines.pop_front();
            self.dropped_lines += 1;
        }
        self.lines.push_back((line, client));
    }

    fn message(&mut self, from: Endpoint, to: Endpoint, text: &str, arrives: bool, reply: bool) {
        let text = self.dialect.escape(text);
        let arrow = match (self.dialect, arrives, reply) {
            (SequenceDiagramDialect::Mermaid, true, false) => "->>",
            (SequenceDiagramDialect::Mermaid, true, true) => "-->>",
            (SequenceDiagramDialect::Mermaid, false, false) => "-x",
            (SequenceDiagramDialect::Mermaid, false, true) => "--x",
            (SequenceDiagramDialect::Plantuml, true, false) => "->",
            (SequenceDiagramDialect::Plantuml, true, true) => "-->",
            (SequenceDiagramDialect::Plantuml, false, false) => "->x",
            (SequenceDiagramDialect::Plantuml, false, true) => "-->x",
        };
        let client = [from, to].into_iter().find(|end| end.server().is_none());
        self.line(format!("{from}{arrow}{to}: {text}"), client);
    }

    fn note(&mut self, over: &str, at_us: u64, text: &str) {
        let text = self.dialect.escape(&format!("{}: {text}", LocalizedTextArgument::Moment(at_us)));
        let note = if self.dialect == SequenceDiagramDialect::Mermaid { "Note" } else { "note" };
        self.line(format!("{note} over {over}: {text}"), None);
    }
}

impl SequenceDiagramDialect {
    /// Shortens a label, and escapes the characters that this dialect treats as markup.
    fn escape(self, text: &str) -> String {
        let text = wavetank_base::spelling::shortened_to(TEXT_MAX, on_one_line(text));
        let mut safe = String::with_capacity(text.len());
        for letter in text.chars() {
            // PlantUML marks styles and links with doubled characters, such as `**` and `[[`.
            let is_doubled =
                || "*_-/[]{}\"^=".contains(letter) && text.contains(&format!("{letter}{letter}"));
            match (self, letter) {
                (SequenceDiagramDialect::Plantuml, _) if is_doubled() => {
                    safe.push_str(&format!("<U+{:04X}>", u32::from(letter)))
                }
                (SequenceDiagramDialect::Mermaid, '#' | ';' | '<' | '>' | '&' | '"' | '%' | '$' | '`') => {
                    safe.push_str(&format!("#{};", u32::from(letter)));
                }
                (SequenceDiagramDialect::Plantuml, '\\' | '~' | '<' | '>' | '&' | '%') => {
                    safe.push_str(&format!("<U+{:04X}>", u32::from(letter)))
                }
                _ => safe.push(letter),
            }
        }
        safe
    }
}

impl<W: Write, F: Fn(ReplayedEvent) -> String> ReplayListener for SequenceDiagramExporter<W, F> {
    fn remembers(&self) -> usize {
        2000
    }

    fn begin(&mut self, _: &Recording, world: &World) -> io::Result<()> {
        self.servers = world.servers().iter().map(Server::summary).collect();
        Ok(())
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        let world = moment.world;
        let event = moment.event;
        let now: Vec<ServerSummary> = world.servers().iter().map(Server::summary).collect();
        let before = std::mem::replace(&mut self.servers, now);
        if event.at_us < self.from_us {
            return Ok(());
        }

        match &event.what {
            EventKind::Delivered { message, content } | EventKind::Dropped { message, content, .. } => {
                let arrives = matches!(event.what, EventKind::Delivered { .. });
                let reply = match content {
                    PacketContent::Raft(message) => !message.is_request(),
                    PacketContent::Request { .. } => false,
                    PacketContent::Response { .. } => true,
                };
                self.message(
                    message.from,
                    message.to,
                    &diagram_labels::message_label(content).to_string(),
                    arrives,
                    reply,
                );
            }
            EventKind::Acted { refused: None, .. } => {
                let over = match (event.server, self.servers.len()) {
                    (Some(id), _) => id.to_string(),
                    (None, 1) => "S1".into(),
                    (None, last) => format!("S1,S{last}"),
                };
                let words = (self.describe_action)(moment);
                self.note(&over, event.at_us, &words);
                return Ok(());
            }
            _ => {}
        }

        for (id, after) in world.ids().zip(self.servers.clone()) {
            let changed =
                before.get(id.slot()).and_then(|before| diagram_labels::state_change_label(before, &after));
            if let Some(change) = changed {
                self.note(&id.to_string(), event.at_us, &change.to_string());
            }
        }
        Ok(())
    }

    fn end(&mut self, _: &World) -> io::Result<()> {
        let (begin, end, remark) = match self.dialect {
            SequenceDiagramDialect::Mermaid => ("sequenceDiagram", "", "%%"),
            SequenceDiagramDialect::Plantuml => ("@startuml", "@enduml\n", "'"),
        };
        writeln!(self.out, "{begin}")?;
        if self.dropped_lines > 0 {
            writeln!(self.out, "{remark} {}", say!("format-sequence-more", count = self.dropped_lines))?;
        }

        let clients = BTreeSet::from_iter(self.lines.iter().filter_map(|(_, client)| *client));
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

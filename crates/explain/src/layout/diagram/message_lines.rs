//! Builds the diagram's message lines, each from the sending to the delivery or loss.

use super::{DiagramRow, held_message, row_at};
use crate::i18n::{LocalizedText, say};
use crate::raft::{AppendOutcome, Message, MessageBody, SnapshotOutcome, Term};
use crate::sim::{DropReason, Event, EventKind, PacketContent, PacketName};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The RPC that a message belongs to. A request and its reply have the same kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MessageLineKind {
    /// AppendEntries without entries, and the answer to it.
    Heartbeat,
    /// AppendEntries with entries, and the answer to it.
    Append,
    /// RequestVote.
    Vote,
    /// PreVote.
    PreVote,
    /// InstallSnapshot.
    Snapshot,
    /// TimeoutNow.
    TimeoutNow,
    /// A follower's request for a ReadIndex, and the answer to it.
    ReadIndex,
    /// A client's request, or the answer to it.
    Client,
    /// The message is still in flight at the diagram's end, so no event shows its content.
    Unknown,
}

impl MessageLineKind {
    /// All kinds.
    pub const ALL: [MessageLineKind; 9] = [
        MessageLineKind::Heartbeat,
        MessageLineKind::Append,
        MessageLineKind::Vote,
        MessageLineKind::PreVote,
        MessageLineKind::Snapshot,
        MessageLineKind::TimeoutNow,
        MessageLineKind::ReadIndex,
        MessageLineKind::Client,
        MessageLineKind::Unknown,
    ];

    /// Returns the letter that labels the line.
    #[must_use]
    pub fn letter(self) -> &'static str {
        match self {
            MessageLineKind::Heartbeat => "h",
            MessageLineKind::Append => "A",
            MessageLineKind::Vote => "V",
            MessageLineKind::PreVote => "P",
            MessageLineKind::Snapshot => "I",
            MessageLineKind::TimeoutNow => "T",
            MessageLineKind::ReadIndex => "R",
            MessageLineKind::Client => "C",
            MessageLineKind::Unknown => "?",
        }
    }

    /// Returns the kind's localised name.
    #[must_use]
    pub fn name(self) -> LocalizedText {
        say!("diagram-message", letter = self.letter())
    }
}

/// What happened to a message. The number is the index of the event in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DeliveryOutcome {
    /// The message was delivered.
    Received(usize),
    /// The message was dropped.
    Lost(usize, DropReason),
    /// The message is still in flight at the diagram's end.
    OnWay,
}

impl DeliveryOutcome {
    /// Returns the index of the event that delivered or dropped the message.
    #[must_use]
    pub fn place(self) -> Option<usize> {
        match self {
            DeliveryOutcome::Received(place) | DeliveryOutcome::Lost(place, _) => Some(place),
            DeliveryOutcome::OnWay => None,
        }
    }
}

/// A message as a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DiagramMessageLine {
    /// The message.
    pub message: PacketName,
    /// The index of the sender's row.
    pub from: usize,
    /// The index of the receiver's row.
    pub to: usize,
    /// What kind of message.
    pub kind: MessageLineKind,
    /// Whether the message is a reply.
    pub reply: bool,
    /// `false` for a reply that refuses or rejects.
    pub agrees: bool,
    /// The message's term. `None` for a client's request or response.
    pub term: Option<Term>,
    /// When the message was sent, in microseconds. This may be before the diagram's start.
    pub start_us: u64,
    /// When the message was delivered or dropped, or else the diagram's end.
    pub end_us: u64,
    /// The index of the sending event, if it is in the diagram.
    pub sent_by: Option<usize>,
    /// Whether the message was delivered, was dropped, or is still in flight.
    pub end: DeliveryOutcome,
    /// The index of the event that queued the message at a paused server.
    pub waits: Option<usize>,
    /// The index of the action that held the message back.
    pub held: Option<usize>,
}

/// The lines built so far, indexed by message.
struct MessageLinesBuilder<'a> {
    rows: &'a [DiagramRow],
    last_us: u64,
    lines: Vec<DiagramMessageLine>,
    by_name: BTreeMap<PacketName, usize>,
}

/// Returns a line for each message that the events mention, in the order of sending.
pub(super) fn build_message_lines(events: &[Arc<Event>], rows: &[DiagramRow]) -> Vec<DiagramMessageLine> {
    let last_us = events.last().map_or(0, |event| event.at_us);
    let mut lines = MessageLinesBuilder { rows, last_us, lines: Vec::new(), by_name: BTreeMap::new() };
    for (place, event) in events.iter().enumerate() {
        match &event.what {
            EventKind::Delivered { message, content } => {
                lines.set_end(*message, content, event, DeliveryOutcome::Received(place));
            }
            EventKind::Dropped { message, content, reason } => {
                lines.set_end(*message, content, event, DeliveryOutcome::Lost(place, *reason));
            }
            EventKind::Queued { message, content } => {
                if let Some(line) = lines.set_content(*message, content) {
                    line.waits = Some(place);
                }
            }
            _ => {}
        }

        if let Some(line) = held_message(event).and_then(|message| lines.get_or_create_line(message)) {
            line.held = Some(place);
        }
        for &name in event.sent.iter() {
            if let Some(line) = lines.get_or_create_line(name) {
                line.sent_by = Some(place);
            }
        }
    }

    let mut lines = lines.lines;
    crate::collections::sort_by_key(&mut lines, |line| (line.start_us, line.message));
    lines
}

impl MessageLinesBuilder<'_> {
    /// Returns a message's line, creating it if needed. A duplicate has the same sending event as its
    /// original.
    fn get_or_create_line(&mut self, name: PacketName) -> Option<&mut DiagramMessageLine> {
        if let Some(&known) = self.by_name.get(&name) {
            return self.lines.get_mut(known);
        }

        let original = self.by_name.get(&PacketName { copy: 0, ..name });
        let line = DiagramMessageLine {
            message: name,
            from: row_at(self.rows, name.from.into())?,
            to: row_at(self.rows, name.to.into())?,
            kind: MessageLineKind::Unknown,
            reply: false,
            agrees: true,
            term: None,
            start_us: name.sent_us,
            end_us: self.last_us,
            sent_by: original.and_then(|&original| self.lines[original].sent_by),
            end: DeliveryOutcome::OnWay,
            waits: None,
            held: None,
        };

        self.by_name.insert(name, self.lines.len());
        self.lines.push(line);
        self.lines.last_mut()
    }

    fn set_content(&mut self, name: PacketName, content: &PacketContent) -> Option<&mut DiagramMessageLine> {
        let line = self.get_or_create_line(name)?;
        (line.kind, line.reply, line.agrees) = classify_message(content);
        line.term = match content {
            PacketContent::Raft(message) => Some(message.term),
            PacketContent::Request { .. } | PacketContent::Response { .. } => None,
        };
        Some(line)
    }

    fn set_end(&mut self, name: PacketName, content: &PacketContent, event: &Event, end: DeliveryOutcome) {
        if let Some(line) = self.set_content(name, content) {
            line.end = end;
            line.end_us = event.at_us;
        }
    }
}

/// Returns the `kind`, `reply` and `agrees` of a message's line.
fn classify_message(content: &PacketContent) -> (MessageLineKind, bool, bool) {
    match content {
        PacketContent::Raft(message) => {
            let (kind, agrees) = classify_raft(message);
            (kind, !message.is_request(), agrees)
        }
        PacketContent::Request { .. } => (MessageLineKind::Client, false, true),
        PacketContent::Response { answer, .. } => {
            (MessageLineKind::Client, true, matches!(answer, crate::sim::ClientReply::Done(_)))
        }
    }
}

fn classify_raft(message: &Message) -> (MessageLineKind, bool) {
    match &message.body {
        MessageBody::RequestVote { .. } => (MessageLineKind::Vote, true),
        MessageBody::RequestVoteReply { granted, .. } => (MessageLineKind::Vote, *granted),
        MessageBody::PreVote { .. } => (MessageLineKind::PreVote, true),
        MessageBody::PreVoteReply { granted, .. } => (MessageLineKind::PreVote, *granted),
        MessageBody::AppendEntries { entries, .. } => {
            (if entries.is_empty() { MessageLineKind::Heartbeat } else { MessageLineKind::Append }, true)
        }
        MessageBody::AppendEntriesReply { count, outcome, .. } => (
            if *count == 0 { MessageLineKind::Heartbeat } else { MessageLineKind::Append },
            *outcome == AppendOutcome::Success,
        ),
        MessageBody::InstallSnapshot { .. } => (MessageLineKind::Snapshot, true),
        MessageBody::InstallSnapshotReply { outcome, .. } => {
            (MessageLineKind::Snapshot, *outcome != SnapshotOutcome::Stale)
        }
        MessageBody::TimeoutNow => (MessageLineKind::TimeoutNow, true),
        MessageBody::ReadIndex { .. } => (MessageLineKind::ReadIndex, true),
        MessageBody::ReadIndexReply { index, .. } => (MessageLineKind::ReadIndex, index.is_some()),
    }
}

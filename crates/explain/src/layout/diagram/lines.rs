//! Builds the diagram's message lines, each from the sending to the delivery or loss.

use super::{Row, held, row_at};
use crate::i18n::{Said, say};
use crate::raft::{AppendOutcome, Body, Message, SnapshotOutcome, Term};
use crate::sim::{Content, DropReason, Event, PacketName, What};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The RPC that a message belongs to. A request and its reply have the same kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum MessageKind {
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

impl MessageKind {
    /// All kinds.
    pub const ALL: [MessageKind; 9] = [
        MessageKind::Heartbeat,
        MessageKind::Append,
        MessageKind::Vote,
        MessageKind::PreVote,
        MessageKind::Snapshot,
        MessageKind::TimeoutNow,
        MessageKind::ReadIndex,
        MessageKind::Client,
        MessageKind::Unknown,
    ];

    /// Returns the letter that labels the line.
    #[must_use]
    pub fn letter(self) -> &'static str {
        match self {
            MessageKind::Heartbeat => "h",
            MessageKind::Append => "A",
            MessageKind::Vote => "V",
            MessageKind::PreVote => "P",
            MessageKind::Snapshot => "I",
            MessageKind::TimeoutNow => "T",
            MessageKind::ReadIndex => "R",
            MessageKind::Client => "C",
            MessageKind::Unknown => "?",
        }
    }

    /// Returns the kind's localised name.
    #[must_use]
    pub fn name(self) -> Said {
        say!("diagram-message", letter = self.letter())
    }
}

/// What happened to a message. The number is the index of the event in the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum End {
    /// The message was delivered.
    Received(usize),
    /// The message was dropped.
    Lost(usize, DropReason),
    /// The message is still in flight at the diagram's end.
    OnWay,
}

impl End {
    /// Returns the index of the event that delivered or dropped the message.
    #[must_use]
    pub fn place(self) -> Option<usize> {
        match self {
            End::Received(place) | End::Lost(place, _) => Some(place),
            End::OnWay => None,
        }
    }
}

/// A message as a line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Line {
    /// The message.
    pub message: PacketName,
    /// The index of the sender's row.
    pub from: usize,
    /// The index of the receiver's row.
    pub to: usize,
    /// What kind of message.
    pub kind: MessageKind,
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
    pub end: End,
    /// The index of the event that queued the message at a paused server.
    pub waits: Option<usize>,
    /// The index of the action that held the message back.
    pub held: Option<usize>,
}

/// The lines built so far, indexed by message.
struct Lines<'a> {
    rows: &'a [Row],
    last_us: u64,
    lines: Vec<Line>,
    by_name: BTreeMap<PacketName, usize>,
}

/// Returns a line for each message that the events mention, in the order of sending.
pub(super) fn lines(events: &[Arc<Event>], rows: &[Row]) -> Vec<Line> {
    let last_us = events.last().map_or(0, |event| event.at_us);
    let mut lines = Lines { rows, last_us, lines: Vec::new(), by_name: BTreeMap::new() };
    for (place, event) in events.iter().enumerate() {
        match &event.what {
            What::Delivered { message, content } => {
                lines.ends(*message, content, event, End::Received(place));
            }
            What::Dropped { message, content, reason } => {
                lines.ends(*message, content, event, End::Lost(place, *reason));
            }
            What::Queued { message, content } => {
                if let Some(line) = lines.says(*message, content) {
                    line.waits = Some(place);
                }
            }
            _ => {}
        }

        if let Some(line) = held(event).and_then(|message| lines.line(message)) {
            line.held = Some(place);
        }
        for &name in event.sent.iter() {
            if let Some(line) = lines.line(name) {
                line.sent_by = Some(place);
            }
        }
    }

    let mut lines = lines.lines;
    crate::collections::sort_by_key(&mut lines, |line| (line.start_us, line.message));
    lines
}

impl Lines<'_> {
    /// Returns a message's line, creating it if needed. A duplicate has the same sending event as its
    /// original.
    fn line(&mut self, name: PacketName) -> Option<&mut Line> {
        if let Some(&known) = self.by_name.get(&name) {
            return self.lines.get_mut(known);
        }

        let original = self.by_name.get(&PacketName { copy: 0, ..name });
        let line = Line {
            message: name,
            from: row_at(self.rows, name.from.into())?,
            to: row_at(self.rows, name.to.into())?,
            kind: MessageKind::Unknown,
            reply: false,
            agrees: true,
            term: None,
            start_us: name.sent_us,
            end_us: self.last_us,
            sent_by: original.and_then(|&original| self.lines[original].sent_by),
            end: End::OnWay,
            waits: None,
            held: None,
        };

        self.by_name.insert(name, self.lines.len());
        self.lines.push(line);
        self.lines.last_mut()
    }

    fn says(&mut self, name: PacketName, content: &Content) -> Option<&mut Line> {
        let line = self.line(name)?;
        (line.kind, line.reply, line.agrees) = look(content);
        line.term = match content {
            Content::Raft(message) => Some(message.term),
            Content::Request { .. } | Content::Response { .. } => None,
        };
        Some(line)
    }

    fn ends(&mut self, name: PacketName, content: &Content, event: &Event, end: End) {
        if let Some(line) = self.says(name, content) {
            line.end = end;
            line.end_us = event.at_us;
        }
    }
}

/// Returns the `kind`, `reply` and `agrees` of a message's line.
fn look(content: &Content) -> (MessageKind, bool, bool) {
    match content {
        Content::Raft(message) => {
            let (kind, agrees) = look_of(message);
            (kind, !message.is_request(), agrees)
        }
        Content::Request { .. } => (MessageKind::Client, false, true),
        Content::Response { answer, .. } => {
            (MessageKind::Client, true, matches!(answer, crate::sim::Answer::Done(_)))
        }
    }
}

fn look_of(message: &Message) -> (MessageKind, bool) {
    match &message.body {
        Body::RequestVote { .. } => (MessageKind::Vote, true),
        Body::RequestVoteReply { granted, .. } => (MessageKind::Vote, *granted),
        Body::PreVote { .. } => (MessageKind::PreVote, true),
        Body::PreVoteReply { granted, .. } => (MessageKind::PreVote, *granted),
        Body::AppendEntries { entries, .. } => {
            (if entries.is_empty() { MessageKind::Heartbeat } else { MessageKind::Append }, true)
        }
        Body::AppendEntriesReply { count, outcome, .. } => (
            if *count == 0 { MessageKind::Heartbeat } else { MessageKind::Append },
            *outcome == AppendOutcome::Success,
        ),
        Body::InstallSnapshot { .. } => (MessageKind::Snapshot, true),
        Body::InstallSnapshotReply { outcome, .. } => {
            (MessageKind::Snapshot, *outcome != SnapshotOutcome::Stale)
        }
        Body::TimeoutNow => (MessageKind::TimeoutNow, true),
        Body::ReadIndex { .. } => (MessageKind::ReadIndex, true),
        Body::ReadIndexReply { index, .. } => (MessageKind::ReadIndex, index.is_some()),
    }
}

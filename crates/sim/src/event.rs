//! Events, which record each step of the simulation, and the hash that fingerprints a run.

use super::action::Action;
use super::action_refusal::ActionRefusal;
use super::ids::{ClientId, PacketName};
use super::link_failure_presets::CutLinks;
use super::options::SimOptions;
use super::packet_content::{DropReason, PacketContent};
use crate::kv::{KvOutput, Op};
use serde::{Deserialize, Serialize};
use std::ops::Deref;
use std::sync::Arc;
use wavetank_raft::{
    Configuration, Guard, Index, Message, MessageBody, RoleName, Rule, ServerId, Term, Timer, WriteToken,
};

/// The number of an event: how many went before it in the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct EventId(pub u64);

/// The record of one step of the simulation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Event {
    /// The event's position in the run.
    pub id: EventId,
    /// The virtual time, in microseconds from the start.
    pub at_us: u64,
    /// The kind of event, with its details.
    pub what: EventKind,
    /// The server that took the step, if any.
    pub server: Option<ServerId>,
    /// The earlier events that caused this one or determined its time.
    pub causes: [Option<EventId>; 2],
    /// The rule checks that the server made, in order.
    pub guards: GuardList,
    /// The server's state before and after the event.
    pub change: Option<ServerStateChange>,
    /// The messages sent in this event.
    pub sent: SentPackets,
    /// How many messages wait for the disk because of this event.
    pub waiting: u32,
    /// The disk write that began in this event.
    pub wrote: Option<WriteToken>,
    /// Whose code took the step.
    #[serde(skip)]
    pub source: ServerImplementationKind,
    /// The client request that ended in this event.
    pub finished: Option<Box<FinishedRequest>>,
    /// If the event cut or repaired links, all links that are now cut.
    #[serde(skip)]
    pub cuts: Option<Box<CutLinks>>,
    /// If the event set options, those that were in force before.
    #[serde(skip)]
    pub old_options: Option<Box<SimOptions>>,
}

/// Whose code took a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerImplementationKind {
    /// The simulator, or our own Raft.
    BuiltIn,
    /// A guest that reports its whole state.
    Guest,
    /// A guest that is a [black box](super::World::is_black_box).
    BlackBox,
}

impl Event {
    /// Creates an event that has no effects yet.
    #[inline]
    pub(super) fn new(
        id: EventId,
        at_us: u64,
        what: EventKind,
        server: Option<ServerId>,
        causes: [Option<EventId>; 2],
        change: Option<ServerStateChange>,
    ) -> Event {
        Event {
            id,
            at_us,
            what,
            server,
            causes,
            guards: GuardList::default(),
            change,
            sent: SentPackets::default(),
            waiting: 0,
            wrote: None,
            source: ServerImplementationKind::BuiltIn,
            finished: None,
            cuts: None,
            old_options: None,
        }
    }

    /// Whether this is an action of a fault schedule. Only those actions have a cause within the run.
    #[must_use]
    pub fn is_scheduled(&self) -> bool {
        matches!(self.what, EventKind::Acted { .. }) && self.causes[0].is_some()
    }

    /// The RequestVote that a server refuses in this event.
    #[must_use]
    pub fn refused_request(&self) -> Option<&Message> {
        let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &self.what else {
            return None;
        };
        let asks = matches!(message.body, MessageBody::RequestVote { .. });
        (asks && vote_refused(&self.guards).is_some()).then_some(message)
    }
}

/// Returns the rule check that made a server refuse a vote or pre-vote, if any.
#[must_use]
pub fn vote_refused(guards: &[Guard]) -> Option<&Guard> {
    use Rule::*;
    let gates =
        [Stickiness, RefuseStaleVoteRequest, PreVote, OneVotePerTerm, LogUpToDate, PreVoteLogUpToDate];
    guards.iter().find(|guard| gates.contains(&guard.rule) && guard.refused())
}

/// The rule checks of an event. Equal lists can share their memory, and an empty list allocates nothing.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct GuardList(Option<Arc<[Guard]>>);

impl From<&[Guard]> for GuardList {
    fn from(guards: &[Guard]) -> GuardList {
        GuardList((!guards.is_empty()).then(|| guards.into()))
    }
}

impl Deref for GuardList {
    type Target = [Guard];

    fn deref(&self) -> &[Guard] {
        self.0.as_deref().unwrap_or(&[])
    }
}

impl Serialize for GuardList {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        (**self).serialize(serializer)
    }
}

/// The messages sent in an event, in order. The common case of one message allocates nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum SentPackets {
    /// One message.
    One([PacketName; 1]),
    /// No message, or more than one.
    Several(Vec<PacketName>),
}

impl SentPackets {
    /// Appends a sent message.
    pub fn push(&mut self, name: PacketName) {
        match self {
            SentPackets::One([first]) => *self = SentPackets::Several(vec![*first, name]),
            SentPackets::Several(names) if names.is_empty() => *self = SentPackets::One([name]),
            SentPackets::Several(names) => names.push(name),
        }
    }
}

impl Default for SentPackets {
    fn default() -> SentPackets {
        SentPackets::Several(Vec::new())
    }
}

impl Deref for SentPackets {
    type Target = [PacketName];

    fn deref(&self) -> &[PacketName] {
        match self {
            SentPackets::One(name) => name,
            SentPackets::Several(names) => names,
        }
    }
}

/// The kind of an event, with its details.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum EventKind {
    /// An action was attempted. For a scheduled fault, the cause is the event that set the schedule.
    Acted {
        /// The attempted action.
        action: Action,
        /// The reason, if the action was refused.
        refused: Option<ActionRefusal>,
    },
    /// A timer ran out.
    Fired {
        /// The expired timer.
        timer: Timer,
    },
    /// A message arrived.
    Delivered {
        /// The message's name.
        message: PacketName,
        /// The message's payload.
        content: PacketContent,
    },
    /// A message did not arrive.
    Dropped {
        /// The message's name.
        message: PacketName,
        /// The lost payload.
        content: PacketContent,
        /// Why the message was dropped.
        reason: DropReason,
    },
    /// A message reached a paused server, and waits in its inbox.
    Queued {
        /// The message's name.
        message: PacketName,
        /// The message's payload.
        content: PacketContent,
    },
    /// A write is on the disk.
    Synced {
        /// Identifies the write.
        token: WriteToken,
    },
    /// A client's timeout or pause ended, so it retries or gives up.
    Woke {
        /// The client's id.
        client: ClientId,
        /// The request's serial number.
        serial: u32,
        /// True after a timeout, false after a pause between attempts.
        timed_out: bool,
    },
    /// A background client's turn came. It sends a new request if it is idle.
    Ticked {
        /// The client's id.
        client: ClientId,
    },
}

/// A server's state before and after an event. Most events change nothing, so they share one summary.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ServerStateChange {
    /// The state before the event.
    pub before: Arc<ServerSummary>,
    /// The state after the event.
    pub after: Arc<ServerSummary>,
    /// The first log index that the event wrote, if any.
    pub log_from: Option<Index>,
}

impl ServerStateChange {
    /// Creates a change whose two states are equal.
    pub(super) fn unchanged(before: Arc<ServerSummary>) -> ServerStateChange {
        ServerStateChange { after: Arc::clone(&before), before, log_from: None }
    }
}

/// A summary of a server's state, without its log entries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ServerSummary {
    /// False if the server has crashed. A paused server is up.
    pub up: bool,
    /// Whether the server is paused.
    pub paused: bool,
    /// The server's role.
    pub role: RoleName,
    /// currentTerm.
    pub term: Term,
    /// votedFor.
    pub voted_for: Option<ServerId>,
    /// The leader, as far as this server knows.
    pub leader: Option<ServerId>,
    /// Index of the last entry.
    pub last_index: Index,
    /// Term of the last entry.
    pub last_term: Term,
    /// The last log index that is on disk.
    pub durable_index: Index,
    /// commitIndex.
    pub commit: Index,
    /// lastApplied.
    pub applied: Index,
    /// The index of the first entry that the log still has: the one after its snapshot (§7).
    pub first_index: Index,
    /// The configuration that the server uses (§6).
    pub configuration: Configuration,
    /// The target of a leadership transfer in progress (D3.10).
    pub transferring: Option<ServerId>,
}

/// A client request that has ended, with its outcome.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FinishedRequest {
    /// The client's id.
    pub client: ClientId,
    /// The request's serial number.
    pub serial: u32,
    /// The requested operation.
    pub op: Op,
    /// The time of the first attempt, in microseconds.
    pub called_us: u64,
    /// When the client got its answer or gave up, in microseconds.
    pub returned_us: u64,
    /// How the request ended.
    pub outcome: RequestOutcome,
}

/// How a request ended, from the client's point of view.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum RequestOutcome {
    /// The request succeeded with this output.
    Done(KvOutput),
    /// The request has not taken effect, and never will.
    Failed,
    /// An attempt went unanswered: the request may have taken effect, or may do so later.
    Unknown,
}

/// The facts about a step that the checker needs. They are reported even if no [`Event`] is built.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepFactsForChecker<'a> {
    /// The number of the event.
    pub event: EventId,
    /// The server that took the step, if any.
    pub server: Option<ServerId>,
    /// The client that took part in the step, if any.
    pub client: Option<ClientId>,
    /// Whether the step was a successful action, other than a client's command or a request for a snapshot.
    pub acted: bool,
    /// The first index of the server's log that the step wrote, if any.
    pub log_from: Option<Index>,
    /// Whether the server booted or restarted, which resets commitIndex and lastApplied.
    pub reborn: bool,
    /// The session commands that the server's state machine executed.
    pub took_effect: &'a [ExecutedSessionCommand],
}

/// A session command that a state machine executed, instead of answering it from the session's cached reply
/// (D6.3).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ExecutedSessionCommand {
    /// The command's log index.
    pub index: Index,
    /// The client that sent the command.
    pub client: ClientId,
    /// The command's serial number.
    pub serial: u32,
}

/// A running hash of 64-bit words, which fingerprints a run. Unlike [`std::hash::Hash`], it is the same on
/// 32-bit and 64-bit targets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Digest(pub u64);

impl Default for Digest {
    fn default() -> Digest {
        Digest(0xcbf2_9ce4_8422_2325)
    }
}

impl Digest {
    /// Hashes one word.
    #[inline]
    pub fn word(&mut self, word: u64) {
        let mixed = (self.0 ^ word).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.0 = mixed ^ (mixed >> 29);
    }

    /// Hashes the length of `bytes`, and then the bytes.
    pub fn bytes(&mut self, bytes: &[u8]) {
        self.word(bytes.len() as u64);
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.word(u64::from_le_bytes(word));
        }
    }
}

impl std::fmt::Display for Digest {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn messages_that_left_are_a_list_in_their_order_however_many_there_are() {
        let mut sent = SentPackets::default();
        let names: Vec<PacketName> =
            ["S1>S2@5", "S1>S3@5", "S1>S4@5"].map(|name| name.parse().unwrap()).into();
        for count in 0..=names.len() {
            assert_eq!(*sent, names[..count]);
            assert_eq!(serde_json::to_value(&sent).unwrap(), serde_json::to_value(&names[..count]).unwrap());
            if let Some(next) = names.get(count) {
                sent.push(*next);
            }
        }
    }
}

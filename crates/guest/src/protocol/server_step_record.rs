//! The data of one step of a server under test: its input, its state before and after, and its effects.

use super::field_naming::FieldNaming;
use super::used_names::UsedNames;
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::Arc;
use wavetank_raft::{
    DurableState, HardState, Index, Log, LogSuffix, Message, MessageBody, Payload, RoleName, ServerId, Term,
    TimerRange,
};

/// The name that a server under test must give to its election timer.
pub const ELECTION: &str = "election";

/// The extensions of Figure 2 that a server under test declares in its handshake.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DeclaredExtensions {
    pub pre_vote: bool,
    pub stickiness: bool,
    pub check_quorum: bool,
    pub ticks: bool,
}

/// The handshake in which a program under test describes itself, before the first run.
#[derive(Clone, Debug, Default)]
pub struct GuestHandshake {
    pub uses: DeclaredExtensions,
    pub naming: FieldNaming,
    /// The declared election timeout. If there is none, it is measured.
    pub election: Option<TimerRange>,
    /// A warning about the code, such as a misspelt field, which is appended to a failure report.
    pub hint: Option<String>,
    /// What the program printed before this answer.
    pub printed: String,
    /// The same with its standard error, where build tools write what differs from start to start.
    pub printed_with_stderr: String,
    pub names: UsedNames,
}

/// The in-memory Raft state that a server under test reports after each step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReportedState {
    pub role: RoleName,
    pub term: Term,
    pub vote: Option<ServerId>,
    pub log: Log,
    pub commit: Index,
    pub leader: Option<ServerId>,
    pub next: BTreeMap<ServerId, i64>,
    pub matched: BTreeMap<ServerId, i64>,
}

impl ReportedState {
    /// The state that a server has to start in.
    pub fn from_disk(disk: &DurableState) -> ReportedState {
        ReportedState {
            role: RoleName::Follower,
            term: disk.hard.term,
            vote: disk.hard.voted_for,
            log: disk.log.clone(),
            commit: Index(0),
            leader: None,
            next: BTreeMap::new(),
            matched: BTreeMap::new(),
        }
    }

    pub fn hard(&self) -> HardState {
        HardState { term: self.term, voted_for: self.vote }
    }

    pub fn leads(&self) -> bool {
        self.role == RoleName::Leader
    }
}

/// A Raft message, both decoded and as the JSON that servers under test exchange.
#[derive(Clone, Debug)]
pub struct GuestMessage {
    pub message: Message,
    pub json: Arc<Value>,
    /// The request of an earlier step, if this is a late reply.
    pub earlier: Option<Box<UnansweredRequest>>,
}

/// A request that a server has not answered yet.
#[derive(Clone, Debug)]
pub struct UnansweredRequest {
    /// The number of the step in which it arrived.
    pub id: u64,
    pub mail: GuestMessage,
    /// The server's term after that step.
    pub term: Term,
    /// Whether the server gave its vote or took the entries in that step.
    pub is_accepted: bool,
}

impl GuestMessage {
    pub fn kind(&self) -> &str {
        self.json["type"].as_str().unwrap_or_default()
    }

    /// Returns the optional `matchIndex` field of an AppendEntriesReply.
    pub fn match_index(&self) -> Option<Index> {
        self.json["matchIndex"].as_u64().map(Index)
    }
}

#[derive(Clone, Debug)]
pub enum GuestInput {
    Start,
    Timer(String),
    Message(GuestMessage),
    Command(Payload),
}

#[derive(Clone, Debug)]
pub enum GuestEffect {
    Send(GuestMessage),
    /// A write to disk, given as the disk's whole content afterwards.
    Save(DurableState),
    Apply(Index),
    SetTimer(String, TimerRange),
    CancelTimer(String),
}

/// The reaction of a server under test to one input.
#[derive(Clone, Debug)]
pub struct GuestStep {
    pub server: ServerId,
    /// The step's number, counted from the server's last start.
    pub number: u64,
    /// The time on the server's clock.
    pub at_us: u64,
    pub input: GuestInput,
    pub before: ReportedState,
    pub after: ReportedState,
    /// The disk before the step.
    pub disk: DurableState,
    pub effects: Vec<GuestEffect>,
}

/// Tells a server's steps apart. Their numbers alone begin again after a restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepKey {
    number: u64,
    pub at_us: u64,
}

impl GuestStep {
    pub fn key(&self) -> StepKey {
        StepKey { number: self.number, at_us: self.at_us }
    }

    pub fn received(&self) -> Option<&Message> {
        match &self.input {
            GuestInput::Message(mail) => Some(&mail.message),
            _ => None,
        }
    }

    pub fn sent(&self) -> impl Iterator<Item = &GuestMessage> {
        self.effects.iter().filter_map(|effect| match effect {
            GuestEffect::Send(mail) => Some(mail),
            _ => None,
        })
    }

    /// The replies to the request of this step.
    pub fn replies(&self) -> impl Iterator<Item = &GuestMessage> {
        self.sent().filter(|mail| {
            !mail.message.is_request() && mail.message.body != MessageBody::Other && mail.earlier.is_none()
        })
    }

    /// Returns the name of the timer that fired, if that is the step's input.
    pub fn timer(&self) -> Option<&str> {
        match &self.input {
            GuestInput::Timer(name) => Some(name),
            _ => None,
        }
    }

    pub fn sends_pre_vote(&self) -> bool {
        self.sent().any(|mail| matches!(mail.message.body, MessageBody::PreVote { .. }))
    }

    /// Whether any timer makes the server start an election or a pre-vote in this step.
    pub fn times_out(&self) -> bool {
        self.timer().is_some() && (self.after.term > self.before.term || self.sends_pre_vote())
    }

    pub fn keeps_state(&self) -> bool {
        self.before == self.after
    }

    /// Whether a timer only sets itself again, as most ticks of a polling server do.
    pub fn is_idle_tick(&self) -> bool {
        matches!(&self.effects[..], [GuestEffect::SetTimer(name, _)] if Some(name.as_str()) == self.timer())
            && self.keeps_state()
    }

    pub fn resets_election_timer(&self) -> bool {
        self.effects.iter().any(|effect| matches!(effect, GuestEffect::SetTimer(name, _) if name == ELECTION))
    }

    pub fn is_election_timeout(&self) -> bool {
        self.timer() == Some(ELECTION)
    }

    /// Whether the server becomes leader in this step.
    pub fn wins(&self) -> bool {
        self.after.leads() && !(self.before.leads() && self.before.term == self.after.term)
    }

    pub fn disk_after(&self) -> &DurableState {
        let saved = self.effects.iter().rev().find_map(|effect| match effect {
            GuestEffect::Save(disk) => Some(disk),
            _ => None,
        });
        saved.unwrap_or(&self.disk)
    }
}

/// The last index up to which two logs are equal.
pub fn common_prefix(one: &Log, other: &Log) -> Index {
    Index(one.iter().zip(other.iter()).take_while(|(one, other)| one == other).count() as u64)
}

/// Returns the suffix to write so that `old` becomes `new`. `None` if the logs are equal.
pub fn suffix(old: &Log, new: &Log) -> Option<LogSuffix> {
    let from = (old != new).then(|| common_prefix(old, new).next())?;
    Some(LogSuffix { from, entries: new.slice(from, u64::MAX) })
}

//! One step of a guest, as the judge sees it.

use crate::raft::{Durable, HardState, Index, Log, Message, Payload, RoleName, ServerId, Term, TimerRange};
use serde_json::Value;
use std::collections::BTreeMap;
use std::sync::Arc;

/// The name that the election timeout must have.
pub const ELECTION: &str = "election";

/// The extensions that a guest declares.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Uses {
    pub pre_vote: bool,
    pub stickiness: bool,
    pub check_quorum: bool,
    pub ticks: bool,
}

/// What a guest reports of its memory.
#[derive(Clone, Debug)]
pub struct State {
    pub role: RoleName,
    pub term: Term,
    pub vote: Option<ServerId>,
    pub log: Log,
    pub commit: Index,
    pub leader: Option<ServerId>,
    pub next: BTreeMap<ServerId, i64>,
    pub matched: BTreeMap<ServerId, i64>,
}

impl State {
    /// The state that a server has to start in.
    pub fn from_disk(disk: &Durable) -> State {
        State {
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

/// A message in our terms, and as guests read it.
#[derive(Clone, Debug)]
pub struct Mail {
    pub message: Message,
    pub json: Arc<Value>,
}

impl Mail {
    pub fn kind(&self) -> &str {
        self.json["type"].as_str().unwrap_or_default()
    }

    /// How far a successful AppendEntriesReply says that the log matches, if it says so.
    pub fn match_index(&self) -> Option<Index> {
        self.json["matchIndex"].as_u64().map(Index)
    }
}

#[derive(Clone, Debug)]
pub enum Input {
    Start,
    Timer(String),
    Message(Mail),
    Command(Payload),
}

#[derive(Clone, Debug)]
pub enum Effect {
    Send(Mail),
    /// What is on the disk from then on.
    Save(Durable),
    Apply(Index),
    SetTimer(String, TimerRange),
    CancelTimer(String),
}

#[derive(Clone, Debug)]
pub struct Step {
    pub server: ServerId,
    pub input: Input,
    pub before: State,
    pub after: State,
    /// The disk before the step.
    pub disk: Durable,
    pub effects: Vec<Effect>,
}

impl Step {
    pub fn received(&self) -> Option<&Message> {
        match &self.input {
            Input::Message(mail) => Some(&mail.message),
            _ => None,
        }
    }

    pub fn sent(&self) -> impl Iterator<Item = &Mail> {
        self.effects.iter().filter_map(|effect| match effect {
            Effect::Send(mail) => Some(mail),
            _ => None,
        })
    }

    /// Replies go only to the request of this step.
    pub fn replies(&self) -> impl Iterator<Item = &Mail> {
        self.sent().filter(|mail| !mail.message.is_request() && !mail.message.is_unknown())
    }

    pub fn resets_election_timer(&self) -> bool {
        self.effects.iter().any(|effect| matches!(effect, Effect::SetTimer(name, _) if name == ELECTION))
    }

    pub fn is_election_timeout(&self) -> bool {
        matches!(&self.input, Input::Timer(name) if name == ELECTION)
    }

    /// Whether it has become leader in this step.
    pub fn wins(&self) -> bool {
        self.after.leads() && !(self.before.leads() && self.before.term == self.after.term)
    }

    pub fn disk_after(&self) -> &Durable {
        let saved = self.effects.iter().rev().find_map(|effect| match effect {
            Effect::Save(disk) => Some(disk),
            _ => None,
        });
        saved.unwrap_or(&self.disk)
    }
}

/// The last index up to which two logs are equal.
pub fn common_prefix(one: &Log, other: &Log) -> Index {
    Index(one.iter().zip(other.iter()).take_while(|(one, other)| one == other).count() as u64)
}

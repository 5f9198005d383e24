//! The lines of the guest protocol, as serde types.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// A server: `S1` is 1.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(try_from = "String", into = "String")]
pub struct ServerId(pub u64);

impl TryFrom<String> for ServerId {
    type Error = String;

    fn try_from(name: String) -> Result<Self, String> {
        match name.strip_prefix('S').map(str::parse) {
            Some(Ok(number @ 1..=9)) => Ok(Self(number)),
            _ => Err(format!("{name:?} is not a server")),
        }
    }
}

impl From<ServerId> for String {
    fn from(id: ServerId) -> Self {
        format!("S{}", id.0)
    }
}

/// A line from Wavetank. `X` holds the fields that a library adds to messages.
#[derive(Deserialize)]
#[serde(tag = "in", rename_all = "camelCase")]
pub enum Input<X> {
    Hello,
    Start(GuestStartInput),
    Timer { to: ServerId },
    Message { to: ServerId, from: ServerId, message: Message<X> },
    Command { to: ServerId, command: ClientCommandOrNoop },
}

#[derive(Deserialize)]
pub struct GuestStartInput {
    #[serde(rename = "to")]
    pub id: ServerId,
    pub peers: Vec<ServerId>,
    pub disk: Disk,
    pub seed: u64,
}

impl GuestStartInput {
    /// All servers, in the order of their numbers.
    pub fn voters(&self) -> Vec<u64> {
        let mut voters: Vec<u64> = self.peers.iter().chain([&self.id]).map(|id| id.0).collect();
        voters.sort_unstable();
        voters
    }
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Disk {
    pub current_term: u64,
    pub voted_for: Option<ServerId>,
    pub log: Vec<Entry>,
}

#[derive(Serialize, Deserialize)]
pub struct Entry {
    pub term: u64,
    pub command: ClientCommandOrNoop,
}

/// A client's command, or `None` for a no-op.
#[derive(Serialize, Deserialize)]
pub struct ClientCommandOrNoop(pub Option<String>);

impl ClientCommandOrNoop {
    /// A no-op has no bytes. A command has a leading byte, so that the empty command is not a no-op.
    pub fn to_bytes(&self) -> Vec<u8> {
        self.0.as_ref().map_or_else(Vec::new, |text| [b">", text.as_bytes()].concat())
    }

    pub fn from_bytes(bytes: &[u8]) -> Self {
        Self(bytes.split_first().map(|(_, text)| String::from_utf8_lossy(text).into_owned()))
    }
}

#[derive(Serialize, Deserialize)]
pub struct Message<X> {
    #[serde(flatten)]
    pub body: Body,
    #[serde(flatten)]
    pub extra: X,
    /// The request that an arriving reply answers.
    #[serde(skip_serializing)]
    pub request: Option<Box<Message<X>>>,
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "type")]
pub enum Body {
    PreVote(VoteRequest),
    PreVoteReply(VoteReply),
    RequestVote(VoteRequest),
    RequestVoteReply(VoteReply),
    AppendEntries(AppendRequest),
    AppendEntriesReply(AppendReply),
    #[serde(other)]
    Unknown,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct VoteRequest {
    pub term: u64,
    pub last_log_index: u64,
    pub last_log_term: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct VoteReply {
    pub term: u64,
    pub vote_granted: bool,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AppendRequest {
    pub term: u64,
    pub prev_log_index: u64,
    pub prev_log_term: u64,
    pub entries: Vec<Entry>,
    pub leader_commit: u64,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct AppendReply {
    pub term: u64,
    pub success: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub match_index: Option<u64>,
}

impl AppendReply {
    /// How far the follower's log matches, if the reply is a success.
    pub fn matched(&self, request: &AppendRequest) -> u64 {
        self.match_index.unwrap_or(request.prev_log_index + request.entries.len() as u64)
    }
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub enum Role {
    Follower,
    PreCandidate,
    Candidate,
    Leader,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ReportedServerState {
    pub role: Role,
    pub current_term: u64,
    pub voted_for: Option<ServerId>,
    pub commit_index: u64,
    pub leader: Option<ServerId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogTail>,
    #[serde(flatten)]
    pub progress: Option<PeerReplicationProgress>,
}

/// What a leader knows of its peers' logs.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PeerReplicationProgress {
    pub next_index: BTreeMap<ServerId, u64>,
    pub match_index: BTreeMap<ServerId, u64>,
}

/// From the index `from` on, the log is exactly these entries.
#[derive(Serialize)]
pub struct LogTail {
    pub from: u64,
    pub entries: Vec<Entry>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct PersistentStateUpdate {
    pub current_term: u64,
    pub voted_for: Option<ServerId>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<LogTail>,
}

#[derive(Serialize)]
#[serde(untagged, rename_all_fields = "camelCase")]
pub enum Effect<X> {
    Send { send: Message<X>, to: ServerId },
    Reply { reply: Message<X> },
    Save { save: PersistentStateUpdate },
    Apply { apply: u64 },
    Timer { timer: &'static str, min_ms: u32, max_ms: u32 },
}

impl<X> Effect<X> {
    /// Sends a request, or replies. Both libraries reply only in the step that takes the request.
    pub fn message(to: ServerId, body: Body, extra: X) -> Self {
        let message = Message { body, extra, request: None };
        match message.body {
            Body::PreVoteReply(_) | Body::RequestVoteReply(_) | Body::AppendEntriesReply(_) => {
                Self::Reply { reply: message }
            }
            _ => Self::Send { send: message, to },
        }
    }
}

/// A line to Wavetank.
#[derive(Serialize)]
#[serde(untagged)]
pub enum GuestOutputLine<X> {
    Hello {
        protocol: u32,
        uses: Vec<&'static str>,
    },
    Step {
        state: ReportedServerState,
        #[serde(rename = "do")]
        effects: Vec<Effect<X>>,
    },
    Error {
        error: ServerErrorMessage,
    },
}

#[derive(Serialize)]
pub struct ServerErrorMessage {
    pub text: String,
}

//! The JSON protocol with the Go process that runs a solution (`kits/go/protocol/lines.go`).

use crate::program::process::GuestLineTransport;
use crate::program::program_pool::PooledConnection;
use crate::protocol::codec::excerpt;
use crate::protocol::printed_output::PRINTED_MAX;
use crate::stages_and_checks::JudgeCheck;
use crate::verdict_text::say;
use serde::{Deserialize, Deserializer, Serialize};
use serde_json::{Map, Value};
use std::collections::BTreeMap;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::ServerId;

/// The paper's fields of a server that `--field` can map to a solution's own.
pub const STATE_FIELDS: [&str; 8] = [
    "currentTerm",
    "votedFor",
    "log",
    "entryTerm",
    "commitIndex",
    "nextIndex",
    "matchIndex",
    "snapshotIndex",
];
/// Likewise, the paper's fields of RPCs.
pub const RPC_FIELDS: [&str; 10] = [
    "term",
    "lastLogIndex",
    "lastLogTerm",
    "voteGranted",
    "prevLogIndex",
    "prevLogTerm",
    "leaderCommit",
    "success",
    "lastIncludedIndex",
    "lastIncludedTerm",
];

/// The connection to the Go process that runs a solution.
pub struct GoKitConnection {
    program: Box<dyn GuestLineTransport>,
    is_broken: bool,
}

/// A failure of the Go process to answer, such as a panic.
#[derive(Debug)]
pub struct GoKitError {
    pub check: JudgeCheck,
    /// The error's text and stack trace.
    pub quote: String,
    /// What the step did before it failed.
    pub partial: Box<GoKitResponse>,
}

/// Where a solution keeps the paper's fields, as far as their names and types don't say.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct GoFieldOverrides {
    /// By the paper's name, such as `store.entries` or `commit-1`. An RPC's field may have a list of these.
    pub fields: BTreeMap<String, String>,
    /// How many entries of a trimmed log only hold the place of its snapshot.
    pub placeholders: u64,
    /// Those of `fields` that the user has named.
    #[serde(skip)]
    given: BTreeMap<String, String>,
}

impl GoFieldOverrides {
    pub fn new(given: BTreeMap<String, String>) -> GoFieldOverrides {
        GoFieldOverrides { fields: given.clone(), placeholders: 0, given }
    }

    /// Says how to name a field that was not found, or why the user's name for it did not help.
    pub fn advise(&self, field: &str) -> LocalizedText {
        let kind = match field {
            "voteGranted" | "success" => "flag",
            "nextIndex" | "matchIndex" => "numbers",
            "log" => "log",
            _ => "number",
        };
        let wanted = say!("lab-field-type", kind);
        match self.given.get(field) {
            Some(path) => say!("lab-field-refused", field, path = path.as_str(), wanted),
            None => say!("lab-field-advice", field, wanted),
        }
    }
}

#[derive(Default, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GoKitRunSettings {
    pub servers: u8,
    pub seed: u64,
    pub snapshot_every: u64,
    pub slow_reader: bool,
    pub reads_memory: bool,
    pub reads_disk: bool,
    pub records: bool,
    #[serde(flatten)]
    pub overrides: GoFieldOverrides,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoKitInput {
    Start,
    Wake,
    Message(u64),
    Command(u64),
    Inspect,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct GoKitResponse {
    pub snapshots: bool,
    pub state: Option<GetStateResult>,
    /// Whether `GetState` is blocked, so that `state` is from an earlier call.
    pub is_blocked: bool,
    /// Whether `GetState` was not called, so that `state` is from an earlier call.
    pub is_old: bool,
    pub wake_us: Option<u64>,
    pub sent: Vec<GoKitMessage>,
    pub started: Vec<StartCallResult>,
    pub applied: Vec<ApplyMessage>,
    pub offers: Vec<CondInstallResult>,
    /// The step's effects as they happened. Only a recorded run has these.
    pub order: Vec<GoEffect>,
    /// The source location that last persisted state in this step.
    pub saved: Option<String>,
    pub at_save: Vec<SavedField>,
    /// What the Persister holds after a save or a start, in a run with snapshots.
    pub stored: Option<PersisterContents>,
    /// The source location of a busy loop.
    pub busy: Option<String>,
    /// A field that is neither sent nor saved, because its name is in lower case.
    pub lower_case: Option<String>,
    pub own: Vec<GoOwnField>,
    pub printed: String,
    /// How many more bytes were printed.
    pub unprinted: u64,
    pub memory: Option<GoStateFieldsUpdate>,
    pub disk: Option<GoStateFieldsUpdate>,
    pub missing: Vec<String>,
    pub deadlock: Option<GoroutineLockWait>,
    error: Option<GoPanic>,
}

/// A field of a Go server or message, with the student's name for it. Only a recorded run has these.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct GoOwnField {
    pub name: String,
    pub value: String,
}

/// One thing that a step did. A variant without data stands for the next item of its list in the response.
#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(tag = "kind", rename_all = "camelCase")]
pub enum GoEffect {
    Sent,
    Started,
    Applied,
    Offer,
    Save {
        #[serde(default)]
        at: String,
    },
    /// The service stops reading `applyCh`, for at most this long.
    Pause {
        ms: u64,
    },
}

/// A field of the paper's persistent state, as it was in memory at a step's last save.
#[derive(Clone, Debug, Deserialize)]
pub struct SavedField {
    /// The paper's name for it.
    pub paper: String,
    pub name: String,
    pub value: String,
    /// What `Make` gives back instead, if the save had the field's latest value.
    pub restored: Option<String>,
}

/// What `CondInstallSnapshot` returned for a snapshot.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct CondInstallResult {
    pub index: i64,
    pub is_accepted: bool,
}

/// What `Start` returned for a command.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct StartCallResult {
    pub command: u64,
    pub index: i64,
    pub term: i64,
    pub is_leader: bool,
}

#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct PersisterContents {
    pub state_bytes: u64,
    pub snapshot: GoSnapshotBytes,
}

/// Bytes that should be a snapshot.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct GoSnapshotBytes {
    pub bytes: u64,
    /// The last index that they cover: 0 unless they came from a call of `Snapshot`.
    pub index: u64,
}

/// The RPC of the paper that a method is most like.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
pub enum PaperRpcKind {
    RequestVote,
    #[default]
    AppendEntries,
    InstallSnapshot,
}

/// What `GetState` returns.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct GetStateResult {
    pub term: i64,
    pub is_leader: bool,
}

#[derive(Debug, Default, Deserialize)]
#[serde(default)]
pub struct GoKitMessage {
    pub id: u64,
    pub to: u8,
    /// The id of the answered request, if this is a reply.
    pub answers: Option<u64>,
    pub method: String,
    pub kind: PaperRpcKind,
    pub at: String,
    /// The message's fields that were recognised as those of Figure 2.
    pub fields: Map<String, Value>,
    /// Whether the request could be a pre-vote.
    pub flags: bool,
    pub snapshot: Option<GoSnapshotBytes>,
    #[serde(rename = "type")]
    pub type_name: String,
    pub own: Vec<GoOwnField>,
}

/// A message from `applyCh`, or the call of `Snapshot` that follows one. `command` is `None` if the value was
/// never passed to `Start`.
#[derive(Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct ApplyMessage {
    pub index: i64,
    pub command: Option<u64>,
    /// Present for a snapshot: its commands, or `Some(None)` if its bytes did not come from a call of
    /// `Snapshot`.
    #[serde(deserialize_with = "read_present")]
    pub restore: Option<Option<Vec<Option<u64>>>>,
    pub at: String,
    pub calls_snapshot: bool,
}

fn read_present<'de, D: Deserializer<'de>, T: Deserialize<'de>>(from: D) -> Result<Option<T>, D::Error> {
    T::deserialize(from).map(Some)
}

#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
pub struct GoStateFieldsUpdate {
    pub current_term: i64,
    pub voted_for: i64,
    pub commit_index: i64,
    pub next_index: Vec<i64>,
    pub match_index: Vec<i64>,
    pub snapshot_index: u64,
    /// How many of the previously reported entries after the snapshot are unchanged. `entries` follows them.
    pub kept: u64,
    pub entries: Vec<GoKitLogEntry>,
}

/// A log entry of a Go solution. `command` is 0 if the value was never passed to `Start`.
#[derive(Clone, Copy, Debug, Deserialize)]
pub struct GoKitLogEntry {
    pub term: i64,
    pub command: u64,
}

/// A goroutine's wait for a lock, with the source lines involved.
#[derive(Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct GoroutineLockWait {
    pub since_us: u64,
    pub lines: Vec<String>,
}

#[derive(Debug, Deserialize)]
struct GoPanic {
    kind: String,
    text: String,
    trace: Vec<String>,
}

impl PooledConnection for GoKitConnection {
    fn is_broken(&self) -> bool {
        self.is_broken
    }
}

impl GoKitConnection {
    /// The longest answer, in bytes. The kit lists all messages of a step in one line, and a correct leader that
    /// resumes after a long pause sends thousands. So this limit only protects our memory.
    const LINE_MAX: u64 = 64 << 20;

    pub fn new(mut program: Box<dyn GuestLineTransport>) -> GoKitConnection {
        program.set_line_max(Self::LINE_MAX);
        GoKitConnection { program, is_broken: false }
    }

    pub fn greet(&mut self) -> Result<GoKitResponse, GoKitError> {
        self.ask(r#"{"in":"hello"}"#)
    }

    pub fn begin_run(&mut self, settings: &GoKitRunSettings) -> Result<GoKitResponse, GoKitError> {
        let mut line = serde_json::json!(settings);
        line["in"] = "run".into();
        self.ask(&line.to_string())
    }

    /// Gives a server an input. `lost` are the messages of its calls that will never arrive.
    pub fn step(
        &mut self,
        server: ServerId,
        input: GoKitInput,
        now_us: u64,
        lost: &[u64],
    ) -> Result<GoKitResponse, GoKitError> {
        // Go takes long to parse a line, so it has only the fields that count.
        let (kind, mut more) = match input {
            GoKitInput::Start => ("start", String::new()),
            GoKitInput::Wake => ("wake", String::new()),
            GoKitInput::Message(id) => ("message", format!(r#","id":{id}"#)),
            GoKitInput::Command(number) => ("command", format!(r#","command":{number}"#)),
            GoKitInput::Inspect => ("inspect", String::new()),
        };
        if !lost.is_empty() {
            more += &format!(r#","lost":{lost:?}"#);
        }
        self.ask(&format!(r#"{{"in":"{kind}","to":{},"nowUs":{now_us}{more}}}"#, server.slot()))
    }

    fn ask(&mut self, line: &str) -> Result<GoKitResponse, GoKitError> {
        let unusable = |quote| GoKitError { check: JudgeCheck::Protocol, quote, partial: Box::default() };
        self.is_broken = true;
        let text = self.program.ask(line).map_err(|what| unusable(say!("verdict-program", what).into()))?;
        let mut answer: GoKitResponse = serde_json::from_str(&text).map_err(|why| {
            unusable(say!("verdict-not-json", answer = excerpt(&text), why = why.to_string()).into())
        })?;
        self.is_broken = false;

        let Some(GoPanic { kind, text, trace }) = answer.error.take() else { return Ok(answer) };
        let lines = [text.chars().take(PRINTED_MAX).collect()].into_iter().chain(trace);
        let check = if kind == "panic" { JudgeCheck::HandlerFails } else { JudgeCheck::Protocol };
        Err(GoKitError { check, quote: lines.collect::<Vec<_>>().join("\n"), partial: Box::new(answer) })
    }
}

//! The data model of imported logs: the facts known about one cluster, independent of the system and the file
//! format.
//!
//! Each fact names the file and position that it comes from. Most systems log only some kinds of facts, and
//! logs have gaps, so no code may rely on a fact being present.

use serde::{Deserialize, Serialize, Serializer};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::RoleName;

/// A server, as an index into [`ImportedClusterLog::servers`].
pub type ServerIndex = u32;

/// The kind of an imported file: the system that wrote it, and the format.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub enum ImportedLogFormat {
    /// A server's file of a clustered OVSDB database: `ovsdb(5)`.
    Ovsdb,
    /// etcd's write-ahead log, `member/wal/*.wal`.
    EtcdWal,
    /// etcd's own log, as JSON or text.
    EtcdLog,
    /// The trace that etcd's raft writes for its TLA+ specification: `state_trace.go` in etcd-io/raft.
    EtcdTrace,
    /// The log of a NATS server with `debug: true`.
    Nats,
    /// The status of a NATS server's Raft groups at one moment, from `/raftz`.
    NatsStatus,
    /// The journal of PySyncObj, or its metadata file.
    PySyncObj,
    /// The log of a program that uses hashicorp/raft.
    Hashicorp,
    /// A log with vector clocks, as ShiViz reads it.
    Shiviz,
    /// The HTML report of MIT's 6.5840 tester, with its injected faults and its checks.
    Tester,
    /// A counterexample of a TLA+ specification, as TLC prints it.
    Tlc,
    /// A counterexample of TLC as JSON, from `-dumpTrace json`.
    TlcJson,
    /// A run of a specification in ITF, the format of Apalache and Quint.
    Itf,
}

impl ImportedLogFormat {
    pub(super) const FIRST: ImportedLogFormat = ImportedLogFormat::Ovsdb;
    pub(super) const LAST: ImportedLogFormat = ImportedLogFormat::Itf;

    /// Returns the system's display name.
    #[must_use]
    pub fn name(self) -> LocalizedText {
        say!("foreign-system", system = self.message_key())
    }

    /// Returns the display name of this kind of file.
    #[must_use]
    pub fn file(self) -> LocalizedText {
        say!("foreign-file", system = self.message_key())
    }

    /// Returns the key that selects this format's variant of a translated message.
    pub(super) fn message_key(self) -> String {
        format!("{self:?}")
    }

    /// Returns one representative for all formats of the same system, whose files are merged.
    pub(super) fn family(self) -> ImportedLogFormat {
        match self {
            ImportedLogFormat::EtcdLog => ImportedLogFormat::EtcdWal,
            ImportedLogFormat::NatsStatus => ImportedLogFormat::Nats,
            other => other,
        }
    }

    /// Whether this format records everything that a server persisted, in order.
    #[must_use]
    pub fn records_disk_state(self) -> bool {
        use ImportedLogFormat::{EtcdWal, Itf, Ovsdb, PySyncObj, Tlc, TlcJson};
        matches!(self, Ovsdb | EtcdWal | PySyncObj | Tlc | TlcJson | Itf)
    }

    /// Whether this format tracks a server's last log index and commitIndex. Others mention them only
    /// occasionally.
    #[must_use]
    pub fn reports_log_positions(self) -> bool {
        self.records_disk_state()
            || matches!(self, ImportedLogFormat::EtcdTrace | ImportedLogFormat::NatsStatus)
    }

    /// Whether this format has terms and roles. Others have only events.
    #[must_use]
    pub fn reports_terms(self) -> bool {
        !matches!(self, ImportedLogFormat::Shiviz | ImportedLogFormat::Tester)
    }

    /// Returns the unit of positions in files of this format.
    fn position_unit(self) -> &'static str {
        match self {
            ImportedLogFormat::EtcdWal | ImportedLogFormat::PySyncObj => "byte",
            ImportedLogFormat::Itf | ImportedLogFormat::TlcJson => "state",
            ImportedLogFormat::Tester => "annotation",
            _ => "line",
        }
    }
}

/// Everything that the imported files say about one cluster.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedClusterLog {
    /// The system that the cluster runs.
    pub system: ImportedLogFormat,
    /// The cluster's name or ID, if the files have one. For NATS, the Raft group.
    pub cluster: Option<String>,
    /// The files that the facts come from.
    pub files: Vec<ImportedFile>,
    /// The cluster's servers, sorted by name.
    pub servers: Vec<ServerIdentity>,
    /// By how much clocks were put forward, so that no message arrives before it is sent.
    pub clocks: Vec<ClockCorrection>,
    /// All facts, in causal order.
    pub facts: Vec<LogFact>,
}

/// An imported file, and how much of it was read.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedFile {
    /// The file's name.
    pub name: String,
    /// The file's format.
    pub system: ImportedLogFormat,
    /// The number of this cluster's facts that come from the file.
    pub facts: usize,
    /// The skipped lines or records, counted by reason.
    pub left_out: Vec<SkippedInputCount>,
    /// The damaged places in the file. Everything else was read.
    pub damage: Vec<FileDamage>,
}

impl ImportedFile {
    /// Whether the previous log segment is missing, so that the server's log at the start of this file is
    /// unknown.
    pub(super) fn follows_gap(&self) -> bool {
        self.damage.first().is_some_and(|damage| damage.what == missing_segment())
    }
}

/// Returns the message for a gap between two log segments.
pub(super) fn missing_segment() -> LocalizedText {
    say!("foreign-missing-segment")
}

/// A count of the input that was skipped for one reason.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SkippedInputCount {
    /// Describes the skipped input and the reason.
    pub what: LocalizedText,
    /// How many lines, records or files.
    pub count: u64,
}

impl SkippedInputCount {
    /// Whether the input was skipped because of a size limit, rather than as irrelevant.
    pub(super) fn is_beyond_limit(&self) -> bool {
        self.what.name() == "foreign-beyond"
    }
}

/// A place where a file is damaged.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct FileDamage {
    /// The line, or in binary files the byte.
    pub at: u64,
    /// Describes the damage.
    pub what: LocalizedText,
    /// Whether the damage is harmless: typical of a crash, or due to a file that was not supplied.
    pub usual: bool,
}

/// The display name and ID of an imported server.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ServerIdentity {
    /// The name given by the operator, or else the ID.
    pub name: String,
    /// The ID that the system uses internally.
    pub id: String,
    /// The network addresses at which only this server was seen.
    #[serde(skip)]
    pub addresses: Vec<String>,
}

/// A correction of a server's clock, which makes its timestamps respect causality.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ClockCorrection {
    /// The server whose clock was put forward.
    pub server: ServerIndex,
    /// The time added, in microseconds.
    pub by_us: i64,
}

/// One event or state change of a server, extracted from an imported file.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LogFact {
    /// The server that the fact is about.
    pub server: ServerIndex,
    /// Unix time in microseconds, by the clock of the file's writer. Many formats have no times.
    pub at_us: Option<i64>,
    /// The source file, as an index into [`ImportedClusterLog::files`].
    pub file: u32,
    /// The position in the source file: a line counted from 1, a byte offset in binary files, or a state's
    /// number in TLA+ traces.
    pub at: u64,
    /// The kind of fact, with its details.
    #[serde(flatten)]
    pub what: LogFactKind,
}

/// The kinds of facts that imported files can report about a server.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(tag = "what", rename_all = "camelCase", rename_all_fields = "camelCase")]
pub enum LogFactKind {
    /// The server's process starts.
    Started,
    /// The server's process ends.
    Crashed,
    /// The network is split, or whole again. This concerns all servers.
    Partition {
        /// The servers that reach each other; no groups if all do.
        groups: Box<[Box<[ServerIndex]>]>,
    },
    /// Free text: a tester's annotation, or a server's stated reason for an action.
    Remark {
        /// The text as in the file.
        text: Box<str>,
    },
    /// The server enters a term.
    Term {
        /// The server's currentTerm.
        term: u64,
    },
    /// The server takes on a role.
    Role {
        /// The new role.
        role: ImportedRole,
        /// The server's currentTerm.
        term: u64,
    },
    /// The server grants its vote.
    Vote {
        /// The term of the election.
        term: u64,
        /// The candidate that gets the vote.
        candidate: ServerIndex,
        /// The last entries of the voter's and of the candidate's log.
        #[serde(skip_serializing_if = "Option::is_none")]
        logs: Option<Box<[IndexAndTerm; 2]>>,
    },
    /// The server answers a PreVote request, which is not binding (D9.6).
    PreVote {
        /// The voter's currentTerm.
        term: u64,
        /// The server that asked for the pre-vote.
        candidate: ServerIndex,
        /// Whether the pre-vote was granted.
        granted: bool,
    },
    /// The server refuses its vote.
    Refused {
        /// The voter's currentTerm.
        term: u64,
        /// The candidate that asked for the vote.
        candidate: ServerIndex,
    },
    /// The server learns who leads a term.
    Follows {
        /// The leader's term.
        term: u64,
        /// The server recognised as leader.
        leader: ServerIndex,
    },
    /// The server takes or installs a snapshot.
    Snapshot {
        /// The last entry in the snapshot.
        #[serde(flatten)]
        last: IndexAndTerm,
    },
    /// The server appends an entry, replacing any entries from that index on.
    Entry {
        /// The entry's index and term.
        #[serde(flatten)]
        last: IndexAndTerm,
        /// The kind of payload.
        kind: ImportedEntryKind,
        /// A hash of the payload.
        #[serde(serialize_with = "in_hex")]
        content: u64,
    },
    /// The length of the server's log, from formats that don't list the entries.
    LogEnd {
        /// The index of the last entry.
        index: u64,
    },
    /// The server's commitIndex changes.
    Commit {
        /// The new commitIndex.
        index: u64,
    },
    /// The server switches to a configuration.
    Voters {
        /// The voting members, in ascending order.
        voters: Box<[ServerIndex]>,
    },
    /// The leader begins a leadership transfer.
    Transfer {
        /// The intended new leader.
        to: ServerIndex,
    },
    /// The server has left the cluster.
    Left,
    /// The server sends a message.
    Sent {
        /// The message sent.
        #[serde(flatten)]
        message: Box<ImportedMessage>,
    },
    /// The server receives a message.
    Received {
        /// The message received.
        #[serde(flatten)]
        message: Box<ImportedMessage>,
    },
    /// An uninterpreted event with a vector clock, as in a ShiViz log.
    Event {
        /// The event's description in the file.
        text: Box<str>,
        /// The event's vector clock, which counts the event itself.
        clock: Box<[(ServerIndex, u64)]>,
    },
}

fn in_hex<S: Serializer>(number: &u64, serializer: S) -> Result<S::Ok, S::Error> {
    // JavaScript's numbers can't hold 64 bits.
    serializer.collect_str(&format_args!("{number:016x}"))
}

/// The Raft role of an imported server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ImportedRole {
    /// Follows a leader, or waits for one.
    Follower,
    /// Asks whether it could win an election, without starting one (D9.6).
    PreCandidate,
    /// Has started an election.
    Candidate,
    /// Has won the election of its term.
    Leader,
}

impl From<ImportedRole> for RoleName {
    fn from(role: ImportedRole) -> RoleName {
        match role {
            ImportedRole::Follower => RoleName::Follower,
            ImportedRole::PreCandidate => RoleName::PreCandidate,
            ImportedRole::Candidate => RoleName::Candidate,
            ImportedRole::Leader => RoleName::Leader,
        }
    }
}

/// An entry, by index and term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize)]
pub struct IndexAndTerm {
    /// The entry's index. The first index of a log differs among systems.
    pub index: u64,
    /// The term in which the entry was created.
    pub term: u64,
}

impl IndexAndTerm {
    /// Whether a log that ends with this entry is at least as up-to-date as one that ends with the other (§5.4.1).
    #[must_use]
    pub fn is_up_to_date(self, other: IndexAndTerm) -> bool {
        (self.term, self.index) >= (other.term, other.index)
    }
}

/// The kind of payload in an imported log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum ImportedEntryKind {
    /// A command for the state machine.
    Data,
    /// A configuration, or a change of it.
    Configuration,
    /// The empty entry that a new leader appends (§8).
    Noop,
}

/// A message between two servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedMessage {
    /// The message's type, as the system calls it.
    pub kind: Box<str>,
    /// The sender.
    pub from: ServerIndex,
    /// The receiver.
    pub to: ServerIndex,
    /// The sender's term.
    pub term: u64,
    /// The log index in the message. Depending on the type, that of the previous, the last or the
    /// acknowledged entry.
    pub index: u64,
    /// The term of the entry at `index`; 0 if the message has none.
    pub log_term: u64,
    /// The commitIndex in the message; 0 if it has none.
    pub commit: u64,
    /// The number of entries in the message.
    pub entries: u64,
    /// Whether the message rejects a request.
    pub reject: bool,
}

/// The leader of a term, with the evidence for it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedLeader {
    /// The leader.
    pub server: ServerIndex,
    /// The first fact that shows the leader, as an index into [`ImportedClusterLog::facts`].
    pub fact: usize,
    /// No file names the leader, but a majority voted for it and there are entries of the term.
    pub by_votes: bool,
}

impl ImportedClusterLog {
    /// Returns a server's display name.
    #[must_use]
    pub fn name(&self, server: ServerIndex) -> &str {
        self.servers.get(server as usize).map_or("?", |named| &named.name)
    }

    /// Finds the server that a line mentions by its ID or its address.
    pub(super) fn find_server(&self, mention: &str) -> Option<ServerIndex> {
        let is_meant =
            |server: &ServerIdentity| server.id == mention || server.addresses.iter().any(|it| it == mention);
        self.servers.iter().position(is_meant).map(|at| at as ServerIndex)
    }

    /// Describes the first file that exceeded a size limit, if any. In that case no property counts as
    /// verified.
    #[must_use]
    pub fn limit(&self) -> Option<LocalizedText> {
        self.files.iter().find_map(|file| {
            let left = file.left_out.iter().find(|left| left.is_beyond_limit())?;
            Some(say!("foreign-limit", file = file.name.as_str(), what = left.what.clone()))
        })
    }

    /// Formats the source location of a fact, such as "a.db, line 12".
    #[must_use]
    pub fn place(&self, fact: &LogFact) -> LocalizedText {
        place(&self.files[fact.file as usize], fact.at)
    }

    /// Returns the format of the file that a fact comes from.
    #[must_use]
    pub fn system_of(&self, fact: &LogFact) -> ImportedLogFormat {
        self.files[fact.file as usize].system
    }
}

/// Formats a position in a file, such as "a.db, line 12".
#[must_use]
pub fn place(file: &ImportedFile, at: u64) -> LocalizedText {
    let unit = file.system.position_unit();
    // Pass a string, so that the position gets no thousands separators.
    say!("foreign-place", file = file.name.as_str(), unit, at = at.to_string())
}

impl LogFact {
    /// The term and its leader, if the fact names one.
    #[must_use]
    pub fn leader(&self) -> Option<(u64, ServerIndex)> {
        match self.what {
            LogFactKind::Role { role: ImportedRole::Leader, term } => Some((term, self.server)),
            LogFactKind::Follows { term, leader } => Some((term, leader)),
            _ => None,
        }
    }
}

impl LogFactKind {
    /// Calls `see` on each server that the fact mentions.
    pub(super) fn each_server(&mut self, see: &mut dyn FnMut(&mut ServerIndex)) {
        match self {
            LogFactKind::Vote { candidate: server, .. }
            | LogFactKind::Refused { candidate: server, .. }
            | LogFactKind::PreVote { candidate: server, .. }
            | LogFactKind::Follows { leader: server, .. }
            | LogFactKind::Transfer { to: server } => see(server),
            LogFactKind::Voters { voters } => voters.iter_mut().for_each(see),
            LogFactKind::Sent { message } | LogFactKind::Received { message } => {
                see(&mut message.from);
                see(&mut message.to);
            }
            LogFactKind::Event { clock, .. } => clock.iter_mut().for_each(|(server, _)| see(server)),
            LogFactKind::Partition { groups } => groups.iter_mut().flatten().for_each(see),
            LogFactKind::Started
            | LogFactKind::Crashed
            | LogFactKind::Remark { .. }
            | LogFactKind::Term { .. }
            | LogFactKind::Role { .. }
            | LogFactKind::Snapshot { .. }
            | LogFactKind::Entry { .. }
            | LogFactKind::LogEnd { .. }
            | LogFactKind::Commit { .. }
            | LogFactKind::Left => {}
        }
    }

    /// Returns the size of the fact's heap allocations, in bytes.
    pub(super) fn boxed_bytes(&self) -> usize {
        match self {
            LogFactKind::Vote { logs: Some(logs), .. } => size_of_val(&**logs),
            LogFactKind::Voters { voters } => size_of_val(&**voters),
            LogFactKind::Partition { groups } => {
                groups.iter().map(|group| size_of_val(group) + size_of_val(&**group)).sum()
            }
            LogFactKind::Sent { message } | LogFactKind::Received { message } => {
                size_of::<ImportedMessage>() + message.kind.len()
            }
            LogFactKind::Event { text, clock } => text.len() + size_of_val(&**clock),
            LogFactKind::Remark { text } => text.len(),
            _ => 0,
        }
    }

    /// Returns the term if the server logged it itself. Votes don't count: they may come from the candidate's
    /// file, out of order with the voter's own lines.
    pub(super) fn own_term(&self) -> Option<u64> {
        match self {
            LogFactKind::Vote { .. } | LogFactKind::Refused { .. } => None,
            _ => self.proven_term(),
        }
    }

    /// Returns the server's currentTerm, if this fact proves it. An entry's term does not, since leaders also
    /// send entries of earlier terms.
    pub(super) fn proven_term(&self) -> Option<u64> {
        match *self {
            LogFactKind::Term { term }
            | LogFactKind::Role { term, .. }
            | LogFactKind::Vote { term, .. }
            | LogFactKind::Refused { term, .. }
            | LogFactKind::PreVote { term, .. }
            | LogFactKind::Follows { term, .. } => Some(term),
            _ => None,
        }
    }
}

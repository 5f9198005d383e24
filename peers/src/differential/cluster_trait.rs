//! The interface through which the differential test drives and inspects both implementations.

/// A server's index, from 0.
pub type ServerIndex = usize;

/// An input to a server other than a message.
#[derive(Clone, Copy, Debug)]
pub enum ServerInput {
    /// The election timer expires.
    ElectionTimeout,
    /// The heartbeat timer expires.
    HeartbeatTimeout,
    /// A client proposes this command, if the server is a leader.
    Propose(u64),
    /// The server crashes and restarts, keeping only its disk.
    Restart,
    /// The minimum election timeout passes without a leader's message, so the server may vote again.
    Silence,
    /// A leader checks whether a majority has replied since its last check.
    CheckQuorum,
    /// A leader transfers its leadership to this server.
    Transfer(ServerIndex),
    /// A leader abandons its transfer.
    EndTransfer,
}

/// The type of a message. Heartbeats count as appends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    PreVoteRequest,
    PreVoteReply,
    VoteRequest,
    VoteReply,
    AppendRequest,
    AppendReply,
    TimeoutNow,
}

/// Where a message goes, and what kind it is.
#[derive(Clone, Copy, Debug)]
pub struct MessageRouteAndKind {
    pub from: ServerIndex,
    pub to: ServerIndex,
    pub kind: MessageKind,
    /// Whether the message carries an entry of the sender's current term.
    pub fresh: bool,
    /// The term that a PreVote asks about.
    pub about: Option<u64>,
}

/// An entry's term and command. A leader's no-op has no command.
pub type ComparedEntry = (u64, Option<u64>);

/// The part of a server's state that is compared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ComparedState {
    pub term: u64,
    pub leads: bool,
    pub leader: Option<ServerIndex>,
    pub commit: u64,
    pub log: Vec<ComparedEntry>,
    pub applied: Vec<ComparedEntry>,
}

impl ComparedState {
    /// Describes how `other` differs, or returns `None` if it is equal.
    pub fn difference(&self, other: &ComparedState) -> Option<String> {
        if self == other {
            return None;
        }
        let fields = [
            ("term", format!("{:?}", self.term), format!("{:?}", other.term)),
            ("leads", format!("{:?}", self.leads), format!("{:?}", other.leads)),
            ("leader", format!("{:?}", self.leader), format!("{:?}", other.leader)),
            ("commit", format!("{:?}", self.commit), format!("{:?}", other.commit)),
            ("log", format!("{:?}", self.log), format!("{:?}", other.log)),
            ("applied", format!("{:?}", self.applied), format!("{:?}", other.applied)),
        ];
        let (name, ours, theirs) = fields.into_iter().find(|(_, ours, theirs)| ours != theirs)?;
        Some(format!("{name}: ours {ours}, theirs {theirs}"))
    }
}

/// A cluster of one Raft implementation, without a network. Writes are durable at once.
pub trait RaftCluster {
    type Message;

    /// Applies an event to a server, and appends the messages that it sends to `out`.
    fn happen(&mut self, slot: ServerIndex, event: ServerInput, out: &mut Vec<Self::Message>);
    /// Hands a message to its receiver.
    fn deliver(&mut self, message: Self::Message, out: &mut Vec<Self::Message>);
    /// Strips a message's entries, keeping its previous index, previous term and commit index.
    fn without_entries(message: Self::Message) -> Self::Message;
    /// Where a message goes.
    fn route(message: &Self::Message) -> MessageRouteAndKind;
    /// A server's term.
    fn term(&self, slot: ServerIndex) -> u64;
    /// Whether a server considers itself leader.
    fn leads(&self, slot: ServerIndex) -> bool;
    /// Returns a server's state for comparison.
    fn view(&self, slot: ServerIndex) -> ComparedState;
}

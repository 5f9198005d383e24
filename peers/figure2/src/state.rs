//! The model's state: the servers' variables (Figure 2), the held messages, and the history that the
//! properties of Figure 3 need.

/// Bounds of the arrays below; a search's own bounds are at most these.
pub const SERVERS: usize = 5;
pub const TERMS: usize = 7;
pub const ENTRIES: usize = 6;

/// A server's id, counted from 0. Server 0 is printed as S1.
pub type ServerId = u8;
/// A term. 0 is before the first election.
pub type Term = u8;
/// A place in a log, counted from 1. 0 is before the first entry.
pub type Index = u8;

/// A set of servers, one bit for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct ServerSet(pub u8);

impl ServerSet {
    pub fn only(id: ServerId) -> ServerSet {
        ServerSet(1 << id)
    }

    pub fn has(self, id: ServerId) -> bool {
        self.0 & (1 << id) != 0
    }

    pub fn with(self, id: ServerId) -> ServerSet {
        ServerSet(self.0 | 1 << id)
    }

    pub fn without(self, other: ServerSet) -> ServerSet {
        ServerSet(self.0 & !other.0)
    }

    pub fn count(self) -> u8 {
        self.0.count_ones() as u8
    }
}

/// A log entry. Its fields identify the command uniquely, but servers see only the term.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Entry {
    /// The term in which a leader accepted the command.
    pub term: Term,
    /// The index at which the leader accepted it. It can end up elsewhere only if `prevLogIndex` is not
    /// checked.
    pub index: Index,
    /// Which of the term's leaders accepted it, in order of election. Always 0 with all rules on.
    pub leader: u8,
}

/// A log, or the entries of a message. Slots after `len` are zero, so equal logs compare equal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Log {
    len: u8,
    entries: [Entry; ENTRIES],
}

impl Log {
    /// The index of the last entry, 0 in an empty log.
    pub fn last(&self) -> Index {
        self.len
    }

    pub fn entries(&self) -> &[Entry] {
        &self.entries[..usize::from(self.len)]
    }

    pub fn get(&self, index: Index) -> Option<Entry> {
        self.entries().get(usize::from(index).checked_sub(1)?).copied()
    }

    /// The term of the entry at `index`, 0 where there is none.
    pub fn term_at(&self, index: Index) -> Term {
        self.get(index).map_or(0, |entry| entry.term)
    }

    pub fn push(&mut self, entry: Entry) {
        self.entries[usize::from(self.len)] = entry;
        self.len += 1;
    }

    /// Overwrites an existing entry.
    pub fn replace(&mut self, index: Index, entry: Entry) {
        self.entries[usize::from(index) - 1] = entry;
    }

    /// Keeps the entries up to `last`.
    pub fn truncate(&mut self, last: Index) {
        while self.len > last {
            self.len -= 1;
            self.entries[usize::from(self.len)] = Entry::default();
        }
    }

    /// Returns the entries after `index`.
    pub fn after(&self, index: Index) -> Log {
        let mut rest = Log::default();
        self.entries().iter().skip(usize::from(index)).for_each(|entry| rest.push(*entry));
        rest
    }

    /// Whether `other` is a prefix of this log.
    pub fn begins_with(&self, other: &Log) -> bool {
        self.entries().starts_with(other.entries())
    }
}

/// A server's role, with the variables that belong to that role.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    Follower,
    Candidate {
        /// The servers that have granted their vote, including the candidate.
        votes: ServerSet,
        /// Votes that arrived again and were counted again (only without `countVotesOnce`).
        copies: u8,
        /// Who refused (only without `quorumOfAll`: nothing else depends on it).
        refused: ServerSet,
    },
    Leader {
        /// For each server the index of the next entry to send to it.
        next: [Index; SERVERS],
        /// For each server the highest entry that it is known to have.
        matched: [Index; SERVERS],
    },
}

/// A server's variables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Server {
    pub term: Term,
    pub voted_for: Option<ServerId>,
    pub log: Log,
    pub commit: Index,
    pub role: Role,
}

impl Server {
    const NEW: Server = Server {
        term: 0,
        voted_for: None,
        log: Log { len: 0, entries: [Entry { term: 0, index: 0, leader: 0 }; ENTRIES] },
        commit: 0,
        role: Role::Follower,
    };

    pub fn leads(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }
}

/// A message between two servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Message {
    pub from: ServerId,
    pub to: ServerId,
    /// The sender's term.
    pub term: Term,
    pub body: MessageBody,
}

/// What a message says besides the term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum MessageBody {
    RequestVote {
        last_index: Index,
        last_term: Term,
    },
    Vote {
        /// The term of the request.
        asked: Term,
        granted: bool,
    },
    /// Without entries it is a heartbeat.
    AppendEntries {
        prev_index: Index,
        prev_term: Term,
        entries: Log,
        leader_commit: Index,
    },
    Appended {
        /// The term of the request.
        asked: Term,
        /// On success, prevLogIndex plus the number of entries. `None` is a refusal.
        up_to: Option<Index>,
    },
}

/// The first entry that any server committed at an index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct CommittedEntry {
    pub index: Index,
    pub entry: Entry,
    /// The lowest term in which a server committed the entry.
    pub term: Term,
}

/// The leaders of one term, in order of election.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TermLeaders {
    len: u8,
    ids: [ServerId; SERVERS],
}

impl TermLeaders {
    pub fn ids(&self) -> &[ServerId] {
        &self.ids[..usize::from(self.len)]
    }

    pub fn place_of(&self, id: ServerId) -> Option<u8> {
        self.ids().iter().position(|leader| *leader == id).map(|place| place as u8)
    }

    /// Notes that `id` leads.
    pub fn record_leader(&mut self, id: ServerId) {
        if self.place_of(id).is_none() {
            self.ids[usize::from(self.len)] = id;
            self.len += 1;
        }
    }
}

/// A state of the search.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterState {
    /// The servers. Slots beyond the cluster's size are unused.
    pub servers: [Server; SERVERS],
    /// The delayed messages, sorted.
    pub held: Vec<Message>,
    /// How many restarts there were.
    pub restarts: u8,
    /// The history of leaders, indexed by term.
    pub leaders: [TermLeaders; TERMS + 1],
    /// The history of committed entries, sorted.
    pub committed: Vec<CommittedEntry>,
}

impl ClusterState {
    /// All servers are followers in term 0 with empty logs.
    pub fn new() -> ClusterState {
        ClusterState {
            servers: [Server::NEW; SERVERS],
            held: Vec::new(),
            restarts: 0,
            leaders: [TermLeaders::default(); TERMS + 1],
            committed: Vec::new(),
        }
    }

    pub fn server(&self, id: ServerId) -> &Server {
        &self.servers[usize::from(id)]
    }

    pub fn server_mut(&mut self, id: ServerId) -> &mut Server {
        &mut self.servers[usize::from(id)]
    }
}

impl Default for ClusterState {
    fn default() -> ClusterState {
        ClusterState::new()
    }
}

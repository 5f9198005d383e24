//! Reconstructs each server's state by applying the facts of an imported log in order.

use super::cluster_log::{
    ImportedClusterLog, ImportedEntryKind, ImportedLeader, ImportedLogFormat, ImportedRole, IndexAndTerm,
    LogFact, LogFactKind, ServerIndex,
};
use super::election_causes::find_peer_term;
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// An entry in a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct ReconstructedEntry {
    pub(super) term: u64,
    pub(super) content: u64,
    pub(super) kind: ImportedEntryKind,
    /// The index of the fact that appended the entry.
    pub(super) fact: usize,
}

/// A server's Raft log, as far as its files show it.
#[derive(Clone, Debug, Default)]
pub(super) struct ReconstructedLog {
    /// The index just before the first known entry.
    pub(super) base: u64,
    base_term: Option<u64>,
    entries: Vec<ReconstructedEntry>,
    /// The first index of each run of entries with the same term.
    new_terms: Vec<u64>,
}

impl ReconstructedLog {
    /// The index of the last entry.
    pub(super) fn last_index(&self) -> u64 {
        self.base.saturating_add(self.entries.len() as u64)
    }

    pub(super) fn at(&self, index: u64) -> Option<&ReconstructedEntry> {
        self.entries.get(usize::try_from(index.checked_sub(self.base.saturating_add(1))?).ok()?)
    }

    /// The term of an entry, also of the last one in a snapshot.
    pub(super) fn term_at(&self, index: u64) -> Option<u64> {
        if index == self.base { self.base_term } else { self.at(index).map(|kept| kept.term) }
    }

    /// The term of an entry, and the last index up to which the following entries have it too.
    pub(super) fn same_term_range(&self, index: u64) -> Option<(u64, u64)> {
        let next = self.new_terms.get(self.new_terms.partition_point(|first| *first <= index));
        Some((self.term_at(index)?, next.map_or(self.last_index(), |first| first - 1)))
    }

    pub(super) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Replaces the entries from `index` on with this one. After a gap, the earlier entries are forgotten.
    fn replace_from(&mut self, index: u64, kept: ReconstructedEntry) {
        let place = index
            .checked_sub(self.base.saturating_add(1))
            .filter(|place| *place <= self.entries.len() as u64);
        match place {
            Some(_) => self.truncate_after(index.saturating_sub(1)),
            None => *self = ReconstructedLog { base: index.saturating_sub(1), ..ReconstructedLog::default() },
        }

        if self.entries.last().is_none_or(|last| last.term != kept.term) {
            self.new_terms.push(index);
        }
        self.entries.push(kept);
    }

    /// Removes the entries after `index`.
    fn truncate_after(&mut self, index: u64) {
        let kept = usize::try_from(index.saturating_sub(self.base)).unwrap_or(usize::MAX);
        self.entries.truncate(kept);
        self.new_terms.truncate(self.new_terms.partition_point(|first| *first <= index));
    }

    /// Applies a snapshot that ends at `last`. A log that already has that entry is kept.
    fn apply_snapshot(&mut self, last: IndexAndTerm) {
        let is_before = last.index < self.base || last.index == self.base && self.base_term.is_none();
        if !is_before && self.term_at(last.index) != Some(last.term) {
            *self = ReconstructedLog {
                base: last.index,
                base_term: Some(last.term),
                ..ReconstructedLog::default()
            };
        }
    }
}

/// A server's state at one moment, according to one file format.
#[derive(Clone, Debug, Default)]
pub(super) struct ReconstructedServer {
    pub(super) term: u64,
    pub(super) commit: u64,
    pub(super) log: ReconstructedLog,
    pub(super) log_end: Option<u64>,
    vote: Option<(u64, ServerIndex)>,
    pub(super) role: Option<ImportedRole>,
    leader: Option<(u64, ServerIndex)>,
    sources: StateFieldSourceFacts,
    /// Whether the server has crashed or left the cluster, and has not started since.
    pub(super) down: bool,
    /// The last term that the server logged itself.
    own_term: Option<u64>,
    /// Whether the server has had a configuration.
    is_member: bool,
    /// Whether the server has started, and not logged a term since.
    has_restarted: bool,
    /// The file of the server's last fact.
    file: Option<u32>,
}

/// A loss of persistent state across a restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PersistentStateRollback {
    /// The server restarted in a lower term.
    Term { was: u64, is: u64 },
    /// The server restarted without any data.
    Empty,
}

/// A field of [`ImportedServerState`], for looking up where its value comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ServerStateField {
    /// The server's currentTerm.
    Term,
    /// The server's role.
    Role,
    /// The leader of the server's term.
    Leader,
    /// The server's vote in its term.
    Vote,
    /// The index of the server's last entry.
    Last,
    /// The server's commitIndex.
    Commit,
}

impl ServerStateField {
    /// All fields, in the order of their declaration.
    pub const ALL: [ServerStateField; 6] = [
        ServerStateField::Term,
        ServerStateField::Role,
        ServerStateField::Leader,
        ServerStateField::Vote,
        ServerStateField::Last,
        ServerStateField::Commit,
    ];
}

/// For each field, the fact that its value comes from.
pub(super) type StateFieldSourceFacts = [Option<usize>; ServerStateField::ALL.len()];

impl ReconstructedServer {
    /// Returns the loss of state that this fact reveals, if any. In formats that record the disk, a lower
    /// term is a violation instead.
    pub(super) fn detect_rollback(&self, what: &LogFactKind) -> Option<PersistentStateRollback> {
        let was = self.own_term.filter(|term| *term > 0);
        match (what, what.own_term()) {
            _ if !self.has_restarted => None,
            (LogFactKind::LogEnd { index: 0 }, _) => {
                (was.is_some() || self.is_member).then_some(PersistentStateRollback::Empty)
            }
            (_, Some(0)) => was.map(|_| PersistentStateRollback::Empty),
            (_, Some(is)) => was.filter(|was| *was > is).map(|was| PersistentStateRollback::Term { was, is }),
            _ => None,
        }
    }

    /// Notes which fields a fact is about to set.
    fn note_sources(&mut self, what: &LogFactKind, number: usize) {
        let mut set = |field: ServerStateField| self.sources[field as usize] = Some(number);
        if what.proven_term().is_some_and(|term| term > self.term || self.term == 0) {
            set(ServerStateField::Term);
        }
        match what {
            LogFactKind::Role { .. } | LogFactKind::Follows { .. } => set(ServerStateField::Role),
            LogFactKind::Vote { .. } => set(ServerStateField::Vote),
            LogFactKind::Entry { .. } | LogFactKind::LogEnd { .. } => set(ServerStateField::Last),
            LogFactKind::Commit { index } | LogFactKind::Snapshot { last: IndexAndTerm { index, .. } }
                if *index >= self.commit =>
            {
                set(ServerStateField::Commit)
            }
            LogFactKind::Started => self.sources[ServerStateField::Commit as usize] = None,
            _ => {}
        }
    }

    /// Returns the index of the last log entry, if known.
    fn last_index(&self) -> Option<u64> {
        if self.log.is_empty() { self.log_end } else { Some(self.log.last_index()) }
    }

    fn apply(&mut self, fact: &LogFact, number: usize, system: ImportedLogFormat) {
        if self.detect_rollback(&fact.what).is_some() {
            *self = ReconstructedServer { file: self.file, ..ReconstructedServer::default() };
        }
        if let Some(term) = fact.what.own_term() {
            (self.own_term, self.has_restarted) = (Some(term), false);
        }
        self.has_restarted |= fact.what == LogFactKind::Started && !system.records_disk_state();
        self.is_member |= matches!(fact.what, LogFactKind::Voters { .. });

        self.note_sources(&fact.what, number);
        if let Some(term) = fact.what.proven_term().filter(|term| *term > self.term) {
            // A role does not carry over into a new term.
            (self.term, self.role) = (term, None);
        }

        match &fact.what {
            // After a restart, these are unknown until the server logs them again.
            LogFactKind::Started => {
                (self.commit, self.role, self.log_end, self.down) = (0, None, None, false)
            }
            LogFactKind::Crashed | LogFactKind::Left => self.down = true,
            LogFactKind::Role { role, term } => {
                self.role = Some(*role);
                if *role == ImportedRole::Leader {
                    self.leader = Some((*term, fact.server));
                }
            }
            LogFactKind::Follows { term, leader } => {
                (self.role, self.leader) = (Some(ImportedRole::Follower), Some((*term, *leader)));
            }
            LogFactKind::Vote { term, candidate, .. } => self.vote = Some((*term, *candidate)),
            LogFactKind::Snapshot { last } => {
                self.log.apply_snapshot(*last);
                self.commit = self.commit.max(last.index);
            }
            LogFactKind::Entry { last, content, kind } => {
                self.log.replace_from(
                    last.index,
                    ReconstructedEntry { term: last.term, content: *content, kind: *kind, fact: number },
                );
            }
            LogFactKind::LogEnd { index } => {
                self.log_end = Some(*index);
                self.log.truncate_after(*index);
            }
            LogFactKind::Commit { index } => self.commit = self.commit.max(*index),
            _ => {}
        }
    }
}

/// Steps through the facts of an imported log, and tracks each server's state.
///
/// A server has a separate state for each file format, because the order of facts is exact only within one
/// format.
pub(super) struct ClusterLogReplay<'a> {
    cluster_log: &'a ImportedClusterLog,
    leaders: BTreeMap<u64, ImportedLeader>,
    states: ReconstructedServers,
    /// For each server, whether it logs any term itself.
    logs_own_term: Vec<bool>,
    /// The groups into which the network is split.
    groups: &'a [Box<[ServerIndex]>],
    /// The number of facts replayed so far.
    next: usize,
}

pub(super) type ReconstructedServers = BTreeMap<(ServerIndex, ImportedLogFormat), ReconstructedServer>;

impl<'a> ClusterLogReplay<'a> {
    pub(super) fn of(cluster_log: &'a ImportedClusterLog) -> ClusterLogReplay<'a> {
        let mut logs_own_term = vec![false; cluster_log.servers.len()];
        for fact in &cluster_log.facts {
            logs_own_term[fact.server as usize] |= fact.what.own_term().is_some();
        }

        ClusterLogReplay {
            cluster_log,
            logs_own_term,
            leaders: cluster_log.leaders(),
            states: ReconstructedServers::new(),
            groups: &[],
            next: 0,
        }
    }

    /// Calls `see` with the next fact and its server's prior state, then applies the fact. Returns `false` at
    /// the end.
    pub(super) fn apply_next_fact(
        &mut self,
        see: &mut dyn FnMut(&ReconstructedServer, usize, &'a LogFact),
    ) -> bool {
        let Some(fact) = self.cluster_log.facts.get(self.next) else { return false };
        let file = &self.cluster_log.files[fact.file as usize];
        let state = self.states.entry((fact.server, file.system)).or_default();
        if state.file.replace(fact.file) != Some(fact.file) && file.follows_gap() {
            state.log = ReconstructedLog::default();
        }

        see(state, self.next, fact);
        state.apply(fact, self.next, file.system);

        // Infer the term of a server that has no file from what the others say about it.
        let hearsay = match fact.what {
            LogFactKind::Follows { term, leader } => Some((leader, term)),
            // These may be out of order with the peer's own lines.
            _ => {
                find_peer_term(self.cluster_log, fact).filter(|(peer, _)| !self.logs_own_term[*peer as usize])
            }
        };
        if let Some((peer, term)) = hearsay
            && !file.system.records_disk_state()
            && let state = self.states.entry((peer, file.system)).or_default()
            && state.own_term.is_none()
            && state.term < term
        {
            (state.term, state.sources[ServerStateField::Term as usize]) = (term, Some(self.next));
        }

        if let LogFactKind::Partition { groups } = &fact.what {
            self.groups = groups;
        }
        self.next += 1;
        true
    }

    fn of_server(
        &self,
        server: ServerIndex,
    ) -> impl Iterator<Item = (ImportedLogFormat, &ReconstructedServer)> {
        let all = self.states.range((server, ImportedLogFormat::FIRST)..=(server, ImportedLogFormat::LAST));
        all.map(|((_, system), state)| (*system, state))
    }

    fn logs(&self, server: ServerIndex) -> impl Iterator<Item = &ReconstructedServer> {
        self.of_server(server).filter(|(system, _)| system.reports_log_positions()).map(|(_, state)| state)
    }

    /// Whether a server is known to have crashed or left.
    pub(super) fn is_down(&self, server: ServerIndex) -> bool {
        self.of_server(server).any(|(_, state)| state.down)
    }

    /// Whether a file that records all of a server's votes has reached `term`.
    pub(super) fn has_every_vote(&self, server: ServerIndex, term: u64) -> bool {
        let has_votes = |system: ImportedLogFormat| {
            system.reports_log_positions() && system != ImportedLogFormat::PySyncObj
        };
        self.of_server(server).any(|(system, state)| has_votes(system) && state.term == term && term > 0)
    }

    /// Returns the index of a server's side of the partition, if the network is split.
    pub(super) fn partition_side(&self, server: ServerIndex) -> Option<usize> {
        self.groups.iter().position(|group| group.contains(&server))
    }

    /// Returns the leader of a term, if the facts so far reveal it.
    pub(super) fn leader_of(&self, term: u64) -> Option<&ImportedLeader> {
        self.leaders.get(&term).filter(|leader| leader.fact < self.next)
    }

    /// A server's log, if any of its entries are known.
    pub(super) fn log(&self, server: ServerIndex) -> Option<&ReconstructedLog> {
        self.logs(server).map(|state| &state.log).find(|log| !log.is_empty())
    }

    /// Combines all formats into the current known state of a server.
    pub(super) fn server_state(&self, server: ServerIndex) -> ImportedServerState {
        let own = || self.of_server(server).map(|(_, state)| state);
        let term = own().map(|state| state.term).max().unwrap_or(0);
        let of_term = |known: Option<(u64, ServerIndex)>| {
            known.filter(|(other, _)| *other == term).map(|(_, server)| server)
        };
        let role = own().filter(|state| state.term == term).find_map(|state| state.role);

        // A faulty cluster can have several leaders in a term, and a restarted server no longer leads.
        let has_restarted = own().any(|state| state.has_restarted);
        let leader = match self.leader_of(term) {
            _ if self.is_down(server) => None,
            _ if role == Some(ImportedRole::Leader) => Some(server),
            _ if let Some(followed) =
                own().find_map(|state| of_term(state.leader)).filter(|other| *other != server) =>
            {
                Some(followed)
            }
            Some(leader) if leader.server != server => Some(leader.server),
            // The leader's own file may end before its victory, or have lost that line to a compaction.
            Some(_) if matches!(role, None | Some(ImportedRole::Candidate)) && !has_restarted => Some(server),
            _ => None,
        };

        let role = role.filter(|_| leader != Some(server));
        let follows =
            leader.map(|leader| if leader == server { ImportedRole::Leader } else { ImportedRole::Follower });
        ImportedServerState {
            server,
            term,
            role: role.or(follows).filter(|_| !self.is_down(server)),
            leader,
            vote: own().find_map(|state| of_term(state.vote)),
            last: self.logs(server).find_map(ReconstructedServer::last_index),
            commit: self
                .logs(server)
                .filter(|state| state.sources[ServerStateField::Commit as usize].is_some())
                .map(|state| state.commit)
                .max(),
        }
    }

    /// Returns the facts from which each field of a server's current state is known.
    pub(super) fn sources(&self, server_state: &ImportedServerState) -> StateFieldSourceFacts {
        let ImportedServerState { server, term, .. } = *server_state;
        let own = || self.of_server(server).map(|(_, state)| state).filter(|state| state.term == term);
        let role = own().find(|state| state.role.is_some());
        let elected = server_state.leader.and(self.leaders.get(&term)).map(|leader| leader.fact);
        ServerStateField::ALL.map(|field| {
            let source = |state: &ReconstructedServer| state.sources[field as usize];
            match field {
                ServerStateField::Term => own().find_map(source),
                ServerStateField::Role => role.and_then(source).or(elected),
                ServerStateField::Leader => {
                    let leads = role.filter(|state| state.role == Some(ImportedRole::Leader));
                    leads.map_or(elected, |state| state.sources[ServerStateField::Role as usize])
                }
                ServerStateField::Vote => {
                    own().find(|state| state.vote.is_some_and(|vote| vote.0 == term)).and_then(source)
                }
                ServerStateField::Last => {
                    self.logs(server).find(|state| state.last_index().is_some()).and_then(source)
                }
                ServerStateField::Commit => {
                    self.logs(server).max_by_key(|state| state.commit).and_then(source)
                }
            }
        })
    }

    /// The terms and kinds of the last entries of a server's log, at most `most` of them.
    pub(super) fn last_entries(&self, server: ServerIndex, most: usize) -> Vec<(u64, ImportedEntryKind)> {
        let Some(log) = self.log(server) else {
            return Vec::new();
        };
        log.entries[log.entries.len().saturating_sub(most)..]
            .iter()
            .map(|kept| (kept.term, kept.kind))
            .collect()
    }
}

/// Calls `see` with each fact and its server's prior state. Returns the final states.
pub(super) fn replay<'a>(
    cluster_log: &'a ImportedClusterLog,
    mut see: impl FnMut(&ReconstructedServer, usize, &'a LogFact),
) -> ReconstructedServers {
    let mut replay = ClusterLogReplay::of(cluster_log);
    while replay.apply_next_fact(&mut see) {}
    replay.states
}

/// What is known of a server at one moment.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct ImportedServerState {
    /// The server that this state describes.
    pub server: ServerIndex,
    /// The server's currentTerm; 0 if unknown.
    pub term: u64,
    /// The server's role, if the files state it or name the term's leader.
    pub role: Option<ImportedRole>,
    /// The leader of the server's term.
    pub leader: Option<ServerIndex>,
    /// The candidate that the server voted for in its term.
    pub vote: Option<ServerIndex>,
    /// The index of the server's last entry.
    pub last: Option<u64>,
    /// The server's commitIndex.
    pub commit: Option<u64>,
}

/// Returns each server's known state at the end of the log.
#[must_use]
pub fn final_states(cluster_log: &ImportedClusterLog) -> Vec<ImportedServerState> {
    let mut replay = ClusterLogReplay::of(cluster_log);
    while replay.apply_next_fact(&mut |_, _, _| {}) {}
    (0..cluster_log.servers.len() as ServerIndex).map(|server| replay.server_state(server)).collect()
}

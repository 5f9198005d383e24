//! Finds the first moment in an imported log at which a goal, such as `leaders >= 2`, holds.
//!
//! A moment is the state after one record of a file, and each server is as its files last showed it. `docs/foreign-files.md` says
//! what is unknown then.

use super::cluster_log::{
    ImportedClusterLog, ImportedLogFormat, ImportedRole, LogFact, LogFactKind, ServerIndex,
};
use super::property_checks::{ImportedLogCheckKind, ImportedLogCheckResult, LogPropertyVerdict};
use super::server_state_reconstruction::{ClusterLogReplay, ServerStateField};
use serde::Serialize;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_check::Property;
use wavetank_check::goal::{
    Goal, PartialClusterState, PartialCommitInfo, PartialServerState, ThreeValuedGoalMonitor,
};
use wavetank_raft::{MAX_SERVERS, RoleName, ServerId, ServerSet};

/// The result of looking for a goal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct LogGoalSearchResult {
    /// The fact after which the goal is first known to hold, as an index into [`ImportedClusterLog::facts`].
    pub fact: Option<usize>,
    /// The number of earlier moments at which the goal is false.
    pub refuted: usize,
    /// The number of earlier moments at which the files can't decide the goal.
    pub undecided: usize,
    /// The goal's variables that were unknown at the undecided moments.
    pub missing: Vec<&'static str>,
}

impl LogGoalSearchResult {
    /// Describes the result in a sentence.
    #[must_use]
    pub fn sentence(&self, cluster_log: &ImportedClusterLog) -> LocalizedText {
        let undecided = self.undecided;
        let moments = self.undecided + self.refuted;
        let missing = all(self.missing.iter().map(|word| say!("goal-found", text = *word)));
        match self.fact.map(|fact| cluster_log.place(&cluster_log.facts[fact])) {
            Some(place) if undecided == 0 => say!("foreign-goal-holds", place),
            Some(place) => say!("foreign-goal-holds-by", place, missing),
            None if let Some(limit) = cluster_log.limit() => say!("foreign-goal-beyond", limit),
            None if undecided == 0 => say!("foreign-goal-never"),
            None => say!("foreign-goal-undecided", undecided, moments, missing),
        }
    }
}

/// Finds the first moment at which `goal` holds. `judgements` supply the violations, and S1 is the first of
/// [`ImportedClusterLog::servers`].
///
/// # Errors
/// When the log has no facts or too many servers, or lacks a server that the goal names.
pub fn find_goal(
    cluster_log: &ImportedClusterLog,
    judgements: &[ImportedLogCheckResult],
    goal: &Goal,
) -> Result<LogGoalSearchResult, String> {
    let servers = u8::try_from(cluster_log.servers.len()).ok().filter(|count| *count <= MAX_SERVERS);
    let servers = servers.ok_or_else(|| say!("foreign-goal-servers", most = u64::from(MAX_SERVERS)))?;
    if cluster_log.facts.is_empty() {
        return Err(say!("foreign-page-empty").into());
    }
    goal.fits(servers)?;

    let mut moment = LogGoalEvaluationState::first(cluster_log, judgements);
    let mut inquiry = ThreeValuedGoalMonitor::new(goal);
    let mut sought = LogGoalSearchResult::default();
    for record in cluster_log.facts.chunk_by(|one, next| (one.file, one.at) == (next.file, next.at)) {
        moment.apply_record(record);
        match inquiry.observe(&moment) {
            Some(true) => {
                sought.fact = Some(moment.happened - 1);
                break;
            }
            Some(false) => sought.refuted += 1,
            None => sought.undecided += 1,
        }
    }
    Ok(LogGoalSearchResult { missing: inquiry.missing().collect(), ..sought })
}

fn id(server: ServerIndex) -> Option<ServerId> {
    ServerId::new(u8::try_from(server + 1).ok()?)
}

/// The cluster's state after some prefix of the facts, against which a goal is evaluated.
struct LogGoalEvaluationState<'a> {
    cluster_log: &'a ImportedClusterLog,
    judgements: &'a [ImportedLogCheckResult],
    replay: ClusterLogReplay<'a>,
    happened: usize,
    servers: Vec<PartialServerState>,
    /// The highest term and commitIndex of any server so far.
    term: u64,
    commit: u64,
    /// The committed entries whose terms are known, by index.
    commits: Vec<(u64, PartialCommitInfo)>,
}

impl<'a> LogGoalEvaluationState<'a> {
    fn first(
        cluster_log: &'a ImportedClusterLog,
        judgements: &'a [ImportedLogCheckResult],
    ) -> LogGoalEvaluationState<'a> {
        let replay = ClusterLogReplay::of(cluster_log);
        let servers = vec![PartialServerState::default(); cluster_log.servers.len()];
        LogGoalEvaluationState {
            cluster_log,
            judgements,
            replay,
            happened: 0,
            servers,
            term: 0,
            commit: 0,
            commits: Vec::new(),
        }
    }

    fn apply_record(&mut self, record: &[LogFact]) {
        for fact in record {
            self.replay.apply_next_fact(&mut |_, _, _| {});
            self.term = self.term.max(fact.what.proven_term().unwrap_or(0));
            match &fact.what {
                LogFactKind::Commit { index } if self.cluster_log.system_of(fact).reports_log_positions() => {
                    self.commit(fact.server, *index)
                }
                LogFactKind::Snapshot { last } => self.commit(fact.server, last.index),
                LogFactKind::Voters { voters } => {
                    let voters: ServerSet = voters.iter().copied().filter_map(id).collect();
                    self.servers[fact.server as usize].voters = Some(voters);
                }
                _ => {}
            }
        }

        self.happened += record.len();
        for server in 0..self.servers.len() {
            let acts = record.iter().any(|fact| fact.server as usize == server);
            self.servers[server] = self.known_server_state(server as ServerIndex, acts);
        }
    }

    fn commit(&mut self, server: ServerIndex, upto: u64) {
        let state = self.replay.server_state(server);
        // A follower may learn of a commit many terms later.
        let within = (state.role == Some(ImportedRole::Leader)).then_some(state.term);
        if let Some(log) = self.replay.log(server) {
            let new = (self.commit.max(log.base)..upto.min(log.last_index())).map(|before| before + 1);
            self.commits.extend(new.map(|index| {
                (index, PartialCommitInfo { happened: Some(true), of: log.term_at(index), within })
            }));
        }
        self.commit = self.commit.max(upto);
    }

    /// Returns the known state of a server. `acts` says whether the last record is about that server.
    fn known_server_state(&self, server: ServerIndex, acts: bool) -> PartialServerState {
        let state = self.replay.server_state(server);
        let sources = self.replay.sources(&state);
        let is_known = |field: ServerStateField| sources[field as usize].is_some();

        // Only these formats report every crash. In others, a crashed server is merely silent.
        let watched = matches!(
            self.cluster_log.system,
            ImportedLogFormat::Tester
                | ImportedLogFormat::Tlc
                | ImportedLogFormat::TlcJson
                | ImportedLogFormat::Itf
        );
        let down = self.replay.is_down(server);
        let up = if down { Some(false) } else { (watched || acts).then_some(true) };
        // A server in an older term may have crashed. A record of its own disproves that only if all records have one true order.
        let current = watched
            || state.term == self.term
            || acts && self.cluster_log.system == ImportedLogFormat::EtcdTrace;
        let has_votes = self.replay.has_every_vote(server, state.term);

        PartialServerState {
            up,
            role: if down {
                Some(None)
            } else {
                state.role.filter(|_| current).map(RoleName::from).map(Some)
            },
            term: is_known(ServerStateField::Term).then_some(state.term),
            vote: state.vote.map(id).or(has_votes.then_some(None)),
            leader: if down { Some(None) } else { state.leader.filter(|_| current).map(id) },
            last: state.last,
            commit: state.commit.filter(|_| is_known(ServerStateField::Commit)),
            voters: self.servers[server as usize].voters,
        }
    }
}

impl PartialClusterState for LogGoalEvaluationState<'_> {
    fn servers(&self) -> &[PartialServerState] {
        &self.servers
    }

    fn stretch(&self, id: ServerId, index: u64) -> Option<(u64, u64)> {
        self.replay.log(id.slot() as ServerIndex)?.same_term_range(index)
    }

    fn leader_of(&self, term: u64) -> Option<Option<ServerId>> {
        let unreached = self.cluster_log.system.reports_terms() && term > self.term;
        self.replay.leader_of(term).map(|leader| id(leader.server)).or(unreached.then_some(None))
    }

    fn committed(&self, index: u64) -> PartialCommitInfo {
        let has_commits = self.cluster_log.files.iter().any(|file| file.system.reports_log_positions());
        match self.commits.binary_search_by_key(&index, |(index, _)| *index) {
            Ok(place) => self.commits[place].1,
            _ if (1..=self.commit).contains(&index) => {
                PartialCommitInfo { happened: Some(true), ..PartialCommitInfo::default() }
            }
            _ if has_commits => PartialCommitInfo { happened: Some(false), of: Some(0), within: Some(0) },
            _ => PartialCommitInfo::default(),
        }
    }

    fn violated(&self, property: Property) -> Option<bool> {
        let judgement =
            self.judgements.iter().find(|one| one.question == ImportedLogCheckKind::Property(property))?;
        match judgement.verdict {
            LogPropertyVerdict::Held => Some(false),
            LogPropertyVerdict::Violated => Some(judgement.facts.iter().all(|fact| *fact < self.happened)),
            LogPropertyVerdict::Unknown => None,
        }
    }
}

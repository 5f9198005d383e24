//! Summarises an imported log as its key events: elections, leaders, commits and restarts. Duplicates are
//! reported once.

use super::cluster_log::{
    ClockCorrection, ImportedClusterLog, ImportedLogFormat, ImportedRole, IndexAndTerm, LogFact, LogFactKind,
    ServerIndex, place,
};
use super::election_causes::{
    ENTERING_CANDIDATE, ENTERING_FOLLOWER, ENTERING_LEADER, ExpectedEventAfterCause, KnownElectionCause,
    find_peer, has_lost_itself, server_remark,
};
use super::rollbacks::find_rollbacks;
use super::server_state_reconstruction::{ReconstructedServer, replay};
use std::collections::{BTreeMap, BTreeSet};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_base::spelling::printable;

/// The maximum number of rollbacks listed in the notes.
const ROLLBACKS_SHOWN: usize = 5;
/// The maximum number of damaged files that are named when the files yield no term.
const DAMAGE_SHOWN: usize = 10;

/// A key event of an imported log, described in a sentence.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ImportedKeyEvent {
    /// The last fact that the sentence covers, as an index into [`ImportedClusterLog::facts`].
    pub fact: usize,
    /// The description of the event.
    pub sentence: LocalizedText,
}

/// Returns all key events of an imported log.
#[must_use]
pub fn key_events(cluster_log: &ImportedClusterLog) -> Vec<ImportedKeyEvent> {
    first_and_last_key_events(cluster_log, usize::MAX).0
}

/// Returns the first and the last `kept` key events, and the number omitted between them. Omitted events take
/// no memory.
#[must_use]
pub fn first_and_last_key_events(
    cluster_log: &ImportedClusterLog,
    kept: usize,
) -> (Vec<ImportedKeyEvent>, usize) {
    let (reported, started, configurations, trying) = Default::default();
    let mut teller = KeyEventCollector {
        cluster_log,
        lines: Vec::new(),
        left_out: 0,
        reported,
        started,
        configurations,
        campaigning: trying,
        last_leader: None,
        pre_vote_denials: BTreeSet::new(),
        cause: None,
        commit: 0,
        commit_streak: None,
    };

    let leaders = cluster_log.leaders();
    let by_votes: BTreeSet<usize> = wavetank_base::collections::collect_by_insertion(
        leaders.values().filter(|leader| leader.by_votes).map(|leader| leader.fact),
    );

    replay(cluster_log, |state, number, fact| {
        if by_votes.contains(&number)
            && let LogFactKind::Entry { last: IndexAndTerm { term, .. }, .. } = fact.what
        {
            let leader = cluster_log.name(leaders[&term].server);
            teller.line(number, say!("foreign-led-by-votes", leader, term));
        }
        teller.add_fact(state, number, fact);
        if teller.lines.len() > kept.saturating_mul(4) {
            teller.shorten(kept);
        }
    });

    teller.shorten(kept);
    (teller.lines, teller.left_out)
}

struct KeyEventCollector<'a> {
    cluster_log: &'a ImportedClusterLog,
    lines: Vec<ImportedKeyEvent>,
    left_out: usize,
    /// The events reported so far. Several files and servers may mention the same one.
    reported: BTreeSet<ReportedEventKey>,
    started: BTreeSet<ServerIndex>,
    configurations: ReportedConfigurationTracker<'a>,
    /// The servers whose attempt to be elected has not ended yet.
    campaigning: BTreeSet<ServerIndex>,
    /// The server that was last seen as a leader.
    last_leader: Option<ServerIndex>,
    /// The voter and the candidate of each PreVote that the voter has logged as denied.
    pre_vote_denials: BTreeSet<(ServerIndex, ServerIndex)>,
    /// The reason given in the last line, if any: its server, its expected consequence and its text.
    cause: Option<(ServerIndex, ExpectedEventAfterCause, LocalizedText)>,
    /// The highest commitIndex of any server so far.
    commit: u64,
    /// If the last line is a commit, its server and first index.
    commit_streak: Option<(ServerIndex, u64)>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum ReportedEventKey {
    Left(ServerIndex),
    Election(ServerIndex, u64),
    Vote(ServerIndex, u64, ServerIndex),
    Refusal(ServerIndex, u64, ServerIndex),
    PreVote(ServerIndex, u64, ServerIndex, bool),
    Leader(u64, ServerIndex),
}

/// Decides when to report a configuration: when the first server enters it, and again if the cluster returns
/// to it.
#[derive(Default)]
struct ReportedConfigurationTracker<'a> {
    /// Each server's current configuration in each file format.
    current: BTreeMap<(ServerIndex, ImportedLogFormat), &'a [ServerIndex]>,
    entered: BTreeMap<(ServerIndex, ImportedLogFormat, &'a [ServerIndex]), u32>,
    reported: BTreeSet<(&'a [ServerIndex], u32)>,
}

impl<'a> ReportedConfigurationTracker<'a> {
    fn should_report(
        &mut self,
        server: ServerIndex,
        system: ImportedLogFormat,
        voters: &'a [ServerIndex],
    ) -> bool {
        if self.current.insert((server, system), voters) == Some(voters) {
            return false;
        }
        let times = self.entered.entry((server, system, voters)).or_default();
        *times += 1;
        self.reported.insert((voters, *times))
    }
}

impl<'a> KeyEventCollector<'a> {
    fn shorten(&mut self, kept: usize) {
        let end = self.lines.len().saturating_sub(kept);
        self.left_out += self.lines.drain(kept.min(end)..end).count();
    }

    fn line(&mut self, fact: usize, sentence: LocalizedText) {
        (self.commit_streak, self.cause) = (None, None);
        self.lines.push(ImportedKeyEvent { fact, sentence });
    }

    /// Merges the previous line into the sentence `event`, if that line gave the reason for it.
    fn with_cause(
        &mut self,
        server: ServerIndex,
        consequence: ExpectedEventAfterCause,
        event: LocalizedText,
    ) -> LocalizedText {
        match self.cause.take_if(|cause| (cause.0, cause.1) == (server, consequence)) {
            Some((.., cause)) => {
                self.lines.pop();
                say!("foreign-because", event, cause)
            }
            None => event,
        }
    }

    /// Reports a server's log message that was kept as text: a reason, or a change of role without a
    /// confirmed term.
    fn add_server_remark(
        &mut self,
        state: &ReconstructedServer,
        number: usize,
        server: ServerIndex,
        words: &str,
    ) {
        let name = self.cluster_log.name(server);
        let sentence = if let Some(term) = words.strip_prefix(ENTERING_CANDIDATE) {
            self.campaigning.insert(server);
            let term = term.trim_start_matches(": term=");
            let attempt = say!("foreign-tries", server = name, has_term = !term.is_empty(), term);
            self.with_cause(server, ExpectedEventAfterCause::Election, attempt)
        } else if words == ENTERING_LEADER {
            self.campaigning.remove(&server);
            say!("foreign-leads-unknown-term", server = name)
        } else if words == ENTERING_FOLLOWER {
            let Some(sentence) = self.follows_again(server) else { return };
            sentence
        } else if has_lost_itself(words) {
            return;
        } else if let Some(known) = KnownElectionCause::from_log_message(words) {
            if known.is_higher_term()
                && state.role == Some(ImportedRole::Follower)
                && !self.campaigning.contains(&server)
            {
                return;
            }
            if self.is_told_by_peer(known, server, words) {
                return;
            }
            let cause = known.describe(self.cluster_log, words);
            self.line(number, say!("foreign-states-cause", server = name, cause = cause.clone()));
            // etcd's followers log a higher term too, so a server of unknown role may not be stepping down.
            let may_follow = known.is_higher_term()
                && state.role.is_none()
                && self.cluster_log.system == ImportedLogFormat::EtcdLog;
            self.cause = (!may_follow).then_some((server, known.2, cause));
            return;
        } else {
            return;
        };
        self.line(number, sentence);
    }

    /// Whether a server's message only repeats what the log of the peer that it names has shown.
    fn is_told_by_peer(&self, known: &KnownElectionCause, server: ServerIndex, words: &str) -> bool {
        let Some(peer) = find_peer(words).and_then(|peer| self.cluster_log.find_server(peer)) else {
            return false;
        };
        if known.is_following() {
            return self.last_leader == Some(peer);
        }
        known.is_denied_pre_vote() && self.pre_vote_denials.contains(&(peer, server))
    }

    /// The sentence for a server that becomes a follower, if that ends an attempt or has a cause.
    fn follows_again(&mut self, server: ServerIndex) -> Option<LocalizedText> {
        let has_cause =
            matches!(self.cause, Some((own, ExpectedEventAfterCause::SteppingDown, _)) if own == server);
        let has_tried = self.campaigning.remove(&server);
        let sentence = say!("foreign-follows-again", server = self.cluster_log.name(server), has_tried);
        (has_tried || has_cause)
            .then(|| self.with_cause(server, ExpectedEventAfterCause::SteppingDown, sentence))
    }

    fn add_fact(&mut self, state: &ReconstructedServer, number: usize, fact: &'a LogFact) {
        let cluster_log = self.cluster_log;
        let server = cluster_log.name(fact.server);
        if let Some(rollback) = state.detect_rollback(&fact.what) {
            // After a rollback the same terms recur, so report their events again.
            self.reported.clear();
            self.line(number, rollback.describe(cluster_log, fact.server));
        }
        if let Some(words) = server_remark(cluster_log, fact) {
            return self.add_server_remark(state, number, fact.server, words);
        }
        if matches!(fact.what, LogFactKind::Started | LogFactKind::Role { role: ImportedRole::Leader, .. }) {
            self.campaigning.remove(&fact.server);
        }
        self.last_leader = fact.leader().map(|(_, leader)| leader).or(self.last_leader);
        if let LogFactKind::PreVote { candidate, granted: false, .. } = fact.what {
            self.pre_vote_denials.insert((fact.server, candidate));
        }

        let sentence = match &fact.what {
            LogFactKind::Started => match self.started.insert(fact.server) && !state.down {
                true => say!("foreign-starts", server),
                false => say!("foreign-starts-again", server),
            },
            LogFactKind::Role { role: ImportedRole::Candidate, term }
                if self.reported.insert(ReportedEventKey::Election(fact.server, *term)) =>
            {
                // Only hashicorp/raft needs this. Other logs go on to name the winner of the election.
                if cluster_log.system == ImportedLogFormat::Hashicorp {
                    self.campaigning.insert(fact.server);
                }
                self.with_cause(
                    fact.server,
                    ExpectedEventAfterCause::Election,
                    say!("foreign-election", server, term = term.to_string()),
                )
            }
            LogFactKind::Role { role: ImportedRole::PreCandidate, term } => {
                let term = term.saturating_add(1).to_string();
                say!("foreign-tries", server, has_term = true, term)
            }
            LogFactKind::Role { role: ImportedRole::Leader, term }
                if self.reported.insert(ReportedEventKey::Leader(*term, fact.server)) =>
            {
                say!("foreign-leads", server, term = term.to_string())
            }
            LogFactKind::Role { role: ImportedRole::Follower, term }
                if state.role == Some(ImportedRole::Leader)
                    && (state.term == *term
                        || self.cause.as_ref().is_some_and(|cause| cause.0 == fact.server)) =>
            {
                let sentence = say!("foreign-steps-down", server, term = state.term.to_string());
                self.with_cause(fact.server, ExpectedEventAfterCause::SteppingDown, sentence)
            }
            LogFactKind::Role { role: ImportedRole::Follower, .. } => {
                let Some(sentence) = self.follows_again(fact.server) else { return };
                sentence
            }
            LogFactKind::Follows { term, leader }
                if self.reported.insert(ReportedEventKey::Leader(*term, *leader)) =>
            {
                say!("foreign-follows", server, term = term.to_string(), leader = cluster_log.name(*leader))
            }
            LogFactKind::Vote { term, candidate, .. }
                if *candidate != fact.server
                    && self.reported.insert(ReportedEventKey::Vote(fact.server, *term, *candidate)) =>
            {
                say!(
                    "foreign-votes",
                    server,
                    term = term.to_string(),
                    candidate = cluster_log.name(*candidate)
                )
            }
            LogFactKind::Refused { term, candidate }
                if self.reported.insert(ReportedEventKey::Refusal(fact.server, *term, *candidate)) =>
            {
                let sentence = say!(
                    "foreign-refuses",
                    server,
                    term = term.to_string(),
                    candidate = cluster_log.name(*candidate)
                );
                self.with_cause(fact.server, ExpectedEventAfterCause::Refusal, sentence)
            }
            LogFactKind::PreVote { term, candidate, granted }
                if self.reported.insert(ReportedEventKey::PreVote(
                    fact.server,
                    *term,
                    *candidate,
                    *granted,
                )) =>
            {
                let candidate = cluster_log.name(*candidate);
                let sentence =
                    say!("foreign-pre-vote", granted = *granted, server, term = term.to_string(), candidate);
                self.with_cause(fact.server, ExpectedEventAfterCause::Refusal, sentence)
            }
            LogFactKind::Entry { last, content, .. } => {
                let old =
                    state.log.at(last.index).filter(|old| (old.term, old.content) != (last.term, *content));
                let Some(old) = old else { return };
                // Replacing committed entries is reported separately, as a violation.
                let from = last.index;
                let to = state.log.last_index();
                let was = old.term;
                say!("foreign-replaces", server, count = (to - from).saturating_add(1), from, to, was)
            }
            // Other systems mention only now and then what has long been committed.
            LogFactKind::Commit { index }
                if *index > self.commit && cluster_log.system_of(fact).reports_log_positions() =>
            {
                // Entries before the log's beginning were committed in files that were not supplied.
                if !state.log.is_empty() && self.commit < state.log.base {
                    (self.commit, self.commit_streak) = (state.log.base.min(*index), None);
                }
                if *index > self.commit {
                    self.report_commit(number, fact.server, *index);
                }
                return;
            }
            LogFactKind::Snapshot { last } => {
                self.commit = self.commit.max(last.index);
                return;
            }
            LogFactKind::Voters { voters }
                if self.configurations.should_report(fact.server, cluster_log.system_of(fact), voters) =>
            {
                let voters = all(voters.iter().map(|voter| cluster_log.name(*voter)));
                say!("foreign-voters", server, voters)
            }
            LogFactKind::Transfer { to } => say!("foreign-transfers", server, to = cluster_log.name(*to)),
            LogFactKind::Left if self.reported.insert(ReportedEventKey::Left(fact.server)) => {
                say!("foreign-leaves", server)
            }
            LogFactKind::Crashed => say!("foreign-crashes", server),
            LogFactKind::Partition { groups } => partition(cluster_log, groups),
            LogFactKind::Remark { text } => say!("foreign-remark", text = printable(text).as_ref()),
            LogFactKind::Event { text, .. } => say!("foreign-event", server, text = printable(text).as_ref()),
            _ => return,
        };
        self.line(number, sentence);
    }

    /// Reports a commit, merging consecutive commits of one server into one line.
    fn report_commit(&mut self, number: usize, server: ServerIndex, index: u64) {
        let from = match self.commit_streak {
            Some((same, from)) if same == server => {
                self.lines.pop();
                from
            }
            _ => self.commit + 1,
        };
        self.commit = index;
        let sentence = say!(
            "foreign-commits",
            server = self.cluster_log.name(server),
            count = index - from + 1,
            from,
            to = index
        );
        self.line(number, sentence);
        self.commit_streak = Some((server, from));
    }
}

fn partition(cluster_log: &ImportedClusterLog, groups: &[Box<[ServerIndex]>]) -> LocalizedText {
    let names =
        |group: &[ServerIndex]| group.iter().map(|server| cluster_log.name(*server)).collect::<Vec<_>>();
    match groups {
        [] => say!("foreign-heals"),
        _ => say!(
            "foreign-splits",
            groups = all(groups.iter().map(|group| format!("[{}]", names(group).join(", "))))
        ),
    }
}

/// Returns caveats about an imported log: what its format can't show, which clocks were corrected, and which
/// servers lost data.
#[must_use]
pub fn notes(cluster_log: &ImportedClusterLog) -> Vec<LocalizedText> {
    let has = |system| cluster_log.files.iter().any(|file| file.system == system);
    let unseen = match has(ImportedLogFormat::EtcdWal) && has(ImportedLogFormat::EtcdLog) {
        true => say!("foreign-unseen-by-both"),
        false => say!("foreign-unseen", system = cluster_log.system.message_key()),
    };
    let clock = |shift: &ClockCorrection| {
        let by = LocalizedTextArgument::Time(shift.by_us.unsigned_abs());
        say!("foreign-clock", server = cluster_log.name(shift.server), by)
    };
    let rollbacks = find_rollbacks(cluster_log).into_iter().take(ROLLBACKS_SHOWN).map(|(fact, rollback)| {
        let fact = &cluster_log.facts[fact];
        say!(
            "foreign-rollback-note",
            cause = rollback.describe(cluster_log, fact.server),
            place = cluster_log.place(fact)
        )
    });

    cluster_log
        .limit()
        .into_iter()
        .map(|limit| say!("foreign-limit-note", limit))
        .chain([unseen])
        .chain(cluster_log.clocks.iter().map(clock))
        .chain(rollbacks)
        .collect()
}

/// Returns an error message with the files' names and advice if the logs say nothing about Raft. Such files
/// must never pass the checks.
#[must_use]
pub fn nothing_read(cluster_logs: &[ImportedClusterLog]) -> Option<LocalizedText> {
    let is_start = |fact: &LogFact| {
        matches!(
            fact.what,
            LogFactKind::Started | LogFactKind::Voters { .. } | LogFactKind::LogEnd { index: 0 }
        )
    };
    let says_something = |cluster_log: &ImportedClusterLog| {
        !cluster_log.facts.iter().all(|fact| is_start(fact) || server_remark(cluster_log, fact).is_some())
            || !find_rollbacks(cluster_log).is_empty()
    };
    if cluster_logs.iter().any(says_something) {
        return None;
    }

    let files = || cluster_logs.iter().flat_map(|cluster_log| &cluster_log.files);
    // A file is listed in each of its clusters.
    let mut names_by_format: BTreeMap<String, (ImportedLogFormat, BTreeSet<&str>)> = BTreeMap::new();
    for file in files() {
        let key = file.system.message_key();
        names_by_format.entry(key).or_insert((file.system, BTreeSet::new())).1.insert(&file.name);
    }

    let reasons = names_by_format.into_iter().map(|(system, (format, names))| {
        say!("foreign-nothing-read", files = all(names), kind = format.file(), system)
    });
    let Some(why) = reasons.reduce(|first, second| say!("foreign-two-reasons", first, second)) else {
        return Some(say!("foreign-no-files"));
    };

    let damage = files().filter_map(|file| {
        let damage = file.damage.first()?;
        Some(say!("foreign-damage", place = place(file, damage.at), what = damage.what.clone()))
    });
    Some(damage.take(DAMAGE_SHOWN).fold(why, |why, line| say!("foreign-but-says", why, line)))
}

/// Whether a server says what it did or why. That is worth telling even if [`nothing_read`] allows no verdict.
#[must_use]
pub fn has_server_remarks(cluster_log: &ImportedClusterLog) -> bool {
    cluster_log.facts.iter().any(|fact| server_remark(cluster_log, fact).is_some())
}

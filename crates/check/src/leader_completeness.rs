//! Leader Completeness (Figure 3, §5.4): if a log entry is committed in a given term, then that entry
//! will be present in the logs of the leaders for all higher-numbered terms.

use super::ViolationDraft;
use super::election_safety::ElectionSafetyChecker;
use super::segmented_vec::SegmentedVec;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::{describe_entry, describe_log_at, server_label};
use wavetank_base::i18n::say;
use wavetank_raft::{Entry, Index, Log, Node, ServerId, Term};
use wavetank_sim::EventId;

/// Remembers every committed entry, and the term in which it was committed.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaderCompletenessChecker {
    /// The first commit at each log index.
    committed: SegmentedVec<CommittedEntryRecord>,
    /// Each term in which entries were committed, with the last index committed in it.
    commit_terms: SegmentedVec<(Term, Index)>,
}

/// A committed entry, with the server, term and event that first committed it.
#[derive(Clone, Debug)]
pub(super) struct CommittedEntryRecord {
    pub(super) entry: Entry,
    pub(super) by: ServerId,
    pub(super) in_term: Term,
    pub(super) event: EventId,
}

impl CommittedEntryRecord {
    /// Whether `log` has this entry at `index`. Compacted entries are assumed to match, except that the
    /// snapshot's last term is compared.
    pub(super) fn is_in(&self, log: &Log, index: Index) -> bool {
        match log.get(index) {
            Some(entry) => *entry == self.entry,
            None if index == log.base_index() => log.term_at(index) == Some(self.entry.term),
            None => index < log.base_index(),
        }
    }

    #[cold]
    fn missing_finding(&self, node: &Node, index: Index, leaders: &ElectionSafetyChecker) -> ViolationDraft {
        let CommittedEntryRecord { entry: lost, by, in_term, event } = self;
        let (leader, term) = (node.id(), node.term());
        let (of_term, in_term) = (lost.term, *in_term);
        let sentence = say!("property-leader-lacks", leader, term, index, of_term, by = *by, in_term);

        let finding = ViolationDraft::new([*by, leader], sentence).at(index);
        let finding = finding.caused_by([*event]).caused_by(leaders.election_event(leader, term));
        finding
            .value(say!("property-fact-committed"), describe_entry(lost))
            .value(server_label(leader), describe_log_at(node.log(), index))
    }
}

impl LeaderCompletenessChecker {
    /// Records the entries that this server is the first to commit. Returns whether there were any.
    pub(super) fn record_commits(&mut self, look: &ServerBeforeAndAfter) -> bool {
        if look.now.commit <= self.committed() {
            return false;
        }

        let log = look.node.log();
        let known = self.committed();
        while self.committed() < look.now.commit
            && let Some(entry) = log.get(self.committed().next())
        {
            let (by, in_term, event) = (look.id, look.now.term, look.event);
            self.committed.push(CommittedEntryRecord { entry: entry.clone(), by, in_term, event });
        }

        let upto = self.committed();
        if upto > known {
            if self.commit_terms.last().is_some_and(|(term, _)| *term == look.now.term) {
                self.commit_terms.pop();
            }
            self.commit_terms.push((look.now.term, upto));
        }
        upto > known
    }

    /// Checks a newly elected leader, or all leaders if `new_commit` says that this step committed a new
    /// entry.
    pub(super) fn check(
        &self,
        look: &ServerBeforeAndAfter,
        new_commit: bool,
        leaders: &ElectionSafetyChecker,
    ) -> Option<ViolationDraft> {
        let found = if new_commit {
            let servers = look.world.servers().iter().filter(|server| server.up);
            servers.map(|server| &server.node).find_map(|node| self.missing_from_leader(node))
        } else if look.newly_leads() {
            self.missing_from_leader(look.node)
        } else {
            None
        };
        found.map(|(node, index, committed)| committed.missing_finding(node, index, leaders))
    }

    /// If `node` is a leader, finds an entry committed in an earlier term that it lacks. By Log Matching, it
    /// has them all if it has the last one.
    fn missing_from_leader<'a>(&self, node: &'a Node) -> Option<(&'a Node, Index, &CommittedEntryRecord)> {
        if !node.is_leader() {
            return None;
        }

        let last = self.last_before(node.term())?;
        if self.get(last)?.is_in(node.log(), last) {
            return None;
        }

        let earlier = |committed: &CommittedEntryRecord| committed.in_term < node.term();
        self.first_lacking(node.log(), earlier).map(|(index, committed)| (node, index, committed))
    }

    /// Returns the first committed entry that satisfies `predicate` and is missing from `log`.
    pub(super) fn first_lacking(
        &self,
        log: &Log,
        predicate: impl Fn(&CommittedEntryRecord) -> bool,
    ) -> Option<(Index, &CommittedEntryRecord)> {
        let lacking =
            |(index, one): &(Index, &CommittedEntryRecord)| predicate(one) && !one.is_in(log, *index);
        (1..).map(Index).zip(self.committed.iter()).find(lacking)
    }

    /// The last index that was committed in a term before this one.
    fn last_before(&self, term: Term) -> Option<Index> {
        // Search backwards, since the answer is usually among the last two. The terms are ascending unless a
        // rule is off.
        let mut n = self.commit_terms.len();
        while let Some((in_term, last)) = self.commit_terms.get(n) {
            if *in_term < term {
                return Some(*last);
            }
            n -= 1;
        }
        None
    }

    pub(super) fn get(&self, index: Index) -> Option<&CommittedEntryRecord> {
        self.committed.get(index.0)
    }

    pub(super) fn committed(&self) -> Index {
        Index(self.committed.len())
    }
}

//! Determines the leader of each term in an imported log, from explicit statements or by counting votes.

use super::cluster_log::{
    ImportedClusterLog, ImportedFile, ImportedLeader, IndexAndTerm, LogFact, LogFactKind, ServerIndex,
};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default)]
pub(super) struct LeadersByTerm(BTreeMap<u64, ImportedLeader>);

/// The votes for one candidate in one term.
#[derive(Default)]
struct VoteTally<'a> {
    voters: BTreeSet<ServerIndex>,
    /// Each voter's configuration when it voted. If its log begins later, its first configuration in that
    /// term.
    configurations: BTreeMap<ServerIndex, &'a [ServerIndex]>,
}

impl VoteTally<'_> {
    /// Whether the votes are a majority of the candidate's configuration or, if that is unknown, of every
    /// voter's.
    fn is_won(&self, candidate: ServerIndex) -> bool {
        let is_majority = |all: &&[ServerIndex]| {
            all.iter().filter(|voter| self.voters.contains(voter)).count() > all.len() / 2
        };
        match self.configurations.get(&candidate) {
            Some(own) => is_majority(own),
            None => !self.configurations.is_empty() && self.configurations.values().all(is_majority),
        }
    }
}

impl LeadersByTerm {
    /// The first leader that is named for each term. A term for which none is named, as in the write-ahead logs of etcd, was led by
    /// the candidate for whom a majority voted, if there are entries of that term.
    pub(super) fn from_facts<'a>(
        facts: impl Iterator<Item = &'a LogFact> + Clone,
        files: &[ImportedFile],
    ) -> LeadersByTerm {
        let mut leaders = BTreeMap::new();
        for (at, fact) in facts.clone().enumerate() {
            if let Some((term, server)) = fact.leader() {
                leaders.entry(term).or_insert(ImportedLeader { server, fact: at, by_votes: false });
            }
        }

        let elections = tally_persisted_votes(facts.clone(), files);
        let mut tried = BTreeSet::new();
        for (at, fact) in facts.enumerate() {
            let LogFactKind::Entry { last: IndexAndTerm { term, .. }, .. } = fact.what else { continue };
            if !leaders.contains_key(&term) && tried.insert(term) {
                let mut candidates = elections.range((term, 0)..=(term, ServerIndex::MAX));
                let winner = candidates.find(|((_, candidate), election)| election.is_won(*candidate));
                leaders.extend(winner.map(|((_, server), _)| {
                    (term, ImportedLeader { server: *server, fact: at, by_votes: true })
                }));
            }
        }
        LeadersByTerm(leaders)
    }

    /// Whether that server leads that term.
    pub(super) fn leads(&self, server: ServerIndex, term: u64) -> bool {
        self.0.get(&term).is_some_and(|leader| leader.server == server)
    }
}

/// A server's configuration and vote after the facts read so far.
#[derive(Default)]
struct ServerConfigurationAndVote<'a> {
    configuration: Option<&'a [ServerIndex]>,
    /// The term and candidate, if the server has voted in its current term.
    vote: Option<(u64, ServerIndex)>,
    file: Option<u32>,
}

/// The votes that are on the servers' disks, by term and candidate.
fn tally_persisted_votes<'a>(
    facts: impl Iterator<Item = &'a LogFact>,
    files: &[ImportedFile],
) -> BTreeMap<(u64, ServerIndex), VoteTally<'a>> {
    let mut elections: BTreeMap<_, VoteTally> = BTreeMap::new();
    let mut servers: BTreeMap<ServerIndex, ServerConfigurationAndVote> = BTreeMap::new();
    for fact in facts.filter(|fact| files[fact.file as usize].system.records_disk_state()) {
        let voter = servers.entry(fact.server).or_default();
        if voter.file.replace(fact.file) != Some(fact.file) && files[fact.file as usize].follows_gap() {
            (voter.configuration, voter.vote) = (None, None);
        }
        match &fact.what {
            LogFactKind::Term { .. } => voter.vote = None,
            LogFactKind::Voters { voters } => voter.configuration = Some(voters),
            LogFactKind::Vote { term, candidate, .. } => voter.vote = Some((*term, *candidate)),
            _ => continue,
        }

        let Some(vote @ (_, candidate)) = voter.vote else { continue };
        let election = elections.entry(vote).or_default();
        // Whoever asks for a vote has voted for itself (§5.2).
        election.voters.extend([fact.server, candidate]);
        if let Some(configuration) = voter.configuration {
            election.configurations.entry(fact.server).or_insert(configuration);
        }
    }
    elections
}

impl ImportedClusterLog {
    /// The leaders by term: the first that is named for each term, or shown by votes.
    #[must_use]
    pub fn leaders(&self) -> BTreeMap<u64, ImportedLeader> {
        LeadersByTerm::from_facts(self.facts.iter(), &self.files).0
    }
}

//! Durable Commit (§5.4, D10.2.1), which has two parts:
//!
//! - When a leader commits an entry, the entry is on the disks of a majority, in a log or a snapshot. Joint
//!   consensus needs both majorities (§6).
//! - From then on, no server that lacks the entry can be elected: every majority of its configuration has a
//!   voter with a more up-to-date log (§5.4.1).
//!
//! A server that has lost its disk permanently never votes again, so its earlier acknowledgement still
//! counts.

use super::ViolationDraft;
use super::leader_completeness::{CommittedEntryRecord, LeaderCompletenessChecker};
use super::log_matching::LogMatchingChecker;
use super::server_before_and_after::ServerBeforeAndAfter;
use super::violation::{configuration_label, describe_entry, describe_log_at, server_label};
use wavetank_base::i18n::say;
use wavetank_raft::{Configuration, Index, Log, ServerId, ServerSet, Term, quorum};
use wavetank_sim::{Server, World};

/// Checks Durable Commit, using the history that two other checkers keep.
pub(super) struct DurableCommitChecker<'a> {
    pub(super) committed: &'a LeaderCompletenessChecker,
    pub(super) seen: &'a LogMatchingChecker,
}

impl DurableCommitChecker<'_> {
    /// `new_commit` is true if this step committed an entry for the first time.
    pub(super) fn check(&self, look: &ServerBeforeAndAfter, new_commit: bool) -> Option<ViolationDraft> {
        self.check_majority_on_disk(look).or_else(|| self.check_electable_servers(look, new_commit))
    }

    /// Checks that the entry a leader has just committed is on a majority of disks.
    fn check_majority_on_disk(&self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let (was, is) = (&look.before, &look.now);
        let leads = is.leads() || was.leads() && was.term == is.term;
        if !leads || !look.kept_running() || is.commit <= was.commit {
            return None;
        }

        let log = look.node.log();
        let term = log.term_at(is.commit)?;
        // A leader that commits a configuration may go on to the next in the same step.
        let went_by = [&is.configuration, &was.configuration];
        let lacking = |configuration: &Configuration| {
            let voters = configuration.all_voters();
            let on_disk = |id: &ServerId| {
                let server = look.world.server(*id);
                server.is_some_and(|server| has_entry(&server.disk.durable.log, is.commit, term))
            };
            let holders: ServerSet = voters.iter().filter(on_disk).collect();
            (!quorum::is_quorum(configuration, holders)).then_some((*configuration, holders))
        };

        let found = went_by.map(lacking);
        let [Some((configuration, holders)), Some(_)] = found else { return None };
        Some(self.too_few_copies_finding(look, term, configuration, holders))
    }

    #[cold]
    fn too_few_copies_finding(
        &self,
        look: &ServerBeforeAndAfter,
        term: Term,
        configuration: Configuration,
        holders: ServerSet,
    ) -> ViolationDraft {
        let (id, index) = (look.id, look.now.commit);
        let count = u64::from(holders.len());
        let sentence =
            say!("property-not-on-majority", server = id, index, term, count, holders, configuration);

        let voters = configuration.all_voters();
        let servers = voters.minus(holders).or([id].into_iter().collect());
        let mut finding = ViolationDraft::new(servers.iter(), sentence).at(index);
        finding = finding
            .caused_by(self.seen.first_appearance(index, term))
            .value(say!("property-fact-configuration"), configuration);

        for server in voters.iter().filter_map(|voter| look.world.server(voter)) {
            let label = say!("property-fact-on-disk", server = server.node.id());
            finding = finding.value(label, describe_log_at(&server.disk.durable.log, index));
        }
        finding
    }

    /// Checks that no server lacking a committed entry could be elected. Tries only the servers that this
    /// step may have affected.
    fn check_electable_servers(
        &self,
        look: &ServerBeforeAndAfter,
        new_commit: bool,
    ) -> Option<ViolationDraft> {
        let last = self.committed.committed();
        let term = self.committed.get(last)?.entry.term;
        let lacks = |server: &Server| !has_entry(server.node.log(), last, term);
        let end = |known: &super::server_before_and_after::CheckedServerFields| (known.last_term, known.last);

        let electable = if new_commit || look.restarted || end(&look.now) < end(&look.before) {
            // Any server may now lack a committed entry, or have gained this server's vote.
            look.world
                .servers()
                .iter()
                .find(|server| lacks(server) && winning_votes(look.world, server).is_some())
        } else {
            let changed = look.log_from.is_some() || look.now.configuration != look.before.configuration;
            (changed && lacks(look.server) && winning_votes(look.world, look.server).is_some())
                .then_some(look.server)
        }?;

        let (index, committed) = self.committed.first_lacking(electable.node.log(), |_| true)?;
        Some(self.electable_finding(look.world, electable, index, committed))
    }

    #[cold]
    fn electable_finding(
        &self,
        world: &World,
        server: &Server,
        index: Index,
        committed: &CommittedEntryRecord,
    ) -> ViolationDraft {
        let CommittedEntryRecord { entry: lost, by, in_term, event } = committed;
        let (id, node) = (server.node.id(), &server.node);
        let voters = winning_votes(world, server).unwrap_or_default();
        let term = lost.term;
        let sentence =
            say!("property-could-lead", server = id, voters, index, term, by = *by, in_term = *in_term);

        let mut finding = ViolationDraft::new([*by, id], sentence).at(index).caused_by([*event]);
        // Also cite the event that created the conflicting entry.
        let instead = node.log().get(index).and_then(|entry| self.seen.first_appearance(index, entry.term));
        finding = finding.caused_by(instead);
        finding = finding
            .value(say!("property-fact-committed"), describe_entry(lost))
            .value(server_label(id), describe_log_at(node.log(), index));
        finding = finding.value(configuration_label(id), *node.configuration());

        for voter in voters.iter().filter_map(|voter| world.server(voter)) {
            let log = voter.node.log();
            let end = say!("property-last-entry", index = log.last_index(), term = log.last_term());
            finding = finding.value(say!("property-fact-last-entry", server = voter.node.id()), end);
        }
        finding
    }
}

/// Whether `log` has the entry with this index and term, or its snapshot covers that index.
fn has_entry(log: &Log, index: Index, term: Term) -> bool {
    log.term_at(index).map_or(index < log.base_index(), |there| there == term)
}

/// Returns the servers that would vote for `candidate`, or `None` if they can't elect it.
fn winning_votes(world: &World, candidate: &Server) -> Option<ServerSet> {
    let node = &candidate.node;
    let (id, log) = (node.id(), node.log());
    let mut possible = log.configurations_from(node.commit()).chain([node.configuration()]);
    if candidate.retired || !possible.any(|one| one.all_voters().contains(id)) {
        return None;
    }

    let end = |log: &Log| (log.last_term(), log.last_index());
    let grants = |server: &&Server| !server.retired && end(log) >= end(server.node.log());
    let granting: ServerSet = world.servers().iter().filter(grants).map(|server| server.node.id()).collect();
    let voters = granting.and(node.configuration().all_voters());
    quorum::is_quorum(node.configuration(), voters).then_some(voters)
}

//! Durable Commit (§5.4, D10.2.1), which has two parts:
//!
//! - When a leader commits an entry, the entry is on the disks of a majority, in a log or a snapshot. Joint
//!   consensus needs both majorities (§6).
//! - From then on, no server that lacks the entry can be elected: every majority of its configuration has a
//!   voter with a more up-to-date log (§5.4.1).
//!
//! A server that has lost its disk permanently never votes again, so its earlier acknowledgement still
//! counts.

use super::Finding;
use super::leader_completeness::{Committed, LeaderCompleteness};
use super::log_matching::LogMatching;
use super::step_view::Look;
use super::violation::{entry, on, stands_at, uses};
use crate::i18n::say;
use crate::raft::{Configuration, Index, Log, ServerId, ServerSet, Term, quorum};
use crate::sim::{Server, World};

/// Checks Durable Commit, using the history that two other checkers keep.
pub(super) struct DurableCommit<'a> {
    pub(super) committed: &'a LeaderCompleteness,
    pub(super) seen: &'a LogMatching,
}

impl DurableCommit<'_> {
    /// `new_commit` is true if this step committed an entry for the first time.
    pub(super) fn look(&self, look: &Look, new_commit: bool) -> Option<Finding> {
        self.counts_disks(look).or_else(|| self.keeps_out(look, new_commit))
    }

    /// Checks that the entry a leader has just committed is on a majority of disks.
    fn counts_disks(&self, look: &Look) -> Option<Finding> {
        let (was, is) = (&look.before, &look.now);
        let leads = is.leads() || was.leads() && was.term == is.term;
        if !leads || !look.same_life() || is.commit <= was.commit {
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
                server.is_some_and(|server| holds(&server.disk.durable.log, is.commit, term))
            };
            let holders: ServerSet = voters.iter().filter(on_disk).collect();
            (!quorum::is_quorum(configuration, holders)).then_some((*configuration, holders))
        };

        let found = went_by.map(lacking);
        let [Some((configuration, holders)), Some(_)] = found else { return None };
        Some(self.too_few(look, term, configuration, holders))
    }

    #[cold]
    fn too_few(&self, look: &Look, term: Term, configuration: Configuration, holders: ServerSet) -> Finding {
        let (id, index) = (look.id, look.now.commit);
        let count = u64::from(holders.len());
        let sentence =
            say!("property-not-on-majority", server = id, index, term, count, holders, configuration);

        let voters = configuration.all_voters();
        let servers = voters.minus(holders).or([id].into_iter().collect());
        let mut finding = Finding::new(servers.iter(), sentence).at(index);
        finding = finding
            .since(self.seen.appeared(index, term))
            .value(say!("property-fact-configuration"), configuration);

        for server in voters.iter().filter_map(|voter| look.world.server(voter)) {
            let label = say!("property-fact-on-disk", server = server.node.id());
            finding = finding.value(label, stands_at(&server.disk.durable.log, index));
        }
        finding
    }

    /// Checks that no server lacking a committed entry could be elected. Tries only the servers that this
    /// step may have affected.
    fn keeps_out(&self, look: &Look, new_commit: bool) -> Option<Finding> {
        let last = self.committed.committed();
        let term = self.committed.get(last)?.entry.term;
        let lacks = |server: &Server| !holds(server.node.log(), last, term);
        let end = |known: &super::step_view::Known| (known.last_term, known.last);

        let electable = if new_commit || look.reborn || end(&look.now) < end(&look.before) {
            // Any server may now lack a committed entry, or have gained this server's vote.
            look.world.servers().iter().find(|server| lacks(server) && electors(look.world, server).is_some())
        } else {
            let changed = look.log_from.is_some() || look.now.configuration != look.before.configuration;
            (changed && lacks(look.server) && electors(look.world, look.server).is_some())
                .then_some(look.server)
        }?;

        let (index, committed) = self.committed.first_lacking(electable.node.log(), |_| true)?;
        Some(self.could_lead(look.world, electable, index, committed))
    }

    #[cold]
    fn could_lead(&self, world: &World, server: &Server, index: Index, committed: &Committed) -> Finding {
        let Committed { entry: lost, by, in_term, event } = committed;
        let (id, node) = (server.node.id(), &server.node);
        let voters = electors(world, server).unwrap_or_default();
        let term = lost.term;
        let sentence =
            say!("property-could-lead", server = id, voters, index, term, by = *by, in_term = *in_term);

        let mut finding = Finding::new([*by, id], sentence).at(index).since([*event]);
        // Also cite the event that created the conflicting entry.
        let instead = node.log().get(index).and_then(|entry| self.seen.appeared(index, entry.term));
        finding = finding.since(instead);
        finding = finding
            .value(say!("property-fact-committed"), entry(lost))
            .value(on(id), stands_at(node.log(), index));
        finding = finding.value(uses(id), *node.configuration());

        for voter in voters.iter().filter_map(|voter| world.server(voter)) {
            let log = voter.node.log();
            let end = say!("property-last-entry", index = log.last_index(), term = log.last_term());
            finding = finding.value(say!("property-fact-last-entry", server = voter.node.id()), end);
        }
        finding
    }
}

/// Whether `log` has the entry with this index and term, or its snapshot covers that index.
fn holds(log: &Log, index: Index, term: Term) -> bool {
    log.term_at(index).map_or(index < log.base_index(), |there| there == term)
}

/// Returns the servers that would vote for `candidate`, or `None` if they can't elect it.
fn electors(world: &World, candidate: &Server) -> Option<ServerSet> {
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

//! Runs a guest's step, and copies the result into its node. The result may come from a file, so it is
//! validated first.

use super::guest_server_interface::{GuestDriver, GuestStepInput, GuestStepResult};
use super::{EventDraft, World, WorldObserver};
use crate::event::ServerImplementationKind;
use crate::guest_values::compact_log;
use crate::ids::ClientId;
use crate::kv::KvCommand;
use crate::server::ProposedRequest;
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{
    DiskWrite, DurableState, Effect, FollowerProgress, Index, Input, LeaderState, Log, LogSuffix, NodeState,
    Payload, ReplicationMode, Role, RoleName, ServerId, ServerSet, Snapshot, SnapshotWrite,
};

impl World {
    /// Makes these servers guests, run by `guests`. They must be down: a guest begins with a restart.
    pub fn attach_guests(&mut self, guest_ids: ServerSet, guests: Arc<dyn GuestDriver>) {
        self.guest_ids = guest_ids;
        self.guests = Some(guests);
    }

    /// The servers whose code is not ours.
    #[must_use]
    pub fn guest_ids(&self) -> ServerSet {
        self.guest_ids
    }

    /// Marks the guests as [black boxes](World::is_black_box).
    pub fn mark_black_box(&mut self) {
        self.is_black_box = true;
    }

    /// Whether the guests report only their terms, whether they lead, and what they apply. A node's log then holds
    /// the applied commands, with unknown terms, and the rest of its state means nothing.
    #[must_use]
    pub fn is_black_box(&self) -> bool {
        self.is_black_box
    }

    /// Lets a guest that leads append a command in a later step, while its client waits. In recordings of
    /// earlier releases, that client is refused at once.
    pub fn allow_late_appends(&mut self) {
        self.guests_may_append_later = true;
    }

    /// Whether guests may append a command after the step that proposed it.
    #[must_use]
    pub fn allows_late_appends(&self) -> bool {
        self.guests_may_append_later
    }

    /// Checks that all servers run our own Raft, so that their next steps can be predicted.
    ///
    /// # Errors
    /// If any server is a guest.
    pub fn check_own_code(&self) -> Result<(), LocalizedText> {
        if self.guest_ids.is_empty() { Ok(()) } else { Err(say!("cannot-without-own-code")) }
    }

    #[cold]
    #[inline(never)]
    pub(super) fn step_guest<W: WorldObserver>(
        &mut self,
        id: ServerId,
        input: &Input,
        draft: &mut EventDraft,
        observer: &mut W,
    ) {
        let call = GuestStepInput {
            world: self,
            server: id,
            input,
            id: draft.id,
            event: self.current_event.as_ref(),
        };
        let report = self.guests.as_ref().and_then(|guests| guests.step(&call));
        if let Some(event) = &mut self.current_event {
            event.source = if self.is_black_box {
                ServerImplementationKind::BlackBox
            } else {
                ServerImplementationKind::Guest
            };
        }

        let Some(report) = report.filter(|report| self.can_carry_out(id, report)) else {
            self.servers[id.slot()].paused = true;
            return self.reschedule(id.slot());
        };

        draft.log_from = self.mirror(id, &report);

        let may_append_later = self.guests_may_append_later && report.role == RoleName::Leader;
        if let Input::Proposed(payloads) = input {
            let outcome = proposal_outcome(id, payloads, &report);
            if !may_append_later || matches!(outcome, Effect::Accepted(..)) {
                self.carry_out(id, outcome, draft, observer);
            }
        }
        if may_append_later {
            self.note_appended_requests(id, &report);
        }
        for effect in report.effects {
            if !matches!(effect, Effect::Persist(_) | Effect::Restore(_)) {
                self.carry_out(id, effect, draft, observer);
            }
        }
    }

    /// Remembers the clients of the commands that a leader has appended, also in a later step than their request's.
    fn note_appended_requests(&mut self, id: ServerId, report: &GuestStepResult) {
        let Some(LogSuffix { from, entries }) = &report.log else { return };
        for (index, entry) in (from.0..).map(Index).zip(entries.iter()) {
            if let Payload::Command(bytes) = &entry.payload
                && let Some(KvCommand { client, serial, .. }) = KvCommand::decode(bytes)
                && self.client(ClientId(client)).is_some()
            {
                let request = ProposedRequest { client: ClientId(client), serial, term: entry.term };
                self.servers[id.slot()].requests.insert(index, request);
            }
        }
    }

    /// Whether the report names only servers and entries that exist.
    fn can_carry_out(&self, id: ServerId, report: &GuestStepResult) -> bool {
        let server = &self.servers[id.slot()];
        let exists = |id: ServerId| self.server(id).is_some();
        // A snapshot covers only entries that some server has had.
        let ends = self.servers.iter().map(|it| it.node.log().last_index());
        let longest = ends.max().unwrap_or_default();
        let end_after = |log: &Log, snapshot: Option<&Arc<Snapshot>>, suffix: &Option<LogSuffix>| {
            let mut log = log.clone();
            if let Some(snapshot) = snapshot {
                (snapshot.index <= longest).then_some(())?;
                compact_log(&mut log, snapshot.index, snapshot.term);
            }
            match suffix {
                None => Some(log.last_index()),
                Some(LogSuffix { from, entries }) => (log.first_index()..=log.last_index().next())
                    .contains(from)
                    .then(|| Index(from.0 - 1 + entries.len() as u64)),
            }
        };
        let Some(last) = end_after(server.node.log(), find_snapshot(report), &report.log) else {
            return false;
        };

        let mut disk = server.disk.durable.clone();
        let is_possible = |effect: &Effect| match effect {
            Effect::Persist(write) => {
                let snapshot = write.snapshot.as_ref().map(|it| &it.snapshot);
                end_after(&disk.log, snapshot, &write.log).map(|_| write_disk(&mut disk, write)).is_some()
            }
            Effect::Send(message, _) => message.from == id && message.to != id && exists(message.to),
            Effect::SetTimer(_, range) => 0 < range.min_us && range.min_us <= range.max_us,
            Effect::Apply(index) => *index <= last,
            _ => true,
        };

        [report.leader, report.hard.voted_for].into_iter().flatten().all(exists)
            && report.effects.iter().all(is_possible)
    }

    /// Copies a guest's state into its node and its disk. Returns the first index at which its log has changed.
    fn mirror(&mut self, id: ServerId, report: &GuestStepResult) -> Option<Index> {
        let server = &mut self.servers[id.slot()];
        let mut applied = server.node.applied();
        for effect in &report.effects {
            match effect {
                Effect::Persist(write) => write_disk(&mut server.disk.durable, write),
                Effect::Apply(index) => applied = applied.max(*index),
                _ => {}
            }
        }

        let mut log = server.node.log().clone();
        let mut snapshot = server.node.snapshot().cloned();
        let mut commit = server.node.commit().max(report.commit);
        let mut replaced_from = None;
        if let Some(reported) = find_snapshot(report) {
            let write = compact_log(&mut log, reported.index, reported.term);
            replaced_from = (!write.keep).then_some(reported.index.next());
            // Index 0 means that the guest has no snapshot.
            snapshot = Some(write.snapshot).filter(|it| it.index > Index(0));
            commit = commit.max(reported.index);
            applied = applied.max(reported.index);
            server.applied = server.applied.max(reported.index);
        }
        if let Some(suffix) = &report.log {
            log.truncate_after(suffix.from.prev());
            log.extend(&suffix.entries);
        }

        // Checks and pictures assume that both indexes stay within the log, and otherwise never decrease.
        server.node.overwrite(NodeState {
            hard: report.hard,
            commit: commit.min(log.last_index()),
            applied: applied.min(log.last_index()),
            durable_index: find_durable_index(&log, &server.disk.durable.log),
            role: role(report, &log),
            snapshot,
            log,
        });
        replaced_from.or(report.log.as_ref().map(|suffix| suffix.from))
    }
}

/// Returns the last index at which a guest's log and its disk have the same entry.
fn find_durable_index(log: &Log, disk: &Log) -> Index {
    let mut durable = log.last_index().min(disk.last_index());
    let compacted = log.base_index().max(disk.base_index());
    while durable > compacted && log.get(durable) != disk.get(durable) {
        durable = durable.prev();
    }
    durable
}

fn find_snapshot(report: &GuestStepResult) -> Option<&Arc<Snapshot>> {
    report.effects.iter().find_map(|effect| match effect {
        Effect::Restore(snapshot) => Some(snapshot),
        _ => None,
    })
}

fn write_disk(disk: &mut DurableState, write: &DiskWrite) {
    if let Some(SnapshotWrite { snapshot, .. }) = &write.snapshot {
        let write = compact_log(&mut disk.log, snapshot.index, snapshot.term);
        disk.snapshot = Some(write.snapshot).filter(|it| it.index > Index(0));
    }
    disk.write(&DiskWrite { snapshot: None, ..write.clone() });
}

fn role(report: &GuestStepResult, log: &Log) -> Role {
    let (granted, refused) = (report.granted, ServerSet::EMPTY);
    match report.role {
        RoleName::Follower => Role::Follower { leader: report.leader },
        RoleName::PreCandidate => Role::PreCandidate { granted, refused },
        RoleName::Candidate => Role::Candidate { granted, refused, again: 0, transfer: false },
        RoleName::Leader => {
            let mut leading = Box::<LeaderState>::default();
            for (slot, progress) in leading.progress.iter_mut().enumerate() {
                let (next, matched) = report.progress.get(slot).copied().unwrap_or_default();
                let matched = matched.min(log.last_index());
                let next = next.min(log.last_index().next()).max(matched.next());
                *progress = FollowerProgress { next, matched, mode: ReplicationMode::Replicate, ..*progress };
            }
            Role::Leader(leading)
        }
    }
}

/// Infers from a guest's log whether it accepted a proposal. Otherwise, returns a refusal.
fn proposal_outcome(id: ServerId, payloads: &[Payload], report: &GuestStepResult) -> Effect {
    let appended = report.log.as_ref().and_then(|LogSuffix { from, entries }| {
        let at = entries.iter().rposition(|entry| payloads.contains(&entry.payload))?;
        Some(Effect::Accepted(Index(from.0 + at as u64), entries[at].term))
    });
    appended.unwrap_or(Effect::NotLeader(report.leader.filter(|leader| *leader != id)))
}

//! Checks that an undisturbed leadership transfer (D3.10) ends with its target as the leader.

use super::combined_checker::{EarlierEventFacts, ObservedEvent, active, active_set, is_healthy};
use wavetank::raft::{MessageBody, RoleName, ServerId, Term, Timer, quorum};
use wavetank::sim::{Action, DropReason, Event, EventKind, PacketContent, Server, SimOptions, World};

#[derive(Default)]
pub struct LeadershipTransferCheck {
    /// When the last transfer was accepted.
    pub accepted_us: Option<u64>,
    under_way: Option<PendingTransfer>,
    pub premise_count: u64,
}

/// A transfer that a leader has accepted.
struct PendingTransfer {
    from: ServerId,
    to: ServerId,
    term: Term,
    accepted_us: u64,
    /// When the target had caught up and was sent TimeoutNow.
    asked_us: Option<u64>,
    /// Whether a TimeoutNow was lost: it is repeated with the next heartbeat (§5.1).
    lost: bool,
}

impl LeadershipTransferCheck {
    pub fn look(&mut self, sight: ObservedEvent) -> Option<String> {
        let ObservedEvent { world, event, past } = sight;
        if let EventKind::Acted { action: Action::Transfer { to, .. }, refused: None } = event.what
            && let Some(from) = event.server.and_then(|id| world.server(id))
        {
            self.accepted_us = Some(event.at_us);
            let (from, term) = (from.node.id(), from.node.term());
            let handover =
                PendingTransfer { from, to, term, accepted_us: event.at_us, asked_us: None, lost: false };
            self.under_way = Some(handover).filter(|handover| handover.is_clear(world));
        }
        let handover = self.under_way.as_mut()?;
        if handover.succeeded(event) {
            self.premise_count += u64::from(handover.asked_us.is_some());
            self.under_way = None;
            return None;
        }
        if !handover.goes_on(world, event, past) {
            self.under_way = None;
            return None;
        }
        let PendingTransfer { from, to, asked_us, lost, .. } = *handover;
        let asked_us = asked_us?;
        (event.at_us > asked_us + within_us(world.options(), past, lost)).then(|| {
            format!(
                "{from} was to hand over to {to}, which was caught up and asked to start an election at {} ms, and \
                 does not lead",
                asked_us / 1000
            )
        })
    }
}

/// Returns the time allowed from TimeoutNow to a new leader: three messages and their disk writes.
fn within_us(options: &SimOptions, past: &EarlierEventFacts, lost: bool) -> u64 {
    let again_us = past.by_slowest_us(options.raft.heartbeat_us) + options.link.latency.max_us;
    3 * options.link.latency.max_us + 10 * options.fsync.max_us + 1000 + if lost { again_us } else { 0 }
}

impl PendingTransfer {
    /// Whether nothing is in the way: a majority is up and connected, the other server too, and no server is in
    /// a later term than the leader, or has timed out already.
    fn is_clear(&self, world: &World) -> bool {
        let up = active_set(world);
        let later = world.servers().iter().any(|server| server.up && server.node.term() > self.term);
        let follows = |server: &Server| server.node.role().name() == RoleName::Follower;
        let timed_out = active(world).any(|server| !follows(server) && server.node.id() != self.from);
        let leads = world.server(self.from).is_some_and(|server| {
            quorum::is_quorum(server.node.configuration(), up) && server.node.is_leader()
        });
        leads && up.contains(self.to) && !later && !timed_out && is_healthy(world)
    }

    fn succeeded(&self, event: &Event) -> bool {
        event.server == Some(self.to)
            && event
                .change
                .as_ref()
                .is_some_and(|change| change.after.role == RoleName::Leader && change.after.term > self.term)
    }

    /// Returns whether the transfer can still be checked while its target catches up, and records when
    /// TimeoutNow is sent.
    fn waits(&mut self, world: &World, event: &Event, past: &EarlierEventFacts) -> bool {
        let leader = world.server(self.from).and_then(|server| server.node.leadership());
        let Some(transfer) = leader.and_then(|leading| leading.transfer) else { return false };
        if transfer.sent {
            self.asked_us = Some(event.at_us);
            return self.is_clear(world);
        }
        let patience_us = 2 * past.by_slowest_us(world.options().raft.election.max_us);
        event.at_us < self.accepted_us + patience_us && is_healthy(world)
    }

    /// Returns whether the transfer is still undisturbed, and so must succeed.
    fn goes_on(&mut self, world: &World, event: &Event, past: &EarlierEventFacts) -> bool {
        if self.asked_us.is_none() {
            return self.waits(world, event, past);
        }
        let leader = world.server(self.from).and_then(|server| server.node.leadership());
        if leader.is_some_and(|leading| leading.transfer.is_none()) {
            // The leader has aborted the transfer, since the target caught up too late.
            return false;
        }
        let up = active_set(world);
        match &event.what {
            EventKind::Fired { timer: Timer::Election } => false,
            EventKind::Dropped { reason: DropReason::Down, .. } => true,
            EventKind::Dropped { content: PacketContent::Raft(message), .. }
                if message.body == MessageBody::TimeoutNow =>
            {
                !std::mem::replace(&mut self.lost, true)
            }
            EventKind::Dropped { content: PacketContent::Raft(_), .. } => false,
            EventKind::Acted { action: Action::StepDown { .. }, refused: None } => false,
            EventKind::Acted { action: Action::Crash { .. } | Action::Pause { .. }, refused: None } => false,
            EventKind::Acted { action: Action::Restart { .. } | Action::Resume { .. }, refused: None } => {
                false
            }
            _ => up.contains(self.to) && !world.network().any_cut(),
        }
    }
}

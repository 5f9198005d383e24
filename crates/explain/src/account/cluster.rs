//! The servers and links at one moment. The world of a past event is gone, so they can be followed through the trace.

use super::total_loss::TotalLoss;
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Configuration, Index, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::{Action, Event, EventId, EventKind, Server, ServerSummary, World};
use wavetank_timeline::Run;
use wavetank_timeline::term_history::RecordedCutLinks;

/// The servers and links at one moment.
#[derive(Clone, Debug, Default)]
pub struct Cluster {
    servers: Vec<ServerSummary>,
    /// `None` until the first change, if the trace does not show what was cut before it.
    cuts: Option<RecordedCutLinks>,
    loss: TotalLoss,
    /// The servers that have lost their disks. Unlike a crashed one, they never return (D3.8).
    pub wiped: ServerSet,
    /// At least this much is committed, even if all servers have forgotten it.
    pub committed: Index,
    /// The longest election timeout.
    pub(super) timeout_us: u64,
    /// Whether a leader may promote a non-voting member of its own accord (D4.2.1).
    pub(super) may_promote: bool,
}

impl Cluster {
    pub fn of(world: &World) -> Cluster {
        let servers: Vec<_> = world.servers().iter().map(Server::summary).collect();
        Cluster {
            committed: highest_commit(&servers),
            servers,
            wiped: world.servers().iter().filter(|it| it.retired).map(|it| it.node.id()).collect(),
            cuts: Some(*world.network().cuts()),
            loss: TotalLoss::of(world),
            timeout_us: world.options().raft.election.max_us,
            may_promote: world.options().raft.catch_up_rounds > 0,
        }
    }

    /// Returns a run's present cluster, with all that was ever committed.
    pub fn of_run(run: &Run) -> Cluster {
        Cluster { committed: run.checker().committed(), ..Cluster::of(run.world()) }
    }

    /// Returns the cluster before `events`, given the world after them.
    pub(crate) fn before<'a>(events: impl DoubleEndedIterator<Item = &'a Event>, world: &World) -> Cluster {
        let mut cluster = Cluster::of(world);
        for event in events.rev() {
            if let Some((id, change)) = event.server.zip(event.change.as_ref()) {
                cluster.servers[id.slot()] = *change.before;
            }
            if boots_server(event) {
                cluster.servers.pop();
                cluster.wiped = cluster.wiped.minus(list_wiped(event));
            }
            if let Some(options) = &event.old_options {
                cluster.timeout_us = options.raft.election.max_us;
                cluster.may_promote = options.raft.catch_up_rounds > 0;
            }
            cluster.loss.undo(event, world);
            if event.id == EventId(0) {
                cluster.cuts = Some(RecordedCutLinks::default());
            } else if event.cuts.is_some() {
                cluster.cuts = None;
            }
        }
        Cluster { committed: highest_commit(&cluster.servers), ..cluster }
    }

    /// Applies an event. Returns whether it changes who can reach whom.
    pub(super) fn observe(&mut self, event: &Event) -> bool {
        if let Some(cuts) = &event.cuts {
            self.cuts = Some(**cuts);
        }
        if let EventKind::Acted { action: Action::SetOptions { options }, refused: None } = &event.what {
            self.timeout_us = options.raft.election.max_us;
            // A catch-up that has begun goes on.
            self.may_promote |= options.raft.catch_up_rounds > 0;
        }
        let boots = boots_server(event);
        if boots {
            self.servers.push(NEW_SERVER);
            self.wiped = self.wiped.or(list_wiped(event));
        }

        let mut is_fault = self.loss.observe(event) || boots || event.cuts.is_some();
        if let Some((id, change)) = event.server.zip(event.change.as_ref()) {
            let (before, after) = (&change.before, &change.after);
            is_fault |=
                is_running(before) != is_running(after) || before.configuration != after.configuration;
            self.servers[id.slot()] = **after;
            self.committed = self.committed.max(after.commit);
        }
        is_fault
    }

    /// Returns a server's state. One that does not exist yet is down.
    pub fn state(&self, id: ServerId) -> &ServerSummary {
        self.servers.get(id.slot()).unwrap_or(&ServerSummary { up: false, ..NEW_SERVER })
    }

    pub fn states(&self) -> impl Iterator<Item = (ServerId, &ServerSummary)> {
        ServerId::first(self.servers.len() as u8).zip(&self.servers)
    }

    /// Returns the servers whose state passes a test.
    pub fn select(&self, passes: impl Fn(&ServerSummary) -> bool) -> ServerSet {
        self.states().filter(|(_, state)| passes(state)).map(|(id, _)| id).collect()
    }

    /// The servers that are neither down nor paused.
    pub fn running(&self) -> ServerSet {
        self.select(is_running)
    }

    /// The servers that think they lead, the newest term first.
    pub fn leaders(&self) -> Vec<ServerId> {
        let leaders = self.select(|it| it.up && it.role == RoleName::Leader);
        let mut leaders = wavetank_base::collections::by_key(leaders.iter(), |id| self.state(*id).term);
        leaders.reverse();
        leaders
    }

    /// The running leader with the newest term.
    pub fn leader(&self) -> Option<ServerId> {
        self.select(|it| is_running(it) && it.role == RoleName::Leader)
            .iter()
            .max_by_key(|id| self.state(*id).term)
    }

    /// Whether a server still has this role in this term.
    pub(super) fn has_role(&self, id: ServerId, role: RoleName, term: Term) -> bool {
        let state = self.state(id);
        state.up && state.role == role && state.term == term
    }

    /// Whether some server knows a leader of this term.
    pub(super) fn is_decided(&self, term: Term) -> bool {
        self.servers.iter().any(|it| it.term == term && (it.leader.is_some() || it.role == RoleName::Leader))
    }

    /// Whether the most up-to-date log has a configuration without this server.
    pub(super) fn is_removed(&self, id: ServerId) -> bool {
        let newest = self.servers.iter().max_by_key(|it| (it.last_term, it.last_index));
        newest.is_some_and(|it| it.last_index > Index(0) && !it.configuration.members().contains(id))
    }

    pub(super) fn knows_links(&self) -> bool {
        self.cuts.is_some()
    }

    /// Whether a link carries no messages, or a server does not run.
    pub(super) fn is_impaired(&self) -> bool {
        self.cuts.iter().flatten().any(|to| !to.is_empty())
            || !self.loss.is_empty()
            || !self.servers.iter().all(is_running)
    }

    pub(super) fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        from != to && self.cuts.as_ref().is_some_and(|cuts| cuts[from.slot()].contains(to))
    }

    /// Whether a link can carry messages: it is not cut, and does not lose them all.
    pub(super) fn is_open(&self, from: ServerId, to: ServerId) -> bool {
        from == to || !self.is_cut(from, to) && !self.loss.contains(from, to)
    }

    /// Whether the network loses every message between servers.
    pub fn is_all_lost(&self) -> bool {
        let ids = self.select(|_| true);
        ids.len() > 1
            && ids.iter().all(|from| ids.iter().all(|to| from == to || self.loss.contains(from, to)))
    }

    /// The running servers that get this one's messages, itself included.
    pub fn listeners(&self, id: ServerId) -> ServerSet {
        self.running().iter().filter(|other| self.is_open(id, *other)).collect()
    }

    /// The running servers that exchange messages with this one in both directions, itself included.
    pub fn reached(&self, id: ServerId) -> ServerSet {
        self.listeners(id).iter().filter(|other| self.is_open(*other, id)).collect()
    }

    pub fn reaches_majority(&self, id: ServerId) -> bool {
        is_quorum(&self.state(id).configuration, self.reached(id))
    }

    /// Finds the servers that have a leader's next entry only in memory, if the leader needs them for its majority.
    pub fn find_unsaved(&self, leader: ServerId) -> Option<ServerSet> {
        let own = self.state(leader);
        let reached = self.reached(leader).and(own.configuration.all_voters());
        let writing = self
            .select(|it| it.term == own.term && it.durable_index <= own.commit && own.commit < it.last_index)
            .and(reached);
        let is_held_up = own.commit < own.last_index
            && self.reaches_majority(leader)
            && !is_quorum(&own.configuration, reached.minus(writing));
        is_held_up.then_some(writing)
    }
}

const NEW_SERVER: ServerSummary = ServerSummary {
    up: true,
    paused: false,
    role: RoleName::Follower,
    term: Term(0),
    voted_for: None,
    leader: None,
    last_index: Index(0),
    last_term: Term(0),
    durable_index: Index(0),
    commit: Index(0),
    applied: Index(0),
    first_index: Index(1),
    configuration: Configuration::NOBODY,
    transferring: None,
};

/// Whether an event adds a server. One whose disk is wiped stays down, and gets a successor.
fn boots_server(event: &Event) -> bool {
    match event.what {
        EventKind::Acted { action: Action::Boot { .. }, refused: None } => true,
        EventKind::Acted { action: Action::Wipe { .. }, refused: None } => {
            event.change.as_ref().is_some_and(|it| !it.after.up)
        }
        _ => false,
    }
}

fn list_wiped(boot: &Event) -> ServerSet {
    let is_wipe = matches!(boot.what, EventKind::Acted { action: Action::Wipe { .. }, .. });
    boot.server.filter(|_| is_wipe).into_iter().collect()
}

fn is_running(state: &ServerSummary) -> bool {
    state.up && !state.paused
}

fn highest_commit(servers: &[ServerSummary]) -> Index {
    servers.iter().map(|state| state.commit).max().unwrap_or_default()
}

//! The term history: a compact summary of a whole run, with each server's roles and terms and the notable
//! events.
//!
//! **The history grows with changes, not with events.** A server's time series (its lane) gets a point only
//! when its role, term or process status changes. Commits, elections, actions, violations and snapshots get a
//! mark; heartbeats do not. A point or mark takes 32 bytes, so an hour at ten commits a second takes little
//! over a megabyte. Branches share their common prefix ([`TimeSeries`]).

use super::time_series::{SeriesPoint, TimeSeries};
use wavetank_check::{Property, Violation};
use wavetank_raft::{Configuration, Index, MAX_SERVERS, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::{
    Action, ClientId, Event, EventKind, RequestOutcome, ServerStateChange, ServerSummary, World,
};

/// Whether a server is running, paused or down.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ServerProcessStatus {
    /// The server is running.
    Up,
    /// The server is paused.
    Paused,
    /// The server has crashed.
    Down,
    /// The server has lost its disk, and never returns under this id.
    Retired,
}

/// A server's status, role and term. For a crashed server, the role and term are those it would restart with.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ServerStatusRoleTerm {
    /// Whether the server is running.
    pub life: ServerProcessStatus,
    /// The server's role.
    pub role: RoleName,
    /// currentTerm.
    pub term: Term,
}

/// A notable event in the term history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TermHistoryEvent {
    /// A server was elected.
    Leader {
        /// The new leader.
        server: ServerId,
        /// The term that it won.
        term: Term,
    },
    /// The cluster's highest commitIndex advanced.
    Commit {
        /// The first server to commit the index.
        server: ServerId,
        /// The new commitIndex.
        index: Index,
    },
    /// An action. The n-th such mark is the n-th action of the recording.
    Action {
        /// The server concerned, if any.
        server: Option<ServerId>,
        /// Whether the action was refused.
        refused: bool,
    },
    /// A property violation. The n-th such mark is the n-th violation of the run.
    Violation {
        /// The violated property.
        property: Property,
        /// The lowest id among the servers involved.
        server: Option<ServerId>,
    },
    /// A server replaced log entries with a snapshot.
    Snapshot {
        /// The server that compacted its log.
        server: ServerId,
        /// The last index that the snapshot covers.
        index: Index,
    },
    /// A server's log lost entries.
    Deleted {
        /// The server whose log was truncated.
        server: ServerId,
        /// The first deleted index. All later entries were deleted too.
        from: Index,
    },
    /// A client's request ended without success.
    Unserved {
        /// The requesting client.
        client: ClientId,
        /// The request's serial number.
        serial: u32,
        /// True if the request certainly failed, false if its outcome is unknown.
        failed: bool,
    },
    /// A schedule injected or ended a fault.
    Scheduled {
        /// The server concerned, if any.
        server: Option<ServerId>,
        /// Whether the action was refused.
        refused: bool,
    },
}

/// A notable event, with its position in the run.
pub type TimedNotableEvent = SeriesPoint<TermHistoryEvent>;

/// The variants of [`TermHistoryEvent`], without their data.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum NotableEventKind {
    /// See [`TermHistoryEvent::Leader`].
    Leader,
    /// See [`TermHistoryEvent::Commit`].
    Commit,
    /// See [`TermHistoryEvent::Action`].
    Action,
    /// See [`TermHistoryEvent::Violation`].
    Violation,
    /// See [`TermHistoryEvent::Snapshot`].
    Snapshot,
    /// See [`TermHistoryEvent::Deleted`].
    Deleted,
    /// See [`TermHistoryEvent::Unserved`].
    Unserved,
    /// See [`TermHistoryEvent::Scheduled`].
    Scheduled,
}

impl NotableEventKind {
    /// All classes.
    pub const ALL: [NotableEventKind; 8] = [
        NotableEventKind::Leader,
        NotableEventKind::Commit,
        NotableEventKind::Action,
        NotableEventKind::Violation,
        NotableEventKind::Snapshot,
        NotableEventKind::Deleted,
        NotableEventKind::Unserved,
        NotableEventKind::Scheduled,
    ];
}

impl TermHistoryEvent {
    /// Returns the variant without its data.
    #[must_use]
    pub fn class(self) -> NotableEventKind {
        match self {
            TermHistoryEvent::Leader { .. } => NotableEventKind::Leader,
            TermHistoryEvent::Commit { .. } => NotableEventKind::Commit,
            TermHistoryEvent::Action { .. } => NotableEventKind::Action,
            TermHistoryEvent::Scheduled { .. } => NotableEventKind::Scheduled,
            TermHistoryEvent::Violation { .. } => NotableEventKind::Violation,
            TermHistoryEvent::Snapshot { .. } => NotableEventKind::Snapshot,
            TermHistoryEvent::Deleted { .. } => NotableEventKind::Deleted,
            TermHistoryEvent::Unserved { .. } => NotableEventKind::Unserved,
        }
    }

    /// Returns the server that the mark concerns, if any.
    #[must_use]
    pub fn server(self) -> Option<ServerId> {
        match self {
            TermHistoryEvent::Leader { server, .. }
            | TermHistoryEvent::Commit { server, .. }
            | TermHistoryEvent::Snapshot { server, .. }
            | TermHistoryEvent::Deleted { server, .. } => Some(server),
            TermHistoryEvent::Action { server, .. }
            | TermHistoryEvent::Violation { server, .. }
            | TermHistoryEvent::Scheduled { server, .. } => server,
            TermHistoryEvent::Unserved { .. } => None,
        }
    }
}

/// The cut links: for each sender ([`ServerId::slot`]), the servers that it cannot reach.
pub type RecordedCutLinks = [ServerSet; MAX_SERVERS as usize];

/// The configuration that a leader uses, with the leader's term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LeaderConfiguration {
    /// The term of the leader.
    pub term: Term,
    /// The leader's configuration.
    pub configuration: Configuration,
}

/// A summary of a whole run: roles, terms, cut links, configurations and notable events over time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TermHistory {
    events: u64,
    is_black_box: bool,
    /// The highest commitIndex at the start of the run.
    committed: Index,
    lanes: Vec<TimeSeries<ServerStatusRoleTerm>>,
    cuts: TimeSeries<RecordedCutLinks>,
    configurations: TimeSeries<LeaderConfiguration>,
    marks: [TimeSeries<TermHistoryEvent>; NotableEventKind::ALL.len()],
}

// Queries.
impl TermHistory {
    /// Whether the servers are [black boxes](World::is_black_box), so that only leaders have a known role.
    #[must_use]
    pub fn is_black_box(&self) -> bool {
        self.is_black_box
    }

    /// The number of events recorded.
    #[must_use]
    pub fn events(&self) -> u64 {
        self.events
    }

    /// Each server's status, role and term over time, S1 first. The series of a server that joined later
    /// begins at its boot.
    #[must_use]
    pub fn lanes(&self) -> &[TimeSeries<ServerStatusRoleTerm>] {
        &self.lanes
    }

    /// The cut links over time. No link is cut before the first point.
    #[must_use]
    pub fn cuts(&self) -> &TimeSeries<RecordedCutLinks> {
        &self.cuts
    }

    /// The configuration of the latest term's leader over time. It remains in effect until another server
    /// leads.
    #[must_use]
    pub fn configurations(&self) -> &TimeSeries<LeaderConfiguration> {
        &self.configurations
    }

    /// The marks of one class.
    #[must_use]
    pub fn marks(&self, class: NotableEventKind) -> &TimeSeries<TermHistoryEvent> {
        &self.marks[class as usize]
    }

    /// Returns the first mark of a class after `events` events if `forward`, and otherwise the last one
    /// before.
    #[must_use]
    pub fn find(&self, class: NotableEventKind, events: u64, forward: bool) -> Option<&TimedNotableEvent> {
        let marks = self.marks(class);
        if forward {
            marks.get(marks.count_while(|mark| mark.after <= events))
        } else {
            marks.get(marks.count_while(|mark| mark.after < events).checked_sub(1)?)
        }
    }

    /// Returns the history as it was after `events` events.
    #[must_use]
    pub fn until(&self, events: u64) -> TermHistory {
        let lanes = self.lanes.iter().map(|lane| lane.until(events));
        TermHistory {
            is_black_box: self.is_black_box,
            events: events.min(self.events),
            committed: self.committed,
            // Servers that joined later have the highest ids, so the empty series come last.
            lanes: lanes.take_while(|lane| !lane.is_empty()).collect(),
            cuts: self.cuts.until(events),
            configurations: self.configurations.until(events),
            marks: self.marks.each_ref().map(|row| row.until(events)),
        }
    }

    /// Counts all points and marks. While the count stays the same, the history has not changed.
    #[must_use]
    pub fn changes(&self) -> usize {
        let lanes = self.lanes.iter().map(TimeSeries::len).sum::<usize>();
        let marks = self.marks.iter().map(TimeSeries::len).sum::<usize>();
        lanes + marks + self.cuts.len() + self.configurations.len()
    }

    /// Returns the memory used, in bytes, including what is shared with other branches.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let lanes = self.lanes.iter().map(TimeSeries::bytes).sum::<usize>();
        let marks = self.marks.iter().map(TimeSeries::bytes).sum::<usize>();
        size_of::<TermHistory>() + lanes + marks + self.cuts.bytes() + self.configurations.bytes()
    }
}

// Recording.
impl TermHistory {
    /// Creates the history of a run that begins with this world.
    #[must_use]
    pub fn begin(world: &World) -> TermHistory {
        let mut history = TermHistory {
            events: 0,
            is_black_box: world.is_black_box(),
            committed: world.servers().iter().map(|server| server.node.commit()).max().unwrap_or_default(),
            lanes: Vec::new(),
            cuts: TimeSeries::default(),
            configurations: TimeSeries::default(),
            marks: Default::default(),
        };

        for server in world.servers() {
            let mut lane = TimeSeries::default();
            lane.push(at_start(lane_state(&server.summary(), server.retired)));
            history.lanes.push(lane);
        }

        let leads = |summary: &ServerSummary| {
            (summary.up && summary.role == RoleName::Leader).then_some(summary.term)
        };
        if let Some(summary) = world.servers().iter().map(|server| server.summary()).max_by_key(leads) {
            let term = leads(&summary).unwrap_or_default();
            let now = LeaderConfiguration { term, configuration: summary.configuration };
            history.configurations.push(at_start(now));
        }
        history
    }

    /// Records an event. Call this once for each event, in order.
    pub fn note(&mut self, event: &Event) {
        self.events = event.id.0 + 1;
        if let (Some(server), Some(change)) = (event.server, &event.change) {
            self.note_change(server, change, event);
        }

        if let EventKind::Acted { action, refused } = &event.what {
            let server = event.server.or_else(|| action.target());
            self.mark(
                event.at_us,
                match event.is_scheduled() {
                    true => TermHistoryEvent::Scheduled { server, refused: refused.is_some() },
                    false => TermHistoryEvent::Action { server, refused: refused.is_some() },
                },
            );
        }

        if let Some(cuts) = &event.cuts {
            self.cuts.push(SeriesPoint { after: self.events, at_us: event.at_us, what: **cuts });
        }

        if let Some(finished) = &event.finished
            && !matches!(finished.outcome, RequestOutcome::Done(_))
        {
            let failed = finished.outcome == RequestOutcome::Failed;
            let kind =
                TermHistoryEvent::Unserved { client: finished.client, serial: finished.serial, failed };
            self.mark(event.at_us, kind);
        }
    }

    /// Records a violation, right after the event that revealed it.
    pub fn note_violation(&mut self, violation: &Violation) {
        let Violation { property, servers, at_us, .. } = *violation;
        self.mark(at_us, TermHistoryEvent::Violation { property, server: servers.iter().next() });
    }

    fn mark(&mut self, at_us: u64, what: TermHistoryEvent) {
        let after = self.events;
        self.marks[what.class() as usize].push(SeriesPoint { after, at_us, what });
    }

    fn note_change(&mut self, server: ServerId, change: &ServerStateChange, event: &Event) {
        let ServerStateChange { before, after, .. } = change;
        let at_us = event.at_us;

        // A wiped server either restarts under its id, or is retired and replaced by a new one.
        let wiped = matches!(event.what, EventKind::Acted { action: Action::Wipe { .. }, refused: None });
        let retired = wiped && !after.up;
        self.update_lane(server, lane_state(after, retired), at_us);
        if retired && let Some(next) = ServerId::new(self.lanes.len() as u8 + 1) {
            let new = ServerStatusRoleTerm {
                life: ServerProcessStatus::Up,
                role: RoleName::Follower,
                term: Term(0),
            };
            self.update_lane(next, new, at_us);
        }

        if after.role == RoleName::Leader && (before.role, before.term) != (after.role, after.term) {
            self.mark(at_us, TermHistoryEvent::Leader { server, term: after.term });
        }
        if after.commit > self.committed_so_far() {
            self.mark(at_us, TermHistoryEvent::Commit { server, index: after.commit });
        }
        if before.up && after.up && before.first_index < after.first_index {
            self.mark(at_us, TermHistoryEvent::Snapshot { server, index: after.first_index.prev() });
        }
        if let Some(from) = deleted_from(change) {
            self.mark(at_us, TermHistoryEvent::Deleted { server, from });
        }

        if after.up && after.role == RoleName::Leader {
            self.update_configuration(
                LeaderConfiguration { term: after.term, configuration: after.configuration },
                at_us,
            );
        }
    }

    fn update_lane(&mut self, server: ServerId, now: ServerStatusRoleTerm, at_us: u64) {
        if self.lanes.len() <= server.slot() {
            self.lanes.resize(server.slot() + 1, TimeSeries::default());
        }
        let lane = &mut self.lanes[server.slot()];
        if lane.last().is_none_or(|last| last.what != now) {
            lane.push(SeriesPoint { after: self.events, at_us, what: now });
        }
    }

    fn committed_so_far(&self) -> Index {
        match self.marks(NotableEventKind::Commit).last() {
            Some(SeriesPoint { what: TermHistoryEvent::Commit { index, .. }, .. }) => *index,
            _ => self.committed,
        }
    }

    fn update_configuration(&mut self, now: LeaderConfiguration, at_us: u64) {
        let known = self.configurations.last().map(|last| last.what);
        let is_newer = known.is_none_or(|known| {
            now.term > known.term || now.term == known.term && now.configuration != known.configuration
        });
        if is_newer {
            self.configurations.push(SeriesPoint { after: self.events, at_us, what: now });
        }
    }
}

/// Returns the first index that was overwritten or truncated. It is no deletion if a crash brings back an
/// older entry whose replacement was not durable.
fn deleted_from(ServerStateChange { before, after, log_from }: &ServerStateChange) -> Option<Index> {
    let over = |from: &Index| after.up && *from <= before.last_index && *from > after.first_index.prev();
    let written = log_from.filter(over);
    let cut = Some(after.last_index.next().max(before.first_index)).filter(|from| *from <= before.last_index);
    written.into_iter().chain(cut).min()
}

fn at_start<T>(what: T) -> SeriesPoint<T> {
    SeriesPoint { after: 0, at_us: 0, what }
}

fn lane_state(summary: &ServerSummary, retired: bool) -> ServerStatusRoleTerm {
    let life = match (summary.up, summary.paused) {
        _ if retired => ServerProcessStatus::Retired,
        (false, _) => ServerProcessStatus::Down,
        (true, true) => ServerProcessStatus::Paused,
        (true, false) => ServerProcessStatus::Up,
    };
    ServerStatusRoleTerm { life, role: summary.role, term: summary.term }
}

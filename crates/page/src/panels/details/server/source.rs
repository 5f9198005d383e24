//! Reads the details of a server and its disk from the run.

use crate::labels::{LabelledValue, line, state_label};
use crate::panels::membership;
use crate::state::run_store::RunStore;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_explain::sentences::span;
use wavetank_explain::why_questions::reset_by;
use wavetank_raft::{CatchUpStatus, ReplicationMode, Role, RoleName, ServerId, Timer, TimerRange};
use wavetank_sim::guest_values;
use wavetank_sim::{Endpoint, Server, SimOptions, World};
use wavetank_timeline::Run;

/// The data that the details panel shows for a server.
#[derive(Clone, Debug, PartialEq)]
pub struct ServerDetailsView {
    /// Role, known leader, timers, members and disk activity.
    pub lines: Vec<LabelledValue>,
    pub peers: Vec<PeerReplicationRow>,
    pub leads: bool,
    pub disk: DiskSettingsView,
}

/// The selected server's links to one peer, and its replication progress there.
#[derive(Clone, Debug, PartialEq)]
pub struct PeerReplicationRow {
    pub id: ServerId,
    /// On a leader: the replication mode for this peer.
    pub mode: Option<LocalizedText>,
    pub cut_to: bool,
    pub cut_from: bool,
}

/// Returns the current details of server `id`, or `None` if it does not exist.
pub fn server_view(run_store: &RunStore, id: ServerId) -> Option<ServerDetailsView> {
    run_store.with_run(|run| server_view_in(run, id))
}

pub fn server_view_in(run: &Run, id: ServerId) -> Option<ServerDetailsView> {
    let world = run.world();
    let server = world.server(id)?;
    let node = &server.node;
    let summary = server.summary();
    let some =
        |id: Option<ServerId>| id.map_or_else(|| say!("panel-none").into(), LocalizedTextArgument::from);

    let mut lines: Vec<LabelledValue> = vec![line(say!("panel-line-state"), state_label(world, server))];
    if world.is_black_box() {
        lines.extend(server.up.then(|| line(say!("panel-line-term"), summary.term)));
        lines.push(line(say!("panel-table-applied"), summary.applied));
    } else if !server.retired {
        // A retired server has lost its disk, and has no state to show.
        lines.push(line(say!("panel-line-believed"), some(summary.leader)));
        lines.extend(timer_lines(run, server));
        lines.extend(snapshot_line(server));
        if server.up {
            lines.extend(leader_lines(server));
            lines.extend(membership_lines(server));
            lines.extend(incoming_line(server));
        }
    }

    if let Some((from, at_us)) = server.heard {
        lines.push(line(
            say!("panel-line-heard"),
            say!("panel-heard", from, at = LocalizedTextArgument::Moment(at_us)),
        ));
    }
    lines.extend(disk_lines(world, server));

    let cut = |from, to| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to));
    let peers = world.ids().filter(|peer| *peer != id).map(|peer| PeerReplicationRow {
        id: peer,
        mode: node
            .progress(peer)
            .filter(|_| node.configuration().members().contains(peer) && !world.is_black_box())
            .map(|p| mode_text(server, peer, p.mode)),
        cut_to: cut(id, peer),
        cut_from: cut(peer, id),
    });

    Some(ServerDetailsView {
        lines,
        peers: peers.collect(),
        disk: DiskSettingsView::of(world, server),
        leads: server.up && summary.role == RoleName::Leader,
    })
}

/// Lists the running timers, and the reason for the election timer's last reset.
fn timer_lines(run: &Run, server: &Server) -> Vec<LabelledValue> {
    let timers = [
        (Timer::Election, say!("panel-line-election-timer")),
        (Timer::Heartbeat, say!("panel-line-heartbeat-timer")),
        (Timer::Quorum, say!("panel-line-quorum-timer")),
        (Timer::Transfer, say!("panel-line-transfer-timer")),
        (Timer::CatchUp, say!("panel-line-catch-up-timer")),
        (Timer::Custom, say!("panel-line-custom-timer")),
    ];
    let running = |(timer, name)| {
        let running = server.timer(timer)?;
        let at = LocalizedTextArgument::Moment(running.fires_us);
        if timer != Timer::Election {
            return Some(line(name, say!("panel-runs-out", at)));
        }

        let (why, from) = reset_by(run, server.node.id(), &running);
        let (from, reset) = (
            from.map_or_else(|| "".into(), LocalizedTextArgument::from),
            LocalizedTextArgument::Moment(running.from_us),
        );
        Some(line(name, say!("panel-expires", at, reset, why, from)))
    };
    timers.into_iter().filter_map(running).collect()
}

/// Lists the server's configuration, its count of votes or copies, and whether it withholds its vote.
fn membership_lines(server: &Server) -> Vec<LabelledValue> {
    let node = &server.node;
    let configuration = node.configuration();
    let mut lines: Vec<LabelledValue> = Vec::new();
    if configuration.is_joint() {
        lines.push(line(say!("panel-line-old-voters"), configuration.outgoing));
        lines.push(line(say!("panel-line-new-voters"), configuration.voters));
    } else {
        lines.push(line(say!("panel-line-voters"), configuration.voters));
    }
    if !configuration.learners.is_empty() {
        lines.push(line(say!("panel-line-learners"), configuration.learners));
    }

    match node.role() {
        Role::Candidate { granted, .. } => {
            lines.extend(membership::majority_count_lines(configuration, &say!("panel-votes"), *granted));
        }
        Role::PreCandidate { granted, .. } => {
            lines.extend(membership::majority_count_lines(configuration, &say!("panel-pre-votes"), *granted));
        }
        Role::Leader(leading) if configuration.is_joint() => {
            let last = node.log().last_index();
            let has = |id: &ServerId| {
                let own = *id == node.id() && node.durable_index() >= last;
                own || leading.progress[id.slot()].matched >= last
            };
            let have = configuration.members().iter().filter(has).collect();
            lines.extend(membership::majority_count_lines(
                configuration,
                &say!("panel-copies", index = last),
                have,
            ));
        }
        _ => {}
    }

    if let Some(timer) = server.timer(Timer::Stickiness).filter(|_| node.hears_leader()) {
        let until = LocalizedTextArgument::Moment(timer.fires_us);
        lines.push(line(say!("panel-line-stickiness"), say!("panel-stickiness", until)));
    }
    lines
}

/// Lists a leader's leadership transfer and catch-up round.
fn leader_lines(server: &Server) -> Vec<LabelledValue> {
    let Some(leading) = server.node.leadership() else { return Vec::new() };
    let mut lines: Vec<LabelledValue> = Vec::new();
    if let Some(transfer) = leading.transfer {
        let state = say!("panel-transfer", to = transfer.to, sent = transfer.sent);
        lines.push(line(say!("panel-line-transfers-to"), state));
    }

    if let Some(up) = leading.catch_up {
        let state = match up.pace {
            CatchUpStatus::CaughtUp => {
                say!("panel-caught-up", servers = up.servers, change = up.change.to_string())
            }
            _ => say!("panel-catching-up", servers = up.servers, round = up.round, index = up.target),
        };
        lines.push(line(say!("panel-line-catch-up"), state));
    }
    lines
}

/// Describes the snapshot on the server's disk, if any.
fn snapshot_line(server: &Server) -> Option<LabelledValue> {
    let snapshot = server.disk.durable.snapshot.as_ref()?;
    let (index, term) = (snapshot.index, snapshot.term);
    let value = match guest_values::known_size(snapshot) {
        Some(bytes) => say!("panel-snapshot", index, term, size = say!("panel-bytes", bytes)),
        None => say!("panel-snapshot-of-guest", index, term),
    };
    Some(line(say!("panel-line-snapshot"), value))
}

/// Describes a partly received snapshot.
fn incoming_line(server: &Server) -> Option<LabelledValue> {
    let (index, bytes) = server.node.incoming()?;
    Some(line(say!("panel-line-incoming"), say!("panel-incoming", index, size = say!("panel-bytes", bytes))))
}

/// Describes how a leader replicates to `peer`.
fn mode_text(server: &Server, peer: ServerId, mode: ReplicationMode) -> LocalizedText {
    match mode {
        ReplicationMode::Probe { .. } => say!("panel-mode-probe"),
        ReplicationMode::Replicate => say!("panel-mode-replicate"),
        ReplicationMode::Snapshot { offset } => {
            let sending = server.node.leadership().and_then(|leading| leading.sending.get(&peer));
            say!("panel-mode-sending", offset, bytes = sending.map_or(0, |snapshot| snapshot.data.len()))
        }
    }
}

/// The settings of one server's disk.
#[derive(Clone, Debug, PartialEq)]
pub struct DiskSettingsView {
    /// Whether the disk acknowledges writes before they are durable.
    pub lies: bool,
    /// This disk's write time, if it overrides the default.
    pub fsync: Option<TimerRange>,
    /// The cluster's default write time.
    pub common: TimerRange,
    /// Warnings about the effects of this disk's write time.
    pub warnings: Vec<String>,
}

impl DiskSettingsView {
    fn of(world: &World, server: &Server) -> DiskSettingsView {
        let options: &SimOptions = world.options();
        let (lies, fsync) = (server.disk.lies, server.disk.fsync);
        let warnings = fsync.map(|range| options.warnings_of_disk(range)).unwrap_or_default();
        DiskSettingsView { lies, fsync, common: options.fsync, warnings }
    }
}

/// Lists the disk's pending writes, custom write time and stall, where present.
fn disk_lines(world: &World, server: &Server) -> Vec<LabelledValue> {
    let disk = &server.disk;
    let mut lines: Vec<LabelledValue> = Vec::new();
    if !disk.queue.is_empty() {
        lines.push(line(say!("panel-line-disk"), say!("panel-disk-writes", count = disk.queue.len())));
    }
    if let Some(range) = disk.fsync {
        lines.push(line(say!("panel-line-write-time"), say!("panel-disk-own", time = span(range))));
    }
    if disk.stalls_until_us > world.now_us() {
        let until = LocalizedTextArgument::Moment(disk.stalls_until_us);
        lines.push(line(say!("panel-line-stall"), say!("panel-disk-stall", until)));
    }
    lines
}

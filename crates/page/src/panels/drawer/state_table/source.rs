//! Reads the view of the table from the run.

use crate::labels::{content_name, entry_term_text, payload_text, state_label, truncate_with_ellipsis};
use crate::state::run_store::RunStore;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{Index, ServerId, Timer};
use wavetank_sim::{Packet, PacketName, Server, World};

/// The most messages, and entries of each log, in the table.
const ROWS_MAX: usize = 60;

/// How many lines the table has for each server.
const LINES: usize = 13;
/// The line of lastApplied.
const APPLIED_LINE: usize = 7;

/// The data from which the state table is drawn.
#[derive(PartialEq)]
pub struct StateTableView {
    pub rows: Vec<StateTableServer>,
    /// The newest leader, whose nextIndex and matchIndex are shown.
    pub leader: Option<ServerId>,
    /// A sentence for each server whose messages do not reach all others.
    pub cuts: Vec<LocalizedText>,
    /// The messages in flight, each with its type and delivery status.
    pub messages: Vec<(PacketName, &'static str, LocalizedText)>,
    /// The number of messages beyond those listed.
    pub more: usize,
}

/// One server's values in the state table.
#[derive(Clone, Debug, PartialEq)]
pub struct StateTableServer {
    pub id: ServerId,
    /// One for each line of the table.
    pub cells: Vec<LocalizedTextArgument>,
    /// The index of the server's last log entry.
    pub entries: u64,
    /// Descriptions of the last log entries.
    pub log: Vec<LocalizedText>,
}

/// Reads the state table's data from the run.
pub fn view(run_store: &RunStore) -> StateTableView {
    run_store.with_run(|run| {
        let world = run.world();
        let (messages, more) = messages(world);
        let leader = leader(world.servers()).map(|it| it.node.id());
        StateTableView { rows: rows(world), leader, cuts: cuts(world), messages, more }
    })
}

fn rows(world: &World) -> Vec<StateTableServer> {
    let servers = world.servers();
    let row = |server: &Server| {
        let summary = server.summary();
        let some = |id: Option<ServerId>| {
            id.map_or_else(|| LocalizedTextArgument::from("–"), LocalizedTextArgument::from)
        };
        let timer = [Timer::Election, Timer::Heartbeat].into_iter().find_map(|timer| server.timer(timer));
        let id = server.node.id();
        let state = LocalizedTextArgument::from(state_label(world, server));

        if server.retired {
            let gone = std::iter::repeat_n(LocalizedTextArgument::from("–"), LINES - 1);
            let cells = std::iter::once(state).chain(gone).collect();
            return StateTableServer { id, cells, entries: 0, log: Vec::new() };
        }

        let progress = leader(servers).and_then(|leader| leader.node.progress(id));
        let known = |index: Option<Index>| {
            index.map_or_else(|| LocalizedTextArgument::from("–"), LocalizedTextArgument::from)
        };
        let log = server.node.log();
        let first = (log.last_index().0.saturating_sub(ROWS_MAX as u64) + 1).max(log.first_index().0);
        let entries = (first..=log.last_index().0).filter_map(|index| {
            let entry = log.get(Index(index))?;
            let (what, committed) =
                (truncate_with_ellipsis(&payload_text(&entry.payload), 40), index <= summary.commit.0);
            Some(say!("panel-table-entry", index, what, term = entry_term_text(entry.term), committed))
        });

        if world.is_black_box() {
            let mut cells = vec![LocalizedTextArgument::from("?"); LINES];
            (cells[0], cells[APPLIED_LINE]) = (state, summary.applied.into());
            if server.up {
                cells[1] = summary.term.into();
            }
            return StateTableServer { id, cells, entries: summary.last_index.0, log: entries.collect() };
        }

        StateTableServer {
            id,
            cells: vec![
                state,
                summary.term.into(),
                some(summary.voted_for),
                format!("{} / {}", summary.last_index, summary.last_term).into(),
                summary.durable_index.into(),
                match summary.first_index.0 {
                    1 => "–".into(),
                    first => say!("panel-table-snapshot", last = first - 1).into(),
                },
                summary.commit.into(),
                summary.applied.into(),
                some(summary.leader),
                timer.map_or_else(|| "–".into(), |timer| LocalizedTextArgument::Moment(timer.fires_us)),
                summary.configuration.to_string().into(),
                known(progress.map(|it| it.next)),
                known(progress.map(|it| it.matched)),
            ],
            entries: summary.last_index.0,
            log: entries.collect(),
        }
    };
    servers.iter().map(row).collect()
}

/// Returns the running leader with the highest term.
fn leader(servers: &[Server]) -> Option<&Server> {
    servers.iter().filter(|server| server.up && server.node.is_leader()).max_by_key(|it| it.node.term())
}

fn cuts(world: &World) -> Vec<LocalizedText> {
    let cuts = world.network().cuts();
    let cut = |from: ServerId| {
        let unheard = cuts[from.slot()];
        (!unheard.is_empty()).then(|| say!("panel-table-cut", from, to = unheard))
    };
    world.ids().filter_map(cut).collect()
}

/// The messages that arrive next, and how many more there are.
fn messages(world: &World) -> (Vec<(PacketName, &'static str, LocalizedText)>, usize) {
    let packets = world.network().packets();
    let packets = wavetank_base::collections::by_key(packets, |packet| (packet.arrives_us, packet.name));
    let more = packets.len().saturating_sub(ROWS_MAX);

    let row = |packet: &&Packet| {
        let when = match (packet.held, packet.doomed) {
            (true, _) => say!("panel-message-held"),
            (_, Some(_)) => say!("panel-message-lost"),
            _ => say!("panel-message-arrives", at = LocalizedTextArgument::Moment(packet.arrives_us)),
        };
        (packet.name, content_name(&packet.content), when)
    };
    (packets.iter().take(ROWS_MAX).map(row).collect(), more)
}

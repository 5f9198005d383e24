//! Reads a server's memory and disk from the run. What they held before comes from the server's last change.

use super::view_model::{Change, InsideView, Variable};
use crate::labels::{LabelledValue, command_text, content_name, kind_label, line, truncate_with_ellipsis};
use crate::picture::logs::view_model::{LogCellView, LogRowView};
use crate::picture::role_key;
use crate::picture::values::{join_values, rank_keys};
use crate::state::run_store::RunStore;
use std::rc::Rc;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{Index, Lease, Payload, Rule, ServerId, ServerSet, Timer};
use wavetank_sim::kv::{KvCommand, KvStore, Op};
use wavetank_sim::{ClientId, PacketContent, Server, ServerSummary};
use wavetank_timeline::{CONTEXT_EVENTS, Run};

/// The most entries that are applied again to find the state machine's earlier values.
const REPLAYED_MAX: u64 = 500;
/// The most entries that are read from the log.
const ENTRIES_MAX: u64 = 12;
/// The most characters of a key or result.
const TEXT_MAX: usize = 24;
/// What a crashed server's memory holds.
const NOTHING: &str = "–";

pub fn count_servers(run_store: &RunStore) -> u8 {
    run_store.with_shown(|run| run.world().servers().len() as u8)
}

pub fn find_leader(run_store: &RunStore) -> Option<ServerId> {
    run_store.with_shown(|run| run.world().leader().map(|server| server.node.id()))
}

pub fn read_shown(
    run_store: &RunStore,
    id: ServerId,
    values_width: f64,
) -> Result<InsideView, LocalizedText> {
    run_store.with_shown(|run| read_inside(run, id, values_width))
}

/// Returns the inside of a server, or why there is nothing to show. Its values get `values_width` em.
pub fn read_inside(run: &Run, id: ServerId, values_width: f64) -> Result<InsideView, LocalizedText> {
    let world = run.world();
    let server = world.server(id).ok_or_else(|| say!("panel-no-server"))?;
    if server.retired || world.is_black_box() {
        return Err(say!("inside-unknown", server = id, retired = server.retired));
    }

    let now = server.summary();
    let before = find_earlier_state(run, id);
    let is_on = |rule| world.rules().is_on(rule);
    let read_memory = |name: LocalizedTextArgument, read: ReadVariable| {
        let value = if now.up { read(&now) } else { NOTHING.into() };
        let change = before.map(read).filter(|old| *old != value).map(Change::Was);
        Variable { name, value, change }
    };
    let mut memory = vec![
        read_memory(say!("inside-role").into(), |it| say!("stage-role", role = role_key(it.role)).into()),
        read_memory("commitIndex".into(), |it| it.commit.to_string()),
        read_memory("lastApplied".into(), |it| it.applied.to_string()),
        read_machine(server, before, is_on(Rule::Sessions), values_width),
    ];

    let mut disk = Vec::new();
    for (name, rule, read) in PERSISTENT {
        if is_on(rule) {
            disk.push(read_persistent(server, before, name, read));
        } else {
            memory.push(read_memory(name.into(), read));
        }
    }

    let node = &server.node;
    let others = node.configuration().members().iter().filter(|other| *other != id && server.up);
    Ok(InsideView {
        up: server.up,
        memory,
        followers: others.filter_map(|other| Some((other, node.progress(other)?))).collect(),
        sessions: if server.up { list_sessions(server) } else { Vec::new() },
        reads: list_reads(server),
        disk,
        log: Rc::new(read_log(server, is_on(Rule::LogSurvivesCrash))),
        keeps_log: is_on(Rule::LogSurvivesCrash),
        held: describe_held(server),
    })
}

type ReadVariable = fn(&ServerSummary) -> String;

/// Figure 2's persistent state, each with the rule that keeps it on disk.
const PERSISTENT: [(&str, Rule, ReadVariable); 3] = [
    ("currentTerm", Rule::TermSurvivesCrash, |it| it.term.to_string()),
    ("votedFor", Rule::VoteSurvivesCrash, |it| {
        it.voted_for.map_or_else(|| say!("panel-none").into(), |id| id.to_string())
    }),
    ("log", Rule::LogSurvivesCrash, |it| say!("inside-log-end", index = it.last_index.0).into()),
];

fn read_persistent(
    server: &Server,
    before: Option<&ServerSummary>,
    name: &str,
    read: ReadVariable,
) -> Variable {
    let saved = &server.disk.durable;
    let now = server.summary();
    let newest = read(&now);
    let value = read(&ServerSummary {
        term: saved.hard.term,
        voted_for: saved.hard.voted_for,
        last_index: saved.log.last_index(),
        ..now
    });
    let change = if server.up && newest != value {
        Some(Change::Unsaved(
            say!("inside-unsaved", value = newest, writing = !server.disk.queue.is_empty()).into(),
        ))
    } else {
        before.map(read).filter(|old| *old != value).map(Change::Was)
    };
    Variable { name: name.into(), value, change }
}

/// Returns the server as it was before its last change. A restart is compared with the time before the crash.
fn find_earlier_state(run: &Run, id: ServerId) -> Option<&ServerSummary> {
    let shown = |it: &ServerSummary| {
        (it.up, it.role, it.term, it.voted_for, it.first_index, it.last_index, it.commit, it.applied)
    };
    let own =
        run.events().iter().rev().take(CONTEXT_EVENTS as usize).filter(|event| event.server == Some(id));
    let mut changes = own.filter_map(|event| event.change.as_ref());
    changes.find(|it| it.before.up && shown(&it.before) != shown(&it.after)).map(|it| &*it.before)
}

/// Lists the state machine's values, and the earlier ones that it no longer has, if they can still be worked out.
fn read_machine(server: &Server, before: Option<&ServerSummary>, is_once: bool, width: f64) -> Variable {
    let log = server.node.log();
    let now = if server.up { server.store.clone() } else { KvStore::default() };
    let earlier = before.filter(|it| !server.up || it.applied != server.applied);
    let change = earlier.and_then(|before| {
        let mut old = replay(server, before.applied, is_once)?;
        for (key, value) in now.iter() {
            if old.get(key) == Some(value) {
                old.carry_out(&Op::Delete { key: key.into() });
            }
        }
        join_values(&old, &rank_keys(log, before.applied, &[&old]), width).map(Change::Was)
    });

    let values = join_values(&now, &rank_keys(log, server.applied, &[&now]), width);
    let value =
        values.unwrap_or_else(|| if server.up { say!("inside-no-values").into() } else { NOTHING.into() });
    Variable { name: say!("inside-machine").into(), value, change }
}

fn replay(server: &Server, applied: Index, is_once: bool) -> Option<KvStore> {
    let (mut store, from) = match server.node.snapshot() {
        Some(snapshot) => (KvStore::decode(&snapshot.data)?, snapshot.index.0),
        None => (KvStore::default(), 0),
    };
    applied.0.checked_sub(from).filter(|count| *count <= REPLAYED_MAX)?;
    for index in from + 1..=applied.0 {
        if let Payload::Command(bytes) = &server.node.log().get(Index(index))?.payload {
            store.apply(index, &KvCommand::decode(bytes)?, is_once);
        }
    }
    Some(store)
}

fn read_log(server: &Server, is_kept: bool) -> LogRowView {
    let memory = server.node.log();
    let saved = if is_kept { &server.disk.durable.log } else { memory };
    // While an overwrite is being saved, the disk still has the old entries.
    let continues = memory.term_at(saved.last_index()) == Some(saved.last_term());
    let last = if continues { memory.last_index() } else { saved.last_index() };
    let read_cell = |index| {
        let entry = saved.get(index).or(memory.get(index))?;
        let committed =
            index <= server.node.commit() && memory.term_at(index).is_none_or(|term| term == entry.term);
        Some(LogCellView {
            committed,
            durable: index <= saved.last_index(),
            ..LogCellView::new(index, entry.term, command_text(&entry.payload))
        })
    };

    let first = saved.base_index().0.max(last.0.saturating_sub(ENTRIES_MAX)) + 1;
    LogRowView {
        up: true,
        last,
        compacted: saved.base_index(),
        snapshot: server.disk.durable.snapshot.clone(),
        cells: (first..=last.0).map(Index).filter_map(read_cell).collect(),
        ..LogRowView::unknown(server.node.id())
    }
}

fn describe_held(server: &Server) -> Option<LocalizedText> {
    let name = |message| content_name(&PacketContent::Raft(Clone::clone(message)));
    let kind = name(&server.waiting.first()?.message);
    let to: ServerSet =
        server.waiting.iter().filter(|it| name(&it.message) == kind).map(|it| it.message.to).collect();
    Some(say!("inside-held", kind = kind_label(kind), to))
}

fn list_sessions(server: &Server) -> Vec<LabelledValue> {
    let sessions = server.store.sessions().iter().map(|(client, session)| {
        let serial = session.serial;
        let result = truncate_with_ellipsis(&session.output.to_string(), TEXT_MAX);
        let state = match session.ended {
            true => say!("panel-session-ended", serial),
            false if session.life == 0 => say!("panel-session-endless", serial, result),
            false => say!("panel-session-ends", serial, result, entries = session.life),
        };
        line(say!("panel-line-session-of", client = ClientId(*client)), state)
    });
    sessions.collect()
}

fn list_reads(server: &Server) -> Vec<LabelledValue> {
    let leading = server.node.leadership();
    let pending = leading.iter().flat_map(|it| &it.reads);
    let describe = |read: Option<&wavetank_raft::PendingRead>| match read.map(|it| (it.index, it.round)) {
        None => say!("inside-read", waits = "leader", index = ""),
        Some((None, _)) => say!("inside-read", waits = "commit", index = ""),
        Some((Some(index), round)) if round > leading.map(|it| it.confirmed) => {
            say!("inside-read", waits = "majority", index)
        }
        Some((Some(index), _)) => say!("inside-read", waits = "apply", index),
    };

    // A client that retries leaves several reads behind, of which the last is shown.
    let mut lines: Vec<LabelledValue> = Vec::new();
    if let Some((id, read)) = server.reads.iter().next_back() {
        let own = pending.clone().find(|it| it.id == *id && it.follower.is_none());
        lines.push(line(truncate_with_ellipsis(&Op::get(&read.key).as_typed(), TEXT_MAX), describe(own)));
    }
    if let Some((follower, read)) = pending.filter_map(|it| Some((it.follower?, it))).next_back() {
        lines.push(line(say!("inside-read-of", follower), describe(Some(read))));
    }

    let leases = leading.iter().flat_map(|it| Timer::LEASES.into_iter().zip(it.leases));
    let held = leases.filter(|(_, lease)| *lease == Lease::Held).filter_map(|(timer, _)| server.timer(timer));
    lines.extend(
        held.map(|it| it.fires_us)
            .max()
            .map(|until_us| line(say!("panel-line-lease"), LocalizedTextArgument::Moment(until_us))),
    );
    // A lease is only as good as the clock that measures it (D6.4.1).
    if server.node.options().lease && server.clock_ppm != 0 {
        let percent = (f64::from(server.clock_ppm.abs()) / 10_000.0).to_string();
        lines.push(line(
            say!("inside-clock"),
            say!("inside-clock-rate", slow = server.clock_ppm < 0, percent),
        ));
    }
    lines
}

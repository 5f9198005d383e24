//! Formats the console's tables of servers, logs, schedules and rules, and the outcomes of requests.

use super::membership;
use super::output::{ConsoleOutput, error, table, text};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_explain::sentences;
use wavetank_raft::{Entry, Index, Payload, Rule, Rules, ServerId};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{
    FinishedRequest, LinkPreset, PeriodicFaultSchedule, RequestOutcome, Server, World, notation,
};

/// How many entries of a log are shown, from the end.
const SHOWN_MAX: u64 = 100;
/// How many entries of each log are shown side by side, from the end.
const SIDE_BY_SIDE_MAX: u64 = 10;
/// The most characters shown of an entry's command.
const TEXT_SHOWN: usize = 60;

/// Returns a table with each server's role, term and status.
pub(super) fn status(world: &World) -> ConsoleOutput {
    let columns = ["server", "role", "term", "status", "heard", "leader"];
    table(&columns, world.servers().iter().map(|server| row(world, server)))
}

fn row(world: &World, server: &Server) -> Vec<String> {
    let node = &server.node;
    let status = match (server.up, server.paused) {
        (false, _) => "down",
        (true, true) => "paused",
        (true, false) => "running",
    };
    let ago = |at_us| LocalizedTextArgument::Time(world.now_us().saturating_sub(at_us));
    let heard = server.heard.map(|(from, at_us)| say!("console-heard", from, ago = ago(at_us)).into());
    let leader = node.leader().filter(|_| server.up).map(|leader| {
        if leader == node.id() {
            say!("console-leads-itself", server = leader).into()
        } else {
            leader.to_string()
        }
    });

    let nobody = || "–".to_string();
    vec![
        node.id().to_string(),
        membership::role_label(world, server),
        number_cell(node.term()),
        say!("console-status", status).into(),
        heard.unwrap_or_else(nobody),
        leader.unwrap_or_else(nobody),
    ]
}

/// Formats a number for a table cell.
fn number_cell(number: impl Into<LocalizedTextArgument>) -> String {
    number.into().to_string()
}

/// All logs side by side.
pub(super) fn logs(world: &World) -> ConsoleOutput {
    let shorthand = notation::of_world(world);
    let rows = world.servers().iter().zip(&shorthand).map(|(server, short)| {
        let last = server.node.log().last_index();
        vec![short.server.to_string(), number_cell(last), number_cell(short.commit), log_tail(server)]
    });
    table(&["server", "lastIndex", "commitIndex", "log"], rows)
}

/// The last entries of a log in one cell.
fn log_tail(server: &Server) -> String {
    let log = server.node.log();
    let last = log.last_index();
    let first = (last.0.saturating_sub(SIDE_BY_SIDE_MAX) + 1).max(log.first_index().0);
    let shown = (first..=last.0).filter_map(|index| log.get(Index(index)));
    let shown: Vec<String> = shown.map(|entry| format!("{}:{}", entry.term, command(entry))).collect();
    let text = shown.join(" · ");
    match (shown.is_empty(), first) {
        (true, 1) => say!("console-log-cell-empty").into(),
        (true, _) => say!("console-log-cell-compacted", index = last).into(),
        (false, 1) => text,
        (false, _) => say!("console-log-cell-earlier", count = first - 1, log = text).into(),
    }
}

/// One log, entry by entry.
pub(super) fn log(world: &World, id: ServerId) -> Vec<ConsoleOutput> {
    let Some(server) = world.server(id) else {
        let last = world.ids().last().map_or_else(String::new, |last| last.to_string());
        return vec![error(say!("console-no-server", server = id, last))];
    };
    let log = server.node.log();
    let last = log.last_index();
    let base = log.base_index();
    if last < log.first_index() {
        let message = match base.0 {
            0 => say!("console-log-empty", server = id),
            _ => say!("console-log-compacted", server = id, index = base),
        };
        return vec![text(message)];
    }

    let first = (last.0 + 1).saturating_sub(SHOWN_MAX).max(log.first_index().0);
    let rows = (first..=last.0).filter_map(|index| {
        let entry = log.get(Index(index))?;
        Some(vec![
            number_cell(index),
            number_cell(entry.term),
            command(entry),
            entry_state(server, Index(index)).into(),
        ])
    });
    let table = table(&["index", "term", "command", "state"], rows);

    let covered = (base.0 > 0).then(|| say!("console-log-covered", index = base));
    let before = (first > log.first_index().0)
        .then(|| say!("console-log-last", shown = SHOWN_MAX, count = last.0 - base.0));
    covered.into_iter().chain(before).map(text).chain([table]).collect()
}

fn entry_state(server: &Server, index: Index) -> LocalizedText {
    let node = &server.node;
    let state = if index <= node.applied() {
        "applied"
    } else if index <= node.commit() {
        "committed"
    } else if index <= node.durable_index() {
        "onDisk"
    } else {
        "inMemory"
    };
    say!("console-entry-state", state)
}

fn command(entry: &Entry) -> String {
    let text = match &entry.payload {
        Payload::Noop => return say!("console-entry-noop").into(),
        Payload::Command(bytes) => KvCommand::decode(bytes).map(|command| command.op.as_typed()),
        Payload::Configuration(configuration) => {
            let members = sentences::members(configuration);
            Some(say!("console-entry-configuration", members).into())
        }
    };
    let text = text.unwrap_or_else(|| say!("console-entry-unknown").into());
    match text.char_indices().nth(TEXT_SHOWN) {
        Some((cut, _)) => format!("{}…", &text[..cut]),
        None => text,
    }
}

/// Returns the table of presets for link failures.
pub(super) fn link_presets() -> ConsoleOutput {
    let row = |preset: &LinkPreset| vec![preset.name().into(), preset.sentence().into()];
    table(&["preset", "does"], LinkPreset::ALL.iter().map(row))
}

/// Returns the table of active fault schedules.
pub(super) fn schedules(world: &World) -> ConsoleOutput {
    let running = world.schedules().running();
    if running.is_empty() {
        return text(say!("console-no-schedules"));
    }
    let time = |us| LocalizedTextArgument::Time(us).to_string();
    let row = |schedule: &PeriodicFaultSchedule| {
        vec![
            schedule.fault.to_string(),
            time(schedule.every_us),
            match schedule.for_us {
                Some(us) => time(us),
                None if schedule.fault.ends() => say!("console-permanent").into(),
                None => "–".into(),
            },
            time(schedule.next_us - world.now_us()),
        ]
    };
    table(&["fault", "every", "lasts", "next"], running.iter().map(row))
}

/// Describes the background workload.
pub(super) fn workload_summary(world: &World) -> ConsoleOutput {
    let every_us = world.options().workload_every_us;
    text(match world.workload() {
        Some(workload) => say!("console-workload", what = sentences::describe_workload(workload)),
        None if every_us > 0 => {
            say!("console-workload-option", every = LocalizedTextArgument::Time(every_us))
        }
        None => say!("console-no-workload"),
    })
}

/// Returns the table of rules, and whether each is on.
pub(super) fn rules(rules: Rules) -> ConsoleOutput {
    let row = |rule: &Rule| {
        let on = if rules.is_on(*rule) { "on" } else { "off" };
        vec![rule.name().into(), on.into(), rule.title().into(), rule.section().into()]
    };
    table(&["name", "value", "rule", "source"], Rule::ALL.iter().map(row))
}

/// Describes the outcome of a finished request.
pub(super) fn describe_finished_request(finished: &FinishedRequest) -> ConsoleOutput {
    let FinishedRequest { op, called_us, returned_us, outcome, .. } = finished;
    let client = finished.client.local_server().map(|server| format!("client {server} "));
    let op = client.unwrap_or_default() + &as_command(op);
    let took = LocalizedTextArgument::Time(returned_us - called_us);
    match outcome {
        RequestOutcome::Done(output) => {
            text(say!("console-request-done", op, took, output = output.to_string()))
        }
        RequestOutcome::Failed => error(say!("console-request-failed", op, took)),
        RequestOutcome::Unknown => error(say!("console-request-unknown", op, took)),
    }
}

/// An operation as one would type it.
fn as_command(op: &Op) -> String {
    match op {
        Op::Put { key, value } => format!("put {key} {value}"),
        Op::Submit { text } => format!("submit {text}"),
        Op::Register { .. } => say!("console-open-session").into(),
        _ => op.as_typed(),
    }
}

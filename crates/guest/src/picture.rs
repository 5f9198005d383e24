//! Builds the data for the diagram of a failed test: the state before the step, the input, the state after
//! it, and the correct log.

use crate::checks::Kind;
use crate::host::Turn;
use crate::judge::{Finding, allowed_log};
use crate::kv::Command;
use crate::naming::Naming;
use crate::raft::{Body, Entry, Log, Payload, RoleName, ServerId, Term};
use crate::script;
use crate::step::{Effect, Input, Mail, State, common_prefix};
use crate::trial::Trial;
use serde::{Deserialize, Serialize};

/// The number of log indexes that are shown.
const COLUMNS: u64 = 12;
/// How many of the shown indexes precede the first relevant one.
const CONTEXT: u64 = 4;

/// The meaning of a row in the diagram of a failed test.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Part {
    /// The server before the step.
    Before,
    /// The input that the server received.
    Input,
    /// The server after the step.
    After,
    /// The log that Figure 2 requires, if the server's differs.
    Allowed,
    /// One server of a cluster that is stuck.
    Stuck,
}

/// One row in the diagram of a failed test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Row {
    /// Whether the row shows a state, an input or the correct log.
    pub part: Part,
    /// The server that the row is about.
    pub server: ServerId,
    /// Role, term, vote and commitIndex.
    pub state: Option<(RoleName, Term, Option<ServerId>, u64)>,
    /// Text that describes the input, or the server's reaction.
    pub lines: Vec<String>,
    /// Whether a message in these lines lists entries by their terms.
    #[serde(default)]
    pub lists_entries: bool,
    /// The prevLogIndex and prevLogTerm of a received AppendEntries.
    #[serde(default)]
    pub prev: Option<(u64, Term)>,
    /// The log entries within the visible range of indexes.
    pub cells: Vec<Cell>,
}

/// A log entry in the diagram of a failed test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cell {
    /// The entry's index in the log.
    pub index: u64,
    /// The entry's term.
    pub term: Term,
    /// The entry's command; empty for a no-op.
    pub command: String,
    /// Whether the faulty step deleted the entry.
    pub is_deleted: bool,
}

fn cells<'a>(first: u64, entries: impl Iterator<Item = &'a Entry>) -> Vec<Cell> {
    let cell = |(index, Entry { term, payload }): (u64, &Entry)| {
        let command = match payload {
            Payload::Command(bytes) => Command::decode(bytes).map(|command| command.op.as_typed()),
            _ => None,
        };
        Cell { index, term: *term, command: command.unwrap_or_default(), is_deleted: false }
    };
    (first..).zip(entries).map(cell).collect()
}

fn log_row(part: Part, server: ServerId, log: &Log) -> Row {
    Row {
        part,
        server,
        state: None,
        lines: Vec::new(),
        lists_entries: false,
        prev: None,
        cells: cells(1, log.iter()),
    }
}

fn state_row(part: Part, server: ServerId, state: &State) -> Row {
    Row {
        state: Some((state.role, state.term, state.vote, state.commit.0)),
        ..log_row(part, server, &state.log)
    }
}

/// The values of nextIndex and matchIndex that a leader has changed.
fn changed_indexes(before: &State, after: &State, naming: Naming) -> Vec<String> {
    let mut lines = Vec::new();
    let both = [("nextIndex", &before.next, &after.next), ("matchIndex", &before.matched, &after.matched)];
    for (name, old, new) in both.into_iter().filter(|_| before.leads() && after.leads()) {
        for (peer, index) in new {
            let was = old.get(peer).filter(|was| *was != index);
            lines.extend(was.map(|was| format!("{}[{peer}]: {was} → {index}", naming.spell(name))));
        }
    }
    lines
}

/// Returns the rows for one step, and the log index that must be visible.
fn step(turn: &Turn, naming: Naming) -> (Vec<Row>, u64) {
    let (server, before) = (turn.server, &turn.before);
    let lines = vec![script::input(server, &turn.input, naming).into()];
    let lists_entries = matches!(&turn.input, Input::Message(Mail { json, .. })
        if script::lists_entries(json) || script::lists_entries(&json["request"]));
    let mut input =
        Row { part: Part::Input, server, state: None, lines, lists_entries, prev: None, cells: Vec::new() };
    let mut focus = before.log.last_index().0;
    if let Input::Message(mail) = &turn.input
        && let Body::AppendEntries { prev_index, prev_term, entries, .. } = &mail.message.body
    {
        (input.cells, focus) = (cells(prev_index.0 + 1, entries.iter()), focus.min(prev_index.0));
        input.prev = Some((prev_index.0, *prev_term));
    }

    let mut rows = vec![state_row(Part::Before, server, before), input];
    let Some(step) = &turn.step else { return (rows, focus) };
    let mut lines = changed_indexes(before, &step.after, naming);
    lines.extend(script::deeds(step, naming).iter().map(|line| line.format_with(&naming)));
    let lists_entries = step
        .effects
        .iter()
        .any(|effect| matches!(effect, Effect::Send(mail) if script::lists_entries(&mail.json)));
    let mut after = Row { lines, lists_entries, ..state_row(Part::After, server, &step.after) };
    let deleted = rows[0].cells.iter().skip(after.cells.len());
    after.cells.extend(deleted.map(|cell| Cell { is_deleted: true, ..cell.clone() }));
    rows.push(after);

    if let Some(allowed) = allowed_log(step).filter(|allowed| *allowed != step.after.log) {
        focus = common_prefix(&allowed, &step.after.log).0;
        rows.push(log_row(Part::Allowed, server, &allowed));
    }
    (rows, focus)
}

fn cluster(trial: &Trial) -> (Vec<Row>, u64) {
    let nodes = || trial.world.servers().iter().filter(|server| server.up).map(|server| &server.node);
    let rows = nodes().map(|node| Row {
        state: Some((node.role().name(), node.term(), node.voted_for(), node.commit().0)),
        ..log_row(Part::Stuck, node.id(), node.log())
    });
    (rows.collect(), nodes().map(|node| node.commit().0).min().unwrap_or(0))
}

/// Returns the rows for the faulty step, or for the final cluster if no single step is at fault.
pub fn of(trial: &Trial, finding: &Finding) -> Vec<Row> {
    let naming = trial.host().hello.naming;
    let last = trial.host().turns.last().cloned();
    let is_culprit = |turn: &Turn| {
        finding.kind == Kind::Error
            && finding.server == Some(turn.server)
            && turn.at_us == trial.world.now_us()
    };
    let (mut rows, focus) =
        last.filter(is_culprit).map_or_else(|| cluster(trial), |turn| step(&turn, naming));

    let first = focus.saturating_sub(CONTEXT) + 1;
    for row in &mut rows {
        row.cells.retain(|cell| (first..first + COLUMNS).contains(&cell.index));
    }
    rows
}

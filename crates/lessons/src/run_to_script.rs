//! Converts a recorded run into the commands of a lesson.

use super::script::LessonCommand;
use wavetank_console::{ClientRequest, ConsoleShell, ServerRef, WAIT_US_MAX, changed_options, format_time};
use wavetank_sim::{Action, ClientId, Endpoint, PacketContent, Setup};
use wavetank_timeline::{Recording, ReplayCursor, Run, RunTimestamp, StartState};

/// Returns the lines of a `start` block for a setup and an initial state.
#[must_use]
pub fn opening(setup: &Setup, start: &StartState) -> Vec<String> {
    let cluster = match start.shorthand() {
        None => format!("servers {}", setup.servers),
        Some(text) => {
            wavetank_sim::notation::without_typed(text).split_whitespace().collect::<Vec<_>>().join(" ")
        }
    };
    let rules = setup.rules_off.off().map(|rule| format!("rule {} off", rule.name()));
    let lines = [cluster, format!("seed {}", setup.seed)].into_iter();
    lines.chain(changed_options(&setup.options)).chain(rules).collect()
}

/// Returns the commands for the part of `recording` that `run` has not played yet, and advances `run` to its
/// end.
#[must_use]
pub fn commands(run: &mut Run, recording: &Recording) -> Vec<String> {
    let rest = recording.actions.get(run.actions().len()..).unwrap_or_default();
    let (mut lines, mut asked) = (Vec::new(), None);
    for next in rest {
        write_wait(run, next.when, &mut lines);
        let asks = delivered_request_endpoints(run, &next.action);
        let Some(line) = apply_as_command(run, &next.action) else { continue };
        // A request and its reply, one right after the other, are one command.
        match asked.take().filter(|(from, to)| line == format!("deliver {to} {from}")) {
            Some((from, to)) if lines.last() == Some(&format!("deliver {from} {to}")) => {
                lines.pop();
                lines.push(format!("exchange {from} {to}"));
            }
            _ => lines.push(line),
        }
        asked = asks;
    }
    write_wait(run, recording.end, &mut lines);
    lines
}

/// Returns the sender and receiver, if the action delivers a Raft request.
fn delivered_request_endpoints(run: &Run, action: &Action) -> Option<(Endpoint, Endpoint)> {
    let Action::Deliver { message } = action else { return None };
    let packet = run.world().network().packet(*message)?;
    let asks = matches!(&packet.content, PacketContent::Raft(message) if message.is_request());
    asks.then_some((message.from, message.to))
}

/// Advances the run to `until`, and appends the equivalent `wait` commands.
fn write_wait(run: &mut Run, until: RunTimestamp, lines: &mut Vec<String>) {
    let (mut exact, mut script) = (run.clone(), ReplayCursor::rest(&[], until));
    while script.step(&mut exact, &mut |_, _| {}) {}
    let events = exact.world().events() - run.world().events();
    let mut us = until.at_us.saturating_sub(run.world().now_us());
    if events == 0 && (us == 0 || run.world().is_manual()) {
        return;
    }

    let mut waited = run.clone();
    waited.run_until(until.at_us);
    if waited.world().events() > exact.world().events() {
        // The author acted between two events with the same timestamp.
        lines.push(format!("wait {events} events"));
        *run = exact;
        return;
    }

    while us > WAIT_US_MAX {
        lines.push(format!("wait {}", format_time(WAIT_US_MAX)));
        us -= WAIT_US_MAX;
    }
    lines.push(format!("wait {}", format_time(us)));
    *run = waited;
}

/// Applies an action, and returns an equivalent command. `None` if the action is refused.
fn apply_as_command(run: &mut Run, action: &Action) -> Option<String> {
    apply_as_line(run, action, Vec::new())
}

/// Applies an action, and returns a line that does the same. The `further` lines are tried before the action is spelled out as JSON.
pub fn apply_as_line(run: &mut Run, action: &Action, further: Vec<String>) -> Option<String> {
    let is_same = |run: &Run, done: usize| {
        run.actions()[done..].iter().map(|stamped| &stamped.action).eq(std::iter::once(action))
    };
    let saved = serde_json::to_string(action).ok();
    for line in readable_command(action).into_iter().chain(further).chain(saved) {
        let mut tried = run.clone();
        let done = LessonCommand::parse(1, &line)
            .is_ok_and(|one| one.perform(&mut tried, &mut ConsoleShell::new()).is_ok());
        if done && is_same(&tried, run.actions().len()) {
            *run = tried;
            return Some(line);
        }
    }
    None
}

fn readable_command(action: &Action) -> Option<String> {
    let Action::Submit { op, to, mode, client } = action else { return action.command() };
    let from = client.and_then(ClientId::local_server).map(ServerRef::Id);
    Some(ClientRequest { op: op.clone(), from, to: to.map(ServerRef::Id), mode: *mode }.to_string())
}

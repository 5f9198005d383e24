//! Writes the report of a Go solution's failed run, with the student's source lines and server numbers.

use super::findings::LabFinding;
use super::host::{LabHost, LabTurn};
use super::messages::command_number;
use super::server_names::LabServerNames;
use super::trial::LabTrial;
use crate::checks::{Check, Kind};
use crate::failure::{Failure, Line, STEPS_SHOWN, Verdict, at, document, faults};
use crate::i18n::{Arg, DefaultNames, NameStyle};
use crate::judge::Finding;
use crate::naming::Naming;
use crate::script;
use crate::sim::Action;
use crate::step::{Effect, Input, Step};
use crate::words::concat_text;

fn add_quote(mut verdict: Verdict, quote: &str) -> Verdict {
    if !quote.is_empty() {
        verdict.sentence.pop();
        verdict.sentence += &format!(":\n  {}", quote.replace('\n', "\n  "));
    }
    verdict
}

/// Formats a finding for a terminal, with servers numbered from 0.
pub fn write_verdict(found: &LabFinding) -> Verdict {
    add_quote(Verdict::with_names(&found.finding, &LabServerNames), &found.quote)
}

pub fn write_failure(trial: &LabTrial, end: &LabFinding, test: String) -> Failure {
    let host = trial.host();
    let cause = find_cause(&host, end);
    let turns = choose_turns(&host, end, cause);
    let events: Vec<_> = turns.iter().map(|turn| turn.event).collect();
    let inputs = host.turns.len();

    // The terminal numbers the servers as the lab does, and the run for the page as the page does.
    let styles: [&dyn NameStyle; 2] = [&LabServerNames, &DefaultNames];
    let [(verdict, script), (mut page_verdict, page_script)] = styles.map(|names| {
        let mut verdict = add_quote(Verdict::with_names(&end.finding, names), &end.quote);
        verdict.sentence.extend(cause.map(|cause| describe_cause(cause, names)));
        let script: Vec<Line> = turns.iter().map(|turn| write_line(&host, turn, names)).collect();
        (verdict, script)
    });
    drop(host);

    page_verdict.sentence += " S1 is your server 0.";
    let run = document(trial, &page_verdict, events.into_iter().zip(&page_script));
    let faults = faults(trial, &LabServerNames, |action| !matches!(action, Action::Propose { .. }));
    Failure { verdict, test, inputs, faults, script, run, ..Failure::without_run(&end.finding) }
}

fn describe_cause(cause: &LabFinding, names: &dyn NameStyle) -> String {
    let when = format!("\nEarlier, at {} ms: ", cause.at_us / 1000);
    let sentence = concat_text!(when, cause.finding.sentence.clone());
    Verdict::with_names(&Finding { sentence, ..cause.finding.clone() }, names).sentence
}

/// The last broken rule before a violated property or a stall, which is its likeliest cause.
fn find_cause<'a>(host: &'a LabHost, end: &LabFinding) -> Option<&'a LabFinding> {
    let needs_cause = end.finding.check == Check::Property || end.finding.kind == Kind::Stall;
    host.findings.broken.last().filter(|_| needs_cause)
}

/// Selects the steps to show: that of the likely cause, and the last ones of the server at fault.
fn choose_turns<'a>(host: &'a LabHost, end: &LabFinding, cause: Option<&LabFinding>) -> Vec<&'a LabTurn> {
    let is_accused = |turn: &&LabTurn| end.finding.server.is_none_or(|server| turn.step.server == server);
    let mut turns: Vec<&LabTurn> = host.turns.iter().rev().filter(is_accused).take(STEPS_SHOWN).collect();
    let first = turns.last().map(|turn| turn.event);
    turns.extend(
        cause
            .filter(|it| Some(it.event) < first)
            .and_then(|it| host.turns.iter().rfind(|turn| turn.event == it.event)),
    );
    turns.reverse();
    turns
}

fn write_line(host: &LabHost, LabTurn { step, lines, .. }: &LabTurn, names: &dyn NameStyle) -> Line {
    let server = step.server;
    let input = match &step.input {
        Input::Timer(_) => concat_text!(server, " wakes up"),
        Input::Command(payload) => {
            concat_text!(server, format!(" gets Start({})", command_number(payload).unwrap_or_default()))
        }
        input => script::input(server, input, Naming::Protocol).into(),
    };

    // Omit the generic "saves", since `lines` has it with the source location.
    let effects = step.effects.iter().filter(|effect| !matches!(effect, Effect::Save(_))).cloned().collect();
    let step = &Step { effects, ..step.clone() };
    let mut outcome: Vec<Arg> = lines.iter().cloned().map(Arg::from).collect();
    if host.is_black_box {
        outcome.extend(script::deeds(step, Naming::Protocol));
        let role = if step.after.leads() { "leader" } else { "a non-leader" };
        outcome
            .extend((!step.keeps_state()).then(|| format!("is {role} in term {}", step.after.term).into()));
    } else if !step.effects.is_empty() || !step.keeps_state() {
        outcome.extend(script::outcome(step, false, Naming::Protocol));
    }

    let outcome = outcome.iter().map(|line| line.format_with(names)).collect();
    Line { input: at(step.at_us, input).format_with(names), printed: String::new(), outcome }
}

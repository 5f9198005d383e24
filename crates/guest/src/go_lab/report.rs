//! Writes the report of a Go solution's failed run, with the student's source lines and server numbers.

use super::findings::TimedFinding;
use super::host::{GoLabHost, RecordedLabStep};
use super::messages::command_number;
use super::server_names::LabServerNames;
use super::test_run::LabTestRun;
use crate::checks::{FindingSeverity, JudgeCheck};
use crate::failure::{
    GuestTestFailure, JudgeVerdict, STEPS_SHOWN, TranscriptStep, captioned_document, describe_faults,
    with_timestamp,
};
use crate::i18n::{DefaultNames, NameStyle, TextArgument};
use crate::judge::JudgeFinding;
use crate::naming::FieldNaming;
use crate::sim::Action;
use crate::step::{GuestEffect, GuestInput, GuestStep};
use crate::transcript;
use crate::verdict_text::concat_text;

fn add_quote(mut verdict: JudgeVerdict, quote: &str) -> JudgeVerdict {
    if !quote.is_empty() {
        verdict.sentence.pop();
        verdict.sentence += &format!(":\n  {}", quote.replace('\n', "\n  "));
    }
    verdict
}

/// Formats a finding for a terminal, with servers numbered from 0.
pub fn write_verdict(found: &TimedFinding) -> JudgeVerdict {
    add_quote(JudgeVerdict::with_names(&found.finding, &LabServerNames), &found.quote)
}

pub fn write_failure(trial: &LabTestRun, end: &TimedFinding, test: String) -> GuestTestFailure {
    let host = trial.host();
    let cause = find_cause(&host, end);
    let turns = choose_turns(&host, end, cause);
    let events: Vec<_> = turns.iter().map(|turn| turn.event).collect();
    let inputs = host.recorded_steps.len();

    // The terminal numbers the servers as the lab does, and the run for the page as the page does.
    let styles: [&dyn NameStyle; 2] = [&LabServerNames, &DefaultNames];
    let [(verdict, script), (mut page_verdict, page_script)] = styles.map(|names| {
        let mut verdict = add_quote(JudgeVerdict::with_names(&end.finding, names), &end.quote);
        verdict.sentence.extend(cause.map(|cause| describe_cause(cause, names)));
        let script: Vec<TranscriptStep> = turns.iter().map(|turn| write_line(&host, turn, names)).collect();
        (verdict, script)
    });
    drop(host);

    page_verdict.sentence += " S1 is your server 0.";
    let run = captioned_document(trial, &page_verdict, events.into_iter().zip(&page_script));
    let faults = describe_faults(trial, &LabServerNames, |action| !matches!(action, Action::Propose { .. }));
    GuestTestFailure {
        verdict,
        test,
        inputs,
        faults,
        script,
        run,
        ..GuestTestFailure::without_run(&end.finding)
    }
}

fn describe_cause(cause: &TimedFinding, names: &dyn NameStyle) -> String {
    let when = format!("\nEarlier, at {} ms: ", cause.at_us / 1000);
    let sentence = concat_text!(when, cause.finding.sentence.clone());
    JudgeVerdict::with_names(&JudgeFinding { sentence, ..cause.finding.clone() }, names).sentence
}

/// The last broken rule before a violated property or a stall, which is its likeliest cause.
fn find_cause<'a>(host: &'a GoLabHost, end: &TimedFinding) -> Option<&'a TimedFinding> {
    let needs_cause = end.finding.check == JudgeCheck::Property || end.finding.kind == FindingSeverity::Stall;
    host.findings.broken.last().filter(|_| needs_cause)
}

/// Selects the steps to show: that of the likely cause, and the last ones of the server at fault.
fn choose_turns<'a>(
    host: &'a GoLabHost,
    end: &TimedFinding,
    cause: Option<&TimedFinding>,
) -> Vec<&'a RecordedLabStep> {
    let is_accused =
        |turn: &&RecordedLabStep| end.finding.server.is_none_or(|server| turn.step.server == server);
    let mut turns: Vec<&RecordedLabStep> =
        host.recorded_steps.iter().rev().filter(is_accused).take(STEPS_SHOWN).collect();
    let first = turns.last().map(|turn| turn.event);
    turns.extend(
        cause
            .filter(|it| Some(it.event) < first)
            .and_then(|it| host.recorded_steps.iter().rfind(|turn| turn.event == it.event)),
    );
    turns.reverse();
    turns
}

fn write_line(
    host: &GoLabHost,
    RecordedLabStep { step, lines, .. }: &RecordedLabStep,
    names: &dyn NameStyle,
) -> TranscriptStep {
    let server = step.server;
    let input = match &step.input {
        GuestInput::Timer(_) => concat_text!(server, " wakes up"),
        GuestInput::Command(payload) => {
            concat_text!(server, format!(" gets Start({})", command_number(payload).unwrap_or_default()))
        }
        input => transcript::describe_input(server, input, FieldNaming::Protocol).into(),
    };

    // Omit the generic "saves", since `lines` has it with the source location.
    let effects =
        step.effects.iter().filter(|effect| !matches!(effect, GuestEffect::Save(_))).cloned().collect();
    let step = &GuestStep { effects, ..step.clone() };
    let mut outcome: Vec<TextArgument> = lines.iter().cloned().map(TextArgument::from).collect();
    if host.is_black_box {
        outcome.extend(transcript::describe_effects(step, FieldNaming::Protocol));
        let role = if step.after.leads() { "leader" } else { "a non-leader" };
        outcome
            .extend((!step.keeps_state()).then(|| format!("is {role} in term {}", step.after.term).into()));
    } else if !step.effects.is_empty() || !step.keeps_state() {
        outcome.extend(transcript::describe_outcome(step, false, FieldNaming::Protocol));
    }

    let outcome = outcome.iter().map(|line| line.format_with(names)).collect();
    TranscriptStep {
        input: with_timestamp(step.at_us, input).format_with(names),
        printed: String::new(),
        outcome,
    }
}

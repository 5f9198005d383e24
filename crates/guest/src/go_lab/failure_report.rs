//! Writes the report of a Go solution's failed run, with the student's source lines and server numbers.

use super::findings::TimedFinding;
use super::host::{GoLabHost, RecordedLabStep};
use super::rpc_and_command_conversion::command_number;
use super::test_cluster_control::GoLabTestRun;
use super::zero_based_server_names::ZeroBasedServerNames;
use crate::failure_report::{
    FailureTranscriptStep, FindingDescription, GuestTestFailure, STEPS_SHOWN, captioned_document,
    describe_faults, with_timestamp,
};
use crate::field_naming::FieldNaming;
use crate::i18n::{DefaultNameSpelling, LocalizedTextArgument, NameSpellingStyle};
use crate::judge::GuestTestFinding;
use crate::server_step_record::{GuestEffect, GuestInput, GuestStep};
use crate::sim::Action;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::transcript_text;
use crate::verdict_text::concat_text;

fn add_quote(mut verdict: FindingDescription, quote: &str) -> FindingDescription {
    if !quote.is_empty() {
        verdict.sentence.pop();
        verdict.sentence += &format!(":\n  {}", quote.replace('\n', "\n  "));
    }
    verdict
}

/// Formats a finding for a terminal, with servers numbered from 0.
pub fn write_verdict(found: &TimedFinding) -> FindingDescription {
    add_quote(FindingDescription::with_names(&found.finding, &ZeroBasedServerNames), &found.quote)
}

pub fn write_failure(trial: &GoLabTestRun, end: &TimedFinding, test: String) -> GuestTestFailure {
    let host = trial.host();
    let cause = find_cause(&host, end);
    let turns = choose_turns(&host, end, cause);
    let events: Vec<_> = turns.iter().map(|turn| turn.event).collect();
    let inputs = host.recorded_steps.len();

    // The terminal numbers the servers as the lab does, and the run for the page as the page does.
    let styles: [&dyn NameSpellingStyle; 2] = [&ZeroBasedServerNames, &DefaultNameSpelling];
    let [(verdict, script), (mut page_verdict, page_script)] = styles.map(|names| {
        let mut verdict = add_quote(FindingDescription::with_names(&end.finding, names), &end.quote);
        verdict.sentence.extend(cause.map(|cause| describe_cause(cause, names)));
        let script: Vec<FailureTranscriptStep> =
            turns.iter().map(|turn| write_line(&host, turn, names)).collect();
        (verdict, script)
    });
    drop(host);

    page_verdict.sentence += " S1 is your server 0.";
    let run = captioned_document(trial, &page_verdict, events.into_iter().zip(&page_script));
    let faults =
        describe_faults(trial, &ZeroBasedServerNames, |action| !matches!(action, Action::Propose { .. }));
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

fn describe_cause(cause: &TimedFinding, names: &dyn NameSpellingStyle) -> String {
    let when = format!("\nEarlier, at {} ms: ", cause.at_us / 1000);
    let sentence = concat_text!(when, cause.finding.sentence.clone());
    FindingDescription::with_names(&GuestTestFinding { sentence, ..cause.finding.clone() }, names).sentence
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
    names: &dyn NameSpellingStyle,
) -> FailureTranscriptStep {
    let server = step.server;
    let input = match &step.input {
        GuestInput::Timer(_) => concat_text!(server, " wakes up"),
        GuestInput::Command(payload) => {
            concat_text!(server, format!(" gets Start({})", command_number(payload).unwrap_or_default()))
        }
        input => transcript_text::describe_input(server, input, FieldNaming::Protocol).into(),
    };

    // Omit the generic "saves", since `lines` has it with the source location.
    let effects =
        step.effects.iter().filter(|effect| !matches!(effect, GuestEffect::Save(_))).cloned().collect();
    let step = &GuestStep { effects, ..step.clone() };
    let mut outcome: Vec<LocalizedTextArgument> =
        lines.iter().cloned().map(LocalizedTextArgument::from).collect();
    if host.is_black_box {
        outcome.extend(transcript_text::describe_effects(step, FieldNaming::Protocol));
        let role = if step.after.leads() { "leader" } else { "a non-leader" };
        outcome
            .extend((!step.keeps_state()).then(|| format!("is {role} in term {}", step.after.term).into()));
    } else if !step.effects.is_empty() || !step.keeps_state() {
        outcome.extend(transcript_text::describe_outcome(step, false, FieldNaming::Protocol));
    }

    let outcome = outcome.iter().map(|line| line.format_with(names)).collect();
    FailureTranscriptStep {
        input: with_timestamp(step.at_us, input).format_with(names),
        printed: String::new(),
        outcome,
    }
}

//! Writes the report of a Go solution's failed run, with the student's source lines and server numbers.
//!
//! The transcript and the recording come from `crate::report`. This adds only what a Go solution has: panics, earlier
//! findings, and servers that count from 0.

use super::checks::double_vote::{find_double_vote, find_rival_wins};
use super::checks::findings::TimedFinding;
use super::cluster::host::GoLabHost;
use super::cluster::test_cluster_control::GoLabTestRun;
use super::step_recorder::join_fields;
use super::violation_cause::find_cause;
use super::zero_based_server_names::ZeroBasedServerNames;
use crate::cluster::guest_host::GuestHost;
use crate::protocol::server_step_record::GuestInput;
use crate::report::failure_report::{FindingDescription, GuestTestFailure, PageVerdict};
use crate::report::transcript::find_last_steps;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::verdict_text::say;
use std::collections::BTreeSet;
use wavetank_base::i18n::{DefaultNameSpelling, LocalizedText, NameSpellingStyle};
use wavetank_raft::ServerId;

/// How many other broken rules a report mentions.
const OTHER_RULES_SHOWN: usize = 3;

fn describe(found: &TimedFinding, names: &dyn NameSpellingStyle) -> FindingDescription {
    let mut verdict = FindingDescription::with_names(&found.finding, names);
    if !found.quote.is_empty() {
        verdict.sentence.pop();
        verdict.sentence += &format!(":\n  {}", found.quote.replace('\n', "\n  "));
    }
    verdict
}

/// Formats a finding for a terminal, with servers numbered from 0.
pub fn write_verdict(found: &TimedFinding) -> FindingDescription {
    describe(found, &ZeroBasedServerNames)
}

/// Returns the broken rule that led to a violated property, and the positions of the steps that show it.
fn explain_violation(
    host: &GoLabHost,
    end: &TimedFinding,
    servers: usize,
) -> Option<(TimedFinding, BTreeSet<usize>)> {
    if end.finding.check != JudgeCheck::Property {
        return None;
    }
    match find_cause(host, end) {
        Some(cause) => {
            Some((cause.clone(), find_last_steps(&host.list_steps(), cause.finding.server, cause.event)))
        }
        None => find_double_vote(&host.recorder.steps, servers),
    }
}

pub fn write_failure(trial: &GoLabTestRun, end: &TimedFinding, test: String) -> GuestTestFailure {
    let host = trial.host();
    let steps = host.list_steps();
    let (cause, shown) = explain_violation(&host, end, trial.world.servers().len()).unzip();
    let first = cause.as_ref().unwrap_or(end);
    let mut shown = shown.unwrap_or_else(|| {
        // Either of two leaders may be the one at fault.
        let wins = find_rival_wins(&host.recorder.steps).into_iter().flatten();
        wins.chain(find_last_steps(&steps, end.finding.server, end.event)).collect()
    });
    shown.extend(find_last_steps(&steps, end.finding.server, end.event).last());

    // The terminal numbers the servers as the lab does, and the run for the page as the page does.
    let mut verdict = write_verdict(first);
    let mut page = PageVerdict::of(&first.finding, &DefaultNameSpelling);
    if let Some(cause) = &cause {
        let at = |found: &TimedFinding, sentence: String| {
            say!("lab-at", ms = found.at_us / 1000, sentence).to_string()
        };
        verdict.sentence = at(cause, verdict.sentence);
        verdict.cost = at(end, write_verdict(end).sentence);
        page.caption.headline = at(cause, page.caption.headline);
        page.cost = at(end, describe(end, &DefaultNameSpelling).sentence);
    }
    let detail = format!("{} {}", page.caption.detail, first.quote);
    page.caption.detail = say!("lab-page-legend", sentence = detail.trim()).into();

    let mut remarks = list_other_findings(&host, first);
    if end.finding.kind == FindingSeverity::Stall {
        remarks.extend(trial.world.ids().map(|server| {
            say!("lab-final-fields", server, fields = join_fields(host.recorder.fields(server)))
        }));
    }
    if end.finding.check == JudgeCheck::HandlerFails {
        remarks.extend(end.finding.server.and_then(|server| explain_panic(&host, server)));
    }
    drop(host);

    let remarks = remarks.iter().map(|remark| remark.format_with(&ZeroBasedServerNames)).collect();
    GuestTestFailure {
        test,
        remarks,
        ..GuestTestFailure::with_steps(trial, &first.finding, shown, (verdict, &ZeroBasedServerNames), page)
    }
}

/// Lists the other rules that the run broke, and a field that gob leaves out.
fn list_other_findings(host: &GoLabHost, reported: &TimedFinding) -> Vec<LocalizedText> {
    let lower_case =
        host.findings.notes.iter().filter(|note| note.finding.check == JudgeCheck::LowerCaseField);
    let mut others: Vec<&TimedFinding> = Vec::new();
    for found in lower_case.chain(&host.findings.broken) {
        let check = found.finding.check;
        if check != reported.finding.check && others.iter().all(|known| known.finding.check != check) {
            others.push(found);
        }
    }

    let describe = |found: &&TimedFinding| {
        let FindingDescription { sentence, source, .. } = write_verdict(found);
        say!("lab-also", ms = found.at_us / 1000, sentence, source)
    };
    others.iter().take(OTHER_RULES_SHOWN).map(describe).collect()
}

/// Points out two states that code for snapshots often does not expect, if the server panics in one.
fn explain_panic(host: &GoLabHost, server: ServerId) -> Option<LocalizedText> {
    let mut steps = host.recorder.steps.iter().rev().filter(|it| it.step.server == server);
    let failed = steps.clone().next()?;

    let saved = steps.clone().find_map(|it| it.answer.stored).map_or(0, |it| it.snapshot.index);
    let call = failed.answer.applied.last().filter(|it| it.calls_snapshot && it.index <= saved as i64);
    if let Some(call) = call {
        return Some(say!("lab-panic-old-snapshot", server, index = call.index.to_string(), saved));
    }

    let start = steps.find(|it| matches!(it.step.input, GuestInput::Start))?;
    let snapshot = start.answer.applied.first()?.restore.as_ref()?.as_ref()?.len() as u64;
    let field = failed.answer.own.iter().find(|field| {
        field.name.to_lowercase().contains("applied")
            && field.value.parse().is_ok_and(|it: u64| it < snapshot)
    })?;
    Some(say!(
        "lab-panic-after-restart",
        server,
        snapshot,
        field = field.name.as_str(),
        value = field.value.as_str()
    ))
}

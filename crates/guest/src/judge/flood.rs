//! Explains a run that reached its limit of steps, by the exchange that repeats.

use super::GuestTestFinding;
use crate::protocol::server_step_record::{GuestEffect, GuestInput, GuestStep};
use crate::stages_and_checks::{JudgeCheck, LineFocus};
use crate::verdict_text::say;
use std::collections::{BTreeMap, BTreeSet};
use wavetank_raft::{AppendOutcome, MessageBody};

/// Returns a variant of `verdict-flood` and a name for the step's input, if the step sends more than a reply.
fn name_trigger(step: &GuestStep) -> Option<(&'static str, &str)> {
    let trigger = match &step.input {
        GuestInput::Timer(name) => return Some(("timer", name)),
        GuestInput::Message(mail) => match mail.message.body {
            MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, .. } => ("success", ""),
            MessageBody::AppendEntriesReply { .. } => ("rejection", ""),
            _ => ("message", mail.kind()),
        },
        GuestInput::Start | GuestInput::Command(_) => return None,
    };
    (step.sent().count() > step.replies().count()).then_some(trigger)
}

/// Names the input that caused the most requests, and the first step in which a server got that same input again.
pub fn explain_flood(steps: &[&GuestStep], limit: usize) -> Option<GuestTestFinding> {
    let mut counts: BTreeMap<_, usize> = BTreeMap::new();
    for trigger in steps.iter().filter_map(|step| name_trigger(step)) {
        *counts.entry(trigger).or_default() += 1;
    }
    let (trigger @ (cause, name), count) = counts.into_iter().max_by_key(|(_, count)| *count)?;

    let mut seen = BTreeSet::new();
    let mut alike = steps.iter().filter(|step| name_trigger(step) == Some(trigger));
    let repeat = alike.find(|step| match &step.input {
        GuestInput::Message(mail) => !seen.insert((step.server, mail.message.from, mail.json.to_string())),
        _ => !seen.insert((step.server, step.server, String::new())),
    })?;

    let continues = |effect: &GuestEffect| match effect {
        GuestEffect::SetTimer(timer, _) => cause == "timer" && timer == name,
        GuestEffect::Send(mail) => {
            cause != "timer" && !repeat.replies().any(|reply| std::ptr::eq(reply, mail))
        }
        _ => false,
    };
    let sentence = say!("verdict-flood", limit, count, cause, name, server = repeat.server);
    Some(GuestTestFinding {
        step: Some(Box::new(repeat.key())),
        focus: repeat.effects.iter().position(continues).map(LineFocus::Effect),
        ..GuestTestFinding::new(JudgeCheck::EndlessMessages, repeat.server, sentence.into())
    })
}

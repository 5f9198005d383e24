//! Keeps the steps of a Go solution for a report, and describes them with the student's own fields and lines.

use super::protocol::command_conversion::command_number;
use super::protocol::kit_protocol::{ApplyMessage, GoEffect, GoKitResponse, GoOwnField};
use super::protocol::rpc_conversion::{RpcAsWritten, SentRpcMessage};
use crate::protocol::printed_output::with_mark;
use crate::protocol::server_step_record::{GuestInput, GuestStep};
use crate::transcript_step::{FailureTranscriptStep, RecordedStepSummary, with_timestamp};
use crate::verdict_text::say;
use std::collections::BTreeMap;
use wavetank_base::i18n::{LocalizedText, NameSpellingStyle, all};
use wavetank_raft::ServerId;
use wavetank_sim::EventId;

/// A step that did or printed something, or failed.
pub struct RecordedLabStep {
    pub event: EventId,
    pub step: GuestStep,
    pub received: Option<SentRpcMessage>,
    pub sent: Vec<SentRpcMessage>,
    pub answer: GoKitResponse,
    pub has_failed: bool,
}

#[derive(Default)]
pub struct LabStepRecorder {
    pub steps: Vec<RecordedLabStep>,
    /// Each server's fields after its latest step, even an idle one.
    latest_fields: BTreeMap<ServerId, Vec<GoOwnField>>,
    /// What the package printed as it was initialised, until the first step takes it.
    pub printed_first: String,
}

impl LabStepRecorder {
    pub fn add(&mut self, mut recorded: RecordedLabStep) {
        let RecordedLabStep { step, answer, .. } = &mut recorded;
        answer.printed.insert_str(0, &std::mem::take(&mut self.printed_first));
        self.latest_fields.insert(step.server, answer.own.clone());
        if !answer.printed.is_empty() || !recorded.is_idle() {
            self.steps.push(recorded);
        }
    }

    pub fn fields(&self, server: ServerId) -> &[GoOwnField] {
        self.latest_fields.get(&server).map_or(&[], Vec::as_slice)
    }

    pub fn summarise(&self) -> Vec<RecordedStepSummary> {
        let summarise = |it: &RecordedLabStep| RecordedStepSummary {
            event: it.event,
            at_us: it.step.at_us,
            server: it.step.server,
            has_printed: !it.answer.printed.is_empty(),
            is_idle: it.is_idle(),
        };
        self.steps.iter().map(summarise).collect()
    }

    /// Describes the nth step. It lists the fields that have changed, or with `is_whole` all of them.
    pub fn describe(
        &self,
        nth: usize,
        is_whole: bool,
        names: &dyn NameSpellingStyle,
    ) -> FailureTranscriptStep {
        let recorded = &self.steps[nth];
        let RecordedLabStep { step, answer, has_failed, .. } = recorded;
        let mut outcome = recorded.describe_effects();
        if (step.before.leads(), step.before.term) != (step.after.leads(), step.after.term) {
            outcome.push(say!("lab-step-role", is_leader = step.after.leads(), term = step.after.term));
        }

        let is_whole = is_whole || *has_failed || matches!(step.input, GuestInput::Start);
        let earlier =
            self.steps[..nth].iter().rfind(|it| it.step.server == step.server).filter(|_| !is_whole);
        let changed =
            answer.own.iter().filter(|field| earlier.is_none_or(|it| !it.answer.own.contains(field)));
        let fields = join_fields(changed);
        if !fields.is_empty() {
            outcome.push(say!("lab-step-fields", fields, is_whole));
        }
        if *has_failed {
            outcome.push(say!("verdict-step-fails"));
        } else if outcome.is_empty() {
            outcome.push(say!("verdict-step-nothing"));
        }

        let mut printed = answer.printed.clone();
        if answer.unprinted > 0 {
            printed = with_mark(&printed, &say!("lab-prints-cut", bytes = answer.unprinted));
        }
        FailureTranscriptStep {
            input: with_timestamp(step.at_us, recorded.describe_input()).format_with(names),
            printed,
            outcome: outcome.iter().map(|line| line.format_with(names)).collect(),
        }
    }
}

pub fn join_fields<'a>(fields: impl IntoIterator<Item = &'a GoOwnField>) -> String {
    let fields: Vec<String> = fields.into_iter().map(|it| format!("{} {}", it.name, it.value)).collect();
    fields.join(", ")
}

pub fn describe_message(message: &RpcAsWritten) -> String {
    let suffix = if message.request.is_some() { "Reply" } else { "" };
    format!("{}{suffix}({})", message.method, join_fields(&message.fields))
}

impl RecordedLabStep {
    fn is_idle(&self) -> bool {
        let RecordedLabStep { step, answer, has_failed, .. } = self;
        matches!(step.input, GuestInput::Timer(_))
            && step.effects.is_empty()
            && step.keeps_state()
            && answer.applied.is_empty()
            && answer.offers.is_empty()
            && answer.started.is_empty()
            && !has_failed
    }

    fn describe_input(&self) -> LocalizedText {
        let server = self.step.server;
        if let Some(SentRpcMessage { mail, source, .. }) = &self.received {
            let message = describe_message(source);
            let from = mail.message.from;
            return match source.request.as_deref().map(describe_message) {
                Some(request) => say!("verdict-input-reply", server, message, from, request),
                None => say!("verdict-input-message", server, message, from),
            };
        }
        match &self.step.input {
            GuestInput::Start => say!("verdict-input-start", server),
            GuestInput::Command(payload) => {
                say!("lab-input-command", server, command = command_number(payload).unwrap_or_default())
            }
            _ => say!("lab-input-wake", server),
        }
    }

    /// Describes the effects in the order in which they happened.
    fn describe_effects(&self) -> Vec<LocalizedText> {
        let answer = &self.answer;
        let mut sent = self.sent.iter();
        let mut started = answer.started.iter();
        let mut applied = answer.applied.iter();
        let mut offers = answer.offers.iter();
        let groups: Vec<&[GoEffect]> = answer.order.chunk_by(PartialEq::eq).collect();
        let last_save = groups.iter().rposition(|group| matches!(group[0], GoEffect::Save { .. }));

        let mut lines = Vec::new();
        for (nth, group) in groups.iter().enumerate() {
            let count = group.len();
            match &group[0] {
                GoEffect::Sent => {
                    let messages: Vec<_> = sent.by_ref().take(count).collect();
                    lines
                        .extend(messages.chunk_by(|one, next| is_same_message(one, next)).map(describe_sent));
                }
                GoEffect::Applied => {
                    let messages: Vec<_> = applied.by_ref().take(count).collect();
                    lines.extend(
                        messages.chunk_by(|one, next| is_next_command(one, next)).map(describe_applied),
                    );
                }
                GoEffect::Started => lines.extend(started.by_ref().take(count).map(|it| {
                    let results = format!("{}, {}, {}", it.index, it.term, it.is_leader);
                    say!("lab-step-returns", results, command = it.command)
                })),
                GoEffect::Offer => lines.extend(offers.by_ref().take(count).map(|it| {
                    say!(
                        "lab-step-cond-install",
                        result = it.is_accepted.to_string(),
                        index = it.index.to_string()
                    )
                })),
                GoEffect::Save { at } if Some(nth) == last_save => lines.extend(self.describe_last_save(at)),
                GoEffect::Save { at } => lines.push(describe_save(at, None)),
                GoEffect::Pause { ms } => lines.push(say!("lab-step-service-pauses", ms = *ms)),
            }
        }
        lines
    }

    /// The Persister is read after a step, so only the last save's content is known.
    fn describe_last_save(&self, at: &str) -> Vec<LocalizedText> {
        let mut lines = vec![describe_save(at, self.answer.stored.map(|it| it.snapshot.index))];
        lines.extend(self.answer.at_save.iter().filter_map(|it| {
            let restored = it.restored.as_deref()?;
            Some(say!("lab-step-restores", field = it.name.as_str(), restored, value = it.value.as_str()))
        }));
        lines
    }
}

fn describe_save(at: &str, snapshot: Option<u64>) -> LocalizedText {
    let snapshot = snapshot.unwrap_or_default();
    say!("lab-step-saves", at, has_snapshot = snapshot > 0, snapshot)
}

fn is_same_message(one: &SentRpcMessage, other: &SentRpcMessage) -> bool {
    describe_message(&one.source) == describe_message(&other.source)
}

fn describe_sent(group: &[&SentRpcMessage]) -> LocalizedText {
    let to = all(group.iter().map(|sent| sent.mail.message.to));
    let source = &group[0].source;
    let message = describe_message(source);
    if source.request.is_some() {
        say!("verdict-step-sends", message, to)
    } else {
        say!("lab-step-calls", message, to, at = source.at.as_str())
    }
}

fn is_next_command(one: &ApplyMessage, next: &ApplyMessage) -> bool {
    let is_command = |it: &ApplyMessage| it.restore.is_none() && !it.calls_snapshot;
    is_command(one) && is_command(next) && one.index.checked_add(1) == Some(next.index)
}

fn describe_applied(group: &[&ApplyMessage]) -> LocalizedText {
    let message = group[0];
    let index = message.index.to_string();
    let at = message.at.as_str();
    if message.calls_snapshot {
        say!("lab-step-snapshot-call", index)
    } else if message.restore.is_some() && at.is_empty() {
        say!("lab-step-starts-with-snapshot", index)
    } else if message.restore.is_some() {
        say!("lab-step-applies-snapshot", index, at)
    } else {
        let last = group[group.len() - 1].index.to_string();
        say!("lab-step-applies", is_one = group.len() == 1, index, last, at)
    }
}

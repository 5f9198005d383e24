//! Short names for clients, requests and answers.

use crate::layout::text_width::shortened;
use wavetank_base::i18n::say;
use wavetank_check::history::{HistoryOperation, OperationResult};
use wavetank_sim::kv::{KvOutput, Op};
use wavetank_sim::{ClientId, RequestOutcome};

/// The widest request and the widest value in a label, in em.
const REQUEST_WIDTH: f64 = 9.0;
const VALUE_WIDTH: f64 = 6.0;

pub fn name_client(id: ClientId) -> String {
    id.local_server().map_or_else(|| id.to_string(), |server| say!("chart-client-at", server).into())
}

pub fn label_request(op: &Op) -> String {
    shortened(&op.as_typed(), REQUEST_WIDTH)
}

pub fn label_value(value: Option<&str>) -> String {
    value.map_or_else(|| say!("chart-no-value").into(), |value| shortened(value, VALUE_WIDTH))
}

pub fn label_finished(op: &Op, outcome: &RequestOutcome) -> String {
    let result = match outcome {
        RequestOutcome::Done(output) => label_output(output),
        _ => say!("stage-client-gave-up", unknown = *outcome == RequestOutcome::Unknown).into(),
    };
    format!("{} {result}", label_request(op))
}

pub fn label_operation(operation: &HistoryOperation) -> String {
    let result = match operation.done.as_ref().map(|done| &done.answer) {
        Some(OperationResult::Output(output)) => label_output(output),
        Some(OperationResult::Mismatch) => "✕".into(),
        None => "?".into(),
    };
    format!("{} {result}", label_request(&operation.op))
}

fn label_output(output: &KvOutput) -> String {
    match output {
        KvOutput::Done | KvOutput::Cas { swapped: true, .. } => "✓".into(),
        KvOutput::Cas { was, .. } => format!("✕ {}", label_value(was.as_deref())),
        KvOutput::Value(value) => format!("→ {}", label_value(value.as_deref())),
        other => format!("→ {}", shortened(&other.to_string(), VALUE_WIDTH)),
    }
}

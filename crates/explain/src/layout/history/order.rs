//! Searches for one order of a key's latest requests that explains their answers.

use super::RunHistory;
use wavetank_check::history::{ClientHistory, HistoryOperation, OperationResult, OperationReturn};
use wavetank_check::linearizability::{LinearizabilityLimits, LinearizabilityVerdict, judge};
use wavetank_sim::kv::{KvOutput, Op};

/// The search begins about this many requests before the end, if there are more.
const JUDGED: usize = 60;
/// The steps after which the search gives up. It runs between two frames.
const STEPS_MAX: u64 = 20_000;

/// Whether some order of a key's requests explains all their answers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderVerdict {
    /// One does, so they are linearizable.
    Explained,
    /// None does.
    Unexplained,
    /// The search has given up.
    TooHard,
    /// The answers may rest on writes from before the known requests.
    Incomplete,
}

/// An order of one key's requests. Its numbers are places in the history.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyOrder {
    /// The key that the requests are about.
    pub key: String,
    /// Whether the order explains every answer.
    pub verdict: OrderVerdict,
    /// The requests in the order in which they took effect.
    pub order: Vec<usize>,
    /// The answers that the order has to leave out.
    pub marked: Vec<usize>,
    /// If earlier requests are left out, the one whose answer tells the value to begin with.
    pub anchor: Option<usize>,
}

/// Returns the value that a key has after an operation, if its answer alone shows that.
pub(super) fn revealed_value(operation: &HistoryOperation) -> Option<Option<&str>> {
    let OperationResult::Output(output) = &operation.done.as_ref()?.answer else { return None };
    match (&operation.op, output) {
        (Op::Put { value, .. } | Op::Set { value }, _)
        | (Op::Cas { value, .. }, KvOutput::Cas { swapped: true, .. }) => Some(Some(value)),
        (Op::Delete { .. }, _) => Some(None),
        (_, KvOutput::Value(value) | KvOutput::Cas { was: value, .. }) => Some(value.as_deref()),
        _ => None,
    }
}

/// Returns a write of the value that an operation reveals.
pub(super) fn as_write(operation: &HistoryOperation) -> Op {
    let key = operation.op.key().unwrap_or_default();
    revealed_value(operation).flatten().map_or(Op::Delete { key: key.into() }, |value| Op::put(key, value))
}

pub(super) fn precedes(one: &HistoryOperation, other: &HistoryOperation) -> bool {
    one.done.as_ref().is_some_and(|done| done.at_us <= other.call_us)
}

pub(super) fn is_read(operation: &HistoryOperation) -> bool {
    matches!(operation.op, Op::Get { .. })
}

impl RunHistory {
    /// Looks for an order of the requests for `key`.
    #[must_use]
    pub fn find_order(&self, key: &str) -> KeyOrder {
        let operations = &self.operations;
        let counts = |at: &usize| operations[*at].op.key() == Some(key) && !self.requests[*at].has_failed;
        let mut places: Vec<usize> = (0..operations.len()).filter(counts).collect();
        let nothing = |verdict| KeyOrder {
            key: key.into(),
            verdict,
            order: Vec::new(),
            marked: Vec::new(),
            anchor: None,
        };

        let mut found = nothing(OrderVerdict::Explained);
        if places.iter().all(|at| operations[*at].done.is_none()) {
            return found;
        }
        if !self.is_whole || places.len() > JUDGED {
            found.anchor = self.find_anchor(&places);
        }
        if let Some(anchor) = found.anchor {
            let first = &operations[anchor];
            // A read that overlaps the anchor may have seen an earlier value.
            places.retain(|&at| match is_read(&operations[at]) {
                true => at == anchor || precedes(first, &operations[at]),
                false => !precedes(&operations[at], first),
            });
        } else if !self.is_whole {
            return nothing(OrderVerdict::Incomplete);
        }

        // A read changes nothing, so the search can go on without one that it has marked.
        let mut limits = LinearizabilityLimits { steps: STEPS_MAX, ..LinearizabilityLimits::default() };
        loop {
            let report = judge(&self.extract(&places, found.anchor), limits, |_| true);
            limits.steps = limits.steps.saturating_sub(report.progress.steps);
            let (order, stuck) = match &report.verdict {
                LinearizabilityVerdict::Yes => (report.keys.first().map_or(&[][..], |it| &it.order), None),
                LinearizabilityVerdict::No(failure) => (&failure.order[..], failure.nowhere.first()),
                LinearizabilityVerdict::Undecided if found.marked.is_empty() => {
                    return nothing(OrderVerdict::TooHard);
                }
                LinearizabilityVerdict::Undecided => return found,
            };
            found.order = order.iter().map(|n| places[*n]).collect();

            let Some(stuck) = stuck.map(|n| places.remove(*n)) else { return found };
            if !self.is_whole && !self.requests[stuck].is_reported {
                return nothing(OrderVerdict::Incomplete);
            }
            found.verdict = OrderVerdict::Unexplained;
            found.marked.push(stuck);
            if !is_read(&operations[stuck]) {
                return found;
            }
        }
    }

    /// Finds a request after which the key's value is known, whatever came before it.
    fn find_anchor(&self, places: &[usize]) -> Option<usize> {
        let is_anchor = |at: &usize| {
            let own = &self.operations[*at];
            let needs_earlier_value = |other: &HistoryOperation| {
                let overlaps = other.done.is_some() && !precedes(other, own) && !precedes(own, other);
                overlaps && matches!(other.op, Op::Cas { .. } | Op::Increment { .. })
            };
            revealed_value(own).is_some()
                && own.call_us >= self.known_from
                && !self.requests[*at].is_reported
                && !places.iter().any(|other| other != at && needs_earlier_value(&self.operations[*other]))
        };
        let (early, late) = places.split_at(places.len().saturating_sub(JUDGED));
        early.iter().rev().take(JUDGED).chain(late).copied().find(is_anchor)
    }

    fn extract(&self, places: &[usize], anchor: Option<usize>) -> ClientHistory {
        let copy = |&at: &usize| {
            let mut operation = self.operations[at].clone();
            if Some(at) == anchor {
                operation.op = as_write(&operation);
                operation.done =
                    operation.done.map(|done| OperationReturn { answer: KvOutput::Done.into(), ..done });
            }
            operation
        };
        ClientHistory(places.iter().map(copy).collect())
    }
}

//! Splits a client history into a sequence of calls and returns, as other linearizability checkers expect it.

use std::collections::BTreeSet;
use wavetank_check::history::{ClientHistory, HistoryOperation, OperationReturn};
use wavetank_sim::kv::Op;

/// The start or the end of a client's operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum CallOrReturn {
    /// An answer comes, or the client gives up waiting for one.
    Return,
    /// An operation begins.
    Call,
}

/// Returns the calls and returns in order of time, each with the index of its operation. On a tie, returns
/// come first. An unanswered operation returns when its client makes the next call, or else at the end.
pub(super) fn ordered_events(operations: &[&HistoryOperation]) -> Vec<(u64, CallOrReturn, usize)> {
    let returned =
        |operation: &HistoryOperation| operation.done.as_ref().map(|done: &OperationReturn| done.at_us);
    let ends = operations.iter().map(|operation| returned(operation).unwrap_or(operation.call_us));
    let end_us = ends.max().map_or(0, |last| last + 1);

    let mut calls: Vec<(u32, u64)> =
        operations.iter().map(|operation| (operation.client, operation.call_us)).collect();
    wavetank_base::collections::sort(&mut calls);
    let gives_up = |operation: &HistoryOperation| {
        let own = (operation.client, operation.call_us);
        let next = calls.get(calls.partition_point(|call| *call <= own));
        let next = next.filter(|(client, _)| *client == operation.client && *client != 0);
        next.map_or(end_us, |(_, call_us)| *call_us)
    };

    let mut moments = Vec::with_capacity(2 * operations.len());
    for (at, operation) in operations.iter().enumerate() {
        moments.push((operation.call_us, CallOrReturn::Call, at));
        moments.push((returned(operation).unwrap_or_else(|| gives_up(operation)), CallOrReturn::Return, at));
    }
    wavetank_base::collections::sort(&mut moments);
    moments
}

/// Returns the operations that a checker supports, and the keys that are left out. One unsupported operation
/// drops its whole key, because a partial history could get a wrong verdict.
pub(super) fn supported_operations(
    history: &ClientHistory,
    knows: impl Fn(&Op) -> bool,
) -> (Vec<&HistoryOperation>, Vec<String>) {
    let strange = history.0.iter().filter(|operation| !knows(&operation.op));
    let strange = BTreeSet::from_iter(strange.filter_map(|operation| operation.op.key()));
    let stays = |operation: &&HistoryOperation| operation.op.key().is_some_and(|key| !strange.contains(key));
    (history.0.iter().filter(stays).collect(), strange.iter().map(ToString::to_string).collect())
}

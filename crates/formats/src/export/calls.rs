//! A history as its calls and returns, one after the other: the form in which other checkers want it.

use crate::check::history::{Done, History, Operation};
use crate::collections::Set;
use crate::kv::Op;

/// A moment at which a client asks or is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Moment {
    /// An answer comes, or the client gives up waiting for one.
    Return,
    /// An operation begins.
    Call,
}

/// The calls and returns of these operations by time, each with the operation's place. At one time returns come first. A
/// client gives up what is not answered when it asks for something else, or at the end.
pub(super) fn in_order(operations: &[&Operation]) -> Vec<(u64, Moment, usize)> {
    let returned = |operation: &Operation| operation.done.as_ref().map(|done: &Done| done.at_us);
    let ends = operations.iter().map(|operation| returned(operation).unwrap_or(operation.call_us));
    let end_us = ends.max().map_or(0, |last| last + 1);
    let mut calls: Vec<(u32, u64)> =
        operations.iter().map(|operation| (operation.client, operation.call_us)).collect();
    crate::collections::sort(&mut calls);
    let gives_up = |operation: &Operation| {
        let own = (operation.client, operation.call_us);
        let next = calls.get(calls.partition_point(|call| *call <= own));
        let next = next.filter(|(client, _)| *client == operation.client && *client != 0);
        next.map_or(end_us, |(_, call_us)| *call_us)
    };
    let mut moments = Vec::with_capacity(2 * operations.len());
    for (at, operation) in operations.iter().enumerate() {
        moments.push((operation.call_us, Moment::Call, at));
        moments.push((returned(operation).unwrap_or_else(|| gives_up(operation)), Moment::Return, at));
    }
    crate::collections::sort(&mut moments);
    moments
}

/// The operations that a checker can be given that knows only some kinds, and the keys that are left out: without one of its
/// operations the history of a key would be another.
pub(super) fn known(history: &History, knows: impl Fn(&Op) -> bool) -> (Vec<&Operation>, Vec<String>) {
    let strange = history.0.iter().filter(|operation| !knows(&operation.op));
    let strange = Set::from_iter(strange.filter_map(|operation| operation.op.key()));
    let stays = |operation: &&Operation| operation.op.key().is_some_and(|key| !strange.contains(key));
    (history.0.iter().filter(stays).collect(), strange.iter().map(ToString::to_string).collect())
}

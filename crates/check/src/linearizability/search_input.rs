//! Preprocesses one key's operations for the linearizability search.

use super::super::history::{HistoryOperation, OperationResult};
use super::value_interning::{InternedValue, ValueInterner};
use std::collections::HashMap;
use wavetank_sim::kv::{KvOutput, Op};

/// How an operation changes a key's value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum OperationEffect<'a> {
    /// Leaves the value unchanged.
    Read,
    /// Replaces the value.
    Write(InternedValue),
    /// Appends these bytes.
    Append(&'a [u8]),
    /// Writes the second value if the key has the first.
    Swap(InternedValue, InternedValue),
    /// Adds one to the value.
    Increment,
}

/// The value that a key must have before an operation, for the recorded response to be correct.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum OperationPrecondition {
    /// Any value.
    Anything,
    /// Exactly this value.
    Exactly(InternedValue),
    /// Any value but this one.
    Not(InternedValue),
    /// Any value that an increment reads as this number.
    Number(i64),
    /// No value can explain the response.
    Impossible,
}

/// An operation with a response. The response reveals what an increment or a compare-and-set wrote, so these
/// become plain writes or reads with a precondition.
#[derive(Clone, Debug)]
pub(super) struct AnsweredOperation<'a> {
    /// The operation's index among those on the key.
    pub(super) index: u32,
    /// The position of the call among all calls and returns; likewise `ret`.
    pub(super) call: u32,
    pub(super) ret: u32,
    pub(super) effect: OperationEffect<'a>,
    pub(super) precondition: OperationPrecondition,
    /// The previous operation, in order of return, with the same effect and precondition.
    pub(super) previous_equivalent: Option<u32>,
}

impl AnsweredOperation<'_> {
    /// Whether this is a blind write, which replaces the value without observing it.
    pub(super) fn overwrites(&self) -> bool {
        self.precondition == OperationPrecondition::Anything
            && matches!(self.effect, OperationEffect::Write(_))
    }
}

/// Unanswered operations with the same effect. They are interchangeable, so the search uses them in order of
/// their calls.
#[derive(Clone, Debug)]
pub(super) struct EquivalentUnansweredOperations<'a> {
    pub(super) effect: OperationEffect<'a>,
    /// Each operation's call position and its index among those on the key, sorted.
    pub(super) calls: Vec<(u32, u32)>,
}

/// Which kinds of operation occur on a key. The search prunes more if some are absent.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct OperationKindsOnKey {
    /// Whether any unanswered operation is an append; likewise the next two fields.
    pub(super) unanswered_appends: bool,
    pub(super) unanswered_swaps: bool,
    pub(super) unanswered_increments: bool,
    /// Whether a value that is never observed can still explain a response: that of a failed compare-and-set
    /// without output, or of an increment, which reads it as 0.
    pub(super) other_is_useful: bool,
}

/// One key's operations, prepared for the search.
#[derive(Debug)]
pub(super) struct LinearizationSearchInput<'a> {
    pub(super) texts: ValueInterner<'a>,
    /// Sorted by return time.
    pub(super) answered: Vec<AnsweredOperation<'a>>,
    pub(super) unanswered: Vec<EquivalentUnansweredOperations<'a>>,
    /// For each value, the classes of unanswered operations that write it.
    pub(super) writers_by_result: HashMap<InternedValue, Vec<u32>>,
    pub(super) kinds: OperationKindsOnKey,
    /// The calls and returns of the answered operations, in time order.
    pub(super) in_time: Vec<CallReturnNode>,
}

/// The call or the return of the answered operation with this index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum CallReturnNode {
    Call(u32),
    Return(u32),
}

impl<'a> LinearizationSearchInput<'a> {
    /// Prepares one key's operations, which may be in any order.
    pub(super) fn new(operations: &[&'a HistoryOperation]) -> LinearizationSearchInput<'a> {
        let increments = operations.iter().any(|operation| matches!(operation.op, Op::Increment { .. }));
        let mut texts = ValueInterner::new(observed_values(operations), increments);
        let times = call_return_positions(operations);

        let mut answered = Vec::new();
        let mut loose: Vec<EquivalentUnansweredOperations> = Vec::new();
        let mut alike: HashMap<OperationEffect, usize> = HashMap::new();
        for (&(call, ret), (which, operation)) in times.iter().zip((0..).zip(operations)) {
            match &operation.done {
                Some(done) => {
                    let (effect, need) = effect_and_precondition(&operation.op, &done.answer, &mut texts);
                    answered.push(AnsweredOperation {
                        index: which,
                        call,
                        ret,
                        effect,
                        precondition: need,
                        previous_equivalent: None,
                    });
                }
                None => {
                    let effect = effect(&operation.op, &mut texts);
                    let class = *alike.entry(effect).or_insert(loose.len());
                    if class == loose.len() {
                        loose.push(EquivalentUnansweredOperations { effect, calls: Vec::new() });
                    }
                    loose[class].calls.push((call, which));
                }
            }
        }

        loose.iter_mut().for_each(|class| wavetank_base::collections::sort(&mut class.calls));
        wavetank_base::collections::sort_by_key(&mut answered, |operation| operation.ret);
        link_equivalent(&mut answered);

        let mut makes: HashMap<InternedValue, Vec<u32>> = HashMap::new();
        for (class, EquivalentUnansweredOperations { effect, .. }) in (0..).zip(&loose) {
            if let OperationEffect::Write(after) | OperationEffect::Swap(_, after) = effect {
                makes.entry(*after).or_default().push(class);
            }
        }

        let kinds = kinds(&answered, &loose);
        let in_time = entries(&answered);
        LinearizationSearchInput {
            texts,
            answered,
            unanswered: loose,
            writers_by_result: makes,
            kinds,
            in_time,
        }
    }

    /// Returns the value after applying `effect` to `state`.
    pub(super) fn value_after(&mut self, effect: OperationEffect<'a>, state: InternedValue) -> InternedValue {
        match effect {
            OperationEffect::Read => state,
            OperationEffect::Write(after) => after,
            OperationEffect::Append(word) => self.texts.append(state, word),
            OperationEffect::Swap(expect, value) if state == expect => value,
            OperationEffect::Swap(..) => state,
            OperationEffect::Increment => self.texts.increment(state),
        }
    }

    /// Whether `state` satisfies the precondition `need`.
    pub(super) fn satisfies(&self, need: OperationPrecondition, state: InternedValue) -> bool {
        match need {
            OperationPrecondition::Anything => true,
            OperationPrecondition::Exactly(wanted) => state == wanted,
            OperationPrecondition::Not(unwanted) => state != unwanted,
            OperationPrecondition::Number(number) => self.texts.as_integer(state) == number,
            OperationPrecondition::Impossible => false,
        }
    }
}

fn observed_values<'a>(operations: &[&'a HistoryOperation]) -> Vec<&'a [u8]> {
    let expected = operations.iter().filter_map(|operation| match &operation.op {
        Op::Cas { expect, .. } => expect.as_deref(),
        _ => None,
    });
    let returned = operations.iter().filter_map(|operation| match &operation.done.as_ref()?.answer {
        OperationResult::Output(KvOutput::Value(returned) | KvOutput::Cas { was: returned, .. }) => {
            returned.as_deref()
        }
        _ => None,
    });
    expected.chain(returned).map(str::as_bytes).collect()
}

fn effect<'a>(op: &'a Op, texts: &mut ValueInterner<'a>) -> OperationEffect<'a> {
    match op {
        Op::Put { value, .. } | Op::Set { value } => OperationEffect::Write(texts.intern(value.as_bytes())),
        Op::Delete { .. } => OperationEffect::Write(InternedValue::Absent),
        Op::Append { value, .. } => OperationEffect::Append(value.as_bytes()),
        Op::Cas { expect, value, .. } => {
            OperationEffect::Swap(texts.intern_optional(expect.as_deref()), texts.intern(value.as_bytes()))
        }
        Op::Increment { .. } => OperationEffect::Increment,
        // `Submit` and `Register` touch no key.
        Op::Get { .. } | Op::Submit { .. } | Op::Register { .. } => OperationEffect::Read,
    }
}

fn effect_and_precondition<'a>(
    op: &'a Op,
    answer: &OperationResult,
    texts: &mut ValueInterner<'a>,
) -> (OperationEffect<'a>, OperationPrecondition) {
    let effect = effect(op, texts);
    let impossible = (OperationEffect::Read, OperationPrecondition::Impossible);
    match (effect, answer) {
        (OperationEffect::Write(_) | OperationEffect::Append(_), OperationResult::Output(KvOutput::Done)) => {
            (effect, OperationPrecondition::Anything)
        }
        (OperationEffect::Read, OperationResult::Output(KvOutput::Value(returned))) => (
            OperationEffect::Read,
            OperationPrecondition::Exactly(texts.intern_optional(returned.as_deref())),
        ),
        (OperationEffect::Swap(expect, _), OperationResult::Mismatch) => {
            (OperationEffect::Read, OperationPrecondition::Not(expect))
        }
        (OperationEffect::Swap(expect, value), OperationResult::Output(KvOutput::Cas { swapped, was })) => {
            let was = texts.intern_optional(was.as_deref());
            match (swapped, was == expect) {
                (true, true) if expect == value => {
                    (OperationEffect::Read, OperationPrecondition::Exactly(expect))
                }
                (true, true) => (OperationEffect::Write(value), OperationPrecondition::Exactly(expect)),
                (false, false) => (OperationEffect::Read, OperationPrecondition::Exactly(was)),
                _ => impossible,
            }
        }
        (OperationEffect::Increment, OperationResult::Output(KvOutput::Value(Some(returned)))) => {
            match returned.parse::<i64>() {
                Ok(number) if number.to_string() == *returned => (
                    OperationEffect::Write(texts.intern(returned.as_bytes())),
                    OperationPrecondition::Number(number.wrapping_sub(1)),
                ),
                _ => impossible,
            }
        }
        _ => impossible,
    }
}

fn link_equivalent(answered: &mut [AnsweredOperation]) {
    let mut last: HashMap<(OperationEffect, OperationPrecondition), u32> = HashMap::new();
    for (number, operation) in (0..).zip(answered) {
        operation.previous_equivalent = last.insert((operation.effect, operation.precondition), number);
    }
}

fn kinds(answered: &[AnsweredOperation], loose: &[EquivalentUnansweredOperations]) -> OperationKindsOnKey {
    let any = |what: fn(&OperationEffect) -> bool| loose.iter().any(|class| what(&class.effect));
    let loose_increments = any(|effect| matches!(effect, OperationEffect::Increment));
    let needs = |operation: &AnsweredOperation| {
        matches!(operation.precondition, OperationPrecondition::Not(_) | OperationPrecondition::Number(_))
    };
    OperationKindsOnKey {
        unanswered_appends: any(|effect| matches!(effect, OperationEffect::Append(_))),
        unanswered_swaps: any(|effect| matches!(effect, OperationEffect::Swap(..))),
        unanswered_increments: loose_increments,
        other_is_useful: loose_increments || answered.iter().any(needs),
    }
}

/// Returns the positions of each operation's call and return among all calls and returns. A missing return is
/// at `u32::MAX`.
fn call_return_positions(operations: &[&HistoryOperation]) -> Vec<(u32, u32)> {
    let mut moments = Vec::with_capacity(2 * operations.len());
    for (which, operation) in operations.iter().enumerate() {
        let at_once = operation.done.as_ref().is_some_and(|done| done.at_us == operation.call_us);
        moments.push((operation.call_us, if at_once { 1 } else { 3 }, which));
        if let Some(done) = &operation.done {
            // Ties in time are ranked: returns (0), then the calls (1) and returns (2) of instantaneous
            // operations, then other calls (3).
            moments.push((done.at_us, if at_once { 2 } else { 0 }, which));
        }
    }
    wavetank_base::collections::sort(&mut moments);

    let mut times = vec![(0, u32::MAX); operations.len()];
    for (place, (_, rank, which)) in (0..).zip(moments) {
        *if rank % 2 == 1 { &mut times[which].0 } else { &mut times[which].1 } = place;
    }
    times
}

fn entries(answered: &[AnsweredOperation]) -> Vec<CallReturnNode> {
    let calls = (0..).zip(answered).map(|(number, operation)| (operation.call, CallReturnNode::Call(number)));
    let returns =
        (0..).zip(answered).map(|(number, operation)| (operation.ret, CallReturnNode::Return(number)));
    let mut all: Vec<(u32, CallReturnNode)> = calls.chain(returns).collect();
    wavetank_base::collections::sort_by_key(&mut all, |(at, _)| *at);
    all.into_iter().map(|(_, entry)| entry).collect()
}

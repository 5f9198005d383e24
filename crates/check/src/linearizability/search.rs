//! A backtracking search for a linearization of one key's operations.
//!
//! The algorithm is Wing and Gong's (Testing and Verifying Concurrent Objects, 1993): try each operation that
//! no other must precede, and backtrack if the rest can't be ordered. As in Lowe (Testing for
//! Linearizability, 2017), calls and returns are in a linked list with constant-time removal and reinsertion,
//! and visited positions are cached.
//!
//! # Pruning
//!
//! Let σ be a valid order of the remaining operations. Each rule leaves some valid order for the search to
//! find.
//!
//! **Reads that match the current value go first.** Such a read changes nothing, and no remaining operation
//! must precede it, so it can move to the front of σ.
//!
//! **Of equivalent operations, the one that returns first goes first.** If σ starts with another, swap the
//! two. Whatever must follow the other must also follow this one, which returns no later.
//!
//! **Unanswered operations come only in a *chain* directly before an answered one that needs them.** One that
//! changes nothing, is overwritten at once, or comes last can be dropped from σ. So a chain precedes an
//! operation that does not overwrite, and only its first member may overwrite. If a response is valid without
//! a chain, only an append can still need one: a read has gone first, and an increment or a compare-and-set
//! leaves the same value either way. Equivalent unanswered operations are used in order of their calls.
//!
//! **Only an overwrite leaves a value that is never observed** ([`InternedValue::Other`]). If an operation that needs
//! another value returns before any overwrite is called, there is no σ. And no chain before an append ends in
//! such a value, unless an operation compares or increments it: up to the next overwrite, σ is valid for any
//! value.
//!
//! **A position is skipped if it was visited with a subset of the unanswered operations used.** σ would have
//! been found from there.

use super::search_input::{CallReturnNode, LinearizationSearchInput, OperationEffect, OperationPrecondition};
use super::value_interning::InternedValue;
use super::visited_set::{LinearizationVisitedSet, VisitedSetLookup, push_varint};

/// The outcome of running the search for one key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum LinearizationOutcome {
    /// A valid order exists.
    Order,
    /// No valid order exists.
    NoOrder,
    /// The step budget is used up. The search can be resumed.
    OutOfSteps,
    /// The memory limit is reached. The search can be resumed with a higher one.
    OutOfMemory,
}

/// The next operation of an order: an answered one, or an unanswered one of `class` that prepares the
/// answered operation `target`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LinearizationMove {
    Answered(u32),
    Unanswered { class: u32, target: u32 },
}

/// A move, with the search's previous state for undoing it.
#[derive(Clone, Copy, Debug)]
struct LinearizationUndoRecord {
    applied_move: LinearizationMove,
    state: InternedValue,
    target: Option<u32>,
    first: u32,
}

/// A position with untried moves, to which the search can backtrack.
#[derive(Debug)]
struct LinearizationBacktrackPoint {
    /// The length of the order at this position.
    ordered: u32,
    /// The move to try next. `cursor` yields the ones after it.
    next: LinearizationMove,
    cursor: LinearizationMoveCursor,
}

/// The state of an iteration over a position's possible moves.
#[derive(Clone, Copy, Debug)]
struct LinearizationMoveCursor {
    pass: LinearizationMovePhase,
    /// The current node in the list of calls and returns.
    at: usize,
    /// The number of classes of unanswered operations already tried for the current target.
    nth: u32,
}

/// The groups of moves, in the order in which they are tried.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum LinearizationMovePhase {
    /// Answered operations whose resulting value some operation may observe.
    Useful,
    /// The remaining answered operations.
    Other,
    /// Unanswered operations.
    Unanswered,
    Over,
}

/// A resumable search for a linearization of one key's operations.
#[derive(Debug)]
pub(super) struct LinearizationSearch<'a> {
    problem: LinearizationSearchInput<'a>,
    list: CallReturnList,
    seen: LinearizationVisitedSet,
    state: InternedValue,
    /// The answered operation that the current chain of unanswered ones prepares.
    target: Option<u32>,
    /// The earliest-returning answered operation that is not ordered yet.
    first: u32,
    /// The operations that return after `first` but are already ordered, sorted.
    early: Vec<u32>,
    /// For each class of unanswered operations with the same effect, how many are ordered already.
    used: Vec<u32>,
    /// The classes of those ordered operations, sorted, with repeats.
    used_classes: Vec<u32>,
    order: Vec<LinearizationUndoRecord>,
    backtrack_points: Vec<LinearizationBacktrackPoint>,
    longest: LongestLinearization,
    /// Reusable buffers for encoding the current position.
    position_buffers: (Vec<u8>, Vec<u8>),
}

/// The longest order so far: that with the most answered operations.
#[derive(Debug, Default)]
struct LongestLinearization {
    answered: usize,
    order: Vec<LinearizationMove>,
    /// The length of the prefix that this order shares with the current one.
    common: usize,
}

impl<'a> LinearizationSearch<'a> {
    pub(super) fn new(problem: LinearizationSearchInput<'a>) -> LinearizationSearch<'a> {
        LinearizationSearch {
            list: CallReturnList::of(&problem.in_time),
            seen: LinearizationVisitedSet::new(!problem.unanswered.is_empty()),
            state: InternedValue::Absent,
            target: None,
            first: 0,
            early: Vec::new(),
            used: vec![0; problem.unanswered.len()],
            used_classes: Vec::new(),
            order: Vec::new(),
            backtrack_points: Vec::new(),
            longest: LongestLinearization::default(),
            position_buffers: Default::default(),
            problem,
        }
    }

    /// Returns the memory that the search has allocated since it started, in bytes.
    pub(super) fn allocated_bytes(&self) -> u64 {
        // Allow for one more push, which may double the capacity.
        let forks = self.backtrack_points.capacity().max(2 * self.backtrack_points.len() + 8);
        self.seen.allocated_bytes()
            + self.problem.texts.allocated_bytes()
            + (forks * size_of::<LinearizationBacktrackPoint>()) as u64
    }

    /// Continues for at most `steps` steps, which it counts down, and in at most `bytes_max` bytes of memory.
    pub(super) fn run(&mut self, steps: &mut u64, bytes_max: u64) -> LinearizationOutcome {
        while *steps > 0 {
            if self.allocated_bytes() > bytes_max {
                return LinearizationOutcome::OutOfMemory;
            }

            let before = self.order.len();
            self.linearize_reads();
            let found =
                if self.is_over() { Some(LinearizationOutcome::Order) } else { self.advance(bytes_max) };
            *steps = steps.saturating_sub(1 + (self.order.len().saturating_sub(before)) as u64);
            if let Some(found) = found {
                return found;
            }
        }
        LinearizationOutcome::OutOfSteps
    }

    fn is_over(&self) -> bool {
        self.first as usize == self.problem.answered.len()
    }

    /// Extends the order by one operation, or backtracks. Returns `Some` if the search must stop.
    fn advance(&mut self, bytes_max: u64) -> Option<LinearizationOutcome> {
        let mut cursor = self.start();
        let next = if self.is_dead_end() { None } else { self.next_untried_move(&mut cursor) };
        let Some(next) = next else { return self.backtrack() };

        if let Some(other) = self.next_untried_move(&mut cursor) {
            match self.visit(bytes_max) {
                VisitedSetLookup::Known => return self.backtrack(),
                VisitedSetLookup::Full => return Some(LinearizationOutcome::OutOfMemory),
                VisitedSetLookup::New => {}
            }
            self.backtrack_points.push(LinearizationBacktrackPoint {
                ordered: self.order.len() as u32,
                next: other,
                cursor,
            });
        }

        self.apply_move(next);
        None
    }

    fn backtrack(&mut self) -> Option<LinearizationOutcome> {
        self.note_longest();
        let Some(LinearizationBacktrackPoint { ordered, next, mut cursor }) = self.backtrack_points.pop()
        else {
            return Some(LinearizationOutcome::NoOrder);
        };
        while self.order.len() > ordered as usize {
            self.undo_move();
        }

        if let Some(other) = self.next_untried_move(&mut cursor) {
            self.backtrack_points.push(LinearizationBacktrackPoint { ordered, next: other, cursor });
        }
        self.apply_move(next);
        None
    }

    /// Looks up the current position in the visited set, and records it.
    fn visit(&mut self, bytes_max: u64) -> VisitedSetLookup {
        // Reserve memory for one more backtrack point, which `bytes` counts twice.
        let besides = self.allocated_bytes() - self.seen.allocated_bytes()
            + 2 * size_of::<LinearizationBacktrackPoint>() as u64;
        let (place, used) = &mut self.position_buffers;
        place.clear();
        used.clear();

        let state = match self.state {
            InternedValue::Absent => [Some(0), None, None],
            InternedValue::Other => [Some(1), None, None],
            InternedValue::Digits(number) => [Some(2), Some(number), None],
            InternedValue::Prefix { first, bytes } => [Some(3), Some(first), Some(bytes)],
        };
        let target = self.target.map_or(0, |target| target + 1);
        let early = self.early.iter().map(|early| early - self.first);
        let numbers = state.into_iter().flatten().chain([target, self.first]).chain(early);
        numbers.for_each(|number| push_varint(place, number));
        self.used_classes.iter().for_each(|class| push_varint(used, *class));
        self.seen.visit(place, used, bytes_max.saturating_sub(besides))
    }

    /// Appends an operation to the order.
    fn apply_move(&mut self, put: LinearizationMove) {
        let (state, target, first) = (self.state, self.target, self.first);
        self.order.push(LinearizationUndoRecord { applied_move: put, state, target, first });

        match put {
            LinearizationMove::Answered(number) => {
                self.state = self.problem.value_after(self.problem.answered[number as usize].effect, state);
                self.target = None;
                self.list.unlink(number);
                if number != first {
                    let at = self.early.partition_point(|other| *other < number);
                    self.early.insert(at, number);
                    return;
                }

                let follow =
                    (first + 1..).zip(&self.early).take_while(|(next, early)| next == *early).count();
                self.early.drain(..follow);
                self.first = first + 1 + follow as u32;
            }
            LinearizationMove::Unanswered { class, target } => {
                self.state = self.problem.value_after(self.problem.unanswered[class as usize].effect, state);
                self.target = Some(target);
                self.used[class as usize] += 1;
                let at = self.used_classes.partition_point(|other| *other < class);
                self.used_classes.insert(at, class);
            }
        }
    }

    fn undo_move(&mut self) {
        let Some(LinearizationUndoRecord { applied_move: put, state, target, first }) = self.order.pop()
        else {
            return;
        };
        match put {
            LinearizationMove::Answered(number) => {
                self.list.relink(number);
                if number == first {
                    self.early.splice(..0, first + 1..self.first);
                } else if let Ok(at) = self.early.binary_search(&number) {
                    self.early.remove(at);
                }
            }
            LinearizationMove::Unanswered { class, .. } => {
                self.used[class as usize] -= 1;
                if let Ok(at) = self.used_classes.binary_search(&class) {
                    self.used_classes.remove(at);
                }
            }
        }

        (self.state, self.target, self.first) = (state, target, first);
        self.longest.common = self.longest.common.min(self.order.len());
    }

    /// Orders every available read that matches the current value. Reads change nothing, so one pass is
    /// enough.
    fn linearize_reads(&mut self) {
        if self.target.is_some() {
            return;
        }

        let mut at = self.list.first();
        loop {
            match self.list.entry(at) {
                Some(CallReturnNode::Call(number)) => {
                    let operation = &self.problem.answered[number as usize];
                    if operation.effect == OperationEffect::Read
                        && self.problem.satisfies(operation.precondition, self.state)
                    {
                        self.apply_move(LinearizationMove::Answered(number));
                    }
                }
                // A node that was just unlinked may still point to its own return.
                Some(CallReturnNode::Return(number)) if self.is_done(number) => {}
                _ => return,
            }
            at = self.list.after(at);
        }
    }

    fn is_done(&self, number: u32) -> bool {
        number < self.first || self.early.binary_search(&number).is_ok()
    }

    /// Returns the position of the earliest remaining return. An operation called after it can't be next.
    fn earliest_remaining_return(&self) -> u32 {
        self.problem.answered[self.first as usize].ret
    }

    // Generating moves.

    fn start(&self) -> LinearizationMoveCursor {
        LinearizationMoveCursor { pass: LinearizationMovePhase::Useful, at: self.list.first(), nth: 0 }
    }

    /// Returns the next untried move from the current position.
    fn next_untried_move(&mut self, cursor: &mut LinearizationMoveCursor) -> Option<LinearizationMove> {
        match self.target {
            Some(target) => self.next_in_chain(target, cursor),
            None => self.next_answered(cursor).or_else(|| self.next_chain(cursor)),
        }
    }

    /// Returns the chain's target if it is valid now, or else another unanswered operation.
    fn next_in_chain(
        &mut self,
        target: u32,
        cursor: &mut LinearizationMoveCursor,
    ) -> Option<LinearizationMove> {
        if cursor.pass == LinearizationMovePhase::Useful {
            let operation = &self.problem.answered[target as usize];
            let (effect, need) = (operation.effect, operation.precondition);
            let fits = self.problem.satisfies(need, self.state);
            let done = fits && need != OperationPrecondition::Anything;
            cursor.pass =
                if done { LinearizationMovePhase::Over } else { LinearizationMovePhase::Unanswered };

            let useful = self.problem.kinds.other_is_useful
                || need != OperationPrecondition::Anything
                || self.problem.value_after(effect, self.state) != InternedValue::Other;
            if fits && useful {
                return Some(LinearizationMove::Answered(target));
            }
        }

        if cursor.pass == LinearizationMovePhase::Over {
            return None;
        }
        self.next_unanswered(target, &mut cursor.nth)
    }

    fn next_answered(&mut self, cursor: &mut LinearizationMoveCursor) -> Option<LinearizationMove> {
        while matches!(cursor.pass, LinearizationMovePhase::Useful | LinearizationMovePhase::Other) {
            while let Some(CallReturnNode::Call(number)) = self.list.entry(cursor.at) {
                cursor.at = self.list.after(cursor.at);
                if self.is_tried_in(number, cursor.pass) {
                    return Some(LinearizationMove::Answered(number));
                }
            }
            cursor.at = self.list.first();
            cursor.pass = if cursor.pass == LinearizationMovePhase::Useful {
                LinearizationMovePhase::Other
            } else {
                LinearizationMovePhase::Unanswered
            };
        }
        None
    }

    /// Whether answered operation `number` is a valid move that belongs to `pass`.
    fn is_tried_in(&mut self, number: u32, pass: LinearizationMovePhase) -> bool {
        let operation = &self.problem.answered[number as usize];
        let effect = operation.effect;
        if effect == OperationEffect::Read || !self.problem.satisfies(operation.precondition, self.state) {
            return false;
        }
        let after = self.problem.value_after(effect, self.state);
        (after == InternedValue::Other) == (pass == LinearizationMovePhase::Other)
            && !self.has_earlier_equivalent(number)
    }

    /// Whether an equivalent operation that returns earlier could be ordered now.
    fn has_earlier_equivalent(&self, number: u32) -> bool {
        let alike = |number: &u32| self.problem.answered[*number as usize].previous_equivalent;
        let latest = self.earliest_remaining_return();
        std::iter::successors(alike(&number), alike)
            .take_while(|other| *other >= self.first)
            .any(|other| !self.is_done(other) && self.problem.answered[other as usize].call < latest)
    }

    /// Returns the next unanswered operation that can start a chain before an answered one.
    fn next_chain(&mut self, cursor: &mut LinearizationMoveCursor) -> Option<LinearizationMove> {
        if self.problem.unanswered.is_empty() {
            return None;
        }

        while let Some(CallReturnNode::Call(number)) = self.list.entry(cursor.at) {
            let operation = &self.problem.answered[number as usize];
            let appends = matches!(operation.effect, OperationEffect::Append(_));
            let fits = self.problem.satisfies(operation.precondition, self.state);
            if (appends || !fits) && !self.has_earlier_equivalent(number) {
                let next = self.next_unanswered(number, &mut cursor.nth);
                if next.is_some() {
                    return next;
                }
            }
            cursor.nth = 0;
            cursor.at = self.list.after(cursor.at);
        }
        None
    }

    /// Returns the next unanswered operation that may help to make `target` valid.
    fn next_unanswered(&mut self, target: u32, nth: &mut u32) -> Option<LinearizationMove> {
        let kinds = self.problem.kinds;
        let need = self.problem.answered[target as usize].precondition;
        let more = kinds.unanswered_appends || kinds.unanswered_swaps || kinds.unanswered_increments;

        if let OperationPrecondition::Exactly(wanted) = need
            && !more
        {
            // Only a direct write of the wanted value can help, so look it up.
            let made = self.problem.writers_by_result.get(&wanted).map_or(&[][..], Vec::as_slice);
            let class = made.iter().skip(*nth as usize).position(|class| self.is_available(*class))?;
            let class = made[*nth as usize + class];
            *nth = made.len() as u32;
            return (self.target.is_none()).then_some(LinearizationMove::Unanswered { class, target });
        }

        // If only appends can follow, the value must stay a prefix of the wanted one.
        let appended = match need {
            OperationPrecondition::Exactly(wanted)
                if !kinds.unanswered_swaps && !kinds.unanswered_increments =>
            {
                Some(wanted)
            }
            _ => None,
        };

        while (*nth as usize) < self.problem.unanswered.len() {
            let class = *nth;
            *nth += 1;
            let effect = self.problem.unanswered[class as usize].effect;
            let overwrites = matches!(effect, OperationEffect::Write(_));
            if !self.is_available(class) || overwrites && self.target.is_some() {
                continue;
            }
            if let (Some(wanted), OperationEffect::Append(word)) = (appended, effect)
                && !self.problem.texts.is_prefix_after_append(self.state, wanted, word)
            {
                continue;
            }

            let after = self.problem.value_after(effect, self.state);
            if after != self.state && self.may_lead_to(after, target) {
                return Some(LinearizationMove::Unanswered { class, target });
            }
        }
        None
    }

    /// Whether `class` has an unused operation that was called early enough.
    fn is_available(&self, class: u32) -> bool {
        let used = self.used[class as usize] as usize;
        let calls = &self.problem.unanswered[class as usize].calls;
        calls.get(used).is_some_and(|(call, _)| *call < self.earliest_remaining_return())
    }

    /// Whether `target` could become valid from `state`, possibly after more unanswered operations.
    fn may_lead_to(&mut self, state: InternedValue, target: u32) -> bool {
        let kinds = self.problem.kinds;
        let (effect, need) = {
            let operation = &self.problem.answered[target as usize];
            (operation.effect, operation.precondition)
        };
        let swaps = kinds.unanswered_swaps && state != InternedValue::Other;

        match need {
            OperationPrecondition::Impossible => false,
            OperationPrecondition::Not(_) => true,
            OperationPrecondition::Exactly(wanted) => {
                state == wanted
                    || kinds.unanswered_increments
                    || swaps
                    || kinds.unanswered_appends && self.problem.texts.is_prefix_of(state, wanted)
            }
            OperationPrecondition::Number(_) => {
                kinds.unanswered_increments
                    || kinds.unanswered_appends
                    || swaps
                    || self.problem.satisfies(need, state)
            }
            OperationPrecondition::Anything if kinds.other_is_useful => true,
            OperationPrecondition::Anything => {
                let more = kinds.unanswered_appends || kinds.unanswered_swaps;
                state != InternedValue::Other
                    && (more || self.problem.value_after(effect, state) != InternedValue::Other)
            }
        }
    }

    /// Whether the current value is never observed, and an operation that needs another value returns before
    /// any overwrite is called.
    fn is_dead_end(&self) -> bool {
        if self.state != InternedValue::Other || self.target.is_some() {
            return false;
        }

        let mut at = self.list.first();
        while let Some(entry) = self.list.entry(at) {
            match entry {
                CallReturnNode::Call(number) => {
                    let operation = &self.problem.answered[number as usize];
                    if operation.overwrites()
                        || matches!(operation.precondition, OperationPrecondition::Number(_))
                    {
                        return false;
                    }
                }
                CallReturnNode::Return(number) => {
                    let operation = &self.problem.answered[number as usize];
                    if !self.problem.satisfies(operation.precondition, InternedValue::Other) {
                        return !self.can_be_overwritten_before(operation.ret);
                    }
                }
            }
            at = self.list.after(at);
        }
        false
    }

    fn can_be_overwritten_before(&self, ret: u32) -> bool {
        let mut classes = self.problem.unanswered.iter().zip(&self.used);
        classes.any(|(class, used)| {
            let way_out = match class.effect {
                OperationEffect::Write(after) => after != InternedValue::Other,
                OperationEffect::Increment => true,
                OperationEffect::Read | OperationEffect::Append(_) | OperationEffect::Swap(..) => false,
            };
            way_out && class.calls.get(*used as usize).is_some_and(|(call, _)| *call < ret)
        })
    }

    // Results.

    fn note_longest(&mut self) {
        let answered = self.first as usize + self.early.len();
        if answered <= self.longest.answered && !self.longest.order.is_empty() {
            return;
        }

        // Drop trailing unanswered operations, which explain no response.
        let is_answered =
            |step: &LinearizationUndoRecord| matches!(step.applied_move, LinearizationMove::Answered(_));
        let length = self.order.iter().rposition(is_answered).map_or(0, |last| last + 1);
        let common = self.longest.common.min(length);
        self.longest.order.truncate(common);
        self.longest.order.extend(self.order[common..length].iter().map(|step| step.applied_move));
        self.longest.common = length;
        self.longest.answered = answered;
    }

    /// Returns the current order, as indexes among the key's operations.
    pub(super) fn current_order(&self) -> Vec<u32> {
        let mut used = vec![0; self.problem.unanswered.len()];
        let number = |step: &LinearizationUndoRecord| match step.applied_move {
            LinearizationMove::Answered(number) => self.problem.answered[number as usize].index,
            LinearizationMove::Unanswered { class, .. } => {
                let nth = &mut used[class as usize];
                *nth += 1;
                self.problem.unanswered[class as usize].calls[*nth - 1].1
            }
        };
        self.order.iter().map(number).collect()
    }

    /// Returns the longest order found, and the operations that could follow it in time but are invalid
    /// there, earliest return first.
    pub(super) fn longest(mut self) -> (Vec<u32>, Vec<u32>) {
        self.note_longest();
        while !self.order.is_empty() {
            self.undo_move();
        }
        for put in std::mem::take(&mut self.longest.order) {
            self.apply_move(put);
        }

        // Pruning may have cut this order short, so extend it as far as possible.
        loop {
            self.linearize_reads();
            if self.is_over() {
                break;
            }
            let mut cursor = self.start();
            let Some(next) = self.next_answered(&mut cursor) else { break };
            self.apply_move(next);
        }

        let left = (self.first..).zip(&self.problem.answered[self.first as usize..]);
        let latest = left.clone().next().map_or(0, |(_, first)| first.ret);
        let left = left.filter(|(number, operation)| !self.is_done(*number) && operation.call < latest);
        let nowhere = left.map(|(_, operation)| operation.index).collect();
        (self.current_order(), nowhere)
    }
}

/// A doubly linked list of the calls and returns not yet ordered, by time. Node 0 is the head; nodes 2n + 1
/// and 2n + 2 are the call and return of operation n.
#[derive(Debug)]
struct CallReturnList {
    next: Vec<u32>,
    before: Vec<u32>,
}

impl CallReturnList {
    fn of(in_time: &[CallReturnNode]) -> CallReturnList {
        let places = in_time.len() + 1;
        let mut list = CallReturnList { next: vec![0; places], before: vec![0; places] };
        let mut last = 0;
        for entry in in_time {
            let place = place(*entry);
            (list.next[last], list.before[place]) = (place as u32, last as u32);
            last = place;
        }
        (list.next[last], list.before[0]) = (0, last as u32);
        list
    }

    fn first(&self) -> usize {
        self.after(0)
    }

    fn after(&self, place: usize) -> usize {
        self.next[place] as usize
    }

    fn entry(&self, place: usize) -> Option<CallReturnNode> {
        match place {
            0 => None,
            place if place % 2 == 1 => Some(CallReturnNode::Call(place as u32 / 2)),
            place => Some(CallReturnNode::Return(place as u32 / 2 - 1)),
        }
    }

    fn unlink(&mut self, number: u32) {
        for place in [place(CallReturnNode::Call(number)), place(CallReturnNode::Return(number))] {
            let (before, next) = (self.before[place], self.next[place]);
            (self.next[before as usize], self.before[next as usize]) = (next, before);
        }
    }

    /// Reinserts an operation. Operations must be reinserted in reverse order of removal, so that their links
    /// are still valid.
    fn relink(&mut self, number: u32) {
        for place in [place(CallReturnNode::Return(number)), place(CallReturnNode::Call(number))] {
            let (before, next) = (self.before[place], self.next[place]);
            (self.next[before as usize], self.before[next as usize]) = (place as u32, place as u32);
        }
    }
}

fn place(entry: CallReturnNode) -> usize {
    match entry {
        CallReturnNode::Call(number) => 2 * number as usize + 1,
        CallReturnNode::Return(number) => 2 * number as usize + 2,
    }
}

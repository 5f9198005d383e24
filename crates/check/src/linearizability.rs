//! Linearizability (Herlihy and Wing 1990; §8, D6): to clients it looks as if there were one copy of the
//! store, on which each operation takes effect at one moment between its call and its return.
//!
//! Keys are independent, so a history is linearizable if each key's history is. An unanswered operation may
//! take effect at any time after its call, or never.
//!
//! [`check`] and [`judge`] examine a complete history, with one search for each key. During a run, an online
//! checker handles each response as it arrives and discards settled operations, so that its cost does not
//! grow with the run.

mod failure_message;
mod impossible_reads;
mod key_scheduler;
mod online_checker;
mod online_key_checker;
mod search;
mod search_input;
mod sequential_model;
mod value_interning;
mod visited_set;

use super::history::{ClientHistory, HistoryOperation};

pub(super) use online_checker::OnlineLinearizabilityChecker;

/// The usual limit of search steps per key for [`check`].
pub const STEPS: u64 = 5_000_000;

/// The default memory limit of a check, in bytes.
pub const BYTES: u64 = 256_000_000;

/// Whether a history is linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinearizabilityVerdict {
    /// The history is linearizable.
    Yes,
    /// The history is not linearizable.
    No(LinearizabilityFailure),
    /// The check reached a limit before it could decide.
    Undecided,
}

/// The evidence that a key's operations are not linearizable.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinearizabilityFailure {
    /// The affected key.
    pub key: String,
    /// How many operations on the key there are, besides unanswered reads.
    pub of_key: usize,
    /// The longest valid order found, as indexes into the history. It includes unanswered operations only
    /// where a response requires them.
    pub order: Vec<usize>,
    /// The operations that could follow `order` in time but whose results contradict it, earliest return
    /// first. Holds just one operation if no order at all explains its result.
    pub nowhere: Vec<usize>,
    /// The last write in `order`, if relevant, followed by the first operation of `nowhere`.
    pub operations: Vec<HistoryOperation>,
    /// A one-sentence explanation of the failure.
    pub sentence: String,
    /// The data needed to rebuild `sentence` with other client names.
    reason: failure_message::NonLinearizableReason,
}

impl LinearizabilityFailure {
    /// The same sentence with other names for the clients: `describe` describes each operation.
    #[must_use]
    pub fn sentence_with(&self, describe: &dyn Fn(&HistoryOperation) -> String) -> String {
        failure_message::format_reason(&self.key, &self.operations, &self.reason, describe)
    }
}

/// The resource limits of a linearizability check.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LinearizabilityLimits {
    /// The maximum number of steps per key. A step places one operation in an order.
    pub steps: u64,
    /// How much memory the searches may take together, in bytes, beside the history itself.
    pub bytes: u64,
}

impl Default for LinearizabilityLimits {
    /// Unlimited steps, and [`BYTES`] of memory.
    fn default() -> LinearizabilityLimits {
        LinearizabilityLimits { steps: u64::MAX, bytes: BYTES }
    }
}

/// Why the search for a key's order stopped without a result.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinearizabilityStopReason {
    /// The step limit was reached.
    Steps,
    /// The memory limit was reached, and this key's search used the most.
    Memory,
    /// The progress callback cancelled the check.
    Stopped,
}

/// The progress of a linearizability check.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LinearizabilityProgress {
    /// How many keys there are.
    pub keys: usize,
    /// The number of keys found linearizable so far.
    pub judged: usize,
    /// Steps taken, for all keys.
    pub steps: u64,
    /// Memory taken by the searches, in bytes.
    pub bytes: u64,
}

/// The verdict of a linearizability check, with details for each key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinearizabilityReport {
    /// Whether the history is linearizable.
    pub verdict: LinearizabilityVerdict,
    /// The results, sorted by key: all keys if the history is linearizable, the undecided keys if it is
    /// undecided, and none if it is not linearizable.
    pub keys: Vec<KeyLinearizabilityResult>,
    /// The progress when the check ended.
    pub progress: LinearizabilityProgress,
}

/// The result of the search for one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyLinearizabilityResult {
    /// The key.
    pub key: String,
    /// A valid order of the key's operations, as indexes into the history; the longest one found if the
    /// search stopped early. It includes unanswered operations only where a response requires them.
    pub order: Vec<usize>,
    /// Why the search stopped early, if it did.
    pub bound: Option<LinearizabilityStopReason>,
}

/// Whether a history is linearizable, decided in at most `steps` steps for each key and [`BYTES`] of
/// memory.
#[must_use]
pub fn check(history: &ClientHistory, steps: u64) -> LinearizabilityVerdict {
    judge(history, LinearizabilityLimits { steps, ..LinearizabilityLimits::default() }, |_| true).verdict
}

/// Checks a history, and returns the order found for each key. The keys are searched in short turns. After
/// each turn, `watch` may return false to cancel.
#[must_use]
pub fn judge(
    history: &ClientHistory,
    bounds: LinearizabilityLimits,
    watch: impl FnMut(&LinearizabilityProgress) -> bool,
) -> LinearizabilityReport {
    key_scheduler::check_all_keys(history, bounds, watch)
}

#[cfg(test)]
mod tests {
    use super::online_key_checker::{
        InvokedOperation, OnlineKeyLinearizabilityChecker, ResponseConsistencyVerdict,
    };
    use super::*;
    use crate::history::OperationReturn;
    use rand::rngs::Xoshiro256PlusPlus;
    use rand::{Rng, SeedableRng};
    use std::sync::Arc;
    use wavetank_sim::EventId;
    use wavetank_sim::kv::{KvOutput, Op};

    /// Feeds random operations on one key, some with wrong responses, to both the online checker and the
    /// search.
    struct LinearizabilityDifferentialTest {
        rng: Xoshiro256PlusPlus,
        online_checker: OnlineKeyLinearizabilityChecker,
        history: Vec<HistoryOperation>,
        /// The key's true value.
        state: sequential_model::RegisterValue,
        /// The indexes of a retried operation and of its retry.
        twice: Option<(usize, usize)>,
        now_us: u64,
        /// Whether the online checker knows the key's initial value.
        known: bool,
    }

    impl LinearizabilityDifferentialTest {
        fn below(&mut self, n: u64) -> u64 {
            self.rng.next_u64() % n
        }

        fn op(&mut self) -> Op {
            let (key, value) = (String::from("x"), self.below(3).to_string());
            match self.below(7) {
                0 | 1 => Op::Put { key, value },
                2 => Op::Append { key, value },
                3 => Op::Cas { key, expect: (self.below(2) == 0).then(|| "1".into()), value },
                4 => Op::Increment { key },
                5 => Op::Delete { key },
                _ => Op::Get { key },
            }
        }

        fn call(&mut self, client: u32) -> usize {
            let op = self.op();
            self.history.push(HistoryOperation { client, op, call_us: self.now_us, done: None });
            self.history.len() - 1
        }

        fn asked(&self, which: usize) -> Arc<InvokedOperation> {
            let HistoryOperation { op, call_us, .. } = self.history[which].clone();
            Arc::new(InvokedOperation { id: which as u64, client: 1, op, call_us, event: EventId(0) })
        }

        /// Executes an operation. Sometimes loses its write, or returns a random value.
        fn answer(&mut self, which: usize) -> KvOutput {
            let (after, output) = sequential_model::apply_operation(&self.history[which].op, &self.state);
            if self.below(6) > 0 {
                self.state = after;
            }
            match output {
                KvOutput::Value(_) if self.below(4) == 0 => KvOutput::Value(Some(self.below(3).to_string())),
                output => output,
            }
        }

        /// Asserts that the search finds the history linearizable exactly if `well`. The response to a
        /// retried operation may belong to either attempt.
        fn assert_search_agrees(&self, well: bool) {
            let mut other = self.history.clone();
            if let Some((first, second)) = self.twice {
                other[first].call_us = self.history[second].call_us;
                other[second].call_us = self.history[first].call_us;
            }
            let verdicts = [self.history.clone(), other].map(|history| check(&ClientHistory(history), STEPS));
            let history = ClientHistory(self.history.clone()).to_json();
            assert_eq!(
                verdicts.contains(&LinearizabilityVerdict::Yes),
                well,
                "{verdicts:?} {:?}\n{history}",
                self.twice
            );
        }

        /// Plays random calls and responses. Returns whether they were linearizable, or `None` if the online
        /// checker could not decide.
        fn run(mut self) -> Option<bool> {
            let mut open: Vec<usize> = Vec::new();
            let mut sure = self.known;
            for _ in 0..18 {
                self.now_us += 1;
                match self.below(14) {
                    0..=5 if open.len() < 3 => {
                        let which = self.call(open.len() as u32 + 1);
                        self.online_checker.record_call(self.asked(which));
                        open.push(which);
                    }
                    6 => {
                        let which = self.call(0);
                        self.online_checker.call_without_reply(self.asked(which));
                    }
                    7 if !open.is_empty() => {
                        let at = self.below(open.len() as u64) as usize;
                        self.online_checker.abandon(open.remove(at) as u64);
                    }
                    8 if !open.is_empty() && self.twice.is_none() => {
                        // A retry appears in the history as an unanswered copy.
                        let which = open[self.below(open.len() as u64) as usize];
                        self.twice = Some((which, self.history.len()));
                        let again = HistoryOperation { call_us: self.now_us, ..self.history[which].clone() };
                        self.history.push(again);
                        if !sequential_model::only_reads(&self.history[which].op) {
                            self.online_checker.call_again(which as u64);
                        }
                    }
                    _ if !open.is_empty() => {
                        let at = self.below(open.len() as u64) as usize;
                        let which = open.remove(at);
                        let output = self.answer(which);
                        let at_us = self.now_us;
                        let shows = self.online_checker.complete(which as u64, &output, at_us);
                        self.history[which].done = Some(OperationReturn { at_us, answer: output.into() });
                        // After one undecided response, the online checker may miss violations.
                        sure &= shows != ResponseConsistencyVerdict::Undecided;
                        if sure || matches!(shows, ResponseConsistencyVerdict::Wrong(_)) {
                            self.assert_search_agrees(shows == ResponseConsistencyVerdict::Consistent);
                        }
                        if matches!(shows, ResponseConsistencyVerdict::Wrong(_)) {
                            return Some(false);
                        }
                    }
                    _ => {}
                }
            }
            sure.then_some(true)
        }
    }

    fn both(seed: u64, known: bool) -> LinearizabilityDifferentialTest {
        LinearizabilityDifferentialTest {
            rng: Xoshiro256PlusPlus::seed_from_u64(seed),
            online_checker: OnlineKeyLinearizabilityChecker::new(known),
            history: Vec::new(),
            state: None,
            twice: None,
            now_us: 0,
            known,
        }
    }

    #[test]
    fn answer_by_answer_the_verdict_is_that_of_the_search() {
        let verdicts: Vec<Option<bool>> = (0..6000).map(|seed| both(seed, true).run()).collect();
        let count = |wanted| verdicts.iter().filter(|verdict| **verdict == wanted).count();
        let [well, wrong, unknown] = [Some(true), Some(false), None].map(count);
        println!("{well} are well to the end, {wrong} are not, {unknown} are too much");
        assert!(well > 1000 && wrong > 1000 && unknown < 120, "{well}, {wrong}, {unknown}");
    }

    #[test]
    fn nothing_right_is_called_wrong_where_it_was_not_known_what_there_was() {
        let wrong = (0..4000).filter(|&seed| both(seed, false).run() == Some(false)).count();
        println!("{wrong} of 4000 are wrong");
        assert!(wrong > 200, "{wrong} of 4000 are wrong");
    }

    fn put(
        frontier: &mut OnlineKeyLinearizabilityChecker,
        id: u64,
        value: &str,
    ) -> ResponseConsistencyVerdict {
        let op = Op::Put { key: "x".into(), value: value.into() };
        frontier.record_call(Arc::new(InvokedOperation {
            id,
            client: 1,
            op,
            call_us: id,
            event: EventId(id),
        }));
        frontier.complete(id, &KvOutput::Done, id)
    }

    fn get(
        frontier: &mut OnlineKeyLinearizabilityChecker,
        id: u64,
        value: &str,
    ) -> ResponseConsistencyVerdict {
        let op = Op::Get { key: "x".into() };
        frontier.record_call(Arc::new(InvokedOperation {
            id,
            client: 1,
            op,
            call_us: id,
            event: EventId(id),
        }));
        frontier.complete(id, &KvOutput::Value(Some(value.into())), id)
    }

    fn append_loose(frontier: &mut OnlineKeyLinearizabilityChecker, id: u64) {
        let op = Op::Append { key: "x".into(), value: id.to_string() };
        frontier.call_without_reply(Arc::new(InvokedOperation {
            id,
            client: 0,
            op,
            call_us: id,
            event: EventId(id),
        }));
    }

    #[test]
    fn where_too_much_is_possible_nothing_is_claimed_until_it_is_clear_again() {
        let mut frontier = OnlineKeyLinearizabilityChecker::new(true);
        (0..7).for_each(|id| append_loose(&mut frontier, id));
        // Seven unanswered appends have more orders than the checker explores.
        let op = Op::Append { key: "x".into(), value: "!".into() };
        frontier.record_call(Arc::new(InvokedOperation {
            id: 9,
            client: 1,
            op,
            call_us: 9,
            event: EventId(9),
        }));
        assert_eq!(frontier.complete(9, &KvOutput::Done, 9), ResponseConsistencyVerdict::Undecided);
        assert_eq!(get(&mut frontier, 10, "what?"), ResponseConsistencyVerdict::Undecided);
        // The read has revealed the value, and the unanswered appends may still follow.
        assert_eq!(get(&mut frontier, 11, "what?3"), ResponseConsistencyVerdict::Consistent);
        assert_eq!(put(&mut frontier, 12, "a"), ResponseConsistencyVerdict::Consistent);
        assert_eq!(get(&mut frontier, 13, "a052"), ResponseConsistencyVerdict::Consistent);
        assert!(matches!(get(&mut frontier, 14, "a0522"), ResponseConsistencyVerdict::Wrong(_)));
    }

    #[test]
    fn with_too_many_loose_ends_a_key_is_given_up() {
        let mut frontier = OnlineKeyLinearizabilityChecker::new(true);
        (0..128).for_each(|id| append_loose(&mut frontier, id));
        assert_eq!(
            put(&mut frontier, 200, "a"),
            ResponseConsistencyVerdict::Consistent,
            "it says itself what there is"
        );
        append_loose(&mut frontier, 201);
        assert_eq!(put(&mut frontier, 202, "a"), ResponseConsistencyVerdict::Undecided);
        assert_eq!(get(&mut frontier, 203, "b"), ResponseConsistencyVerdict::Undecided);
    }
}

//! Generates random client histories: linearizable ones, and ones with a corrupted result or timestamp.

use wavetank::check::history::{ClientHistory, HistoryOperation, OperationResult, OperationReturn};
use wavetank::kv::{KvOutput, KvStore, Op};
use wavetank::sim::{RandomSamplePurpose, Seed, sample};

/// Random numbers from the simulator's hash, which are the same on every machine.
pub struct HistoryRng {
    seed: Seed,
    drawn: u64,
}

/// The parameters of a random history.
struct HistoryParameters {
    operations: u64,
    clients: u64,
    keys: u64,
    values: u64,
    /// How long an operation takes at most.
    span: u64,
    /// The percentage of operations without an answer.
    unanswered: u64,
    /// Whether appends occur. Deletes and increments need both this and `put`.
    append: bool,
    put: bool,
}

impl HistoryRng {
    pub fn new(seed: u64) -> HistoryRng {
        HistoryRng { seed: Seed(seed), drawn: 0 }
    }

    fn below(&mut self, n: u64) -> u64 {
        self.drawn += 1;
        sample(self.seed, RandomSamplePurpose::Latency, 0, self.drawn, 0) % n
    }

    fn op(&mut self, kind: &HistoryParameters) -> Op {
        let key = format!("k{}", self.below(kind.keys));
        let value = self.below(kind.values).to_string();
        match self.below(8) {
            0 | 1 if kind.put => Op::Put { key, value },
            2 | 0 if kind.append => Op::Append { key, value },
            3 => {
                let expect = (self.below(3) > 0).then(|| self.below(kind.values).to_string());
                Op::Cas { key, expect, value }
            }
            4 if kind.put && kind.append => Op::Delete { key },
            5 if kind.put && kind.append => Op::Increment { key },
            _ => Op::Get { key },
        }
    }

    /// Chooses parameters for a small history with all operations, on one or two keys.
    fn small(&mut self) -> HistoryParameters {
        HistoryParameters {
            operations: 20 + self.below(20),
            clients: 2 + self.below(4),
            keys: 1 + self.below(2),
            values: 4,
            span: 10 + self.below(60),
            unanswered: [0, 10, 30][self.below(3) as usize],
            append: true,
            put: true,
        }
    }

    /// Chooses parameters for up to 200 highly concurrent operations on one key.
    fn large(&mut self) -> HistoryParameters {
        let clients = 2 + self.below(20);
        let which = self.below(3);
        HistoryParameters {
            operations: 60 + self.below(140),
            clients,
            keys: 1,
            values: [3, 10, 1000][self.below(3) as usize],
            span: 10 * (1 + self.below(2 * clients)),
            unanswered: [0, 5, 20, 40][self.below(4) as usize],
            append: which != 0,
            put: which != 1,
        }
    }
}

/// Returns a history that is linearizable by construction.
pub fn good(seed: u64) -> ClientHistory {
    let rng = &mut HistoryRng::new(seed);
    let kind = rng.small();
    make(&kind, rng)
}

/// Returns a corrupted history, which may or may not be linearizable.
pub fn spoiled(seed: u64) -> ClientHistory {
    let rng = &mut HistoryRng::new(seed ^ 0x5bad_5eed);
    let kind = rng.small();
    let mut history = make(&kind, rng);
    for _ in 0..=rng.below(3) {
        spoil(&mut history.0, rng);
    }
    history
}

/// Returns a large history. Half are linearizable by construction, and the rest are corrupted.
pub fn large(seed: u64) -> ClientHistory {
    let rng = &mut HistoryRng::new(seed ^ 0x1a49_e000_0000);
    let kind = rng.large();
    let mut history = make(&kind, rng);
    if seed % 2 == 1 {
        spoil(&mut history.0, rng);
    }
    history
}

fn make(kind: &HistoryParameters, rng: &mut HistoryRng) -> ClientHistory {
    let mut free_us = vec![0; kind.clients as usize];
    let mut store = KvStore::default();
    let mut history = ClientHistory::default();
    for moment_us in (1..=kind.operations).map(|n| 10 * n) {
        let client = rng.below(kind.clients);
        let free_us = &mut free_us[client as usize];
        let call_us = (*free_us).max(moment_us - rng.below(kind.span).min(moment_us));
        if call_us > moment_us {
            continue;
        }
        let (op, client) = (rng.op(kind), client as u32 + 1);
        let done = if rng.below(100) < kind.unanswered {
            // An unanswered operation may or may not take effect.
            if rng.below(2) == 0 {
                store.carry_out(&op);
            }
            None
        } else {
            let at_us = moment_us + rng.below(kind.span);
            *free_us = at_us;
            let output = store.carry_out(&op);
            let hides = matches!(output, KvOutput::Cas { swapped: false, .. }) && rng.below(2) == 0;
            Some(OperationReturn {
                at_us,
                answer: if hides { OperationResult::Mismatch } else { output.into() },
            })
        };
        history.0.push(HistoryOperation { client, op, call_us, done });
    }
    history
}

/// Changes the result or the timing of one operation.
fn spoil(operations: &mut [HistoryOperation], rng: &mut HistoryRng) {
    let which = rng.below(operations.len() as u64) as usize;
    let HistoryOperation { call_us, done, .. } = &mut operations[which];
    let value = (rng.below(3) > 0).then(|| rng.below(4).to_string());
    match (done, rng.below(3)) {
        (Some(OperationReturn { answer: OperationResult::Output(KvOutput::Value(was)), .. }), 0 | 1) => {
            *was = value
        }
        (
            Some(OperationReturn { answer: OperationResult::Output(KvOutput::Cas { swapped, was }), .. }),
            0 | 1,
        ) => {
            (*swapped, *was) = (rng.below(2) == 0, value);
        }
        (Some(done), _) => {
            let length = done.at_us - *call_us;
            *call_us = call_us.saturating_sub(rng.below(120));
            done.at_us = *call_us + length;
        }
        (None, _) => *call_us += rng.below(120),
    }
}

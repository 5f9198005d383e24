//! An order of functions that compresses well. gzip looks back only 32 kB, so a function should follow those that it resembles.

use std::cmp::Reverse;
use std::collections::{BinaryHeap, HashMap, VecDeque};

/// Functions are compared by their sequences of this many bytes. One sequence in `SAMPLE` is looked at.
const SEQUENCE: usize = 8;
const SAMPLE: u64 = 4;
/// A sequence that is in this many functions is near wherever a function stands.
const COMMON: usize = 60;
/// How many bytes count as near.
const WINDOW: usize = 24_000;

/// The places of these bodies in a better order. The next one is that with the largest share of its sequences in the last ones, or
/// else the first that is left.
pub fn by_similarity(bodies: &[&[u8]]) -> Vec<usize> {
    let mut state = State::new(bodies);
    let (mut order, mut window, mut bytes, mut rest) = (Vec::new(), VecDeque::new(), 0, 0..bodies.len());
    while let Some(next) = state.most_similar().or_else(|| rest.find(|function| !state.is_placed[*function]))
    {
        state.is_placed[next] = true;
        state.count(next, true);
        order.push(next);
        window.push_back(next);
        bytes += bodies[next].len();
        while let Some(old) = window.pop_front_if(|old| bytes > WINDOW && *old != next) {
            bytes -= bodies[old].len();
            state.count(old, false);
        }
    }
    order
}

struct State {
    /// Each function's sequences.
    sequences: Vec<Vec<u64>>,
    /// For each sequence, the functions that have it, and how many of them are in the window.
    holders: HashMap<u64, (Vec<usize>, usize)>,
    /// How many of each function's sequences are in the window.
    shared: Vec<usize>,
    is_placed: Vec<bool>,
    /// Functions by their similarity, which may have fallen since.
    candidates: BinaryHeap<(usize, Reverse<usize>)>,
}

impl State {
    fn new(bodies: &[&[u8]]) -> State {
        let sequences: Vec<Vec<u64>> = bodies.iter().map(|body| sampled(body)).collect();
        let mut holders: HashMap<u64, (Vec<usize>, usize)> = HashMap::new();
        for (function, own) in sequences.iter().enumerate() {
            own.iter().for_each(|sequence| holders.entry(*sequence).or_default().0.push(function));
        }
        holders.retain(|_, (functions, _)| functions.len() < COMMON);
        let (shared, is_placed) = (vec![0; bodies.len()], vec![false; bodies.len()]);
        State { sequences, holders, shared, is_placed, candidates: BinaryHeap::new() }
    }

    /// In millionths. The offset keeps a tiny function from winning by one sequence.
    fn similarity(&self, function: usize) -> usize {
        1_000_000 * self.shared[function] / (self.sequences[function].len() + 8)
    }

    /// A function enters the window, or leaves it.
    fn count(&mut self, function: usize, enters: bool) {
        let mut changed = Vec::new();
        for sequence in &self.sequences[function] {
            let Some((functions, near)) = self.holders.get_mut(sequence) else { continue };
            *near = if enters { *near + 1 } else { *near - 1 };
            if *near == usize::from(enters) {
                changed.extend_from_slice(functions);
            }
        }
        for other in changed {
            self.shared[other] = if enters { self.shared[other] + 1 } else { self.shared[other] - 1 };
            if enters && !self.is_placed[other] {
                self.candidates.push((self.similarity(other), Reverse(other)));
            }
        }
    }

    fn most_similar(&mut self) -> Option<usize> {
        while let Some((was, Reverse(function))) = self.candidates.pop() {
            match self.similarity(function) {
                now if self.is_placed[function] || now == 0 => {}
                now if now == was => return Some(function),
                now if now < was => self.candidates.push((now, Reverse(function))),
                _ => {}
            }
        }
        None
    }
}

fn sampled(body: &[u8]) -> Vec<u64> {
    let all = body.array_windows::<SEQUENCE>().map(|bytes| u64::from_le_bytes(*bytes));
    let mut sample: Vec<u64> =
        all.filter(|it| (it.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32).is_multiple_of(SAMPLE)).collect();
    sample.sort_unstable();
    sample.dedup();
    sample
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_function_follows_its_like_and_none_is_lost() {
        let body = |factor: u8| (0..=255u8).map(|at| at.wrapping_mul(factor)).collect::<Vec<u8>>();
        let (one, other) = (body(1), body(7));
        assert_eq!(by_similarity(&[&one, &other, &[], &one[9..], &other[..200]]), [0, 3, 1, 4, 2]);
    }
}

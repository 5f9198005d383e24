//! Benchmarks our message-level search against stateright's Raft example: three servers, breadth first, with
//! the same depth and threads. Both check their properties in every state, and neither uses symmetry. There
//! are no crashes, since the example persists nothing and would stop at two leaders in a term.

use crate::statistics::spread;
use stateright::Checker;
use stateright::Model;
use stateright::actor::Network;
use std::time::Instant;
use wavetank::explore::{SearchBounds, SearchConfig, SearchStepGranularity, SearchStopReason, search};

#[allow(dead_code, clippy::all)]
mod stateright_raft {
    include!(concat!(env!("OUT_DIR"), "/stateright_raft.rs"));
}

/// The default number of rounds. Both searches run once per round.
pub const ROUNDS: u64 = 5;
/// How many steps runs have at most.
const STEPS: u32 = 10;
const SERVERS: u8 = 3;

/// Prints the distinct states per second of both searches.
pub fn run(rounds: u64) {
    let threads = wavetank::explore::threads();
    println!(
        "Breadth first, {SERVERS} servers, no crash, {STEPS} steps, {threads} threads, {rounds} rounds."
    );
    println!("| search | distinct states | distinct states per second |\n|---|---:|---:|");
    let (mut ours, mut theirs, mut ratios) = (Vec::new(), Vec::new(), Vec::new());
    let (mut our_states, mut their_states) = (0, 0);
    for _ in 0..rounds {
        let (states, speed) = timed(|| our_search(threads));
        our_states = states;
        ours.push(speed);
        let (states, speed) = timed(|| their_search(threads));
        their_states = states;
        theirs.push(speed);
        ratios.push(ours[ours.len() - 1] / speed);
    }
    println!("| wavetank, single messages | {our_states} | {} |", format_spread(&ours, 0));
    println!("| stateright's Raft example | {their_states} | {} |", format_spread(&theirs, 0));
    println!("\nOurs beside theirs, by round: {}.", format_spread(&ratios, 2));
}

/// Formats the median, minimum and maximum.
fn format_spread(numbers: &[f64], digits: usize) -> String {
    let (median, least, greatest) = spread(numbers);
    format!("{median:.digits$} ({least:.digits$} to {greatest:.digits$})")
}

/// Runs a search, and returns its states and states per second.
fn timed(search: impl FnOnce() -> u64) -> (u64, f64) {
    let start = Instant::now();
    let states = search();
    (states, states as f64 / start.elapsed().as_secs_f64())
}

/// Runs our search. Logs hold one entry per server, since each of stateright's servers proposes one command.
fn our_search(threads: usize) -> u64 {
    let bounds = SearchBounds {
        term_max: 1000,
        log_max: u64::from(SERVERS),
        restarts_max: 0,
        messages_max: 30,
        drops: false,
        heartbeats: false,
        misled_max: 0,
    };
    let goal = "violated".parse().expect("it is a goal");
    let within = SearchConfig {
        bounds,
        steps_max: STEPS,
        threads,
        symmetry: false,
        bytes_max: 8 << 30,
        ..SearchConfig::new(SERVERS, SearchStepGranularity::Message, goal)
    };
    let found = search(&within, |_| true);
    assert_eq!((found.run, found.ended), (None, SearchStopReason::Steps));
    found.progress.states
}

fn their_search(threads: usize) -> u64 {
    let network = Network::new_unordered_nonduplicating([]);
    let model = stateright_raft::RaftModelCfg { server_count: usize::from(SERVERS), network }
        .into_model()
        .max_crashes(0);
    // stateright's depth counts states, while ours counts the steps between them.
    let depth = STEPS as usize + 1;
    let checked = model.checker().target_max_depth(depth).threads(threads).spawn_bfs().join();
    checked.assert_no_discovery("Election Safety");
    checked.unique_state_count() as u64
}

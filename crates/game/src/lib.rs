//! *Make it vanish*: three servers lack five of Raft's rules, and the player attacks them until they have all five.
//!
//! **Only the simulator decides what a move does.** Receipts, replays and hints all read its result.

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod board;
mod cards;
mod hints;
mod moves;
mod position;
mod progress;

pub use board::{Board, MOVES_MAX, MoveOutcome, Turn};
pub use cards::{Card, Hand};
pub use hints::{Weakness, find_attack, find_exposed, is_safe};
pub use moves::{GameMove, list_servers};
pub use position::{BankServer, BankState, Payment};
pub use progress::{GameProgress, WonRound};

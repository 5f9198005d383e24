//! The web page: a Yew application that shows one moment of a run.
//!
//! Yew decides which elements exist. One loop of animation frames positions the moving ones, as a function of
//! virtual time. Each view is a function of the world at that moment, the trace and the selection.
//!
//! The layers, from the bottom up. Each imports only from those below it (`cargo xtask check`).
//!
//! | layer | what it holds |
//! |---|---|
//! | `browser` | wrappers of browser APIs |
//! | `labels` | short texts for servers, messages and faults |
//! | `state` | the application's state: the open run, the open screen, and the stores |
//! | `runs` | starting runs, reading them from the URL, and saving them in the browser |
//! | `jobs` | long computations in a web worker or a sandbox |
//! | `widgets` | shared buttons, dialogs, fields and tabs |
//! | `commands` | everything that the user can do, as one table |
//! | `picture` | the drawings of the cluster, its logs and its history |
//! | `panels` | panels and dialogs |
//! | `export` | pictures and files to download |
//! | `screens` | Explore, Learn, the game, Write your own, experiments, teaching and imports |
//! | `shell` | the root component, routing, the keyboard and startup |

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

mod browser;
mod commands;
mod export;
mod jobs;
mod labels;
mod panels;
mod picture;
mod runs;
mod screens;
mod shell;
mod state;
mod widgets;

pub use shell::startup::{start_page, start_worker};

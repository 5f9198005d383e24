//! Files of other programs. [`import`] reads the logs of real Raft systems and histories of their clients. [`export`] writes a run
//! as a trace, a history or a diagram.
//!
//! ```
//! use wavetank_interop::{export, import};
//! use wavetank_sim::kv::Op;
//! use wavetank_sim::{Action, Setup};
//! use wavetank_timeline::Run;
//!
//! let mut run = Run::new(&Setup::new(3, 1)).expect("three servers, seed 1");
//! run.act(Action::submit(Op::put("x", "1"))).expect("the client is free");
//! run.run_until(2_000_000);
//!
//! let mut file = Vec::new();
//! export::replay_into(&run.recording(), &mut export::history::ClientHistoryExporter::new(&mut file)).expect("memory can be written");
//! let read = import::history::read(&String::from_utf8_lossy(&file)).expect("it is a history");
//! assert_eq!(read.history.0.len(), 1);
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod export;
pub mod import;

//! A Raft cluster in virtual time. [`sim`] has the network, disks, servers and clients, [`kv`] the replicated store, [`check`]
//! the properties that must hold, and [`timeline`] the recording and replay of runs.
//!
//! ```
//! use wavetank_sim::{kv::Op, sim::Action, sim::Setup, timeline::Run};
//!
//! let mut run = Run::new(&Setup::new(3, 1)).expect("three servers, seed 1");
//! run.act(Action::submit(Op::put("x", "1"))).expect("the client is free");
//! run.run_until(2_000_000);
//! assert!(run.world().servers().iter().all(|server| server.store.get("x") == Some("1")));
//!
//! let leader = run.world().leader().expect("a leader is elected").node.id();
//! run.act(Action::crash(leader)).expect("it is up");
//! run.act(Action::restart(leader)).expect("it is down");
//! run.act(Action::submit(Op::get("x"))).expect("the client is free");
//! run.run_until(4_000_000);
//! let read = run.world().clients()[0].finished.back().expect("the read has ended");
//! assert_eq!(read.op, Op::Get { key: "x".into() });
//!
//! let replay = Run::replay(&run.recording()).expect("its own recording is valid");
//! assert_eq!(replay.digest(), run.digest());
//! ```

// The unit tests are native. Only `tests/browser` runs in WebAssembly.
#![cfg(not(all(test, target_arch = "wasm32")))]

pub mod check;
pub mod kv;
pub mod sim;
pub mod timeline;

use wavetank_base::{collections, file_type, i18n, spelling};
use wavetank_raft as raft;

//! Handles Ctrl-C. By default it ends the program at once. After a command calls [`heeded`], the first Ctrl-C
//! only asks it to stop with partial results, and the second ends the program.

use signal_hook::consts::SIGINT;
use signal_hook::flag::{register, register_conditional_shutdown};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, LazyLock};
use std::{fmt, io};

/// The conventional exit code after Ctrl-C: 128 plus the number of SIGINT.
pub const CODE: u8 = 130;

/// Whether a signal has asked the command to stop.
static ASKED: LazyLock<Arc<AtomicBool>> = LazyLock::new(Arc::default);
/// Whether Ctrl-C ends the program at once.
static AT_ONCE: LazyLock<Arc<AtomicBool>> = LazyLock::new(|| Arc::new(AtomicBool::new(true)));

/// Installs the signal handlers. If that fails, Ctrl-C keeps its default effect.
pub fn listen() {
    let flag = |flag: &Arc<AtomicBool>| Arc::clone(flag);
    // Handlers run in the order of registration, so the first Ctrl-C arms the shutdown for the second.
    let _ = register_conditional_shutdown(SIGINT, i32::from(CODE), flag(&AT_ONCE))
        .and_then(|_| register(SIGINT, flag(&AT_ONCE)))
        .and_then(|_| register(SIGINT, flag(&ASKED)));
}

/// Makes the next Ctrl-C set the returned flag instead of ending the program. The caller has to poll the
/// flag.
pub fn heeded() -> Arc<AtomicBool> {
    AT_ONCE.store(false, Ordering::Relaxed);
    Arc::clone(&ASKED)
}

/// Whether Ctrl-C has asked the command to stop.
pub fn asked() -> bool {
    ASKED.load(Ordering::Relaxed)
}

/// The error that aborts a replay after Ctrl-C.
#[derive(Debug)]
pub struct Stopped;

impl fmt::Display for Stopped {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("stopped by Ctrl-C")
    }
}

impl std::error::Error for Stopped {}

/// Returns an error after Ctrl-C, so that a listener can abort its replay.
pub fn go_on() -> io::Result<()> {
    if asked() { Err(io::Error::other(Stopped)) } else { Ok(()) }
}

/// Like [`heeded`], for a command with child processes. The signals with which a system ends a program count as Ctrl-C,
/// so that the command can end its children first.
pub fn heeded_with_children() -> Arc<AtomicBool> {
    let _ = register(signal_hook::consts::SIGTERM, Arc::clone(&ASKED));
    #[cfg(unix)]
    let _ = register(signal_hook::consts::SIGHUP, Arc::clone(&ASKED));
    heeded()
}

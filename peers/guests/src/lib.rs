//! Hosts the servers of a Raft library that counts ticks, behind the guest protocol (`docs/protocol.md`).
//!
//! An adapter translates and decides nothing: where a library departs from Figure 2, so does its guest.

pub mod protocol;

use std::collections::BTreeMap;
use std::io::{self, BufRead, Write};
use std::ops::RangeInclusive;

use serde::Serialize;
use serde::de::DeserializeOwned;

use protocol::{
    ClientCommandOrNoop, Effect, Entry, GuestOutputLine, GuestStartInput, Input, LogTail, Message,
    ReportedServerState, ServerErrorMessage, ServerId,
};

const TICK_MS: u32 = 25;
/// 50 ms.
pub const HEARTBEAT_TICKS: u32 = 2;
/// 150 to 300 ms.
pub const ELECTION_TICKS: RangeInclusive<u32> = 6..=12;

pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;

/// One server of a library.
pub trait RaftLibraryAdapter {
    /// The fields that the library adds to Figure 2's messages.
    type Extra: Serialize + DeserializeOwned;

    fn tick(&mut self) -> Result<Vec<Effect<Self::Extra>>>;
    fn receive(&mut self, from: ServerId, message: Message<Self::Extra>) -> Result<Vec<Effect<Self::Extra>>>;
    fn propose(&mut self, command: ClientCommandOrNoop) -> Result<Vec<Effect<Self::Extra>>>;
    /// The state without the log.
    fn state(&self) -> ReportedServerState;
    /// The log in memory, from this index on.
    fn entries(&self, from: u64) -> Result<Vec<Entry>>;
}

/// Answers the lines of standard input until it ends. A library's panic ends the process.
pub fn serve<S: RaftLibraryAdapter>(
    uses: &[&'static str],
    start: impl Fn(GuestStartInput) -> Result<S>,
) -> Result<()> {
    let mut host =
        ServerInputDispatcher { uses: [uses, &["ticks"]].concat(), start, servers: BTreeMap::new() };
    let mut output = io::stdout().lock();
    for line in io::stdin().lock().lines() {
        let answer = host.answer(&line?).unwrap_or_else(|error| GuestOutputLine::Error {
            error: ServerErrorMessage { text: error.to_string() },
        });
        let mut bytes = serde_json::to_vec(&answer)?;
        bytes.push(b'\n');
        output.write_all(&bytes)?;
        output.flush()?;
    }
    Ok(())
}

struct ServerInputDispatcher<S, F> {
    uses: Vec<&'static str>,
    start: F,
    servers: BTreeMap<ServerId, S>,
}

impl<S: RaftLibraryAdapter, F: Fn(GuestStartInput) -> Result<S>> ServerInputDispatcher<S, F> {
    fn answer(&mut self, line: &str) -> Result<GuestOutputLine<S::Extra>> {
        let next_tick = Effect::Timer { timer: "tick", min_ms: TICK_MS, max_ms: TICK_MS };
        let (id, effects) = match serde_json::from_str(line)? {
            Input::Hello => return Ok(GuestOutputLine::Hello { protocol: 1, uses: self.uses.clone() }),
            Input::Start(start) => (self.start(start)?, vec![next_tick]),
            Input::Timer { to } => (to, self.server(to)?.tick()?.into_iter().chain([next_tick]).collect()),
            Input::Message { to, from, message } => (to, self.server(to)?.receive(from, message)?),
            Input::Command { to, command } => (to, self.server(to)?.propose(command)?),
        };
        let server = self.server(id)?;
        let mut state = server.state();
        // Both libraries save every change of the log in the step that makes it.
        if let Some(from) = effects.iter().filter_map(first_saved_index).min() {
            state.log = Some(LogTail { from, entries: server.entries(from)? });
        }
        Ok(GuestOutputLine::Step { state, effects })
    }

    fn start(&mut self, mut start: GuestStartInput) -> Result<ServerId> {
        let id = start.id;
        // Servers with equal seeds would time out together for ever.
        start.seed ^= id.0 << 56;
        self.servers.insert(id, (self.start)(start)?);
        Ok(id)
    }

    fn server(&mut self, id: ServerId) -> Result<&mut S> {
        self.servers.get_mut(&id).ok_or_else(|| format!("S{} has not been started", id.0).into())
    }
}

fn first_saved_index<X>(effect: &Effect<X>) -> Option<u64> {
    match effect {
        Effect::Save { save } => save.log.as_ref().map(|log| log.from),
        _ => None,
    }
}

//! Exports the clients' operations and their results as a history ([`wavetank_check::history`]). Operations
//! appear in order of completion, and those still outstanding come last.
//!
//! The history reflects what clients are guaranteed (§8, D6.3), so that a checker needs nothing else:
//!
//! - A command without a session may take effect on every retry, so each unanswered attempt is an operation.
//! - Reads in mode [`ReadMode::Local`] are left out, since that mode guarantees nothing.
//! - Events within one microsecond, as in manual mode, get increasing times to preserve their order.

use super::{ReplayListener, ReplayedEvent};
use std::collections::BTreeMap;
use std::io::{self, Write};
use wavetank_check::history::{self, HistoryOperation, OperationReturn};
use wavetank_raft::ReadMode;
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, Client, ClientId, Event, EventKind, FinishedRequest, RequestOutcome, World};
use wavetank_timeline::Recording;

/// Streams the client history of a replayed run as JSON.
#[derive(Debug)]
pub struct ClientHistoryExporter<W> {
    out: W,
    begun: bool,
    /// The earliest timestamp that the next call or return may get.
    next_us: u64,
    /// The outstanding operation of each client.
    open: BTreeMap<ClientId, OutstandingOperation>,
}

/// An operation whose client still waits for the answer.
#[derive(Debug)]
struct OutstandingOperation {
    /// `None` if the operation is left out of the history.
    operation: Option<HistoryOperation>,
    /// The number of attempts that got no answer.
    unanswered: u32,
}

impl<W: Write> ClientHistoryExporter<W> {
    /// Creates an exporter that writes to `out`.
    pub fn new(out: W) -> ClientHistoryExporter<W> {
        ClientHistoryExporter { out, begun: false, next_us: 0, open: BTreeMap::new() }
    }

    fn write(&mut self, operation: &HistoryOperation) -> io::Result<()> {
        self.out.write_all(if self.begun { b",\n " } else { b"[" })?;
        self.begun = true;
        self.out.write_all(&serde_json::to_vec(operation)?)
    }

    /// Writes a finished operation, unless it is known to have had no effect.
    fn write_finished_operation(&mut self, finished: &FinishedRequest, at_us: u64) -> io::Result<()> {
        self.next_us = at_us + 1;
        let open = self.open.remove(&finished.client);
        let Some(operation) = open.and_then(|open| open.operation) else { return Ok(()) };
        let done = match &finished.outcome {
            RequestOutcome::Done(output) => Some(OperationReturn { at_us, answer: output.clone().into() }),
            RequestOutcome::Unknown => None,
            RequestOutcome::Failed => return Ok(()),
        };
        self.write(&HistoryOperation { done, ..operation })
    }

    /// Records a client's new operation, or a retry of its outstanding one.
    fn observe_client(&mut self, client: &Client, at_us: u64) -> io::Result<()> {
        let Some(call) = &client.call else { return Ok(()) };
        let Some(open) = self.open.get_mut(&client.id) else {
            self.next_us = at_us + 1;
            let promised = is_about_a_key(&call.op) && call.mode != ReadMode::Local;
            let operation = promised.then(|| HistoryOperation {
                client: u32::from(client.id.0),
                op: call.op.clone(),
                call_us: at_us,
                done: None,
            });
            self.open.insert(client.id, OutstandingOperation { operation, unanswered: call.unanswered });
            return Ok(());
        };

        let again = call.unanswered > open.unanswered;
        open.unanswered = call.unanswered;
        let once = call.session || matches!(call.op, Op::Get { .. });
        match &open.operation {
            Some(operation) if again && !once => {
                let unanswered = HistoryOperation { client: 0, ..operation.clone() };
                self.write(&unanswered)
            }
            _ => Ok(()),
        }
    }
}

impl<W: Write> ReplayListener for ClientHistoryExporter<W> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, _: &Recording, _: &World) -> io::Result<()> {
        Ok(())
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        let at_us = moment.event.at_us.max(self.next_us);
        if let Some(op) = directly_proposed_command(moment.event) {
            self.next_us = at_us + 1;
            self.write(&HistoryOperation { client: 0, op: op.clone(), call_us: at_us, done: None })?;
        }
        if let Some(finished) = &moment.event.finished {
            self.write_finished_operation(finished, at_us)?;
        }
        moment.world.clients().iter().try_for_each(|client| self.observe_client(client, at_us))
    }

    fn end(&mut self, _: &World) -> io::Result<()> {
        // Write the outstanding operations. Requests queued behind them were never sent.
        for operation in std::mem::take(&mut self.open).into_values().filter_map(|open| open.operation) {
            self.write(&operation)?;
        }
        self.out.write_all(if self.begun { b"]\n" } else { b"[]\n" })
    }
}

/// Collects the whole history and passes it to a callback at the end, for formats that can't be streamed.
#[derive(Debug)]
pub struct BufferedHistoryExporter<F> {
    history: ClientHistoryExporter<Vec<u8>>,
    hand_over: Option<F>,
}

impl<F: FnOnce(&history::ClientHistory) -> io::Result<()>> BufferedHistoryExporter<F> {
    /// Creates an exporter that calls `hand_over` with the complete history.
    pub fn new(hand_over: F) -> BufferedHistoryExporter<F> {
        BufferedHistoryExporter {
            history: ClientHistoryExporter::new(Vec::new()),
            hand_over: Some(hand_over),
        }
    }
}

impl<F: FnOnce(&history::ClientHistory) -> io::Result<()>> ReplayListener for BufferedHistoryExporter<F> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        self.history.begin(recording, world)
    }

    fn hear(&mut self, moment: ReplayedEvent) -> io::Result<()> {
        self.history.hear(moment)
    }

    fn end(&mut self, world: &World) -> io::Result<()> {
        self.history.end(world)?;
        let text = String::from_utf8_lossy(&self.history.out);
        let history = history::ClientHistory::parse(&text).map_err(io::Error::other)?;
        self.hand_over.take().map_or(Ok(()), |hand_over| hand_over(&history))
    }
}

/// Returns the command of an event that proposed it directly to a server, with no client waiting.
fn directly_proposed_command(event: &Event) -> Option<&Op> {
    match &event.what {
        EventKind::Acted { action: Action::Propose { op, .. }, refused: None } => Some(op),
        _ => None,
    }
    .filter(|op| is_about_a_key(op))
}

/// Whether the operation reads or writes a key, and so matters for linearizability.
fn is_about_a_key(op: &Op) -> bool {
    op.key().is_some()
}

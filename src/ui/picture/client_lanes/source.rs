//! Reads the view of the clients' lanes from the run.

use super::{ClientLane, ClientLanesView, ClientRequestBar, RequestBarStatus};
use crate::i18n::say;
use crate::sim::RequestOutcome;
use crate::ui::labels::{self, outcome_text, truncate_with_ellipsis};
use crate::ui::state::run_store::RunStore;

/// The maximum number of finished requests that are drawn for a client.
const BARS_MAX: usize = 16;
/// The number of latest events that are searched for finished requests.
const EVENTS_MAX: usize = 20_000;

/// Reads each client's latest requests.
pub(super) fn view(run_store: &RunStore) -> ClientLanesView {
    run_store.with_run(|run| {
        let world = run.world();
        let mut lanes: Vec<ClientLane> = Vec::new();
        for client in world.clients() {
            let mut bars: Vec<ClientRequestBar> = Vec::new();
            if let Some(call) = &client.call {
                let request = truncate_with_ellipsis(&call.op.as_typed(), 40);
                let attempt = call.attempts;
                let text = match &call.op {
                    crate::kv::Op::Get { .. } => {
                        say!("stage-read-waits", request, mode = labels::mode_text(call.mode), attempt)
                    }
                    _ => say!("stage-request-waits", request, attempt),
                };
                bars.push(ClientRequestBar {
                    serial: call.serial,
                    from_us: call.called_us,
                    to_us: None,
                    end: RequestBarStatus::Waiting,
                    text: text.into(),
                });
            }

            let finished = run.events().iter().rev().take(EVENTS_MAX).filter_map(|e| e.finished.as_deref());
            bars.extend(finished.filter(|f| f.client == client.id).take(BARS_MAX).map(|f| {
                let end = match f.outcome {
                    RequestOutcome::Done(_) => RequestBarStatus::Done,
                    RequestOutcome::Failed => RequestBarStatus::Failed,
                    RequestOutcome::Unknown => RequestBarStatus::Unknown,
                };
                ClientRequestBar {
                    serial: f.serial,
                    from_us: f.called_us,
                    to_us: Some(f.returned_us),
                    end,
                    text: format!(
                        "{}: {}",
                        truncate_with_ellipsis(&f.op.as_typed(), 40),
                        truncate_with_ellipsis(&outcome_text(&f.outcome), 40)
                    ),
                }
            }));
            bars.reverse();
            lanes.push(ClientLane {
                id: client.id,
                session: client.has_session,
                queued: client.queue.len(),
                bars,
            });
        }

        let first = lanes.iter().filter_map(|lane| lane.bars.first()).map(|bar| bar.from_us).min();
        // Round the end up to 5 ms, so that a pending request's bar does not re-render after every event.
        let to_us = (world.now_us() / 5000 + 1) * 5000;
        ClientLanesView { lanes, sessions: world.options().sessions, from_us: first.unwrap_or(0), to_us }
    })
}

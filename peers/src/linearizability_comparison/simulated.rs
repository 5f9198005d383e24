//! Collects client histories from simulated runs with faults and unconfirmed reads, some of which are stale.
//! Clients have no sessions, so a retry counts as a second operation after an unanswered one.

use wavetank::check::history::{ClientHistory, HistoryOperation, OperationReturn};
use wavetank::kv::Op;
use wavetank::raft::{Guard, GuardObserver, ReadMode, Rule, Rules};
use wavetank::sim::{
    Action, Client, Event, RequestOutcome, Seed, StepFactsForChecker, World, WorldObserver, chaos,
};

/// How long a run lasts.
const RUN_US: u64 = 20_000_000;

/// Records the clients' requests and results.
#[derive(Default)]
struct HistoryRecorder {
    history: ClientHistory,
    /// For each client: the serial of its last result, the start of its pending request, and its number of
    /// timeouts.
    known: [(Option<u32>, u64, u32); 2],
}

impl GuardObserver for HistoryRecorder {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl WorldObserver for HistoryRecorder {
    fn happened(&mut self, world: &World, step: &StepFactsForChecker, _: Option<Event>) {
        let client = step.client.and_then(|id| world.clients().iter().find(|client| client.id == id));
        if let Some(client) = client {
            self.hear(client);
        }
    }
}

impl HistoryRecorder {
    fn hear(&mut self, client: &Client) {
        let number = u32::from(client.id.0);
        let (told, called_us, unanswered) = &mut self.known[number as usize - 1];
        let operations = &mut self.history.0;
        if let Some(finished) = client.finished.back()
            && *told != Some(finished.serial)
        {
            *told = Some(finished.serial);
            let done = match &finished.outcome {
                RequestOutcome::Done(output) => {
                    Some(OperationReturn { at_us: finished.returned_us, answer: output.clone().into() })
                }
                RequestOutcome::Unknown | RequestOutcome::Failed => None,
            };
            if finished.outcome != RequestOutcome::Failed && finished.op.key().is_some() {
                let (op, call_us) = (finished.op.clone(), finished.called_us);
                operations.push(HistoryOperation { client: number, op, call_us, done });
            }
        }
        let Some(call) = &client.call else { return };
        if *called_us != call.called_us {
            (*called_us, *unanswered) = (call.called_us, 0);
        }
        if *unanswered < call.unanswered && call.op.key().is_some() {
            operations.push(HistoryOperation {
                client: 0,
                op: call.op.clone(),
                call_us: call.called_us,
                done: None,
            });
        }
        *unanswered = call.unanswered;
    }
}

/// Returns the client history of a run with this seed's random faults.
pub fn history(seed: u64) -> ClientHistory {
    let (mut setup, actions) = chaos::plan(Seed(seed), 3 + (seed % 3) as u8, RUN_US);
    let off = [Rule::ReadConfirmed, Rule::ReadAfterOwnTermCommit, Rule::LeaseBoundedByDrift];
    setup.rules_off = Rules::without(&off);
    let mut world = World::new(&setup);
    let mut clerk = HistoryRecorder::default();
    for (at_us, action) in actions {
        world.run_until(at_us, &mut clerk);
        let action = match action {
            // Send proposals through a client. Otherwise they would be hundreds of unanswered operations.
            Action::Propose { op, .. } => Action::Submit { op, to: None, mode: None, client: None },
            action => action,
        };
        if matches!(action, Action::Submit { op: Op::Put { .. }, .. }) {
            let op = Op::Get { key: "k1".into() };
            let _ = world.act(
                &Action::Submit { op, to: None, mode: Some(ReadMode::ReadIndex), client: None },
                &mut clerk,
            );
        }
        let _ = world.act(&action, &mut clerk);
    }
    world.run_until(RUN_US, &mut clerk);
    clerk.history
}

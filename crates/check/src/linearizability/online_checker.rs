//! Checks linearizability during a run, by passing each call and response to its key's checker.

use super::online_key_checker::{
    InconsistentResponse, InvokedOperation, OnlineKeyLinearizabilityChecker, ResponseConsistencyVerdict,
};
use crate::server_before_and_after::ServerBeforeAndAfter;
use crate::violation::ViolationDraft;
use std::collections::BTreeMap;
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_raft::{Payload, ReadMode};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{Client, ClientId, EventId, FinishedRequest, RequestOutcome, World};

/// Checks the linearizability of all keys as clients receive their responses.
///
/// [`ReadMode::Local`] reads are exempt, since they may be stale. Without a session, a retried command may
/// take effect twice (§8, D6.3), so each attempt that timed out counts as another unanswered operation. So
/// does each manual proposal.
#[derive(Clone, Debug)]
pub(crate) struct OnlineLinearizabilityChecker {
    /// Whether all keys are absent at the start of the run.
    empty: bool,
    keys: BTreeMap<String, OnlineKeyLinearizabilityChecker>,
    /// For each client, the serial number of its last finished request, and its pending request.
    clients: Vec<(Option<u32>, Option<PendingClientCall>)>,
    asked: u64,
    unjudged: u64,
}

/// A client's pending request.
#[derive(Clone, Debug)]
struct PendingClientCall {
    /// The operation's ID, or `None` if it has no key or is a local read.
    id: Option<u64>,
    /// The number of attempts that got no response.
    unanswered: u32,
}

impl OnlineLinearizabilityChecker {
    /// Creates the checker for a run that starts in `world`.
    pub(crate) fn new(world: &World) -> OnlineLinearizabilityChecker {
        let empty = world.servers().iter().all(|server| {
            let mut commands = server.node.log().iter().filter_map(|entry| command(&entry.payload));
            server.store.iter().next().is_none() && commands.all(|command| command.op.key().is_none())
        });

        let over = |client: &Client| client.finished.back().map(|finished| finished.serial);
        let last = world.clients().last().map_or(0, |client| client.id.0);
        let clients = (1..=last).map(|n| (world.client(ClientId(n)).and_then(over), None)).collect();
        OnlineLinearizabilityChecker { empty, keys: BTreeMap::new(), clients, asked: 0, unjudged: 0 }
    }

    /// Returns the number of responses left unchecked, because a key's value was unknown or a limit was
    /// reached.
    pub(crate) fn unchecked_responses(&self) -> u64 {
        self.unjudged
    }

    /// Records a client's new call, retry or response. Returns a finding if the response is not linearizable.
    pub(crate) fn check_client(&mut self, client: &Client, event: EventId) -> Option<ViolationDraft> {
        let slot = usize::from(client.id.0.checked_sub(1)?);
        if self.clients.len() <= slot {
            self.clients.resize_with(slot + 1, || (None, None));
        }

        let (over, open) = self.clients.get_mut(slot)?;
        let mut wrong = None;
        if let Some(finished) = client.finished.back()
            && *over != Some(finished.serial)
        {
            *over = Some(finished.serial);
            if let Some(PendingClientCall { id: Some(id), .. }) = open.take() {
                wrong = self.finish(id, finished);
            }
        }

        let Some(call) = &client.call else { return wrong };
        let key = call.op.key().filter(|_| call.mode != ReadMode::Local);
        match &mut self.clients[slot].1 {
            Some(PendingClientCall { id, unanswered }) if *unanswered < call.unanswered => {
                *unanswered = call.unanswered;
                if let (Some(id), Some(key), false) = (*id, key, call.session || is_read(&call.op)) {
                    self.key(key).call_again(id);
                }
            }
            Some(_) => {}
            None => {
                let id = key.map(|key| {
                    self.call(
                        key,
                        client.id.0,
                        &call.op,
                        (call.called_us, event),
                        OnlineKeyLinearizabilityChecker::record_call,
                    )
                });
                self.clients[slot].1 = Some(PendingClientCall { id, unanswered: call.unanswered });
            }
        }
        wrong
    }

    /// Records the manual proposals among the entries that a leader has just appended.
    pub(crate) fn record_proposals(&mut self, look: &ServerBeforeAndAfter) {
        let Some(from) = look.log_from.filter(|_| look.leads()) else { return };
        let log = look.node.log();
        let mut index = from.max(look.before.last.next());
        while let Some(entry) = log.get(index) {
            if entry.term == look.now.term {
                self.record_proposal(&entry.payload, (look.world.now_us(), look.event));
            }
            index = index.next();
        }
    }

    fn record_proposal(&mut self, payload: &Payload, when: (u64, EventId)) {
        // The second byte is the client's number, so most commands need no decoding.
        let Payload::Command(bytes) = payload else { return };
        if bytes.get(1) == Some(&0)
            && let Some(KvCommand { client: 0, op, .. }) = KvCommand::decode(bytes)
            && let Some(key) = op.key()
        {
            self.call(key, 0, &op, when, OnlineKeyLinearizabilityChecker::call_without_reply);
        }
    }

    fn call(
        &mut self,
        key: &str,
        client: u8,
        op: &Op,
        (call_us, event): (u64, EventId),
        take: impl Fn(&mut OnlineKeyLinearizabilityChecker, Arc<InvokedOperation>),
    ) -> u64 {
        self.asked += 1;
        let id = self.asked;
        take(self.key(key), Arc::new(InvokedOperation { id, client, op: op.clone(), call_us, event }));
        id
    }

    fn finish(
        &mut self,
        id: u64,
        FinishedRequest { op, outcome, returned_us, .. }: &FinishedRequest,
    ) -> Option<ViolationDraft> {
        let frontier = self.key(op.key()?);
        let shows = match outcome {
            RequestOutcome::Done(output) => frontier.complete(id, output, *returned_us),
            RequestOutcome::Failed => frontier.fail(id),
            RequestOutcome::Unknown => {
                frontier.abandon(id);
                return None;
            }
        };

        match shows {
            ResponseConsistencyVerdict::Consistent => None,
            ResponseConsistencyVerdict::Wrong(wrong) => Some(finding(wrong)),
            ResponseConsistencyVerdict::Undecided => {
                self.unjudged += 1;
                None
            }
        }
    }

    fn key(&mut self, key: &str) -> &mut OnlineKeyLinearizabilityChecker {
        if !self.keys.contains_key(key) {
            self.keys.insert(key.into(), OnlineKeyLinearizabilityChecker::new(self.empty));
        }
        self.keys.get_mut(key).expect("it is there now")
    }
}

fn finding(
    InconsistentResponse { sentence, asked, answered, could_be, by }: InconsistentResponse,
) -> ViolationDraft {
    let returned = answered
        .map_or_else(|| say!("property-failed").into(), |output| LocalizedTextArgument::from(&output));
    let reply = say!("property-fact-reply", client = ClientId(asked.client), op = &asked.op);
    let finding = ViolationDraft::new([], sentence).value(reply, returned);
    let name = say!("property-fact-could-be", key = asked.key_label());
    let events = by.iter().map(|wrote| wrote.event).chain([asked.event]);
    could_be.into_iter().fold(finding, |finding, state| finding.value(name.clone(), state)).caused_by(events)
}

fn command(payload: &Payload) -> Option<KvCommand> {
    match payload {
        Payload::Command(bytes) => KvCommand::decode(bytes),
        Payload::Noop | Payload::Configuration(_) => None,
    }
}

fn is_read(op: &Op) -> bool {
    matches!(op, Op::Get { .. })
}

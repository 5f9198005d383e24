//! Connects clients to the event loop: their requests, answers, timeouts and background workload.

use super::{EventDraft, World, WorldObserver};
use crate::client::{Client, ClientNextStep, QueuedRequest, RetryPolicy};
use crate::event::{EventId, EventKind};
use crate::ids::{ClientId, Endpoint, PacketName};
use crate::kv::Op;
use crate::packet_content::{ClientReply, PacketContent};
use crate::workload::Workload;
use wavetank_raft::{ReadMode, ServerId};

impl World {
    /// Looks up a client.
    #[must_use]
    pub fn client(&self, id: ClientId) -> Option<&Client> {
        self.clients.iter().find(|client| client.id == id)
    }

    /// Returns an idle client that can send to `to` at once, if the user's client is waiting for another
    /// server, such as one across a partition.
    #[must_use]
    pub fn spare_client(&self, to: ServerId) -> Option<ClientId> {
        let (own, second) = (self.client(ClientId::PERSON)?, self.client(ClientId::SECOND)?);
        (own.call.is_some() && own.target != to && second.call.is_none()).then_some(second.id)
    }

    /// Returns a client's slot. Clients are sorted by id, so C1 to C6 keep theirs.
    pub(super) fn find_or_add_client(&mut self, id: ClientId) -> usize {
        self.clients.binary_search_by_key(&id, |client| client.id).unwrap_or_else(|slot| {
            let target = id.local_server().unwrap_or(self.clients[0].target);
            self.clients.insert(slot, Client::new(id, target));
            slot
        })
    }

    /// Whether a connection to the client's target would open, which takes both directions.
    fn can_connect(&self, client: &Client) -> bool {
        let own = Endpoint::Client(client.id);
        let target = Endpoint::Server(client.target);
        self.server(client.target).is_some_and(|server| server.up)
            && !self.network.is_cut(own, target)
            && !self.network.is_cut(target, own)
    }

    pub(super) fn send_request(&mut self, slot: usize, draft: &mut EventDraft) {
        let is_blocked = self.clients[slot].id.is_local() && !self.can_connect(&self.clients[slot]);
        let client = &mut self.clients[slot];
        let Some(call) = &mut client.call else { return };
        draft.client = Some(client.id);

        // Nothing is sent, so it is safe to ask the client's own server again after a pause.
        if is_blocked {
            call.asked = false;
            call.cause = draft.id;
            call.wake_us = self.now_us + self.options.raft.heartbeat_us;
            client.target = client.id.local_server().unwrap_or(client.target);
            return;
        }

        if call.attempts == 0 {
            call.session = self.options.sessions && call.mode == ReadMode::Log;
        }
        call.opening = call.session && !client.has_session;
        call.asked = true;
        call.attempts += 1;
        call.cause = draft.id;
        call.wake_us = self.now_us + self.options.client_timeout_us;

        let link = (Endpoint::Client(client.id), Endpoint::Server(client.target));
        let op =
            if call.opening { Op::Register { life: self.options.session_life } } else { call.op.clone() };
        let session = call.session && !call.opening;
        let content = PacketContent::Request { serial: call.serial, op, session, mode: call.mode };
        let name = self.network.send(link, content, self.now_us, draft.id, None);
        self.record_sent(name);
    }

    pub(super) fn on_client_answer(
        &mut self,
        client: ClientId,
        from: ServerId,
        serial: u32,
        answer: ClientReply,
        draft: &mut EventDraft,
    ) {
        let Some(slot) = self.clients.iter().position(|c| c.id == client) else { return };
        let manners = RetryPolicy {
            servers: self.servers.len() as u8,
            pause_us: self.options.raft.heartbeat_us,
            most_us: self.request_deadline_us(),
        };
        let next = self.clients[slot].on_answer(from, serial, answer, manners, self.now_us);
        self.advance_client(slot, next, draft);
    }

    /// Returns how long a client retries a request before it gives up.
    fn request_deadline_us(&self) -> u64 {
        u64::from(self.options.client_attempts) * self.options.client_timeout_us
    }

    fn advance_client(&mut self, slot: usize, next: ClientNextStep, draft: &mut EventDraft) {
        draft.client = Some(self.clients[slot].id);
        match next {
            ClientNextStep::Wait => {}
            ClientNextStep::Ask => self.send_request(slot, draft),
            ClientNextStep::Over => {
                if let Some(event) = &mut self.current_event {
                    event.finished = self.clients[slot].finished.back().cloned().map(Box::new);
                }
                if self.clients[slot].begin(self.now_us, draft.id) {
                    self.send_request(slot, draft);
                }
            }
        }
        self.event_queue.put_clients(&self.clients);
    }

    /// Returns the slot of the client that would send this request again, if only its timer could run out.
    pub(super) fn find_retrying_client(&self, request: PacketName) -> Option<usize> {
        let is_stuck = self.manual && self.network.packet(request).is_none();
        self.clients
            .iter()
            .position(|it| is_stuck && request.from == Endpoint::Client(it.id) && it.call.is_some())
    }

    pub(super) fn wake<W: WorldObserver>(&mut self, slot: usize, observer: &mut W) -> Option<EventId> {
        let most_us = self.request_deadline_us();
        let call = self.clients[slot].call.as_ref()?;
        let (client, serial, timed_out) = (self.clients[slot].id, call.serial, call.asked);
        let causes = [Some(call.cause), None];

        let mut draft =
            self.begin_event(None, causes, || EventKind::Woke { client, serial, timed_out }, observer);
        let next = self.clients[slot].wake(self.servers.len() as u8, self.now_us, most_us);
        self.advance_client(slot, next, &mut draft);
        Some(self.finish_event(&draft, observer))
    }

    /// Starts a background client's next request. A busy client skips its turn.
    pub(super) fn start_workload_request<W: WorldObserver>(
        &mut self,
        slot: usize,
        observer: &mut W,
    ) -> EventId {
        let client = self.clients[slot].id;
        let mut draft = self.begin_event(None, [None; 2], || EventKind::Ticked { client }, observer);
        let every_us = self.workload.map_or(self.options.workload_every_us, |workload| workload.every_us);
        self.clients[slot].tick_us = (every_us > 0).then(|| self.now_us + every_us);

        if self.clients[slot].call.is_none() {
            let request = self.background_request(slot);
            let client = &mut self.clients[slot];
            client.queue.push_back(request);
            client.begin(self.now_us, draft.id);
            self.send_request(slot, &mut draft);
        }

        self.event_queue.put_clients(&self.clients);
        self.finish_event(&draft, observer)
    }

    /// Returns a background client's next request.
    fn background_request(&self, slot: usize) -> QueuedRequest {
        let client = &self.clients[slot];
        let n = client.serial + 1;
        let Some(workload) = &self.workload else {
            let op = Op::Put { key: format!("k{}", n % 5), value: n.to_string() };
            return QueuedRequest { op, to: None, mode: ReadMode::Log };
        };

        let op = workload.sample_operation(self.setup.seed, client.id, n);
        let reads = matches!(op, Op::Get { .. });
        let mode = if reads { workload.mode.unwrap_or(self.options.reads) } else { ReadMode::Log };
        let to = (mode == ReadMode::Follower).then(|| client.follower(self.servers.len() as u8));
        QueuedRequest { op, to, mode }
    }

    /// Replaces the background workload, and staggers the clients' turns. Requests in progress continue.
    pub(super) fn set_workload(&mut self, workload: &Workload) {
        let Workload { clients, every_us, .. } = *workload;
        for number in 2..=clients + 1 {
            self.find_or_add_client(ClientId(number));
        }

        for (nth, client) in (1..).zip(&mut self.clients[1..]) {
            let asks = nth <= u64::from(clients);
            client.tick_us = asks.then(|| self.now_us + every_us * nth / u64::from(clients));
        }

        self.workload = (clients > 0).then_some(*workload);
        self.schedule_workload();
    }

    pub(super) fn schedule_workload(&mut self) {
        if self.workload.is_some() {
            return;
        }
        let every_us = self.options.workload_every_us;
        let now_us = self.now_us;
        let client = &mut self.clients[1];
        client.tick_us = (every_us > 0).then(|| client.tick_us.unwrap_or(u64::MAX).min(now_us + every_us));
    }
}

//! Executes a command while the rounds keep time stopped, and warns where that makes it do something unexpected.

use super::player::Player;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_console::{ClientRequest, Command, DiskBehaviourChange, EndpointRef, Resolver, rounds};
use wavetank_raft::{Message, MessageBody, ReadMode, ServerId};
use wavetank_sim::kv::Op;
use wavetank_sim::{ClientId, Endpoint, PacketContent, World};

impl Player {
    pub(super) fn execute_staged(
        &mut self,
        line: usize,
        text: &str,
        command: Command,
    ) -> Result<(), LocalizedText> {
        let names = Resolver::of(self.world());
        let client = find_client(&command, names);
        let needs_time = needs_time(&command);
        let is_transfer = matches!(command, Command::Transfer(_));
        self.warn(line, is_transfer.then(|| say!("script-transfer")));
        let delays = (self.world().options().link, self.world().options().fsync);
        let (progress, queued) = (count_progress(self.world()), count_queued(self.world()));
        let is_heartbeat = matches!(command, Command::Heartbeat(_));
        let read_mode = self.find_read_mode(&command);
        let is_wipe = matches!(command, Command::Wipe(_));
        let (before, servers) = (self.world().events(), self.world().servers().len());

        match command {
            Command::Manual(true) => {}
            // C1 could not wait for a leader, or try another server after a timeout.
            Command::Ask(request @ ClientRequest { from: None, to: None, .. })
                if read_mode != Some(ReadMode::Follower) =>
            {
                let to = self.world().leader().map(|server| server.node.id().into());
                self.execute(text, Command::Ask(ClientRequest { to, ..request }))?;
            }
            Command::Message(_, from, EndpointRef::Client(client))
                if let Ok(from) = names.endpoint(from)
                    && self.world().network().between(from, Endpoint::Client(client)).next().is_none() =>
            {
                return Err(say!("script-no-answer", server = from, client = Endpoint::Client(client)));
            }
            command => self.execute(text, command)?,
        }

        // The name is for typing, so a local client goes by its number.
        if let Some(client) = client.map(|id| id.to_string()) {
            rounds::serve_clients(&mut self.scenario.run);
            let is_queued = count_queued(self.world()) > queued;
            let why = if is_queued {
                say!("script-request-queued", client)
            } else {
                say!("script-request-waits", client)
            };
            self.warn(line, (count_progress(self.world()) == progress).then_some(why));
        }
        let has_waiting_reads = self.world().servers().iter().any(|server| !server.reads.is_empty());
        self.warn(
            line,
            (read_mode == Some(ReadMode::Lease) && has_waiting_reads).then(|| say!("script-no-lease")),
        );
        if is_heartbeat {
            let sent = find_sent_entries(self.world(), before);
            self.warn(
                line,
                sent.map(|(leader, follower)| say!("script-heartbeat-entries", leader, follower)),
            );
        }
        self.warn(line, (is_wipe && self.world().servers().len() > servers).then(|| say!("script-new-name")));
        let changes_delays = delays != (self.world().options().link, self.world().options().fsync);
        self.warn(line, (needs_time || changes_delays).then(|| say!("script-time-stopped", command = text)));
        Ok(())
    }

    /// Returns how a command's read is served, if it is a read.
    fn find_read_mode(&self, command: &Command) -> Option<ReadMode> {
        let Command::Ask(ClientRequest { op: Op::Get { .. }, mode, .. }) = command else { return None };
        Some(mode.unwrap_or(self.world().options().reads))
    }
}

/// Returns the client that a command makes send a request.
fn find_client(command: &Command, names: Resolver) -> Option<ClientId> {
    match command {
        Command::Ask(ClientRequest { from: None, .. }) => Some(ClientId::PERSON),
        Command::Ask(ClientRequest { from: Some(server), .. }) => {
            names.one(*server).ok().map(ClientId::local_to)
        }
        Command::Round(rounds::RoundCommand::Retry(client)) => Some(*client),
        _ => None,
    }
}

/// Whether a command has an effect only while time passes.
fn needs_time(command: &Command) -> bool {
    match command {
        Command::Wait(us) => *us > 0,
        Command::Latency { .. }
        | Command::Clock(..)
        | Command::Disk(_, DiskBehaviourChange::Fsync(_) | DiskBehaviourChange::Stall(_))
        | Command::Schedule(..)
        | Command::Workload(Some(_)) => true,
        _ => false,
    }
}

/// Counts the entries, waiting reads and results that a client's request adds to once a server has taken it.
fn count_progress(world: &World) -> u64 {
    let taken = world.servers().iter().map(|it| it.node.log().last_index().0 + it.reads.len() as u64);
    let answered = world.clients().iter().filter_map(|client| client.finished.back());
    taken.chain(answered.map(|request| u64::from(request.serial))).sum()
}

fn count_queued(world: &World) -> usize {
    world.clients().iter().map(|client| client.queue.len()).sum()
}

/// Returns the ends of a waiting AppendEntries with entries that was sent since this event.
pub(crate) fn find_sent_entries(world: &World, since: u64) -> Option<(ServerId, ServerId)> {
    world.network().packets().filter(|packet| packet.cause.0 >= since).find_map(|packet| {
        let PacketContent::Raft(Message {
            from, to, body: MessageBody::AppendEntries { entries, .. }, ..
        }) = &packet.content
        else {
            return None;
        };
        (!entries.is_empty()).then_some((*from, *to))
    })
}

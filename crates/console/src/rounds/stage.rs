//! Moves the messages of a round. It tries no action that would be refused, since those are recorded too.

use super::super::executor::ConsoleActionExecutor;
use super::super::output::describe_refusal;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Message, MessageBody, Node, ServerId, ServerSet};
use wavetank_sim::{
    Action, ActionRefusal, Endpoint, Event, EventId, Packet, PacketContent, PacketName, Server, World,
};

/// The most messages of clients that one line delivers. Two stale servers may send a client back and forth.
const CLIENT_MESSAGES_MAX: usize = 200;

/// The kinds of messages that `deliver` tells apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MessageKind {
    /// RequestVote or PreVote.
    Vote,
    /// AppendEntries or InstallSnapshot.
    Append,
    /// The reply to any request.
    Reply,
}

impl MessageKind {
    /// Every kind.
    pub const ALL: [MessageKind; 3] = [MessageKind::Vote, MessageKind::Append, MessageKind::Reply];

    /// Returns the word for this kind in a command.
    pub fn name(self) -> &'static str {
        match self {
            MessageKind::Vote => "vote",
            MessageKind::Append => "append",
            MessageKind::Reply => "reply",
        }
    }

    pub(super) fn of(packet: &Packet) -> Option<MessageKind> {
        let message = raft_message(packet)?;
        match message.body {
            MessageBody::RequestVote { .. } | MessageBody::PreVote { .. } => Some(MessageKind::Vote),
            MessageBody::AppendEntries { .. } | MessageBody::InstallSnapshot { .. } => {
                Some(MessageKind::Append)
            }
            _ => (!message.is_request()).then_some(MessageKind::Reply),
        }
    }
}

pub(super) fn raft_message(packet: &Packet) -> Option<&Message> {
    if let PacketContent::Raft(message) = &packet.content { Some(message) } else { None }
}

/// What came of a delivered request.
pub(super) struct Answer {
    pub(super) arrival: EventId,
    /// The reply that now waits, if the server has sent one.
    pub(super) reply: Option<(PacketName, MessageBody)>,
}

/// The run that a round acts on.
pub(super) struct Stage<'a, 'b>(pub(super) &'a mut ConsoleActionExecutor<'b>);

impl Stage<'_, '_> {
    pub(super) fn world(&self) -> &World {
        self.0.run.run().world()
    }

    pub(super) fn event(&self, id: EventId) -> Option<&Event> {
        self.0.run.run().event(id).map(AsRef::as_ref)
    }

    pub(super) fn is_cut(&self, from: ServerId, to: ServerId) -> bool {
        self.world().network().is_cut(Endpoint::Server(from), Endpoint::Server(to))
    }

    /// Whether a message between these servers would arrive.
    pub(super) fn can_reach(&self, from: ServerId, to: ServerId) -> bool {
        self.world().server(to).is_some_and(Server::is_active) && !self.is_cut(from, to)
    }

    /// Returns the state of a server that [`Self::check_servers`] has found.
    pub(super) fn node(&self, id: ServerId) -> &Node {
        &self.world().servers()[id.slot()].node
    }

    /// Checks that a round of `actor` with these others is possible.
    pub(super) fn check_servers(
        &self,
        actor: ServerId,
        others: Option<ServerSet>,
    ) -> Result<(), LocalizedText> {
        let world = self.world();
        world.check_own_code().map_err(|why| say!("console-refused", why, hint = "none"))?;
        let mut named = others.unwrap_or_default().iter().chain([actor]);
        let refusal = match (named.find(|id| world.server(*id).is_none()), world.server(actor)) {
            (Some(server), _) => ActionRefusal::NoSuchServer { server, servers: world.servers().len() as u8 },
            (None, Some(server)) if !server.up => ActionRefusal::Down { server: actor },
            (None, Some(server)) if server.paused => ActionRefusal::Paused { server: actor },
            (None, _) => return Ok(()),
        };
        Err(describe_refusal(&refusal))
    }

    /// Applies an action if it has an effect, and returns its event.
    pub(super) fn act(&mut self, action: Action) -> Option<EventId> {
        self.world().check(&action).ok()?;
        self.0.act(action).ok()
    }

    pub(super) fn stop_time(&mut self) {
        self.act(Action::Manual { on: true });
    }

    /// Returns the messages on a link that are not held, oldest first.
    pub(super) fn waiting(&self, from: ServerId, to: ServerId) -> impl DoubleEndedIterator<Item = &Packet> {
        let packets = self.world().network().between(Endpoint::Server(from), Endpoint::Server(to));
        let mut packets: Vec<&Packet> = packets.filter(|packet| !packet.held).collect();
        packets.sort_by_key(|packet| packet.name);
        packets.into_iter()
    }

    /// Applies an action, and returns the message of this kind that it sends on a link.
    pub(super) fn act_and_catch(
        &mut self,
        action: Action,
        (from, to): (ServerId, ServerId),
        kind: MessageKind,
    ) -> Option<(EventId, Option<&Packet>)> {
        let earlier: Vec<PacketName> = self.waiting(from, to).map(|packet| packet.name).collect();
        let event = self.act(action)?;
        let is_new =
            |packet: &&Packet| MessageKind::of(packet) == Some(kind) && !earlier.contains(&packet.name);
        Some((event, self.waiting(from, to).find(is_new)))
    }

    pub(super) fn deliver(&mut self, message: PacketName) {
        self.act(Action::Deliver { message });
    }

    /// Delivers a request between servers, and finds the reply to it among any older ones.
    pub(super) fn ask(&mut self, request: PacketName) -> Option<Answer> {
        let way_back = (request.to.server()?, request.from.server()?);
        let (event, reply) =
            self.act_and_catch(Action::Deliver { message: request }, way_back, MessageKind::Reply)?;
        let reply = reply.and_then(|packet| Some((packet.name, raft_message(packet)?.body.clone())));
        // A message arrives in the event after the action that delivers it.
        Some(Answer { arrival: EventId(event.0 + 1), reply })
    }

    /// Drops the chosen messages unless they are held.
    pub(super) fn drop_where(&mut self, is_chosen: impl Fn(&Packet) -> bool) {
        let packets = self.world().network().packets().filter(|packet| !packet.held && is_chosen(packet));
        let mut names: Vec<PacketName> = packets.map(|packet| packet.name).collect();
        names.sort_unstable();
        for message in names {
            self.act(Action::Drop { message });
        }
    }

    /// Loses the requests that the round did not deliver. Left waiting, they would later reach everybody.
    pub(super) fn drop_requests(&mut self) {
        self.drop_where(|packet| raft_message(packet).is_some_and(Message::is_request));
    }

    /// Delivers the answers to clients, and the clients' requests to these servers.
    pub(super) fn serve_clients(&mut self, servers: ServerSet) {
        for _ in 0..CLIENT_MESSAGES_MAX {
            let world = self.world();
            let can_arrive = |packet: &&Packet| {
                let PacketName { from, to, .. } = packet.name;
                raft_message(packet).is_none()
                    && !packet.held
                    && to.server().is_none_or(|id| servers.contains(id))
                    && !world.network().is_cut(from, to)
                    && world.check(&Action::Deliver { message: packet.name }).is_ok()
            };
            let Some(next) = world.network().packets().filter(can_arrive).map(|it| it.name).min() else {
                return;
            };
            self.deliver(next);
        }
    }
}

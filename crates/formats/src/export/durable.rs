//! What servers do, in the order in which their disks have it.
//!
//! Specifications of Raft have no disk that takes its time: what a server decides is there at once, and survives. So what a
//! server does is told here when it is on its disk, together with what it does meanwhile; and what a crash undoes never
//! happened. Nobody can see the difference, since replies wait for the disk as well (§5.1, D3.8). Only what leaves earlier
//! is told earlier, such as the entries of a leader that writes them while it sends them (D10.2.1).

use super::{Listener, Moment};
use crate::raft::{Entry, Index, Message, RoleName, ServerId, Term, Token};
use crate::sim::{Brief, Content, Event, EventId, PacketName, Server, What, World};
use crate::timeline::Recording;
use std::collections::VecDeque;
use std::io;

/// What a server did in one event.
#[derive(Clone, Debug)]
pub(super) struct Deed {
    pub(super) event: EventId,
    pub(super) at_us: u64,
    pub(super) server: ServerId,
    /// As it is after it.
    pub(super) after: Brief,
    /// Whether it has come back from a crash.
    pub(super) restarted: bool,
    /// What it received.
    pub(super) received: Option<Received>,
    /// The messages that it created, whether or not they have left yet.
    pub(super) created: Vec<Message>,
    /// What it appended as a leader.
    pub(super) appended: Vec<Entry>,
    /// The terms of its log, if that was changed.
    pub(super) log: Option<Vec<Term>>,
}

/// A message that has arrived.
#[derive(Clone, Debug)]
pub(super) struct Received {
    pub(super) message: Message,
    /// The event that created it.
    pub(super) cause: Option<EventId>,
    /// Whether another copy is still on its way.
    pub(super) more: bool,
    /// Whether a leader has learnt from it how far the sender's log is: nextIndex or matchIndex is another now.
    pub(super) learnt: bool,
}

/// Someone to whom deeds are told.
pub(super) trait Scribe {
    /// Before anything happens.
    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()>;

    /// A server did something.
    fn did(&mut self, deed: &Deed) -> io::Result<()>;

    /// What a leader appended in that term, up to that index, is on its own disk.
    fn wrote(&mut self, _: ServerId, _: (Index, Term), _at_us: u64) -> io::Result<()> {
        Ok(())
    }

    /// That was all.
    fn end(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A deed that waits for a write. One that had to be told before is gone, though its own write still counts.
#[derive(Debug)]
struct Waiting {
    token: Token,
    event: EventId,
    deed: Option<Deed>,
    appended: Option<(Index, Term)>,
}

/// A server as it was, and what of it waits.
#[derive(Debug)]
struct Known {
    brief: Brief,
    /// nextIndex and matchIndex, by server.
    progress: Vec<(Index, Index)>,
    waiting: VecDeque<Waiting>,
}

impl Known {
    fn of(server: &Server) -> Known {
        Known { brief: server.brief(), progress: progress(server), waiting: VecDeque::new() }
    }
}

fn progress(server: &Server) -> Vec<(Index, Index)> {
    let all = server.node.leadership().into_iter().flat_map(|leadership| &leadership.progress);
    all.map(|far| (far.next, far.matched)).collect()
}

/// Tells a scribe what servers do.
#[derive(Debug)]
pub(super) struct Durable<S> {
    scribe: S,
    /// By server.
    servers: Vec<Known>,
}

impl<S: Scribe> Durable<S> {
    pub(super) fn new(scribe: S) -> Durable<S> {
        Durable { scribe, servers: Vec::new() }
    }

    /// A write is on the disk: so is what waited for it.
    fn release(&mut self, server: ServerId, token: Token, at_us: u64) -> io::Result<()> {
        while let Some(waiting) =
            self.servers[server.slot()].waiting.pop_front_if(|waiting| waiting.token <= token)
        {
            waiting.deed.map_or(Ok(()), |deed| self.scribe.did(&deed))?;
            waiting.appended.map_or(Ok(()), |index| self.scribe.wrote(server, index, at_us))?;
        }
        Ok(())
    }

    /// A message leaves that this event created, so it has to be told, and all before it.
    fn hurry(&mut self, server: ServerId, event: EventId) -> io::Result<()> {
        for waiting in self.servers[server.slot()].waiting.iter_mut().filter(|waiting| waiting.event <= event)
        {
            waiting.deed.take().map_or(Ok(()), |deed| self.scribe.did(&deed))?;
        }
        Ok(())
    }
}

/// What an event has brought to a server, if it is something from another one.
fn received(server: &Server, before: &[(Index, Index)], world: &World, event: &Event) -> Option<Received> {
    let What::Delivered { message: name, content: Content::Raft(message) } = &event.what else { return None };
    let original = |name: &PacketName| PacketName { copy: 0, ..*name };
    let on_way = world.network().packets().chain(&server.inbox);
    let more =
        on_way.map(|packet| &packet.name).any(|other| other != name && original(other) == original(name));
    let of_sender = |all: &[(Index, Index)]| all.get(message.from.slot()).copied();
    let learnt = of_sender(before) != of_sender(&progress(server));
    Some(Received { message: message.clone(), cause: event.causes[0], more, learnt })
}

impl<S: Scribe> Listener for Durable<S> {
    fn remembers(&self) -> usize {
        0
    }

    fn begin(&mut self, recording: &Recording, world: &World) -> io::Result<()> {
        self.servers = world.servers().iter().map(Known::of).collect();
        self.scribe.begin(recording, world)
    }

    fn hear(&mut self, Moment { world, event, .. }: Moment) -> io::Result<()> {
        // Servers that were added since.
        let known = self.servers.len();
        self.servers.extend(world.servers()[known..].iter().map(Known::of));
        let Some(server) = event.server.and_then(|id| world.server(id)) else { return Ok(()) };
        let (id, after) = (server.node.id(), server.brief());
        let known = &mut self.servers[id.slot()];
        let before = std::mem::replace(&mut known.brief, after);
        let before_progress = std::mem::replace(&mut known.progress, progress(server));
        if !after.up {
            known.waiting.clear();
            return Ok(());
        }
        if let What::Synced { token } = event.what {
            self.release(id, token, event.at_us)?;
        }
        let packets = || event.sent.iter().filter_map(|name| world.network().packet(*name));
        for earlier in packets().map(|packet| packet.cause).filter(|cause| *cause < event.id) {
            self.hurry(id, earlier)?;
        }
        let left = packets().filter(|packet| packet.cause == event.id);
        let left = left.filter(|packet| packet.name.copy == 0).filter_map(|packet| match &packet.content {
            Content::Raft(message) => Some(message.clone()),
            _ => None,
        });
        let left: Vec<Message> = left.collect();
        let at_once = !left.is_empty();
        let held = server.waiting.iter().filter(|waiting| waiting.cause == event.id);
        let deed = Deed {
            event: event.id,
            at_us: event.at_us,
            server: id,
            after,
            restarted: !before.up,
            received: received(server, &before_progress, world, event),
            created: left.into_iter().chain(held.map(|waiting| waiting.message.clone())).collect(),
            appended: appended(server, &before, &after),
            log: event
                .change
                .as_ref()
                .and_then(|change| change.log_from)
                .map(|_| server.node.log().iter().map(|entry| entry.term).collect()),
        };
        if deed.is_nothing(&before) {
            return Ok(());
        }
        let own = (!deed.appended.is_empty()).then_some((after.last_index, after.term));
        match server.disk.queue.back().map(|pending| pending.write.token) {
            None => {
                self.scribe.did(&deed)?;
                own.map_or(Ok(()), |index| self.scribe.wrote(id, index, event.at_us))
            }
            Some(token) => {
                let waiting = Waiting { token, event: event.id, deed: Some(deed), appended: own };
                self.servers[id.slot()].waiting.push_back(waiting);
                if at_once { self.hurry(id, event.id) } else { Ok(()) }
            }
        }
    }

    fn end(&mut self, _: &World) -> io::Result<()> {
        self.scribe.end()
    }
}

impl Deed {
    fn is_nothing(&self, before: &Brief) -> bool {
        let same = |brief: &Brief| {
            (
                brief.role,
                brief.term,
                brief.voted_for,
                brief.last_index,
                brief.last_term,
                brief.commit,
                brief.configuration,
            )
        };
        let talks = self.received.is_some() || !self.created.is_empty();
        !self.restarted && !talks && same(before) == same(&self.after)
    }
}

/// What a server has appended as a leader: it only ever adds to its log.
fn appended(server: &Server, before: &Brief, after: &Brief) -> Vec<Entry> {
    if after.role != RoleName::Leader || !before.up {
        return Vec::new();
    }
    let log = server.node.log();
    (before.last_index.0 + 1..=after.last_index.0)
        .filter_map(|index| log.get(Index(index)).cloned())
        .collect()
}

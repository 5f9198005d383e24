//! Selects the steps of users' requests. Those of background clients are left out.

use super::{News, Recurring, Selector};
use crate::account::deed::{Deed, Span, find_message};
use crate::account::requests::{find_committed, find_request, identify_entry, identify_request};
use crate::account::round::Topic;
use wavetank_raft::{Index, Payload, ReadMode, ServerId};
use wavetank_sim::{
    ClientId, ClientReply, Endpoint, Event, EventKind, PacketContent, PacketName, ServerStateChange,
};
use wavetank_timeline::Run;

impl Selector {
    /// Servers resend their messages all the time, so only the loss of a client's is news.
    pub(super) fn select_loss(&mut self, name: PacketName, content: &PacketContent) -> Option<News> {
        let (client, serial) =
            identify_request(name, content).filter(|(client, _)| !self.is_background(*client))?;
        Some((Topic::Event, self.is_repeat(Recurring::Loss(client, serial))))
    }

    pub(super) fn select_at_client(&mut self, event: &Event) -> Option<News> {
        if let Some(done) = &event.finished {
            return Some((Topic::Deed(Deed::Finishes), self.is_background(done.client)));
        }
        let (client, serial) = match &event.what {
            EventKind::Woke { client, serial, .. } => (*client, *serial),
            EventKind::Delivered { message, content } => identify_request(*message, content)?,
            EventKind::Ticked { client } if !event.sent.is_empty() => {
                self.borrowed.remove(client);
                return None;
            }
            _ => return None,
        };
        if self.is_background(client) {
            return None;
        }

        let next = find_request(event).map(|(_, server)| server);
        if let Some((from, to)) = self.asked.get(&client).copied().zip(next)
            && !client.is_local()
            && self.cluster.is_cut(from, to)
            && self.cluster.is_cut(to, from)
        {
            return Some((
                Topic::Crossing { client, to },
                self.is_repeat(Recurring::NoConnection(client, serial)),
            ));
        }

        let answer = match &event.what {
            EventKind::Delivered { content: PacketContent::Response { answer, .. }, .. } => Some(answer),
            _ => None,
        };
        let has_timed_out = matches!(event.what, EventKind::Woke { timed_out: true, .. });
        match (answer, next) {
            (None, Some(_)) if has_timed_out => {
                Some((Topic::Event, self.is_repeat(Recurring::Retry(client, serial))))
            }
            // The client's session has opened, or expired.
            (Some(ClientReply::Done(_)), Some(_)) => Some((Topic::Event, false)),
            (None | Some(ClientReply::NotLeader(Some(_))), None) if client.is_local() => {
                self.once(Recurring::NoConnection(client, serial), Topic::Event)
            }
            _ => None,
        }
    }

    pub(super) fn select_request(
        &mut self,
        event: &Event,
        server: ServerId,
        change: &ServerStateChange,
        (client, serial): (ClientId, u32),
        mode: ReadMode,
    ) -> Option<News> {
        if self.is_background(client) {
            return (change.after.commit > change.before.commit).then_some((Topic::Event, true));
        }
        if mode == ReadMode::Local {
            return Some((Topic::Read, false));
        }
        if change.log_from.is_none() {
            return self.once(Recurring::Refusal(server, client, serial, change.after.leader), Topic::Event);
        }

        let is_repeat = self.is_repeat(Recurring::Store(server, client, serial));
        if !is_repeat {
            self.since_fault.writes.insert(server, change.after.last_index);
        }
        Some((Deed::of(event).map_or(Topic::Event, Topic::Deed), is_repeat))
    }

    /// Selects the message that lets a server answer a user's read.
    pub(super) fn select_read(&self, event: &Event) -> Option<News> {
        find_message(event)?;
        let answers =
            event.sent.iter().any(|name| matches!(name.to, Endpoint::Client(it) if !self.is_background(it)));
        answers.then_some((Topic::Read, false))
    }

    fn is_background(&self, client: ClientId) -> bool {
        client.is_background() && !self.is_move && !self.borrowed.contains(&client)
    }

    pub(super) fn is_background_entry(&self, payload: &Payload) -> bool {
        identify_entry(payload).is_some_and(|(client, _)| self.is_background(client))
    }

    pub(super) fn is_background_commit(&self, (from, to): Span, run: &Run) -> bool {
        (from.0..=to.0).all(|index| {
            find_committed(run, Index(index)).is_some_and(|it| self.is_background(ClientId(it.client)))
        })
    }
}

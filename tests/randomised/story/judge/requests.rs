//! Judges what is said of clients' requests, and of actions.

use super::*;

impl Judge<'_> {
    pub(super) fn client(&self, said: Said) -> Option<bool> {
        let event = self.round.last();
        let result = || self.run.events().iter().rfind(|it| it.finished.is_some()).unwrap();
        let outcome = || &result().finished.as_ref().unwrap().outcome;
        Some(match said.0.name() {
            "story-reads" => match outcome() {
                RequestOutcome::Done(KvOutput::Value(Some(value))) => {
                    said.has(&String::from_iter(value.chars().take(20)))
                }
                _ => said.has("no value"),
            },
            "story-absent" => *outcome() == RequestOutcome::Done(KvOutput::Value(None)),
            "story-reads-stale" => {
                // The cause of the answer's arrival is the step in which the server gave it.
                let answered = self.run.event(result().causes[0]?)?;
                answered.change.as_ref()?.after.applied < self.run.checker().committed()
                    || !self.run.violations().is_empty()
            }
            "story-gets" => matches!(outcome(), RequestOutcome::Done(output)
                if *output == KvOutput::Value(None) || said.has(&String::from_iter(output.to_string().chars().take(20)))),
            "story-no-value" | "story-no-value-why" => !matches!(outcome(), RequestOutcome::Done(_)),
            "story-unknown" | "story-unknown-why" => *outcome() == RequestOutcome::Unknown,
            "story-failed" | "story-erased" | "story-erased-why" => *outcome() == RequestOutcome::Failed,
            "story-crosses" => {
                let sent = self.run.events().iter().rev().flat_map(|it| it.sent.iter());
                let mut sent = sent.filter(|it| it.from == event.sent[0].from);
                let [to, from] = [(); 2].map(|()| sent.next().unwrap().to);
                to == Endpoint::Server(said.server("to")) && self.run.world().network().is_cut(from, to)
            }
            "story-no-side" => matches!(event.sent[0].from, Endpoint::Client(id) if !id.is_local()),
            "story-reads-memory" | "story-may-be-stale" => {
                matches!(
                    event.what,
                    EventKind::Delivered {
                        content: PacketContent::Request { mode: ReadMode::Local, .. },
                        ..
                    }
                )
            }
            "story-read-confirmed" => event.guards.iter().any(|it| it.rule == Rule::ReadConfirmed && it.held),
            "story-opens-session" | "story-sends-next" => self.run.world().network().packets().any(|it| {
                it.name == event.sent[0]
                    && matches!(it.content, PacketContent::Request { op: Op::Register { .. }, .. })
            }),
            _ => return None,
        })
    }

    /// Judges why a client gets no answer, and that an answer or another message has outlived its sender.
    pub(super) fn giving_up(&self, said: Said) -> Option<bool> {
        let event = self.round.last();
        let mut earlier = self.run.events().iter().rev().skip(1);
        if said.0.name() == "event-sent-before-crash" {
            let EventKind::Delivered { message, .. } = event.what else { return Some(false) };
            let sender = said.server("server");
            let mut in_flight = earlier.take_while(|it| it.at_us >= message.sent_us);
            return Some(
                message.from.server() == Some(sender)
                    && in_flight.any(|it| {
                        it.server == Some(sender) && it.change.as_ref().is_some_and(|it| !it.after.up)
                    }),
            );
        }

        let client = event.finished.as_ref()?.client;
        let is_asked = |id| {
            let sent = earlier.clone().flat_map(|it| it.sent.iter().rev());
            let last = sent.into_iter().find(|it| it.from == Endpoint::Client(client));
            [client.local_server(), last.and_then(|it| it.to.server())].contains(&Some(id))
        };
        Some(match said.0.name() {
            "story-server-stopped" => {
                let server = self.server(said.server("server"));
                is_asked(server.node.id())
                    && said.reason(&[("is down", !server.up), ("is paused", server.paused)])?
            }
            "story-no-one-leads" => self.running().all(|it| !it.node.is_leader()),
            "story-leader-isolated" => {
                let leader = said.server("leader");
                self.node(leader).is_leader() && !self.has_majority(leader)
            }
            "story-leader-unreachable" => {
                let leader = said.server("leader");
                self.node(leader).is_leader() && !self.reached(client.local_server()?).contains(leader)
            }
            "story-request-lost" => earlier.any(|it| {
                let EventKind::Dropped { message, reason, .. } = it.what else { return false };
                let ends = [message.from, message.to];
                it.at_us >= event.finished.as_ref().unwrap().called_us
                    && reason != DropReason::Down
                    && ends.contains(&Endpoint::Client(client))
                    && ends.contains(&Endpoint::Server(said.server("server")))
            }),
            _ => return None,
        })
    }

    pub(super) fn action(&self, said: Said) -> Option<bool> {
        let EventKind::Acted { action, .. } = &self.round.last().what else { return None };
        let sites = self.run.world().sites().cloned();
        Some(match (said.0.name(), action) {
            ("story-drops", Action::Drop { .. }) | ("story-links", Action::SetLink { .. }) => {
                said.number("count") == self.round.events().len() as u64
            }
            ("story-sites", _) => said.number("count") == sites?.groups().len() as u64,
            ("story-disk-speed", Action::SetDisk { server, fsync, .. }) => {
                said.server("server") == *server && said.has(&wavetank::explain::duration((*fsync)?.max_us))
            }
            _ => (*said.0 == sites?.describe_round_trips()).then_some(true)?,
        })
    }
}

//! The network around one implementation. It runs each round until no message is in flight.
//!
//! Only the results of rounds are comparable, not single messages: raft-rs has separate heartbeats,
//! broadcasts commits at once, and probes before it streams.

use super::cluster_trait::{MessageKind, MessageRouteAndKind, RaftCluster, ServerIndex, ServerInput};
use super::schedule::{DeliveryFilter, SERVERS_MAX, ScheduleRound, ScheduledInput};
use std::collections::VecDeque;

/// A round with more deliveries than this is taken to be in an endless loop.
const DELIVERIES_MAX: usize = 20_000;

pub struct Network<S: RaftCluster> {
    pub side: S,
    servers: ServerIndex,
    queue: VecDeque<S::Message>,
    /// Delayed vote messages, delivered at the start of the next round.
    held: Vec<S::Message>,
    out: Vec<S::Message>,
}

impl<S: RaftCluster> Network<S> {
    pub fn new(side: S, servers: ServerIndex) -> Network<S> {
        Network { side, servers, queue: VecDeque::new(), held: Vec::new(), out: Vec::new() }
    }

    /// Runs a round: delivers delayed votes, brings followers up to date, and then applies the round's
    /// events.
    pub fn round(&mut self, round: &ScheduleRound) -> Result<(), String> {
        let before = round.before();
        self.queue.extend(self.held.drain(..));
        self.settle(&before)?;
        self.synchronise(&before)?;
        for happening in &round.happenings {
            self.happen(happening);
        }
        self.mix(round);
        self.settle(round)?;
        for &ScheduledInput { slot, event } in &round.happenings {
            if matches!(event, ServerInput::Transfer(_)) {
                self.happen(&ScheduledInput { slot, event: ServerInput::EndTransfer });
            }
        }
        if round.passes == DeliveryFilter::Everything { self.synchronise(round) } else { Ok(()) }
    }

    /// Sends heartbeats until every reachable follower has its leader's log and commit index. That takes two
    /// passes: one for the entries, and one for the commit.
    ///
    /// Leaders go one at a time, latest term first, so that stale leaders are deposed before they send.
    /// Otherwise the results would differ, since our heartbeats carry entries and raft-rs's do not.
    fn synchronise(&mut self, passes: &ScheduleRound) -> Result<(), String> {
        for _ in 0..2 {
            let mut slots: Vec<ServerIndex> = (0..self.servers).collect();
            slots.sort_by_key(|&slot| std::cmp::Reverse(self.side.term(slot)));
            for slot in slots {
                let term = self.side.term(slot);
                let later: [bool; SERVERS_MAX] =
                    std::array::from_fn(|peer| peer < self.servers && self.side.term(peer) > term);
                self.beat(slot, &passes.between(slot, &later))?;
                self.beat(slot, passes)?;
            }
        }
        Ok(())
    }

    fn beat(&mut self, slot: ServerIndex, passes: &ScheduleRound) -> Result<(), String> {
        if self.side.leads(slot) {
            self.happen(&ScheduledInput { slot, event: ServerInput::HeartbeatTimeout });
            self.settle(passes)?;
        }
        Ok(())
    }

    fn happen(&mut self, happening: &ScheduledInput) {
        let needs = match happening.event {
            // Only leaders get these: our follower would redirect them, while raft-rs's would forward them.
            ServerInput::Propose(_) | ServerInput::Transfer(_) => Some(true),
            // A leader never loses contact with itself.
            ServerInput::Silence => Some(false),
            _ => None,
        };
        if needs.is_some_and(|leads| leads != self.side.leads(happening.slot)) {
            return;
        }
        self.side.happen(happening.slot, happening.event, &mut self.out);
        self.queue.extend(self.out.drain(..));
    }

    /// Orders the requests of simultaneous candidates as the schedule says.
    fn mix(&mut self, round: &ScheduleRound) {
        let order = |message: &S::Message| {
            let route = S::route(message);
            (
                !matches!(route.kind, MessageKind::VoteRequest | MessageKind::PreVoteRequest),
                round.order[route.from][route.to],
            )
        };
        self.queue.make_contiguous().sort_by_key(order);
    }

    /// Whether this is a PreVote for the receiver's current term. raft-rs may grant it and we refuse it. Both
    /// are safe, so it is dropped.
    fn is_doubtful(&self, route: MessageRouteAndKind) -> bool {
        route.about == Some(self.side.term(route.to))
    }

    fn settle(&mut self, round: &ScheduleRound) -> Result<(), String> {
        for _ in 0..DELIVERIES_MAX {
            let Some(message) = self.queue.pop_front() else { return Ok(()) };
            let route = S::route(&message);
            if round.delays(route) {
                self.held.push(message);
            } else if round.lets_pass(route) && !self.is_doubtful(route) {
                let bare = round.passes == DeliveryFilter::Old && route.fresh;
                let message = if bare { S::without_entries(message) } else { message };
                self.side.deliver(message, &mut self.out);
                self.queue.extend(self.out.drain(..));
            }
        }
        self.queue.clear();
        Err("it does not come to rest".into())
    }
}

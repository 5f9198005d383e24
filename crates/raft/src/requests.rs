//! Builds and sends messages, each with the disk write that it must wait for.

use super::interface::Effect;
use super::log::Entries;
use super::message::{Body, Message};
use super::node::{Node, Step};
use super::role::Role;
use super::rules::{Observer, Rule, Rules};
use super::types::{Index, ServerId, Token};

impl Node {
    /// Returns the request that this server would send to `peer` now: a candidate's RequestVote or PreVote,
    /// or a leader's AppendEntries or InstallSnapshot. `None` for a follower.
    #[must_use]
    pub fn rpc_for(&self, peer: ServerId) -> Option<Message> {
        self.request_for(peer, |from, limit| self.log.slice(from, limit))
    }

    /// Whether [`Node::rpc_for`] has a request for that peer.
    #[must_use]
    pub fn has_request_for(&self, peer: ServerId) -> bool {
        self.request_for(peer, |_, _| Entries::default()).is_some()
    }

    /// Like [`Node::rpc_for`], but gets the entries by calling `entries` with a first index and a limit.
    pub(super) fn request_for(
        &self,
        peer: ServerId,
        entries: impl FnOnce(Index, u64) -> Entries,
    ) -> Option<Message> {
        if peer == self.id {
            return None;
        }

        let body = match &self.role {
            Role::Follower { .. } => return None,
            Role::PreCandidate { .. } | Role::Candidate { .. } => self.vote_request_for(peer)?,
            Role::Leader(leadership) => self.append_request_for(peer, leadership, entries),
        };
        Some(Message { from: self.id, to: peer, term: self.term, body })
    }

    /// Returns the effect that sends [`Node::rpc_for`]'s request, for callers that trigger single requests
    /// manually.
    #[must_use]
    pub fn send_for(&self, peer: ServerId, rules: Rules) -> Option<Effect> {
        self.rpc_for(peer).map(|message| self.sent_by_hand(message, rules))
    }

    /// Returns an empty AppendEntries for `peer`, even if it lacks entries. `None` if this server is not the
    /// leader, or if `peer` needs a snapshot.
    #[must_use]
    pub fn heartbeat_for(&self, peer: ServerId) -> Option<Message> {
        let request = self.request_for(peer, |_, _| Entries::default());
        request.filter(|message| matches!(message.body, Body::AppendEntries { .. }))
    }

    /// Returns the effect that sends [`Node::heartbeat_for`]'s request.
    #[must_use]
    pub fn send_heartbeat_for(&self, peer: ServerId, rules: Rules) -> Option<Effect> {
        self.heartbeat_for(peer).map(|message| self.sent_by_hand(message, rules))
    }

    fn sent_by_hand(&self, message: Message, rules: Rules) -> Effect {
        let write =
            if rules.is_on(Rule::ReplyAfterFsync) { self.request_waits_for(&message.body) } else { None };
        Effect::Send(message, write)
    }

    /// Sends `peer` the request that [`Node::rpc_for`] describes, if there is one.
    pub(super) fn send_request<O: Observer>(&mut self, peer: ServerId, step: &mut Step<O>) {
        // Most followers need the same entries, so copy them out of the log only once.
        let (shared_from, shared) = &mut step.shared;
        let request = self.request_for(peer, |from, limit| {
            let available = self.log.last_index().next().0.saturating_sub(from.0);
            if from != *shared_from || shared.len() as u64 != available.min(limit) {
                *shared_from = from;
                *shared = self.log.slice(from, limit);
            }
            shared.clone()
        });
        let Some(request) = request else { return };

        self.note_sent(peer, &request.body);
        let write = self.request_waits_for(&request.body);
        self.send(request, write, step);
    }

    /// Returns the write that a request must wait for, if any.
    ///
    /// Term and vote must be on disk. A leader may write its entries while they travel (D10.2.1), unless
    /// `write_before_send` is set.
    fn request_waits_for(&self, request: &Body) -> Option<Token> {
        match request {
            Body::AppendEntries { prev_index, entries, .. } if self.options.write_before_send => {
                self.log_under_way(Index(prev_index.0 + entries.len() as u64))
            }
            _ => self.hard_state_under_way(),
        }
    }

    /// Sends `body` to `peer` as soon as currentTerm and votedFor are on disk.
    #[inline]
    pub(super) fn send_to<O: Observer>(&self, peer: ServerId, body: Body, step: &mut Step<O>) {
        self.send_after(self.hard_state_under_way(), peer, body, step);
    }

    /// Sends `body` to `peer` as soon as `write` is durable, or at once if it is `None`.
    pub(super) fn send_after<O: Observer>(
        &self,
        write: Option<Token>,
        peer: ServerId,
        body: Body,
        step: &mut Step<O>,
    ) {
        let message = Message { from: self.id, to: peer, term: self.term, body };
        self.send(message, write, step);
    }

    /// Sends a message once `write` is durable. If it left earlier, a crash could make this server forget a
    /// term, a vote or an entry that the receiver relies on (Figure 2, persistent state).
    fn send<O: Observer>(&self, message: Message, mut write: Option<Token>, step: &mut Step<O>) {
        if write.is_some() {
            write = step.choose(Rule::ReplyAfterFsync, write, None);
        }
        step.effects.push(Effect::Send(message, write));
    }
}

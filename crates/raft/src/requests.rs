//! Builds and sends messages, each with the disk write that it must wait for.

use super::interface::Effect;
use super::log::Entries;
use super::message::{Message, MessageBody};
use super::node::{Node, StepContext};
use super::role::Role;
use super::rules::{GuardObserver, Rule, Rules};
use super::types::{Index, ServerId, WriteToken};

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
        Some(Message { from: self.id, to: peer, term: self.current_term, body })
    }

    /// Returns the effect that sends [`Node::rpc_for`]'s request, for callers that trigger single requests
    /// manually.
    #[must_use]
    pub fn send_for(&self, peer: ServerId, rules: Rules) -> Option<Effect> {
        self.rpc_for(peer).map(|message| self.manual_send_effect(message, rules))
    }

    /// Returns an empty AppendEntries for `peer`, even if it lacks entries. `None` if this server is not the
    /// leader, or if `peer` needs a snapshot.
    #[must_use]
    pub fn heartbeat_for(&self, peer: ServerId) -> Option<Message> {
        let request = self.request_for(peer, |_, _| Entries::default());
        request.filter(|message| matches!(message.body, MessageBody::AppendEntries { .. }))
    }

    /// Returns the effect that sends [`Node::heartbeat_for`]'s request.
    #[must_use]
    pub fn send_heartbeat_for(&self, peer: ServerId, rules: Rules) -> Option<Effect> {
        self.heartbeat_for(peer).map(|message| self.manual_send_effect(message, rules))
    }

    fn manual_send_effect(&self, message: Message, rules: Rules) -> Effect {
        let write = if rules.is_on(Rule::ReplyAfterFsync) {
            self.pending_write_for_request(&message.body)
        } else {
            None
        };
        Effect::Send(message, write)
    }

    /// Sends `peer` the request that [`Node::rpc_for`] describes, if there is one.
    pub(super) fn send_request<O: GuardObserver>(&mut self, peer: ServerId, step: &mut StepContext<O>) {
        // Most followers need the same entries, so copy them out of the log only once.
        let (shared_from, shared) = &mut step.shared_entries;
        let request = self.request_for(peer, |from, limit| {
            let available = self.log.last_index().next().0.saturating_sub(from.0);
            if from != *shared_from || shared.len() as u64 != available.min(limit) {
                *shared_from = from;
                *shared = self.log.slice(from, limit);
            }
            shared.clone()
        });
        let Some(request) = request else { return };

        self.record_sent(peer, &request.body);
        let write = self.pending_write_for_request(&request.body);
        self.send(request, write, step);
    }

    /// Returns the write that a request must wait for, if any.
    ///
    /// Term and vote must be on disk. A leader may write its entries while they travel (D10.2.1), unless
    /// `write_before_send` is set.
    fn pending_write_for_request(&self, request: &MessageBody) -> Option<WriteToken> {
        match request {
            MessageBody::AppendEntries { prev_index, entries, .. } if self.options.write_before_send => {
                self.pending_write_up_to(Index(prev_index.0 + entries.len() as u64))
            }
            _ => self.pending_hard_state_write(),
        }
    }

    /// Sends `body` to `peer` as soon as currentTerm and votedFor are on disk.
    #[inline]
    pub(super) fn send_to<O: GuardObserver>(
        &self,
        peer: ServerId,
        body: MessageBody,
        step: &mut StepContext<O>,
    ) {
        self.send_after(self.pending_hard_state_write(), peer, body, step);
    }

    /// Sends `body` to `peer` as soon as `write` is durable, or at once if it is `None`.
    pub(super) fn send_after<O: GuardObserver>(
        &self,
        write: Option<WriteToken>,
        peer: ServerId,
        body: MessageBody,
        step: &mut StepContext<O>,
    ) {
        let message = Message { from: self.id, to: peer, term: self.current_term, body };
        self.send(message, write, step);
    }

    /// Sends a message once `write` is durable. If it left earlier, a crash could make this server forget a
    /// term, a vote or an entry that the receiver relies on (Figure 2, persistent state).
    fn send<O: GuardObserver>(
        &self,
        message: Message,
        mut write: Option<WriteToken>,
        step: &mut StepContext<O>,
    ) {
        if write.is_some() {
            write = step.choose(Rule::ReplyAfterFsync, write, None);
        }
        step.effects.push(Effect::Send(message, write));
    }
}

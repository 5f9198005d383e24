//! Builds a run step by step on the servers of the searched model, and records the steps.

use crate::model::ModelState;
use crate::model_server::ModelServer;
use crate::step::{RpcToSend, SearchStep};
use wavetank_raft::{Index, Message, MessageBody, RoleName, Rules, ServerId, Term};
use wavetank_sim::notation::ServerShorthand;

const RULES: Rules = Rules::ALL_ON;

pub(super) struct ModelRunBuilder {
    pub(super) servers: Vec<ModelServer>,
    pub(super) done: Vec<SearchStep>,
}

impl ModelRunBuilder {
    /// Starts with a new cluster of that many servers.
    pub(super) fn new(servers: usize) -> ModelRunBuilder {
        ModelRunBuilder { servers: ModelState::new(servers as u8).servers, done: Vec::new() }
    }

    pub(super) fn state(&self, server: ServerId) -> ServerShorthand {
        let role = Some(self.role(server));
        let term = self.term(server);
        let commit = Index(self.commit(server));
        ServerShorthand { server, role, term, covered: 0, entries: self.log(server), commit }
    }

    pub(super) fn log(&self, id: ServerId) -> Vec<Term> {
        self.servers[id.slot()].node.log().iter().map(|entry| entry.term).collect()
    }

    pub(super) fn role(&self, id: ServerId) -> RoleName {
        self.servers[id.slot()].node.role().name()
    }

    pub(super) fn term(&self, id: ServerId) -> Term {
        self.servers[id.slot()].node.term()
    }

    pub(super) fn commit(&self, id: ServerId) -> u64 {
        self.servers[id.slot()].node.commit().0
    }

    pub(super) fn restart(&mut self, id: ServerId) {
        self.servers[id.slot()] = self.servers[id.slot()].restart(RULES);
        self.done.push(SearchStep::Restart(id));
    }

    /// Fires a server's election timer until it reaches `term` or becomes the leader.
    pub(super) fn time_out_until(&mut self, id: ServerId, term: Term) {
        while self.term(id) < term && self.role(id) != RoleName::Leader {
            self.servers[id.slot()] = self.servers[id.slot()].time_out(RULES).0;
            self.done.push(SearchStep::Timeout(id));
        }
    }

    pub(super) fn request(&mut self, leader: ServerId) {
        self.servers[leader.slot()] = self.servers[leader.slot()].request(0, RULES).0;
        self.done.push(SearchStep::Request(leader, 0));
    }

    fn deliver(&mut self, message: Message) -> Option<Message> {
        let from = message.from;
        let to = message.to;
        let (after, sent) = self.servers[to.slot()].receive(message, RULES);
        self.servers[to.slot()] = after;
        sent.into_iter().find(|reply| reply.to == from && !reply.is_request())
    }

    /// Delivers the next request from `from` to `to`, and its reply.
    pub(super) fn exchange_rpc(&mut self, from: ServerId, to: ServerId) {
        let Some(request) = self.servers[from.slot()].node.rpc_for(to) else { return };
        if let Some(reply) = self.deliver(request) {
            self.deliver(reply);
        }
        self.done.push(SearchStep::Rpc(RpcToSend::all(from, to)));
    }

    /// Replicates the leader's first `length` entries to a follower. The leader does not get the final reply.
    pub(super) fn replicate_prefix(&mut self, leader: ServerId, to: ServerId, length: usize) -> Option<()> {
        let log = self.log(leader);
        if length == log.len() {
            return self.replicate_log(leader, to, false);
        }

        let common = log.iter().zip(self.log(to)).take_while(|(own, other)| *own == other).count();
        // Each rejection lowers nextIndex by one.
        (common..log.len()).for_each(|_| self.exchange_rpc(leader, to));

        let mut request = self.servers[leader.slot()].node.rpc_for(to)?;
        let MessageBody::AppendEntries { entries, .. } = &mut request.body else { return None };
        *entries = entries.iter().take(length.checked_sub(common)?).cloned().collect();
        self.deliver(request.clone());
        self.done.push(SearchStep::Deliver(request));
        Some(())
    }

    /// Replicates the leader's whole log to a follower. Unless `hears` is set, the final reply is held in
    /// flight.
    pub(super) fn replicate_log(&mut self, leader: ServerId, to: ServerId, hears: bool) -> Option<()> {
        let log = self.log(leader);
        // Each rejection lowers nextIndex by one.
        for _ in 0..=log.len() + 1 {
            if self.log(to) == log && !hears {
                return Some(());
            }

            let before = self.servers.clone();
            let request = self.servers[leader.slot()].node.rpc_for(to)?;
            let reply = self.deliver(request)?;
            let has = self.log(to) == log;
            if has && !hears {
                self.done.push(SearchStep::HoldReply(RpcToSend::all(leader, to)));
                return Some(());
            }

            self.servers = before;
            self.exchange_rpc(leader, to);
            if has && reply.term == self.term(leader) {
                return Some(());
            }
        }
        None
    }
}

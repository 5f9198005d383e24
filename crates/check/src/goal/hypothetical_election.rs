//! Decides whether a server could be elected, by running an election on clones of the nodes.

use super::GoalContext;
use wavetank_raft::{Effect, Input, Message, MessageBody, Node, Rules, ServerId, Term, Timer, Unobserved};

/// Whether server `id` could win an election that starts now in a new term, if it reaches all running voters
/// (§5.2, §5.4.1). The cluster is not changed.
#[must_use]
pub fn can_win(scene: &impl GoalContext, id: ServerId) -> bool {
    let Some(node) = scene.node(id).filter(|_| scene.up(id)) else { return false };
    let mut candidate = HypotheticalElectionNode { node: node.clone(), rules: scene.rules() };
    let others = || ServerId::first(scene.servers()).filter(|&other| other != id && scene.up(other));
    let nodes = others().filter_map(|other| scene.node(other));
    candidate.start_election_after(nodes.map(|node| (node.term(), node.id())).max());

    // Ask every voter twice, since PreVote (D9.6) needs two rounds.
    for voter in others().chain(others()).filter_map(|voter| scene.node(voter)) {
        if candidate.node.is_leader() {
            return true;
        }
        let Some(request) = candidate.node.rpc_for(voter.id()) else { continue };
        let mut voter = HypotheticalElectionNode { node: voter.clone(), rules: scene.rules() };
        if let Some(answer) = voter.step(Input::Received(request)) {
            candidate.step(Input::Received(answer));
        }
    }
    candidate.node.is_leader()
}

/// A clone of a server in a trial election.
struct HypotheticalElectionNode {
    node: Node,
    rules: Rules,
}

impl HypotheticalElectionNode {
    /// Starts an election in a term above `latest`, the highest term of the other servers. A real candidate
    /// would learn that term from a refusal, and try again.
    fn start_election_after(&mut self, latest: Option<(Term, ServerId)>) {
        self.step(Input::SteppedDown);
        if let Some((term, from)) = latest.filter(|(term, _)| *term > self.node.term()) {
            let body = MessageBody::RequestVoteReply { asked: self.node.term(), granted: false };
            self.step(Input::Received(Message { from, to: self.node.id(), term, body }));
        }
        self.step(Input::Fired(Timer::Election));
    }

    /// Runs one step and completes its disk writes. Returns the node's reply, if any.
    fn step(&mut self, input: Input) -> Option<Message> {
        let mut effects = Vec::new();
        let mut answer = None;
        self.node.step(input, self.rules, &mut Unobserved, &mut effects);

        let mut done = 0;
        while let Some(effect) = effects.get(done).cloned() {
            done += 1;
            match effect {
                Effect::Persist(write) => {
                    let log = self.node.log();
                    let last = write.log.map(|_| (log.last_index(), log.last_term()));
                    let durable = Input::Persisted(write.token, last);
                    self.node.step(durable, self.rules, &mut Unobserved, &mut effects);
                }
                Effect::Send(message, _) if !message.is_request() => answer = Some(message),
                _ => {}
            }
        }
        answer
    }
}

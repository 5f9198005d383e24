//! Predicts votes and elections by stepping clones of the servers.

use super::guards::{reason, verdict};
use super::situation::can_reach;
use crate::i18n::{Said, say};
use crate::raft::{
    Body, Effect, Guard, Input, Message, Node, RoleName, Rule, ServerId, ServerSet, Term, Timer, Unobserved,
    quorum,
};
use crate::sim::{Anyone, Audience, Event, Stepped, World, vote_refused};

/// How a voter would answer a candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Verdict {
    /// Whether the voter would grant its vote.
    pub granted: bool,
    /// The guards that the voter would evaluate, in order.
    pub guards: Vec<Guard>,
    /// The rule by which the voter would refuse.
    pub refused_by: Option<Rule>,
    /// The answer in one sentence, with its reason.
    pub sentence: String,
}

/// How an election would go if it were held now, in a term that is new to everyone.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Ballot {
    /// The term of the election: the first in which nobody has voted yet.
    pub term: Term,
    /// The servers that would grant their vote, including the candidate.
    pub granted: ServerSet,
    /// The servers that would refuse, each with its reason.
    pub refused: Vec<(ServerId, Said)>,
    /// The voters that are down, paused or cut off.
    pub silent: ServerSet,
    /// Whether `granted` is a majority, in both halves of a joint configuration (§6). With `unanimous`,
    /// whether it includes every voter.
    pub wins: bool,
    /// Whether the candidate needs every vote: see [`Node::needs_every_vote`].
    pub unanimous: bool,
    /// Whether a voter would refuse because it still hears from a leader (D9.6, D4.2.3). A leadership
    /// transfer could then succeed instead.
    pub led: bool,
}

impl Ballot {
    /// Returns why the candidate would lose, as text to follow a colon. `None` if it would win.
    #[must_use]
    pub fn why_not(&self) -> Option<Said> {
        if self.wins {
            return None;
        }
        let refusals = self
            .refused
            .iter()
            .map(|(voter, reason)| say!("why-would-refuse", voter = *voter, reason = reason.clone()));
        let silent = (!self.silent.is_empty()).then(|| say!("why-no-contact", servers = self.silent));
        let only = say!("why-no-majority", voters = self.granted);
        let all = self.unanimous.then(|| say!("why-every-vote"));
        Some(refusals.chain(silent).chain(all).fold(only, |first, next| say!("event-more", first, next)))
    }
}

/// Predicts how `voter` would reply if `candidate` started an election now, ignoring the network. The world
/// is not changed.
///
/// # Errors
/// A sentence, if either server does not exist or is down.
pub fn would_vote(world: &World, voter: ServerId, candidate: ServerId) -> Result<Verdict, String> {
    let candidate = node(world, candidate)?;
    if voter == candidate.id() {
        node(world, voter)?;
        let sentence = say!("why-own-vote", voter).into();
        return Ok(Verdict { granted: true, guards: Vec::new(), refused_by: None, sentence });
    }
    answer(world, voter, &candidacy(world, candidate)?, candidate.term().next())
}

/// How an election of `candidate` would go if it were held now.
///
/// # Errors
/// A sentence, if the candidate does not exist or is down.
pub fn ballot(world: &World, candidate: ServerId) -> Result<Ballot, String> {
    let node = node(world, candidate)?;
    let term = world.servers().iter().map(|server| server.node.term()).max().unwrap_or_default().next();
    let candidacy = candidacy(world, node)?;
    let mut ballot = Ballot {
        term,
        granted: [candidate].into_iter().collect(),
        refused: Vec::new(),
        silent: ServerSet::EMPTY,
        wins: false,
        unanimous: node.needs_every_vote(),
        led: false,
    };

    let configuration = node.configuration();
    for voter in configuration.all_voters().iter().filter(|&voter| voter != candidate) {
        if !can_reach(world, candidate, voter) {
            ballot.silent.insert(voter);
            continue;
        }
        let verdict = answer(world, voter, &candidacy, term)?;
        match vote_refused(&verdict.guards) {
            None => ballot.granted.insert(voter),
            Some(guard) => {
                ballot.led |= matches!(guard.rule, Rule::PreVote | Rule::Stickiness);
                ballot.refused.push((voter, reason(guard)));
            }
        }
    }

    let lacks_one = ballot.unanimous && !configuration.all_voters().minus(ballot.granted).is_empty();
    ballot.wins = quorum::is_quorum(configuration, ballot.granted) && !lacks_one;
    Ok(ballot)
}

fn node(world: &World, id: ServerId) -> Result<&Node, String> {
    world.check_own_code()?;
    let Some(server) = world.server(id) else {
        let last = world.servers().last().map_or(id, |server| server.node.id());
        return Err(say!("why-no-such-server", server = id, last).into());
    };
    if server.up { Ok(&server.node) } else { Err(say!("why-server-down", server = id).into()) }
}

/// An event sink that only turns on the recording of guards, for nodes stepped outside a world.
struct Asking;

impl Audience for Asking {
    fn watches(&self) -> bool {
        true
    }

    fn hear(&mut self, _: &World, _: &Stepped, _: Option<Event>, _: &mut Vec<Guard>) {}
}

fn answer(world: &World, voter: ServerId, candidate: &Node, term: Term) -> Result<Verdict, String> {
    let mut voting = node(world, voter)?.clone();
    let name = candidate.id();
    let request = candidate
        .rpc_for(voter)
        .map(|message| in_term(message, term))
        .ok_or_else(|| say!("why-not-a-voter", voter, candidate = name))?;

    let (mut guards, mut effects) = (Vec::new(), Vec::new());
    voting.step(
        Input::Received(request),
        world.rules(),
        &mut Anyone::of(&mut Asking, &mut guards),
        &mut effects,
    );
    let granted = effects.iter().any(|effect| {
        let Effect::Send(Message { body, .. }, _) = effect else { return false };
        matches!(
            body,
            Body::RequestVoteReply { granted: true, .. } | Body::PreVoteReply { granted: true, .. }
        )
    });

    let refusal = vote_refused(&guards);
    let why = refusal.or_else(|| {
        guards.iter().rev().find(|guard| matches!(guard.rule, Rule::LogUpToDate | Rule::PreVoteLogUpToDate))
    });
    let (how, reason) = verdict(why);
    let sentence = say!("why-would-vote", how, voter, candidate = name, term, reason).into();
    Ok(Verdict { granted, refused_by: refusal.map(|guard| guard.rule), guards, sentence })
}

/// Returns a clone of the server after an election timeout: a candidate or pre-candidate.
fn candidacy(world: &World, server: &Node) -> Result<Node, String> {
    let (mut candidate, id) = (server.clone(), server.id());
    let (mut guards, mut effects) = (Vec::new(), Vec::new());
    candidate.step(Input::SteppedDown, world.rules(), &mut Unobserved, &mut effects);
    candidate.step(
        Input::Fired(Timer::Election),
        world.rules(),
        &mut Anyone::of(&mut Asking, &mut guards),
        &mut effects,
    );

    match candidate.role().name() {
        RoleName::Follower if vote_refused(&guards).is_some_and(|guard| guard.rule == Rule::Stickiness) => {
            Err(say!("why-lease-silence", server = id).into())
        }
        RoleName::Follower => Err(say!("why-no-vote", server = id).into()),
        _ => Ok(candidate),
    }
}

/// Rewrites a vote request so that it is for an election in `term`.
fn in_term(message: Message, term: Term) -> Message {
    match message.body {
        // A PreVote carries the proposed term in its body, and keeps the sender's own term (D9.6).
        Body::PreVote { last_index, last_term, .. } => {
            Message { body: Body::PreVote { asked: term, last_index, last_term }, ..message }
        }
        body => Message { term, body, ..message },
    }
}

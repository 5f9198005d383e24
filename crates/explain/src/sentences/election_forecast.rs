//! Predicts votes and elections by stepping clones of the servers.

use super::cluster_problem_detection::can_reach;
use super::guards::{reason, vote_outcome};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{
    Effect, Guard, Input, Message, MessageBody, Node, RoleName, Rule, ServerId, ServerSet, Term, Timer,
    Unobserved, quorum,
};
use wavetank_sim::{DynEventSink, Event, EventSink, StepFactsForChecker, World, vote_refused};

/// How a voter would answer a candidate.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoteForecast {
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
pub struct ElectionForecast {
    /// The term of the election: the first in which nobody has voted yet.
    pub term: Term,
    /// The servers that would grant their vote, including the candidate.
    pub granted: ServerSet,
    /// The servers that would refuse, each with its reason.
    pub refused: Vec<(ServerId, LocalizedText)>,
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

impl ElectionForecast {
    /// Returns why the candidate would lose, as text to follow a colon. `None` if it would win.
    #[must_use]
    pub fn why_not(&self) -> Option<LocalizedText> {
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
pub fn would_vote(world: &World, voter: ServerId, candidate: ServerId) -> Result<VoteForecast, String> {
    let candidate = running_node(world, candidate)?;
    if voter == candidate.id() {
        running_node(world, voter)?;
        let sentence = say!("why-own-vote", voter).into();
        return Ok(VoteForecast { granted: true, guards: Vec::new(), refused_by: None, sentence });
    }
    forecast_vote(world, voter, &clone_as_candidate(world, candidate)?, candidate.term().next())
}

/// How an election of `candidate` would go if it were held now.
///
/// # Errors
/// A sentence, if the candidate does not exist or is down.
pub fn forecast_election(world: &World, candidate: ServerId) -> Result<ElectionForecast, String> {
    let node = running_node(world, candidate)?;
    let term = world.servers().iter().map(|server| server.node.term()).max().unwrap_or_default().next();
    let candidacy = clone_as_candidate(world, node)?;
    let mut ballot = ElectionForecast {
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
        let verdict = forecast_vote(world, voter, &candidacy, term)?;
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

fn running_node(world: &World, id: ServerId) -> Result<&Node, String> {
    world.check_own_code()?;
    let Some(server) = world.server(id) else {
        let last = world.servers().last().map_or(id, |server| server.node.id());
        return Err(say!("why-no-such-server", server = id, last).into());
    };
    if server.up { Ok(&server.node) } else { Err(say!("why-server-down", server = id).into()) }
}

/// An event sink that only turns on the recording of guards, for nodes stepped outside a world.
struct GuardsOnlySink;

impl EventSink for GuardsOnlySink {
    fn watches(&self) -> bool {
        true
    }

    fn hear(&mut self, _: &World, _: &StepFactsForChecker, _: Option<Event>, _: &mut Vec<Guard>) {}
}

fn forecast_vote(
    world: &World,
    voter: ServerId,
    candidate: &Node,
    term: Term,
) -> Result<VoteForecast, String> {
    let mut voting = running_node(world, voter)?.clone();
    let name = candidate.id();
    let request = candidate
        .rpc_for(voter)
        .map(|message| in_term(message, term))
        .ok_or_else(|| say!("why-not-a-voter", voter, candidate = name))?;

    let (mut guards, mut effects) = (Vec::new(), Vec::new());
    voting.step(
        Input::Received(request),
        world.rules(),
        &mut DynEventSink::of(&mut GuardsOnlySink, &mut guards),
        &mut effects,
    );
    let granted = effects.iter().any(|effect| {
        let Effect::Send(Message { body, .. }, _) = effect else { return false };
        matches!(
            body,
            MessageBody::RequestVoteReply { granted: true, .. }
                | MessageBody::PreVoteReply { granted: true, .. }
        )
    });

    let refusal = vote_refused(&guards);
    let why = refusal.or_else(|| {
        guards.iter().rev().find(|guard| matches!(guard.rule, Rule::LogUpToDate | Rule::PreVoteLogUpToDate))
    });
    let (how, reason) = vote_outcome(why);
    let sentence = say!("why-would-vote", how, voter, candidate = name, term, reason).into();
    Ok(VoteForecast { granted, refused_by: refusal.map(|guard| guard.rule), guards, sentence })
}

/// Returns a clone of the server after an election timeout: a candidate or pre-candidate.
fn clone_as_candidate(world: &World, server: &Node) -> Result<Node, String> {
    let (mut candidate, id) = (server.clone(), server.id());
    let (mut guards, mut effects) = (Vec::new(), Vec::new());
    candidate.step(Input::SteppedDown, world.rules(), &mut Unobserved, &mut effects);
    candidate.step(
        Input::Fired(Timer::Election),
        world.rules(),
        &mut DynEventSink::of(&mut GuardsOnlySink, &mut guards),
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
        MessageBody::PreVote { last_index, last_term, .. } => {
            Message { body: MessageBody::PreVote { asked: term, last_index, last_term }, ..message }
        }
        body => Message { term, body, ..message },
    }
}

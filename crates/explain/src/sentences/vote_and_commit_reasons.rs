//! Explains why a vote was granted or refused, why an entry is not committed, and whom each server considers
//! leader.

use super::guards::vote_outcome;
use crate::account::loses_all;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{Configuration, Guard, Index, MessageBody, RoleName, Rule, ServerId, ServerSet, quorum};
use wavetank_sim::{Endpoint, Event, EventKind, PacketContent, Server, World, vote_refused};

/// How a vote went, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct VoteExplanation {
    /// The receiver of the vote request.
    pub voter: ServerId,
    /// The sender of the vote request.
    pub candidate: ServerId,
    /// Whether the vote was given.
    pub granted: bool,
    /// The deciding guard: the first that refused, or else the log comparison.
    pub guard: Option<Guard>,
    /// The answer in one sentence.
    pub sentence: String,
}

/// Explains the vote or pre-vote (D9.6) in this event. `None` if the event delivers no such request.
#[must_use]
pub fn why_vote(event: &Event) -> Option<VoteExplanation> {
    let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &event.what else { return None };
    let pre = match message.body {
        MessageBody::RequestVote { .. } => false,
        MessageBody::PreVote { .. } => true,
        _ => return None,
    };

    let (voter, candidate) = (message.to, message.from);
    let refusal = vote_refused(&event.guards);
    let passed = || {
        event
            .guards
            .iter()
            .rev()
            .find(|guard| guard.rule == Rule::LogUpToDate || guard.rule == Rule::PreVoteLogUpToDate)
    };
    let guard = refusal.or_else(passed).copied();

    let granted = refusal.is_none();
    let (how, reason) = vote_outcome(guard.as_ref());
    let sentence = match pre {
        true => say!("why-pre-vote", how, voter, candidate, reason),
        false => say!("why-vote", how, voter, candidate, reason),
    };
    Some(VoteExplanation { voter, candidate, granted, guard, sentence: sentence.into() })
}

/// Explains why an entry is not committed: acknowledgements are missing (from either majority of a joint
/// configuration, §6), or the entry is from an old term (§5.4.2). If it is committed, says so.
#[must_use]
pub fn why_not_committed(world: &World, index: Index) -> String {
    let furthest =
        world.servers().iter().filter(|server| server.up).max_by_key(|server| server.node.commit());
    if let Some(server) = furthest.filter(|server| index.0 > 0 && server.node.commit() >= index) {
        let (server, commit) = (server.node.id(), server.node.commit());
        return say!("why-committed", index, server, commit).into();
    }

    let Some(server) = world.leader() else { return say!("why-no-leader", index).into() };
    let node = &server.node;
    let (leader, term, last) = (node.id(), node.term(), node.log().last_index());
    let Some(entry_term) = node.log().term_at(index).filter(|_| index.0 > 0) else {
        return say!("why-no-entry", leader, index, last).into();
    };

    let configuration = node.configuration();
    let have = known_replicas(server, configuration.members(), index);
    let voters = have.and(configuration.all_voters());
    if quorum::is_quorum(configuration, voters) && entry_term != term {
        let on = world.rules().is_on(Rule::CommitOnlyCurrentTerm);
        return say!("why-old-term", index, voters, entry_term, leader, term, on).into();
    }

    let mut parts = vec![
        say!("why-not-stored", known = !have.is_empty(), leader, index, servers = have),
        describe_needed_acks(
            configuration,
            all_absent(world, leader, configuration.all_voters().minus(have)),
        ),
    ];
    let learners = have.minus(voters).and(configuration.learners);
    if !learners.is_empty() && world.rules().is_on(Rule::LearnersNotCounted) {
        parts.push(say!("why-learners", learners));
    }
    if !configuration.all_voters().contains(leader) && world.rules().is_on(Rule::LeaderOutsideNotCounted) {
        parts.push(say!("why-leader-outside", leader));
    }

    let sentences = parts.into_iter().reduce(|first, next| say!("why-more", first, next));
    sentences.map(String::from).unwrap_or_default()
}

/// Describes how many acknowledgements a commit needs, and whose are missing.
fn describe_needed_acks(configuration: &Configuration, missing: LocalizedTextArgument) -> LocalizedText {
    let (enough, of) = quorum::needed(configuration);
    let old = configuration.outgoing.len();
    say!(
        "why-needed",
        joint = configuration.is_joint(),
        enough,
        of,
        enough_old = old / 2 + 1,
        of_old = old,
        missing
    )
}

/// Lists servers with the reason why `from` gets no reply from each. A shared reason is given once.
pub(crate) fn all_absent(world: &World, from: ServerId, servers: ServerSet) -> LocalizedTextArgument {
    let mut reasons = servers.iter().map(|server| why_silent(world, from, server));
    match reasons.next().flatten() {
        Some(why) if servers.len() > 1 && reasons.all(|other| other == Some(why)) => {
            say!("why-all-absent", servers, why).into()
        }
        _ => all(servers.iter().map(|server| absent(world, from, server))),
    }
}

/// Returns a server's name, with the reason if `from` can get no reply from it now: "S4 (down)".
#[must_use]
pub fn absent(world: &World, from: ServerId, server: ServerId) -> LocalizedTextArgument {
    why_silent(world, from, server).map_or(server.into(), |why| say!("why-absent", server, why).into())
}

fn why_silent(world: &World, from: ServerId, server: ServerId) -> Option<&'static str> {
    let cut = |from, to| world.network().is_cut(Endpoint::Server(from), Endpoint::Server(to));
    match world.server(server) {
        Some(there) if there.paused => Some("paused"),
        Some(there) if there.up && cut(from, server) => Some("cut"),
        Some(there) if there.up && cut(server, from) => Some("unheard"),
        Some(there) if there.up && (loses_all(world, from, server) || loses_all(world, server, from)) => {
            Some("lost")
        }
        Some(there) if there.up => {
            (there.node.durable_index() < there.node.log().last_index()).then_some("writing")
        }
        _ => Some("down"),
    }
}

/// The servers among these on which a leader knows the entry to be stored.
fn known_replicas(leader: &Server, among: ServerSet, index: Index) -> ServerSet {
    let node = &leader.node;
    let reached = |id: ServerId| {
        let acknowledged = node.progress(id).map(|progress| progress.matched);
        acknowledged.unwrap_or_else(|| node.durable_index()) >= index
    };
    among.iter().filter(|&id| reached(id)).collect()
}

/// Returns a sentence for each server that says whom it considers leader.
#[must_use]
pub fn who_believes(world: &World) -> Vec<String> {
    world.servers().iter().map(describe_believed_leader).collect()
}

fn describe_believed_leader(server: &Server) -> String {
    let node = &server.node;
    let role = match (node.role().name(), node.leader()) {
        _ if server.retired => "retired",
        _ if !server.up => "down",
        (RoleName::Leader, _) => "leader",
        (RoleName::PreCandidate, _) => "preCandidate",
        (RoleName::Candidate, _) => "candidate",
        (RoleName::Follower, Some(_)) => "follower",
        (RoleName::Follower, None) => "alone",
    };
    let leader = node.leader().unwrap_or(node.id());
    say!("why-belief", role, server = node.id(), leader, term = node.term()).into()
}

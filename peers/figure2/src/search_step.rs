//! The steps of the search: timeouts, RPCs, client requests and restarts.

use crate::SearchConfig;
use crate::property::PropertySet;
use crate::rule_switches::Rule;
use crate::state::{ClusterState, Message, MessageBody, Role, Server, ServerId, Term, TermLeaders};
use crate::state_transitions::ClusterTransition;
use std::fmt;

/// Whether an RPC completes, or its request or reply is delayed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum RpcDelivery {
    /// The request and the reply both arrive.
    Whole,
    /// The request is held before it arrives.
    RequestHeld,
    /// The request arrives, and its reply is held.
    ReplyHeld,
}

impl RpcDelivery {
    const ALL: [RpcDelivery; 3] = [RpcDelivery::Whole, RpcDelivery::RequestHeld, RpcDelivery::ReplyHeld];
}

/// One step of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SearchStep {
    /// A server that does not lead starts an election.
    TimeOut(ServerId),
    /// A candidate asks a server for its vote.
    Ask { candidate: ServerId, voter: ServerId, passage: RpcDelivery },
    /// A leader sends everything from nextIndex.
    Append { leader: ServerId, follower: ServerId, passage: RpcDelivery },
    /// A leader sends AppendEntries without entries, whether or not there are some to send.
    Heartbeat { leader: ServerId, follower: ServerId, passage: RpcDelivery },
    /// A client's command reaches a leader.
    Request(ServerId),
    /// A server crashes and restarts.
    Restart(ServerId),
    /// A held message arrives, and if it is a request, its reply too.
    Release(Message),
}

/// Lists the steps that are possible in a state, within the bounds.
pub fn enabled_steps(setup: &SearchConfig, state: &ClusterState) -> Vec<SearchStep> {
    let mut found = Vec::with_capacity(32);
    let bounds = setup.bounds;
    // At the limit of held messages, every RPC must complete.
    let passages = if state.held.len() < usize::from(bounds.held) {
        &RpcDelivery::ALL[..]
    } else {
        &RpcDelivery::ALL[..1]
    };
    for id in 0..setup.servers {
        let server = state.server(id);
        if !server.leads() && server.term < bounds.terms {
            found.push(SearchStep::TimeOut(id));
        }
        if state.restarts < bounds.restarts {
            found.push(SearchStep::Restart(id));
        }
        if server.leads() && server.log.last() < bounds.entries {
            found.push(SearchStep::Request(id));
        }
        for other in (0..setup.servers).filter(|other| *other != id) {
            for &passage in passages {
                match server.role {
                    Role::Follower => {}
                    // Requests are retried until they are answered (§5.5). Only a granted vote counts here,
                    // so a server that refused may be asked again.
                    Role::Candidate { votes, .. } if votes.has(other) => {}
                    Role::Candidate { .. } => {
                        found.push(SearchStep::Ask { candidate: id, voter: other, passage });
                    }
                    Role::Leader { next, .. } => {
                        found.push(SearchStep::Heartbeat { leader: id, follower: other, passage });
                        if next[usize::from(other)] <= server.log.last() {
                            found.push(SearchStep::Append { leader: id, follower: other, passage });
                        }
                    }
                }
            }
        }
    }
    found.extend(state.held.iter().map(|message| SearchStep::Release(*message)));
    found
}

/// Applies one of the [`enabled_steps`]. Returns the next state, and the properties that the step violated.
pub fn apply(setup: &SearchConfig, state: &ClusterState, step: &SearchStep) -> (ClusterState, PropertySet) {
    let mut cluster = ClusterTransition::new(setup.rules, setup.servers, state.clone());
    match *step {
        SearchStep::TimeOut(id) => cluster.time_out(id),
        SearchStep::Restart(id) => cluster.restart(id),
        SearchStep::Request(id) => cluster.append_client_command(id),
        SearchStep::Ask { candidate, voter, passage } => {
            let request = cluster.request_vote(candidate, voter);
            deliver_or_hold(&mut cluster, &request, passage);
        }
        SearchStep::Append { leader, follower, passage } => {
            let request = cluster.append_entries(leader, follower, false);
            request.iter().for_each(|request| deliver_or_hold(&mut cluster, request, passage));
        }
        SearchStep::Heartbeat { leader, follower, passage } => {
            let request = cluster.append_entries(leader, follower, true);
            request.iter().for_each(|request| deliver_or_hold(&mut cluster, request, passage));
        }
        SearchStep::Release(message) => {
            let place = cluster.state.held.iter().position(|held| *held == message);
            place.map(|place| cluster.state.held.remove(place));
            deliver_or_hold(&mut cluster, &message, RpcDelivery::Whole);
        }
    }
    normalise(setup, &mut cluster.state);
    (cluster.state, cluster.violated)
}

/// Delivers or holds a request, and then its reply.
fn deliver_or_hold(cluster: &mut ClusterTransition, message: &Message, passage: RpcDelivery) {
    if passage == RpcDelivery::RequestHeld {
        cluster.state.held.push(*message);
        return;
    }
    match cluster.receive(message) {
        Some(reply) if passage == RpcDelivery::ReplyHeld => cluster.state.held.push(reply),
        Some(reply) => {
            cluster.receive(&reply);
        }
        None => {}
    }
}

/// Removes data that can no longer affect the run, so that equivalent states compare equal.
fn normalise(setup: &SearchConfig, state: &mut ClusterState) {
    // These reductions concern past terms, and are unsound if a crash can send a server back to one.
    if setup.rules.on(Rule::TermSurvivesCrash) {
        let drops = setup.rules.on(Rule::DropStaleReplies);
        if drops {
            forget_replies_that_come_too_late(state);
        }
        if setup.reduced {
            forget_terms_that_all_have_left(setup, state);
        }
        // If stale replies are counted, votes from an old election still matter.
        if setup.reduced && drops {
            forget_the_last_election(setup, state);
        }
    }
    state.held.sort_unstable();
}

/// Returns the lowest current term among the servers.
fn lowest_term(setup: &SearchConfig, state: &ClusterState) -> Term {
    let servers = &state.servers[..usize::from(setup.servers)];
    servers.iter().map(|server| server.term).min().unwrap_or_default()
}

/// Forgets the history of terms that every server has left. Nobody can be elected in them, and every future
/// leader has a later term.
fn forget_terms_that_all_have_left(setup: &SearchConfig, state: &mut ClusterState) {
    let lowest = lowest_term(setup, state);
    state.leaders[..usize::from(lowest)].fill(TermLeaders::default());
    state.committed.iter_mut().filter(|fact| fact.term < lowest).for_each(|fact| fact.term = 0);
}

/// Forgets the votes and the leader of the lowest term, once it has no candidate. No further leader can be
/// elected in it.
fn forget_the_last_election(setup: &SearchConfig, state: &mut ClusterState) {
    let lowest = lowest_term(setup, state);
    let servers = &mut state.servers[..usize::from(setup.servers)];
    let runs = |server: &Server| server.term == lowest && matches!(server.role, Role::Candidate { .. });
    if servers.iter().any(runs) {
        return;
    }
    servers.iter_mut().filter(|server| server.term == lowest).for_each(|server| server.voted_for = None);
    let leaders = &mut state.leaders[usize::from(lowest)];
    if leaders.ids().len() == 1 {
        *leaders = TermLeaders::default();
    }
}

/// Removes held replies that would be dropped as stale and carry no newer term, so that they do not count
/// against the bound.
fn forget_replies_that_come_too_late(state: &mut ClusterState) {
    let servers = &state.servers;
    state.held.retain(|message| {
        let receiver = servers[usize::from(message.to)].term;
        match message.body {
            MessageBody::Vote { asked, .. } | MessageBody::Appended { asked, .. } => {
                asked >= receiver || message.term > receiver
            }
            MessageBody::RequestVote { .. } | MessageBody::AppendEntries { .. } => true,
        }
    });
}

impl fmt::Display for SearchStep {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            SearchStep::TimeOut(id) => write!(f, "S{} times out and starts an election.", id + 1),
            SearchStep::Restart(id) => write!(f, "S{} crashes and restarts.", id + 1),
            SearchStep::Request(id) => write!(f, "A client's command reaches S{}, which appends it.", id + 1),
            SearchStep::Ask { candidate, voter, passage } => {
                write!(f, "S{} asks S{} for its vote{passage}.", candidate + 1, voter + 1)
            }
            SearchStep::Append { leader, follower, passage } => {
                write!(f, "S{} sends S{} everything from nextIndex{passage}.", leader + 1, follower + 1)
            }
            SearchStep::Heartbeat { leader, follower, passage } => {
                write!(f, "S{} sends S{} a heartbeat{passage}.", leader + 1, follower + 1)
            }
            SearchStep::Release(message) => write!(f, "{message} is released and arrives."),
        }
    }
}

impl fmt::Display for RpcDelivery {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            RpcDelivery::Whole => "",
            RpcDelivery::RequestHeld => "; the request is held",
            RpcDelivery::ReplyHeld => "; the request arrives, its reply is held",
        })
    }
}

impl fmt::Display for Message {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Message { from, to, term, body } = *self;
        let what = match body {
            MessageBody::RequestVote { .. } => "RequestVote".to_string(),
            MessageBody::Vote { granted: true, .. } => "vote".to_string(),
            MessageBody::Vote { granted: false, .. } => "refusal to vote".to_string(),
            MessageBody::AppendEntries { prev_index, entries, .. } if entries.last() == 0 => {
                format!("heartbeat (prevLogIndex {prev_index})")
            }
            MessageBody::AppendEntries { prev_index, entries, .. } => {
                format!("AppendEntries (prevLogIndex {prev_index}, {} entries)", entries.last())
            }
            MessageBody::Appended { up_to: Some(up_to), .. } => format!("success up to {up_to}"),
            MessageBody::Appended { up_to: None, .. } => "refusal of AppendEntries".to_string(),
        };
        write!(f, "The {what} of term {term} that S{} sent to S{}", from + 1, to + 1)
    }
}

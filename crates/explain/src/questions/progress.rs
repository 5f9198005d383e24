//! Answers whether the cluster can commit entries now, and what prevents it.

use super::answer::Answer;
use super::elections::{needed, next_election};
use super::figure2::Line;
use super::view::{View, stands};
use super::{AboutServer, Question};
use crate::explain::{all_absent, ballot};
use crate::i18n::{Said, all, say};
use crate::raft::quorum::is_quorum;
use crate::raft::{Rule, ServerSet, Term};
use crate::sim::Server;

pub(super) fn progress(view: View) -> Answer {
    let manual = view.world().is_manual().then(|| say!("answer-manual"));
    let leaders = view.world().leaders();
    // Of two leaders the older one may still reach a majority that the newer one does not.
    let followers = |leader: &Server| view.reached_by(leader.node.id()).minus(later_than(view, leader));
    let serves =
        |leader: &Server| leader.is_active() && is_quorum(leader.node.configuration(), followers(leader));
    let serving = leaders.iter().find(|leader| serves(leader));

    let answer = match (serving, leaders.first()) {
        (None, Some(server)) if !server.is_active() => {
            let (leader, term) = (server.node.id(), server.node.term());
            Answer::new(say!("answer-leader-paused", leader, term)).then(Question::Elections)
        }
        (Some(server), _) => {
            let (leader, term) = (server.node.id(), server.node.term());
            let reached = followers(server).and(server.node.configuration().all_voters());
            let answer = Answer::new(say!("answer-progress", leader, term, reached));
            answer.line(Line::LeaderCommits).then(Question::Server(AboutServer::ELECTED, leader))
        }
        (None, Some(server)) if view.reaches_majority(server) => {
            let (leader, term) = (server.node.id(), server.node.term());
            let later = view.reached_by(leader).and(later_than(view, server));
            Answer::new(say!("answer-leader-outdated", leader, term, later, one = later.len() == 1))
                .by(Rule::RefuseStaleAppend)
                .then(Question::Elections)
        }
        (None, Some(server)) => {
            let (leader, term, configuration) =
                (server.node.id(), server.node.term(), server.node.configuration());
            let voters = configuration.all_voters();
            let reached = view.reached_by(leader).and(voters);
            let needed = needed(configuration, "voters", false);
            let missing = all_absent(view.world(), leader, voters.minus(reached));
            Answer::new(say!("answer-no-quorum", leader, term, needed, missing))
                .line(Line::LeaderCommits)
                .then(Question::Elections)
        }
        (None, None) => without_leader(view),
    };

    match manual {
        Some(manual) => Answer::new(manual).join(answer),
        None => answer,
    }
}

/// The servers in a later term than a leader's. They reject its requests (§5.1).
fn later_than(view: View, leader: &Server) -> ServerSet {
    let later = view.world().servers().iter().filter(|server| server.node.term() > leader.node.term());
    later.map(|server| server.node.id()).collect()
}

fn without_leader(view: View) -> Answer {
    let world = view.world();
    let wins = |id: &crate::raft::ServerId| ballot(world, *id).is_ok_and(|ballot| ballot.wins);
    let winners: ServerSet = world.ids().filter(wins).collect();
    let split = split(view);
    if winners.is_empty() {
        let active = world.servers().iter().filter(|server| server.is_active()).count();
        let of = world.servers().len();
        return Answer::new(say!("answer-nobody-can-win", all = active == of, active, of))
            .and_some(split)
            .then(Question::Elections);
    }

    let text = say!("answer-no-leader-yet", one = winners.len() == 1, servers = winners);
    let next = next_election(view, winners).map(|(server, at)| say!("answer-next-election", server, at));
    Answer::new(text).and_some(split).and_some(next).then(Question::Elections)
}

/// Lists the terms without a leader since the last successful election. `None` if there are none.
fn split(view: View) -> Option<Said> {
    let newest = view.world().servers().iter().map(|server| server.node.term()).max()?;
    let mut terms: Vec<Term> = Vec::new();
    for event in view.events() {
        let Some((server, change)) = event.server.zip(event.change.as_ref()) else { continue };
        if !stands(server, &change.before, &change.after) {
            continue;
        }
        let term = change.after.term;
        if view.run.checker().leader_of(term).is_some() {
            break;
        }
        if term < newest && !terms.contains(&term) {
            terms.push(term);
        }
    }

    terms.reverse();
    (!terms.is_empty())
        .then(|| say!("answer-terms-without-leader", one = terms.len() == 1, terms = all(terms)))
}

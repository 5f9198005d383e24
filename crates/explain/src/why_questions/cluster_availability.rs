//! Answers whether the cluster can commit entries now, and what prevents it.

use super::answer::QuestionAnswer;
use super::context::{QuestionContext, starts_election};
use super::elections::{describe_needed, next_election};
use super::rule_to_figure2_line::Figure2Line;
use super::{RunQuestion, ServerWhyQuestion};
use crate::account::{Cluster, find_dead_end};
use crate::sentences::{all_absent, find_slow_disk, forecast_election};
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::quorum::is_quorum;
use wavetank_raft::{Rule, ServerSet, Term};
use wavetank_sim::Server;

pub(super) fn explain_progress(view: QuestionContext) -> QuestionAnswer {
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
            QuestionAnswer::new(say!("answer-leader-paused", leader, term)).follow_up(RunQuestion::Elections)
        }
        (Some(server), _)
            if !is_quorum(server.node.configuration(), followers(server).minus(list_stalled(view))) =>
        {
            let (leader, term) = (server.node.id(), server.node.term());
            let needed = describe_needed(server.node.configuration(), "voters", false);
            let servers = list_stalled(view).and(followers(server));
            QuestionAnswer::new(say!(
                "answer-disks-stalled",
                leader,
                term,
                needed,
                count = servers.len(),
                servers
            ))
            .with_figure2_line(Figure2Line::LeaderCommits)
        }
        (Some(server), _) => {
            let (leader, term) = (server.node.id(), server.node.term());
            let reached = followers(server).and(server.node.configuration().all_voters());
            let answer = QuestionAnswer::new(say!("answer-progress", leader, term, reached));
            answer
                .with_figure2_line(Figure2Line::LeaderCommits)
                .follow_up(RunQuestion::Server(ServerWhyQuestion::ELECTED, leader))
        }
        (None, Some(server)) if view.reaches_majority(server) => {
            let (leader, term) = (server.node.id(), server.node.term());
            let later = view.reached_by(leader).and(later_than(view, server));
            QuestionAnswer::new(say!("answer-leader-outdated", leader, term, later, one = later.len() == 1))
                .with_rule(Rule::RefuseStaleAppend)
                .follow_up(RunQuestion::Elections)
        }
        (None, Some(server)) => {
            let (leader, term, configuration) =
                (server.node.id(), server.node.term(), server.node.configuration());
            let voters = configuration.all_voters();
            let reached = view.reached_by(leader).and(voters);
            let needed = describe_needed(configuration, "voters", false);
            let missing = all_absent(view.world(), leader, voters.minus(reached));
            QuestionAnswer::new(say!("answer-no-quorum", leader, term, needed, missing))
                .with_figure2_line(Figure2Line::LeaderCommits)
                .follow_up(RunQuestion::Elections)
        }
        (None, None) => without_leader(view),
    };

    let answer = answer.and_some(describe_hidden_cause(view));
    match manual {
        Some(manual) => QuestionAnswer::new(manual).join(answer),
        None => answer,
    }
}

/// The servers that can't store anything now.
fn list_stalled(view: QuestionContext) -> ServerSet {
    let world = view.world();
    let is_stalled =
        |it: &&Server| !world.is_manual() && !it.disk.lies && it.disk.stalls_until_us > world.now_us();
    world.servers().iter().filter(is_stalled).map(|it| it.node.id()).collect()
}

/// Names a cause that counting the running and linked servers doesn't show.
fn describe_hidden_cause(view: QuestionContext) -> Option<LocalizedText> {
    let cluster = Cluster::of_run(view.run);
    if find_dead_end(&cluster).is_some() {
        return Some(say!("answer-dead-end", count = cluster.wiped.len(), servers = cluster.wiped));
    }
    if cluster.is_all_lost() {
        return Some(say!("answer-told", event = say!("situation-all-lost")));
    }
    Some(say!("answer-slow-disk", server = find_slow_disk(view.world())?))
}

/// The servers in a later term than a leader's. They reject its requests (§5.1).
fn later_than(view: QuestionContext, leader: &Server) -> ServerSet {
    let later = view.world().servers().iter().filter(|server| server.node.term() > leader.node.term());
    later.map(|server| server.node.id()).collect()
}

fn without_leader(view: QuestionContext) -> QuestionAnswer {
    let world = view.world();
    let wins = |id: &wavetank_raft::ServerId| forecast_election(world, *id).is_ok_and(|ballot| ballot.wins);
    let winners: ServerSet = world.ids().filter(wins).collect();
    let split = describe_leaderless_terms(view);
    if winners.is_empty() {
        let active = world.servers().iter().filter(|server| server.is_active()).count();
        let of = world.servers().len();
        return QuestionAnswer::new(say!("answer-nobody-can-win", all = active == of, active, of))
            .and_some(split)
            .follow_up(RunQuestion::Elections);
    }

    let text = say!("answer-no-leader-yet", one = winners.len() == 1, servers = winners);
    let next = next_election(view, winners).map(|(server, at)| say!("answer-next-election", server, at));
    QuestionAnswer::new(text).and_some(split).and_some(next).follow_up(RunQuestion::Elections)
}

/// Lists the terms without a leader since the last successful election. `None` if there are none.
fn describe_leaderless_terms(view: QuestionContext) -> Option<LocalizedText> {
    let newest = view.world().servers().iter().map(|server| server.node.term()).max()?;
    let mut terms: Vec<Term> = Vec::new();
    for event in view.events() {
        let Some((server, change)) = event.server.zip(event.change.as_ref()) else { continue };
        if !starts_election(server, &change.before, &change.after) {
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

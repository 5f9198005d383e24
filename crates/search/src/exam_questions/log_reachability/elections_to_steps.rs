//! Turns a series of elections into steps of the model.

use super::election_search::PlannedElection;
use super::final_state_constraints::FinalStateConstraints;
use super::log_tree::{LogBitSet, at_most, members, only};
use crate::exam_questions::model_run_builder::ModelRunBuilder;
use crate::step::SearchStep;
use wavetank_raft::{RoleName, ServerId, Term};
use wavetank_sim::notation::{ClusterStatePattern, ServerPattern, ServerShorthand};

/// The highest term for which a run is built, since each term takes at least one step.
const TERM_MAX: u64 = 1000;

/// Plays the elections on the model, and returns the final state and the steps. Returns `None` unless that
/// state matches `pattern`, so a returned run is always correct.
pub(super) fn build_steps(
    pattern: &ClusterStatePattern,
    problem: &FinalStateConstraints,
    (elections, last_logs): &(Vec<(PlannedElection, Vec<LogBitSet>)>, Vec<LogBitSet>),
) -> Option<(Vec<ServerShorthand>, Vec<SearchStep>)> {
    if pattern.highest_term().0 > TERM_MAX {
        return None;
    }

    let ids: Vec<ServerId> = pattern.servers.iter().map(|server| server.server).collect();
    let mut steps = ModelRunBuilder::new(ids.len());
    for ((election, _), received) in elections.iter().zip(choose_deliveries(problem, elections, last_logs)?) {
        let leader = ids[election.leader];
        time_out_until(&mut steps, leader, election.term);
        members(election.voters.into()).for_each(|voter| steps.exchange_rpc(leader, ids[voter]));

        let length = |log: usize| problem.tree.logs[log].len();
        let followers = |length_sent: usize| {
            received
                .iter()
                .filter(move |(_, log)| length(*log) == length_sent)
                .map(|(server, _)| ids[*server])
        };
        for sent in 1..=length(election.log_at_term_end) {
            if sent > length(election.log_at_election) {
                steps.request(leader);
            }
            followers(sent).try_for_each(|follower| steps.replicate_prefix(leader, follower, sent))?;
        }
    }

    pattern.servers.iter().for_each(|server| reach_final_role(&mut steps, server));
    let state = |server: &ServerPattern| match server.role {
        Some(_) => steps.state(server.server),
        None => ServerShorthand { role: None, commit: Default::default(), ..steps.state(server.server) },
    };
    let states: Vec<ServerShorthand> = pattern.servers.iter().map(state).collect();
    pattern.fits(&states).then_some((states, steps.done))
}

/// Chooses, for each election, which server receives which log in that term. Works backwards from the final
/// logs, so each log arrives as early as possible.
fn choose_deliveries(
    problem: &FinalStateConstraints,
    elections: &[(PlannedElection, Vec<LogBitSet>)],
    last_logs: &[LogBitSet],
) -> Option<Vec<Vec<(usize, usize)>>> {
    let mut deliveries = vec![Vec::new(); elections.len()];
    for (server, demand) in problem.servers.iter().enumerate() {
        let mut log = members(last_logs[server] & demand.logs).next()?;
        for (at, (election, earlier)) in elections.iter().enumerate().rev() {
            let votes = election.voters & 1 << server != 0;
            let earlier =
                earlier[server] & if votes { at_most(election.log_at_election) } else { LogBitSet::MAX };
            if server == election.leader {
                log = election.log_at_election;
            } else if earlier & only(log) == 0 {
                deliveries[at].push((server, log));
                log = members(earlier & !problem.tree.extensions[log]).next()?;
            }
        }
    }
    Some(deliveries)
}

/// Fires election timeouts until `server` is in `term`. A leader has no election timer, so it restarts first;
/// in a cluster of one that is needed after each timeout.
fn time_out_until(steps: &mut ModelRunBuilder, server: ServerId, term: Term) {
    while steps.term(server) < term {
        if steps.role(server) == RoleName::Leader {
            steps.restart(server);
        }
        steps.time_out_until(server, term);
    }
}

/// Brings a server to the term and role that the user typed.
fn reach_final_role(steps: &mut ModelRunBuilder, typed: &ServerPattern) {
    let server = typed.server;
    let stands = typed.role == Some(RoleName::Candidate) && steps.role(server) != RoleName::Candidate;
    let now = steps.term(server);
    time_out_until(steps, server, typed.term.unwrap_or(if stands { now.next() } else { now }));
    if typed.role == Some(RoleName::Follower) && steps.role(server) != RoleName::Follower {
        steps.restart(server);
    }
}

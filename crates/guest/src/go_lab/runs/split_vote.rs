//! Stages the one situation in which a vote that was not saved elects a second leader. Random faults rarely
//! meet it, and a black box shows the mistake in no other way.

use crate::go_lab::cluster::test_cluster_control::{GoLabTestRun, isolate_only};
use crate::stage_tests::liveness::SECOND_US;
use wavetank_raft::{ServerId, Term};
use wavetank_sim::{Action, Packet, PacketContent, PacketName};

/// How long each phase may take, at the paper's time scale.
const PHASE_US: u64 = SECOND_US;
/// How long a candidate may take to get and count its votes, likewise.
const COUNTING_US: u64 = SECOND_US / 10;

#[derive(Clone, Copy)]
struct HeldVoteRequest {
    name: PacketName,
    from: ServerId,
    to: ServerId,
    term: Term,
}

/// Holds back requests for votes until two candidates have the same term. Then each other server gets the
/// request of one, crashes just after its reply, restarts, and gets that of the other. So does the
/// winner, which has voted for itself.
pub fn restart_voters_of_split_vote(trial: &mut GoLabTestRun) {
    trial.wait(trial.timing().scale_long(PHASE_US), |trial| trial.world.leader().is_some());
    let Some(leader) = trial.world.leader().map(|server| server.node.id()) else { return };
    trial.advance_by(1);
    isolate_only(trial, leader);

    let mut held = Vec::new();
    hold_requests_until(trial, &mut held, |_, held| find_rivals(held).is_some());
    trial.act(Action::Heal);
    if let Some((term, rivals)) = find_rivals(&held) {
        // The old leader learns the term from a refusal. Some solutions save a vote only with a new term.
        hold_requests_until(trial, &mut held, |trial, _| trial.server(leader).node.term() >= term);
        let requests: Vec<_> =
            held.iter().copied().filter(|it| it.term == term && rivals.contains(&it.from)).collect();
        ask_voters_twice(trial, &requests, rivals);
        ask_restarted_winner(trial, &requests, rivals);
        // The rivals must not hear of each other before their votes arrive.
        trial.advance_by(trial.timing().scale_short(PHASE_US / 50));
    }

    for request in held {
        trial.act(Action::Release { message: request.name });
    }
}

/// Gives the first rival a bare majority and the second all other votes, so that the second lacks few.
fn ask_voters_twice(trial: &mut GoLabTestRun, requests: &[HeldVoteRequest], [first, second]: [ServerId; 2]) {
    let needed = trial.world.servers().len() / 2;
    let voters: Vec<ServerId> = trial.world.ids().filter(|it| ![first, second].contains(it)).collect();
    for (nth, voter) in voters.into_iter().enumerate() {
        let [earlier, later] = if nth < needed { [first, second] } else { [second, first] };
        deliver(trial, requests, earlier, voter);
        restart(trial, voter);
        deliver(trial, requests, later, voter);
    }
}

/// Restarts the winner before anyone hears of its win, and gives it the loser's request.
fn ask_restarted_winner(
    trial: &mut GoLabTestRun,
    requests: &[HeldVoteRequest],
    [winner, loser]: [ServerId; 2],
) {
    if !trial.wait(trial.timing().scale_long(COUNTING_US), |trial| trial.server(winner).node.is_leader()) {
        return;
    }
    trial.advance_by(1);

    let packets = trial.world.network().packets();
    let mut heartbeats: Vec<PacketName> =
        packets.filter(|it| it.name.from.server() == Some(winner) && !it.held).map(|it| it.name).collect();
    heartbeats.sort();
    for message in heartbeats {
        trial.act(Action::Drop { message });
    }
    restart(trial, winner);
    deliver(trial, requests, loser, winner);
}

fn deliver(trial: &mut GoLabTestRun, requests: &[HeldVoteRequest], from: ServerId, to: ServerId) {
    for request in requests.iter().filter(|it| it.from == from && it.to == to) {
        trial.act(Action::Deliver { message: request.name });
    }
}

fn restart(trial: &mut GoLabTestRun, server: ServerId) {
    trial.act(Action::Crash { server });
    trial.act(Action::Restart { server });
}

fn hold_requests_until(
    trial: &mut GoLabTestRun,
    held: &mut Vec<HeldVoteRequest>,
    is_done: impl Fn(&GoLabTestRun, &[HeldVoteRequest]) -> bool,
) {
    let end_us = trial.world.now_us() + trial.timing().scale_long(PHASE_US);
    while !is_done(trial, held) && trial.world.now_us() < end_us && !trial.is_over() {
        let left_us = end_us - trial.world.now_us();
        trial.wait(left_us, |trial| is_done(trial, held) || !list_requests(trial).is_empty());
        // Move past this instant, since a replay applies actions only after all events of their time.
        trial.advance_by(1);
        for request in list_requests(trial) {
            trial.act(Action::Hold { message: request.name });
            held.push(request);
        }
    }
}

fn list_requests(trial: &GoLabTestRun) -> Vec<HeldVoteRequest> {
    let read = |packet: &Packet| {
        let PacketContent::Raft(message) = &packet.content else { return None };
        let is_request = !packet.held && trial.host().asks_for_vote(packet.name);
        is_request.then_some(HeldVoteRequest {
            name: packet.name,
            from: message.from,
            to: message.to,
            term: message.term,
        })
    };
    let mut requests: Vec<_> = trial.world.network().packets().filter_map(read).collect();
    requests.sort_by_key(|request| request.name);
    requests
}

/// Returns a term in which two servers have asked for votes, and those two.
fn find_rivals(held: &[HeldVoteRequest]) -> Option<(Term, [ServerId; 2])> {
    held.iter().find_map(|one| {
        let other = held.iter().find(|other| other.term == one.term && other.from != one.from)?;
        Some((one.term, [one.from, other.from]))
    })
}

//! Liveness checks: a healthy cluster must elect a leader and replicate a command, and a stall is diagnosed.
//! These checks wait for states and not for particular messages, so they fit any implementation.
//!
//! Raft makes progress only with some probability, so a check must not mistake bad luck for a stall.

use crate::cluster::guest_host::GuestHost;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::judge::GuestTestFinding;
use crate::protocol::server_step_record::common_prefix;
use crate::stages_and_checks::{FindingSeverity, JudgeCheck};
use crate::transcript_text::terms;
use crate::verdict_text::{say, with_hint};
use wavetank_base::i18n::{LocalizedText, all};
use wavetank_raft::{Index, Payload, ServerId, Term};
use wavetank_sim::kv::{KvCommand, Op};
use wavetank_sim::{Action, Server};

pub const SECOND_US: u64 = 1_000_000;
// These times suit the paper's election timeouts, and are scaled to the tested server's.
/// The time allowed for electing a leader: about 20 election timeouts.
const ELECTION_US: u64 = 5 * SECOND_US;
/// The time allowed per entry for repairing a log. A leader may need one heartbeat to find a missing entry,
/// and another to send it.
pub const ENTRY_US: u64 = 300_000;
/// The time allowed for appending a command. A leader may collect commands until a timer fires or a reply comes.
const APPEND_US: u64 = 2 * SECOND_US;
/// How many leaders may try in turn if heartbeats aren't judged. A message delayed by earlier faults can depose one.
const UNJUDGED_LEADERS_MAX: usize = 6;
/// How many leaders would be expected to stay among those that may try. None stays with a chance of e^-20.
const EXPECTED_LEADERS: usize = 20;
/// Election timeouts that vary by less than a message's latency split votes by design, and not by bad luck.
const SPREAD_MIN_US: u64 = 10_000;

/// Waits for a leader of a term above `after`, and reports a stall if none is elected.
pub fn elect<H: GuestHost>(trial: &mut GuestTestRun<H>, after: Term) -> Option<ServerId> {
    elect_from(trial, after.next())
}

fn elect_from<H: GuestHost>(trial: &mut GuestTestRun<H>, least: Term) -> Option<ServerId> {
    let leader = |trial: &GuestTestRun<H>| {
        trial.world.leader().filter(|it| it.node.term() >= least).map(|it| it.node.id())
    };
    let patience_us = trial.timing().scale_long(ELECTION_US);
    let first_term = highest_term(trial);
    let mut is_elected = trial.wait(patience_us, |trial| leader(trial).is_some());
    if !is_elected && highest_term(trial) > first_term && can_lose_by_chance(trial) {
        // A server may be unable to win, because it is cut off or its log is behind.
        let servers: Vec<ServerId> = running(trial).map(|server| server.node.id()).collect();
        is_elected = servers.into_iter().any(|favourite| {
            give_head_start(trial, favourite);
            trial.wait(trial.timing().longest_us, |trial| leader(trial).is_some())
        });
    }

    if !is_elected {
        let latest = highest_term(trial);
        let sentence = say!("verdict-no-leader", seconds = patience_us.div_ceil(SECOND_US), latest).into();
        trial.fail(FindingSeverity::Stall, JudgeCheck::ElectLeader, None, sentence);
    }
    leader(trial).filter(|_| !trial.is_over())
}

fn highest_term<H>(trial: &GuestTestRun<H>) -> Term {
    trial.world.servers().iter().map(|server| server.node.term()).max().unwrap_or_default()
}

/// Whether the timeouts vary enough that lost elections may be bad luck. Servers that draw a timeout only once can
/// stay in step for any length of time.
fn can_lose_by_chance<H: GuestHost>(trial: &GuestTestRun<H>) -> bool {
    let timing = trial.timing();
    H::JUDGES_TIMERS && timing.spread_us() >= timing.scale_short(SPREAD_MIN_US)
}

/// Pauses a server's rivals until it has just begun an election that they can't contest.
fn give_head_start<H: GuestHost>(trial: &mut GuestTestRun<H>, favourite: ServerId) {
    let rivals: Vec<ServerId> = running(trial).map(|it| it.node.id()).filter(|id| *id != favourite).collect();
    // Each rival's timer runs out during the pause, which takes it one term further.
    let contested = highest_term(trial).next();

    for &server in &rivals {
        trial.act(Action::Pause { server });
    }
    let patience_us = trial.timing().scale_long(ELECTION_US);
    trial.wait(patience_us, |trial| trial.server(favourite).node.term() > contested);
    for server in rivals {
        trial.act(Action::Resume { server });
    }
}

/// How many leaders may try in turn. Heartbeats that pass their own test keep each follower from timing out at
/// least every second time, so each further server doubles the tries that one lasting leader can take.
fn count_tries<H: GuestHost>(trial: &GuestTestRun<H>) -> usize {
    let followers = trial.world.servers().len() - 1;
    if H::JUDGES_TIMERS { EXPECTED_LEADERS << followers } else { UNJUDGED_LEADERS_MAX }
}

/// Calls `goal` for one leader after another until it returns true, and returns that leader. Reports a stall
/// once bad luck can't explain that so many were lost.
pub fn with_a_leader<H: GuestHost>(
    trial: &mut GuestTestRun<H>,
    mut goal: impl FnMut(&mut GuestTestRun<H>, ServerId) -> bool,
) -> Option<ServerId> {
    let leaders_max = count_tries(trial);
    let mut last = None;
    for _ in 0..leaders_max {
        last = Some(elect_from(trial, Term(0))?);
        if last.is_some_and(|leader| goal(trial, leader)) {
            return last;
        }
    }

    let sentence = say!("verdict-leaders-lost", count = leaders_max).into();
    trial.fail(FindingSeverity::Stall, JudgeCheck::SendHeartbeats, last, sentence);
    None
}

/// Waits up to `for_us`, until `done` holds or the leader is deposed. Returns whether it still leads.
pub fn wait_while_leader<H: GuestHost>(
    trial: &mut GuestTestRun<H>,
    leader: ServerId,
    for_us: u64,
    mut done: impl FnMut(&GuestTestRun<H>) -> bool,
) -> bool {
    let term = trial.server(leader).node.term();
    let leads = |trial: &GuestTestRun<H>| {
        trial.server(leader).node.is_leader() && trial.server(leader).node.term() == term
    };
    trial.wait(for_us, |trial| !leads(trial) || done(trial));
    leads(trial) && !trial.is_over()
}

/// Checks that some leader stays leader for several election timeouts, and returns it.
pub fn keep_leader<H: GuestHost>(trial: &mut GuestTestRun<H>) -> Option<ServerId> {
    let for_us = trial.timing().scale_long(2 * SECOND_US);
    with_a_leader(trial, |trial, leader| wait_while_leader(trial, leader, for_us, |_| false))
}

/// Checks that a new command is committed on all running servers, and with `applies` also applied.
pub fn replicate(trial: &mut GuestTestRun, applies: bool) {
    replicate_with(trial, applies, propose);
}

/// Like [`replicate`], with another way to give the leader its command.
pub fn replicate_with(
    trial: &mut GuestTestRun,
    applies: bool,
    propose: fn(&mut GuestTestRun, ServerId) -> Option<Index>,
) {
    with_a_leader(trial, |trial, leader| {
        let Some(index) = propose(trial, leader) else { return false };

        let longest = trial.world.servers().iter().map(|server| server.node.log().last_index().0).max();
        let timing = trial.timing();
        let patience_us =
            timing.scale_long(2 * SECOND_US) + timing.scale_short(ENTRY_US) * longest.unwrap_or(0);
        let is_done = |trial: &GuestTestRun| {
            running(trial).all(|server| if applies { server.applied } else { server.node.commit() } >= index)
        };

        let stayed = wait_while_leader(trial, leader, patience_us, is_done);
        if stayed && !is_done(trial) {
            let (check, server, peer, what) = diagnose_stall(trial, leader, index);
            let sentence = say!("verdict-stall", seconds = patience_us.div_ceil(SECOND_US), what).into();
            let finding = GuestTestFinding::new(check, server, sentence);
            trial.fail_with(GuestTestFinding { kind: FindingSeverity::Stall, peer, ..finding });
        }
        stayed
    });
}

/// Gives the leader a new command, and waits for its index. `None` if the leader is deposed, or stalls.
pub fn propose(trial: &mut GuestTestRun, leader: ServerId) -> Option<Index> {
    let before = trial.server(leader).node.log().last_index();
    let op = Op::put("last", trial.actions.len().to_string());
    trial.act(Action::Propose { server: leader, op: op.clone() });

    let find_index = |trial: &GuestTestRun| {
        let log = trial.server(leader).node.log();
        (before.0 + 1..=log.last_index().0).map(Index).find(|index| {
            matches!(log.get(*index).map(|entry| &entry.payload), Some(Payload::Command(bytes))
                if KvCommand::decode(bytes).is_some_and(|command| command.op == op))
        })
    };
    let patience_us = trial.timing().scale_long(APPEND_US);
    if !wait_while_leader(trial, leader, patience_us, |trial| find_index(trial).is_some()) {
        return None;
    }

    let index = find_index(trial);
    if index.is_none() {
        let overdue = say!("verdict-hint-overdue", ms = patience_us / 1000);
        let sentence = with_hint(say!("verdict-command-not-appended", leader), overdue).into();
        trial.fail(FindingSeverity::Stall, JudgeCheck::AppendCommand, leader, sentence);
    }
    index
}

fn running<H>(trial: &GuestTestRun<H>) -> impl Iterator<Item = &Server> {
    trial.world.servers().iter().filter(|server| server.up)
}

/// Finds the first phase of replicating an entry that did not happen, the server responsible for it, and the
/// follower that a leader has neglected.
fn diagnose_stall(
    trial: &GuestTestRun,
    leader: ServerId,
    index: Index,
) -> (JudgeCheck, ServerId, Option<ServerId>, LocalizedText) {
    let (host, own) = (trial.host(), &trial.server(leader).node);
    let nodes = || running(trial).map(|server| &server.node);

    if let Some(behind) = nodes().find(|node| common_prefix(node.log(), own.log()) < index) {
        let id = behind.id();
        let logs = say!(
            "verdict-stall-log",
            server = id,
            log = terms(behind.log()),
            leader,
            leaders = terms(own.log())
        );
        return match host.servers.get(&leader) {
            None => {
                (JudgeCheck::AcceptMatchingEntries, id, None, with_hint(logs, say!("verdict-hint-reply")))
            }
            Some(server_state) if server_state.observed.term.refusing.contains(&id) => (
                JudgeCheck::RetryAfterMismatch,
                leader,
                Some(id),
                with_hint(logs, say!("verdict-hint-go-back", server = id, leader)),
            ),
            Some(_) => (
                JudgeCheck::SendNewEntries,
                leader,
                Some(id),
                with_hint(logs, say!("verdict-hint-send", leader, server = id)),
            ),
        };
    }

    let uncounted = host.servers.get(&leader).and_then(|server_state| {
        let is_low = |(peer, matched): &(&ServerId, &i64)| {
            **matched < server_state.observed.acknowledged(**peer).0 as i64
        };
        server_state.state.matched.iter().find(is_low).filter(|_| own.commit() < index)
    });
    if let Some((peer, matched)) = uncounted {
        let what = say!("verdict-stall-match", leader, peer = *peer, matched = matched.to_string(), index);
        return (JudgeCheck::RaiseMatchIndex, leader, Some(*peer), what);
    }

    if own.commit() < index {
        let what = say!(
            "verdict-stall-commit",
            leader,
            commit = own.commit(),
            index,
            names = all(nodes().map(|node| node.id()))
        );
        return (JudgeCheck::CommitOnMajority, leader, None, what);
    }

    if let Some(behind) = nodes().find(|node| node.commit() < index) {
        let (id, commit) = (behind.id(), behind.commit());
        return match host
            .servers
            .get(&id)
            .map(|server_state| server_state.observed.term.leader_commit)
            .filter(|leader_commit| *leader_commit >= index)
        {
            Some(leader_commit) => (
                JudgeCheck::FollowLeaderCommit,
                id,
                None,
                say!("verdict-stall-follower-commit", server = id, commit, index, told = leader_commit),
            ),
            None => (
                JudgeCheck::SendCommitIndex,
                leader,
                Some(id),
                say!("verdict-stall-leader-commit", leader, server = id, index),
            ),
        };
    }

    let late = running(trial).min_by_key(|server| server.applied).unwrap_or(trial.server(leader));
    let (id, applied) = (late.node.id(), late.applied);
    (
        JudgeCheck::ApplyCommitted,
        id,
        None,
        say!("verdict-stall-apply", server = id, applied, commit = late.node.commit()),
    )
}

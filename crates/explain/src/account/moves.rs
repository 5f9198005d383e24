//! A move is a command such as `elect` or `replicate`, which delivers many messages while time is stopped. Its account
//! has what the servers did, in order, and then what is left undone.

use super::cluster::Cluster;
use super::deed::{Ballot, Deed, Replication};
use super::round::{Round, Topic};
use super::rounds::Account;
use super::scene::Ending;
use super::shortfall::{Aim, Holdup, Shortfall, list_shortfalls};
use std::sync::Arc;
use wavetank_raft::RoleName;
use wavetank_sim::{Action, Event, EventKind};
use wavetank_timeline::Run;

/// Returns the rounds of the move that began with event number `since`, and has just ended.
pub fn list_move_rounds(run: &Run, since: u64, aim: Aim) -> Vec<Round> {
    let position = run.events().partition_point(|event| event.id.0 < since);
    let mut account = Account::before(run, position);
    account.selector.is_move = aim != Aim::Messages;
    // The action that drops a message says all there is to say.
    let is_echo = |event: &Event| aim == Aim::Messages && matches!(event.what, EventKind::Dropped { .. });
    for event in run.events().range(position..).filter(|event| !is_echo(event)) {
        account.read(event, run);
    }

    let Account { mut rounds, selector, trace } = account;
    rounds.retain(|round| match round.topic {
        // A leader may have to go back through its whole log.
        Topic::Deed(Deed::RejectsLog { .. }) => !round.is_routine,
        _ => !matches!(round.last().what, EventKind::Acted { action: Action::Manual { .. }, .. }),
    });

    let duplicate = selector.scene.find_duplicate(&selector.cluster, run).filter(|_| selector.is_sound);
    let ending = duplicate.map(|outcome| Topic::Ending(Ending { outcome: Some(outcome), open: None }));
    let shortfalls = list_shortfalls(aim, &trace, rounds.is_empty(), run).into_iter().map(Topic::Shortfall);
    let cluster = Arc::new(Cluster::of_run(run));
    rounds.extend(ending.into_iter().chain(shortfalls).filter_map(|topic| {
        Some(Round {
            events: vec![Arc::clone(run.events().back()?)],
            topic,
            is_routine: false,
            is_sound: selector.is_sound,
            is_in_move: true,
            cluster: Some(Arc::clone(&cluster)),
        })
    }));
    rounds
}

/// Returns the round that says what has come of a move, and another that explains or continues it.
pub fn find_move_point(rounds: &[Round]) -> Option<(&Round, Option<&Round>)> {
    let weightiest = rounds.iter().enumerate().max_by_key(|(_, round)| weigh(round))?;
    let (place, point) = if weigh(weightiest.1) == Weight::Step { (0, &rounds[0]) } else { weightiest };
    let (earlier, later) = (&rounds[..place], &rounds[place + 1..]);
    let is_absence = |round: &&Round| matches!(round.topic, Topic::Shortfall(Shortfall::Absent { .. }));
    let second = match (point.topic, weigh(point)) {
        (
            Topic::Shortfall(
                Shortfall::NotElected { .. }
                | Shortfall::Uncommitted { why: Holdup::Minority(_) | Holdup::Unacknowledged(_), .. },
            ),
            _,
        ) => {
            // A refusal in an earlier attempt hasn't decided anything.
            let mut last_attempt =
                earlier.iter().rev().take_while(|it| !matches!(it.topic, Topic::Timeout(_)));
            last_attempt.find(|it| is_refusal(it)).or(earlier.iter().find(is_absence))
        }
        // Its own detail gives the reason.
        (Topic::Shortfall(_) | Topic::Ending(_), _) | (_, Weight::Repair) => None,
        _ => later.iter().find(|round| weigh(round) > Weight::Step),
    };
    Some((point, second))
}

/// How well a round sums up its move.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Weight {
    Step,
    Consequence,
    Entry,
    Commit,
    Repair,
    Verdict,
}

fn weigh(round: &Round) -> Weight {
    match round.topic {
        Topic::Shortfall(Shortfall::NotElected { .. } | Shortfall::Forgotten { .. }) | Topic::Ending(_) => {
            Weight::Verdict
        }
        Topic::Shortfall(Shortfall::Uncommitted { .. }) => Weight::Consequence,
        topic if topic.is_state() => Weight::Step,
        _ => match Deed::of(round.last()) {
            Some(Deed::Wins | Deed::Yields(RoleName::Leader)) => Weight::Verdict,
            Some(Deed::Installs(_) | Deed::Replicates(Replication { deleted: Some(_), .. })) => {
                Weight::Repair
            }
            Some(Deed::Commits(_)) => Weight::Commit,
            Some(Deed::Appends(_) | Deed::Replicates(Replication { stored: Some(_), .. })) => Weight::Entry,
            Some(Deed::Finishes | Deed::Replicates(_)) => Weight::Consequence,
            _ => Weight::Step,
        },
    }
}

fn is_refusal(round: &Round) -> bool {
    matches!(round.topic, Topic::Deed(Deed::Votes(Ballot { denial: Some(_), .. }) | Deed::RejectsTerm { .. }))
}

//! The caption of a single move: what it did, and why.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_game::{Card, GameMove, Hand, MoveOutcome, Payment, Turn};

/// A headline and its detail.
pub type Caption = [LocalizedText; 2];

pub fn tell_turn(turn: &Turn, hand: Hand) -> Caption {
    let actor = turn.played.actor();
    let target = turn.played.target();
    match (turn.outcome, turn.played) {
        (MoveOutcome::NotLeader, _) => [say!("game-not-leader", actor), say!("game-not-leader-more")],
        (MoveOutcome::Deposed, _) => [say!("game-deposed", actor, target), say!("game-deposed-more", actor)],
        (MoveOutcome::Forgotten, _) => {
            [say!("game-forgotten", target), say!("game-forgotten-more", actor, target)]
        }
        (MoveOutcome::ShorterLog, _) => tell_refusal(turn, "shorter"),
        (MoveOutcome::OlderLog, _) => tell_refusal(turn, "older"),
        (MoveOutcome::Done, GameMove::Pay(_)) => {
            let payment = turn.added().first().map(|it| it.name().to_string()).unwrap_or_default();
            let fate = match turn.confirmed() {
                [_, ..] => "confirmed",
                [] if hand.has(Card::Majority) => "waits",
                // The leader's committed entries were overwritten, and its commitIndex stayed.
                [] => "taken",
            };
            [say!("game-paid", actor, payment), say!("game-paid-more", fate)]
        }
        (MoveOutcome::Done, GameMove::Copy(..)) => [tell_copy(turn), explain_copy(turn, hand)],
        (MoveOutcome::Done, GameMove::Elect(..)) => [tell_election(turn), explain_vote(turn, hand)],
        (MoveOutcome::Done, GameMove::Restart(_)) => tell_restart(turn),
    }
}

/// A candidate that has missed a term has to learn about it first, so its own term jumps.
fn tell_election(turn: &Turn) -> LocalizedText {
    let actor = turn.played.actor();
    let term = turn.after.server(actor).term.0;
    let retried = term > turn.before.server(actor).term.0 + 1;
    say!("game-elected", retried, actor, target = turn.played.target(), term, missed = term - 1)
}

/// Gives the voter's reason if it had a log to defend.
pub fn explain_vote(turn: &Turn, hand: Hand) -> LocalizedText {
    let actor = turn.played.actor();
    let target = turn.played.target();
    let [theirs, own] = [actor, target].map(|id| turn.after.server(id).log.last());
    let old_leader = turn.after.servers.iter().find(|it| it.leads && it.id != actor);
    match (theirs.zip(own), old_leader) {
        (Some((theirs, own)), _) if hand.has(Card::Newer) && theirs.term > own.term => {
            say!("game-vote-newer", target, theirs = theirs.name(), own = own.name())
        }
        (Some(_), _) if hand.has(Card::Longer) || hand.has(Card::Newer) => {
            say!("game-vote-equal", actor, target, length = hand.has(Card::Longer))
        }
        (_, Some(old)) => say!("game-old-leader", server = old.id),
        (_, None) => say!("game-elected-more"),
    }
}

fn tell_refusal(turn: &Turn, why: &'static str) -> Caption {
    let actor = turn.played.actor();
    let target = turn.played.target();
    let why = if turn.after.server(actor).log.is_empty() { "empty" } else { why };
    let outdated = turn.after.servers.iter().find(|it| it.leads && !turn.before.is_outdated(it.id));
    let more = if turn.before.server(target).leads {
        say!("game-unseated", target)
    } else if let Some(leader) = outdated {
        say!("game-outdated", leader = leader.id)
    } else {
        say!("game-refused-more", actor)
    };
    [say!("game-refused", actor, target, why), more]
}

/// Returns the erased payment that matters most: one that has vanished, or else a confirmed one.
pub fn find_erased(turn: &Turn) -> Option<Payment> {
    let confirmed = turn.erased().iter().find(|it| turn.after.receipts.contains(it));
    turn.after.find_vanished().or(confirmed.or(turn.erased().first()).copied())
}

fn explain_erasure(turn: &Turn, erased: Payment) -> LocalizedText {
    let payment = erased.name();
    match turn.after.holders(erased) {
        _ if !turn.after.receipts.contains(&erased) => say!("game-unconfirmed", payment),
        servers if servers.is_empty() => say!("game-last-copy", payment),
        servers => say!("game-still-on", payment, servers),
    }
}

fn tell_copy(turn: &Turn) -> LocalizedText {
    let actor = turn.played.actor();
    let target = turn.played.target();
    match find_erased(turn) {
        Some(erased) => say!("game-overwrote", actor, target, payment = erased.name()),
        None if turn.added().is_empty() => say!("game-nothing-to-copy", actor, target),
        None => say!("game-copied", actor, target),
    }
}

fn explain_copy(turn: &Turn, hand: Hand) -> LocalizedText {
    let leader = turn.after.server(turn.played.actor());
    let follower = turn.after.server(turn.played.target());
    let is_confirmed = |payment: &Payment| turn.after.receipts.contains(payment);
    let is_withheld = |it: &&Payment| hand.has(Card::Fresh) && !is_confirmed(it) && it.term < leader.term;

    if let Some(erased) = find_erased(turn).filter(is_confirmed) {
        explain_erasure(turn, erased)
    } else if let [first, between @ .., last] = turn.confirmed() {
        say!("game-confirmed-together", first = first.name(), last = last.name(), between = between.len())
    } else if let [payment] = turn.confirmed() {
        say!("game-confirmed", payment = payment.name())
    } else if let Some(payment) = leader.log.last().filter(is_withheld) {
        say!("game-withheld", payment = payment.name())
    } else if let Some(erased) = find_erased(turn) {
        explain_erasure(turn, erased)
    } else if let Some(extra) = follower.log.get(leader.log.len()) {
        say!("game-extra-stays", payment = extra.name())
    } else if turn.before.server(follower.id).leads {
        say!("game-steps-down", server = follower.id)
    } else {
        say!("game-logs-equal", empty = leader.log.is_empty())
    }
}

fn tell_restart(turn: &Turn) -> Caption {
    let before = turn.before.server(turn.played.actor());
    let actor = before.id;
    match find_erased(turn) {
        Some(erased) => [say!("game-restarted", actor, log = "lost"), explain_erasure(turn, erased)],
        None => [
            say!("game-restarted", actor, log = if before.log.is_empty() { "empty" } else { "kept" }),
            say!("game-restarted-more", led = before.leads),
        ],
    }
}

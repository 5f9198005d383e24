//! Finds a way to win from any position. It tries the known attack from each of its moves on, with the servers in every
//! order, and keeps the shortest that works on the simulator.
//!
//! What is left of an attack after its first move is tried too, so each hint that is followed leaves a shorter way.

use super::board::{Board, MOVES_MAX, MoveOutcome};
use super::cards::{Card, Hand};
use super::moves::{GameMove, list_servers};
use super::position::Payment;
use wavetank_raft::ServerId;

/// What may have to come before a trap: an election, or also making all logs equal.
const PREPARATIONS: [&str; 2] = ["e12", "e12p1c12c13"];

/// The easiest way to beat a hand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Weakness {
    /// A payment is only in the leader's memory.
    OneMemory,
    /// A majority has a payment, but only in memory.
    TwoMemories,
    /// A payment is on one disk only.
    OneCopy,
    /// Any log can win an election.
    AnyLeader,
    /// A log can win although its last entry is from a lower term.
    OldLeader,
    /// A log can win although it is shorter.
    ShortLeader,
    /// A leader commits an entry from an earlier term by counting its copies.
    Figure8,
}

impl Weakness {
    /// Returns `None` for Raft.
    pub fn of(hand: Hand) -> Option<Weakness> {
        Some(match Card::ALL.map(|card| hand.has(card)) {
            [false, false, ..] => Weakness::OneMemory,
            [false, true, ..] => Weakness::TwoMemories,
            [true, false, ..] => Weakness::OneCopy,
            [true, true, false, false, _] => Weakness::AnyLeader,
            [true, true, true, false, _] => Weakness::OldLeader,
            [true, true, false, true, _] => Weakness::ShortLeader,
            [true, true, true, true, false] => Weakness::Figure8,
            [true, true, true, true, true] => return None,
        })
    }

    /// Whether the plainest way to confirm a payment leaves it safe.
    pub fn needs_trap(self) -> bool {
        matches!(self, Weakness::OldLeader | Weakness::ShortLeader | Weakness::Figure8)
    }

    /// The moves from the start after which a confirmed payment can be erased.
    pub fn trap(self) -> Vec<GameMove> {
        GameMove::parse_all(self.trap_text()).unwrap_or_default()
    }

    fn trap_text(self) -> &'static str {
        match self {
            Weakness::OneMemory | Weakness::OneCopy => "p1",
            Weakness::TwoMemories | Weakness::AnyLeader => "p1c12",
            Weakness::OldLeader => "p1e23p2c23",
            Weakness::ShortLeader => "p1c13p1c12",
            Weakness::Figure8 => "p1e23p2e13c13",
        }
    }
}

/// Returns moves that win from here, or `None` if too few moves are left. Against Raft, they lead to an election that is
/// lost for lack of a confirmed payment.
pub fn find_attack(board: &Board) -> Option<Vec<GameMove>> {
    let trap = Weakness::of(board.hand()).unwrap_or(Weakness::AnyLeader).trap_text();
    let mut best = None;
    let mut length_max = MOVES_MAX;
    for line in list_lines(trap) {
        if board.turns().len() + line.len() >= length_max {
            continue;
        }
        for end in play_all(board, &line).iter().flat_map(list_endings) {
            if end.turns().len() <= length_max {
                length_max = end.turns().len().saturating_sub(1);
                best = Some(end.moves().split_off(board.turns().len()));
            }
        }
    }
    best
}

/// Of the confirmed payments for which the trap is set, returns the one that the fewest moves erase.
pub fn find_exposed(board: &Board) -> Option<Payment> {
    let mut ends = list_endings(board);
    ends.sort_by_key(|end| end.turns().len());
    ends.iter().filter_map(|end| end.state().find_vanished()).find(|it| board.state().receipts.contains(it))
}

/// Whether no moves at all can erase a confirmed payment. If this is `false`, there may or may not be an attack.
///
/// Only a leader without the payment can overwrite it. A log that has the payment never gets shorter than that, nor ends in
/// a lower term. So if even such a log would deny the one server without it, that server can never be elected.
pub fn is_safe(board: &Board, payment: Payment) -> bool {
    let hand = board.hand();
    let rank = |last: Option<&Payment>| {
        let term = last.map(|it| it.term).filter(|_| hand.has(Card::Newer));
        (term, last.map(|it| it.index).filter(|_| hand.has(Card::Longer)))
    };
    let others = Vec::from_iter(board.state().servers.iter().filter(|it| !it.log.contains(&payment)));
    hand.has(Card::Disk)
        && match others[..] {
            [] => true,
            [other] => !other.leads && rank(other.log.last()) < rank(Some(&payment)),
            _ => false,
        }
}

/// Lists each candidate with each voter.
fn list_pairs() -> impl Iterator<Item = (ServerId, ServerId)> {
    list_servers()
        .flat_map(|one| list_servers().filter(move |other| *other != one).map(move |other| (one, other)))
}

/// Lists every tail of the prepared trap, for each order of the servers.
fn list_lines(trap: &str) -> Vec<Vec<GameMove>> {
    let mut lines = Vec::new();
    for (first, second) in list_pairs() {
        let third = list_servers().filter(|id| *id != first && *id != second);
        let order = Vec::from_iter([first, second].into_iter().chain(third));
        for moves in PREPARATIONS.iter().filter_map(|it| GameMove::parse_for(&[it, trap].concat(), &order)) {
            for tail in (0..=moves.len()).rev().map(|from| moves[from..].to_vec()) {
                if !lines.contains(&tail) {
                    lines.push(tail);
                }
            }
        }
    }
    lines
}

/// Returns the board after these moves, unless one of them fails or does nothing.
fn play_all(board: &Board, moves: &[GameMove]) -> Option<Board> {
    let mut board = board.clone();
    let works = |next: &GameMove| {
        board.is_won() || {
            let turn = board.play(*next);
            turn.outcome == MoveOutcome::Done && !turn.is_idle()
        }
    };
    moves.iter().all(works).then_some(board)
}

/// Lists the ways to finish an attack whose trap is set.
fn list_endings(board: &Board) -> Vec<Board> {
    let state = board.state();
    let mut ends = Vec::new();
    if !board.hand().has(Card::Disk) {
        let forget =
            |payment: &Payment| Vec::from_iter(state.holders(*payment).iter().map(GameMove::Restart));
        ends.extend(state.receipts.iter().filter_map(|payment| play_all(board, &forget(payment))));
    }

    for (candidate, voter) in list_pairs().filter(|(candidate, _)| state.find_missing(*candidate).is_some()) {
        let mut elected = board.clone();
        elected.play(GameMove::Elect(candidate, voter));
        if board.hand().is_complete() {
            ends.push(elected);
        } else {
            let prepared = elect_after_paying(board, candidate, voter);
            let leaders = [board, &elected].into_iter().chain(&prepared);
            ends.extend(leaders.filter_map(|board| overwrite(board, candidate)));
        }
    }
    ends
}

/// An outdated leader still takes payments, which can make its log long or new enough to win a vote.
fn elect_after_paying(board: &Board, candidate: ServerId, voter: ServerId) -> Option<Board> {
    let [own, theirs] = [candidate, voter].map(|id| board.state().server(id).log.len());
    let mut moves = vec![GameMove::Pay(candidate); theirs.saturating_sub(own).max(1)];
    moves.push(GameMove::Elect(candidate, voter));
    play_all(board, &moves)
}

/// Has a leader put another payment in the place of a confirmed one that it lacks, and copy that (§5.3).
fn overwrite(board: &Board, leader: ServerId) -> Option<Board> {
    let state = board.state();
    let payment = state.find_missing(leader)?;
    let gap = (payment.index.0 as usize).saturating_sub(state.server(leader).log.len());
    let mut moves = vec![GameMove::Pay(leader); gap];
    moves.extend(state.holders(payment).iter().map(|holder| GameMove::Copy(leader, holder)));
    play_all(board, &moves).filter(Board::is_won)
}

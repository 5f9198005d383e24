//! One attempt: plays moves on the simulator, and records what came of each.

use super::cards::{Card, Hand};
use super::moves::{GameMove, SERVERS};
use super::position::{BankServer, BankState, Payment};
use std::rc::Rc;
use wavetank_console::rounds::RoundCommand;
use wavetank_raft::{Index, Node, ServerId};
use wavetank_sim::kv::Op;
use wavetank_sim::{Action, Setup};
use wavetank_timeline::{Run, StartState};

/// The most moves of one attempt.
pub const MOVES_MAX: usize = 99;
const START: &str = "S1:L1 v1 / S2:F1 v1 / S3:F1 v1";

/// Whether a move had its effect, and if not, why.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MoveOutcome {
    /// The move had its effect.
    Done,
    /// Only a leader takes payments and copies them.
    NotLeader,
    /// The follower has a later term, so the leader steps down (§5.1).
    Deposed,
    /// The follower has forgotten entries that it acknowledged, and its leader never sends those again.
    Forgotten,
    /// The voter refuses the candidate's log (§5.4.1).
    ShorterLog,
    /// The same, because the candidate's last entry is from a lower term.
    OlderLog,
}

/// A move that was played.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Turn {
    /// The player's move.
    pub played: GameMove,
    /// Whether it had its effect.
    pub outcome: MoveOutcome,
    /// The bank before the move.
    pub before: Rc<BankState>,
    /// The bank after the move.
    pub after: Rc<BankState>,
}

impl Turn {
    /// Whether the move changed nothing.
    pub fn is_idle(&self) -> bool {
        self.before == self.after
    }

    /// Returns the payments that this move confirmed.
    pub fn confirmed(&self) -> &[Payment] {
        &self.after.receipts[self.before.receipts.len()..]
    }

    /// The payments that have left the target's log. A move changes no other log.
    pub fn erased(&self) -> &[Payment] {
        &self.before.server(self.played.target()).log[self.count_kept()..]
    }

    /// The payments that are new in the target's log.
    pub fn added(&self) -> &[Payment] {
        &self.after.server(self.played.target()).log[self.count_kept()..]
    }

    fn count_kept(&self) -> usize {
        let [old, new] = [&self.before, &self.after].map(|state| &state.server(self.played.target()).log);
        old.iter().zip(new).take_while(|(old, new)| old == new).count()
    }
}

/// One round of the game: a cluster with some of Raft's rules, and the moves so far.
#[derive(Clone)]
pub struct Board {
    hand: Hand,
    run: Run,
    payments: Vec<Payment>,
    start: Rc<BankState>,
    turns: Vec<Turn>,
}

impl Board {
    /// Empty logs, with S1 as the leader and time stopped.
    pub fn new(hand: Hand) -> Board {
        let setup = Setup { rules_off: hand.rules(), ..Setup::new(SERVERS, 1) };
        let run =
            Run::from_start(&setup, StartState::State(START.into())).expect("the start is a valid state");
        let mut board = Board { hand, run, payments: Vec::new(), start: Rc::default(), turns: Vec::new() };
        board.act(Action::Manual { on: true });
        board.play_round(&RoundCommand::DropAll);
        board.start = Rc::new(BankState { servers: board.read_servers(), receipts: Vec::new() });
        board
    }

    /// Plays moves until a confirmed payment has vanished. One that fails does not end the replay.
    pub fn replay(hand: Hand, moves: &[GameMove]) -> Board {
        let mut board = Board::new(hand);
        for next in moves {
            if !board.is_won() {
                board.play(*next);
            }
        }
        board
    }

    /// Returns the rules that are in force.
    pub fn hand(&self) -> Hand {
        self.hand
    }

    /// Returns the simulated run behind the board.
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// Returns the moves so far with their results.
    pub fn turns(&self) -> &[Turn] {
        &self.turns
    }

    /// Returns the moves so far.
    pub fn moves(&self) -> Vec<GameMove> {
        self.turns.iter().map(|turn| turn.played).collect()
    }

    /// Returns the bank as it is now.
    pub fn state(&self) -> &Rc<BankState> {
        self.state_after(self.turns.len())
    }

    /// Returns the bank as it was after this many moves.
    pub fn state_after(&self, moves: usize) -> &Rc<BankState> {
        self.turns.iter().take(moves).next_back().map_or(&self.start, |turn| &turn.after)
    }

    /// Whether a confirmed payment has vanished.
    pub fn is_won(&self) -> bool {
        self.state().find_vanished().is_some()
    }

    /// Returns the move that confirmed the payment which has vanished, counted from 1.
    pub fn find_lost_receipt(&self) -> Option<usize> {
        let payment = self.state().find_vanished()?;
        self.turns.iter().position(|turn| turn.confirmed().contains(&payment)).map(|at| at + 1)
    }

    /// Returns the move that completes Figure 8, counted from 1: although voters compare logs as Raft does, a server
    /// without a confirmed payment is elected.
    pub fn find_fatal_vote(&self) -> Option<usize> {
        let is_fatal = |turn: &Turn| match (turn.played, turn.outcome) {
            (GameMove::Elect(candidate, _), MoveOutcome::Done) => {
                turn.after.find_missing(candidate).is_some()
            }
            _ => false,
        };
        let is_last_round = self.hand.list_offered() == [Card::Fresh];
        self.turns.iter().position(is_fatal).filter(|_| is_last_round).map(|at| at + 1)
    }

    /// Returns the payment with this number, if a leader took it.
    pub fn find_payment(&self, number: usize) -> Option<Payment> {
        self.payments.iter().copied().find(|payment| payment.number == number)
    }

    /// Plays a move. All messages other than its request and reply are lost.
    pub fn play(&mut self, played: GameMove) -> Turn {
        let before = Rc::clone(self.state());
        let actor = played.actor();
        let commit = self.node(actor).commit();
        let outcome = match played {
            GameMove::Pay(_) | GameMove::Copy(..) if !self.node(actor).is_leader() => MoveOutcome::NotLeader,
            GameMove::Pay(leader) => self.pay(leader),
            GameMove::Copy(leader, follower) => self.copy(leader, follower),
            GameMove::Elect(candidate, voter) => self.elect(candidate, voter),
            GameMove::Restart(server) => self.restart(server),
        };
        self.play_round(&RoundCommand::DropAll);

        let servers = self.read_servers();
        let committed = commit.next()..=self.node(actor).commit();
        let is_new = |it: &&Payment| committed.contains(&it.index) && !before.receipts.contains(it);
        let confirmed = servers[actor.slot()].log.iter().filter(is_new);
        let receipts = before.receipts.iter().chain(confirmed).copied().collect();

        let turn = Turn { played, outcome, before, after: Rc::new(BankState { servers, receipts }) };
        self.turns.push(turn.clone());
        turn
    }

    fn pay(&mut self, server: ServerId) -> MoveOutcome {
        let number = self.turns.iter().filter(|turn| matches!(turn.played, GameMove::Pay(_))).count();
        let node = self.node(server);
        let payment = Payment { number, index: node.log().last_index().next(), term: node.term() };
        self.payments.push(payment);
        self.act(Action::Propose { server, op: Op::Submit { text: payment.name().into() } });
        MoveOutcome::Done
    }

    fn copy(&mut self, leader: ServerId, follower: ServerId) -> MoveOutcome {
        self.play_round(&RoundCommand::Replicate {
            leader: leader.into(),
            followers: Some(vec![follower.into()]),
            up_to: None,
            is_unanswered: false,
            is_unconfirmed: false,
        });
        if !self.node(leader).is_leader() {
            MoveOutcome::Deposed
        } else if self.read_log(follower).starts_with(&self.read_log(leader)) {
            MoveOutcome::Done
        } else {
            MoveOutcome::Forgotten
        }
    }

    fn elect(&mut self, candidate: ServerId, voter: ServerId) -> MoveOutcome {
        self.play_round(&RoundCommand::Elect {
            candidate: candidate.into(),
            voters: Some(vec![voter.into()]),
        });
        // The round tries again if only the term is in the way, so a refusal is about the log.
        let ends_older = self.node(candidate).log().last_term() < self.node(voter).log().last_term();
        if self.node(candidate).is_leader() {
            MoveOutcome::Done
        } else if ends_older && self.hand.has(Card::Newer) {
            MoveOutcome::OlderLog
        } else {
            MoveOutcome::ShorterLog
        }
    }

    fn restart(&mut self, server: ServerId) -> MoveOutcome {
        self.act(Action::crash(server));
        self.act(Action::Restart { server });
        MoveOutcome::Done
    }

    /// Applies an action, and completes its disk writes.
    fn act(&mut self, action: Action) {
        let result = self.run.act(action);
        debug_assert!(result.is_ok(), "every server runs between two moves: {result:?}");
        self.run.run_until(self.run.world().now_us());
    }

    fn play_round(&mut self, round: &RoundCommand) {
        let result = round.play_on(&mut self.run);
        debug_assert!(result.is_ok(), "every server runs between two moves: {result:?}");
    }

    fn node(&self, id: ServerId) -> &Node {
        &self.run.world().servers()[id.slot()].node
    }

    /// Each term has one leader whatever the hand, so an index and a term name one payment.
    fn read_log(&self, id: ServerId) -> Vec<Payment> {
        let entries = (1..).map(Index).zip(self.node(id).log().iter().map(|entry| entry.term));
        entries
            .filter_map(|key| self.payments.iter().copied().find(|it| (it.index, it.term) == key))
            .collect()
    }

    fn read_servers(&self) -> Vec<BankServer> {
        let read = |id| {
            let node = self.node(id);
            BankServer { id, term: node.term(), leads: node.is_leader(), log: self.read_log(id) }
        };
        self.run.world().ids().map(read).collect()
    }
}

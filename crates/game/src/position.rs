//! What the player sees between two moves: three logs, and the receipts.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, ServerId, ServerSet, Term};

/// The prices of the goods that the catalogue names. They rise by one each time that the list repeats.
const PRICES: [usize; 6] = [50, 80, 20, 30, 60, 10];

/// A log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Payment {
    /// How many payments were tried before it. Unlike its index and term, this stays the same in a replay.
    pub number: usize,
    /// The entry's index.
    pub index: Index,
    /// The entry's term.
    pub term: Term,
}

impl Payment {
    /// Returns what was bought, with its price.
    pub fn name(self) -> LocalizedText {
        let item = self.number % PRICES.len();
        say!("game-payment", item, price = PRICES[item] + self.number / PRICES.len())
    }
}

/// A server, as far as the game shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BankServer {
    /// Its name.
    pub id: ServerId,
    /// Its current term.
    pub term: Term,
    /// Whether it thinks that it is the leader.
    pub leads: bool,
    /// Its entries.
    pub log: Vec<Payment>,
}

/// The whole bank at one moment.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct BankState {
    /// The servers, in the order of their names.
    pub servers: Vec<BankServer>,
    /// The payments that a leader has committed, in that order. With a rule missing, two may have the same index.
    pub receipts: Vec<Payment>,
}

impl BankState {
    /// Returns one of the bank's servers.
    pub fn server(&self, id: ServerId) -> &BankServer {
        &self.servers[id.slot()]
    }

    /// Whether another server is in a later term.
    pub fn is_outdated(&self, id: ServerId) -> bool {
        self.servers.iter().any(|other| other.term > self.server(id).term)
    }

    /// Returns the servers whose logs have a payment.
    pub fn holders(&self, payment: Payment) -> ServerSet {
        self.servers.iter().filter(|server| server.log.contains(&payment)).map(|server| server.id).collect()
    }

    /// Returns a confirmed payment that no log has, which wins the round.
    pub fn find_vanished(&self) -> Option<Payment> {
        self.receipts.iter().copied().find(|payment| self.holders(*payment).is_empty())
    }

    /// Returns the first confirmed payment that a server lacks.
    pub fn find_missing(&self, id: ServerId) -> Option<Payment> {
        self.receipts.iter().copied().find(|payment| !self.holders(*payment).contains(id))
    }
}

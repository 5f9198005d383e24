//! Recognises the log lines in which servers say why they start an election, step down or refuse a vote.
//!
//! Readers keep such a line verbatim as a [`What::Remark`]. The list of key events attaches it to the event
//! that it explains.

use super::account::{Account, Fact, System, What};
use crate::i18n::{Said, say};

/// The event that is expected to follow a logged reason.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Consequence {
    Election,
    SteppingDown,
    Refusal,
    /// No later log line is expected.
    None,
}

/// A reason that servers log: its phrase in lower case, its variant of the message `foreign-cause`, and its
/// consequence.
pub(super) struct KnownCause(pub(super) &'static str, &'static str, pub(super) Consequence);

/// The phrases of hashicorp/raft (`raft.go`, `replication.go`), etcd's Raft (`raft.go`, `node.go`) and NATS
/// (`raft.go`). The first match wins, so more specific phrases come first.
pub(super) static CAUSES: [KnownCause; 20] = [
    KnownCause("not triggering a leader election", "noVoter", Consequence::None),
    KnownCause("not part of stable configuration, aborting election", "noVoter", Consequence::None),
    KnownCause("no known peers, aborting election", "noPeers", Consequence::None),
    KnownCause("heartbeat timeout ", "heartbeat", Consequence::Election),
    KnownCause("election timeout reached", "election", Consequence::Election),
    KnownCause("pre-vote campaign failed", "preVote", Consequence::None),
    KnownCause("failed to contact quorum of nodes", "quorum", Consequence::SteppingDown),
    KnownCause("has newer term, stopping replication", "term", Consequence::SteppingDown),
    KnownCause("lost leadership because received a requestvote", "term", Consequence::SteppingDown),
    KnownCause("newer term discovered, fallback to follower", "term", Consequence::SteppingDown),
    KnownCause("new leader elected, stepping down", "leader", Consequence::SteppingDown),
    KnownCause("since we have a leader", "refusesLease", Consequence::None),
    KnownCause("since our last term is greater", "refusesLog", Consequence::None),
    KnownCause("since our last index is greater", "refusesLog", Consequence::None),
    KnownCause("stepped down to follower since quorum is not active", "quorum", Consequence::SteppingDown),
    KnownCause("message with higher term from", "term", Consequence::SteppingDown),
    KnownCause("lease is not expired", "lease", Consequence::Refusal),
    KnownCause("received msgtimeoutnow from", "transfer", Consequence::Election),
    KnownCause(" lost leader ", "lost", Consequence::None),
    KnownCause("stepping down from leader, detected higher term", "term", Consequence::SteppingDown),
];

/// The start of the remark that a hashicorp/raft server tries to win an election. The term follows, if it is
/// known.
pub(super) const ATTEMPT: &str = "entering candidate state";
/// The remarks that a server becomes a leader or a follower in an unknown term.
pub(super) const LEADS: &str = "entering leader state";
pub(super) const FOLLOWS: &str = "entering follower state";

impl KnownCause {
    /// Finds the known cause that a log message states.
    pub(super) fn of(sentence: &str) -> Option<&'static KnownCause> {
        let sentence = sentence.to_ascii_lowercase();
        CAUSES.iter().find(|cause| sentence.contains(cause.0))
    }

    /// Whether the cause is merely a peer's higher term, which every follower sees in every election.
    pub(super) fn is_higher_term(&self) -> bool {
        self.1 == "term"
    }

    /// Describes the cause as a clause, naming the peer that the log message `words` mentions.
    pub(super) fn said(&self, account: &Account, words: &str) -> Said {
        let after = [" from ", " lost leader ", ": peer=", "peer {Voter "];
        let peer = after.iter().find_map(|mark| words.split_once(mark)?.1.split([' ', ',']).next());
        let peer = peer.map(|peer| peer.trim_matches('"')).filter(|peer| !["", "leader"].contains(peer));
        let known =
            |id| account.servers.iter().find(|server| server.id == id).map(|server| server.name.as_str());
        let name = peer.map(|peer| known(peer).unwrap_or(peer)).unwrap_or_default();

        say!(
            "foreign-cause",
            cause = self.1,
            has_peer = peer.is_some(),
            peer = crate::spelling::printable(name).as_ref()
        )
    }
}

/// Returns the text of a remark that a server logged. Returns `None` for a tester's remarks and for other
/// facts.
pub(super) fn own_words<'a>(account: &Account, fact: &'a Fact) -> Option<&'a str> {
    match &fact.what {
        What::Remark { text } if account.system_of(fact) != System::Tester => Some(text),
        _ => None,
    }
}

//! Recognises the log lines in which servers say why they start an election, step down or refuse a vote.
//!
//! Readers keep such a line verbatim as a [`LogFactKind::Remark`]. The list of key events attaches it to the event
//! that it explains.

use super::cluster_log::{ImportedClusterLog, ImportedLogFormat, LogFact, LogFactKind};
use crate::i18n::{LocalizedText, say};

/// The event that is expected to follow a logged reason.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ExpectedEventAfterCause {
    Election,
    SteppingDown,
    Refusal,
    /// No later log line is expected.
    None,
}

/// A reason that servers log: its phrase in lower case, its variant of the message `foreign-cause`, and its
/// consequence.
pub(super) struct KnownElectionCause(
    pub(super) &'static str,
    &'static str,
    pub(super) ExpectedEventAfterCause,
);

/// The phrases of hashicorp/raft (`raft.go`, `replication.go`), etcd's Raft (`raft.go`, `node.go`) and NATS
/// (`raft.go`). The first match wins, so more specific phrases come first.
pub(super) static CAUSES: [KnownElectionCause; 21] = [
    KnownElectionCause("not triggering a leader election", "noVoter", ExpectedEventAfterCause::None),
    KnownElectionCause(
        "not part of stable configuration, aborting election",
        "noVoter",
        ExpectedEventAfterCause::None,
    ),
    KnownElectionCause("no known peers, aborting election", "noPeers", ExpectedEventAfterCause::None),
    KnownElectionCause("heartbeat timeout ", "heartbeat", ExpectedEventAfterCause::Election),
    KnownElectionCause("election timeout reached", "election", ExpectedEventAfterCause::Election),
    KnownElectionCause("pre-vote campaign failed", "preVote", ExpectedEventAfterCause::None),
    KnownElectionCause("failed to contact quorum of nodes", "quorum", ExpectedEventAfterCause::SteppingDown),
    KnownElectionCause("has newer term, stopping replication", "term", ExpectedEventAfterCause::SteppingDown),
    KnownElectionCause(
        "lost leadership because received a requestvote",
        "term",
        ExpectedEventAfterCause::SteppingDown,
    ),
    KnownElectionCause(
        "newer term discovered, fallback to follower",
        "term",
        ExpectedEventAfterCause::SteppingDown,
    ),
    KnownElectionCause("new leader elected, stepping down", "leader", ExpectedEventAfterCause::SteppingDown),
    KnownElectionCause("since we have a leader", "refusesLease", ExpectedEventAfterCause::None),
    KnownElectionCause("since our last term is greater", "refusesLog", ExpectedEventAfterCause::None),
    KnownElectionCause("since our last index is greater", "refusesLog", ExpectedEventAfterCause::None),
    KnownElectionCause(
        "stepped down to follower since quorum is not active",
        "quorum",
        ExpectedEventAfterCause::SteppingDown,
    ),
    KnownElectionCause("message with higher term from", "term", ExpectedEventAfterCause::SteppingDown),
    KnownElectionCause("lease is not expired", "lease", ExpectedEventAfterCause::Refusal),
    KnownElectionCause(REJECTED, "newerLog", ExpectedEventAfterCause::Refusal),
    KnownElectionCause("received msgtimeoutnow from", "transfer", ExpectedEventAfterCause::Election),
    KnownElectionCause(" lost leader ", "lost", ExpectedEventAfterCause::None),
    KnownElectionCause(
        "stepping down from leader, detected higher term",
        "term",
        ExpectedEventAfterCause::SteppingDown,
    ),
];

/// etcd's refusal, which names no reason. Its reader keeps the line only if the voter has the newer log.
pub(super) const REJECTED: &str = "] rejected ";

/// The start of the remark that a hashicorp/raft server tries to win an election. The term follows, if it is
/// known.
pub(super) const ENTERING_CANDIDATE: &str = "entering candidate state";
/// The remarks that a server becomes a leader or a follower in an unknown term.
pub(super) const ENTERING_LEADER: &str = "entering leader state";
pub(super) const ENTERING_FOLLOWER: &str = "entering follower state";

impl KnownElectionCause {
    /// Finds the known cause that a log message states.
    pub(super) fn from_log_message(sentence: &str) -> Option<&'static KnownElectionCause> {
        let sentence = sentence.to_ascii_lowercase();
        CAUSES.iter().find(|cause| sentence.contains(cause.0))
    }

    /// Whether the cause is merely a peer's higher term, which every follower sees in every election.
    pub(super) fn is_higher_term(&self) -> bool {
        self.1 == "term"
    }

    /// Describes the cause as a clause, naming the peer that the log message `words` mentions.
    pub(super) fn describe(&self, cluster_log: &ImportedClusterLog, words: &str) -> LocalizedText {
        let after = [" from ", " lost leader ", ": peer=", "peer {Voter "];
        let peer = after.iter().find_map(|mark| words.split_once(mark)?.1.split([' ', ',']).next());
        let peer = peer.map(|peer| peer.trim_matches('"')).filter(|peer| !["", "leader"].contains(peer));
        let known =
            |id| cluster_log.servers.iter().find(|server| server.id == id).map(|server| server.name.as_str());
        let name = peer.map(|peer| known(peer).unwrap_or(peer)).unwrap_or_default();

        say!(
            "foreign-cause",
            cause = self.1,
            has_peer = peer.is_some(),
            peer = crate::spelling::printable(name).as_ref()
        )
    }
}

/// Whether a leader of etcd logs that it has lost itself as the leader, which it does after stepping down.
pub(super) fn has_lost_itself(words: &str) -> bool {
    let halves = words.split_once(" lost leader ");
    halves.is_some_and(|(before, after)| before.rsplit(' ').next() == after.split(' ').next())
}

/// Returns the text of a remark that a server logged. Returns `None` for a tester's remarks and for other
/// facts.
pub(super) fn server_remark<'a>(cluster_log: &ImportedClusterLog, fact: &'a LogFact) -> Option<&'a str> {
    match &fact.what {
        LogFactKind::Remark { text } if cluster_log.system_of(fact) != ImportedLogFormat::Tester => {
            Some(text)
        }
        _ => None,
    }
}

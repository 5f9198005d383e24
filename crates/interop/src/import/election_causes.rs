//! Recognises the log lines in which servers say why they start an election, step down or refuse a vote.
//!
//! Readers keep such a line verbatim as a [`LogFactKind::Remark`]. The list of key events attaches it to the event
//! that it explains.

use super::cluster_log::{ImportedClusterLog, ImportedLogFormat, LogFact, LogFactKind, ServerIndex};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::printable;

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
pub(super) static CAUSES: [KnownElectionCause; 29] = [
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
    KnownElectionCause("found newer term, falling back", "term", ExpectedEventAfterCause::SteppingDown),
    KnownElectionCause("another leader with higher term", "term", ExpectedEventAfterCause::SteppingDown),
    KnownElectionCause("new leader elected, stepping down", "leader", ExpectedEventAfterCause::SteppingDown),
    KnownElectionCause("since we have a leader", "refusesLease", ExpectedEventAfterCause::None),
    KnownElectionCause(
        "since node is not in configuration",
        "refusesNonVoter",
        ExpectedEventAfterCause::None,
    ),
    KnownElectionCause("since node is not a voter", "refusesNonVoter", ExpectedEventAfterCause::None),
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
    KnownElectionCause("sent msgvote request to", "asksVote", ExpectedEventAfterCause::None),
    KnownElectionCause("sent msgprevote request to", "asksPreVote", ExpectedEventAfterCause::None),
    KnownElectionCause("received msgprevoteresp rejection from", "denied", ExpectedEventAfterCause::None),
    KnownElectionCause(UPDATING_LEADER, "follows", ExpectedEventAfterCause::None),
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
/// The start of the remark that a server follows the leader of an unknown term. The leader comes next.
pub(super) const UPDATING_LEADER: &str = "updating leader to ";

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

    /// Whether the message only names the server's leader.
    pub(super) fn is_following(&self) -> bool {
        self.1 == "follows"
    }

    /// Whether the message only says that a peer has denied a PreVote.
    pub(super) fn is_denied_pre_vote(&self) -> bool {
        self.1 == "denied"
    }

    /// Describes the cause as a clause, with the servers, terms and log positions in the log message `words`.
    pub(super) fn describe(&self, cluster_log: &ImportedClusterLog, words: &str) -> LocalizedText {
        let name = |mention: Option<&str>| {
            let mention = mention.unwrap_or_default();
            let known = cluster_log.find_server(mention).map(|server| cluster_log.name(server));
            printable(known.unwrap_or(mention)).into_owned()
        };
        let peer = find_peer(words);
        let leader = word_after(words, " leader=");
        let term = find_higher_term(words);

        let cause = say!(
            "foreign-cause",
            cause = self.1,
            has_peer = peer.is_some(),
            peer = name(peer),
            has_leader = leader.is_some(),
            leader = name(leader),
            has_term = term.is_some(),
            term = term.unwrap_or_default()
        );
        add_log_ends(cause, words)
    }
}

fn word_after<'a>(words: &'a str, mark: &str) -> Option<&'a str> {
    let word = words.split_once(mark)?.1.split([' ', ',']).next()?.trim_matches('"');
    (!word.is_empty()).then_some(word)
}

/// Returns the number after each occurrence of one of the marks.
fn numbers_after<'a>(words: &'a str, marks: &[&str]) -> Vec<&'a str> {
    let rests = marks.iter().flat_map(|mark| words.split(*mark).skip(1));
    let numbers = rests.filter_map(|rest| rest.split(|letter: char| !letter.is_ascii_digit()).next());
    numbers.filter(|number| !number.is_empty()).collect()
}

/// Returns the ID or address of the other server that a log message is about.
pub(super) fn find_peer(words: &str) -> Option<&str> {
    let marks = [" peer=", " from ", " lost leader ", " request to ", UPDATING_LEADER];
    let peer = marks.iter().find_map(|mark| word_after(words, mark))?;
    // NATS says "Stepping down from leader".
    (!peer.eq_ignore_ascii_case("leader")).then_some(peer)
}

/// Returns the term that a message about a higher term gives. etcd gives the server's own term first.
pub(super) fn find_higher_term(words: &str) -> Option<&str> {
    numbers_after(words, &[" term=", "higher term: ", "[term: "]).pop()
}

/// Appends where the server's log ends, and where the candidate's does, if the log message says so.
fn add_log_ends(cause: LocalizedText, words: &str) -> LocalizedText {
    let terms = numbers_after(words, &["logterm: ", "-term="]);
    let indexes = numbers_after(words, &[", index: ", "-index="]);
    match (&terms[..], &indexes[..]) {
        (&[term], &[index]) => say!("foreign-own-log-end", cause, index, term),
        (&[own_term, term], &[own_index, index]) if (own_term, own_index) != (term, index) => {
            say!("foreign-log-ends", cause, own_index, own_term, index, term)
        }
        (&[own_term, term], []) => say!("foreign-last-terms", cause, own_term, term),
        ([], &[own_index, index]) => say!("foreign-last-indexes", cause, own_index, index),
        _ => cause,
    }
}

/// Returns another server and a term that it has reached, if the fact shows that.
pub(super) fn find_peer_term(cluster_log: &ImportedClusterLog, fact: &LogFact) -> Option<(ServerIndex, u64)> {
    if let LogFactKind::Vote { term, candidate, .. } = fact.what {
        return Some((candidate, term));
    }
    let words = server_remark(cluster_log, fact)?;
    let term = find_higher_term(words)?.parse().ok()?;
    Some((cluster_log.find_server(find_peer(words)?)?, term))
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

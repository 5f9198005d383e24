//! One Vote (§5.2): a server votes for at most one candidate in a term, even across crashes.
//!
//! While a server runs, a vote is binding as soon as it is in memory. A crash may undo a vote that was
//! neither on disk nor sent, since nothing depends on it yet (Figure 2).

use super::ViolationDraft;
use super::segmented_vec::SegmentedVec;
use super::server_before_and_after::ServerBeforeAndAfter;
use wavetank_base::i18n::say;
use wavetank_raft::{MAX_SERVERS, Message, MessageBody, ServerId, Term, WriteToken};
use wavetank_sim::{EventId, Server};

/// Remembers who voted for whom.
#[derive(Clone, Debug, Default)]
pub(super) struct OneVoteChecker {
    votes: [ServerVoteHistory; MAX_SERVERS as usize],
}

/// The votes of one server.
#[derive(Clone, Debug, Default)]
struct ServerVoteHistory {
    /// The final votes, sorted by term.
    cast: SegmentedVec<RecordedVote>,
    /// The votes that a crash may still undo, oldest first. Usually empty.
    pending: Vec<RecordedVote>,
    /// The last durable write at the previous check. Pending votes can't become final before the next one.
    synced: WriteToken,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct RecordedVote {
    term: Term,
    candidate: ServerId,
    event: EventId,
}

impl OneVoteChecker {
    /// Whether the server has a pending vote that a disk write may have made final since the last check.
    pub(super) fn is_pending(&self, id: ServerId, server: &Server) -> bool {
        let ServerVoteHistory { pending, synced, .. } = &self.votes[id.slot()];
        !pending.is_empty() && *synced != server.synced()
    }

    pub(super) fn check(&mut self, look: &ServerBeforeAndAfter) -> Option<ViolationDraft> {
        let ServerVoteHistory { cast, pending, synced } = &mut self.votes[look.id.slot()];
        *synced = look.server.synced();
        if look.restarted {
            pending.clear();
        }

        // Compare the current vote with any earlier vote in the same term.
        let finding = look.now.voted_for.and_then(|candidate| {
            let vote = RecordedVote { term: look.now.term, candidate, event: look.event };
            let bound = pending.iter().rfind(|bound| bound.term == vote.term);
            match bound.or_else(|| cast.find(vote.term, |vote| vote.term)) {
                None => {
                    pending.push(vote);
                    None
                }
                Some(bound) => {
                    (bound.candidate != candidate).then(|| bound.double_vote_finding(vote, look.id))
                }
            }
        });

        pending.retain(|vote| {
            let final_ = vote.is_final(look.server);
            if final_ {
                cast.insert(*vote, |vote| vote.term);
            }
            !final_
        });
        finding
    }
}

impl RecordedVote {
    /// Whether the vote must survive a crash, because it is on disk or has been sent.
    fn is_final(&self, server: &Server) -> bool {
        let on_disk = server.disk.durable.hard;
        if (on_disk.term, on_disk.voted_for) == (self.term, Some(self.candidate)) {
            return true;
        }

        let id = server.node.id();
        let tells = |message: &Message| match message.body {
            MessageBody::RequestVote { .. } => self.candidate == id,
            MessageBody::RequestVoteReply { granted, .. } => granted && message.to == self.candidate,
            _ => false,
        };
        let waits = |message: &Message| message.term == self.term && tells(message);

        // The only voter of a cluster sends no requests.
        let others = server.node.configuration().all_voters().iter().any(|peer| peer != id);
        server.up
            && (self.candidate != id || others)
            && !server.waiting.iter().any(|waiting| waits(&waiting.message))
    }

    #[cold]
    fn double_vote_finding(&self, other: RecordedVote, id: ServerId) -> ViolationDraft {
        let (term, first, second) = (self.term, self.candidate, other.candidate);
        let itself = match id {
            _ if id == first => "first",
            _ if id == second => "second",
            _ => "neither",
        };
        let sentence = say!("property-two-votes", server = id, term, first, second, itself);
        ViolationDraft::new([id, first, second], sentence)
            .caused_by([self.event])
            .value(say!("property-fact-term"), term)
            .value(say!("property-fact-first-vote"), first)
            .value(say!("property-fact-second-vote"), second)
    }
}

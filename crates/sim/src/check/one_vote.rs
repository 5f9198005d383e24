//! One Vote (§5.2): each server votes for at most one candidate in a given term, whatever happens to it in
//! between.
//!
//! Within one life a vote binds from the moment at which it is in memory. A crash may take it back as long
//! as it is not on the disk and nobody was told: nothing depends on it then (Figure 2, "before responding").

use super::Finding;
use super::past::Past;
use super::step_view::Look;
use crate::i18n::say;
use crate::raft::{Body, MAX_SERVERS, Message, ServerId, Term, Token};
use crate::sim::{EventId, Server};

/// Remembers who voted for whom.
#[derive(Clone, Debug, Default)]
pub(super) struct OneVote {
    votes: [Votes; MAX_SERVERS as usize],
}

/// The votes of one server.
#[derive(Clone, Debug, Default)]
struct Votes {
    /// In the order of their terms.
    cast: Past<Vote>,
    /// Those that a crash may still take back, oldest first. Mostly there are none.
    pending: Vec<Vote>,
    /// The last write that was durable when these were looked at. Until the next one they can't become final.
    synced: Token,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Vote {
    term: Term,
    candidate: ServerId,
    event: EventId,
}

impl OneVote {
    /// Whether a vote of that server could still be taken back, and may be final by now.
    pub(super) fn is_pending(&self, id: ServerId, server: &Server) -> bool {
        let Votes { pending, synced, .. } = &self.votes[id.slot()];
        !pending.is_empty() && *synced != server.synced()
    }

    pub(super) fn look(&mut self, look: &Look) -> Option<Finding> {
        let Votes { cast, pending, synced } = &mut self.votes[look.id.slot()];
        *synced = look.server.synced();
        if look.reborn {
            pending.clear();
        }
        // Before the vote of this step: what was told until now binds.
        let finding = look.now.voted_for.and_then(|candidate| {
            let vote = Vote { term: look.now.term, candidate, event: look.event };
            let bound = pending.iter().rfind(|bound| bound.term == vote.term);
            match bound.or_else(|| cast.find(vote.term, |vote| vote.term)) {
                None => {
                    pending.push(vote);
                    None
                }
                Some(bound) => (bound.candidate != candidate).then(|| bound.contradicts(vote, look.id)),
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

impl Vote {
    /// Whether it binds whatever happens: it is on the disk, or somebody was told.
    fn is_final(&self, server: &Server) -> bool {
        let on_disk = server.disk.durable.hard;
        if (on_disk.term, on_disk.voted_for) == (self.term, Some(self.candidate)) {
            return true;
        }
        let id = server.node.id();
        let tells = |message: &Message| match message.body {
            Body::RequestVote { .. } => self.candidate == id,
            Body::RequestVoteReply { granted, .. } => granted && message.to == self.candidate,
            _ => false,
        };
        let waits = |message: &Message| message.term == self.term && tells(message);
        // A candidate that is alone tells nobody.
        let others = server.node.configuration().all_voters().iter().any(|peer| peer != id);
        server.up
            && (self.candidate != id || others)
            && !server.waiting.iter().any(|waiting| waits(&waiting.message))
    }

    #[cold]
    fn contradicts(&self, other: Vote, id: ServerId) -> Finding {
        let (term, first, second) = (self.term, self.candidate, other.candidate);
        let itself = match id {
            _ if id == first => "first",
            _ if id == second => "second",
            _ => "neither",
        };
        let sentence = say!("property-two-votes", server = id, term, first, second, itself);
        Finding::new([id, first, second], sentence)
            .since([self.event])
            .value(say!("property-fact-term"), term)
            .value(say!("property-fact-first-vote"), first)
            .value(say!("property-fact-second-vote"), second)
    }
}

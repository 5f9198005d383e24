//! Who took part in an election, as the trace shows it.

use super::copies::Copies;
use crate::account::{Ballot, Deed, Denial};
use crate::sentences::{EventDescriptionContext, count_votes};
use wavetank_raft::{Configuration, RoleName, ServerId, ServerSet, Term};
use wavetank_sim::{Event, EventId};
use wavetank_timeline::Run;

/// One candidate's attempt to lead one term.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Election {
    /// The server that asked for votes.
    pub candidate: ServerId,
    /// The term that it wanted to lead.
    pub term: Term,
    /// The event in which the candidate voted for itself.
    pub start: EventId,
    /// The configuration in which it needed a majority.
    pub configuration: Configuration,
    /// Whether the candidate had the entry, if the trace shows it.
    pub has_entry: Option<bool>,
    /// Whether it became the leader.
    pub is_won: bool,
    /// The votes that the winner counted, or else all that were granted so far.
    pub granted: ServerSet,
    /// The servers that refused because of the candidate's log. Empty once it has won without them.
    pub refused: ServerSet,
    /// When each server answered. A vote that was counted from another term is missing.
    answers: Vec<Option<EventId>>,
}

/// Returns the candidate and the term, if the event starts an election.
pub(super) fn read_candidacy(event: &Event) -> Option<(ServerId, Term)> {
    let change = event.change.as_ref()?;
    let stands = change.after.role == RoleName::Candidate && change.after.term > change.before.term;
    stands.then_some((event.server?, change.after.term))
}

impl Election {
    pub(super) fn read(run: &Run, start: &Event, copies: &Copies) -> Option<Election> {
        let (candidate, term) = read_candidacy(start)?;
        let mut election = Election {
            candidate,
            term,
            start: start.id,
            configuration: start.change.as_ref()?.after.configuration,
            has_entry: copies.has(candidate, start.id),
            is_won: false,
            granted: ServerSet::EMPTY,
            refused: ServerSet::EMPTY,
            answers: vec![None; run.world().servers().len()],
        };
        election.record(candidate, true, start.id);

        for event in run.events().iter().skip_while(|event| event.id <= start.id) {
            let Some((id, change)) = event.server.zip(event.change.as_ref()) else { continue };
            match Deed::of(event) {
                Some(Deed::Votes(
                    ballot @ Ballot { is_pre_vote: false, denial: None | Some(Denial::OldLog), .. },
                )) if (ballot.candidate, ballot.term) == (candidate, term) => {
                    election.record(id, ballot.denial.is_none(), event.id);
                }
                // An answer that did not reach the disk was never sent.
                Some(Deed::Crashes) if change.after.term < term => {
                    election.granted.remove(id);
                    election.refused.remove(id);
                }
                Some(Deed::Wins) if (id, change.after.term) == (candidate, term) => {
                    let votes = count_votes(EventDescriptionContext::of(run), event, candidate);
                    let won = Election {
                        is_won: true,
                        granted: votes.voters,
                        refused: ServerSet::EMPTY,
                        ..election
                    };
                    return votes.complete.then_some(won);
                }
                _ if read_candidacy(event) == Some((candidate, term)) => break,
                _ => {}
            }
        }
        Some(election)
    }

    /// A request may arrive again. The first vote stands.
    fn record(&mut self, voter: ServerId, grants: bool, at: EventId) {
        if self.granted.contains(voter) {
            return;
        }
        self.answers[voter.slot()] = Some(at);
        if grants {
            self.refused.remove(voter);
            self.granted.insert(voter);
        } else {
            self.refused.insert(voter);
        }
    }

    /// Returns the servers that granted or denied their vote.
    #[must_use]
    pub fn participants(&self) -> ServerSet {
        self.granted.or(self.refused)
    }

    /// Returns the event in which a participant voted or refused.
    #[must_use]
    pub fn answer_of(&self, voter: ServerId) -> Option<EventId> {
        *self.answers.get(voter.slot())?
    }
}

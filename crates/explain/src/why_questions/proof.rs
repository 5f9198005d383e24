//! The proof of Leader Completeness (§5.4.3), for one committed entry and one election of a later term.
//!
//! A *witness* is a member of the majority that the committing leader counted, who also took part in the election.
//! Four links lead from the commit to the candidate's log: there is a witness (overlap), it stored the entry before
//! it answered (order), it still had the entry (persistence), and it voted for no log without it (comparison).

mod copies;
mod election;

pub use election::Election;

use super::context::QuestionContext;
use super::entries::term_of;
use super::{QuestionAnswer, QuestionAtEvent, RunQuestion};
use crate::account::Deed;
use crate::sentences::{EventDescriptionContext, count_replicas};
use copies::Copies;
use election::read_candidacy;
use wavetank_check::Property;
use wavetank_raft::{Configuration, GuardValue, Index, Rule, ServerId, ServerSet, Term};
use wavetank_sim::{Event, EventId, ServerImplementationKind};
use wavetank_timeline::Run;

/// The facts of a run on which the proof rests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Proof {
    /// The committed entry's index.
    pub index: Index,
    /// The committed entry's term.
    pub term: Term,
    /// How the entry was committed.
    pub commit: Commit,
    /// `None` until a server stands in a later term.
    pub election: Option<Election>,
    /// The witness that the proof follows, once there is one.
    pub witness: Option<Witness>,
}

/// A leader's decision that the entry is committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Commit {
    /// The event in which the leader advanced its commit index.
    pub event: EventId,
    /// The server that decided.
    pub leader: ServerId,
    /// The leader's term, which may be later than the entry's.
    pub term: Term,
    /// The configuration in which the leader needed a majority.
    pub configuration: Configuration,
    /// The servers that the leader counted as having the entry.
    pub counted: ServerSet,
    /// The servers that were counted although they had never stored the entry.
    pub miscounted: ServerSet,
}

/// A witness's way from the entry to its answer. A fact is `None` if the trace does not show it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Witness {
    /// The server.
    pub id: ServerId,
    /// Whether it stored the entry before it answered.
    pub stored_first: Option<bool>,
    /// Whether it is known to have crashed with the entry, before it answered.
    pub crashed: bool,
    /// Whether it still had the entry when it answered.
    pub kept: Option<bool>,
    /// Whether it granted its vote.
    pub grants: bool,
}

/// How one of the proof's four links fares in a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LinkState {
    /// The run bears the link out.
    Holds,
    /// The run contradicts the link.
    Broken,
    /// The trace does not settle it.
    Unknown,
    /// There is no witness yet, or an earlier link does not hold.
    Untested,
}

impl Proof {
    /// Returns the proof for an entry and the latest election. `None` if the trace does not show the entry's commit.
    #[must_use]
    pub fn of_entry(run: &Run, index: Index, term: Term) -> Option<Proof> {
        let starts = run.events().iter().filter_map(|event| Some((event, read_candidacy(event)?)));
        // Among the candidates of one term, the winner matters.
        let latest =
            starts.max_by_key(|(_, (id, term))| (*term, run.checker().leader_of(*term) == Some(*id)));
        Proof::read(run, index, term, latest.map(|(event, _)| &**event))
    }

    /// Returns the proof for the election that this event wins, and the last entry committed in an earlier term.
    #[must_use]
    pub fn of_win(run: &Run, win: EventId) -> Option<Proof> {
        let event = run.event(win).filter(|event| Deed::of(event) == Some(Deed::Wins))?;
        let candidacy = (event.server?, event.change.as_ref()?.after.term);
        let mut earlier = EventDescriptionContext::of(run).before(win);
        let start = earlier.find(|event| read_candidacy(event) == Some(candidacy))?;

        let (index, term) = run.events().iter().rev().find_map(|event| {
            let after = &event.change.as_ref().filter(|it| it.after.term < candidacy.1)?.after;
            Some((after.commit, read_committed_term(event)?))
        })?;
        Proof::read(run, index, term, Some(start))
    }

    /// Returns the proof that illustrates an answer: about an entry that an election has followed, or about a win.
    #[must_use]
    pub fn of_answer(run: &Run, asked: QuestionAtEvent, answer: &QuestionAnswer) -> Option<Proof> {
        let proof = match asked.question {
            RunQuestion::Safe(slot) | RunQuestion::Committed(slot) if asked.upto.is_none() => {
                Proof::of_entry(run, slot.index, term_of(QuestionContext { run, upto: None }, slot)?)
            }
            _ => Proof::of_win(run, *answer.events.first()?),
        };
        proof.filter(|proof| proof.election.is_some())
    }

    fn read(run: &Run, index: Index, term: Term, start: Option<&Event>) -> Option<Proof> {
        // A guest does not report what it counted. Without Log Matching, an index and a term name no single entry.
        if run.events().iter().any(|event| event.source != ServerImplementationKind::BuiltIn)
            || run.violations().iter().any(|it| it.property == Property::LogMatching)
        {
            return None;
        }

        let copies = Copies::read(run, index, term);
        let commit = run.events().iter().find_map(|event| Commit::read(run, event, index, &copies))?;
        let election = match start {
            Some(start) if read_candidacy(start)?.1 > commit.term => {
                Some(Election::read(run, start, &copies)?)
            }
            _ => None,
        };
        let witness = election.as_ref().and_then(|election| {
            let shared = commit.counted.and(election.participants());
            // One whole chain is enough. Another server's answer shows more than the candidate's own vote.
            shared.iter().map(|id| Witness::read(run, id, election, &copies)).max_by_key(|witness| {
                let holding = witness.facts(election).into_iter().take_while(|fact| *fact == Some(true));
                (holding.count(), witness.id != election.candidate, witness.crashed)
            })
        });
        Some(Proof { index, term, commit, election, witness })
    }

    /// Returns the states of overlap, order, persistence and comparison.
    #[must_use]
    pub fn links(&self) -> [LinkState; 4] {
        let mut links = [LinkState::Untested; 4];
        let facts = match (&self.election, self.witness) {
            (Some(election), Some(witness)) => witness.facts(election),
            (Some(election), None) if election.is_won => {
                // After membership changes, the entry may have come through majorities in between (§6).
                let must_overlap =
                    election.configuration == self.commit.configuration || election.has_entry == Some(false);
                [must_overlap.then_some(false), None, None, None]
            }
            _ => return links,
        };

        for (link, fact) in links.iter_mut().zip(facts) {
            *link = match fact {
                Some(true) => LinkState::Holds,
                Some(false) => LinkState::Broken,
                None => LinkState::Unknown,
            };
            if *link != LinkState::Holds {
                break;
            }
        }
        links
    }
}

/// If a leader advances its commitIndex in this event, returns the term of the entry there.
fn read_committed_term(event: &Event) -> Option<Term> {
    let guard = event.guards.iter().rfind(|it| it.rule == Rule::CommitOnlyCurrentTerm && !it.refused())?;
    let GuardValue::EntryTerm(term) = guard.left else { return None };
    term
}

impl Commit {
    fn read(run: &Run, event: &Event, index: Index, copies: &Copies) -> Option<Commit> {
        read_committed_term(event)?;
        let (leader, change) = event.server.zip(event.change.as_ref())?;
        if index <= change.before.commit || index > change.after.commit || !copies.has(leader, event.id)? {
            return None;
        }

        // The leader counts the copies of the last entry that it commits. Earlier entries come with it (§5.4.2).
        let replicas = count_replicas(EventDescriptionContext::of(run), event, leader, change.after.commit);
        let configuration = change.before.configuration;
        let mut counted = replicas.servers;
        if !event.guards.iter().any(|it| it.broken()) {
            counted = counted.and(configuration.all_voters().or(change.after.configuration.all_voters()));
        }
        if event.guards.iter().any(|it| it.rule == Rule::CommitAfterQuorum && it.broken()) {
            counted.insert(leader);
        }

        let miscounted =
            counted.iter().filter(|id| copies.has_stored(*id, event.id) == Some(false)).collect();
        let term = change.after.term;
        replicas.complete.then_some(Commit {
            event: event.id,
            leader,
            term,
            configuration,
            counted,
            miscounted,
        })
    }
}

impl Witness {
    fn read(run: &Run, id: ServerId, election: &Election, copies: &Copies) -> Witness {
        let answer = election.answer_of(id);
        let crashed = run.events().iter().take_while(|event| Some(event.id) < answer).any(|event| {
            event.server == Some(id)
                && Deed::of(event) == Some(Deed::Crashes)
                && copies.has(id, EventId(event.id.0.saturating_sub(1))) == Some(true)
        });
        Witness {
            id,
            stored_first: answer.and_then(|at| copies.has_stored(id, at)),
            crashed,
            kept: answer.and_then(|at| copies.has(id, at)),
            grants: election.granted.contains(id),
        }
    }

    /// Whether each of the four links is true of this witness.
    fn facts(&self, election: &Election) -> [Option<bool>; 4] {
        [Some(true), self.stored_first, self.kept, if self.grants { election.has_entry } else { Some(true) }]
    }
}

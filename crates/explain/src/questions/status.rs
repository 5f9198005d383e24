//! The caption of a run's current state: a headline, a detail, and the question that explains them.

use super::offers::why;
use super::sound::is_harmless_deletion;
use super::{Asked, Question, Slot};
use crate::check::Violation;
use crate::explain::{Claim, Fate, Sentence, Situation, split_headline, written};
use crate::i18n::say;
use crate::sim::ClientId;
use crate::timeline::Run;

/// A headline and a second line, both without their full stops.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Status {
    /// The headline.
    pub text: String,
    /// A second sentence. May be empty.
    pub detail: String,
    question: Question,
}

impl Status {
    fn new(text: &str, question: Question) -> Status {
        let (headline, rest) = split_headline(text);
        Status { text: headline.into(), detail: split_headline(rest).0.into(), question }
    }

    /// Builds the caption from the first two sentences of an event's description.
    #[must_use]
    pub fn of_event(run: &Run, said: &Sentence) -> Status {
        let mut status = Status::new(&said.text.to_string(), Question::Event(said.about.event));
        if let Some(count) = discards_uncommitted(run, said) {
            status.detail = say!("situation-never-committed", count).into();
        }
        status
    }

    /// Builds the caption for an ongoing problem of the cluster.
    #[must_use]
    pub fn of_situation(run: &Run, situation: Situation) -> Status {
        let question = match situation {
            Situation::StuckWrite { leader, index, .. } => {
                Question::Committed(Slot { index, log: Some(leader) })
            }
            Situation::TwoLeaders { .. } => Question::Believes,
            Situation::ClientWaits { .. } => Question::Client(ClientId::PERSON),
            Situation::SplitVote { term } => Question::Term(term),
            _ => Question::Progress,
        };
        Status::new(&situation.said(run.world()).to_string(), question)
    }

    /// Builds the caption for a violated property.
    #[must_use]
    pub fn of_violation(violation: &Violation) -> Status {
        let (property, what) = (violation.property.name(), violation.sentence.clone());
        Status::new(&say!("situation-violated", property, what).to_string(), Question::Event(violation.event))
    }

    /// The question whose answer explains the headline.
    #[must_use]
    pub fn why(&self, run: &Run) -> Asked {
        match self.question {
            Question::Event(event) => why(run, event),
            question => question.into(),
        }
    }
}

/// How many entries an event discards, if none of them was ever committed. Raft's rules alone do not show that: a delayed request of an
/// old leader can remove one copy of an entry that a newer leader has committed.
fn discards_uncommitted(run: &Run, said: &Sentence) -> Option<u64> {
    let (from, to) = said.claims.iter().find_map(|claim| match *claim {
        Claim::Entries { from, to, fate: Fate::Deleted, .. } => Some((from, to)),
        _ => None,
    })?;
    let (replacement, _) = written(run.event(said.about.event)?, from)?;
    let checker = run.checker();
    let never = checker.committed() < from || checker.committed_at(from)?.0 == replacement;
    (never && is_harmless_deletion(run, said)).then_some(to.0 - from.0 + 1)
}

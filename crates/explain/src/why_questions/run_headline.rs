//! The caption of a run's current state: a headline, a detail, and the question that explains them.

use super::fault_model_compliance::is_harmless_deletion;
use super::suggestions::why;
use super::{LogEntryRef, QuestionAtEvent, RunQuestion, ServerWhyQuestion};
use crate::sentences::{
    ClusterProgressObstacle, EventSentence, LogEntriesChange, SentenceClaim, list_sentences, written_entry,
};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::Violation;
use wavetank_sim::{ClientId, EventId};
use wavetank_timeline::Run;

/// A headline and a second line, both without their full stops.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RunHeadline {
    /// The headline.
    pub text: String,
    /// A second sentence. May be empty.
    pub detail: String,
    pub(crate) question: RunQuestion,
}

impl RunHeadline {
    pub(crate) fn new(
        headline: &LocalizedText,
        detail: Option<&LocalizedText>,
        question: RunQuestion,
    ) -> RunHeadline {
        RunHeadline {
            text: headline.to_string(),
            detail: detail.map(ToString::to_string).unwrap_or_default(),
            question,
        }
    }

    /// Builds the caption from a message that may have several sentences.
    fn of_message(message: &LocalizedText, event: EventId) -> RunHeadline {
        let mut sentences = list_sentences(message).into_iter();
        let [text, detail] = std::array::from_fn(|_| sentences.next().unwrap_or_default());
        RunHeadline { text, detail, question: RunQuestion::Event(event) }
    }

    /// Builds the caption from the first two sentences of an event's description.
    #[must_use]
    pub fn of_event(run: &Run, sentence: &EventSentence) -> RunHeadline {
        let mut status = RunHeadline::of_message(&sentence.text, sentence.about.event);
        if let Some(count) = discards_uncommitted(run, sentence) {
            status.detail = say!("situation-never-committed", count).into();
        }
        status
    }

    /// Builds the caption for an ongoing problem of the cluster.
    #[must_use]
    pub fn of_situation(run: &Run, situation: ClusterProgressObstacle) -> RunHeadline {
        let (headline, detail) = situation.describe_in(run.world());
        RunHeadline::new(&headline, detail.as_ref(), ask_about(situation))
    }

    /// Returns the event that the headline tells, unless it tells a condition.
    #[must_use]
    pub fn event(&self) -> Option<EventId> {
        if let RunQuestion::Event(event) = self.question { Some(event) } else { None }
    }

    /// Builds the caption for a violated property.
    #[must_use]
    pub fn of_violation(violation: &Violation) -> RunHeadline {
        let (property, what) = (violation.property.name(), violation.sentence.clone());
        RunHeadline::of_message(&say!("situation-violated", property, what), violation.event)
    }

    /// The question whose answer explains the headline.
    #[must_use]
    pub fn why(&self, run: &Run) -> QuestionAtEvent {
        match self.question {
            RunQuestion::Event(event) => why(run, event),
            question => question.into(),
        }
    }
}

/// Returns the question that explains an ongoing problem.
pub(crate) fn ask_about(situation: ClusterProgressObstacle) -> RunQuestion {
    match situation {
        ClusterProgressObstacle::StuckWrite { leader, index, .. } => {
            RunQuestion::Committed(LogEntryRef { index, log: Some(leader) })
        }
        ClusterProgressObstacle::TwoLeaders { .. } => RunQuestion::Believes,
        ClusterProgressObstacle::ClientWaits { .. } => RunQuestion::Client(ClientId::PERSON),
        ClusterProgressObstacle::SplitVote { term } => RunQuestion::Term(term),
        ClusterProgressObstacle::CannotWin { candidate } => {
            RunQuestion::Server(ServerWhyQuestion::WINS, candidate)
        }
        _ => RunQuestion::Progress,
    }
}

/// How many entries an event discards, if none of them was ever committed. Raft's rules alone do not show that: a delayed request of an
/// old leader can remove one copy of an entry that a newer leader has committed.
pub(crate) fn discards_uncommitted(run: &Run, sentence: &EventSentence) -> Option<u64> {
    let (from, to) = sentence.claims.iter().find_map(|claim| match *claim {
        SentenceClaim::Entries { from, to, fate: LogEntriesChange::Deleted, .. } => Some((from, to)),
        _ => None,
    })?;
    let (replacement, _) = written_entry(run.event(sentence.about.event)?, from)?;
    let checker = run.checker();
    let never = checker.committed() < from || checker.committed_at(from)?.0 == replacement;
    (never && is_harmless_deletion(run, sentence)).then_some(to.0 - from.0 + 1)
}

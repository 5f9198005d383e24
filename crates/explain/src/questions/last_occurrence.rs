//! Questions that name no server or entry, such as “why was the vote refused”. They refer to the last
//! occurrence.

use super::answer::QuestionAnswer;
use super::context::{QuestionContext, starts_election};
use super::elections::voted;
use super::entries::last_erased;
use super::replication::rejection;
use super::{LogEntryRef, QuestionAtEvent, RunQuestion, ServerQuestion};
use crate::explain::why_vote;
use crate::i18n::say;
use crate::raft::{RoleName, ServerId};
use crate::sim::{Event, ServerSummary};

/// A kind of event whose last occurrence can be asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum OccurrenceKind {
    /// A server started an election.
    Election,
    /// A server refused its vote.
    Refusal,
    /// A server was elected.
    Victory,
    /// A server stopped being leader.
    StepDown,
    /// A server rejected AppendEntries.
    Rejection,
    /// An entry was committed.
    Commit,
    /// A log lost an entry.
    Loss,
}

impl OccurrenceKind {
    /// All variants.
    pub const ALL: [OccurrenceKind; 7] = [
        OccurrenceKind::Election,
        OccurrenceKind::Refusal,
        OccurrenceKind::Victory,
        OccurrenceKind::StepDown,
        OccurrenceKind::Rejection,
        OccurrenceKind::Commit,
        OccurrenceKind::Loss,
    ];

    /// The name of the question about one such event.
    pub(super) fn name(self) -> &'static str {
        match self {
            OccurrenceKind::Election => ServerQuestion::TIMED_OUT.name,
            OccurrenceKind::Refusal => "vote",
            OccurrenceKind::Victory => ServerQuestion::ELECTED.name,
            OccurrenceKind::StepDown => ServerQuestion::STEPPED_DOWN.name,
            OccurrenceKind::Rejection => ServerQuestion::REJECTED.name,
            OccurrenceKind::Commit => "committed",
            OccurrenceKind::Loss => "erased",
        }
    }

    /// Returns the name of an example in `static/figures` that has such an event.
    fn example(self) -> &'static str {
        match self {
            OccurrenceKind::Election | OccurrenceKind::Victory => "split-vote",
            OccurrenceKind::Refusal => "silent-refusal",
            OccurrenceKind::StepDown | OccurrenceKind::Commit | OccurrenceKind::Loss => "two-leaders",
            OccurrenceKind::Rejection => "figure-7",
        }
    }

    /// Returns the specific question about the last occurrence, if there was one.
    pub(super) fn last(self, view: QuestionContext) -> Option<QuestionAtEvent> {
        let leads = |summary: &ServerSummary| summary.up && summary.role == RoleName::Leader;
        let last = |about, happens: &dyn Fn(&Event, ServerId, &ServerSummary, &ServerSummary) -> bool| {
            view.events().find_map(|event| {
                let (server, change) = event.server.zip(event.change.as_ref())?;
                happens(event, server, &change.before, &change.after)
                    .then_some(RunQuestion::Server(about, server))
            })
        };

        let question = match self {
            OccurrenceKind::Election => {
                last(ServerQuestion::TIMED_OUT, &|_, id, before, after| starts_election(id, before, after))
            }
            OccurrenceKind::Refusal => return last_refusal(view),
            OccurrenceKind::Victory => {
                last(ServerQuestion::ELECTED, &|_, _, before, after| !leads(before) && leads(after))
            }
            OccurrenceKind::StepDown => {
                last(ServerQuestion::STEPPED_DOWN, &|_, _, before, after| leads(before) && !leads(after))
            }
            OccurrenceKind::Rejection => {
                last(ServerQuestion::REJECTED, &|event, _, _, _| rejection(event).is_some())
            }
            OccurrenceKind::Commit => {
                let index = view.run.checker().committed();
                (index.0 > 0).then_some(RunQuestion::Committed(LogEntryRef { index, log: None }))
            }
            OccurrenceKind::Loss => last_erased(view, None).map(RunQuestion::Erased),
        };
        question.map(QuestionAtEvent::from)
    }

    /// Explains the last occurrence. If there was none, points to an example.
    pub(super) fn answer(self, view: QuestionContext) -> QuestionAnswer {
        match self.last(view) {
            Some(asked) => asked.answer(view.run),
            None => {
                let text = say!("answer-not-yet", question = self.name(), whole = view.has_whole_trace());
                QuestionAnswer { example: Some(self.example()), ..QuestionAnswer::new(text) }
            }
        }
    }
}

/// Returns the question about the last refused vote. If the voter has since voted for that candidate, the
/// question is pinned to the refusal's event.
fn last_refusal(view: QuestionContext) -> Option<QuestionAtEvent> {
    let refused = |event: &Event| Some((event.id, why_vote(event).filter(|vote| !vote.granted)?));
    let (event, vote) = view.events().find_map(refused)?;
    let question = RunQuestion::Vote { voter: vote.voter, candidate: vote.candidate };
    let granted_since = voted(view, vote.voter, vote.candidate) == Some(true);
    Some(QuestionAtEvent { question, upto: granted_since.then_some(event) })
}

//! Questions that name no server or entry, such as “why was the vote refused”. They refer to the last
//! occurrence.

use super::answer::QuestionAnswer;
use super::context::{QuestionContext, starts_election};
use super::elections::was_vote_granted;
use super::entries::last_erased;
use super::replication::rejecting_guard;
use super::{LogEntryRef, QuestionAtEvent, RunQuestion, ServerWhyQuestion};
use crate::sentences::why_vote;
use wavetank_base::i18n::say;
use wavetank_raft::{RoleName, ServerId};
use wavetank_sim::{Event, ServerSummary};

/// A kind of event whose last occurrence can be asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum AskableEventKind {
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

impl AskableEventKind {
    /// All variants.
    pub const ALL: [AskableEventKind; 7] = [
        AskableEventKind::Election,
        AskableEventKind::Refusal,
        AskableEventKind::Victory,
        AskableEventKind::StepDown,
        AskableEventKind::Rejection,
        AskableEventKind::Commit,
        AskableEventKind::Loss,
    ];

    /// The name of the question about one such event.
    pub(super) fn question_name(self) -> &'static str {
        match self {
            AskableEventKind::Election => ServerWhyQuestion::TIMED_OUT.name,
            AskableEventKind::Refusal => "vote",
            AskableEventKind::Victory => ServerWhyQuestion::ELECTED.name,
            AskableEventKind::StepDown => ServerWhyQuestion::STEPPED_DOWN.name,
            AskableEventKind::Rejection => ServerWhyQuestion::REJECTED.name,
            AskableEventKind::Commit => "committed",
            AskableEventKind::Loss => "erased",
        }
    }

    /// Returns the name of an example in `static/figures` that has such an event.
    fn example_name(self) -> &'static str {
        match self {
            AskableEventKind::Election | AskableEventKind::Victory => "split-vote",
            AskableEventKind::Refusal => "silent-refusal",
            AskableEventKind::StepDown | AskableEventKind::Commit | AskableEventKind::Loss => "two-leaders",
            AskableEventKind::Rejection => "figure-7",
        }
    }

    /// Returns the specific question about the last occurrence, if there was one.
    pub(super) fn last_occurrence_question(self, view: QuestionContext) -> Option<QuestionAtEvent> {
        let leads = |summary: &ServerSummary| summary.up && summary.role == RoleName::Leader;
        let last = |about, happens: &dyn Fn(&Event, ServerId, &ServerSummary, &ServerSummary) -> bool| {
            view.events().find_map(|event| {
                let (server, change) = event.server.zip(event.change.as_ref())?;
                happens(event, server, &change.before, &change.after)
                    .then_some(RunQuestion::Server(about, server))
            })
        };

        let question = match self {
            AskableEventKind::Election => {
                last(ServerWhyQuestion::TIMED_OUT, &|_, id, before, after| starts_election(id, before, after))
            }
            AskableEventKind::Refusal => return last_refusal(view),
            AskableEventKind::Victory => {
                last(ServerWhyQuestion::ELECTED, &|_, _, before, after| !leads(before) && leads(after))
            }
            AskableEventKind::StepDown => {
                last(ServerWhyQuestion::STEPPED_DOWN, &|_, _, before, after| leads(before) && !leads(after))
            }
            AskableEventKind::Rejection => {
                last(ServerWhyQuestion::REJECTED, &|event, _, _, _| rejecting_guard(event).is_some())
            }
            AskableEventKind::Commit => {
                let index = view.run.checker().committed();
                (index.0 > 0).then_some(RunQuestion::Committed(LogEntryRef { index, log: None }))
            }
            AskableEventKind::Loss => last_erased(view, None).map(RunQuestion::Erased),
        };
        question.map(QuestionAtEvent::from)
    }

    /// Explains the last occurrence. If there was none, points to an example.
    pub(super) fn answer(self, view: QuestionContext) -> QuestionAnswer {
        match self.last_occurrence_question(view) {
            Some(asked) => asked.answer(view.run),
            None => {
                let text =
                    say!("answer-not-yet", question = self.question_name(), whole = view.has_whole_trace());
                QuestionAnswer { example: Some(self.example_name()), ..QuestionAnswer::new(text) }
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
    let granted_since = was_vote_granted(view, vote.voter, vote.candidate) == Some(true);
    Some(QuestionAtEvent { question, upto: granted_since.then_some(event) })
}

//! Questions that name no server or entry, such as “why was the vote refused”. They refer to the last
//! occurrence.

use super::answer::Answer;
use super::elections::voted;
use super::entries::last_erased;
use super::replication::rejection;
use super::view::{View, stands};
use super::{AboutServer, Asked, Question, Slot};
use crate::explain::why_vote;
use crate::i18n::say;
use crate::raft::{RoleName, ServerId};
use crate::sim::{Brief, Event};

/// A kind of event whose last occurrence can be asked about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Occasion {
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

impl Occasion {
    /// All variants.
    pub const ALL: [Occasion; 7] = [
        Occasion::Election,
        Occasion::Refusal,
        Occasion::Victory,
        Occasion::StepDown,
        Occasion::Rejection,
        Occasion::Commit,
        Occasion::Loss,
    ];

    /// The name of the question about one such event.
    pub(super) fn name(self) -> &'static str {
        match self {
            Occasion::Election => AboutServer::TIMED_OUT.name,
            Occasion::Refusal => "vote",
            Occasion::Victory => AboutServer::ELECTED.name,
            Occasion::StepDown => AboutServer::STEPPED_DOWN.name,
            Occasion::Rejection => AboutServer::REJECTED.name,
            Occasion::Commit => "committed",
            Occasion::Loss => "erased",
        }
    }

    /// Returns the name of an example in `static/figures` that has such an event.
    fn example(self) -> &'static str {
        match self {
            Occasion::Election | Occasion::Victory => "split-vote",
            Occasion::Refusal => "silent-refusal",
            Occasion::StepDown | Occasion::Commit | Occasion::Loss => "two-leaders",
            Occasion::Rejection => "figure-7",
        }
    }

    /// Returns the specific question about the last occurrence, if there was one.
    pub(super) fn last(self, view: View) -> Option<Asked> {
        let leads = |brief: &Brief| brief.up && brief.role == RoleName::Leader;
        let last = |about, happens: &dyn Fn(&Event, ServerId, &Brief, &Brief) -> bool| {
            view.events().find_map(|event| {
                let (server, change) = event.server.zip(event.change.as_ref())?;
                happens(event, server, &change.before, &change.after)
                    .then_some(Question::Server(about, server))
            })
        };

        let question = match self {
            Occasion::Election => {
                last(AboutServer::TIMED_OUT, &|_, id, before, after| stands(id, before, after))
            }
            Occasion::Refusal => return last_refusal(view),
            Occasion::Victory => {
                last(AboutServer::ELECTED, &|_, _, before, after| !leads(before) && leads(after))
            }
            Occasion::StepDown => {
                last(AboutServer::STEPPED_DOWN, &|_, _, before, after| leads(before) && !leads(after))
            }
            Occasion::Rejection => last(AboutServer::REJECTED, &|event, _, _, _| rejection(event).is_some()),
            Occasion::Commit => {
                let index = view.run.checker().committed();
                (index.0 > 0).then_some(Question::Committed(Slot { index, log: None }))
            }
            Occasion::Loss => last_erased(view, None).map(Question::Erased),
        };
        question.map(Asked::from)
    }

    /// Explains the last occurrence. If there was none, points to an example.
    pub(super) fn answer(self, view: View) -> Answer {
        match self.last(view) {
            Some(asked) => asked.answer(view.run),
            None => {
                let text = say!("answer-not-yet", question = self.name(), whole = view.is_whole());
                Answer { example: Some(self.example()), ..Answer::new(text) }
            }
        }
    }
}

/// Returns the question about the last refused vote. If the voter has since voted for that candidate, the
/// question is pinned to the refusal's event.
fn last_refusal(view: View) -> Option<Asked> {
    let refused = |event: &Event| Some((event.id, why_vote(event).filter(|vote| !vote.granted)?));
    let (event, vote) = view.events().find_map(refused)?;
    let question = Question::Vote { voter: vote.voter, candidate: vote.candidate };
    let granted_since = voted(view, vote.voter, vote.candidate) == Some(true);
    Some(Asked { question, upto: granted_since.then_some(event) })
}

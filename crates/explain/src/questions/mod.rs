//! Questions about a run, and their answers: why a vote was refused, why an entry is not committed, who could win.
//!
//! **An answer is true of the moment for which it is given, whatever rule is off.** It comes from what servers decided, or from
//! the engine itself on a copy of the run. Nothing here decides anything by rules of its own, and nothing happens to the run.

mod answer;
mod clients;
mod elections;
mod entries;
mod events;
mod figure2;
mod find;
mod meaning;
mod occasions;
mod offers;
mod progress;
mod replication;
mod safety;
mod servers;
mod sound;
mod status;
mod timeouts;
mod view;
mod what_if;

pub use answer::{Answer, Shown};
pub use clients::life;
pub use elections::split_vote;
pub use entries::{Story, had, story};
pub use figure2::Line;
pub use find::{Meant, find};
pub use meaning::TERMS;
pub use occasions::Occasion;
pub use offers::{about_client, about_entry, about_event, about_message, about_server, latest, now, why};
pub use servers::harmless_leaders;
pub use sound::is_harmless_deletion;
pub use status::Status;
pub use timeouts::reset_by;
pub use what_if::{arrival, reply_to};

use crate::i18n::{Arg, Said, say};
use crate::raft::{Index, ServerId, Term};
use crate::sim::{ClientId, EventId, PacketName, Server};
use crate::timeline::Run;
use std::hash::{Hash, Hasher};
use view::View;

/// Refers to a log entry by index and server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The index.
    pub index: Index,
    /// The server whose log is meant. `None` for the newest leader's.
    pub log: Option<ServerId>,
}

impl Slot {
    /// Returns the server as a message argument, or the selector "none".
    fn server(self) -> Arg {
        self.log.map_or_else(|| "none".into(), Arg::from)
    }
}

/// A hypothetical change to a message's delivery.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fate {
    /// The message never arrives.
    Dropped,
    /// The message is delayed by the minimum election timeout.
    Late,
    /// The message arrives now, before all others.
    First,
}

/// A question about a server. Each is a constant beside its answer; [`AboutServer::ALL`] lists them.
#[derive(Clone, Copy, Debug)]
pub struct AboutServer {
    /// The selector for the message catalogue.
    name: &'static str,
    answer: fn(View, ServerId) -> Answer,
    /// Whether to suggest the question for this server now. A search finds it regardless.
    fits: fn(View, &Server) -> bool,
}

/// Questions are compared by name.
impl PartialEq for AboutServer {
    fn eq(&self, other: &AboutServer) -> bool {
        self.name == other.name
    }
}

impl Eq for AboutServer {}

impl Hash for AboutServer {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.name.hash(hasher);
    }
}

/// A question about a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Question {
    /// Can the cluster make progress, and if not, why not?
    Progress,
    /// Which server does each server consider the leader?
    Believes,
    /// Which servers could win an election now?
    Elections,
    /// A question about a server.
    Server(AboutServer, ServerId),
    /// Why did a voter vote as it did?
    Vote {
        /// The voter.
        voter: ServerId,
        /// The candidate that asked for the vote.
        candidate: ServerId,
    },
    /// Why is this entry committed, or why not?
    Committed(Slot),
    /// Can this entry still be lost?
    Safe(Slot),
    /// Why was the entry at this index deleted?
    Erased(Slot),
    /// What does this client know about its last request?
    Client(ClientId),
    /// Who led this term, or why did nobody?
    Term(Term),
    /// What would happen if this message were dropped, late or first?
    WhatIf(PacketName, Fate),
    /// Why did this event happen?
    Event(EventId),
    /// Why did this happen the last time, if it ever has?
    Last(Occasion),
    /// What does this word mean? One of [`TERMS`].
    Meaning(&'static str),
}

/// A question, and the event as of which it is answered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Asked {
    /// The question.
    pub question: Question,
    /// The last event to consider. `None` for all events up to now.
    pub upto: Option<EventId>,
}

impl From<Question> for Asked {
    fn from(question: Question) -> Asked {
        Asked { question, upto: None }
    }
}

impl Asked {
    /// Asks `question` as of `event`.
    #[must_use]
    pub fn at(question: Question, event: EventId) -> Asked {
        Asked { question, upto: Some(event) }
    }

    /// Answers the question for the run's current state.
    #[must_use]
    pub fn answer(self, run: &Run) -> Answer {
        // Answers rely on the built-in Raft's guards, or run it on a copy. Neither works for a user's server.
        if run.start().has_guests() && !matches!(self.question, Question::Meaning(_)) {
            return Answer::new(say!("why-unknown-of-guests"));
        }
        let view = View { run, upto: self.upto };
        match self.question {
            Question::Progress => progress::progress(view),
            Question::Believes => servers::believes(view),
            Question::Elections => elections::elections(view),
            Question::Server(about, server) => (about.answer)(view, server),
            Question::Vote { voter, candidate } => elections::vote(view, voter, candidate),
            Question::Committed(slot) => entries::committed(view, slot),
            Question::Safe(slot) => safety::safe(view, slot),
            Question::Erased(slot) => entries::erased(view, slot),
            Question::Client(client) => clients::client(view, client),
            Question::Term(term) => elections::term(view, term),
            Question::WhatIf(message, fate) => what_if::what_if(view, message, fate),
            Question::Event(event) => events::event(view, event),
            Question::Last(occasion) => occasion.answer(view),
            Question::Meaning(word) => meaning::meaning(word),
        }
    }
}

impl Asked {
    /// Returns the question's text, worded for the run's current state.
    #[must_use]
    pub fn label(self, run: &Run) -> Said {
        let world = run.world();
        match self.question {
            Question::Progress => say!("ask-progress"),
            Question::Believes => say!("ask-believes"),
            Question::Elections => say!("ask-elections"),
            Question::Server(about, server) => {
                let leads = world.server(server).is_some_and(|it| it.up && it.node.is_leader());
                say!("ask-server", question = about.name, server, leads)
            }
            Question::Vote { voter, candidate } => {
                let granted = elections::voted(View { run, upto: self.upto }, voter, candidate);
                let vote = granted.map_or("none", |granted| if granted { "granted" } else { "refused" });
                say!("ask-vote", vote, voter, candidate)
            }
            Question::Committed(slot) => {
                let committed = entries::is_committed(run, slot);
                say!("ask-committed", server = slot.server(), index = slot.index, committed)
            }
            Question::Safe(slot) => say!("ask-safe", server = slot.server(), index = slot.index),
            Question::Erased(Slot { index, log: Some(server) }) => say!("ask-erased-at", index, server),
            Question::Erased(slot) => say!("ask-erased", index = slot.index),
            Question::Client(client) => say!("ask-client", client),
            Question::Term(term) => say!("ask-term", term, led = run.checker().leader_of(term).is_some()),
            Question::WhatIf(_, fate) => say!("ask-what-if", fate = fate.name()),
            Question::Event(_) => say!("ask-event"),
            Question::Last(occasion) => say!("ask-last", question = occasion.name()),
            Question::Meaning(word) => say!("ask-meaning", term = meaning::name(word)),
        }
    }

    /// Returns the question's search keywords.
    fn keywords(self, run: &Run) -> Said {
        let view = View { run, upto: self.upto };
        let question = match self.question {
            Question::Meaning(word) => return meaning::keywords(word),
            Question::Vote { voter, candidate } if elections::voted(view, voter, candidate) == Some(true) => {
                "granted"
            }
            question => question.name(),
        };
        say!("ask-keywords", question)
    }
}

impl Question {
    /// Returns the selector for the message catalogue.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Question::Progress => "progress",
            Question::Believes => "believes",
            Question::Elections => "elections",
            Question::Server(about, _) => about.name,
            Question::Vote { .. } => "vote",
            Question::Committed(_) => "committed",
            Question::Safe(_) => "safe",
            Question::Erased(_) => "erased",
            Question::Client(_) => "client",
            Question::Term(_) => "term",
            Question::WhatIf(..) => "whatIf",
            Question::Event(_) => "event",
            Question::Last(occasion) => occasion.name(),
            Question::Meaning(_) => "meaning",
        }
    }
}

impl Fate {
    /// All variants.
    pub const ALL: [Fate; 3] = [Fate::Dropped, Fate::Late, Fate::First];

    /// Returns the selector for the message catalogue.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Fate::Dropped => "dropped",
            Fate::Late => "late",
            Fate::First => "first",
        }
    }
}

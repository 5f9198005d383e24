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

/// An entry: its index, and whose log is meant. Without one, the log of the newest leader is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Slot {
    /// The index.
    pub index: Index,
    /// Whose log.
    pub log: Option<ServerId>,
}

impl Slot {
    /// Whose log is meant, as the catalogue selects by it.
    fn server(self) -> Arg {
        self.log.map_or_else(|| "none".into(), Arg::from)
    }
}

/// What may happen to a message instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Fate {
    /// It never arrives.
    Dropped,
    /// It arrives only after the shortest election timeout.
    Late,
    /// It arrives now, before all others.
    First,
}

/// A question about a server. Each is a constant beside its answer; [`AboutServer::ALL`] lists them.
#[derive(Clone, Copy, Debug)]
pub struct AboutServer {
    /// Its name, as the catalogue selects by it.
    name: &'static str,
    /// Answers it.
    answer: fn(View, ServerId) -> Answer,
    /// Whether it is offered beside the server now. In words it can always be asked.
    fits: fn(View, &Server) -> bool,
}

/// Questions are told apart by their names.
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

/// What can be asked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Question {
    /// Why is there no progress, or is there?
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
    /// Why was the entry that stood here deleted?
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

/// A question, and up to which event it looks back: causes of the past are asked for as of then.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Asked {
    /// The question.
    pub question: Question,
    /// The last event that counts; without one, everything up to now does.
    pub upto: Option<EventId>,
}

impl From<Question> for Asked {
    fn from(question: Question) -> Asked {
        Asked { question, upto: None }
    }
}

impl Asked {
    /// The same question as of that event.
    #[must_use]
    pub fn at(question: Question, event: EventId) -> Asked {
        Asked { question, upto: Some(event) }
    }

    /// The answer, for the moment at which the run is.
    #[must_use]
    pub fn answer(self, run: &Run) -> Answer {
        // Answers quote our servers' decisions, or try our code on a copy.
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
    /// The question as a sentence, for the moment at which the run is.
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

    /// More words by which people look for the question.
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
    /// What kind of question it is, as the catalogue selects by it.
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
    /// All of them.
    pub const ALL: [Fate; 3] = [Fate::Dropped, Fate::Late, Fate::First];

    /// Its name, as the catalogue selects by it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Fate::Dropped => "dropped",
            Fate::Late => "late",
            Fate::First => "first",
        }
    }
}

//! Turns an event into a sentence. [`sentence()`] picks the module that describes each kind of event.

use super::claim::Claim;
use super::draft::{Draft, draft};
use super::guards::deciding;
use super::kind::Kind;
use super::scene::Scene;
use super::{actions, append, client, commit, disk, guests, phrases, side_effects, snapshots, timers, votes};
use crate::i18n::{Said, say};
use crate::raft::{Body, Index, Message, ServerId, ServerSet};
use crate::sim::{Content, Event, EventId, PacketName, What};
use serde::Serialize;
use std::fmt;

/// The description of an event, with its citations and the facts that it states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Sentence {
    /// The sentence, without sections and without a full stop.
    pub text: Said,
    /// The cited sections of the Raft paper (§) or the dissertation (D).
    pub sections: Vec<&'static str>,
    /// The event's category, for filtering.
    pub kind: Kind,
    /// The servers that the event concerns.
    pub servers: ServerSet,
    /// The event, server, message and entry that the sentence refers to.
    pub about: About,
    /// The facts that the text states.
    pub claims: Vec<Claim>,
    /// Whether the event is an action, of a person or of a schedule.
    #[serde(skip)]
    pub acted: bool,
    /// Whether the event is a step of a request that an action submitted: it arrives, is held up or lost, or ends.
    #[serde(skip)]
    pub submitted: bool,
    /// Whether a leader commits entries in the event.
    #[serde(skip)]
    pub commits: bool,
}

/// The objects that a sentence refers to. A click on the sentence selects them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct About {
    /// The event.
    pub event: EventId,
    /// The server at which the event happened.
    pub server: Option<ServerId>,
    /// The message.
    pub message: Option<PacketName>,
    /// The index in the log.
    pub index: Option<Index>,
}

impl Sentence {
    /// Returns the cited sections as text, such as "§5.2, §5.4.1". Empty if there are none.
    #[must_use]
    pub fn citation(&self) -> String {
        self.sections.join(", ")
    }
}

impl fmt::Display for Sentence {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text.fmt(f)?;
        if !self.sections.is_empty() {
            write!(f, " ({})", self.citation())?;
        }
        f.write_str(".")
    }
}

/// Describes an event.
#[must_use]
pub fn sentence(event: &Event, scene: Scene) -> Sentence {
    let draft = guests::step(event).unwrap_or_else(|| own_step(event, scene));

    // A rule may cite several sections in one string. Cite each once.
    let mut sections: Vec<&'static str> = Vec::new();
    for section in draft.sections.iter().flat_map(|sections| sections.split(", ")) {
        if !sections.contains(&section) {
            sections.push(section);
        }
    }

    Sentence {
        servers: concerned(event, &draft.text),
        text: draft.text,
        sections,
        kind: draft.kind,
        claims: draft.claims,
        acted: matches!(event.what, What::Acted { .. }),
        submitted: client::is_step_of_submitted(event, scene),
        commits: event.change.is_some() && commit::commits(event),
        about: About {
            event: event.id,
            server: event.server.or_else(|| acted_on(event).iter().next()),
            message: message_of(event),
            index: draft.index,
        },
    }
}

/// Describes an event of the built-in Raft or the simulator, with reasons and side effects.
fn own_step(event: &Event, scene: Scene) -> Draft {
    let mut draft = match &event.what {
        What::Acted { action, refused } => actions::acted(event, action, refused.as_ref(), scene),
        What::Fired { timer } => timers::fired(event, *timer, scene),
        What::Delivered { message, content } => match content {
            Content::Raft(rpc) => delivered(event, rpc, scene),
            Content::Request { op, mode, .. } => client::asked(event, *message, op, *mode),
            Content::Response { answer, .. } => client::answered(event, *message, answer, scene),
        },
        What::Dropped { message, content, reason } => phrases::dropped(*message, content, *reason),
        What::Queued { message, content } => phrases::queued(*message, content),
        What::Synced { .. } => disk::synced(event, scene),
        What::Woke { client, timed_out, .. } => client::woke(event, *client, *timed_out),
        What::Ticked { client } => client::ticked(event, *client),
    };

    side_effects::add(&mut draft, event, scene);
    if let Some(guard) = deciding(event).filter(|guard| guard.broken()) {
        draft = draft.and(say!("event-rule-off", rule = guard.rule.title()));
        draft.sections.push(guard.rule.section());
    }
    draft
}

/// Describes the delivery of a message from one server to another.
fn delivered(event: &Event, message: &Message, scene: Scene) -> Draft {
    // The simulator records a state change for every delivery, but a constructed event may lack one.
    if event.change.is_none() {
        return draft(Kind::Election, &[], say!("event-bare"));
    }

    match &message.body {
        Body::RequestVote { .. } => votes::asked(event, message, scene),
        Body::RequestVoteReply { asked, granted } => votes::came(event, message, *asked, *granted, scene),
        Body::PreVote { asked, .. } => votes::would_be_asked(event, message, *asked, scene),
        Body::PreVoteReply { asked, granted } => {
            votes::would_be_came(event, message, *asked, *granted, scene)
        }
        Body::TimeoutNow => votes::told_to_stand(event, message, scene),
        Body::ReadIndex { .. } => client::index_asked(event, message),
        Body::ReadIndexReply { asked, index, .. } => client::index_came(event, message, *asked, *index),
        Body::AppendEntries { prev_index, entries, .. } => {
            let last = Index(prev_index.0 + entries.len() as u64);
            append::came(event, message, *prev_index, last, scene)
        }
        Body::InstallSnapshot { .. } => snapshots::came(event, message),
        Body::AppendEntriesReply { .. } | Body::InstallSnapshotReply { .. } if commit::commits(event) => {
            commit::committed(event, message.to, scene)
        }
        Body::AppendEntriesReply { asked, outcome, .. } => append::answered(event, message, *asked, *outcome),
        Body::InstallSnapshotReply { asked, last_index, outcome, .. } => {
            snapshots::answered(event, message, *asked, *last_index, *outcome)
        }
    }
}

/// Returns the servers that an event concerns: its own, the endpoints of its message, an action's targets,
/// and those named in `text`. Recipients of a broadcast count only if the text names them.
fn concerned(event: &Event, text: &Said) -> ServerSet {
    let mut servers = acted_on(event);
    if let Some(server) = event.server {
        servers.insert(server);
    }
    if let Some(message) = message_of(event) {
        for server in [message.from.server(), message.to.server()].into_iter().flatten() {
            servers.insert(server);
        }
    }

    text.each_name(&mut |name| {
        if let Ok(server) = name.parse() {
            servers.insert(server);
        }
    });
    servers
}

fn acted_on(event: &Event) -> ServerSet {
    match &event.what {
        What::Acted { action, .. } => phrases::servers_of(action),
        _ => ServerSet::EMPTY,
    }
}

fn message_of(event: &Event) -> Option<PacketName> {
    match &event.what {
        What::Delivered { message, .. } | What::Dropped { message, .. } | What::Queued { message, .. } => {
            Some(*message)
        }
        What::Acted { action, .. } => phrases::message_of(action),
        _ => None,
    }
}

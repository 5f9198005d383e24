//! Turns an event into a sentence. [`sentence()`] picks the module that describes each kind of event.

use super::action_and_message_phrases;
use super::event_category::EventCategory;
use super::events::{
    actions, append_entries, client, commit, disk, guest_steps, side_effect_sentences, snapshots, timers,
    votes,
};
use super::guards::deciding_guard;
use super::sentence_builder::{EventSentenceBuilder, begin_sentence};
use super::sentence_claims::SentenceClaim;
use super::trace_context::EventDescriptionContext;
use serde::Serialize;
use std::fmt;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Index, Message, MessageBody, ServerId, ServerSet};
use wavetank_sim::{Event, EventId, EventKind, PacketContent, PacketName};

/// The description of an event, with its citations and the facts that it states.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct EventSentence {
    /// The sentence, without sections and without a full stop.
    pub text: LocalizedText,
    /// The cited sections of the Raft paper (§) or the dissertation (D).
    pub sections: Vec<&'static str>,
    /// The event's category, for filtering.
    pub kind: EventCategory,
    /// The servers that the event concerns.
    pub servers: ServerSet,
    /// The event, server, message and entry that the sentence refers to.
    pub about: SentenceReferences,
    /// The facts that the text states.
    pub claims: Vec<SentenceClaim>,
    /// Whether the event is an action, of a person or of a schedule.
    #[serde(skip)]
    pub acted: bool,
}

/// The objects that a sentence refers to. A click on the sentence selects them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct SentenceReferences {
    /// The event.
    pub event: EventId,
    /// The server at which the event happened.
    pub server: Option<ServerId>,
    /// The message.
    pub message: Option<PacketName>,
    /// The index in the log.
    pub index: Option<Index>,
}

impl EventSentence {
    /// Returns the cited sections as text, such as "§5.2, §5.4.1". Empty if there are none.
    #[must_use]
    pub fn citation(&self) -> String {
        self.sections.join(", ")
    }
}

impl fmt::Display for EventSentence {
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
pub fn sentence(event: &Event, scene: EventDescriptionContext) -> EventSentence {
    let draft = guest_steps::describe_step(event).unwrap_or_else(|| describe_event(event, scene));

    // A rule may cite several sections in one string. Cite each once.
    let mut sections: Vec<&'static str> = Vec::new();
    for section in draft.sections.iter().flat_map(|sections| sections.split(", ")) {
        if !sections.contains(&section) {
            sections.push(section);
        }
    }

    EventSentence {
        servers: concerned_servers(event, &draft.text),
        text: draft.text,
        sections,
        kind: draft.kind,
        claims: draft.claims,
        acted: matches!(event.what, EventKind::Acted { .. }),
        about: SentenceReferences {
            event: event.id,
            server: event.server.or_else(|| action_targets(event).iter().next()),
            message: message_of(event),
            index: draft.index,
        },
    }
}

/// Describes an event of the built-in Raft or the simulator, with reasons and side effects.
fn describe_event(event: &Event, scene: EventDescriptionContext) -> EventSentenceBuilder {
    let mut draft = match &event.what {
        EventKind::Acted { action, refused } => {
            actions::describe_action(event, action, refused.as_ref(), scene)
        }
        EventKind::Fired { timer } => timers::describe_timeout(event, *timer, scene),
        EventKind::Delivered { message, content } => match content {
            PacketContent::Raft(rpc) => describe_delivery(event, rpc, scene),
            PacketContent::Request { op, mode, .. } => client::describe_request(event, *message, op, *mode),
            PacketContent::Response { answer, .. } => {
                client::describe_response(event, *message, answer, scene)
            }
        },
        EventKind::Dropped { message, content, reason } => {
            action_and_message_phrases::describe_drop(*message, content, *reason)
        }
        EventKind::Queued { message, content } => {
            action_and_message_phrases::describe_queued(*message, content)
        }
        EventKind::Synced { .. } => disk::describe_sync(event, scene),
        EventKind::Woke { client, timed_out, .. } => client::describe_wakeup(event, *client, *timed_out),
        EventKind::Ticked { client } => client::describe_workload_tick(event, *client),
    };

    side_effect_sentences::append_side_effects(&mut draft, event, scene);
    if let Some(crash) = describe_crashed_sender(event, scene) {
        draft = draft.and(crash);
    }
    if let Some(guard) = deciding_guard(event).filter(|guard| guard.broken()) {
        draft = draft.and(say!("event-rule-off", rule = guard.rule.title()));
        draft.sections.push(guard.rule.section());
    }
    draft
}

/// Says that the message of this event has outlived its sender, if that has crashed since sending it.
pub(crate) fn describe_crashed_sender(
    event: &Event,
    scene: EventDescriptionContext,
) -> Option<LocalizedText> {
    let EventKind::Delivered { message, .. } = event.what else { return None };
    let server = message.from.server()?;
    let sent = event.causes[0]?;
    let in_flight = scene.before(event.id).take_while(|other| other.id > sent);
    let mut changes =
        in_flight.filter(|other| other.server == Some(server)).filter_map(|it| it.change.as_ref());
    changes.any(|it| it.before.up && !it.after.up).then(|| say!("event-sent-before-crash", server))
}

/// Describes the delivery of a message from one server to another.
fn describe_delivery(
    event: &Event,
    message: &Message,
    scene: EventDescriptionContext,
) -> EventSentenceBuilder {
    // The simulator records a state change for every delivery, but a constructed event may lack one.
    if event.change.is_none() {
        return begin_sentence(EventCategory::Election, &[], say!("event-bare"));
    }

    match &message.body {
        MessageBody::RequestVote { .. } => votes::describe_request(event, message, scene),
        MessageBody::RequestVoteReply { asked, granted } => {
            votes::describe_reply(event, message, *asked, *granted, scene)
        }
        MessageBody::PreVote { asked, .. } => votes::describe_pre_vote_request(event, message, *asked, scene),
        MessageBody::PreVoteReply { asked, granted } => {
            votes::describe_pre_vote_reply(event, message, *asked, *granted, scene)
        }
        // The steps of guests are told before this, and so are their own messages.
        MessageBody::Other => begin_sentence(EventCategory::Replication, &[], say!("event-bare")),
        MessageBody::TimeoutNow => votes::describe_timeout_now(event, message, scene),
        MessageBody::ReadIndex { .. } => client::describe_read_index_request(event, message),
        MessageBody::ReadIndexReply { asked, index, .. } => {
            client::describe_read_index_reply(event, message, *asked, *index)
        }
        MessageBody::AppendEntries { prev_index, entries, .. } => {
            let last = Index(prev_index.0 + entries.len() as u64);
            append_entries::describe_request(event, message, *prev_index, last, scene)
        }
        MessageBody::InstallSnapshot { .. } => snapshots::describe_request(event, message),
        MessageBody::AppendEntriesReply { .. } | MessageBody::InstallSnapshotReply { .. }
            if commit::advances_commit_index(event) =>
        {
            commit::describe_commit(event, message.to, scene)
        }
        MessageBody::AppendEntriesReply { asked, outcome, .. } => {
            append_entries::describe_reply(event, message, *asked, *outcome)
        }
        MessageBody::InstallSnapshotReply { asked, last_index, outcome, .. } => {
            snapshots::describe_reply(event, message, *asked, *last_index, *outcome)
        }
    }
}

/// Returns the servers that an event concerns: its own, the endpoints of its message, an action's targets,
/// and those named in `text`. Recipients of a broadcast count only if the text names them.
fn concerned_servers(event: &Event, text: &LocalizedText) -> ServerSet {
    let mut servers = action_targets(event);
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

fn action_targets(event: &Event) -> ServerSet {
    match &event.what {
        EventKind::Acted { action, .. } => action.servers(),
        _ => ServerSet::EMPTY,
    }
}

fn message_of(event: &Event) -> Option<PacketName> {
    match &event.what {
        EventKind::Delivered { message, .. }
        | EventKind::Dropped { message, .. }
        | EventKind::Queued { message, .. } => Some(*message),
        EventKind::Acted { action, .. } => action_and_message_phrases::message_of(action),
        _ => None,
    }
}

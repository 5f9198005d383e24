//! Sentences for the steps of guests, which are servers that run a user's code. Their reasons are unknown, so
//! a sentence says only what changed.

use crate::sentences::action_and_message_phrases::packet_phrase;
use crate::sentences::event_category::EventCategory;
use crate::sentences::formatting::format_entry_range;
use crate::sentences::sentence_builder::{EventSentenceBuilder, begin_sentence};
use crate::sentences::sentence_claims::{RoleChangeCause, SentenceClaim};
use wavetank_base::i18n::say;
use wavetank_raft::{Index, MessageBody, RoleName, Timer};
use wavetank_sim::{Action, Event, EventKind, PacketContent, ServerImplementationKind, ServerSummary};

/// Describes a guest's step, or the delivery of a guest's custom message. `None` for other events.
pub(crate) fn describe_step(event: &Event) -> Option<EventSentenceBuilder> {
    let is_unknown = matches!(&event.what, EventKind::Delivered { content: PacketContent::Raft(it), .. } if it.body == MessageBody::Other);
    (event.source != ServerImplementationKind::BuiltIn || is_unknown)
        .then(|| describe_changes(event))
        .flatten()
}

#[cold]
#[inline(never)]
fn describe_changes(event: &Event) -> Option<EventSentenceBuilder> {
    let (server, change) = (event.server?, event.change.as_ref()?);
    let input = |input: &str| say!("event-guest-input", server, input);
    let (mut kind, mut text) = match &event.what {
        EventKind::Delivered { message, content } => {
            let what = packet_phrase(content);
            (EventCategory::Replication, say!("event-guest-receives", server, from = message.from, what))
        }
        EventKind::Fired { timer: Timer::Election } => (EventCategory::Election, input("election")),
        EventKind::Fired { .. } => (EventCategory::Replication, input("timer")),
        EventKind::Acted { action: Action::Propose { .. }, .. } => (EventCategory::Client, input("command")),
        _ => (EventCategory::Action, input("start")),
    };

    let (ServerSummary { role, term, voted_for, last_index, commit, paused, .. }, before) =
        (*change.after, *change.before);
    let mut add = |category: EventCategory, does| {
        text = say!("event-more", first = text.clone(), next = say!("event-does-too", does));
        kind = category;
    };

    // A `Role` claim makes this a key event. The cause is inferred from the transitions of Figure 4.
    let is_black_box = event.source == ServerImplementationKind::BlackBox;
    let because = match (role, role != before.role, term > before.term) {
        (RoleName::Follower, ..) if is_black_box => None,
        (RoleName::Candidate, _, true) => Some(RoleChangeCause::Timeout),
        (RoleName::Leader, true, _) => Some(RoleChangeCause::Votes),
        (RoleName::Follower, true, true) => Some(RoleChangeCause::HigherTerm { saw: term, own: before.term }),
        _ => None,
    };
    let claim = because.map(|because| SentenceClaim::Role { server, role, term, because });

    if (role, term) != (before.role, before.term) {
        let role = match role {
            RoleName::Leader => "leader",
            _ if is_black_box => "unknown",
            RoleName::Follower => "follower",
            _ => "candidate",
        };
        add(EventCategory::Election, say!("event-guest-role", role, term));
    }
    if let Some(candidate) = voted_for.filter(|_| (voted_for, term) != (before.voted_for, before.term)) {
        add(EventCategory::Election, say!("event-votes", again = false, candidate, term));
    }

    if change.after.first_index > before.first_index {
        add(EventCategory::Replication, say!("event-guest-snapshot", upto = change.after.first_index.prev()));
    }

    let from = change.log_from.unwrap_or(Index(u64::MAX));
    for (deed, category, from, to) in [
        ("deletes", EventCategory::Replication, from, before.last_index),
        ("appends", EventCategory::Replication, from, last_index),
        ("commits", EventCategory::Commit, before.commit.next(), commit),
    ] {
        // All that is known of a black box's log is what it applies.
        if from <= to && (!is_black_box || deed == "appends") {
            let deed = if is_black_box { "applies" } else { deed };
            add(category, say!("event-guest-entries", deed, entries = format_entry_range(from, to)));
        }
    }
    if paused {
        add(EventCategory::Fault, say!("event-guest-silent"));
    }
    Some(begin_sentence(kind, &[], text).with_claims(claim))
}

//! Sentences for the steps of guests, which are servers that run a user's code. Their reasons are unknown, so
//! a sentence says only what changed.

use super::claim::{Because, Claim};
use super::draft::{Draft, draft};
use super::kind::Kind;
use super::phrases::noun;
use super::words::entries;
use crate::i18n::say;
use crate::raft::{Index, MessageProtocol, RoleName, Timer};
use crate::sim::{Action, Brief, Content, Event, StepSource, What};

/// Describes a guest's step, or the delivery of a guest's custom message. `None` for other events.
pub(super) fn step(event: &Event) -> Option<Draft> {
    let is_unknown = matches!(&event.what, What::Delivered { content: Content::Raft(it), .. } if it.protocol() == MessageProtocol::Unknown);
    (event.source() != StepSource::BuiltIn || is_unknown).then(|| told(event)).flatten()
}

#[cold]
#[inline(never)]
fn told(event: &Event) -> Option<Draft> {
    let (server, change) = (event.server?, event.change.as_ref()?);
    let input = |input: &str| say!("event-guest-input", server, input);
    let (mut kind, mut text) = match &event.what {
        What::Delivered { message, content } => {
            let what = noun(content);
            (Kind::Replication, say!("event-guest-receives", server, from = message.from, what))
        }
        What::Fired { timer: Timer::Election } => (Kind::Election, input("election")),
        What::Fired { .. } => (Kind::Replication, input("timer")),
        What::Acted { action: Action::Propose { .. }, .. } => (Kind::Client, input("command")),
        _ => (Kind::Action, input("start")),
    };

    let (Brief { role, term, voted_for, last_index, commit, paused, .. }, before) =
        (*change.after, *change.before);
    let mut add = |news: Kind, does| {
        text = say!("event-more", first = text.clone(), next = say!("event-does-too", does));
        kind = news;
    };

    // A `Role` claim makes this a key event. The cause is inferred from the transitions of Figure 4.
    let is_black_box = event.source() == StepSource::BlackBox;
    let because = match (role, role != before.role, term > before.term) {
        (RoleName::Follower, ..) if is_black_box => None,
        (RoleName::Candidate, _, true) => Some(Because::Timeout),
        (RoleName::Leader, true, _) => Some(Because::Votes),
        (RoleName::Follower, true, true) => Some(Because::HigherTerm { saw: term, own: before.term }),
        _ => None,
    };
    let claim = because.map(|because| Claim::Role { server, role, term, because });

    if (role, term) != (before.role, before.term) {
        let role = match role {
            RoleName::Leader => "leader",
            _ if is_black_box => "unknown",
            RoleName::Follower => "follower",
            _ => "candidate",
        };
        add(Kind::Election, say!("event-guest-role", role, term));
    }
    if let Some(candidate) = voted_for.filter(|_| (voted_for, term) != (before.voted_for, before.term)) {
        add(Kind::Election, say!("event-votes", again = false, candidate, term));
    }

    let from = change.log_from.unwrap_or(Index(u64::MAX));
    for (deed, news, from, to) in [
        ("deletes", Kind::Replication, from, before.last_index),
        ("appends", Kind::Replication, from, last_index),
        ("commits", Kind::Commit, before.commit.next(), commit),
    ] {
        // All that is known of a black box's log is what it applies.
        if from <= to && (!is_black_box || deed == "appends") {
            let deed = if is_black_box { "applies" } else { deed };
            add(news, say!("event-guest-entries", deed, entries = entries(from, to)));
        }
    }
    if paused {
        add(Kind::Fault, say!("event-guest-silent"));
    }
    Some(draft(kind, &[], text).claim(claim))
}

//! Sentences for term checks: a reply with a higher or stale term, and a leader that hears from another
//! leader.

use crate::sentences::event_category::EventCategory;
use crate::sentences::guards::find_refused;
use crate::sentences::role_changes::role_change;
use crate::sentences::sentence_builder::{EventSentenceBuilder, begin_sentence};
use crate::sentences::sentence_claims::SentenceClaim;
use crate::sentences::trace_context::change_of;
use wavetank_base::i18n::say;
use wavetank_raft::{Message, RoleName, Rule, ServerId, Term};
use wavetank_sim::Event;

/// Describes a reply whose only effect is to raise the receiver's term. `None` for other replies.
pub(crate) fn describe_higher_term(event: &Event, message: &Message) -> Option<EventSentenceBuilder> {
    let (before, after) = change_of(event);
    if after.term <= before.term || message.term <= before.term {
        return None;
    }

    let (to, from, term) = (message.to, message.from, after.term);
    let then = match (before.role, after.role) {
        (RoleName::Leader, RoleName::Follower) => "leader",
        (RoleName::Candidate, RoleName::Follower) => "candidate",
        (RoleName::PreCandidate, RoleName::Follower) => "pre-candidate",
        (RoleName::Follower, _) => "follower",
        _ => "keeps-role",
    };
    let claim = role_change(event).unwrap_or(SentenceClaim::Term { server: to, from: before.term, to: term });
    let text = say!("event-higher-term", to, from, term, then);
    Some(begin_sentence(EventCategory::Election, &["§5.1"], text).with_claims([claim]))
}

/// Describes a reply that is dropped because its request is from an older term. `None` for other replies.
pub(crate) fn describe_stale_reply(
    event: &Event,
    message: &Message,
    asked: Term,
    request: &str,
) -> Option<EventSentenceBuilder> {
    find_refused(event, Rule::DropStaleReplies)?;
    let (to, term) = (message.to, change_of(event).1.term);
    let text = say!("event-stale-reply", from = message.from, to, request, asked, term);
    Some(
        begin_sentence(EventCategory::Election, &["§5.1"], text)
            .with_claims([SentenceClaim::Unchanged { server: to }]),
    )
}

/// Describes a leader that receives another leader's request and remains leader.
pub(crate) fn describe_rival_leader(event: &Event, message: &Message, request: &str) -> EventSentenceBuilder {
    let (before, after) = change_of(event);
    let (to, from, term) = (message.to, message.from, after.term);
    let text = if term > before.term {
        say!("event-leads-on", to, from, request, term)
    } else {
        say!("event-two-leaders", to, from, request, sent = message.term, term, same = message.term == term)
    };
    begin_sentence(EventCategory::Replication, &["§5.2"], text).with_claims([term_claim(
        to,
        before.term,
        term,
    )])
}

fn term_claim(server: ServerId, from: Term, to: Term) -> SentenceClaim {
    if to > from { SentenceClaim::Term { server, from, to } } else { SentenceClaim::Unchanged { server } }
}

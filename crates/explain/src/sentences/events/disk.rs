//! Sentences for completed disk writes, and for the messages that they release (§5.1, D3.8).

use super::commit::{advances_commit_index, describe_commit};
use super::votes;
use crate::sentences::event_category::EventCategory;
use crate::sentences::formatting::format_entry_range;
use crate::sentences::guards::find_guard;
use crate::sentences::role_changes::{role_change, started_election};
use crate::sentences::sentence_builder::{EventSentenceBuilder, begin_sentence, fallback_sentence};
use crate::sentences::sentence_claims::{DiskWriteKind, SentenceClaim};
use crate::sentences::trace_context::{EventDescriptionContext, change_of};
use std::collections::BTreeSet;
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, all, say};
use wavetank_raft::{Message, MessageBody, RoleName, Rule, ServerId, TimerRange, WriteToken};
use wavetank_sim::{
    Action, Event, EventId, EventKind, PacketContent, ServerStateChange, ServerSummary, vote_refused,
};

/// A write that takes this long is worth a mention, in microseconds.
const SLOW_US: u64 = 10_000;
/// The most events that are searched for a sign of a disk's speed.
const LOOK_BACK: usize = 2000;

pub(crate) fn describe_sync(event: &Event, scene: EventDescriptionContext) -> EventSentenceBuilder {
    let Some(server) = event.server.filter(|_| event.change.is_some()) else {
        return fallback_sentence(EventCategory::Disk, "§5.1");
    };
    let (before, after) = change_of(event);
    if advances_commit_index(event) {
        return describe_commit(event, server, scene);
    }

    let lies = disk_settings(scene, event.id, server).is_some_and(|(lies, _)| lies);
    if after.role == RoleName::Leader && before.role == RoleName::Candidate {
        let (won, claim) = votes::describe_win(event, scene, server);
        let what = say!("event-write-own-vote", term = after.term);
        return begin_sentence(EventCategory::Election, &["§5.2"], won)
            .and(say!("event-written", server, what, lies))
            .with_claims(claim)
            .with_claims(role_change(event));
    }

    let (what, written) = describe_write(event, server, scene);
    let draft = if after.first_index > before.first_index {
        let upto = after.first_index.prev();
        let what = say!("event-write-own-snapshot", upto);
        begin_sentence(EventCategory::Disk, &["§7", "D3.8"], say!("event-written", server, what, lies))
            .and(say!("event-compacts-log"))
            .at_index(upto)
            .with_claims([SentenceClaim::Snapshot { server, upto, installed: false }])
    } else {
        begin_sentence(EventCategory::Disk, &["§5.1", "D3.8"], say!("event-written", server, what, lies))
    };

    let draft = draft.with_claims([SentenceClaim::Durable { server, what: written, lies }]);
    match describe_released_messages(event, server, after, scene) {
        Some(leaves) => {
            let to = event.sent.iter().filter_map(|name| name.to.server()).collect();
            draft.and(leaves).with_claims([SentenceClaim::Sends { server, to }])
        }
        None => draft,
    }
}

/// Returns `lies` and `fsync` of the server's last `SetDisk` action before an event, if the trace has one.
pub(crate) fn disk_settings(
    scene: EventDescriptionContext,
    before: EventId,
    id: ServerId,
) -> Option<(bool, Option<TimerRange>)> {
    scene.before(before).find_map(|event| match &event.what {
        EventKind::Acted { action: Action::SetDisk { server, lies, fsync }, refused: None }
            if *server == id =>
        {
            Some((*lies, *fsync))
        }
        _ => None,
    })
}

/// Whether the disk of the event's server is slow or stalled, judged by the last thing that happened to it.
pub(crate) fn is_slow(event: &Event, scene: EventDescriptionContext) -> bool {
    let stall_end_us = |other: &Event| match other.what {
        EventKind::Acted { action: Action::StallDisk { server, for_us }, refused: None }
            if event.server == Some(server) =>
        {
            Some(other.at_us.saturating_add(for_us))
        }
        _ => None,
    };
    let stall_ends_us = || scene.before(event.id).filter_map(stall_end_us);
    let sign = |other: &Event| match &other.what {
        EventKind::Acted { action: Action::SetDisk { server, fsync, .. }, refused: None }
            if event.server == Some(*server) =>
        {
            Some(
                fsync.is_some_and(|range| range.max_us >= SLOW_US)
                    || stall_ends_us().next() > Some(event.at_us),
            )
        }
        EventKind::Synced { .. } if other.server == event.server => {
            let is_long = other.at_us - write_cause(other, scene)?.0.at_us >= SLOW_US;
            // A write that only waited for the end of a stall says nothing about the next one.
            (!is_long || !stall_ends_us().any(|end_us| end_us == other.at_us)).then_some(is_long)
        }
        _ => (stall_end_us(other)? > event.at_us).then_some(true),
    };

    scene.before(event.id).take(LOOK_BACK).find_map(sign) == Some(true)
}

/// Describes the content of a write, based on the event that started it.
fn describe_write(
    event: &Event,
    id: ServerId,
    scene: EventDescriptionContext,
) -> (LocalizedTextArgument, DiskWriteKind) {
    let other = || (say!("event-write-some").into(), DiskWriteKind::Other);
    let Some((cause, change)) = write_cause(event, scene) else { return other() };
    let now = *change.after;
    if let EventKind::Delivered { content: PacketContent::Raft(message), .. } = &cause.what
        && let MessageBody::InstallSnapshot { last_index: upto, .. } = message.body
        && find_guard(cause, Rule::SnapshotKeepsSuffix).is_some()
    {
        return (
            say!("event-write-snapshot", from = message.from, upto).into(),
            DiskWriteKind::Snapshot { upto },
        );
    }

    let (term, vote) = (now.term, now.voted_for);
    match change.log_from {
        // With `TermAndVoteTogether` off, the term and the vote are separate writes.
        _ if cause.wrote > Some(token(event)) && find_guard(cause, Rule::TermAndVoteTogether).is_none() => {
            other()
        }
        _ if cause.wrote > Some(token(event)) => {
            (say!("event-write-term-first", term).into(), DiskWriteKind::Term { term, vote: None })
        }
        Some(from) if now.last_index >= from => {
            (format_entry_range(from, now.last_index).into(), DiskWriteKind::Log { upto: now.last_index })
        }
        Some(_) => (say!("event-write-shorter-log").into(), DiskWriteKind::Log { upto: now.last_index }),
        None if (term, vote) == (change.before.term, change.before.voted_for) => {
            (say!("event-write-state").into(), DiskWriteKind::Other)
        }
        None => {
            let what = match vote {
                Some(candidate) if candidate == id => say!("event-write-own-vote", term),
                Some(candidate) => say!("event-write-vote", candidate, term),
                None => say!("event-write-term", term, new = term > change.before.term),
            };
            (what.into(), DiskWriteKind::Term { term, vote })
        }
    }
}

fn token(event: &Event) -> WriteToken {
    match event.what {
        EventKind::Synced { token } => token,
        _ => WriteToken(u64::MAX),
    }
}

/// Returns the event that started the write, and its state change.
fn write_cause<'a>(
    event: &Event,
    scene: EventDescriptionContext<'a>,
) -> Option<(&'a Event, &'a ServerStateChange)> {
    let cause = scene.event(event.causes[0]?)?;
    Some((cause, cause.change.as_ref()?))
}

/// Describes the messages that waited for this write. `None` if there are none.
fn describe_released_messages(
    event: &Event,
    id: ServerId,
    now: ServerSummary,
    scene: EventDescriptionContext,
) -> Option<LocalizedText> {
    if event.sent.is_empty() {
        return None;
    }

    let to = all(BTreeSet::from_iter(event.sent.iter().map(|name| name.to)));
    // If another event also left messages waiting, only the recipients are known.
    let alone = |cause: &Event| {
        let others = scene.before(event.id).take_while(|other| other.id > cause.id);
        cause.waiting as usize == event.sent.len()
            && others.filter(|other| other.server == Some(id)).all(|other| other.waiting == 0)
    };
    let cause = write_cause(event, scene).filter(|(cause, _)| alone(cause));

    Some(match cause {
        Some((_, change)) if started_election(id, *change.before, *change.after) => {
            say!("event-requests-votes", to)
        }
        Some((cause, _)) => match &cause.what {
            EventKind::Delivered {
                content: PacketContent::Raft(Message { body: MessageBody::RequestVote { .. }, from, .. }),
                ..
            } if now.voted_for == Some(*from) && vote_refused(&cause.guards).is_none() => {
                say!("event-sends-vote", to)
            }
            EventKind::Delivered { .. } if now.role != RoleName::Leader => {
                say!("event-sends-replies", count = event.sent.len(), to)
            }
            _ => say!("event-sends-waiting", to),
        },
        None => say!("event-sends-waiting", to),
    })
}

//! Sentences for completed disk writes, and for the messages that they release (§5.1, D3.8).

use super::claim::{Claim, Written};
use super::commit::{commits, committed};
use super::draft::{Draft, bare, draft};
use super::guards::of;
use super::kind::Kind;
use super::roles::{role_change, stood};
use super::scene::{Scene, change_of};
use super::votes;
use super::words::entries;
use crate::collections::Set;
use crate::i18n::{Arg, Said, all, say};
use crate::raft::{Body, Message, RoleName, Rule, ServerId, TimerRange, Token};
use crate::sim::{Action, Brief, Change, Content, Event, EventId, What, vote_refused};

/// A write that takes this long is worth a mention, in microseconds.
const SLOW_US: u64 = 10_000;
/// The most events that are searched for a sign of a disk's speed.
const LOOKED_AT_MAX: usize = 2000;

pub(super) fn synced(event: &Event, scene: Scene) -> Draft {
    let Some(server) = event.server.filter(|_| event.change.is_some()) else {
        return bare(Kind::Disk, "§5.1");
    };
    let (before, after) = change_of(event);
    if commits(event) {
        return committed(event, server, scene);
    }

    let lies = disk_of(scene, event.id, server).is_some_and(|(lies, _)| lies);
    if after.role == RoleName::Leader && before.role == RoleName::Candidate {
        let (won, claim) = votes::won(event, scene, server);
        let what = say!("event-write-own-vote", term = after.term);
        return draft(Kind::Election, &["§5.2"], won)
            .and(say!("event-written", server, what, lies))
            .claim(claim)
            .claim(role_change(event));
    }

    let (what, written) = written(event, server, scene);
    let draft = if after.first_index > before.first_index {
        let upto = after.first_index.prev();
        let what = say!("event-write-own-snapshot", upto);
        draft(Kind::Disk, &["§7", "D3.8"], say!("event-written", server, what, lies))
            .and(say!("event-compacts-log"))
            .at(upto)
            .claim([Claim::Snapshot { server, upto, installed: false }])
    } else {
        draft(Kind::Disk, &["§5.1", "D3.8"], say!("event-written", server, what, lies))
    };

    let draft = draft.claim([Claim::Durable { server, what: written, lies }]);
    match leaving(event, server, after, scene) {
        Some(leaves) => {
            let to = event.sent.iter().filter_map(|name| name.to.server()).collect();
            draft.and(leaves).claim([Claim::Sends { server, to }])
        }
        None => draft,
    }
}

/// Returns `lies` and `fsync` of the server's last `SetDisk` action before an event, if the trace has one.
pub(super) fn disk_of(scene: Scene, before: EventId, id: ServerId) -> Option<(bool, Option<TimerRange>)> {
    scene.before(before).find_map(|event| match &event.what {
        What::Acted { action: Action::SetDisk { server, lies, fsync }, refused: None } if *server == id => {
            Some((*lies, *fsync))
        }
        _ => None,
    })
}

/// Whether the disk of the event's server is slow or stalled, judged by the last thing that happened to it.
pub(super) fn is_slow(event: &Event, scene: Scene) -> bool {
    let sign = |other: &Event| match &other.what {
        What::Acted { action: Action::SetDisk { server, fsync, .. }, refused: None }
            if event.server == Some(*server) =>
        {
            Some(fsync.is_some_and(|range| range.max_us >= SLOW_US))
        }
        What::Acted { action: Action::StallDisk { server, for_us }, refused: None }
            if event.server == Some(*server) =>
        {
            (other.at_us.saturating_add(*for_us) > event.at_us).then_some(true)
        }
        What::Synced { .. } if other.server == event.server => {
            asked_by(other, scene).map(|(cause, _)| other.at_us - cause.at_us >= SLOW_US)
        }
        _ => None,
    };

    scene.before(event.id).take(LOOKED_AT_MAX).find_map(sign) == Some(true)
}

/// Describes the content of a write, based on the event that started it.
fn written(event: &Event, id: ServerId, scene: Scene) -> (Arg, Written) {
    let other = || (say!("event-write-some").into(), Written::Other);
    let Some((cause, change)) = asked_by(event, scene) else { return other() };
    let now = *change.after;
    if let What::Delivered { content: Content::Raft(said), .. } = &cause.what
        && let Body::InstallSnapshot { last_index: upto, .. } = said.body
        && of(cause, Rule::SnapshotKeepsSuffix).is_some()
    {
        return (say!("event-write-snapshot", from = said.from, upto).into(), Written::Snapshot { upto });
    }

    let (term, vote) = (now.term, now.voted_for);
    match change.log_from {
        // With `TermAndVoteTogether` off, the term and the vote are separate writes.
        _ if cause.wrote > Some(token(event)) && of(cause, Rule::TermAndVoteTogether).is_none() => other(),
        _ if cause.wrote > Some(token(event)) => {
            (say!("event-write-term-first", term).into(), Written::Term { term, vote: None })
        }
        Some(from) if now.last_index >= from => {
            (entries(from, now.last_index).into(), Written::Log { upto: now.last_index })
        }
        Some(_) => (say!("event-write-shorter-log").into(), Written::Log { upto: now.last_index }),
        None if (term, vote) == (change.before.term, change.before.voted_for) => {
            (say!("event-write-state").into(), Written::Other)
        }
        None => {
            let what = match vote {
                Some(candidate) if candidate == id => say!("event-write-own-vote", term),
                Some(candidate) => say!("event-write-vote", candidate, term),
                None => say!("event-write-term", term, new = term > change.before.term),
            };
            (what.into(), Written::Term { term, vote })
        }
    }
}

fn token(event: &Event) -> Token {
    match event.what {
        What::Synced { token } => token,
        _ => Token(u64::MAX),
    }
}

/// Returns the event that started the write, and its state change.
fn asked_by<'a>(event: &Event, scene: Scene<'a>) -> Option<(&'a Event, &'a Change)> {
    let cause = scene.event(event.causes[0]?)?;
    Some((cause, cause.change.as_ref()?))
}

/// Describes the messages that waited for this write. `None` if there are none.
fn leaving(event: &Event, id: ServerId, now: Brief, scene: Scene) -> Option<Said> {
    if event.sent.is_empty() {
        return None;
    }

    let to = all(Set::from_iter(event.sent.iter().map(|name| name.to)));
    // If another event also left messages waiting, only the recipients are known.
    let alone = |cause: &Event| {
        let others = scene.before(event.id).take_while(|other| other.id > cause.id);
        cause.waiting as usize == event.sent.len()
            && others.filter(|other| other.server == Some(id)).all(|other| other.waiting == 0)
    };
    let cause = asked_by(event, scene).filter(|(cause, _)| alone(cause));

    Some(match cause {
        Some((_, change)) if stood(id, *change.before, *change.after) => say!("event-requests-votes", to),
        Some((cause, _)) => match &cause.what {
            What::Delivered {
                content: Content::Raft(Message { body: Body::RequestVote { .. }, from, .. }),
                ..
            } if now.voted_for == Some(*from) && vote_refused(&cause.guards).is_none() => {
                say!("event-sends-vote", to)
            }
            What::Delivered { .. } if now.role != RoleName::Leader => {
                say!("event-sends-replies", count = event.sent.len(), to)
            }
            _ => say!("event-sends-waiting", to),
        },
        None => say!("event-sends-waiting", to),
    })
}

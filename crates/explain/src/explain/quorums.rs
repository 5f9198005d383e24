//! Reconstructs from the trace which votes and acknowledgements a server had counted at a past event. The
//! result is the server's own count, which may be wrong if a rule is off.

use super::claim::Claim;
use super::guards::{self, passed};
use super::roles::stood;
use super::scene::Scene;
use crate::i18n::{Said, say};
use crate::raft::{
    AppendOutcome, Body, Configuration, Guard, Index, Message, Payload, RoleName, Rule, ServerId, ServerSet,
    SnapshotOutcome, Timer, Value, quorum,
};
use crate::sim::{Brief, Content, Event, EventId, What};

/// Formats the share of voters: "3 of 5 servers". For a joint configuration, gives both shares.
pub(super) fn share(of: &Configuration, servers: ServerSet) -> Said {
    let count = |voters: ServerSet| (servers.and(voters).len(), voters.len());
    let ((some, all), (some_old, all_old)) = (count(of.voters), count(of.outgoing));
    if of.is_joint() {
        say!("event-share-joint", some, all, some_old, all_old)
    } else {
        say!("event-share", some, all, all_vote = of.members() == of.voters)
    }
}

/// The most earlier events that are searched.
const LOOK_BACK: usize = 4000;

/// Returns the server's events up to and including `event`, newest first, with its state before and after
/// each.
fn back<'a>(
    scene: Scene<'a>,
    event: &'a Event,
    server: ServerId,
) -> impl Iterator<Item = (&'a Event, Brief, Brief)> {
    let earlier = scene.before(event.id).take(LOOK_BACK);
    std::iter::once(event).chain(earlier).filter(move |event| event.server == Some(server)).filter_map(
        |event| {
            let change = event.change.as_ref()?;
            Some((event, *change.before, *change.after))
        },
    )
}

/// Returns the Raft message that this event delivers, if any.
pub(super) fn reply(event: &Event) -> Option<&Message> {
    match &event.what {
        What::Delivered { content: Content::Raft(message), .. } => Some(message),
        _ => None,
    }
}

/// The votes or pre-votes that a candidate has counted.
#[derive(Default)]
pub(super) struct Tally {
    /// The servers whose votes were counted.
    pub(super) voters: ServerSet,
    /// The voters that replied to a request of an older term.
    pub(super) stale: ServerSet,
    /// The number of duplicate votes that were counted as well.
    pub(super) again: u32,
    /// Whether the trace reaches back to the start of the election.
    pub(super) complete: bool,
}

impl Tally {
    /// Converts the count to a claim. `None` if it is incomplete.
    pub(super) fn claim(&self, candidate: ServerId, of: &Configuration, pre: bool) -> Option<Claim> {
        let Tally { voters, stale, again, complete } = *self;
        let (counted, majority) = (voters.len() + again, quorum::is_quorum(of, voters));
        complete.then_some(Claim::Votes { candidate, voters, stale, counted, majority, pre })
    }

    fn take(&mut self, from: ServerId, event: &Event) {
        // Without this guard, the reply was dropped or the server was no longer a candidate.
        let Some(guard) = passed(event, Rule::DropStaleReplies) else { return };
        if guards::refused(event, Rule::CountVotesOnce).is_some() {
            return;
        }

        self.again += u32::from(passed(event, Rule::CountVotesOnce).is_some());
        self.voters.insert(from);
        // A voter's earliest reply is the one that counted. We go backwards, so it is seen last.
        if guard.broken() {
            self.stale.insert(from);
        } else {
            self.stale.remove(from);
        }
    }
}

/// The votes that a candidate had counted, after this event.
pub(super) fn granted(scene: Scene, event: &Event, candidate: ServerId) -> Tally {
    let mut tally = Tally::default();
    // The candidate's own vote counts once a write completes that began with the election or later.
    let mut written: Option<EventId> = None;
    for (event, before, after) in back(scene, event, candidate) {
        if let Some(Message { from, body: Body::RequestVoteReply { granted: true, .. }, .. }) = reply(event) {
            tally.take(*from, event);
        }
        if matches!(event.what, What::Synced { .. }) && after.voted_for == Some(candidate) {
            written = written.max(event.causes[0]);
        }
        if stood(candidate, before, after) {
            tally.complete = true;
            if written >= Some(event.id) {
                tally.voters.insert(candidate);
            }
            break;
        }
    }

    if !tally.complete && from_the_start(scene) {
        // A server that starts the run as a candidate has voted for itself.
        tally.complete = true;
        tally.voters.insert(candidate);
    }
    tally
}

/// Whether the trace begins with the run's first event, and is short enough to search in full.
pub(super) fn from_the_start(scene: Scene) -> bool {
    scene.trace.len() <= LOOK_BACK && scene.trace.front().is_some_and(|event| event.id == EventId(0))
}

/// Returns the pre-votes that a server had counted after this event, including its own (D9.6).
pub(super) fn promised(scene: Scene, event: &Event, candidate: ServerId) -> Tally {
    let mut tally = Tally { voters: [candidate].into_iter().collect(), ..Tally::default() };
    for (event, ..) in back(scene, event, candidate) {
        if let Some(Message { from, body: Body::PreVoteReply { granted: true, .. }, .. }) = reply(event) {
            tally.take(*from, event);
        }
        if matches!(event.what, What::Fired { timer: Timer::Election }) {
            tally.complete = true;
            break;
        }
    }
    tally.complete |= from_the_start(scene);
    tally
}

/// The servers that a leader counts as having an entry.
pub(super) struct Copies {
    pub(super) on: ServerSet,
    /// Whether the trace reaches back to the leader's election, or to when it appended the entry.
    pub(super) complete: bool,
    /// Whether a rule was off, so that the leader may count unconfirmed replicas.
    pub(super) assumed: bool,
}

pub(super) fn acknowledged(scene: Scene, event: &Event, leader: ServerId, index: Index) -> Copies {
    let mut copies = Copies { on: ServerSet::EMPTY, complete: false, assumed: false };
    let in_memory = guards::of(event, Rule::LeaderCountsSelfWhenDurable).is_some_and(Guard::broken);
    if in_memory {
        copies.on.insert(leader);
    }

    for (event, before, after) in back(scene, event, leader) {
        if after.durable_index >= index {
            copies.on.insert(leader);
        }
        copies.assumed |= event.guards.iter().any(|guard| !guard.on);
        copies.on = copies.on.or(stored(event, index).into_iter().collect());
        // Before the leader had the entry, or led, nobody can have acknowledged it.
        if before.role != RoleName::Leader || before.last_index < index {
            copies.complete = true;
            break;
        }
    }

    copies.complete |= from_the_start(scene);
    copies
}

/// Returns the follower whose reply in this event makes the leader count it as having `index`.
fn stored(event: &Event, index: Index) -> Option<ServerId> {
    let message = reply(event)?;
    let (Body::AppendEntriesReply { outcome: AppendOutcome::Success, .. }
    | Body::InstallSnapshotReply { outcome: SnapshotOutcome::Installed, .. }) = message.body
    else {
        return None;
    };

    let believed = guards::of(event, Rule::MatchFromRequest)?;
    let Value::Index(upto) = (if believed.on { believed.left } else { believed.right }) else { return None };
    (upto >= index).then_some(message.from)
}

/// Whether this event committed the entry with the server's current configuration.
pub(super) fn commits_configuration(scene: Scene, event: &Event, server: ServerId) -> bool {
    let Some(change) = &event.change else { return false };
    let (was, now) = (change.before.commit, change.after.commit);
    if now <= was {
        return false;
    }

    let mut rewritten = None;
    for (event, before, after) in back(scene, event, server) {
        // The log did not reach the newly committed range yet, so earlier events cannot have written there.
        if after.last_index <= was {
            return false;
        }
        if before.configuration != after.configuration {
            // With `ConfigurationOnAppend` off, a configuration does not take effect when it is appended.
            let in_log = guards::of(event, Rule::ConfigurationOnAppend).is_some_and(|guard| guard.on);
            let index = configuration_in(event, before, after).filter(|_| in_log);
            return index.is_some_and(|index| {
                was < index && index <= now && rewritten.is_none_or(|from| from > index)
            });
        }

        // A later AppendEntries may have put an equal configuration at another index.
        let from = event.change.as_ref().and_then(|change| change.log_from);
        if from.is_some_and(|from| {
            reply(event).is_some() && configuration_in(event, before, after) >= Some(from)
        }) {
            return false;
        }
        rewritten = from.into_iter().chain(rewritten).min();
    }
    false
}

/// Returns the index at which this event wrote the server's new configuration, if that is known.
fn configuration_in(event: &Event, before: Brief, after: Brief) -> Option<Index> {
    match reply(event).map(|message| &message.body) {
        Some(Body::AppendEntries { prev_index, entries, .. }) => {
            let is = |payload: &Payload| *payload == Payload::Configuration(after.configuration);
            let places = entries.iter().zip((*prev_index).min(before.last_index).0 + 1..);
            let places = places.filter(|(entry, _)| is(&entry.payload)).map(|(_, index)| Index(index));
            places.filter(|index| *index <= after.last_index).last()
        }
        Some(Body::InstallSnapshot { .. }) => None,
        // A leader appended the configuration. Its index is certain only if nothing else was appended.
        _ => Some(after.last_index).filter(|last| *last == before.last_index.next()),
    }
}

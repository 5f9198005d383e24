//! Reconstructs from the trace which votes and acknowledgements a server had counted at a past event. The
//! result is the server's own count, which may be wrong if a rule is off.

use super::guards::{self, find_passed};
use super::role_changes::started_election;
use super::sentence_claims::SentenceClaim;
use super::trace_context::EventDescriptionContext;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{
    AppendOutcome, Configuration, Guard, GuardValue, Index, Message, MessageBody, Payload, RoleName, Rule,
    ServerId, ServerSet, SnapshotOutcome, Timer, quorum,
};
use wavetank_sim::{Event, EventId, EventKind, PacketContent, ServerSummary};

/// Formats the share of voters: "3 of 5 servers". For a joint configuration, gives both shares.
pub(crate) fn describe_share(of: &Configuration, servers: ServerSet) -> LocalizedText {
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
fn server_history<'a>(
    scene: EventDescriptionContext<'a>,
    event: &'a Event,
    server: ServerId,
) -> impl Iterator<Item = (&'a Event, ServerSummary, ServerSummary)> {
    let earlier = scene.before(event.id).take(LOOK_BACK);
    std::iter::once(event).chain(earlier).filter(move |event| event.server == Some(server)).filter_map(
        |event| {
            let change = event.change.as_ref()?;
            Some((event, *change.before, *change.after))
        },
    )
}

/// Returns the Raft message that this event delivers, if any.
pub(crate) fn delivered_message(event: &Event) -> Option<&Message> {
    match &event.what {
        EventKind::Delivered { content: PacketContent::Raft(message), .. } => Some(message),
        _ => None,
    }
}

/// The votes or pre-votes that a candidate has counted.
#[derive(Default)]
pub(crate) struct CountedVotes {
    /// The servers whose votes were counted.
    pub(crate) voters: ServerSet,
    /// The voters that replied to a request of an older term.
    pub(super) stale: ServerSet,
    /// The number of duplicate votes that were counted as well.
    pub(super) duplicates: u32,
    /// Whether the trace reaches back to the start of the election.
    pub(crate) complete: bool,
}

impl CountedVotes {
    /// Converts the count to a claim. `None` if it is incomplete.
    pub(super) fn to_claim(
        &self,
        candidate: ServerId,
        of: &Configuration,
        pre: bool,
    ) -> Option<SentenceClaim> {
        let CountedVotes { voters, stale, duplicates: again, complete } = *self;
        let (counted, majority) = (voters.len() + again, quorum::is_quorum(of, voters));
        complete.then_some(SentenceClaim::Votes { candidate, voters, stale, counted, majority, pre })
    }

    fn count_reply(&mut self, from: ServerId, event: &Event) {
        // Without this guard, the reply was dropped or the server was no longer a candidate.
        let Some(guard) = find_passed(event, Rule::DropStaleReplies) else { return };
        if guards::find_refused(event, Rule::CountVotesOnce).is_some() {
            return;
        }

        self.duplicates += u32::from(find_passed(event, Rule::CountVotesOnce).is_some());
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
pub(crate) fn count_votes(
    scene: EventDescriptionContext,
    event: &Event,
    candidate: ServerId,
) -> CountedVotes {
    let mut tally = CountedVotes::default();
    // The candidate's own vote counts once a write completes that began with the election or later.
    let mut written: Option<EventId> = None;
    for (event, before, after) in server_history(scene, event, candidate) {
        if let Some(Message { from, body: MessageBody::RequestVoteReply { granted: true, .. }, .. }) =
            delivered_message(event)
        {
            tally.count_reply(*from, event);
        }
        if matches!(event.what, EventKind::Synced { .. }) && after.voted_for == Some(candidate) {
            written = written.max(event.causes[0]);
        }
        if started_election(candidate, before, after) {
            tally.complete = true;
            if written >= Some(event.id) {
                tally.voters.insert(candidate);
            }
            break;
        }
    }

    if !tally.complete && has_whole_trace(scene) {
        // A server that starts the run as a candidate has voted for itself.
        tally.complete = true;
        tally.voters.insert(candidate);
    }
    tally
}

/// Whether the trace begins with the run's first event, and is short enough to search in full.
pub(super) fn has_whole_trace(scene: EventDescriptionContext) -> bool {
    scene.trace.len() <= LOOK_BACK && scene.trace.front().is_some_and(|event| event.id == EventId(0))
}

/// Returns the pre-votes that a server had counted after this event, including its own (D9.6).
pub(super) fn count_pre_votes(
    scene: EventDescriptionContext,
    event: &Event,
    candidate: ServerId,
) -> CountedVotes {
    let mut tally = CountedVotes { voters: [candidate].into_iter().collect(), ..CountedVotes::default() };
    for (event, ..) in server_history(scene, event, candidate) {
        if let Some(Message { from, body: MessageBody::PreVoteReply { granted: true, .. }, .. }) =
            delivered_message(event)
        {
            tally.count_reply(*from, event);
        }
        if matches!(event.what, EventKind::Fired { timer: Timer::Election }) {
            tally.complete = true;
            break;
        }
    }
    tally.complete |= has_whole_trace(scene);
    tally
}

/// The servers that a leader counts as having an entry.
pub(crate) struct CountedReplicas {
    pub(crate) servers: ServerSet,
    /// Whether the trace reaches back to the leader's election, or to when it appended the entry.
    pub(crate) complete: bool,
    /// Whether a rule was off, so that the leader may count unconfirmed replicas.
    pub(super) assumed: bool,
}

pub(crate) fn count_replicas(
    scene: EventDescriptionContext,
    event: &Event,
    leader: ServerId,
    index: Index,
) -> CountedReplicas {
    let mut copies = CountedReplicas { servers: ServerSet::EMPTY, complete: false, assumed: false };
    let in_memory = guards::find_guard(event, Rule::LeaderCountsSelfWhenDurable).is_some_and(Guard::broken);
    if in_memory {
        copies.servers.insert(leader);
    }

    for (event, before, after) in server_history(scene, event, leader) {
        if after.durable_index >= index {
            copies.servers.insert(leader);
        }
        copies.assumed |= event.guards.iter().any(|guard| !guard.on);
        copies.servers = copies.servers.or(acknowledging_server(event, index).into_iter().collect());
        // Before the leader had the entry, or led, nobody can have acknowledged it.
        if before.role != RoleName::Leader || before.last_index < index {
            copies.complete = true;
            break;
        }
    }

    copies.complete |= has_whole_trace(scene);
    copies
}

/// Returns the follower whose reply in this event makes the leader count it as having `index`.
fn acknowledging_server(event: &Event, index: Index) -> Option<ServerId> {
    let message = delivered_message(event)?;
    let (MessageBody::AppendEntriesReply { outcome: AppendOutcome::Success, .. }
    | MessageBody::InstallSnapshotReply { outcome: SnapshotOutcome::Installed, .. }) = message.body
    else {
        return None;
    };

    let believed = guards::find_guard(event, Rule::MatchFromRequest)?;
    let GuardValue::Index(upto) = (if believed.on { believed.left } else { believed.right }) else {
        return None;
    };
    (upto >= index).then_some(message.from)
}

/// Whether this event committed the entry with the server's current configuration.
pub(super) fn commits_configuration(scene: EventDescriptionContext, event: &Event, server: ServerId) -> bool {
    let Some(change) = &event.change else { return false };
    let (was, now) = (change.before.commit, change.after.commit);
    if now <= was {
        return false;
    }

    let mut rewritten = None;
    for (event, before, after) in server_history(scene, event, server) {
        // The log did not reach the newly committed range yet, so earlier events cannot have written there.
        if after.last_index <= was {
            return false;
        }
        if before.configuration != after.configuration {
            // With `ConfigurationOnAppend` off, a configuration does not take effect when it is appended.
            let in_log = guards::find_guard(event, Rule::ConfigurationOnAppend).is_some_and(|guard| guard.on);
            let index = configuration_index(event, before, after).filter(|_| in_log);
            return index.is_some_and(|index| {
                was < index && index <= now && rewritten.is_none_or(|from| from > index)
            });
        }

        // A later AppendEntries may have put an equal configuration at another index.
        let from = event.change.as_ref().and_then(|change| change.log_from);
        if from.is_some_and(|from| {
            delivered_message(event).is_some() && configuration_index(event, before, after) >= Some(from)
        }) {
            return false;
        }
        rewritten = from.into_iter().chain(rewritten).min();
    }
    false
}

/// Returns the index at which this event wrote the server's new configuration, if that is known.
fn configuration_index(event: &Event, before: ServerSummary, after: ServerSummary) -> Option<Index> {
    match delivered_message(event).map(|message| &message.body) {
        Some(MessageBody::AppendEntries { prev_index, entries, .. }) => {
            let is = |payload: &Payload| *payload == Payload::Configuration(after.configuration);
            let places = entries.iter().zip((*prev_index).min(before.last_index).0 + 1..);
            let places = places.filter(|(entry, _)| is(&entry.payload)).map(|(_, index)| Index(index));
            places.filter(|index| *index <= after.last_index).last()
        }
        Some(MessageBody::InstallSnapshot { .. }) => None,
        // A leader appended the configuration. Its index is certain only if nothing else was appended.
        _ => Some(after.last_index).filter(|last| *last == before.last_index.next()),
    }
}

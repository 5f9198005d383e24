//! Chooses the headline for a move in manual mode, which is several events at one moment.

use super::RunHeadline;
use crate::explain::{EventDescriptionContext, LogEntriesChange, SentenceClaim, sentence};
use crate::raft::RoleName;
use crate::sim::Event;
use crate::timeline::Run;
use std::cmp::Reverse;

/// The maximum number of events to rank by importance after a learner's move.
const RANKED_MAX: usize = 200;

/// Describes the most important event from number `from` on, or the crash of its server if that has followed.
#[must_use]
pub fn find_most_important(run: &Run, from: u64) -> Option<RunHeadline> {
    Some(describe_unless_crashed(run, find_most_important_event(run, from)?))
}

fn describe_unless_crashed(run: &Run, event: &Event) -> RunHeadline {
    let is_down = event.server.and_then(|id| run.world().server(id)).is_some_and(|server| !server.up);
    let later = run.events().iter().rev().take_while(|later| is_down && later.id > event.id);
    let mut own = later.filter(|later| later.server == event.server);
    let crash = own.find(|later| later.change.as_ref().is_some_and(|it| it.before.up && !it.after.up));
    RunHeadline::of_event(
        run,
        &sentence(crash.map_or(event, AsRef::as_ref), EventDescriptionContext::of(run)),
    )
}

/// Finds the most important event from number `from` on. The later event wins a tie.
#[doc(hidden)]
#[must_use]
pub fn find_most_important_event(run: &Run, from: u64) -> Option<&Event> {
    let leads = |id| run.world().server(id).is_some_and(|server| !server.up || server.node.is_leader());
    let rank_claim = |claim: &SentenceClaim| match *claim {
        SentenceClaim::Entries { fate: LogEntriesChange::Deleted, .. } => Some(4),
        SentenceClaim::Copies { majority: true, .. } | SentenceClaim::Snapshot { installed: true, .. } => {
            Some(3)
        }
        SentenceClaim::Role { server, role: RoleName::Leader, .. } if leads(server) => Some(3),
        SentenceClaim::Vote { granted: false, .. } | SentenceClaim::Append { accepted: false, .. } => Some(1),
        _ => None,
    };

    let events = run.events().iter().rev().take_while(|event| event.id.0 >= from).take(RANKED_MAX);
    let sentences = events
        .filter(|event| !event.guards.is_empty())
        .map(|event| sentence(event, EventDescriptionContext::of(run)));
    let ranked = sentences
        .map(|event_sentence| (event_sentence.claims.iter().filter_map(rank_claim).max(), event_sentence));

    // A refusal counts only if at most its reply has followed.
    let is_recent = |n: usize, rank: Option<u8>| rank > Some(1) || rank.is_some() && n <= 1;
    let key_event =
        ranked.enumerate().filter(|(n, (rank, _))| is_recent(*n, *rank)).map(|(_, ranked)| ranked);
    let (_, event_sentence) = key_event.min_by_key(|(rank, _)| Reverse(*rank))?;
    run.event(event_sentence.about.event).map(AsRef::as_ref)
}

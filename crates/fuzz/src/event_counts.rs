//! Counts the events of fuzzed runs by kind, to show which faults and features they exercised.

use super::fault_run::HealedServers;
use serde::Serialize;
use std::collections::BTreeMap;
use wavetank_check::PropertyChecker;
use wavetank_raft::{Guard, MessageBody, Payload, Rule, Term, Timer};
use wavetank_sim::{DropReason, Event, EventKind, PacketContent, RequestOutcome, World};

/// Named event counters, sorted by name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[serde(transparent)]
pub struct EventCounts(BTreeMap<&'static str, u64>);

impl EventCounts {
    /// Adds `times` to the count of `what`.
    pub fn count(&mut self, what: &'static str, times: u64) {
        // Fast path: a name usually comes from one string literal, and addresses compare faster than text.
        // The most frequent names are late in the alphabet.
        if let Some((_, count)) = self.0.iter_mut().rfind(|(name, _)| std::ptr::eq(**name, what)) {
            *count += times;
            return;
        }
        *self.0.entry(what).or_insert(0) += times;
    }

    /// Adds all counts of `other`.
    pub fn add(&mut self, other: &EventCounts) {
        other.iter().for_each(|(what, times)| self.count(what, times));
    }

    /// Returns the count with the given name, or 0.
    #[must_use]
    pub fn of(&self, what: &str) -> u64 {
        self.0.get(what).copied().unwrap_or(0)
    }

    /// Iterates over the names and their counts.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, u64)> {
        self.0.iter().map(|(what, times)| (*what, *times))
    }

    /// Counts a rule's decision, if it is a notable one. One that breaks a rule is counted under that rule's name.
    pub fn decided(&mut self, guard: &Guard) {
        if guard.broken() {
            self.count(guard.rule.name(), 1);
        }
        let what = match guard.rule {
            Rule::Stickiness if guard.refused() => "votes withheld",
            Rule::PreVote if guard.refused() => "asked or refused before standing",
            Rule::CheckQuorum if guard.refused() => "leaders without a quorum",
            Rule::Sessions if guard.refused() => "commands answered from memory",
            Rule::ChecksumEndsLog if guard.refused() => "torn entries found",
            Rule::ReadConfirmed if guard.held => "reads confirmed by a round",
            Rule::LeaseGivenUpOnTransfer if guard.held => "reads by a lease",
            Rule::LeaderOutsideNotCounted => "counts of a leader outside",
            Rule::LearnersNotCounted => "counts with learners",
            Rule::SnapshotKeepsSuffix if guard.left == true.into() => "snapshots before a suffix",
            Rule::SnapshotOnlyIfNewer if guard.refused() => "old snapshots ignored",
            Rule::RestartedVoterWaits if guard.refused() => "restarts with a lease about",
            _ => return,
        };
        self.count(what, 1);
    }

    /// Counts an event, if it is a notable one.
    pub fn happened(&mut self, event: &Event) {
        let what = match &event.what {
            EventKind::Acted { refused: Some(_), .. } => Some("actions that did nothing"),
            EventKind::Acted { action, refused: None } => action.counter(),
            EventKind::Delivered { message, content } => {
                if message.copy > 0 {
                    self.count("second copies that arrived", 1);
                }
                message_counter(content)
            }
            EventKind::Dropped { reason, .. } => Some(match reason {
                DropReason::Lost => "messages lost",
                DropReason::Cut => "messages cut off",
                DropReason::Down => "messages to servers that were down",
                DropReason::ByHand => "messages dropped by hand",
            }),
            EventKind::Fired { timer: Timer::Election } => Some("election timeouts"),
            EventKind::Fired { timer: Timer::LeaseA | Timer::LeaseB } => Some("leases run out"),
            EventKind::Fired { timer: Timer::CatchUp } => Some("slow rounds of catching up"),
            EventKind::Synced { .. } => Some("writes"),
            _ => None,
        };

        let finished = event.finished.as_ref().map(|finished| match finished.outcome {
            RequestOutcome::Done(_) => "requests done",
            RequestOutcome::Failed => "requests failed",
            RequestOutcome::Unknown => "requests of unknown outcome",
        });
        [what, finished].into_iter().flatten().for_each(|what| self.count(what, 1));
    }

    /// Counts which servers were healed at the end of a run.
    pub fn count_healing(&mut self, ended: Option<HealedServers>) {
        let what = match ended {
            None => return,
            Some(HealedServers::Everyone) => "storms that ended for everyone",
            Some(HealedServers::Majority { .. }) => "storms that ended for a majority",
        };
        self.count(what, 1);
        if let Some(HealedServers::Majority { disturbed: true, .. }) = ended {
            self.count("majorities that hear others", 1);
        }
    }

    /// Adds the totals of a finished run.
    pub fn ended(&mut self, world: &World, checker: &PropertyChecker) {
        self.count("events", world.events());
        self.count("entries committed", checker.committed().0);
        let led = checker.leaders().filter(|&(term, _)| term > Term(0)).count();
        self.count("terms with a leader", led as u64);
        self.count("leaders due", checker.leaders_due());
    }
}

fn message_counter(content: &PacketContent) -> Option<&'static str> {
    let PacketContent::Raft(message) = content else { return None };
    Some(match &message.body {
        MessageBody::InstallSnapshot { .. } => "pieces of snapshots",
        MessageBody::TimeoutNow => "requests to stand at once",
        MessageBody::ReadIndex { .. } => "requests for a ReadIndex",
        MessageBody::PreVote { .. } => "questions before standing",
        MessageBody::AppendEntries { entries, .. }
            if entries.iter().any(|entry| matches!(entry.payload, Payload::Configuration(_))) =>
        {
            "configurations delivered"
        }
        _ => return None,
    })
}

//! What a decision compared, in words, and which decision of an event was the one that counted.

use super::rule_words::{self, anyway, refusal};
use crate::i18n::{Arg, Said, say};
use crate::raft::{Guard, Rule};
use crate::sim::Event;

/// What a decision compared and what came of it, in words and with both values. It begins like a clause, and has no full stop.
#[must_use]
pub fn because(guard: &Guard) -> String {
    let reason = reason(guard);
    let said = match () {
        () if guard.broken() => say!("why-passed-anyway", reason, then = anyway(guard)),
        () if guard.refused() => say!("why-refused", reason, then = refusal(guard)),
        () => reason,
    };
    said.to_string()
}

/// Why something went as it did, as a clause: what the decision compared, and not what came of it.
#[must_use]
pub fn reason(guard: &Guard) -> Said {
    rule_words::reason(guard)
}

/// How a vote went or would go, as messages select by it, and why. With a rule off it may be given against all reason.
pub(super) fn verdict(guard: Option<&Guard>) -> (&'static str, Arg) {
    let Some(guard) = guard else { return ("unexplained", "".into()) };
    let how = match () {
        () if guard.refused() => "refused",
        () if guard.broken() => "anyway",
        () => "granted",
    };
    (how, reason(guard).into())
}

/// The rule that decided what came of an event: the one without which it would have come out
/// differently. Where a rule was off and let something pass, that one; else the first that refused; else
/// the choice that mattered most. Nothing where no rule was needed.
#[must_use]
pub fn decided_by(event: &Event) -> Option<Rule> {
    deciding(event).map(|guard| guard.rule)
}

/// Whether it is right to say that this rule decided what came of the event: it is the one that
/// [`decided_by`] names, or one that mattered just as much.
#[must_use]
pub fn decides(event: &Event, rule: Rule) -> bool {
    let Some(best) = deciding(event) else { return false };
    event.guards.iter().any(|guard| {
        guard.rule == rule && counts(guard) && guard.on == best.on && weight(rule) == weight(best.rule)
    })
}

/// The decision that [`decided_by`] names.
pub(super) fn deciding(event: &Event) -> Option<&Guard> {
    let candidates = event.guards.iter().filter(|guard| counts(guard));
    candidates.min_by_key(|guard| (!guard.broken(), weight(guard.rule)))
}

/// Whether the event could have come out differently by this decision. That timeouts are drawn at random and
/// that votes are kept is always so, and counts only where it was not.
fn counts(guard: &Guard) -> bool {
    let ordinary = matches!(guard.rule, Rule::RandomisedTimeouts | Rule::VoteKeptWithinTerm);
    guard.broken() || (guard.refused() && !ordinary)
}

/// Among several decisions of one event, those with the least weight here are the ones that count.
fn weight(rule: Rule) -> u8 {
    use Rule::*;
    match rule {
        // What turns a whole message, or what somebody asks for, away.
        RefuseStaleVoteRequest
        | OneVotePerTerm
        | LogUpToDate
        | PreVoteLogUpToDate
        | CountVotesOnce
        | DropStaleReplies
        | RefuseStaleAppend
        | PrevLogIndex
        | PrevLogTerm
        | CommitOnlyCurrentTerm
        | Stickiness
        | PreVote
        | CheckQuorum
        | OneChangeAtATime
        | ChangeAfterOwnTermCommit
        | SnapshotOnlyIfNewer
        | FreshIdentity => 0,
        // What says how it is judged, and what becomes of log, configuration and commitIndex.
        LastTermFirst
        | LengthBreaksTies
        | HeartbeatChecked
        | DeleteConflicts
        | TruncateOnlyOnConflict
        | NewTailReplacesSuffix
        | CommitUpToLastNew
        | MatchFromRequest
        | VoteKeptWithinTerm
        | TermSurvivesCrash
        | VoteSurvivesCrash
        | LogSurvivesCrash
        | ChecksumEndsLog
        | JointPhase
        | LearnersCatchUpFirst
        | RemovedLeaderStepsDownAfterCommit
        | SnapshotKeepsSuffix
        | SnapshotCarriesConfiguration
        | SnapshotCarriesSessions
        | Sessions
        | ReadConfirmed
        | ReadAfterOwnTermCommit
        | LeaseGivenUpOnTransfer
        | LeaseNeedsStickiness
        | TransferWaitsForCatchUp => 1,
        StepDownOnHigherTerm | CandidateStepsBack | ConfigurationOnAppend | RestartedVoterWaits => 2,
        QuorumOfAll
        | CommitAfterQuorum
        | LeaderCountsSelfWhenDurable
        | LearnersNotCounted
        | LeaderOutsideNotCounted => 3,
        ReplyAfterFsync => 4,
        // What follows from the decisions above.
        VoteTimerOnlyOnGrant
        | AppendTimerOnlyCurrent
        | RandomisedTimeouts
        | TermAndVoteTogether
        | LeaseBoundedByDrift => 5,
    }
}

/// The decision of that rule, if it was taken.
pub(super) fn of(event: &Event, rule: Rule) -> Option<&Guard> {
    event.guards.iter().find(|guard| guard.rule == rule)
}

/// The decision of that rule, if the step went on by it: since the condition held, or since it is off.
pub(super) fn passed(event: &Event, rule: Rule) -> Option<&Guard> {
    event.guards.iter().find(|guard| guard.rule == rule && !guard.refused())
}

/// The decision of that rule, if it turned the step.
pub(super) fn refused(event: &Event, rule: Rule) -> Option<&Guard> {
    event.guards.iter().find(|guard| guard.rule == rule && guard.refused())
}

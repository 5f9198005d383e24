//! Describes guards, the recorded checks of Raft's rules, and finds the one that decided an event's outcome.

use super::rule_clauses::{self, effect_of_rule_off, refusal_clause};
use wavetank_base::i18n::{LocalizedText, LocalizedTextArgument, say};
use wavetank_raft::{Guard, Rule};
use wavetank_sim::Event;

/// Describes the two values that a guard compared, and the consequence, as a clause without a full stop.
#[must_use]
pub fn describe_guard(guard: &Guard) -> String {
    let reason = reason(guard);
    let text = if guard.broken() {
        say!("why-passed-anyway", reason, then = effect_of_rule_off(guard))
    } else if guard.refused() {
        say!("why-refused", reason, then = refusal_clause(guard))
    } else {
        reason
    };
    text.to_string()
}

/// Describes what a guard compared, as a clause that leaves out the consequence.
#[must_use]
pub fn reason(guard: &Guard) -> LocalizedText {
    rule_clauses::comparison_clause(guard)
}

/// Returns the catalogue selector for a vote's outcome, and the reason. "anyway" means that the vote was
/// granted only because a rule is off.
pub(super) fn vote_outcome(guard: Option<&Guard>) -> (&'static str, LocalizedTextArgument) {
    let Some(guard) = guard else { return ("unexplained", "".into()) };
    let outcome = if guard.refused() {
        "refused"
    } else if guard.broken() {
        "anyway"
    } else {
        "granted"
    };
    (outcome, reason(guard).into())
}

/// Returns the rule that decided the event's outcome, or `None` if no rule affected it.
///
/// A rule that is off and let something pass comes first. Otherwise a rule that rejects the whole input takes
/// precedence over one that decides a detail.
#[must_use]
pub fn decided_by(event: &Event) -> Option<Rule> {
    deciding_guard(event).map(|guard| guard.rule)
}

/// Whether `rule` is the one that [`decided_by`] returns, or mattered just as much.
#[must_use]
pub fn decides(event: &Event, rule: Rule) -> bool {
    let Some(best) = deciding_guard(event) else { return false };
    event.guards.iter().any(|guard| {
        guard.rule == rule
            && affects_outcome(guard)
            && guard.on == best.on
            && rule_precedence(rule) == rule_precedence(best.rule)
    })
}

/// Returns the guard of the rule that [`decided_by`] names.
pub(super) fn deciding_guard(event: &Event) -> Option<&Guard> {
    let candidates = event.guards.iter().filter(|guard| affects_outcome(guard));
    candidates.min_by_key(|guard| (!guard.broken(), rule_precedence(guard.rule)))
}

/// Whether the guard could have changed the event's outcome. Randomising a timeout and keeping a vote happen
/// all the time, so they count only when their rule is off.
fn affects_outcome(guard: &Guard) -> bool {
    let ordinary = matches!(guard.rule, Rule::RandomisedTimeouts | Rule::VoteKeptWithinTerm);
    guard.broken() || (guard.refused() && !ordinary)
}

/// Ranks the rules of one event: the lowest number explains the outcome best.
fn rule_precedence(rule: Rule) -> u8 {
    use Rule::*;
    match rule {
        // Rules that reject a whole message or request.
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
        // Rules that refine a check, or decide what happens to the log, the configuration and commitIndex.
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
        // Rules that decide the server's role, its configuration, or whether it may vote.
        StepDownOnHigherTerm | CandidateStepsBack | ConfigurationOnAppend | RestartedVoterWaits => 2,
        // Rules for counting a quorum.
        QuorumOfAll
        | CommitAfterQuorum
        | LeaderCountsSelfWhenDurable
        | LearnersNotCounted
        | LeaderOutsideNotCounted => 3,
        ReplyAfterFsync => 4,
        // Consequences of the decisions above.
        VoteTimerOnlyOnGrant
        | AppendTimerOnlyCurrent
        | RandomisedTimeouts
        | TermAndVoteTogether
        | LeaseBoundedByDrift => 5,
    }
}

/// Returns the event's first guard for `rule`, if the rule was evaluated.
pub(super) fn find_guard(event: &Event, rule: Rule) -> Option<&Guard> {
    event.guards.iter().find(|guard| guard.rule == rule)
}

/// Returns the event's first guard for `rule`, if it passed only because the rule is off.
pub(super) fn find_broken(event: &Event, rule: Rule) -> Option<&Guard> {
    find_guard(event, rule).filter(|guard| guard.broken())
}

/// Returns a guard for `rule` that passed, because its condition held or the rule is off.
pub(super) fn find_passed(event: &Event, rule: Rule) -> Option<&Guard> {
    event.guards.iter().find(|guard| guard.rule == rule && !guard.refused())
}

/// Returns a guard for `rule` that refused: the rule is on, and its condition did not hold.
pub(super) fn find_refused(event: &Event, rule: Rule) -> Option<&Guard> {
    event.guards.iter().find(|guard| guard.rule == rule && guard.refused())
}

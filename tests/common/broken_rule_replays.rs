//! Replays the recordings of broken rules: which properties are violated with the rule off, and which step is
//! refused with it on. The browser tests include this file by `#[path]`, so it imports no other helper.

use serde::Serialize;
use wavetank::check::goal::{Goal, GoalMemory};
use wavetank::check::{Property, Violation};
use wavetank::explain::{EventDescriptionContext, describe_guard, sentence};
use wavetank::i18n::LocalizedText;
use wavetank::learn::broken_rules::{BrokenRuleDemo, TABLE};
use wavetank::raft::{Guard, Rule, Rules, ServerId};
use wavetank::sim::{Event, EventId};
use wavetank::timeline::{Recording, Run};

macro_rules! recordings {
    ($($name:literal)+) => {
        /// The recordings that ship, by name.
        pub const RECORDINGS: &[(&str, &str)] =
            &[$(($name, include_str!(concat!("../../static/broken/", $name, ".json")))),+];
    };
}

recordings! {
    "stepDownOnHigherTerm"
    "dropStaleReplies"
    "randomisedTimeouts"
    "voteTimerOnlyOnGrant"
    "appendTimerOnlyCurrent"
    "oneVotePerTerm"
    "voteKeptWithinTerm"
    "voteKeptWithinTerm.heard"
    "logUpToDate"
    "lastTermFirst"
    "lengthBreaksTies"
    "quorumOfAll"
    "candidateStepsBack"
    "refuseStaleAppend"
    "prevLogIndex"
    "prevLogTerm"
    "heartbeatChecked"
    "deleteConflicts"
    "truncateOnlyOnConflict"
    "newTailReplacesSuffix"
    "commitUpToLastNew"
    "commitUpToLastNew.lateReply"
    "matchFromRequest"
    "leaderCountsSelfWhenDurable"
    "commitAfterQuorum"
    "commitOnlyCurrentTerm"
    "replyAfterFsync"
    "replyAfterFsync.heartbeat"
    "termSurvivesCrash"
    "voteSurvivesCrash"
    "logSurvivesCrash"
    "termAndVoteTogether"
    "checksumEndsLog"
    "freshIdentity"
    "preVote"
    "checkQuorum"
    "stickiness"
    "transferWaitsForCatchUp"
    "configurationOnAppend"
    "oneChangeAtATime"
    "changeAfterOwnTermCommit"
    "jointPhase"
    "learnersNotCounted"
    "learnersCatchUpFirst"
    "leaderOutsideNotCounted"
    "removedLeaderStepsDownAfterCommit"
    "snapshotOnlyIfNewer"
    "snapshotKeepsSuffix"
    "snapshotCarriesConfiguration"
    "snapshotCarriesSessions"
    "sessions"
    "readConfirmed"
    "readAfterOwnTermCommit"
    "leaseBoundedByDrift"
    "leaseGivenUpOnTransfer"
    "leaseNeedsStickiness"
    "restartedVoterWaits"
    "countVotesOnce"
    "preVoteLogUpToDate"
}

/// The result of replaying a recording with its rule off and on.
pub struct BrokenRuleResult {
    pub row: &'static BrokenRuleDemo,
    /// The violations with the rule off, in order. Empty if turning the rule off is harmless.
    pub falls: Vec<PropertyViolation>,
    /// The step that is refused with the rule on.
    pub refusal: Option<GuardRefusal>,
}

/// A violated property.
#[derive(Debug, PartialEq, Eq)]
pub struct PropertyViolation {
    pub property: Property,
    /// The event that violates the property. `None` means the end of the recording.
    pub event: Option<EventId>,
    pub sentence: String,
}

/// A step that a rule refuses.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct GuardRefusal {
    pub event: EventId,
    pub at_us: u64,
    pub server: Option<ServerId>,
    /// A description of the event.
    pub sentence: String,
    /// The values that the rule compared, and its decision.
    pub because: String,
}

/// Replays every row of the table of broken rules.
pub fn judge_all() -> Vec<BrokenRuleResult> {
    TABLE.iter().map(judge).collect()
}

fn judge(row: &'static BrokenRuleDemo) -> BrokenRuleResult {
    if row.falls.is_none() {
        return BrokenRuleResult { row, falls: Vec::new(), refusal: None };
    }
    let recording = recording(row);
    let off = replay(&recording, recording.setup.rules_off);
    let on = replay(&recording, recording.setup.rules_off.set(row.rule, true));
    let name = row.name();
    assert_eq!(list_violations(row, &on), [], "{name}: the rule is on");
    // Both runs are identical up to the rule's first decision. Decisions at startup are not observed, so no
    // recording begins with one.
    let turn = first(&off, row.rule, Guard::broken).expect("the run takes its wrong turn by the rule");
    let (event, guard) = first(&on, row.rule, Guard::refused).expect("the rule refuses");
    assert_eq!(event.id, turn.0.id, "{name}: where the rule refuses, the other run takes its turn");
    let refusal = GuardRefusal {
        event: event.id,
        at_us: event.at_us,
        server: event.server,
        sentence: sentence(event, EventDescriptionContext::of(&on)).to_string(),
        because: describe_guard(guard),
    };
    BrokenRuleResult { row, falls: list_violations(row, &off), refusal: Some(refusal) }
}

/// The recording of a row.
pub fn recording(row: &BrokenRuleDemo) -> Recording {
    let name = row.name();
    let (_, text) = RECORDINGS.iter().find(|(known, _)| *known == name).expect("there is a recording");
    Recording::from_json(text).expect("the recording can be read")
}

/// Replays a recording with these rules off.
pub fn replay(recording: &Recording, off: Rules) -> Run {
    let mut recording = recording.clone();
    recording.setup.rules_off = off;
    Run::replay(&recording).expect("the recording makes a run")
}

/// The violations in order. If the row's goal is missed and the checker reports no violation of Liveness, the goal is listed under
/// Liveness, without an event.
pub fn list_violations(row: &BrokenRuleDemo, run: &Run) -> Vec<PropertyViolation> {
    let fall = |violation: &Violation| {
        let Violation { property, event, sentence, .. } = violation.clone();
        PropertyViolation { property, event: Some(event), sentence: sentence.to_string() }
    };
    let mut falls: Vec<PropertyViolation> = run.violations().iter().map(fall).collect();
    let noticed = falls.iter().any(|fall| fall.property == Property::Liveness);
    if let Some(goal) = row.comes.filter(|goal| !noticed && !holds(goal, run)) {
        let sentence = format!("The goal does not hold at the end: {goal}.");
        falls.push(PropertyViolation { property: Property::Liveness, event: None, sentence });
    }
    falls
}

/// Whether the goal holds at the end of the run.
fn holds(goal: &str, run: &Run) -> bool {
    let goal: Goal = goal.parse().expect("it is a goal");
    assert_eq!(goal.remembers(), 0, "the end alone is looked at");
    goal.holds(&(run.world(), run.checker()), GoalMemory::default())
}

/// Returns the first event with a guard of this rule that satisfies `how`.
fn first(run: &Run, rule: Rule, how: fn(&Guard) -> bool) -> Option<(&Event, &Guard)> {
    run.events().iter().find_map(|event| {
        let guard = event.guards.iter().find(|guard| guard.rule == rule && how(guard))?;
        Some((&**event, guard))
    })
}

/// A line of the index.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct BrokenRuleIndexEntry<'a> {
    /// `None` if turning the rule off is harmless.
    recording: Option<String>,
    rule: Rule,
    title: LocalizedText,
    section: &'static str,
    /// The property that the recording is meant to violate.
    property: Option<Property>,
    /// All properties that the recording violates, in order.
    falls: Vec<Property>,
    besides: &'static [Rule],
    options: &'static [&'static str],
    comes: Option<&'static str>,
    story: LocalizedText,
    refusal: Option<&'a GuardRefusal>,
}

/// `static/broken/index.json`: a line for each recording.
pub fn index(judged: &[BrokenRuleResult]) -> String {
    let line = |one: &BrokenRuleResult| {
        let BrokenRuleResult { row, falls, refusal } = one;
        let line = BrokenRuleIndexEntry {
            recording: row.falls.map(|_| format!("{}.json", row.name())),
            rule: row.rule,
            title: row.rule.title(),
            section: row.rule.section(),
            property: row.falls,
            falls: falls.iter().map(|fall| fall.property).collect(),
            besides: row.besides,
            options: row.options,
            comes: row.comes,
            story: row.story(),
            refusal: refusal.as_ref(),
        };
        serde_json::to_string(&line).expect("a line is plain data")
    };
    format!("[\n{}\n]\n", judged.iter().map(line).collect::<Vec<_>>().join(",\n"))
}

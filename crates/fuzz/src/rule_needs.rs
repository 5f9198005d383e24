//! Says what a run needs before a rule decides anything. Without that, turning the rule off proves nothing.

use crate::fault_run::FuzzFeatureSet;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Rule, Rules};

/// An option or a fault that not every search or fuzzed run has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RuleNeed {
    /// Timers that run out on their own.
    Timers,
    /// Crashes that leave a write half finished.
    TornWrites,
    /// Disks that are wiped.
    LostDisks,
    /// An option, by its name.
    Extension(&'static str),
    /// Leadership transfers.
    Transfers,
    /// Servers that are added or removed.
    MembershipChanges,
    /// Log compaction.
    Snapshots,
    /// Clients that read.
    Reads,
}

impl RuleNeed {
    /// Returns what a rule needs besides messages, elections and crashes.
    #[must_use]
    pub fn of(rule: Rule) -> Option<RuleNeed> {
        use Rule::*;
        Some(match rule {
            RandomisedTimeouts | VoteTimerOnlyOnGrant | AppendTimerOnlyCurrent => RuleNeed::Timers,
            ChecksumEndsLog => RuleNeed::TornWrites,
            FreshIdentity => RuleNeed::LostDisks,
            PreVote | PreVoteLogUpToDate => RuleNeed::Extension("preVote"),
            CheckQuorum => RuleNeed::Extension("checkQuorum"),
            Stickiness => RuleNeed::Extension("stickiness"),
            Sessions => RuleNeed::Extension("sessions"),
            LeaseBoundedByDrift | LeaseGivenUpOnTransfer | LeaseNeedsStickiness | RestartedVoterWaits => {
                RuleNeed::Extension("lease")
            }
            TransferWaitsForCatchUp => RuleNeed::Transfers,
            ConfigurationOnAppend
            | OneChangeAtATime
            | ChangeAfterOwnTermCommit
            | JointPhase
            | LearnersNotCounted
            | LearnersCatchUpFirst
            | LeaderOutsideNotCounted
            | RemovedLeaderStepsDownAfterCommit => RuleNeed::MembershipChanges,
            SnapshotOnlyIfNewer
            | SnapshotKeepsSuffix
            | SnapshotCarriesConfiguration
            | SnapshotCarriesSessions => RuleNeed::Snapshots,
            ReadConfirmed | ReadAfterOwnTermCommit => RuleNeed::Reads,
            _ => return None,
        })
    }

    /// Whether fuzzed runs have this. `is_paper` says whether they are restricted to Figure 2.
    #[must_use]
    pub fn is_fuzzed(self, plan: FuzzFeatureSet, is_paper: bool) -> bool {
        match self {
            RuleNeed::Timers => true,
            RuleNeed::TornWrites => plan == FuzzFeatureSet::All,
            _ => plan == FuzzFeatureSet::All && !is_paper,
        }
    }

    /// Names this in words that can follow “needs”.
    #[must_use]
    pub fn describe(self) -> LocalizedText {
        let what = match self {
            RuleNeed::Extension(option) => return say!("rule-need-option", option),
            RuleNeed::Timers => "timers",
            RuleNeed::TornWrites => "torn",
            RuleNeed::LostDisks => "disks",
            RuleNeed::Transfers => "transfers",
            RuleNeed::MembershipChanges => "members",
            RuleNeed::Snapshots => "snapshots",
            RuleNeed::Reads => "reads",
        };
        say!("rule-need", what)
    }
}

/// Returns the smallest plan whose runs have what the rules that are off need.
#[must_use]
pub fn choose_plan(rules: Rules, is_paper: bool) -> FuzzFeatureSet {
    let needs_all = |need: RuleNeed| {
        need.is_fuzzed(FuzzFeatureSet::All, is_paper) && !need.is_fuzzed(FuzzFeatureSet::Figure2, is_paper)
    };
    if rules.off().filter_map(RuleNeed::of).any(needs_all) {
        FuzzFeatureSet::All
    } else {
        FuzzFeatureSet::Figure2
    }
}

/// Returns the rules that are off but play no part in a search, each with a sentence that says so.
pub fn list_unsearched(rules: Rules) -> impl Iterator<Item = (Rule, LocalizedText)> {
    rules.off().filter_map(|rule| {
        let need = RuleNeed::of(rule)?;
        Some((rule, say!("rule-not-searched", rule = rule.name(), need = need.describe())))
    })
}

/// Appends the sentences of [`list_unsearched`] to a search's verdict.
#[must_use]
pub fn add_unsearched(verdict: LocalizedText, rules: Rules) -> LocalizedText {
    list_unsearched(rules).fold(verdict, |first, (_, second)| say!("measure-sentences", first, second))
}

/// Says that a rule which was off made no difference in fuzzed runs, and why, if their plan is the reason.
#[must_use]
pub fn describe_unfuzzed(rule: Rule, plan: FuzzFeatureSet, is_paper: bool) -> LocalizedText {
    match RuleNeed::of(rule).filter(|need| !need.is_fuzzed(plan, is_paper)) {
        Some(need) => say!("rule-not-fuzzed", rule = rule.name(), need = need.describe()),
        None => describe_unmet(rule),
    }
}

/// Says that a rule which was off made no difference, and what it needs to make one.
#[must_use]
pub fn describe_unmet(rule: Rule) -> LocalizedText {
    let first = say!("rule-not-met", rule = rule.name());
    let Some(need) = RuleNeed::of(rule) else { return first };
    say!("measure-sentences", first, second = say!("rule-needs", need = need.describe()))
}

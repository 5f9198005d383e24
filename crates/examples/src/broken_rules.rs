//! Lists the recordings that show why each rule is needed. With the rule off, its recording violates a
//! property or [costs availability](costs_only_availability). With the rule on, a visible step refuses and
//! every property holds.
//!
//! The recordings are separate files (`static/broken/<name>.json`), so that the page loads them only on
//! demand. `tests/it/learn/broken_rules` generates them, and `tests/it/learn/kill_matrix.rs` checks them.

use wavetank_base::i18n::{LocalizedText, say};
use wavetank_check::Property;
use wavetank_raft::Rule;

/// Describes a recording that shows the effect of turning a rule off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BrokenRuleDemo {
    /// The rule that is off.
    pub rule: Rule,
    /// The property that the rule protects, or `None` if the rule is harmless. The recording violates it, unless the missing rule
    /// [costs only availability](costs_only_availability).
    pub falls: Option<Property>,
    /// A suffix that distinguishes several recordings of one rule.
    pub variant: Option<&'static str>,
    /// Other rules that are off throughout, because they would mask the damage.
    pub besides: &'static [Rule],
    /// The options that the recording depends on, by their names in recordings.
    pub options: &'static [&'static str],
    /// For a rule that ensures progress: a goal (`docs/goals.md`) that holds at the end only with the rule on.
    pub comes: Option<&'static str>,
}

impl BrokenRuleDemo {
    /// The recording's name: that of the rule, and of the variant if there is one.
    #[must_use]
    pub fn name(&self) -> String {
        match self.variant {
            Some(variant) => format!("{}.{variant}", self.rule),
            None => self.rule.name().to_string(),
        }
    }

    /// Describes what happens in the recording, or why the rule is harmless.
    #[must_use]
    pub fn story(&self) -> LocalizedText {
        say!("recording-without-rule", recording = self.name().replace('.', "-"))
    }

    const fn with_variant(self, variant: &'static str) -> BrokenRuleDemo {
        BrokenRuleDemo { variant: Some(variant), ..self }
    }

    const fn also_without(self, besides: &'static [Rule]) -> BrokenRuleDemo {
        BrokenRuleDemo { besides, ..self }
    }

    const fn with_progress_goal(self, goal: &'static str) -> BrokenRuleDemo {
        BrokenRuleDemo { comes: Some(goal), ..self }
    }

    const fn with_options(self, options: &'static [&'static str]) -> BrokenRuleDemo {
        BrokenRuleDemo { options, ..self }
    }
}

const fn violates(rule: Rule, property: Property) -> BrokenRuleDemo {
    BrokenRuleDemo { rule, falls: Some(property), variant: None, besides: &[], options: &[], comes: None }
}

const fn harmless(rule: Rule) -> BrokenRuleDemo {
    BrokenRuleDemo { rule, falls: None, variant: None, besides: &[], options: &[], comes: None }
}

/// Returns a rule's rows of [`TABLE`]. There is at least one.
pub fn of(rule: Rule) -> impl Iterator<Item = &'static BrokenRuleDemo> {
    TABLE.iter().filter(move |row| row.rule == rule)
}

/// Whether the recording without `rule` loses availability in a way that the check of Liveness allows, and so violates nothing.
#[must_use]
pub fn costs_only_availability(rule: Rule) -> bool {
    matches!(
        rule,
        Rule::TransferWaitsForCatchUp
            | Rule::LearnersCatchUpFirst
            | Rule::RemovedLeaderStepsDownAfterCommit
            | Rule::PreVoteLogUpToDate
    )
}

use Property::{
    AtMostOnce, ElectionSafety, LeaderCompleteness, Linearizability, Liveness, LogMatching,
    StateMachineSafety,
};

/// All recordings, in the order of the rules.
pub const TABLE: &[BrokenRuleDemo] = &[
    violates(Rule::StepDownOnHigherTerm, ElectionSafety),
    violates(Rule::DropStaleReplies, ElectionSafety),
    violates(Rule::RandomisedTimeouts, Liveness).with_progress_goal("committed(2)"),
    violates(Rule::VoteTimerOnlyOnGrant, Liveness).with_progress_goal("committed(3)"),
    violates(Rule::AppendTimerOnlyCurrent, Liveness).with_progress_goal("committed(3)"),
    harmless(Rule::RefuseStaleVoteRequest),
    violates(Rule::OneVotePerTerm, ElectionSafety),
    violates(Rule::VoteKeptWithinTerm, ElectionSafety),
    violates(Rule::VoteKeptWithinTerm, ElectionSafety).with_variant("heard"),
    violates(Rule::LogUpToDate, LeaderCompleteness),
    violates(Rule::LastTermFirst, LeaderCompleteness),
    violates(Rule::LengthBreaksTies, LeaderCompleteness),
    violates(Rule::QuorumOfAll, ElectionSafety),
    violates(Rule::CandidateStepsBack, ElectionSafety),
    violates(Rule::RefuseStaleAppend, LeaderCompleteness),
    violates(Rule::PrevLogIndex, LogMatching),
    violates(Rule::PrevLogTerm, LogMatching),
    violates(Rule::HeartbeatChecked, StateMachineSafety),
    violates(Rule::DeleteConflicts, LogMatching),
    violates(Rule::TruncateOnlyOnConflict, LeaderCompleteness),
    violates(Rule::NewTailReplacesSuffix, LogMatching),
    violates(Rule::CommitUpToLastNew, StateMachineSafety),
    violates(Rule::CommitUpToLastNew, StateMachineSafety)
        .also_without(&[Rule::DropStaleReplies])
        .with_options(&["maxEntries"])
        .with_variant("lateReply"),
    violates(Rule::MatchFromRequest, LeaderCompleteness),
    violates(Rule::LeaderCountsSelfWhenDurable, LeaderCompleteness),
    violates(Rule::CommitAfterQuorum, LeaderCompleteness),
    violates(Rule::CommitOnlyCurrentTerm, LeaderCompleteness),
    violates(Rule::ReplyAfterFsync, LeaderCompleteness),
    violates(Rule::ReplyAfterFsync, LeaderCompleteness).with_variant("heartbeat").with_options(&["window"]),
    violates(Rule::TermSurvivesCrash, ElectionSafety),
    violates(Rule::VoteSurvivesCrash, ElectionSafety),
    violates(Rule::LogSurvivesCrash, LeaderCompleteness),
    violates(Rule::TermAndVoteTogether, ElectionSafety),
    violates(Rule::ChecksumEndsLog, StateMachineSafety),
    violates(Rule::FreshIdentity, LeaderCompleteness),
    violates(Rule::PreVote, Liveness).with_options(&["link", "preVote"]).with_progress_goal("committed(2)"),
    violates(Rule::CheckQuorum, Liveness)
        .with_options(&["checkQuorum", "preVote"])
        .with_progress_goal("committed(2)"),
    violates(Rule::Stickiness, Liveness)
        .with_options(&["link", "stickiness"])
        .with_progress_goal("committed(4)"),
    violates(Rule::TransferWaitsForCatchUp, Liveness)
        .with_options(&["maxEntries"])
        .with_progress_goal("role(S3) = leader"),
    violates(Rule::ConfigurationOnAppend, ElectionSafety),
    violates(Rule::OneChangeAtATime, ElectionSafety),
    violates(Rule::ChangeAfterOwnTermCommit, LeaderCompleteness),
    violates(Rule::JointPhase, ElectionSafety),
    violates(Rule::LearnersNotCounted, LeaderCompleteness),
    violates(Rule::LearnersCatchUpFirst, Liveness)
        .with_options(&["catchUpRounds", "link", "noop"])
        .with_progress_goal("committed(203)"),
    violates(Rule::LeaderOutsideNotCounted, LeaderCompleteness),
    violates(Rule::RemovedLeaderStepsDownAfterCommit, Liveness)
        .with_options(&["noop"])
        .with_progress_goal("committed(4)"),
    violates(Rule::SnapshotOnlyIfNewer, LeaderCompleteness),
    violates(Rule::SnapshotKeepsSuffix, LeaderCompleteness),
    violates(Rule::SnapshotCarriesConfiguration, ElectionSafety),
    violates(Rule::SnapshotCarriesSessions, Linearizability).with_options(&["sessions"]),
    violates(Rule::Sessions, AtMostOnce).with_options(&["sessions"]),
    violates(Rule::ReadConfirmed, Linearizability),
    violates(Rule::ReadAfterOwnTermCommit, Linearizability),
    violates(Rule::LeaseBoundedByDrift, Linearizability).with_options(&[
        "driftPpm",
        "fsync",
        "lease",
        "link",
        "noop",
        "stickiness",
    ]),
    violates(Rule::LeaseGivenUpOnTransfer, Linearizability).with_options(&[
        "fsync",
        "lease",
        "link",
        "noop",
        "stickiness",
    ]),
    violates(Rule::LeaseNeedsStickiness, Linearizability).with_options(&["fsync", "lease", "link", "noop"]),
    violates(Rule::RestartedVoterWaits, Linearizability).with_options(&[
        "fsync",
        "lease",
        "link",
        "noop",
        "stickiness",
    ]),
    violates(Rule::CountVotesOnce, ElectionSafety),
    violates(Rule::PreVoteLogUpToDate, Liveness)
        .with_options(&["election", "heartbeatUs", "preVote"])
        .with_progress_goal("term(S1) = 2 and committed(6)"),
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_rule_has_a_row_in_the_order_of_the_rules() {
        let mut rules: Vec<Rule> = TABLE.iter().map(|row| row.rule).collect();
        rules.dedup();
        assert_eq!(rules, Rule::ALL);
    }

    #[test]
    fn no_two_recordings_have_one_name() {
        let mut names: Vec<String> = TABLE.iter().map(BrokenRuleDemo::name).collect();
        names.sort();
        names.dedup();
        assert_eq!(names.len(), TABLE.len());
    }
}

//! Lists the recordings that show why each rule is needed. With the rule off, its recording violates a
//! property or [costs availability](costs_only_availability). With the rule on, a visible step refuses and
//! every property holds.
//!
//! The recordings are separate files (`static/broken/<name>.json`), so that the page loads them only on
//! demand. `tests/it/learn/broken_rules` generates them, and `tests/it/learn/kill_matrix.rs` checks them.

use crate::check::Property;
use crate::i18n::{Said, say};
use crate::raft::Rule;

/// Describes a recording that shows the effect of turning a rule off.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Broken {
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

impl Broken {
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
    pub fn story(&self) -> Said {
        say!("recording-without-rule", recording = self.name().replace('.', "-"))
    }

    const fn varied(self, variant: &'static str) -> Broken {
        Broken { variant: Some(variant), ..self }
    }

    const fn besides(self, besides: &'static [Rule]) -> Broken {
        Broken { besides, ..self }
    }

    const fn comes(self, goal: &'static str) -> Broken {
        Broken { comes: Some(goal), ..self }
    }

    const fn with(self, options: &'static [&'static str]) -> Broken {
        Broken { options, ..self }
    }
}

const fn falls(rule: Rule, property: Property) -> Broken {
    Broken { rule, falls: Some(property), variant: None, besides: &[], options: &[], comes: None }
}

const fn harmless(rule: Rule) -> Broken {
    Broken { rule, falls: None, variant: None, besides: &[], options: &[], comes: None }
}

/// Returns a rule's rows of [`TABLE`]. There is at least one.
pub fn of(rule: Rule) -> impl Iterator<Item = &'static Broken> {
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
pub const TABLE: &[Broken] = &[
    falls(Rule::StepDownOnHigherTerm, ElectionSafety),
    falls(Rule::DropStaleReplies, ElectionSafety),
    falls(Rule::RandomisedTimeouts, Liveness).comes("committed(2)"),
    falls(Rule::VoteTimerOnlyOnGrant, Liveness).comes("committed(3)"),
    falls(Rule::AppendTimerOnlyCurrent, Liveness).comes("committed(3)"),
    harmless(Rule::RefuseStaleVoteRequest),
    falls(Rule::OneVotePerTerm, ElectionSafety),
    falls(Rule::VoteKeptWithinTerm, ElectionSafety),
    falls(Rule::VoteKeptWithinTerm, ElectionSafety).varied("heard"),
    falls(Rule::LogUpToDate, LeaderCompleteness),
    falls(Rule::LastTermFirst, LeaderCompleteness),
    falls(Rule::LengthBreaksTies, LeaderCompleteness),
    falls(Rule::QuorumOfAll, ElectionSafety),
    falls(Rule::CandidateStepsBack, ElectionSafety),
    falls(Rule::RefuseStaleAppend, LeaderCompleteness),
    falls(Rule::PrevLogIndex, LogMatching),
    falls(Rule::PrevLogTerm, LogMatching),
    falls(Rule::HeartbeatChecked, StateMachineSafety),
    falls(Rule::DeleteConflicts, LogMatching),
    falls(Rule::TruncateOnlyOnConflict, LeaderCompleteness),
    falls(Rule::NewTailReplacesSuffix, LogMatching),
    falls(Rule::CommitUpToLastNew, StateMachineSafety),
    falls(Rule::CommitUpToLastNew, StateMachineSafety)
        .besides(&[Rule::DropStaleReplies])
        .with(&["maxEntries"])
        .varied("lateReply"),
    falls(Rule::MatchFromRequest, LeaderCompleteness),
    falls(Rule::LeaderCountsSelfWhenDurable, LeaderCompleteness),
    falls(Rule::CommitAfterQuorum, LeaderCompleteness),
    falls(Rule::CommitOnlyCurrentTerm, LeaderCompleteness),
    falls(Rule::ReplyAfterFsync, LeaderCompleteness),
    falls(Rule::ReplyAfterFsync, LeaderCompleteness).varied("heartbeat").with(&["window"]),
    falls(Rule::TermSurvivesCrash, ElectionSafety),
    falls(Rule::VoteSurvivesCrash, ElectionSafety),
    falls(Rule::LogSurvivesCrash, LeaderCompleteness),
    falls(Rule::TermAndVoteTogether, ElectionSafety),
    falls(Rule::ChecksumEndsLog, StateMachineSafety),
    falls(Rule::FreshIdentity, LeaderCompleteness),
    falls(Rule::PreVote, Liveness).with(&["link", "preVote"]).comes("committed(2)"),
    falls(Rule::CheckQuorum, Liveness).with(&["checkQuorum", "preVote"]).comes("committed(2)"),
    falls(Rule::Stickiness, Liveness).with(&["link", "stickiness"]).comes("committed(4)"),
    falls(Rule::TransferWaitsForCatchUp, Liveness).with(&["maxEntries"]).comes("role(S3) = leader"),
    falls(Rule::ConfigurationOnAppend, ElectionSafety),
    falls(Rule::OneChangeAtATime, ElectionSafety),
    falls(Rule::ChangeAfterOwnTermCommit, LeaderCompleteness),
    falls(Rule::JointPhase, ElectionSafety),
    falls(Rule::LearnersNotCounted, LeaderCompleteness),
    falls(Rule::LearnersCatchUpFirst, Liveness)
        .with(&["catchUpRounds", "link", "noop"])
        .comes("committed(203)"),
    falls(Rule::LeaderOutsideNotCounted, LeaderCompleteness),
    falls(Rule::RemovedLeaderStepsDownAfterCommit, Liveness).with(&["noop"]).comes("committed(4)"),
    falls(Rule::SnapshotOnlyIfNewer, LeaderCompleteness),
    falls(Rule::SnapshotKeepsSuffix, LeaderCompleteness),
    falls(Rule::SnapshotCarriesConfiguration, ElectionSafety),
    falls(Rule::SnapshotCarriesSessions, Linearizability).with(&["sessions"]),
    falls(Rule::Sessions, AtMostOnce).with(&["sessions"]),
    falls(Rule::ReadConfirmed, Linearizability),
    falls(Rule::ReadAfterOwnTermCommit, Linearizability),
    falls(Rule::LeaseBoundedByDrift, Linearizability).with(&[
        "driftPpm",
        "fsync",
        "lease",
        "link",
        "noop",
        "stickiness",
    ]),
    falls(Rule::LeaseGivenUpOnTransfer, Linearizability).with(&[
        "fsync",
        "lease",
        "link",
        "noop",
        "stickiness",
    ]),
    falls(Rule::LeaseNeedsStickiness, Linearizability).with(&["fsync", "lease", "link", "noop"]),
    falls(Rule::RestartedVoterWaits, Linearizability).with(&["fsync", "lease", "link", "noop", "stickiness"]),
    falls(Rule::CountVotesOnce, ElectionSafety),
    falls(Rule::PreVoteLogUpToDate, Liveness)
        .with(&["election", "heartbeatUs", "preVote"])
        .comes("term(S1) = 2 and committed(6)"),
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
        let mut names: Vec<String> = TABLE.iter().map(Broken::name).collect();
        names.sort();
        names.dedup();
        assert_eq!(names.len(), TABLE.len());
    }
}

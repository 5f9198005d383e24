//! The named rules of Raft, each of which can be switched off.
//!
//! The decision that a rule makes is a *guard* or a *choice*. A guard checks a condition, and always passes
//! if its rule is off. A choice takes the right one of two values, or the wrong one if its rule is off. Both
//! report the compared values to an observer, which is how runs are explained and graded. Without an
//! observer, a decision costs only its comparison and one bit test.

use super::config::Configuration;
use super::types::{HeartbeatRound, Index, ServerId, ServerSet, Term, WriteToken};
use serde::{Deserialize, Serialize};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_base::spelling::suggest;

macro_rules! rules {
    ($($(#[doc = $doc:literal])+ $rule:ident = $name:literal, $section:literal;)+) => {
        /// The rules of the paper and of the dissertation, each of which can be switched off. The doc
        /// of each says what happens then.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        #[repr(u8)]
        pub enum Rule {
            $($(#[doc = $doc])+ #[serde(rename = $name)] $rule,)+
        }

        impl Rule {
            /// All rules, in the order of their numbers.
            pub const ALL: &[Rule] = &[$(Rule::$rule),+];

            /// The rule's name in recordings, links and programs. It never changes.
            #[must_use]
            pub fn name(self) -> &'static str {
                match self { $(Rule::$rule => $name),+ }
            }

            /// Returns the rule's source: a section of the paper (§) or the dissertation (D). It says
            /// "follows from" if the section only implies the rule, and "practice" if neither text has it.
            #[must_use]
            pub fn section(self) -> &'static str {
                match self { $(Rule::$rule => $section),+ }
            }
        }
    };
}

rules! {
    /// Off: a candidate or leader that sees a higher term takes the term, and keeps its role.
    StepDownOnHigherTerm = "stepDownOnHigherTerm", "§5.1";
    /// Off: a reply to a request of an older term is counted like any other.
    DropStaleReplies = "dropStaleReplies", "D Appendix B";
    /// Off: the range of an election timeout shrinks to its shortest value.
    RandomisedTimeouts = "randomisedTimeouts", "§5.2";
    /// Off: every vote request restarts the election timer, refused or not.
    VoteTimerOnlyOnGrant = "voteTimerOnlyOnGrant", "Fig. 2";
    /// Off: an AppendEntries of an older term restarts the election timer too.
    AppendTimerOnlyCurrent = "appendTimerOnlyCurrent", "Fig. 2";
    /// Off: a vote request of an older term is handled as if it were current.
    RefuseStaleVoteRequest = "refuseStaleVoteRequest", "§5.1";
    /// Off: a server votes for everyone who asks.
    OneVotePerTerm = "oneVotePerTerm", "§5.2";
    /// Off: a server clears votedFor within a term, when it steps down or gets any request from the leader.
    VoteKeptWithinTerm = "voteKeptWithinTerm", "§5.2";
    /// Off: voters do not check the candidate's log.
    LogUpToDate = "logUpToDate", "§5.4.1";
    /// Off: only the lengths of the two logs are compared.
    LastTermFirst = "lastTermFirst", "§5.4.1";
    /// Off: only the terms of the two last entries are compared.
    LengthBreaksTies = "lengthBreaksTies", "§5.4.1";
    /// Off: a candidate needs only a majority of the voters that have replied.
    QuorumOfAll = "quorumOfAll", "§5.2";
    /// Off: a candidate that hears the leader of its own term goes on as a candidate.
    CandidateStepsBack = "candidateStepsBack", "§5.2";
    /// Off: AppendEntries of an older term are handled as if they were current.
    RefuseStaleAppend = "refuseStaleAppend", "§5.1";
    /// Off: entries whose predecessor is missing go to the end of the log.
    PrevLogIndex = "prevLogIndex", "§5.3";
    /// Off: the term of the entry at prevLogIndex is not checked.
    PrevLogTerm = "prevLogTerm", "§5.3";
    /// Off: AppendEntries without entries skip the consistency check, and leaderCommit counts as far as the
    /// follower's log goes.
    HeartbeatChecked = "heartbeatChecked", "§5.3";
    /// Off: an entry that conflicts with the leader's stays where it is.
    DeleteConflicts = "deleteConflicts", "§5.3";
    /// Off: everything after prevLogIndex is deleted before entries are appended.
    TruncateOnlyOnConflict = "truncateOnlyOnConflict", "§5.3";
    /// Off: entries after the last new one stay, although an earlier entry was replaced.
    NewTailReplacesSuffix = "newTailReplacesSuffix", "§5.3";
    /// Off: a follower takes leaderCommit as it is, as far as its log goes.
    CommitUpToLastNew = "commitUpToLastNew", "Fig. 2";
    /// Off: after any successful reply, the leader assumes that the follower has its whole log.
    MatchFromRequest = "matchFromRequest", "Fig. 2";
    /// Off: a leader counts its own entries before they are on its disk.
    LeaderCountsSelfWhenDurable = "leaderCountsSelfWhenDurable", "D10.2.1";
    /// Off: a leader commits without waiting for a majority.
    CommitAfterQuorum = "commitAfterQuorum", "§5.3";
    /// Off: any entry that a majority has stored is committed, whatever its term (Figure 8).
    CommitOnlyCurrentTerm = "commitOnlyCurrentTerm", "§5.4.2";
    /// Off: messages are sent before the state that they depend on is on disk.
    ReplyAfterFsync = "replyAfterFsync", "§5.1, D3.8";
    /// Off: a restarted server begins in term 0.
    TermSurvivesCrash = "termSurvivesCrash", "D3.8";
    /// Off: a restarted server does not know for whom it voted.
    VoteSurvivesCrash = "voteSurvivesCrash", "D3.8";
    /// Off: a restarted server has an empty log.
    LogSurvivesCrash = "logSurvivesCrash", "D3.8";
    /// Off: term and vote are written separately, and messages wait only for the term.
    TermAndVoteTogether = "termAndVoteTogether", "follows from D3.8";
    /// Off: a partly written entry at the end of the log is accepted as valid.
    ChecksumEndsLog = "checksumEndsLog", "practice";
    /// Off: a server whose disk was wiped comes back under its old name.
    FreshIdentity = "freshIdentity", "D3.8";
    /// Off: a follower that times out starts an election at once, and servers grant a PreVote even while they
    /// hear from a leader.
    PreVote = "preVote", "D9.6";
    /// Off: a leader stays leader although no majority replies.
    CheckQuorum = "checkQuorum", "D6.2";
    /// Off: a server votes though it hears from a leader.
    Stickiness = "stickiness", "D4.2.3";
    /// Off: TimeoutNow is sent at once, whatever the log of its receiver.
    TransferWaitsForCatchUp = "transferWaitsForCatchUp", "D3.10";
    /// Off: a configuration counts only once it is committed.
    ConfigurationOnAppend = "configurationOnAppend", "§6";
    /// Off: a change may begin while another is under way.
    OneChangeAtATime = "oneChangeAtATime", "D4.1";
    /// Off: a change may begin before the leader has committed an entry of its own term.
    ChangeAfterOwnTermCommit = "changeAfterOwnTermCommit", "D4.1";
    /// Off: a joint change goes to the new configuration directly.
    JointPhase = "jointPhase", "§6";
    /// Off: what learners have stored counts towards a majority.
    LearnersNotCounted = "learnersNotCounted", "D4.2.1";
    /// Off: a server is a voter as soon as it is added.
    LearnersCatchUpFirst = "learnersCatchUpFirst", "D4.2.1";
    /// Off: a leader that is not in its configuration counts itself.
    LeaderOutsideNotCounted = "leaderOutsideNotCounted", "§6";
    /// Off: a leader steps down as soon as it has appended its own removal.
    RemovedLeaderStepsDownAfterCommit = "removedLeaderStepsDownAfterCommit", "§6";
    /// Off: a snapshot is installed though it covers less than what is committed here.
    SnapshotOnlyIfNewer = "snapshotOnlyIfNewer", "§7";
    /// Off: installing a snapshot always discards the whole log.
    SnapshotKeepsSuffix = "snapshotKeepsSuffix", "§7";
    /// Off: a server that installs a snapshot keeps the configuration it knew.
    SnapshotCarriesConfiguration = "snapshotCarriesConfiguration", "§7";
    /// Off: the clients' sessions are not in the snapshot.
    SnapshotCarriesSessions = "snapshotCarriesSessions", "D6.3";
    /// Off: a command that comes twice is applied twice.
    Sessions = "sessions", "D6.3";
    /// Off: a leader answers reads without asking whether it still leads.
    ReadConfirmed = "readConfirmed", "D6.4";
    /// Off: a new leader serves reads before it has committed an entry of its own term.
    ReadAfterOwnTermCommit = "readAfterOwnTermCommit", "D6.4";
    /// Off: a lease lasts the minimum election timeout, with no margin for clock drift.
    LeaseBoundedByDrift = "leaseBoundedByDrift", "D6.4.1";
    /// Off: a leader that hands over its leadership keeps its lease.
    LeaseGivenUpOnTransfer = "leaseGivenUpOnTransfer", "D6.4.1";
    /// Off: a lease is trusted though servers vote while they hear from a leader.
    LeaseNeedsStickiness = "leaseNeedsStickiness", "D4.2.3, D6.4.1";
    /// Off: a server that was just started votes at once, though it may have heard from a leader before.
    RestartedVoterWaits = "restartedVoterWaits", "follows from D6.4.1";
    /// Off: each copy of a vote that arrives is counted as a vote.
    CountVotesOnce = "countVotesOnce", "§5.2";
    /// Off: a server says that it would vote for any server, whatever that server's log.
    PreVoteLogUpToDate = "preVoteLogUpToDate", "D9.6";
}

impl Rule {
    /// Returns the rule's translatable title.
    #[must_use]
    pub fn title(self) -> LocalizedText {
        say!("rule-title", rule = self.name())
    }

    /// What happens while the rule is off, in a sentence.
    #[must_use]
    pub fn off(self) -> LocalizedText {
        say!("rule-turned-off", rule = self.name())
    }
}

impl std::fmt::Display for Rule {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(self.name())
    }
}

impl std::str::FromStr for Rule {
    type Err = String;

    fn from_str(name: &str) -> Result<Rule, String> {
        Rule::ALL.iter().copied().find(|rule| rule.name().eq_ignore_ascii_case(name)).ok_or_else(|| {
            let near = suggest(name, Rule::ALL.iter().map(|rule| rule.name()));
            let hint = near.map_or(String::new(), |near| format!("; did you mean ‘{near}’?"));
            format!("there is no rule ‘{name}’{hint}")
        })
    }
}

/// Which rules are in force. By default all are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rules {
    off: u128,
}

impl Rules {
    /// Every rule in force.
    pub const ALL_ON: Rules = Rules { off: 0 };

    /// Every rule but these.
    #[must_use]
    pub fn without(off: &[Rule]) -> Rules {
        Rules { off: off.iter().fold(0, |bits, &rule| bits | 1_u128 << rule as u8) }
    }

    /// Returns these rules with `rule` switched on or off.
    #[must_use]
    pub fn set(self, rule: Rule, on: bool) -> Rules {
        let bit = 1_u128 << rule as u8;
        Rules { off: if on { self.off & !bit } else { self.off | bit } }
    }

    /// Whether the rule is in force.
    #[inline]
    #[must_use]
    pub fn is_on(self, rule: Rule) -> bool {
        self.off & (1_u128 << rule as u8) == 0
    }

    /// The rules that are switched off, in the order of their numbers.
    pub fn off(self) -> impl Iterator<Item = Rule> {
        Rule::ALL.iter().copied().filter(move |&rule| !self.is_on(rule))
    }
}

// In files, the rules are the list of those that are off.
impl Serialize for Rules {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.off())
    }
}

impl<'de> Deserialize<'de> for Rules {
    fn deserialize<D: serde::Deserializer<'de>>(deserializer: D) -> Result<Rules, D::Error> {
        struct DisabledRulesVisitor;
        impl<'de> serde::de::Visitor<'de> for DisabledRulesVisitor {
            type Value = Rules;

            fn expecting(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.write_str("a list of the rules that are off, such as [\"oneVotePerTerm\"]")
            }

            fn visit_seq<A: serde::de::SeqAccess<'de>>(self, mut seq: A) -> Result<Rules, A::Error> {
                let mut rules = Rules::ALL_ON;
                while let Some(rule) = seq.next_element()? {
                    rules = rules.set(rule, false);
                }
                Ok(rules)
            }
        }

        deserializer.deserialize_seq(DisabledRulesVisitor)
    }
}

/// A value that a rule's decision compared, kept to explain the decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum GuardValue {
    /// A boolean.
    Flag(bool),
    /// A number of servers or entries.
    Count(u32),
    /// A term.
    Term(Term),
    /// The term of an entry, or `None` if the entry is missing.
    EntryTerm(Option<Term>),
    /// An index.
    Index(Index),
    /// The end of a log: the term and the index of its last entry.
    End(Term, Index),
    /// A server, or none.
    Server(Option<ServerId>),
    /// Several servers.
    Servers(ServerSet),
    /// A range of microseconds.
    RangeUs(u64, u64),
    /// The disk write that a message waits for, if any.
    Write(Option<WriteToken>),
    /// A heartbeat round.
    Round(HeartbeatRound),
    /// A configuration.
    Configuration(Configuration),
}

macro_rules! values {
    ($($type:ty => $variant:ident),+ $(,)?) => {
        $(impl From<$type> for GuardValue {
            fn from(value: $type) -> GuardValue {
                GuardValue::$variant(value)
            }
        })+
    };
}
values!(bool => Flag, u32 => Count, Term => Term, Option<Term> => EntryTerm, Index => Index,
        Option<ServerId> => Server, ServerSet => Servers, Option<WriteToken> => Write, HeartbeatRound => Round,
        Configuration => Configuration);

impl From<(Term, Index)> for GuardValue {
    fn from((term, index): (Term, Index)) -> GuardValue {
        GuardValue::End(term, index)
    }
}

/// The record of one decision by a rule: the compared values and the result.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Guard {
    /// The rule that decided.
    pub rule: Rule,
    /// Whether the rule was in force.
    pub on: bool,
    /// For a guard, whether the condition held. For a choice, whether the right and the wrong value were
    /// equal.
    pub held: bool,
    /// For a guard, the checked value. For a choice, the right value.
    pub left: GuardValue,
    /// For a guard, the value that `left` is compared with. For a choice, the wrong value.
    pub right: GuardValue,
}

impl Guard {
    /// Whether the rule intervened: it was on, and its condition did not hold.
    #[must_use]
    pub fn refused(&self) -> bool {
        self.on && !self.held
    }

    /// Whether the rule was broken: it was off, and would have changed the decision.
    #[must_use]
    pub fn broken(&self) -> bool {
        !self.on && !self.held
    }
}

/// Receives a record of every decision that a rule makes.
pub trait GuardObserver {
    /// Whether this observer wants records. The answer must not change while it observes. If it is a constant
    /// `false`, the reporting compiles away.
    fn watches(&self) -> bool;

    /// Called once for each decision, in the order in which they are taken.
    fn decided(&mut self, guard: Guard);
}

/// An observer that ignores all decisions.
#[derive(Clone, Copy, Debug, Default)]
pub struct Unobserved;

impl GuardObserver for Unobserved {
    fn watches(&self) -> bool {
        false
    }

    fn decided(&mut self, _: Guard) {}
}

impl GuardObserver for Vec<Guard> {
    fn watches(&self) -> bool {
        true
    }

    fn decided(&mut self, guard: Guard) {
        self.push(guard);
    }
}

/// Returns true if the condition `held` or `rule` is off, and reports the decision to the observer.
#[inline]
pub fn guard<O: GuardObserver>(
    rules: Rules,
    observer: &mut O,
    rule: Rule,
    held: bool,
    left: impl Into<GuardValue>,
    right: impl Into<GuardValue>,
) -> bool {
    let on = rules.is_on(rule);
    if observer.watches() {
        observer.decided(Guard { rule, on, held, left: left.into(), right: right.into() });
    }
    held || !on
}

/// Returns `right`, or `wrong` if `rule` is off, and reports the decision to the observer.
#[inline]
pub fn choose<O: GuardObserver, T: Copy + Into<GuardValue>>(
    rules: Rules,
    observer: &mut O,
    rule: Rule,
    right: T,
    wrong: T,
) -> T {
    let on = rules.is_on(rule);
    if observer.watches() {
        let (left, wrong) = (right.into(), wrong.into());
        observer.decided(Guard { rule, on, held: left == wrong, left, right: wrong });
    }
    if on { right } else { wrong }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_guard_passes_when_it_held_or_when_its_rule_is_off() {
        let off = Rules::without(&[Rule::OneVotePerTerm]);
        for (rules, held, passes) in [
            (Rules::ALL_ON, true, true),
            (Rules::ALL_ON, false, false),
            (off, true, true),
            (off, false, true),
        ] {
            let mut seen = Vec::new();
            assert_eq!(guard(rules, &mut seen, Rule::OneVotePerTerm, held, 1, 2), passes);
            assert_eq!(guard(rules, &mut Unobserved, Rule::OneVotePerTerm, held, 1, 2), passes);
            assert_eq!((seen[0].refused(), seen[0].broken()), (!passes, !held && passes));
        }
    }

    #[test]
    fn a_choice_takes_the_wrong_value_only_when_its_rule_is_off() {
        let off = Rules::without(&[Rule::MatchFromRequest]);
        let mut seen = Vec::new();
        assert_eq!(choose(Rules::ALL_ON, &mut seen, Rule::MatchFromRequest, Index(3), Index(9)), Index(3));
        assert_eq!(choose(off, &mut seen, Rule::MatchFromRequest, Index(3), Index(9)), Index(9));
        assert_eq!(choose(off, &mut seen, Rule::MatchFromRequest, Index(3), Index(3)), Index(3));
        assert_eq!(seen.iter().map(Guard::broken).collect::<Vec<_>>(), [false, true, false]);
    }

    #[test]
    fn there_is_a_bit_for_every_rule_and_a_name_for_every_bit() {
        assert!(Rule::ALL.len() <= 128);
        for (number, &rule) in Rule::ALL.iter().enumerate() {
            assert_eq!(rule as usize, number);
            assert_eq!(rule.name().parse(), Ok(rule));
            assert_eq!(serde_json::to_string(&rule).unwrap(), format!("\"{}\"", rule.name()));
        }
    }
}

//! The stages of the course, and the table of all checks that a server under test can fail.

use crate::verdict_text::say;
use serde::Serialize;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::{Rule, ServerId};

/// A stage of the course. It passes if its own tests and those of all earlier stages do.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, serde::Deserialize)]
#[allow(missing_docs)]
pub enum CourseStage {
    Vote = 1,
    Win,
    Lead,
    Follow,
    Commit,
    Survive,
    Storm,
}

impl CourseStage {
    /// All stages, in order.
    pub const ALL: [CourseStage; 7] = [
        CourseStage::Vote,
        CourseStage::Win,
        CourseStage::Lead,
        CourseStage::Follow,
        CourseStage::Commit,
        CourseStage::Survive,
        CourseStage::Storm,
    ];

    /// Describes the code that the learner writes in this stage.
    #[must_use]
    pub fn task(self) -> &'static str {
        match self {
            CourseStage::Vote => "the RequestVote handler",
            CourseStage::Win => "the election timeout, counting votes, and stepping down for a higher term",
            CourseStage::Lead => "heartbeats, and what they do to a receiver's term, role and timer",
            CourseStage::Follow => "the rest of the AppendEntries handler",
            CourseStage::Commit => "commands, nextIndex, matchIndex, committing and applying",
            CourseStage::Survive => "saving term, vote and log",
            CourseStage::Storm => "nothing new; this stage tests long runs with every kind of fault",
        }
    }
}

/// The severity of a problem that the tests found.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, serde::Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum FindingSeverity {
    /// A step that endangers safety or liveness.
    Error,
    /// The cluster fails to make required progress, such as electing a leader.
    Stall,
    /// Harmless, but worth knowing. It fails no stage.
    Note,
}

/// The possible consequence of a mistake. Each is a variant of the message `verdict-cost`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "the page has no Go lab"))]
pub enum MistakeConsequence {
    TwoLeaders,
    StaleLeader,
    LostWrite,
    LogsDiffer,
    NoLeader,
    LateLeader,
    Elections,
    NoProgress,
    Behind,
    Slow,
    WrongState,
    Untested,
    Unrepeatable,
    OffByOne,
    ForgottenPromise,
    WrongWinner,
    RefusalIgnored,
    SplitVotes,
    LateElection,
    EarlyApply,
    Miscounted,
    ErasedEntries,
    AppliedTwice,
    WrongCommands,
    StaleReply,
    BeforeLog,
    BrokenGuarantee,
    Crash,
    Nothing,
    LikeLostMessage,
    SafeAmongOwnKind,
    LaterElection,
    SameRivals,
    EarlyElection,
    NoSingleServer,
    Unproven,
    WrongScale,
    Frozen,
    Flood,
    NoHarmSeen,
    BusyCore,
    GrowingLog,
    ZeroField,
    CourseTest,
}

impl MistakeConsequence {
    pub fn describe(self) -> LocalizedText {
        say!("verdict-cost", cost = format!("{self:?}"))
    }

    /// Ranks by harm, from 0 to 4: a violated property, a crash, a risk to safety, a risk to liveness, and no
    /// harm.
    pub fn rank(self) -> u8 {
        use MistakeConsequence::*;
        match self {
            BrokenGuarantee => 0,
            Crash | Frozen | Flood | Untested | Unrepeatable => 1,
            TwoLeaders | StaleLeader | LostWrite | LogsDiffer | WrongState | OffByOne | ForgottenPromise
            | WrongWinner | RefusalIgnored | EarlyApply | Miscounted | ErasedEntries | AppliedTwice
            | WrongCommands | StaleReply | BeforeLog | SafeAmongOwnKind => 2,
            NoLeader | LateLeader | Elections | NoProgress | Behind | SplitVotes | LateElection
            | LaterElection | SameRivals | EarlyElection | NoSingleServer | Unproven | WrongScale
            | GrowingLog => 3,
            Slow | Nothing | LikeLostMessage | NoHarmSeen | BusyCore | ZeroField | CourseTest => 4,
        }
    }
}

/// A field or a kind of effect that a check is about. A verdict names the lines that touched it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckSubject {
    Role,
    Term,
    Vote,
    Log,
    Commit,
    Next,
    Match,
    Message,
    Timer,
    ElectionTimer,
    Save,
    Apply,
}

/// Which lines of a step a verdict names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LineFocus {
    /// Those that touched the first of these subjects that any line did.
    Subjects(&'static [CheckSubject]),
    /// Those that sent a request to this server.
    Request(ServerId),
    /// The one that caused the effect at this position in the answer.
    Effect(usize),
}

impl Default for LineFocus {
    fn default() -> LineFocus {
        LineFocus::Subjects(&[])
    }
}

macro_rules! checks {
    ($($check:ident $stage:ident $source:ident, $cost:ident $(, $($subject:ident)+)?;)+) => {
        /// A requirement that a server under test can break. One that matches a rule of our own server has
        /// that rule's name.
        ///
        /// If one mistake breaks several checks, the first is reported. So a general check comes before its
        /// special cases.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "the page has no Go lab"))]
        pub enum JudgeCheck { $($check,)+ }

        impl JudgeCheck {
            /// The first stage of the course that applies this check.
            #[must_use]
            pub fn stage(self) -> CourseStage {
                match self { $(JudgeCheck::$check => CourseStage::$stage,)+ }
            }

            /// Cites the requirement's source, such as a part of Figure 2.
            #[must_use]
            pub fn source(self) -> LocalizedText {
                say!("verdict-source", source = match self { $(JudgeCheck::$check => stringify!($source),)+ })
            }

            /// The possible consequence of breaking this check.
            #[must_use]
            pub fn cost(self) -> MistakeConsequence {
                match self { $(JudgeCheck::$check => MistakeConsequence::$cost,)+ }
            }

            /// The fields and effects that this check is about, the main one last.
            #[must_use]
            pub fn subjects(self) -> &'static [CheckSubject] {
                match self { $(JudgeCheck::$check => &[$($(CheckSubject::$subject),+)?],)+ }
            }
        }
    };
}

// Each row has a check, its first stage, its variant of `verdict-source`, its consequence, and its subjects. A
// check also needs a variant of `verdict-rule`.
checks! {
    Protocol Vote Protocol, Untested;
    Deterministic Vote Protocol, Unrepeatable;

    NoPlaceholderEntry Vote WriteYourOwn, OffByOne, Log;
    TermSurvivesCrash Vote Persistent, TwoLeaders, Term;
    VoteSurvivesCrash Vote Persistent, TwoLeaders, Vote;
    LogSurvivesCrash Vote Persistent, LostWrite, Log;
    StartAsFollower Vote StartRole, TwoLeaders, Role;
    ReplyAfterFsync Survive Persistent, ForgottenPromise, Save;
    LeaderCountsSelfWhenDurable Survive Persistent, LostWrite, Save;

    AdoptHigherTerm Vote AllTerm, StaleLeader, Term;
    TermNeverFalls Vote State, TwoLeaders, Term;
    TermOnlyByRule Vote State, Elections, Term;
    StepDownOnHigherTerm Win AllTerm, TwoLeaders, Role;
    RefuseStaleVoteRequest Vote Vote1, StaleLeader, Vote Message;
    OneVotePerTerm Vote Vote2, TwoLeaders, Vote Message;
    VoteKeptWithinTerm Vote State, TwoLeaders, Vote;
    RecordVote Vote State, TwoLeaders, Vote;
    GrantVote Vote Vote2, NoLeader, Message;
    LogUpToDate Vote UpToDate, LostWrite, Vote Message;
    LastTermFirst Vote UpToDate, WrongWinner, Vote Message;
    LengthBreaksTies Vote UpToDate, LostWrite, Vote Message;
    ClearVoteInNewTerm Vote State, NoLeader, Vote;
    SendCurrentTerm Vote TermField, StaleLeader, Message;
    StopAfterRefusal Vote Refusals, RefusalIgnored, Vote Log Commit Message;

    StartElection Win Candidate1, NoLeader, Term;
    NewElectionOnTimeout Win Candidate4, NoLeader, Term;
    ElectionTimerRuns Win FollowerTimeout, NoLeader, ElectionTimer;
    VoteForSelf Win Candidate1, TwoLeaders, Vote;
    AskAllServers Win Candidate1, NoLeader, Message;
    DescribeLastEntry Win VoteArguments, LostWrite, Message;
    QuorumOfAll Win Candidate2, TwoLeaders, Role;
    CountOnlyGranted Win Candidate2, TwoLeaders, Role;
    CountVotesOnce Win Candidate2, TwoLeaders, Role;
    LeadOnMajority Win Candidate2, NoLeader, Role;
    LeaderKeepsOffice Win Figure4, Elections, Role;
    ResetTimerOnGrant Win FollowerTimeout, Elections, ElectionTimer;
    VoteTimerOnlyOnGrant Win FollowerTimeout, LateLeader, ElectionTimer;
    RandomisedTimeouts Win Election, SplitVotes, ElectionTimer;
    ElectLeader Win Election, NoLeader, Role;

    RefuseStaleAppend Lead Append1, StaleLeader, Message;
    CandidateStepsBack Lead Candidate3, Elections, Role;
    ResetTimerOnAppend Lead FollowerTimeout, Elections, ElectionTimer;
    AppendTimerOnlyCurrent Lead FollowerTimeout, LateElection, ElectionTimer;
    OnlyLeaderSends Lead Append, TwoLeaders, Message;
    SendHeartbeats Lead Leader1, Elections, Message;
    DescribePreviousEntry Lead AppendArguments, LogsDiffer, Message;
    SendOwnEntries Lead AppendArguments, LogsDiffer, Message;
    SendCommitIndex Lead AppendArguments, EarlyApply, Message;

    PrevLogIndex Follow Append2, LogsDiffer, Message;
    PrevLogTerm Follow Append2, LogsDiffer, Message;
    HeartbeatChecked Follow Append2, Miscounted, Message;
    AcceptMatchingEntries Lead AppendResults, Behind, Message;
    AppendOnlyNew Follow Append4, LogsDiffer, Log;
    DeleteConflicts Follow Append3, LogsDiffer, Log;
    AppendNewEntries Follow Append4, LostWrite, Log;
    TruncateOnlyOnConflict Follow Append3, ErasedEntries, Log;
    NewTailReplacesSuffix Follow Append3, LogsDiffer, Log;
    CommitUpToLeaderCommit Follow Append5, LogsDiffer, Commit;
    CommitUpToLastNew Follow Append5, LogsDiffer, Commit;
    CommitNeverFalls Follow State, AppliedTwice, Commit;
    FollowLeaderCommit Follow Append5, Behind, Commit;

    OnlyLeaderAppends Commit Replication, LogsDiffer, Log;
    LeaderAppendOnly Commit AppendOnly, LostWrite, Log;
    AppendCommand Commit Leader2, WrongCommands, Log;
    ResetMatchIndex Commit LeaderState, LostWrite, Match;
    CreditTheSender Commit Leader3, LostWrite, Match;
    MatchFromRequest Commit Leader3, LostWrite, Match;
    DropStaleReplies Win Basics, StaleReply, Role Match Next;
    NextIndexAtLeastOne Commit Leader3, BeforeLog, Next;
    BackOffOnlyOnMismatch Commit Leader3, Slow, Next;
    CommitAfterQuorum Commit Leader4, LostWrite, Commit;
    CommitOnlyCurrentTerm Commit Figure8, LostWrite, Commit;
    ApplyOnlyCommitted Commit AllApply, LostWrite, Apply;
    ApplyOnce Commit AllApply, WrongState, Apply;
    ApplyInOrder Commit AllApply, WrongState, Apply;
    RaiseMatchIndex Commit Leader3, NoProgress, Match;
    RetryAfterMismatch Commit Leader3, Behind, Next;
    SendNewEntries Commit Leader3, Behind, Message;
    CommitOnMajority Commit Leader4, NoProgress, Commit;
    ApplyCommitted Commit AllApply, NoProgress, Apply;

    Property Vote Figure3, BrokenGuarantee;
    HandlerFails Vote Handler, Crash;
    Deadlock Vote Handler, Frozen;
    EndlessMessages Storm Limit, Flood;
    StartResult Storm Lab, WrongState;
    RestoreSnapshot Storm Compaction, WrongState;
    SaveSnapshot Storm Snapshot5, LostWrite;
    SendOwnSnapshot Storm SnapshotArguments, WrongState;
    SnapshotOnlyIfNewer Storm Snapshot5, LostWrite;
    SnapshotKeepsSuffix Storm Snapshot6, LostWrite;
    DiscardConflictingLog Storm Snapshot7, LogsDiffer;
    SnapshotKeepsLastEntry Storm Compaction, WrongWinner;
    TrimLog Storm Compaction, GrowingLog;

    CommitFallsByMin Follow Append5, Nothing, Commit;
    MatchIndexFalls Commit State, Slow, Match;
    BackOffOnOldRefusal Commit Leader3, Slow, Next;
    RaiseNextIndex Commit Leader3, Slow, Next;
    HeartbeatOnElection Lead Leader1, EarlyElection, Message;
    HeartbeatInterval Lead Leader1, EarlyElection, Timer;
    SingleServer Win Candidate2, NoSingleServer;
    BusyLoop Vote Lab, BusyCore;
    LowerCaseField Storm Lab, ZeroField;
    SlowElection Storm Lab, CourseTest;
    ManyRpcs Storm Lab, CourseTest;
    NoOpEntry Storm Lab, CourseTest;
    SlowBacktracking Storm Lab, CourseTest;
    TimeoutInRange Vote WriteYourOwn, WrongScale;
    Coverage Vote WriteYourOwn, Unproven;
}

impl JudgeCheck {
    /// The check's name in reports, such as `oneVotePerTerm`.
    #[must_use]
    pub fn name(self) -> String {
        let name = format!("{self:?}");
        name[..1].to_lowercase() + &name[1..]
    }

    /// States the requirement in one sentence for a beginner.
    #[must_use]
    pub fn rule(self) -> LocalizedText {
        say!("verdict-rule", check = self.name())
    }

    /// Returns the rule whose recording in `static/broken` best shows the consequence of breaking this check.
    #[must_use]
    pub fn example(self) -> Option<Rule> {
        let name = self.name();
        // Switching off `RefuseStaleVoteRequest` is harmless in our server, so it has no recording.
        let is_same = |rule: &Rule| rule.name() == name && *rule != Rule::RefuseStaleVoteRequest;
        Rule::ALL.iter().copied().find(is_same).or(match self.cost() {
            MistakeConsequence::TwoLeaders => Some(Rule::OneVotePerTerm),
            MistakeConsequence::StaleLeader => Some(Rule::RefuseStaleAppend),
            MistakeConsequence::LostWrite => Some(Rule::CommitAfterQuorum),
            MistakeConsequence::LogsDiffer | MistakeConsequence::EarlyApply => Some(Rule::CommitUpToLastNew),
            MistakeConsequence::NoLeader => Some(Rule::RandomisedTimeouts),
            MistakeConsequence::Elections => Some(Rule::PreVote),
            MistakeConsequence::NoProgress => Some(Rule::CheckQuorum),
            _ => None,
        })
    }
}

//! The stages of the course, and all that a guest can be told it got wrong.

use serde::Serialize;

/// A stage judges only the rules that it or an earlier one introduces.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[allow(missing_docs)]
pub enum Stage {
    Vote = 1,
    Win,
    Lead,
    Follow,
    Commit,
    Survive,
    Storm,
}

impl Stage {
    /// All stages, in order.
    pub const ALL: [Stage; 7] =
        [Stage::Vote, Stage::Win, Stage::Lead, Stage::Follow, Stage::Commit, Stage::Survive, Stage::Storm];

    /// What the learner writes for it.
    #[must_use]
    pub fn task(self) -> &'static str {
        match self {
            Stage::Vote => "the RequestVote handler",
            Stage::Win => "the election timeout, counting votes, and stepping down for a higher term",
            Stage::Lead => "heartbeats, and what they do to a receiver's term, role and timer",
            Stage::Follow => "the rest of the AppendEntries handler",
            Stage::Commit => "commands, nextIndex, matchIndex, committing and applying",
            Stage::Survive => "saving term, vote and log",
            Stage::Storm => "no rule, but long runs with all faults at once",
        }
    }
}

/// How bad a finding is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, serde::Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Kind {
    /// A step that Figure 2 does not allow.
    Error,
    /// Something that should happen never does.
    Stall,
    /// Harmless, but worth knowing. It fails no stage.
    Note,
}

// Lines of Figure 2.
const ALL_TERM: &str = "Figure 2, Rules for Servers, All Servers, rule 2";
const ALL_APPLY: &str = "Figure 2, Rules for Servers, All Servers, rule 1";
const STATE: &str = "Figure 2, State";
const PERSISTENT: &str = "Figure 2, State, persistent state";
const VOTE_1: &str = "Figure 2, RequestVote, step 1";
const VOTE_2: &str = "Figure 2, RequestVote, step 2";
const UP_TO_DATE: &str = "Figure 2, RequestVote, step 2; §5.4.1";
const FOLLOWER_TIMEOUT: &str = "Figure 2, Rules for Servers, Followers, rule 2";
const CANDIDATE_1: &str = "Figure 2, Rules for Servers, Candidates, rule 1";
const CANDIDATE_2: &str = "Figure 2, Rules for Servers, Candidates, rule 2";
const APPEND_2: &str = "Figure 2, AppendEntries, step 2";
const APPEND_3: &str = "Figure 2, AppendEntries, step 3";
const APPEND_4: &str = "Figure 2, AppendEntries, step 4";
const APPEND_5: &str = "Figure 2, AppendEntries, step 5";
const ARGUMENTS: &str = "Figure 2, AppendEntries, arguments";
const LEADER_1: &str = "Figure 2, Rules for Servers, Leaders, rule 1";
const LEADER_2: &str = "Figure 2, Rules for Servers, Leaders, rule 2";
const LEADER_3: &str = "Figure 2, Rules for Servers, Leaders, rule 3";
const LEADER_4: &str = "Figure 2, Rules for Servers, Leaders, rule 4";
const PROTOCOL: &str = "`wavetank help protocol`";

// What a mistake can cost.
const TWO_LEADERS: &str = "Two servers can lead in the same term, and overwrite each other's entries.";
const STALE_LEADER: &str = "A leader that has been replaced can go on, and overwrite newer entries.";
const LOST_WRITE: &str = "A write can be lost after its client was told that it is done.";
const LOGS_DIFFER: &str = "Servers can apply different commands at the same index.";
const NO_LEADER: &str = "The cluster can stay without a leader.";
const LATE_LEADER: &str = "A server that can't win can keep the others from starting an election.";
const ELECTIONS: &str = "Needless elections remove a healthy leader.";
const NO_PROGRESS: &str = "Clients wait for ever.";
const BEHIND: &str = "A follower stays behind for ever.";
const SLOW: &str = "Entries are sent again without need.";
const WRONG_STATE: &str = "The state machine no longer matches the log, so clients get wrong answers.";
const UNTESTED: &str = "The server can't be tested further.";

macro_rules! checks {
    ($($check:ident $stage:ident $line:expr, $cost:expr;)+) => {
        /// What a finding is about. Where one of our own rules is the same, it has that rule's name.
        ///
        /// One mistake can break several checks, and then the first of them is named. So a general check stands
        /// before its special cases.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        pub enum Check { $($check,)+ }

        impl Check {
            /// Its first stage, where it is written, and what breaking it can cost.
            #[must_use]
            pub fn facts(self) -> (Stage, &'static str, &'static str) {
                match self { $(Check::$check => (Stage::$stage, $line, $cost),)+ }
            }
        }
    };
}

checks! {
    Protocol Vote PROTOCOL, UNTESTED;
    Deterministic Vote PROTOCOL, "A failure can't be repeated or made short.";

    NoPlaceholderEntry Vote "`wavetank help write-your-own`", "Every index that Wavetank reads is off by one.";
    TermSurvivesCrash Vote PERSISTENT, TWO_LEADERS;
    VoteSurvivesCrash Vote PERSISTENT, TWO_LEADERS;
    LogSurvivesCrash Vote PERSISTENT, LOST_WRITE;
    StartAsFollower Vote "Figure 4; §5.2", TWO_LEADERS;
    ReplyAfterFsync Survive PERSISTENT, "A crash between the two makes the server forget its promise.";
    LeaderCountsSelfWhenDurable Survive PERSISTENT, LOST_WRITE;

    AdoptHigherTerm Vote ALL_TERM, STALE_LEADER;
    TermNeverFalls Vote STATE, TWO_LEADERS;
    TermOnlyByRule Vote STATE, ELECTIONS;
    StepDownOnHigherTerm Win ALL_TERM, TWO_LEADERS;
    RefuseStaleVoteRequest Vote VOTE_1, STALE_LEADER;
    OneVotePerTerm Vote VOTE_2, TWO_LEADERS;
    VoteKeptWithinTerm Vote STATE, TWO_LEADERS;
    RecordVote Vote STATE, TWO_LEADERS;
    GrantVote Vote VOTE_2, NO_LEADER;
    LogUpToDate Vote UP_TO_DATE, LOST_WRITE;
    LastTermFirst Vote UP_TO_DATE, "The wrong server can win and erase committed entries, or nobody wins.";
    LengthBreaksTies Vote UP_TO_DATE, LOST_WRITE;
    ClearVoteInNewTerm Vote STATE, NO_LEADER;
    SendCurrentTerm Vote "Figure 2, the field term of each message", STALE_LEADER;
    StopAfterRefusal Vote "Figure 2, step 1 and 2 of both RPCs", "What was refused takes effect anyway.";

    StartElection Win CANDIDATE_1, NO_LEADER;
    NewElectionOnTimeout Win "Figure 2, Rules for Servers, Candidates, rule 4", NO_LEADER;
    ElectionTimerRuns Win FOLLOWER_TIMEOUT, NO_LEADER;
    VoteForSelf Win CANDIDATE_1, TWO_LEADERS;
    AskAllServers Win CANDIDATE_1, NO_LEADER;
    DescribeLastEntry Win "Figure 2, RequestVote, arguments", LOST_WRITE;
    QuorumOfAll Win CANDIDATE_2, TWO_LEADERS;
    CountOnlyGranted Win CANDIDATE_2, TWO_LEADERS;
    CountVotesOnce Win CANDIDATE_2, TWO_LEADERS;
    LeadOnMajority Win CANDIDATE_2, NO_LEADER;
    ResetTimerOnGrant Win FOLLOWER_TIMEOUT, ELECTIONS;
    VoteTimerOnlyOnGrant Win FOLLOWER_TIMEOUT, LATE_LEADER;
    RandomisedTimeouts Win "§5.2", "Candidates time out together and split the vote, again and again.";
    ElectLeader Win "§5.2", NO_LEADER;

    RefuseStaleAppend Lead "Figure 2, AppendEntries, step 1", STALE_LEADER;
    CandidateStepsBack Lead "Figure 2, Rules for Servers, Candidates, rule 3", ELECTIONS;
    ResetTimerOnAppend Lead FOLLOWER_TIMEOUT, ELECTIONS;
    AppendTimerOnlyCurrent Lead FOLLOWER_TIMEOUT, "A replaced leader can put off the next election.";
    LeaderKeepsOffice Lead "Figure 4", ELECTIONS;
    OnlyLeaderSends Lead "Figure 2, AppendEntries", TWO_LEADERS;
    SendHeartbeats Lead LEADER_1, ELECTIONS;
    DescribePreviousEntry Lead ARGUMENTS, LOGS_DIFFER;
    SendOwnEntries Lead ARGUMENTS, LOGS_DIFFER;
    SendCommitIndex Lead ARGUMENTS, "Followers apply entries too early, or never.";

    PrevLogIndex Follow APPEND_2, LOGS_DIFFER;
    PrevLogTerm Follow APPEND_2, LOGS_DIFFER;
    HeartbeatChecked Follow APPEND_2, "The leader counts entries that this server does not have.";
    AcceptMatchingEntries Follow "Figure 2, AppendEntries, results", BEHIND;
    AppendOnlyNew Follow APPEND_4, LOGS_DIFFER;
    DeleteConflicts Follow APPEND_3, LOGS_DIFFER;
    AppendNewEntries Follow APPEND_4, LOST_WRITE;
    TruncateOnlyOnConflict Follow APPEND_3, "A late message erases entries that the leader has counted, so a \
     write can be lost.";
    NewTailReplacesSuffix Follow APPEND_3, LOGS_DIFFER;
    CommitUpToLeaderCommit Follow APPEND_5, LOGS_DIFFER;
    CommitUpToLastNew Follow APPEND_5, LOGS_DIFFER;
    CommitNeverFalls Follow STATE, "Entries can be applied twice.";
    FollowLeaderCommit Follow APPEND_5, BEHIND;

    OnlyLeaderAppends Commit "§5.1, §5.3", LOGS_DIFFER;
    LeaderAppendOnly Commit "Figure 3, Leader Append-Only", LOST_WRITE;
    AppendCommand Commit LEADER_2, "Commands are lost, or applied twice.";
    ResetMatchIndex Commit "Figure 2, State, volatile state on leaders", LOST_WRITE;
    CreditTheSender Commit LEADER_3, LOST_WRITE;
    MatchFromRequest Commit LEADER_3, LOST_WRITE;
    DropStaleReplies Win "§5.1", "A reply from an earlier term can make a second leader, or lose a write.";
    NextIndexAtLeastOne Commit LEADER_3, "The next AppendEntries names an entry before the start of the log.";
    BackOffOnlyOnMismatch Commit LEADER_3, SLOW;
    CommitAfterQuorum Commit LEADER_4, LOST_WRITE;
    CommitOnlyCurrentTerm Commit "Figure 2, Rules for Servers, Leaders, rule 4; Figure 8", LOST_WRITE;
    ApplyOnlyCommitted Commit ALL_APPLY, LOST_WRITE;
    ApplyOnce Commit ALL_APPLY, WRONG_STATE;
    ApplyInOrder Commit ALL_APPLY, WRONG_STATE;
    RaiseMatchIndex Commit LEADER_3, NO_PROGRESS;
    RetryAfterMismatch Commit LEADER_3, BEHIND;
    SendNewEntries Commit LEADER_3, BEHIND;
    CommitOnMajority Commit LEADER_4, NO_PROGRESS;
    ApplyCommitted Commit ALL_APPLY, NO_PROGRESS;

    Property Vote "Figure 3", "One of Raft's guarantees is broken.";
    HandlerFails Vote "A handler has to return, whatever its input", "The server would crash here.";

    CommitFallsByMin Follow APPEND_5, "Nothing, as long as no entry is applied twice.";
    MatchIndexFalls Commit STATE, SLOW;
    BackOffOnOldRefusal Commit LEADER_3, SLOW;
}

impl Check {
    /// Its name in reports, such as `oneVotePerTerm`.
    #[must_use]
    pub fn name(self) -> String {
        let name = format!("{self:?}");
        name[..1].to_lowercase() + &name[1..]
    }
}

//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

use crate::check::PropertyChecker;
use crate::check::goal::{GoalContext, GoalMonitor, PartialClusterState, ThreeValuedGoalMonitor};
use crate::check::history::HistoryOperation;
use crate::check::imported_history_data::ImportedHistory;
use crate::sim::client::{ClientNextStep, RetryPolicy};
use crate::sim::notation::{ClusterStatePattern, ServerPattern};
use crate::sim::{Client, ClientId, ClientReply, Server, ServerSummary, StepFactsForChecker, World};
use crate::timeline::compare::{RunComparer, RunComparison};
use crate::timeline::term_history::TermHistory;
use crate::timeline::{
    Branch, BranchData, BranchId, Caption, RecordingError, ReplayDivergenceRange, ReplayMatchStatus, Timeline,
};
use wavetank_raft::types::{ServerId, ServerSet};

pub mod check_goal {
    pub use crate::check::goal::{
        GoalContext as Scene, GoalMemory as Memory, GoalMonitor as Lookout, GoalParseError as GoalError,
        NumericGoalExpr as Quantity, PartialClusterState as Evidence, PartialCommitInfo as Committed,
        PartialServerState as Known, ThreeValuedGoalMonitor as Inquiry,
    };
}

pub mod check_history {
    pub use crate::check::history::{
        ClientHistory as History, HistoryOperation as Operation, OperationResult as Answer,
        OperationReturn as Done,
    };
}

pub mod check_linearizability {
    pub use crate::check::linearizability::{
        KeyLinearizabilityResult as OfKey, LinearizabilityFailure as Failure,
        LinearizabilityLimits as Bounds, LinearizabilityProgress as Progress,
        LinearizabilityReport as Judgement, LinearizabilityStopReason as Bound,
        LinearizabilityVerdict as Verdict,
    };
}

pub mod check {
    pub use crate::check::{PropertyChecker as Checker, ViolationDetail as Fact, entry_fate as outlook};
}

pub mod check_entry_fate {
    pub use crate::check::entry_fate::ElectableLogs as Outlook;
}

pub mod kv {
    pub use crate::kv::{
        ClientSession as Session, KvApplyResult as Applied, KvCommand as Command, KvOutput as Output,
        KvStore as Store,
    };
}

pub mod sim_chaos {
    pub use crate::sim::chaos::{
        Adversary as Hand, MajorityHealingPlan as Calm, final_fault as last_blow, heal_all as calm,
        heal_majority as calm_majority, perturb_message as meddle, plan_with_extensions as plan_of_all,
    };
}

pub mod sim_notation {
    pub use crate::sim::notation::{
        ClusterStatePattern as Pattern, ServerShorthand as Shorthand, UnreachableReason as Objection,
    };
}

pub mod sim_options {
    pub use crate::sim::options::{
        EnumOption as Choice, NamedVariants as Named, NetworkLinkOptions as Link,
        OptionFieldAccessor as Field, OptionSpec as Row, SimOptions as Options,
    };
}

pub mod sim {
    pub use crate::sim::{
        ActionRefusal as Refusal, ActiveRequest as Call, ClientReply as Answer, CutLinks as Cuts,
        DistributionShape as Shape, DynEventSink as Anyone, EventKind as What, EventSink as Audience,
        ExecutedSessionCommand as TookEffect, FaultSchedules as Schedules, FinishedRequest as Finished,
        GuardList as Guards, LinkPresetServers as Places, MessageAwaitingWrite as Waiting,
        NetworkLinkOptions as Link, PacketContent as Content, PendingClientRead as Read,
        PendingWrite as Pending, PeriodicFaultSchedule as Schedule, ProposedRequest as Request,
        QueuedRequest as Wish, RandomSamplePurpose as Purpose, RequestOutcome as Outcome,
        RunningTimer as Running, ScheduledFaultKind as Fault, ScheduledRecovery as Ending,
        SentPackets as Sent, ServerStateChange as Change, ServerSummary as Brief, SimOptions as Options,
        StepFactsForChecker as Stepped, WorldObserver as Watch, sample as draw,
    };
}

pub mod timeline_compare {
    pub use crate::timeline::compare::{
        ComparedRequestStatus as Knows, FinalStateDifference as Difference, FirstRunDifference as Parting,
        PerComparedRun as Pair, RoleAndTerm as Is, RunComparer as Comparing, RunComparison as Comparison,
    };
}

pub mod timeline_link {
    pub use crate::timeline::link::ShareLinkTooLong as TooLong;
}

pub mod timeline {
    pub use crate::timeline::{
        ActionJournal as Journal, ClientDump as ClientState, InitialPlayback as Opening,
        JournalPlaybackPosition as Moment, JsonParseError as Unread, JumpEventKind as Landmark,
        LogEntryDump as EntryState, MessageDump as MessageState, ReplayCursor as Script,
        ReplayDivergenceRange as Differs, ReplayMatchStatus as Standing, RunDocument as Document,
        RunDriver as Actor, RunPosition as Place, RunStateDump as State, RunTimestamp as Stamp,
        SeekTarget as Target, SeriesPoint as Point, ServerDump as ServerState, StartState as Start,
        StoppableReplayObserver as Viewer, TermHistory as Tape, TimeSeries as Row, TimedAction as Stamped,
        UntracedReplayResult as Played, saved_run_list as shelf,
    };
}

pub mod timeline_run_list {
    pub use crate::timeline::saved_run_list::{SavedRunMetadata as Record, runs_to_evict as surplus};
}

pub mod timeline_term_history {
    pub use crate::timeline::term_history::{
        LeaderConfiguration as InForce, NotableEventKind as Class, RecordedCutLinks as Cuts,
        ServerProcessStatus as Life, ServerStatusRoleTerm as Standing, TermHistory as Tape,
        TermHistoryEvent as MarkKind, TimedNotableEvent as Mark,
    };
}

#[doc(hidden)]
impl GoalMonitor {
    pub fn look(&mut self, scene: &impl GoalContext) -> bool {
        self.observe(scene)
    }
}

#[doc(hidden)]
impl<'a> ThreeValuedGoalMonitor<'a> {
    pub fn look(&mut self, evidence: &dyn PartialClusterState) -> Option<bool> {
        self.observe(evidence)
    }
}

#[doc(hidden)]
impl HistoryOperation {
    pub fn told(&self) -> String {
        self.describe()
    }

    pub fn told_of(&self, client: Option<&str>) -> String {
        self.describe_with_client(client)
    }
}

#[doc(hidden)]
impl ImportedHistory {
    pub fn told(&self, operation: &HistoryOperation) -> String {
        self.describe(operation)
    }
}

#[doc(hidden)]
impl PropertyChecker {
    pub fn look(&mut self, world: &World, step: &StepFactsForChecker) {
        self.check_step(world, step)
    }

    pub fn looked(&self) -> u64 {
        self.steps_checked()
    }

    pub fn promised(&self) -> Option<ServerSet> {
        self.healthy_majority()
    }
}

#[doc(hidden)]
impl Client {
    pub fn hear(
        &mut self,
        from: ServerId,
        serial: u32,
        answer: ClientReply,
        manners: RetryPolicy,
        now_us: u64,
    ) -> ClientNextStep {
        self.on_answer(from, serial, answer, manners, now_us)
    }
}

#[doc(hidden)]
impl Server {
    pub fn brief(&self) -> ServerSummary {
        self.summary()
    }
}

#[doc(hidden)]
impl World {
    pub fn stand_in(&self, to: ServerId) -> Option<ClientId> {
        self.spare_client(to)
    }
}

#[doc(hidden)]
impl Branch {
    pub fn differs(&self) -> Option<ReplayDivergenceRange> {
        if let ReplayMatchStatus::Differs(divergence) = self.replay_status() {
            Some(divergence)
        } else {
            None
        }
    }

    pub fn standing(&self) -> ReplayMatchStatus {
        self.replay_status()
    }

    pub fn made_by(&self) -> u32 {
        self.recorded_semantics()
    }

    pub fn tape(&self) -> &TermHistory {
        self.term_history()
    }
}

#[doc(hidden)]
impl Timeline {
    pub fn differs(&self) -> Option<ReplayDivergenceRange> {
        self.branch().differs()
    }

    pub fn tell(&mut self, id: BranchId, captions: Vec<Caption>) {
        self.set_captions(id, captions)
    }

    pub fn call(&mut self, id: BranchId, name: String) {
        self.set_default_name(id, name)
    }

    pub fn go_on_here(&mut self) {
        self.continue_with_current_semantics()
    }

    pub fn tape(&self) -> &TermHistory {
        self.term_history()
    }
}

#[doc(hidden)]
impl RunComparer {
    pub fn go_on(&mut self, budget: u64) -> Option<RunComparison> {
        self.advance(budget)
    }
}

#[doc(hidden)]
impl BranchData {
    pub fn standing(&self) -> Result<ReplayMatchStatus, RecordingError> {
        self.replay_status()
    }
}

#[doc(hidden)]
impl ClusterStatePattern {
    /// Replaces S1, S2 and so on in finished text with the names that were typed.
    pub fn with_labels(&self, sentence: &str) -> String {
        let words = sentence.split_inclusive(|letter: char| !letter.is_ascii_alphanumeric());
        let rename = |word: &str| {
            let name = word.trim_end_matches(|letter: char| !letter.is_ascii_alphanumeric());
            let server = self.servers.iter().find(|server| server.server.to_string() == name);
            format!("{}{}", server.map_or(name, ServerPattern::label), &word[name.len()..])
        };
        words.map(rename).collect()
    }
}

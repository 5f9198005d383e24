//! Names from earlier releases, kept so that programs written against them still compile. Do not use them here.
//!
//! Each module below is re-exported, hidden from the docs, by the module that had those names.

use crate::{EventCounts, FaultScript, FuzzFeatureSet, HealedServers, ModelServer, SearchStep};
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::message::Message;
use wavetank_raft::rules::Rules;
use wavetank_sim::sim::options::SimOptions;

pub mod measure {
    pub use crate::measure::{
        CumulativePlot as Plot, ExperimentResults as Results, ParameterSlider as Slider,
        PercentileStatistic as Statistic, SettingTrialResults as Curve, TrialDistribution as Distribution,
        TrialMetric as Metric,
    };
}

pub mod sheet {
    pub use crate::sheet::{
        FollowerLogRepairSteps as Repair, LogRepairRequest as Request, ServerElectability as Candidacy,
        SheetQuestionAndAnswer as Section,
    };
}

pub mod rule_pairs {
    pub use crate::rule_pair_interactions::{
        InterdependentRulePair as Row, RuleDependencyKind as Kind, RulePairSearchBounds as Extent,
        RulePairSearchResult as Fact, fewest_steps as fewest, plan_search as worth, rule_sets as sets,
        search_without as look,
    };
}

pub mod root {
    pub use crate::{
        EventCounts as Counts, FAULT_DURATION_US as STORM_US, FaultRunObserver as Judge,
        FaultScript as Script, FuzzConfig as Hunt, FuzzExampleRun as Hit, FuzzFeatureSet as Plan,
        FuzzReport as Report, HealedServers as Calmed, HealingMode as Ending, ModelServer as Local,
        ModelState as Model, ModelStateView as View, ReachabilityAnswer as Answer, RpcToSend as Ask,
        SafetyHistory as Past, SearchBoundKind as Bound, SearchBounds as Bounds, SearchConfig as Search,
        SearchProgress as Progress, SearchResult as Found, SearchStep as Gesture,
        SearchStepGranularity as Grain, SearchStepReplayError as ReplayError, SearchStopReason as Ended,
        ShrinkError as NotShrunk, ShrinkResult as Shrunk, SoughtViolationOrGoal as Target,
        UnsyncedDisk as Dirty, ViolationFingerprint as Fingerprint, bring_to_rest as at_rest,
        check_reachability as answer, construct_run as way, fuzz_seeds as hunt, heal_and_settle as subside,
        inject_faults as weather, new_manual_run as fresh, replay_to_state as arrive,
        rule_pair_interactions as together, suggest_bounds as advice,
    };
}

#[doc(hidden)]
impl FuzzFeatureSet {
    pub fn draw(
        self,
        seed: u64,
        servers: u8,
        until_us: u64,
        off: Rules,
        adjust: impl Fn(&mut SimOptions),
    ) -> FaultScript {
        self.sample(seed, servers, until_us, off, adjust)
    }
}

#[doc(hidden)]
impl SearchStep {
    pub fn said(&self) -> LocalizedText {
        self.describe()
    }
}

#[doc(hidden)]
impl ModelServer {
    pub fn beat(&self, rules: Rules) -> (ModelServer, Vec<Message>) {
        self.on_heartbeat_timeout(rules)
    }
}

#[doc(hidden)]
impl EventCounts {
    pub fn subsided(&mut self, ended: Option<HealedServers>) {
        self.count_healing(ended)
    }
}

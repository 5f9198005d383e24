//! Scenarios ("scenes" in reports): scripted tests in simulated time. They wait for states and not for
//! particular messages, so they fit any implementation.

mod heartbeat_gaps;
mod initial_clusters;
mod stage_scenes;
mod timeouts;
mod whole_cluster;

pub use stage_scenes::play_stage_scene;

use crate::cluster::protocol_host::GuestUnderTest;
use crate::cluster::test_cluster_run::GuestTestRun;
use crate::stages_and_checks::CourseStage;
use crate::verdict_text::say;
use wavetank_base::i18n::LocalizedText;

/// A scripted test of a cluster in simulated time.
pub struct TestScenario {
    /// Selects the scenario's title in the message `verdict-scene`.
    name: &'static str,
    stage: CourseStage,
    /// The number of seeds with which the scenario is run.
    pub seeds: u64,
    pub play: fn(GuestUnderTest, u64) -> GuestTestRun,
}

const fn scenario(
    name: &'static str,
    stage: CourseStage,
    seeds: u64,
    play: fn(GuestUnderTest, u64) -> GuestTestRun,
) -> TestScenario {
    TestScenario { name, stage, seeds, play }
}

const SCENARIOS: [TestScenario; 23] = [
    scenario("neededVote", CourseStage::Vote, 2, whole_cluster::needed_vote),
    scenario("timeouts", CourseStage::Win, 1, timeouts::all_isolated),
    scenario("grantedVotes", CourseStage::Win, 1, timeouts::granted_votes),
    scenario("refusedVotes", CourseStage::Win, 2, timeouts::refused_votes),
    scenario("deposed", CourseStage::Win, 1, timeouts::deposed),
    scenario("roughElection", CourseStage::Win, 12, whole_cluster::election_on_bad_network),
    scenario("singleServer", CourseStage::Win, 1, whole_cluster::single_server),
    scenario("heartbeats", CourseStage::Lead, 1, timeouts::heartbeats),
    scenario("oldLeader", CourseStage::Lead, 1, timeouts::old_leader),
    scenario("idleLeader", CourseStage::Lead, 1, heartbeat_gaps::idle_leader),
    scenario("lostLeaders", CourseStage::Lead, 6, whole_cluster::lost_leaders),
    scenario("heartbeats", CourseStage::Follow, 1, timeouts::heartbeats),
    scenario("repaired", CourseStage::Follow, 2, whole_cluster::followers_are_repaired),
    scenario("repairs", CourseStage::Commit, 2, whole_cluster::leader_repairs_logs),
    scenario("ownRepairs", CourseStage::Commit, 1, whole_cluster::guests_repair_each_other),
    scenario("figure8", CourseStage::Commit, 2, whole_cluster::figure_8),
    scenario("bareMajority", CourseStage::Commit, 3, whole_cluster::bare_majority),
    scenario("clients", CourseStage::Commit, 6, whole_cluster::clients),
    scenario("lostEntries", CourseStage::Commit, 1, whole_cluster::lost_entries),
    scenario("idleLeader", CourseStage::Commit, 1, heartbeat_gaps::idle_leader),
    scenario("singleServer", CourseStage::Commit, 1, whole_cluster::single_server),
    scenario("crash", CourseStage::Survive, 40, whole_cluster::crash),
    scenario("singleServer", CourseStage::Survive, 1, whole_cluster::single_server),
];

pub fn scenarios_of(stage: CourseStage) -> impl Iterator<Item = &'static TestScenario> {
    SCENARIOS.iter().filter(move |scene| scene.stage == stage)
}

/// Returns the smallest scenario of a stage, if it has one. It is played only after another has failed, to
/// show the failure more simply, so it never decides whether a stage passes.
pub fn smallest_scenario(stage: CourseStage) -> Option<TestScenario> {
    (stage == CourseStage::Commit).then(|| scenario("oneCommand", stage, 1, whole_cluster::one_command))
}

impl TestScenario {
    pub fn name(&self) -> LocalizedText {
        say!("verdict-test-scene", name = say!("verdict-scene", scene = self.name))
    }
}

//! Scenarios ("scenes" in reports): scripted tests in simulated time. They wait for states and not for
//! particular messages, so they fit any implementation.

mod clusters;
mod start;
mod timeouts;

use crate::checks::Stage;
use crate::host::Examinee;
use crate::i18n::Said;
use crate::trial::Trial;
use crate::words::say;

/// A scripted test of a cluster in simulated time.
pub struct Scene {
    /// Selects the scenario's title in the message `verdict-scene`.
    name: &'static str,
    stage: Stage,
    /// The number of seeds with which the scenario is run.
    pub seeds: u64,
    pub play: fn(Examinee, u64) -> Trial,
}

const fn scene(name: &'static str, stage: Stage, seeds: u64, play: fn(Examinee, u64) -> Trial) -> Scene {
    Scene { name, stage, seeds, play }
}

const SCENES: [Scene; 20] = [
    scene("neededVote", Stage::Vote, 2, clusters::needed_vote),
    scene("timeouts", Stage::Win, 1, timeouts::all_alone),
    scene("grantedVotes", Stage::Win, 1, timeouts::granted_votes),
    scene("refusedVotes", Stage::Win, 2, timeouts::refused_votes),
    scene("deposed", Stage::Win, 1, timeouts::deposed),
    scene("roughElection", Stage::Win, 12, clusters::rough_election),
    scene("singleServer", Stage::Win, 1, clusters::single_server),
    scene("heartbeats", Stage::Lead, 1, timeouts::heartbeats),
    scene("oldLeader", Stage::Lead, 1, timeouts::old_leader),
    scene("lostLeaders", Stage::Lead, 6, clusters::lost_leaders),
    scene("heartbeats", Stage::Follow, 1, timeouts::heartbeats),
    scene("repaired", Stage::Follow, 2, clusters::repaired),
    scene("repairs", Stage::Commit, 2, clusters::repairs),
    scene("ownRepairs", Stage::Commit, 1, clusters::own_repairs),
    scene("figure8", Stage::Commit, 2, clusters::figure_8),
    scene("bareMajority", Stage::Commit, 3, clusters::bare_majority),
    scene("clients", Stage::Commit, 6, clusters::clients),
    scene("singleServer", Stage::Commit, 1, clusters::single_server),
    scene("crash", Stage::Survive, 40, clusters::crash),
    scene("singleServer", Stage::Survive, 1, clusters::single_server),
];

pub fn scenes(stage: Stage) -> impl Iterator<Item = &'static Scene> {
    SCENES.iter().filter(move |scene| scene.stage == stage)
}

impl Scene {
    pub fn name(&self) -> Said {
        say!("verdict-test-scene", name = say!("verdict-scene", scene = self.name))
    }
}

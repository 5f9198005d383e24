//! Scenes: scripted situations in simulated time. They wait for conditions, and never name a message.

use crate::checks::{Check, Kind, Stage};
use crate::host::Turn;
use crate::i18n::Said;
use crate::kv::Op;
use crate::raft::{ServerId, ServerSet, Term, TimerRange};
use crate::recovery::{SECOND_US, elect, keep_leader, replicate};
use crate::sim::notation::{self, Shorthand};
use crate::sim::{Action, Link, Options, Setup, Workload};
use crate::step::{ELECTION, Effect};
use crate::trial::{Examinee, Trial, empty};
use crate::words::say;

pub struct Scene {
    pub name: fn() -> Said,
    stage: Stage,
    /// How many seeds it is played with.
    pub seeds: u64,
    pub play: fn(Examinee, u64) -> Trial,
}

const SCENES: [Scene; 10] = [
    Scene { name: || say!("verdict-scene-needed-vote"), stage: Stage::Vote, seeds: 2, play: needed_vote },
    Scene { name: || say!("verdict-scene-timeouts"), stage: Stage::Win, seeds: 1, play: timeouts },
    Scene {
        name: || say!("verdict-scene-rough-election"),
        stage: Stage::Win,
        seeds: 8,
        play: rough_election,
    },
    Scene { name: || say!("verdict-scene-lost-leaders"), stage: Stage::Lead, seeds: 4, play: lost_leaders },
    Scene { name: || say!("verdict-scene-repaired"), stage: Stage::Follow, seeds: 2, play: repaired },
    Scene { name: || say!("verdict-scene-repairs"), stage: Stage::Commit, seeds: 2, play: repairs },
    Scene { name: || say!("verdict-scene-figure-8"), stage: Stage::Commit, seeds: 2, play: figure_8 },
    Scene {
        name: || say!("verdict-scene-bare-majority"),
        stage: Stage::Commit,
        seeds: 2,
        play: bare_majority,
    },
    Scene { name: || say!("verdict-scene-clients"), stage: Stage::Commit, seeds: 6, play: clients },
    Scene { name: || say!("verdict-scene-crash"), stage: Stage::Survive, seeds: 40, play: crash },
];

const FIGURE_7: &str = "S1:L8 1114455666 / S2:F8 111445566 / S3:F8 1114 / S4:F8 11144556666 / \
                        S5:F8 111445566677 / S6:F8 1114444 / S7:F8 11122233333";
/// Part (b), after S5 has crashed.
const FIGURE_8: &str = "S1:F3 12 / S2:F3 12 / S3:F3 1 / S4:F3 1 / S5:x3 13";

pub fn scenes(stage: Stage) -> impl Iterator<Item = &'static Scene> {
    SCENES.iter().filter(move |scene| scene.stage == stage)
}

fn state(shorthand: &str) -> Vec<Shorthand> {
    notation::parse(shorthand).expect("the scenes' states are valid")
}

fn guests(examinee: Examinee, servers: u8, seed: u64, link: Link) -> Trial {
    let setup = Setup { options: Options { link, ..Options::default() }, ..Setup::new(servers, seed) };
    Trial::new(examinee, &setup, &empty(servers), ServerSet::first(servers), false)
}

fn three_or_five(seed: u64) -> u8 {
    if seed.is_multiple_of(2) { 3 } else { 5 }
}

/// S1 is the guest, and our servers never time out.
fn sole_candidate(examinee: Examinee, seed: u64, start: &[Shorthand]) -> Trial {
    let election = TimerRange { min_us: 600 * SECOND_US, max_us: 600 * SECOND_US };
    let setup =
        Setup { options: Options { election, ..Options::default() }, ..Setup::new(start.len() as u8, seed) };
    Trial::new(examinee, &setup, start, ServerSet::first(1), false)
}

fn isolate(trial: &mut Trial, server: ServerId) {
    trial.act(Action::Partition { groups: vec![trial.world.ids().filter(|id| *id != server).collect()] });
}

fn needed_vote(examinee: Examinee, seed: u64) -> Trial {
    let start = state("S1:F1 1 / S2:F1 11 / S3:x1 11");
    let mut trial = Trial::new(examinee, &Setup::new(3, seed), &start, ServerSet::first(1), false);
    elect(&mut trial, Term(0));
    trial
}

/// Servers that draw the timeout themselves, or have one each, differ from each other.
fn timeouts(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, 5, seed, Link::default());
    trial.act(Action::Partition { groups: Vec::new() });
    trial.pass(SECOND_US);
    let timeout = |turn: &Turn| {
        turn.step.as_ref()?.effects.iter().rev().find_map(|effect| match effect {
            Effect::SetTimer(name, range) if name == ELECTION => Some(*range),
            _ => None,
        })
    };
    let last = |id| trial.host().turns.iter().rev().filter(|turn| turn.server == id).find_map(timeout);
    let ranges: Vec<Option<TimerRange>> = trial.world.ids().map(last).collect();
    if let Some(fixed) =
        ranges[0].filter(|first| first.min_us == first.max_us && ranges.iter().all(|it| *it == ranges[0]))
    {
        let sentence = say!("verdict-fixed-timeout", ms = fixed.min_us / 1000).into();
        trial.fail(Kind::Error, Check::RandomisedTimeouts, ServerId::new(1), sentence);
    }
    trial
}

fn rough_election(examinee: Examinee, seed: u64) -> Trial {
    let link = Link {
        latency: TimerRange { min_us: 1000, max_us: 120_000 },
        duplicate_ppm: 300_000,
        ..Link::default()
    };
    let mut trial = guests(examinee, three_or_five(seed), seed, link);
    trial.pass(2 * SECOND_US);
    trial.act(Action::SetLink { from: None, to: None, link: Link::default() });
    elect(&mut trial, Term(0));
    trial
}

fn lost_leaders(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, three_or_five(seed), seed, Link::default());
    for crashes in [true, false] {
        let Some(server) = keep_leader(&mut trial) else { return trial };
        let term = trial.server(server).node.term();
        if crashes {
            trial.act(Action::Crash { server });
        } else {
            isolate(&mut trial, server);
        }
        elect(&mut trial, term);
        trial.act(if crashes { Action::Restart { server } } else { Action::Heal });
    }
    keep_leader(&mut trial);
    trial
}

fn repaired(examinee: Examinee, seed: u64) -> Trial {
    let followers = ServerSet::first(7).minus(ServerSet::first(1));
    let mut trial = Trial::new(examinee, &Setup::new(7, seed), &state(FIGURE_7), followers, false);
    replicate(&mut trial, false);
    trial
}

fn repairs(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = sole_candidate(examinee, seed, &state(FIGURE_7));
    replicate(&mut trial, true);
    trial
}

/// The guest copies entry 2 to a majority, and must not commit it for that.
fn figure_8(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = sole_candidate(examinee, seed, &state(FIGURE_8));
    keep_leader(&mut trial);
    ServerId::new(5).map(|server| trial.act(Action::Restart { server }));
    replicate(&mut trial, true);
    trial
}

fn bare_majority(examinee: Examinee, seed: u64) -> Trial {
    let servers = three_or_five(seed);
    let mut trial = guests(examinee, servers, seed, Link::default());
    for server in ServerId::first(servers / 2) {
        trial.act(Action::Crash { server });
    }
    replicate(&mut trial, true);
    trial
}

/// The properties judge whether what the clients saw is linearizable.
fn clients(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, three_or_five(seed), seed, Link::default());
    trial.act(Action::Workload(Workload {
        clients: 3,
        every_us: 150_000,
        reads_ppm: 500_000,
        keys: 2,
        ..Workload::default()
    }));
    for _ in 0..2 {
        trial.pass(SECOND_US / 2);
        let Some(leader) = elect(&mut trial, Term(0)) else { return trial };
        isolate(&mut trial, leader);
        trial.pass(SECOND_US);
        trial.act(Action::Heal);
    }
    trial.act(Action::Workload(Workload::none()));
    replicate(&mut trial, true);
    trial
}

/// The same election and write for 40 seeds in a row. Each crashes all servers after another step.
fn crash(examinee: Examinee, seed: u64) -> Trial {
    let mut trial = guests(examinee, 3, seed / 40, Link::default());
    trial.act(Action::submit(Op::put("x", "1")));
    trial.wait(2 * SECOND_US, |trial| trial.host().turns.len() as u64 > 3 + seed % 40);
    for server in trial.world.ids() {
        trial.act(Action::Crash { server });
        trial.act(Action::Restart { server });
    }
    replicate(&mut trial, true);
    trial
}

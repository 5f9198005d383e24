//! Plays the plans of a learner on guests, which are our own servers behind the guest protocol.

#[path = "../../guest/builtin_server_as_guest.rs"]
mod builtin_server_as_guest;

use std::time::Duration;
use wavetank::raft::{Node, Options, ServerSet};
use wavetank::sim::{Action, Setup};
use wavetank::timeline::{Recording, Run, SeekTarget, Timeline};
use wavetank_guest::GuestTestSuite;
use wavetank_guest::live_run::LearnerCodeRunRequest;
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};

fn record(seed: u64) -> Recording {
    let (setup, mut plan) = super::endings::sample(seed);
    let setup = Setup::new(setup.servers, seed);
    plan.retain(|(_, action)| !matches!(action, Action::Propose { .. } | Action::Change { .. }));
    // Only a run knows how to stamp the actions.
    let ours = super::play((setup.clone(), plan), |_, _| {});

    let start = builtin_server_as_guest::own(Options::default(), &[]);
    let suite = GuestTestSuite::new(&start, Duration::from_secs(60), 1);
    let seats = ServerSet::first(setup.servers);
    let watch = |actions, until_us| {
        let request = LearnerCodeRunRequest {
            setup: setup.clone(),
            seats,
            start: String::new(),
            stage: wavetank_guest::CourseStage::Survive,
            actions,
            until_us,
        };
        match SandboxTestJob::Watch(Box::new(request)).run(&suite, &|_| ()) {
            SandboxTestResult::Watched(watched) => watched.recording,
            other => panic!("{other:?}"),
        }
    };
    // The guests' own first actions start them.
    let actions = [&watch(Vec::new(), 0).actions, ours.actions()].concat();
    watch(actions, ours.world().now_us())
}

/// Calls `look` after each step with the nodes as they were before it.
pub fn play(seed: u64, look: &mut dyn FnMut(&Run, &[Node])) -> Run {
    let mut timeline = Timeline::of(&record(seed)).unwrap();
    loop {
        let world = timeline.run().world();
        let before = Vec::from_iter(world.servers().iter().map(|it| it.node.clone()));
        let next = world.events() + 1;
        timeline.seek(SeekTarget::Events(next), u64::MAX);
        if timeline.run().world().events() < next {
            return timeline.run().clone();
        }
        look(timeline.run(), &before);
    }
}

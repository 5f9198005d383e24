//! Generates documents that resemble users' sessions, for tests of links and files.

use wavetank::raft::ServerId;
use wavetank::sim::{Action, Seed, Setup, chaos};
use wavetank::timeline::{BranchData, DigestMark, Recording, Run, RunDocument};

/// Returns a document with `actions` actions: random faults, and a perturbed message after every third. It
/// has digests against which to check a replay.
pub fn session(seed: u64, actions: usize, of_all: bool) -> RunDocument {
    let us = 400_000 * actions as u64 + 2_000_000;
    let (setup, mut planned): (Setup, Vec<(u64, Action)>) =
        if of_all { chaos::plan_with_extensions(Seed(seed), 5, us) } else { chaos::plan(Seed(seed), 5, us) };
    // If the fault plan has too few actions, add crashes and restarts.
    let mut at_us = planned.last().map_or(0, |(at_us, _)| *at_us);
    while planned.len() < actions {
        at_us += 123_457;
        let server = ServerId::first(5).nth(planned.len() / 2 % 5).expect("there are five");
        let action = if planned.len().is_multiple_of(2) {
            Action::Crash { server }
        } else {
            Action::Restart { server }
        };
        planned.push((at_us, action));
    }
    let mut run = Run::new(&setup).expect("a plan makes a run");
    run.keep_events(0);
    let mut marks = Vec::new();
    for (at_us, action) in planned {
        let done = run.recording().actions.len();
        if done >= actions {
            break;
        }
        run.run_until(at_us);
        let _ = run.act(action);
        if done.is_multiple_of(3)
            && done + 1 < actions
            && let Some(action) = chaos::perturb_message(run.world())
        {
            let _ = run.act(action);
        }
        marks.push(mark(&run));
    }
    run.run_until(run.world().now_us() + 1_000_000);
    marks.push(mark(&run));
    with_marks(run.recording(), &marks)
}

/// Returns the run's current digest and number of events.
pub fn mark(run: &Run) -> DigestMark {
    DigestMark { events: run.world().events(), digest: run.digest() }
}

/// Builds a document with at most thirty of these digests, including the last.
pub fn with_marks(recording: Recording, marks: &[DigestMark]) -> RunDocument {
    let mut document = RunDocument::of(recording);
    let every = marks.len().div_ceil(30).max(1);
    let mut some: Vec<DigestMark> = marks.iter().rev().step_by(every).rev().copied().collect();
    some.dedup_by_key(|mark| mark.events);
    document.branches =
        document.branches.into_iter().map(|branch| BranchData { marks: some.clone(), ..branch }).collect();
    document
}

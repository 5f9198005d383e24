//! Checks that seeking to random moments and branches gives the same state as replaying from the start.
//! Shared by the native and the browser tests.

use std::hash::{DefaultHasher, Hash, Hasher};
use wavetank::raft::{Rule, Rules, ServerId, Timer};
use wavetank::sim::{Action, RandomSamplePurpose, Seed, Setup, chaos, sample};
use wavetank::timeline::{BranchId, Recording, ReplayCursor, Run, RunDriver, SeekTarget, Timeline};

/// Counts of the comparisons made.
#[derive(Clone, Copy, Debug, Default)]
pub struct SeekComparisonCounts {
    pub moments: u32,
    pub branches: u32,
    pub backwards: u32,
}

/// Random numbers for one recording.
struct SeekRng(Seed, u64);

impl SeekRng {
    fn below(&mut self, most: u64) -> u64 {
        self.1 += 1;
        sample(self.0, RandomSamplePurpose::Latency, 99, 0, self.1) % most.max(1)
    }
}

/// Records a run with random faults. Some seeds turn a rule off, so that properties are violated.
pub fn record_fault_run(seed: u64, until_us: u64) -> Recording {
    let off = if seed.is_multiple_of(4) { Rules::without(&[Rule::VoteSurvivesCrash]) } else { Rules::ALL_ON };
    let plan = if seed.is_multiple_of(2) { chaos::plan } else { chaos::plan_with_extensions };
    let (setup, actions) = plan(Seed(seed), 0, until_us);
    let mut run = Run::new(&Setup { rules_off: off, ..setup }).expect("a plan makes a run");
    for (number, (at_us, action)) in actions.into_iter().enumerate() {
        run.run_until(at_us);
        let _ = run.act(action);
        if number % 3 == 0
            && let Some(action) = chaos::perturb_message(run.world())
        {
            let _ = run.act(action);
        }
        if number % 40 == 7 {
            // Include a stretch of manual mode.
            let _ = run.act(Action::Manual { on: true });
            let _ = run
                .act(Action::Fire { server: ServerId::first(1).next().expect("S1"), timer: Timer::Election });
            run.run_until(at_us);
            let _ = run.act(Action::Manual { on: false });
        }
    }
    run.run_until(until_us);
    run.recording()
}

/// Hashes a run's whole state: world, checker, digest and recent events.
fn fingerprint(run: &Run) -> u64 {
    let mut hasher = DefaultHasher::new();
    format!("{:?}", run.world()).hash(&mut hasher);
    format!("{:?}", run.checker()).hash(&mut hasher);
    format!("{}", run.digest()).hash(&mut hasher);
    format!("{:?}", run.recording().actions).hash(&mut hasher);
    hasher.finish()
}

/// Replays a recording from its start up to `target`.
fn straight(recording: &Recording, target: SeekTarget) -> Run {
    let (mut run, mut script) = ReplayCursor::begin(recording).expect("a storm makes a run");
    let is_before = |run: &mut Run, script: &ReplayCursor| match target {
        SeekTarget::Start => false,
        SeekTarget::End => true,
        SeekTarget::Events(events) => run.world().events() < events,
        SeekTarget::Time(at_us) => script.next_us(run).is_some_and(|next_us| next_us <= at_us),
    };
    while is_before(&mut run, &script) && script.step(&mut run, &mut |_, _| {}) {}
    if let SeekTarget::Time(at_us) = target
        && !run.world().is_manual()
    {
        run.run_until(at_us.min(recording.end.at_us));
    }
    run
}

fn random_target(dice: &mut SeekRng, events: u64, end_us: u64) -> SeekTarget {
    match dice.below(12) {
        0 => SeekTarget::Start,
        1 => SeekTarget::End,
        2..=6 => SeekTarget::Time(dice.below(end_us + end_us / 50 + 1)),
        _ => SeekTarget::Events(dice.below(events + 1)),
    }
}

/// Asserts that the trace's events are consecutive and end at the current moment, and that the known later
/// events continue them.
fn check_trace(timeline: &Timeline, whole: &Run, seed: u64) {
    let run = timeline.run();
    let events = run.world().events();
    for (expected, event) in (0..).zip(run.events().iter().rev()) {
        assert_eq!(event.id.0 + 1 + expected, events, "seed {seed}: the trace has a gap");
        if expected < 30 {
            assert!(whole.event(event.id).is_none_or(|known| known == event), "seed {seed}");
        }
    }
    let from = events.saturating_sub(20);
    let around = timeline.trace(from, events + 20, 40);
    let known = timeline.events_known().min(events + 20);
    assert_eq!(around.len() as u64, known - from, "seed {seed}: from {from} on");
    for (id, event) in (from..).zip(&around) {
        assert_eq!(event.id.0, id, "seed {seed}");
        // The reference replay keeps only the last events of a long run.
        assert!(whole.event(event.id).is_none_or(|known| known == event), "seed {seed}: event {id}");
    }
}

/// Checks `moments` random moments of one seed's recording.
pub fn seek_everywhere(seed: u64, until_us: u64, moments: u32) -> SeekComparisonCounts {
    let recording = record_fault_run(seed, until_us);
    let mut dice = SeekRng(Seed(seed), 0);
    let mut compared = SeekComparisonCounts::default();
    let mut timeline = Timeline::of(&recording).expect("a storm makes a run");
    let mut whole = Run::replay(&recording).expect("it does");
    let mut shown = recording;
    let mut forked: Vec<(BranchId, Recording)> = vec![(timeline.branch().id(), shown.clone())];
    for number in 0..moments {
        let before = timeline.run().world().events();
        let target = random_target(&mut dice, whole.world().events(), shown.end.at_us);
        let budget = [u64::MAX / 2, 50, 1000][dice.below(3) as usize];
        let mut calls = 0;
        while !timeline.seek(target, budget) {
            calls += 1;
            assert!(calls < 100_000, "seed {seed}: {target:?} is never reached");
        }
        let expected = straight(&shown, target);
        let (now, then) = (timeline.run(), &expected);
        assert_eq!(now.stamp(), then.stamp(), "seed {seed}, moment {number}: {target:?}");
        assert_eq!(now.digest(), then.digest(), "seed {seed}, moment {number}: {target:?}");
        assert_eq!(now.violations(), then.violations(), "seed {seed}, moment {number}: {target:?}");
        assert_eq!(fingerprint(now), fingerprint(then), "seed {seed}, moment {number}: {target:?}");
        check_trace(&timeline, &whole, seed);
        compared.moments += 1;
        compared.backwards += u32::from(timeline.run().world().events() < before);
        match dice.below(7) {
            // Apply an action, and then advance time.
            0 => {
                let server = ServerId::first(3).nth(dice.below(3) as usize).expect("there are three");
                let up = timeline.run().world().server(server).is_some_and(|s| s.up);
                let action = if up { Action::Crash { server } } else { Action::Restart { server } };
                let was_at_end = timeline.is_at_end();
                let count = timeline.branches().count();
                let done = timeline.act(action).is_ok();
                if was_at_end || done {
                    assert_eq!(timeline.branches().count(), count + usize::from(!was_at_end), "seed {seed}");
                    let until_us = timeline.run().world().now_us() + dice.below(2_000_000);
                    timeline.run_until(until_us);
                    shown = timeline.recording().clone();
                    whole = Run::replay(&shown).expect("a branch makes a run");
                    assert_eq!(
                        fingerprint(timeline.run()),
                        fingerprint(&whole),
                        "seed {seed}: the branch as it was made"
                    );
                    let id = timeline.branch().id();
                    forked.retain(|(other, _)| *other != id);
                    forked.push((id, shown.clone()));
                    compared.branches += u32::from(!was_at_end);
                }
            }
            // Switch to another branch, which must be unchanged.
            1 => {
                let (id, recording) = forked[dice.below(forked.len() as u64) as usize].clone();
                assert!(timeline.switch(id), "seed {seed}");
                assert_eq!(*timeline.recording(), recording, "seed {seed}");
                shown = recording;
                whole = Run::replay(&shown).expect("a branch makes a run");
            }
            _ => {}
        }
    }
    compared
}

//! Plays random moves, *Start over* and *Undo* in every step of the course. Ticks must agree with their
//! goals, and a blocked or long attempt must be reported as stuck.

use super::lessons::{names, text};
use wavetank::check::goal::GoalMonitor;
use wavetank::learn::lesson::{LearnerStuckReason, LessonStep, LessonTask, TaskAttempt, parse};
use wavetank::raft::Timer;
use wavetank::sim::Action;
use wavetank::timeline::{ReplayCursor, Run};

/// Returns the moves that a step offers now, each as a list of actions. An empty list lets time pass.
fn moves(run: &Run, step: &LessonStep, task: &LessonTask) -> Vec<Vec<Action>> {
    let world = run.world();
    let mut singles = vec![("heal", Action::Heal), ("manual", Action::Manual { on: !world.is_manual() })];
    for server in world.ids() {
        singles.extend(
            [Timer::Election, Timer::Heartbeat].map(|timer| ("fire", Action::Fire { server, timer })),
        );
        singles.extend([("crash", Action::Crash { server }), ("restart", Action::Restart { server })]);
        singles.push(("propose", Action::Propose { server, op: wavetank::kv::Op::put("x", "9") }));
        singles.extend(world.ids().map(|to| ("cut-way", Action::Cut { from: server, to })));
        singles.push((
            "ask-server",
            Action::Submit {
                op: wavetank::kv::Op::put("x", "9"),
                to: Some(server),
                mode: None,
                client: None,
            },
        ));
    }
    for message in world.network().packets().map(|packet| packet.name) {
        singles.extend([("deliver", Action::Deliver { message }), ("drop", Action::Drop { message })]);
        singles.extend([("hold", Action::Hold { message }), ("release", Action::Release { message })]);
    }
    let is_offered = |tool: &str| step.tools.as_ref().is_none_or(|tools| tools.iter().any(|it| it == tool));
    singles.retain(|(tool, action)| {
        is_offered(tool) && task.forbids(action).is_none() && world.check(action).is_ok()
    });
    let value = |control: &wavetank::learn::lesson::LessonButtonOrSlider| {
        control.range.as_ref().map_or(0, |range| *range.end())
    };
    let buttons = step.controls.iter().filter_map(|control| control.actions(run, value(control)).ok());
    let waiting = (!world.is_manual()).then(Vec::new);
    singles.into_iter().map(|(_, action)| vec![action]).chain(buttons).chain(waiting).collect()
}

/// Returns which goals hold at the end of a run, from an independent replay.
fn truth(run: &Run, step: &LessonStep) -> Vec<bool> {
    let (mut replay, mut script) = ReplayCursor::begin(&run.recording()).unwrap();
    let mut lookouts: Vec<_> = step.goals.iter().map(|part| GoalMonitor::new(part.goal.clone())).collect();
    loop {
        let holds = lookouts.iter_mut().map(|it| it.observe(&(replay.world(), replay.checker()))).collect();
        if !script.step(&mut replay, &mut |_, _| {}) {
            return holds;
        }
    }
}

fn perform(run: &mut Run, actions: &[Action]) {
    for action in actions {
        run.act(action.clone()).unwrap();
        run.run_until(run.world().now_us());
    }
    if actions.is_empty() {
        run.run_until(run.world().now_us() + 120_000);
    }
}

#[test]
fn no_tick_disagrees_with_its_goal_and_no_dead_end_is_silent() {
    let seeds = if std::env::var_os("WAVETANK_LONG").is_some() { 40 } else { 3 };
    let (mut solved, mut stuck) = (0, 0);
    for name in names() {
        let lesson = parse(&text("en", name)).unwrap();
        for (at, step) in lesson.steps.iter().enumerate().filter(|(_, step)| !step.goals.is_empty()) {
            let (task, mut first) = (lesson.task(at).unwrap(), lesson.opening(at).unwrap());
            step.play_predicted_event(&mut first).unwrap();
            for seed in 0..seeds {
                let mut state: u64 = seed * 1000 + at as u64;
                let mut random = |count: usize| {
                    state =
                        state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
                    (state >> 33) as usize % count
                };
                let (mut runs, mut attempt) = (vec![first.clone()], TaskAttempt::new(&first, step));
                for turn in 0..16 {
                    let mut run = runs[runs.len() - 1].clone();
                    let offered = moves(&run, step, &task);
                    match random(12) {
                        0 => runs.truncate(1),
                        1 => runs.truncate((runs.len() - 1).max(1)),
                        _ if offered.is_empty() => {}
                        _ => {
                            perform(&mut run, &offered[random(offered.len())]);
                            runs.push(run);
                        }
                    }
                    let (run, place) =
                        (&runs[runs.len() - 1], format!("{name}, step {}, seed {seed}, turn {turn}", at + 1));
                    attempt.follow(run, u64::MAX);
                    let holds = truth(run, step);
                    assert_eq!(attempt.watch().holds()[..holds.len()], holds, "{place}");
                    let (is_solved, why) = (attempt.solution().is_some(), attempt.stuck(run, step));
                    assert!(
                        is_solved || holds.contains(&false) || step.goals.iter().any(|goal| goal.is_kept),
                        "{place}"
                    );
                    assert!(runs.len() > 1 || !is_solved && why.is_none(), "{place}: {why:?} at the start");
                    let has_move = !moves(run, step, &task).is_empty();
                    assert!(is_solved || has_move || why.is_some(), "{place}: a silent dead end");
                    solved += usize::from(is_solved);
                    stuck += usize::from(matches!(why, Some(LearnerStuckReason::Wrong(_))));
                }
            }
        }
    }
    assert!(solved > 0 && stuck > 0, "{solved} solved, {stuck} stuck");
}

#[test]
fn an_attempt_without_a_move_left_is_reported() {
    let text = "# A\nformat: 2\nminutes: 1\n\nGo.\n\n```start\nservers 2\nmanual\ntimeout S1\n```\ntools: deliver, drop\n\
                goal: S1 leads :: leaders = 1\n```solution\nexchange S1 S2\n```\n```wrong\ndrop S1 S2\n```\n";
    let lesson = parse(text).unwrap();
    let (mut run, step) = (lesson.opening(0).unwrap(), &lesson.steps[0]);
    let mut attempt = TaskAttempt::new(&run, step);
    assert_eq!(attempt.stuck(&run, step), None);
    step.wrong_ways[0].perform(&mut run).unwrap();
    attempt.follow(&run, u64::MAX);
    assert_eq!(attempt.stuck(&run, step), Some(LearnerStuckReason::NoMove));
}

#[test]
fn an_attempt_that_waits_in_vain_is_reported() {
    // In `twice`, the attempt is lost as soon as the client has its answer.
    for (name, wait_us, reason) in [
        ("stale-read", 3_000_000, LearnerStuckReason::TooLong),
        ("twice", 20_000, LearnerStuckReason::Wrong(0)),
    ] {
        let lesson = parse(&text("en", name)).unwrap();
        let (mut run, step) = (lesson.opening(0).unwrap(), &lesson.steps[0]);
        let mut attempt = TaskAttempt::new(&run, step);
        run.run_until(run.world().now_us() + wait_us);
        attempt.follow(&run, u64::MAX);
        assert_eq!(attempt.stuck(&run, step), Some(reason), "{name}");
    }
}

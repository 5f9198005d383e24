//! Hints and lost attempts, which rest on the moves that a step offers.

use super::lessons::{names, text};
use wavetank::explore::{RpcToSend, SearchStep, SearchStepGranularity, bring_to_rest, replay};
use wavetank::learn::lesson::{LearnerStuckReason, LessonScript, LessonStep, Lookahead, TaskAttempt, parse};
use wavetank::raft::ServerId;
use wavetank::timeline::Run;

struct Learner {
    run: Run,
    attempt: TaskAttempt,
    step: LessonStep,
}

impl Learner {
    fn new(text: &str, at: usize) -> Learner {
        let lesson = parse(text).unwrap();
        let mut run = lesson.opening(at).unwrap();
        lesson.steps[at].play_predicted_event(&mut run).unwrap();
        let step = lesson.steps[at].clone();
        Learner { attempt: TaskAttempt::new(&run, &step), run, step }.play("")
    }

    /// Begins a task in which S1 has asked S2 and S3 for their votes.
    fn in_election(lines: &str) -> Learner {
        let start = "```start\nservers 3\nmanual\ntimeout S1\n```";
        let ways = "```solution\nexchange S1 S2\n```\n```wrong\ndrop S1 S2\n```";
        Learner::new(&format!("# A\nformat: 2\nminutes: 1\n\nGo.\n\n{start}\n{lines}\n{ways}\n"), 0)
    }

    fn play(mut self, commands: &str) -> Learner {
        let lines: Vec<String> = commands.split_terminator(';').map(String::from).collect();
        LessonScript::read(&lines).unwrap().perform(&mut self.run).unwrap();
        self.attempt.follow(&self.run, u64::MAX);
        self
    }

    fn is_lost(&self) -> bool {
        self.attempt.stuck(&self.run, &self.step) == Some(LearnerStuckReason::Lost)
    }

    fn ahead(&self) -> Lookahead<'_> {
        self.attempt.look_ahead(&self.step, &|_| false)
    }
}

#[test]
fn a_vote_that_is_denied_too_early_loses_until_that_is_undone() {
    let learner = Learner::new(&text("en", "disk"), 2).play("timeout S3");
    assert_eq!((learner.is_lost(), learner.ahead().find_distance()), (false, Some(2)));
    let before = learner.run.clone();

    let learner = learner.play("exchange S3 S2");
    assert!(learner.is_lost());
    let learner = learner.play("kill S2; restart S2");
    assert_eq!((learner.is_lost(), learner.ahead().find_distance()), (true, None));
    assert!(!Learner { run: before, ..learner }.play("").is_lost());
}

#[test]
fn tools_buttons_and_messages_in_flight_decide_what_is_possible() {
    let both = "drop S1 S2; drop S1 S3";
    for (offer, moves, is_lost, distance) in [
        ("tools: deliver, drop, kill, restart", "drop S1 S2", false, Some(1)),
        ("tools: deliver, drop, kill, restart", both, true, None),
        ("tools: deliver, drop, send", both, false, Some(1)),
        ("tools: deliver, drop, timeout", both, false, Some(2)),
        ("tools: deliver, drop\ndo: Again :: timeout S1", both, false, Some(2)),
        ("tools: drop\ndo: Ask :: exchange S1 S2", "drop S1 S2", true, None),
        ("tools: drop\ndo: Ask :: exchange S1 S2", "drop S1 S3", false, Some(1)),
        ("tools: drop\ndo: Run :: manual off; play", both, false, Some(1)),
        // The search does not know this tool, so it claims nothing.
        ("tools: drop, manual", both, false, None),
    ] {
        let learner = Learner::in_election(&format!("{offer}\ngoal: One leads :: leaders = 1")).play(moves);
        assert_eq!(
            (learner.is_lost(), learner.ahead().find_distance()),
            (is_lost, distance),
            "{offer}: {moves}"
        );
    }
}

#[test]
fn a_goal_beyond_the_limits_of_the_search_is_not_lost() {
    assert!(
        !Learner::in_election("tools: timeout\ngoal: Far :: term(S3) = 500").play("timeout S1").is_lost()
    );
}

#[test]
fn a_plan_of_the_exhaustive_search_counts_only_if_the_tools_can_follow_it() {
    let ask = |to| SearchStep::Rpc(RpcToSend::all(ServerId::new(1).unwrap(), ServerId::new(to).unwrap()));
    for (tools, moves, distance) in
        [("deliver", "", Some(1)), ("deliver", "drop S1 S2", None), ("deliver, send", "drop S1 S2", Some(1))]
    {
        let learner =
            Learner::in_election(&format!("tools: {tools}\ngoal: One leads :: leaders = 1")).play(moves);
        let start = bring_to_rest(&learner.run).unwrap();
        let plan = replay(start, SearchStepGranularity::Gesture, &[ask(2)], |_| {}).unwrap();
        assert_eq!(learner.ahead().follow_plan(&plan.recording()), distance, "{tools}: {moves}");
    }
}

#[test]
fn no_moment_of_any_solution_is_called_lost() {
    for name in names() {
        let text = text("en", name);
        let lesson = parse(&text).unwrap();
        for (at, step) in lesson.steps.iter().enumerate().filter(|(_, step)| !step.goals.is_empty()) {
            for solution in &step.solutions {
                assert_never_lost(Learner::new(&text, at), solution, name);
            }
        }
    }
}

/// Plays a solution while time is stopped. A button's actions are one move.
fn assert_never_lost(mut learner: Learner, solution: &LessonScript, name: &str) {
    let mut solved = learner.run.clone();
    if !solved.world().is_manual() {
        return;
    }
    solution.perform(&mut solved).unwrap();
    let actions: Vec<_> = solved.actions().iter().map(|done| done.action.clone()).collect();

    while learner.run.world().is_manual() && learner.run.actions().len() < actions.len() {
        let rest = &actions[learner.run.actions().len()..];
        let mut buttons = learner.step.controls.iter().filter_map(|it| it.actions(&learner.run, 0).ok());
        let length = buttons.find(|button| rest.starts_with(button)).map_or(1, |button| button.len().max(1));
        for action in &rest[..length] {
            learner.run.act(action.clone()).unwrap();
            learner.run.run_until(learner.run.world().now_us());
        }
        learner = learner.play("");
        assert!(!learner.is_lost(), "{name}:{} after {:?}", solution.line, rest[0]);
    }
}

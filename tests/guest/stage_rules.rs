//! Tests that a stage holds a server to each rule in its text and to the earlier stages' rules, and that passing
//! doesn't take luck.

use crate::planted_mistakes::{habits, mistakes, variants};
use crate::solution_patches::SolutionPatch;
use crate::unusual_servers::{assert_says, patch};
use crate::{LIMIT, failure_in, passed_steps, process};
use std::collections::BTreeSet;
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, GuestTestSuite};

fn named(patches: Vec<SolutionPatch>, name: &str) -> SolutionPatch {
    patches.into_iter().find(|it| it.name == name).expect(name)
}

#[test]
fn each_rule_in_a_stages_text_has_a_planted_mistake() {
    let (_, texts) = include_str!("../../static/words/en/course.ftl").split_once("course-figure").unwrap();
    // The last stage's text only describes its storms.
    let stages = CourseStage::ALL[..6].iter().zip(texts.lines().skip(1));
    let rules = stages.flat_map(|(stage, text)| (1..=text.split(" | ").count()).map(|nth| (*stage, nth)));
    let planted: BTreeSet<_> = mistakes().iter().filter_map(|mistake| mistake.rule).collect();
    assert_eq!(planted, rules.collect());
}

#[test]
fn a_stage_fails_a_mistake_that_only_an_earlier_stage_can_show() {
    // Stage 3's own tests have only empty logs.
    let start = process(&named(mistakes(), "ignoresCandidateLog").command());
    let failure = failure_in(&start, CourseStage::Lead, 0).expect("it fails");
    assert_eq!(failure.verdict.check, "logUpToDate");
    assert_says(&failure, "This test is from stage 1");

    // A lab that begins with stage 3 is graded by the parts of such a job.
    let suite = GuestTestSuite::new(&start, LIMIT, 1).stopping_early();
    let parts = SandboxTestJob::Test(vec![CourseStage::Lead, CourseStage::Follow]).split();
    let result = SandboxTestResult::merge(parts.iter().map(|part| part.run(&suite, &|_| ())));
    assert!(matches!(result, SandboxTestResult::Failed(report) if report.stage == CourseStage::Lead));
}

#[test]
fn a_server_that_cannot_keep_a_leader_fails() {
    let start = process(&named(mistakes(), "onlyFirstLeaderSendsHeartbeats").command());
    let outcome = GuestTestSuite::new(&start, LIMIT, 1).test_scenarios(CourseStage::Lead, 0);
    assert_says(&outcome.failure.expect("it fails"), "leaders in a row had to step down");
}

#[test]
fn a_heartbeat_that_is_late_once_in_each_term_may_cost_many_leaders() {
    let start = process(&named(habits(), "lateSecondHeartbeat").command());
    // With this seed, more than five leaders in a row step down.
    passed_steps("the habit", GuestTestSuite::new(&start, LIMIT, 1).test_scenarios(CourseStage::Lead, 9));
}

#[test]
fn split_votes_fail_only_a_server_whose_timeouts_barely_vary() {
    let failure = |hunks: &str, stage| {
        let start = process(&patch(hunks).command());
        GuestTestSuite::new(&start, LIMIT, 1).test_scenarios(stage, 0).failure.map(|it| it.verdict.check)
    };
    let timer = "        self.io.set_timer(\"election\", 150, 300)\n";
    let with_timeout = |range| format!("-{timer}+{}", timer.replace("150, 300", range));
    assert_eq!(failure(&with_timeout("150, 151"), CourseStage::Lead).unwrap(), "electLeader");
    assert_eq!(failure(&with_timeout("150, 160"), CourseStage::Lead), None);

    // These servers time out in step for ever, since one timeout is a multiple of the other.
    let drawn_once = "-class Server:\n+import random\n+class Server:\n@\n\
                      -        self.last_applied = 0\n+        self.last_applied = 0\n\
                      +        self.timeout = random.choice([150, 300])\n@\n";
    let hunks = format!("{drawn_once}{}", with_timeout("self.timeout"));
    // In stage 3 one server is cut off, and in stage 5 some logs are behind.
    for stage in [CourseStage::Lead, CourseStage::Commit] {
        assert_eq!(failure(&hunks, stage), None);
    }
}

mod slow {
    use super::*;
    use crate::solution_patches::{OTHER_STYLES, PLAIN, ServerTimerStyle};
    use crate::{is_long, one_of_each};
    use std::ops::Range;

    #[test]
    #[ignore = "slow"]
    fn a_broken_rule_fails_its_stage_and_the_next() {
        let mut planted = mistakes();
        planted.retain(|mistake| mistake.rule.is_some());
        for mistake in one_of_each(planted, |mistake| mistake.rule) {
            let (own, _) = mistake.rule.unwrap();
            let start = process(&mistake.command());
            let failure = failure_in(&start, own, 0).expect(&mistake.name);
            let is_named = mistake.checks.contains(&failure.verdict.check);
            assert!(is_named, "{}: {}", mistake.name, failure.to_terminal_text());

            if is_long() {
                let next = CourseStage::ALL[own as usize];
                assert!(failure_in(&start, next, 0).is_some(), "{} passes {next:?}", mistake.name);
            }
        }
    }

    /// Only scenarios wait for a cluster to make progress, so only they could fail by chance.
    fn assert_scenarios_pass(
        server: &SolutionPatch,
        style: ServerTimerStyle,
        stage: CourseStage,
        seeds: Range<u64>,
    ) {
        let start = process(&server.styled_command(style));
        let suite = GuestTestSuite::new(&start, LIMIT, 1);
        for seed in seeds {
            let name = format!("{}, {style:?}, {stage:?}, seed {seed}", server.name);
            passed_steps(&name, suite.test_scenarios(stage, seed));
        }
    }

    #[test]
    #[ignore = "slow"]
    fn habits_that_cost_elections_pass_with_many_seeds() {
        let seeds = 0..if is_long() { 100 } else { 5 };
        for name in ["lateSecondHeartbeat", "timeoutDrawnOnce"] {
            assert_scenarios_pass(&named(habits(), name), PLAIN, CourseStage::Lead, seeds.clone());
        }
    }

    #[test]
    #[ignore = "slow"]
    fn legal_servers_pass_the_scenarios_of_their_stage_in_every_style() {
        let servers = habits().into_iter().chain(variants()).collect();
        let styles = [PLAIN].into_iter().chain(OTHER_STYLES).take(if is_long() { usize::MAX } else { 2 });
        let mut seed = 0;
        for server in one_of_each(servers, |server| server.stage) {
            for style in styles.clone() {
                seed += 1;
                assert_scenarios_pass(&server, style, server.stage.unwrap(), seed..seed + 1);
            }
        }
    }
}

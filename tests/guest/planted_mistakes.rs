//! Tests patched Python solutions in every timer style: legal variants pass, harmless deviations get notes,
//! and mistakes are diagnosed.

use crate::solution_patches::{SolutionPatch, read};
use crate::{LIMIT, process, stage};
use wavetank_guest::{CourseStage, GuestTestSuite};

pub fn variants() -> Vec<SolutionPatch> {
    read(include_str!("variants.txt"))
}

pub fn mistakes() -> Vec<SolutionPatch> {
    read(include_str!("mistakes.txt"))
}

pub fn habits() -> Vec<SolutionPatch> {
    read(include_str!("habits.txt"))
}

#[test]
fn every_patch_applies() {
    assert!(variants().len() >= 14 && mistakes().len() >= 40);
    for patch in variants().iter().chain(&mistakes()).chain(&habits()) {
        assert_ne!(patch.source(), include_str!("solution.py"), "{}", patch.name);
    }
}

#[test]
fn a_suite_that_stops_early_gives_the_same_verdict() {
    let mistake = mistakes().into_iter().find(|it| it.checks[0] == "truncateOnlyOnConflict").unwrap();
    let start = process(&mistake.command());
    let all = stage(&GuestTestSuite::new(&start, LIMIT, 2), CourseStage::Follow, 0);
    let early = stage(&GuestTestSuite::new(&start, LIMIT, 1).stopping_early(), CourseStage::Follow, 0);
    assert!(early.drills < all.drills, "{} drills", early.drills);
    assert_eq!(early.failure.unwrap(), all.failure.unwrap());
}

#[test]
fn a_leader_that_cannot_commit_one_command_is_shown_on_three_servers_with_its_indexes() {
    let ends_one_short = "-        for index in range(self.commit_index + 1, len(self.log) + 1):\n\
                          +        for index in range(self.commit_index + 1, len(self.log)):\n";
    let start = process(&crate::unusual_servers::patch(ends_one_short).command());
    let suite = GuestTestSuite::new(&start, LIMIT, 1).stopping_early();
    let failure = crate::sample(&suite, CourseStage::Commit, 0, 0).failure.unwrap();

    assert_eq!(failure.verdict.check, "commitOnMajority");
    assert!(failure.test.contains("one command on three servers"), "{}", failure.test);
    let indexes =
        failure.steps.last().unwrap().indexes.replace("S1", "S").replace("S2", "S").replace("S3", "S");
    assert_eq!(indexes, "next_index {S 1, S 2}, match_index {S 0, S 1}");
}

#[test]
fn a_command_that_is_appended_later_keeps_the_store_linearizable() {
    let variant = variants().into_iter().find(|it| it.name == "collectsCommands").unwrap();
    let start = process(&variant.command());
    // In this fault run, a client reads the value of such a command.
    crate::passed_steps(&variant.name, GuestTestSuite::new(&start, LIMIT, 1).test_fault_run(38, false));
}

#[test]
fn a_heartbeat_that_is_late_once_in_each_term_does_not_fail_a_fault_run() {
    let habit = habits().into_iter().find(|it| it.name == "lateSecondHeartbeat").unwrap();
    let start = process(&habit.command());
    // In this fault run, the late heartbeat makes six leaders in a row step down.
    crate::passed_steps(&habit.name, GuestTestSuite::new(&start, LIMIT, 1).test_fault_run(101, false));
}

#[test]
fn a_former_leader_that_keeps_granting_its_vote_does_not_have_to_time_out() {
    // Without its uncommitted entry, it has to vote for the candidate that is supposed to lose.
    let mistake = mistakes().into_iter().find(|it| it.name == "newLeaderDropsUncommitted").unwrap();
    let start = process(&mistake.command());
    let suite = GuestTestSuite::new(&start, LIMIT, 1);
    crate::passed_steps(&mistake.name, stage(&suite, CourseStage::Win, 0));
}

mod slow {
    use super::*;
    use crate::solution_patches::{OTHER_STYLES, PLAIN, ServerTimerStyle};
    use crate::{assert_sample_passes, is_long, one_of_each, passed_steps, sample};
    use wavetank_guest::StageOutcome;

    /// Pairs each of the other timer styles with one of the patches. The long tier takes all pairs.
    fn in_other_styles(patches: &[SolutionPatch]) -> Vec<(&SolutionPatch, ServerTimerStyle)> {
        if is_long() {
            return patches.iter().flat_map(|patch| OTHER_STYLES.map(|style| (patch, style))).collect();
        }
        patches.iter().step_by(patches.len().div_ceil(OTHER_STYLES.len())).zip(OTHER_STYLES).collect()
    }

    fn one_for_each_check(patches: Vec<SolutionPatch>) -> Vec<SolutionPatch> {
        one_of_each(patches, |patch| patch.checks.clone())
    }

    /// Plays a sample of the stage, and the whole stage if that is not enough. The long tier always plays it whole.
    fn play_until(
        suite: &GuestTestSuite,
        one: CourseStage,
        seed: u64,
        is_enough: impl Fn(&StageOutcome) -> bool,
    ) -> StageOutcome {
        if !is_long() {
            let outcome = sample(suite, one, seed, 0);
            if is_enough(&outcome) {
                return outcome;
            }
        }
        stage(suite, one, seed)
    }

    fn fails_with(outcome: &StageOutcome, checks: &[String]) -> bool {
        outcome.failure.as_ref().is_some_and(|failure| checks.contains(&failure.verdict.check))
    }

    /// Tests a planted mistake. Returns the number of inputs in its report, or why the verdict is wrong.
    fn find_mistake(mistake: &SolutionPatch, style: ServerTimerStyle, seed: u64) -> Result<usize, String> {
        let SolutionPatch { name, checks, stage, .. } = mistake;
        let start = process(&mistake.styled_command(style));
        let suite = GuestTestSuite::new(&start, LIMIT, 1).stopping_early();
        let slips = ["\nWavetank ignored", "\nYour servers share", "\nYour server reads"];
        let names_slip = |sentence: &str| slips.iter().any(|slip| sentence.contains(slip));
        match play_until(&suite, stage.expect(name), seed, |it| fails_with(it, checks)).failure {
            Some(failure)
                if checks.contains(&failure.verdict.check) && !names_slip(&failure.verdict.sentence) =>
            {
                Ok(failure.inputs)
            }
            Some(failure) => Err(format!("{name}, {style:?}, seed {seed}: {}", failure.to_terminal_text())),
            None => Err(format!("{name}, {style:?}, seed {seed}: it passes")),
        }
    }

    #[track_caller]
    fn assert_all_found(results: impl Iterator<Item = Result<usize, String>>) -> Vec<usize> {
        let (right, wrong): (Vec<_>, Vec<_>) = results.partition(Result::is_ok);
        assert!(wrong.is_empty(), "{}", Vec::from_iter(wrong.into_iter().filter_map(Result::err)).join("\n"));
        right.into_iter().flatten().collect()
    }

    #[test]
    #[ignore = "slow"]
    fn legal_variants_pass() {
        for (seed, variant) in (0..).zip(one_of_each(variants(), |variant| variant.stage)) {
            let start = process(&variant.command());
            if seed == 0 || is_long() {
                assert_sample_passes(&variant.name, &start, seed);
                continue;
            }
            let suite = GuestTestSuite::new(&start, LIMIT, 1);
            for one in [variant.stage.expect(&variant.name), CourseStage::Storm] {
                assert!(passed_steps(&variant.name, sample(&suite, one, seed, 5)) > 100, "{}", variant.name);
            }
        }
    }

    #[test]
    #[ignore = "slow"]
    fn legal_variants_pass_in_other_styles() {
        let drills = if is_long() { 20 } else { 2 };
        for (variant, style) in in_other_styles(&variants()) {
            let start = process(&variant.styled_command(style));
            let suite = GuestTestSuite::new(&start, LIMIT, 1);
            for one in CourseStage::ALL {
                passed_steps(&format!("{}, {style:?}", variant.name), sample(&suite, one, 0, drills));
            }
        }
    }

    #[test]
    #[ignore = "slow"]
    fn each_mistake_is_named_in_its_own_stage_with_a_short_script() {
        let mistakes = one_for_each_check(mistakes());
        let seeds = 0..if is_long() { 10 } else { 1 };
        let results =
            seeds.flat_map(|seed| mistakes.iter().map(move |mistake| find_mistake(mistake, PLAIN, seed)));
        let mut inputs = assert_all_found(results);
        inputs.sort_unstable();
        println!(
            "{} mistakes named; the median script has {} inputs",
            inputs.len(),
            inputs[inputs.len() / 2]
        );
        assert!(inputs[inputs.len() / 2] <= 3, "{inputs:?}");
    }

    #[test]
    #[ignore = "slow"]
    fn no_earlier_stage_blames_something_else() {
        let test = |mistake: &SolutionPatch| {
            let start = process(&mistake.command());
            let suite = GuestTestSuite::new(&start, LIMIT, 1).stopping_early();
            let failure = CourseStage::ALL.into_iter().find_map(|one| {
                play_until(&suite, one, 0, |it| it.failure.is_some() || Some(one) != mistake.stage).failure
            });
            let failure = failure.expect(&mistake.name);
            if mistake.checks.contains(&failure.verdict.check) {
                Ok(failure.inputs)
            } else {
                Err(format!("{}: {}", mistake.name, failure.to_terminal_text()))
            }
        };
        assert_all_found(mistakes().iter().step_by(if is_long() { 1 } else { 20 }).map(test));
    }

    #[test]
    #[ignore = "slow"]
    fn mistakes_get_the_same_verdict_in_other_styles() {
        let mistakes = one_for_each_check(mistakes());
        // The checks of timers are always tried with polling too, since polling changes how a mistake shows.
        let about_timers = mistakes.iter().filter(|mistake| mistake.checks[0].contains("Time") && !is_long());
        let cases = in_other_styles(&mistakes)
            .into_iter()
            .chain(about_timers.map(|mistake| (mistake, OTHER_STYLES[0])));
        let results = cases.map(|(mistake, style)| find_mistake(mistake, style, 0));
        assert_all_found(results);
    }

    #[test]
    #[ignore = "slow"]
    fn a_habit_is_a_note_unless_the_tests_are_strict() {
        let habits = one_for_each_check(habits());
        let styled = in_other_styles(&habits).into_iter().take(if is_long() { usize::MAX } else { 1 });
        for (habit, style) in habits.iter().map(|habit| (habit, PLAIN)).chain(styled) {
            let SolutionPatch { name, checks, stage: Some(own), .. } = habit else {
                panic!("{}", habit.name)
            };
            let start = process(&habit.styled_command(style));
            let outcome = play_until(&GuestTestSuite::new(&start, LIMIT, 1), *own, 0, |it| {
                it.failure.is_some() || it.notes.iter().any(|note| note.check == checks[0])
            });
            let notes = outcome.notes.clone();
            passed_steps(&format!("{name}, {style:?}"), outcome);
            let note = notes.iter().find(|note| note.check == checks[0]).expect(name);
            assert_eq!(note.cost.contains("safe only if every leader"), name == "commitsUpToOwnLength");
            let suite = GuestTestSuite::new(&start, LIMIT, 1).strict().stopping_early();
            let strict = play_until(&suite, *own, 0, |it| fails_with(it, checks));
            assert_eq!(strict.failure.expect(name).verdict.check, checks[0], "{name}, {style:?}");
        }
    }

    #[test]
    #[ignore = "slow"]
    fn clusters_with_a_habit_get_through_fault_runs() {
        for (nth, habit) in (1..).zip(habits()) {
            let start = process(&habit.command());
            let suite = GuestTestSuite::new(&start, LIMIT, 1);
            let seeds = if is_long() { 0..2000 } else { nth..nth + 1 };
            let steps: u64 =
                seeds.clone().map(|seed| passed_steps(&habit.name, suite.test_fault_run(seed, true))).sum();
            println!("{}: no error in {} storms, {steps} steps", habit.name, seeds.count());
        }
    }
}

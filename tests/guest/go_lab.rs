//! Tests the Go solution in `tests/lab` with each of its planted bugs and harmless deviations ("habits").
//! Needs Go on the PATH.

mod slow {
    use crate::{ProgramLauncher, is_long, process};
    use std::collections::BTreeMap;
    use std::ffi::OsString;
    use std::ops::Range;
    use std::path::Path;
    use std::process::Command;
    use std::sync::LazyLock;
    use wavetank::timeline::Run;
    use wavetank_guest::GuestTestFailure;
    use wavetank_guest::go_lab::{GoLabPart, GoLabTestOutcome, GoLabTestSuite};

    const ROOT: &str = env!("CARGO_MANIFEST_DIR");

    static SERVER: LazyLock<OsString> = LazyLock::new(|| {
        let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join("lab");
        let mut go = Command::new("go");
        go.args(["run", "-trimpath", "./cmd/build"]).arg(Path::new(ROOT).join("tests/lab")).arg(&out);
        let built = go.current_dir(Path::new(ROOT).join("crates/guest/kits/go")).status();
        assert!(built.expect("Go is on the PATH").success());
        out.join("server").into()
    });

    fn with_suite<T>(variant: &str, fields: &[(&str, &str)], work: impl FnOnce(&GoLabTestSuite) -> T) -> T {
        let start: ProgramLauncher =
            &process(&["env".into(), format!("LAB_VARIANT={variant}").into(), SERVER.clone()]);
        let fields: BTreeMap<_, _> =
            fields.iter().map(|(name, path)| (name.to_string(), path.to_string())).collect();
        work(&GoLabTestSuite::new(start, fields, 1).unwrap())
    }

    fn test(suite: &GoLabTestSuite, part: GoLabPart, run_numbers: Range<u64>) -> GoLabTestOutcome {
        suite.test(part, run_numbers, false, &mut |_| true).unwrap()
    }

    /// Tries all seeds until one fails, beginning with `likely`. An outdated `likely` only costs time.
    fn find_failure(suite: &GoLabTestSuite, part: GoLabPart, likely: u64) -> Option<GuestTestFailure> {
        let first = if is_long() { 0 } else { likely };
        (first..GoLabTestSuite::FAULT_RUNS)
            .chain(0..first)
            .find_map(|run_number| test(suite, part, run_number..run_number + 1).outcome.failure)
    }

    /// The name, the first part and the expected checks of each variant of a kind.
    fn variants(kind: &str) -> Vec<(&'static str, GoLabPart, Vec<&'static str>)> {
        let read = |line: &'static str| {
            let words: Vec<&str> = line.split(' ').collect();
            let part = GoLabPart::ALL.into_iter().find(|part| format!("{part:?}") == words[2]).unwrap();
            (words[1] == kind).then(|| (words[0], part, words[3].split('|').collect()))
        };
        let all: Vec<_> = include_str!("../lab/variants.txt").lines().filter_map(read).collect();
        assert!(all.len() > 10);
        all
    }

    fn find_marked_line(variant: &str) -> Option<String> {
        std::fs::read_dir(Path::new(ROOT).join("tests/lab/src/raft")).unwrap().find_map(|file| {
            let file = file.unwrap();
            let text = std::fs::read_to_string(file.path()).unwrap();
            let line = text.lines().position(|line| line.ends_with(&format!("// variant: {variant}")))?;
            Some(format!("{}:{}", file.file_name().display(), line + 1))
        })
    }

    #[test]
    fn each_bug_is_named_in_its_part_and_its_run_replays() {
        for (name, part, checks) in variants("bug") {
            let run_number = match name {
                "staleVotesCounted" => 3,
                "voteSavedOnlyOnNewTerm" => 11,
                "staleReplyRaisesMatch" => 37,
                _ => 0,
            };
            let failure = with_suite(name, &[], |suite| find_failure(suite, part, run_number));
            let Some(GuestTestFailure { verdict, run, faults, .. }) = failure else {
                panic!("{name} is not found")
            };
            assert!(!faults.concat().contains(" S1"), "the lab numbers its servers from 0: {faults:?}");
            assert!(checks.contains(&verdict.check.as_str()), "{name}: {verdict:?}");
            assert!(
                find_marked_line(name).is_none_or(|line| verdict.sentence.contains(&line)),
                "{name}: {verdict:?}"
            );
            let recording = run.unwrap().branches.remove(0).recording;
            let replayed = Run::replay(&recording).unwrap();
            // A replay pauses a server whose answer was not recorded, so extra paused servers reveal missing
            // answers.
            let silent = replayed.world().servers().iter().filter(|server| server.paused).count();
            let pauses = recording
                .actions
                .iter()
                .filter(|it| matches!(it.action, wavetank::sim::Action::Pause { .. }));
            assert!(silent <= pauses.count() + usize::from(verdict.check == "handlerFails"), "{name}");
        }
    }

    /// Returns the seeds for the nth habit. Only the long tier has the time for all of them.
    fn choose_seeds(nth: u64, is_first_part: bool) -> Range<u64> {
        if is_long() {
            0..GoLabTestSuite::FAULT_RUNS
        } else if is_first_part {
            // The seed modulo 5 selects the cluster's size: these give five, three and four servers.
            5 * nth + 1..5 * nth + 4
        } else {
            nth..nth + 1
        }
    }

    #[test]
    fn no_habit_is_an_error() {
        let correct = ("", GoLabPart::A, vec!["-"]);
        for (nth, (name, first, notes)) in (0..).zip(variants("habit").into_iter().chain([correct])) {
            let mut parts: Vec<_> = GoLabPart::ALL.into_iter().filter(|part| *part >= first).collect();
            // Outside the long tier, the habits take turns with the later parts.
            if !is_long() && !name.is_empty() && parts.len() > 2 {
                parts = vec![first, parts[1 + nth as usize % (parts.len() - 1)]];
            }
            with_suite(name, &[], |suite| {
                for part in parts {
                    let seeds = choose_seeds(nth, part == first);
                    let GoLabTestOutcome { outcome, obstacle, .. } = test(suite, part, seeds.clone());
                    assert_eq!(
                        outcome.failure.map(|failure| failure.to_terminal_text()),
                        None,
                        "{name} in {part:?}"
                    );
                    assert_eq!(outcome.storms, seeds.end - seeds.start, "{name} in {part:?}");
                    assert!(outcome.steps > 500 * outcome.storms, "{name} in {part:?}");
                    let is_black_box =
                        part == GoLabPart::D || ["termStartsAtMinusOne", "leadsInsideLock"].contains(&name);
                    assert_eq!(obstacle.is_some(), is_black_box, "{name} in {part:?}: {obstacle:?}");
                    let is_noted = |check: &&str| outcome.notes.iter().any(|note| note.check == **check);
                    assert!(notes == ["-"] || notes.iter().all(is_noted), "{name}: {:?}", outcome.notes);
                }
            });
        }
    }

    #[test]
    fn a_black_box_still_shows_two_leaders_and_different_commands() {
        for (name, part, run_number, property) in [
            ("voteClearedInTerm", GoLabPart::A, 42, "Election Safety"),
            ("logNotSaved", GoLabPart::C, 2, "State Machine Safety"),
        ] {
            let failure =
                with_suite(name, &[("log", "nowhere")], |suite| find_failure(suite, part, run_number))
                    .unwrap();
            assert!(failure.verdict.sentence.starts_with(property), "{}", failure.to_terminal_text());
            let run = Run::replay(&failure.run.unwrap().branches.remove(0).recording).unwrap();
            assert!(run.world().is_black_box());
            assert_eq!(
                Vec::from_iter(run.violations().iter().map(|it| it.property.name().to_string())),
                [property]
            );
        }
    }

    #[test]
    fn a_field_that_means_something_else_leads_to_no_accusation() {
        for (field, path, why) in [
            ("commitIndex", "base", "its commitIndex does not fit"),
            ("currentTerm", "votes", "GetState's term"),
            ("votedFor", "base", "may not mean what they do"),
            ("matchIndex", "nextIndex", "may not mean what they do"),
            ("log", "snapshot", "no field of it fits log"),
        ] {
            let tested = with_suite("", &[(field, path)], |suite| test(suite, GoLabPart::B, 0..1));
            assert_eq!((tested.judged, tested.outcome.failure), (0, None), "{field}");
            assert!(
                tested.obstacle.as_ref().is_some_and(|it| it.contains(why)),
                "{field}: {:?}",
                tested.obstacle
            );
        }
    }
}

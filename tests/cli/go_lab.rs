//! `wavetank test --lab`. The module `slow` needs Go on the PATH.

use super::{CommandOutput, command, decode_output, file, folder, wavetank};
use wavetank::timeline::{RunDocument, RunTimestamp};

#[test]
fn without_go_it_says_so() {
    let CommandOutput { code, err, .. } =
        decode_output(command(&["test", "--lab", "."]).env("PATH", "").output().unwrap());
    assert!(code == 2 && err.contains("`go` is not on the PATH"), "{err}");
}

#[cfg(unix)]
#[test]
fn an_old_go_is_named() {
    use std::os::unix::fs::PermissionsExt;
    let folder = folder("lab-old-go");
    std::fs::write(folder.join("go"), "#!/bin/sh\necho go version go1.22.5 linux/amd64\n").unwrap();
    std::fs::set_permissions(folder.join("go"), std::fs::Permissions::from_mode(0o755)).unwrap();
    let CommandOutput { code, err, .. } =
        decode_output(command(&["test", "--lab", "."]).env("PATH", &*folder).output().unwrap());
    assert!(code == 2 && err.contains("needs Go 1.23 or later, but this is Go 1.22."), "{err}");
}

#[test]
fn wrong_options_are_refused_before_anything_is_built() {
    for (arguments, cause) in [
        (&["--lab", ".", "--part", "E"][..], "use A, B, C or D"),
        (&["--lab", ".", "--field", "role=state"], "one of currentTerm"),
        (&["--lab", ".", "--storm", "3"], "--part"),
        (&["--lab", ".", "--part", "A", "--only", "B"], "cannot be used with"),
        (&["--part", "A", "--", "python3"], "cannot be used with"),
    ] {
        let CommandOutput { code, err, .. } = wavetank(&[&["test"], arguments].concat());
        assert!(code == 2 && err.contains(cause), "{arguments:?}: {err}");
    }
}

#[test]
fn a_run_of_black_boxes_claims_only_what_was_checked() {
    let mut document =
        RunDocument::from_text(include_str!("../data/golden/black_box.wavetank.json")).unwrap();
    let recording = &mut document.branches[0].recording;
    recording.actions.retain(|it| it.when.at_us < 1_000_000);
    recording.end = RunTimestamp { at_us: 1_000_000, k: 0 };
    let path = folder("lab-black-box").join("run.json");
    std::fs::write(&path, recording.to_json()).unwrap();
    let CommandOutput { code, out, .. } = wavetank(&["run", path.to_str().unwrap()]);
    assert!(code == 0 && out.contains("Too little is known to check the others"), "{out}");
}

mod slow {
    use super::*;
    use std::fs;

    #[test]
    #[ignore = "slow"]
    fn a_failure_is_short_the_same_on_any_threads_and_repeated_by_its_command() {
        let folder = folder("lab-failure");
        let run = |arguments: &[&str]| {
            let mut test = command(&[&["test", "--step-limit", "60s"], arguments].concat());
            decode_output(test.env("LAB_VARIANT", "panicsOnShortLog").current_dir(&folder).output().unwrap())
        };
        let lab = file("tests/lab");
        let campaign = ["--lab", &lab, "--part", "3B", "--seeds", "0..3", "--out-dir"];
        for threads in ["1", "3"] {
            assert_eq!(run(&[&campaign[..], &[threads, "--threads", threads]].concat()).code, 1);
        }
        let shard = |threads| fs::read_to_string(folder.join(threads).join("shard-1-of-1.json")).unwrap();
        let sums = |threads| shard(threads).split_once("\"sums\"").unwrap().1.to_owned();
        assert!(sums("1") == sums("3") && sums("1").contains("handlerFails"));

        let CommandOutput { code, out, err } =
            run(&["--lab", &lab, "--part", "B", "--storm", "2", "--junit", "report.xml"]);
        assert!(code == 1 && out.starts_with("Part B (commands): FAILED.\n\nServer "), "{out}");
        assert!(
            out.contains(" in (*Raft).AppendEntries") && out.contains("--part B --storm 2 --step-limit"),
            "{out}"
        );
        assert!(!out.contains("earlier events"), "{out}");
        assert!(
            err.starts_with("wavetank: found in storm 2, ") && out.contains("`trunk serve`"),
            "{err}{out}"
        );
        assert!(
            fs::read_to_string(folder.join("failure.wavetank.txt"))
                .unwrap()
                .contains("At 0 ms, server 0 starts")
        );
        assert!(fs::read_to_string(folder.join("report.xml")).unwrap().contains(r#"type="handlerFails""#));
        assert!(wavetank(&["run", folder.join("failure.wavetank.json").to_str().unwrap()]).code < 2);
    }

    #[test]
    #[ignore = "slow"]
    fn a_campaign_and_a_pass_say_what_was_not_judged() {
        let folder = folder("lab-unjudged");
        let shards = folder.to_str().unwrap();
        let test = ["test", "--step-limit", "60s", "--lab", &file("tests/lab"), "--only", "A", "--field"];
        let out =
            wavetank(&[&test[..], &["log=nowhere", "--seeds", "0..2", "--out-dir", shards]].concat()).out;
        let limit = "In 2 runs, the solution was tested only as a black box.";
        assert!(out.contains(limit) && out.contains("because none of its fields matches log"), "{out}");
        assert!(wavetank(&["merge", shards]).out.contains(limit));
        assert!(
            fs::read_to_string(folder.join("shard-1-of-1.json")).unwrap().contains(r#""steps judged":0"#)
        );

        let out = wavetank(&[&test[..], &["matchIndex=nextIndex", "--storm", "0"]].concat()).out;
        assert!(out.contains("The rules that need matchIndex are not checked."), "{out}");
        assert!(out.lines().last().unwrap().contains("a doubtful field"), "{out}");
    }

    #[test]
    #[ignore = "slow"]
    fn a_pass_ends_with_what_was_not_tested() {
        let lab = file("tests/lab");
        let CommandOutput { code, out, .. } =
            wavetank(&["test", "--step-limit", "60s", "--lab", &lab, "--only", "C", "--storm", "0"]);
        assert!(code == 0 && out.starts_with("Part C (crashes): passed"), "{out}");
        assert!(
            out.lines().last().unwrap().starts_with("Not tested: part A, part B, part D, the other storms")
        );
    }

    #[cfg(unix)]
    #[test]
    #[ignore = "slow"]
    fn a_finding_is_printed_before_ctrl_c_ends_the_search() {
        use std::io::{BufRead, BufReader};
        let mut test = command(&[
            "test",
            "--step-limit",
            "60s",
            "--threads",
            "1",
            "--only",
            "B",
            "--lab",
            &file("tests/lab"),
        ]);
        // Replaying and shrinking this stall take many times as long as finding it.
        test.env("LAB_VARIANT", "retriesForEver").current_dir(folder("lab-interrupted"));
        let mut child =
            test.stdout(std::process::Stdio::null()).stderr(std::process::Stdio::piped()).spawn().unwrap();
        let mut lines = BufReader::new(child.stderr.take().unwrap()).lines();
        assert!(lines.next().unwrap().unwrap().contains("has not applied command"));

        assert!(
            std::process::Command::new("kill")
                .args(["-INT", &child.id().to_string()])
                .status()
                .unwrap()
                .success()
        );
        assert!(lines.last().unwrap().unwrap().contains("stopped in part B"));
        assert_eq!(child.wait().unwrap().code(), Some(130));
    }

    #[test]
    #[ignore = "slow"]
    fn code_that_cannot_run_is_refused_with_its_line_and_left_as_it_is() {
        let folder = folder("lab-refused");
        let head = "package raft\nimport \"labrpc\"\n";
        let make = "\nfunc Make(peers []*labrpc.ClientEnd, c chan int) {}\n";
        for (line, cause) in [
            ("import \"net\"", "raft.go:3: the import of \"net\""),
            ("var _ = x", "raft.go:3:9: undefined: x"),
        ] {
            fs::write(folder.join("raft.go"), [head, line, make].concat()).unwrap();
            let CommandOutput { code, out, err } = wavetank(&["test", "--lab", folder.to_str().unwrap()]);
            assert!(
                code == 2 && out.is_empty() && err.contains(cause) && !err.contains("exit status"),
                "{err}"
            );
            assert_eq!(fs::read_dir(&folder).unwrap().count(), 1);
        }
    }
}

//! Tests `wavetank run` on scripts with rounds. `tests/npm/command_line.test.mjs` holds both programs to its exit codes.

use super::{expect_exit, folder, wavetank};
use serde_json::Value;
use wavetank::learn::what_if::{ScriptOutlook, Transcript};

fn write(name: &str, text: &str) -> String {
    let path = folder(name).join("story.txt");
    std::fs::write(&path, text).unwrap();
    path.to_str().unwrap().into()
}

#[test]
fn the_guides_script_tells_its_story_with_one_headline_for_each_line() {
    let guide = include_str!("../../docs/what-if.md");
    let blocks = Vec::from_iter(guide.split("```text\n").skip(1).map(|it| it.split("```").next().unwrap()));
    let told = expect_exit(&["run", &write("script-guide", blocks[0])], 0);
    for part in blocks[1].split("…\n") {
        assert!(told.contains(part), "{part}\n{told}");
    }

    let story = told.split("\n\n").next().unwrap().lines();
    let headlines =
        story.filter(|line| !line.starts_with(' ')).skip_while(|line| !line.contains("times out"));
    assert_eq!(
        headlines.count(),
        blocks[0].lines().filter(|line| !line.starts_with("expect")).count(),
        "{told}"
    );
    assert!(expect_exit(&["run", &write("script-retry", blocks[2])], 0).contains("taken effect twice"));
    assert!(expect_exit(&["run", &write("script-split", blocks[3])], 0).contains("No leader was elected"));
}

#[test]
fn a_client_learns_its_result_after_the_round_that_commits_it() {
    let told = expect_exit(&["run", &write("script-client", "elect S1\nx = 1\nreplicate S1")], 0);
    assert!(told.split_once("S1 commits x = 1").unwrap().1.contains("x = 1 succeeded"), "{told}");
}

#[test]
fn a_run_says_if_it_ends_without_a_majority() {
    for (faults, verdict) in [
        (
            "partition S4 S5\nwait 0ms\ncrash S1\nwait 1s",
            "No server can reach a majority: no leader can be elected.",
        ),
        ("crash S1 S2 S3\nwait 1ms", "Only 2 of 5 servers are running: no leader can be elected."),
    ] {
        let script = write("script-no-majority", &format!("timeout S1\nwait 200ms\n{faults}"));
        let told = expect_exit(&["run", &script], 0);
        assert!(told.contains(verdict), "{told}");
    }
}

#[test]
fn both_leaders_of_one_term_are_listed() {
    let script = "servers 3\nrule oneVotePerTerm off\nelect S1 by S2\nelect S3 by S2\nelect S2 by S1";
    let told = expect_exit(&["run", &write("script-rivals", script)], 1);
    assert!(told.contains("Leaders: S1 in term 1, S3 in term 1 and S2 in term 2."), "{told}");
}

fn result_of(file: &str) -> Value {
    serde_json::from_str(&wavetank(&["run", file, "--json"]).out).unwrap()
}

#[test]
fn a_script_of_rounds_ends_with_the_pages_verdict() {
    let script = "servers 3\nelect S1\npropose S1 x = 2\ncrash S1\n";
    let file = write("script-verdict", script);
    let told = expect_exit(&["run", &file], 0);
    let verdict: Vec<String> = serde_json::from_value(result_of(&file)["verdict"].take()).unwrap();
    assert!(told.ends_with(&(verdict.join("\n") + "\n")), "{told}");

    let on_page = ScriptOutlook::of(&Transcript::play(script).unwrap().run).sentences;
    assert!(!on_page.is_empty() && verdict.starts_with(&on_page), "{verdict:?}");
    assert!(told.contains("S1, S2 and S3 can win the next election.\nS1 can only win after"), "{told}");
    assert!(told.contains("Leaders: S1 in term 1.\nS1 is down at the end."), "{told}");

    for script in ["timeout S1\nx = 2", "elect S1\nexpect leaders = 0"] {
        assert_eq!(result_of(&write("script-no-verdict", script)).get("verdict"), None, "{script}");
    }
}

#[test]
fn an_impossible_line_comes_after_the_story_so_far() {
    for (start, impossible) in [("elect S1\ncrash S1", "replicate S1"), ("timeout S1\nx = 1", "kil S1")] {
        let story = expect_exit(&["run", &write("script-so-far", start)], 0);
        let file = write("script-so-far", &format!("{start}\n{impossible}\ncrash S2"));
        let told = wavetank(&["run", &file]);
        assert!(told.code == 2 && told.err.contains("line 3: "), "{}", told.err);
        assert_eq!(told.out, story.split_once("5 servers, seed 1").unwrap().0);

        for flags in [&["--json"][..], &["--out", "-"]] {
            let told = wavetank(&[&["run", file.as_str()], flags].concat());
            assert_eq!((told.code, told.out.as_str()), (2, ""), "{flags:?}");
        }
    }
    assert_eq!(wavetank(&["run", &write("script-so-far", "servers 3\nreplicate S1")]).out, "");
}

#[test]
fn the_printed_story_has_each_sentence_of_the_json() {
    let file = write("script-wiped", "servers 3\ntimeout S1\nx = 1\ncrash S1 S2\nwipe S1 S2");
    let told = expect_exit(&["run", &file], 0);
    for line in result_of(&file)["story"].as_array().unwrap() {
        for sentence in line["text"].as_str().unwrap().split(". ") {
            assert!(told.contains(sentence), "{sentence}\n{told}");
        }
    }
}

//! Tests that a slip in the use of the protocol or a kit is not reported as only a mistake in Raft.

use crate::interpreter::PYTHON;
use crate::unusual_servers::{assert_says, failure};
use crate::{failure_in, process};
use wavetank_guest::{CourseStage, GuestTestFailure};

/// Tests `kitless.py`, after replacing texts in it.
fn test(stage: CourseStage, edits: &[(&str, &str)]) -> Option<GuestTestFailure> {
    let source = edits.iter().fold(include_str!("kitless.py").to_owned(), |source, (old, new)| {
        assert!(source.contains(old), "{old}");
        source.replace(old, new)
    });
    failure_in(&process(&[PYTHON.into(), "-c".into(), source.into()]), stage, 0)
}

/// Returns the lines below the finding.
fn hints(stage: CourseStage, edits: &[(&str, &str)]) -> String {
    let sentence = test(stage, edits).expect("it fails").verdict.sentence;
    sentence.split_once('\n').unwrap_or_default().1.into()
}

#[test]
fn an_unknown_key_and_a_missing_candidate_id_fail_no_stage() {
    for stage in [CourseStage::Vote, CourseStage::Win] {
        assert_eq!(test(stage, &[(r#""role":"#, r#""lastApplied": 0, "role":"#)]), None);
    }
}

#[test]
fn misspelt_keys_are_named() {
    let edits = [(r#""votedFor":"#, r#""voted_for":"#), (r#""protocol":1"#, r#""protocol":1,"use":[]"#)];
    assert_eq!(
        hints(CourseStage::Vote, &edits),
        "Wavetank ignored `use` in the answer to `hello`. Did you mean `uses`?\n\
         Wavetank ignored `voted_for` in `state`. Did you mean `votedFor`?"
    );
}

#[test]
fn an_unknown_type_is_named_with_the_known_ones() {
    let failure = test(CourseStage::Vote, &[("RequestVoteReply", "RequestVoteResponse")]).expect("it fails");
    for piece in ["type `RequestVoteResponse`", "`RequestVoteReply`", "Response(term 7, voteGranted true)"] {
        assert_says(&failure, piece);
    }
}

#[test]
fn a_field_that_is_read_but_not_sent_is_named() {
    let hints = hints(CourseStage::Win, &[(r#"line["from"], m"#, r#"m.get("candidateId"), m"#)]);
    assert!(hints.starts_with("Your server reads `candidateId`"), "{hints}");
}

#[test]
fn one_object_for_all_servers_is_named() {
    let hints = hints(CourseStage::Win, &[(r#"servers[line["to"]]"#, "servers[0]")]);
    assert!(hints.starts_with("Your servers share data"), "{hints}");
}

#[test]
fn a_mistake_in_raft_gets_no_hint_even_if_a_messages_extra_field_varies() {
    // The server never saves, and in a storm its peers are of its own kind.
    assert_eq!(hints(CourseStage::Storm, &[]), "");
    let edits =
        [("import sys", "import os, sys"), ("request = {", "request = {'nonce': os.urandom(8).hex(), ")];
    assert_eq!(hints(CourseStage::Storm, &edits), "");
}

#[cfg(unix)]
#[test]
fn standard_error_appears_below_its_step() {
    let edits = [
        ("is_fresh and ", ""),
        ("input()", "input(); print('loading', file=sys.stderr)"),
        ("server.handle(line)", "server.handle(line); print('got', line['in'], file=sys.stderr)"),
    ];
    let failure = test(CourseStage::Vote, &edits).expect("it fails");
    let prints: Vec<&str> = failure.script.iter().map(|step| step.printed.as_str()).collect();
    assert_eq!(prints, ["got start\n", "got message\n"]);
    for print in ["| loading\n", "| got message\n"] {
        assert!(failure.whole_run.contains(print), "{}", failure.whole_run);
    }

    // This is more than a pipe holds.
    let flood = ("server.handle(line)", "1; print('é' * 100_000, file=sys.stderr)");
    assert_says(&test(CourseStage::Vote, &[flood]).expect("it fails"), "é\n      | [cut after 2000");
}

#[test]
fn a_reply_that_is_returned_gets_the_call_that_sends_it() {
    let replace = |reply, new, stage| {
        failure(&format!("-        self.io.reply({reply})\n+        {new}({reply})\n"), stage)
    };
    let vote = "RequestVoteReply(self.current_term, granted)";
    assert_says(&replace(vote, "return ", CourseStage::Vote), "`self.io.reply(…)`");
    let append = "AppendEntriesReply(self.current_term, True)";
    assert_says(&replace(append, "return ", CourseStage::Follow), "`self.io.reply(…)`");

    let refusal = replace(vote, "granted = False; self.io.reply", CourseStage::Vote).verdict.sentence;
    assert!(!refusal.contains("io.reply"), "{refusal}");
}

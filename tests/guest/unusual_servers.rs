//! Tests that reports stay helpful for servers whose design differs from the starter code.

use crate::builtin_server_as_guest::own;
use crate::solution_patches::{SolutionPatch, read};
use crate::{LIMIT, failure_in, process, sample, stage};
use serde_json::Value;
use wavetank::raft::Options;
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, GuestLineTransport, GuestTestFailure, GuestTestSuite};

pub fn patch(hunks: &str) -> SolutionPatch {
    read(&format!("\n## patched\n{hunks}")).remove(0)
}

pub fn failure(hunks: &str, one: CourseStage) -> GuestTestFailure {
    failure_in(&process(&patch(hunks).command()), one, 0).expect("it fails")
}

#[track_caller]
pub fn assert_says(failure: &GuestTestFailure, piece: &str) {
    assert!(failure.to_terminal_text().contains(piece), "no `{piece}` in:\n{}", failure.to_terminal_text());
}

/// Wraps a server, and passes each of its answers through a function that changes it.
pub struct ReplyRewritingServer<F>(pub Box<dyn GuestLineTransport>, pub F);

impl<F: FnMut(&Value, &mut Value) + Send> GuestLineTransport for ReplyRewritingServer<F> {
    fn ask(&mut self, line: &str) -> Result<String, String> {
        let mut answer = serde_json::from_str(&self.0.ask(line)?).unwrap();
        self.1(&serde_json::from_str(line).unwrap(), &mut answer);
        Ok(answer.to_string())
    }
}

#[test]
fn an_undeclared_extension_is_named_with_the_line_that_declares_it() {
    let plain = Options::default();
    for (options, language, one, line) in [
        (
            Options { pre_vote: true, ..plain },
            "python",
            CourseStage::Win,
            r#"`uses = ["preVote"]` in your class"#,
        ),
        (
            Options { stickiness: true, ..plain },
            "javascript",
            CourseStage::Lead,
            r#"`static uses = ["stickiness"];`"#,
        ),
        (
            Options { check_quorum: true, ..plain },
            "",
            CourseStage::Lead,
            r#"`"uses":["checkQuorum"]` in the answer"#,
        ),
    ] {
        let undeclare = move |input: &Value, answer: &mut Value| {
            if input["in"] == "hello" {
                (answer["uses"], answer["language"]) = (Value::Null, language.into());
            }
        };
        let start = || {
            Ok(Box::new(ReplyRewritingServer(own(options, &[])()?, undeclare)) as Box<dyn GuestLineTransport>)
        };
        assert_says(&failure_in(&start, one, 0).expect(line), line);
    }
}

#[test]
fn a_declared_election_timeout_sets_the_time_scale() {
    let simulated_us = |declared: Value| {
        let declare = move |_: &Value, answer: &mut Value| answer["electionTimeout"] = declared.clone();
        let start = || {
            Ok(Box::new(ReplyRewritingServer(own(Options::default(), &[])()?, declare.clone()))
                as Box<dyn GuestLineTransport>)
        };
        GuestTestSuite::new(&start, LIMIT, 1).test_fault_run(0, false).simulated_us
    };
    assert!(simulated_us(Value::Null) < 6_000_000);
    assert!(simulated_us(serde_json::json!({"minMs": 150, "maxMs": 600})) >= 8_000_000);
}

#[test]
fn a_stage_that_missed_a_situation_does_not_pass() {
    // This server never starts an election after it has been leader. Only stage 2 has a scenario that detects
    // this directly.
    let start = process(
        &patch(
            "-class Server:\n+class Server:\n+    uses = ['ticks']\n+    has_led = False\n@\n\
             -        self.leader = self.me\n+        self.leader, self.has_led = self.me, True\n@\n\
             -        if name == \"election\":\n+        if name == \"election\" and not self.has_led:\n",
        )
        .command(),
    );
    let failure =
        stage(&GuestTestSuite::new(&start, LIMIT, 2), CourseStage::Commit, 0).failure.expect("it fails");
    assert_eq!(failure.verdict.check, "coverage", "{}", failure.to_terminal_text());
    assert_says(&failure, "lead a second time");
}

#[test]
fn the_parts_of_a_job_give_the_reply_of_the_whole() {
    let start = own(Options::default(), &[wavetank::raft::Rule::CommitOnlyCurrentTerm]);
    let suite = GuestTestSuite::new(&start, LIMIT, 2).stopping_early();
    let merge = |parts: &[SandboxTestJob]| {
        SandboxTestResult::merge(parts.iter().map(|part| part.run(&suite, &|_| ())))
    };
    let job = SandboxTestJob::Test(CourseStage::ALL.into());
    let parts = job.split();
    assert_eq!(merge(&parts), job.run(&suite, &|_| ()));

    let storms = merge(&parts[6..]);
    assert!(parts.len() > 7 && matches!(storms, SandboxTestResult::Failed(_)));
    assert_eq!(storms, SandboxTestJob::Test(vec![CourseStage::Storm]).run(&suite, &|_| ()));
}

#[test]
fn python_verdicts_have_its_names_and_suggest_a_misspelt_field() {
    let failure = failure(
        "-            self.voted_for = candidate\n+            self.votedFor = candidate\n",
        CourseStage::Vote,
    );
    assert_says(&failure, "but its voted_for is nobody. Your code uses votedFor. Did you mean voted_for?");
    assert_says(&failure, "RequestVoteReply(term 7, vote_granted True)");
}

#[test]
fn an_exception_comes_first_and_keeps_its_text() {
    let hunk =
        "-        is_free = self.voted_for in (None, candidate)\n+        is_free = self.votedFor is None\n";
    let sentence = failure(hunk, CourseStage::Vote).verdict.sentence;
    let expected = "AttributeError: 'Server' object has no attribute 'votedFor'.";
    assert!(sentence.starts_with(expected) && sentence.contains("last_log_index"), "{sentence}");
    assert_eq!(sentence.matches("Did you mean voted_for?").count(), 1, "{sentence}");
}

#[test]
fn a_design_that_the_protocol_rules_out_is_explained() {
    let placeholder = "-        self.log = disk.log\n+        self.log = [None, *disk.log]\n";
    assert_says(&failure(placeholder, CourseStage::Vote), "may have no placeholder");
    let odd = "-        self.log = disk.log\n+        self.log = [Entry(-1, 0), *disk.log]\n";
    assert_says(&failure(odd, CourseStage::Vote), "may have no placeholder");
    let from_zero = "-        self.commit_index = 0\n+        self.commit_index = -1\n";
    assert_says(&failure(from_zero, CourseStage::Vote), "indexes begin at 1");
    let forwards = "-        if self.role != \"leader\":\n+        if self.role != \"leader\":\n\
                    +            self.leader and self.io.send(self.leader, Message('Forward', term=0, command=command))\n@\n\
                    -        if m.term > self.current_term:\n\
                    +        if m.type == 'Forward':\n+            self.on_command(m.command)\n\
                    +        if m.term > self.current_term:\n";
    assert_says(&failure(forwards, CourseStage::Storm), "does not support forwarding");
}

#[test]
fn a_real_timer_of_python_gets_a_pointer_to_the_simulated_one() {
    let timer = "-        self.io.set_timer(\"election\", 150, 300)\n+        self.timer = ";
    for (import, call) in [("import threading", "threading.Timer"), ("from threading import Timer", "Timer")]
    {
        let hunks = format!("-class Server:\n+{import}\n+class Server:\n@\n{timer}{call}(0.2, print)\n");
        let pointer = "threading.Timer doesn't work in simulated time. Use io.set_timer.";
        assert_says(&failure(&hunks, CourseStage::Win), pointer);

        // The first stage needs no timer.
        let start = process(&patch(&hunks).command());
        assert_eq!(sample(&GuestTestSuite::new(&start, LIMIT, 1), CourseStage::Vote, 0, 0).failure, None);
    }
}

#[test]
fn what_is_logged_appears_beside_its_step() {
    let hunks = "-class Server:\n+import logging\n+logging.basicConfig(level=logging.INFO)\n+class Server:\n@\n\
                 -        is_free = self.voted_for in (None, candidate)\n\
                 +        logging.getLogger('raft').info('asked by %s', candidate)\n+        is_free = True\n";
    assert_says(&failure(hunks, CourseStage::Vote), "| INFO:raft:asked by S2");
}

#[test]
fn every_clock_of_python_is_simulated_also_in_another_file() {
    let patch = patch(
        "-class Server:\n+import clocks\n+class Server:\n@\n\
         -        if m.term > self.current_term:\n+        clocks.check()\n+        if m.term > self.current_term:\n",
    );
    let command = patch.command();
    std::fs::write(std::path::Path::new(&command[1]).with_file_name("clocks.py"), include_str!("clocks.py"))
        .unwrap();
    let outcome = sample(&GuestTestSuite::new(&process(&command), LIMIT, 1), CourseStage::Win, 0, 1);
    assert_eq!(outcome.failure.map(|failure| failure.to_terminal_text()), None);
}

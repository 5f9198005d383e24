//! Tests what helps a learner to find the line behind a verdict: prints, tracebacks and own fields.

use crate::solution_patches::{OTHER_STYLES, SolutionPatch, read};
use crate::unusual_servers::{ReplyRewritingServer, assert_says, failure, patch};
use crate::{LIMIT, failure_in, process, sample};
use serde_json::Value;
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use wavetank_guest::{CourseStage, GuestLineTransport, GuestTestFailure, GuestTestSuite};

const VOTES_TWICE: &str = "-        is_free = self.voted_for in (None, candidate)\n+        is_free = True\n";

/// Starts the programs of `start`, and lets `rewrite` change each answer.
fn rewriting(
    start: impl Fn() -> Result<Box<dyn GuestLineTransport>, String> + Sync,
    rewrite: impl Fn(&Value, &mut Value) + Clone + Send + Sync + 'static,
) -> impl Fn() -> Result<Box<dyn GuestLineTransport>, String> + Sync {
    move || Ok(Box::new(ReplyRewritingServer(start()?, rewrite.clone())) as Box<dyn GuestLineTransport>)
}

fn find_patch(file: &str, name: &str) -> SolutionPatch {
    read(file).into_iter().find(|it| it.name == name).unwrap()
}

#[test]
fn printing_in_every_step_changes_no_run_and_no_verdict() {
    // A server that polls has idle ticks, which are kept only if they print.
    let mistake = find_patch(include_str!("mistakes.txt"), "followerAppendsCommand");
    let test = |command: &[_], prints: bool| {
        let start = rewriting(process(command), move |input, answer| {
            if prints && input["in"] != "hello" {
                answer["printed"] = "here".into();
            }
        });
        let suite = GuestTestSuite::new(&start, LIMIT, 1).stopping_early();
        [sample(&suite, CourseStage::Survive, 0, 0), suite.test_fault_run(1, true)].map(|outcome| {
            let failure = outcome.failure.map(|it| (it.verdict, it.inputs, it.faults));
            (outcome.steps, outcome.simulated_us, failure)
        })
    };

    let failing = mistake.styled_command(OTHER_STYLES[0]);
    let silent = test(&failing, false);
    assert!(silent.iter().all(|(.., failure)| failure.is_some()));
    assert_eq!(test(&failing, true), silent);

    // One scenario of this stage crashes the servers after a certain number of steps.
    let correct = patch("-class Server:\n+class Server:\n").styled_command(OTHER_STYLES[0]);
    let steps = |prints: bool| {
        let start = rewriting(process(&correct), move |_, answer| {
            answer["printed"] = "x".repeat(prints.into()).into()
        });
        let outcome =
            GuestTestSuite::new(&start, LIMIT, 1).stage(CourseStage::Survive, 0, &mut |kind, done, _| {
                kind == wavetank_guest::GuestTestKind::Scenario && done < 8
            });
        (outcome.scenes, outcome.steps)
    };
    assert_eq!(steps(true), steps(false));
}

#[test]
fn prints_of_the_top_level_and_of_idle_ticks_are_kept_and_a_cut_is_marked() {
    let hunks = "-class Server:\n+print('loaded')\n+class Server:\n@\n\
                 -        self.last_applied = 0\n+        self.last_applied = 0\n+        self.io.set_timer('tick', 70)\n@\n\
                 -        if name == \"election\":\n\
                 +        if name == 'tick':\n+            print('idle')\n+            self.io.set_timer('tick', 70)\n\
                 +        if name == \"election\":\n@\n\
                 -        self.role = \"leader\"\n+        print('é' * 2001)\n+        raise KeyError\n";
    let start = process(&patch(hunks).command());
    let failure = GuestTestSuite::new(&start, LIMIT, 1).test_fault_run(0, false).failure.unwrap();

    let cut = format!("| {}\n      | [cut after 2000 characters]\n", "é".repeat(2000));
    for piece in ["Your program starts\n      | loaded\n", "gets the timer `tick`\n      | idle\n", &cut] {
        assert_says(&failure, piece);
        assert!(failure.whole_run.contains(piece), "no `{piece}` in:\n{}", failure.whole_run);
    }
    assert!(failure.whole_run.contains("At 70 ms, S2 gets the timer `tick`"), "{}", failure.whole_run);
}

#[test]
fn a_pass_has_each_printed_text_once_up_to_a_limit() {
    let test = |printed: fn(&Value) -> String| {
        let own = crate::builtin_server_as_guest::own(Default::default(), &[]);
        let start = rewriting(own, move |input, answer| answer["printed"] = printed(input).into());
        let job = SandboxTestJob::Test(vec![CourseStage::Vote]);
        match job.run(&GuestTestSuite::new(&start, LIMIT, 1), &|_| ()) {
            SandboxTestResult::Passed(report) => (
                String::from_iter(report.write_prints().into_iter().map(|line| line.text + "\n")),
                report.has_more_prints(),
            ),
            other => panic!("{other:?}"),
        }
    };

    let (prints, has_more) = test(|input| input["in"].as_str().unwrap().into());
    let expected = "Your program starts\n    | hello\nIn a drill: S1 starts\n    | start\nIn a drill: S1 gets RequestVote(";
    assert!(prints.starts_with(expected) && prints.matches("| start").count() == 1 && !has_more, "{prints}");
    let (prints, has_more) = test(Value::to_string);
    assert_eq!((prints.matches("    | ").count(), has_more), (100, true));
}

fn trace(failure: &GuestTestFailure) -> Vec<&str> {
    failure.remarks[0].lines().map(str::trim).collect()
}

#[test]
fn an_exception_shows_only_the_learners_frames_and_fields() {
    let hunk = "-        own_index, own_term = len(self.log), self.term_at(len(self.log))\n\
                +        self.seen = {'b', 'a'}\n+        self.io.apply('one')\n";
    let failure = failure(hunk, CourseStage::Vote);
    let trace = trace(&failure);
    let functions: Vec<&str> = trace.iter().filter_map(|line| Some(line.split_once(", in ")?.1)).collect();
    assert_eq!(functions, ["on_message", "on_request_vote", "is_up_to_date"], "{trace:?}");
    assert_eq!(trace.last(), Some(&"self.io.apply('one')"));
    assert_says(&failure, "when S1 gets RequestVote(");
    assert_says(&failure, "seen = {'a', 'b'}, votes = set()");
}

#[test]
fn endless_recursion_keeps_its_last_frames_and_a_breakpoint_is_named() {
    let with_line = |line| failure(&VOTES_TWICE.replace("is_free = True", line), CourseStage::Vote);
    let recursion = with_line("self.on_request_vote(candidate, m)");
    assert!(trace(&recursion)[1].ends_with("earlier calls]") && trace(&recursion).len() == 26);
    assert!(with_line("breakpoint()").verdict.sentence.starts_with("breakpoint() does not work in a test"));
}

#[test]
fn messages_and_states_show_the_learners_own_fields() {
    let hunks = format!(
        "{VOTES_TWICE}@\n-class Server:\n+class Peer:\n+    def __init__(self): self.asked = 0\n+class Server:\n@\n\
         -        self.last_applied = 0\n+        self.last_applied, self.known = 0, {{'S2': Peer()}}\n@\n\
         -        self.io.reply(RequestVoteReply(self.current_term, granted))\n+        self.known['S2'].asked += 1\n\
         +        self.io.reply(RequestVoteReply(self.current_term, granted, why_not=None, last_log_term=9))\n"
    );
    let failure = failure(&hunks, CourseStage::Vote);
    assert_says(&failure, "vote_granted True, last_log_term 9, why_not None)");
    // The step in the middle shows only what changed.
    let fields: Vec<&str> = failure.script.iter().map(|step| step.outcome.last().unwrap().as_str()).collect();
    let rest = "last_applied = 0, majority = 3, votes = set()";
    assert_eq!(
        fields,
        [
            format!("has known = {{'S2': Peer(asked=0)}}, {rest}"),
            "has known = {'S2': Peer(asked=1)}".into(),
            format!("has known = {{'S2': Peer(asked=2)}}, {rest}"),
        ]
    );
}

#[test]
fn a_step_that_changes_only_an_own_field_is_not_said_to_do_nothing() {
    let hunk = "-        if m.term > self.current_term:\n\
                +        self.heard = sender\n+        return\n+        if m.term > self.current_term:\n";
    let last = failure(hunk, CourseStage::Vote).script.pop().unwrap();
    assert!(matches!(&last.outcome[..], [line] if line.starts_with("has heard = 'S2'")), "{last:?}");
}

#[test]
fn tests_that_pass_never_ask_for_fields() {
    let own = crate::builtin_server_as_guest::own(Default::default(), &[]);
    let start = rewriting(own, |input, _| assert!(input["wantsFields"].is_null()));
    assert_eq!(failure_in(&start, CourseStage::Vote, 0), None);
}

#[test]
fn the_limit_on_a_line_holds_without_a_pipe_too() {
    let own = crate::builtin_server_as_guest::own(Default::default(), &[]);
    let start = rewriting(own, |input, answer| {
        if input["in"] == "message" {
            answer["padding"] = "x".repeat(1 << 20).into();
        }
    });
    assert_says(&failure_in(&start, CourseStage::Vote, 0).unwrap(), "more than 1 MiB");
}

#[test]
fn a_shared_generator_gets_advice_in_the_terms_of_the_kit() {
    let hunks = "-class Server:\n+import random\n+SHARED = random.Random(1)\n+class Server:\n@\n\
                 -        self.io.set_timer(\"election\", 150, 300)\n\
                 +        self.io.set_timer('election', SHARED.randint(150, 300))\n";
    assert_says(&failure(hunks, CourseStage::Win), "a random generator made outside your class");
}

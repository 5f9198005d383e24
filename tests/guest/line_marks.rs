//! Tests the lines that a verdict marks and names, and that tracing changes no answer.

use crate::solution_patches::read;
use crate::unusual_servers::{ReplyRewritingServer, assert_says, patch};
use crate::{LIMIT, ProgramLauncher, is_long, process, sample};
use serde_json::Value;
use wavetank::raft::ServerId;
use wavetank::timeline::Timeline;
use wavetank_guest::live_run::LearnerCodeRunRequest;
use wavetank_guest::page_jobs::{SandboxTestJob, SandboxTestResult};
use wavetank_guest::{
    CourseStage, GuestLineTransport, GuestTestFailure, GuestTestSuite, ShownStep, StepLines,
};

const FREE: &str = "-        is_free = self.voted_for in (None, candidate)\n";

fn fail(start: ProgramLauncher, stage: CourseStage) -> GuestTestFailure {
    sample(&GuestTestSuite::new(start, LIMIT, 1).stopping_early(), stage, 0, 0).failure.expect("it fails")
}

/// Returns the report of a patched solution, and its code.
pub fn fail_with(hunks: &str, stage: CourseStage) -> (GuestTestFailure, String) {
    let patch = patch(hunks);
    (fail(&process(&patch.command()), stage), patch.source())
}

pub fn line_of(code: &str, piece: &str) -> usize {
    assert_eq!(code.matches(piece).count(), 1, "{piece}");
    code[..code.find(piece).unwrap()].matches('\n').count() + 1
}

/// Returns the note of the line that has this piece of code, or `None` if that line is not marked.
fn note_at<'a>(step: &'a ShownStep, code: &str, piece: &str) -> Option<&'a str> {
    let StepLines::Ran(marks, _) = &step.lines else { panic!("{:?}", step.lines) };
    marks.iter().find(|mark| mark.line as usize == line_of(code, piece)).map(|mark| mark.note.as_str())
}

#[test]
fn a_verdict_names_the_lines_that_touched_its_subject_or_says_that_none_did() {
    let hunks = "-            if index <= len(self.log) and self.term_at(index) != entry.term:\n\
                 +            if index <= len(self.log):\n";
    let (failure, code) = fail_with(hunks, CourseStage::Follow);
    let [deletes, appends] = ["del self.log", "self.log.append(entry)"].map(|piece| line_of(&code, piece));
    assert_says(
        &failure,
        &format!("Deciding step: Lines {deletes} and {appends} changed `log`. (server.py:{appends})"),
    );
    assert_says(&failure, &format!("server.py:{deletes}  log: [1 1] → []"));
    let last = failure.steps.last().unwrap();
    assert_eq!(note_at(last, &code, "AppendEntriesReply(self.current_term, True)"), Some("replies to S2"));
    assert_eq!(note_at(last, &code, "self.store_entries(m)"), Some(""));
    assert_eq!(note_at(last, &code, "self.current_term += 1"), None);

    let hunks = "-        self.leader = leader\n-        self.reset_election_timer()\n+        self.leader = leader\n";
    assert_says(
        &fail_with(hunks, CourseStage::Lead).0,
        "Deciding step: No line of this step set the timer `election`.\n",
    );

    let (failure, code) = fail_with(
        "-        self.voted_for = disk.voted_for\n+        self.voted_for = None  # Lost\n",
        CourseStage::Vote,
    );
    assert_says(&failure, &format!("Line {} set `voted_for` to None.", line_of(&code, "# Lost")));
}

#[test]
fn a_change_belongs_to_its_line_in_closures_generators_properties_and_handlers_of_exceptions() {
    let body = [
        "def count():",
        "    self.inner = 1",
        "    return 2",
        "self.outer = count()",
        "def produce():",
        "    self.resumed = yield 3",
        "    yield 4",
        "items = produce()",
        "self.first = next(items)",
        "self.second = items.send(5)",
        "type(self).secret = property(lambda it: it.__secret)",
        "self.__secret = 6",
        "try:",
        "    self.failed = 1 // 0",
        "    self.skipped = 7",
        "except ZeroDivisionError:",
        "    self.caught = 8",
        "self.role = 'FOLLOWER'",
        "is_free = True",
    ];
    let hunks = body.iter().fold(FREE.to_owned(), |hunks, line| format!("{hunks}+        {line}\n"));
    let (failure, code) = fail_with(&hunks, CourseStage::Vote);
    let step = failure.steps.iter().find(|step| step.input.contains("RequestVote")).unwrap();
    for (piece, note) in [
        ("self.inner", Some("inner = 1")),
        ("return 2", Some("")),
        ("self.outer", Some("outer = 2")),
        ("self.resumed", Some("resumed = 5")),
        ("yield 4", Some("")),
        ("self.first", Some("first = 3")),
        ("self.second", Some("second = 4")),
        ("self.__secret", Some("_Server__secret = 6")),
        ("self.failed", Some("")),
        ("self.skipped", None),
        ("self.caught", Some("caught = 8")),
    ] {
        assert_eq!(note_at(step, &code, piece), note, "{piece}");
    }
    assert_says(&failure, "role = 'FOLLOWER'");
}

#[test]
fn the_marks_of_an_exception_end_at_its_line() {
    let (failure, code) = fail_with(&format!("{FREE}+        is_free = 1 // 0\n"), CourseStage::Vote);
    let last = failure.steps.last().unwrap();
    assert_eq!((note_at(last, &code, "1 // 0"), note_at(last, &code, "granted = is_free")), (Some(""), None));
}

#[test]
fn a_step_that_cannot_be_traced_keeps_its_verdict() {
    for slow in ["all(True for _ in range(6000))", "not __import__('sys').settrace(None)"] {
        let (failure, _) = fail_with(&format!("{FREE}+        is_free = {slow}\n"), CourseStage::Vote);
        assert_eq!(failure.verdict.check, "oneVotePerTerm");
        assert_eq!(
            (&failure.steps.last().unwrap().lines, &failure.line_fact),
            (&StepLines::Unknown, &None),
            "{slow}"
        );
    }
}

#[test]
fn a_replay_that_differs_gives_no_marks_and_says_so() {
    let (failure, _) = fail_with(
        &format!("{FREE}+        is_free = __import__('sys').gettrace() is None\n"),
        CourseStage::Vote,
    );
    assert_eq!(failure.verdict.check, "oneVotePerTerm");
    assert_eq!((&failure.steps.last().unwrap().lines, &failure.line_fact), (&StepLines::Differs, &None));
    assert_says(&failure, "answers differently in a replay");
}

#[test]
fn a_guest_may_send_any_nonsense_as_its_lines() {
    let command = patch(&format!("{FREE}+        is_free = True\n")).command();
    let nonsense = [
        r#"7"#,
        r#"[{"line":-1}]"#,
        r#"[{"line":4294967295,"did":[99]},{"line":0},{"changed":{"voted_for":[null,"x"]}}]"#,
    ];
    for ran in nonsense {
        let start = process(&command);
        let rewrite = move |_: &Value, answer: &mut Value| answer["ran"] = serde_json::from_str(ran).unwrap();
        let start = || Ok(Box::new(ReplyRewritingServer(start()?, rewrite)) as Box<dyn GuestLineTransport>);
        let failure = fail(&start, CourseStage::Vote);
        assert!(
            failure.to_terminal_text().contains("oneVotePerTerm") && failure.line_fact.is_none(),
            "{ran}"
        );
    }
}

#[test]
fn a_live_run_goes_on_unchanged_after_any_of_its_steps_is_traced() {
    let start = process(&patch("-class Server:\n+class Server:\n").command());
    let [traced, plain] = [(); 2].map(|()| GuestTestSuite::new(&start, LIMIT, 1));
    let run = |suite, job: SandboxTestJob| job.run(suite, &|_| ());
    let scene = SandboxTestJob::Scene(CourseStage::Survive, 0);
    let SandboxTestResult::Watched(first) = run(&traced, scene) else { panic!("it does not start") };

    for events in (4..first.events).step_by(5) {
        let server = ServerId::new((events % 4) as u8);
        let SandboxTestResult::Traced(Some(step)) = run(&traced, SandboxTestJob::Trace(events, server))
        else {
            panic!("no step before {events}")
        };
        assert!(step.event < events && server.is_none_or(|server| server == step.server), "{step:?}");
        assert!(matches!(step.lines, StepLines::Ran(..)) && step.fields.contains("last_applied"), "{step:?}");
    }

    let timeline = Timeline::of(&first.recording).unwrap();
    let request = LearnerCodeRunRequest::continuing(&timeline, CourseStage::Survive, 3_000_000);
    let job = SandboxTestJob::Watch(request.into());
    assert_eq!(run(&traced, job.clone()), run(&plain, job));
}

mod slow {
    use super::*;

    /// Asks for lines in every step.
    struct AlwaysTraced(Box<dyn GuestLineTransport>);

    impl GuestLineTransport for AlwaysTraced {
        fn ask(&mut self, line: &str) -> Result<String, String> {
            self.0.ask(&line.replacen('{', r#"{"wantsLines":true,"#, 1))
        }
    }

    #[test]
    #[ignore = "slow"]
    fn tracing_every_step_changes_no_result_of_a_legal_or_a_faulty_server() {
        let patches = [include_str!("variants.txt"), include_str!("mistakes.txt")].into_iter().flat_map(read);
        for patch in patches.step_by(if is_long() { 1 } else { 45 }) {
            let plain = process(&patch.command());
            let traced = || Ok(Box::new(AlwaysTraced(plain()?)) as Box<dyn GuestLineTransport>);
            let [plain, traced] = [&plain as ProgramLauncher, &traced].map(|start| {
                let suite = GuestTestSuite::new(start, LIMIT, 1).stopping_early();
                let outcome = sample(&suite, patch.stage.unwrap().min(CourseStage::Survive), 0, 0);
                (outcome.steps, outcome.failure.map(|failure| (failure.verdict, failure.whole_run)))
            });
            assert_eq!(plain, traced, "{}", patch.name);
        }
    }
}

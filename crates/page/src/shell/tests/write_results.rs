//! What *Write your own* says about tested code, and about the stages.

use super::harness::rendered::Rendered;
use super::harness::tab::Tab;
use super::harness::write_screen::{JAVASCRIPT, PYTHON, WriteTab, patch};
use crate::browser::host::BROWSER;
use crate::jobs::simulated_sandbox::TAKEN_PARTS;
use crate::screens::write_server::{LearnerCodeTestOutcome, open_stage_lesson};
use crate::state::setup::screen_route::ScreenRoute;
use std::collections::BTreeSet;
use std::rc::Rc;
use wavetank_explain::sentences::CaptionText;
use wavetank_guest::page_jobs::{PageFailureReport, PagePassReport, SandboxTestResult};
use wavetank_guest::{CourseStage, LANGUAGES};

const JAVASCRIPT_HANDLER: &str = "onRequestVote(candidate, m) {\n";
const PYTHON_HANDLER: &str = "m: RequestVote) -> None:\n";

fn read_failure(write: &WriteTab) -> Rc<PageFailureReport> {
    match &write.screen.store.read().outcome {
        LearnerCodeTestOutcome::Failed(report) => Rc::clone(report),
        other => panic!("{other:?}"),
    }
}

/// Gives the stages the judge's reply to correct code.
fn pass(write: &WriteTab) {
    let (reply, tested) = (SandboxTestResult::Passed(PagePassReport::default()), write.screen.shown_code());
    write.screen.store.update(|store| {
        write.screen.code.update(|code| store.finish_test(&store.stages_to_test(), reply, tested, code))
    });
}

#[test]
fn a_failing_step_has_its_fields_and_its_print_and_all_steps_can_be_saved() {
    let failing = format!("{JAVASCRIPT_HANDLER}console.log('<b>asked</b>'); this.log.at(-1).term;\n");
    let write =
        WriteTab::open("javascript", CourseStage::Vote, &patch(JAVASCRIPT, JAVASCRIPT_HANDLER, &failing));
    let page = write.test();
    assert!(page.text(".write-verdict").starts_with("TypeError"));
    let fields = page.text(".write-fields");
    assert!(fields.starts_with("S1 has ") && fields.contains("lastApplied = 0"), "{fields}");
    assert_eq!(page.texts(".write-printed samp"), ["S1 | <b>asked</b>"]);
    assert_eq!(page.texts(".write-steps samp"), ["| <b>asked</b>"]);

    write.screen.save_whole_run(&read_failure(&write));
    let (name, text) = BROWSER.with_borrow(|browser| browser.downloads[0].clone());
    assert_eq!(name, "failure.txt");
    assert!(text.starts_with("TypeError") && text.contains("\n      | <b>asked</b>\n"), "{text}");
}

#[test]
fn the_first_line_of_an_exception_is_the_whole_headline() {
    let failing = format!("{JAVASCRIPT_HANDLER}throw new Error('Dr. Who. Why?\\nNo idea');\n");
    let write =
        WriteTab::open("javascript", CourseStage::Vote, &patch(JAVASCRIPT, JAVASCRIPT_HANDLER, &failing));
    let page = write.test();
    assert_eq!(page.text(".write-verdict .headline"), "Error: Dr. Who. Why?");
    assert!(page.text(".write-verdict .rest").starts_with("No idea. This happened at "));
    let sentence = &read_failure(&write).verdict.sentence;
    assert!(sentence.starts_with("Error: Dr. Who. Why?\nNo idea. This happened at "), "{sentence}");
}

#[test]
fn a_verdict_has_its_first_sentence_as_the_headline() {
    let code = patch(PYTHON, " and self.term_at(index) != entry.term", "");
    let write = WriteTab::open("python", CourseStage::Follow, &code);
    write.test();
    let report = read_failure(&write);
    let CaptionText { headline, detail } = &report.caption;
    assert_eq!(format!("{headline} {detail}").trim_end(), report.verdict.sentence);
    assert!(!headline.contains(". "), "{headline}");
}

#[test]
fn a_slip_in_javascript_is_named() {
    let recursion = format!("{JAVASCRIPT_HANDLER}this.onRequestVote(candidate, m);\n");
    for (old, new, start, parts) in [
        (
            "this.io.reply({ type: \"RequestVoteReply\"",
            "return ({ type: \"RequestVoteReply\"",
            "S1",
            ["did not answer", "call this.io.reply"],
        ),
        (JAVASCRIPT_HANDLER, recursion.as_str(), "RangeError", ["stack", " at server.mjs:"]),
    ] {
        let page = WriteTab::open("javascript", CourseStage::Vote, &patch(JAVASCRIPT, old, new)).test();
        let verdict = page.text(".write-verdict");
        assert!(verdict.starts_with(start) && parts.iter().all(|part| verdict.contains(part)), "{verdict}");
    }
}

#[test]
fn a_slip_in_python_is_named_with_its_line() {
    for (line, part) in [
        ("m.last_log_idx", "Did you mean last_log_index?"),
        ("self.io.reply(RequestVoteReply(term=1))", "vote_granted"),
        ("self.io.reply(RequestVoteReply(term='1', vote_granted=True))", "must be a whole number"),
    ] {
        let code = patch(PYTHON, PYTHON_HANDLER, &format!("{PYTHON_HANDLER}        {line}\n"));
        let write = WriteTab::open("python", CourseStage::Vote, &code);
        write.test().assert_says(".write-verdict", part);
        let number = read_failure(&write).line.unwrap() as usize;
        assert_eq!(code.lines().nth(number - 1).unwrap().trim(), line);
    }
}

#[test]
fn the_cost_of_a_mistake_is_played_with_the_learners_own_server() {
    let code = patch(PYTHON, " and self.term_at(index) != entry.term", "");
    let write = WriteTab::open("python", CourseStage::Follow, &code);
    assert!(write.test().has("[data-do=show-cost]"));
    write.screen.show_cost(&read_failure(&write));
    write.answer();
    let page = write.render();
    page.assert_says(".write-verdict", "Random faults caused this failure in your own server");
    page.assert_says(".write-task.is-marks", "The marked lines ran on");
    assert!(page.has("[data-do=show-verdict]"));

    write.screen.return_to_failure();
    let page = write.render();
    page.assert_says(".write-verdict", "S1 deleted entry 2");
    assert!(page.has("[data-do=show-failure]"));

    write.screen.explore_run();
    write.tab.render().assert_says("[data-do=our-servers]", "Close the recording");
    write.tab.press("start-over");
    assert!(write.tab.run().with_run(|run| run.world().servers().iter().all(|server| server.is_active())));
}

#[test]
fn where_no_storm_finds_a_disaster_the_cost_is_played_with_our_server_and_a_notice_says_so() {
    let write = WriteTab::open("python", CourseStage::Vote, wavetank_guest::PYTHON[0].1);
    assert!(write.test().has("[data-do=show-cost]"));
    write.screen.show_cost(&read_failure(&write));
    write.answer();
    let page = write.tab.render();
    assert!(page.has(".has-steps"));
    page.assert_says(".notice", "This is our server with a mistake like yours");
}

#[test]
fn a_stall_opens_at_the_reply_that_should_have_committed_and_the_picture_assumes_nothing() {
    let code = patch(PYTHON, "+ 1\n            self.advance_commit_index()", "+ 1");
    let write = WriteTab::open("python", CourseStage::Commit, &code);
    let page = write.test();
    page.assert_says(".write-input", "AppendEntriesReply(term 1, success True)");
    assert!(Some(write.screen.run_store().count_events()) == read_failure(&write).opens_at);
    assert_eq!((page.count(".mail"), page.count(".log-note")), (1, 0));
}

#[test]
fn a_drill_draws_only_the_handled_message_and_says_which_server_is_the_learners() {
    let code = patch(PYTHON, " and self.term_at(index) != entry.term", "");
    let page = WriteTab::open("python", CourseStage::Follow, &code).test();
    assert_eq!(page.attribute(".inboxes", "aria-label").unwrap(), "Being handled");
    assert_eq!(page.attributes("[data-inbox]", "data-inbox"), ["S1"]);
    assert_eq!((page.count(".mail"), page.text(".servers").matches("yours").count()), (1, 1));
    page.assert_says("[data-do=show-caller]", "That code was called from line");
}

#[test]
fn a_program_with_its_own_network_is_shown_the_way_to_handlers() {
    let write = WriteTab::open("python", CourseStage::Vote, PYTHON);
    assert!(!write.render().has(".write-way-in"));
    write.enter("from flask import Flask\napp = Flask(__name__)\n");
    let address = write.render().attribute(".write-way-in a", "href").unwrap();
    assert_eq!(address, "manual/write-your-own.html#from-sockets-to-handlers");
    assert!(
        include_str!("../../../../../docs/write-your-own.md").contains("\n### From sockets to handlers\n")
    );
}

#[test]
fn a_result_says_that_the_code_has_changed_since() {
    let write = WriteTab::open("python", CourseStage::Vote, PYTHON);
    pass(&write);
    assert!(!write.render().has(".write-outdated"));
    write.enter("c");
    let page = write.render();
    page.assert_says(".write-outdated", "You have changed the code since this result");
    assert_eq!(page.texts("[data-do=code-passed]"), ["Bring back what passed stage 1: Vote"]);
}

#[test]
fn the_last_stage_passes_all_and_leads_to_a_storm_and_to_real_processes() {
    for (language, code, command) in
        [("python", PYTHON, "--udp S3"), ("javascript", JAVASCRIPT, "node server.mjs")]
    {
        let write = WriteTab::open(language, CourseStage::Storm, code);
        pass(&write);
        write.watch(CourseStage::Storm);
        let page = write.render();
        assert!(page.text(".write-verdict").starts_with("Stage 7 passes"));
        assert_eq!(page.count(".write-stages [data-stage].passed"), 7);
        page.assert_says(".write-scene", "Your servers are in a storm");
        page.assert_says(".write-real pre", command);
    }
}

#[test]
fn asked_stages_have_no_skip_and_handing_in_names_those_that_earn_nothing() {
    let write = WriteTab::open("python", CourseStage::Vote, PYTHON);
    let page = write.render();
    page.assert_says(".write-guide", "A skipped stage earns no points when you hand in your code.");
    assert!(page.has("[data-do=take-part]"));
    TAKEN_PARTS.set(vec![1]);
    write.screen.code.update(|code| code.record_pass(LANGUAGES[0], CourseStage::Vote, "earlier"));

    write.go_to("?write&stages=1-3");
    let page = write.render();
    assert_eq!(page.attributes("[data-stage][aria-current]", "data-stage"), ["2"]);
    assert_eq!(page.text(".write-asked"), "Your task: stages 1, 2 and 3");
    assert!(!page.has("[data-do=take-part]"));
    assert_eq!(page.text("[data-stages=missing]"), "Not passed yet: stages 2 and 3.");
    assert_eq!(page.text("[data-stages=skipped]"), "You skipped stage 1. A skipped stage earns no points.");
    assert!(page.has(".write-hand-in [data-do=hand-in]"));
}

#[test]
fn ticks_belong_to_the_code_that_earned_them() {
    let write = WriteTab::open("javascript", CourseStage::Vote, JAVASCRIPT);
    write.go_to("?write&stages=1-2");
    write.test();
    write.screen.store.update(|store| store.open_stage(CourseStage::Win));
    let count_ticks = |page: &Rendered| page.count("[data-stage].passed:not(.is-outdated)");
    let page = write.test();
    assert_eq!((count_ticks(&page), page.has("[data-stages=passed]")), (2, true));

    write.enter(&format!("{JAVASCRIPT}\nif ("));
    let page = write.render();
    assert_eq!((count_ticks(&page), page.has("[data-stages=passed]")), (0, false));
    page.assert_says("[data-stages=outdated]", "Your code has changed since it passed stages 1 and 2");
    assert!(
        page.has(".write-hand-in [data-do=test-again]")
            && page.has(".write-hand-in [data-do=restore-passed]")
    );

    write.tab.page().show(ScreenRoute::Course);
    write.tab.finish_loading();
    assert!(write.tab.render().has(".learn-record [data-do=restore-passed]"));

    write.go_to("?write&stages=1-2");
    write.screen.code.update(|code| code.restore_earlier(LANGUAGES[1]));
    assert_eq!(count_ticks(&write.render()), 2);
}

#[test]
fn each_stage_leads_to_a_lesson_of_its_own() {
    let lessons = BTreeSet::from(CourseStage::ALL.map(|stage| {
        let tab = Tab::open("?write");
        open_stage_lesson(&tab.page(), stage);
        tab.finish_loading();
        match &tab.page().screen {
            ScreenRoute::Lesson(link) => link.name.clone(),
            _ => panic!("{stage:?} opens no lesson"),
        }
    }));
    assert_eq!(lessons.len(), CourseStage::ALL.len());
}

//! The search for a goal, and the hunt with random faults. Here a job is done as soon as it starts.

use super::console::type_lines;
use super::harness::rendered::Rendered;
use super::harness::steps::{digest, paused_at, show, state};
use super::harness::tab::Tab;
use super::help_links::assert_links;
use super::questions::open_recorded;
use crate::jobs::job_manager;
use crate::jobs::job_update::JobUpdate;
use crate::panels::fuzz_panel;
use crate::panels::search_panel::{self, StateSearchForm};
use crate::state::drawer::DrawerTab;
use wavetank_fuzz::FuzzFeatureSet;

/// The form with a goal, and with limits for new terms, new entries, restarts, messages in flight and moves.
fn form(goal: &str, limits: &[u32]) -> StateSearchForm {
    let mut form = StateSearchForm { goal: goal.into(), ..StateSearchForm::default() };
    for (field, limit) in form.numbers[1..].iter_mut().zip(limits) {
        *field = limit.to_string();
    }
    form
}

fn search(tab: &Tab, form: &StateSearchForm) -> Rendered {
    form.start(&tab.run()).unwrap();
    show(tab, DrawerTab::Search)
}

fn hunt(tab: &Tab, runs: u64, seconds: u64) -> String {
    fuzz_panel::begin(&tab.run(), FuzzFeatureSet::Figure2, runs, seconds);
    show(tab, DrawerTab::Search).text(".search-result > p")
}

/// Opens the run that the last job has found.
pub fn open_result(tab: &Tab) {
    match job_manager::job_status(&tab.run()).unwrap().result.as_deref() {
        Some(JobUpdate::Found(found)) => search_panel::open_found_run(&tab.run(), found, "Found"),
        Some(JobUpdate::Hunted(_, Some(caught))) => fuzz_panel::open_finding(&tab.run(), caught),
        other => panic!("{other:?}"),
    }
    tab.finish_loading();
}

/// Takes all steps of the open run, which has as many as the path on `page`.
pub fn step_through(tab: &Tab, page: &Rendered) -> usize {
    let count = page.count("[aria-label='Path to the goal'] li");
    for step in 0..=count {
        if step > 0 {
            tab.perform("next-caption");
            tab.settle();
        }
        tab.render().assert_says(".step-count", &format!("step {step} of {count}"));
    }
    count
}

#[test]
fn fuzzing_starts_with_the_faults_that_a_missing_rule_needs() {
    let tab = Tab::open("?seed=1");
    let chosen = || show(&tab, DrawerTab::Search).attribute("[name=plan] [selected]", "value").unwrap();
    assert_eq!(chosen(), "");
    tab.enter("rule jointPhase off");
    assert_eq!(chosen(), "all");
}

#[test]
fn a_search_says_whether_a_goal_can_be_reached_and_which_limits_stopped_it() {
    for (name, goal, limits, answer) in [
        (
            "votes and logs do not survive a crash",
            "violated(ElectionSafety)",
            [1, 0, 1, 0, 40],
            "Yes. The shortest run has 4 moves (149 states explored).",
        ),
        (
            "Figure 7: entries that conflict",
            "violated(ElectionSafety)",
            [1, 0, 0, 0, 40],
            "No: it never happens within these limits (72 states explored). To search further, raise the limits for \
             new terms, new entries, restarts and messages in flight.",
        ),
        (
            "Figure 8: an entry of an older term on a majority",
            "termAt(S1, 2) = 3",
            [1, 0, 0, 0, 3],
            "No such run exists within 3 moves (226 states explored). Allow more moves to find longer runs.",
        ),
    ] {
        let page = search(
            &open_recorded(name),
            &StateSearchForm { from_current_state: true, ..form(goal, &limits) },
        );
        assert_eq!(page.text("p.search-result, .search-result > p"), answer);
    }
}

#[test]
fn with_all_rules_on_a_new_cluster_never_has_two_leaders_in_a_term() {
    let tab = paused_at("?seed=7", 0);
    let answer =
        |limits: &[u32]| search(&tab, &form("violated(ElectionSafety)", limits)).text(".search-result");
    let never = answer(&[2, 1, 0, 0]);
    let states = never.strip_prefix("No: it never happens within these limits (").unwrap().split(' ').next();
    assert!(states.unwrap().replace(',', "").parse::<u32>().unwrap() > 50, "{never}");
    assert!(answer(&[4, 1, 0, 0, 2]).starts_with("No such run exists within 2 moves"));
}

#[test]
fn what_is_wrong_in_a_search_is_said_at_its_place_and_no_job_starts() {
    let tab = paused_at("?seed=7", 0);
    let misspelt = "leaders >= 2 and rolle(S1) = leader";
    for (form, why) in [
        (form(misspelt, &[]), "column 18: "),
        (form("role(S7) = leader", &[]), "there is no S7"),
        (form("leaders >= 2", &[99]), "New terms: enter a number from 0 to 9"),
    ] {
        let refusal = form.start(&tab.run()).unwrap_err();
        assert!(refusal.contains(why), "{refusal}");
    }
    assert_eq!(job_manager::job_status(&tab.run()), None);

    let type_goal = |goal| {
        tab.run().panel_store().update(|typed| *typed = form(goal, &[]));
        show(&tab, DrawerTab::Search)
    };
    let page = type_goal(misspelt);
    assert!(page.text("#goal-error").starts_with("column 18: "));
    assert_eq!(page.text(".goal-place mark"), "r");
    assert_links(&page, ".tab-panel", &["goals"]);
    assert!(!type_goal("<img src=x onerror=alert(1)>").has(".search img"));
}

#[test]
fn a_search_from_here_begins_with_the_run_as_it_is_and_so_does_the_way_that_it_found() {
    let tab = paused_at("?seed=7", 2000);
    let standing = || {
        (state(&tab)["leaders"].clone(), [0, 1, 2, 3, 4].map(|at| state(&tab)["servers"][at]["term"].clone()))
    };
    let before = (digest(&tab), standing());
    let page = search(&tab, &StateSearchForm { from_current_state: true, ..form("leaders >= 2", &[]) });
    open_result(&tab);
    assert_eq!(standing(), before.1);
    step_through(&tab, &page);
    assert_eq!(state(&tab)["leaders"].as_array().unwrap().len(), 2);
    tab.run().go_back();
    assert_eq!(digest(&tab), before.0);
}

#[test]
fn a_search_by_single_messages_finds_a_run_with_a_step_for_each() {
    let tab = paused_at("?seed=7", 0);
    let page =
        search(&tab, &StateSearchForm { step_per_message: true, ..form("leaders >= 1", &[4, 3, 2, 4]) });
    open_result(&tab);
    assert!(step_through(&tab, &page) >= 3, "a timeout, a request, its reply");
    assert_eq!(state(&tab)["leaders"].as_array().unwrap().len(), 1);
}

#[test]
fn with_a_rule_off_a_hunt_finds_a_violation_and_its_run_opens_where_the_hunt_began() {
    let tab = paused_at("?seed=7&off=oneVotePerTerm", 400);
    let events = tab.run().count_events();
    let outcome = hunt(&tab, 1000, 30);
    let (property, _) = outcome.split_once(" was violated in run ").unwrap();
    assert!(["One Vote", "Election Safety"].contains(&property), "{outcome}");
    assert_eq!(tab.render().text(".search-result button"), "Open this run");

    open_result(&tab);
    tab.render().assert_says(".step-count", "step 0 of");
    assert_eq!(tab.run().count_events(), events);
    let presses = (1..60).find(|_| {
        tab.perform("next-caption");
        tab.run().with_run(|run| !run.violations().is_empty())
    });
    assert!(presses > Some(1), "{presses:?}");
}

#[test]
fn with_all_rules_on_a_hunt_finds_nothing_and_it_starts_from_the_console_too() {
    let tab = paused_at("?seed=7", 100);
    assert_eq!(hunt(&tab, 5, 5), "No property was violated in 5 runs (2 simulated minutes).");
    let page = type_lines(&tab, &["fuzz 3"]);
    page.assert_says(".console-text", "Trying 3 runs with random faults from here.");
    page.assert_says(".console-text", "No property was violated in 3 runs");
}

#[test]
fn a_hunt_that_never_uses_a_rule_that_is_off_says_so() {
    let outcome = hunt(&paused_at("?seed=7&off=jointPhase", 0), 2, 2);
    let (verdict, need) = outcome.split_once("The jointPhase rule was not tested").unwrap();
    assert!(
        verdict.starts_with("No property was violated") && need.contains("membership changes"),
        "{outcome}"
    );
}

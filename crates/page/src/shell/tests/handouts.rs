//! What a teacher prepares from a run: a handout, and a slow link.

use super::harness::rendered::Rendered;
use super::harness::steps::render_part;
use super::harness::tab::Tab;
use crate::export::handout::Handout;
use crate::panels::console;
use crate::panels::details::set_latency;
use crate::state::run_store::SelectedItem;
use wavetank_sim::Action;
use yew::html;

fn render_handout(tab: &Tab) -> Rendered {
    render_part(tab, html! { <Handout /> })
}

#[test]
fn a_handout_has_the_diagram_blank_logs_and_a_key_with_every_entry() {
    let tab = Tab::open("?seed=7&workload=300");
    tab.run_for(800);
    let handout = render_handout(&tab);
    assert!(handout.has(".handout-preview .figure"));
    let entries: usize =
        tab.run().with_run(|run| run.world().servers().iter().map(|it| it.node.log().iter().count()).sum());
    assert!(entries > 0);
    assert_eq!(handout.count(".handout-preview .paper-page:last-child [data-filled=true] .entry b"), entries);
    let blank = handout.texts(".handout-preview [data-filled=false] td");
    assert!(blank.len() > 20 && blank.concat().is_empty(), "{blank:?}");
}

#[test]
fn the_handout_of_a_step_of_figure_8_has_that_steps_actions_in_words() {
    let handout = render_handout(&Tab::open("?show=figure-8&step=3"));
    let sheet = ".handout-preview .paper-page:first-child";
    handout.assert_says(sheet, "The cluster before step 1");
    handout.assert_says(sheet, " votedFor: S1 → ");
    assert!(!handout.text(sheet).contains("0.00 ms"));

    let steps = handout.texts(&format!("{sheet} ol li"));
    let is_append = |step: &String| {
        step.starts_with("S3 receives AppendEntries from S1: term 4, ") && step.contains("prevLogIndex 1")
    };
    assert!(steps.iter().any(is_append), "{steps:#?}");
    let read = |name| handout.attribute("[name=handout-from]", name).unwrap().parse::<usize>().unwrap();
    assert_eq!(steps.len(), read("max") - read("value"));
    assert_eq!(read("value"), Tab::open("?show=figure-8&step=2").run().recording().actions.len());
}

#[test]
fn the_handout_of_a_quiet_stretch_shows_its_heartbeats() {
    let tab = Tab::open("?seed=7");
    tab.run_for(3000);
    assert!(render_handout(&tab).texts(".handout-preview .figure").last().unwrap().contains("heartbeat"));
}

#[test]
fn one_link_is_slowed_down_in_its_details_and_in_the_console() {
    let tab = Tab::with_tools("?seed=7&servers=3");
    let [from, to] = ["S1", "S2"].map(|name| name.parse().unwrap());
    tab.run().selection().set(Some(SelectedItem::Link(from, to)));
    assert_eq!(tab.render().count("[name=link-latency]"), 2);
    set_latency(&tab.run(), from, to, Default::default(), "20-40");
    tab.perform("console");
    console::execute(&tab.run(), "latency S2 S3 25ms");
    tab.render().assert_says(".console", "Messages from S3 to S2 now take 25 ms");

    let links = Vec::from_iter(tab.run().recording().actions.iter().map(|done| match &done.action {
        Action::SetLink { from: Some(from), to: Some(to), link } => {
            format!("{from}>{to} {}", link.latency.max_us)
        }
        other => format!("{other:?}"),
    }));
    assert_eq!(links, ["S1>S2 40000", "S2>S3 25000", "S3>S2 25000"]);
}

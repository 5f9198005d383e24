//! A failing run of `wavetank test` opens without the code that made it.

use super::harness::tab::Tab;
use crate::commands::try_dispatch_raw;
use crate::picture::cluster_and_logs::store_size;
use crate::picture::geometry::PixelSize;
use crate::state::page_state::PageStateChange;
use crate::state::run_store::SelectedItem;
use wavetank_raft::ServerId;
use wavetank_sim::Action;
use wavetank_timeline::RunDocument;

fn open(file: &str) -> Tab {
    let tab = Tab::with_tools("?seed=1");
    let text = std::fs::read_to_string(format!("../../tests/data/golden/{file}.wavetank.json")).unwrap();
    tab.run().open_document(&RunDocument::from_text(&text).unwrap()).unwrap();
    tab.run().walkthroughs().offer_walkthrough(false);
    tab.settle();
    tab
}

#[test]
fn a_guests_run_has_its_verdict_story_and_rewind_and_cannot_be_changed() {
    let tab = open("guest");
    let log_length = || tab.run().with_run(|run| run.world().servers()[0].node.log().iter().count());
    let page = tab.render();
    page.assert_says(".caption", "S1 deleted entries 5 to 6, although nothing");
    assert_eq!(log_length(), 4);
    page.assert_says("button", "Replay the last steps");
    for offer in ["Turn on all rules", "Find a shorter example", "Select a message to deliver"] {
        assert!(!page.text("body").contains(offer), "{offer}");
    }
    let refusal =
        try_dispatch_raw(&tab.run(), Action::crash(ServerId::new(2).unwrap())).unwrap_err().to_string();
    assert!(refusal.contains("code that is not in this file"), "{refusal}");

    tab.press("previous-caption");
    tab.settle();
    tab.render().assert_says(".caption", "S1 starts.");
    assert_eq!(log_length(), 6);
    tab.press("next-caption");
    tab.settle();
    assert_eq!(log_length(), 4);
    tab.render().assert_says(".feed", "It deletes entries 5–6");
}

#[test]
fn of_a_labs_black_boxes_only_terms_leaders_and_applied_commands_are_shown_as_known() {
    let tab = open("black_box");
    let page = tab.render();
    page.assert_says(".caption", "S1 applies command 103 at index 1, where S2 has applied command 101");
    assert!(page.attribute(".server[data-server=S3]", "aria-label").unwrap().contains("role unknown"));
    assert!(page.text(".cell title").contains("103, term ?"));
    assert_eq!(page.count(".cell.accused .cell-text"), 2);
    assert_eq!(page.texts(".lamps .lamp-mark"), ["✓", "?", "?", "?", "✕", "?", "?", "?"]);
    page.assert_says(".feed", "It applies entry 1");

    tab.run().selection().set(Some(SelectedItem::Server(ServerId::new(3).unwrap())));
    tab.page().dispatch(PageStateChange::Details(true));
    let details = tab.render().text("#details");
    assert!(details.contains("S3's votedFor, log and commitIndex are unknown"), "{details}");
    assert!(!details.contains("follower") && !details.contains("Presumed leader"), "{details}");

    // On a small laptop, the drawer leaves the picture about this much room.
    store_size(&tab.page(), PixelSize { width: 700.0, height: 400.0 });
    tab.render().assert_says(".logs-head", "applied commands");
}

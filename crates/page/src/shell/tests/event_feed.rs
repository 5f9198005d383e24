//! Which events the feed tells, and how it folds them.

use super::harness::steps::{paused_at, render_part, server};
use super::harness::tab::Tab;
use crate::panels::event_feed::source::{EventFeedCache, EventFeedLineKind};
use crate::panels::event_feed::{self, ChosenEventFilter};
use wavetank_explain::sentences::{EventCategory, EventFilter};

fn filter(tab: &Tab, filter: EventFilter) {
    tab.run().panel_store::<ChosenEventFilter>().update(|chosen| chosen.0 = Some(filter));
}

#[test]
fn the_story_folds_the_heartbeats_since_its_last_row_into_one_line() {
    let tab = paused_at("?seed=7", 600);
    tab.render().assert_says(".feed-routine.holds", "Since then, there have been only routine events");
    tab.perform("crash-leader");
    assert!(!tab.render().has(".feed-routine.holds"));
    tab.run_for(2000);
    assert_eq!(tab.render().text(".feed-routine.holds button"), "See every event");
    filter(&tab, EventFilter::ALL);
    let page = tab.render();
    assert!(page.count(".feed-row") > 50 && !page.has(".feed-routine"));
}

#[test]
fn a_single_vote_belongs_to_the_story_once_it_has_violated_a_property() {
    let tab = paused_at("?seed=2&off=voteKeptWithinTerm,oneVotePerTerm&election=150-152", 1000);
    let mut votes = tab.render().texts(".feed-text");
    votes.retain(|text| text.contains(" votes for S"));
    // Its first vote was for itself, when it stood for election. Votes that violate nothing are left out.
    assert!(matches!(&votes[..], [vote] if vote.starts_with("S2 votes for S5 in term 1")), "{votes:?}");
}

#[test]
fn the_story_folds_an_election_into_one_item_which_has_each_refusal_of_a_vote_once() {
    let tab = paused_at("?seed=1&servers=9&latency=80-140", 1000);
    let page = tab.render();
    let is_refusal = |text: &String| text.contains("denies its vote") || text.contains(" deny S");
    assert!(page.has(".feed-election") && !page.texts(".feed-text").iter().any(is_refusal));

    let story = EventFeedCache::default().view(&tab.run(), EventFilter::STORY, None);
    let steps = story.lines(story.rows.iter().find_map(|row| row.election));
    let steps = steps.iter().filter(|line| line.kind == EventFeedLineKind::Step);
    let servers =
        |text: &str| Vec::from_iter(text.match_indices('S').map(|(at, _)| text[at..at + 2].to_owned()));
    let mut refused = Vec::new();
    for text in steps.map(|line| line.row.sentence.text.to_string()).filter(is_refusal) {
        let (voters, rest) = text.split_once(" den").unwrap();
        for voter in servers(voters) {
            let pair = (voter, servers(rest).remove(0));
            assert!(!refused.contains(&pair), "{pair:?}");
            refused.push(pair);
        }
    }
    assert!(refused.len() > 10, "{refused:?}");
}

#[test]
fn kinds_and_servers_are_filtered() {
    let tab = paused_at("?seed=1", 300);
    let others = EventCategory::ALL.into_iter().filter(|kind| kind.name() != "election");
    let elections = others.fold(EventFilter::ALL, EventFilter::toggled);
    filter(&tab, elections);
    let page = tab.render();
    assert_eq!(page.texts(".feed-kind[aria-pressed=true]"), ["election"]);
    assert!(page.count(".feed-row") > 5 && !page.has(".feed-row:not(.election)"));

    filter(&tab, elections.of(Some(server(2))));
    let of_s2 = tab.render().texts(".feed-text");
    assert!((1..page.count(".feed-row")).contains(&of_s2.len()));
    assert!(of_s2.iter().all(|text| text.contains("S2")), "{of_s2:?}");
}

#[test]
fn a_line_says_that_its_event_has_left_memory() {
    let tab = paused_at("?seed=7&servers=3", 1000);
    let event = EventFeedCache::default().view(&tab.run(), EventFilter::STORY, None).rows[0].event();
    tab.run_for(210_000);
    let line = render_part(&tab, event_feed::draw_decisions_of(&tab.run(), event));
    line.assert_says(".feed-guards", "This event is no longer in memory.");
}

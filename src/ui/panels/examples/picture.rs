//! A small picture of each example: who led when, drawn from such a run.

use super::{ELECTED_US, GROUPS, Opens, SEED, at_sea, figure};
use crate::pictures::tape::{Measure, Window};
use crate::raft::Rule;
use crate::sim::{Action, Seed, Setup, notation};
use crate::timeline::{Actor, Document, EVENTS_MAX, Start, Target, Timeline};
use crate::ui::panels::rules_panel;
use crate::ui::picture::tape::thumbnail;
use js_sys::Promise;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use wasm_bindgen_futures::{JsFuture, spawn_local};
use yew::prelude::*;

/// How long an example without an end is drawn, in microseconds of its time.
const SHOWN_US: u64 = 3_000_000;
/// The width of a picture and the height of a lane, in pixels.
const WIDTH: f64 = 300.0;
const LANE: f64 = 4.0;

thread_local! {
    /// Each is drawn once.
    static DRAWN: RefCell<BTreeMap<&'static str, Html>> = const { RefCell::new(BTreeMap::new()) };
}

/// The picture of an example, once it is drawn.
pub fn picture(name: &str) -> Html {
    DRAWN.with_borrow(|drawn| drawn.get(name).cloned()).unwrap_or_default()
}

/// Draws the pictures one after the other, and renders the component anew after each.
#[hook]
pub fn use_pictures() {
    let drawn = use_force_update();
    use_effect_with((), move |()| {
        let wanted = Rc::new(Cell::new(true));
        let still = Rc::clone(&wanted);
        spawn_local(async move {
            for (name, opens) in GROUPS.iter().flat_map(|(_, examples)| examples.iter()) {
                if !still.get() {
                    return;
                }
                if DRAWN.with_borrow(|drawn| drawn.contains_key(name)) {
                    continue;
                }
                // Without its recording an example has no picture; opening it says why.
                if let Some(timeline) = run(name, opens).await {
                    DRAWN.with_borrow_mut(|drawn| drawn.insert(name, draw(&timeline)));
                    drawn.force_update();
                }
                next_frame().await;
            }
        });
        move || wanted.set(false)
    });
}

fn draw(timeline: &Timeline) -> Html {
    let end = timeline.events_known() as f64;
    // By events, since time stands still in some of them.
    let window = Window::whole(Measure::Events, end, WIDTH);
    // The example's name and sentence stand above it.
    thumbnail(timeline.tape(), &window, end, LANE, String::new())
}

/// The whole run of an example.
async fn run(name: &'static str, opens: &Opens) -> Option<Timeline> {
    let without = async |recording: &str| rules_panel::recording(&format!("{recording}.json")).await.ok();
    let document = match opens {
        Opens::Figure | Opens::Retold(_) => figure(name).await.ok()?,
        Opens::Without(rule) => Document::of(without(Rule::name(*rule)).await?),
        Opens::Reported(_, _, recording) => Document::of(without(recording).await?),
        Opens::State(text) => {
            let servers = notation::parse(text).ok()?.len() as u8;
            let mut timeline =
                Timeline::new(&Setup::new(servers, SEED), Start::State((*text).into())).ok()?;
            timeline.run_until(ELECTED_US);
            return Some(timeline);
        }
        Opens::Sea(sea, every_ms) => {
            let setup = Setup { seed: Seed(SEED), ..at_sea(sea, *every_ms) };
            return live(&setup, sea.schedules());
        }
        Opens::Links(preset) => {
            return live(&Setup::new(5, SEED), [Action::LinkPreset { preset: *preset }].into_iter());
        }
    };
    let mut timeline = Timeline::open(&document).ok()?;
    timeline.seek(Target::End, EVENTS_MAX).then_some(timeline)
}

/// A cluster to which something happens once it has a leader.
fn live(setup: &Setup, actions: impl Iterator<Item = Action>) -> Option<Timeline> {
    let mut timeline = Timeline::new(setup, Start::Empty).ok()?;
    timeline.run_until(ELECTED_US);
    for action in actions {
        timeline.act(action).ok()?;
    }
    timeline.run_until(SHOWN_US);
    Some(timeline)
}

/// Lets the page draw in between.
async fn next_frame() {
    let frame = Promise::new(&mut |done, _| {
        if let Some(window) = web_sys::window() {
            // A page that is hidden goes on once it is seen.
            let _ = window.request_animation_frame(&done);
        }
    });
    // Nothing can fail: the promise is only kept.
    let _ = JsFuture::from(frame).await;
}

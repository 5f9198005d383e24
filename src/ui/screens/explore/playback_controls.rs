//! Explore's playback controls: play, back, step, the time bar with the speed, and start over.

use crate::i18n::{LocalizedTextArgument, say};
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::commands;
use crate::ui::labels::speed_text;
use crate::ui::picture::time_bar::TimeBar;
use crate::ui::state::hooks::{use_page, use_run_store, use_view};
use crate::ui::state::run_store::{AnimatedPageLayer, RunStore};
use crate::ui::widgets::menu::Menu;
use std::cell::Cell;
use web_sys::Element;
use yew::prelude::*;

/// The element id of the menu with the speeds and the timeline.
const SPEED_MENU: &str = "speed-menu";
/// The constant speeds in that menu, in virtual seconds per real second.
const SPEEDS: [f64; 7] = [0.001, 0.01, 1.0 / 30.0, 0.1, 1.0 / 3.0, 1.0, 10.0];

#[component]
pub fn PlaybackControls() -> Html {
    let is_unfolded = use_page().shows_timeline();
    let speed = *use_view(|run_store| (!run_store.is_speed_automatic()).then(|| run_store.speed()));
    let is_slow = *use_view(|run_store| run_store.speed() < 1.0);
    let run_store = use_run_store();
    let label = match speed {
        Some(speed) => describe_speed(speed),
        None => say!("page-slow-motion", slow = is_slow).into(),
    };
    let choices = std::iter::once(None).chain(SPEEDS.map(Some));
    html! {
        <section class={classes!("transport", is_unfolded.then_some("is-unfolded"))} aria-label={say!("page-controls").to_string()}>
            { commands::draw_named("play") }{ commands::draw_named("previous-caption") }{ commands::draw_named("next-caption") }{ commands::draw_named("undo-move") }
            // The timeline is the time bar, unfolded.
            <div class="time-track">if !is_unfolded { <TimeBar /> }</div>
            <button type="button" class="button clock" popovertarget={SPEED_MENU} title={say!("page-speed-hint").to_string()}>
                <VirtualTimeDisplay exact={is_unfolded} />{ " " }<span class="speed-text">{ label }</span>
            </button>
            <Menu id={SPEED_MENU} label={say!("page-speed").to_string()}>
                { choices.map(|choice| draw_speed_choice(&run_store, choice, speed)).collect::<Html>() }
                <hr />{ commands::draw_named("timeline") }
            </Menu>
            { commands::draw_named("reset") }
        </section>
    }
}

fn describe_speed(speed: f64) -> String {
    say!("page-speed-value", real = speed == 1.0, speed = speed_text(speed)).into()
}

/// Draws one choice of the menu. A speed of `None` is the automatic one.
fn draw_speed_choice(run_store: &RunStore, choice: Option<f64>, chosen: Option<f64>) -> Html {
    let label = choice.map_or_else(|| say!("page-speed-automatic").into(), describe_speed);
    let onclick = clone!([run_store], move |_: MouseEvent| match choice {
        Some(speed) => run_store.set_speed(speed),
        None => run_store.use_automatic_speed(),
    });
    html! { <button key={label.clone()} type="button" class="button" aria-pressed={(choice == chosen).to_string()} {onclick}>{ label }</button> }
}

/// The interval between updates of the clock's text while playing, in real milliseconds. Faster would be
/// unreadable.
const CLOCK_INTERVAL_MS: f64 = 90.0;
/// From this time on, milliseconds no longer fit the clock.
const SECONDS_FROM_US: u64 = 100_000_000;

#[derive(Clone, PartialEq, Properties)]
struct VirtualTimeDisplayProps {
    /// Whether to show fractions of a millisecond.
    exact: bool,
}

/// Shows the virtual time.
#[component]
fn VirtualTimeDisplay(props: &VirtualTimeDisplayProps) -> Html {
    let run_store = use_run_store();
    let exact = props.exact;
    let place = use_element((run_store.clone(), exact), move |element: Element| {
        let since_ms = Cell::new(CLOCK_INTERVAL_MS);
        run_store.clone().on_frame(move |moment| {
            since_ms.set(since_ms.get() + moment.passed_ms);
            if run_store.is_playing() && since_ms.get() < CLOCK_INTERVAL_MS
                || !moment.should_update(AnimatedPageLayer::Text)
            {
                return;
            }
            since_ms.set(0.0);
            let us = moment.view_us as u64;
            let text = if exact {
                LocalizedTextArgument::Moment(us).to_string()
            } else if us >= SECONDS_FROM_US {
                LocalizedTextArgument::Time(us).to_string()
            } else {
                format!("{} ms", us / 1000)
            };
            element.set_text_content(Some(&text));
        })
    });
    html! { <output ref={place} aria-live="off"></output> }
}

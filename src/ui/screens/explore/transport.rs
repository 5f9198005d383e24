//! Explore's controls: playback, the clock, the speed, and the commands for the whole cluster.

use crate::i18n::{Arg, say};
use crate::ui::acts::{self, Place};
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::panels::ask::Ask;
use crate::ui::panels::link_presets::LinkPresets;
use crate::ui::panels::tip::Tip;
use crate::ui::picture::time_bar::TimeBar;
use crate::ui::pieces::dialog::use_still;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::context::{use_page, use_tank, use_view};
use crate::ui::state::page_state::Change;
use crate::ui::state::tank::{Part, SPEED_MAX, SPEED_MIN};
use crate::ui::words::speed_text;
use std::cell::Cell;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// Play, step, and the bar to go back in time.
#[component]
pub fn Playback() -> Html {
    let slow = *use_view(|tank| tank.speed() < 1.0);
    html! {
        <section class="transport simple" aria-label={say!("page-controls").to_string()}>
            { acts::draw_named("play") }{ acts::draw_named("step") }{ acts::draw_named("undo-move") }
            <TimeBar />
            <div class="clock"><Clock exact=false /><span class={classes!("slow-motion", (!slow).then_some("is-off"))}>{ say!("page-slow-motion").into_html() }</span></div>
        </section>
    }
}

/// The playback controls while the tools are open. The term history replaces the time bar there.
#[component]
pub fn Transport() -> Html {
    html! {
        <section class="transport" aria-label={say!("page-controls").to_string()}>
            <div class="group" role="toolbar" aria-label={say!("page-controls").to_string()}>{ acts::draw_at(Place::Play) }</div>
            <div class="clock"><span class="clock-label">{ say!("page-time").into_html() }</span><Clock exact=true /></div>
            <Speed />
        </section>
    }
}

/// The write field, and the buttons that act on the whole cluster.
#[component]
pub fn Hands() -> Html {
    let page = use_page();
    let partition = page.partition.is_some();
    let tools = page.tools;
    let sensible = use_view(super::source::sensible);
    html! {
        <section class="hands" aria-label={say!("page-hands").to_string()}>
            // Hide the other controls while the user builds a partition.
            if partition {
                <Sides key="partition" />
            } else {
                <Ask key="ask" />
                if tools {
                    <div class="group" role="toolbar">{ acts::draw_at(Place::Cluster) }</div>
                    <div class="group begin" role="toolbar">{ acts::draw_at(Place::Begin) }</div>
                } else {
                    <div class="group" role="toolbar">{ for sensible.iter().map(|name| acts::draw_named(name)) }</div>
                    <Tip />
                }
            }
        </section>
    }
}

/// The controls for building a partition. They pause the run.
#[component]
fn Sides() -> Html {
    let tank = use_tank();
    use_still(&tank);
    let page = use_page();
    let done = clone!([page], Callback::from(move |()| page.dispatch(Change::Partition(false))));
    html! {
        <div class="group">
            { acts::draw_at(Place::Partition) }
            if page.tools { <LinkPresets {done} /> }
        </div>
    }
}

/// The interval between updates of the clock's text while playing, in real milliseconds. Faster would be
/// unreadable.
const READ_MS: f64 = 90.0;

#[derive(Clone, PartialEq, Properties)]
struct ClockProps {
    /// Whether to show fractions of a millisecond.
    exact: bool,
}

/// Shows the virtual time.
#[component]
fn Clock(props: &ClockProps) -> Html {
    let tank = use_tank();
    let exact = props.exact;
    let place = use_element(tank.clone(), move |element: Element| {
        let since_ms = Cell::new(READ_MS);
        tank.clone().on_frame(move |moment| {
            since_ms.set(since_ms.get() + moment.passed_ms);
            if tank.is_playing() && since_ms.get() < READ_MS || !moment.is_for(Part::Text) {
                return;
            }
            since_ms.set(0.0);
            let us = moment.view_us as u64;
            let text = if exact { Arg::Moment(us).to_string() } else { format!("{} ms", us / 1000) };
            element.set_text_content(Some(&text));
        })
    });
    html! { <output ref={place} title={say!("page-time-about").to_string()} aria-live="off"></output> }
}

#[component]
fn Speed() -> Html {
    let tank = use_tank();
    let (speed, automatic) = *use_view(|tank| (tank.speed(), tank.is_speed_automatic()));
    let oninput = clone!([tank], move |event: InputEvent| {
        tank.set_speed(f64::powf(10.0, event.target_unchecked_into::<HtmlInputElement>().value_as_number()));
    });
    let low = f64::log10(SPEED_MIN);
    let high = f64::log10(SPEED_MAX);
    let text = speed_text(speed);
    let toggle =
        move |_: MouseEvent| if automatic { tank.set_speed(speed) } else { tank.use_automatic_speed() };
    html! {
        <div class="speed">
            <button type="button" class="button small" data-do="automatic-speed" aria-pressed={automatic.to_string()}
                title={say!("page-speed-automatic-hint").to_string()} onclick={toggle}>{ say!("page-speed-automatic").into_html() }</button>
            <input type="range" aria-label={say!("page-speed").to_string()} title={say!("page-speed").to_string()} min={low.to_string()} max={high.to_string()} step="0.01" value={format!("{:.2}", f64::log10(speed))}
                aria-valuetext={say!("page-speed-value", speed = text.as_str()).to_string()} {oninput} />
            <output class="speed-text" aria-live="off">{ format!("{text} ×") }</output>
        </div>
    }
}

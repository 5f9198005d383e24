//! What lets time go by, and what can be done to the cluster.

use crate::i18n::{Arg, say};
use crate::ui::acts::{self, DoButton, On, Place};
use crate::ui::browser::math;
use crate::ui::panels::link_presets::LinkPresets;
use crate::ui::pieces::context::{use_tank, use_view};
use crate::ui::pieces::dialog::use_still;
use crate::ui::pieces::page_state::{Change, use_page};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::{Part, SPEED_MAX, SPEED_MIN};
use crate::ui::words::speed_text;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// What lets time go by.
#[component]
pub fn Transport() -> Html {
    html! {
        <section class="transport" aria-label={say!("page-controls").to_string()}>
            <div class="group" role="toolbar" aria-label={say!("page-controls").to_string()}>{ buttons(Place::Play) }</div>
            <Clock />
            <Speed />
        </section>
    }
}

/// What can be done to the cluster as a whole.
#[component]
pub fn Hands() -> Html {
    let page = use_page();
    let partition = page.partition.is_some();
    let done = Callback::from(move |()| page.dispatch(Change::Partition(false)));
    html! {
        <section class="hands" aria-label={say!("page-hands").to_string()}>
            // Who chooses the sides of a partition does nothing else meanwhile.
            if partition {
                <Sides key="partition" {done} />
            } else {
                <Ask key="ask" />
                <div key="cluster" class="group" role="toolbar">{ buttons(Place::Cluster) }</div>
                <div key="begin" class="group" role="toolbar">{ buttons(Place::Begin) }</div>
            }
        </section>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct SidesProps {
    done: Callback<()>,
}

/// What can be done while the sides of a partition are chosen. Time stands still meanwhile.
#[component]
fn Sides(props: &SidesProps) -> Html {
    let tank = use_tank();
    use_still(&tank);
    html! {
        <div class="group">
            { buttons(Place::Partition) }
            <LinkPresets done={props.done.clone()} />
        </div>
    }
}

/// The buttons at a place, about the run or the page.
fn buttons(place: Place) -> Html {
    html! { { for acts::at(place).map(|act| html! { <DoButton key={act.name} {act} on={On::All} /> }) } }
}

/// The clock is written so often while time goes by, in real milliseconds: nobody reads faster.
const READ_MS: f64 = 90.0;

/// The virtual time.
#[component]
fn Clock() -> Html {
    let tank = use_tank();
    let place = use_node_ref();
    {
        let place = place.clone();
        use_effect_with(tank, move |tank| {
            let (looked, since_ms) = (tank.clone(), Cell::new(READ_MS));
            let subscription = tank.on_frame(move |moment| {
                since_ms.set(since_ms.get() + moment.passed_ms);
                if looked.is_playing() && since_ms.get() < READ_MS || !moment.is_for(Part::Text) {
                    return;
                }
                since_ms.set(0.0);
                if let Some(element) = place.cast::<Element>() {
                    element.set_text_content(Some(&Arg::Moment(moment.view_us as u64).to_string()));
                }
            });
            move || drop(subscription)
        });
    }
    html! { <div class="clock" title={say!("page-time-about").to_string()}><span class="clock-label">{ say!("page-time").into_html() }</span><output ref={place} aria-live="off"></output></div> }
}

#[component]
fn Speed() -> Html {
    let tank = use_tank();
    let speed = use_view(|tank| tank.speed());
    let oninput = {
        let tank = tank.clone();
        move |event: InputEvent| {
            let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
            if let Some(input) = input {
                tank.set_speed(math::pow(10.0, input.value_as_number()));
            }
        }
    };
    let (low, high) = (math::log10(SPEED_MIN), math::log10(SPEED_MAX));
    let text = speed_text(*speed);
    html! {
        <label class="speed">
            <span>{ say!("page-speed").into_html() }</span>
            <input type="range" min={low.to_string()} max={high.to_string()} step="0.01" value={format!("{:.2}", math::log10(*speed))}
                aria-valuetext={say!("page-speed-value", speed = text.as_str()).to_string()} {oninput} />
            <output class="speed-text" aria-live="off">{ format!("{text} ×") }</output>
        </label>
    }
}

/// What the person asks of the cluster.
#[component]
fn Ask() -> Html {
    let tank = use_tank();
    let field = use_node_ref();
    let view = use_view(|tank| {
        (
            acts::next_request(tank),
            tank.with(|run| run.world().clients().first().map(|c| c.target.to_string())),
        )
    });
    let onsubmit = {
        let field = field.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            if let Some(input) = field.cast::<HtmlInputElement>() {
                // What was not sent can be mended.
                if acts::ask(&tank, &input.value(), None, None) {
                    input.set_value("");
                }
            }
        }
    };
    let (next, target) = &*view;
    let target = target.clone().unwrap_or_default();
    html! {
        <form class="group ask" {onsubmit}>
            <input ref={field} class="field" type="text" aria-label={say!("page-request").to_string()} maxlength="4000"
                placeholder={next.clone()} autocomplete="off" spellcheck="false" />
            <button type="submit" class="button" data-do="ask" title={say!("page-send-about", leader = target.as_str()).to_string()}>
                { say!("page-send").into_html() }
            </button>
        </form>
    }
}

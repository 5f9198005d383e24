//! Explore's controls: playback, the clock, the speed, and the commands for the whole cluster.

use crate::i18n::{LocalizedTextArgument, say};
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::commands::{self, CommandButtonLocation};
use crate::ui::labels::speed_text;
use crate::ui::panels::link_failure_presets::LinkFailurePicker;
use crate::ui::panels::onboarding_tip::OnboardingTip;
use crate::ui::panels::request_field::RequestField;
use crate::ui::picture::time_bar::TimeBar;
use crate::ui::state::hooks::{use_page, use_run_store, use_view};
use crate::ui::state::page_state::PageStateChange;
use crate::ui::state::run_store::{AnimatedPageLayer, SPEED_MAX, SPEED_MIN};
use crate::ui::widgets::dialog::use_paused;
use crate::ui::widgets::localized_html::IntoHtml;
use std::cell::Cell;
use web_sys::{Element, HtmlInputElement};
use yew::prelude::*;

/// Play, step, and the bar to go back in time.
#[component]
pub fn SimplePlaybackControls() -> Html {
    let slow = *use_view(|run_store| run_store.speed() < 1.0);
    html! {
        <section class="transport simple" aria-label={say!("page-controls").to_string()}>
            { commands::draw_named("play") }{ commands::draw_named("step") }{ commands::draw_named("undo-move") }
            <TimeBar />
            <div class="clock"><VirtualTimeDisplay exact=false /><span class={classes!("slow-motion", (!slow).then_some("is-off"))}>{ say!("page-slow-motion").into_html() }</span></div>
        </section>
    }
}

/// The playback controls while the tools are open. The term history replaces the time bar there.
#[component]
pub fn FullPlaybackControls() -> Html {
    html! {
        <section class="transport" aria-label={say!("page-controls").to_string()}>
            <div class="group" role="toolbar" aria-label={say!("page-controls").to_string()}>{ commands::draw_at(CommandButtonLocation::Play) }</div>
            <div class="clock"><span class="clock-label">{ say!("page-time").into_html() }</span><VirtualTimeDisplay exact=true /></div>
            <SpeedSlider />
        </section>
    }
}

/// The write field, and the buttons that act on the whole cluster.
#[component]
pub fn ClusterControls() -> Html {
    let page = use_page();
    let partition = page.partition.is_some();
    let tools = page.tools;
    let sensible = use_view(super::source::relevant_commands);
    html! {
        <section class="hands" aria-label={say!("page-hands").to_string()}>
            // Hide the other controls while the user builds a partition.
            if partition {
                <PartitionControls key="partition" />
            } else {
                <RequestField key="ask" />
                if tools {
                    <div class="group" role="toolbar">{ commands::draw_at(CommandButtonLocation::Cluster) }</div>
                    <div class="group begin" role="toolbar">{ commands::draw_at(CommandButtonLocation::Begin) }</div>
                } else {
                    <div class="group" role="toolbar">{ for sensible.iter().map(|name| commands::draw_named(name)) }</div>
                    <OnboardingTip />
                }
            }
        </section>
    }
}

/// The controls for building a partition. They pause the run.
#[component]
fn PartitionControls() -> Html {
    let run_store = use_run_store();
    use_paused(&run_store);
    let page = use_page();
    let done = clone!([page], Callback::from(move |()| page.dispatch(PageStateChange::Partition(false))));
    html! {
        <div class="group">
            { commands::draw_at(CommandButtonLocation::Partition) }
            if page.tools { <LinkFailurePicker {done} /> }
        </div>
    }
}

/// The interval between updates of the clock's text while playing, in real milliseconds. Faster would be
/// unreadable.
const CLOCK_INTERVAL_MS: f64 = 90.0;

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
    let place = use_element(run_store.clone(), move |element: Element| {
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
            } else {
                format!("{} ms", us / 1000)
            };
            element.set_text_content(Some(&text));
        })
    });
    html! { <output ref={place} title={say!("page-time-about").to_string()} aria-live="off"></output> }
}

#[component]
fn SpeedSlider() -> Html {
    let run_store = use_run_store();
    let (speed, automatic) = *use_view(|run_store| (run_store.speed(), run_store.is_speed_automatic()));
    let oninput = clone!([run_store], move |event: InputEvent| {
        run_store
            .set_speed(f64::powf(10.0, event.target_unchecked_into::<HtmlInputElement>().value_as_number()));
    });
    let low = f64::log10(SPEED_MIN);
    let high = f64::log10(SPEED_MAX);
    let text = speed_text(speed);
    let toggle = move |_: MouseEvent| {
        if automatic { run_store.set_speed(speed) } else { run_store.use_automatic_speed() }
    };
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

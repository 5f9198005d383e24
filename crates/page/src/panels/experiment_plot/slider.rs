//! The slider of an experiment, which stands under the plot's horizontal axis.

use crate::browser::hooks::{clone, use_styles};
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use gloo_timers::callback::Timeout;
use std::sync::Arc;
use wavetank_experiments::ExperimentResults;
use yew::prelude::*;

/// A slider with a wider range moves in steps of ten, if its bounds and value allow that.
const STEPS_MAX: u32 = 300;
/// A browser reports each press of an arrow key as a final value, so keys have to pause for this long.
const KEY_REST_MS: u32 = 600;

#[derive(PartialEq, Properties)]
pub struct PlotSliderProps {
    pub results: Arc<ExperimentResults>,
    /// Where the slider's ends are, in percent of the plot's width.
    pub extent: (f64, f64),
    /// Called with each new value while the slider moves.
    pub on_slide: Callback<String>,
    /// Called with the value at which the slider comes to rest.
    pub on_rest: Callback<u32>,
}

#[component]
pub fn PlotSlider(
    PlotSliderProps { results, extent: (from, to), on_slide, on_rest }: &PlotSliderProps,
) -> Html {
    let node = use_styles();
    let is_moved_by_key = use_mut_ref(|| false);
    let rest_timer = use_mut_ref(|| None);
    let Some((slider, [name, value])) = results.experiment().slider().zip(results.slider_label()) else {
        return Html::default();
    };

    let oninput = on_slide.reform(|event: InputEvent| value_of(&event));
    let onkeydown = clone!([is_moved_by_key], move |_: KeyboardEvent| *is_moved_by_key.borrow_mut() = true);
    let onpointerdown =
        clone!([is_moved_by_key], move |_: PointerEvent| *is_moved_by_key.borrow_mut() = false);
    let onchange = clone!([on_rest], move |event: Event| {
        let Ok(at) = value_of(&event).parse() else { return };
        if is_moved_by_key.take() {
            rest_timer.replace(Some(Timeout::new(KEY_REST_MS, clone!([on_rest], move || on_rest.emit(at)))));
        } else {
            on_rest.emit(at);
        }
    });

    let (least, most) = slider.range.clone().into_inner();
    let has_tens =
        most - least > STEPS_MAX && [most, slider.at].iter().all(|it| (it - least).is_multiple_of(10));
    html! {
        <div ref={node} class="plot-slider">
            <label data-style={format!("--from:{from:.2}%;--to:{to:.2}%")}>
                <input type="range" min={least.to_string()} max={most.to_string()} step={if has_tens { "10" } else { "1" }}
                    value={slider.at.to_string()} aria-valuetext={value.to_string()} {oninput} {onchange} {onkeydown} {onpointerdown} />
                <span>{ name.into_html() }</span><output aria-hidden="true">{ value.to_string() }</output>
            </label>
        </div>
    }
}

//! Draws a plot's curves and selected point, and handles pointer and keyboard input.

use super::point_selection::move_by_key;
use crate::explore::measure::{CumulativePlot, PlotPoint};
use crate::i18n::say;
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::browser::resize_observer::ResizeListener;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct PlotCanvasProps {
    pub plot: Rc<CumulativePlot>,
    pub selected: Option<PlotPoint>,
    pub on_resize: Callback<(f64, f64)>,
    pub on_select: Callback<PlotPoint>,
    pub on_open: Callback<PlotPoint>,
}

#[component]
pub fn PlotCanvas(
    PlotCanvasProps { plot, selected, on_resize, on_select, on_open }: &PlotCanvasProps,
) -> Html {
    let node = use_element(
        (),
        clone!([on_resize], move |element: Element| {
            let measured = element.clone();
            ResizeListener::watch(&element, move || {
                // A hidden plot keeps its size.
                if measured.client_width() > 0 {
                    on_resize.emit((measured.client_width().into(), measured.client_height().into()));
                }
            })
        }),
    );

    let find_nearest = clone!([node, plot], move |event: &MouseEvent| {
        let frame = node.cast::<Element>()?.get_bounding_client_rect();
        plot.find_nearest(
            f64::from(event.client_x()) - frame.left(),
            f64::from(event.client_y()) - frame.top(),
        )
    });
    let onpointermove = clone!([find_nearest, on_select], move |event: PointerEvent| {
        find_nearest(&event).into_iter().for_each(|point| on_select.emit(point));
    });
    let onclick = clone!([on_open], move |event: MouseEvent| {
        find_nearest(&event).into_iter().for_each(|point| on_open.emit(point));
    });

    let onkeydown = clone!([plot, selected, on_select, on_open], move |event: KeyboardEvent| {
        let is_plain = !(event.alt_key() || event.ctrl_key() || event.meta_key());
        let Some(from) = selected.filter(|_| is_plain) else { return };
        match move_by_key(&plot, from, &event.key(), event.shift_key()) {
            Some(point) => on_select.emit(point),
            None if event.key() == "Enter" => on_open.emit(from),
            None => return,
        }
        // The page has shortcuts for the same keys.
        event.prevent_default();
        event.stop_propagation();
    });

    let drawing = use_memo(Rc::clone(plot), |plot| Html::from_html_unchecked(plot.to_svg().into()));
    let cursor = selected.and_then(|point| Some((plot.colour_index(point.curve), plot.locate(point)?)));
    html! {
        <div ref={node} class="plot" tabindex="0" role="application" aria-label={say!("measure-plot").to_string()}
            aria-describedby="plot-point" {onpointermove} {onclick} {onkeydown}>
            <div aria-hidden="true">{ (*drawing).clone() }</div>
            <svg aria-hidden="true">
                if let Some((colour, (x, y))) = cursor {
                    <circle class={format!("plot-cursor curve-{colour}")} cx={format!("{x:.1}")} cy={format!("{y:.1}")} r="8" />
                }
            </svg>
        </div>
    }
}

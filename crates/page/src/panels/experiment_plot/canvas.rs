//! Shows the SVG that `wavetank_experiments` draws of a plot, marks the selected point, and handles pointer and
//! keyboard input.

use super::plot_layout::PlotLayout;
use super::point_selection::move_by_key;
use crate::browser::hooks::{clone, use_element};
use crate::browser::resize_observer::ResizeListener;
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_experiments::PlotPoint;
use web_sys::Element;
use yew::prelude::*;

/// The font size for which plots are laid out. The style sheet enlarges a whole plot by giving it a larger one.
const LAYOUT_FONT_PX: f64 = 13.0;

/// Returns the size for which to lay out the plot, or `None` while it is hidden.
fn measure_size(element: &Element) -> Option<(f64, f64)> {
    let font =
        gloo_utils::window().get_computed_style(element).ok()??.get_property_value("font-size").ok()?;
    let scale = js_sys::parse_float(&font) / LAYOUT_FONT_PX;
    let [width, height] = [element.client_width(), element.client_height()].map(|it| f64::from(it) / scale);
    (width > 0.0).then_some((width.round(), height.round()))
}

#[derive(PartialEq, Properties)]
pub struct PlotCanvasProps {
    pub plot: Rc<PlotLayout>,
    /// The size for which the plot is laid out.
    pub size: (f64, f64),
    pub selected: Option<PlotPoint>,
    pub on_resize: Callback<(f64, f64)>,
    pub on_select: Callback<PlotPoint>,
    pub on_open: Callback<PlotPoint>,
}

#[component]
pub fn PlotCanvas(
    PlotCanvasProps { plot, size, selected, on_resize, on_select, on_open }: &PlotCanvasProps,
) -> Html {
    let node = use_element(
        (),
        clone!([on_resize], move |element: Element| {
            let measured = element.clone();
            ResizeListener::watch(&element, move || {
                if let Some(size) = measure_size(&measured) {
                    on_resize.emit(size);
                }
            })
        }),
    );

    let (width, height) = *size;
    let find_nearest = clone!([node, plot], move |event: &MouseEvent| {
        let frame = node.cast::<Element>()?.get_bounding_client_rect();
        plot.find_nearest(
            (f64::from(event.client_x()) - frame.left()) * width / frame.width(),
            (f64::from(event.client_y()) - frame.top()) * height / frame.height(),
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
    let label = match **plot {
        PlotLayout::Sweep(_) => say!("plot-keys"),
        PlotLayout::Cumulative(..) => say!("measure-plot"),
    };
    html! {
        <div ref={node} class="plot" tabindex="0" role="application" aria-label={label.to_string()}
            aria-describedby="plot-point" {onpointermove} {onclick} {onkeydown}>
            <div aria-hidden="true">{ (*drawing).clone() }</div>
            <svg viewBox={format!("0 0 {width} {height}")} aria-hidden="true">
                if let Some((colour, (x, y))) = cursor {
                    <circle class={format!("plot-cursor curve-{colour}")} cx={format!("{x:.1}")} cy={format!("{y:.1}")} r="10" />
                }
            </svg>
        </div>
    }
}

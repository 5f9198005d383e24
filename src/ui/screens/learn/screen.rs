//! The lesson screen: the step's card beside the cluster or plot.

use super::measured::LessonPlot;
use super::open::Open;
use super::paper::Paper;
use super::sheet::Sheet;
use super::{replay, source, store, tracking};
use crate::ui::acts::{self, Kind};
use crate::ui::panels::caption::Caption;
use crate::ui::picture::cluster::Picture;
use crate::ui::picture::layers::Layers;
use crate::ui::pieces::notices::Notices;
use crate::ui::state::context::{use_page, use_store, use_view};
use crate::ui::state::page_state::Arrangement;
use std::rc::Rc;
use yew::html::ChildrenProps;
use yew::prelude::*;

fn has_layer(open: &Open, layer: &str) -> bool {
    open.shown().layers.as_ref().is_none_or(|layers| layers.contains(&layer))
}

fn choose_layers(open: &Open, columns: u64) -> Layers {
    let is_for_messages = |tool: &String| acts::named(tool).is_some_and(|act| act.on == Kind::Message);
    let arrangements = [("ring", Arrangement::Ring), ("rows", Arrangement::Rows)];
    let named =
        arrangements.into_iter().find(|(name, _)| open.shown().layers.is_some() && has_layer(open, name));
    Layers {
        arrangement: named.map(|(_, arrangement)| arrangement),
        hidden: Layers::OPTIONAL.into_iter().filter(|layer| !has_layer(open, layer.name())).collect(),
        cells: open.shown().cells.clone(),
        values: open.shown().values.clone(),
        offers_messages: !open.is_quiz()
            && open.shown().tools.as_ref().is_none_or(|tools| tools.iter().any(is_for_messages)),
        since: open.visit.since,
        columns,
    }
}

/// Shows the open lesson. `children` are placed after the picture.
#[component]
pub fn LessonScreen(props: &ChildrenProps) -> Html {
    let page = use_page();
    let open = use_store(store::get(&page)).read().lesson.clone();
    let followed = page.clone();
    use_memo((), |()| page.lesson_tank().subscribe(move || tracking::follow(&followed)));

    // A solution has captions of its own.
    let has_captions = *use_view(|tank| tank.playback().is_some() && !replay::shows_prediction(tank));
    let step = open.as_ref().map(|open| (Rc::as_ptr(&open.found), open.progress.step));
    let columns = *use_memo(step, |_| open.as_ref().and_then(source::predict_last_index).unwrap_or(0));

    let Some(open) = open else { return Html::default() };
    let has_plot = open.shown().measure.is_some();
    let has_cluster = !has_plot || open.visit.watched.is_some();
    html! {
        <>
            <main class={classes!("layout", page.layout.class())} id="main">
                <Sheet />
                <div class="explore">
                    <div class="plot-slot">if has_plot { <LessonPlot /> }</div>
                    if has_cluster { <div class="scene"><Picture detailed={has_layer(&open, "indexes")} has_details=false layers={Rc::new(choose_layers(&open, columns))} /></div> }
                    if has_cluster && has_layer(&open, "captions") { <Caption since={(!has_captions).then_some(open.visit.since)} explains=false /> }
                    <Notices />
                </div>
                { props.children.clone() }
            </main>
            <Paper />
        </>
    }
}

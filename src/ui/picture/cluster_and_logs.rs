//! The page's main picture: the cluster view together with the servers' logs.

use super::area_layout::{ClusterAndLogsLayout, lay_out_picture, lay_out_sites};
use super::cluster_view::{self, ClusterPanel};
use super::geometry::{DecisionArea, PixelSize};
use super::lesson_display_settings::LessonDisplaySettings;
use super::logs::decision::{self, view_model::ServerDecisionView};
use super::logs::{self, LogGrid};
use super::selection_toolbar::SelectionToolbar;
use crate::ui::browser::dom;
use crate::ui::browser::hooks::{clone, use_element, use_styles};
use crate::ui::browser::resize_observer::ResizeListener;
use crate::ui::state::hooks::{use_page, use_run_store, use_store, use_view, use_view_of};
use crate::ui::state::page_handle::{PageHandle, PerScreenStore};
use crate::ui::state::page_state::{PageDisplayMode, ServerArrangement};
use crate::ui::state::store::namespaced_storage::NamespacedStorage;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The picture's last measured size. A new picture starts with it, so that the layout does not jump.
struct LastVisualizationSize(PixelSize);

impl PerScreenStore for LastVisualizationSize {
    fn load(_: NamespacedStorage) -> LastVisualizationSize {
        LastVisualizationSize(PixelSize { width: 1400.0, height: 560.0 })
    }
}

/// Stores the size of a picture element, such as the placeholder in `index.html`.
pub fn store_measured_size(page: &PageHandle, picture: &Element) {
    let rect = picture.get_bounding_client_rect();
    let scale = dom::scale_of(picture);
    let room = PixelSize { width: (rect.width() / scale).floor(), height: (rect.height() / scale).floor() };
    let store = page.store::<LastVisualizationSize>();
    // A hidden picture has no size.
    if room.width >= 1.0 && room.height >= 1.0 && store.read().0 != room {
        store.update(|size| size.0 = room);
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct ClusterAndLogsProps {
    /// Whether to also show disk writes, nextIndex and matchIndex.
    pub detailed: bool,
    /// Whether the details panel is open.
    #[prop_or(true)]
    pub has_details: bool,
    /// The lesson's display settings, if a lesson fills the screen.
    #[prop_or_default]
    pub layers: Option<Rc<LessonDisplaySettings>>,
}

/// The cluster and its logs. Its size is that of its container, whatever it shows.
#[component]
pub fn ClusterAndLogs(props: &ClusterAndLogsProps) -> Html {
    let run_store = use_run_store();
    let page = use_page();
    let room = use_store(page.store::<LastVisualizationSize>()).read().0;
    let watch =
        clone!([page], |root: Element| ResizeListener::watch(&root.clone(), move || store_measured_size(
            &page, &root
        )));
    let root = use_element((), watch);

    let generation = *use_view(|run_store| run_store.generation());
    let given = *use_memo(generation, |_| logs::source::begins_with_entries(&run_store));
    let ClusterAndLogsProps { detailed, has_details, ref layers } = *props;
    let sites = use_view(cluster_view::source::read_site_layout);
    let division = use_view_of(
        run_store.clone(),
        (page.arrangement, layers.clone()),
        move |run_store, (chosen, layers)| {
            let contents = logs::source::layout_inputs(run_store, given);
            match cluster_view::source::read_site_layout(run_store) {
                Some(sites) => lay_out_sites(room, *chosen, contents, layers.as_deref(), sites.groups()),
                None => lay_out_picture(room, *chosen, contents, layers.as_deref()),
            }
        },
    );
    let ClusterAndLogsLayout { cluster: stage, logs, decision: area } = *division;
    let decision = use_view_of(run_store, (area, layers.clone()), |run_store, (area, layers)| {
        area.and_then(|area| Some((area, decision::source::read_current(run_store, layers.as_deref())?)))
    });

    let arrangement = stage.arrangement;
    let class = classes!(
        "picture",
        if arrangement == ServerArrangement::Rows { "in-rows" } else { "in-ring" },
        (stage.size.width == room.width).then_some("stacked"),
        stage.has_inboxes.then_some("has-inboxes"),
        stage.has_client_row.then_some("has-client-row")
    );
    html! {
        <div ref={root} {class} data-without={layers.as_ref().map(|layers| layers.hidden_names())}>
            <ClusterPanel layout={stage} {detailed} layers={layers.clone()} />
            if let Some(room) = logs { <LogGrid {room} size={stage.rows} {arrangement} {detailed} layers={layers.clone()} decision={Rc::clone(&decision)} /> }
            if let Some((area, decision)) = (*decision).clone() { <DecisionBand {area} {decision} /> }
            if let (Some(sites), ServerArrangement::Rows) = (&*sites, arrangement) {
                <p class="site-round-trips">{ sites.describe_round_trips().to_string() }</p>
            }
            <SelectionToolbar {has_details} offers_details={layers.is_none() && page.layout == PageDisplayMode::Workbench} layout={*division} />
        </div>
    }
}

#[derive(Clone, PartialEq, Properties)]
struct DecisionBandProps {
    area: DecisionArea,
    decision: ServerDecisionView,
}

/// A decision that is centred in its area. The logs draw those that line up with their columns.
#[component]
fn DecisionBand(DecisionBandProps { area, decision }: &DecisionBandProps) -> Html {
    let root = use_styles();
    let style = format!("top:{}px;height:{}px", area.top, area.height);
    html! { <div ref={root}><div class="decision-band" data-style={style}>{ for decision::draw_frame(decision) }</div></div> }
}

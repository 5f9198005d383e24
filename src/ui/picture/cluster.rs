//! The page's main picture: the cluster view together with the servers' logs.

use super::actions::Actions;
use super::division::{Division, divide};
use super::geometry::Room;
use super::layers::Layers;
use super::logs::decision::DecisionBand;
use super::logs::{self, Logs};
use super::stage::Stage;
use crate::ui::browser::hooks::{clone, use_element};
use crate::ui::browser::resized::Resized;
use crate::ui::state::context::{use_page, use_store, use_tank, use_view, use_view_of};
use crate::ui::state::page::{Page, ScreenStore};
use crate::ui::state::page_state::Arrangement;
use crate::ui::state::store::storage::KeyStorage;
use std::rc::Rc;
use web_sys::Element;
use yew::prelude::*;

/// The picture's last measured size. A new picture starts with it, so that the layout does not jump.
struct PictureSize(Room);

impl ScreenStore for PictureSize {
    fn load(_: KeyStorage) -> PictureSize {
        PictureSize(Room { width: 1400.0, height: 560.0 })
    }
}

/// Stores the size of a picture element, such as the placeholder in `index.html`.
pub fn measure(page: &Page, picture: &Element) {
    let rect = picture.get_bounding_client_rect();
    let room = Room { width: rect.width().floor(), height: rect.height().floor() };
    let store = page.store::<PictureSize>();
    // A hidden picture has no size.
    if room.width >= 1.0 && room.height >= 1.0 && store.read().0 != room {
        store.update(|size| size.0 = room);
    }
}

#[derive(Clone, PartialEq, Properties)]
pub struct PictureProps {
    /// Whether to also show disk writes, nextIndex and matchIndex.
    pub detailed: bool,
    /// Whether the details panel is open.
    #[prop_or(true)]
    pub has_details: bool,
    /// The lesson's display settings, if a lesson fills the screen.
    #[prop_or_default]
    pub layers: Option<Rc<Layers>>,
}

/// The cluster and its logs. Its size is that of its container, whatever it shows.
#[component]
pub fn Picture(props: &PictureProps) -> Html {
    let tank = use_tank();
    let page = use_page();
    let room = use_store(page.store::<PictureSize>()).read().0;
    let watch = clone!([page], |root: Element| Resized::watch(&root.clone(), move || measure(&page, &root)));
    let root = use_element((), watch);

    let generation = *use_view(|tank| tank.generation());
    let given = *use_memo(generation, |_| logs::source::begins_with_entries(&tank));
    let PictureProps { detailed, has_details, ref layers } = *props;
    let division = use_view_of(tank, (page.arrangement, layers.clone()), move |tank, (chosen, layers)| {
        divide(room, *chosen, logs::source::contents(tank, given), layers.as_deref())
    });
    let Division { stage, logs, has_band } = *division;

    let arrangement = stage.arrangement;
    let class = classes!(
        "picture",
        if arrangement == Arrangement::Rows { "in-rows" } else { "in-ring" },
        (stage.room.width == room.width).then_some("stacked"),
        stage.has_inboxes.then_some("has-inboxes"),
        stage.has_client_row.then_some("has-client-row")
    );
    html! {
        <div ref={root} {class} data-without={layers.as_ref().map(|layers| layers.hidden_names())}>
            <Stage layout={stage} {detailed} layers={layers.clone()} />
            if let Some(room) = logs { <Logs {room} size={stage.rows} {arrangement} {detailed} layers={layers.clone()} /> }
            if let Some(layers) = layers.clone().filter(|_| has_band) { <DecisionBand {layers} /> }
            <Actions {has_details} offers_details={layers.is_none()} />
        </div>
    }
}

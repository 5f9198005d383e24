//! The button on the stage that names the sea in force, and its menu of all four.

use crate::ui::acts::{self, DoButton, On, Place, Scene, Sea};
use crate::ui::pieces::context::{use_tank, use_view_of};
use crate::ui::pieces::page_state::use_page;
use crate::words::say;
use web_sys::HtmlElement;
use yew::prelude::*;

/// The name of the menu, by which the browser opens it.
const MENU: &str = "sea-menu";

/// The button and its menu; neither while a lesson offers no sea.
#[component]
pub fn SeaMenu() -> Html {
    let menu = use_node_ref();
    let (tank, page) = (use_tank(), use_page());
    let sea = use_view_of(tank, page, |tank, page| {
        let offered = acts::at(Place::Seas).any(|act| act.look(&Scene { tank, page }, On::All).is_some());
        offered.then(|| tank.with(|run| Sea::of(run.world()).map_or("custom", |sea| sea.name)))
    });
    let Some(sea) = *sea else { return html! {} };
    let chosen = {
        let menu = menu.clone();
        move |_: MouseEvent| {
            if let Some(menu) = menu.cast::<HtmlElement>() {
                // A menu that is closed already stays so.
                let _ = menu.hide_popover();
            }
        }
    };
    html! {
        <>
            <button type="button" class="button small sea" popovertarget={MENU} title={say!("panel-seas-hint").to_string()}>{ say!("act-sea", sea) }</button>
            <div ref={menu} id={MENU} class="menu" popover="auto" role="group" aria-label={say!("panel-seas").to_string()} onclick={chosen}>
                { for acts::at(Place::Seas).map(|act| html! { <DoButton key={act.name} {act} on={On::All} /> }) }
            </div>
        </>
    }
}

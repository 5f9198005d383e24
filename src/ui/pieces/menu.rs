//! A menu that a button opens by its `popovertarget`.

use web_sys::HtmlElement;
use yew::prelude::*;

/// What a [`Menu`] needs.
#[derive(Clone, PartialEq, Properties)]
pub struct MenuProps {
    /// The name by which its button opens it.
    pub id: &'static str,
    /// Its name for screen readers.
    pub label: AttrValue,
    /// Its buttons.
    pub children: Html,
}

/// A menu that closes after a choice. The browser also closes it on Escape and on a click elsewhere.
#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let menu = use_node_ref();
    let onclick = {
        let menu = menu.clone();
        move |_: MouseEvent| {
            if let Some(menu) = menu.cast::<HtmlElement>() {
                // A dialog that the choice has opened may have closed it already.
                let _ = menu.hide_popover();
            }
        }
    };
    html! {
        <div ref={menu} id={props.id} class="menu" popover="auto" role="group" aria-label={&props.label} {onclick}>{ props.children.clone() }</div>
    }
}

//! The sidebar with explanations and details. On a phone it is a bottom sheet with three heights: tab names
//! only, half the page, or all of it.

use super::divider::parent;
use super::topics::{self, Back};
use crate::i18n::say;
use crate::ui::browser::dom;
use crate::ui::browser::hooks::clone;
use crate::ui::panels::broken::{Broken, PlaybackPanel, ShrinkPanel};
use crate::ui::panels::details::Details;
use crate::ui::panels::shorthand::StartState;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::screens::teach::Studio;
use crate::ui::state::context::{use_page, use_page_view, use_tank};
use crate::ui::state::page_state::Change;
use crate::ui::state::sidebar_tab::SidebarTab;
use std::rc::Rc;
use web_sys::{Element, PointerEvent};
use yew::html::ChildrenProps;
use yew::prelude::*;

/// The resting heights of the bottom sheet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Stop {
    Low,
    Half,
    High,
}

impl Stop {
    /// The value of `data-stop`, from which the style sheet sets the height.
    fn name(self) -> &'static str {
        match self {
            Stop::Low => "low",
            Stop::Half => "half",
            Stop::High => "high",
        }
    }

    /// Returns the height to snap to, for a sheet released at this fraction of the page's height.
    fn nearest(part: f64) -> Stop {
        match part {
            ..0.25 => Stop::Low,
            0.25..0.7 => Stop::Half,
            _ => Stop::High,
        }
    }

    /// Returns the height after a tap on the handle.
    fn next(self) -> Stop {
        match self {
            Stop::Low => Stop::Half,
            Stop::Half => Stop::High,
            Stop::High => Stop::Low,
        }
    }
}

/// Raises a collapsed sheet to half height.
fn raise(stop: &UseStateHandle<Stop>) {
    if **stop == Stop::Low {
        stop.set(Stop::Half);
    }
}

/// A drag of the bottom sheet in progress.
#[derive(Clone, Copy)]
struct Held {
    from_y: f64,
    height: f64,
    moved: bool,
}

/// The distance beyond which a touch counts as a drag, in CSS pixels.
const MOVED: f64 = 6.0;

/// The sidebar's panels other than the tabs, and the handle of the bottom sheet.
#[component]
pub fn Explains() -> Html {
    let is_recording = use_page().is_recording;
    let has_details = *use_page_view(topics::shows_details);

    html! {
        <>
            <Handle />
            <Back />
            <StartState />
            // The walkthrough comes first, so that its buttons do not move when a violation appears.
            <PlaybackPanel />
            <Broken />
            <ShrinkPanel />
            if is_recording { <Studio /> }
            if has_details { <Details /> }
        </>
    }
}

/// The examples or the legend by themselves, while the tools and their tabs are closed.
#[component]
pub fn List(props: &ChildrenProps) -> Html {
    let page = use_page();
    let name = page.tab.name();
    let title = say!("page-tab", name).to_string();

    let close = move |_: MouseEvent| page.dispatch(Change::Explore);
    html! {
        <section key={name} class="tab-panel list" aria-label={title.clone()} tabindex="0">
            <header class="panel-head">
                <h2>{ title }</h2>
                <button type="button" class="button icon" onclick={close} aria-label={say!("page-close").to_string()}>{ "✕" }</button>
            </header>
            { props.children.clone() }
        </section>
    }
}

/// Raises the sheet when a new topic opens or a tab is requested.
#[hook]
fn use_raised(stop: &UseStateHandle<Stop>, place: &NodeRef) {
    let page = use_page();
    let open_topics = use_page_view(topics::open);
    let raised = stop.clone();
    let place = place.clone();
    let before = use_mut_ref(Rc::default);
    use_effect_with(open_topics, move |open_topics| {
        let before = before.replace(Rc::clone(open_topics));
        // Raise the sheet for topics that open, not for those that close.
        if open_topics.iter().any(|topic| !before.contains(topic)) {
            raise(&raised);
        }
        // Scroll only on a change, since scrolling forces a layout.
        if let Some(sheet) = parent(&place).filter(|_| before != *open_topics) {
            sheet.set_scroll_top(0);
        }
    });

    let raised = stop.clone();
    let before = use_mut_ref(|| if page.tab == SidebarTab::Events { page.tabs_asked } else { 0 });
    use_effect_with(page.tabs_asked, move |asked| {
        if before.replace(*asked) != *asked {
            raise(&raised);
        }
    });
}

/// The handle that resizes the bottom sheet, by tap or drag.
#[component]
fn Handle() -> Html {
    let tank = use_tank();
    let stop = use_state_eq(|| Stop::Low);
    let held = use_mut_ref(|| None::<Held>);
    let place = use_node_ref();
    use_raised(&stop, &place);
    use_effect_with((*stop, place.clone()), |(stop, place)| {
        parent(place).iter().for_each(|sheet| dom::set_attribute(sheet, "data-stop", stop.name()));
    });

    let onpointerdown = clone!([held, place], move |event: PointerEvent| {
        let Some(sheet) = parent(&place) else { return };
        if let Some(handle) = event.target_dyn_into::<Element>() {
            // Without pointer capture, dragging works only while the pointer is over the handle.
            let _ = handle.set_pointer_capture(event.pointer_id());
        }
        let from_y = f64::from(event.client_y());
        let height = f64::from(sheet.offset_height());
        held.replace(Some(Held { from_y, height, moved: false }));
    });

    let onpointermove = clone!([held, place], move |event: PointerEvent| {
        let (Some(held), Some(sheet)) = (&mut *held.borrow_mut(), parent(&place)) else { return };
        let up = held.from_y - f64::from(event.client_y());
        held.moved |= up.abs() > MOVED;
        if held.moved {
            dom::set_style(&sheet, "height", &format!("{}px", (held.height + up).max(0.0)));
        }
    });

    let onpointerup = clone!([held, stop, place], move |_: PointerEvent| {
        let Some(sheet) = parent(&place) else { return };
        let moved = held.borrow().is_some_and(|held| held.moved);
        let page = sheet.parent_element().map_or(1, |parent| parent.client_height());
        if moved {
            stop.set(Stop::nearest(f64::from(sheet.offset_height()) / f64::from(page.max(1))));
        }
        dom::set_style(&sheet, "height", "");
    });

    // Ignore the click that ends a drag.
    let onclick = clone!([stop], move |_: MouseEvent| {
        if !held.take().is_some_and(|held| held.moved) {
            stop.set(stop.next());
        }
    });
    let lower = clone!([stop, place], move |_: MouseEvent| {
        stop.set(Stop::Low);
        // Clear the selection, so that selecting the same item raises the sheet again.
        tank.select(None);
        // This button is about to disappear, so move the focus to the handle.
        dom::focus(place.cast());
    });

    html! {
        <>
            <button ref={place} type="button" class="rail-handle" aria-expanded={(*stop != Stop::Low).to_string()} aria-label={say!("page-rail-handle").to_string()}
                {onpointerdown} {onpointermove} {onpointerup} {onclick}></button>
            if *stop != Stop::Low {
                <button type="button" class="rail-lower" onclick={lower}>{ say!("page-rail-lower").into_html() }</button>
            }
        </>
    }
}

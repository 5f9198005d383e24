//! The divider that resizes the sidebar, by pointer or arrow keys. Its position is stored. Dragged to the
//! edge, it collapses the sidebar to icons until there is something new to show.

use super::sidebar_topic_selection;
use crate::i18n::say;
use crate::ui::browser::hooks::clone;
use crate::ui::browser::user_preferences;
use crate::ui::state::hooks::{use_page, use_page_view};
use crate::ui::state::page_state::PageStateChange;
use crate::ui::state::sidebar_tab::TabGroup;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent, PointerEvent};
use yew::prelude::*;

/// The sidebar's default width, in CSS pixels.
const WIDTH_DEFAULT: i32 = 368;
/// The minimum width of the open sidebar.
const WIDTH_MIN: i32 = 224;
/// How far an arrow key moves the divider.
const STEP: i32 = 32;

/// Returns a group's icon as an SVG path: lines of text, a book, a fork, or three servers.
fn icon_path(group: TabGroup) -> &'static str {
    match group {
        TabGroup::Events => "M3 5h14M3 10h14M3 15h9",
        TabGroup::Learn => "M10 5C8 3 5 3 2 4v12c3-1 6-1 8 1 2-2 5-2 8-1V4c-3-1-6-1-8 1v12",
        TabGroup::WhatIf => "M2 10h6l5-6h5M8 10l5 6h5",
        TabGroup::Cluster => "M8 2h4v4H8zM2 13h4v4H2zM14 13h4v4h-4zM9 6l-5 7M11 6l5 7M6 15h8",
    }
}

/// Returns the sidebar's width for a divider `pixels` from the right edge: 0 if collapsed, and at most half
/// of the `page` width.
fn width_for(pixels: i32, page: i32) -> i32 {
    if pixels < WIDTH_MIN / 2 { 0 } else { pixels.clamp(WIDTH_MIN, (page / 2).max(WIDTH_MIN)) }
}

/// Returns a node's parent element.
pub fn parent(line: &NodeRef) -> Option<HtmlElement> {
    line.cast::<Element>()?.parent_element()?.dyn_into().ok()
}

/// Returns the sidebar's width and its setter. The width is applied as the CSS variable `--rail` on the
/// divider's parent.
#[hook]
fn use_width(line: &NodeRef) -> (i32, Callback<i32>) {
    let width = use_state_eq(|| user_preferences::read("rail").and_then(|text| text.parse::<i32>().ok()));
    let shown = line.clone();
    let line = line.clone();
    use_effect_with(*width, move |width| {
        let style = parent(&shown).map(|parent| parent.style());
        if let (Some(style), Some(width)) = (&style, width) {
            // If this fails, the sidebar keeps its width.
            let _ = style.set_property("--rail", &format!("{width}px"));
        }
        move || drop(style.map(|style| style.remove_property("--rail")))
    });

    let setter = width.setter();
    let set = move |pixels: i32| {
        let width = width_for(pixels, parent(&line).map_or(0, |layout| layout.client_width()));
        user_preferences::write("rail", &width.to_string());
        setter.set(Some(width));
    };
    (width.unwrap_or(WIDTH_DEFAULT), Callback::from(set))
}

/// The draggable divider between the picture and the sidebar.
#[component]
pub fn SidebarDivider() -> Html {
    let page = use_page();
    let line = use_node_ref();
    let (now, set) = use_width(&line);

    let shown = (page.tab_requests, (*use_page_view(sidebar_topic_selection::list_open_topics)).clone());
    let before = use_mut_ref(|| shown.clone());
    let unfold = set.clone();
    use_effect_with(shown, move |shown| {
        let (tabs_asked, topics) = before.replace(shown.clone());
        let asked = shown.0 != tabs_asked || shown.1.iter().any(|topic| !topics.contains(topic));
        if asked && now == 0 {
            unfold.emit(WIDTH_DEFAULT);
        }
    });

    let onpointerdown = |event: PointerEvent| {
        if let Some(line) = event.target_dyn_into::<Element>() {
            // Without pointer capture, dragging works only while the pointer is over the divider.
            let _ = line.set_pointer_capture(event.pointer_id());
        }
    };
    let onpointermove = clone!([set, line], move |event: PointerEvent| {
        if let Some(layout) = parent(&line).filter(|_| event.buttons() & 1 == 1) {
            set.emit(layout.client_width() - event.client_x());
        }
    });

    let toggled = if now == 0 { WIDTH_DEFAULT } else { 0 };
    let ondblclick = set.reform(move |_: MouseEvent| toggled);
    let onkeydown = move |event: KeyboardEvent| {
        set.emit(match event.key().as_str() {
            "ArrowLeft" => (now + STEP).max(WIDTH_MIN),
            "ArrowRight" if now <= WIDTH_MIN => 0,
            "ArrowRight" => (now - STEP).max(WIDTH_MIN),
            "Enter" => toggled,
            _ => return,
        });
        event.prevent_default();
        event.stop_propagation();
    };

    let icon = |group: TabGroup| {
        let page = page.clone();
        let name = say!("page-place", name = group.name()).to_string();
        let onclick = move |_: MouseEvent| page.dispatch(PageStateChange::Tab(page.last_tab(group)));
        html! {
            <button type="button" class="button icon" title={name.clone()} aria-label={name} {onclick}>
                <svg viewBox="0 0 20 20" width="18" height="18" aria-hidden="true"><path d={icon_path(group)} /></svg>
            </button>
        }
    };

    html! {
        <>
            <div ref={line} class={classes!("divider", (now == 0).then_some("folded"))} role="separator" tabindex="0" aria-orientation="vertical"
                aria-label={say!("page-divider").to_string()} title={say!("page-divider-hint").to_string()} aria-valuenow={now.to_string()} aria-valuemin="0"
                {onpointerdown} {onpointermove} {ondblclick} {onkeydown}></div>
            if now == 0 { <div class="rail-icons">{ for TabGroup::ALL.map(icon) }</div> }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_sidebar_is_wide_enough_to_be_read_or_folded_away_and_leaves_half_of_the_page() {
        let table = [(0, 0), (100, 0), (150, WIDTH_MIN), (300, 300), (900, 600), (-50, 0)];
        for (pixels, width) in table {
            assert_eq!(width_for(pixels, 1200), width, "{pixels}");
        }
    }
}

//! The line between stage and rail, which can be moved: by pointer, or by the arrow keys. Moved to the edge, it folds the rail to icons, until
//! a panel is asked for. Where it stands is remembered.

use crate::ui::browser::prefs;
use crate::ui::pieces::page_state::{Change, PLACES, use_page};
use crate::words::say;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent, PointerEvent};
use yew::prelude::*;

/// Where the width is remembered.
const KEY: &str = "rail";
/// The width at first, in CSS pixels.
const USUAL: i32 = 368;
/// Narrower than this, the rail is folded away.
const LEAST: i32 = 224;
/// How far an arrow key moves the line.
const STEP: i32 = 32;

/// The icon of each of [`PLACES`]: lines of text, a book, a fork, and three servers.
const ICONS: [&str; PLACES.len()] = [
    "M3 5h14M3 10h14M3 15h9",
    "M10 5C8 3 5 3 2 4v12c3-1 6-1 8 1 2-2 5-2 8-1V4c-3-1-6-1-8 1v12",
    "M2 10h6l5-6h5M8 10l5 6h5",
    "M8 2h4v4H8zM2 13h4v4H2zM14 13h4v4h-4zM9 6l-5 7M11 6l5 7M6 15h8",
];

/// The rail's width for a line that stands `pixels` from the right edge of a page this wide. The stage keeps half of the page.
fn width_for(pixels: i32, page: i32) -> i32 {
    if pixels < LEAST / 2 { 0 } else { pixels.clamp(LEAST, (page / 2).max(LEAST)) }
}

/// The line.
#[component]
pub fn Divider() -> Html {
    let (page, place) = (use_page(), use_node_ref());
    let width = use_state_eq(|| prefs::read(KEY).and_then(|text| text.parse::<i32>().ok()));
    let layout = {
        let place = place.clone();
        move || place.cast::<Element>()?.parent_element()?.dyn_into::<HtmlElement>().ok()
    };
    {
        let layout = layout.clone();
        use_effect_with(*width, move |width| {
            let (Some(layout), Some(width)) = (layout(), *width) else { return };
            // Without it the rail is as wide as it was.
            let _ = layout
                .style()
                .set_property("--rail", &format!("{}px", width_for(width, layout.client_width())));
        });
    }
    let set = {
        let (width, layout) = (width.setter(), layout.clone());
        move |pixels: i32| {
            let page = layout().map_or(0, |layout| layout.client_width());
            let pixels = width_for(pixels, page);
            prefs::write(KEY, &pixels.to_string());
            width.set(Some(pixels));
        }
    };
    let now = width.unwrap_or(USUAL);
    let toggled = if now == 0 { USUAL } else { 0 };
    {
        let (set, before) = (set.clone(), use_mut_ref(|| page.tabs_asked));
        use_effect_with(page.tabs_asked, move |asked| {
            if before.replace(*asked) != *asked && now == 0 {
                set(USUAL);
            }
        });
    }
    let onpointerdown = |event: PointerEvent| {
        if let Some(line) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) {
            // A pointer that can't be captured moves the line only while it is above it.
            let _ = line.set_pointer_capture(event.pointer_id());
        }
    };
    let onpointermove = {
        let (set, layout) = (set.clone(), layout);
        move |event: PointerEvent| {
            if event.buttons() & 1 == 1
                && let Some(layout) = layout()
            {
                set(layout.client_width() - event.client_x());
            }
        }
    };
    let ondblclick = {
        let set = set.clone();
        move |_: MouseEvent| set(toggled)
    };
    let icon = |place: usize| {
        let (page, name) = (page.clone(), say!("page-place", name = PLACES[place].0).to_string());
        let onclick = move |_: MouseEvent| page.dispatch(Change::Tab(page.left[place]));
        html! {
            <button type="button" class="button icon" title={name.clone()} aria-label={name} {onclick}>
                <svg viewBox="0 0 20 20" width="18" height="18" aria-hidden="true"><path d={ICONS[place]} /></svg>
            </button>
        }
    };
    let icons = html! { if now == 0 { <div class="rail-icons">{ for (0..PLACES.len()).map(icon) }</div> } };
    let onkeydown = move |event: KeyboardEvent| {
        let to = match event.key().as_str() {
            "ArrowLeft" => (now + STEP).max(LEAST),
            "ArrowRight" if now <= LEAST => 0,
            "ArrowRight" => now - STEP,
            "Enter" => toggled,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        set(to);
    };
    html! {
        <>
        <div ref={place} class={classes!("divider", (now == 0).then_some("folded"))} role="separator" tabindex="0" aria-orientation="vertical"
            aria-label={say!("page-divider").to_string()} title={say!("page-divider-hint").to_string()} aria-valuenow={now.to_string()} aria-valuemin="0"
            {onpointerdown} {onpointermove} {ondblclick} {onkeydown}></div>
        { icons }
        </>
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_rail_is_wide_enough_to_be_read_or_folded_away_and_leaves_half_of_the_page() {
        let table = [(0, 0), (100, 0), (150, LEAST), (300, 300), (900, 600), (-50, 0)];
        for (pixels, width) in table {
            assert_eq!(width_for(pixels, 1200), width, "{pixels}");
        }
    }
}

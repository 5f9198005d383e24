//! The two lines that resize panels, by pointer or by the arrow keys: between stage and rail, and between stage and logs. Their
//! positions are remembered. At the edge, the first one folds the rail to icons, until there is something new to show in it.

use super::topics;
use crate::i18n::say;
use crate::ui::browser::late::Late;
use crate::ui::browser::prefs::{self, use_media};
use crate::ui::browser::resized::Resized;
use crate::ui::picture::logs::{self, Logs};
use crate::ui::pieces::context::use_view;
use crate::ui::pieces::page_state::{Change, LEGEND, PLACES, TABS, use_page};
use crate::ui::pieces::said::IntoHtml;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement, KeyboardEvent, PointerEvent};
use yew::prelude::*;

/// The rail's width at first, in CSS pixels.
const USUAL: i32 = 368;
/// Narrower than this, the rail is folded away.
const LEAST: i32 = 224;
/// The logs keep their indexes and two rows.
const LOGS_LEAST: i32 = 72;
/// How far an arrow key moves a line.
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

/// The height of the logs for a line that stands `pixels` above their foot: no more than their rows can use. The style sheet
/// keeps the stage's share.
fn height_for(pixels: i32, servers: usize) -> i32 {
    pixels.min(logs::full_height(servers)).max(LOGS_LEAST)
}

/// The element that a line stands in.
fn parent(line: &NodeRef) -> Option<HtmlElement> {
    line.cast::<Element>()?.parent_element()?.dyn_into().ok()
}

/// The size that the user gave a panel, and a way to change it. It is stored under that name, and the style sheet has it as the
/// property of the same name, around the line.
#[hook]
fn use_size(name: &'static str, line: &NodeRef) -> (Option<i32>, Callback<Option<i32>>) {
    let size = use_state_eq(|| prefs::read(name).and_then(|text| text.parse::<i32>().ok()));
    let line = line.clone();
    use_effect_with(*size, move |size| {
        let value = size.map(|size| format!("{size}px")).unwrap_or_default();
        // Without it the panel keeps its size.
        let _ = parent(&line).map(|parent| parent.style().set_property(&format!("--{name}"), &value));
    });
    let setter = size.setter();
    let set = move |size: Option<i32>| {
        prefs::write(name, &size.map(|size| size.to_string()).unwrap_or_default());
        setter.set(size);
    };
    (*size, Callback::from(set))
}

#[derive(Clone, PartialEq, Properties)]
struct LineProps {
    line: NodeRef,
    /// Whether its panel is on its right; otherwise it is below.
    upright: bool,
    class: Classes,
    label: AttrValue,
    hint: AttrValue,
    /// The size of its panel.
    now: i32,
    /// The pointer has dragged it to this coordinate of the window.
    on_drag: Callback<i32>,
    /// A key asks for a panel that is larger by this many pixels.
    on_step: Callback<i32>,
    /// It got a double click, or Enter.
    on_toggle: Callback<()>,
}

/// A line that can be moved.
#[component]
fn Line(props: &LineProps) -> Html {
    let LineProps { line, upright, class, label, hint, now, on_drag, on_step, on_toggle } = props.clone();
    let onpointerdown = |event: PointerEvent| {
        if let Some(line) = event.target_dyn_into::<Element>() {
            // A pointer that can't be captured moves the line only while it is above it.
            let _ = line.set_pointer_capture(event.pointer_id());
        }
    };
    let onpointermove = move |event: PointerEvent| {
        if event.buttons() & 1 == 1 {
            on_drag.emit(if upright { event.client_x() } else { event.client_y() });
        }
    };
    let ondblclick = on_toggle.reform(|_: MouseEvent| ());
    let onkeydown = move |event: KeyboardEvent| {
        match (event.key().as_str(), upright) {
            ("ArrowLeft", true) | ("ArrowUp", false) => on_step.emit(STEP),
            ("ArrowRight", true) | ("ArrowDown", false) => on_step.emit(-STEP),
            ("Enter", _) => on_toggle.emit(()),
            _ => return,
        }
        event.prevent_default();
        event.stop_propagation();
    };
    html! {
        <div ref={line} class={classes!("divider", class)} role="separator" tabindex="0" aria-orientation={if upright { "vertical" } else { "horizontal" }}
            aria-label={label} title={hint} aria-valuenow={now.to_string()} aria-valuemin="0"
            {onpointerdown} {onpointermove} {ondblclick} {onkeydown}></div>
    }
}

/// The line between stage and rail.
#[component]
pub fn RailDivider() -> Html {
    let (page, line) = (use_page(), use_node_ref());
    let (width, set) = use_size("rail", &line);
    let page_width = {
        let line = line.clone();
        move || parent(&line).map_or(0, |layout| layout.client_width())
    };
    let set = {
        let page_width = page_width.clone();
        set.reform(move |pixels: i32| Some(width_for(pixels, page_width())))
    };
    let now = width.unwrap_or(USUAL);
    {
        let shown = (page.tabs_asked, (*use_view(topics::open)).clone());
        let (set, before) = (set.clone(), use_mut_ref(|| shown.clone()));
        use_effect_with(shown, move |shown| {
            let (tabs_asked, topics) = before.replace(shown.clone());
            let asked = shown.0 != tabs_asked || shown.1.iter().any(|topic| !topics.contains(topic));
            if asked && now == 0 {
                set.emit(USUAL);
            }
        });
    }
    let on_drag = set.reform(move |x: i32| page_width() - x);
    let on_step = set.reform(move |by: i32| if by < 0 && now <= LEAST { 0 } else { (now + by).max(LEAST) });
    let on_toggle = set.reform(move |()| if now == 0 { USUAL } else { 0 });
    let icon = |place: usize| {
        let (page, name) = (page.clone(), say!("page-place", name = PLACES[place].0).to_string());
        let onclick = move |_: MouseEvent| page.dispatch(Change::Tab(page.left[place]));
        html! {
            <button type="button" class="button icon" title={name.clone()} aria-label={name} {onclick}>
                <svg viewBox="0 0 20 20" width="18" height="18" aria-hidden="true"><path d={ICONS[place]} /></svg>
            </button>
        }
    };
    html! {
        <>
            <Line {line} upright=true class={classes!("of-rail", (now == 0).then_some("folded"))} {now} {on_drag} {on_step} {on_toggle}
                label={say!("page-divider").to_string()} hint={say!("page-divider-hint").to_string()} />
            if now == 0 { <div class="rail-icons">{ for (0..PLACES.len()).map(icon) }</div> }
        </>
    }
}

/// The logs, below the line that resizes them.
#[component]
pub fn SizedLogs() -> Html {
    let room = use_state_eq(|| None::<i32>);
    html! { <><Late><LogsDivider room={room.setter()} /></Late><Logs room={*room} /></> }
}

#[derive(Clone, PartialEq, Properties)]
struct LogsDividerProps {
    /// Takes the height of the logs, while it is the user's choice.
    room: UseStateSetter<Option<i32>>,
}

/// The button in the corner of the logs that opens the legend.
#[component]
fn LegendButton() -> Html {
    let page = use_page();
    let onclick = move |_: MouseEvent| page.dispatch(Change::Tab(LEGEND));
    html! { <button type="button" class="logs-legend" {onclick}>{ say!("page-tab", name = TABS[LEGEND]).into_html() }</button> }
}

/// The line between stage and logs, and the button in their corner. The line stands right before the logs.
#[component]
fn LogsDivider(props: &LogsDividerProps) -> Html {
    let line = use_node_ref();
    let (height, set) = use_size("logs", &line);
    let servers = *use_view(|tank| logs::source::extent(tank).servers);
    let panel = {
        let line = line.clone();
        move || line.cast::<Element>()?.next_element_sibling()?.dyn_into::<HtmlElement>().ok()
    };
    // A low window may give the logs less than was chosen.
    let measured = use_state_eq(|| 0);
    {
        let (panel, measured) = (panel.clone(), measured.setter());
        use_effect_with((), move |()| {
            let resized =
                panel().map(|logs| Resized::watch(&logs.clone(), move || measured.set(logs.offset_height())));
            move || drop(resized)
        });
    }
    let now = *measured;
    // A phone has its sheet instead.
    let sized = use_media("(width > 56.25em)") && height.is_some();
    let room = props.room.clone();
    use_effect_with(sized.then_some(now), move |height| room.set(*height));
    let on_toggle = set.reform(|()| None);
    let set = set.reform(move |pixels: i32| Some(height_for(pixels, servers)));
    let on_step = set.reform(move |by: i32| now + by);
    let on_drag = set.reform(move |y: i32| {
        panel().map_or(now, |logs| logs.get_bounding_client_rect().bottom().round() as i32 - y)
    });
    html! {
        <>
            <LegendButton />
            <Line {line} upright=false class={classes!("of-logs", sized.then_some("moved"))} {now} {on_drag} {on_step} {on_toggle}
                label={say!("page-logs-divider").to_string()} hint={say!("page-logs-divider-hint").to_string()} />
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

    #[test]
    fn the_logs_keep_two_rows_and_get_no_more_than_all_rows_can_use() {
        let table = [(-50, 5, LOGS_LEAST), (150, 5, 150), (900, 5, 245), (900, 9, 421), (900, 1, LOGS_LEAST)];
        for (pixels, servers, height) in table {
            assert_eq!(height_for(pixels, servers), height, "{pixels}, {servers}");
        }
    }
}

//! The term history: a chart of each server's role and term over the whole run. It is also the slider for
//! moving in time.

mod colours;
pub mod descriptions;
mod dimensions;
mod event_dots;
mod frame_state;
mod jump_buttons;
mod paint;
pub mod source;
mod thumbnail;
mod view_model;

pub use thumbnail::thumbnail;

use crate::browser::event_listeners::listen;
use crate::browser::hooks::{clone, use_element};
use crate::browser::resize_observer::ResizeListener;
use crate::browser::user_preferences::use_media;
use crate::state::hooks::{use_page, use_run_store, use_view};
use crate::state::run_store::{AnimatedPageLayer, RunStore};
use crate::widgets::localized_html::IntoHtml;
use colours::swatch_classes;
use frame_state::{PointerPosition, TermHistoryCanvasState, TermHistoryElements};
use jump_buttons::JumpButtons;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wavetank_base::i18n::say;
use wavetank_explain::layout::term_history::TermHistoryAxisUnit;
use wavetank_timeline::{JumpEventKind, SeekTarget};
use web_sys::{Element, WheelEvent};
use yew::prelude::*;

/// By how much a press of a button or key zooms.
const ZOOM: f64 = 2.0;
/// How far a key scrolls the chart, in pixels.
const PAN: f64 = 120.0;

/// The state that the event handlers share. `scope` must not be borrowed while the run is changed.
#[derive(Clone)]
struct TermHistoryHandle {
    run_store: RunStore,
    viewport: Rc<RefCell<TermHistoryCanvasState>>,
    follows: UseStateSetter<bool>,
}

/// Applies a change to the viewport, and repaints.
fn update_viewport(handle: &TermHistoryHandle, change: impl FnOnce(&mut TermHistoryCanvasState, &RunStore)) {
    change(&mut handle.viewport.borrow_mut(), &handle.run_store);
    refresh(handle);
}

fn refresh(TermHistoryHandle { run_store, viewport: scope, follows }: &TermHistoryHandle) {
    scope.borrow_mut().paint(run_store, 0.0);
    // Setting an unchanged value causes no rendering.
    let is_following = scope.borrow().follows;
    follows.set(is_following);
}

/// The term history, which the page calls the timeline.
#[component]
pub fn TermHistoryPanel() -> Html {
    let run_store = use_run_store();
    let theme = use_page().theme;
    let scope = use_mut_ref(TermHistoryCanvasState::default);
    let follows = use_state_eq(|| true);

    // Time does not advance in manual mode, so the axis counts events by default.
    let still = use_view(source::is_manual);
    let chosen_unit = use_state(|| None::<TermHistoryAxisUnit>);
    let measure =
        chosen_unit.unwrap_or(if *still { TermHistoryAxisUnit::Events } else { TermHistoryAxisUnit::Time });

    let low = use_media("(max-height: 62.5em), (max-width: 56.25em)");
    let dark = use_media("(prefers-color-scheme: dark)");

    let handle =
        TermHistoryHandle { run_store: run_store.clone(), viewport: scope, follows: follows.setter() };
    // Attaching again after a change of theme triggers a frame in the new colours.
    let root = use_element((run_store, theme), clone!([handle], move |root| attach_listeners(handle, root)));
    let configure = move |scope: &mut TermHistoryCanvasState, run_store: &RunStore| {
        (scope.has_thin_lanes, scope.dark) = (low, dark);
        scope.set_measure(measure, run_store);
    };
    use_effect_with((measure, low, dark), clone!([handle], move |_| update_viewport(&handle, configure)));

    let act = |act: fn(&mut TermHistoryCanvasState, &RunStore)| {
        clone!([handle], move |_: MouseEvent| update_viewport(&handle, act))
    };
    let other = if measure == TermHistoryAxisUnit::Time {
        TermHistoryAxisUnit::Events
    } else {
        TermHistoryAxisUnit::Time
    };
    let set_measure = move |_: MouseEvent| chosen_unit.set(Some(other));

    html! {
        <section class="panel tape" aria-label={say!("tape-title").to_string()}>
            <div class="tape-bar">
                <h2 class="unseen">{ say!("tape-title").into_html() }</h2>
                <JumpButtons />
                <div class="group" role="toolbar" aria-label={say!("tape-view").to_string()}>
                    <button type="button" class="button small" data-do="zoom-in" onclick={act(|scope, run_store| scope.zoom(1.0 / ZOOM, None, run_store))} title={say!("tape-zoom-in-key").to_string()} aria-label={say!("tape-zoom-in").to_string()}>{ "+" }</button>
                    <button type="button" class="button small" data-do="zoom-out" onclick={act(|scope, run_store| scope.zoom(ZOOM, None, run_store))} title={say!("tape-zoom-out-key").to_string()} aria-label={say!("tape-zoom-out").to_string()}>{ "−" }</button>
                    <button type="button" class="button small" data-do="zoom-whole" onclick={act(|scope, run_store| scope.show_whole_run(run_store))} title={say!("tape-whole-about").to_string()}>{ say!("tape-whole").into_html() }</button>
                    <button type="button" class="button small" data-do="measure" onclick={set_measure}
                        title={say!("tape-scale-about").to_string()}>
                        { say!("tape-scale", by = if measure == TermHistoryAxisUnit::Time { "time" } else { "events" }).into_html() }
                    </button>
                    <button type="button" class={classes!("button", "small", (*follows).then_some("unneeded"))} data-do="follow" aria-pressed={follows.to_string()}
                        onclick={act(TermHistoryCanvasState::show_moment)} title={say!("tape-follow-about").to_string()}>{ say!("tape-follow").into_html() }</button>
                </div>
            </div>
            { slider(&handle, &root) }
        </section>
    }
}

/// Renders the chart as an ARIA slider, whose value is the number of events up to the current moment.
fn slider(history: &TermHistoryHandle, root: &NodeRef) -> Html {
    // Every pointer handler updates the viewport, seeks if that returns a target, and repaints.
    let handle = |act: fn(&mut TermHistoryCanvasState, PointerPosition, &RunStore) -> Option<SeekTarget>| {
        clone!([history, root], move |event: PointerEvent| {
            let Some(root) = root.cast::<Element>() else { return };
            let target = act(&mut history.viewport.borrow_mut(), pointer(&event, &root), &history.run_store);
            if let Some(target) = target {
                history.run_store.seek(target);
            }
            refresh(&history);
        })
    };

    let press = handle(|scope, pointer, run_store| scope.press(pointer, run_store));
    let onpointerdown = clone!([root], move |event: PointerEvent| {
        if event.button() != 0 {
            return;
        }
        if let Some(root) = root.cast::<Element>() {
            // If capturing fails, the drag merely ends at the chart's edge.
            let _ = root.set_pointer_capture(event.pointer_id());
        }
        press(event);
    });
    let onpointermove = handle(|scope, pointer, run_store| {
        if !pointer.coarse {
            scope.show_tooltip(pointer, run_store);
        }
        if scope.is_held() { scope.drag(pointer, run_store) } else { None }
    });
    let onpointerup = handle(|scope, pointer, run_store| scope.release(pointer, false, run_store));
    let onpointercancel = handle(|scope, pointer, run_store| scope.release(pointer, true, run_store));
    let onpointerleave = clone!([history], move |_| history.viewport.borrow().hide_tooltip());
    let onkeydown = clone!([history], move |event: KeyboardEvent| {
        if press_key(&event, &history.viewport, &history.run_store) {
            event.prevent_default();
            event.stop_propagation();
            refresh(&history);
        }
    });

    html! {
        <div ref={root.clone()} class="tape-scope" role="slider" tabindex="0" aria-label={say!("tape-moment").to_string()} aria-description={say!("tape-keys").to_string()}
            aria-valuemin="0" aria-valuemax="0" aria-valuenow="0" aria-orientation="horizontal"
            {onpointerdown} {onpointermove} {onpointerup} {onpointercancel} {onpointerleave} {onkeydown}>
            <canvas class="tape-canvas" aria-hidden="true"></canvas>
            <div class="tape-future" aria-hidden="true"></div>
            <div class="tape-head" aria-hidden="true"></div>
            <div class="tape-tip" aria-hidden="true" hidden={true}></div>
            <div class="tape-swatches" aria-hidden="true">{ for swatch_classes().map(|class| html! { <i key={class} class={class}></i> }) }</div>
        </div>
    }
}

fn pointer(event: &PointerEvent, root: &Element) -> PointerPosition {
    let rect = root.get_bounding_client_rect();
    PointerPosition {
        id: event.pointer_id(),
        x: f64::from(event.client_x()) - rect.left(),
        y: f64::from(event.client_y()) - rect.top(),
        coarse: event.pointer_type() == "touch",
    }
}

/// Handles a key press, and returns whether the term history uses that key.
fn press_key(event: &KeyboardEvent, scope: &RefCell<TermHistoryCanvasState>, run_store: &RunStore) -> bool {
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return false;
    }
    match (event.key().as_str(), event.shift_key()) {
        ("ArrowRight", true) => scope.borrow_mut().pan(PAN, run_store),
        ("ArrowLeft", true) => scope.borrow_mut().pan(-PAN, run_store),
        ("ArrowRight" | "ArrowUp", _) => go_to_landmark(scope, run_store, JumpEventKind::Event, true),
        ("ArrowLeft" | "ArrowDown", _) => go_to_landmark(scope, run_store, JumpEventKind::Event, false),
        ("PageUp", _) => go_to_landmark(scope, run_store, JumpEventKind::Commit, true),
        ("PageDown", _) => go_to_landmark(scope, run_store, JumpEventKind::Commit, false),
        ("Home", _) => seek(scope, run_store, SeekTarget::Start),
        ("End", _) => seek(scope, run_store, SeekTarget::End),
        ("+" | "=", _) => scope.borrow_mut().zoom(1.0 / ZOOM, None, run_store),
        ("-" | "_", _) => scope.borrow_mut().zoom(ZOOM, None, run_store),
        _ => return false,
    }
    true
}

fn go_to_landmark(
    scope: &RefCell<TermHistoryCanvasState>,
    run_store: &RunStore,
    what: JumpEventKind,
    forward: bool,
) {
    scope.borrow_mut().follows = true;
    run_store.go_to(what, forward);
}

fn seek(scope: &RefCell<TermHistoryCanvasState>, run_store: &RunStore, target: SeekTarget) {
    scope.borrow_mut().follows = true;
    run_store.seek(target);
}

/// Subscribes to frames, resizes and the mouse wheel, until the result is dropped.
fn attach_listeners(handle: TermHistoryHandle, root: Element) -> impl Sized {
    let TermHistoryHandle { run_store, viewport: scope, .. } = handle.clone();
    let measure = clone!([root], move |scope: &mut TermHistoryCanvasState| scope
        .set_elements(TermHistoryElements::find(&root), root.get_bounding_client_rect().width()));
    measure(&mut scope.borrow_mut());

    let waited_ms = Cell::new(0.0);
    let frames = run_store.updates().on_frame(clone!([scope, run_store], move |moment| {
        waited_ms.set(waited_ms.get() + moment.passed_ms);
        if let (true, Ok(mut scope)) =
            (moment.should_update(AnimatedPageLayer::TermHistory), scope.try_borrow_mut())
        {
            scope.paint(&run_store, waited_ms.take());
        }
    }));

    let resized = ResizeListener::watch(&root, move || {
        if let Ok(mut scope) = scope.try_borrow_mut() {
            measure(&mut scope);
            scope.paint(&run_store, 0.0);
        }
    });
    (frames, resized, listen(&root.clone(), "wheel", move |event| turn_wheel(&handle, &root, event)))
}

/// Zooms around the pointer, or pans with Shift or a sideways wheel. It needs a listener outside Yew, whose
/// passive listeners cannot keep the page from scrolling.
fn turn_wheel(handle: &TermHistoryHandle, root: &Element, event: &WheelEvent) {
    event.prevent_default();
    let lines = if event.delta_mode() == 0 { 1.0 } else { 16.0 };
    let (dx, dy) = (event.delta_x() * lines, event.delta_y() * lines);
    let x = f64::from(event.client_x()) - root.get_bounding_client_rect().left() - dimensions::GUTTER;

    if event.shift_key() || dx.abs() > dy.abs() {
        update_viewport(handle, |scope, run_store| scope.pan(if dx == 0.0 { dy } else { dx }, run_store));
    } else {
        let times = f64::exp(dy.clamp(-240.0, 240.0) / 400.0);
        update_viewport(handle, |scope, run_store| scope.zoom(times, Some(x), run_store));
    }
}

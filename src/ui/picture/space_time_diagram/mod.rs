//! The panel with the space-time diagram. It uses a canvas, since there are thousands of marks. For
//! accessibility, the arrow keys visit every event, and a text below describes it.

mod canvas;
mod paint;
mod pointer;
mod source;
mod state;
mod toolbar;

use crate::i18n::{LocalizedTextArgument, say};
use crate::layout::diagram::{EntryLifecycleEvent, svg, svg_size};
use crate::raft::{Index, Term};
use crate::sim::EventId;
use crate::timeline::SeekTarget;
use crate::ui::browser::dom;
use crate::ui::browser::event_listeners::listen;
use crate::ui::browser::hooks::clone;
use crate::ui::browser::resize_observer::ResizeListener;
use crate::ui::browser::wall_clock::now_ms;
use crate::ui::state::hooks::{use_run_store, use_view};
use crate::ui::state::run_store::RunStore;
use crate::ui::state::run_store::SelectedItem;
use crate::ui::widgets::button::button;
use crate::ui::widgets::localized_html::IntoHtml;
use canvas::DiagramCanvas;
use gloo_timers::callback::Timeout;
use pointer::use_pointer_handler;
use state::{DiagramCursor, DiagramCursorMove};
use std::cell::Cell;
use yew::prelude::*;

/// The factor by which a key or a button zooms.
const ZOOM: f64 = 1.5;
/// How far Page Up and Page Down scroll, as a fraction of the width.
const PAGE: f64 = 0.8;
/// The delay before a throttled reload of the events is retried, in milliseconds.
const RETRY_MS: u32 = 500;

/// The currently open diagram, stored so that it can be exported.
#[derive(Default)]
struct CurrentDiagramSlot(Option<DiagramCanvas>);

/// Returns the visible part of the diagram as a printable SVG, with its width and height. `None` if the
/// diagram is closed.
pub fn export_svg(run_store: &RunStore) -> Option<(String, f64, f64)> {
    let canvas = run_store.panel_store::<CurrentDiagramSlot>().read().0.clone()?;
    Some(canvas.read(|board| {
        let (width, height) = svg_size(&board.viewport);
        (svg(&board.viewport, board.highlight.as_ref(), board.at_cursor()), width, height)
    }))
}

/// The space-time diagram with its toolbar and descriptions.
#[component]
pub fn DiagramPanel() -> Html {
    let run_store = use_run_store();
    let canvas = use_node_ref();
    let update = use_force_update();
    let diagram_canvas = (*use_memo((), |()| DiagramCanvas::new(canvas.clone(), update))).clone();
    use_events(&diagram_canvas, &run_store);
    let selected = use_view(source::selected_entry);

    let fingers = use_pointer_handler(&diagram_canvas, &run_store);
    let onkeydown = key_handler(&diagram_canvas, &run_store);
    // A change of theme triggers a CSS transition of the canvas's colour. Repaint when it ends.
    let ontransitionend = clone!([diagram_canvas], move |_: TransitionEvent| diagram_canvas.repaint());
    let ondblclick =
        clone!([diagram_canvas, run_store], move |_: MouseEvent| seek_to_cursor(&diagram_canvas, &run_store));

    let (events, first, lines, folded) = diagram_canvas.read(|board| {
        let diagram = &board.viewport.diagram;
        let folded = (0..board.viewport.bands().len()).filter(|&band| board.viewport.is_folded(band)).count();
        (
            diagram.events().len(),
            diagram.events().first().map_or(0, |e| e.id.0),
            diagram.lines().len(),
            folded,
        )
    });

    html! {
        <section class="panel diagram" aria-label={say!("diagram-name").to_string()} data-events={events.to_string()}
            data-first={first.to_string()} data-lines={lines.to_string()} data-folded={folded.to_string()}>
            <h2 class="unseen">{ say!("diagram-name").into_html() }</h2>
            { toolbar::draw_toolbar(&diagram_canvas, &run_store) }
            <div class="diagram-sheet">
                <canvas ref={canvas} class="diagram-canvas" tabindex="0" role="application" {onkeydown} {ontransitionend}
                    aria-label={say!("diagram-keys").to_string()}
                    aria-describedby="diagram-now" onpointerdown={fingers.clone()} onpointermove={fingers.clone()}
                    onpointerup={fingers.clone()} onpointercancel={fingers} {ondblclick} />
            </div>
            { describe(&diagram_canvas, &run_store, *selected) }
        </section>
    }
}

/// Subscribes the diagram to changes of the run, of the canvas's size, and to the mouse wheel.
#[hook]
fn use_events(diagram_canvas: &DiagramCanvas, run_store: &RunStore) {
    use_effect_with((diagram_canvas.clone(), run_store.clone()), |(diagram_canvas, run_store)| {
        let look = clone!([diagram_canvas, run_store], move || {
            let (changed, soon) =
                diagram_canvas.change_viewport(|board| board.sync_with_run(&run_store, now_ms()));
            if changed {
                diagram_canvas.change(|_| ());
            }
            soon
        });
        let pending = Cell::new(None);
        let watch =
            move || pending.set(look().then(|| Timeout::new(RETRY_MS, clone!([look], move || _ = look()))));

        let open = run_store.panel_store::<CurrentDiagramSlot>();
        open.update(|open| open.0 = Some(diagram_canvas.clone()));
        diagram_canvas.resize_to_element();
        watch();

        let subscription = run_store.subscribe(watch);
        let listeners = diagram_canvas.canvas().map(|canvas| {
            let wheel = listen(
                &canvas,
                "wheel",
                clone!([diagram_canvas], move |event| pointer::turn_wheel(&diagram_canvas, event)),
            );
            (
                wheel,
                ResizeListener::watch(
                    &canvas,
                    clone!([diagram_canvas], move || diagram_canvas.resize_to_element()),
                ),
            )
        });
        move || drop((subscription, listeners, open.update(|open| open.0.take())))
    });
}

fn key_handler(canvas: &DiagramCanvas, run_store: &RunStore) -> Callback<KeyboardEvent> {
    let canvas = canvas.clone();
    let run_store = run_store.clone();
    Callback::from(move |event: KeyboardEvent| {
        let plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
        if plain && handle_key(&canvas, &run_store, &event.key()) {
            // Keep the key from triggering the page's global shortcuts.
            event.prevent_default();
            event.stop_propagation();
        }
    })
}

/// Handles a key press, and returns whether the diagram uses that key.
fn handle_key(canvas: &DiagramCanvas, run_store: &RunStore, key: &str) -> bool {
    let walk = |walk| _ = canvas.change(|board| board.move_cursor(walk));
    match key {
        "ArrowRight" => walk(DiagramCursorMove::Later),
        "ArrowLeft" => walk(DiagramCursorMove::Earlier),
        "ArrowUp" => walk(DiagramCursorMove::Up),
        "ArrowDown" => walk(DiagramCursorMove::Down),
        "Home" => walk(DiagramCursorMove::First),
        "End" => walk(DiagramCursorMove::Last),
        "+" | "=" => zoom(canvas, ZOOM),
        "-" => zoom(canvas, 1.0 / ZOOM),
        "PageUp" => pan(canvas, -PAGE),
        "PageDown" => pan(canvas, PAGE),
        "Enter" => return enter(canvas, run_store),
        "Escape" if canvas.read(|board| board.highlight.is_some()) => {
            canvas.change(state::SpaceTimeDiagramState::clear_highlight)
        }
        _ => return false,
    }
    true
}

fn enter(canvas: &DiagramCanvas, run_store: &RunStore) -> bool {
    let cursor = canvas.read(|board| board.cursor);
    match cursor {
        Some(DiagramCursor::Event(id)) => choose(canvas, run_store, id),
        Some(DiagramCursor::Band(..)) => canvas.change(|board| {
            if let Some(band) = board.band_at_cursor() {
                board.toggle_idle_range(band);
            }
        }),
        None => return false,
    }
    true
}

fn choose(canvas: &DiagramCanvas, run_store: &RunStore, id: EventId) {
    canvas.change(|board| board.highlight_causal_cone(id));
    run_store.select(Some(SelectedItem::Event(id)));
}

/// Moves the run to the moment just after the event under the keyboard cursor.
fn seek_to_cursor(canvas: &DiagramCanvas, run_store: &RunStore) {
    if let Some(DiagramCursor::Event(id)) = canvas.read(|board| board.cursor) {
        run_store.seek(SeekTarget::Events(id.0 + 1));
    }
}

fn pan(canvas: &DiagramCanvas, widths: f64) {
    canvas.change_viewport(|board| board.viewport.pan(board.viewport.size().0 * widths));
}

fn zoom(canvas: &DiagramCanvas, factor: f64) {
    canvas.change_viewport(|board| {
        // Zoom around the cursor if it is visible, or else around the centre.
        let (width, _) = board.viewport.size();
        let at = board.at_cursor().and_then(|place| board.viewport.at(place)).map(|(x, _)| x);
        let x = at.filter(|x| (0.0..width).contains(x)).unwrap_or(width / 2.0);
        board.viewport.zoom(factor, x);
    });
}

/// Renders the text below the canvas: the event under the cursor, the highlight, and the followed entry's
/// history.
fn describe(canvas: &DiagramCanvas, run_store: &RunStore, selected: Option<(Index, Term)>) -> Html {
    let description = canvas.read(state::SpaceTimeDiagramState::describe_cursor);
    let lit = canvas.read(|board| {
        board.cone.as_ref().map(|cone| (cone.past, cone.future, toolbar::relation_key(cone.relation)))
    });
    let entry = canvas.read(|board| {
        let Some(DiagramCursor::Event(id)) = board.cursor else { return None };
        let place = board.viewport.diagram.place(id)?;
        let index = board.describe_event(id)?.about.index.filter(|index| index.0 > 0)?;
        let change = board.viewport.diagram.events()[place].change.as_ref()?;
        (change.after.last_index == index).then_some((index, change.after.last_term))
    });
    let offered = entry.or(selected);

    let at_event = canvas.read(|board| board.at_cursor().is_some());
    let go = clone!([canvas, run_store], move |_: MouseEvent| seek_to_cursor(&canvas, &run_store));
    let follow =
        |index, term| clone!([canvas], move || canvas.change(|board| board.follow_entry(index, term)));

    html! {
            <div class="diagram-told">
                <p id="diagram-now" class="diagram-now" role="status">
                    { description.unwrap_or_else(|| say!("diagram-hint")).into_html() }
                </p>
                if let Some((past, future, relation)) = lit {
                    <p class="diagram-lit" data-past={past.to_string()} data-future={future.to_string()}>
                        { say!("diagram-cone", past, future, relation).into_html() }
                    </p>
                }
    <div class="group">
                if at_event {
                    <button type="button" class="button small" data-do="diagram-go" onclick={go}
                        title={say!("diagram-go-about").to_string()}>{ say!("diagram-go").into_html() }</button>
                }
                if let Some((index, term)) = offered {
                    { button("diagram-follow-this", say!("diagram-follow-this", index, term), "small", follow(index, term)) }
                }
                </div>
                { draw_entry_history(canvas, run_store) }
            </div>
        }
}

/// Lists the events that involve the followed log entry.
fn draw_entry_history(canvas: &DiagramCanvas, run_store: &RunStore) -> Html {
    let Some(follow) = canvas.read(|board| board.entry_path.clone()) else { return Html::default() };
    let title = say!("diagram-way", index = follow.index, term = follow.term).to_string();
    html! {
        <div class="diagram-way">
            <h3>{ &title }</h3>
            if follow.steps.is_empty() {
                <p>{ say!("diagram-way-empty").into_html() }</p>
            }
            <ol class="diagram-steps" aria-label={title} onkeydown={|event| dom::focus_adjacent_row(&event, "li")}>
                { for follow.steps.iter().enumerate().map(|(n, step)| step_row(n, step, canvas, run_store)) }
            </ol>
            if follow.more > 0 { <p>{ say!("diagram-way-more", count = follow.more).into_html() }</p> }
        </div>
    }
}

fn step_row(n: usize, step: &EntryLifecycleEvent, canvas: &DiagramCanvas, run_store: &RunStore) -> Html {
    let time = LocalizedTextArgument::Moment(canvas.read(|board| board.time_us(step.place)));
    let canvas = canvas.clone();
    let run_store = run_store.clone();
    let id = step.event;
    let at_us = step.at_us;
    let onclick = move |_: MouseEvent| {
        canvas.change(|board| {
            board.cursor = Some(DiagramCursor::Event(id));
            board.viewport.reveal(at_us);
        });
        run_store.select(Some(SelectedItem::Event(id)));
    };
    html! {
        <li key={n}>
            <button type="button" class="diagram-step" tabindex={if n == 0 { "0" } else { "-1" }} {onclick}>
                <span class="diagram-time">{ time.to_string() }</span><span>{ step.to_string() }</span>
            </button>
        </li>
    }
}

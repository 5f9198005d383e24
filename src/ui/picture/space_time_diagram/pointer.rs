//! Handles the wheel, drags, pinches and clicks on the space-time diagram.

use super::canvas::DiagramCanvas;
use crate::ui::browser::hooks::clone;
use crate::ui::state::run_store::{RunStore, SelectedItem};
use yew::prelude::*;

/// A pointer that moves less than this many pixels clicks rather than drags.
const DRAG_MIN_PX: f64 = 5.0;
/// How much a wheel zooms for each pixel that it would have scrolled.
const WHEEL_ZOOM: f64 = 0.0016;

/// A finger or mouse button that is down.
#[derive(Clone, Copy, Debug, PartialEq)]
struct PressedPointer {
    id: i32,
    x: f64,
    y: f64,
}

/// All pointers that are down on the canvas.
#[derive(Default)]
pub struct PressedPointers {
    down: Vec<PressedPointer>,
    /// The total distance moved, which distinguishes a drag from a click.
    moved: f64,
}

impl PressedPointers {
    fn find(&mut self, event: &PointerEvent) -> Option<&mut PressedPointer> {
        self.down.iter_mut().find(|finger| finger.id == event.pointer_id())
    }

    /// Returns the distance between two fingers, and the x coordinate of their midpoint.
    fn pinch_span(&self) -> Option<(f64, f64)> {
        let [a, b] = self.down.as_slice() else { return None };
        let apart = f64::hypot(a.x - b.x, a.y - b.y).max(8.0);
        Some((apart, (a.x + b.x) / 2.0))
    }
}

fn at(event: &PointerEvent) -> (f64, f64) {
    (f64::from(event.offset_x()), f64::from(event.offset_y()))
}

/// Returns the handler of the canvas's pointer events: a drag pans, a pinch zooms, and a click selects.
#[hook]
pub fn use_pointer_handler(canvas: &DiagramCanvas, run_store: &RunStore) -> Callback<PointerEvent> {
    let fingers = use_mut_ref(PressedPointers::default);
    Callback::from(clone!([canvas, run_store], move |event: PointerEvent| match event.type_().as_str() {
        "pointerdown" => press(&mut fingers.borrow_mut(), &canvas, &event),
        "pointermove" => moved(&mut fingers.borrow_mut(), &canvas, &event),
        "pointerup" => release(&mut fingers.borrow_mut(), &canvas, &run_store, &event),
        _ => fingers.borrow_mut().down.clear(),
    }))
}

fn press(fingers: &mut PressedPointers, diagram_canvas: &DiagramCanvas, event: &PointerEvent) {
    if event.button() != 0 {
        return;
    }

    // If capturing fails, the drag merely ends at the canvas's edge.
    let _ = diagram_canvas.canvas().map(|canvas| canvas.set_pointer_capture(event.pointer_id()));
    let (x, y) = at(event);
    if fingers.down.is_empty() {
        fingers.moved = 0.0;
    }
    fingers.down.retain(|finger| finger.id != event.pointer_id());
    fingers.down.truncate(1);
    fingers.down.push(PressedPointer { id: event.pointer_id(), x, y });
}

fn release(
    fingers: &mut PressedPointers,
    canvas: &DiagramCanvas,
    run_store: &RunStore,
    event: &PointerEvent,
) {
    let is_click = fingers.down.len() == 1 && fingers.find(event).is_some() && fingers.moved < DRAG_MIN_PX;
    fingers.down.retain(|finger| finger.id != event.pointer_id());
    let (x, y) = at(event);
    if is_click && let Some(id) = canvas.change(|board| board.click(x, y)) {
        run_store.select(Some(SelectedItem::Event(id)));
    }
}

fn moved(fingers: &mut PressedPointers, canvas: &DiagramCanvas, event: &PointerEvent) {
    let (x, y) = at(event);
    let before = fingers.pinch_span();
    let Some(finger) = fingers.find(event) else { return };
    let (dx, dy) = (x - finger.x, y - finger.y);
    (finger.x, finger.y) = (x, y);
    fingers.moved += dx.abs() + dy.abs();

    match (before, fingers.pinch_span()) {
        (Some((apart, middle)), Some((now_apart, now_middle))) => canvas.change_viewport(|board| {
            board.viewport.pan(middle - now_middle);
            board.viewport.zoom(now_apart / apart, now_middle);
        }),
        _ if fingers.moved >= DRAG_MIN_PX => canvas.change_viewport(|board| board.viewport.pan(-dx)),
        _ => {}
    }
}

/// Zooms around the pointer, or pans with Shift or a sideways wheel. It needs a listener outside Yew, whose
/// passive listeners cannot keep the page from scrolling.
pub fn turn_wheel(canvas: &DiagramCanvas, event: &WheelEvent) {
    event.prevent_default();
    let unit = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { 24.0 } else { 1.0 };
    let (dx, dy) = (event.delta_x() * unit, event.delta_y() * unit);
    let x = f64::from(event.offset_x());

    canvas.change_viewport(|board| {
        if event.shift_key() {
            board.viewport.pan(dx + dy);
        } else {
            board.viewport.pan(dx);
            board.viewport.zoom(f64::exp(-dy * WHEEL_ZOOM), x);
        }
    });
}

//! Connects the diagram's state to its canvas, which is repainted at most once per frame, and only after a
//! change.

use super::paint::{DiagramPalette, paint};
use super::state::SpaceTimeDiagramState;
use crate::layout::diagram::picture;
use crate::ui::browser::frame_loop::AnimationFrameLoop;
use crate::ui::browser::hooks::clone;
use crate::ui::browser::{canvas, dom};
use std::cell::RefCell;
use std::rc::{Rc, Weak};
use web_sys::HtmlCanvasElement;
use yew::prelude::*;

struct DiagramCanvasInner {
    state: RefCell<SpaceTimeDiagramState>,
    canvas: NodeRef,
    frames: AnimationFrameLoop,
    /// Re-renders the HTML around the canvas.
    update: UseForceUpdateHandle,
}

/// A shared handle to the diagram's state and canvas.
#[derive(Clone)]
pub struct DiagramCanvas(Rc<DiagramCanvasInner>);

impl PartialEq for DiagramCanvas {
    fn eq(&self, other: &DiagramCanvas) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl DiagramCanvas {
    /// Creates an empty diagram that paints on `canvas`.
    pub fn new(canvas: NodeRef, update: UseForceUpdateHandle) -> DiagramCanvas {
        DiagramCanvas(Rc::new_cyclic(|weak: &Weak<DiagramCanvasInner>| {
            let frames = AnimationFrameLoop::new(clone!([weak], move |_| {
                if let Some(inner) = weak.upgrade() {
                    DiagramCanvas(inner).paint();
                }
                false
            }));
            DiagramCanvasInner { state: RefCell::new(SpaceTimeDiagramState::new()), canvas, frames, update }
        }))
    }

    /// Returns the canvas element, once it is mounted.
    pub fn canvas(&self) -> Option<HtmlCanvasElement> {
        self.0.canvas.cast()
    }

    /// Calls a function with the diagram's state.
    pub fn read<T>(&self, look: impl FnOnce(&SpaceTimeDiagramState) -> T) -> T {
        look(&self.0.state.borrow())
    }

    /// Changes the state and repaints only the canvas, as panning and zooming need.
    pub fn change_viewport<T>(&self, shift: impl FnOnce(&mut SpaceTimeDiagramState) -> T) -> T {
        let result = shift(&mut self.0.state.borrow_mut());
        self.repaint();
        result
    }

    /// Changes the state, repaints the canvas, and re-renders the HTML around it.
    pub fn change<T>(&self, change: impl FnOnce(&mut SpaceTimeDiagramState) -> T) -> T {
        let result = self.change_viewport(change);
        self.0.update.force_update();
        result
    }

    /// Schedules a repaint in the next animation frame.
    pub fn repaint(&self) {
        self.0.frames.wake();
    }

    /// Resizes the canvas's buffer and the layout to the element's size on the page.
    pub fn resize_to_element(&self) {
        let Some(canvas) = self.canvas() else { return };
        let width = f64::from(canvas.client_width());
        let height = f64::from(canvas.client_height());
        canvas::resize(&canvas, width * pixel_ratio(), height * pixel_ratio());
        self.change_viewport(|board| board.viewport.resize(width, height));
    }

    fn paint(&self) {
        let Some(canvas) = self.canvas() else { return };
        let Some(context) = canvas::context(&canvas) else { return };

        let board = self.0.state.borrow();
        let chosen = board.at_cursor();
        let picture = picture(&board.viewport, board.highlight.as_ref(), chosen);
        // The style sheet sets the canvas's text colour, which reveals the theme.
        let palette = DiagramPalette::for_text_colour(&dom::computed_style(&canvas)("color"));
        paint(&context, &board.viewport, &picture, palette, pixel_ratio(), board.now_x());
        publish_cursor_position(&canvas, chosen.and_then(|place| board.viewport.at(place)));
    }
}

/// Returns the device pixel ratio, capped at 2 because more would cost too much painting time.
fn pixel_ratio() -> f64 {
    web_sys::window().map_or(1.0, |window| window.device_pixel_ratio().clamp(1.0, 2.0))
}

/// Writes the cursor's position to the attribute `data-at`, since scripts and tests cannot read it from the
/// canvas.
fn publish_cursor_position(canvas: &HtmlCanvasElement, at: Option<(f64, f64)>) {
    let text = at.map_or(String::new(), |(x, y)| format!("{x:.0} {y:.0}"));
    if canvas.get_attribute("data-at").unwrap_or_default() != text {
        dom::set_attribute(canvas, "data-at", &text);
    }
}

//! The term history's state between frames: the visible range, the last painted frame, and any drag in
//! progress.
//!
//! **Yew renders none of this.** A frame updates the canvas, two transforms and, occasionally, the text for
//! screen readers, and only if they have changed.

#[cfg(test)]
mod tests;

use super::colours::TermHistoryColours;
use super::dimensions::{AXIS, GUTTER, TermHistoryDimensions};
use super::event_dots::NearbyEventCache;
use super::paint::TermHistoryPainter;
use super::view_model::{BranchExtentAndSelection, PlayheadPosition, TermHistoryView};
use super::{descriptions, source};
use crate::browser::user_preferences::{current_theme, reduced_motion};
use crate::browser::{canvas, dom};
use crate::state::run_store::RunStore;
use wavetank_base::i18n::say;
use wavetank_explain::layout::term_history::{TermHistoryAxisUnit, TermHistoryLayout, VisibleAxisRange};
use wavetank_timeline::SeekTarget;
use web_sys::{CanvasRenderingContext2d, Element, HtmlCanvasElement, HtmlElement};

/// The fraction of the width at which the playhead stays while the chart scrolls with it.
const FOLLOWED_AT: f64 = 0.9;
/// With reduced motion, the chart scrolls a page at a time, and the playhead restarts at this fraction of the
/// width.
const TURNED_TO: f64 = 0.2;
/// The number of steps in which the visible range grows to its usual span: normally, and with reduced motion.
const GROWTH: (f64, f64) = (500.0, 4.0);
/// The interval between updates of the screen reader's text during playback, in real milliseconds.
const ARIA_UPDATE_MS: f64 = 700.0;

/// The effect of the drag in progress.
#[derive(Clone, Copy, Debug, PartialEq)]
enum TermHistoryDragMode {
    /// The drag moves the playhead.
    Scrub,
    /// The drag scrolls the chart. Holds the range and x at its start, and whether it has moved too far to be
    /// a click.
    Pan(VisibleAxisRange, f64, bool),
    /// Two fingers zoom. Holds the range, their distance and their midpoint at the start.
    Pinch(VisibleAxisRange, f64, f64),
}

/// The inputs of the last painted frame. The canvas is repainted only if they change.
#[derive(Clone, Debug, PartialEq)]
struct PaintCacheKey {
    window: VisibleAxisRange,
    dimensions: TermHistoryDimensions,
    markers: BranchExtentAndSelection,
    /// The number of changes in the history, or 0 if its end is out of view.
    changes: usize,
    /// Identifies the events that are shown as dots.
    nearby_events_revision: u64,
    generation: u64,
    theme: Option<String>,
    dark: bool,
}

/// The DOM elements of the term history.
#[derive(Clone)]
pub struct TermHistoryElements {
    /// The slider, which contains all other elements.
    pub root: Element,
    canvas: HtmlCanvasElement,
    context: CanvasRenderingContext2d,
    head: HtmlElement,
    future: HtmlElement,
    tip: HtmlElement,
}

impl TermHistoryElements {
    /// Finds the elements inside `root`.
    pub fn find(root: &Element) -> Option<TermHistoryElements> {
        let canvas: HtmlCanvasElement = dom::find(root, "canvas")?;
        Some(TermHistoryElements {
            context: canvas::context(&canvas)?,
            canvas,
            head: dom::find(root, ".tape-head")?,
            future: dom::find(root, ".tape-future")?,
            tip: dom::find(root, ".tape-tip")?,
            root: root.clone(),
        })
    }
}

/// The visible range of the term history, with its painting and pointer state.
pub struct TermHistoryCanvasState {
    elements: Option<TermHistoryElements>,
    colours: Option<(Option<String>, bool, TermHistoryColours)>,
    /// The visible range of the run. Its width is that of the lanes.
    window: VisibleAxisRange,
    width: f64,
    /// Whether the chart scrolls to follow the playhead.
    pub follows: bool,
    /// Whether the visible range grows with a short run. It does until the user zooms or scrolls.
    grows: bool,
    /// Whether the browser's window is small, so that lanes must be thin.
    pub has_thin_lanes: bool,
    /// Whether the system asks for dark colours.
    pub dark: bool,
    painted: Option<PaintCacheKey>,
    nearby_events: NearbyEventCache,
    /// The playhead's position in the previous frame.
    head: f64,
    /// The x coordinates of the playhead and of the end of the shaded future, as last written to the DOM.
    placed: Option<(f64, f64)>,
    aria_age_ms: f64,
    aria_text: String,
    /// The label of the part that has not been replayed yet, translated once rather than in each frame.
    unreplayed_label: String,
    pointers: Vec<(i32, f64)>,
    drag_mode: Option<TermHistoryDragMode>,
}

impl Default for TermHistoryCanvasState {
    fn default() -> TermHistoryCanvasState {
        let measure = TermHistoryAxisUnit::Time;
        TermHistoryCanvasState {
            elements: None,
            colours: None,
            window: VisibleAxisRange { measure, from: 0.0, span: measure.span_usual(), width: 1.0 },
            width: 0.0,
            follows: true,
            grows: true,
            has_thin_lanes: false,
            dark: true,
            painted: None,
            nearby_events: NearbyEventCache::default(),
            head: 0.0,
            placed: None,
            aria_age_ms: ARIA_UPDATE_MS,
            aria_text: String::new(),
            unreplayed_label: String::new(),
            pointers: Vec::new(),
            drag_mode: None,
        }
    }
}

// Painting.
impl TermHistoryCanvasState {
    /// Sets the DOM elements and their width, and forces a repaint.
    pub fn set_elements(&mut self, elements: Option<TermHistoryElements>, width: f64) {
        self.elements = elements;
        self.width = width;
        self.unreplayed_label = say!("tape-not-replayed").into();
        (self.painted, self.placed) = (None, None);
    }

    fn frame(&self, lanes: usize) -> TermHistoryDimensions {
        TermHistoryDimensions::new(self.width, lanes, self.has_thin_lanes)
    }

    /// Returns the playhead's position in the unit of the current axis.
    fn position(&self, run_store: &RunStore) -> PlayheadPosition {
        source::with_view(run_store, self.window.measure, |view| view.position)
    }

    /// Updates the canvas, the playhead and the screen reader's text for the current moment.
    pub fn paint(&mut self, run_store: &RunStore, passed_ms: f64) {
        let Some(elements) = self.elements.clone() else { return };
        if self.width < 1.0 {
            return;
        }

        source::with_view(run_store, self.window.measure, |view| {
            let run = view.position;
            let frame = self.frame(view.history.lanes().len());
            self.window.width = frame.plot_width();

            // Scroll to the playhead after the user seeks, but not after they merely scroll away from it.
            let went = !view.playing && self.head != run.head;
            self.head = run.head;
            if (self.follows || went) && self.drag_mode.is_none() {
                self.follow(&run);
            }

            self.nearby_events
                .fetch(view, &self.window, |from, to, most| source::events(run_store, from, to, most));
            self.paint_canvas(&elements, view, frame);
            self.move_head(&elements, frame, &run);
            self.update_aria(&elements, view, passed_ms);
        });
    }

    fn follow(&mut self, run: &PlayheadPosition) {
        if self.grows {
            self.window =
                self.window.fitted(run.markers.end, if reduced_motion() { GROWTH.1 } else { GROWTH.0 });
        }

        let x = self.window.x(run.head);
        // After a jump, centre the playhead. During playback, scroll evenly.
        let leap = !(0.0..=self.window.width * 1.1).contains(&x);
        let part = match () {
            () if leap => 0.5,
            () if reduced_motion() => TURNED_TO,
            () => FOLLOWED_AT,
        };
        let mut window = self.window.showing(run.head, part, run.markers.end);

        // Scroll by whole pixels, which keeps the picture sharp and needs fewer repaints.
        let pixel = window.span / window.width;
        window.from = (window.from / pixel).round() * pixel;
        self.window = window;
    }

    fn paint_canvas(
        &mut self,
        elements: &TermHistoryElements,
        view: &TermHistoryView,
        frame: TermHistoryDimensions,
    ) {
        let run = &view.position;
        let theme = current_theme();
        // The run grows in each frame. Clamp its end to the visible range, so that growth outside it causes
        // no repaint.
        let pixel = |place: f64| self.window.x(place).clamp(-1.0, frame.plot_width() + 1.0).round();
        let known = pixel(run.markers.known);
        let in_sight = known <= frame.plot_width();
        let painted = PaintCacheKey {
            window: self.window,
            dimensions: frame,
            markers: BranchExtentAndSelection { known, end: pixel(run.markers.end), ..run.markers },
            changes: if in_sight { view.history.changes() } else { 0 },
            nearby_events_revision: self.nearby_events.revision(),
            generation: view.generation,
            theme: theme.clone(),
            dark: self.dark,
        };
        if self.painted.as_ref() == Some(&painted) {
            return;
        }

        if self.colours.as_ref().is_none_or(|(of, dark, _)| *of != theme || *dark != self.dark) {
            let swatches = dom::find_all(&elements.root, ".tape-swatches i");
            let Some(colours) = TermHistoryColours::read(&swatches) else { return };
            self.colours = Some((theme, self.dark, colours));
        }
        let Some((_, _, colours)) = &self.colours else { return };

        resize_canvas(elements, frame, self.painted.as_ref().map(|painted| painted.dimensions));
        let picture = TermHistoryLayout::of(view.history, &self.window, run.markers.known);
        let painter = TermHistoryPainter::new(&elements.context, colours, frame, &self.unreplayed_label);
        painter.paint(&picture, self.nearby_events.dots(&self.window), &self.window, &run.markers);
        self.painted = Some(painted);
    }

    /// Positions the playhead, and the shading over the part of the run after it.
    fn move_head(
        &mut self,
        elements: &TermHistoryElements,
        frame: TermHistoryDimensions,
        run: &PlayheadPosition,
    ) {
        let x = self.window.x(run.head).round();
        let to = self.window.x(run.markers.known).round().min(frame.plot_width());
        if self.placed.replace((x, to)) == Some((x, to)) {
            return;
        }

        let inside = (-1.0..=frame.plot_width() + 1.0).contains(&x);
        let place = |element, x: f64| dom::set_style(element, "transform", &format!("translateX({x:.1}px)"));
        let show =
            |element, shown| dom::set_style(element, "visibility", if shown { "visible" } else { "hidden" });
        show(&elements.head, inside);
        place(&elements.head, GUTTER + x);

        let from = x.max(0.0);
        show(&elements.future, to - from > 0.5);
        if to - from > 0.5 {
            place(&elements.future, GUTTER + from);
            dom::set_style(&elements.future, "width", &format!("{:.1}px", to - from));
        }
    }

    /// Updates the slider's ARIA values for screen readers.
    fn update_aria(&mut self, elements: &TermHistoryElements, view: &TermHistoryView, passed_ms: f64) {
        self.aria_age_ms += passed_ms;
        if view.playing && self.aria_age_ms < ARIA_UPDATE_MS {
            return;
        }

        self.aria_age_ms = 0.0;
        let text = descriptions::moment_text(view.history, view.view_us, view.events);
        if text == self.aria_text {
            return;
        }

        dom::set_attribute(&elements.root, "aria-valuemax", &view.events_known.to_string());
        dom::set_attribute(&elements.root, "aria-valuenow", &view.events.to_string());
        dom::set_attribute(&elements.root, "aria-valuetext", &text);
        self.aria_text = text;
    }
}

/// Sizes the canvas in device pixels, and its container too if the dimensions have changed.
fn resize_canvas(
    elements: &TermHistoryElements,
    frame: TermHistoryDimensions,
    before: Option<TermHistoryDimensions>,
) {
    let ratio = web_sys::window().map_or(1.0, |window| window.device_pixel_ratio()).clamp(1.0, 4.0);
    canvas::resize(&elements.canvas, frame.width * ratio, frame.height() * ratio);
    if before != Some(frame) {
        // Replace the style sheet's default height, which would squeeze additional lanes.
        dom::set_style(&elements.root, "height", &format!("{}px", frame.height()));
        dom::set_style(&elements.root, "min-height", "0");
    }
    // If scaling fails, the chart is painted unscaled.
    let _ = elements.context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
}

// Zooming and scrolling.
impl TermHistoryCanvasState {
    /// Switches the axis between time and number of events, and scrolls to the playhead.
    pub fn set_measure(&mut self, measure: TermHistoryAxisUnit, run_store: &RunStore) {
        if self.window.measure != measure {
            self.window = VisibleAxisRange { measure, from: 0.0, span: measure.span_usual(), ..self.window };
            let run = self.position(run_store);
            self.window = self.window.showing(run.head, FOLLOWED_AT, run.markers.end);
            (self.follows, self.grows) = (true, true);
        }
    }

    /// Multiplies the visible span by `times`, around `x` or else around the playhead.
    pub fn zoom(&mut self, times: f64, x: Option<f64>, run_store: &RunStore) {
        let run = self.position(run_store);
        let head = self.window.x(run.head);
        let middle = self.window.width / 2.0;
        let head = if (0.0..=self.window.width).contains(&head) { head } else { middle };
        self.window = self.window.zoomed(times, x.unwrap_or(head), run.markers.end);
        self.grows = false;
        self.follows &= self.has_in_sight(run.head);
    }

    /// Returns whether the playhead is in the part of the chart where following it needs no scrolling.
    fn has_in_sight(&self, head: f64) -> bool {
        (-1.0..=self.window.width * FOLLOWED_AT + 1.0).contains(&self.window.x(head))
    }

    /// Shows the whole run.
    pub fn show_whole_run(&mut self, run_store: &RunStore) {
        let run = self.position(run_store);
        // The end has to be left of `FOLLOWED_AT`, or following it would scroll the start out of sight.
        let span = run.markers.end / (FOLLOWED_AT - 0.02);
        self.window = VisibleAxisRange::whole(self.window.measure, span, self.window.width);
        (self.follows, self.grows) = (true, false);
    }

    /// Scrolls by this many pixels, and stops following the playhead if that leaves the view.
    pub fn pan(&mut self, pixels: f64, run_store: &RunStore) {
        let run = self.position(run_store);
        self.window = self.window.moved(pixels, run.markers.end);
        self.grows = false;
        self.follows = self.has_in_sight(run.head);
    }

    /// Scrolls to the playhead, and follows it again.
    pub fn show_moment(&mut self, run_store: &RunStore) {
        self.follows = true;
        let run = self.position(run_store);
        self.window = self.window.showing(run.head, 0.5, run.markers.end);
    }

    /// Returns the moment of the run at an x coordinate of the lanes.
    fn moment_at_x(&self, x: f64, run_store: &RunStore) -> SeekTarget {
        let run = self.position(run_store);
        let place = self.window.place(x).clamp(0.0, run.markers.end);
        match self.window.measure {
            TermHistoryAxisUnit::Time => SeekTarget::Time(place as u64),
            TermHistoryAxisUnit::Events => SeekTarget::Events(place.round() as u64),
        }
    }
}

/// A pointer's position, in CSS pixels from the chart's top left corner.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PointerPosition {
    /// The DOM's `pointerId`, which distinguishes fingers.
    pub id: i32,
    pub x: f64,
    pub y: f64,
    /// Whether the pointer is a finger, which needs larger targets.
    pub coarse: bool,
}

// Pointer input.
impl TermHistoryCanvasState {
    /// Starts a drag or a pinch. Returns the moment to seek to, if the pointer is on the axis.
    pub fn press(&mut self, pointer: PointerPosition, run_store: &RunStore) -> Option<SeekTarget> {
        let x = pointer.x - GUTTER;
        self.pointers.retain(|(id, _)| *id != pointer.id);
        self.pointers.push((pointer.id, x));
        if let [(_, one), (_, other)] = self.pointers[..] {
            self.drag_mode = Some(TermHistoryDragMode::Pinch(
                self.window,
                (one - other).abs().max(1.0),
                f64::midpoint(one, other),
            ));
            return None;
        }

        let head = self.window.x(self.position(run_store).head);
        let frame = self.painted.as_ref().map(|painted| painted.dimensions)?;
        let near = (x - head).abs() <= if pointer.coarse { 20.0 } else { 7.0 };
        let on_axis = pointer.y >= frame.axis_y() - if pointer.coarse { AXIS } else { 0.0 };
        if near || on_axis {
            self.drag_mode = Some(TermHistoryDragMode::Scrub);
            // Grabbing the playhead slightly off its centre must not move it.
            return (!near).then(|| self.moment_at_x(x, run_store));
        }

        self.drag_mode = Some(TermHistoryDragMode::Pan(self.window, x, false));
        None
    }

    /// Continues a drag. Returns the moment to seek to, if the playhead is being dragged.
    pub fn drag(&mut self, pointer: PointerPosition, run_store: &RunStore) -> Option<SeekTarget> {
        let x = pointer.x - GUTTER;
        let known = self.pointers.iter_mut().find(|(id, _)| *id == pointer.id)?;
        known.1 = x;

        match self.drag_mode? {
            TermHistoryDragMode::Scrub => return Some(self.moment_at_x(x, run_store)),
            TermHistoryDragMode::Pan(from, at, moved) => {
                if moved || (x - at).abs() > if pointer.coarse { 8.0 } else { 4.0 } {
                    self.drag_mode = Some(TermHistoryDragMode::Pan(from, at, true));
                    self.window = VisibleAxisRange { width: self.window.width, ..from };
                    self.pan(at - x, run_store);
                }
            }
            TermHistoryDragMode::Pinch(from, apart, middle) => {
                let [(_, one), (_, other)] = self.pointers[..] else { return None };
                let end = self.position(run_store).markers.end;
                let times = apart / (one - other).abs().max(1.0);
                let now = f64::midpoint(one, other);
                self.window = from.zoomed(times, middle, end).moved(middle - now, end);
                self.grows = false;
            }
        }
        None
    }

    /// Ends or cancels a drag. Returns the moment to seek to, if it was only a click.
    pub fn release(
        &mut self,
        pointer: PointerPosition,
        cancelled: bool,
        run_store: &RunStore,
    ) -> Option<SeekTarget> {
        self.pointers.retain(|(id, _)| *id != pointer.id);
        let grip = self.drag_mode.take()?;
        match grip {
            TermHistoryDragMode::Pan(_, at, false) if !cancelled => Some(self.moment_at_x(at, run_store)),
            _ => None,
        }
    }

    /// Returns whether a drag or a pinch is in progress.
    pub fn is_held(&self) -> bool {
        self.drag_mode.is_some()
    }

    /// Shows a tooltip that describes the run at the pointer's position.
    pub fn show_tooltip(&self, pointer: PointerPosition, run_store: &RunStore) {
        let Some(elements) = &self.elements else { return };
        let Some(frame) = self.painted.as_ref().map(|painted| painted.dimensions) else { return };

        // Over the servers' names, describe the left edge of the lanes.
        let x = (pointer.x - GUTTER).max(0.0);
        let lines = source::with_view(run_store, self.window.measure, |view| {
            let nth_action = |n| source::action_text(run_store, n);
            if let Some(lines) = descriptions::unknown_place_lines(&view.position.markers, &self.window, x) {
                return lines;
            }

            let lane = frame.lane_at(pointer.y);
            let mut lines = descriptions::tooltip_lines(view.history, &self.window, lane, x, nth_action);
            if let Some(event) = self.nearby_events.event_at(&self.window, frame, x, pointer.y) {
                lines.push(source::event_text(run_store, event));
            }
            lines
        });

        elements.tip.set_text_content(Some(&lines.join("\n")));
        elements.tip.set_hidden(false);
        // Put the tooltip to the right of the pointer, or to the left if it doesn't fit.
        let wide = f64::from(elements.tip.offset_width());
        let beside =
            if pointer.x + 14.0 + wide > self.width { pointer.x - 10.0 - wide } else { pointer.x + 14.0 };
        dom::set_style(&elements.tip, "transform", &format!("translateX({:.0}px)", beside.max(0.0)));
    }

    pub fn hide_tooltip(&self) {
        if let Some(elements) = &self.elements {
            elements.tip.set_hidden(true);
        }
    }
}

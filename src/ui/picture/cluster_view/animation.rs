//! Animates the cluster view outside Yew. In each frame it paints the moving messages on a canvas, and
//! updates the arcs of timers and disk writes that have changed. Stationary messages are SVG elements
//! instead, so that they can be selected and read.

use super::canvas::MessageCanvas;
use super::message::MessageDirection;
use super::message_position::{MessagesAtPointer, pose};
use super::source::{self, ArcSubject};
use super::sprites::MessageSprite;
use super::view::{ClusterView, PacketView, fraction};
use crate::sim::Endpoint;
use crate::ui::browser::dom;
use crate::ui::browser::preferences::current_theme;
use crate::ui::picture::geometry::{BezierPath, ViewPoint};
use crate::ui::state::run_store::{AnimatedPart, AnimationFrame, RunStore};
use std::rc::Rc;
use web_sys::Element;

/// The time constant for smoothing the traffic lines, in real milliseconds.
const FLOW_MS: f64 = 400.0;
/// Above this playback speed, timer arcs would only flicker.
const FLICKER_SPEED: f64 = 1.0;
/// The number of steps in which an arc drains: normally, and with reduced motion.
const ARC_PARTS: (f64, f64) = (100.0, 8.0);

/// In a busy view, repainting messages may be postponed until one has moved this far, in SVG units.
const STEP_MAX: f64 = 1.5;

/// Animates messages, timers and disk writes between two changes of the simulated world.
#[derive(Default)]
pub struct ClusterAnimator {
    view: Option<Rc<ClusterView>>,
    canvas: Option<MessageCanvas>,
    flying: Vec<MovingMessage>,
    arcs: Vec<ProgressArc>,
    /// The speed of the fastest message, in SVG units per virtual microsecond.
    fastest: f64,
    /// The smoothed number of messages on each link.
    flows: Vec<f64>,
    flow_colour: String,
    /// The run's revision from which `flying` was read.
    seen: Option<u64>,
    /// The virtual time that the canvas shows.
    painted_us: f64,
    /// Whether messages jump in a few steps instead of moving smoothly.
    reduced_motion: bool,
}

/// A moving message with its path and sprite.
struct MovingMessage {
    packet: PacketView,
    way: BezierPath,
    sprite: MessageSprite,
}

/// The SVG arc that shows the progress of a timer or a disk write.
struct ProgressArc {
    element: Element,
    timed: ArcSubject,
    /// The hidden part of the arc in percent, as last written to the DOM.
    written: Option<u8>,
}

impl ClusterAnimator {
    /// Adopts a newly rendered view, and finds its animated elements.
    pub fn set_view(&mut self, root: &Element, view: Rc<ClusterView>, steps: bool) {
        self.reduced_motion = steps;
        if self.canvas.is_none() {
            self.canvas = MessageCanvas::beside(root);
        }
        if let Some(canvas) = &mut self.canvas
            && self.view.as_ref().is_none_or(|before| before.geometry != view.geometry)
        {
            canvas.fit(view.geometry);
        }

        // List what the arcs show, in the document order of their elements.
        let mut shown: Vec<ArcSubject> =
            view.clients.iter().filter(|it| it.waits).map(|it| ArcSubject::Client(it.id)).collect();
        for server in &view.servers {
            shown.extend(server.election.then_some(ArcSubject::Election(server.id)));
            shown.extend((server.writes > 0).then_some(ArcSubject::Write(server.id)));
        }
        let arcs = dom::find_all(root, ".arc").into_iter().zip(shown);
        // Read each arc's current value, to avoid writing it again.
        let written = |element: &Element| element.get_attribute("stroke-dashoffset")?.parse().ok();
        self.arcs =
            arcs.map(|(element, timed)| ProgressArc { written: written(&element), element, timed }).collect();

        let same = |old: &Rc<ClusterView>| {
            (old.geometry, &old.places, old.flow) == (view.geometry, &view.places, view.flow)
        };
        if !self.view.as_ref().is_some_and(same) {
            self.seen = None;
        }
        self.view = Some(view);
    }

    /// Adapts the canvas after the view was resized.
    pub fn fit(&mut self) {
        if let (Some(canvas), Some(view)) = (&mut self.canvas, &self.view) {
            canvas.fit(view.geometry);
            self.seen = None;
        }
    }

    /// Draws the frame for `moment`.
    pub fn paint(&mut self, run_store: &RunStore, moment: AnimationFrame) {
        let Some(view) = self.view.clone() else { return };
        if moment.updates(AnimatedPart::Arcs) {
            self.write_arcs(run_store, moment.view_us);
        }

        let moved = self.fastest * (moment.view_us - self.painted_us).abs();
        if !moment.updates(AnimatedPart::Messages) && moved < STEP_MAX {
            return;
        }
        if self.seen.replace(run_store.revision()) != Some(run_store.revision()) {
            self.refresh_flying(run_store, &view);
        } else if self.painted_us == moment.view_us && !view.flow {
            return;
        }

        self.painted_us = moment.view_us;
        if let Some(canvas) = &mut self.canvas {
            canvas.clear();
            let crowded = run_store.is_crowded();
            for MovingMessage { packet, way, sprite } in &self.flying {
                let part = fraction(packet.name.sent_us, packet.arrives_us, moment.view_us);
                // With many messages, sub-pixel motion is not worth its cost.
                canvas.draw_sprite(sprite, pose(packet, *way, part, self.reduced_motion), crowded);
            }
        }
        self.paint_flows(run_store, &view, moment);
    }

    /// Returns the moving and stationary messages near a point.
    pub fn messages_at(&self, at: ViewPoint, view_us: f64) -> MessagesAtPointer {
        let Some(view) = &self.view else { return MessagesAtPointer::default() };
        let moving = self.flying.iter().map(|MovingMessage { packet, way, .. }| {
            let part = fraction(packet.name.sent_us, packet.arrives_us, view_us);
            // Count a moving message as nearer, since it is harder to hit.
            (packet.clone(), pose(packet, *way, part, self.reduced_motion).at.distance(at) * 0.75)
        });
        let stationary = view.packets.iter().map(|packet| {
            let way = view.geometry.message_path(&view.places, packet.name.from, packet.name.to);
            (packet.clone(), pose(packet, way, packet.stopped_at.unwrap_or_default(), false).at.distance(at))
        });

        let reach = 22.0 * view.geometry.message_scale();
        MessagesAtPointer(moving.chain(stationary).filter(|(_, distance)| *distance < reach).collect())
    }

    fn refresh_flying(&mut self, run_store: &RunStore, view: &ClusterView) {
        self.flying.clear();
        self.fastest = 0.0;
        let Some(canvas) = &mut self.canvas else { return };
        canvas.set_theme(current_theme(), view.geometry);
        if view.flow {
            self.flow_colour = canvas.flow_colour();
        }

        for packet in source::list_moving(run_store, view.geometry) {
            let way = view.geometry.message_path(&view.places, packet.name.from, packet.name.to);
            if let Some(sprite) = canvas.sprite(&packet, MessageDirection::of(way)) {
                let travel_us = packet.arrives_us.saturating_sub(packet.name.sent_us).max(1);
                self.fastest = self.fastest.max(way.from.distance(way.to) / travel_us as f64);
                self.flying.push(MovingMessage { packet, way, sprite });
            }
        }
    }

    /// Updates the arcs: a timer's drains, and a disk write's fills. They stay full at speeds at which they
    /// would flicker.
    fn write_arcs(&mut self, run_store: &RunStore, view_us: f64) {
        let full = run_store.is_flow() && run_store.speed() > FLICKER_SPEED;
        let parts = if self.reduced_motion { ARC_PARTS.1 } else { ARC_PARTS.0 };
        for arc in &mut self.arcs {
            let span = source::time_span(run_store, arc.timed).filter(|_| !full);
            let hidden = span.map_or(0, |(from_us, to_us)| {
                let over = (fraction(from_us, to_us, view_us) * parts).floor() / parts;
                ((if matches!(arc.timed, ArcSubject::Write(_)) { 1.0 - over } else { over }) * 100.0) as u8
            });
            if arc.written.replace(hidden) != Some(hidden) {
                dom::set_attribute(&arc.element, "stroke-dashoffset", &hidden.to_string());
            }
        }
    }

    /// Draws a line on each link whose thickness shows the amount of traffic.
    fn paint_flows(&mut self, run_store: &RunStore, view: &ClusterView, moment: AnimationFrame) {
        let Some(canvas) = self.canvas.as_mut().filter(|_| view.flow) else {
            self.flows.clear();
            return;
        };

        let counts = source::traffic(run_store);
        let keep = f64::exp(-moment.passed_ms / FLOW_MS);
        self.flows.resize(view.links.len(), 0.0);
        for (link, strength) in view.links.iter().zip(&mut self.flows) {
            let count = counts[link.a.slot()][link.b.slot()] + counts[link.b.slot()][link.a.slot()];
            *strength = *strength * keep + f64::from(count.min(6)) * (1.0 - keep);
            let shown = strength.min(2.0) / 2.0;
            if shown > 0.01 {
                let way = view.geometry.message_path(
                    &view.places,
                    Endpoint::Server(link.a),
                    Endpoint::Server(link.b),
                );
                canvas.draw_flow(&self.flow_colour, way, shown);
            }
        }
    }
}

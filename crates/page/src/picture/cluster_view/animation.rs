//! Animates the cluster view outside Yew. In each frame it paints the moving messages on a canvas, and
//! updates the arcs of timers and disk writes that have changed. Stationary messages are SVG elements
//! instead, so that they can be selected and read.

use super::message::RoundedMessageAngle;
use super::message_canvas::MessageCanvas;
use super::message_position::{MessagesAtPointer, pose, resting_pose};
use super::message_sprite_cache::MessageSprite;
use super::motions::{Broadcast, list_broadcasts, list_shards};
use super::source::{self, ProgressArcSubject};
use super::view_model::{ClusterView, PacketView, elapsed_fraction};
use crate::browser::dom;
use crate::browser::user_preferences::current_theme;
use crate::picture::geometry::{BezierPath, SvgPoint};
use crate::state::run_store::{AnimatedPageLayer, AnimationFrameTiming, RunStore};
use std::rc::Rc;
use wavetank_sim::Endpoint;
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
    moving_messages: Vec<MovingMessage>,
    broadcasts: Vec<Broadcast>,
    arcs: Vec<TimerProgressArc>,
    /// The speed of the fastest message, in SVG units per virtual microsecond.
    fastest: f64,
    /// The smoothed number of messages on each link.
    link_traffic: Vec<f64>,
    /// The run's revision from which `moving_messages` was read.
    seen_revision: Option<u64>,
    /// The virtual time that the canvas shows.
    painted_us: f64,
    /// Whether messages jump in a few steps instead of moving smoothly.
    reduced_motion: bool,
}

/// A moving message with its path and sprite.
struct MovingMessage {
    packet: PacketView,
    path: BezierPath,
    sprite: MessageSprite,
}

/// The SVG arc that shows the progress of a timer or a disk write.
struct TimerProgressArc {
    element: Element,
    subject: ProgressArcSubject,
    /// The hidden part of the arc in percent, as last written to the DOM.
    hidden_percent: Option<u8>,
}

impl ClusterAnimator {
    /// Adopts a newly rendered view, and finds its animated elements.
    pub fn set_view(&mut self, root: &Element, view: Rc<ClusterView>, steps: bool) {
        self.reduced_motion = steps;
        if self.canvas.is_none() {
            self.canvas = MessageCanvas::next_to_svg(root);
        }
        if let Some(canvas) = &mut self.canvas
            && self.view.as_ref().is_none_or(|before| before.geometry != view.geometry)
        {
            canvas.resize_to_svg(view.geometry);
        }

        // List what the arcs show, in the document order of their elements.
        let mut shown: Vec<ProgressArcSubject> =
            view.clients.iter().filter(|it| it.waits).map(|it| ProgressArcSubject::Client(it.id)).collect();
        for server in &view.servers {
            shown.extend(server.election.then_some(ProgressArcSubject::Election(server.id)));
            shown.extend((server.writes > 0).then_some(ProgressArcSubject::Write(server.id)));
        }
        let arcs = dom::find_all(root, ".arc").into_iter().zip(shown);
        // Read each arc's current value, to avoid writing it again.
        let written = |element: &Element| element.get_attribute("stroke-dashoffset")?.parse().ok();
        self.arcs = arcs
            .map(|(element, timed)| TimerProgressArc {
                hidden_percent: written(&element),
                element,
                subject: timed,
            })
            .collect();

        let same = |old: &Rc<ClusterView>| {
            (old.geometry, &old.positions, old.shows_traffic_lines)
                == (view.geometry, &view.positions, view.shows_traffic_lines)
        };
        if !self.view.as_ref().is_some_and(same) {
            self.seen_revision = None;
        }
        self.view = Some(view);
    }

    /// Adapts the canvas after the view was resized.
    pub fn resize_canvas(&mut self) {
        if let (Some(canvas), Some(view)) = (&mut self.canvas, &self.view) {
            canvas.resize_to_svg(view.geometry);
            self.seen_revision = None;
        }
    }

    /// Draws the frame for `moment`.
    pub fn paint(&mut self, run_store: &RunStore, moment: AnimationFrameTiming) {
        let Some(view) = self.view.clone() else { return };
        if moment.should_update(AnimatedPageLayer::Arcs) {
            self.write_arcs(run_store, moment.view_us);
        }

        let moved = self.fastest * (moment.view_us - self.painted_us).abs();
        if !moment.should_update(AnimatedPageLayer::Messages) && moved < STEP_MAX {
            return;
        }
        if self.seen_revision.replace(run_store.revision()) != Some(run_store.revision()) {
            self.refresh_flying(run_store, &view);
        } else if self.painted_us == moment.view_us && !view.shows_traffic_lines {
            return;
        }

        self.painted_us = moment.view_us;
        if let Some(canvas) = &mut self.canvas {
            canvas.clear();
            let crowded = run_store.is_crowded();
            let lasts_us = source::read_shortest_delay(run_store);
            for broadcast in self.broadcasts.iter().filter(|_| !crowded) {
                let ripple = broadcast.ripple(
                    view.geometry.server_radius(),
                    lasts_us,
                    moment.view_us,
                    self.reduced_motion,
                );
                ripple
                    .into_iter()
                    .for_each(|(radius, opacity)| canvas.draw_ripple(broadcast.centre, radius, opacity));
            }
            for MovingMessage { packet, path: way, sprite } in &self.moving_messages {
                let part = elapsed_fraction(packet.name.sent_us, packet.arrives_us, moment.view_us);
                if let Some((shards, opacity)) = list_shards(packet, *way, part, self.reduced_motion) {
                    canvas.draw_shards(&shards, opacity);
                    continue;
                }
                // With many messages, sub-pixel motion is not worth its cost.
                canvas.draw_sprite(sprite, pose(packet, *way, part, self.reduced_motion), crowded);
            }
        }
        self.paint_flows(run_store, &view, moment);
    }

    /// Returns the moving and stationary messages near a point.
    pub fn messages_at(&self, at: SvgPoint, view_us: f64) -> MessagesAtPointer {
        let Some(view) = &self.view else { return MessagesAtPointer::default() };
        let moving = self.moving_messages.iter().map(|MovingMessage { packet, path: way, .. }| {
            let part = elapsed_fraction(packet.name.sent_us, packet.arrives_us, view_us);
            // Count a moving message as nearer, since it is harder to hit.
            (packet.clone(), pose(packet, *way, part, self.reduced_motion).at.distance(at) * 0.75)
        });
        let stationary = view.packets.iter().map(|packet| {
            let way = view.geometry.message_path(&view.positions, packet.name.from, packet.name.to);
            (packet.clone(), resting_pose(packet, way).at.distance(at))
        });

        let reach = 22.0 * view.geometry.message_scale();
        MessagesAtPointer(moving.chain(stationary).filter(|(_, distance)| *distance < reach).collect())
    }

    fn refresh_flying(&mut self, run_store: &RunStore, view: &ClusterView) {
        self.moving_messages.clear();
        self.fastest = 0.0;
        let Some(canvas) = &mut self.canvas else { return };
        canvas.set_theme(current_theme(), view.geometry);

        let packets = source::list_moving(run_store, view);
        self.broadcasts = list_broadcasts(&packets, view);
        for packet in packets {
            let way = view.geometry.message_path(&view.positions, packet.name.from, packet.name.to);
            if let Some(sprite) = canvas.sprite(&packet, RoundedMessageAngle::of(way)) {
                let travel_us = packet.arrives_us.saturating_sub(packet.name.sent_us).max(1);
                self.fastest = self.fastest.max(way.from.distance(way.to) / travel_us as f64);
                self.moving_messages.push(MovingMessage { packet, path: way, sprite });
            }
        }
    }

    /// Updates the arcs: a timer's drains, and a disk write's fills. They stay full at speeds at which they
    /// would flicker.
    fn write_arcs(&mut self, run_store: &RunStore, view_us: f64) {
        let full = run_store.is_flow() && run_store.speed() > FLICKER_SPEED;
        let parts = if self.reduced_motion && run_store.is_playing() { ARC_PARTS.1 } else { ARC_PARTS.0 };
        for arc in &mut self.arcs {
            let span = source::time_span(run_store, arc.subject).filter(|_| !full);
            let hidden = span.map_or(0, |(from_us, to_us)| {
                let over = (elapsed_fraction(from_us, to_us, view_us) * parts).floor() / parts;
                ((if matches!(arc.subject, ProgressArcSubject::Write(_)) { 1.0 - over } else { over })
                    * 100.0) as u8
            });
            if arc.hidden_percent.replace(hidden) != Some(hidden) {
                dom::set_attribute(&arc.element, "stroke-dashoffset", &hidden.to_string());
            }
        }
    }

    /// Draws a line on each link whose thickness shows the amount of traffic.
    fn paint_flows(&mut self, run_store: &RunStore, view: &ClusterView, moment: AnimationFrameTiming) {
        let Some(canvas) = self.canvas.as_mut().filter(|_| view.shows_traffic_lines) else {
            self.link_traffic.clear();
            return;
        };

        let counts = source::traffic(run_store);
        let keep = f64::exp(-moment.passed_ms / FLOW_MS);
        self.link_traffic.resize(view.links.len(), 0.0);
        for (link, strength) in view.links.iter().zip(&mut self.link_traffic) {
            let count = counts[link.a.slot()][link.b.slot()] + counts[link.b.slot()][link.a.slot()];
            *strength = *strength * keep + f64::from(count.min(6)) * (1.0 - keep);
            let shown = strength.min(2.0) / 2.0;
            if shown > 0.01 {
                let way = view.geometry.message_path(
                    &view.positions,
                    Endpoint::Server(link.a),
                    Endpoint::Server(link.b),
                );
                canvas.draw_flow(way, shown);
            }
        }
    }
}

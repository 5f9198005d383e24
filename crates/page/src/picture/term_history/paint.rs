//! Paints the term history on a canvas. A server's role is shown by a bar's height and pattern, its term by
//! colour, and both by a label where there is room.

use super::colours::TermHistoryColours;
use super::dimensions::{AXIS, COMMITS, GUTTER, STRIP, TermHistoryDimensions, bar_height_share};
use super::event_dots::{EventDot, EventDotKind};
use super::view_model::BranchExtentAndSelection;
use crate::browser::canvas;
use crate::picture::role_key;
use std::cell::Cell;
use std::f64::consts::TAU;
use wavetank_base::i18n::say;
use wavetank_explain::layout::term_history::{
    PositionedEventMarker, TermHistoryLayout, TermHistorySegment, VisibleAxisRange, cut_off, sides,
};
use wavetank_raft::{RoleName, ServerId};
use wavetank_timeline::term_history::{
    LeaderConfiguration, NotableEventKind, RecordedCutLinks, ServerProcessStatus, ServerStatusRoleTerm,
    TermHistoryEvent,
};
use web_sys::CanvasRenderingContext2d as Context;

/// The minimum width of a bar with a label.
const LABEL_MIN: f64 = 22.0;
/// The distance between the lines of a hatching.
const HATCH: f64 = 6.0;
/// How wide the tick of a commit is.
const TICK: f64 = 1.5;
/// The minimum distance between two crosses that mark crashes.
const CROSS: f64 = 8.0;
/// The two fonts. Their capitals and digits fit into the lowest lane.
const PLAIN: &str = "500 12px system-ui";
const BOLD: &str = "700 12px system-ui";

/// Paints one frame of the term history, in CSS pixels.
pub struct TermHistoryPainter<'a> {
    context: &'a Context,
    colours: &'a TermHistoryColours,
    dimensions: TermHistoryDimensions,
    /// The label of the part of the run that has not been replayed yet.
    unreplayed_label: &'a str,
    /// The current font. It is cached because setting a font recomputes styles, even if it is unchanged.
    font: Cell<&'static str>,
}

impl<'a> TermHistoryPainter<'a> {
    #[must_use]
    pub fn new(
        context: &'a Context,
        colours: &'a TermHistoryColours,
        frame: TermHistoryDimensions,
        unknown: &'a str,
    ) -> TermHistoryPainter<'a> {
        TermHistoryPainter {
            context,
            colours,
            dimensions: frame,
            unreplayed_label: unknown,
            font: Cell::new(""),
        }
    }

    /// Clears the canvas and paints the whole chart.
    pub fn paint(
        &self,
        picture: &TermHistoryLayout,
        dots: impl Iterator<Item = EventDot>,
        window: &VisibleAxisRange,
        places: &BranchExtentAndSelection,
    ) {
        let c = self.context;
        let frame = self.dimensions;
        c.clear_rect(0.0, 0.0, frame.width, frame.height());
        c.set_text_baseline("middle");
        self.names(places.selected);

        c.save();
        c.begin_path();
        c.rect(GUTTER, 0.0, frame.plot_width(), frame.height());
        c.clip();
        // From here on, x is relative to the left edge of the lanes.
        if c.translate(GUTTER, 0.0).is_ok() {
            self.unreplayed_part(window, places);
            self.scale(window);
            for (lane, stretches) in picture.lanes.iter().enumerate() {
                self.lane(lane, stretches);
            }
            self.fade_non_voters(&picture.configurations);
            self.paint_network_faults(&picture.cuts);
            self.paint_truncations(picture);
            dots.for_each(|dot| self.paint_event_dot(dot));
            self.commits(picture);
            self.top_strip(picture);
            self.fork(window, places.fork);
        }
        c.restore();
    }

    fn names(&self, selected: Option<ServerId>) {
        let c = self.context;
        c.set_text_align("right");
        for (lane, id) in ServerId::first(self.dimensions.lanes as u8).enumerate() {
            let chosen = selected == Some(id);
            self.font(if chosen { BOLD } else { PLAIN });
            let colour = if chosen { &self.colours.accent } else { &self.colours.text };
            let y = self.dimensions.lane_top(lane) + self.dimensions.lane / 2.0 + 0.5;
            canvas::text(c, colour, &id.to_string(), GUTTER - 6.0, y);
        }
    }

    fn font(&self, font: &'static str) {
        if self.font.replace(font) != font {
            self.context.set_font(font);
        }
    }

    /// Hatches the part of the run that has not been replayed yet.
    fn unreplayed_part(&self, window: &VisibleAxisRange, places: &BranchExtentAndSelection) {
        let from = window.x(places.known).max(0.0);
        let to = window.x(places.end).min(self.dimensions.plot_width());
        if to - from < 1.0 {
            return;
        }
        self.hatch(from, to, STRIP, self.dimensions.axis_y() - STRIP, &self.colours.line);
        if to - from > 120.0 {
            self.context.set_text_align("center");
            self.font(PLAIN);
            let y = (STRIP + self.dimensions.axis_y()) / 2.0;
            canvas::text(
                self.context,
                &self.colours.secondary_text,
                self.unreplayed_label,
                f64::midpoint(from, to),
                y,
            );
        }
    }

    fn scale(&self, window: &VisibleAxisRange) {
        let c = self.context;
        let y = self.dimensions.axis_y();
        self.font(PLAIN);
        c.set_text_align("center");
        c.begin_path();
        let ticks = window.ticks();
        for tick in &ticks {
            let x = tick.x.round() + 0.5;
            let (from, to) = if tick.label.is_some() { (STRIP, y + 5.0) } else { (y, y + 3.0) };
            canvas::line(c, &[(x, from), (x, to)]);
        }
        canvas::stroke(c, &self.colours.line, 1.0);

        for tick in ticks {
            if let Some(label) = tick.label {
                // Keep the first and last labels inside the chart.
                let half = label.len() as f64 * 4.0;
                let x = tick.x.clamp(half, (self.dimensions.plot_width() - half).max(half));
                canvas::text(c, &self.colours.secondary_text, &label, x, y + AXIS - 6.0);
            }
        }
    }

    fn lane(&self, lane: usize, stretches: &[TermHistorySegment<ServerStatusRoleTerm>]) {
        let mut crossed = f64::NEG_INFINITY;
        for stretch in stretches {
            let lane_state = stretch.point.what;
            match lane_state.life {
                ServerProcessStatus::Up => self.paint_running(lane, stretch, 1.0),
                ServerProcessStatus::Paused => self.paint_paused(lane, stretch),
                ServerProcessStatus::Down | ServerProcessStatus::Retired => {
                    self.paint_crashed(lane, stretch);
                    if stretch.begins && stretch.x - crossed >= CROSS {
                        crossed = stretch.x;
                        self.cross(lane, stretch.x, lane_state.life == ServerProcessStatus::Retired);
                    }
                }
            }
        }
    }

    /// Paints a running server: a leader's bar fills the lane, a candidate's is hatched, and a follower's is
    /// low.
    fn paint_running(&self, lane: usize, stretch: &TermHistorySegment<ServerStatusRoleTerm>, alpha: f64) {
        let c = self.context;
        let full = self.dimensions.lane;
        let ServerStatusRoleTerm { role, term, .. } = stretch.point.what;
        let pair = self.colours.term(term.0);
        let part = bar_height_share(role);
        let top = self.dimensions.lane_top(lane) + full * (1.0 - part);
        let height = full * part;
        let width = (stretch.end - stretch.x).max(1.0);

        c.set_global_alpha(alpha);
        canvas::fill_rect(c, &pair.fill, stretch.x, top, width, height);
        match role {
            RoleName::Candidate => self.hatch(stretch.x, stretch.end, top, height, &pair.text),
            RoleName::PreCandidate => {
                // A pre-candidate has not raised its term yet, so its bar is hollow.
                c.set_fill_style_str(&self.colours.background);
                c.fill_rect(stretch.x + 1.0, top + 1.5, (width - 2.0).max(0.0), height - 3.0);
            }
            RoleName::Leader if width > 3.0 => self.outline(stretch, top, height),
            _ => {}
        }
        c.set_global_alpha(1.0);

        if stretch.begins && width > 2.5 {
            // Draw a separator, since adjacent terms may have similar colours.
            canvas::fill_rect(c, &self.colours.outline, stretch.x, self.dimensions.lane_top(lane), 1.0, full);
        }
        self.label(lane, stretch, role);
    }

    fn outline(&self, stretch: &TermHistorySegment<ServerStatusRoleTerm>, top: f64, height: f64) {
        let c = self.context;
        c.set_stroke_style_str(&self.colours.outline);
        c.set_line_width(1.0);
        c.stroke_rect(stretch.x + 0.5, top + 0.5, stretch.end - stretch.x - 1.0, height - 1.0);
    }

    /// Labels a bar with role and term, or only the term, as space allows. Roles are not abbreviated, since
    /// C1 names a client.
    fn label(&self, lane: usize, stretch: &TermHistorySegment<ServerStatusRoleTerm>, role: RoleName) {
        // A bar that starts before the left edge is labelled at that edge.
        let room = stretch.end - stretch.x;
        if room < LABEL_MIN {
            return;
        }

        let term = stretch.point.what.term;
        let badge = say!("stage-term", term).to_string();
        let named = || format!("{} {badge}", say!("stage-role", role = role_key(role)));
        let texts = [(role != RoleName::Follower).then(named), Some(badge.clone())];
        let needed = |text: &String| text.len() as f64 * 7.5 + 7.0;
        let Some(text) = texts.into_iter().flatten().find(|text| needed(text) <= room) else { return };
        let needed = needed(&text);

        let c = self.context;
        c.set_text_align("left");
        self.font(if role == RoleName::Follower { PLAIN } else { BOLD });
        let top = self.dimensions.lane_top(lane);
        let middle = top + self.dimensions.lane / 2.0 + 1.0;
        if role == RoleName::Leader {
            let pair = self.colours.term(term.0);
            if self.dimensions.lane < 12.0 {
                // The text needs the term's colour around it, so the bar reaches into the gaps.
                c.set_fill_style_str(&pair.fill);
                c.fill_rect(stretch.x + 1.0, top - 1.0, needed - 1.0, self.dimensions.lane + 3.0);
            }
            canvas::text(c, &pair.text, &text, stretch.x + 4.0, middle);
        } else if self.dimensions.lane >= 12.0 {
            // The bar is lower than the text, so clear a gap in it for the label.
            canvas::fill_rect(
                c,
                &self.colours.background,
                stretch.x,
                top,
                needed - 1.0,
                self.dimensions.lane,
            );
            canvas::text(c, &self.colours.text, &text, stretch.x + 3.0, middle);
        }
    }

    /// Paints a paused server as a pale bar with a pause symbol.
    fn paint_paused(&self, lane: usize, stretch: &TermHistorySegment<ServerStatusRoleTerm>) {
        self.paint_running(lane, stretch, 0.4);
        if stretch.end - stretch.x < 24.0 {
            return;
        }

        let c = self.context;
        let x = stretch.end - 9.0;
        let top = self.dimensions.lane_top(lane) + 2.0;
        c.set_fill_style_str(&self.colours.warn);
        c.fill_rect(x, top, 2.5, self.dimensions.lane - 4.0);
        c.fill_rect(x + 4.5, top, 2.5, self.dimensions.lane - 4.0);
    }

    /// Paints a crashed server as a dashed line.
    fn paint_crashed(&self, lane: usize, stretch: &TermHistorySegment<ServerStatusRoleTerm>) {
        if stretch.point.what.life == ServerProcessStatus::Retired {
            return;
        }
        let c = self.context;
        let y = self.dimensions.lane_top(lane) + self.dimensions.lane / 2.0;
        if stretch.end - stretch.x < 3.0 {
            c.set_fill_style_str(&self.colours.bad);
            c.fill_rect(
                stretch.x,
                self.dimensions.lane_top(lane),
                (stretch.end - stretch.x).max(1.0),
                self.dimensions.lane,
            );
            return;
        }

        c.begin_path();
        let mut x = stretch.x;
        let dash = 3.0;
        while x < stretch.end {
            canvas::line(c, &[(x, y), ((x + dash).min(stretch.end), y)]);
            x += dash * 2.5;
        }
        canvas::stroke(c, &self.colours.bad, 1.5);
    }

    fn cross(&self, lane: usize, x: f64, heavy: bool) {
        let c = self.context;
        let r = self.dimensions.lane / 2.0 - 1.5;
        let (x, y) = (x + r + 0.5, self.dimensions.lane_top(lane) + self.dimensions.lane / 2.0);
        c.begin_path();
        canvas::cross(c, x, y, r);
        canvas::stroke(c, &self.colours.bad, if heavy { 3.0 } else { 2.0 });
    }

    /// Hatches a rectangle. All hatchings share one grid, so that adjacent ones line up.
    fn hatch(&self, from: f64, to: f64, top: f64, height: f64, colour: &str) {
        let c = self.context;
        c.save();
        c.begin_path();
        c.rect(from, top, to - from, height);
        c.clip();

        c.begin_path();
        let mut x = (from / HATCH).floor() * HATCH;
        while x < to + height {
            canvas::line(c, &[(x, top), (x - height, top + height)]);
            x += HATCH;
        }
        canvas::stroke(c, colour, 1.25);
        c.restore();
    }

    /// Fades the lanes of servers while they are not voters.
    fn fade_non_voters(&self, known: &[TermHistorySegment<LeaderConfiguration>]) {
        let c = self.context;
        for stretch in known {
            let configuration = stretch.point.what.configuration;
            for (lane, id) in ServerId::first(self.dimensions.lanes as u8).enumerate() {
                if configuration.all_voters().contains(id) {
                    continue;
                }
                // Learners fade slightly, and servers outside the configuration more.
                c.set_global_alpha(if configuration.learners.contains(id) { 0.35 } else { 0.7 });
                c.set_fill_style_str(&self.colours.background);
                let width = stretch.end - stretch.x;
                c.fill_rect(stretch.x, self.dimensions.lane_top(lane), width, self.dimensions.lane);
                c.set_global_alpha(1.0);
            }
        }
    }

    /// Paints network faults: hatches the servers outside the largest side of a partition, and draws a line
    /// above other servers that have a cut link.
    fn paint_network_faults(&self, cuts: &[TermHistorySegment<RecordedCutLinks>]) {
        let servers = self.dimensions.lanes as u8;
        for stretch in cuts {
            let cuts = &stretch.point.what;
            let largest = sides(cuts, servers).first().copied().unwrap_or_default();
            for (lane, id) in ServerId::first(servers).enumerate() {
                let top = self.dimensions.lane_top(lane);
                if !largest.contains(id) {
                    self.hatch(stretch.x, stretch.end, top, self.dimensions.lane, &self.colours.bad);
                } else if !cut_off(cuts, servers, id).is_empty() {
                    self.context.set_fill_style_str(&self.colours.bad);
                    self.context.fill_rect(stretch.x, top - 1.0, (stretch.end - stretch.x).max(1.0), 1.5);
                }
            }
        }
    }

    /// Marks each truncation of a log with a notch in the server's lane.
    fn paint_truncations(&self, picture: &TermHistoryLayout) {
        let c = self.context;
        for spot in marks_of(picture, NotableEventKind::Deleted) {
            let Some(id) = spot.mark.what.server() else { continue };
            let top = self.dimensions.lane_top(id.slot());
            let foot = top + self.dimensions.lane;
            c.begin_path();
            canvas::polygon(c, &[(spot.x - 4.0, foot), (spot.x, top + 1.0), (spot.x + 4.0, foot)]);
            c.set_fill_style_str(&self.colours.background);
            c.fill();
            canvas::stroke(c, &self.colours.warn, 1.5);
        }
    }

    /// A single event: a disc for a message that arrived, a cross for one that did not, a ring for a
    /// timer, a square for the disk.
    fn paint_event_dot(&self, EventDot { x, lane, kind }: EventDot) {
        let c = self.context;
        let y = self.dimensions.lane_top(lane) + self.dimensions.lane * 0.3;
        let r = 2.5;
        c.set_stroke_style_str(if kind == EventDotKind::Dropped {
            &self.colours.bad
        } else {
            &self.colours.text
        });
        c.set_fill_style_str(if kind == EventDotKind::Delivered {
            &self.colours.text
        } else {
            &self.colours.background
        });
        c.set_line_width(1.25);

        c.begin_path();
        match kind {
            EventDotKind::Delivered | EventDotKind::Fired => {
                // `arc` fails only for a negative radius.
                let _ = c.arc(x, y, r, 0.0, TAU);
            }
            EventDotKind::Synced => c.rect(x - 2.0, y - 2.0, 4.0, 4.0),
            EventDotKind::Dropped => canvas::cross(c, x, y, r),
        }
        c.fill();
        c.stroke();
    }

    fn commits(&self, picture: &TermHistoryLayout) {
        let c = self.context;
        let top = self.dimensions.commit_strip_y();
        c.set_fill_style_str(&self.colours.good);
        // Merge adjacent ticks of equal height into one bar, since a long run has hundreds.
        let mut bar: Option<(f64, f64, f64)> = None;
        let paint = |(x, end, height): (f64, f64, f64)| {
            c.fill_rect(x, top + COMMITS - 1.0 - height, end - x, height);
        };
        for spot in marks_of(picture, NotableEventKind::Commit) {
            // A tick is higher if more commits fall into its pixel.
            let height = (COMMITS - 2.0) * (0.7 + 0.3 * (f64::from(spot.merged.min(4)) / 4.0));
            bar = match bar {
                Some((x, end, high)) if high == height && spot.x <= end + 0.5 => {
                    Some((x, spot.x + TICK, high))
                }
                before => {
                    before.into_iter().for_each(paint);
                    Some((spot.x, spot.x + TICK, height))
                }
            };
        }
        bar.into_iter().for_each(paint);

        c.set_fill_style_str(&self.colours.warn);
        for spot in marks_of(picture, NotableEventKind::Snapshot) {
            let y = top + COMMITS - 6.0;
            c.fill_rect(spot.x - 2.5, y, 5.0, 5.0);
        }
    }

    /// Paints the strip above the lanes: actions, unanswered requests and violations.
    fn top_strip(&self, picture: &TermHistoryLayout) {
        let c = self.context;
        let wedge = |x: f64, r: f64| {
            c.begin_path();
            canvas::polygon(c, &[(x - r, STRIP - 8.0), (x + r, STRIP - 8.0), (x, STRIP - 5.0 + r)]);
        };

        for spot in marks_of(picture, NotableEventKind::Unserved) {
            c.begin_path();
            // `arc` fails only for a negative radius.
            let _ = c.arc(spot.x, STRIP - 6.0, 2.5, 0.0, TAU);
            canvas::stroke(c, &self.colours.warn, 1.5);
        }
        for spot in marks_of(picture, NotableEventKind::Scheduled) {
            // Scheduled faults are hollow, to distinguish them from the user's actions.
            wedge(spot.x, 3.0);
            canvas::stroke(c, &self.colours.accent, 1.0);
        }
        for spot in marks_of(picture, NotableEventKind::Action) {
            let refused = matches!(spot.mark.what, TermHistoryEvent::Action { refused: true, .. });
            wedge(spot.x, 3.5);
            if refused && spot.merged == 1 {
                canvas::stroke(c, &self.colours.secondary_text, 1.0);
            } else {
                c.set_fill_style_str(&self.colours.accent);
                c.fill();
            }
        }
        for spot in marks_of(picture, NotableEventKind::Violation) {
            self.paint_violation(spot);
        }
    }

    /// Marks a violation with a flag, and a line across all lanes.
    fn paint_violation(&self, spot: &PositionedEventMarker) {
        let c = self.context;
        canvas::fill_rect(c, &self.colours.bad, spot.x - 1.0, 0.0, 2.0, self.dimensions.axis_y());
        c.begin_path();
        let flag = [(0.0, 0.0), (13.0, 0.0), (9.0, 5.5), (13.0, 11.0), (0.0, 11.0)];
        canvas::polygon(c, &flag.map(|(x, y)| (spot.x + x, y)));
        c.fill();
        c.set_text_align("center");
        self.font(BOLD);
        canvas::text(c, &self.colours.background, "!", spot.x + 5.0, 6.0);
    }

    fn fork(&self, window: &VisibleAxisRange, fork: Option<f64>) {
        let Some(x) =
            fork.map(|fork| window.x(fork)).filter(|x| (0.0..=self.dimensions.plot_width()).contains(x))
        else {
            return;
        };
        let c = self.context;
        c.begin_path();
        canvas::line(c, &[(x, STRIP), (x, self.dimensions.axis_y())]);
        // A fork symbol marks where this branch leaves its parent.
        canvas::line(c, &[(x - 6.0, 1.5), (x, STRIP), (x + 6.0, 1.5)]);
        canvas::stroke(c, &self.colours.accent, 1.5);
    }
}

fn marks_of(picture: &TermHistoryLayout, class: NotableEventKind) -> &[PositionedEventMarker] {
    &picture.marks[class as usize]
}

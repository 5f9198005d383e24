//! Renders the plot of result against setting as SVG.

use super::plot::estimate_width;
use super::plot_svg::{FILE_SIZE_PX, HALO, draw_axis_group, draw_coloured, draw_file, draw_text, open_svg};
use super::sweep_dots::{ACCENT_COLOUR, NEUTRAL_COLOUR, SweepColumn, SweepDot};
use super::sweep_plot::{DOT_PX, LEFT_PX, ROW_PX, SweepPlot, list_target_bounds};
use crate::results::result_focus::ResultFocus;
use crate::results::sweep_results::SweepResults;
use wavetank_base::i18n::say;

const CENTRED: &str = r#"text-anchor="middle""#;
const RIGHT_ALIGNED: &str = r#"text-anchor="end""#;

impl SweepResults {
    /// Returns a standalone SVG file with the title, the summary sentence, the medians and the conditions.
    #[must_use]
    pub fn to_svg(&self) -> String {
        let (width, height) = FILE_SIZE_PX;
        let mut shapes =
            SweepPlot::new(self, &ResultFocus::default(), width - 2.0 * ROW_PX, height - ROW_PX).draw();
        if let Some([name, value]) = self.current().slider_label() {
            let text = say!("plot-x-axis", name, value).to_string();
            shapes += &draw_text(((LEFT_PX + width) / 2.0, height - 4.0), CENTRED, &text);
        }
        draw_file(
            self.current(),
            self.describe_best_range(),
            self.progress(),
            &format!(r#"<g transform="translate({ROW_PX})">{shapes}</g>"#),
        )
    }
}

impl SweepPlot {
    /// Returns an SVG with only the axes, the target and the dots.
    #[must_use]
    pub fn to_svg(&self) -> String {
        format!("{}{}</svg>", open_svg(self.size), self.draw())
    }

    fn draw(&self) -> String {
        let mut shapes = self.draw_axes();
        shapes.extend(self.draw_target());
        shapes += &self.draw_line(None);
        for (series, (text, place)) in self.legend.iter().enumerate() {
            shapes += &draw_coloured(series, &draw_text(*place, r#"font-weight="600""#, text));
            shapes += &self.draw_line(Some(series));
        }

        for dot in self.dots.iter().filter(|dot| dot.distribution.count() > 0) {
            let marks = [self.draw_spread(dot), self.draw_unfinished(dot), self.draw_dot(dot)].concat();
            shapes += &draw_coloured(dot.colour_index(), &marks);
        }
        shapes
    }

    fn draw_axes(&self) -> String {
        let heading = say!("plot-heading", statistic = self.focus.statistic_name()).to_string();
        let heading_x = LEFT_PX.min(self.size.0 - estimate_width(&heading)).max(0.0);
        let mut texts = draw_text((heading_x, ROW_PX - 5.0), "", &heading);

        let mut rows: Vec<_> =
            self.axis.ticks.iter().filter_map(|tick| u32::try_from(*tick).ok()).map(Some).collect();
        if self.distributions().any(|it| it.unfinished() > 0) {
            rows.push(None);
        }
        let mut grid = String::new();
        for cost in rows {
            let y = self.y(cost);
            texts += &draw_text((LEFT_PX - 6.0, y + 4.0), RIGHT_ALIGNED, &self.describe_cost(cost));
            if cost.is_some() {
                grid += &format!("M{LEFT_PX} {y:.1}H{:.1}", self.size.0);
            }
        }
        draw_axis_group(&grid, &(texts + &self.draw_fixed_labels() + &self.draw_slider_labels()))
    }

    fn describe_cost(&self, cost: Option<u32>) -> String {
        self.metric().describe(cost.map(|cost| self.metric().to_cost(cost))).into()
    }

    /// Labels every fixed column. If one label is too wide, they alternate between two rows.
    fn draw_fixed_labels(&self) -> String {
        let fixed = self.dots.iter().filter(|dot| matches!(dot.column, SweepColumn::Fixed(_)));
        let labels: Vec<(f64, String)> =
            fixed.map(|dot| (self.dot_x(dot), dot.results.curves()[dot.curve].label().into())).collect();
        let is_crowded = labels.iter().any(|(_, text)| estimate_width(text) > self.column_width());
        let (rises, size) = if is_crowded { ([12.0, 1.0], r#" font-size="10""#) } else { ([4.0; 2], "") };

        let rows = labels.iter().zip(rises.into_iter().cycle());
        rows.map(|((x, text), rise)| draw_text((*x, self.size.1 - rise), &[CENTRED, size].concat(), text))
            .collect()
    }

    /// Labels the slider's position, then the other dots, and then the slider's ends, where there is room.
    fn draw_slider_labels(&self) -> String {
        let Some(slider) = self.current.experiment().slider() else { return String::new() };
        let mut positions = vec![slider.at];
        for dot in self.dots.last().into_iter().chain(&self.dots) {
            if let SweepColumn::Slider(at) = dot.column {
                positions.push(at);
            }
        }
        positions.extend([slider.range.start(), slider.range.end()]);
        positions.dedup();

        let mut taken: Vec<(f64, f64)> = Vec::new();
        let mut texts = String::new();
        for at in positions {
            let Some((_, label)) = self.slider_labels.iter().find(|(known, _)| *known == at) else {
                continue;
            };
            let label = label.to_string();
            let half = estimate_width(&label) / 2.0;
            let x = self.column_x(SweepColumn::Slider(at)).min(self.size.0 - half + DOT_PX);
            if taken.iter().all(|(other_x, other_half)| (x - other_x).abs() > half + other_half + DOT_PX) {
                taken.push((x, half));
                let text = draw_text((x, self.size.1 - 4.0), CENTRED, &label);
                texts += &if at == slider.at { draw_coloured(ACCENT_COLOUR, &text) } else { text };
            }
        }
        texts
    }

    fn draw_target(&self) -> Option<String> {
        // The bound of a strict comparison, such as 399,999 µs, is one away from the number to print.
        let describe = |bound: u32| self.metric().rounded((bound + 1) / 10 * 10).into();
        let mut bounds: Vec<String> = list_target_bounds(&self.focus).into_iter().map(describe).collect();
        bounds.dedup();
        if bounds.is_empty() {
            return None;
        }

        let (least, most) = self.focus.target()?.into_inner();
        let [top, bottom] = [most, least].map(|value| self.y(Some(self.metric().to_cost(value))));
        let label = say!("plot-target", value = bounds.join(" – ")).to_string();
        let place = self.place_target_label(estimate_width(&label), (top + bottom) / 2.0);
        Some(format!(
            r##"<g class="plot-target" fill="#0b6b4a"><rect x="{LEFT_PX}" y="{top:.1}" width="{:.1}" height="{:.1}" opacity="0.16"/>{}</g>"##,
            (self.size.0 - LEFT_PX).max(0.0),
            (bottom - top).max(2.0),
            draw_text(place, r#"text-anchor="middle" font-weight="600""#, &label),
        ))
    }

    /// Returns the rightmost place at height `y` where a centred label covers the fewest spreads.
    fn place_target_label(&self, width: f64, y: f64) -> (f64, f64) {
        let reaches_label = |dot: &&SweepDot| {
            let ends = dot.spread().map(|ends| ends.map(|cost| self.y(Some(cost))));
            ends.is_some_and(|[one, other]| (one.min(other) - DOT_PX..one.max(other) + DOT_PX).contains(&y))
        };
        let spreads: Vec<f64> = self.dots.iter().filter(reaches_label).map(|dot| self.dot_x(dot)).collect();

        let half = width / 2.0 + DOT_PX;
        let rightmost = self.size.0 - half;
        let places =
            (0..).map(|step| rightmost - f64::from(step) * DOT_PX).take_while(|x| x - half >= LEFT_PX);
        let best = places.min_by_key(|x| spreads.iter().filter(|spread| (*spread - x).abs() < half).count());
        (best.unwrap_or(rightmost), y + 4.5)
    }

    /// Joins the dots of a series along the slider. The line breaks at a dot that is not on the axis.
    fn draw_line(&self, series: Option<usize>) -> String {
        let on_slider = self.dots.iter().filter(|dot| matches!(dot.column, SweepColumn::Slider(_)));
        let mut path = String::new();
        let mut command = 'M';
        for dot in on_slider.filter(|dot| dot.series == series && dot.distribution.count() > 0) {
            let cost = self.dot_cost(dot).filter(|cost| self.axis.covers(*cost));
            if cost.is_some() {
                path += &format!("{command}{:.1} {:.1}", self.dot_x(dot), self.y(cost));
            }
            command = if cost.is_some() { 'L' } else { 'M' };
        }
        let line = format!(
            r#"<path d="{path}" fill="none" stroke="currentColor" stroke-width="1.5" stroke-dasharray="2 4"/>"#
        );
        draw_coloured(series.unwrap_or(NEUTRAL_COLOUR), &line)
    }

    /// Draws a bar from the best to the worst finished trial, with an arrowhead where it leaves the axis.
    fn draw_spread(&self, dot: &SweepDot) -> String {
        let Some(ends) = dot.spread() else { return String::new() };
        let x = self.dot_x(dot);
        let [from, to] = ends.map(|cost| self.y(Some(cost)));
        let mut shapes = format!(
            r#"<path d="M{x:.1} {from:.1}V{to:.1}" stroke="currentColor" stroke-width="{:.1}" stroke-linecap="round" opacity="0.35"/>"#,
            0.75 * self.series_gap()
        );
        for cost in ends.into_iter().filter(|cost| !self.axis.covers(*cost)) {
            let y = self.y(Some(cost));
            let tip = DOT_PX.copysign(y - (self.best_y + self.worst_y) / 2.0);
            shapes += &format!(r#"<path class="plot-clipped" d="M{:.1} {y:.1}h12l-6 {tip}z"/>"#, x - 6.0);
        }
        shapes
    }

    /// Continues the spread with a dashed line to a cross in the row of unfinished trials.
    fn draw_unfinished(&self, dot: &SweepDot) -> String {
        if dot.distribution.unfinished() == 0 {
            return String::new();
        }
        let x = self.dot_x(dot);
        let from = self.y(dot.spread().map(|[_, worst]| worst));
        let y = self.y(None);
        format!(
            r#"<g class="plot-unfinished" stroke="currentColor" stroke-width="1.5"><path d="M{x:.1} {from:.1}V{y:.1}" stroke-dasharray="3 4"/><path d="M{x:.1} {y:.1}m-4 -4l8 8m0 -8l-8 8"/></g>"#
        )
    }

    /// Draws a dot, which is pale until all its trials have run. A value beyond the axis is written out instead.
    fn draw_dot(&self, dot: &SweepDot) -> String {
        let cost = self.dot_cost(dot);
        let x = self.dot_x(dot);
        let y = self.y(cost);
        if cost.is_some_and(|cost| !self.axis.covers(cost)) {
            let inwards = 10.0_f64.copysign((self.best_y + self.worst_y) / 2.0 - y);
            return draw_text(
                (x, y + inwards + 4.5),
                &format!("{CENTRED} {HALO}"),
                &self.describe_cost(cost),
            );
        }

        let radius = if dot.is_current { DOT_PX } else { 5.5 };
        let radius = if dot.series.is_some() { 0.75 * radius } else { radius };
        let opacity = if dot.is_complete() { 1.0 } else { 0.5 };
        format!(r#"<circle class="plot-dot" cx="{x:.1}" cy="{y:.1}" r="{radius}" opacity="{opacity}"/>"#)
    }
}

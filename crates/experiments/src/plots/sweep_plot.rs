//! The geometry of the plot of result against setting: a dot and its spread for each setting.

use super::plot::{PlotPoint, estimate_width};
use super::plot_axis::MetricPlotAxis;
use super::sweep_dots::{SweepColumn, SweepDot, count_fixed_columns, list_axis_costs, list_dots};
use crate::metric::{MILLION, TrialMetric};
use crate::results::distribution::{PercentileStatistic, TrialDistribution};
use crate::results::result_assertions::CurveStatistic;
use crate::results::result_focus::ResultFocus;
use crate::results::sweep_results::SweepResults;
use crate::results::trial_runner_and_results::ExperimentResults;
use std::sync::Arc;
use wavetank_base::i18n::LocalizedText;

/// The left edge of the plotted area. The labels of the values stand before it.
pub(crate) const LEFT_PX: f64 = 68.0;
/// The height of a line of labels, and of the row of unfinished trials.
pub(crate) const ROW_PX: f64 = 18.0;
/// The room between an end of the slider and the edge of the plotted area.
const INSET_PX: f64 = 24.0;
const TICK_PX: f64 = 34.0;
/// The most by which the dots of two series at one position stand apart.
const SERIES_GAP_PX: f64 = 8.0;
/// The radius of the largest dot. A pointer within it selects the dot, and not an end of its spread.
pub(crate) const DOT_PX: f64 = 8.0;

/// The results of a sweep, laid out in pixels. In its [`PlotPoint`]s, `curve` counts the dots from the left.
#[derive(Clone, Debug, PartialEq)]
pub struct SweepPlot {
    pub(crate) current: Arc<ExperimentResults>,
    pub(crate) focus: ResultFocus,
    pub(crate) size: (f64, f64),
    pub(crate) axis: MetricPlotAxis,
    /// The y coordinates of the axis's two ends.
    pub(crate) best_y: f64,
    pub(crate) worst_y: f64,
    pub(crate) dots: Vec<SweepDot>,
    /// The label of each measured position of the slider, including those whose dots are hidden.
    pub(crate) slider_labels: Vec<(u32, LocalizedText)>,
    /// The label of each series, and where it begins.
    pub(crate) legend: Vec<(String, (f64, f64))>,
}

/// Places the labels of the series in rows below the heading.
fn place_legend(results: &ExperimentResults, width: f64) -> Vec<(String, (f64, f64))> {
    if results.experiment().slider().is_none() || results.experiment().slider_curve().is_some() {
        return Vec::new();
    }

    let mut legend = Vec::new();
    let mut next = (LEFT_PX, 2.0 * ROW_PX);
    for curve in results.curves() {
        let text = format!("● {}", curve.label());
        let text_width = estimate_width(&text);
        if next.0 > LEFT_PX && next.0 + text_width > width {
            next = (LEFT_PX, next.1 + ROW_PX);
        }
        legend.push((text, next));
        next.0 += text_width + ROW_PX;
    }
    legend
}

/// Returns the target's bounds, without its open ends.
pub(crate) fn list_target_bounds(focus: &ResultFocus) -> Vec<u32> {
    let Some(target) = focus.target().filter(|target| !target.is_empty()) else { return Vec::new() };
    [*target.start(), *target.end()].into_iter().filter(|bound| (1..u32::MAX).contains(bound)).collect()
}

impl SweepPlot {
    /// Lays out the results so far. Each dot shows the statistic of `focus`.
    #[must_use]
    pub fn new(sweep: &SweepResults, focus: &ResultFocus, width: f64, height: f64) -> SweepPlot {
        let current = Arc::clone(sweep.current());
        let metric = current.experiment().metric();
        let legend = place_legend(&current, width);

        // The row of unfinished trials is always reserved, so that the first of them does not move the axis.
        let top = legend.last().map_or(ROW_PX, |(_, (_, y))| *y) + DOT_PX;
        let bottom = height - ROW_PX - DOT_PX;
        let (best_y, worst_y) = match metric {
            TrialMetric::Availability => (top + DOT_PX, bottom - ROW_PX),
            _ => (bottom, top + ROW_PX),
        };

        let mut dots = list_dots(sweep);
        let mut costs = list_axis_costs(&dots);
        costs.extend(list_target_bounds(focus).into_iter().map(|bound| metric.to_cost(bound)));
        let low = costs.iter().copied().min().unwrap_or(0);
        let high = costs.iter().copied().max().unwrap_or(MILLION);
        let ticks_max = ((best_y - worst_y).abs() / TICK_PX).max(4.0) as u64;
        let axis = MetricPlotAxis::from_zero_if_linear(metric, low..=high, ticks_max);

        let slider_labels = dots.iter().filter_map(SweepDot::label_position).collect();
        dots.retain(|dot| dot.is_shown);
        SweepPlot {
            current,
            focus: focus.clone(),
            size: (width, height),
            axis,
            best_y,
            worst_y,
            dots,
            slider_labels,
            legend,
        }
    }

    /// Returns the quantity on the vertical axis.
    #[must_use]
    pub fn metric(&self) -> TrialMetric {
        self.current.experiment().metric()
    }

    /// Returns the width of a fixed column. A slider gets at least half of the plot.
    pub(crate) fn column_width(&self) -> f64 {
        let fixed = count_fixed_columns(&self.dots);
        let for_slider = if self.current.experiment().slider().is_some() { fixed.max(4) } else { 0 };
        (self.size.0 - LEFT_PX) / (fixed + for_slider) as f64
    }

    /// Returns the x coordinates of the slider's two ends.
    #[must_use]
    pub fn slider_extent(&self) -> (f64, f64) {
        let fixed_width = self.column_width() * count_fixed_columns(&self.dots) as f64;
        (LEFT_PX + fixed_width + INSET_PX, self.size.0 - INSET_PX)
    }

    pub(crate) fn column_x(&self, column: SweepColumn) -> f64 {
        match column {
            SweepColumn::Fixed(index) => LEFT_PX + self.column_width() * (index as f64 + 0.5),
            SweepColumn::Slider(at) => {
                let (from, to) = self.slider_extent();
                let share = self.current.experiment().slider().map_or(0.0, |slider| {
                    f64::from(at - slider.range.start())
                        / f64::from(slider.range.end() - slider.range.start())
                });
                from + (to - from) * share
            }
        }
    }

    /// Returns the distance between the dots of two series at one position.
    pub(crate) fn series_gap(&self) -> f64 {
        (self.size.0 / 24.0 / self.legend.len().max(1) as f64).min(SERIES_GAP_PX)
    }

    pub(crate) fn dot_x(&self, dot: &SweepDot) -> f64 {
        let offset = dot.series.map_or(0.0, |series| series as f64 - (self.legend.len() - 1) as f64 / 2.0);
        self.column_x(dot.column) + offset * self.series_gap()
    }

    /// Returns the y coordinate of a cost, or of the row of unfinished trials. A cost beyond the axis is at its end.
    pub(crate) fn y(&self, cost: Option<u32>) -> f64 {
        let length = self.worst_y - self.best_y;
        match cost {
            Some(cost) => self.best_y + length * self.axis.position_of(cost.into()).clamp(0.0, 1.0),
            None => self.worst_y + ROW_PX.copysign(length),
        }
    }

    pub(crate) fn dot_cost(&self, dot: &SweepDot) -> Option<u32> {
        self.focus.value(&dot.distribution).map(|value| self.metric().to_cost(value))
    }

    /// Returns the distribution of each dot.
    pub fn distributions(&self) -> impl Iterator<Item = &TrialDistribution> {
        self.dots.iter().map(|dot| &dot.distribution)
    }

    /// Returns the results that a dot belongs to, and the index of its curve in them.
    #[must_use]
    pub fn find_curve(&self, dot: usize) -> Option<(&ExperimentResults, usize)> {
        self.dots.get(dot).map(|dot| (&*dot.results, dot.curve))
    }

    /// Returns the index of a dot's colour.
    #[must_use]
    pub fn colour_index(&self, dot: usize) -> usize {
        self.dots.get(dot).map_or(0, SweepDot::colour_index)
    }

    /// Returns the trials that can be selected at a dot: the best, its own and the worst. A mean is no trial's
    /// value, so its dot stands for the median trial.
    #[must_use]
    pub fn list_points(&self, dot: usize) -> Option<[PlotPoint; 3]> {
        use PercentileStatistic::{Best, Median, Worst};
        let distribution = self.distributions().nth(dot).filter(|it| it.count() > 0)?;
        let own = match self.focus.statistic() {
            CurveStatistic::Ranked(statistic) => statistic,
            _ => Median,
        };
        Some([Best, own, Worst].map(|statistic| PlotPoint::new(dot, distribution.rank(statistic))))
    }

    /// Returns the worst trial at the slider's position, if there is one, preferring the settings in focus.
    #[must_use]
    pub fn find_worst(&self) -> Option<PlotPoint> {
        let begun = self.dots.iter().enumerate().filter(|(_, dot)| dot.distribution.count() > 0);
        let (index, _) = begun.max_by_key(|(_, dot)| {
            (
                dot.is_current,
                self.focus.is_about(dot.curve),
                dot.distribution.badness(PercentileStatistic::Worst),
            )
        })?;
        self.list_points(index).map(|[.., worst]| worst)
    }

    /// Returns the pixel position of a trial.
    #[must_use]
    pub fn locate(&self, PlotPoint { curve, rank }: PlotPoint) -> Option<(f64, f64)> {
        let dot = self.dots.get(curve).filter(|dot| rank < dot.distribution.count())?;
        Some((self.dot_x(dot), self.y(dot.distribution.cost(rank))))
    }

    /// Returns the trial of the dot, or of the end of a spread, that is nearest to a pixel position.
    #[must_use]
    pub fn find_nearest(&self, x: f64, y: f64) -> Option<PlotPoint> {
        let mut distances = Vec::new();
        for (index, dot) in self.dots.iter().enumerate() {
            let Some([best, own, worst]) = self.list_points(index) else { continue };
            let distance = |cost| (self.dot_x(dot) - x).hypot(self.y(cost) - y);
            distances.push((own, distance(self.dot_cost(dot)) - DOT_PX));
            distances.extend([worst, best].map(|end| (end, distance(dot.distribution.cost(end.rank)))));
        }
        distances.into_iter().min_by(|(_, one), (_, other)| one.total_cmp(other)).map(|(point, _)| point)
    }
}

//! The geometry of the plot: a cumulative curve for each setting, and a label beside each.

use super::plot_axis::MetricPlotAxis;
use crate::metric::TrialMetric;
use crate::results::distribution::{PercentileStatistic, TrialDistribution};
use crate::results::trial_runner_and_results::ExperimentResults;

pub(crate) const FONT_PX: f64 = 13.0;
/// The margins around the plot, which hold the labels of the axes.
const MARGIN_LEFT_PX: f64 = 58.0;
const MARGIN_BOTTOM_PX: f64 = 24.0;
const MARGIN_TOP_PX: f64 = 22.0;
const MARGIN_RIGHT_PX: f64 = 26.0;
/// The width of a column of unfinished trials. Each curve that has some gets one, to the right of the axis.
const COLUMN_PX: f64 = 9.0;
const TICK_PX: f64 = 64.0;
/// A curve is drawn through about this many sampled trials, and through each of its worst `VERTICES` trials.
const VERTICES: usize = 160;
/// The gap between a curve and its label.
pub(crate) const LABEL_GAP_PX: f64 = 9.0;

/// A trial on the plot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PlotPoint {
    /// The index of the trial's curve.
    pub curve: usize,
    /// The trial's rank on that curve, from 0.
    pub rank: usize,
}

impl PlotPoint {
    /// The point of a rank on a curve.
    #[must_use]
    pub fn new(curve: usize, rank: usize) -> PlotPoint {
        PlotPoint { curve, rank }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct CurveLabel {
    pub(crate) curve: usize,
    pub(crate) text: String,
    /// The point on the curve that the label is attached to.
    pub(crate) anchor: (f64, f64),
    pub(crate) is_left: bool,
}

/// Results laid out in pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct CumulativePlot {
    pub(crate) metric: TrialMetric,
    pub(crate) size: (f64, f64),
    /// The edges of the area of finished trials.
    pub(crate) left: f64,
    pub(crate) right: f64,
    pub(crate) top: f64,
    pub(crate) bottom: f64,
    pub(crate) axis: MetricPlotAxis,
    pub(crate) slider_curve: Option<usize>,
    pub(crate) labels: Vec<CurveLabel>,
    distributions: Vec<TrialDistribution>,
}

/// Estimates the width of a text in pixels, so that the layout does not depend on a loaded font.
pub(crate) fn estimate_width(text: &str) -> f64 {
    text.chars().map(|letter| if letter < '\u{2e80}' { 0.6 } else { 1.0 }).sum::<f64>() * FONT_PX
}

impl CumulativePlot {
    /// Lays out the results so far.
    #[must_use]
    pub fn new(results: &ExperimentResults, width: f64, height: f64) -> CumulativePlot {
        let distributions: Vec<TrialDistribution> =
            results.curves().iter().map(|it| it.distribution()).collect();
        let columns = distributions.iter().filter(|it| it.unfinished() > 0).count() as f64;
        let right = width - MARGIN_RIGHT_PX - columns * COLUMN_PX;

        let last_finished = |it: &TrialDistribution| it.cost((it.count() - it.unfinished()).checked_sub(1)?);
        let low = distributions.iter().filter_map(|it| it.cost(0)).min().unwrap_or(0);
        let high = distributions.iter().filter_map(last_finished).max().unwrap_or(1_000_000);

        let metric = results.experiment().metric();
        let mut plot = CumulativePlot {
            metric,
            size: (width, height),
            left: MARGIN_LEFT_PX,
            right,
            top: MARGIN_TOP_PX,
            bottom: height - MARGIN_BOTTOM_PX,
            axis: MetricPlotAxis::new(metric, low..=high, ((right - MARGIN_LEFT_PX) / TICK_PX) as u64),
            slider_curve: results.experiment().slider_curve(),
            labels: Vec::new(),
            distributions,
        };

        let vertices: Vec<_> =
            (0..results.curves().len()).flat_map(|curve| plot.sample_curve_points(curve)).collect();
        for (index, curve) in results.curves().iter().enumerate() {
            plot.labels.extend(plot.place_label(index, &curve.label().to_string(), &vertices));
        }
        plot
    }

    /// Returns the distribution of each curve.
    #[must_use]
    pub fn distributions(&self) -> &[TrialDistribution] {
        &self.distributions
    }

    pub(crate) fn x(&self, cost: u64) -> f64 {
        let distance = (self.right - self.left) * self.axis.position_of(cost);
        // Values grow to the right, also where more is better.
        if self.metric == TrialMetric::Availability { self.right - distance } else { self.left + distance }
    }

    pub(crate) fn y(&self, share: f64) -> f64 {
        self.bottom - (self.bottom - self.top) * share
    }

    /// Returns the x coordinate of the column with a curve's unfinished trials.
    pub(crate) fn column_x(&self, curve: usize) -> f64 {
        let before = self.distributions[..curve].iter().filter(|it| it.unfinished() > 0).count();
        self.right + COLUMN_PX * (before as f64 + 2.0)
    }

    /// Returns the pixel position of a trial.
    #[must_use]
    pub fn locate(&self, PlotPoint { curve, rank }: PlotPoint) -> Option<(f64, f64)> {
        let distribution = self.distributions.get(curve).filter(|it| rank < it.count())?;
        let x = distribution.cost(rank).map_or_else(|| self.column_x(curve), |cost| self.x(cost.into()));
        Some((x, self.y((rank + 1) as f64 / distribution.count() as f64)))
    }

    /// Returns the trial that is drawn nearest to a pixel position.
    #[must_use]
    pub fn find_nearest(&self, x: f64, y: f64) -> Option<PlotPoint> {
        let curves = self.distributions.iter().enumerate();
        let points =
            curves.flat_map(|(curve, it)| (0..it.count()).map(move |rank| PlotPoint { curve, rank }));
        let distance = |point: &PlotPoint| {
            self.locate(*point).map(|(own_x, own_y)| (100.0 * (own_x - x).hypot(own_y - y)) as u64)
        };
        points.min_by_key(distance)
    }

    /// Returns the trial of a curve that `statistic` selects.
    #[must_use]
    pub fn find(&self, curve: usize, statistic: PercentileStatistic) -> Option<PlotPoint> {
        let distribution = self.distributions.get(curve).filter(|it| it.count() > 0)?;
        Some(PlotPoint { curve, rank: distribution.rank(statistic) })
    }

    /// Returns the points through which a curve's finished trials are drawn. The tail is not sampled, since
    /// its points are far apart.
    pub(crate) fn list_vertices(&self, curve: usize) -> impl Iterator<Item = (f64, f64)> {
        let distribution = &self.distributions[curve];
        let finished = distribution.count() - distribution.unfinished();
        let tail = finished.saturating_sub(VERTICES);
        let ranks = (0..tail).step_by(tail.div_ceil(VERTICES).max(1)).chain(tail..finished);
        ranks.filter_map(move |rank| self.locate(PlotPoint { curve, rank }))
    }

    /// Points along a curve, a few pixels apart, for labels to avoid.
    fn sample_curve_points(&self, curve: usize) -> Vec<(usize, f64, f64)> {
        let mut corners: Vec<(f64, f64)> = self.list_vertices(curve).collect();
        if self.distributions[curve].unfinished() > 0 {
            let (x, y) = (self.column_x(curve), corners.last().map_or(self.bottom, |(_, y)| *y));
            corners.extend([(x, y), (x, self.top)]);
        }

        let mut traced = Vec::new();
        let (mut x, mut y) = (corners.first().map_or(0.0, |(x, _)| *x), self.bottom);
        for (next_x, next_y) in corners {
            while (next_x - x).abs() + (next_y - y).abs() > 4.0 {
                match (next_x - x).abs() > 2.0 {
                    true => x += 3.0_f64.copysign(next_x - x),
                    false => y += 3.0_f64.copysign(next_y - y),
                }
                traced.push((curve, x, y));
            }
        }
        traced
    }

    /// Places a curve's label: tries both sides at many heights, and takes the position that covers least.
    fn place_label(&self, curve: usize, text: &str, traced: &[(usize, f64, f64)]) -> Option<CurveLabel> {
        let count = self.distributions[curve].count();
        let anchors = (1..20).filter_map(|step| self.locate(PlotPoint { curve, rank: count * step / 20 }));
        let labels = anchors.flat_map(|anchor| {
            [false, true].map(|is_left| CurveLabel { curve, text: text.into(), anchor, is_left })
        });
        labels.min_by_key(|label| self.rate_label(label, traced) as u64)
    }

    fn rate_label(&self, label: &CurveLabel, traced: &[(usize, f64, f64)]) -> f64 {
        let ((from, to), (anchor_x, y)) = (label.horizontal_extent(), label.anchor);
        let is_on_line = |other_y: f64| (other_y - y).abs() < FONT_PX * 0.7;
        let covered = traced.iter().filter(|(_, x, other_y)| (from..to).contains(x) && is_on_line(*other_y));
        let is_confusable = traced.iter().any(|(curve, x, other_y)| {
            *curve != label.curve && is_on_line(*other_y) && (x - anchor_x).abs() < LABEL_GAP_PX
        });
        let overlaps = self.labels.iter().filter(|other| {
            let (other_from, other_to) = other.horizontal_extent();
            let gap = 2.0 * LABEL_GAP_PX;
            from - gap < other_to && other_from - gap < to && (other.anchor.1 - y).abs() < FONT_PX * 1.3
        });
        let is_outside = from < self.left || to > self.size.0;

        // Among free positions, prefer those a little above the median's line.
        (y - self.y(0.7)).abs() / (self.bottom - self.top) * 20.0
            + 15.0 * f64::from(u8::from(is_on_line(self.y(0.5))))
            + 8.0 * covered.count() as f64
            + 60.0 * f64::from(u8::from(is_confusable))
            + 1000.0 * (overlaps.count() + usize::from(is_outside)) as f64
    }
}

impl CurveLabel {
    /// Returns the label's left and right edges.
    pub(crate) fn horizontal_extent(&self) -> (f64, f64) {
        let width = estimate_width(&self.text);
        let from =
            if self.is_left { self.anchor.0 - LABEL_GAP_PX - width } else { self.anchor.0 + LABEL_GAP_PX };
        (from, from + width)
    }
}

//! Either view of the results, laid out in pixels.

use super::results_store::{PlotView, PlottedResults};
use std::sync::Arc;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_experiments::{
    CumulativePlot, ExperimentResults, PlotPoint, ResultFocus, SweepPlot, TrialDistribution, TrialRun,
};

#[derive(PartialEq)]
pub enum PlotLayout {
    Sweep(SweepPlot),
    Cumulative(CumulativePlot, Arc<ExperimentResults>),
}

// No coordinate is NaN. With this, `Rc` compares its pointers before all the trials.
impl Eq for PlotLayout {}

impl PlotLayout {
    pub fn new(
        PlottedResults { sweep, view }: &PlottedResults,
        focus: &ResultFocus,
        (width, height): (f64, f64),
    ) -> Self {
        match view {
            PlotView::Sweep => Self::Sweep(SweepPlot::new(sweep, focus, width, height)),
            PlotView::Cumulative => Self::Cumulative(
                CumulativePlot::new(sweep.current(), width, height),
                Arc::clone(sweep.current()),
            ),
        }
    }

    pub fn to_svg(&self) -> String {
        match self {
            Self::Sweep(plot) => plot.to_svg(),
            Self::Cumulative(plot, _) => plot.to_svg(),
        }
    }

    pub fn locate(&self, point: PlotPoint) -> Option<(f64, f64)> {
        match self {
            Self::Sweep(plot) => plot.locate(point),
            Self::Cumulative(plot, _) => plot.locate(point),
        }
    }

    pub fn find_nearest(&self, x: f64, y: f64) -> Option<PlotPoint> {
        match self {
            Self::Sweep(plot) => plot.find_nearest(x, y),
            Self::Cumulative(plot, _) => plot.find_nearest(x, y),
        }
    }

    pub fn colour_index(&self, curve: usize) -> usize {
        match self {
            Self::Sweep(plot) => plot.colour_index(curve),
            Self::Cumulative(plot, _) => plot.colour_index(curve),
        }
    }

    /// Returns the results behind a dot or curve of the plot, its index in them, and its distribution.
    fn find_source(&self, index: usize) -> Option<(&ExperimentResults, usize, &TrialDistribution)> {
        match self {
            Self::Sweep(plot) => {
                let (results, curve) = plot.find_curve(index)?;
                Some((results, curve, plot.distributions().nth(index)?))
            }
            Self::Cumulative(plot, results) => Some((results, index, plot.distributions().get(index)?)),
        }
    }

    /// Returns the index and the distribution of the dot or curve that shows a curve of `results`.
    pub fn find_plotted(
        &self,
        results: &ExperimentResults,
        curve: usize,
    ) -> Option<(usize, &TrialDistribution)> {
        if let Self::Cumulative(plot, _) = self {
            return Some((curve, plot.distributions().get(curve)?));
        }
        let setting = results.experiment().settings().get(curve)?;
        let mut dots = (0..).map_while(|index| self.find_source(index)).enumerate();
        let (index, (.., distribution)) =
            dots.find(|(_, (source, own, _))| source.experiment().settings()[*own] == *setting)?;
        Some((index, distribution))
    }

    /// Describes a trial. The label of a series does not tell the slider's position, so that is added.
    pub fn describe(&self, point: PlotPoint) -> Option<LocalizedText> {
        let (results, curve, distribution) = self.find_source(point.curve)?;
        let trial = results.describe(curve, distribution, point.rank)?;
        Some(match (self, results.slider_label(), results.experiment().slider_curve()) {
            (Self::Sweep(_), Some([_, position]), None) => say!("plot-point-in-series", position, trial),
            _ => trial,
        })
    }

    pub fn replay(&self, point: PlotPoint) -> Option<TrialRun> {
        let (results, curve, distribution) = self.find_source(point.curve)?;
        results.replay(curve, distribution.get(point.rank)?.trial)
    }
}

//! Chooses the dots of a plot of result against setting, and the range of values that its axis covers.

use crate::results::distribution::TrialDistribution;
use crate::results::sweep_results::{SweepResults, list_moving_curves};
use crate::results::trial_runner_and_results::ExperimentResults;
use crate::settings::experiment_parser::SETTINGS_MAX;
use std::sync::Arc;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::LocalizedText;

/// The colours of the slider's own dot, and of the other dots of a single series.
pub(crate) const ACCENT_COLOUR: usize = SETTINGS_MAX - 1;
pub(crate) const NEUTRAL_COLOUR: usize = SETTINGS_MAX - 2;

/// A place on the horizontal axis.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SweepColumn {
    /// The nth of the settings that the slider can't reach. They stand to its left.
    Fixed(usize),
    /// A position of the slider.
    Slider(u32),
}

/// The trials of one setting.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct SweepDot {
    pub(crate) results: Arc<ExperimentResults>,
    pub(crate) curve: usize,
    pub(crate) distribution: TrialDistribution,
    pub(crate) column: SweepColumn,
    /// The dot's series, if the slider moves several settings at once.
    pub(crate) series: Option<usize>,
    pub(crate) is_current: bool,
    pub(crate) is_shown: bool,
    /// Whether the dot is measured whatever the user tries.
    is_reference: bool,
}

impl SweepDot {
    fn new(results: &Arc<ExperimentResults>, curve: usize, column: SweepColumn) -> SweepDot {
        SweepDot {
            results: Arc::clone(results),
            curve,
            distribution: results.curves()[curve].distribution(),
            column,
            series: None,
            is_current: false,
            is_shown: true,
            is_reference: true,
        }
    }

    pub(crate) fn is_complete(&self) -> bool {
        self.distribution.count() == self.results.experiment().trials() as usize
    }

    pub(crate) fn colour_index(&self) -> usize {
        let is_accented = self.is_current || self.results.experiment().slider().is_none();
        self.series.unwrap_or(if is_accented { ACCENT_COLOUR } else { NEUTRAL_COLOUR })
    }

    /// Returns the dot's position on the slider, and the label of that position.
    pub(crate) fn label_position(&self) -> Option<(u32, LocalizedText)> {
        let SweepColumn::Slider(at) = self.column else { return None };
        let experiment = self.results.experiment();
        Some((at, experiment.settings()[self.curve].curve_label(experiment.slider()?.parameter)))
    }

    /// Returns the costs of the best and the worst finished trial.
    pub(crate) fn spread(&self) -> Option<[u32; 2]> {
        let finished = self.distribution.count() - self.distribution.unfinished();
        Some([self.distribution.cost(0)?, self.distribution.cost(finished - 1)?])
    }
}

/// Returns the dots from left to right, including those that are not shown or have no trials yet.
pub(crate) fn list_dots(sweep: &SweepResults) -> Vec<SweepDot> {
    let current = sweep.current();
    let moving = list_moving_curves(current.experiment());
    let has_series = current.experiment().slider_curve().is_none();

    let mut dots = Vec::new();
    for (index, results) in sweep.positions().iter().enumerate() {
        let Some(slider) = results.experiment().slider() else { continue };
        dots.extend(moving.clone().map(|curve| SweepDot {
            series: has_series.then_some(curve),
            is_current: index == 0,
            is_shown: sweep.has_dot(slider.at),
            is_reference: sweep.is_reference(slider.at),
            ..SweepDot::new(results, curve, SweepColumn::Slider(slider.at))
        }));
    }

    for curve in (0..current.curves().len()).filter(|curve| !moving.contains(curve)) {
        let unreachable = SweepColumn::Fixed(count_fixed_columns(&dots));
        let column = find_slider_position(current, curve).map_or(unreachable, SweepColumn::Slider);
        if let Some(same) = dots.iter_mut().find(|dot| dot.column == column) {
            same.is_shown = true;
            same.is_reference = true;
        } else {
            dots.push(SweepDot::new(current, curve, column));
        }
    }

    by_key(dots, |dot| (dot.column, dot.series))
}

pub(crate) fn count_fixed_columns(dots: &[SweepDot]) -> usize {
    dots.iter().filter(|dot| matches!(dot.column, SweepColumn::Fixed(_))).count()
}

/// Returns the position at which the slider gives a curve's setting. Each number in the setting's name is tried.
fn find_slider_position(results: &ExperimentResults, curve: usize) -> Option<u32> {
    let experiment = results.experiment();
    let name = results.curves()[curve].name();
    let numbers = name.split(|letter: char| !letter.is_ascii_digit());
    let mut moved = numbers.filter_map(|at| experiment.with_slider_at(at).ok());
    let same = moved.find(|moved| moved.settings().last() == experiment.settings().get(curve))?;
    Some(same.slider()?.at)
}

/// Returns the costs that the axis has to cover. Once the references are measured, no attempt changes them.
pub(crate) fn list_axis_costs(dots: &[SweepDot]) -> Vec<u32> {
    let is_fixed = dots.iter().filter(|dot| dot.is_reference).all(SweepDot::is_complete);
    dots.iter().filter(|dot| dot.is_reference || !is_fixed).filter_map(SweepDot::spread).flatten().collect()
}

//! The sentence that says where along its slider an experiment does best.

use super::headline::{SIGNIFICANCE_LEVEL, SPARED_PERCENT, name_quantity};
use super::results::comparison::{ComparisonVerdict, compare};
use super::results::distribution::PercentileStatistic::Median;
use super::results::result_assertions::CurveStatistic;
use super::results::sweep_results::{SweepCoverage, SweepResults, list_moving_curves};
use super::results::trial_runner_and_results::SettingTrialResults;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::{LocalizedText, all, say};

impl SweepResults {
    /// Names the slider's best range. Returns `None` until the whole curve is measured, and if it is flat.
    #[must_use]
    pub fn describe_best_range(&self) -> Option<LocalizedText> {
        let experiment = self.current().experiment();
        let slider = experiment
            .slider()
            .filter(|_| self.coverage() == SweepCoverage::WholeCurve && self.is_complete())?;
        let ordered = by_key(self.positions(), |it| it.experiment().slider().map(|slider| slider.at));

        let mut ranges = Vec::new();
        for curve in list_moving_curves(experiment) {
            let points = Vec::from_iter(ordered.iter().map(|results| &results.curves()[curve]));
            let Some(ends) = find_best_range(&points) else { continue };
            let [least, most] = ends.map(|place| points[place].setting.curve_label(slider.parameter));
            let range = say!("measure-best-span", is_one = least == most, least, most);
            ranges.push((range, points[0].describe_setting()));
        }

        let (first, _) = ranges.first()?;
        let is_common =
            ranges.len() == list_moving_curves(experiment).len() && ranges.iter().all(|it| it.0 == *first);
        let ranges = match is_common {
            true => vec![first.clone()],
            false => {
                ranges.into_iter().map(|(value, setting)| say!("measure-best-for", value, setting)).collect()
            }
        };
        let quantity = name_quantity(experiment.metric(), CurveStatistic::MEDIAN);
        Some(say!(
            "measure-best-range",
            quantity,
            parameter = slider.parameter.describe(),
            ranges = all(ranges)
        ))
    }
}

/// Returns the first and the last of the points around the best one that are about as good. `None` if no point is
/// worse beyond chance.
fn find_best_range(points: &[&SettingTrialResults]) -> Option<[usize; 2]> {
    let samples = Vec::from_iter(points.iter().map(|point| point.distribution()));
    let least_skipped = points.iter().map(|point| point.skipped_percent()).min()?;
    let is_fair = |place: &usize| points[*place].skipped_percent() < least_skipped + SPARED_PERCENT;
    let best = (0..points.len()).filter(is_fair).min_by_key(|place| samples[*place].badness(Median))?;

    // The best point is picked from the data, so the level is corrected for all pairs.
    let level = SIGNIFICANCE_LEVEL / points.len().pow(2) as f64;
    let verdict =
        |place: usize| compare(points[best].setting.metric, Median, [&samples[best], &samples[place]], level);
    let is_as_good = |place: &usize| is_fair(place) && verdict(*place) == ComparisonVerdict::AboutSame;
    let first = (0..=best).rev().take_while(is_as_good).last()?;
    let last = (best..points.len()).take_while(is_as_good).last()?;
    (0..points.len())
        .filter(is_fair)
        .any(|place| verdict(place) == ComparisonVerdict::Different)
        .then_some([first, last])
}

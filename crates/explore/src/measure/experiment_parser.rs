//! Parses the text of an experiment. Lessons, URLs and the command line use the same lines.

use super::metric::TrialMetric;
use super::parameter::TrialParameter;
use super::parameter_slider::ParameterSlider;
use super::presets::{find_preset, preset_names};
use super::trial_parameters::TrialSetting;
use crate::i18n::{LocalizedText, all, say};
use crate::sim::Seed;
use crate::spelling::shortened;
use std::fmt;

/// The maximum number of settings that an experiment compares.
pub const SETTINGS_MAX: usize = 6;
/// The maximum number of trials of each setting.
pub const TRIALS_MAX: u32 = 1_000_000;
/// The maximum number of trials of each setting on the page and in a lesson.
pub const INTERACTIVE_TRIALS_MAX: u32 = 10_000;
const TEXT_MAX: usize = 4000;

/// The definition of an experiment: a metric, the settings to compare, and the seeds.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Experiment {
    /// The metric or preset, and the other lines as they were typed.
    name: String,
    typed: Vec<ExperimentSourceLine>,
    /// The parameters that all settings share.
    base: TrialSetting,
    varied: Option<(TrialParameter, Vec<String>)>,
    slider: Option<ParameterSlider>,
    trials: u32,
    first_seed: u64,
    settings: Vec<TrialSetting>,
}

/// An error in the text of an experiment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ExperimentError {
    /// The line number, from 1. If lines are wrong only in combination, it is the line of the experiment's
    /// name.
    pub line: usize,
    /// What is wrong, in whole sentences.
    pub what: LocalizedText,
}

impl fmt::Display for ExperimentError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        shortened(self.what.to_string()).fmt(f)
    }
}

impl std::error::Error for ExperimentError {}

#[derive(Clone, Debug, PartialEq, Eq)]
struct ExperimentSourceLine {
    number: usize,
    key: String,
    value: String,
}

/// Splits `name=value`, `name value` or `name: value`.
fn split_name_and_value(text: &str) -> (&str, &str) {
    let (name, value) = text.split_once(['=', ' ', ':']).unwrap_or((text, ""));
    (name, value.trim_start_matches(['=', ' ']).trim())
}

impl ExperimentSourceLine {
    fn new(number: usize, text: &str) -> ExperimentSourceLine {
        let (key, value) = split_name_and_value(text);
        ExperimentSourceLine { number, key: key.into(), value: value.into() }
    }

    /// Returns the parameter that this line sets, varies or puts on a slider.
    fn parameter(&self, metric: TrialMetric) -> Option<TrialParameter> {
        let is_nested = self.key == "vary" || self.key == "slider";
        TrialParameter::parse(metric, if is_nested { split_name_and_value(&self.value).0 } else { &self.key })
            .ok()
    }

    fn has_parameter_of(&self, other: &ExperimentSourceLine, metric: TrialMetric) -> bool {
        self.parameter(metric).zip(other.parameter(metric)).is_some_and(|(a, b)| a.is_same_as(b))
    }

    /// Returns whether the two lines contradict each other. `vary` and `slider` may name the same parameter:
    /// the slider then adds a setting.
    fn conflicts_with(&self, other: &ExperimentSourceLine, metric: TrialMetric) -> bool {
        let is_pair = [self, other].iter().all(|line| line.key == "vary" || line.key == "slider");
        self.key == other.key || !is_pair && self.has_parameter_of(other, metric)
    }
}

/// Merges a preset with the user's lines, which take precedence. The user's `vary` also removes the preset's
/// slider if that would add a setting to a comparison.
fn merge_with_preset(
    preset: &[ExperimentSourceLine],
    typed: &[ExperimentSourceLine],
    metric: TrialMetric,
) -> Vec<ExperimentSourceLine> {
    let is_varied = |slider: &ExperimentSourceLine| {
        preset.iter().chain(typed).any(|line| line.key == "vary" && line.has_parameter_of(slider, metric))
    };
    let replaces = |own: &ExperimentSourceLine, line: &ExperimentSourceLine| {
        own.conflicts_with(line, metric) || own.key == "vary" && line.key == "slider" && is_varied(line)
    };
    let kept = preset.iter().filter(|line| !typed.iter().any(|own| replaces(own, line)));
    let mut lines: Vec<ExperimentSourceLine> = kept.cloned().collect();
    if !lines.iter().any(|line| line.key == "slider") {
        lines.retain(|line| line.key != "at");
    }
    [lines, typed.to_vec()].concat()
}

fn write_lines(name: &str, lines: &[ExperimentSourceLine]) -> String {
    lines.iter().fold(name.into(), |text, line| format!("{text}\n{}={}", line.key, line.value))
}

impl Experiment {
    /// Parses an experiment: the name of a metric or a preset, and then one parameter per line.
    ///
    /// # Errors
    /// The first line that can't be read, or why a setting makes no sense.
    pub fn parse(text: &str) -> Result<Experiment, ExperimentError> {
        Experiment::parse_with(text, TRIALS_MAX)
    }

    /// Like [`Experiment::parse`], but allows at most [`INTERACTIVE_TRIALS_MAX`] trials.
    ///
    /// # Errors
    /// As [`Experiment::parse`].
    pub fn parse_interactive(text: &str) -> Result<Experiment, ExperimentError> {
        Experiment::parse_with(text, INTERACTIVE_TRIALS_MAX)
    }

    fn parse_with(text: &str, trials_max: u32) -> Result<Experiment, ExperimentError> {
        let at_line = |line: usize| move |what: LocalizedText| ExperimentError { line, what };
        if text.len() > TEXT_MAX {
            return Err(at_line(1)(say!("measure-too-long", most = TEXT_MAX)));
        }

        let lines = (1..).zip(text.trim_start_matches('\u{feff}').lines().map(str::trim));
        let mut lines = lines.filter(|(_, line)| !line.is_empty() && !line.starts_with('#'));
        let (first, name) = lines.next().unwrap_or((1, ""));
        let typed: Vec<ExperimentSourceLine> =
            lines.map(|(number, line)| ExperimentSourceLine::new(number, line)).collect();
        let (mut experiment, preset) =
            Experiment::from_metric_or_preset(name, first).map_err(at_line(first))?;

        let metric = experiment.metric();
        for (at, line) in typed.iter().enumerate() {
            if typed[..at].iter().any(|earlier| earlier.conflicts_with(line, metric)) {
                let is_key_repeated = typed[..at].iter().any(|earlier| earlier.key == line.key);
                let name = match line.parameter(metric) {
                    Some(parameter) if !is_key_repeated => parameter.name(),
                    _ => line.key.as_str(),
                };
                return Err(at_line(line.number)(say!("measure-twice", name)));
            }
        }

        let lines = merge_with_preset(&preset, &typed, metric);
        // Apply `at` last, since it needs the slider.
        let (moves, others): (Vec<_>, Vec<_>) = lines.iter().partition(|line| line.key == "at");
        for line in others.into_iter().chain(moves) {
            experiment.apply_line(line, trials_max).map_err(at_line(line.number))?;
        }

        experiment.typed = typed;
        experiment.finish().map_err(at_line(first))
    }

    /// Looks up a metric or preset by name. Returns an experiment with default values, and the preset's
    /// lines.
    fn from_metric_or_preset(
        typed: &str,
        line: usize,
    ) -> Result<(Experiment, Vec<ExperimentSourceLine>), LocalizedText> {
        let name = typed.to_ascii_lowercase();
        let mut words = find_preset(&name).into_iter().flatten();
        let wanted = words.next().unwrap_or(&name);
        let Some(metric) = TrialMetric::ALL.into_iter().find(|metric| metric.name() == wanted) else {
            let metrics = all(TrialMetric::ALL.map(TrialMetric::name));
            return Err(say!("measure-no-experiment", name = typed, metrics, presets = all(preset_names())));
        };

        let preset = words.map(|word| ExperimentSourceLine::new(line, word)).collect();
        let experiment = Experiment {
            name,
            typed: Vec::new(),
            base: TrialSetting::new(metric),
            varied: None,
            slider: None,
            trials: 1000,
            first_seed: 1,
            settings: Vec::new(),
        };
        Ok((experiment, preset))
    }

    fn apply_line(
        &mut self,
        ExperimentSourceLine { key, value, .. }: &ExperimentSourceLine,
        trials_max: u32,
    ) -> Result<(), LocalizedText> {
        match key.as_str() {
            "trials" => {
                let trials = value.parse().ok().filter(|trials| (1..=trials_max).contains(trials));
                self.trials = trials
                    .ok_or_else(|| say!("measure-trials", value = value.as_str(), most = trials_max))?;
            }
            "seed" => {
                self.first_seed = value.parse::<Seed>().map_err(|why| say!("measure-sentence", why))?.0;
            }
            "vary" => {
                let (name, values) = split_name_and_value(value);
                let parameter = TrialParameter::parse(self.metric(), name)?;
                let values: Vec<String> = values.split(',').map(|value| value.trim().into()).collect();
                if values.iter().any(String::is_empty) {
                    return Err(say!("measure-vary-usage"));
                }
                values.iter().try_for_each(|value| self.base.clone().set(parameter, value))?;
                self.varied = Some((parameter, values));
            }
            "slider" => {
                let slider = ParameterSlider::parse(self.metric(), value)?;
                self.base.clone().set(slider.parameter, &slider.value_at(slider.at))?;
                self.slider = Some(slider);
            }
            "at" => self.move_slider(value)?,
            _ => self.base.set(TrialParameter::parse(self.metric(), key)?, value)?,
        }
        Ok(())
    }

    fn move_slider(&mut self, value: &str) -> Result<(), LocalizedText> {
        let slider = self.slider.as_mut().ok_or_else(|| say!("measure-no-slider"))?;
        let least = *slider.range.start();
        let most = *slider.range.end();
        let at = value.parse().ok().filter(|at| slider.range.contains(at));
        slider.at = at.ok_or_else(|| say!("measure-off-slider", value, least, most))?;
        Ok(())
    }

    /// Computes and validates the settings. Both ends of the slider are checked too, so that moving it can't
    /// fail.
    fn finish(mut self) -> Result<Experiment, LocalizedText> {
        for end in self.slider.iter().flat_map(|slider| [*slider.range.start(), *slider.range.end()]) {
            self.list_settings(end)?;
        }
        self.settings = self.list_settings(self.slider.as_ref().map_or(0, |slider| slider.at))?;
        Ok(self)
    }

    fn list_settings(&self, slider_at: u32) -> Result<Vec<TrialSetting>, LocalizedText> {
        let changed = |base: &TrialSetting, parameter: TrialParameter, value: &str| {
            let mut setting = base.clone();
            setting.set(parameter, value).map(|()| setting)
        };
        let moved = match &self.slider {
            Some(slider) => changed(&self.base, slider.parameter, &slider.value_at(slider_at))?,
            None => self.base.clone(),
        };

        let mut settings = Vec::new();
        if let Some((parameter, values)) = &self.varied {
            for value in values {
                settings.push(changed(&moved, *parameter, value)?);
            }
        }
        if self.varied.is_none() || self.slider_curve().is_some() {
            settings.push(moved);
        }

        if settings.len() > SETTINGS_MAX {
            return Err(say!("measure-too-many-settings", count = settings.len(), most = SETTINGS_MAX));
        }
        settings.iter().try_for_each(TrialSetting::check).map(|()| settings)
    }

    /// Returns a copy of the experiment with its slider moved to `at`.
    ///
    /// # Errors
    /// If it has no slider, or the slider does not have this number.
    pub fn with_slider_at(&self, at: &str) -> Result<Experiment, LocalizedText> {
        let mut moved = self.clone();
        moved.move_slider(at)?;
        moved.typed.retain(|line| line.key != "at");
        moved.typed.push(ExperimentSourceLine { number: 0, key: "at".into(), value: at.into() });
        moved.finish()
    }

    /// Returns the name of the metric or preset, from the first line.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the keys and values of the lines after the name.
    pub fn parameters(&self) -> impl Iterator<Item = (&str, &str)> {
        self.typed.iter().map(|line| (line.key.as_str(), line.value.as_str()))
    }

    /// Formats the experiment so that [`Experiment::parse`] can read it back.
    #[must_use]
    pub fn text(&self) -> String {
        write_lines(&self.name, &self.typed)
    }

    /// Like [`Experiment::text`], but with a preset replaced by its lines.
    #[must_use]
    pub fn expanded(&self) -> String {
        let preset = find_preset(&self.name)
            .into_iter()
            .flatten()
            .skip(1)
            .map(|word| ExperimentSourceLine::new(0, word));
        write_lines(
            self.metric().name(),
            &merge_with_preset(&Vec::from_iter(preset), &self.typed, self.metric()),
        )
    }

    /// Returns the quantity that is measured.
    #[must_use]
    pub fn metric(&self) -> TrialMetric {
        self.base.metric
    }

    /// Returns the settings to compare. There is at least one.
    #[must_use]
    pub fn settings(&self) -> &[TrialSetting] {
        &self.settings
    }

    /// Returns the slider, if the experiment has one.
    #[must_use]
    pub fn slider(&self) -> Option<&ParameterSlider> {
        self.slider.as_ref()
    }

    /// Returns the index of the setting that the slider controls. `None` if there is no slider, or if it
    /// moves a parameter that all settings share.
    #[must_use]
    pub fn slider_curve(&self) -> Option<usize> {
        let slider = self.slider.as_ref()?;
        let Some((parameter, values)) = &self.varied else { return Some(0) };
        parameter.is_same_as(slider.parameter).then_some(values.len())
    }

    /// Returns the parameter in which the settings differ.
    pub(super) fn varied_parameter(&self) -> TrialParameter {
        let varied = self.varied.as_ref().map(|(parameter, _)| *parameter);
        varied.or(self.slider.as_ref().map(|slider| slider.parameter)).unwrap_or(TrialParameter::Servers)
    }

    /// The number of trials of each setting.
    #[must_use]
    pub fn trials(&self) -> u32 {
        self.trials
    }

    /// Returns the seed of a trial, counted from 0. All settings use the same seeds.
    #[must_use]
    pub fn seed(&self, trial: u32) -> u64 {
        self.first_seed.wrapping_add(trial.into())
    }
}

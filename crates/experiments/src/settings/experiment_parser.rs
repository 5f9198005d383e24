//! Parses the text of an experiment. Lessons, URLs and the command line use the same lines.

use super::experiment_lines::{
    ExperimentSourceLine, TOGETHER, merge_with_preset, split_name_and_value, write_lines,
};
use super::parameter::{KEYWORDS, TrialParameter};
use super::parameter_slider::ParameterSlider;
use super::presets::{DefaultsVersion, find_preset, preset_names};
use super::setting_defaults::GivenValue;
use super::trial_parameters::TrialSetting;
use crate::metric::TrialMetric;
use std::fmt;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::shortened;
use wavetank_sim::Seed;
use wavetank_sim::options::presets;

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
    metric: TrialMetric,
    defaults: DefaultsVersion,
    /// The values that all settings share.
    shared: Vec<GivenValue>,
    /// The values of the line `vary`, for each setting.
    varied: Vec<Vec<GivenValue>>,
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

fn at_line(line: usize) -> impl Fn(LocalizedText) -> ExperimentError {
    move |what| ExperimentError { line, what }
}

fn read_defaults(typed: &[ExperimentSourceLine]) -> Result<Option<DefaultsVersion>, ExperimentError> {
    let Some(line) = typed.iter().find(|line| line.key == "defaults") else { return Ok(None) };
    match line.value.as_str() {
        "1" => Ok(Some(DefaultsVersion::First)),
        "2" => Ok(Some(DefaultsVersion::Second)),
        value => Err(at_line(line.number)(say!("measure-defaults", value))),
    }
}

fn check_repeats(typed: &[ExperimentSourceLine], metric: TrialMetric) -> Result<(), ExperimentError> {
    for (at, line) in typed.iter().enumerate() {
        if let Some(earlier) = typed[..at].iter().find(|earlier| earlier.conflicts_with(line, metric)) {
            let name = match line.find_shared(earlier, metric) {
                Some(parameter) if earlier.key != line.key => parameter.key(),
                _ => line.key.clone(),
            };
            return Err(at_line(line.number)(say!("measure-twice", name)));
        }
    }
    Ok(())
}

/// Reads what follows `vary=`, and returns the values of each setting.
fn read_varied(metric: TrialMetric, line: usize, text: &str) -> Result<Vec<Vec<GivenValue>>, LocalizedText> {
    let (names, settings) = split_name_and_value(text);
    let mut parameters: Vec<TrialParameter> = Vec::new();
    for name in names.split(TOGETHER) {
        let parameter = TrialParameter::parse(metric, name)?;
        if parameters.iter().any(|it| it.is_same_as(parameter)) {
            return Err(say!("measure-twice", name));
        }
        parameters.push(parameter);
    }

    let read_setting = |setting: &str| {
        // The last value keeps further slashes, as those of `rtt` need.
        let mut texts = setting.splitn(parameters.len(), TOGETHER).map(str::trim);
        let read_value = |&parameter| match texts.next() {
            None | Some("") => Err(say!("measure-vary-usage")),
            Some(text) => Ok(GivenValue { line, parameter, text: text.into() }),
        };
        parameters.iter().map(read_value).collect()
    };
    settings.split(',').map(read_setting).collect()
}

impl Experiment {
    /// Parses an experiment: the name of a metric or a preset, and then one parameter per line.
    ///
    /// # Errors
    /// The first line that can't be read, or why a setting makes no sense.
    pub fn parse(text: &str) -> Result<Experiment, ExperimentError> {
        Experiment::parse_with(text, TRIALS_MAX, DefaultsVersion::Second)
    }

    /// Like [`Experiment::parse`], but allows at most [`INTERACTIVE_TRIALS_MAX`] trials.
    ///
    /// # Errors
    /// As [`Experiment::parse`].
    pub fn parse_interactive(text: &str) -> Result<Experiment, ExperimentError> {
        Experiment::parse_with(text, INTERACTIVE_TRIALS_MAX, DefaultsVersion::Second)
    }

    /// Parses a lesson's `measure` block, which has the first defaults unless it says `defaults=2`.
    pub fn parse_lesson_block(text: &str) -> Result<Experiment, ExperimentError> {
        Experiment::parse_with(text, INTERACTIVE_TRIALS_MAX, DefaultsVersion::First)
    }

    fn parse_with(
        text: &str,
        trials_max: u32,
        implied: DefaultsVersion,
    ) -> Result<Experiment, ExperimentError> {
        if text.len() > TEXT_MAX {
            return Err(at_line(1)(say!("measure-too-long", most = TEXT_MAX)));
        }

        let lines = text.trim_start_matches('\u{feff}').lines();
        let uncommented = lines.map(|line| line.split_once('#').map_or(line, |(before, _)| before).trim());
        let mut lines = (1..).zip(uncommented).filter(|(_, line)| !line.is_empty());
        let (first, name) = lines.next().unwrap_or((1, ""));
        let mut typed = Vec::from_iter(lines.map(|(number, line)| ExperimentSourceLine::new(number, line)));

        let defaults = read_defaults(&typed)?;
        if defaults.is_none() && implied == DefaultsVersion::First {
            // The experiment's text has to mean the same outside its lesson.
            typed.push(ExperimentSourceLine::new(first, "defaults=1"));
        }
        let mut experiment =
            Experiment::from_name(name, defaults.unwrap_or(implied)).map_err(at_line(first))?;
        check_repeats(&typed, experiment.metric)?;
        experiment.typed = typed;

        // Apply `at` last, since it needs the slider.
        let lines = experiment.list_lines(first);
        let (moves, others): (Vec<_>, Vec<_>) = lines.iter().partition(|line| line.key == "at");
        for line in others.into_iter().chain(moves) {
            experiment.apply_line(line, trials_max).map_err(at_line(line.number))?;
        }
        experiment.finish(first)
    }

    /// Looks up a metric or preset by name, and returns an experiment without lines.
    fn from_name(typed: &str, defaults: DefaultsVersion) -> Result<Experiment, LocalizedText> {
        let name = typed.to_ascii_lowercase();
        let wanted = find_preset(&name, defaults).next().unwrap_or(&name);
        let Some(metric) = TrialMetric::ALL.into_iter().find(|metric| metric.name() == wanted) else {
            if presets::list_names().any(|preset| preset == name) {
                return Err(say!("measure-is-preset", name));
            }
            let metrics = all(TrialMetric::ALL.map(TrialMetric::name));
            return Err(say!("measure-no-experiment", name = typed, metrics, presets = all(preset_names())));
        };

        Ok(Experiment {
            name,
            typed: Vec::new(),
            metric,
            defaults,
            shared: Vec::new(),
            varied: Vec::new(),
            slider: None,
            trials: 1000,
            first_seed: 1,
            settings: Vec::new(),
        })
    }

    /// Returns the preset's lines, numbered as the line of its name, and then the typed ones.
    fn list_lines(&self, name_line: usize) -> Vec<ExperimentSourceLine> {
        let words = find_preset(&self.name, self.defaults).skip(1);
        let preset = Vec::from_iter(words.map(|word| ExperimentSourceLine::new(name_line, word)));
        merge_with_preset(&preset, &self.typed, self.metric)
    }

    fn apply_line(
        &mut self,
        ExperimentSourceLine { number, key, value }: &ExperimentSourceLine,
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
            "vary" => self.varied = read_varied(self.metric, *number, value)?,
            "slider" => self.slider = Some(ParameterSlider::parse(self.metric, value)?),
            "at" => self.move_slider(value)?,
            "defaults" => {}
            _ => {
                let parameter = TrialParameter::parse(self.metric, key)?;
                self.shared.push(GivenValue { line: *number, parameter, text: value.trim().into() });
            }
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
    fn finish(mut self, name_line: usize) -> Result<Experiment, ExperimentError> {
        let count = self.varied.len() + usize::from(self.slider_curve().is_some());
        if count > SETTINGS_MAX {
            return Err(at_line(name_line)(say!("measure-too-many-settings", count, most = SETTINGS_MAX)));
        }

        let mut possible = Vec::new();
        for end in self.slider.iter().flat_map(|slider| [*slider.range.start(), *slider.range.end()]) {
            possible.extend(self.list_settings(end, name_line)?);
        }
        self.settings = self.list_current_settings(name_line)?;
        possible.extend_from_slice(&self.settings);
        self.check_effects(&possible).map_err(at_line(name_line))?;
        Ok(self)
    }

    /// Refuses a parameter that would change none of these settings.
    fn check_effects(&self, settings: &[TrialSetting]) -> Result<(), LocalizedText> {
        let is_given = |parameter| self.given_parameters().any(|it| it == parameter);
        if is_given(TrialParameter::Site) && !settings.iter().any(TrialSetting::has_site_fault) {
            return Err(say!("measure-site-needs-fault"));
        }

        let has_one_site = settings.iter().all(|setting| setting.site(1).is_empty())
            && self.shared.iter().any(|it| it.parameter == TrialParameter::Sites);
        if is_given(TrialParameter::RoundTrip) && has_one_site {
            return Err(say!("measure-needs-sites", what = "rtt"));
        }

        let has_no_leader =
            |setting: &TrialSetting| setting.has_fresh_timers && setting.down_servers().is_empty();
        if is_given(TrialParameter::Leader) && settings.iter().all(has_no_leader) {
            return Err(say!("measure-no-first-leader"));
        }
        Ok(())
    }

    fn list_current_settings(&self, name_line: usize) -> Result<Vec<TrialSetting>, ExperimentError> {
        self.list_settings(self.slider.as_ref().map_or(0, |slider| slider.at), name_line)
    }

    fn list_settings(&self, slider_at: u32, name_line: usize) -> Result<Vec<TrialSetting>, ExperimentError> {
        let line = self.typed.iter().find(|line| line.key == "slider").map_or(name_line, |line| line.number);
        let moved = self.slider.as_ref().map(|it| GivenValue {
            line,
            parameter: it.parameter,
            text: it.value_at(slider_at),
        });

        let mut shared = Vec::from_iter(&self.shared);
        let mut compared = Vec::from_iter(self.varied.iter().map(Vec::as_slice));
        if self.slider_curve().is_some() {
            compared.push(moved.as_slice());
        } else {
            shared.extend(&moved);
        }

        let build = |index: usize| {
            let own = compared.get(index).copied().unwrap_or_default();
            let values = Vec::from_iter(shared.iter().copied().chain(own));
            let setting = TrialSetting::build(self.metric, self.defaults, &values)
                .map_err(|(line, what)| ExperimentError { line, what })?;
            setting.check().map_err(at_line(name_line))?;
            Ok(setting)
        };
        (0..compared.len().max(1)).map(build).collect()
    }

    /// Returns the experiment that measures something else in the same cluster. Lines without an effect on it
    /// are left out.
    ///
    /// # Errors
    /// If that can't be measured in this cluster.
    pub fn with_metric(&self, metric: TrialMetric) -> Result<Experiment, LocalizedText> {
        let mut lines = self.list_lines(0);
        lines.retain(|line| line.parameters(self.metric).all(|it| it.affects(metric)));
        let text = write_lines(metric.name(), &merge_with_preset(&lines, &[], metric));
        Experiment::parse(&text).map_err(|error| error.what)
    }

    /// Returns the names with which a line of this experiment may begin.
    #[must_use]
    pub fn parameter_names(&self) -> Vec<&'static str> {
        let parameters = TrialParameter::all().filter(|it| it.affects(self.metric));
        KEYWORDS.into_iter().chain(parameters.map(TrialParameter::name)).collect()
    }

    /// Returns the parameters that a line sets, varies or puts on the slider.
    pub(crate) fn given_parameters(&self) -> impl Iterator<Item = TrialParameter> {
        let values = self.shared.iter().chain(self.varied.iter().take(1).flatten());
        values.map(|value| value.parameter).chain(self.slider.as_ref().map(|slider| slider.parameter))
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
        moved.settings = moved.list_current_settings(0).map_err(|error| error.what)?;
        Ok(moved)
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
        write_lines(self.metric.name(), &self.list_lines(0))
    }

    /// Returns the quantity that is measured.
    #[must_use]
    pub fn metric(&self) -> TrialMetric {
        self.metric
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
        let is_compared =
            self.varied.iter().flatten().all(|value| value.parameter.is_same_as(slider.parameter));
        is_compared.then_some(self.varied.len())
    }

    /// Returns the parameters in which the settings differ. There is at least one.
    pub(crate) fn varied_parameters(&self) -> Vec<TrialParameter> {
        match self.varied.first() {
            Some(values) => values.iter().map(|value| value.parameter).collect(),
            None => vec![self.slider.as_ref().map_or(TrialParameter::Servers, |slider| slider.parameter)],
        }
    }

    /// Returns the name of the varied parameters as it was typed.
    #[must_use]
    pub fn varied_name(&self) -> String {
        let lines = self.list_lines(0);
        let find = |key| lines.iter().find(|line| line.key == key);
        find("vary").or(find("slider")).map_or(TrialParameter::Servers.name(), |line| line.name()).into()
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

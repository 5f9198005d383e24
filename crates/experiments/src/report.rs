//! Formats the results of an experiment as sentences and as CSV.

use super::headline::join_sentences;
use super::metric::TrialMetric;
use super::results::distribution::TrialDistribution;
use super::results::result_focus::ResultFocus;
use super::results::trial_runner_and_results::ExperimentResults;
use super::settings::parameter::TrialParameter;
use super::settings::setting_labels::describe_together;
use super::settings::trial_parameters::DownServers;
use std::fmt::Write as _;
use wavetank_base::i18n::{LocalizedText, say};

impl TrialMetric {
    /// Formats a trial's value with its unit, or says that the trial did not finish.
    #[must_use]
    pub fn describe(self, value: Option<u32>) -> LocalizedText {
        value.map_or_else(|| say!("measure-unfinished"), |value| self.rounded(value))
    }
}

impl ExperimentResults {
    /// Returns a title that names the metric and the compared parameter.
    #[must_use]
    pub fn title(&self) -> LocalizedText {
        let experiment = self.experiment();
        let setting = &experiment.settings()[0];
        let is_fresh = experiment.settings().iter().all(|setting| setting.has_fresh_timers);
        let metric = if is_fresh { "election" } else { experiment.metric().name() };
        let varied = experiment.varied_parameters();
        let within = match varied.contains(&TrialParameter::Within) {
            true => say!("measure-deadline"),
            false => setting.curve_label(TrialParameter::Within),
        };

        let what = say!("measure-title", metric, within);
        match self.curves().len() {
            1 => what,
            _ => say!(
                "measure-title-by",
                what,
                compared = describe_together(&varied, TrialParameter::describe)
            ),
        }
    }

    /// Returns a line with the parameters that were given or shape the result, and the number of trials.
    #[must_use]
    pub fn conditions(&self) -> String {
        let experiment = self.experiment();
        let settings = experiment.settings();
        let given = Vec::from_iter(experiment.given_parameters());
        let varied = experiment.varied_parameters();
        let single = given.iter().copied().filter(|it| it.format_servers().is_some());

        let mut conditions: Vec<String> = Vec::new();
        for parameter in TrialParameter::all().chain(single) {
            // `timeout` is listed as `election`, and the title has the deadline.
            let is_elsewhere = matches!(parameter, TrialParameter::Timeout | TrialParameter::Within)
                || settings.len() > 1 && varied.iter().any(|it| it.is_same_as(parameter));
            if !is_elsewhere
                && (given.contains(&parameter) || settings.iter().any(|it| it.is_notable(parameter)))
            {
                conditions.extend(self.describe_condition(parameter).map(String::from));
            }
        }

        if given.iter().any(|it| *it == TrialParameter::Sites || it.format_servers().is_some()) {
            conditions.extend(self.name_chosen_servers(&given).into_iter().map(String::from));
        }
        conditions.push(say!("measure-trials-each", trials = experiment.trials()).into());
        conditions.join(" · ")
    }

    /// Says which server leads and which are down, unless the user has named them. It matters where servers differ.
    fn name_chosen_servers(&self, given: &[TrialParameter]) -> Vec<LocalizedText> {
        let settings = self.experiment().settings();
        let mut names = Vec::new();
        let mut leaders = Vec::from_iter(settings.iter().filter_map(|it| it.first_leader()));
        leaders.dedup();
        if let [server] = leaders[..]
            && !given.contains(&TrialParameter::Leader)
            && !settings[0].has_fresh_timers
        {
            names.push(say!("measure-first-leader", server));
        }

        if given.contains(&TrialParameter::Down) {
            names.extend(self.name_down_servers());
        }
        names
    }

    /// Says which servers each count in `down` means, and with which setting if that makes a difference.
    fn name_down_servers(&self) -> Vec<LocalizedText> {
        let settings = self.experiment().settings();
        let mut names = Vec::new();
        for setting in settings.iter().filter(|it| matches!(it.down, DownServers::Count(1..))) {
            let servers = setting.down_servers();
            let mut name =
                say!("measure-down-servers", label = setting.curve_label(TrialParameter::Down), servers);
            if settings.iter().any(|other| other.down == setting.down && other.down_servers() != servers) {
                let setting = describe_together(&self.experiment().varied_parameters(), |it| {
                    setting.describe_value(it)
                });
                name = say!("measure-value-with", value = name, setting);
            }
            if !names.contains(&name) {
                names.push(name);
            }
        }
        names
    }

    /// Describes a parameter's value. One that follows from the compared parameter has several.
    fn describe_condition(&self, parameter: TrialParameter) -> Option<LocalizedText> {
        let settings =
            self.experiment().settings().iter().filter(|it| !it.format_value(parameter).is_empty());
        let mut labels = Vec::from_iter(settings.map(|setting| setting.curve_label(parameter)));
        if labels.windows(2).all(|pair| pair[0] == pair[1]) {
            labels.truncate(1);
        }
        let label = labels.into_iter().reduce(|some, next| say!("clause-next", some, next))?;
        Some(parameter.prefix_servers(say!("measure-condition", name = parameter.name(), label)))
    }

    /// The slider's parameter and its value.
    #[must_use]
    pub fn slider_label(&self) -> Option<[LocalizedText; 2]> {
        let parameter = self.experiment().slider()?.parameter;
        Some([parameter.describe(), self.experiment().settings().last()?.curve_label(parameter)])
    }

    /// Describes the slider's setting so that it can stand alone, as in "20% loss".
    #[must_use]
    pub fn describe_slider(&self) -> Option<LocalizedText> {
        Some(self.experiment().settings().last()?.describe_value(self.experiment().slider()?.parameter))
    }

    /// Returns the [headline](ExperimentResults::headline), followed by the [caveats](ExperimentResults::caveats).
    #[must_use]
    pub fn finding(&self) -> Option<LocalizedText> {
        let focus = ResultFocus::default();
        join_sentences(self.headline(&focus).into_iter().chain(self.caveats(&focus)))
    }

    /// Describes one trial: its setting, value, rank and seed.
    #[must_use]
    pub fn describe(
        &self,
        curve: usize,
        distribution: &TrialDistribution,
        rank: usize,
    ) -> Option<LocalizedText> {
        let result = distribution.get(rank)?;
        let experiment = self.experiment();
        Some(say!(
            "measure-point",
            label = self.curves().get(curve)?.label(),
            value = experiment.metric().describe(result.value),
            is_worst = rank + 1 == distribution.count(),
            rank = rank + 1,
            trials = distribution.count(),
            seed = experiment.seed(result.trial).to_string()
        ))
    }

    /// Returns CSV with a line for each trial. The value of an unfinished trial is empty.
    #[must_use]
    pub fn to_csv(&self) -> String {
        let experiment = self.experiment();
        let metric = self.experiment().metric();
        let mut csv = format!("setting,seed,finished,{}_{}\n", metric.name(), metric.unit());
        for curve in self.curves() {
            // The name is generated from the parsed setting, so it needs no CSV quoting.
            let name = curve.name();
            for (trial, value) in (0..).zip(curve.values()) {
                let text = value.map(|value| metric.exact(value)).unwrap_or_default();
                let _ = writeln!(csv, "{name},{},{},{text}", experiment.seed(trial), value.is_some());
            }
        }
        csv
    }
}

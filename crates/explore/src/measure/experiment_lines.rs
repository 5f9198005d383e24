//! The lines of an experiment's text, and how the user's lines replace those of a preset.

use super::metric::TrialMetric;
use super::parameter::{TrialParameter, parse_server};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ExperimentSourceLine {
    pub(super) number: usize,
    pub(super) key: String,
    pub(super) value: String,
}

/// Splits `name=value`, `name value` or `name: value`.
pub(super) fn split_name_and_value(text: &str) -> (&str, &str) {
    let (name, value) = text.split_once(['=', ' ', ':']).unwrap_or((text, ""));
    (name, value.trim_start_matches(['=', ' ']).trim())
}

impl ExperimentSourceLine {
    pub(super) fn new(number: usize, text: &str) -> ExperimentSourceLine {
        let (name, value) = split_name_and_value(text);
        // The console's `latency S1 S4 10ms` is `latency.S1-S4=10ms`.
        let words: Vec<&str> = value.split_whitespace().collect();
        let (servers, rest) = words.split_at(words.iter().map_while(|word| parse_server(word)).count());
        if servers.is_empty() || rest.is_empty() {
            return ExperimentSourceLine { number, key: name.into(), value: value.into() };
        }
        ExperimentSourceLine { number, key: format!("{name}.{}", servers.join("-")), value: rest.join(" ") }
    }

    /// Returns the parameter that this line sets, varies or puts on a slider.
    pub(super) fn parameter(&self, metric: TrialMetric) -> Option<TrialParameter> {
        let is_nested = self.key == "vary" || self.key == "slider";
        TrialParameter::parse(metric, if is_nested { split_name_and_value(&self.value).0 } else { &self.key })
            .ok()
    }

    fn has_parameter_of(&self, other: &ExperimentSourceLine, metric: TrialMetric) -> bool {
        self.parameter(metric).zip(other.parameter(metric)).is_some_and(|(a, b)| a.is_same_as(b))
    }

    /// Returns whether this line brings its own default for what `other` sets.
    fn implies(&self, other: &ExperimentSourceLine, metric: TrialMetric) -> bool {
        let parameters = [self.parameter(metric), TrialParameter::find(&other.key)];
        matches!(
            parameters.map(|it| it.map(TrialParameter::canonical)),
            [
                Some(TrialParameter::Preset | TrialParameter::ELECTION),
                Some(TrialParameter::ELECTION | TrialParameter::HEARTBEAT)
            ]
        )
    }

    /// Returns whether the two lines contradict each other. `vary` and `slider` may name the same parameter:
    /// the slider then adds a setting.
    pub(super) fn conflicts_with(&self, other: &ExperimentSourceLine, metric: TrialMetric) -> bool {
        let is_pair = [self, other].iter().all(|line| line.key == "vary" || line.key == "slider");
        self.key == other.key || !is_pair && self.has_parameter_of(other, metric)
    }
}

/// Merges a preset with the user's lines, which take precedence. The user's `vary` also removes the preset's
/// slider if that would add a setting to a comparison.
pub(super) fn merge_with_preset(
    preset: &[ExperimentSourceLine],
    typed: &[ExperimentSourceLine],
    metric: TrialMetric,
) -> Vec<ExperimentSourceLine> {
    let is_varied = |slider: &ExperimentSourceLine| {
        preset.iter().chain(typed).any(|line| line.key == "vary" && line.has_parameter_of(slider, metric))
    };
    let replaces = |own: &ExperimentSourceLine, line: &ExperimentSourceLine| {
        own.conflicts_with(line, metric)
            || own.implies(line, metric)
            || own.key == "vary" && line.key == "slider" && is_varied(line)
    };
    let kept = preset.iter().filter(|line| !typed.iter().any(|own| replaces(own, line)));
    let mut lines: Vec<ExperimentSourceLine> = kept.cloned().collect();
    if !lines.iter().any(|line| line.key == "slider") {
        lines.retain(|line| line.key != "at");
    }
    [lines, typed.to_vec()].concat()
}

pub(super) fn write_lines(name: &str, lines: &[ExperimentSourceLine]) -> String {
    lines.iter().fold(name.into(), |text, line| format!("{text}\n{}={}", line.key, line.value))
}

//! The lines of an experiment's text, and how the user's lines replace those of a preset.

use super::parameter::{TrialParameter, parse_server};
use crate::metric::TrialMetric;

/// Joins parameters that vary together, and their values: `vary=timeout/heartbeat=150/50,1000/100`.
pub(crate) const TOGETHER: &str = "/";

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ExperimentSourceLine {
    pub(crate) number: usize,
    pub(crate) key: String,
    pub(crate) value: String,
}

/// Splits `name=value`, `name value` or `name: value`.
pub(crate) fn split_name_and_value(text: &str) -> (&str, &str) {
    let (name, value) = text.split_once(['=', ' ', ':']).unwrap_or((text, ""));
    (name, value.trim_start_matches(['=', ' ']).trim())
}

impl ExperimentSourceLine {
    pub(crate) fn new(number: usize, text: &str) -> ExperimentSourceLine {
        let (name, value) = split_name_and_value(text);
        // The console's `latency S1 S4 10ms` is `latency.S1-S4=10ms`.
        let words: Vec<&str> = value.split_whitespace().collect();
        let (servers, rest) = words.split_at(words.iter().map_while(|word| parse_server(word)).count());
        if servers.is_empty() || rest.is_empty() {
            return ExperimentSourceLine { number, key: name.into(), value: value.into() };
        }
        ExperimentSourceLine { number, key: format!("{name}.{}", servers.join("-")), value: rest.join(" ") }
    }

    /// Returns the typed name of what this line sets, varies or puts on a slider.
    pub(crate) fn name(&self) -> &str {
        if self.is_nested() { split_name_and_value(&self.value).0 } else { &self.key }
    }

    fn is_nested(&self) -> bool {
        self.key == "vary" || self.key == "slider"
    }

    /// Returns the valid parameters that this line names. Only `vary` may have several.
    pub(crate) fn parameters(&self, metric: TrialMetric) -> impl Iterator<Item = TrialParameter> {
        self.name().split(TOGETHER).filter_map(move |name| TrialParameter::parse(metric, name).ok())
    }

    pub(crate) fn find_shared(
        &self,
        other: &ExperimentSourceLine,
        metric: TrialMetric,
    ) -> Option<TrialParameter> {
        self.parameters(metric).find(|own| other.parameters(metric).any(|it| it.is_same_as(*own)))
    }

    /// Returns whether this line brings its own default for what `other` sets.
    fn implies(&self, other: &ExperimentSourceLine, metric: TrialMetric) -> bool {
        let set = TrialParameter::find(&other.key).map(TrialParameter::canonical);
        matches!(set, Some(TrialParameter::ELECTION | TrialParameter::HEARTBEAT))
            && self
                .parameters(metric)
                .any(|it| matches!(it.canonical(), TrialParameter::Preset | TrialParameter::ELECTION))
    }

    /// Returns whether the two lines contradict each other. `vary` and `slider` may name the same single
    /// parameter: the slider then adds a setting.
    pub(crate) fn conflicts_with(&self, other: &ExperimentSourceLine, metric: TrialMetric) -> bool {
        let may_share = [self, other].iter().all(|line| line.is_nested() && !line.name().contains(TOGETHER));
        self.key == other.key || !may_share && self.find_shared(other, metric).is_some()
    }
}

/// Merges a preset with the user's lines, which take precedence. The user's `vary` also removes the preset's
/// slider if that would add a setting to a comparison.
pub(crate) fn merge_with_preset(
    preset: &[ExperimentSourceLine],
    typed: &[ExperimentSourceLine],
    metric: TrialMetric,
) -> Vec<ExperimentSourceLine> {
    let is_varied = |slider: &ExperimentSourceLine| {
        preset
            .iter()
            .chain(typed)
            .any(|line| line.key == "vary" && line.find_shared(slider, metric).is_some())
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

pub(crate) fn write_lines(name: &str, lines: &[ExperimentSourceLine]) -> String {
    lines.iter().fold(name.into(), |text, line| format!("{text}\n{}={}", line.key, line.value))
}

//! The slider with which the user changes one parameter of an experiment.

use super::parameter::TrialParameter;
use crate::metric::TrialMetric;
use std::ops::RangeInclusive;
use wavetank_base::i18n::{LocalizedText, say};

/// The slider of an experiment, written as `election=150-{150..600}`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ParameterSlider {
    /// The parameter's name.
    pub name: &'static str,
    /// The slider's range.
    pub range: RangeInclusive<u32>,
    /// The slider's current position.
    pub at: u32,
    pub(crate) parameter: TrialParameter,
    /// The text of the parameter's value before and after the slider's number.
    around: (String, String),
}

impl ParameterSlider {
    pub(crate) fn parse(metric: TrialMetric, text: &str) -> Result<ParameterSlider, LocalizedText> {
        let split = || {
            let (name, value) = text.split_once(['=', ' '])?;
            let (before, rest) = value.split_once('{')?;
            let (range, after) = rest.split_once('}')?;
            let (least, most) = range.split_once("..")?;
            let range = least.trim().parse().ok()?..=most.trim().parse().ok()?;
            let around = (before.trim_start_matches(['=', ' ']).into(), after.into());
            (range.start() < range.end()).then_some((name, range, around))
        };
        let (name, range, around) = split().ok_or_else(|| say!("measure-slider-usage"))?;
        let parameter = TrialParameter::parse(metric, name.trim())?;
        Ok(ParameterSlider { name: parameter.name(), parameter, at: *range.start(), range, around })
    }

    /// The parameter's value with the slider at this number.
    pub(crate) fn value_at(&self, at: u32) -> String {
        format!("{}{at}{}", self.around.0, self.around.1)
    }
}

//! Describes the values of a setting in words.

use super::parameter::TrialParameter;
use super::trial_parameters::{DownServers, FirstLeader, TrialFault, TrialSetting};
use crate::metric::TrialMetric;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::options::OptionFieldAccessor;
use wavetank_sim::options::number_parsing_and_formatting::{ms, ms_text};

/// Formats a duration exactly, in seconds if it is long and round.
pub(crate) fn describe_duration(us: u64) -> LocalizedText {
    if us >= 1_000_000 && us.is_multiple_of(100_000) {
        say!("time-s", number = ms_text(us / 1000))
    } else {
        say!("time-ms", number = ms_text(us))
    }
}

/// Describes each of the parameters that vary together, and joins the texts.
pub(crate) fn describe_together(
    parameters: &[TrialParameter],
    describe: impl Fn(TrialParameter) -> LocalizedText,
) -> LocalizedText {
    parameters[1..]
        .iter()
        .fold(describe(parameters[0]), |some, &it| say!("measure-together", some, next = describe(it)))
}

impl TrialSetting {
    /// Describes a parameter's value briefly enough to label a curve.
    pub(crate) fn curve_label(&self, parameter: TrialParameter) -> LocalizedText {
        let value = self.format_value(parameter);
        if parameter.is_time() {
            return ms(&value)
                .map_or_else(|_| say!("time-ms", number = value.replace('-', "–")), describe_duration);
        }

        let kind = match parameter {
            TrialParameter::Servers => return say!("measure-servers", servers = u32::from(self.servers)),
            TrialParameter::Fault => return say!("measure-fault", name = value),
            TrialParameter::Sites if self.site(1).is_empty() => "oneSite",
            TrialParameter::Down if matches!(self.down, DownServers::Site(_)) => "siteDown",
            TrialParameter::Leader if matches!(self.leader, Some(FirstLeader::InSite(_))) => "leaderSite",
            _ => match parameter.option_spec().map(|row| row.field) {
                Some(OptionFieldAccessor::Share(_)) => "share",
                Some(OptionFieldAccessor::Flag(_)) => "flag",
                _ => parameter.name(),
            },
        };
        say!("measure-label", kind, name = parameter.describe(), value)
    }

    /// Describes a parameter's value so that it can stand alone, as in "20% loss".
    pub(crate) fn describe_value(&self, parameter: TrialParameter) -> LocalizedText {
        let name = parameter.canonical().name();
        parameter.prefix_servers(say!("measure-condition", name, label = self.curve_label(parameter)))
    }

    /// Returns whether a parameter shapes the result so much that even its default is worth naming.
    pub(crate) fn is_notable(&self, parameter: TrialParameter) -> bool {
        let has_fault = self.metric == TrialMetric::Availability && self.fault.is_some();
        match parameter {
            TrialParameter::Servers
            | TrialParameter::RoundTrip
            | TrialParameter::ELECTION
            | TrialParameter::HEARTBEAT
            | TrialParameter::LATENCY
            | TrialParameter::FSYNC
            | TrialParameter::ClientLatency
            | TrialParameter::Fault => parameter.affects(self.metric),
            TrialParameter::Every => has_fault,
            TrialParameter::For => {
                has_fault && !matches!(self.fault, Some(TrialFault::Scheduled(it)) if !it.ends())
            }
            TrialParameter::Site => self.has_site_fault(),
            TrialParameter::CHECK_QUORUM => self.fault == Some(TrialFault::CutSite),
            TrialParameter::CLIENT_TIMEOUT => self.can_lose_writes(),
            _ => false,
        }
    }
}

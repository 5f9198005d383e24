//! Builds a setting from the values that were given, and derives the others.

use super::parameter::TrialParameter;
use super::presets::DefaultsVersion;
use super::trial_parameters::{TrialFault, TrialSetting};
use crate::metric::TrialMetric;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::LocalizedText;
use wavetank_raft::TimerRange;
use wavetank_sim::SPAN_US_MAX;
use wavetank_sim::sites::SiteLayout;

/// The one-way latency within a site.
pub(crate) const SITE_LATENCY: TimerRange = TimerRange { min_us: 500, max_us: 500 };
/// The default limit leaves time for this many elections, or writes.
pub(crate) const ROUNDS_IN_LIMIT: u64 = 20;
/// The shortest client timeout that the simulator allows.
const CLIENT_TIMEOUT_US_MIN: u64 = 1000;

/// A parameter's value as it was typed, with the number of its line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct GivenValue {
    pub(crate) line: usize,
    pub(crate) parameter: TrialParameter,
    pub(crate) text: String,
}

/// Returns when a parameter is applied, so that the order of the lines does not matter.
fn rank_for_applying(parameter: TrialParameter) -> u8 {
    match parameter {
        TrialParameter::Preset | TrialParameter::Servers => 0,
        TrialParameter::RoundTrip => 2,
        TrialParameter::Link(_, link) if link.is_one_way => 2,
        _ => 1,
    }
}

impl TrialSetting {
    /// Returns the setting with these values, or what is wrong with one of them, and its line.
    pub(crate) fn build(
        metric: TrialMetric,
        version: DefaultsVersion,
        values: &[&GivenValue],
    ) -> Result<TrialSetting, (usize, LocalizedText)> {
        let find = |parameter| values.iter().find(|value| value.parameter == parameter);
        let is_given = |parameter| find(parameter).is_some();

        let mut setting = TrialSetting::new(metric);
        if let Some(servers) = find(TrialParameter::Sites).and_then(|it| SiteLayout::count_servers(&it.text))
        {
            setting.servers = servers;
        }
        for value in by_key(values, |value| rank_for_applying(value.parameter)) {
            setting.set(value.parameter, &value.text).map_err(|why| (value.line, why))?;
        }

        setting.derive_options(&is_given);
        match version {
            DefaultsVersion::First => {
                setting.times_session = metric == TrialMetric::Commit && setting.options.sessions
            }
            DefaultsVersion::Second => setting.scale_to_cluster(&is_given),
        }
        setting.preparation = setting.list_preparation();
        setting.can_elect = metric == TrialMetric::Failover || !setting.elects_nobody();
        Ok(setting)
    }

    fn derive_options(&mut self, is_given: &dyn Fn(TrialParameter) -> bool) {
        let options = &mut self.options;
        if is_given(TrialParameter::Sites) && !is_given(TrialParameter::LATENCY) {
            options.link.latency = SITE_LATENCY;
        }

        // Followers in a cut-off site would send clients back to their old leader for ever (D6.2).
        let has_choice = is_given(TrialParameter::CHECK_QUORUM) || is_given(TrialParameter::Preset);
        options.raft.check_quorum |= self.fault == Some(TrialFault::CutSite) && !has_choice;

        let keeps_preset =
            is_given(TrialParameter::Preset) && options.raft.heartbeat_us < options.raft.election.min_us;
        if !is_given(TrialParameter::HEARTBEAT) && !keeps_preset {
            // As in §9.3.
            options.raft.heartbeat_us = options.raft.election.min_us / 2;
        }
        self.warm_up_us = 2 * options.raft.heartbeat_us;
    }

    /// Adapts the trial's own times to the cluster, so that they don't decide the result.
    fn scale_to_cluster(&mut self, is_given: &dyn Fn(TrialParameter) -> bool) {
        if !is_given(TrialParameter::CLIENT_TIMEOUT) {
            self.options.client_timeout_us = self.choose_client_timeout_us();
        }
        if !is_given(TrialParameter::Limit) {
            let round_us = self.options.raft.election.max_us.max(self.slowest_write_us());
            self.limit_us = round_us.saturating_mul(ROUNDS_IN_LIMIT).clamp(self.limit_us, SPAN_US_MAX);
        }
        // A leader pipelines only once a reply has shown where the logs agree.
        if self.options.raft.window > 0 {
            self.warm_up_us = self.warm_up_us.max(self.slowest_write_us());
        }
    }

    fn choose_client_timeout_us(&self) -> u64 {
        let usual_us = self.options.client_timeout_us;
        match self.metric {
            TrialMetric::Failover => usual_us,
            // The timed write must not be sent twice just because it is slow.
            TrialMetric::Commit => (2 * self.slowest_write_us()).clamp(usual_us, SPAN_US_MAX),
            // A client has to find the next leader well before the deadline, but also to wait for redirections.
            TrialMetric::Availability => {
                let least_us = 2 * self.client_link().latency.max_us + CLIENT_TIMEOUT_US_MIN;
                let wanted_us = self.slowest_write_us().clamp(self.within_us / 10, self.within_us / 4);
                wanted_us.max(least_us).min(SPAN_US_MAX)
            }
        }
    }

    /// Returns an upper bound on the time of a single write without faults.
    pub(crate) fn slowest_write_us(&self) -> u64 {
        2 * self.client_link().latency.max_us + self.slowest_round_us()
    }

    /// Returns an upper bound on a request between servers and its reply, with a disk write before each.
    pub(crate) fn slowest_round_us(&self) -> u64 {
        let link_us = self.list_links().map(|(from, to)| self.link(from, to).latency.max_us).max();
        let disk_us = self.ids().map(|server| self.disk(server).max_us).max();
        2 * (link_us.unwrap_or(0) + disk_us.unwrap_or(0))
    }
}

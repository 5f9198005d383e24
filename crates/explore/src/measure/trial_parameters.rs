//! The parameter values of one setting of an experiment. Together with a seed they determine a trial.

use super::metric::TrialMetric;
use super::parameter::TrialParameter;
use crate::i18n::{LocalizedText, all, say};
use crate::raft::TimerRange;
use crate::sim::options::OptionFieldAccessor;
use crate::sim::options::number_parsing_and_formatting::{ms, ms_text, whole};
use crate::sim::{LinkPreset, SPAN_US_MAX, ScheduledFaultKind, Seed, Setup, SimOptions};

/// One setting of an experiment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialSetting {
    pub(super) metric: TrialMetric,
    pub(super) servers: u8,
    pub(super) options: SimOptions,
    /// How many servers are down, including the leader that crashes in a failover.
    pub(super) down: u8,
    /// Whether a failover begins without a leader, with all timers started at once.
    pub(super) has_fresh_timers: bool,
    pub(super) has_uneven_logs: bool,
    pub(super) limit_us: u64,
    pub(super) fault: Option<ScheduledFaultKind>,
    pub(super) every_us: u64,
    pub(super) for_us: u64,
    pub(super) within_us: u64,
    pub(super) duration_us: u64,
    /// Unless it is set, the heartbeat is half the least election timeout, as in §9.3.
    is_heartbeat_set: bool,
}

fn list_faults() -> impl Iterator<Item = (&'static str, Option<ScheduledFaultKind>)> {
    let plain = ScheduledFaultKind::PLAIN.into_iter().map(|fault| (fault.name(), Some(fault)));
    let links =
        LinkPreset::ALL.into_iter().map(|preset| (preset.name(), Some(ScheduledFaultKind::Links(preset))));
    [("none", None)].into_iter().chain(plain).chain(links)
}

fn choose<T>(value: &str, choices: impl IntoIterator<Item = (&'static str, T)>) -> Result<T, String> {
    let mut names = Vec::new();
    for (name, choice) in choices {
        if name.eq_ignore_ascii_case(value) {
            return Ok(choice);
        }
        names.push(name);
    }
    Err(say!("panel-enter-choice", all = all(names)).into())
}

fn read_span(value: &str) -> Result<u64, String> {
    let span_us = Some(ms(value)?).filter(|us| (1000..=SPAN_US_MAX).contains(us));
    span_us.ok_or_else(|| say!("measure-enter-span", most = SPAN_US_MAX / 1000).into())
}

fn read_count(value: &str) -> Result<u8, String> {
    u8::try_from(whole(value)?).map_err(|_| say!("panel-servers-range").into())
}

impl TrialSetting {
    pub(super) fn new(metric: TrialMetric) -> TrialSetting {
        let options = SimOptions::default();
        TrialSetting {
            metric,
            servers: 5,
            options: SimOptions { heartbeat_us: options.election.min_us / 2, ..options },
            down: u8::from(metric == TrialMetric::Failover),
            has_fresh_timers: false,
            has_uneven_logs: false,
            limit_us: 10_000_000,
            fault: Some(ScheduledFaultKind::CrashLeader),
            every_us: 5_000_000,
            for_us: 2_000_000,
            within_us: 500_000,
            duration_us: 20_000_000,
            is_heartbeat_set: false,
        }
    }

    /// Parses `typed` as the new value of a parameter.
    pub(super) fn set(&mut self, parameter: TrialParameter, typed: &str) -> Result<(), LocalizedText> {
        self.read(parameter, typed.trim_end_matches("ms").trim())
            .map_err(|why| say!("measure-wrong-value", name = parameter.name(), value = typed, why))?;

        self.is_heartbeat_set |= parameter == TrialParameter::HEARTBEAT;
        if !self.is_heartbeat_set {
            self.options.heartbeat_us = self.options.election.min_us / 2;
        }
        Ok(())
    }

    fn read(&mut self, parameter: TrialParameter, value: &str) -> Result<(), String> {
        match parameter {
            TrialParameter::Servers => self.servers = read_count(value)?,
            TrialParameter::Down => self.down = read_count(value)?,
            TrialParameter::Timeout => {
                let min_us = ms(value)?;
                self.options.election = TimerRange { min_us, max_us: 2 * min_us };
            }
            TrialParameter::Timers => {
                self.has_fresh_timers = choose(value, [("running", false), ("fresh", true)])?
            }
            TrialParameter::Logs => {
                self.has_uneven_logs = choose(value, [("even", false), ("uneven", true)])?
            }
            TrialParameter::Limit => self.limit_us = read_span(value)?,
            TrialParameter::Fault => self.fault = choose(value, list_faults())?,
            TrialParameter::Every => self.every_us = read_span(value)?,
            TrialParameter::For => self.for_us = read_span(value)?,
            TrialParameter::Within => self.within_us = read_span(value)?,
            TrialParameter::Duration => self.duration_us = read_span(value)?,
            TrialParameter::RunOption(_) => {
                parameter.option_spec().map_or(Ok(()), |row| row.set(&mut self.options, value))?
            }
        }
        Ok(())
    }

    /// Returns an error if no trial of this setting could measure anything.
    pub(super) fn check(&self) -> Result<(), LocalizedText> {
        self.setup(0).check_new().map_err(|why| say!("measure-sentence", why))?;

        let servers = u32::from(self.servers);
        let down = u32::from(self.down);
        if 2 * down >= servers {
            return Err(say!("measure-no-majority", servers, down));
        }

        let has_crash = self.metric == TrialMetric::Failover && !self.has_fresh_timers;
        if has_crash && down == 0 {
            return Err(say!("measure-no-crash"));
        }
        if has_crash && self.options.heartbeat_us >= self.options.election.min_us {
            return Err(say!("measure-no-stable-leader"));
        }

        let first_fault_us = self.fault.map_or(0, |_| self.every_us);
        if self.metric == TrialMetric::Availability && self.duration_us <= first_fault_us.max(self.within_us)
        {
            return Err(say!("measure-too-short"));
        }
        self.check_fault()
    }

    /// Rejects a fault that needs more servers. It would never occur, which would look like perfect
    /// availability.
    fn check_fault(&self) -> Result<(), LocalizedText> {
        if self.metric != TrialMetric::Availability {
            return Ok(());
        }

        let least = match self.fault {
            Some(ScheduledFaultKind::Links(preset)) => preset.servers_min(),
            Some(ScheduledFaultKind::Cut | ScheduledFaultKind::Partition | ScheduledFaultKind::Transfer) => 2,
            _ => 1,
        };
        if usize::from(self.servers) < least { Err(say!("measure-fault-needs", least)) } else { Ok(()) }
    }

    pub(super) fn setup(&self, seed: u64) -> Setup {
        Setup { options: self.options.clone(), seed: Seed(seed), ..Setup::new(self.servers, 0) }
    }

    /// Formats a parameter's value in the syntax of an experiment.
    pub(super) fn format_value(&self, parameter: TrialParameter) -> String {
        match parameter {
            TrialParameter::Servers => self.servers.to_string(),
            TrialParameter::Down => self.down.to_string(),
            // Show both ends of the range even if they are equal, as Figure 16 does.
            TrialParameter::Timeout | TrialParameter::ELECTION => {
                let TimerRange { min_us, max_us } = self.options.election;
                format!("{}-{}", ms_text(min_us), ms_text(max_us))
            }
            TrialParameter::Timers => if self.has_fresh_timers { "fresh" } else { "running" }.into(),
            TrialParameter::Logs => if self.has_uneven_logs { "uneven" } else { "even" }.into(),
            TrialParameter::Limit => ms_text(self.limit_us),
            TrialParameter::Fault => {
                list_faults().find(|(_, it)| *it == self.fault).map_or("", |(name, _)| name).into()
            }
            TrialParameter::Every => ms_text(self.every_us),
            TrialParameter::For => ms_text(self.for_us),
            TrialParameter::Within => ms_text(self.within_us),
            TrialParameter::Duration => ms_text(self.duration_us),
            TrialParameter::RunOption(_) => {
                parameter.option_spec().map(|row| row.get(&self.options)).unwrap_or_default()
            }
        }
    }

    /// Describes a parameter's value briefly enough to label a curve.
    pub(super) fn curve_label(&self, parameter: TrialParameter) -> LocalizedText {
        let value = self.format_value(parameter).replace('-', "–");
        let kind = match parameter {
            TrialParameter::Servers => return say!("measure-servers", servers = u32::from(self.servers)),
            TrialParameter::Down | TrialParameter::Timers | TrialParameter::Logs | TrialParameter::Fault => {
                parameter.name()
            }
            TrialParameter::Timeout
            | TrialParameter::Limit
            | TrialParameter::Every
            | TrialParameter::For
            | TrialParameter::Within
            | TrialParameter::Duration => "time",
            TrialParameter::RunOption(_) => match parameter.option_spec().map(|row| row.field) {
                Some(OptionFieldAccessor::Time(_) | OptionFieldAccessor::Range(_)) => "time",
                Some(OptionFieldAccessor::Share(_)) => "share",
                Some(OptionFieldAccessor::Flag(_)) => "flag",
                _ => "other",
            },
        };
        say!("measure-label", kind, name = parameter.describe(), value)
    }

    /// Returns whether a measured write can get lost, so that its time depends on when the client retries.
    pub(super) fn can_lose_writes(&self) -> bool {
        let has_loss = self.options.link.loss_ppm > 0;
        match self.metric {
            TrialMetric::Failover => false,
            TrialMetric::Commit => has_loss,
            TrialMetric::Availability => has_loss || self.fault.is_some(),
        }
    }

    /// The parameters that are worth naming below a plot: the main ones, and all that differ from their defaults.
    pub(super) fn list_notable(&self) -> Vec<TrialParameter> {
        let mut notable = vec![
            TrialParameter::Servers,
            TrialParameter::ELECTION,
            TrialParameter::LATENCY,
            TrialParameter::FSYNC,
        ];
        if self.metric == TrialMetric::Availability {
            notable.push(TrialParameter::Fault);
            if self.fault.is_some() {
                notable.extend([TrialParameter::Every, TrialParameter::For]);
            }
        }

        let defaults = TrialSetting::new(self.metric);
        for parameter in TrialParameter::all() {
            let is_changed = match parameter {
                TrialParameter::HEARTBEAT => self.is_heartbeat_set,
                // The election timeout is listed already, and the deadline is in the title.
                TrialParameter::Timeout | TrialParameter::Within => false,
                _ => self.format_value(parameter) != defaults.format_value(parameter),
            };
            if is_changed && !notable.contains(&parameter) {
                notable.push(parameter);
            }
        }
        notable
    }
}

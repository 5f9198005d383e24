//! The parameter values of one setting of an experiment. Together with a seed they determine a trial.

use super::parameter::{TrialParameter, parse_server};
use super::presets::preset_names;
use crate::metric::TrialMetric;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_raft::{ServerId, TimerRange};
use wavetank_sim::options::number_parsing_and_formatting::{ms, ms_text, range, whole};
use wavetank_sim::options::presets::{list_names, preset};
use wavetank_sim::sites::{SiteLayout, site_letter};
use wavetank_sim::{Action, Bootstrap, LinkPreset, SPAN_US_MAX, ScheduledFaultKind, Seed, Setup, SimOptions};

/// One setting of an experiment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialSetting {
    pub(crate) metric: TrialMetric,
    pub(crate) preset: Option<&'static str>,
    pub(crate) servers: u8,
    pub(crate) options: SimOptions,
    pub(crate) sites: Option<SiteLayout>,
    /// The values of single links and disks, and of the clients' links.
    pub(crate) overrides: Vec<(TrialParameter, String)>,
    /// The actions that set up the sites and the overrides. They are kept, since every trial needs them.
    pub(crate) preparation: Vec<Action>,
    /// Whether the cluster could have elected the leader that a trial appoints. Finding out takes several runs.
    pub(crate) can_elect: bool,
    pub(crate) leader: Option<FirstLeader>,
    pub(crate) down: DownServers,
    /// Whether a failover begins without a leader, with all timers started at once.
    pub(crate) has_fresh_timers: bool,
    pub(crate) has_uneven_logs: bool,
    /// Whether the timed write also has to open the client's session.
    pub(crate) times_session: bool,
    /// How long the cluster runs before the timed write, so that the leader learns where the logs agree.
    pub(crate) warm_up_us: u64,
    pub(crate) limit_us: u64,
    pub(crate) fault: Option<TrialFault>,
    /// The index of the site that the fault hits.
    pub(crate) fault_site: usize,
    pub(crate) every_us: u64,
    pub(crate) for_us: u64,
    pub(crate) within_us: u64,
    pub(crate) duration_us: u64,
}

/// The server that leads when a trial begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum FirstLeader {
    Server(ServerId),
    /// The first server of the site with this index.
    InSite(usize),
}

/// The servers that are down, including the leader that crashes in a failover.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DownServers {
    Count(u8),
    /// All servers of the site with this index.
    Site(usize),
}

/// The recurring fault of an availability trial.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TrialFault {
    Scheduled(ScheduledFaultKind),
    CrashSite,
    CutSite,
}

pub(crate) fn list_faults() -> impl Iterator<Item = (&'static str, Option<TrialFault>)> {
    let plain = ScheduledFaultKind::PLAIN.map(|fault| (fault.name(), fault));
    let links = LinkPreset::ALL.map(|preset| (preset.name(), ScheduledFaultKind::Links(preset)));
    let scheduled = plain.into_iter().chain(links).map(|(name, it)| (name, Some(TrialFault::Scheduled(it))));
    let of_sites = [("crashSite", Some(TrialFault::CrashSite)), ("cutSite", Some(TrialFault::CutSite))];
    [("none", None)].into_iter().chain(scheduled).chain(of_sites)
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
    span_us.ok_or_else(|| say!("measure-enter-span", minutes = SPAN_US_MAX / 60_000_000).into())
}

fn read_count(value: &str) -> Result<u8, String> {
    u8::try_from(whole(value)?).map_err(|_| say!("panel-servers-range").into())
}

fn read_site(value: &str) -> Result<usize, String> {
    choose(value, [("A", 0), ("B", 1), ("C", 2)])
}

fn read_leader(value: &str) -> Result<FirstLeader, String> {
    let leader =
        parse_server(value).map(FirstLeader::Server).or(read_site(value).ok().map(FirstLeader::InSite));
    leader.ok_or_else(|| say!("measure-enter-leader").into())
}

fn read_down(value: &str) -> Result<DownServers, String> {
    read_site(value).map(DownServers::Site).or_else(|_| read_count(value).map(DownServers::Count))
}

/// Parses a range, or T for the range from T to 2T.
fn read_timeout(value: &str) -> Result<TimerRange, String> {
    ms(value).map(|min_us| TimerRange { min_us, max_us: 2 * min_us }).or_else(|_| range(value))
}

impl TrialSetting {
    pub(crate) fn new(metric: TrialMetric) -> TrialSetting {
        TrialSetting {
            metric,
            preset: None,
            servers: 5,
            options: SimOptions::default(),
            sites: None,
            overrides: Vec::new(),
            preparation: Vec::new(),
            can_elect: true,
            leader: None,
            down: DownServers::Count(u8::from(metric == TrialMetric::Failover)),
            has_fresh_timers: false,
            has_uneven_logs: false,
            times_session: false,
            warm_up_us: 0,
            limit_us: 10_000_000,
            fault: Some(TrialFault::Scheduled(ScheduledFaultKind::CrashLeader)),
            fault_site: 0,
            every_us: 5_000_000,
            for_us: 2_000_000,
            within_us: 500_000,
            duration_us: 20_000_000,
        }
    }

    /// Parses `typed` as the new value of a parameter.
    pub(crate) fn set(&mut self, parameter: TrialParameter, typed: &str) -> Result<(), LocalizedText> {
        self.read(parameter, typed.trim())
            .map_err(|why| say!("measure-wrong-value", name = parameter.key(), value = typed, why))
    }

    fn read(&mut self, parameter: TrialParameter, value: &str) -> Result<(), String> {
        match parameter {
            TrialParameter::Preset => self.read_preset(value)?,
            TrialParameter::Servers => self.servers = read_count(value)?,
            TrialParameter::Sites => self.sites = Some(SiteLayout::parse(value, None, self.servers)?),
            TrialParameter::RoundTrip => {
                let sites = self.sites.as_ref().ok_or_else(|| say!("measure-enter-sites"))?;
                self.sites = Some(SiteLayout::parse(&sites.sites_text(), Some(value), self.servers)?);
            }
            TrialParameter::Leader => self.leader = Some(read_leader(value)?),
            TrialParameter::Down => self.down = read_down(value)?,
            TrialParameter::Timeout => self.options.raft.election = read_timeout(value)?,
            TrialParameter::Timers => {
                self.has_fresh_timers = choose(value, [("running", false), ("fresh", true)])?
            }
            TrialParameter::Logs => {
                self.has_uneven_logs = choose(value, [("even", false), ("uneven", true)])?
            }
            TrialParameter::Limit => self.limit_us = read_span(value)?,
            TrialParameter::Fault => self.fault = choose(value, list_faults())?,
            TrialParameter::Site => self.fault_site = read_site(value)?,
            TrialParameter::Every => self.every_us = read_span(value)?,
            TrialParameter::For => self.for_us = read_span(value)?,
            TrialParameter::Within => self.within_us = read_span(value)?,
            TrialParameter::Duration => self.duration_us = read_span(value)?,
            TrialParameter::ClientLatency
            | TrialParameter::ClientLoss
            | TrialParameter::Link(..)
            | TrialParameter::Disk(_) => self.read_override(parameter, value)?,
            TrialParameter::RunOption(_) => {
                parameter.option_spec().map_or(Ok(()), |row| row.set(&mut self.options, value))?
            }
        }
        Ok(())
    }

    fn read_preset(&mut self, value: &str) -> Result<(), String> {
        if preset_names().any(|name| name.eq_ignore_ascii_case(value)) {
            return Err(say!("measure-is-experiment").into());
        }
        let name = choose(value, list_names().map(|name| (name, name)))?;
        let options = preset(name, &self.options).unwrap_or_default();
        // A trial brings its own start state, and its own actions.
        self.options = SimOptions { bootstrap: Bootstrap::Empty, paper: false, ..options };
        self.preset = Some(name);
        Ok(())
    }

    fn read_override(&mut self, parameter: TrialParameter, value: &str) -> Result<(), String> {
        let Some(row) = parameter.option_spec() else { return Ok(()) };
        let mut options = SimOptions::default();
        row.set(&mut options, value)?;
        options.check()?;
        self.overrides.push((parameter, row.get(&options)));
        Ok(())
    }

    /// Returns the options, changed by the overrides for which `applies` is true.
    pub(crate) fn apply_overrides(
        &self,
        mut options: SimOptions,
        applies: impl Fn(TrialParameter) -> bool,
    ) -> SimOptions {
        for (parameter, value) in self.overrides.iter().filter(|(parameter, _)| applies(*parameter)) {
            // `read_override` has checked the value.
            let _ = parameter.option_spec().map(|row| row.set(&mut options, value));
        }
        options
    }

    pub(crate) fn setup(&self, seed: u64) -> Setup {
        Setup { options: self.options.clone(), seed: Seed(seed), ..Setup::new(self.servers, 0) }
    }

    /// Formats a parameter's value in the syntax of an experiment. It is empty if there is none.
    pub(crate) fn format_value(&self, parameter: TrialParameter) -> String {
        match parameter {
            TrialParameter::Preset => self.preset.unwrap_or_default().into(),
            TrialParameter::Servers => self.servers.to_string(),
            TrialParameter::Sites => self.sites.as_ref().map(SiteLayout::sites_text).unwrap_or_default(),
            TrialParameter::RoundTrip => match &self.sites {
                Some(sites) if sites.groups().len() > 1 => sites.rtt_text(),
                _ => String::new(),
            },
            TrialParameter::Leader => match self.leader {
                Some(FirstLeader::Server(server)) => server.to_string(),
                Some(FirstLeader::InSite(site)) => site_letter(site).into(),
                None => String::new(),
            },
            TrialParameter::Down => match self.down {
                DownServers::Count(count) => count.to_string(),
                DownServers::Site(site) => site_letter(site).into(),
            },
            // Show both ends of the range even if they are equal, as Figure 16 does.
            TrialParameter::Timeout | TrialParameter::ELECTION => {
                let TimerRange { min_us, max_us } = self.options.raft.election;
                format!("{}-{}", ms_text(min_us), ms_text(max_us))
            }
            TrialParameter::Timers => if self.has_fresh_timers { "fresh" } else { "running" }.into(),
            TrialParameter::Logs => if self.has_uneven_logs { "uneven" } else { "even" }.into(),
            TrialParameter::Limit => ms_text(self.limit_us),
            TrialParameter::Fault => {
                list_faults().find(|(_, it)| *it == self.fault).map_or("", |(name, _)| name).into()
            }
            TrialParameter::Site => site_letter(self.fault_site).into(),
            TrialParameter::Every => ms_text(self.every_us),
            TrialParameter::For => ms_text(self.for_us),
            TrialParameter::Within => ms_text(self.within_us),
            TrialParameter::Duration => ms_text(self.duration_us),
            TrialParameter::ClientLatency
            | TrialParameter::ClientLoss
            | TrialParameter::Link(..)
            | TrialParameter::Disk(_)
            | TrialParameter::RunOption(_) => {
                let options = self.apply_overrides(self.options.clone(), |other| other == parameter);
                parameter.option_spec().map(|row| row.get(&options)).unwrap_or_default()
            }
        }
    }

    pub(crate) fn has_site_fault(&self) -> bool {
        matches!(self.fault, Some(TrialFault::CrashSite | TrialFault::CutSite))
    }
}

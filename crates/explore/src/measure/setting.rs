//! The parameter values of one setting of an experiment. Together with a seed they determine a trial.

use super::metric::Metric;
use crate::i18n::{Said, all, say};
use crate::raft::TimerRange;
use crate::sim::options::numbers::{ms, ms_text, whole};
use crate::sim::options::{self, Field, Row};
use crate::sim::{Fault, LinkPreset, Options, SPAN_US_MAX, Seed, Setup};
use crate::spelling::nearest;

/// The parameters that are no options of a run, each with the metrics that have it.
const PARAMETERS: [(&str, &[Metric]); 11] = [
    ("servers", &Metric::ALL),
    ("down", &Metric::ALL),
    ("timeout", &Metric::ALL),
    ("timers", &[Metric::Failover]),
    ("logs", &[Metric::Failover]),
    ("limit", &[Metric::Failover, Metric::Commit]),
    ("fault", &[Metric::Availability]),
    ("every", &[Metric::Availability]),
    ("for", &[Metric::Availability]),
    ("within", &[Metric::Availability]),
    ("duration", &[Metric::Availability]),
];

/// One setting of an experiment.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TrialSetting {
    pub(super) metric: Metric,
    pub(super) servers: u8,
    pub(super) options: Options,
    /// How many servers are down, including the leader that crashes in a failover.
    pub(super) down: u8,
    /// Whether a failover begins without a leader, with all timers started at once.
    pub(super) has_fresh_timers: bool,
    pub(super) has_uneven_logs: bool,
    pub(super) limit_us: u64,
    pub(super) fault: Option<Fault>,
    pub(super) every_us: u64,
    pub(super) for_us: u64,
    pub(super) within_us: u64,
    pub(super) duration_us: u64,
    /// Unless it is set, the heartbeat is half the least election timeout, as in §9.3.
    is_heartbeat_set: bool,
}

/// The usual spelling of a parameter's name.
pub(super) fn find_parameter(metric: Metric, typed: &str) -> Result<&'static str, Said> {
    let wanted = if typed == "disk" { "fsync" } else { typed };
    // A trial brings its own start state, and the paper's subset is many options at once.
    let of_runs = options::rows().map(|row| row.name).filter(|name| !["bootstrap", "paper"].contains(name));
    let names: Vec<&str> = PARAMETERS.iter().map(|(name, _)| *name).chain(of_runs).collect();
    let is_wanted = |name: &&'static str| {
        name.eq_ignore_ascii_case(wanted) || options::short(name).eq_ignore_ascii_case(wanted)
    };
    let Some(name) = names.iter().copied().find(is_wanted) else {
        let known = names.iter().copied().chain(["vary", "slider", "at", "trials", "seed"]);
        return Err(match nearest(wanted, known) {
            Some(near) => say!("measure-misspelled", name = typed, near),
            None => say!("measure-unknown", name = typed, known = all(names)),
        });
    };
    let is_of_another = PARAMETERS.iter().any(|(own, metrics)| *own == name && !metrics.contains(&metric));
    match is_of_another || (name, metric) == ("workloadEvery", Metric::Availability) {
        true => Err(say!("measure-no-effect", name, metric = metric.name())),
        false => Ok(name),
    }
}

pub(super) fn name_parameter(name: &str) -> Said {
    say!("measure-parameter", name)
}

/// Whether two parameters set the same thing.
pub(super) fn is_same_parameter(one: &str, other: &str) -> bool {
    one == other || [one, other].iter().all(|name| ["timeout", "election"].contains(name))
}

fn find_option(name: &str) -> Option<&'static Row> {
    options::rows().find(|row| row.name == name)
}

fn list_faults() -> impl Iterator<Item = (&'static str, Option<Fault>)> {
    let plain = Fault::PLAIN.into_iter().map(|fault| (fault.name(), Some(fault)));
    let links = LinkPreset::ALL.into_iter().map(|preset| (preset.name(), Some(Fault::Links(preset))));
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
    pub(super) fn new(metric: Metric) -> TrialSetting {
        let options = Options::default();
        TrialSetting {
            metric,
            servers: 5,
            options: Options { heartbeat_us: options.election.min_us / 2, ..options },
            down: u8::from(metric == Metric::Failover),
            has_fresh_timers: false,
            has_uneven_logs: false,
            limit_us: 10_000_000,
            fault: Some(Fault::CrashLeader),
            every_us: 5_000_000,
            for_us: 2_000_000,
            within_us: 500_000,
            duration_us: 20_000_000,
            is_heartbeat_set: false,
        }
    }

    /// Sets a parameter that [`find_parameter`] has named.
    pub(super) fn set(&mut self, name: &str, typed: &str) -> Result<(), Said> {
        self.read(name, typed.trim_end_matches("ms").trim())
            .map_err(|why| say!("measure-wrong-value", name, value = typed, why))?;

        self.is_heartbeat_set |= name == "heartbeat";
        if !self.is_heartbeat_set {
            self.options.heartbeat_us = self.options.election.min_us / 2;
        }
        Ok(())
    }

    fn read(&mut self, name: &str, value: &str) -> Result<(), String> {
        match name {
            "servers" => self.servers = read_count(value)?,
            "down" => self.down = read_count(value)?,
            "timeout" => {
                let min_us = ms(value)?;
                self.options.election = TimerRange { min_us, max_us: 2 * min_us };
            }
            "timers" => self.has_fresh_timers = choose(value, [("running", false), ("fresh", true)])?,
            "logs" => self.has_uneven_logs = choose(value, [("even", false), ("uneven", true)])?,
            "limit" => self.limit_us = read_span(value)?,
            "fault" => self.fault = choose(value, list_faults())?,
            "every" => self.every_us = read_span(value)?,
            "for" => self.for_us = read_span(value)?,
            "within" => self.within_us = read_span(value)?,
            "duration" => self.duration_us = read_span(value)?,
            _ => find_option(name).map_or(Ok(()), |row| row.set(&mut self.options, value))?,
        }
        Ok(())
    }

    /// Returns an error if no trial of this setting could measure anything.
    pub(super) fn check(&self) -> Result<(), Said> {
        self.setup(0).check_new().map_err(|why| say!("measure-sentence", why))?;

        let servers = u32::from(self.servers);
        let down = u32::from(self.down);
        if 2 * down >= servers {
            return Err(say!("measure-no-majority", servers, down));
        }

        let has_crash = self.metric == Metric::Failover && !self.has_fresh_timers;
        if has_crash && down == 0 {
            return Err(say!("measure-no-crash"));
        }
        if has_crash && self.options.heartbeat_us >= self.options.election.min_us {
            return Err(say!("measure-no-stable-leader"));
        }

        let first_fault_us = self.fault.map_or(0, |_| self.every_us);
        if self.metric == Metric::Availability && self.duration_us <= first_fault_us.max(self.within_us) {
            return Err(say!("measure-too-short"));
        }
        self.check_fault()
    }

    /// Rejects a fault that needs more servers. It would never occur, which would look like perfect
    /// availability.
    fn check_fault(&self) -> Result<(), Said> {
        let least = match self.fault.filter(|_| self.metric == Metric::Availability) {
            Some(Fault::Links(preset)) => preset.servers_min(),
            Some(Fault::Cut | Fault::Partition | Fault::Transfer) => 2,
            _ => 1,
        };
        if usize::from(self.servers) < least { Err(say!("measure-fault-needs", least)) } else { Ok(()) }
    }

    pub(super) fn setup(&self, seed: u64) -> Setup {
        Setup { options: self.options.clone(), seed: Seed(seed), ..Setup::new(self.servers, 0) }
    }

    /// Formats a parameter's value in the syntax of an experiment.
    pub(super) fn value(&self, name: &str) -> String {
        match name {
            "servers" => self.servers.to_string(),
            "down" => self.down.to_string(),
            // Show both ends of the range even if they are equal, as Figure 16 does.
            "timeout" | "election" => {
                let TimerRange { min_us, max_us } = self.options.election;
                format!("{}-{}", ms_text(min_us), ms_text(max_us))
            }
            "timers" => if self.has_fresh_timers { "fresh" } else { "running" }.into(),
            "logs" => if self.has_uneven_logs { "uneven" } else { "even" }.into(),
            "limit" => ms_text(self.limit_us),
            "fault" => list_faults().find(|(_, it)| *it == self.fault).map_or("", |(name, _)| name).into(),
            "every" => ms_text(self.every_us),
            "for" => ms_text(self.for_us),
            "within" => ms_text(self.within_us),
            "duration" => ms_text(self.duration_us),
            _ => find_option(name).map(|row| row.get(&self.options)).unwrap_or_default(),
        }
    }

    /// Describes a parameter's value briefly enough to label a curve.
    pub(super) fn label(&self, name: &str) -> Said {
        let value = self.value(name).replace('-', "–");
        let kind = match (name, find_option(name).map(|row| row.field)) {
            ("servers", _) => return say!("measure-servers", servers = u32::from(self.servers)),
            ("down" | "timers" | "logs" | "fault", _) => name,
            (_, Some(Field::Time(_) | Field::Range(_)) | None) => "time",
            (_, Some(Field::Share(_))) => "share",
            (_, Some(Field::Flag(_))) => "flag",
            _ => "other",
        };
        say!("measure-label", kind, name = name_parameter(name), value)
    }

    /// The parameters that are worth naming below a plot: the main ones, and all that differ from their defaults.
    pub(super) fn list_notable(&self) -> Vec<&'static str> {
        let usual = TrialSetting::new(self.metric);
        let mut names = vec!["servers", "election", "latency", "fsync"];
        if self.metric == Metric::Availability {
            names.push("fault");
            names.extend(["every", "for"].into_iter().filter(|_| self.fault.is_some()));
        }
        let others = PARAMETERS.iter().map(|(name, _)| *name).chain(options::rows().map(|row| row.name));
        let is_notable = |name: &&str| match *name {
            "heartbeat" => self.is_heartbeat_set,
            "timeout" | "within" => false,
            name => !names.contains(&name) && self.value(name) != usual.value(name),
        };
        let changed: Vec<&str> = others.filter(is_notable).collect();
        [names, changed].concat()
    }
}

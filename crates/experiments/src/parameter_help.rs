//! Describes the lines of an experiment, for `wavetank measure --help` and `docs/options.md`.
//!
//! The texts are not in the catalogue, because the page would download them and never show them.

use super::metric::TrialMetric;
use super::settings::experiment_parser::{Experiment, INTERACTIVE_TRIALS_MAX, SETTINGS_MAX, TRIALS_MAX};
use super::settings::parameter::{ALIASES, KEYWORDS, LINK_OPTIONS, TrialParameter};
use super::settings::setting_defaults::{ROUNDS_IN_LIMIT, SITE_LATENCY};
use super::settings::trial_parameters::list_faults;
use wavetank_sim::options::number_parsing_and_formatting::range_text;
use wavetank_sim::options::presets;

/// What the help says about one line of an experiment.
#[derive(Debug)]
pub struct ParameterHelp {
    /// A whole line, such as `down=2`.
    pub example: String,
    /// Empty if there is no default.
    pub default: String,
    /// What the line does, in sentences.
    pub about: String,
}

/// Describes the lines that say what an experiment compares, and with which trials.
#[must_use]
pub fn keywords() -> Vec<ParameterHelp> {
    let plain = Experiment::parse(TrialMetric::Commit.name());
    let rows = KEYWORDS.map(|name| {
        let (value, about) = describe_keyword(name);
        let default = match (name, &plain) {
            ("trials", Ok(plain)) => plain.trials().to_string(),
            ("seed", Ok(plain)) => plain.seed(0).to_string(),
            _ => String::new(),
        };
        ParameterHelp { example: format!("{name}={value}"), default, about }
    });
    rows.into()
}

/// Describes the parameters of trials, without the options that mean the same as in any run.
#[must_use]
pub fn parameters() -> Vec<ParameterHelp> {
    let of_servers = ["latency.S1-S4", "disk.S3"].into_iter().filter_map(TrialParameter::find);
    TrialParameter::all().chain(of_servers).filter_map(help_for).collect()
}

fn help_for(parameter: TrialParameter) -> Option<ParameterHelp> {
    let (value, mut about) = describe_parameter(parameter)?;
    let metrics = Vec::from_iter(TrialMetric::ALL.into_iter().filter(|metric| parameter.affects(*metric)));
    if metrics.len() < TrialMetric::ALL.len() {
        about += &format!(" Only for {}.", quote_all(metrics.iter().map(|metric| metric.name())));
    }
    for (alias, _) in ALIASES.iter().filter(|(_, name)| *name == parameter.name()) {
        about += &format!(" Also called `{alias}`.");
    }

    let example = format!("{}={value}", parameter.key());
    Some(ParameterHelp { example, default: describe_default(parameter, &metrics), about })
}

/// Returns the usual default, followed by that of each metric that has another.
fn describe_default(parameter: TrialParameter, metrics: &[TrialMetric]) -> String {
    let usual = find_default(parameter, TrialMetric::Commit).unwrap_or_default();
    let mut text = usual.clone();
    for metric in metrics {
        if let Some(value) = find_default(parameter, *metric).filter(|value| *value != usual) {
            text += &format!(" ({value} in `{}`)", metric.name());
        }
    }
    text
}

fn find_default(parameter: TrialParameter, metric: TrialMetric) -> Option<String> {
    let sites = if parameter == TrialParameter::RoundTrip { "sites=3" } else { "" };
    let experiment = Experiment::parse(&format!("{}\n{sites}", metric.name())).ok()?;
    let setting = experiment.settings().first()?;
    Some(match parameter {
        TrialParameter::Leader => setting.first_leader()?.to_string(),
        _ if parameter.is_time() => format!("{} ms", setting.format_value(parameter)),
        _ => setting.format_value(parameter),
    })
}

fn quote_all(names: impl Iterator<Item = &'static str>) -> String {
    let names = Vec::from_iter(names.map(|name| format!("`{name}`")));
    match names.split_last() {
        Some((last, others @ [_, ..])) => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

/// Returns an example of a value, and a description.
fn describe_keyword(name: &str) -> (&'static str, String) {
    match name {
        "vary" => (
            "servers=3,5",
            format!(
                "Compares up to {SETTINGS_MAX} values of a parameter, with a curve for each value. \
                 Parameters can vary together, but then have no slider: \
                 `vary=timeout/heartbeat=150/50,1000/100` compares two pairs. Name `rtt` last if its own \
                 values contain slashes."
            ),
        ),
        "slider" => (
            "election=150-{150..450}",
            "Adds a slider for the number in braces. If `vary` names the same parameter, the slider adds \
             a curve of its own. Otherwise the slider sets its parameter for every curve."
                .into(),
        ),
        "at" => ("300", "The position of the slider, which otherwise starts at its lower end.".into()),
        "trials" => (
            "200",
            format!(
                "The number of runs for each curve. The limit is {TRIALS_MAX}, or \
                 {INTERACTIVE_TRIALS_MAX} on the page and in lessons."
            ),
        ),
        "seed" => ("7", "The seed of the first trial. Each further trial takes the next number.".into()),
        "defaults" => (
            "1",
            "`defaults=1` selects the defaults and the ready-made experiments of release 0.3, in which \
             `limit` and `clientTimeout` do not adapt to the cluster. Lessons older than `format: 3` get \
             those unless they say `defaults=2`."
                .into(),
        ),
        _ => ("", String::new()),
    }
}

/// Returns an example of a value, and a description.
fn describe_parameter(parameter: TrialParameter) -> Option<(&'static str, String)> {
    Some(match parameter {
        TrialParameter::Preset => (
            "etcd",
            format!(
                "Starts from a named set of options, such as those of a real system. The names are {}.",
                quote_all(presets::list_names())
            ),
        ),
        TrialParameter::Servers => {
            ("3", "The number of servers. A value such as `sites=2+1` sets it too.".into())
        }
        TrialParameter::Sites => (
            "2+2+1",
            format!(
                "Divides the servers among the sites A, B and C, which stand for data centres. \
                 `sites=2+2+1` puts two servers in A, two in B and one in C. `latency` then applies \
                 within a site, and defaults to {} ms.",
                range_text(SITE_LATENCY)
            ),
        ),
        TrialParameter::RoundTrip => (
            "20/30/40",
            "The round-trip times between the sites A and B, A and C, and B and C. It needs `sites`.".into(),
        ),
        TrialParameter::Leader => (
            "S3",
            "The server that leads when a trial begins. `leader=B` chooses the first server of site B."
                .into(),
        ),
        TrialParameter::Down => (
            "2",
            "`down=2` starts with two followers crashed. `down=B` crashes site B. In `failover`, the \
             number includes the leader, so `down=2` crashes the leader and one follower."
                .into(),
        ),
        TrialParameter::Timeout => (
            "150-200",
            "The range of election timeouts. A single number stands for the range up to its double: \
             `timeout=500` means 500 to 1000 ms."
                .into(),
        ),
        TrialParameter::Timers => (
            "fresh",
            "With `running`, the leader crashes while the followers' election timers are running. With \
             `fresh`, a trial begins without a leader, and all timers start together."
                .into(),
        ),
        TrialParameter::Logs => (
            "uneven",
            "With `uneven`, the logs differ in length, so that some servers cannot win an election.".into(),
        ),
        TrialParameter::Limit => (
            "30s",
            format!(
                "The time after which a trial stops and counts as unfinished. In a slow cluster, the \
                 default grows to the time of {ROUNDS_IN_LIMIT} election timeouts or {ROUNDS_IN_LIMIT} \
                 writes, whichever is longer."
            ),
        ),
        TrialParameter::Fault => (
            "partition",
            format!(
                "The fault that recurs during a trial. The faults are {}. `cutSite` also turns on \
                 `checkQuorum`, unless you set that option or a `preset`.",
                quote_all(list_faults().map(|(name, _)| name))
            ),
        ),
        TrialParameter::Site => {
            ("B", "The site that `fault=crashSite` crashes, or that `fault=cutSite` cuts off.".into())
        }
        TrialParameter::Every => {
            ("10s", "The time from the start of one fault to the start of the next.".into())
        }
        TrialParameter::For => ("1s", "How long each fault lasts.".into()),
        TrialParameter::Within => (
            "200",
            "The deadline of a write. A write that is not answered within this time counts as late.".into(),
        ),
        TrialParameter::Duration => ("60s", "The simulated length of a trial.".into()),
        TrialParameter::ClientLatency => (
            "0",
            "The one-way delay between a client and any server. Unless you set it, it equals `latency`."
                .into(),
        ),
        TrialParameter::ClientLoss => (
            "5",
            "The percentage of messages between clients and servers that are lost. Unless you set it, it \
             equals `loss`."
                .into(),
        ),
        TrialParameter::Link(..) => (
            "100",
            format!(
                "Sets an option for the link between two servers. `loss.S1>S4=50` sets one for the \
                 direction from S1 to S4 only. A link has the options {}.",
                quote_all(LINK_OPTIONS.into_iter())
            ),
        ),
        TrialParameter::Disk(_) => (
            "50",
            "How long a write takes on one server's disk. `disk=50` sets the option `fsync`, for all \
             disks."
                .into(),
        ),
        TrialParameter::HEARTBEAT => (
            "50",
            "The time between heartbeats. In an experiment, it defaults to half the shortest election \
             timeout. A `preset` keeps its own heartbeat as long as that is below the shortest election \
             timeout."
                .into(),
        ),
        TrialParameter::CLIENT_TIMEOUT => (
            "300",
            "How long a client waits before it tries another server. In `commit`, the default grows to \
             twice the time of the slowest write without faults. In `availability`, the default lies \
             between a tenth and a quarter of `within`, but always exceeds the client's round trip."
                .into(),
        ),
        TrialParameter::RunOption(_) => return None,
    })
}

//! The parameters that an experiment can set or vary, and their names.

use crate::metric::TrialMetric;
use wavetank_base::i18n::{LocalizedText, all, say};
use wavetank_base::spelling::nearest;
use wavetank_raft::ServerId;
use wavetank_sim::options::{self, OptionFieldAccessor, OptionSpec};

/// The lines of an experiment that set no parameter of its trials.
pub(crate) const KEYWORDS: [&str; 6] = ["vary", "slider", "at", "trials", "seed", "defaults"];
/// Other names, and the parameters that they stand for. The last two are etcd's flags.
pub(crate) const ALIASES: [(&str, &str); 3] =
    [("disk", "fsync"), ("election-timeout", "timeout"), ("heartbeat-interval", "heartbeat")];
/// The options that can be set for a single link.
pub(crate) const LINK_OPTIONS: [&str; 4] = ["latency", "shape", "loss", "duplicate"];

/// Returns every name with which a line of an experiment may begin.
pub fn parameter_names() -> impl Iterator<Item = &'static str> {
    let names = TrialParameter::all().map(TrialParameter::name);
    names.flat_map(|name| [options::short(name), name]).chain(KEYWORDS).chain(ALIASES.map(|(alias, _)| alias))
}

/// Returns whether a name is meant for a single link or disk, as `disk.S3` is.
#[must_use]
pub fn is_link_or_disk(name: &str) -> bool {
    name.split_once('.')
        .is_some_and(|(option, _)| option == "disk" || options::rows().any(|row| row.name == option))
}

/// The link between two servers, or one direction of it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LinkSelector {
    pub(crate) from: ServerId,
    pub(crate) to: ServerId,
    pub(crate) is_one_way: bool,
}

impl LinkSelector {
    /// Parses `S1-S4`, or `S1>S4` for one direction.
    fn parse(text: &str) -> Option<LinkSelector> {
        let (from, to) = text.split_once(['-', '>'])?;
        let mut ends = [parse_server(from)?, parse_server(to)?];
        let is_one_way = text.contains('>');
        if !is_one_way && ends[0] > ends[1] {
            ends.reverse();
        }
        let [from, to] = ends;
        (from != to).then_some(LinkSelector { from, to, is_one_way })
    }

    pub(crate) fn covers(self, from: ServerId, to: ServerId) -> bool {
        (self.from, self.to) == (from, to) || !self.is_one_way && (self.to, self.from) == (from, to)
    }

    fn text(self) -> String {
        format!("{}{}{}", self.from, if self.is_one_way { '>' } else { '-' }, self.to)
    }
}

/// Parses a server's name. A bare number is none.
pub(crate) fn parse_server(text: &str) -> Option<ServerId> {
    ServerId::new(text.strip_prefix(['S', 's'])?.parse().ok()?)
}

/// A parameter of an experiment's trials.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TrialParameter {
    /// A preset of the simulator's options, such as `etcd`.
    Preset,
    /// The size of the cluster.
    Servers,
    /// Which servers share a site.
    Sites,
    /// The round trips between sites.
    RoundTrip,
    /// The server or site that leads at first.
    Leader,
    /// The number of servers that are down, or their site.
    Down,
    /// Shorthand for election timeouts from T to 2T.
    Timeout,
    /// Whether a failover starts with fresh election timers.
    Timers,
    /// Whether the logs have different lengths.
    Logs,
    /// The time after which a trial gives up.
    Limit,
    /// The recurring fault.
    Fault,
    /// The site that the fault hits.
    Site,
    /// The time between two faults.
    Every,
    /// The duration of a fault.
    For,
    /// The deadline of a write.
    Within,
    /// The duration of a trial.
    Duration,
    /// The one-way latency between a client and any server.
    ClientLatency,
    /// The share of lost messages between clients and servers.
    ClientLoss,
    /// One of [`LINK_OPTIONS`], for a single link.
    Link(&'static str, LinkSelector),
    /// The write time of one server's disk.
    Disk(ServerId),
    /// An option of the simulator, by its name in the table of options.
    RunOption(&'static str),
}

impl TrialParameter {
    pub(crate) const ELECTION: Self = Self::RunOption("election");
    pub(crate) const HEARTBEAT: Self = Self::RunOption("heartbeat");
    pub(crate) const LATENCY: Self = Self::RunOption("latency");
    pub(crate) const FSYNC: Self = Self::RunOption("fsync");
    pub(crate) const CLIENT_TIMEOUT: Self = Self::RunOption("clientTimeout");
    pub(crate) const CHECK_QUORUM: Self = Self::RunOption("checkQuorum");
    const WORKLOAD_EVERY: Self = Self::RunOption("workloadEvery");

    /// The parameters that only experiments have.
    const OWN: [Self; 18] = [
        Self::Preset,
        Self::Servers,
        Self::Sites,
        Self::RoundTrip,
        Self::Leader,
        Self::Down,
        Self::Timeout,
        Self::Timers,
        Self::Logs,
        Self::Limit,
        Self::Fault,
        Self::Site,
        Self::Every,
        Self::For,
        Self::Within,
        Self::Duration,
        Self::ClientLatency,
        Self::ClientLoss,
    ];

    /// Returns the parameters of experiments, and then the simulator's options.
    pub(crate) fn all() -> impl Iterator<Item = Self> {
        // A trial brings its own start state, and the paper's subset is many options at once.
        let of_runs =
            options::rows().map(|row| row.name).filter(|name| !["bootstrap", "paper"].contains(name));
        Self::OWN.into_iter().chain(of_runs.map(Self::RunOption))
    }

    /// Looks up a name, such as `loss` or `latency.S1-S4`.
    pub(crate) fn find(typed: &str) -> Option<Self> {
        let Some((name, servers)) = typed.split_once('.') else {
            let alias = ALIASES.iter().find(|(alias, _)| alias.eq_ignore_ascii_case(typed));
            return Self::all().find(|it| it.is_called(alias.map_or(typed, |(_, name)| name)));
        };
        match Self::find(name)? {
            Self::FSYNC => parse_server(servers).map(Self::Disk),
            Self::RunOption(name) if LINK_OPTIONS.contains(&name) => {
                Some(Self::Link(name, LinkSelector::parse(servers)?))
            }
            _ => None,
        }
    }

    /// Looks up a name that the user typed. Fails if it is unknown, or has no effect on `metric`.
    pub(crate) fn parse(metric: TrialMetric, typed: &str) -> Result<Self, LocalizedText> {
        match Self::find(typed) {
            Some(parameter) if parameter.affects(metric) => Ok(parameter),
            Some(other) => Err(say!("measure-no-effect", name = other.name(), metric = metric.name())),
            None if KEYWORDS.contains(&typed) => Err(say!("measure-cannot-vary", name = typed)),
            None if typed.contains('.') => Err(say!("measure-link-usage", name = typed)),
            None => Err(match nearest(typed, Self::all().map(Self::name).chain(KEYWORDS)) {
                Some(near) => say!("measure-misspelled", name = typed, near),
                None => {
                    let own = Self::OWN.into_iter().filter(|it| it.affects(metric)).map(Self::name);
                    say!("measure-unknown", name = typed, known = all(own))
                }
            }),
        }
    }

    /// Returns the parameter's name, without the servers of a single link or disk.
    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Preset => "preset",
            Self::Servers => "servers",
            Self::Sites => "sites",
            Self::RoundTrip => "rtt",
            Self::Leader => "leader",
            Self::Down => "down",
            Self::Timeout => "timeout",
            Self::Timers => "timers",
            Self::Logs => "logs",
            Self::Limit => "limit",
            Self::Fault => "fault",
            Self::Site => "site",
            Self::Every => "every",
            Self::For => "for",
            Self::Within => "within",
            Self::Duration => "duration",
            Self::ClientLatency => "clientLatency",
            Self::ClientLoss => "clientLoss",
            Self::Disk(_) => "disk",
            Self::Link(name, _) | Self::RunOption(name) => name,
        }
    }

    /// Returns the servers of a single link or disk, as they are written.
    pub(crate) fn format_servers(self) -> Option<String> {
        match self {
            Self::Link(_, link) => Some(link.text()),
            Self::Disk(server) => Some(server.to_string()),
            _ => None,
        }
    }

    /// Returns what precedes the `=` in the parameter's line.
    pub(crate) fn key(self) -> String {
        self.format_servers()
            .map_or_else(|| self.name().into(), |servers| format!("{}.{servers}", self.name()))
    }

    /// Returns the parameter's translated name, for titles and labels.
    pub(crate) fn describe(self) -> LocalizedText {
        self.prefix_servers(say!("measure-parameter", name = self.name()))
    }

    /// Puts the servers of a single link or disk before a text about it.
    pub(crate) fn prefix_servers(self, what: LocalizedText) -> LocalizedText {
        let Some(servers) = self.format_servers() else { return what };
        say!("measure-of-servers", servers = servers.replace('-', "–").replace('>', "→"), what)
    }

    /// Resolves the shorthand `timeout` to the option that it sets.
    pub(crate) fn canonical(self) -> Self {
        if self == Self::Timeout { Self::ELECTION } else { self }
    }

    /// Returns whether both parameters set the same value.
    pub(crate) fn is_same_as(self, other: Self) -> bool {
        self.canonical() == other.canonical()
    }

    /// Returns the option of the simulator whose values this parameter takes, if there is one.
    pub(crate) fn option_spec(self) -> Option<&'static OptionSpec> {
        let name = match self {
            Self::RunOption(name) | Self::Link(name, _) => name,
            Self::ClientLatency => "latency",
            Self::ClientLoss => "loss",
            Self::Disk(_) => "fsync",
            _ => return None,
        };
        options::rows().find(|row| row.name == name)
    }

    /// Returns whether the parameter's value consists of times.
    pub(crate) fn is_time(self) -> bool {
        let own = [
            Self::RoundTrip,
            Self::Timeout,
            Self::Limit,
            Self::Every,
            Self::For,
            Self::Within,
            Self::Duration,
        ];
        let field = self.option_spec().map(|row| row.field);
        own.contains(&self)
            || matches!(field, Some(OptionFieldAccessor::Time(_) | OptionFieldAccessor::Range(_)))
    }

    fn is_called(self, typed: &str) -> bool {
        self.name().eq_ignore_ascii_case(typed) || options::short(self.name()).eq_ignore_ascii_case(typed)
    }

    pub(crate) fn affects(self, metric: TrialMetric) -> bool {
        match self {
            Self::Timers | Self::Logs => metric == TrialMetric::Failover,
            Self::ClientLatency | Self::ClientLoss => metric != TrialMetric::Failover,
            Self::Limit | Self::WORKLOAD_EVERY => metric != TrialMetric::Availability,
            Self::Fault | Self::Site | Self::Every | Self::For | Self::Within | Self::Duration => {
                metric == TrialMetric::Availability
            }
            _ => true,
        }
    }
}

//! Turns the cluster of a run into an experiment.

use super::experiment_parser::Experiment;
use super::parameter::{LINK_OPTIONS, LinkSelector, TrialParameter};
use super::trial_parameters::TrialSetting;
use crate::metric::TrialMetric;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Rules, ServerId};
use wavetank_sim::options::number_parsing_and_formatting::range_text;
use wavetank_sim::sites::site_letter;
use wavetank_sim::{Endpoint, NetworkLinkOptions, SimOptions, World, options};

impl Experiment {
    /// Returns an experiment with a run's voters, options, links and disks, but without its logs and faults.
    /// It compares commit times by the leader's site, or without sites measures the failover.
    ///
    /// # Errors
    /// A sentence that says why this cluster can't be measured.
    pub fn from_world(world: &World) -> Result<Experiment, LocalizedText> {
        if world.rules() != Rules::ALL_ON {
            return Err(say!("measure-needs-rules"));
        }

        let voters = list_voters(world);
        let mut lines = vec!["commit".into(), format!("servers={}", voters.len())];
        lines.extend(list_options(world.options()));
        // If some servers don't vote, the voters get new numbers, and their links are listed one by one.
        let sites = if voters.len() == world.servers().len() { world.sites().cloned() } else { None };
        if let Some(sites) = &sites {
            let letters = Vec::from_iter((0..sites.groups().len()).map(|site| site_letter(site).to_string()));
            lines.push(format!("sites={}", sites.sites_text()));
            lines.push(format!("rtt={}", sites.rtt_text()));
            lines.push(format!("vary=leader={}", letters.join(",")));
        }

        let parse = |lines: &[String]| Experiment::parse(&lines.join("\n")).map_err(|error| error.what);
        lines.extend(list_links(world, &voters, &parse(&lines)?.settings()[0]));
        for (number, voter) in (1..).zip(&voters) {
            let fsync = world.server(*voter).and_then(|server| server.disk.fsync);
            lines.extend(fsync.map(|fsync| format!("disk.S{number}={}", range_text(fsync))));
        }

        let commit = parse(&lines)?;
        // Fewer than three servers have no failover.
        Ok(if sites.is_some() { commit } else { commit.with_metric(TrialMetric::Failover).unwrap_or(commit) })
    }
}

/// Returns the voters according to the most up-to-date log.
fn list_voters(world: &World) -> Vec<ServerId> {
    let nodes = world.servers().iter().rev().map(|server| &server.node);
    let latest = nodes.max_by_key(|node| (node.log().last_term(), node.log().last_index()));
    latest.into_iter().flat_map(|node| node.configuration().all_voters().iter()).collect()
}

/// Returns a line for each changed option, and for the timings, whose defaults differ in an experiment.
fn list_options(options: &SimOptions) -> impl Iterator<Item = String> {
    let timings = [TrialParameter::ELECTION, TrialParameter::HEARTBEAT, TrialParameter::LATENCY];
    TrialParameter::all().filter(|it| matches!(it, TrialParameter::RunOption(_))).filter_map(
        move |parameter| {
            let row = parameter.option_spec()?;
            let value = row.get(options);
            let is_needed = timings.contains(&parameter) || value != row.get(&SimOptions::default());
            is_needed.then(|| format!("{}={value}", row.name))
        },
    )
}

/// Returns a line for each value in which a link between voters differs from that of `setting`.
fn list_links(world: &World, voters: &[ServerId], setting: &TrialSetting) -> Vec<String> {
    let endpoint = |id: ServerId| Endpoint::Server(voters[id.slot()]);
    let mut lines = Vec::new();
    for row in options::rows().filter(|row| LINK_OPTIONS.contains(&row.name)) {
        let format = |link: NetworkLinkOptions| row.get(&SimOptions { link, ..SimOptions::default() });
        for (from, to) in setting.list_links() {
            let value = format(world.network().link(endpoint(from), endpoint(to)));
            let is_one_way = value != format(world.network().link(endpoint(to), endpoint(from)));
            if value != format(setting.link(from, to)) && (is_one_way || from < to) {
                let parameter = TrialParameter::Link(row.name, LinkSelector { from, to, is_one_way });
                lines.push(format!("{}={value}", parameter.key()));
            }
        }
    }
    lines
}

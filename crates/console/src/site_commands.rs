//! The console's commands for sites.

use super::executor::ConsoleActionExecutor;
use super::output::{ConsoleOutput, refusal_line, text};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::options::durations::split_unit;
use wavetank_sim::sites::{SiteLayout, SiteOperation, site_letter};
use wavetank_sim::{ActionRefusal, World};

/// A command about sites.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SiteCommand {
    /// Lists the sites.
    Show,
    /// The texts are read when the command runs, since their meaning depends on the cluster's size.
    Arrange {
        /// Which servers share a site.
        sites: String,
        /// The round trips between the sites.
        rtt: Option<String>,
    },
    /// Acts on the site with this index.
    Operate(SiteOperation, usize),
}

impl SiteCommand {
    pub(super) fn execute(&self, executor: &mut ConsoleActionExecutor) -> Vec<ConsoleOutput> {
        let world = executor.run.run().world();
        let result = match self {
            SiteCommand::Show => Ok(describe_sites(world)),
            SiteCommand::Arrange { sites, rtt } => arrange(executor, sites, rtt.as_deref()),
            SiteCommand::Operate(operation, site) => {
                operation.list_actions(world, *site).map(|actions| executor.perform(actions))
            }
        };
        result.unwrap_or_else(|why| vec![refusal_line(&ActionRefusal::Nonsense { why })])
    }
}

fn arrange(
    executor: &mut ConsoleActionExecutor,
    sites: &str,
    rtt: Option<&str>,
) -> Result<Vec<ConsoleOutput>, LocalizedText> {
    let world = executor.run.run().world();
    // In the commands of released lessons, a bare number means milliseconds even before one with a unit.
    let add_unit = |time: &str| if split_unit(time).1.is_empty() { format!("{time}ms") } else { time.into() };
    let rtt = rtt.map(|rtt| rtt.split('/').map(add_unit).collect::<Vec<_>>().join("/"));
    let layout = SiteLayout::parse(sites, rtt.as_deref(), world.servers().len() as u8)?;
    for action in layout.list_link_actions(world)? {
        executor.act(action).map_err(|refusal| refusal.said())?;
    }
    Ok(describe_sites(executor.run.run().world()))
}

fn describe_sites(world: &World) -> Vec<ConsoleOutput> {
    let Some(layout) = world.sites().cloned() else { return vec![text(say!("console-no-sites"))] };
    let sites = layout.groups().iter().enumerate().map(|(site, servers)| {
        say!("console-site", site = site_letter(site).to_string(), servers = *servers)
    });
    let warning = layout.warn_of_timeout(world.options().raft.election);
    sites.chain([layout.describe_round_trips()]).chain(warning).map(text).collect()
}

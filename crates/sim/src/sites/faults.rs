//! Crashes, restarts and cuts off a whole site, by ordinary actions.

use crate::action::Action;
use crate::site_layout::{list_links, site_letter};
use crate::world::World;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::ServerSet;

/// Something that is done to all servers of a site.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SiteOperation {
    /// Crashes those that are up.
    Crash,
    /// Restarts those that have crashed.
    Restart,
    /// Cuts their links to all other servers. Earlier cuts stay.
    CutOff,
}

impl SiteOperation {
    /// Returns the actions that do this to the world's site with that index.
    ///
    /// # Errors
    /// A clause without a full stop, if there is no such site or nothing would change.
    pub fn list_actions(self, world: &World, site: usize) -> Result<Vec<Action>, LocalizedText> {
        let servers = world.sites().and_then(|layout| layout.groups.get(site).copied());
        let site = site_letter(site).to_string();
        let Some(servers) = servers else { return Err(say!("sites-no-site", site)) };

        let (mut actions, why_none) = match self {
            SiteOperation::Crash => {
                (servers.iter().map(Action::crash).collect(), say!("sites-already-down", site))
            }
            SiteOperation::Restart => {
                (servers.iter().map(Action::restart).collect(), say!("sites-none-to-restart", site))
            }
            SiteOperation::CutOff => (cut_off(world, servers), say!("sites-already-cut-off", site)),
        };
        actions.retain(|action| world.check(action).is_ok());
        if actions.is_empty() { Err(why_none) } else { Ok(actions) }
    }
}

fn cut_off(world: &World, site: ServerSet) -> Vec<Action> {
    if !world.network().any_cut() {
        return vec![Action::Partition {
            groups: vec![site, world.ids().collect::<ServerSet>().minus(site)],
        }];
    }

    // A partition would replace the earlier cuts.
    let crossing = list_links(world.servers().len() as u8)
        .filter(|(from, to)| site.contains(*from) != site.contains(*to));
    crossing.map(|(from, to)| Action::Cut { from, to }).collect()
}

//! The actions that put servers into sites, and that keep their links right when something else changes.

use crate::action::Action;
use crate::options::NetworkLinkOptions;
use crate::site_layout::{SiteLayout, list_links};
use crate::world::{DynEventSink, World};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::{Rule, ServerId, ServerSet, Unobserved};

impl SiteLayout {
    /// Returns the actions that give each link this layout's latency. One site restores the default latency.
    ///
    /// # Errors
    /// A clause without a full stop, if the sites could not be read back from the links.
    pub fn list_link_actions(&self, world: &World) -> Result<Vec<Action>, LocalizedText> {
        let network = world.network();
        let mut actions = Vec::new();
        for (from, to) in list_links(world.servers().len() as u8) {
            let link = network.own_link(from, to).unwrap_or(network.default);
            let latency = self.latency(from, to).unwrap_or(network.default.latency);
            if latency != link.latency {
                actions.push(set_link(from, to, NetworkLinkOptions { latency, ..link }));
            }
        }

        let mut changed = world.clone();
        for action in &actions {
            changed
                .act(action, &mut DynEventSink::of(&mut Unobserved, &mut Vec::new()))
                .map_err(|why| why.said())?;
        }
        if self.groups.len() > 1 && changed.sites() != Some(self) {
            return Err(say!("sites-too-close"));
        }
        Ok(actions)
    }
}

/// Returns the `SetLink` actions that should follow a user's `action`, given the world before it.
///
/// A link's own settings replace the whole default. Without these actions, a new loss rate would spare the links
/// between sites, and a new server would be near to every site.
#[must_use]
pub fn list_link_updates(world: &World, action: &Action) -> Vec<Action> {
    match action {
        Action::SetOptions { options } => follow_default(world, options.link),
        Action::SetLink { from: None, to: None, link } => follow_default(world, *link),
        Action::Boot { .. } => place_new_server(world, None).unwrap_or_default(),
        Action::Wipe { server } if world.rules().is_on(Rule::FreshIdentity) => {
            place_new_server(world, Some(*server)).unwrap_or_default()
        }
        _ => Vec::new(),
    }
}

/// Gives the new default to each setting of a link that had the old one.
fn follow_default(world: &World, new: NetworkLinkOptions) -> Vec<Action> {
    let old = world.network().default;
    let mut actions = Vec::new();
    for (from, to) in list_links(world.servers().len() as u8) {
        let Some(own) = world.network().own_link(from, to) else { continue };
        let link = NetworkLinkOptions {
            latency: follow(own.latency, old.latency, new.latency),
            shape: follow(own.shape, old.shape, new.shape),
            loss_ppm: follow(own.loss_ppm, old.loss_ppm, new.loss_ppm),
            duplicate_ppm: follow(own.duplicate_ppm, old.duplicate_ppm, new.duplicate_ppm),
        };
        if link != own {
            actions.push(set_link(from, to, link));
        }
    }
    actions
}

fn follow<T: Copy + PartialEq>(own: T, old: T, new: T) -> T {
    if own == old { new } else { own }
}

/// Puts the next server into the site of the one that it replaces, or else into the smallest site.
fn place_new_server(world: &World, replaced: Option<ServerId>) -> Option<Vec<Action>> {
    let mut layout = world.sites().cloned()?;
    let new = ServerId::new(world.servers().len() as u8 + 1)?;
    let retired: ServerSet = world.servers().iter().filter(|it| it.retired).map(|it| it.node.id()).collect();
    let site = match replaced {
        Some(server) => layout.site_of(server)?,
        None => (0..layout.groups.len()).min_by_key(|site| layout.groups[*site].minus(retired).len())?,
    };
    layout.groups[site].insert(new);

    // In an experiment's run, the links within a site may differ from the default too.
    let default = world.network().default;
    let neighbours =
        list_links(world.servers().len() as u8).find(|(from, to)| layout.latency(*from, *to).is_none());
    let local = neighbours.and_then(|(from, to)| world.network().own_link(from, to)).unwrap_or(default);

    let mut actions = Vec::new();
    for other in world.ids() {
        let link =
            NetworkLinkOptions { latency: layout.latency(new, other).unwrap_or(local.latency), ..default };
        if link != default {
            actions.extend([set_link(new, other, link), set_link(other, new, link)]);
        }
    }
    Some(actions)
}

fn set_link(from: ServerId, to: ServerId, link: NetworkLinkOptions) -> Action {
    Action::SetLink { from: Some(from), to: Some(to), link }
}

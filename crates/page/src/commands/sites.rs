//! Commands for a whole site.

use super::CommandEffect::Actions;
use super::CommandLabelSource::{Computed, Fixed};
use super::{CommandButtonLocation, CommandTarget, CommandTargetKind, DEFAULTS, PageCommand};
use crate::state::run_store::RunStore;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_sim::sites::SiteOperation::{self, Crash, CutOff, Restart};
use wavetank_sim::sites::{SiteLayout, site_letter};
use wavetank_sim::{Action, World};

const SITE: PageCommand = PageCommand {
    target_kind: CommandTargetKind::Site,
    location: CommandButtonLocation::Site,
    is_quick_action: |_| true,
    ..DEFAULTS
};

/// Puts the servers into these sites. An error is a clause without a full stop.
pub fn arrange_sites(run_store: &RunStore, sites: &SiteLayout) -> Result<(), LocalizedText> {
    let actions = run_store.with_run(|run| sites.list_link_actions(run.world()))?;
    let apply = |action| super::try_dispatch(run_store, action).map(drop).map_err(|refusal| refusal.said());
    run_store.as_one_gesture(|| actions.into_iter().try_for_each(apply))
}

fn name_site(on: CommandTarget) -> String {
    if let CommandTarget::Site(site) = on { site_letter(site).into() } else { String::new() }
}

fn list_actions(
    operation: SiteOperation,
    world: &World,
    on: CommandTarget,
) -> Result<Vec<Action>, LocalizedText> {
    if let CommandTarget::Site(site) = on { operation.list_actions(world, site) } else { Ok(Vec::new()) }
}

pub const COMMANDS: &[PageCommand] = &[
    PageCommand {
        name: "crash-site",
        console_command: "kill",
        label: Computed(|_, on| say!("act-crash-site", site = name_site(on))),
        hint: Fixed(|| say!("act-crash-site-hint")),
        disabled_if: |context, on| context.with_world(|world| list_actions(Crash, world, on).err()),
        effect: Actions(|world, on| list_actions(Crash, world, on).unwrap_or_default()),
        ..SITE
    },
    PageCommand {
        name: "restart-site",
        console_command: "restart",
        label: Computed(|_, on| say!("act-restart-site", site = name_site(on))),
        hint: Fixed(|| say!("act-restart-site-hint")),
        disabled_if: |context, on| context.with_world(|world| list_actions(Restart, world, on).err()),
        effect: Actions(|world, on| list_actions(Restart, world, on).unwrap_or_default()),
        ..SITE
    },
    PageCommand {
        name: "partition-site",
        console_command: "partition",
        label: Computed(|_, on| say!("act-partition-site", site = name_site(on))),
        hint: Fixed(|| say!("act-partition-site-hint")),
        disabled_if: |context, on| context.with_world(|world| list_actions(CutOff, world, on).err()),
        effect: Actions(|world, on| list_actions(CutOff, world, on).unwrap_or_default()),
        ..SITE
    },
];

//! Lists the places in the drawer to which the palette leads: tabs, folded groups, settings and rules.

use crate::panels::drawer::option_rows::option_places;
use crate::panels::drawer::{cluster_panel, faults_panel, rules_panel, runs_panel};
use crate::state::drawer::{DrawerPlace, DrawerTab};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::Rule;

/// Returns each place with its label and further keywords.
pub fn list_places() -> Vec<(DrawerPlace, LocalizedText, String)> {
    let mut places = Vec::new();
    for tab in DrawerTab::ALL {
        places.push((
            tab.into(),
            say!("page-tab", name = tab.name()),
            say!("palette-kind", kind = "panel").into(),
        ));
    }

    let groups = cluster_panel::GROUPS.map(|name| DrawerTab::Cluster.group(name)).into_iter();
    let groups = groups.chain(faults_panel::GROUPS.map(|name| DrawerTab::Faults.group(name)));
    for place in groups.chain([DrawerTab::Runs.group(runs_panel::BRANCHES)]) {
        places.push((place, say!("panel-group", name = place.group.unwrap_or_default()), String::new()));
    }

    places.extend([
        (DrawerTab::Cluster.row("preset"), say!("panel-presets"), "preset".into()),
        (DrawerTab::Cluster.row("servers"), say!("panel-setup-servers"), say!("palette-servers").into()),
        (DrawerTab::Cluster.row("sites"), say!("panel-sites"), say!("panel-sites-keywords").into()),
        (DrawerTab::Cluster.row("seed"), say!("panel-setup-seed"), String::new()),
    ]);
    places.extend(option_places().map(|(option, place)| {
        (place, option.label(), format!("{} {}", option.name, say!("palette-setting")))
    }));
    places.extend(
        Rule::ALL
            .iter()
            .map(|&rule| (rules_panel::place_of(rule), rules_panel::label(rule), rule.name().into())),
    );
    places
}

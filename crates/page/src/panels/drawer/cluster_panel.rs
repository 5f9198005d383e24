//! The drawer's tab *Cluster*: the common settings, and folded groups with the rest.

mod new_run_settings;
mod site_settings;

use super::option_rows::{OptionRows, list_differences, summarise};
use super::state_table::StateTable;
use super::workload::WorkloadForm;
use crate::browser::hooks::clone;
use crate::commands::{self, CommandButtonLocation};
use crate::panels::membership::{self, MembershipPanel};
use crate::state::drawer::DrawerTab;
use crate::state::hooks::{use_page, use_run_store, use_view};
use crate::state::page_handle::PageHandle;
use crate::state::page_state::ServerArrangement;
use crate::state::run_store::RunStore;
use crate::widgets::fields::value_of;
use crate::widgets::html_builders::element;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::setting_rows::{folded_group, setting_row};
use new_run_settings::{ShownSetup, draw_new_run_offer, draw_seed_row, draw_servers_row};
use site_settings::SiteSettings;
use wavetank_base::i18n::say;
use wavetank_sim::SimOptions;
use wavetank_sim::options::presets::{PRESETS, preset};
use yew::prelude::*;

/// The names of the tab's folded groups, in display order.
pub const GROUPS: [&str; 7] =
    ["membership", "elections", "replication", "clients", "snapshots", "state", "picture"];

/// Returns the callback that applies edited options, or reports why they were not taken.
#[hook]
pub fn use_option_edits() -> Callback<Result<SimOptions, String>> {
    let page = use_page();
    let render = use_force_update();
    Callback::from(move |edit: Result<SimOptions, String>| {
        match edit {
            Ok(options) => new_run_settings::set_options(&page.run_store(), options),
            Err(why) => page.warn(why),
        }
        // A field or switch whose input was refused shows the value in force again.
        render.force_update();
    })
}

/// Returns the options as the drawer shows them, with a restriction that waits for the next run.
pub fn shown_options(run_store: &RunStore) -> SimOptions {
    ShownSetup::read(run_store).setup.options
}

#[component]
pub fn ClusterSettingsPanel() -> Html {
    let (page, run_store) = (use_page(), use_run_store());
    let shown = use_view(ShownSetup::read);
    let members = use_view(membership::summary);
    let has_workload = *use_view(|run_store| run_store.workload().is_some());
    let options = &shown.setup.options;
    let rows = OptionRows { page: &page, options, on_edit: use_option_edits() };

    let draw_group = |name: &'static str| {
        let place = DrawerTab::Cluster.group(name);
        let (fact, more) = match name {
            "membership" => (Some(String::clone(&members)), html! { <MembershipPanel /> }),
            "clients" => (has_workload.then(|| say!("panel-load").into()), html! { <WorkloadForm /> }),
            "state" => (Some(say!("panel-state-summary").into()), html! { <StateTable /> }),
            "picture" => (
                describe_picture(&page),
                html! { <div class="group">{ commands::draw_at(CommandButtonLocation::Picture) }</div> },
            ),
            _ => (None, Html::default()),
        };
        let summary = summarise(fact.into_iter().chain(list_differences(options, place)).collect());
        let contents = || match name {
            "membership" => html! { <>{ more.clone() }<div>{ rows.draw(place) }</div></> },
            _ => html! { <><div>{ rows.draw(place) }</div>{ more.clone() }</> },
        };
        folded_group(&page, name, say!("panel-group", name).into(), summary, &contents)
    };

    html! {
        <div class="settings">
            { draw_preset_row(&rows) }
            { draw_servers_row(&page, &shown) }
            <SiteSettings />
            <div>{ rows.draw(DrawerTab::Cluster.into()) }</div>
            { draw_seed_row(&page, &shown, rows.on_edit.reform(Err)) }
            <div aria-live="polite">{ for options.warnings().into_iter().map(|text| html! { <p key={text.clone()} class="warning">{ text }</p> }) }</div>
            <div>{ for GROUPS.map(draw_group) }</div>
            <div class="new-run">
                <div aria-live="polite">{ draw_new_run_offer(&run_store, &shown) }</div>
                // The experiment is made of the open run, which lacks the settings that are waiting.
                if shown.waiting.is_empty() { { commands::draw_at(CommandButtonLocation::Cluster) } }
            </div>
        </div>
    }
}

/// Names what the user has changed about the picture.
fn describe_picture(page: &PageHandle) -> Option<String> {
    let arrangement = page.arrangement.map(|arrangement| match arrangement {
        ServerArrangement::Ring => say!("act-ring"),
        ServerArrangement::Rows => say!("act-rows"),
    });
    let changes: Vec<String> = arrangement
        .into_iter()
        .chain(page.shows_marks.then(|| say!("act-marks")))
        .map(String::from)
        .collect();
    (!changes.is_empty()).then(|| summarise(changes))
}

/// Returns a preset's options with the network and disks of `now`, which are no part of a system's behaviour.
fn apply_preset(name: &str, now: &SimOptions) -> Option<SimOptions> {
    Some(SimOptions { link: now.link, fsync: now.fsync, ..preset(name, now)? })
}

fn draw_preset_row(rows: &OptionRows) -> Html {
    let now = rows.options.clone();
    let active = PRESETS.into_iter().find(|name| apply_preset(name, &now).as_ref() == Some(&now));
    let onchange = clone!([on_edit = rows.on_edit.clone()], move |event: Event| {
        if let Some(options) = apply_preset(&value_of(&event), &now) {
            on_edit.emit(Ok(options));
        }
    });

    let label = say!("panel-presets").to_string();
    let control = html! {
        <select class="field" name="preset" aria-label={label.clone()} {onchange}>
            <option key="custom" value="" selected={active.is_none()} hidden=true>{ say!("panel-preset-custom").into_html() }</option>
            { for PRESETS.map(|name| html! { <option key={name} value={name} selected={active == Some(name)}>{ say!("panel-preset", name).into_html() }</option> }) }
        </select>
    };
    let about =
        active.map_or_else(|| say!("panel-preset-custom-about"), |name| say!("panel-preset-hint", name));
    setting_row(rows.page, "preset", label, control, element("p", &format!("{about}{}", say!("full-stop"))))
}

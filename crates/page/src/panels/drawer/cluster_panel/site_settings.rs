//! The rows that put the servers into sites, and set the round trips between them.

use crate::commands::{self, ActionButton};
use crate::state::hooks::{use_page, use_view};
use crate::state::page_handle::PageHandle;
use crate::widgets::fields::{select_field, value_of};
use crate::widgets::html_builders::element;
use crate::widgets::setting_rows::setting_row;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_raft::Options;
use wavetank_sim::options::number_parsing_and_formatting::range_text;
use wavetank_sim::sites::{SITES_MAX, SiteLayout};
use wavetank_sim::{Action, SimOptions};
use yew::prelude::*;

/// Receives the chosen sites, or the reason why the input was not understood.
type SiteEditCallback = Callback<Result<SiteLayout, LocalizedText>>;

#[component]
pub fn SiteSettings() -> Html {
    let page = use_page();
    let view = use_view(|run_store| (run_store.sites(), run_store.server_count(), run_store.options()));
    let (sites, servers, options) = &*view;
    let on_sites = use_site_edits(say!("panel-sites"));
    let on_round_trips = use_site_edits(say!("panel-round-trips"));

    html! {
        <div>
            { draw_sites_row(&page, sites.as_ref(), *servers, on_sites) }
            <div>{ for sites.as_ref().map(|sites| draw_round_trips_row(&page, sites, *servers, &on_round_trips)) }</div>
            <div aria-live="polite">{ for sites.as_ref().and_then(|sites| draw_timeout_advice(sites, options)) }</div>
        </div>
    }
}

#[hook]
fn use_site_edits(field: LocalizedText) -> SiteEditCallback {
    let page = use_page();
    let render = use_force_update();
    Callback::from(move |edit: Result<SiteLayout, LocalizedText>| {
        if let Err(why) = edit.and_then(|sites| commands::arrange_sites(&page.run_store(), &sites)) {
            page.warn(say!("panel-unchanged", field = field.clone(), why));
        }
        // A field whose input was refused shows the value in force again.
        render.force_update();
    })
}

fn draw_sites_row(
    page: &PageHandle,
    sites: Option<&SiteLayout>,
    servers: u8,
    on_edit: SiteEditCallback,
) -> Html {
    let split = move |count: usize| SiteLayout::parse(&count.to_string(), None, servers);
    let chosen = sites.map_or(1, |sites| sites.groups().len());
    let choices = (1..=SITES_MAX).filter_map(|count| {
        let layout = if count == chosen && count > 1 { sites?.clone() } else { split(count).ok()? };
        let sizes: Vec<String> = layout.groups().iter().map(|group| group.len().to_string()).collect();
        Some((count, count, say!("panel-sites-choice", count, sizes = sizes.join("+"))))
    });

    let label = say!("panel-sites");
    let control =
        select_field("sites", label.clone(), choices, chosen, move |count| on_edit.emit(split(count)));
    setting_row(page, "sites", label.into(), control, element("p", &say!("panel-sites-about").to_string()))
}

fn draw_round_trips_row(
    page: &PageHandle,
    sites: &SiteLayout,
    servers: u8,
    on_edit: &SiteEditCallback,
) -> Html {
    let places = sites.sites_text();
    let onchange =
        on_edit.reform(move |event: Event| SiteLayout::parse(&places, Some(&value_of(&event)), servers));
    let label = say!("panel-round-trips").to_string();
    let control = html! {
        <input class="field" type="text" name="rtt" aria-label={label.clone()} value={sites.rtt_text()} {onchange} autocomplete="off" />
    };
    setting_row(page, "rtt", label, control, element("p", &say!("panel-round-trips-about").to_string()))
}

/// Warns of an election timeout that is too short for the sites, and offers a longer one.
fn draw_timeout_advice(sites: &SiteLayout, options: &SimOptions) -> Option<Html> {
    let warning = sites.warn_of_timeout(options.raft.election)?;
    let election = sites.suggest_election_timeout(options.raft.election)?;
    let action = Action::SetOptions {
        options: SimOptions { raft: Options { election, ..options.raft }, ..options.clone() }.into(),
    };
    let label = say!("panel-use-timeout", range = range_text(election)).to_string();
    Some(
        html! { <><p class="warning">{ warning.to_string() }</p><ActionButton name="raise-timeout" {action} {label} /></> },
    )
}

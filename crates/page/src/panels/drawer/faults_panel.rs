//! The drawer's tab *Faults*: loss, delay, manual mode and random faults.

mod source;

use super::cluster_panel::{shown_options, use_option_edits};
use super::fault_schedules::FaultSchedulesForm;
use super::link_failure_presets::LinkFailurePicker;
use super::option_rows::{OptionRows, list_differences, summarise};
use crate::commands::{self, CommandButtonLocation};
use crate::state::drawer::DrawerTab;
use crate::state::hooks::{use_page, use_run_store, use_view};
use crate::state::run_store::RunStore;
use crate::widgets::html_builders::element;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::setting_rows::{folded_group, setting_row, switch};
use wavetank_base::i18n::say;
use wavetank_sim::Action;
use yew::prelude::*;

/// The names of the tab's folded groups, in display order.
pub const GROUPS: [&str; 3] = ["schedules", "patterns", "network"];

#[component]
pub fn FaultsPanel() -> Html {
    let (page, run_store) = (use_page(), use_run_store());
    let options = use_view(shown_options);
    let is_manual = *use_view(RunStore::is_manual);
    let level = *use_view(source::active_preset);
    let schedules = *use_view(|run_store| run_store.schedules().len());
    let rows = OptionRows { page: &page, options: &options, on_edit: use_option_edits() };

    let manual = say!("panel-manual").to_string();
    let toggle =
        Callback::from(move |_| commands::dispatch_action(&run_store, Action::Manual { on: !is_manual }));
    let manual_switch = switch("manual", manual.clone(), is_manual, toggle);
    let manual_about = element("p", &format!("{}{}", say!("act-manual-hint"), say!("full-stop")));

    let group = |name, summary, contents: &dyn Fn() -> Html| {
        folded_group(&page, name, say!("panel-group", name).into(), summary, contents)
    };
    let network = DrawerTab::Faults.group("network");
    html! {
        <div class="settings">
            <div>{ rows.draw(DrawerTab::Faults.into()) }</div>
            { setting_row(&page, "manual", manual, manual_switch, manual_about) }
            <div class="setting" role="group" aria-labelledby="random-faults" data-row="random">
                <span id="random-faults" class="setting-name">{ say!("panel-random-faults").into_html() }</span>
                <div class="segments">{ commands::draw_at(CommandButtonLocation::FaultPresets) }</div>
                <p class="setting-about" role="status">{ say!("panel-random-faults-now", level).into_html() }</p>
            </div>
            { group("schedules", say!("panel-schedules-running", count = schedules).into(), &|| html! { <FaultSchedulesForm /> }) }
            { group("patterns", say!("panel-links-summary").into(), &|| html! { <LinkFailurePicker /> }) }
            { group("network", summarise(list_differences(&options, network)), &|| rows.draw(network)) }
        </div>
    }
}

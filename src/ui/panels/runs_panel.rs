//! The drawer's tab *Runs*: starting, opening and saving runs, this run's branches, and the saved runs.

use crate::i18n::say;
use crate::ui::commands::{self, CommandButtonLocation};
use crate::ui::panels::branches::BranchesPanel;
use crate::ui::panels::compare_branches::BranchComparisonPanel;
use crate::ui::panels::saved_runs::SavedRunsPanel;
use crate::ui::panels::violation::EarlierRunButton;
use crate::ui::state::hooks::{use_page, use_view};
use crate::ui::state::run_store::RunStore;
use crate::ui::widgets::setting_rows::folded_group;
use yew::prelude::*;

/// The name of the tab's folded group.
pub const BRANCHES: &str = "branches";

#[component]
pub fn RunsPanel() -> Html {
    let page = use_page();
    let count = *use_view(RunStore::branch_count);
    let title = say!("panel-group", name = BRANCHES).into();
    let branches = || html! { <><BranchesPanel /><BranchComparisonPanel /></> };
    html! {
        <div class="settings">
            <div class="actions run-actions">{ commands::draw_at(CommandButtonLocation::Runs) }<EarlierRunButton /></div>
            { folded_group(&page, BRANCHES, title, say!("panel-run-branches", count).into(), &branches) }
            <SavedRunsPanel />
        </div>
    }
}

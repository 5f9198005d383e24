//! The Explore screen: the cluster, a caption and a few controls. The tools open around them.

mod playback_and_cluster_controls;
mod sidebar;
mod sidebar_divider;
mod sidebar_topic_selection;
mod source;

use crate::i18n::say;
use crate::ui::panels::branches::BranchesPanel;
use crate::ui::panels::caption::CaptionPanel;
use crate::ui::panels::compare_branches::BranchComparisonPanel;
use crate::ui::panels::console::ConsolePanel;
use crate::ui::panels::details::LegendPanel;
use crate::ui::panels::event_feed::EventFeed;
use crate::ui::panels::examples::ExamplesPanel;
use crate::ui::panels::options_panel::OptionsPanel;
use crate::ui::panels::rules_panel::RulesPanel;
use crate::ui::panels::search_panel::SearchPanel;
use crate::ui::panels::state_table::StateTable;
use crate::ui::picture::client_lanes::ClientLanes;
use crate::ui::picture::cluster_and_logs::ClusterAndLogs;
use crate::ui::picture::space_time_diagram::DiagramPanel;
use crate::ui::picture::term_history::TermHistoryPanel;
use crate::ui::screens::teach::draw_course_map;
use crate::ui::state::hooks::{use_page, use_page_view};
use crate::ui::state::page_state::PageStateChange;
use crate::ui::state::sidebar_tab::SidebarTab;
use crate::ui::widgets::localized_html::IntoHtml;
use crate::ui::widgets::notices::Notices;
use crate::ui::widgets::tabs::Tabs;
use playback_and_cluster_controls::{ClusterControls, FullPlaybackControls, SimplePlaybackControls};
use sidebar::{StandalonePanel, TopicPanels};
use sidebar_divider::SidebarDivider;
use yew::prelude::*;

fn draw_tabs(selected: SidebarTab) -> Html {
    let panel = match selected {
        SidebarTab::Events => html! { <EventFeed /> },
        SidebarTab::Lessons => draw_course_map(),
        SidebarTab::Examples => html! { <ExamplesPanel /> },
        SidebarTab::Legend => html! { <LegendPanel /> },
        SidebarTab::Rules => html! { <RulesPanel /> },
        SidebarTab::Search => html! { <SearchPanel /> },
        SidebarTab::Branches => html! { <><BranchesPanel /><BranchComparisonPanel /></> },
        SidebarTab::State => html! { <StateTable /> },
        SidebarTab::Clients => html! { <ClientLanes /> },
        SidebarTab::Console => html! { <ConsolePanel /> },
        SidebarTab::Options => html! { <OptionsPanel /> },
    };
    html! { <><Tabs>{ panel }</Tabs><Notices /></> }
}

/// The Explore screen. While the tools are open, the playback controls and notices move into them.
#[component]
pub fn ExploreScreen() -> Html {
    let page = use_page();
    let (has_details, in_walkthrough) = *use_page_view(|run_store, page| {
        (sidebar_topic_selection::shows_details(run_store, page), run_store.walkthrough().is_some())
    });
    let tools = page.tools;
    let tab = page.tab;
    let diagram = page.diagram_open;
    let show_events = move |_: MouseEvent| page.dispatch(PageStateChange::Tab(SidebarTab::Events));
    html! {
        // The picture always stays visible. Explanations go beside it, or in the caption below.
        <main class={classes!("layout", tools.then_some("workbench"))} id="main">
            <div class="explore">
                <div class={classes!("scene", diagram.then_some("shared"))}>
                    <ClusterAndLogs detailed={tools || in_walkthrough} {has_details} />
                    if diagram { <DiagramPanel /> }
                </div>
                <CaptionPanel>
                    if !tools { <button type="button" class="text-button" data-do="show-story" onclick={show_events}>{ say!("page-story").into_html() }</button> }
                </CaptionPanel>
                <ClusterControls />
                if !tools {
                    <SimplePlaybackControls />
                    <Notices />
                }
            </div>
            <aside class="rail" data-stop="low" aria-label={say!("page-rail").to_string()}>
                <TopicPanels />
                if tools {
                    { draw_tabs(tab) }
                } else if !tab.is_tool() {
                    <StandalonePanel>if tab == SidebarTab::Examples { <ExamplesPanel /> } else { <LegendPanel /> }</StandalonePanel>
                }
            </aside>
            if tools { <SidebarDivider /><div class="strip"><FullPlaybackControls /><TermHistoryPanel /></div> }
        </main>
    }
}

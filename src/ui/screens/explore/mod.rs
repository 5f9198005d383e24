//! The Explore screen: the cluster, a caption and a few controls. The tools open around them.

mod divider;
mod rail;
mod source;
mod topics;
mod transport;

use crate::i18n::say;
use crate::ui::panels::branches::Branches;
use crate::ui::panels::caption::Caption;
use crate::ui::panels::compare::Compare;
use crate::ui::panels::console::Console;
use crate::ui::panels::details::Legend;
use crate::ui::panels::examples::Examples;
use crate::ui::panels::feed::Feed;
use crate::ui::panels::options_panel::OptionsPanel;
use crate::ui::panels::rules_panel::RulesPanel;
use crate::ui::panels::search_panel::SearchPanel;
use crate::ui::panels::table::StateTable;
use crate::ui::picture::cluster::Picture;
use crate::ui::picture::diagram::Diagram;
use crate::ui::picture::lanes::Lanes;
use crate::ui::picture::tape::TermTape;
use crate::ui::pieces::notices::Notices;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::pieces::tabs::Tabs;
use crate::ui::screens::teach::draw_course_map;
use crate::ui::state::context::{use_page, use_page_view};
use crate::ui::state::page_state::Change;
use crate::ui::state::sidebar_tab::SidebarTab;
use divider::RailDivider;
use rail::{Explains, List};
use transport::{Hands, Playback, Transport};
use yew::prelude::*;

fn draw_tabs(selected: SidebarTab) -> Html {
    let panel = match selected {
        SidebarTab::Events => html! { <Feed /> },
        SidebarTab::Lessons => draw_course_map(),
        SidebarTab::Examples => html! { <Examples /> },
        SidebarTab::Legend => html! { <Legend /> },
        SidebarTab::Rules => html! { <RulesPanel /> },
        SidebarTab::Search => html! { <SearchPanel /> },
        SidebarTab::Branches => html! { <><Branches /><Compare /></> },
        SidebarTab::State => html! { <StateTable /> },
        SidebarTab::Clients => html! { <Lanes /> },
        SidebarTab::Console => html! { <Console /> },
        SidebarTab::Options => html! { <OptionsPanel /> },
    };
    html! { <><Tabs>{ panel }</Tabs><Notices /></> }
}

/// The Explore screen. While the tools are open, the playback controls and notices move into them.
#[component]
pub fn ExploreScreen() -> Html {
    let page = use_page();
    let (has_details, in_walkthrough) =
        *use_page_view(|tank, page| (topics::shows_details(tank, page), tank.playback().is_some()));
    let tools = page.tools;
    let tab = page.tab;
    let diagram = page.diagram_open;
    let story = move |_: MouseEvent| page.dispatch(Change::Tab(SidebarTab::Events));
    html! {
        // The picture always stays visible. Explanations go beside it, or in the caption below.
        <main class={classes!("layout", tools.then_some("workbench"))} id="main">
            <div class="explore">
                <div class={classes!("scene", diagram.then_some("shared"))}>
                    <Picture detailed={tools || in_walkthrough} {has_details} />
                    if diagram { <Diagram /> }
                </div>
                <Caption>
                    if !tools { <button type="button" class="text-button" data-do="show-story" onclick={story}>{ say!("page-story").into_html() }</button> }
                </Caption>
                <Hands />
                if !tools {
                    <Playback />
                    <Notices />
                }
            </div>
            <aside class="rail" data-stop="low" aria-label={say!("page-rail").to_string()}>
                <Explains />
                if tools {
                    { draw_tabs(tab) }
                } else if !tab.is_tool() {
                    <List>if tab == SidebarTab::Examples { <Examples /> } else { <Legend /> }</List>
                }
            </aside>
            if tools { <RailDivider /><div class="strip"><Transport /><TermTape /></div> }
        </main>
    }
}

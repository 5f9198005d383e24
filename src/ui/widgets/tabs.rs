//! The sidebar's two rows of tabs: the groups, and the tabs of the selected group.

use super::localized_html::IntoHtml;
use crate::i18n::{LocalizedText, say};
use crate::ui::browser::dom;
use crate::ui::browser::hooks::clone;
use crate::ui::state::hooks::use_page;
use crate::ui::state::page_handle::PageHandle;
use crate::ui::state::page_state::PageStateChange;
use crate::ui::state::sidebar_tab::{SidebarTab, TabGroup};
use yew::html::ChildrenProps;
use yew::prelude::*;

#[derive(Clone)]
struct TabButton {
    name: &'static str,
    label: LocalizedText,
    opens: SidebarTab,
    is_selected: bool,
}

/// Renders the rows of tabs above its children, which are the selected tab's panel.
#[component]
pub fn Tabs(props: &ChildrenProps) -> Html {
    let page = use_page();
    let selected = page.tab.group();

    let groups = TabGroup::ALL.map(|group| TabButton {
        name: group.name(),
        label: say!("page-place", name = group.name()),
        opens: page.last_tab(group),
        is_selected: group == selected,
    });
    let mut rows = vec![draw_row(&page, say!("page-places"), "places", groups.into())];

    // A group with a single tab needs no second row. The last row labels the panel.
    let mut labelled_by = selected.name();
    if selected.tabs().len() > 1 {
        let tabs = selected.tabs().iter().map(|&tab| TabButton {
            name: tab.name(),
            label: say!("page-tab", name = tab.name()),
            opens: tab,
            is_selected: tab == page.tab,
        });
        rows.push(draw_row(&page, say!("page-panels"), "panels", tabs.collect()));
        labelled_by = page.tab.name();
    }

    html! {
        <section class="panel tabs" aria-label={say!("page-more").to_string()}>
            <h2 class="unseen">{ say!("page-place", name = selected.name()).into_html() }</h2>
            { for rows }
            // The key gives each tab its own element, so that each starts scrolled to the top.
            <div key={page.tab.name()} class="tab-panel" role="tabpanel" id="tab-panel" aria-labelledby={format!("tab-{labelled_by}")} tabindex="0">
                <div class="tab-inner">{ props.children.clone() }</div>
            </div>
        </section>
    }
}

fn draw_row(page: &PageHandle, label: LocalizedText, class: &'static str, buttons: Vec<TabButton>) -> Html {
    let selected = buttons.iter().position(|button| button.is_selected).unwrap_or(0);
    let onkeydown = clone!([page, buttons], move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => (selected + 1) % buttons.len(),
            "ArrowLeft" => (selected + buttons.len() - 1) % buttons.len(),
            _ => return,
        };
        event.prevent_default();
        page.dispatch(PageStateChange::Tab(buttons[next].opens));
        dom::focus(dom::closest(&event, ".tab-list").and_then(|list| list.children().item(next as u32)));
    });

    html! {
        <div key={class} class={classes!("tab-list", class)} role="tablist" aria-label={label.to_string()} {onkeydown}>
            { for buttons.into_iter().map(|button| draw_button(page, button)) }
        </div>
    }
}

fn draw_button(page: &PageHandle, TabButton { name, label, opens, is_selected }: TabButton) -> Html {
    let onclick = clone!([page], move |_: MouseEvent| page.dispatch(PageStateChange::Tab(opens)));
    html! {
        <button key={name} type="button" class="tab" role="tab" id={format!("tab-{name}")} aria-selected={is_selected.to_string()}
            aria-controls="tab-panel" tabindex={if is_selected { "0" } else { "-1" }} {onclick}>{ label.into_html() }</button>
    }
}

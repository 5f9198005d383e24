//! The reduced screen for presenting and embedding: the cluster, the logs, a caption and step buttons.

use crate::i18n::say;
use crate::ui::acts::{self};
use crate::ui::panels::caption::Caption;
use crate::ui::picture::cluster::Picture;
use crate::ui::pieces::notices::Notices;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::runs::address;
use crate::ui::state::context::{use_page, use_view};
use crate::ui::state::page_state::Layout;
use yew::prelude::*;

/// Renders the button that leads to the full page.
pub fn exit(layout: Layout) -> Html {
    html! {
        <span class="show-end">
            if layout == Layout::Present {
                { acts::draw_named("present") }
            } else {
                <a class="button" target="_blank" rel="noopener" href={address::unframed()}>{ say!("page-open-outside").into_html() }</a>
            }
        </span>
    }
}

/// Shows a run in presentation or embedded mode.
#[component]
pub fn Show() -> Html {
    let page = use_page();
    let walkthrough = use_view(|tank| tank.playback());
    html! {
        <>
            <main class={classes!("show", page.layout.class())} id="main">
                <Picture detailed={walkthrough.is_some()} />
                if let Some(view) = &*walkthrough {
                    <section class="caption" aria-label={say!("panel-recording").to_string()}>
                        <b class="show-title">{ &*view.title }</b>
                        <p class="caption-text" role="status">{ view.done.checked_sub(1).and_then(|last| view.marks.get(last)).map(|mark| mark.text.clone()) }</p>
                        <span class="faint">{ say!("panel-recording-step", step = view.done, steps = view.marks.len()).into_html() }</span>
                    </section>
                } else {
                    <Caption />
                }
                <nav class="show-steps" aria-label={say!("page-show").to_string()}>
                    { acts::draw_named("previous-step") }
                    { acts::draw_named("play") }
                    { acts::draw_named("next-step") }
                    { exit(page.layout) }
                </nav>
            </main>
            <Notices />
        </>
    }
}

//! The panel of examples: six questions for beginners, and then all the others by group, folded.

use crate::browser::dom;
use crate::browser::hooks::clone;
use crate::browser::scrolling::scroll_into_view;
use crate::commands::{self, CommandContext, CommandTarget};
use crate::runs::examples::{Opening, find_first, open};
use crate::state::hooks::use_page;
use crate::state::page_handle::PageHandle;
use crate::state::setup::screen_route::ScreenRoute;
use crate::widgets::fields::value_of;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::page_link::{follow_in_page, game_link};
use wavetank_base::i18n::say;
use wavetank_examples::{ExampleSource, FIRST, FirstExample, GROUPS, NamedExample};
use yew::prelude::*;

/// The names of all examples, except those that have been retold.
pub fn names() -> impl Iterator<Item = &'static str> {
    wavetank_examples::all()
        .map(|(name, _)| *name)
        .filter(|name| wavetank_examples::find_successor(name).is_none())
}

#[component]
pub fn ExamplesPanel() -> Html {
    let page = use_page();
    let filter = use_state(String::new);
    let oninput = clone!([filter], move |event: InputEvent| filter.set(value_of(&event)));
    let groups =
        Vec::from_iter(GROUPS.iter().filter_map(|(group, all)| draw_group(&page, group, all, &filter)));
    // The list unfolds below the panel's edge.
    let ontoggle = |_: Event| _ = dom::query(".more-examples[open]").inspect(scroll_into_view);
    let label = say!("panel-example-filter").to_string();
    html! {
        <div class="examples">
            <ul class="plain first-examples">{ for FIRST.iter().map(|first| draw_first(&page, first)) }</ul>
            { draw_game(&page) }{ draw_what_if(&page) }{ draw_experiments(&page) }
            <details class="more-examples" {ontoggle}>
                <summary>{ say!("panel-example-more", count = names().count() - FIRST.len()).into_html() }</summary>
                <input class="field" type="search" name="example-filter" value={(*filter).clone()} placeholder={label.clone()} aria-label={label} autocomplete="off" {oninput} />
                <p role="status">if groups.is_empty() { { say!("panel-example-none").into_html() } }</p>
                <div>{ for groups }</div>
            </details>
        </div>
    }
}

/// Draws a link that opens an example at its start.
pub fn draw_link(page: &PageHandle, name: &'static str, class: &'static str, content: Html) -> Html {
    let onclick = follow_in_page(clone!([page], move || open(&page, name, Opening::Start)));
    html! { <a {class} href={ScreenRoute::Example(name.into()).address(false)} data-example={name} {onclick}>{ content }</a> }
}

fn draw_first(page: &PageHandle, &FirstExample { name, .. }: &FirstExample) -> Html {
    let content = html! {
        <>
            { super::example_pictures::draw(name) }
            <b>{ say!("panel-example", name).into_html() }</b>
        </>
    };
    html! { <li key={name}>{ draw_link(page, name, "example", content) }</li> }
}

/// Whether an example has each of the filter's words. Without a filter, those at the top are not listed again.
fn is_listed(group: &str, (name, source): &NamedExample, filter: &str) -> bool {
    let report = match source {
        ExampleSource::BugReport(report, ..) | ExampleSource::ReportScenario(report) => report,
        _ => "",
    };
    let (title, about) = (say!("panel-example", name = *name), say!("panel-example-about", name = *name));
    let text =
        format!("{name} {title} {about} {report} {}", say!("panel-example-group", group)).to_lowercase();
    match filter.trim() {
        _ if wavetank_examples::find_successor(name).is_some() => false,
        "" => find_first(name).is_none(),
        words => words.to_lowercase().split_whitespace().all(|word| text.contains(word)),
    }
}

fn draw_group(
    page: &PageHandle,
    group: &'static str,
    all: &'static [NamedExample],
    filter: &str,
) -> Option<Html> {
    let listed = Vec::from_iter(all.iter().filter(|example| is_listed(group, example, filter)));
    (!listed.is_empty()).then(|| {
        html! {
            <section key={group}>
                <h3>{ say!("panel-example-group", group).into_html() }</h3>
                <ul class="plain">{ for listed.into_iter().map(|example| draw_other(page, example)) }</ul>
                </section>
        }
    })
}

fn draw_other(page: &PageHandle, (name, source): &'static NamedExample) -> Html {
    let report = match source {
        ExampleSource::BugReport(report, rule, _) => {
            Some((*report, say!("panel-example-rule", rule = rule.title())))
        }
        ExampleSource::ReportScenario(report) => Some((*report, say!("panel-example-correct"))),
        _ => None,
    };
    let content = html! {
        <><b>{ say!("panel-example", name = *name).into_html() }</b><span>{ say!("panel-example-about", name = *name).into_html() }</span></>
    };
    html! {
        <li key={*name}>
            { draw_link(page, name, "example", content) }
            if let Some((report, note)) = report {
                <p class="example-source">{ note }{ " " }<a href={issue_url(report)} target="_blank" rel="noopener">{ report }</a></p>
            }
        </li>
    }
}

/// Returns the URL of a GitHub issue such as `etcd-io/etcd#7331`.
fn issue_url(report: &str) -> String {
    // GitHub redirects this URL for pull requests.
    format!("https://github.com/{}", report.replace('#', "/issues/"))
}

fn draw_game(page: &PageHandle) -> Html {
    let content = html! { <><b>{ say!("game-title").into_html() }</b><span>{ say!("game-summary").into_html() }</span></> };
    game_link(page, "example", content)
}

fn draw_what_if(page: &PageHandle) -> Html {
    let page = page.clone();
    let onclick = move |_: MouseEvent| {
        let context = CommandContext { run_store: &page.run_store(), page: &page };
        commands::find_by_name("what-if").inspect(|command| command.perform(&context, CommandTarget::All));
    };
    html! {
        <button type="button" class="example" data-do="what-if" {onclick}>
            <b>{ say!("what-if").into_html() }</b><span>{ say!("what-if-about").into_html() }</span>
        </button>
    }
}

fn draw_experiments(page: &PageHandle) -> Html {
    let onclick = follow_in_page(clone!([page], move || page.show(ScreenRoute::first_experiment())));
    html! {
        <a class="example" href={ScreenRoute::first_experiment().address(false)} data-do="experiments" {onclick}>
            <b>{ say!("measure-heading").into_html() }</b><span>{ say!("measure-about").into_html() }</span>
        </a>
    }
}

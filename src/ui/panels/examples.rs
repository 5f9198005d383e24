//! The panel of example runs: the paper's figures, surprising behaviour, and bugs of real systems.

mod library;
mod picture;
mod source;

use crate::i18n::{all as all_of, say};
use crate::raft::Rule;
use crate::sim::{Action, Setup};
use crate::timeline::Start;
use crate::ui::acts;
use crate::ui::panels::{rules_panel, shorthand};
use crate::ui::pieces::notices::report;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::runs::begin;
use crate::ui::state::context::{use_page, use_tank};
use crate::ui::state::page::Page;
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::tank::{RunAuthor, Tank, Tone};
use crate::ui::words::clip;
use library::{ELECTED_US, Example, GROUPS, Opens, SEED, at_sea, figure};
use picture::use_pictures;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The names of all examples.
pub fn names() -> impl Iterator<Item = &'static str> {
    library::all().map(|(name, _)| *name)
}

/// Opens the example, or the recording of a disabled rule, that `?show=` names, at the given step.
pub fn show(tank: &Tank, name: &str, steps: usize) {
    if let Some((name, opens)) = library::all().find(|(known, _)| *known == name) {
        return open(tank, name, opens, steps);
    }

    // Some rules have a second recording, such as `replyAfterFsync.heartbeat`.
    let (rule, other) = name.split_once('.').unwrap_or((name, ""));
    match rule.parse::<Rule>() {
        Ok(rule) if other.chars().all(char::is_alphanumeric) => {
            rules_panel::show(tank, name, rules_panel::without(rule), steps);
        }
        _ => {
            let names = all_of(names());
            tank.notify(Tone::Trouble, say!("panel-example-unknown", name = clip(name, 40), names));
        }
    }
}

/// Opens an example at the given step.
fn open(tank: &Tank, name: &'static str, opens: &Opens, steps: usize) {
    tank.open_as(RunAuthor::Page, || match opens {
        Opens::Figure | Opens::Retold(_) => {
            let tank = tank.clone();
            spawn_local(async move {
                let shown = figure(name).await.and_then(|document| {
                    tank.open_as(RunAuthor::Page, || tank.open_document(&document))
                        .map_err(|error| error.to_string())
                });
                report(&tank, shown.map(|()| tank.name_example(name, steps)));
            });
        }
        Opens::Without(rule) => {
            rules_panel::show(tank, rule.name(), say!("panel-example", name).to_string(), steps);
        }
        Opens::Reported(_, _, recording) => {
            rules_panel::show(tank, recording, say!("panel-example", name).to_string(), steps);
        }
        Opens::State(text) => {
            report(tank, shorthand::open(tank, text).map(drop));
        }
        Opens::Sea(sea, every_ms) => {
            let setup = at_sea(sea, *every_ms);
            if begin::begin(tank, &Setup { seed: begin::fresh_seed(), ..setup }, Start::Empty) {
                tank.run_for(ELECTED_US);
                sea.schedules().for_each(|action| acts::act(tank, action));
                tank.play();
            }
        }
        Opens::Links(preset) => {
            if begin::begin(tank, &Setup::new(5, SEED), Start::Empty) {
                tank.run_for(ELECTED_US);
                acts::act(tank, Action::LinkPreset { preset: *preset });
                tank.play();
            }
        }
    });
}

/// Returns the URL of a GitHub issue such as `etcd-io/etcd#7331`.
fn address_of(report: &str) -> String {
    // GitHub redirects this URL for pull requests.
    format!("https://github.com/{}", report.replace('#', "/issues/"))
}

/// Lists the examples by group, each with a thumbnail.
#[component]
pub fn Examples() -> Html {
    let (tank, page) = (use_tank(), use_page());
    let pictures = use_pictures(&tank);

    let card = |(name, opens): &'static Example| {
        let tank = tank.clone();
        let onclick = move |_: MouseEvent| open(&tank, name, opens, 0);
        let source = match opens {
            Opens::Reported(report, rule, _) => {
                Some((*report, say!("panel-example-rule", rule = rule.title())))
            }
            Opens::Retold(report) => Some((*report, say!("panel-example-correct"))),
            _ => None,
        };
        html! {
            <li key={*name}>
                <button type="button" class="example" data-example={*name} {onclick}>
                    <b>{ say!("panel-example", name = *name).into_html() }</b>
                    <span>{ say!("panel-example-about", name = *name).into_html() }</span>
                    <span class="example-picture" aria-hidden="true">{ pictures.read().0.get(name).cloned() }</span>
                </button>
                if let Some((report, note)) = source {
                    <p class="example-source">{ note }{ " " }<a href={address_of(report)} target="_blank" rel="noopener">{ report }</a></p>
                }
            </li>
        }
    };

    html! {
        <div class="examples">
            { for GROUPS.iter().map(|(group, examples)| html! {
                <section key={*group}>
                    <h3>{ say!("panel-example-group", group = *group).into_html() }</h3>
                    <ul class="plain">{ for examples.iter().map(card) }</ul>
                    if *group == "paper" { { draw_experiments(&page) } }
                </section>
            }) }
        </div>
    }
}

fn draw_experiments(page: &Page) -> Html {
    let page = page.clone();
    html! {
        <button type="button" class="example" data-do="experiments" onclick={move |_: MouseEvent| page.show(Screen::first_experiment())}>
            <b>{ say!("measure-example").into_html() }</b><span>{ say!("measure-about").into_html() }</span>
        </button>
    }
}

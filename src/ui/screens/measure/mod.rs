//! The screen that runs and plots an experiment. The URL holds its state.

mod address;
mod choice;

use crate::explore::measure::{Experiment, Results, TrialRun, preset_names};
use crate::i18n::{Said, say};
use crate::ui::browser::files;
use crate::ui::browser::hooks::clone;
use crate::ui::panels::plot::{PlotPanel, use_results};
use crate::ui::panels::shorthand::close_state_note;
use crate::ui::pieces::button::page_button;
use crate::ui::pieces::link_field::copied;
use crate::ui::pieces::notices::{Notices, report};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::runs::address::with_query;
use crate::ui::state::context::use_page;
use crate::ui::state::page::Page;
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::tank::{RunAuthor, Tone};
use choice::{ExperimentForm, PresetList};
use gloo_timers::callback::Timeout;
use std::rc::Rc;
use wasm_bindgen_futures::spawn_local;
use yew::prelude::*;

/// The delay before a move of the slider is written to the URL, since browsers limit how often that may
/// change.
const ADDRESS_DELAY_MS: u32 = 300;

#[component]
pub fn MeasureScreen() -> Html {
    let page = use_page();
    let text = if let Screen::Measure(query) = &page.screen { address::read(query) } else { String::new() };
    let opened = use_memo(text.clone(), |text| Experiment::parse_interactive(text).map(Rc::new));

    // The experiment after a move of the slider that is not in the URL yet, with the number of its
    // navigation.
    let moved = use_state(|| None::<(u32, Rc<Experiment>)>);
    let ahead = moved.as_ref().filter(|(navigation, _)| *navigation == page.navigations);
    let experiment = ahead.map(|(_, it)| Rc::clone(it)).or_else(|| (*opened).clone().ok());
    use_effect_with(
        ahead.cloned(),
        clone!([page], move |ahead| {
            let follow =
                |(_, it): (u32, Rc<Experiment>)| Timeout::new(ADDRESS_DELAY_MS, move || replace(&page, &it));
            let timer = ahead.clone().map(follow);
            move || drop(timer)
        }),
    );

    let results = use_results(experiment.clone());
    let on_slide = Callback::from(clone!([experiment, navigation = page.navigations], move |at: String| {
        let slid = experiment.as_ref().and_then(|it| it.with_slider_at(&at).ok());
        moved.set(slid.map(|it| (navigation, Rc::new(it))));
    }));
    let on_open = Callback::from(clone!([page, experiment], move |(run, point)| {
        experiment.iter().for_each(|it| replace(&page, it));
        open_run(&page, &run, point);
    }));

    let unchanged = experiment.as_ref().filter(|it| it.parameters().all(|(key, _)| key == "at"));
    let preset = unchanged.and_then(|it| preset_names().find(|name| *name == it.name()));
    let failure = (*opened).as_ref().err().map(ToString::to_string);
    let text = experiment.as_ref().map_or(text, |it| it.expanded());
    html! {
        <main class="course-screen measure-screen" id="main">
            <header>
                <h2>{ say!("measure-heading").into_html() }</h2>
                <PresetList chosen={preset.unwrap_or_default()} />
            </header>
            if let Some(results) = &results {
                <PlotPanel results={Rc::clone(results)} {on_slide} {on_open} />
                { draw_exports(&page, results) }
            }
            <ExperimentForm {text} {failure} />
            <Notices />
        </main>
    }
}

/// Writes an experiment to the current entry of the browser's history, unless the user has left this screen.
fn replace(page: &Page, experiment: &Experiment) {
    let screen = address::screen_of(experiment);
    if matches!(page.latest().screen, Screen::Measure(_)) && page.addressed_screen() != screen {
        page.set_address(&screen, false);
        page.show(screen);
    }
}

fn open_run(page: &Page, run: &TrialRun, point: Said) {
    let tank = page.enter_explore();
    let opened = tank.open_as(RunAuthor::Page, || tank.open_document(&run.to_document(&point.to_string())));
    // Hide the note about the start state, which is irrelevant to a trial.
    close_state_note(&tank);
    report(&tank, opened.map(|()| tank.notify(Tone::Sender, say!("measure-opened", point))));
}

fn draw_exports(page: &Page, results: &Rc<Results>) -> Html {
    let save = |name, format: &'static str, kind: &'static str, write: fn(&Results) -> String| {
        let results = Rc::clone(results);
        page_button(page, name, say!("measure-save", format), "small", move |page| {
            let file = format!("wavetank-{}.{}", results.experiment().name(), format.to_ascii_lowercase());
            if files::offer_as(&write(&results).into(), kind, &file).is_err() {
                page.warn(say!("measure-not-saved"));
            }
        })
    };
    let copy = clone!([results], move |page: &Page| {
        replace(page, results.experiment());
        let link = with_query(&address::screen_of(results.experiment()).address(false));
        spawn_local(clone!([page], async move {
            let outcome = if copied(&link).await { say!("panel-copied") } else { say!("measure-not-copied") };
            page.tank().notify(Tone::Note, outcome);
        }));
    });

    html! {
        <p class="measure-exports">
            { page_button(page, "plot-link", say!("measure-copy"), "small", copy) }
            { save("plot-svg", "SVG", "image/svg+xml", Results::to_svg) }
            { save("plot-csv", "CSV", "text/csv", Results::to_csv) }
        </p>
    }
}

//! All lessons: what they are about, how long they take, and how far one is.

use super::pairs::{self, Pair};
use super::shelf::OwnLessons;
use super::{desk, load, progress, study};
use crate::check::Property;
use crate::i18n::{Arg, Said, say};
use crate::learn::record::RECORD_MAX;
use crate::ui::browser::files;
use crate::ui::browser::language::Language;
use crate::ui::panels::rules_panel::{self, Row as Broken};
use crate::ui::pieces::context::{use_tank, use_view};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::{Tank, Tone};
use serde::Deserialize;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::spawn_local;
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// A row of the index, which a test holds against the lessons.
#[derive(Clone, Debug, PartialEq, Deserialize)]
struct Row {
    /// The file, without its ending.
    lesson: String,
    /// The part of the course that it belongs to.
    group: String,
    title: String,
    minutes: u32,
    source: String,
    /// Of a challenge: the fewest gestures.
    par: Option<u32>,
}

/// What the panel lists: lessons, and experiments. An index is fetched once for each language.
#[derive(Clone, Debug, Default, PartialEq)]
struct Index {
    language: &'static str,
    lessons: Vec<Row>,
    experiments: Rc<Vec<Broken>>,
    pairs: Vec<Pair>,
}

thread_local! {
    /// A panel that is not in sight does not exist.
    static KNOWN: RefCell<Rc<Index>> = RefCell::default();
}

async fn rows() -> Result<Vec<Row>, String> {
    let lessons = serde_json::from_str(&load::file("index.json").await?);
    lessons.map_err(|why| say!("learn-list-unreadable", why = why.to_string()).to_string())
}

/// Opens the first lesson of the course that is not done, where it was left. After the last one, the course begins again.
pub fn continue_course(tank: &Tank) {
    let tank = tank.clone();
    spawn_local(async move {
        match rows().await {
            Ok(rows) => {
                if let Some(row) = rows.iter().find(|row| !progress::of(&row.lesson).done).or(rows.first()) {
                    desk::begin(&tank, &row.lesson);
                }
            }
            Err(sentence) => tank.notify(Tone::Trouble, sentence),
        }
    });
}

async fn index() -> Result<Rc<Index>, String> {
    let (language, lessons) = (Language::spoken().code, rows().await?);
    let index =
        Index { language, lessons, experiments: rules_panel::rows().await?, pairs: pairs::all().await? };
    let index = Rc::new(index);
    KNOWN.set(Rc::clone(&index));
    Ok(index)
}

/// The lessons.
#[component]
pub fn Lessons() -> Html {
    let tank = use_tank();
    let rows = use_state(|| KNOWN.with_borrow(Clone::clone));
    let record = use_view(|_| progress::look(Clone::clone));
    {
        let (tank, rows) = (tank.clone(), rows.clone());
        use_effect_with((), move |()| {
            if rows.language != Language::spoken().code {
                spawn_local(async move {
                    match index().await {
                        Ok(known) => rows.set(known),
                        Err(sentence) => tank.notify(Tone::Trouble, sentence),
                    }
                });
            }
        });
    }
    let card = |row: &Row| {
        let known = record.lessons.iter().find(|one| one.lesson == row.lesson);
        let state = match known {
            Some(one) if one.done => "done",
            Some(_) => "begun",
            None => "new",
        };
        let onclick = {
            let (tank, name) = (tank.clone(), row.lesson.clone());
            move |_: MouseEvent| desk::begin(&tank, &name)
        };
        let best = known.and_then(|one| one.best);
        html! {
            <li key={row.lesson.clone()}>
                <button type="button" class="example" data-lesson={row.lesson.clone()} data-state={state} {onclick}>
                    <b>{ &row.title }</b>
                    <span>{ say!("learn-about", minutes = row.minutes, source = row.source.as_str(), state).into_html() }</span>
                    if let Some(par) = row.par { <span>{ say!("learn-par", par, best = best.map_or_else(|| "none".into(), Arg::from)).into_html() }</span> }
                </button>
            </li>
        }
    };
    let mut groups: Vec<&str> = Vec::new();
    for row in &rows.lessons {
        if !groups.contains(&row.group.as_str()) {
            groups.push(&row.group);
        }
    }
    let save = {
        let tank = tank.clone();
        move |_: MouseEvent| {
            if let Err(sentence) = progress::save() {
                tank.notify(Tone::Trouble, sentence);
            }
        }
    };
    let asks = |name: &'static str, label: Said| {
        let tank = tank.clone();
        let onclick = move |_: MouseEvent| desk::begin(&tank, name);
        html! { <button type="button" class="button small" data-lesson={name} {onclick}>{ label.into_html() }</button> }
    };
    let taker = tank.clone();
    let onchange = move |event: Event| {
        let input = event.target().and_then(|target| target.dyn_into::<HtmlInputElement>().ok());
        let Some(input) = input else { return };
        let file = input.files().and_then(|files| files.item(0));
        input.set_value("");
        let Some(file) = file else { return };
        let tank = taker.clone();
        spawn_local(async move {
            match files::text(&file, RECORD_MAX).await.and_then(|text| progress::load(&text)) {
                Ok(()) => tank.touch(),
                Err(sentence) => tank.notify(Tone::Trouble, sentence),
            }
        });
    };
    html! {
        <div class="examples">
            { for groups.into_iter().map(|group| html! {
                <section key={group.to_owned()}>
                    <h3>{ say!("learn-group", group).into_html() }</h3>
                    <ul class="plain">{ for rows.lessons.iter().filter(|row| row.group == group).map(card) }</ul>
                    if group == "study" { { study::results(&record) } }
                </section>
            }) }
            <OwnLessons />
            <section class="laboratory">
                <h3>{ say!("quiz-title").into_html() }</h3>
                <p>{ say!("quiz-offer") }{ " " }{ asks(load::QUIZ, say!("quiz-begin")) }{ " " }{ asks(load::SORT, say!("sort-begin")) }</p>
            </section>
            { laboratory(&tank, &rows, &record) }
            if let Some(trouble) = progress::trouble() { <p class="trouble" role="status">{ trouble.into_html() }</p> }
            <p class="learn-record">
                { say!("learn-kept") }{ " " }
                <button type="button" class="button small" data-do="lessons-save" onclick={save}>{ say!("learn-save").into_html() }</button>{ " " }
                <label class="button small">{ say!("learn-load") }<input type="file" class="unseen" accept=".json,application/json" {onchange} /></label>
            </p>
        </div>
    }
}

/// The experiments, by the property that is at stake: a number for each, since the name of the rule would say too much.
fn laboratory(tank: &Tank, index: &Index, record: &progress::Record) -> Html {
    let experiment = |(n, name): (usize, String)| {
        let done = record.lessons.iter().any(|one| one.lesson == name && one.done);
        let (tank, lesson) = (tank.clone(), name.clone());
        let onclick = move |_: MouseEvent| desk::begin(&tank, &lesson);
        let label = say!("lab-number", number = n + 1, done);
        html! { <button key={name.clone()} type="button" class="button small" data-lesson={name} data-state={if done { "done" } else { "new" }} {onclick}>{ label.into_html() }</button> }
    };
    let row = |name: Said, experiments: Vec<String>| {
        (!experiments.is_empty()).then(|| {
            html! {
                <li key={name.to_string()}>
                    <b>{ name.into_html() }</b>{ " " }
                    { for experiments.into_iter().enumerate().map(experiment) }
                </li>
            }
        })
    };
    let one = |property: Property| {
        let own = index.experiments.iter().filter(|row| row.property == Some(property));
        let files = own.filter_map(|row| row.recording.as_ref());
        row(property.name(), files.map(|file| format!("{}{file}", load::LAB)).collect())
    };
    let two = |property: Property| {
        let own = index.pairs.iter().filter(|pair| pair.property == property);
        let names = own.map(|pair| format!("{}{}", load::PAIR, pair.recording)).collect();
        row(say!("lab-pairs", property = property.name()), names)
    };
    html! {
        <section class="laboratory">
            <h3>{ say!("lab-name").into_html() }</h3>
            <p>{ say!("lab-about").into_html() }</p>
            <ul class="plain">{ for Property::ALL.into_iter().filter_map(one) }{ for Property::ALL.into_iter().filter_map(two) }</ul>
        </section>
    }
}

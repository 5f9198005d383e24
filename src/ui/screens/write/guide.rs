//! The help for a stage of the course: its rules from Figure 2, its lesson, hints, and our solution.

use super::file::show_replaced;
use super::run::WriteScreen;
use super::store::number;
use crate::i18n::{Said, say};
use crate::ui::pieces::markup::{around, element, join};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::tank::Tone;
use crate::ui::work::scripts;
use wavetank_guest::{Naming, Stage};
use yew::prelude::*;

/// The lesson that teaches each stage.
const LESSONS: [&str; 7] = ["votes", "split", "majority", "repair", "commit", "disk", "figure-8"];

/// Draws a text, with the parts between backticks as code.
pub fn prose(text: &str) -> Html {
    let part =
        |(at, part): (usize, &str)| if at % 2 == 1 { element("code", part) } else { part.to_owned().into() };
    join(text.split('`').enumerate().map(part).collect())
}

/// Draws the `|`-separated items of a message, with field names spelled as in the learner's programming
/// language.
fn items(screen: &WriteScreen, list: Said) -> Vec<Html> {
    list.format_with(&Naming::of(screen.language().name)).split(" | ").map(prose).collect()
}

fn take_part(screen: &WriteScreen) {
    let language = screen.language();
    let stage = screen.store.read().stage;
    let Ok(code) = scripts::take_part(language.name, &screen.shown_code(), stage as u8) else {
        return screen.page.tank().notify(Tone::Trouble, say!("write-no-class"));
    };
    screen.code.update(|store| store.replace(language, &code));
    show_replaced(screen, language);
}

/// Draws the hints as nested collapsible sections. The first also has the button that inserts our solution.
fn hints(screen: &WriteScreen, stage: Stage) -> Html {
    let hints = items(screen, say!("course-hints", stage = number(stage)));
    let can_skip = stage != Stage::Storm;
    hints.into_iter().enumerate().rev().fold(Html::default(), |further, (at, hint)| {
        html! {
            <details>
                <summary>{ say!("write-hint", is_first = at == 0, can_skip).into_html() }</summary>
                <p>{ hint }</p>
                { further }
                if at == 0 && can_skip { <p>{ screen.button("take-part", say!("write-take-part"), take_part) }</p> }
            </details>
        }
    })
}

/// Draws the rules, the lesson link and the hints for a stage of the course.
pub fn guide(screen: &WriteScreen, stage: Stage) -> Html {
    let page = screen.page.clone();
    let onclick = move |_: MouseEvent| page.open_lesson(LESSONS[stage as usize - 1], 0);
    let rules = items(screen, say!("course-figure", stage = number(stage)));
    html! {
        <section class="write-guide" key={number(stage)}>
            <h2>{ say!("write-rules", is_last = stage == Stage::Storm).into_html() }</h2>
            { around("ul", "", join(rules.into_iter().map(|rule| around("li", "", rule)).collect())) }
            <p><button type="button" class="text-button" data-do="stage-lesson" {onclick}>{ say!("write-lesson").into_html() }</button></p>
            { hints(screen, stage) }
        </section>
    }
}

//! The rail shows one topic at a time: the one that came up last. A button leads back through the others that are still open.
//!
//! All open panels stay mounted, so they keep their state. `static/rail.css` hides them according to the rail's `data-topic`.

use crate::i18n::say;
use crate::ui::panels::{broken, learn, shorthand};
use crate::ui::pieces::context::{use_tank, use_view};
use crate::ui::pieces::page_state::{TABS, use_page};
use crate::ui::pieces::said::IntoHtml;
use crate::ui::tank::{Selected, Tank};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// Something that the rail can show. A topic whose value changes comes up again.
#[derive(Clone, Debug, PartialEq)]
pub enum Topic {
    /// The chosen tab, and how often one was asked for.
    Tab(u32),
    /// The note about the state in which the run starts.
    State(String),
    /// A lesson that is played or recorded.
    Lesson,
    /// A recording with steps, by its title.
    Walkthrough(Rc<str>),
    /// Whatever is selected.
    Details(Selected),
    /// This many violated properties.
    Violation(usize),
    /// The search for a shorter example.
    Shrink,
    /// The errors in a lesson file.
    Flaws,
}

impl Topic {
    /// Its name in the style sheet and the catalogue.
    fn name(&self) -> &'static str {
        match self {
            Topic::Tab(_) => "tab",
            Topic::State(_) => "state",
            Topic::Lesson => "lesson",
            Topic::Walkthrough(_) => "walkthrough",
            Topic::Details(_) => "details",
            Topic::Violation(_) => "violation",
            Topic::Shrink => "shrink",
            Topic::Flaws => "flaws",
        }
    }

    fn is_details(&self) -> bool {
        matches!(self, Topic::Details(_))
    }
}

/// The open topics other than the tab. Of those that come up together, the last one is shown.
pub fn open(tank: &Tank) -> Vec<Topic> {
    let lesson = learn::open_step().is_some();
    // A lesson tells the outcome of a prediction itself.
    let walkthrough = tank.playback().filter(|_| !(lesson && learn::shows_prediction(tank)));
    let violations = tank.unheeded().len();
    let topics = [
        // Lessons and walkthroughs introduce their own state.
        shorthand::state_note(tank).filter(|_| !lesson && walkthrough.is_none()).map(Topic::State),
        (lesson || learn::is_recording()).then_some(Topic::Lesson),
        walkthrough.map(|view| Topic::Walkthrough(view.title)),
        tank.selected().map(Topic::Details),
        (violations > 0).then_some(Topic::Violation(violations)),
        broken::is_shrinking().then_some(Topic::Shrink),
        learn::has_flaws().then_some(Topic::Flaws),
    ];
    topics.into_iter().flatten().collect()
}

/// Updates the topics, newest first. While the user types in the console, only what they ask for takes its place.
fn update(order: &mut Vec<Topic>, open: &[Topic], typing: bool) {
    order.retain(|topic| open.contains(topic));
    for topic in open {
        if !order.contains(topic) {
            let waits = typing && !order.is_empty() && !matches!(topic, Topic::Tab(_) | Topic::Details(_));
            order.insert(usize::from(waits), topic.clone());
        }
    }
}

fn find(selector: &str) -> Option<Element> {
    web_sys::window()?.document()?.query_selector(selector).ok()?
}

/// Shows a topic. If that hides the focused element, the focus moves to the button that leads back to it.
fn show(topic: &Topic, back: &NodeRef) {
    let focused = find(".rail :focus-visible").and_then(|it| it.dyn_into::<HtmlElement>().ok());
    let Some(rail) = find(".rail") else { return };
    let first = !rail.has_attribute("data-topic");
    // Neither call can fail with these arguments.
    let _ = rail.set_attribute("data-topic", topic.name());
    if let Some(back) = back.cast::<HtmlElement>()
        && focused.is_some_and(|it| it.offset_parent().is_none())
    {
        let _ = back.focus();
    }
    // Scrolling makes the browser lay out the page at once.
    if !first {
        rail.set_scroll_top(0);
    }
}

/// Chooses the rail's topic, and draws the button that leads to the previous one.
#[component]
pub fn Back() -> Html {
    let (tank, page, redraw) = (use_tank(), use_page(), use_force_update());
    let (order, button) = (use_mut_ref(Vec::new), use_node_ref());
    let others = use_view(open);
    let open = [&[Topic::Tab(page.tabs_asked)], &others[..]].concat();
    update(&mut order.borrow_mut(), &open, find(".console input:focus").is_some());
    let topics = order.borrow().clone();
    {
        let button = button.clone();
        use_effect_with(topics[0].clone(), move |topic| show(topic, &button));
    }
    // Hidden details are closed, so that selecting the same thing shows them again.
    use_effect_with(topics[1..].iter().any(Topic::is_details), move |hidden| {
        if *hidden {
            tank.select(None);
        }
    });
    let name = match topics[1..].iter().find(|topic| !topic.is_details()) {
        None => return Html::default(),
        Some(Topic::Tab(_)) if page.tab == 0 => say!("page-place", name = "story"),
        Some(Topic::Tab(_)) => say!("page-tab", name = TABS[page.tab]),
        Some(topic) => say!("page-topic", name = topic.name()),
    };
    let onclick = move |_: MouseEvent| {
        order.borrow_mut().rotate_left(1);
        redraw.force_update();
    };
    html! {
        <button ref={button} type="button" class="rail-back" aria-label={say!("page-topic-back", topic = name.clone()).to_string()} {onclick}>{ name.into_html() }</button>
    }
}

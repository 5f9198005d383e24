//! The root component, which renders the open screen and dialog.

use super::drop::use_drop;
use super::palette::Palette;
use super::router::use_lesson_loader;
use crate::i18n::say;
use crate::ui::acts::{self, Scene};
use crate::ui::browser::dom;
use crate::ui::export::ExportDialog;
use crate::ui::page::header::Header;
use crate::ui::page::keys::{KeysDialog, use_keys};
use crate::ui::page::pointed::Pointed;
use crate::ui::page::show::{self, Show};
use crate::ui::page::toolbars::Toolbars;
use crate::ui::panels::examples;
use crate::ui::panels::figure2::RuleDialog;
use crate::ui::panels::glossary::GlossaryDialog;
use crate::ui::panels::lamps::PromiseDialog;
use crate::ui::panels::runs::RunsDialog;
use crate::ui::panels::setup_form::SetupDialog;
use crate::ui::panels::share::{PrintedLink, ShareDialog};
use crate::ui::panels::shorthand::use_paste;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::runs::address;
use crate::ui::screens::explore::ExploreScreen;
use crate::ui::screens::import::ForeignDialog;
use crate::ui::screens::learn::{CourseScreen, Flaws, LessonScreen};
use crate::ui::screens::measure::MeasureScreen;
use crate::ui::screens::teach::{GradesDialog, draw_course_map};
use crate::ui::screens::write::Write;
use crate::ui::state::context::use_signal;
use crate::ui::state::page::Page;
use crate::ui::state::page_state::{Layout, Open};
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::setup::url::Wanted;
use crate::ui::state::tank::{Tank, Tone};
use crate::ui::words::clip;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct AppProps {
    pub page: Page,
    /// The URL's parameters. `None` if a saved run was resumed.
    pub wanted: Option<Wanted>,
}

/// Opens the example and runs the commands that the URL names, once at startup.
#[hook]
fn use_asked(props: &AppProps, page: &Page) {
    let props = props.clone();
    let page = page.clone();
    use_effect_with((), move |()| {
        let Some(wanted) = &props.wanted else { return };
        let tank = page.tank();
        if let Some(name) = &wanted.show {
            examples::show(&tank, name, wanted.step);
        }
        if address::has_run()
            && (wanted.embed || wanted.step > 0)
            && let Err(why) = tank.tell_by_steps(wanted.step)
        {
            tank.notify(Tone::Trouble, why.to_string());
        }
        for text in &wanted.acts {
            if let Err(why) = acts::perform_named(&Scene { tank: &tank, page: &page.latest() }, text) {
                let act = clip(text, 40);
                tank.notify(Tone::Trouble, say!("page-address-act", act, why));
            }
        }
    });
}

/// Returns the language code. A change of language remounts the page, so this refocuses the language button.
#[hook]
fn use_language(page: &Page) -> &'static str {
    let code = page.language.code;
    let before = use_mut_ref(|| code);
    use_effect_with(code, move |code| {
        if before.replace(code) != *code {
            dom::focus(dom::query("[data-do=language]"));
        }
    });
    code
}

fn dialog(open: Open) -> Html {
    match open {
        Open::Setup => html! { <SetupDialog /> },
        Open::Keys => html! { <KeysDialog /> },
        Open::Export => html! { <ExportDialog /> },
        Open::Runs => html! { <RunsDialog /> },
        Open::Share => html! { <ShareDialog /> },
        Open::Glossary => html! { <GlossaryDialog /> },

        Open::Palette => html! { <Palette /> },
        Open::Rule(_) => html! { <RuleDialog /> },
        Open::Property(_) => html! { <PromiseDialog /> },
    }
}

fn draw_screen(page: &Page) -> Html {
    let is_whole = page.layout == Layout::Workbench;
    match &page.screen {
        // The lesson of the initial URL is still loading.
        Screen::Explore
            if page.navigations == 1 && page.loading.is_some() && page.addressed_screen().is_lesson() =>
        {
            html! { <main class="boot-rest" id="main" /> }
        }
        Screen::Lesson(_) => {
            html! { <LessonScreen>if !is_whole { { show::exit(page.layout) } }</LessonScreen> }
        }
        _ if !is_whole => html! { <Show /> },
        Screen::Explore | Screen::Import => html! { <ExploreScreen /> },
        Screen::Course | Screen::Teach => html! { <CourseScreen>{ draw_course_map() }</CourseScreen> },
        Screen::Write(_) => html! { <Write /> },
        Screen::Measure(_) => html! { <MeasureScreen /> },
    }
}

fn draw_dialog(page: &Page) -> Html {
    match (page.open, &page.screen) {
        (Some(open), _) => dialog(open),
        (_, Screen::Teach) => html! { <GradesDialog /> },
        (_, Screen::Import) => html! { <ForeignDialog /> },
        _ => Html::default(),
    }
}

/// The root component.
#[component]
pub fn App(props: &AppProps) -> Html {
    use_signal(props.page.changed());
    let page = props.page.latest();
    let tank = page.tank();

    use_effect_with(tank.clone(), Tank::install);
    use_keys(&page);
    use_asked(props, &page);
    use_lesson_loader(&page);
    let language = use_language(&page);
    let dropping = use_drop(&page);
    use_paste(&page);

    let is_whole = page.layout == Layout::Workbench;
    html! {
        <ContextProvider<Tank> key={format!("{language}{}", page.layout.class().unwrap_or_default())} context={tank}>
        <ContextProvider<Page> context={page.clone()}>
            if is_whole { <Header /> }
            <Flaws />
            { draw_screen(&page) }
            // An empty component remembers its next sibling until it renders again, and Yew panics if it inserts before one that
            // has gone. So the screen is followed by an element that stays, and another layout has another key.
            <div class="dialog-slot">if is_whole { { draw_dialog(&page) } }</div>
            <Pointed /><Toolbars />
            if is_whole { <PrintedLink /> }
            if dropping { <div class="drop-cover" aria-hidden="true">{ say!("page-drop").into_html() }</div> }
        </ContextProvider<Page>>
        </ContextProvider<Tank>>
    }
}

//! Starts the page with the tab's previous run, the run in the URL, or a new one.

use super::app::{App, AppProps};
use super::{js, platform, router};
use crate::i18n;
use crate::sim::Setup;
use crate::timeline::Start;
use crate::ui::browser::dom;
use crate::ui::browser::language;
use crate::ui::browser::prefs::{self, Theme};
use crate::ui::picture::cluster;
use crate::ui::runs::kept::Kept;
use crate::ui::runs::{address, begin, failure, kept};
use crate::ui::state::page::Page;
use crate::ui::state::page_state::Layout;
use crate::ui::state::setup::screen::Screen;
use crate::ui::state::setup::url::Wanted;
use crate::ui::state::tank::{Tank, Tone};
use crate::ui::work::worker;
use futures_util::future::{Either, select};
use gloo_timers::future::TimeoutFuture;

/// How long the start waits for the tab's stored run.
const STORAGE_WAIT_MS: u32 = 5000;

/// The entry point: creates the run store, and mounts the components into `#app`. In a web worker, waits for
/// jobs instead.
pub fn start() {
    // `tests/page/lib.mjs` collects these lines.
    i18n::record_with(|name| web_sys::console::debug_1(&["said ", name].concat().into()));
    if web_sys::window().is_none() {
        return worker::serve();
    }

    language::begin();
    failure::watch_for_panics();
    Theme::named(prefs::read("theme").as_deref()).apply();
    wasm_bindgen_futures::spawn_local(open(kept::session()));
}

/// Starts the page once its run is ready. After a reload, it continues the tab's run.
async fn open(session: Option<String>) {
    if let Some((tank, wanted)) = begin(session).await {
        mount(tank, wanted).await;
    }
}

/// Resumes the tab's saved run, or else creates the one in the URL. The URL's parameters are returned only
/// for a new run.
async fn begin(session: Option<String>) -> Option<(Tank, Option<Wanted>)> {
    let mut resume_error = None;
    let mut pending = None;
    if let Some(id) = session {
        match select(Box::pin(kept::resume(id)), TimeoutFuture::new(STORAGE_WAIT_MS)).await {
            Either::Left((Ok(resumed), _)) => return Some((kept::go_on(resumed)?, None)),
            Either::Left((Err(why), _)) => resume_error = Some(why),
            Either::Right(((), resuming)) => pending = Some(resuming),
        }
    }

    let wanted = begin::wanted();
    TimeoutFuture::new(0).await;
    let tank = new_run(&wanted)?;

    if let Some(why) = resume_error {
        tank.notify(Tone::Trouble, why);
    }
    if let Some(resuming) = pending {
        wasm_bindgen_futures::spawn_local(kept::restore_when_read(tank.clone(), resuming));
    }
    Some((tank, Some(wanted)))
}

/// Creates a run from the URL's setup, and then opens the run in its fragment if there is one.
fn new_run(wanted: &Wanted) -> Option<Tank> {
    let tank = match Tank::new(&wanted.setup, wanted.start.clone(), &Kept) {
        Ok(tank) => tank,
        // The URL's setup was validated, so this is unexpected. Show the error, and use the default setup.
        Err(error) => {
            let tank = Tank::new(&Setup::new(5, 1), Start::Empty, &Kept).ok()?;
            tank.notify(Tone::Trouble, error.to_string());
            tank
        }
    };

    // Pause, so that the user can inspect a typed state before it changes.
    if wanted.start != Start::Empty {
        tank.pause();
    }
    for error in &wanted.troubles {
        tank.notify(Tone::Trouble, String::from(error.clone()));
    }

    address::open(&tank);
    Some(tank)
}

/// Mounts the components into `#app`.
async fn mount(tank: Tank, wanted: Option<Wanted>) {
    // Yield to the browser, so that creating the run and the first render are separate tasks.
    TimeoutFuture::new(0).await;

    kept::install(&tank);
    let is_embedded = wanted.as_ref().is_some_and(|wanted| wanted.embed);
    let layout = if is_embedded { Layout::Embed } else { Layout::Workbench };
    let page = Page::new(platform::create(), tank.clone(), layout);

    if wanted.is_none() && page.addressed_screen() != Screen::Explore {
        // The restored run is off screen. If it has no actions, let it play when Explore opens, as on a first
        // visit.
        if let Some(note) = tank.notice().filter(|notice| notice.tone == Tone::Note) {
            tank.dismiss(note.id);
        }
        if tank.whole_recording().actions.is_empty() {
            tank.play();
        }
    }

    platform::follow_storage(&page);
    router::install(&page);
    // The page also works without `window.wavetank`.
    let _ = js::install(&page);

    let Some(root) = dom::query("#app") else { return };
    if let Ok(Some(picture)) = root.query_selector(".picture") {
        cluster::measure(&page, &picture);
    }
    root.set_inner_html("");
    yew::Renderer::<App>::with_root_and_props(root, AppProps { page, wanted }).render();
}

//! How the page starts: with the run that the tab showed, the one in the address, or a new one.

use super::app::{App, AppProps};
use super::js;
use crate::sim::Setup;
use crate::timeline::Start;
use crate::ui::browser::language::{self, Language};
use crate::ui::browser::later::wait;
use crate::ui::browser::prefs::Theme;
use crate::ui::picture::stage;
use crate::ui::runs::kept::Kept;
use crate::ui::runs::{address, begin as runs, failure, kept};
use crate::ui::tank::{Tank, Tone};
use crate::ui::work::worker;

/// Starts the page: makes the tank and mounts the components into `#app`. Where there is no page, in a
/// worker, waits for work instead.
pub fn start() {
    language::begin();
    if web_sys::window().is_none() {
        return worker::serve();
    }
    failure::watch_for_panics();
    Theme::stored().apply();
    wasm_bindgen_futures::spawn_local(open(language::wanted(), kept::session()));
}

/// Starts the page when its words are there and its run: one that was loaded again goes on with the tab's run.
async fn open(language: Option<&'static Language>, session: Option<String>) {
    let silent = match language {
        Some(language) => language::speak(language).await.err(),
        None => None,
    };
    // The first use of the browser's storage and the creation of the run take a task each.
    wait(0).await;
    let props = match session {
        Some(id) => begin(Some(kept::resume(id).await)),
        None => begin(None),
    };
    if let (Some(why), Some(props)) = (silent, &props) {
        props.tank.notify(Tone::Trouble, why);
    }
    if let Some(props) = props {
        mount(props).await;
    }
}

/// Begins the run that goes on, or else the one that the address asks for.
fn begin(resumed: Option<Result<kept::Resumed, String>>) -> Option<AppProps> {
    match resumed {
        Some(Ok(resumed)) => kept::go_on(resumed).map(|tank| AppProps { tank, wanted: None }),
        Some(Err(why)) => {
            let props = new_run()?;
            props.tank.notify(Tone::Trouble, why);
            Some(props)
        }
        None => new_run(),
    }
}

/// Begins the run that the address asks for: one that it has in it, or one of a setup.
fn new_run() -> Option<AppProps> {
    let wanted = runs::wanted();
    let tank = match Tank::new(&wanted.setup, wanted.start.clone(), &Kept) {
        Ok(tank) => tank,
        // What the address asks for was checked; if a run can't be made of it all the same, say why.
        Err(error) => {
            let tank = Tank::new(&Setup::new(5, 1), Start::Empty, &Kept).ok()?;
            tank.notify(Tone::Trouble, error.to_string());
            tank
        }
    };
    for trouble in &wanted.troubles {
        tank.notify(Tone::Trouble, String::from(trouble.clone()));
    }
    address::open(&tank);
    Some(AppProps { tank, wanted: Some(wanted) })
}

/// Mounts the components into `#app`.
async fn mount(props: AppProps) {
    let tank = props.tank.clone();
    // Creating the run and drawing the page would be one long task together.
    wait(0).await;
    tank.install();
    kept::install();
    kept::shelf::follow(&tank);
    // Without `window.wavetank` the page works all the same.
    let _ = js::install(&tank);
    let Some(root) = web_sys::window()
        .and_then(|window| window.document())
        .and_then(|document| document.get_element_by_id("app"))
    else {
        return;
    };
    stage::measure_first();
    root.set_inner_html("");
    yew::Renderer::<App>::with_root_and_props(root, props).render();
}

//! The page's export feature: pictures for slides and print, and a run as text or for other programs.
//!
//! **A picture is a copy of the page's SVG** with its computed styles inlined ([`picture`]), so there is one
//! drawing and one palette. **Text comes from a replay** in the worker, so a long run does not block the
//! page.

mod choice;
mod colour;
mod dialog;
mod fields;
pub(super) mod file;
mod handout;
mod logs;
pub mod picture;
pub mod plain;
mod writing;

pub use dialog::ExportDialog;

use crate::export;
use crate::i18n::{Arg, all, say};
use crate::timeline::Recording;
use crate::ui::browser::files;
use crate::ui::picture::diagram;
use crate::ui::state::tank::Tank;
use crate::ui::work::write::Order;
use choice::{Choice, Colours, Form, What};
use picture::{Look, Picture};
use web_sys::{Blob, Element};
use writing::Desk;
use yew::Callback;

/// Returns a picture's caption: the time, the seed, the number of servers and any disabled rules.
fn facts(tank: &Tank) -> String {
    tank.with(|run| {
        let world = run.world();
        let time = Arg::Moment(tank.view_us() as u64);
        let seed = world.setup().seed.to_string();
        let servers = world.servers().len();
        let mut off = world.rules().off().map(crate::raft::Rule::name).peekable();
        match off.peek() {
            Some(_) => say!("export-facts-rules-off", time, seed, servers, rules = all(off)).into(),
            None => say!("export-facts", time, seed, servers).into(),
        }
    })
}

/// Builds the chosen picture from its rendering in the hidden element `room`.
fn picture(tank: &Tank, choice: &Choice, room: Option<Element>) -> Result<Picture, String> {
    if choice.what == What::Diagram {
        // The page draws the diagram on a canvas, so there is no SVG to copy.
        let made = diagram::exported(tank).map(|(svg, width, height)| Picture { svg, width, height });
        return made.ok_or_else(|| say!("export-no-diagram").into());
    }

    let look = Look {
        scheme: match choice.colours {
            Colours::Screen => None,
            Colours::Light => Some("light"),
            Colours::Dark => Some("dark"),
        },
        transparent: choice.transparent,
        title: choice.title.trim().to_owned(),
        facts: if choice.facts { facts(tank) } else { String::new() },
    };

    let find = |name| room.as_ref()?.query_selector(name).ok()?;
    let names =
        [choice.what.has_stage().then_some("svg.stage"), choice.what.has_logs().then_some(".log-grid")];
    let sources: Option<Vec<Element>> = names.into_iter().flatten().map(find).collect();
    sources.and_then(|sources| picture::of(&sources, &look).ok()).ok_or_else(file::no_picture)
}

/// Returns the recording to export: up to the current moment, or the whole run.
fn recording(tank: &Tank, choice: &Choice) -> Recording {
    if choice.whole && !choice.what.is_picture() { tank.whole_recording() } else { tank.recording() }
}

/// Creates the chosen export as a blob with the media type `kind`.
async fn made(
    tank: Tank,
    choice: Choice,
    room: Option<Element>,
    kind: &'static str,
    desk: Desk,
    progress: Callback<u64>,
) -> Result<Blob, String> {
    let text = |text: &str| files::blob(&js_sys::Array::of1(&text.into()), kind).map_err(|_| file::no_room());
    let form = match choice.what {
        What::Recording => return text(&recording(&tank, &choice).to_json()),
        What::Stage | What::Logs | What::StageAndLogs | What::Diagram => {
            let picture = picture(&tank, &choice, room)?;
            return match choice.form {
                Form::Svg => text(&picture.svg),
                Form::Png(scale) => file::png(picture, scale).await,
            };
        }
        What::Told(export::Form::Words(_)) if choice.filtered => {
            export::Form::Words(crate::ui::panels::feed::filter(&tank))
        }
        What::Told(form) => form,
    };

    let order = Order { recording: recording(&tank, &choice), form };
    let blob = wasm_bindgen_futures::JsFuture::from(writing::write(order, kind, &desk, progress)).await;
    blob.map(Into::into).map_err(|why| why.as_string().unwrap_or_else(file::no_picture))
}

//! The page's export feature: pictures for slides and print, and a run as text or for other programs.
//!
//! **A picture is a copy of the page's SVG** with its computed styles inlined ([`build_picture`]), so there is one
//! drawing and one palette. **Text comes from a replay** in the worker, so a long run does not block the
//! page.

mod css_colour_to_hex;
pub mod dialog;
mod exercise_text;
pub mod form_fields;
pub mod handout;
mod logs_picture;
pub(super) mod png_and_clipboard;
pub mod settings;
pub mod standalone_svg;
pub mod svg_helpers;
mod text_export_job;

pub use dialog::ExportDialog;

use crate::browser::files;
use crate::jobs::run_export::ExportRequest;
use crate::state::run_store::RunStore;
use settings::{ExportColourScheme, ExportSettings, ExportSubject, ImageFormat};
use standalone_svg::{PictureExportOptions, StandaloneSvg};
use text_export_job::ExportJobSlot;
use wavetank_base::i18n::{LocalizedTextArgument, all, say};
use wavetank_interop::export;
use wavetank_timeline::Recording;
use web_sys::{Blob, Element};
use yew::Callback;

/// Returns a picture's caption: the time, the seed, the number of servers and any disabled rules.
fn run_caption(run_store: &RunStore) -> String {
    run_store.with_run(|run| {
        let world = run.world();
        let time = LocalizedTextArgument::Moment(run_store.playback().view_us() as u64);
        let seed = world.setup().seed.to_string();
        let servers = world.servers().len();
        let mut off = world.rules().off().map(wavetank_raft::Rule::name).peekable();
        match off.peek() {
            Some(_) => say!("export-facts-rules-off", time, seed, servers, rules = all(off)).into(),
            None => say!("export-facts", time, seed, servers).into(),
        }
    })
}

/// Builds the chosen picture from its rendering in the hidden element `room`.
fn build_picture(
    run_store: &RunStore,
    choice: &ExportSettings,
    room: Option<Element>,
) -> Result<StandaloneSvg, String> {
    let look = PictureExportOptions {
        scheme: match choice.colours {
            ExportColourScheme::Screen => None,
            ExportColourScheme::Light => Some("light"),
            ExportColourScheme::Dark => Some("dark"),
        },
        transparent: choice.transparent,
        title: choice.title.trim().to_owned(),
        subtitle: if choice.shows_run_details { run_caption(run_store) } else { String::new() },
    };

    let find = |name| room.as_ref()?.query_selector(name).ok()?;
    let names = [
        choice.subject.has_cluster_view().then_some("svg.stage"),
        choice.subject.has_logs().then_some(".log-grid"),
        (choice.subject == ExportSubject::Diagram).then_some(".figure"),
    ];
    let sources: Option<Vec<Element>> = names.into_iter().flatten().map(find).collect();
    sources
        .and_then(|sources| standalone_svg::from_elements(&sources, &look).ok())
        .ok_or_else(png_and_clipboard::picture_failed_message)
}

/// Returns the recording to export: up to the current moment, or the whole run.
pub fn recording_to_export(run_store: &RunStore, choice: &ExportSettings) -> Recording {
    if choice.includes_whole_run && !choice.subject.is_picture() {
        run_store.whole_recording()
    } else {
        run_store.recording()
    }
}

/// Returns what the worker is to write in this format.
pub fn request_text(
    run_store: &RunStore,
    choice: &ExportSettings,
    form: export::ExportFormat,
) -> ExportRequest {
    let form = match form {
        export::ExportFormat::Words(_) if choice.filtered => {
            export::ExportFormat::Words(crate::panels::event_feed::filter(run_store))
        }
        form => form,
    };
    ExportRequest { recording: recording_to_export(run_store, choice), form }
}

/// Creates the chosen export as a blob with the media type `kind`.
async fn create_blob(
    run_store: RunStore,
    choice: ExportSettings,
    room: Option<Element>,
    kind: &'static str,
    job_slot: ExportJobSlot,
    progress: Callback<u64>,
) -> Result<Blob, String> {
    let text = |text: &str| {
        files::blob_from_parts(&js_sys::Array::of1(&text.into()), kind)
            .map_err(|_| png_and_clipboard::out_of_memory_message())
    };
    let form = match choice.subject {
        ExportSubject::Recording => return text(&recording_to_export(&run_store, &choice).to_json()),
        ExportSubject::Stage | ExportSubject::Logs | ExportSubject::StageAndLogs | ExportSubject::Diagram => {
            let picture = build_picture(&run_store, &choice, room)?;
            return match choice.image_format {
                ImageFormat::Svg => text(&picture.svg),
                ImageFormat::Png(scale) => png_and_clipboard::render_png(picture, scale).await,
            };
        }
        ExportSubject::Text(form) => form,
    };

    let order = request_text(&run_store, &choice, form);
    let blob =
        wasm_bindgen_futures::JsFuture::from(text_export_job::start_export(order, kind, &job_slot, progress))
            .await;
    blob.map(Into::into)
        .map_err(|why| why.as_string().unwrap_or_else(png_and_clipboard::picture_failed_message))
}

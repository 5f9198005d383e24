//! What the export dialog offers and draws, and the texts that it asks the worker for.

use super::harness::probes::{act, assert_contains, digest, logs, render_within};
use super::harness::rendered::Rendered;
use super::harness::tab::Tab;
use crate::browser::host::block_on;
use crate::export::dialog::file_of;
use crate::export::form_fields::ExportFields;
use crate::export::settings::{ExportSettings, ExportSubject, ImageFormat};
use crate::export::standalone_svg::StandaloneSvg;
use crate::export::*;
use crate::jobs::job_update::JobUpdate;
use crate::jobs::run_export;
use crate::panels::event_feed::ChosenEventFilter;
use crate::state::setup::url_query;
use serde_json::json;
use std::cell::RefCell;
use wavetank_explain::sentences::{EventCategory, EventFilter};
use wavetank_interop::export::ExportFormat;
use wavetank_timeline::Recording;
use yew::html;

const WORDS: ExportFormat = ExportFormat::Words(EventFilter::ALL);

/// A leader, a crashed server, messages on their way, and markup as a value.
fn open_busy() -> Tab {
    let tab = Tab::open("?seed=7");
    let submit = |key, value| {
        act(&tab.run(), json!({ "submit": { "op": { "put": { "key": key, "value": value } } } }))
    };
    tab.run_for(400);
    (0..3).for_each(|_| submit("x", "</text><script>"));
    tab.run_for(120);
    tab.perform("crash S4");
    submit("y", "1");
    tab.run_for(12);
    tab
}

fn choose(subject: ExportSubject) -> ExportSettings {
    ExportSettings { subject, ..ExportSettings::default() }
}

fn render_dialog(tab: &Tab, choice: ExportSettings) -> Rendered {
    tab.run().panel_store().update(|settings| *settings = choice);
    tab.perform("export");
    tab.render()
}

/// Returns the name and the text of the file.
fn write(tab: &Tab, form: ExportFormat, choice: ExportSettings) -> (String, String) {
    let choice = ExportSettings { subject: ExportSubject::Text(form), ..choice };
    let text = RefCell::new(String::new());
    let collect = |update| {
        if let JobUpdate::Piece(piece) = update {
            text.borrow_mut().push_str(&piece);
        }
    };
    run_export::write(&request_text(&tab.run(), &choice, form), &collect).unwrap();
    (file_of(&tab.run(), &choice).0, text.into_inner())
}

/// An example of `docs/formats.md`.
fn read_example(name: &str) -> String {
    let docs = std::fs::read_to_string("../../docs/formats.md").unwrap();
    let (_, block) = docs.split_once(&format!("<!-- generated: {name} -->\n\n")).unwrap();
    block.split_once('\n').unwrap().1.split("```").next().unwrap().into()
}

#[test]
fn the_logs_have_a_row_for_each_server_and_every_entry_of_the_chosen_columns() {
    let tab = open_busy();
    let lengths = Vec::from_iter(logs(&tab.run()).iter().map(String::len));
    let only = |index: u64| {
        ((Some(index), Some(index)), lengths.iter().filter(|length| **length as u64 >= index).count())
    };
    for (columns, entries) in [((None, None), lengths.iter().sum()), only(1), only(2)] {
        let texts = render_dialog(&tab, ExportSettings { columns, ..choose(ExportSubject::Logs) })
            .texts(".export-room .log-grid text");
        for word in ["S1", "S5", "term 1, leader", "term 1, crashed"] {
            assert!(texts.iter().any(|text| text == word), "{word}: {texts:?}");
        }
        assert!(texts.iter().any(|text| text.starts_with("x = <")), "{texts:?}");
        assert_eq!(
            texts.iter().filter(|text| text.starts_with("x = ") || text.starts_with("y = ")).count(),
            entries
        );
    }
}

#[test]
fn of_long_logs_the_last_columns_are_drawn_up_to_a_bound_that_is_told() {
    let log = "1".repeat(250);
    let tab =
        Tab::open(&format!("?seed=7&state={}", url_query::encode(&format!("S1:L2 {log} / S2 {log} / S3 1"))));
    let texts = render_dialog(&tab, choose(ExportSubject::Logs)).texts(".export-room .log-grid text");
    let indexes = texts.iter().filter_map(|text| text.parse().ok()).filter(|index: &u64| *index != 1);
    assert_eq!(Vec::from_iter(indexes), Vec::from_iter(231..=250));

    let dialog =
        render_dialog(&tab, ExportSettings { columns: (Some(1), None), ..choose(ExportSubject::Logs) });
    assert_eq!(
        dialog.text(".export-preview .warning"),
        "One picture holds up to 200 columns. Showing 51 to 250."
    );
}

#[test]
fn a_bitmap_that_is_too_large_is_told_of_and_not_made() {
    let tab = Tab::open("?seed=7");
    let picture = StandaloneSvg { svg: String::new(), width: 10_000.0, height: 300.0 };
    let choice = ExportSettings { image_format: ImageFormat::Png(4), ..choose(ExportSubject::Logs) };
    let size = Some((picture.width, picture.height));
    let fields = render_within(
        &tab.page(),
        html! { <ExportFields run_store={tab.run()} {choice} last=250 follows=false {size} /> },
    );
    fields.assert_says(".trouble", "px is too large for browsers");
    let why = block_on(png_and_clipboard::render_png(picture, 4)).unwrap_err();
    assert_contains(&why, "Choose a smaller scale, a smaller part, or SVG");
}

#[test]
fn the_subjects_are_one_group_of_radio_buttons_and_name_their_files() {
    let tab = open_busy();
    let dialog = render_dialog(&tab, ExportSettings::default());
    let subjects = dialog.attributes(".export-kind input[type=radio][name=export-what]", "value");
    assert_eq!(subjects.len(), dialog.count(".export-kind"));
    assert_eq!(subjects[..2], ["stage", "logs"]);
    assert!(
        dialog.has("button[data-do=export-save]")
            && !dialog.has(".export-end [tabindex], .export-fields [tabindex]")
    );
    assert_eq!(
        file_of(&tab.run(), &choose(ExportSubject::Logs)),
        ("wavetank-seed7-532ms-logs.png".into(), "image/png")
    );
}

#[test]
fn trace_history_shiviz_log_and_event_list_are_those_of_the_manual() {
    let tab = Tab::open("?seed=7");
    tab.run().load(&Recording::from_json(&read_example("recording")).unwrap()).unwrap();
    let write = |form| write(&tab, form, ExportSettings::default());
    let events = tab.run().count_events() as usize;

    let (name, trace) = write(ExportFormat::Trace);
    assert_eq!((name.as_str(), trace.lines().count()), ("wavetank-seed4-600ms-trace.ndjson", 1 + events));
    for line in (read_example("trace header") + &read_example("trace events")).lines() {
        assert!(trace.lines().any(|other| other == line), "{line}");
    }
    assert_eq!(write(ExportFormat::History).1, read_example("history"));
    assert!(write(ExportFormat::Shiviz).1.starts_with(&read_example("shiviz")));
    let (_, words) = write(WORDS);
    assert!(words.starts_with(&read_example("words")));
    assert_eq!(words.lines().count(), 2 + events);
}

#[test]
fn a_filtered_event_list_has_the_lines_of_the_story_or_of_the_chosen_filter() {
    let tab = open_busy();
    let choice = ExportSettings { filtered: true, ..choose(ExportSubject::Text(WORDS)) };
    render_dialog(&tab, choice.clone()).assert_says(".export-fields label:has([checked])", "filter");
    let (_, story) = write(&tab, WORDS, choice.clone());
    assert_contains(&story, "S1, S3, S4 and S5 vote for S2");
    assert_contains(&story, "S2 is the leader for term 1 and keeps sending heartbeats");

    let filter = EventFilter::ALL.toggled(EventCategory::Replication);
    tab.run().panel_store().update(|chosen| *chosen = ChosenEventFilter(Some(filter)));
    let [(_, whole), (_, filtered)] =
        [ExportSettings::default(), choice].map(|choice| write(&tab, WORDS, choice));
    let is_replication = |line: &str| line.contains("appends entry") && line.contains(" from ");
    assert!(whole.lines().any(is_replication) && filtered.lines().count() > 2);
    assert!(filtered.lines().skip(2).all(|line| whole.contains(line) && !is_replication(line)), "{filtered}");
}

#[test]
fn a_run_is_written_up_to_the_moment_or_with_what_follows_and_its_recording_replays() {
    let tab = open_busy();
    let (whole, end) = (write(&tab, WORDS, ExportSettings::default()), digest(&tab.run()));
    let offers_rest = || {
        render_dialog(&tab, choose(ExportSubject::Recording))
            .text(".export-fields")
            .contains("Include the rest of the run")
    };
    assert!(!offers_rest());
    tab.perform("back");
    assert!(offers_rest() && write(&tab, WORDS, ExportSettings::default()).1.len() < whole.1.len());

    let choice = ExportSettings { includes_whole_run: true, ..choose(ExportSubject::Recording) };
    assert_eq!(write(&tab, WORDS, choice.clone()), whole);
    tab.run().load(&recording_to_export(&tab.run(), &choice)).unwrap();
    assert_eq!(digest(&tab.run()), end);
}

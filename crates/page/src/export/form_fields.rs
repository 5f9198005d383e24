//! The form fields of the export dialog.

use super::settings::{ExportColourScheme, ExportSettings, ExportSubject, ImageFormat};
use super::svg_helpers::bitmap_size;
use crate::state::run_store::RunStore;
use crate::widgets::fields::bind;
use crate::widgets::localized_html::IntoHtml;
use crate::widgets::manual_links::draw_see_manual;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_interop::export::ExportFormat as Text;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct ExportFieldsProps {
    /// The current settings.
    pub choice: ExportSettings,
    /// The last index of the logs.
    pub last: u64,
    /// Whether the run continues after the current moment.
    pub follows: bool,
    /// The size of the picture, once it is known.
    pub size: Option<(f64, f64)>,
    /// Gives access to the store that holds the settings.
    pub run_store: RunStore,
}

/// The fields for choosing what to export, and its options.
#[component]
pub fn ExportFields(props: &ExportFieldsProps) -> Html {
    let choice = &props.choice;
    let (texts, tools) = ExportSubject::text_formats();
    html! {
        <div class="export-fields">
            { subject_radio_group(props, say!("export-pictures"), &ExportSubject::PICTURES) }
            { subject_radio_group(props, say!("export-texts"), &texts) }
            { subject_radio_group(props, say!("export-tools"), &tools) }
            <p class="export-about">{ choice.subject.description().into_html() }</p>
            if choice.subject.is_picture() {
                { of_picture(props) }
            } else {
                { draw_see_manual("formats") }
            }
            if !choice.subject.is_picture() && props.follows {
                { check(props, say!("export-whole"), choice.includes_whole_run, |choice, on| choice.includes_whole_run = on) }
            }
            if matches!(choice.subject, ExportSubject::Text(Text::Words(_))) {
                { check(props, say!("export-filtered"), choice.filtered, |choice, on| choice.filtered = on) }
            }
        </div>
    }
}

/// Draws a titled group of radio buttons, one for each kind of export.
fn subject_radio_group(props: &ExportFieldsProps, legend: LocalizedText, kinds: &[ExportSubject]) -> Html {
    let kind = |what: &ExportSubject| {
        let what = *what;
        let choice = &props.choice;
        let onchange = change_handler(props, move |choice, _| choice.subject = what);
        html! {
            <label key={what.key()} class="export-kind">
                <input type="radio" name="export-what" value={what.key()} checked={what == choice.subject} {onchange} />
                { what.name() }
            </label>
        }
    };
    html! {
        <fieldset class="export-kinds">
            <legend>{ legend.into_html() }</legend>
            { for kinds.iter().map(kind) }
        </fieldset>
    }
}

fn of_picture(props: &ExportFieldsProps) -> Html {
    let choice = &props.choice;
    let title = change_handler(props, |choice, text| choice.title = text);
    html! {
        <>
            if choice.subject.has_logs() { { index_range_fields(props) } }
            <div class="setup-grid">
                { forms(props) }
                { colours(props) }
                <label class="wide">{ say!("export-caption") }
                    <input class="field" type="text" value={choice.title.clone()} maxlength="300" oninput={title.reform(|event: InputEvent| event.into())} autocomplete="off" />
                </label>
            </div>
            { check(props, say!("export-with-facts"), choice.shows_run_details, |choice, on| choice.shows_run_details = on) }
            { check(props, say!("export-transparent"), choice.transparent, |choice, on| choice.transparent = on) }
        </>
    }
}

/// Returns a change handler that applies a field's value to the settings.
fn change_handler(
    props: &ExportFieldsProps,
    set: impl Fn(&mut ExportSettings, String) + 'static,
) -> Callback<Event> {
    bind(&props.run_store.panel_store(), set)
}

fn check(
    props: &ExportFieldsProps,
    text: LocalizedText,
    on: bool,
    set: fn(&mut ExportSettings, bool),
) -> Html {
    let onchange = change_handler(props, move |choice, value| set(choice, value == "yes"));
    html! { <label class="check"><input type="checkbox" checked={on} {onchange} />{ text }</label> }
}

const FORMS: [(ImageFormat, &str); 4] = [
    (ImageFormat::Svg, "svg"),
    (ImageFormat::Png(1), "png1"),
    (ImageFormat::Png(2), "png2"),
    (ImageFormat::Png(4), "png4"),
];

fn forms(props: &ExportFieldsProps) -> Html {
    let onchange = change_handler(props, |choice, value| {
        if let Some((form, _)) = FORMS.into_iter().find(|(_, name)| *name == value) {
            choice.image_format = form;
        }
    });
    let label = |form: ImageFormat| match (form, props.size) {
        (ImageFormat::Svg, _) => say!("export-svg"),
        (ImageFormat::Png(scale), None) => say!("export-png", scale = u32::from(scale)),
        (ImageFormat::Png(scale), Some((width, height))) => match bitmap_size(width, height, scale) {
            Ok((wide, high)) => say!(
                "export-png-size",
                scale = u32::from(scale),
                wide = wide.to_string(),
                high = high.to_string()
            ),
            Err(_) => say!("export-png-too-large", scale = u32::from(scale)),
        },
    };
    let why = props.size.and_then(|(width, height)| match props.choice.image_format {
        ImageFormat::Svg => None,
        ImageFormat::Png(scale) => bitmap_size(width, height, scale).err(),
    });

    html! {
        <>
            <label>{ say!("export-format") }
                <select class="field" data-field="form" {onchange}>
                    { for FORMS.into_iter().map(|(form, name)| html! {
                        <option key={name} value={name} selected={form == props.choice.image_format}>{ label(form).into_html() }</option>
                    }) }
                </select>
            </label>
            if let Some(why) = why { <p class="trouble wide">{ why }</p> }
        </>
    }
}

fn colours(props: &ExportFieldsProps) -> Html {
    const COLOURS: [(ExportColourScheme, &str); 3] = [
        (ExportColourScheme::Screen, "screen"),
        (ExportColourScheme::Light, "light"),
        (ExportColourScheme::Dark, "dark"),
    ];
    let onchange = change_handler(props, |choice, value| {
        choice.colours =
            COLOURS.iter().find(|(_, name)| *name == value).map_or(ExportColourScheme::Screen, |it| it.0);
    });
    html! {
        <label>{ say!("export-colours") }
            <select class="field" data-field="colours" {onchange}>
                { for COLOURS.into_iter().map(|(colours, name)| html! {
                    <option key={name} value={name} selected={colours == props.choice.colours}>{ say!("export-colour", colours = name).into_html() }</option>
                }) }
            </select>
        </label>
    }
}

/// Draws the fields for the first and last log index. An empty field means the default.
fn index_range_fields(props: &ExportFieldsProps) -> Html {
    let field = |label: LocalizedText, value: Option<u64>, onchange: Callback<Event>| {
        html! {
            <label>{ label }
                <input class="field" type="number" min="1" max={props.last.max(1).to_string()} placeholder={say!("export-index-free").to_string()}
                    value={value.map(|value| value.to_string()).unwrap_or_default()} {onchange} />
            </label>
        }
    };
    let (from, to) = props.choice.columns;
    html! {
        <div class="setup-grid">
            { field(say!("export-from"), from, change_handler(props, |choice, text| choice.columns.0 = text.trim().parse().ok())) }
            { field(say!("export-to"), to, change_handler(props, |choice, text| choice.columns.1 = text.trim().parse().ok())) }
        </div>
    }
}

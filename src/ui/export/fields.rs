//! The form fields of the export dialog.

use super::choice::{Choice, Colours, Form, What};
use super::plain::pixels;
use crate::export::Form as Text;
use crate::i18n::{Said, say};
use crate::ui::pieces::fields::bind;
use crate::ui::pieces::said::IntoHtml;
use crate::ui::state::tank::Tank;
use yew::prelude::*;

#[derive(Clone, PartialEq, Properties)]
pub struct FieldsProps {
    /// The current settings.
    pub choice: Choice,
    /// The last index of the logs.
    pub last: u64,
    /// Whether the run continues after the current moment.
    pub follows: bool,
    /// The size of the picture, once it is known.
    pub size: Option<(f64, f64)>,
    /// Gives access to the store that holds the settings.
    pub tank: Tank,
}

/// The fields for choosing what to export, and its options.
#[component]
pub fn Fields(props: &FieldsProps) -> Html {
    let choice = &props.choice;
    let (texts, tools) = What::texts();
    html! {
        <div class="export-fields">
            { kinds(props, say!("export-pictures"), &What::PICTURES) }
            { kinds(props, say!("export-texts"), &texts) }
            { kinds(props, say!("export-tools"), &tools) }
            <p class="export-about">{ choice.what.about().into_html() }</p>
            if choice.what.is_picture() {
                { of_picture(props) }
            } else {
                <a class="export-reference" href="formats.md" download="wavetank-formats.md">{ say!("export-reference").into_html() }</a>
            }
            if !choice.what.is_picture() && props.follows {
                { check(props, say!("export-whole"), choice.whole, |choice, on| choice.whole = on) }
            }
            if matches!(choice.what, What::Told(Text::Words(_))) {
                { check(props, say!("export-filtered"), choice.filtered, |choice, on| choice.filtered = on) }
            }
        </div>
    }
}

/// Draws a titled group of radio buttons, one for each kind of export.
fn kinds(props: &FieldsProps, legend: Said, kinds: &[What]) -> Html {
    let kind = |what: &What| {
        let what = *what;
        let choice = &props.choice;
        let onchange = change(props, move |choice, _| choice.what = what);
        html! {
            <label key={what.key()} class="export-kind">
                <input type="radio" name="export-what" value={what.key()} checked={what == choice.what} {onchange} />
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

fn of_picture(props: &FieldsProps) -> Html {
    let choice = &props.choice;
    if choice.what == What::Diagram {
        // The diagram has its own colours and caption, so only its format can be chosen.
        return html! { <div class="setup-grid">{ forms(props) }</div> };
    }

    let title = change(props, |choice, text| choice.title = text);
    html! {
        <>
            if choice.what.has_logs() { { columns(props) } }
            <div class="setup-grid">
                { forms(props) }
                { colours(props) }
                <label class="wide">{ say!("export-caption") }
                    <input class="field" type="text" value={choice.title.clone()} maxlength="300" oninput={title.reform(|event: InputEvent| event.into())} autocomplete="off" />
                </label>
            </div>
            { check(props, say!("export-with-facts"), choice.facts, |choice, on| choice.facts = on) }
            { check(props, say!("export-transparent"), choice.transparent, |choice, on| choice.transparent = on) }
        </>
    }
}

/// Returns a change handler that applies a field's value to the settings.
fn change(props: &FieldsProps, set: impl Fn(&mut Choice, String) + 'static) -> Callback<Event> {
    bind(&props.tank.store(), set)
}

fn check(props: &FieldsProps, text: Said, on: bool, set: fn(&mut Choice, bool)) -> Html {
    let onchange = change(props, move |choice, value| set(choice, value == "yes"));
    html! { <label class="check"><input type="checkbox" checked={on} {onchange} />{ text }</label> }
}

const FORMS: [(Form, &str); 4] =
    [(Form::Svg, "svg"), (Form::Png(1), "png1"), (Form::Png(2), "png2"), (Form::Png(4), "png4")];

fn forms(props: &FieldsProps) -> Html {
    let onchange = change(props, |choice, value| {
        if let Some((form, _)) = FORMS.into_iter().find(|(_, name)| *name == value) {
            choice.form = form;
        }
    });
    let label = |form: Form| match (form, props.size) {
        (Form::Svg, _) => say!("export-svg"),
        (Form::Png(scale), None) => say!("export-png", scale = u32::from(scale)),
        (Form::Png(scale), Some((width, height))) => match pixels(width, height, scale) {
            Ok((wide, high)) => say!(
                "export-png-size",
                scale = u32::from(scale),
                wide = wide.to_string(),
                high = high.to_string()
            ),
            Err(_) => say!("export-png-too-large", scale = u32::from(scale)),
        },
    };
    let why = props.size.and_then(|(width, height)| match props.choice.form {
        Form::Svg => None,
        Form::Png(scale) => pixels(width, height, scale).err(),
    });

    html! {
        <>
            <label>{ say!("export-format") }
                <select class="field" data-field="form" {onchange}>
                    { for FORMS.into_iter().map(|(form, name)| html! {
                        <option key={name} value={name} selected={form == props.choice.form}>{ label(form).into_html() }</option>
                    }) }
                </select>
            </label>
            if let Some(why) = why { <p class="trouble wide">{ why }</p> }
        </>
    }
}

fn colours(props: &FieldsProps) -> Html {
    const COLOURS: [(Colours, &str); 3] =
        [(Colours::Screen, "screen"), (Colours::Light, "light"), (Colours::Dark, "dark")];
    let onchange = change(props, |choice, value| {
        choice.colours = COLOURS.iter().find(|(_, name)| *name == value).map_or(Colours::Screen, |it| it.0);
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
fn columns(props: &FieldsProps) -> Html {
    let field = |label: Said, value: Option<u64>, onchange: Callback<Event>| {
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
            { field(say!("export-from"), from, change(props, |choice, text| choice.columns.0 = text.trim().parse().ok())) }
            { field(say!("export-to"), to, change(props, |choice, text| choice.columns.1 = text.trim().parse().ok())) }
        </div>
    }
}

//! The key to the pictures.

use super::glyphs;
use super::view::{Glyph, Shape};
use crate::i18n::say;
use crate::raft::Term;
use crate::ui::pieces::said::IntoHtml;
use yew::prelude::*;

fn message(shape: Shape, sign: Option<char>, entries: usize) -> Html {
    let term = (shape != Shape::Client).then_some(Term(1));
    let glyph = Glyph { shape, sign, entries, term };
    html! { <svg class="legend-icon" viewBox="-16 -16 32 32" aria-hidden="true">{ glyphs::message(glyph) }</svg> }
}

/// A picture that never changes, as the browser reads it: elements would be twice the code.
fn icon(inner: &str) -> Html {
    let svg = format!(r#"<svg class="legend-icon" viewBox="-46 -46 92 92" aria-hidden="true">{inner}</svg>"#);
    Html::from_html_unchecked(svg.into())
}

/// The key to the pictures. The logs come first, since their button leads here.
pub fn legend() -> Html {
    html! {
        <>
            <h3>{ say!("log-title").into_html() }</h3>{ list(of_logs()) }
            <h3>{ say!("stage-title").into_html() }</h3>{ list(of_stage()) }
            <h3>{ say!("tape-title").into_html() }</h3>{ list(of_tape()) }
        </>
    }
}

/// Pictures, each with its name in the catalogue.
type Signs = Vec<(Html, &'static str)>;

fn list(signs: Signs) -> Html {
    html! {
        <ul class="legend">
            { for signs.into_iter().map(|(picture, sign)| html! {
                <li key={sign}>{ picture }<span>{ say!("stage-legend-of-signs", sign).into_html() }</span></li>
            }) }
        </ul>
    }
}

fn of_logs() -> Signs {
    vec![
        (
            icon(
                r#"<g class="legend-cell committed"><rect x="-42" y="-26" width="84" height="52" rx="8"/></g>"#,
            ),
            "committed",
        ),
        (icon(r#"<g class="legend-cell"><rect x="-42" y="-26" width="84" height="52" rx="8"/></g>"#), "open"),
        (
            icon(
                r#"<g class="cell volatile" transform="scale(2.8)"><rect class="cell-box" x="-15" y="-9" width="30" height="18" rx="3"/><path class="cell-volatile" d="M-4 0h8M0-4v8"/></g>"#,
            ),
            "volatile",
        ),
        (
            icon(
                r#"<g class="legend-cell config"><rect x="-42" y="-24" width="84" height="48" rx="24"/></g>"#,
            ),
            "configuration",
        ),
        (
            icon(r#"<g class="compacted"><rect x="-44" y="-24" width="88" height="48" rx="4"/></g>"#),
            "compacted",
        ),
        (
            icon(
                r#"<path class="next-arrow" d="M-22-18 0 10h-44z" transform="translate(4 6)"/><circle class="match-dot" cx="26" cy="4" r="11"/>"#,
            ),
            "progress",
        ),
        (
            icon(
                r#"<g class="ghost t1" transform="scale(2.8)"><rect x="-15" y="-9" width="30" height="18" rx="3"/><path class="ghost-corner" d="M5-9h10v10z"/></g>"#,
            ),
            "ghost",
        ),
    ]
}

fn of_stage() -> Signs {
    vec![
        (
            icon(r#"<circle class="body t1" r="36"/><text class="body-letter t1 big" y="12">S1</text>"#),
            "follower",
        ),
        (
            icon(
                r#"<path class="body t1" d="M39 0 19.5 33.8-19.5 33.8-39 0-19.5-33.8 19.5-33.8z"/><text class="body-letter t1 big" y="12">S1</text>"#,
            ),
            "candidate",
        ),
        (
            icon(
                r#"<path class="body t1 pre" d="M39 0 19.5 33.8-19.5 33.8-39 0-19.5-33.8 19.5-33.8z"/><text class="body-letter big" y="12">S1</text>"#,
            ),
            "preCandidate",
        ),
        (
            icon(
                r#"<circle class="crown-ring t1" r="40"/><circle class="body t1" r="33"/><path class="crown t1" d="M-12-12v-9l6 4.5 6-8 6 8 6-4.5v9z"/><text class="body-letter t1 big" y="19">S1</text>"#,
            ),
            "leader",
        ),
        (icon(r#"<circle class="learner-ring" r="40"/><circle class="body t1 learner" r="30"/>"#), "learner"),
        (icon(r#"<circle class="body t1 outside" r="36"/>"#), "outside"),
        (
            icon(
                r#"<g transform="scale(0.78)"><path class="bracket old" d="M-28-51a58 58 0 0 0 0 102"/><path class="bracket new" d="M28-51a58 58 0 0 1 0 102"/><circle class="body t1" r="36"/></g>"#,
            ),
            "joint",
        ),
        (
            icon(r#"<circle class="body down" r="36"/><path class="cross" d="M-14-14 14 14M14-14-14 14"/>"#),
            "crashed",
        ),
        (
            icon(
                r#"<circle class="arc-track" r="38"/><circle class="arc arc-election t1" r="38" pathLength="100" stroke-dasharray="70 100" transform="rotate(-90)"/>"#,
            ),
            "timer",
        ),
        (message(Shape::Vote, None, 0), "vote"),
        (message(Shape::PreVote, None, 0), "preVote"),
        (message(Shape::Append, None, 2), "append"),
        (message(Shape::Append, Some('+'), 0), "reply"),
        (message(Shape::Snapshot, None, 0), "snapshot"),
        (message(Shape::Timeout, None, 0), "timeoutNow"),
        (message(Shape::Read, None, 0), "readIndex"),
        (message(Shape::Client, None, 0), "client"),
        (
            icon(
                r#"<circle class="disk-body" r="34"/><circle class="arc legend-disk" r="24" pathLength="100" stroke-dasharray="60 100" transform="rotate(-90)"/><circle class="disk-hub" r="7"/>"#,
            ),
            "disk",
        ),
        (
            icon(
                r#"<g class="cut-mark"><path d="M-46 0h20M26 0h20"/><circle r="20"/><path d="M-9-9 9 9M9-9-9 9"/></g>"#,
            ),
            "cut",
        ),
    ]
}

fn of_tape() -> Signs {
    vec![
        (
            icon(
                r#"<g class="t1"><rect class="tape-thumb-bar" x="-42" y="8" width="28" height="12"/><rect class="tape-thumb-bar" x="-14" y="-2" width="14" height="22"/><rect class="tape-thumb-bar" x="0" y="-12" width="42" height="32"/></g>"#,
            ),
            "tapeRoles",
        ),
        (
            icon(
                r#"<path class="tape-crosses heavy" d="M-40-14-16 10M-16-14-40 10"/><path class="tape-crosses heavy" d="M2 14 14-14M16 14 28-14M30 14 42-14"/>"#,
            ),
            "tapeDown",
        ),
        (
            icon(
                r#"<rect class="tape-thumb-bar t1" x="-42" y="8" width="84" height="12"/><path class="tape-crosses heavy" d="M-42-14h84"/>"#,
            ),
            "tapeCut",
        ),
        (
            icon(
                r#"<path class="tape-action" d="M-42-14h26L-29 10z"/><path class="tape-commit" d="M-4 16v-30M4 16v-30M12 16v-16"/><path class="tape-broken" d="M24 30v-60h22l-7 12 7 12h-18v36z"/>"#,
            ),
            "tapeMarks",
        ),
    ]
}

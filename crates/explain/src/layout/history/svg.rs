//! Exports the picture of a client history as an SVG on white, for print and slides.

use super::{
    AnnotatedHistoryInterval, ClientHistoryDiagram, LETTER_PX, LinearizationPoint, OperationBar,
    OperationBarStatus,
};
use crate::i18n::say;
use crate::layout::svg_helpers::{escaped, push_line};

const INK: &str = "#12202b";
const SOFT: &str = "#445867";
const BAD: &str = "#a32a00";

/// The height of the legend.
const LEGEND_PX: f64 = 32.0;
/// The line height of the notes above the picture.
const LINE_PX: f64 = 16.0;

/// Renders a self-contained SVG file, with the title, the notes and a legend.
#[must_use]
pub fn svg(picture: &ClientHistoryDiagram) -> String {
    let letters = ((picture.width - 24.0) / LETTER_PX) as usize;
    let lines: Vec<String> =
        picture.reason.iter().chain(&picture.notes).flat_map(|text| wrap_text(text, letters)).collect();
    let above = 36.0 + LINE_PX * lines.len() as f64;

    let mut out = String::new();
    write_svg_header(&mut out, picture, above + LEGEND_PX);
    text(&mut out, 12.0, 22.0, r#"font-size="15" font-weight="bold""#, INK, &picture.title);
    for (n, words) in lines.iter().enumerate() {
        text(&mut out, 12.0, 42.0 + LINE_PX * n as f64, r#"font-size="12""#, INK, words);
    }

    push_line(&mut out, format_args!(r#"<g transform="translate(0 {above:.0})">"#));
    write_rows(&mut out, picture);
    let signs = String::from(say!("history-picture-signs"));
    text(&mut out, 12.0, picture.height + 20.0, r#"font-size="12""#, SOFT, &signs);
    out.push_str("</g>\n</svg>\n");
    out
}

/// Renders only the rows, for callers that show the title and notes themselves.
#[must_use]
pub fn drawing(picture: &ClientHistoryDiagram) -> String {
    let mut out = String::new();
    write_svg_header(&mut out, picture, 8.0);
    write_rows(&mut out, picture);
    out.push_str("</svg>\n");
    out
}

/// Writes the opening tag and the background, with `more` pixels of extra height.
fn write_svg_header(
    out: &mut String,
    ClientHistoryDiagram { width, height, title, .. }: &ClientHistoryDiagram,
    more: f64,
) {
    let height = height + more;
    push_line(
        out,
        format_args!(
            r##"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width:.0} {height:.0}" width="{width:.0}" height="{height:.0}" font-family="sans-serif">"##
        ),
    );
    push_line(out, format_args!("<title>{}</title>", escaped(title)));
    push_line(out, format_args!(r##"<rect width="{width:.0}" height="{height:.0}" fill="#ffffff"/>"##));
}

/// The times and the clients' rows.
fn write_rows(out: &mut String, picture: &ClientHistoryDiagram) {
    let ClientHistoryDiagram { height: bottom, top, .. } = picture;
    picture.bands.iter().for_each(|shown| band(out, shown, *bottom));
    for (x, words) in &picture.ticks {
        push_line(
            out,
            format_args!(
                r##"<path d="M{x:.1} {top:.1}V{bottom:.1}" stroke="#d5dee4" stroke-dasharray="2 3"/>"##
            ),
        );
        text(out, x + 2.0, top - 4.0, r#"font-size="12""#, SOFT, words);
    }
    for (words, y) in &picture.names {
        text(out, 12.0, y + 8.0, r#"font-size="12" font-weight="bold""#, INK, words);
    }
    picture.bars.iter().for_each(|shown| write_operation_bar(out, shown));
    picture.points.iter().for_each(|shown| point(out, shown));
}

/// Wraps a text at spaces into lines of at most `letters` characters. Longer words stay whole.
fn wrap_text(text: &str, letters: usize) -> Vec<String> {
    let mut lines: Vec<String> = Vec::new();
    for word in text.split_whitespace() {
        match lines.last_mut().filter(|line| line.chars().count() + word.chars().count() < letters) {
            Some(line) => {
                line.push(' ');
                line.push_str(word);
            }
            None => lines.push(word.into()),
        }
    }
    lines
}

fn text(out: &mut String, x: f64, y: f64, font: &str, colour: &str, words: &str) {
    push_line(
        out,
        format_args!(r##"<text x="{x:.1}" y="{y:.1}" {font} fill="{colour}">{}</text>"##, escaped(words)),
    );
}

fn band(
    out: &mut String,
    AnnotatedHistoryInterval { from, to, y, words }: &AnnotatedHistoryInterval,
    bottom: f64,
) {
    push_line(
        out,
        format_args!(
            r##"<rect x="{from:.1}" y="{:.1}" width="{:.1}" height="{:.1}" fill="#e3eef5" stroke="#9fb8c8" stroke-width="0.6"/>"##,
            y - 11.0,
            to - from,
            bottom - y + 11.0
        ),
    );
    text(out, from + 3.0, *y, r#"font-size="12" font-style="italic""#, SOFT, words);
}

/// Writes an operation's bar, with its label above.
fn write_operation_bar(out: &mut String, OperationBar { from, to, y, look, words, about }: &OperationBar) {
    let (fill, stroke, width, dash) = match look {
        OperationBarStatus::Returned => ("#dfe8ee", "#6f8392", 1.0, ""),
        OperationBarStatus::Open => ("#ffffff", "#6f8392", 1.0, r#" stroke-dasharray="5 3""#),
        OperationBarStatus::Nowhere => ("#fff3d6", "#7a5200", 1.5, ""),
        OperationBarStatus::Stuck => ("#fbe0d8", BAD, 2.5, ""),
    };

    push_line(out, format_args!("<g><title>{}</title>", escaped(about)));
    push_line(
        out,
        format_args!(
            r##"<rect x="{from:.1}" y="{:.1}" width="{:.1}" height="16" rx="3" fill="{fill}" stroke="{stroke}" stroke-width="{width}"{dash}/>"##,
            y - 2.0,
            to - from
        ),
    );

    let font = if *look == OperationBarStatus::Stuck {
        r#"font-size="12" font-weight="bold""#
    } else {
        r#"font-size="12""#
    };
    text(out, from + 1.0, y - 6.0, font, if *look == OperationBarStatus::Stuck { BAD } else { INK }, words);
    if *look == OperationBarStatus::Stuck {
        let (x, y) = ((from + to) / 2.0, y + 6.0);
        push_line(
            out,
            format_args!(
                r##"<path d="M{:.1} {:.1}l10 10m0-10l-10 10" fill="none" stroke="{BAD}" stroke-width="2.5"/>"##,
                x - 5.0,
                y - 5.0
            ),
        );
    }
    out.push_str("</g>\n");
}

fn point(out: &mut String, LinearizationPoint { x, y, number }: &LinearizationPoint) {
    let y = y + 6.0;
    let digits = number.to_string();
    let width = LinearizationPoint::width(*number);
    push_line(
        out,
        format_args!(
            r##"<rect x="{:.1}" y="{:.1}" width="{width:.1}" height="13" rx="6.5" fill="#075a9c"/>"##,
            x - width / 2.0,
            y - 6.5
        ),
    );
    push_line(
        out,
        format_args!(
            r##"<text x="{x:.1}" y="{:.1}" font-size="12" font-weight="bold" text-anchor="middle" fill="#ffffff">{digits}</text>"##,
            y + 4.3
        ),
    );
}

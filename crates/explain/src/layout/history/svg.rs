//! Exports the picture of a client history as an SVG on white, for print and slides.

use super::{ClientHistoryDiagram, HistoryChart};
use crate::layout::figure::{Figure, Stroke, Tone};
use crate::layout::svg_helpers::{escaped, push_line};
use wavetank_base::i18n::say;

/// The colours of the page's light theme.
const INK: &str = "#12202b";
const SOFT: &str = "#445867";
const FAULT: &str = "#b3261e";

/// The line height of the notes, and the approximate width of their letters.
const LINE_PX: f64 = 16.0;
const LETTER_PX: f64 = 6.8;

impl HistoryChart {
    /// Renders a self-contained SVG file, with the title, the notes and a legend.
    #[must_use]
    pub fn to_svg(&self) -> String {
        let ClientHistoryDiagram { width, title, reason, notes, .. } = &self.diagram;
        let letters = ((width - 24.0) / LETTER_PX) as usize;
        let legend = say!("history-picture-signs").into();
        let lines: Vec<String> =
            reason.iter().chain(notes).chain([&legend]).flat_map(|text| wrap_text(text, letters)).collect();
        let above = 40.0 + LINE_PX * lines.len() as f64;

        let mut out = self.begin_svg(above);
        write_text(&mut out, 4.0, 22.0, r#"font-size="15" font-weight="bold""#, INK, title);
        for (n, words) in lines.iter().enumerate() {
            write_text(&mut out, 4.0, 42.0 + LINE_PX * n as f64, r#"font-size="12""#, INK, words);
        }
        push_line(&mut out, format_args!(r#"<g transform="translate(0 {above:.0})">"#));
        write_figure(&mut out, &self.figure);
        out + "</g>\n</svg>\n"
    }

    /// Writes the opening tag and the background, with `more` pixels of extra height.
    fn begin_svg(&self, more: f64) -> String {
        let width = self.figure.width;
        let height = self.figure.height + more + 8.0;
        let size = format!(r#"width="{width:.0}" height="{height:.0}""#);

        let mut out = String::new();
        push_line(
            &mut out,
            format_args!(
                r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width:.0} {height:.0}" {size} font-family="Inter, sans-serif">"#
            ),
        );
        push_line(&mut out, format_args!("<title>{}</title>", escaped(&self.diagram.title)));
        push_line(&mut out, format_args!(r##"<rect {size} fill="#ffffff"/>"##));
        out
    }
}

fn write_figure(out: &mut String, figure: &Figure) {
    for part in &figure.parts {
        out.push_str("<g>");
        if !part.about.is_empty() {
            push_line(out, format_args!("<title>{}</title>", escaped(&part.about)));
        }
        for (stroke, path) in &part.paths {
            let (fill, outline, dashes) = match stroke {
                Stroke::Bar => ("#f7fafc", SOFT, "none"),
                Stroke::OpenBar => ("#ffffff", SOFT, "5 4"),
                Stroke::MarkedBar => ("#fff1ef", FAULT, "none"),
                Stroke::Dot => ("#075a9c", "none", "none"),
                Stroke::Band => ("#e0eaf1", "none", "none"),
                Stroke::Fault => ("none", FAULT, "2 5"),
                _ => ("none", "#c9d5dd", "none"),
            };
            push_line(
                out,
                format_args!(
                    r#"<path d="{path}" fill="{fill}" stroke="{outline}" stroke-width="1.5" stroke-dasharray="{dashes}"/>"#
                ),
            );
        }
        for label in &part.labels {
            let colour = match label.tone {
                Tone::Plain => INK,
                Tone::Soft => SOFT,
                Tone::Fault => FAULT,
            };
            let font = format!(r#"font-size="{}" text-anchor="middle""#, label.size);
            write_text(out, label.x, label.baseline(), &font, colour, &label.text);
        }
        out.push_str("</g>\n");
    }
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

fn write_text(out: &mut String, x: f64, y: f64, font: &str, colour: &str, words: &str) {
    push_line(
        out,
        format_args!(r#"<text x="{x:.1}" y="{y:.1}" {font} fill="{colour}">{}</text>"#, escaped(words)),
    );
}

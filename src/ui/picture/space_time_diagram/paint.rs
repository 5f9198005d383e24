//! Paints the space-time diagram on a canvas. Lines and marks of the same style are drawn in one batch.

use crate::layout::diagram::{
    DiagramColour, DiagramDrawList, DiagramMarkerShape, DiagramMarkerStyle, DiagramViewport, GUTTER_PX,
    StrokeStyle, TOP_PX,
};
use crate::ui::browser::canvas;
use crate::ui::browser::canvas::{line, polygon};
use wasm_bindgen::JsValue;
use web_sys::CanvasRenderingContext2d;

/// The fill colours of the terms, as in the cluster view.
const TERMS: [&str; 8] =
    ["#9aa9b4", "#56b4e9", "#e69f00", "#009e73", "#f0e442", "#0072b2", "#d55e00", "#cc79a7"];
/// Darker term colours for lines on a white background, where pale ones would be hard to see.
const TERMS_ON_WHITE: [&str; 8] =
    ["#75848f", "#2e8cc0", "#a87200", "#00805d", "#8a8000", "#0072b2", "#b94e00", "#a85c86"];

/// The colours of the light or dark theme. They repeat the style sheet's values, since a canvas cannot use
/// CSS.
#[derive(Clone, Copy)]
pub struct DiagramPalette {
    dark: bool,
}

impl DiagramPalette {
    /// Picks the theme from a CSS text colour such as `rgb(232, 240, 245)`: light text means the dark theme.
    pub fn for_text_colour(css: &str) -> DiagramPalette {
        let red = css.split(|c: char| !c.is_ascii_digit()).find_map(|number| number.parse::<u16>().ok());
        DiagramPalette { dark: red.is_none_or(|red| red > 128) }
    }

    fn stroke(self, colour: DiagramColour) -> &'static str {
        match colour {
            DiagramColour::Term(n) if !self.dark => TERMS_ON_WHITE[usize::from(n) % 8],
            DiagramColour::Term(n) => TERMS[usize::from(n) % 8],
            _ => self.fill(colour),
        }
    }

    fn fill(self, colour: DiagramColour) -> &'static str {
        let (light, dark) = match colour {
            DiagramColour::Term(n) => (TERMS[usize::from(n) % 8], TERMS[usize::from(n) % 8]),
            DiagramColour::OnTerm(5) => ("#ffffff", "#ffffff"),
            DiagramColour::OnTerm(_) => ("#0b1620", "#0b1620"),
            DiagramColour::Ink => ("#12202b", "#e8f0f5"),
            DiagramColour::Soft => ("#445867", "#a8bccb"),
            DiagramColour::Faint => ("#d3dde4", "#233646"),
            DiagramColour::Accent => ("#075a9c", "#6fc1ff"),
            DiagramColour::Good => ("#0b6b4a", "#5fd3a6"),
            DiagramColour::Bad => ("#a32a00", "#ff9d7a"),
            DiagramColour::Warn => ("#7a5200", "#ffcf66"),
            DiagramColour::Ground => ("#f7fafc", "#0b1822"),
        };
        if self.dark { dark } else { light }
    }

    fn outline(self) -> &'static str {
        if self.dark { "#dfeaf1" } else { "#1b2c39" }
    }
}

/// Paints the diagram, with a line at the current moment. `ratio` is the device pixel ratio.
pub fn paint(
    context: &CanvasRenderingContext2d,
    sheet: &DiagramViewport,
    picture: &DiagramDrawList,
    palette: DiagramPalette,
    ratio: f64,
    now_x: f64,
) {
    let (width, height) = sheet.size();
    // A failure can be ignored: the text below the canvas gives the same information.
    let _ = context.set_transform(ratio, 0.0, 0.0, ratio, 0.0, 0.0);
    context.clear_rect(0.0, 0.0, width, height);

    paint_folds(context, picture, palette, height);
    context.set_line_cap("butt");
    for (look, strokes) in &picture.strokes {
        stroke(context, *look, strokes, palette);
    }
    set_dash(context, &[]);
    for (look, marks) in &picture.marks {
        paint_marks(context, *look, marks, palette);
    }

    context.set_global_alpha(1.0);
    paint_playhead(context, now_x, palette, height);
    paint_labels(context, picture, palette);
    paint_row_names(context, picture, palette, height);
}

fn paint_folds(
    context: &CanvasRenderingContext2d,
    picture: &DiagramDrawList,
    palette: DiagramPalette,
    height: f64,
) {
    context.set_text_align("center");
    for fold in &picture.folds {
        let wide = fold.right - fold.left - 2.0;
        context.set_fill_style_str(palette.fill(DiagramColour::Faint));
        context.fill_rect(fold.left + 1.0, TOP_PX, wide, height - TOP_PX - 4.0);
        context.set_stroke_style_str(palette.fill(DiagramColour::Soft));
        context.set_line_width(1.0);
        context.stroke_rect(fold.left + 1.5, TOP_PX + 0.5, wide - 1.0, height - TOP_PX - 5.0);
    }
}

fn set_dash(context: &CanvasRenderingContext2d, dash: &[u8]) {
    let dash: js_sys::Array = dash.iter().map(|&part| JsValue::from(part)).collect();
    // A failure can be ignored: letters also distinguish the kinds of messages.
    let _ = context.set_line_dash(&dash);
}

fn stroke(
    context: &CanvasRenderingContext2d,
    look: StrokeStyle,
    strokes: &[[f64; 4]],
    palette: DiagramPalette,
) {
    context.set_global_alpha(if look.faded { 0.16 } else { 1.0 });
    context.set_stroke_style_str(palette.stroke(look.colour));
    context.set_line_width(f64::from(look.tenths) / 10.0);
    set_dash(context, look.dash);
    context.begin_path();
    for &[x0, y0, x1, y1] in strokes {
        canvas::line(context, &[(x0, y0), (x1, y1)]);
    }
    context.stroke();
}

fn paint_marks(
    context: &CanvasRenderingContext2d,
    look: DiagramMarkerStyle,
    marks: &[[f64; 2]],
    palette: DiagramPalette,
) {
    context.set_global_alpha(if look.faded { 0.16 } else { 1.0 });
    context.begin_path();
    let r = f64::from(look.tenths) / 10.0;
    for &[x, y] in marks {
        outline(context, look.shape, x, y, r);
    }

    let (fill, colour, width) = match (look.shape, look.filled) {
        (DiagramMarkerShape::Cross | DiagramMarkerShape::Bars | DiagramMarkerShape::Check, _) => {
            (None, palette.stroke(look.colour), 2.0)
        }
        (DiagramMarkerShape::Ring, _) => {
            (None, palette.stroke(look.colour), if look.layer == 9 { 3.0 } else { 1.5 })
        }
        (_, true) => (Some(look.colour), palette.outline(), if r < 3.0 { 0.3 } else { 0.8 }),
        (_, false) => (Some(DiagramColour::Ground), palette.stroke(look.colour), 1.6),
    };
    if let Some(fill) = fill {
        context.set_fill_style_str(palette.fill(fill));
        context.fill();
    }
    canvas::stroke(context, colour, width);
}

fn outline(context: &CanvasRenderingContext2d, shape: DiagramMarkerShape, x: f64, y: f64, r: f64) {
    match shape {
        DiagramMarkerShape::Disc | DiagramMarkerShape::Ring => {
            context.move_to(x + r, y);
            // `arc` fails only for a negative radius.
            let _ = context.arc(x, y, r, 0.0, std::f64::consts::TAU);
        }
        DiagramMarkerShape::Square | DiagramMarkerShape::Badge => {
            context.rect(x - r, y - r, 2.0 * r, 2.0 * r)
        }
        DiagramMarkerShape::Triangle => polygon(context, &[(x, y - r), (x + r, y + r), (x - r, y + r)]),
        DiagramMarkerShape::Diamond => polygon(context, &[(x, y - r), (x + r, y), (x, y + r), (x - r, y)]),
        DiagramMarkerShape::Cross => canvas::cross(context, x, y, r),
        DiagramMarkerShape::Bars => {
            line(context, &[(x - r / 2.0, y - r), (x - r / 2.0, y + r)]);
            line(context, &[(x + r / 2.0, y - r), (x + r / 2.0, y + r)]);
        }
        DiagramMarkerShape::Check => line(context, &[(x - r, y), (x - 0.3 * r, y + r), (x + r, y - r)]),
    }
}

fn paint_labels(context: &CanvasRenderingContext2d, picture: &DiagramDrawList, palette: DiagramPalette) {
    for words in &picture.words {
        context.set_text_align(if words.starts { "left" } else { "center" });
        context.set_font(&font(words.size, words.bold));
        canvas::text(context, palette.fill(words.colour), &words.text, words.x, words.y);
    }

    context.set_text_align("center");
    context.set_font(&font(12, false));
    for fold in &picture.folds {
        for (n, text) in fold.text.iter().enumerate() {
            let middle = (fold.left + fold.right) / 2.0;
            canvas::text(
                context,
                palette.fill(DiagramColour::Ink),
                text,
                middle,
                TOP_PX + 14.0 + 14.0 * n as f64,
            );
        }
    }
}

fn font(size: u8, bold: bool) -> String {
    format!("{}{size}px system-ui, sans-serif", if bold { "bold " } else { "" })
}

/// Draws the vertical line at the current moment.
fn paint_playhead(context: &CanvasRenderingContext2d, x: f64, palette: DiagramPalette, height: f64) {
    context.begin_path();
    line(context, &[(x, TOP_PX - 4.0), (x, height)]);
    polygon(context, &[(x - 5.0, TOP_PX - 10.0), (x + 5.0, TOP_PX - 10.0), (x, TOP_PX - 3.0)]);
    canvas::stroke(context, palette.fill(DiagramColour::Accent), 1.5);
}

/// Draws the rows' names on an opaque strip, which covers the events that have scrolled behind it.
fn paint_row_names(
    context: &CanvasRenderingContext2d,
    picture: &DiagramDrawList,
    palette: DiagramPalette,
    height: f64,
) {
    canvas::fill_rect(context, palette.fill(DiagramColour::Ground), 0.0, 0.0, GUTTER_PX, height);
    context.set_text_align("left");
    context.set_font(&font(13, true));
    for (name, y) in &picture.names {
        canvas::text(context, palette.fill(DiagramColour::Ink), name, 8.0, y + 4.5);
    }
}

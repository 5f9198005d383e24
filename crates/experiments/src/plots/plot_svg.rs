//! Renders the cumulative plot as SVG, with helpers that the sweep plot shares. The built-in colours suit white paper;
//! the page's style sheet overrides them by class.

use super::plot::{CumulativePlot, CurveLabel, FONT_PX, LABEL_GAP_PX, estimate_width};
use crate::results::distribution::PercentileStatistic;
use crate::results::trial_runner_and_results::ExperimentResults;
use crate::settings::experiment_parser::SETTINGS_MAX;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::layout::escape_xml;

const COLOURS: [&str; SETTINGS_MAX] = ["#7a3b8f", "#8a5a00", "#0b6b4a", "#a8326e", "#445867", "#075a9c"];
pub(crate) const FILE_SIZE_PX: (f64, f64) = (800.0, 420.0);
const LINE_PX: f64 = 19.0;
/// The attributes of a label that stays legible over lines.
pub(crate) const HALO: &str = r##"class="plot-label" font-weight="600" stroke="#ffffff" stroke-width="4" stroke-linejoin="round" paint-order="stroke""##;

pub(crate) fn open_svg((width, height): (f64, f64)) -> String {
    format!(
        r#"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width:.0} {height:.0}" width="{width:.0}" height="{height:.0}" font-family="sans-serif" font-size="{FONT_PX}">"#
    )
}

pub(crate) fn draw_text((x, y): (f64, f64), attributes: &str, text: &str) -> String {
    format!(r#"<text x="{x:.1}" y="{y:.1}" {attributes}>{}</text>"#, escape_xml(text))
}

pub(crate) fn draw_coloured(index: usize, shapes: &str) -> String {
    format!(r#"<g class="curve-{index}" color="{}" fill="currentColor">{shapes}</g>"#, COLOURS[index])
}

pub(crate) fn draw_axis_group(grid: &str, texts: &str) -> String {
    format!(
        r##"<path class="plot-grid" d="{grid}" stroke="#d5dee4"/><g class="plot-axes" fill="#445867">{texts}</g>"##
    )
}

fn draw_dot((x, y): (f64, f64), radius: f64) -> String {
    format!(r#"<circle cx="{x:.1}" cy="{y:.1}" r="{radius}"/>"#)
}

/// Breaks a text into lines at its spaces, or anywhere in a script without them.
fn wrap_text(text: &str, width: f64) -> Vec<String> {
    let mut lines = vec![String::new()];
    for word in text.split_inclusive(|letter| letter == ' ' || letter >= '\u{2e80}') {
        match lines.last_mut().filter(|line| estimate_width(line) + estimate_width(word) <= width) {
            Some(line) => line.push_str(word),
            None => lines.push(word.into()),
        }
    }
    lines
}

/// Puts the shapes of a plot into a file, between the texts about its results.
pub(crate) fn draw_file(
    results: &ExperimentResults,
    best_range: Option<LocalizedText>,
    (done, all): (usize, usize),
    shapes: &str,
) -> String {
    let (width, plot_height) = FILE_SIZE_PX;
    let partial = (done < all).then(|| say!("measure-progress", done, all).to_string());
    let above = best_range.into_iter().chain(results.finding()).map(String::from).chain(partial);
    let above: Vec<String> = above.flat_map(|text| wrap_text(&text, width)).collect();
    let below = wrap_text(&results.conditions(), width);

    let plot_top = 36.0 + LINE_PX * above.len() as f64;
    let draw_lines = |lines: &[String], top: f64| -> String {
        (0..).zip(lines).map(|(n, line)| draw_text((12.0, top + LINE_PX * f64::from(n)), "", line)).collect()
    };

    let title = results.title().to_string();
    format!(
        r##"{}<title>{}</title><rect width="100%" height="100%" fill="#ffffff"/><g fill="#12202b">{}{}{}</g><g transform="translate(0 {plot_top})">{}</g></svg>{}"##,
        open_svg((width, plot_top + plot_height + LINE_PX * (below.len() + 1) as f64)),
        escape_xml(&title),
        draw_text((12.0, 24.0), r#"font-size="16" font-weight="bold""#, &title),
        draw_lines(&above, 46.0),
        draw_lines(&below, plot_top + plot_height + LINE_PX),
        shapes,
        '\n',
    )
}

impl ExperimentResults {
    /// Returns a standalone SVG file with the title, the summary sentence, the plot and the conditions.
    #[must_use]
    pub fn to_svg(&self) -> String {
        let (width, height) = FILE_SIZE_PX;
        draw_file(self, None, self.progress(), &CumulativePlot::new(self, width, height).draw())
    }
}

impl CumulativePlot {
    /// Returns an SVG with only the axes and the curves.
    #[must_use]
    pub fn to_svg(&self) -> String {
        format!("{}{}</svg>", open_svg(self.size), self.draw())
    }

    fn draw(&self) -> String {
        let curves = (0..self.distributions().len()).map(|curve| self.colour(curve, &self.draw_curve(curve)));
        let labels = self.labels.iter().map(|label| self.colour(label.curve, &draw_label(label)));
        [self.draw_axes()].into_iter().chain(curves).chain(labels).collect()
    }

    /// Returns the index of a curve's colour. The slider's curve always has the last one, which is the page's
    /// accent.
    #[must_use]
    pub fn colour_index(&self, curve: usize) -> usize {
        if self.slider_curve == Some(curve) { SETTINGS_MAX - 1 } else { curve }
    }

    fn colour(&self, curve: usize, shapes: &str) -> String {
        draw_coloured(self.colour_index(curve), shapes)
    }

    fn draw_axes(&self) -> String {
        let CumulativePlot { left, right, top, bottom, .. } = *self;
        let mut grid = String::new();
        let mut texts = String::new();
        for &tick in &self.axis.ticks {
            let x = self.x(tick);
            let value = self.metric.to_cost(u32::try_from(tick).unwrap_or(u32::MAX));
            grid += &format!("M{x:.1} {top}V{bottom:.1}");
            texts += &draw_text(
                (x, bottom + 18.0),
                r#"text-anchor="middle""#,
                &self.metric.rounded(value).to_string(),
            );
        }

        for (share, name) in [(0.0, "none"), (0.5, "median"), (0.99, "p99")] {
            let y = self.y(share);
            let text = say!("measure-share", name).to_string();
            grid += &format!("M{left} {y:.1}H{right:.1}");
            texts += &draw_text((left - 7.0, y + 4.0), r#"text-anchor="end""#, &text);
        }

        let heading = say!("measure-y-axis", metric = self.metric.name()).to_string();
        texts += &draw_text((left, top - 9.0), "", &heading);
        if self.distributions().iter().any(|it| it.unfinished() > 0) {
            let text = say!("measure-unfinished").to_string();
            texts += &draw_text((self.size.0, top - 9.0), r#"text-anchor="end""#, &text);
        }

        draw_axis_group(&grid, &texts)
    }

    fn draw_curve(&self, curve: usize) -> String {
        let width = if self.slider_curve == Some(curve) { 3.5 } else { 2.0 };
        let stroke =
            format!(r#"fill="none" stroke="currentColor" stroke-width="{width}" stroke-linejoin="round""#);

        let vertices: Vec<(f64, f64)> = self.list_vertices(curve).collect();
        let mut shapes = String::new();
        if let Some((first_x, _)) = vertices.first() {
            let steps: String = vertices.iter().map(|(x, y)| format!("H{x:.1}V{y:.1}")).collect();
            shapes += &format!(r#"<path d="M{first_x:.1} {:.1}{steps}" {stroke}/>"#, self.bottom);
        }

        if self.distributions()[curve].unfinished() > 0 {
            let column_x = self.column_x(curve);
            let (x, y) = vertices.last().copied().unwrap_or((column_x, self.bottom));
            let path = format!("M{x:.1} {y:.1}H{column_x:.1}V{}", self.top);
            shapes +=
                &format!(r#"<path class="plot-unfinished" d="{path}" {stroke} stroke-dasharray="3 4"/>"#);
        }

        let marked = [PercentileStatistic::Median, PercentileStatistic::P99]
            .map(|it| self.locate(self.find(curve, it)?));
        shapes.extend(marked.into_iter().flatten().map(|place| draw_dot(place, 4.0)));
        shapes
    }
}

/// Draws a label with a halo, and a short line to its curve.
fn draw_label(CurveLabel { text, anchor: (x, y), is_left, .. }: &CurveLabel) -> String {
    let (gap, anchor) = if *is_left { (-LABEL_GAP_PX, "end") } else { (LABEL_GAP_PX, "start") };
    let attributes = format!(r#"text-anchor="{anchor}" {HALO}"#);
    let text = draw_text((x + gap, y + 4.5), &attributes, text);
    format!(r#"{text}<path d="M{x:.1} {y:.1}h{:.1}" stroke="currentColor" stroke-width="1.5"/>"#, 0.75 * gap)
}

//! The space-time diagram around the chosen step: a lane for each server, a column for each event, an arrow for each message.
//!
//! Unlike the chart of a simulated run, it scrolls through up to 20,000 events and merges none of them.

use super::shared_panel_props::{LEFT, LogViewerSelectionProps};
use crate::labels::truncate_with_ellipsis;
use crate::widgets::localized_html::IntoHtml;
use std::ops::Range;
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_interop::import::ClusterLogView;
use wavetank_interop::import::diagram::{ImportedDiagramEvent, ImportedMessageArrow, point_of};
use yew::prelude::*;

/// The width of a column, in pixels.
const COLUMN: f64 = 24.0;
/// The height of a lane.
const LANE: f64 = 38.0;
/// The height of the slanted labels below the lanes.
const LABELS: f64 = 104.0;
/// The radius of an event.
const RADIUS: f64 = 5.0;

/// The visible columns of the diagram.
struct ImportedDiagramViewport<'a> {
    view: &'a ClusterLogView,
    columns: Range<usize>,
    /// The chosen event.
    cursor: usize,
}

/// Returns the index of the step that describes an event, if it is a key event.
fn step_of(view: &ClusterLogView, point: &ImportedDiagramEvent) -> Option<usize> {
    // The last step only says that the files end.
    view.steps.split_last()?.1.iter().position(|step| step.fact == point.fact)
}

fn sentence<'a>(view: &'a ClusterLogView, point: &'a ImportedDiagramEvent) -> &'a str {
    let step_sentence =
        || view.steps.iter().find(|step| step.fact == point.fact).map(|step| step.sentence.as_str());
    point.sentence.as_deref().or_else(step_sentence).unwrap_or_default()
}

fn middle(lane: usize) -> f64 {
    (lane as f64 + 0.5) * LANE
}

impl<'a> ImportedDiagramViewport<'a> {
    fn around(view: &'a ClusterLogView, cursor: usize, width: f64) -> ImportedDiagramViewport<'a> {
        let count = (((width - LEFT) / COLUMN) as usize).min(view.diagram.len());
        let first = cursor.saturating_sub(count / 2).min(view.diagram.len() - count);
        ImportedDiagramViewport { view, columns: first..first + count, cursor }
    }

    /// Returns the y coordinate below the last lane.
    fn bottom(&self) -> f64 {
        self.view.servers.len() as f64 * LANE
    }

    /// Returns an event's coordinates, relative to the first visible column.
    fn event_position(&self, column: usize) -> (f64, f64) {
        let x = (column as f64 - self.columns.start as f64 + 0.5) * COLUMN;
        (x, middle(self.view.diagram[column].server as usize))
    }

    /// Returns the arrows that begin or end in a visible column, each with its target.
    fn arrows(&self) -> impl Iterator<Item = (ImportedMessageArrow, usize)> {
        let points = self.view.diagram.iter().enumerate().skip(self.columns.start);
        let all = points.flat_map(|(to, point)| point.arrows.iter().map(move |arrow| (*arrow, to)));
        all.filter(|(arrow, to)| self.columns.contains(&arrow.from) || self.columns.contains(to))
    }

    fn arrow(&self, ImportedMessageArrow { from, certain }: ImportedMessageArrow, to: usize) -> Html {
        let ((x, y), (to_x, to_y)) = (self.event_position(from), self.event_position(to));
        let length = (to_x - x).hypot(to_y - y) - RADIUS;
        let angle = (to_y - y).atan2(to_x - x).to_degrees();
        let lit = [from, to].contains(&self.cursor);
        html! {
            <g class={classes!("foreign-arrow", (!certain).then_some("uncertain"), lit.then_some("chosen"))}
                transform={format!("translate({x} {y}) rotate({angle:.4})")}>
                <line x2={format!("{:.1}", length - 7.0)} />
                <path d={format!("M{length:.1} 0l-8-3.5v7z")} />
            </g>
        }
    }

    fn event(&self, column: usize, pick: &Callback<usize>) -> Html {
        let (point, (x, y), bottom) =
            (&self.view.diagram[column], self.event_position(column), self.bottom());
        let sentence = sentence(self.view, point);
        let class = classes!(
            "foreign-event",
            point.sentence.is_none().then_some("in-story"),
            (column == self.cursor).then_some("chosen")
        );
        html! {
            <g key={column} {class} transform={format!("translate({} 0)", LEFT + x)} onclick={pick.reform(move |_: MouseEvent| column)}>
                <title>{ sentence }</title>
                <rect x={(-COLUMN / 2.0).to_string()} width={COLUMN.to_string()} height={bottom.to_string()} />
                if point.left_out > 0 { <path class="foreign-gap" d={format!("M{} 0v{bottom}", -COLUMN / 2.0)} /> }
                <circle cy={y.to_string()} r={RADIUS.to_string()} />
                <text transform={format!("translate(3 {}) rotate(-40)", bottom + 9.0)}>{ truncate_with_ellipsis(point.label.as_deref().unwrap_or(sentence), 20) }</text>
            </g>
        }
    }

    fn picture(&self, width: f64, pick: &Callback<usize>) -> Html {
        html! {
            <svg class="foreign-diagram" width={width.to_string()} height={(self.bottom() + LABELS).to_string()} role="img"
                aria-label={say!("foreign-page-diagram").to_string()}>
                <g>{ for self.view.servers.iter().enumerate().map(|(lane, name)| html! {
                    <g key={lane} transform={format!("translate(0 {})", middle(lane))}>
                        <text class="foreign-name" x="4" y="5">{ truncate_with_ellipsis(name, 14) }</text>
                        <line class="foreign-lane" x1={LEFT.to_string()} x2="100%" />
                    </g>
                }) }</g>
                // A nested `<svg>` clips the arrows before they reach the server names.
                <svg x={LEFT.to_string()}>{ for self.arrows().map(|(arrow, to)| self.arrow(arrow, to)) }</svg>
                <g>{ for self.columns.clone().map(|column| self.event(column, pick)) }</g>
            </svg>
        }
    }

    /// Draws the selected event's description, with buttons for the previous and the next event.
    fn caption(&self, pick: &Callback<usize>) -> Html {
        let point = &self.view.diagram[self.cursor];
        let go = |to: usize, label: LocalizedText, sign: &'static str| {
            let onclick = pick.reform(move |_: MouseEvent| to);
            html! { <button type="button" class="button icon" aria-label={String::from(label)} {onclick}>{ sign }</button> }
        };
        html! {
            <div class="foreign-caption">
                { go(self.cursor.saturating_sub(1), say!("foreign-page-event-back"), "‹") }
                <p aria-live="polite">{ sentence(self.view, point) }<span class="faint">{ &point.place }</span></p>
                { go((self.cursor + 1).min(self.view.diagram.len() - 1), say!("foreign-page-event-on"), "›") }
            </div>
        }
    }

    /// Draws a legend for the visible uncertain arrows and omitted events.
    fn notes(&self) -> Html {
        let count: usize = self.view.diagram[self.columns.clone()].iter().map(|point| point.left_out).sum();
        html! {
            <>
                if self.arrows().any(|(arrow, _)| !arrow.certain) { <p class="foreign-note">{ say!("foreign-page-uncertain").into_html() }</p> }
                if count > 0 { <p class="foreign-note">{ say!("foreign-page-gap", count).into_html() }</p> }
            </>
        }
    }
}

/// The space-time diagram, or a note that the files have no messages. Selecting a key event jumps to its
/// step.
#[component]
pub fn ImportedDiagram(props: &LogViewerSelectionProps) -> Html {
    let view = props.view();
    let now = (props.at, props.step);
    // A message between two steps stays chosen until the step changes.
    let picked = use_state_eq(|| None::<((usize, usize), usize)>);
    let setter = picked.setter();
    use_effect_with(now, move |_| setter.set(None));
    let own = picked
        .filter(|(then, column)| *then == now && *column < view.diagram.len())
        .map(|(_, column)| column);
    let Some(cursor) = own.or_else(|| point_of(&view.diagram, view.steps[props.step].fact)) else {
        return html! { <p class="foreign-note">{ say!("foreign-page-no-messages").into_html() }</p> };
    };

    let part = props.clone();
    let pick = Callback::from(move |column: usize| {
        picked.set(Some((now, column)));
        if let Some(step) = step_of(part.view(), &part.view().diagram[column]) {
            part.choose.emit(step);
        }
    });

    let window = ImportedDiagramViewport::around(view, cursor, props.width);
    html! { <>{ window.picture(props.width, &pick) }{ window.caption(&pick) }{ window.notes() }</> }
}

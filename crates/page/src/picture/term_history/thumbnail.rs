//! A small static picture of a run's term history, for lists of runs and branches.

use super::dimensions::{GAP, bar_height_share};
use crate::labels::term_class;
use wavetank_explain::layout::term_history::{TermHistoryLayout, TermHistorySegment};
use wavetank_timeline::term_history::{NotableEventKind, ServerProcessStatus, ServerStatusRoleTerm};
use yew::prelude::*;

/// Draws the lanes as an SVG without text. `width` is the width for which `picture` was laid out, and `lane`
/// the height of a lane, both in pixels. `label` describes it for screen readers.
pub fn thumbnail(picture: &TermHistoryLayout, width: f64, lane: f64, label: String) -> Html {
    let lanes = picture.lanes.len();
    let step = lane + if lane < 6.0 { 1.0 } else { GAP };
    let height = step * lanes as f64;

    let bars = picture.lanes.iter().enumerate().flat_map(|(n, stretches)| {
        stretches.iter().enumerate().filter_map(move |(m, stretch)| {
            let (class, top, high) = bar_style(stretch, lane)?;
            let y = n as f64 * step + top;
            let wide = (stretch.end - stretch.x).max(0.5);
            Some(html! { <rect key={format!("{n}.{m}")} {class} x={px(stretch.x)} y={px(y)} width={px(wide)} height={px(high)} /> })
        })
    });

    let crosses: String = picture
        .lanes
        .iter()
        .enumerate()
        .map(|(n, stretches)| {
            let r = (lane / 2.0 - 0.5).min(3.5);
            let y = n as f64 * step + lane / 2.0;
            stretches
                .iter()
                .filter(|stretch| stretch.begins && is_down(stretch))
                .map(|stretch| cross(stretch.x + r, y, r))
                .collect::<String>()
        })
        .collect();

    let broken = picture.marks[NotableEventKind::Violation as usize].iter().map(|spot| {
        html! { <rect key={spot.mark.after.to_string()} class="tape-broken" x={px(spot.x - 1.0)} y="0" width="2" height={px(height)} /> }
    });

    html! {
        <svg class="tape-thumb" role="img" aria-label={label} viewBox={format!("0 0 {} {}", px(width), px(height))}
            width={px(width)} height={px(height)} preserveAspectRatio="none">
            { for bars }
            <path class="tape-crosses" d={crosses} />
            { for broken }
        </svg>
    }
}

fn px(x: f64) -> String {
    format!("{x:.1}")
}

fn is_down(stretch: &TermHistorySegment<ServerStatusRoleTerm>) -> bool {
    matches!(stretch.point.what.life, ServerProcessStatus::Down | ServerProcessStatus::Retired)
}

fn cross(x: f64, y: f64, r: f64) -> String {
    let left = x - r;
    let right = x + r;
    let top = y - r;
    let low = y + r;
    format!("M{left:.1} {top:.1}L{right:.1} {low:.1}M{right:.1} {top:.1}L{left:.1} {low:.1}")
}

/// Returns a bar's CSS classes, its offset from the top of its lane, and its height.
fn bar_style(stretch: &TermHistorySegment<ServerStatusRoleTerm>, lane: f64) -> Option<(Classes, f64, f64)> {
    let ServerStatusRoleTerm { life, role, term } = stretch.point.what;
    match life {
        ServerProcessStatus::Retired => None,
        ServerProcessStatus::Down => Some((classes!("tape-down"), lane / 2.0 - 0.5, 1.0)),
        ServerProcessStatus::Up | ServerProcessStatus::Paused => {
            let paused = (life == ServerProcessStatus::Paused).then_some("paused");
            let high = (lane * bar_height_share(role)).max(1.0);
            Some((classes!("tape-thumb-bar", term_class(term), paused), lane - high, high))
        }
    }
}

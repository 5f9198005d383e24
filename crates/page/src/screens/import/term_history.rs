//! Draws each imported server's terms, roles, crashes and partitions as a lane. All steps have the same
//! width, since many files have no times.

use super::shared_panel_props::{LEFT, LogViewerSelectionProps};
use crate::browser::dom;
use crate::labels::term_class;
use crate::widgets::localized_html::IntoHtml;
use wavetank_base::i18n::say;
use wavetank_interop::import::ClusterLogView;
use wavetank_interop::import::cluster_log::ImportedRole;
use wavetank_raft::Term;
use yew::prelude::*;

/// The height of a lane, in pixels.
const LANE: f64 = 30.0;
/// The right margin, in pixels.
const RIGHT: f64 = 8.0;

/// A range of steps in which a server keeps its term and role.
#[derive(Clone, Copy, Debug, PartialEq)]
struct RoleInterval {
    from: usize,
    term: u64,
    class: &'static str,
    /// The server's side of a partition.
    group: Option<usize>,
}

impl RoleInterval {
    /// Draws the interval as a bar that starts at `x` and is `long` pixels wide.
    fn draw_bar(self, x: f64, long: f64) -> Html {
        let RoleInterval { from, term, class, group } = self;
        let (text, colour) = match group {
            Some(group) => (char::from(b'A' + (group % 26) as u8).to_string(), group as u64 + 1),
            None if long > 118.0 => (say!("foreign-page-leads", term).into(), term),
            None => (term.to_string(), term),
        };
        let tall = matches!(class, "leads" | "apart");
        let height = match class {
            _ if tall => 22.0,
            "gone" => 2.0,
            _ => 10.0,
        };

        html! {
            <g key={from} class={classes!("stretch", class, term_class(Term(colour)))}>
                <rect x={format!("{x:.1}")} y={((LANE - height) / 2.0).to_string()} width={format!("{:.1}", (long - 1.0).max(1.0))}
                    height={height.to_string()} rx="3" />
                if tall && long > 16.0 { <text x={format!("{:.1}", x + 6.0)} y="19.5">{ text }</text> }
            </g>
        }
    }
}

/// Returns each server's intervals, in order.
fn role_intervals(view: &ClusterLogView) -> Vec<Vec<RoleInterval>> {
    let mut all: Vec<Vec<RoleInterval>> = vec![Vec::new(); view.servers.len()];
    for (from, step) in view.steps.iter().enumerate() {
        for row in &step.changed {
            let state = &row.standing;
            let class = match state.role {
                _ if row.down => "gone",
                _ if row.group.is_some() => "apart",
                _ if state.leader == Some(state.server) => "leads",
                Some(ImportedRole::Candidate | ImportedRole::PreCandidate) => "stands",
                _ => "follows",
            };
            let lane = &mut all[state.server as usize];
            let stretch = RoleInterval { from, term: state.term, class, group: row.group };
            if lane.last().is_none_or(|last| RoleInterval { from, ..*last } != stretch) {
                lane.push(stretch);
            }
        }
    }
    all
}

/// The term history, with a lane for each server. Clicking it selects a step.
#[component]
pub fn ImportedTermHistory(props: &LogViewerSelectionProps) -> Html {
    let view = props.view();
    let lanes = use_memo((props.views.clone(), props.at), |(views, at)| role_intervals(&views[*at]));
    let count = view.steps.len();
    let one = (props.width - LEFT - RIGHT) / count as f64;
    let x = |step: usize| LEFT + step as f64 * one;
    let height = LANE * lanes.len() as f64;
    let onclick = props.choose.reform(move |event: MouseEvent| {
        let left =
            dom::closest(&event, "svg").map_or(0.0, |element| element.get_bounding_client_rect().left());
        let at = (f64::from(event.client_x()) - left - LEFT) / one;
        (at.max(0.0) as usize).min(count - 1)
    });

    let stretch = |lane: &[RoleInterval], n: usize| {
        let from = lane[n].from;
        let to = lane.get(n + 1).map_or(count, |next| next.from);
        lane[n].draw_bar(x(from), x(to) - x(from))
    };
    let mark = |(n, step): (usize, &wavetank_interop::import::view::ImportedKeyEventView)| {
        let middle = x(n) + one / 2.0;
        let y = f64::from(step.server) * LANE + LANE / 2.0;
        if step.starts {
            return Some(
                html! { <path key={n} class="foreign-start" d={format!("M{:.1} {y:.1}m0-6l8 6l-8 6z", x(n))} /> },
            );
        }
        step.violates.then(|| {
            html! {
                <g key={n} class="foreign-fault" transform={format!("translate({middle:.1} {y:.1})")}>
                    <circle r="8" />
                    <path d="M-3.5-3.5l7 7m0-7l-7 7" />
                </g>
            }
        })
    };

    let is_fault = |stretch: &RoleInterval| matches!(stretch.class, "gone" | "apart");
    let has_faults = lanes.iter().flatten().any(is_fault) || view.steps.iter().any(|step| step.starts);
    html! {
        <>
        <svg class="foreign-tape" width={props.width.to_string()} height={height.to_string()} {onclick} role="img"
            aria-label={say!("foreign-page-tape").to_string()}>
            <rect class="foreign-here" x={format!("{:.1}", x(props.step))} width={format!("{:.1}", one.max(2.0))} y="0" height={height.to_string()} />
            { for lanes.iter().enumerate().map(|(n, lane)| html! {
                <g key={n} data-server={format!("S{}", n + 1)} transform={format!("translate(0 {})", n as f64 * LANE)}>
                    <text class="foreign-name" x="4" y="20">{ crate::labels::clip_name(&view.servers[n], 14) }</text>
                    { for (0..lane.len()).map(|at| stretch(lane, at)) }
                </g>
            }) }
            { for view.steps.iter().enumerate().filter_map(mark) }
        </svg>
        if has_faults { <p class="foreign-hint">{ say!("foreign-page-faults").into_html() }</p> }
        </>
    }
}

//! Draws a server's decision with the values that it compared, such as two terms or a count of votes.

pub mod append_entries;
pub mod source;
pub mod view_model;

use crate::i18n::say;
use crate::raft::{ServerId, ServerSet};
use crate::ui::browser::hooks::use_styles;
use crate::ui::labels::term_class;
use crate::ui::picture::geometry::{LogRowSize, PixelSize};
use crate::ui::picture::lesson_display_settings::{HideablePictureLayer, LessonDisplaySettings};
use crate::ui::picture::logs::column_widths::LogColumnLayout;
use crate::ui::picture::logs::view_model::{DeletedLogEntryView, LogRowView};
use crate::ui::picture::majority_count::MajorityCount;
use crate::ui::state::hooks::{use_run_store, use_view_of};
use std::rc::Rc;
use view_model::{QuorumTally, RequestValueComparisonView, RuleComparisonOperand, ServerDecisionView};
use yew::prelude::*;

/// The minimum gap between rows for drawing a decision. With less, only the cells are marked.
const GAP_MIN: f64 = 18.0;

/// Draws a comparison or a count as a line of boxes. Returns `None` for decisions that must line up with the
/// logs' columns.
pub fn draw_line(decision: &ServerDecisionView) -> Option<Html> {
    match decision {
        ServerDecisionView::Compare(comparison) => Some(draw_comparison(comparison)),
        ServerDecisionView::Count(tally) => Some(draw_tally(tally)),
        ServerDecisionView::Append(_) | ServerDecisionView::Next(_) => None,
    }
}

fn draw_comparison(
    RequestValueComparisonView { theirs, sign, own, is_vote, is_accepted }: &RequestValueComparisonView,
) -> Html {
    let draw_value = |value: &RuleComparisonOperand| {
        html! {
            <span class={classes!("compared-value", value.term.map_or("tc", term_class))}>
                <small>{ &value.title }</small><b data-owner={value.server.to_string()} data-short={value.short.clone()}>{ &value.text }</b>
            </span>
        }
    };
    let verdict = say!("decision-verdict", vote = *is_vote, accepted = *is_accepted);
    html! {
        <div class="decision">
            { draw_value(theirs) }<b class="decision-sign">{ *sign }</b>{ draw_value(own) }
            <b class={classes!("decision-verdict", if *is_accepted { "good" } else { "bad" })}><span>{ verdict.to_string() }</span></b>
        </div>
    }
}

fn draw_tally(&QuorumTally { server, index, counted, voters, outgoing }: &QuorumTally) -> Html {
    let draw_group = |(group, voters): (&str, ServerSet)| {
        let count = MajorityCount::new(counted, voters);
        let verdict = if count.have >= count.needs() { "good" } else { "open" };
        html! {
            <span class="tally">
                if group != "all" { <small>{ say!("decision-group", group).to_string() }</small> }
                { for voters.iter().map(|id| html! { <i class={classes!(counted.contains(id).then_some("counted"))}>{ id.to_string() }</i> }) }
                <b class={classes!("decision-verdict", verdict)}>{ say!("decision-count", have = count.have, of = count.of).to_string() }</b>
            </span>
        }
    };

    let groups =
        if outgoing.is_empty() { vec![("all", voters)] } else { vec![("old", outgoing), ("new", voters)] };
    let title = index.map_or_else(|| say!("decision-votes", server), |index| say!("decision-copies", index));
    html! { <div class="decision"><small class="decision-title">{ title.to_string() }</small>{ for groups.into_iter().map(draw_group) }</div> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LastDecisionRowProps {
    pub layers: Rc<LessonDisplaySettings>,
}

/// Below a lesson's picture: the two tallies of joint consensus, or the last decision if there are no logs to draw it in.
#[component]
pub fn LastDecisionRow(props: &LastDecisionRowProps) -> Html {
    let run_store = use_run_store();
    let decision = use_view_of(run_store, Rc::clone(&props.layers), |run_store, layers| {
        let latest =
            source::list_decisions(run_store, Some(layers)).into_iter().map(|(_, decision)| decision);
        let mut lines =
            latest.filter(|it| matches!(it, ServerDecisionView::Compare(_) | ServerDecisionView::Count(_)));
        // Prefer the counts with which a server has just won an election or committed an entry.
        let decided = lines
            .clone()
            .find(|it| matches!(it, ServerDecisionView::Count(tally) if !tally.outgoing.is_empty()));
        let counting = || source::read_joint_tally(run_store).map(ServerDecisionView::Count);
        decided
            .or_else(counting)
            .or_else(|| lines.next().filter(|_| !layers.shows(HideablePictureLayer::Logs)))
    });
    html! { <div class="decision-band">{ for decision.as_ref().as_ref().and_then(draw_line) }</div> }
}

#[derive(Clone, PartialEq, Properties)]
pub struct LogDecisionOverlayProps {
    pub decisions: Rc<Vec<(ServerId, ServerDecisionView)>>,
    pub rows: Rc<Vec<Rc<LogRowView>>>,
    pub ghosts: Rc<Vec<DeletedLogEntryView>>,
    pub columns: Rc<LogColumnLayout>,
    pub size: LogRowSize,
    pub room: PixelSize,
}

/// An overlay on the logs that shows each server's last decision in the gap below its row.
#[component]
pub fn LogDecisionOverlay(
    &LogDecisionOverlayProps { ref decisions, ref rows, ref ghosts, ref columns, size, room }: &LogDecisionOverlayProps,
) -> Html {
    let root = use_styles();
    let mut cells: Vec<_> = decisions.iter().flat_map(|(_, decision)| decision.list_cells()).collect();
    cells.dedup();
    let has_room = size.gap() >= GAP_MIN;
    let find_decision =
        |row: &LogRowView| decisions.iter().find(|(id, _)| *id == row.id && has_room).map(|(_, it)| it);

    let draw_row = |(n, row): (usize, &Rc<LogRowView>)| {
        let aligned = match find_decision(row) {
            Some(ServerDecisionView::Append(it)) => {
                append_entries::draw_append_entries(it, columns, size, &row.deleted_entries(ghosts))
            }
            Some(ServerDecisionView::Next(it)) => append_entries::draw_next(*it, columns, size),
            _ => Html::default(),
        };
        let own = cells.iter().filter(|(id, ..)| *id == row.id);
        let marks = own.filter_map(|(_, index, is_counted)| {
            append_entries::mark_cell(*index, *is_counted, columns, size)
        });
        html! { <g data-decided={row.id.to_string()} transform={format!("translate(0 {})", size.top(n))}>{ aligned }{ for marks }</g> }
    };

    let place_line = |(n, row): (usize, &Rc<LogRowView>)| {
        let line = draw_line(find_decision(row)?)?;
        let width = room.width - columns.left - 4.0;
        let style = format!(
            "left:{}px;top:{}px;width:{width}px;height:{}px",
            columns.left + 2.0,
            size.top(n) + size.cell + 3.0,
            (size.gap() - 6.0).min(64.0)
        );
        Some(html! { <div class="decision-gap" data-style={style}>{ line }</div> })
    };

    html! {
        <div ref={root}>
            <svg class="log-decisions" width={room.width.to_string()} height={room.height.to_string()}>{ for rows.iter().enumerate().map(draw_row) }</svg>
            { for rows.iter().enumerate().filter_map(place_line) }
        </div>
    }
}

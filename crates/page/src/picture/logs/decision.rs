//! Draws one decision of a server, framed and named, with the values that it compared or counted.

pub mod append_entries;
pub mod source;
pub mod view_model;

use crate::labels::{kind_label, term_class};
use crate::picture::majority_count::MajorityCount;
use std::cmp::Ordering;
use view_model::{ComparedValues, RequestComparisonView, ServerDecisionView};
use wavetank_base::i18n::{LocalizedText, say};
use wavetank_explain::sentences::majority_overlap::{CountedGroup, GroupCriterion};
use wavetank_raft::{Index, ServerSet, Term};
use yew::prelude::*;

/// Draws a comparison or a count. Returns `None` for an AppendEntries, which lines up with the logs' columns.
pub fn draw_frame(decision: &ServerDecisionView) -> Option<Html> {
    match decision {
        ServerDecisionView::Compare(comparison) => Some(draw_comparison(comparison)),
        ServerDecisionView::Count(group) => Some(draw_count(group)),
        ServerDecisionView::Append(_) => None,
    }
}

fn draw_value(title: LocalizedText, text: String, term: Option<Term>) -> Html {
    html! {
        <span class={classes!("compared-value", term.map_or("tc", term_class))}><small>{ title.to_string() }</small><b>{ text }</b></span>
    }
}

fn draw_log_end(title: LocalizedText, (term, index): (Term, Index)) -> Html {
    if index.0 == 0 {
        draw_value(title, say!("decision-empty").into(), None)
    } else {
        draw_value(title, say!("decision-entry", term, index).into(), Some(term))
    }
}

fn sign_of(order: Ordering) -> &'static str {
    match order {
        Ordering::Less => "<",
        Ordering::Equal => "=",
        Ordering::Greater => ">",
    }
}

fn draw_comparison(
    &RequestComparisonView { kind, from, to, values, is_vote, is_accepted }: &RequestComparisonView,
) -> Html {
    let title = |value: &str| say!("decision-value", value, server = to);
    let (theirs, sign, own) = match values {
        ComparedValues::Terms { theirs, own } => (
            draw_value(title("term"), theirs.to_string(), Some(theirs)),
            sign_of(theirs.cmp(&own)),
            draw_value(title("currentTerm"), own.to_string(), Some(own)),
        ),
        ComparedValues::LogEnds { theirs, own } => (
            draw_log_end(title("lastLog"), theirs),
            sign_of(theirs.cmp(&own)),
            draw_log_end(title("last"), own),
        ),
        ComparedValues::Vote { voted_for } => (
            draw_value(title("candidateId"), from.to_string(), None),
            "≠",
            draw_value(title("votedFor"), voted_for.to_string(), None),
        ),
    };

    html! {
        <div class="decision">
            <p>
                <b>{ say!("decision-request", kind = kind_label(kind), from, to).to_string() }</b>{ " " }
                <b class={classes!("decision-verdict", if is_accepted { "good" } else { "bad" })}>{ say!("decision-verdict", is_vote, is_accepted).to_string() }</b>
            </p>
            <p>{ theirs }<b class="decision-sign">{ sign }</b>{ own }</p>
        </div>
    }
}

fn draw_count(group: &CountedGroup) -> Html {
    let draw_tally = |(half, voters): (Option<&str>, ServerSet)| {
        let count = MajorityCount::new(group.servers, voters);
        let verdict = if count.have >= count.needs() { "good" } else { "open" };
        html! {
            <span class="tally">
                if let Some(half) = half { <small>{ say!("decision-half", half).to_string() }</small> }
                { for voters.iter().map(|id| html! { <i class={classes!(group.servers.contains(id).then_some("counted"))}>{ id.to_string() }</i> }) }
                <b class={classes!("decision-verdict", verdict)}>{ say!("decision-count", have = count.have, of = count.of).to_string() }</b>
            </span>
        }
    };

    let title = match group.criterion {
        GroupCriterion::VotedFor { candidate, term } => say!("decision-votes", candidate, term),
        GroupCriterion::Stores { index, term } | GroupCriterion::Acknowledged { index, term } => {
            say!("decision-copies", index, term)
        }
    };
    let halves = MajorityCount::list_halves(&group.configuration);
    html! {
        <div class="decision">
            <p><b>{ title.to_string() }</b></p>
            <p>{ for halves.into_iter().map(draw_tally) }</p>
        </div>
    }
}

//! Reads the chart of messages from the run.

use crate::state::run_store::sides::cuts_before;
use crate::state::run_store::{RunStore, SelectedItem};
use wavetank_base::i18n::say;
use wavetank_explain::sentences::{EventDescriptionContext, sentence};
use wavetank_explain::story::chart::{ChartOptions, MessageChart};
use wavetank_explain::why_questions::RunHeadline;
use wavetank_raft::{Index, ServerId, Term};
use wavetank_sim::EventId;

/// Returns the entry that was selected in the logs.
pub fn find_selected_entry(run_store: &RunStore) -> Option<(Index, Term)> {
    let Some(SelectedItem::Entry(id, index)) = run_store.selection().get() else { return None };
    run_store.with_shown(|run| Some((index, run.world().server(id)?.node.log().term_at(index)?)))
}

pub fn find_selected_server(run_store: &RunStore) -> Option<ServerId> {
    if let Some(SelectedItem::Server(id)) = run_store.selection().get() { Some(id) } else { None }
}

/// Returns the chart, highlighted for the part with the key `selected`, and a sentence about that highlight.
pub fn read_chart(
    run_store: &RunStore,
    options: ChartOptions,
    selected: Option<u64>,
) -> (MessageChart, Option<String>) {
    let selected_entry = find_selected_entry(run_store);
    let first =
        run_store.with_shown(|run| run.events().front().map_or(EventId(run.world().events()), |it| it.id));
    let earlier_cuts = run_store.with_timeline(|it| cuts_before(it.term_history(), Some(first)));
    let options = ChartOptions { earlier_cuts, ..options };

    run_store.with_shown(|run| {
        let mut chart = MessageChart::new(run, run.events(), options);
        let subject = selected.and_then(|key| chart.subject(key));
        if let Some((index, term)) = subject.map_or(selected_entry, |it| it.entry) {
            chart.highlight_entry(run, index, term);
            return (chart, Some(say!("view-follows-entry", index, term).into()));
        }

        let Some(event) = subject.and_then(|it| run.event(it.event)) else { return (chart, None) };
        chart.highlight_cone(run, event.id);
        let told = RunHeadline::of_event(run, &sentence(event, EventDescriptionContext::of(run)));
        (chart, Some(say!("view-cone", event = told.text).into()))
    })
}

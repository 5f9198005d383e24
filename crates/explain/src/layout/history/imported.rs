//! Chooses the part of an imported history that explains its verdict.

use super::chart::HistoryChart;
use super::labels::label_operation;
use super::spacing::{self, BarInput, ChartInput, LABEL_SIZE};
use super::{OPERATIONS_MAX, OperationBarStatus};
use std::collections::BTreeSet;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::say;
use wavetank_base::spelling::shortened_to;
use wavetank_check::history::HistoryOperation;
use wavetank_check::imported_history_data::{ImportedHistory, TimeIntervalNote};
use wavetank_check::linearizability::{
    LinearizabilityFailure, LinearizabilityReport, LinearizabilityVerdict,
};

/// The number of ordered operations shown before a failure.
const ORDER_MAX: usize = 50;
/// The most operations shown that cannot be linearized.
const UNORDERED_MAX: usize = 10;
/// The most annotations shown.
const BANDS_MAX: usize = 20;
/// The most characters in an annotation, and in a client's name.
const NOTE_MAX: usize = 60;
const NAME_MAX: usize = 18;
/// The least width of the picture, in pixels.
const WIDTH: f64 = 720.0;

impl HistoryChart {
    /// Lays out a checked history. If it is not linearizable, only the failing key is shown.
    #[must_use]
    pub fn of_file(history: &ImportedHistory, judgement: &LinearizabilityReport) -> HistoryChart {
        let operations = &history.history.0;
        let (verdict, failure) = match &judgement.verdict {
            LinearizabilityVerdict::Yes => ("yes", None),
            LinearizabilityVerdict::No(failure) => ("no", Some(failure)),
            LinearizabilityVerdict::Undecided => ("undecided", None),
        };
        let is_relevant = |at: &usize| failure.is_none_or(|it| operations[*at].op.key() == Some(&it.key));
        let relevant = by_key((0..operations.len()).filter(is_relevant), |at| (operations[*at].call_us, *at));
        let (shown, orders): (Vec<usize>, Vec<&[usize]>) = match failure {
            Some(failure) => (select_around(failure, operations, &relevant), vec![&failure.order]),
            None => {
                // The order at which a search gave up may be a dead end.
                let keys = judgement.keys.iter().filter(|_| judgement.verdict == LinearizabilityVerdict::Yes);
                (
                    relevant.iter().copied().take(OPERATIONS_MAX).collect(),
                    keys.map(|key| &key.order[..]).collect(),
                )
            }
        };

        let nowhere = failure.map_or(&[][..], |it| &it.nowhere[..it.nowhere.len().min(UNORDERED_MAX)]);
        let input = ChartInput {
            operations,
            bars: shown.iter().map(|at| read_bar(history, *at, nowhere)).collect(),
            orders,
            anchor: None,
            annotations: select_annotations(history, &shown),
            has_times: true,
            width: WIDTH,
            font_size: LABEL_SIZE,
        };
        let mut chart = HistoryChart::new(&input, spacing::place(&input));

        let part = say!("history-picture-part", shown = shown.len(), all = relevant.len());
        let notes = (shown.len() < relevant.len()).then_some(&part).into_iter().chain(&history.remarks);
        chart.diagram.title = say!("history-picture-title", verdict).into();
        chart.diagram.reason = failure.map(|failure| history.sentence(failure));
        chart.diagram.notes = notes.map(ToString::to_string).collect();
        chart
    }
}

/// Selects the end of the longest order, what cannot follow it, and the key's other calls in that interval.
fn select_around(
    failure: &LinearizabilityFailure,
    operations: &[HistoryOperation],
    of_key: &[usize],
) -> Vec<usize> {
    let tail = failure.order.iter().rev().take(ORDER_MAX);
    let mut shown = BTreeSet::from_iter(tail.chain(failure.nowhere.iter().take(UNORDERED_MAX)).copied());

    let from_us = shown.iter().map(|at| operations[*at].call_us).min().unwrap_or(0);
    let to_us = failure
        .nowhere
        .first()
        .and_then(|at| operations[*at].done.as_ref())
        .map_or(u64::MAX, |done| done.at_us);
    for at in of_key {
        if (from_us..=to_us).contains(&operations[*at].call_us) && shown.len() < OPERATIONS_MAX {
            shown.insert(*at);
        }
    }
    of_key.iter().copied().filter(|at| shown.contains(at)).collect()
}

fn read_bar(history: &ImportedHistory, at: usize, nowhere: &[usize]) -> BarInput {
    let operation = &history.history.0[at];
    let look = match nowhere.iter().position(|other| *other == at) {
        Some(0) => OperationBarStatus::Stuck,
        Some(_) => OperationBarStatus::Nowhere,
        None if operation.done.is_some() => OperationBarStatus::Returned,
        None => OperationBarStatus::Open,
    };
    let name = history.client(operation.client).unwrap_or_else(|| say!("history-picture-nobody").into());
    BarInput {
        at,
        end: operation.done.as_ref().map(|done| done.at_us),
        name: shortened_to(NAME_MAX, name),
        look,
        words: label_operation(operation),
        about: history.describe(operation),
    }
}

fn select_annotations(history: &ImportedHistory, shown: &[usize]) -> Vec<TimeIntervalNote> {
    let operations = shown.iter().map(|at| &history.history.0[*at]);
    let first_us = operations.clone().map(|it| it.call_us).min().unwrap_or(0);
    let last_us =
        operations.map(|it| it.done.as_ref().map_or(it.call_us, |done| done.at_us)).max().unwrap_or(0);

    let seen = history.annotations.iter().filter(|note| note.to_us >= first_us && note.from_us <= last_us);
    let clip = |note: &TimeIntervalNote| TimeIntervalNote {
        from_us: note.from_us.max(first_us),
        to_us: note.to_us.min(last_us),
        text: shortened_to(NOTE_MAX, note.text.clone()),
    };
    seen.take(BANDS_MAX).map(clip).collect()
}

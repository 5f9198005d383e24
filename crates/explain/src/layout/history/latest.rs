//! Chooses the latest requests of a run that fit into a view.

use super::labels::{label_finished, label_operation, label_request, name_client};
use super::spacing::{self, BarInput, ChartInput, ROW};
use super::{HistoryChart, KeyOrder, OPERATIONS_MAX, OperationBarStatus, RunHistory};
use crate::layout::figure::FONT_SIZE_MIN;
use wavetank_base::collections::by_key;
use wavetank_base::i18n::say;
use wavetank_sim::{ClientId, RequestOutcome};

/// The font sizes that are tried before a request is left out.
const FONT_SIZES: [f64; 3] = [18.0, 16.0, 14.0];

impl RunHistory {
    /// Returns the requests that have a bar, the last to end first. A resent write has one only if the order needs it.
    #[must_use]
    pub fn list_drawn(&self, order: &KeyOrder) -> Vec<usize> {
        let drawn =
            (0..self.requests.len()).filter(|at| !self.requests[*at].is_resent || order.order.contains(at));
        by_key(drawn, |at| std::cmp::Reverse((self.requests[*at].end.unwrap_or(u64::MAX), *at)))
    }

    /// Draws as many of `latest` as fit, and at least the first. Requests for other keys are faded.
    #[must_use]
    pub fn draw(&self, order: &KeyOrder, latest: &[usize], width: f64, height: f64) -> HistoryChart {
        let prepare = |count: usize, font_size| ChartInput {
            operations: &self.operations,
            bars: by_key(&latest[..count], |at| **at)
                .into_iter()
                .map(|at| self.read_bar(*at, order))
                .collect(),
            orders: vec![&order.order],
            anchor: order.anchor,
            annotations: Vec::new(),
            has_times: false,
            width,
            font_size,
        };
        let fits = |count, font_size| {
            let diagram = spacing::place(&prepare(count, font_size)).diagram;
            diagram.width <= width && diagram.height + ROW * font_size <= height
        };

        let counts: Vec<usize> = (1..=latest.len().min(OPERATIONS_MAX / 2)).collect();
        let count = counts.partition_point(|count| *count == 1 || fits(*count, FONT_SIZE_MIN));
        let input =
            prepare(count, FONT_SIZES.into_iter().find(|size| fits(count, *size)).unwrap_or(FONT_SIZE_MIN));
        let mut chart = HistoryChart::new(&input, spacing::place(&input));
        for part in &mut chart.figure.parts {
            part.is_faded =
                part.key.is_some_and(|at| self.operations[at as usize].op.key() != Some(&order.key));
        }
        chart
    }

    fn read_bar(&self, at: usize, order: &KeyOrder) -> BarInput {
        let operation = &self.operations[at];
        let request = self.requests[at];
        let is_open = operation.done.is_none() && !request.has_failed;
        let words = match request.end {
            _ if request.is_resent => say!("chart-resent", request = label_request(&operation.op)).into(),
            _ if request.has_failed => label_finished(&operation.op, &RequestOutcome::Failed),
            _ if operation.client == 0 => label_request(&operation.op),
            Some(_) if is_open => label_finished(&operation.op, &RequestOutcome::Unknown),
            Some(_) => label_operation(operation),
            None => say!("chart-waiting", request = label_request(&operation.op)).into(),
        };
        let look = match is_open {
            true => OperationBarStatus::Open,
            false if order.marked.contains(&at) => OperationBarStatus::Stuck,
            false => OperationBarStatus::Returned,
        };

        let name = match operation.client {
            0 => say!("chart-no-client").into(),
            number => name_client(ClientId(number as u8)),
        };
        let end = if is_open { None } else { request.end };
        BarInput { at, end, about: format!("{name}: {words}"), name, look, words }
    }
}

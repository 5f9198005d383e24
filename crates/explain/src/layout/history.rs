//! Lays out what clients saw, in a run or in an imported history. Each request is a bar from call to answer in its
//! client's row. Dots give an order that explains the answers, and an answer that no order explains is red.
//!
//! **The x axis shows order, not duration.** Calls, answers and dots are spaced to fit their labels.

mod chart;
mod imported;
pub(crate) mod labels;
mod latest;
mod order;
mod requests;
mod spacing;
mod svg;

pub use chart::HistoryChart;
pub use order::{KeyOrder, OrderVerdict};
pub use requests::{Request, RunHistory, is_reported};

use wavetank_check::imported_history_data::ImportedHistory;
use wavetank_check::linearizability::LinearizabilityReport;

/// The most operations in one picture. More would be unreadable.
pub const OPERATIONS_MAX: usize = 80;

/// The status of an operation, which decides its bar's style.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OperationBarStatus {
    /// The operation returned.
    Returned,
    /// The operation never returned.
    Open,
    /// The operation is another candidate for the next position in the order, but does not fit either.
    Nowhere,
    /// The operation must come next in the order, but does not fit.
    Stuck,
}

/// An operation as a bar from call to return.
#[derive(Clone, Debug, PartialEq)]
pub struct OperationBar {
    /// The x coordinate of the call.
    pub from: f64,
    /// The x coordinate of the return.
    pub to: f64,
    /// The y coordinate of the row's centre.
    pub y: f64,
    /// The operation's status.
    pub look: OperationBarStatus,
    /// A short label with the request and its result.
    pub words: String,
    /// A full sentence for the tooltip.
    pub about: String,
}

/// The point at which an operation takes effect.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct LinearizationPoint {
    /// The x coordinate.
    pub x: f64,
    /// The y coordinate of the operation's row.
    pub y: f64,
    /// The position in the linearization order, from 1.
    pub number: usize,
}

/// An annotated interval of the history.
#[derive(Clone, Debug, PartialEq)]
pub struct AnnotatedHistoryInterval {
    /// The x coordinate of the start.
    pub from: f64,
    /// The x coordinate of the end.
    pub to: f64,
    /// The y coordinate of the label.
    pub y: f64,
    /// The annotation's text.
    pub words: String,
}

/// The layout of a client history, in pixels.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ClientHistoryDiagram {
    /// The total width.
    pub width: f64,
    /// The total height.
    pub height: f64,
    /// The verdict of the linearizability check.
    pub title: String,
    /// Why the history is not linearizable, if it is not.
    pub reason: Option<String>,
    /// Remarks on omitted operations and on the imported file.
    pub notes: Vec<String>,
    /// Where the rows begin.
    pub top: f64,
    /// Each client's name and y coordinate.
    pub names: Vec<(String, f64)>,
    /// The operations.
    pub bars: Vec<OperationBar>,
    /// The linearization points, in order.
    pub points: Vec<LinearizationPoint>,
    /// The annotations.
    pub bands: Vec<AnnotatedHistoryInterval>,
    /// The x coordinate and text of each time label.
    pub ticks: Vec<(f64, String)>,
}

impl ClientHistoryDiagram {
    /// Returns the x coordinate of the operation that cannot be linearized, if any.
    #[must_use]
    pub fn stuck_at(&self) -> Option<f64> {
        self.bars.iter().find(|bar| bar.look == OperationBarStatus::Stuck).map(|bar| bar.from)
    }
}

/// Lays out a checked history. If it is not linearizable, only the failing key is shown.
#[must_use]
pub fn picture(history: &ImportedHistory, judgement: &LinearizabilityReport) -> ClientHistoryDiagram {
    HistoryChart::of_file(history, judgement).diagram
}

//! What a step shows in the place of the picture.

use super::{ExperimentLessonStep, MajoritiesBlock};
use wavetank_raft::{Index, ServerId, ServerSet, Term};

/// A step's picture. The default is the whole cluster.
#[derive(Clone, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct StepScene {
    /// The parts of the picture named by the latest `show:` line. `None` shows everything.
    pub layers: Option<Vec<&'static str>>,
    /// Whether this step has `show: none`, and so no picture.
    pub hides_picture: bool,
    /// The server that the latest `show:` line names, as in `inside S2`.
    pub inside: Option<ServerId>,
    /// The highlighted log entries.
    pub cells: Vec<(ServerId, Index)>,
    /// The commands that are drawn in entries which have none, by index and term.
    pub values: Vec<(Index, Term, String)>,
    /// The experiment that the step shows instead of a cluster.
    pub measure: Option<ExperimentLessonStep>,
    /// The drawing of two majorities that the step shows instead of a cluster.
    pub majorities: Option<MajoritiesBlock>,
    /// The servers that the picture is limited to. `None` shows all.
    pub focus: Option<ServerSet>,
}

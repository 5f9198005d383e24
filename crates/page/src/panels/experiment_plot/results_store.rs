//! The results of the last experiment, and the view in which they are shown.

use crate::state::page_handle::PerScreenStore;
use crate::state::store::namespaced_storage::NamespacedStorage;
use std::sync::Arc;
use wavetank_experiments::{Experiment, ExperimentResults, SweepCoverage, SweepResults};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PlotView {
    /// A dot for each setting.
    Sweep,
    /// A cumulative curve for each setting.
    Cumulative,
}

impl PlotView {
    /// The paper draws Figure 16 as curves, and lessons with the first defaults speak of theirs.
    fn choose_default(experiment: &Experiment) -> PlotView {
        let has_first_defaults = experiment.parameters().any(|line| line == ("defaults", "1"));
        let has_dots =
            experiment.slider().is_some() || !has_first_defaults && experiment.settings().len() > 1;
        if has_dots && !experiment.name().starts_with("figure-16") {
            PlotView::Sweep
        } else {
            PlotView::Cumulative
        }
    }
}

/// An experiment's results so far, and their view.
#[derive(Clone, PartialEq)]
pub struct PlottedResults {
    pub sweep: SweepResults,
    pub view: PlotView,
}

impl PlottedResults {
    /// Returns the positions of the slider that the view needs.
    pub fn positions(&self) -> &[Arc<ExperimentResults>] {
        match self.view {
            PlotView::Sweep => self.sweep.positions(),
            PlotView::Cumulative => std::slice::from_ref(self.sweep.current()),
        }
    }

    /// Returns how many of the trials that the view needs have run, and their total number.
    pub fn progress(&self) -> (usize, usize) {
        match self.view {
            PlotView::Sweep => self.sweep.progress(),
            PlotView::Cumulative => self.sweep.current().progress(),
        }
    }

    pub fn to_svg(&self) -> String {
        match self.view {
            PlotView::Sweep => self.sweep.to_svg(),
            PlotView::Cumulative => self.sweep.current().to_svg(),
        }
    }
}

/// The results outlive the plot, so that Back shows them at once.
#[derive(Default)]
pub struct ExperimentResultsStore {
    pub plotted: Option<PlottedResults>,
    /// Whether the user has stopped the trials, or a worker has failed.
    pub(super) is_stopped: bool,
    pub(super) failure: Option<String>,
}

impl PerScreenStore for ExperimentResultsStore {
    // One student's attempts would give the answer away to the next.
    const IS_PER_STUDENT: bool = true;

    fn load(_: NamespacedStorage) -> ExperimentResultsStore {
        ExperimentResultsStore::default()
    }
}

impl ExperimentResultsStore {
    /// The results of an experiment, as far as they are known.
    pub fn results_of(&self, experiment: &Experiment, coverage: SweepCoverage) -> PlottedResults {
        let view = PlotView::choose_default(experiment);
        let Some(known) = &self.plotted else {
            return PlottedResults {
                sweep: SweepResults::new(ExperimentResults::new(experiment.clone()), coverage),
                view,
            };
        };

        let is_same_sweep = known.sweep.is_sweep_of(experiment, coverage);
        if is_same_sweep && known.sweep.current().experiment() == experiment {
            return known.clone();
        }
        let view = if is_same_sweep { known.view } else { view };
        PlottedResults { sweep: known.sweep.reused_for(experiment.clone(), coverage), view }
    }

    /// Stops the trials, or lets them continue.
    pub(super) fn set_stopped(&mut self, is_stopped: bool) {
        self.is_stopped = is_stopped;
        self.failure = None;
    }

    pub(super) fn keep_attempt(&mut self, at: u32) {
        if let Some(plotted) = &mut self.plotted {
            plotted.sweep.keep_attempt(at);
        }
    }

    pub fn switch_view(&mut self) {
        if let Some(PlottedResults { view, .. }) = &mut self.plotted {
            *view = if *view == PlotView::Sweep { PlotView::Cumulative } else { PlotView::Sweep };
        }
    }
}

#[cfg(test)]
mod tests {
    use super::PlotView::{Cumulative, Sweep};
    use super::*;

    #[test]
    fn the_first_view_depends_on_the_experiment_and_on_whether_it_is_in_an_older_lesson() {
        for (text, expected) in [
            ("figure-16-scale", [Cumulative, Cumulative]),
            ("commit", [Cumulative, Cumulative]),
            ("commit\nvary=servers=3,5", [Cumulative, Sweep]),
            ("continent", [Sweep, Sweep]),
        ] {
            let experiments = [Experiment::parse_lesson_block(text), Experiment::parse(text)];
            assert_eq!(experiments.map(|it| PlotView::choose_default(&it.unwrap())), expected, "{text}");
        }
    }
}

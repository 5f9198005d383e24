//! The state of the Import screen: the chosen files, and the worker's results.

use crate::import::ClusterLogView;
use crate::ui::jobs::job_runner::WorkerJob;
use crate::ui::jobs::job_update::JobUpdate;
use crate::ui::state::page_handle::PerScreenStore;
use crate::ui::state::store::namespaced_storage::NamespacedStorage;
use std::rc::Rc;

/// The Import screen's job, files and results. `F` is the file handle, which tests replace.
pub struct ImportScreenStore<F> {
    pub job: Option<WorkerJob>,
    pub files: Vec<F>,
    /// Counts jobs. The screen starts a worker for each number.
    pub job_number: u32,
    /// The job's latest progress, error or verdict.
    pub job_update: Option<JobUpdate>,
    /// The imported clusters. They stay on the screen while the files are read again to search for a goal.
    pub views: Option<Rc<Vec<ClusterLogView>>>,
}

impl<F: 'static> PerScreenStore for ImportScreenStore<F> {
    fn load(_: NamespacedStorage) -> Self {
        ImportScreenStore { job: None, files: Vec::new(), job_number: 0, job_update: None, views: None }
    }
}

impl<F> ImportScreenStore<F> {
    /// Replaces everything. Without a job, the screen asks for files.
    pub fn open(&mut self, job: Option<WorkerJob>, files: Vec<F>) {
        self.job = job;
        self.files = files;
        self.views = None;
        self.restart(None);
    }

    /// Repeats the job with a goal for logs, or with the initial value of a history's keys.
    pub fn restart(&mut self, parameter: Option<String>) {
        if let Some(WorkerJob::Open(old) | WorkerJob::Judge(_, old)) = &mut self.job {
            *old = parameter;
        }
        self.job_number += 1;
        self.job_update = self.job.is_some().then_some(JobUpdate::Reading { percent: 0 });
    }

    pub fn receive(&mut self, job_number: u32, update: JobUpdate) {
        match update {
            _ if job_number != self.job_number => {}
            JobUpdate::Opened(views) => {
                self.views = Some(Rc::new(views));
                self.job_update = None;
            }
            update => self.job_update = Some(update),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ui::state::store::namespaced_storage::MemoryStorage;

    #[test]
    fn views_outlast_a_goal_but_not_other_files() {
        let mut store = ImportScreenStore::load(NamespacedStorage::new(Rc::new(MemoryStorage::default())));
        store.open(Some(WorkerJob::Open(None)), vec!["a.db"]);
        store.receive(1, JobUpdate::Opened(Vec::new()));
        store.restart(Some("leaders = 2".into()));
        assert_eq!(store.job, Some(WorkerJob::Open(Some("leaders = 2".into()))));
        assert!(store.views.is_some());

        store.open(Some(WorkerJob::Open(None)), vec!["b.db"]);
        store.receive(2, JobUpdate::Opened(Vec::new()));
        assert_eq!((store.views, store.job_update), (None, Some(JobUpdate::Reading { percent: 0 })));
    }
}

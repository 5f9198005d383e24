//! The state of the Import screen: the chosen files, and the worker's results.

use crate::jobs::job_runner::WorkerJob;
use crate::jobs::job_update::JobUpdate;
use crate::state::page_handle::PerScreenStore;
use crate::state::run_store::NoticeKind;
use crate::state::store::namespaced_storage::NamespacedStorage;
use std::rc::Rc;
use wavetank_interop::import::ClusterLogView;

/// The check of one history, or the import of all logs. `F` is the file handle, which tests replace.
pub struct ImportTask<F> {
    pub job: WorkerJob,
    pub files: Vec<F>,
    /// The job's latest progress, error or verdict.
    pub job_update: Option<JobUpdate>,
    /// The imported clusters. They stay on the screen while the files are read again to search for a goal.
    pub views: Option<Rc<Vec<ClusterLogView>>>,
    /// A sentence for each log that could not be read, and so is missing from `views`.
    pub unread: Vec<String>,
}

impl<F> ImportTask<F> {
    /// Takes [`WorkerJob::Open`] for logs, or [`WorkerJob::Judge`] for a history.
    pub fn new(job: WorkerJob, files: Vec<F>) -> ImportTask<F> {
        let job_update = Some(JobUpdate::Reading { percent: 0 });
        ImportTask { job, files, job_update, views: None, unread: Vec::new() }
    }

    pub fn is_history(&self) -> bool {
        matches!(self.job, WorkerJob::Judge(..))
    }
}

/// The Import screen's tasks. They run one after the other, since each may take much memory.
pub struct ImportScreenStore<F> {
    pub tasks: Vec<ImportTask<F>>,
    /// What became of the other files that were opened with these.
    pub messages: Vec<(NoticeKind, String)>,
    /// Counts the changes to the tasks' jobs, so that the result of an earlier job is ignored.
    pub revision: u32,
}

impl<F: 'static> PerScreenStore for ImportScreenStore<F> {
    fn load(_: NamespacedStorage) -> Self {
        ImportScreenStore { tasks: Vec::new(), messages: Vec::new(), revision: 0 }
    }
}

impl<F> ImportScreenStore<F> {
    /// Replaces everything. Without a task, the screen asks for files.
    pub fn open(&mut self, tasks: Vec<ImportTask<F>>, messages: Vec<(NoticeKind, String)>) {
        *self = ImportScreenStore { tasks, messages, revision: self.revision + 1 };
    }

    /// The index of the first task that has no result yet.
    pub fn running(&self) -> Option<usize> {
        self.tasks.iter().position(|task| task.job_update.as_ref().is_some_and(|update| !update.is_result()))
    }

    /// Repeats a task with a goal for logs, or with the initial value of a history's keys.
    pub fn restart(&mut self, index: usize, parameter: Option<String>) {
        let Some(task) = self.tasks.get_mut(index) else { return };
        if let WorkerJob::Open(old) | WorkerJob::Judge(_, old) = &mut task.job {
            *old = parameter;
        }
        self.retry(index);
    }

    /// Repeats a task as it is.
    pub fn retry(&mut self, index: usize) {
        let Some(task) = self.tasks.get_mut(index) else { return };
        task.job_update = Some(JobUpdate::Reading { percent: 0 });
        self.revision += 1;
    }

    pub fn receive(&mut self, revision: u32, index: usize, update: JobUpdate) {
        if revision != self.revision {
            return;
        }
        let task = &mut self.tasks[index];
        match update {
            JobUpdate::Opened(views, unread) => {
                task.views = Some(Rc::new(views));
                task.unread = unread;
                task.job_update = None;
            }
            update => task.job_update = Some(update),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::store::namespaced_storage::MemoryStorage;

    fn empty_store() -> ImportScreenStore<&'static str> {
        ImportScreenStore::load(NamespacedStorage::new(Rc::new(MemoryStorage::default())))
    }

    fn logs(file: &'static str) -> ImportTask<&'static str> {
        ImportTask::new(WorkerJob::Open(None), vec![file])
    }

    #[test]
    fn views_outlast_a_goal_but_not_other_files() {
        let mut store = empty_store();
        store.open(vec![logs("a.db")], Vec::new());
        store.receive(1, 0, JobUpdate::Opened(Vec::new(), Vec::new()));
        store.restart(0, Some("leaders = 2".into()));
        assert_eq!(store.tasks[0].job, WorkerJob::Open(Some("leaders = 2".into())));
        assert!(store.tasks[0].views.is_some());

        store.open(vec![logs("b.db")], Vec::new());
        store.receive(2, 0, JobUpdate::Opened(Vec::new(), Vec::new()));
        assert_eq!((&store.tasks[0].views, store.running()), (&None, Some(0)));
    }

    #[test]
    fn tasks_run_in_turn_and_keep_their_own_results() {
        let history = |file| ImportTask::new(WorkerJob::Judge(String::new(), None), vec![file]);
        let failed = |why: &str| JobUpdate::Failed(why.into());
        let mut store = empty_store();
        store.open(vec![history("a.edn"), history("b.edn")], Vec::new());
        store.receive(1, 0, failed("a"));
        assert_eq!(store.running(), Some(1));
        store.receive(1, 1, failed("b"));
        assert_eq!((store.running(), &store.tasks[0].job_update), (None, &Some(failed("a"))));

        store.restart(0, Some("0".into()));
        assert_eq!((store.running(), &store.tasks[1].job_update), (Some(0), &Some(failed("b"))));
    }
}

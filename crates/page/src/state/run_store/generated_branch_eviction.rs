//! Tracks which runs and branches the page generated, so that they never evict the user's own.

use super::{RunAuthor, RunStore};
use wavetank_timeline::{BRANCHES_MAX, BranchId, Caption, Recording, RecordingError, SEMANTICS, Timeline};

impl RunStore {
    /// Calls `open`. If it opens another run, that run is attributed to `author`, even if `open` acts in it.
    pub fn open_as<T>(&self, author: RunAuthor, open: impl FnOnce() -> T) -> T {
        let before = self.0.autosave.id();
        let result = open();
        if self.0.autosave.id() != before {
            self.0.autosave.set_author(author);
        }
        result
    }

    /// Marks a branch and its run as the user's own.
    pub(super) fn claim_branch(&self, id: BranchId) {
        self.0.generated.borrow_mut().retain(|other| *other != id);
        self.0.autosave.set_author(RunAuthor::User);
    }

    /// In a full run, deletes the oldest branch that the page made. Returns whether there is room.
    pub(super) fn make_room_for_branch(&self) -> bool {
        let mut timeline = self.0.timeline.borrow_mut();
        let generated = self.0.generated.borrow();
        timeline.branches().count() < BRANCHES_MAX
            || generated.iter().any(|id| timeline.find_branch(*id).is_some() && timeline.delete(*id))
    }

    /// Finds or adds the branch with this recording. If the user's branches leave no room, opens it as a new
    /// run.
    pub(super) fn add_generated_branch(
        &self,
        recording: Recording,
        title: &str,
        captions: Vec<Caption>,
    ) -> Result<BranchId, RecordingError> {
        let recording = Recording { semantics: SEMANTICS, ..recording };
        let is_new =
            self.with_timeline(|timeline| timeline.branches().all(|branch| *branch.recording() != recording));
        if is_new && !self.make_room_for_branch() {
            let timeline = Timeline::of(&recording)?;
            self.open_as(RunAuthor::Page, || self.replace_timeline(timeline));
        }
        let id = self.0.timeline.borrow_mut().add(&recording, title, captions)?;
        self.0.generated.borrow_mut().extend(is_new.then_some(id));
        Ok(id)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::run_store::Autosave;
    use wavetank_sim::Setup;
    use wavetank_timeline::StartState;

    struct FixedIdAutosaveStub;

    impl Autosave for FixedIdAutosaveStub {
        fn id(&self) -> String {
            "run".into()
        }
    }

    #[test]
    fn examples_never_push_out_the_branches_of_a_person() {
        let create = |seed| {
            RunStore::new_headless(&Setup::new(3, seed), StartState::Empty, &FixedIdAutosaveStub, true)
                .unwrap()
        };
        let run_store = create(1);
        let present = |seed| {
            run_store
                .walkthroughs()
                .open_as_walkthrough(create(seed).recording(), "Example", Vec::new(), 0)
                .unwrap()
        };
        let count_own =
            || run_store.document().branches.iter().filter(|it| it.recording.setup.seed.0 == 1).count();
        let first = run_store.with_timeline(|timeline| timeline.branch().id());
        (2..100).for_each(present);
        assert_eq!(count_own(), 1);

        run_store.switch(first);
        (1..BRANCHES_MAX).for_each(|_| run_store.fork());
        assert_eq!(count_own(), BRANCHES_MAX);

        present(2);
        assert!(run_store.walkthroughs().walkthrough().is_some());
        run_store.go_back();
        assert_eq!(count_own(), BRANCHES_MAX);
    }
}

//! Navigation: seeking in time, switching branches, and returning to earlier runs.

use super::{Tank, Tone};
use crate::explain::{self, Scene, sentence};
use crate::i18n::{Arg, say};
use crate::sim::What;
use crate::timeline::{
    BRANCHES_MAX, BranchId, Document, EVENTS_MAX, Landmark, Recording, RecordingError, SEMANTICS, Standing,
    Target, Timeline,
};
use crate::ui::browser::clock::now_ms;
use crate::ui::words::clip;

/// The time budget for seeking in one frame, in real milliseconds.
const SEEK_MS: f64 = 12.0;
/// How many events one slice of a seek covers.
const SLICE: u64 = 1000;
/// The maximum number of events searched for the next commit, leader or other landmark.
const LANDMARK_EVENTS: u64 = 20_000;
/// The maximum length of the back history.
const EARLIER_MAX: usize = 12;
/// The maximum length of a generated branch name, in characters.
const NAME_MAX: usize = 60;

/// A branch or run that was open before, and to which the user can return.
pub enum Earlier {
    /// A branch of the open run.
    Branch(BranchId),
    /// Another run, with its id among the saved runs.
    Document(String, Box<Document>),
}

// Seeking in time.
impl Tank {
    /// Pauses, and seeks to a moment of the branch. A long seek is spread over several frames.
    pub fn seek(&self, to: Target) {
        self.0.playing.set(false);
        self.0.sought.set(Some((to, false)));
        self.0.then.set(None);
        self.go_on_seeking();
    }

    /// Seeks in a newly opened branch. One from an earlier version is first replayed to its end, to find out
    /// whether it diverges.
    fn seek_at_first(&self, to: Target, plays: bool) {
        let open = self.look(|timeline| timeline.branch().standing() == Standing::Open);
        self.0.sought.set(Some((if open { Target::End } else { to }, plays)));
        self.0.then.set(open.then_some(to));
        self.go_on_seeking();
    }

    /// Continues the pending seek, within one frame's time budget.
    pub(super) fn go_on_seeking(&self) {
        let Some((target, plays)) = self.0.sought.get() else { return };

        let until_ms = now_ms() + SEEK_MS;
        let mut found = false;
        while !found && now_ms() < until_ms && !self.is_full() {
            found = self.0.timeline.borrow_mut().seek(target, SLICE);
        }

        if self.is_full() && !found {
            self.0.sought.set(None);
            self.notify(Tone::Trouble, say!("run-moment-too-far", most = EVENTS_MAX));
        } else if found {
            let then = self.0.then.take();
            self.0.sought.set(then.map(|then| (then, plays)));
            self.0.playing.set(plays && then.is_none());
        }
        self.moved();
    }

    /// Whether the run has reached the limit on events.
    fn is_full(&self) -> bool {
        self.with(|run| run.world().events() >= EVENTS_MAX)
    }

    /// Completes the pending seek without waiting for more frames.
    pub fn find_now(&self) {
        while self.0.sought.get().is_some() {
            self.go_on_seeking();
        }
    }

    /// Warns once if the run replays differently from its stored digests. A saved run from an earlier version
    /// stays protected unless it replays identically.
    pub(super) fn compare_with_its_file(&self) {
        let standing = self.look(|timeline| timeline.branch().standing());
        match standing {
            Standing::Own => self.0.keeper.take_over(),
            Standing::GoneOn => self.0.keeper.go_on_in_copy(),
            _ => {}
        }

        if self.0.warned.get().is_some() {
            return;
        }
        if let Some(difference) = explain::standing(standing, self.look(|it| it.branch().made_by())) {
            let id = if self.0.keeper.is_protected() {
                self.add_notice(Tone::Trouble, say!("run-differs-protected", difference).into())
            } else {
                self.add_notice(Tone::Trouble, difference.into())
            };
            self.0.warned.set(Some(id));
        }
    }

    /// Continues the branch under this version's semantics.
    pub fn go_on_here(&self) {
        self.0.timeline.borrow_mut().go_on_here();
        self.changed();
    }

    /// Updates the view after a jump in time.
    fn moved(&self) {
        self.reset_animation(None);
        self.compare_with_its_file();
        self.0.view_us.set(self.now_us() as f64);
        // After seeking backwards, later violations should pause the run again.
        self.0.heeded.set(self.0.heeded.get().min(self.with(|run| run.violations().len())));
        self.passed();
        self.changed();
    }

    /// Pauses, and jumps to the next or previous landmark, such as a commit or a new leader.
    pub fn go_to(&self, what: Landmark, forward: bool) {
        self.find_now();
        self.0.playing.set(false);
        let found = self.0.timeline.borrow_mut().go_to(what, forward, LANDMARK_EVENTS);
        self.0.heeded.set(self.with(|run| run.violations().len()));
        self.moved();
        self.reset_animation(self.with(|run| run.world().events().checked_sub(1)));

        if !found {
            let what = match what {
                Landmark::Event => "event",
                Landmark::Message => "message",
                Landmark::Action => "action",
                Landmark::Commit => "commit",
                Landmark::Leader => "leader",
                Landmark::Refusal => "refusal",
                Landmark::Deletion => "deletion",
                Landmark::Violation => "violation",
            };
            let text = if forward { say!("run-none-after", what) } else { say!("run-none-before", what) };
            self.notify(Tone::Note, text);
        }
    }

    /// Seeks to just before the last action, which stays in the branch. In a run without actions, returns to
    /// the previous run.
    pub fn undo_action(&self) {
        self.find_now();
        let before = self.look(|timeline| timeline.before_last_action());
        match before {
            Some(events) => {
                self.seek(Target::Events(events));
                self.notify(Tone::Note, say!("run-before-action"));
            }
            None if self.earlier().is_some() && self.look(|it| it.recording().actions.is_empty()) => {
                self.go_back();
            }
            None => self.notify(Tone::Note, say!("run-nothing-to-undo")),
        }
    }
}

// Branches.
impl Tank {
    /// Starts a branch at this moment without acting. What came later stays in the original.
    pub fn fork(&self) {
        self.find_now();
        self.0.keeper.go_on_in_copy();
        self.make_room_for_branch();
        self.0.timeline.borrow_mut().fork();
        self.claim_branch(self.look(|timeline| timeline.branch().id()));
        self.branched();
        self.note_branches();
        self.end_playback();
    }

    /// Names a new branch after its first action, and notifies the user.
    pub(super) fn branched(&self) {
        let name = self.look(|timeline| {
            let run = timeline.run();
            let mut events = run
                .events()
                .iter()
                .skip_while(|event| Some(event.id.0) < timeline.branch().origin().map(|(_, fork)| fork));
            let event = events.find(|event| matches!(event.what, What::Acted { .. }))?;
            let text = sentence(event, Scene::of(run)).text.to_string();
            let short = text.split([':', ';', '.', ',', '：', '。', '，']).next().unwrap_or_default();
            let when = match event.at_us {
                0 => Arg::from(say!("run-at-start")),
                at_us => Arg::Time(at_us),
            };
            Some(format!("{} · {when}", clip(short, NAME_MAX)))
        });

        let mut timeline = self.0.timeline.borrow_mut();
        let id = timeline.branch().id();
        if let Some(name) = name {
            timeline.call(id, name);
        }
        let origin = timeline.branch().origin().map(|(parent, _)| parent);
        let full = timeline.branches().count() >= BRANCHES_MAX;
        let from = origin.and_then(|id| timeline.find_branch(id)).map(|branch| branch.name().to_owned());
        drop(timeline);

        if let Some(parent) = origin {
            self.push_earlier(Earlier::Branch(parent));
        }
        if full {
            self.notify(Tone::Note, say!("run-branches-full", most = BRANCHES_MAX));
        } else if let Some(from) = from {
            self.notify(Tone::Note, say!("run-branched", from));
        }
    }

    /// Opens another branch, at the moment where it was left.
    pub fn switch(&self, id: BranchId) {
        let before = self.look(|timeline| timeline.branch().id());
        if before == id || !self.0.timeline.borrow_mut().switch(id) {
            return;
        }

        self.push_earlier(Earlier::Branch(before));
        self.show();

        let (at, own) =
            self.look(|timeline| (timeline.left_at(id), timeline.recording().semantics == SEMANTICS));
        self.0.keeper.protect(!own);
        if own {
            self.note_branches();
        }

        self.0.playing.set(false);
        self.seek_at_first(at, false);
    }

    pub fn rename_branch(&self, id: BranchId, name: &str) {
        self.0.timeline.borrow_mut().rename(id, name);
        self.claim_branch(id);
        self.note_branches();
    }

    /// Deletes a branch, unless it is the only one. If it is open, its parent or another branch opens first.
    pub fn delete_branch(&self, id: BranchId) {
        let other = self.look(|timeline| {
            let branch = timeline.find_branch(id)?;
            let other = timeline.branches().map(crate::timeline::Branch::id).find(|other| *other != id);
            timeline.parent(branch).or(other)
        });
        let Some(other) = other else { return };

        self.0.keeper.go_on_in_copy();
        if self.look(|timeline| timeline.branch().id()) == id {
            self.switch(other);
        }

        self.0.timeline.borrow_mut().delete(id);
        self.0
            .earlier
            .borrow_mut()
            .retain(|earlier| !matches!(earlier, Earlier::Branch(gone) if *gone == id));
        self.note_branches();
    }

    /// Undoes the last change in the list of branches.
    pub fn undo_branches(&self) {
        self.0.keeper.go_on_in_copy();
        self.0.timeline.borrow_mut().undo();
        self.note_branches();
    }
}

// Opening other runs.
impl Tank {
    /// Returns the run with all its branches, in the form used for files and links.
    #[must_use]
    pub fn document(&self) -> Document {
        let mut document = self.look(Timeline::document);
        document.open.playing = self.is_playing();
        document
    }

    /// Opens a document at its stored position. If it is invalid, the current run stays open.
    pub fn open_document(&self, document: &Document) -> Result<(), RecordingError> {
        self.put(Timeline::open(document)?);
        self.0.playing.set(false);
        self.tell_if_told();
        let target = document.open.events.map_or(Target::End, Target::Events);
        self.seek_at_first(target, document.open.playing);
        Ok(())
    }

    pub fn set_name(&self, name: &str) {
        self.0.timeline.borrow_mut().set_name(name);
        self.note_branches();
    }

    pub(super) fn push_earlier(&self, what: Earlier) {
        let mut earlier = self.0.earlier.borrow_mut();
        earlier.push_front(what);
        earlier.truncate(EARLIER_MAX);
    }

    /// Describes where [`Tank::go_back`] leads: whether it is a branch of this run, and its name.
    #[must_use]
    pub fn earlier(&self) -> Option<(bool, String)> {
        match self.0.earlier.borrow().front()? {
            Earlier::Branch(id) => {
                self.look(|timeline| Some((true, timeline.find_branch(*id)?.name().to_owned())))
            }
            Earlier::Document(_, document) => {
                let Recording { setup, actions, end, .. } = &document.branch()?.recording;
                let seed = setup.seed.to_string();
                let time = Arg::Time(end.at_us);
                Some((false, say!("run-earlier", seed, actions = actions.len(), time).into()))
            }
        }
    }

    /// Reopens an entry of the back history.
    fn return_to(&self, earlier: Earlier) {
        match earlier {
            Earlier::Branch(id) => self.switch(id),
            Earlier::Document(id, document) => {
                self.0.keeper.again(&id);
                if let Err(error) = self.open_document(&document) {
                    self.notify(Tone::Trouble, error.to_string());
                }
            }
        }
    }

    /// Returns to the previous branch or run. The current one moves to the end of the back history.
    pub fn go_back(&self) {
        let Some(earlier) = self.0.earlier.borrow_mut().pop_front() else { return };
        let mut others = self.0.earlier.take();
        self.return_to(earlier);

        // Append the entry that was just left. If the run has changed, drop the old run's branches.
        let mut left = self.0.earlier.take();
        if matches!(left.front(), Some(Earlier::Document(..))) {
            others.retain(|earlier| matches!(earlier, Earlier::Document(..)));
        }
        others.append(&mut left);
        self.0.earlier.replace(others);
        self.changed();
    }
}

//! What *Undo* and *Redo* remember about a run that isn't a script.
//!
//! This history is only kept in memory. After a reload there is nothing to redo, and each action is undone by itself.

use std::ops::Range;
use wavetank_timeline::Timeline;

/// How many steps *Redo* can bring back.
const REDO_MAX: usize = 50;

#[derive(Default)]
pub(super) struct GestureHistory {
    /// For each gesture, the positions of its actions in the branch. A stored run has none, and is undone action by action.
    gestures: Vec<Range<usize>>,
    /// How many actions at the start are not the user's to undo.
    kept: usize,
    /// The timeline before each *Undo*, the latest last.
    undone: Vec<Timeline>,
}

impl GestureHistory {
    /// Records that these actions belong together. They replace any gesture at or after their positions.
    pub(super) fn record(&mut self, actions: Range<usize>) {
        if !actions.is_empty() {
            let earlier = self.gestures.partition_point(|gesture| gesture.end <= actions.start);
            self.gestures.truncate(earlier);
            self.gestures.push(actions);
            self.undone.clear();
        }
    }

    /// Keeps the first `count` actions, so that *Undo* then returns to the run before.
    pub(super) fn keep_actions(&mut self, count: usize) {
        self.kept = count;
    }

    /// Whether a branch with this many actions has one to undo.
    pub(super) fn can_undo(&self, count: usize) -> bool {
        count > self.kept
    }

    pub(super) fn can_redo(&self) -> bool {
        !self.undone.is_empty()
    }

    /// Remembers the timeline for *Redo*, and returns how many actions precede its last gesture, if it has one.
    pub(super) fn undo(&mut self, timeline: &Timeline) -> Option<usize> {
        let last = timeline.recording().actions.len().checked_sub(1)?;
        if self.undone.len() == REDO_MAX {
            self.undone.remove(0);
        }
        self.undone.push(timeline.clone());
        Some(self.gestures.iter().find(|it| it.contains(&last)).map_or(last, |it| it.start))
    }

    /// Returns the timeline as it was before the last *Undo*.
    pub(super) fn redo(&mut self) -> Option<Timeline> {
        self.undone.pop()
    }

    /// Another change of the branches would be lost by *Redo*, so it ends that offer.
    pub(super) fn forget_undone(&mut self) {
        self.undone.clear();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use wavetank_raft::ServerId;
    use wavetank_sim::{Action, Setup};
    use wavetank_timeline::{RunDriver, StartState};

    fn crash_three_servers() -> Timeline {
        let mut timeline = Timeline::new(&Setup::new(3, 1), StartState::Empty).unwrap();
        for server in ServerId::first(3) {
            timeline.act(Action::crash(server)).unwrap();
        }
        timeline
    }

    #[test]
    fn undo_takes_the_outermost_gesture_or_else_one_action() {
        let timeline = crash_three_servers();
        let mut history = GestureHistory::default();
        assert_eq!(history.undo(&timeline), Some(2));
        [1..2, 2..3, 1..3].into_iter().for_each(|actions| history.record(actions));
        assert_eq!(history.undo(&timeline), Some(1));
    }

    #[test]
    fn only_a_gesture_with_actions_ends_the_offer_of_redo() {
        let mut history = GestureHistory::default();
        history.undo(&crash_three_servers());
        history.record(2..2);
        assert!(history.can_redo());
        history.record(2..3);
        assert!(!history.can_redo());
    }
}

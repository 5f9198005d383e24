//! Moves between the steps of a walkthrough.

use super::WalkthroughStore;
use super::numbering::Place;
use crate::state::run_store::step_animation::ShownTime;
use std::rc::Rc;
use wavetank_timeline::SeekTarget;

impl WalkthroughStore {
    /// Shows the moment after that many steps. The narrator's last step leads to the end of the run.
    pub fn show_step(&self, count: usize) {
        let Some((steps, first, from)) =
            self.with_walkthrough(|it| (Rc::clone(&it.steps), it.branches[0], it.from))
        else {
            return;
        };
        let count = count.min(steps.len());
        self.run.get().scripts().choose_lines(&steps, count);
        match steps[..count].last() {
            None => self.go_to_place((first, from.max(self.run.get().first_event()))),
            Some(step) if count == steps.len() && step.narration.is_some() => {
                self.run.get().seek(SeekTarget::End);
                self.run.get().finish_seek();
            }
            Some(step) => self.go_to_place((step.branch, step.until)),
        }
    }

    /// Shows the moment after `events` events, or the end of the walkthrough if that comes first.
    pub fn show_moment(&self, events: u64) {
        self.show_step(usize::MAX);
        self.go_to_event(events.min(self.run.get().count_events()));
    }

    /// Animates the next step. Returns whether there is one.
    pub(in crate::state::run_store) fn next_step(&self) -> bool {
        let Some(view) = self.walkthrough().filter(|view| !view.is_at_last()) else { return false };
        let step = &view.steps[view.done];
        if step.branch != self.run.get().with_timeline(|timeline| timeline.branch().id()) {
            // Another ending begins where its branch leaves the first.
            let origin = self.run.get().with_timeline(|timeline| timeline.find_branch(step.branch)?.origin());
            self.go_to_place((step.branch, origin.map_or(0, |(_, fork)| fork)));
        }
        self.run.get().pause();
        let authored = if view.is_example() { ShownTime::Story } else { ShownTime::All };
        let time = step.narration.as_ref().map_or(authored, |it| ShownTime::UntilUs(it.at_us));
        self.run.get().animate_step(time, || self.show_step(view.done + 1));
        true
    }

    /// Goes back to the end of the step before this moment. Returns whether the walkthrough had begun.
    pub(in crate::state::run_store) fn previous_step(&self) -> bool {
        let Some(view) = self.walkthrough().filter(|_| !self.is_at_start()) else { return false };
        self.end_lead_in();
        self.show_step(view.done.saturating_sub(usize::from(self.is_at_step(&view))));
        true
    }

    /// Whether nothing of the walkthrough, or else of the run, has been shown yet.
    pub fn is_at_start(&self) -> bool {
        let from = self.open.borrow().as_ref().map_or(0, |walkthrough| walkthrough.from);
        self.run.get().count_events() <= from.max(self.run.get().first_event())
            && self.walkthrough().is_none_or(|view| view.done == 0 || self.run.get().has_guests())
    }

    /// Plays the walkthrough again from its start.
    pub fn restart_walkthrough(&self) {
        if self.has_walkthrough() {
            self.end_lead_in();
            self.show_step(0);
            self.run.get().play();
        }
    }

    pub(super) fn go_to_place(&self, (branch, events): Place) {
        if self.run.get().with_timeline(|timeline| timeline.branch().id()) != branch {
            // The walkthrough goes on in the other branch, though resetting the view would end it.
            let walkthrough = self.open.take();
            self.run.get().0.timeline.borrow_mut().switch(branch);
            self.run.get().scripts().keep_open_during(|| self.run.get().reset_view());
            self.run.get().save_branches();
            self.open.replace(walkthrough);
        }
        self.go_to_event(events);
    }

    /// Goes to the moment after `events` events, whatever is violated on the way.
    pub(super) fn go_to_event(&self, events: u64) {
        self.run.get().seek(SeekTarget::Events(events));
        self.run.get().finish_seek();
    }
}

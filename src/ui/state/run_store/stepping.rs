//! Steps through a paused run: by one event, or until the caption changes.

use super::{CaptionCache, NoticeKind, RunStore};
use crate::i18n::{LocalizedTextArgument, say};
use crate::timeline::RunDriver;

/// The most events of one step to the next caption.
const STEP_EVENTS_MAX: u64 = 20_000;

impl RunStore {
    /// Pauses, and runs the next event.
    pub fn step_event(&self) {
        self.step_until(|| true);
    }

    /// Pauses, and runs to the next event that changes the caption. In an idle cluster there is none, so the step ends
    /// once every timeout has had its chance.
    pub fn step_to_next_caption(&self) {
        if self.walkthrough().is_some_and(|view| view.done < view.steps.len()) {
            return self.next_step();
        }
        // A violation would stay in the caption, whatever happens after it.
        self.dismiss_violations();
        self.reset_animation(None);

        let mut cache = CaptionCache::default();
        let mut read_caption =
            || cache.update(self).map(|caption| (caption.text.clone(), caption.detail.clone()));
        let before = read_caption();

        let (from_us, options) = (self.now_us(), self.options());
        let until_us = from_us + 2 * options.election.max_us + options.client_timeout_us;
        let mut events = 0;
        let mut is_idle = false;
        self.step_until(|| {
            events += 1;
            let has_changed = read_caption() != before;
            is_idle = !has_changed && (self.now_us() > until_us || events >= STEP_EVENTS_MAX);
            has_changed || is_idle
        });

        if is_idle {
            let time = LocalizedTextArgument::Time(self.now_us() - from_us);
            self.notify(NoticeKind::Note, say!("run-nothing-new", time));
        }
    }

    /// Pauses, and runs events until `is_done` says so after one of them, or none is left.
    fn step_until(&self, mut is_done: impl FnMut() -> bool) {
        self.0.playing.set(false);
        self.0.pending_seek.set(None);
        if self.is_walkthrough_over() {
            self.end_walkthrough();
        }

        let step = || self.0.timeline.borrow_mut().step();
        let has_stepped = self.animate(|| {
            let has_stepped = step();
            while has_stepped && !is_done() && step() {}
            has_stepped
        });
        self.0.view_us.set(self.now_us() as f64);
        self.save_position();
        self.request_urgent_update();

        if !has_stepped {
            self.notify(NoticeKind::Note, say!("run-nothing-happens"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::Op;
    use crate::sim::{Action, Setup};
    use crate::timeline::StartState;
    use crate::ui::state::run_store::NoAutosave;

    fn caption(run_store: &RunStore) -> String {
        CaptionCache::default()
            .update(run_store)
            .map(|it| format!("{} {}", it.text, it.detail))
            .unwrap_or_default()
    }

    fn elected(seed: u64) -> RunStore {
        let run_store =
            RunStore::new_headless(&Setup::new(5, seed), StartState::Empty, &NoAutosave, true).unwrap();
        run_store.run_for(1_000_000);
        run_store
    }

    #[test]
    fn each_step_ends_at_the_first_event_that_changes_the_caption() {
        for seed in 1..=20 {
            let [run_store, by_event] = [seed; 2].map(elected);
            let write = Action::Submit { op: Op::put("x", "1"), to: None, mode: None, client: None };
            for store in [&run_store, &by_event] {
                store.0.timeline.borrow_mut().act(write.clone()).unwrap();
            }

            let mut steps = 0;
            while run_store.with_run(|run| run.checker().committed().0) == 0 {
                let before = caption(&by_event);
                while caption(&by_event) == before {
                    by_event.step_event();
                }
                run_store.step_to_next_caption();
                let [reached, expected] =
                    [&run_store, &by_event].map(|it| it.with_run(|run| run.world().events()));
                assert_eq!(reached, expected, "seed {seed}");
                steps += 1;
            }
            assert!(steps <= 4, "seed {seed}: {steps} steps");
            assert!(caption(&run_store).contains("commits x = 1"), "seed {seed}: {}", caption(&run_store));
        }
    }

    #[test]
    fn a_step_in_an_idle_cluster_ends_and_says_so() {
        let run_store = elected(7);
        run_store.step_to_next_caption();
        assert!((1_600_000..3_000_000).contains(&run_store.now_us()), "{}", run_store.now_us());
        assert!(run_store.notice().unwrap().text.to_string().starts_with("Nothing new happened in"));
    }
}

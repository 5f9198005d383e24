//! Steps through a paused run: by one event, or from one of its story's stops to the next, forwards and back.

use super::step_animation::ShownTime;
use super::{NoticeKind, RunStore};
use wavetank_base::i18n::{LocalizedTextArgument, say};
use wavetank_explain::story::Narrator;
use wavetank_sim::{Action, EventId, EventKind};
use wavetank_timeline::{EVENTS_MAX, Run, RunDriver, SeekTarget, Timeline};

/// The most events of one step to the next caption.
const STEP_EVENTS_MAX: u64 = 20_000;
/// How many events without news are searched for the next stop.
pub(super) const QUIET_EVENTS: u64 = 5000;

/// A number of events, and a time at or after the last of them.
type Moment = (u64, u64);

/// The steps since the last action.
#[derive(Default)]
pub(super) struct StepHistory {
    /// Where each step began and ended.
    taken: Vec<(Moment, Moment)>,
    /// The notice which says that the last step found nothing new.
    idle_notice: Option<u64>,
    /// A step that waits for the answers of guests, and the time up to which it looks for news.
    waiting: Option<((Moment, Moment), u64)>,
}

/// If the events from number `since` on have added to a round at which *Next* stops, returns that round's first event.
pub(super) fn find_stop(narrator: &mut Narrator, run: &Run, since: u64) -> Option<EventId> {
    narrator.follow(run);
    let round = narrator.rounds().last()?;
    (round.last().id.0 >= since && round.is_stop(run.world().is_manual())).then(|| round.events()[0].id)
}

/// Plays on, and returns the time of the next stop, unless the run stays quiet.
fn find_next_stop_us(mut future: Timeline) -> Option<u64> {
    let mut narrator = Narrator::default();
    for _ in 0..QUIET_EVENTS {
        let (since, known) = (future.run().world().events(), future.run().violations().len());
        let run = future.step().then(|| future.run())?;
        if run.violations().len() > known || find_stop(&mut narrator, run, since).is_some() {
            return Some(run.world().now_us());
        }
    }
    None
}

impl RunStore {
    /// Pauses, and runs the next event.
    pub fn step_event(&self) {
        self.step_until(|| true);
    }

    /// *Next*, by button or by remote control: animates the walkthrough's next step, or else runs to the story's
    /// next stop. In an idle cluster there is none, so the step ends once every timeout has had its chance.
    pub fn step_to_next_caption(&self) {
        self.finish_seek();
        if self.walkthroughs().next_step() || self.walkthroughs().has_walkthrough() {
            return;
        }
        // A violation would stay in the caption, whatever happens after it.
        self.dismiss_violations();
        self.reset_animation(None);

        // Only a guest's own code knows its next step.
        let stop_us =
            if self.has_guests() { None } else { find_next_stop_us(self.with_timeline(Timeline::clone)) };
        let options = self.options();
        let patience_us = 2 * options.raft.election.max_us + options.client_timeout_us;
        self.step_to_news(self.moment(), stop_us.unwrap_or(self.now_us()) + patience_us);
    }

    /// Goes on with a step that had to wait for the answers of guests, unless the user has moved since.
    pub(super) fn resume_waiting_step(&self) {
        let waiting = self.0.steps.borrow_mut().waiting.take();
        if let Some(((from, _), until_us)) =
            waiting.filter(|((_, to), _)| *to == self.moment() && !self.is_playing())
        {
            self.0.steps.borrow_mut().taken.pop_if(|(begun, _)| *begun == from);
            self.step_to_news(from, until_us);
        }
    }

    /// Whether an event is due, but the guests have yet to answer it.
    fn waits_for_guests(&self) -> bool {
        self.with_timeline(|it| it.is_live() && it.awaits_answers() && it.run().world().next_us().is_some())
    }

    fn step_to_news(&self, from: Moment, until_us: u64) {
        let first = self.count_events();
        let mut since = first;
        let mut has_news = false;
        let mut is_idle = false;
        self.step_until(|| {
            has_news = self.is_at_stop(since) || self.shown_violation().is_some();
            since = self.count_events();
            is_idle = !has_news && (self.now_us() > until_us || since - first >= STEP_EVENTS_MAX);
            has_news || is_idle
        });

        let mut steps = self.0.steps.borrow_mut();
        if self.moment() != from {
            steps.taken.push((from, self.moment()));
        }
        if !has_news && !is_idle && self.waits_for_guests() {
            steps.waiting = Some(((from, self.moment()), until_us));
        }
        if is_idle {
            let time = LocalizedTextArgument::Time(self.now_us() - from.1);
            steps.idle_notice =
                Some(self.0.notices.add(NoticeKind::Note, say!("run-nothing-new", time).into()));
        }
    }

    /// Pauses, and undoes the last step. If no step led here, goes to the story's previous stop.
    pub fn step_back(&self) {
        self.finish_seek();
        if self.walkthroughs().previous_step() || self.walkthroughs().has_walkthrough() {
            return;
        }
        self.0.playback.set_playing(false);
        self.dismiss_idle_notice();

        let undone = self.0.steps.borrow_mut().taken.pop_if(|(_, to)| *to == self.moment());
        let (events, at_us) = undone.map_or_else(|| (self.find_previous_stop(), 0), |(from, _)| from);
        let events = events.max(self.first_event());
        self.0.timeline.borrow_mut().seek(SeekTarget::Events(events), EVENTS_MAX);
        if at_us > self.now_us() {
            self.0.timeline.borrow_mut().seek(SeekTarget::Time(at_us), EVENTS_MAX);
        }
        self.after_seek();
    }

    /// Returns the number of events up to the last stop before this moment, or to the start of the trace.
    fn find_previous_stop(&self) -> u64 {
        self.with_run(|run| {
            let mut narrator = Narrator::default();
            narrator.follow_from(run, 0);
            let mut is_time_stopped = run.world().is_manual();
            let stop = narrator.rounds().iter().rfind(|round| {
                if let EventKind::Acted { action: Action::Manual { on }, refused: None } = round.last().what {
                    is_time_stopped = !on;
                }
                round.last().id.0 + 1 < run.world().events() && round.is_stop(is_time_stopped)
            });
            stop.map_or(run.events().front().map_or(0, |it| it.id.0), |round| round.last().id.0 + 1)
        })
    }

    /// Whether the events from number `since` on complete a round at which *Next* stops.
    fn is_at_stop(&self, since: u64) -> bool {
        let mut narrator = self.0.narrator.borrow_mut();
        self.with_run(|run| {
            find_stop(&mut narrator, run, since).is_some() && narrator.look_ahead(run).is_complete
        })
    }

    fn moment(&self) -> Moment {
        self.with_run(|run| (run.world().events(), run.world().now_us()))
    }

    pub(super) fn forget_steps(&self) {
        self.dismiss_idle_notice();
        self.0.steps.take();
    }

    fn dismiss_idle_notice(&self) {
        if let Some(notice) = self.0.steps.borrow_mut().idle_notice.take() {
            self.0.notices.dismiss(notice);
        }
    }

    /// Pauses, and runs events until `is_done` says so after one of them, or none is left.
    fn step_until(&self, mut is_done: impl FnMut() -> bool) {
        // Nothing happens after the end of a script.
        if self.scripts().script().is_some_and(|script| script.is_at_end) {
            return;
        }
        self.0.playback.set_playing(false);
        self.0.playback.cancel_seek();
        self.0.reading.borrow_mut().cancel();
        self.dismiss_idle_notice();
        if self.walkthroughs().is_walkthrough_over() {
            self.walkthroughs().end_walkthrough();
        }

        let step = || self.0.timeline.borrow_mut().step();
        let has_stepped = self.animate_step(ShownTime::All, || {
            let has_stepped = step();
            while has_stepped && !is_done() && step() {}
            has_stepped
        });
        self.0.playback.set_view_us(self.now_us() as f64);
        self.save_position();
        self.0.updates.request_urgent();

        if !has_stepped && !self.waits_for_guests() {
            self.notify(NoticeKind::Note, say!("run-nothing-happens"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::run_store::NoAutosave;
    use wavetank_explain::story::story;
    use wavetank_sim::kv::Op;
    use wavetank_sim::{Action, Setup};
    use wavetank_timeline::StartState;

    fn caption(run_store: &RunStore) -> String {
        run_store.caption(None).map(|it| it.text).unwrap_or_default()
    }

    fn elected(seed: u64) -> RunStore {
        let run_store =
            RunStore::new_headless(&Setup::new(5, seed), StartState::Empty, &NoAutosave, true).unwrap();
        run_store.run_for(1_000_000);
        run_store
    }

    #[test]
    fn steps_stop_at_each_line_of_the_story_and_back_undoes_them() {
        for seed in 1..=20 {
            let run_store = elected(seed);
            let old = run_store.with_run(|run| run.world().leader().unwrap().node.id());
            for action in [Action::crash(old), Action::submit(Op::put("x", "1"))] {
                run_store.0.timeline.borrow_mut().act(action).unwrap();
            }
            run_store.run_for(10);
            let told = run_store.with_run(story).len();

            let mut stops = Vec::new();
            while run_store.notices().current().is_none() {
                stops.push((run_store.moment(), caption(&run_store)));
                run_store.step_to_next_caption();
                run_store.reset_animation(None);
            }
            let lines = run_store.with_run(|run| {
                Vec::from_iter(story(run)[told..].iter().map(|line| line.headline(run).text))
            });
            assert_eq!(Vec::from_iter(stops[1..].iter().map(|(_, text)| text.clone())), lines, "seed {seed}");
            assert!(
                lines.iter().any(|line| line.ends_with("add x = 1 to their logs")),
                "seed {seed}: {lines:#?}"
            );

            for stop in stops.into_iter().rev() {
                run_store.step_back();
                assert_eq!((run_store.moment(), caption(&run_store)), stop, "seed {seed}");
                assert_eq!(run_store.notices().current(), None);
            }
        }
    }

    #[test]
    fn without_a_step_back_goes_through_the_story_to_the_start() {
        let run_store = elected(7);
        let lines =
            run_store.with_run(|run| Vec::from_iter(story(run).iter().map(|line| line.headline(run).text)));
        for line in lines.into_iter().rev() {
            run_store.step_back();
            assert_eq!(caption(&run_store), line);
        }
        run_store.step_back();
        assert_eq!(run_store.moment(), (0, 0));
    }

    #[test]
    fn a_step_in_an_idle_cluster_ends_and_says_so() {
        let run_store = elected(7);
        run_store.step_to_next_caption();
        assert!((1_600_000..3_000_000).contains(&run_store.now_us()), "{}", run_store.now_us());
        assert!(
            run_store.notices().current().unwrap().text.to_string().starts_with("Nothing new happened in")
        );
    }
}

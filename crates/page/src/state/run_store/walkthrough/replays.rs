//! Walkthroughs that explain a violation: its last steps, and the same run with its rules on.

use super::WalkthroughStore;
use crate::state::run_store::{NoticeKind, SelectedItem};
use std::sync::Arc;
use wavetank_base::i18n::say;
use wavetank_check::Violation;
use wavetank_explain::sentences::{
    CaptionText, EventDescriptionContext, describe_guard, rules_off, sentence,
};
use wavetank_raft::Rules;
use wavetank_sim::{Event, EventId};
use wavetank_timeline::{EVENTS_MAX, RecordingError, ReplayCursor};

/// How many steps before a violation are replayed.
const LAST_STEPS: usize = 10;
/// How many events before a violation are searched for those steps.
const LAST_EVENTS: u64 = 20_000;

impl WalkthroughStore {
    /// Opens a walkthrough of the last steps of the servers involved in a violation. Fails if the run cannot
    /// be replayed.
    pub fn replay_last_steps(&self, violation: &Violation) -> Result<(), RecordingError> {
        let (recording, (marks, from)) = self.run.get().with_timeline(|timeline| {
            let last = violation.event.0;
            let trace = timeline.trace(last.saturating_sub(LAST_EVENTS), last + 1, usize::MAX);
            let concerned = |event: &&Arc<Event>| {
                let servers = &violation.servers;
                let theirs = |server| servers.is_empty() || servers.contains(server);
                violation.events.contains(&event.id) || event.server.is_some_and(theirs)
            };
            let mut steps: Vec<_> = trace.iter().rev().filter(concerned).take(LAST_STEPS).collect();
            steps.reverse();

            let scene = EventDescriptionContext::of(timeline.run());
            let mark = |event: &&Arc<Event>| {
                CaptionText::of_message(&sentence(event, scene).text).until(event.id.0 + 1)
            };
            let from = steps.first().map_or(last, |event| event.id.0);
            (timeline.recording().clone(), (steps.iter().map(mark).collect(), from))
        });

        let title = say!("run-last-steps", property = violation.property.to_string());
        self.open_as_walkthrough(recording, title.to_string(), marks, from)
    }

    /// Replays the run with the rules that are off in `rules` switched on, up to the first step that one of
    /// them refuses. Fails if the run cannot be replayed.
    pub fn repair_and_replay(&self, rules: Rules) -> Result<(), RecordingError> {
        let recording = self.run.get().whole_recording().with_rules_on(rules);
        let title = String::from(say!("run-repaired", rules = rules_off(rules)));

        let (mut run, mut script) = ReplayCursor::begin(&recording)?;
        let refusal = loop {
            let before = run.world().events();
            if before > EVENTS_MAX || !script.step(&mut run, &mut |_, _| {}) {
                break None;
            }

            // An action may produce two events: itself and its effect.
            let new = (before..run.world().events()).filter_map(|id| run.event(EventId(id)));
            let refused = new.flat_map(|event| event.guards.iter().map(move |guard| (event, guard)));
            let mut refused = refused.filter(|(_, guard)| guard.refused() && !rules.is_on(guard.rule));
            if let Some((event, guard)) = refused.next() {
                let told = sentence(event, EventDescriptionContext::of(&run));
                let what = say!(
                    "run-cited",
                    what = told.text.clone(),
                    is_cited = !told.sections.is_empty(),
                    sections = told.citation()
                );
                let why = describe_guard(guard);
                let rule = guard.rule.title();
                let text = say!("run-rule-decides", what, rule, why);
                break Some((run.world().events(), event.server, text));
            }
        };

        match refusal {
            Some((until, server, text)) => {
                self.open_as_walkthrough(
                    recording,
                    title,
                    vec![CaptionText::of_message(&text).until(until)],
                    0,
                )?;
                self.show_step(1);
                self.run.get().0.selection.set(server.map(SelectedItem::Server));
            }
            None => {
                let held = run.violations().is_empty();
                self.open_as_walkthrough(recording, title, Vec::new(), 0)?;
                self.show_step(usize::MAX);
                self.run.get().notify(NoticeKind::Note, say!("run-repair-refused-nothing", held));
            }
        }
        Ok(())
    }
}

//! Gathers a run's events into the rounds of its story, and keeps up as the run goes on.

use super::conditions::ClusterState;
use super::round::{Round, Topic};
use super::selection::Selector;
use super::wording::{self, StoryLine};
use crate::explain::EventDescriptionContext;
use crate::raft::Rules;
use crate::sim::{Action, Event, EventId, EventKind};
use crate::timeline::{CONTEXT_EVENTS, Run};
use crate::why_questions::{RunHeadline, voids_guarantees};
use std::cell::OnceCell;
use std::collections::VecDeque;
use std::sync::Arc;

/// The start of the recent events moves in steps of this size, since each move has them all read again.
const STRIDE: u64 = 500;
/// The most events that are simulated to see what comes next.
const LOOK_AHEAD: usize = 300;

/// The story of a stretch of a run. It is only a cache: it notices when it is given another run or an earlier moment,
/// but has to be replaced when the language changes.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    /// The events that were read. Sentences see no others, so they do not depend on how long the run's trace is.
    trace: VecDeque<Arc<Event>>,
    pub(super) selector: Selector,
    rounds: Vec<Round>,
    /// The user's latest action, unless a scheduled fault has followed it.
    prompt: Option<EventId>,
    /// The words of the last round, or of an idle run. The page asks for them in every frame.
    pub(super) headline: OnceCell<RunHeadline>,
}

/// How the story goes on after its last line, if nobody acts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Outlook {
    /// Whether no further event joins the line.
    pub is_complete: bool,
    /// The line stays the last one at least until this time.
    pub lasts_until_us: u64,
}

impl Narrator {
    /// Reads the run's recent events. The trace has them after any seek, so the result depends only on the moment.
    pub fn follow(&mut self, run: &Run) {
        self.follow_from(run, run.world().events().saturating_sub(CONTEXT_EVENTS).next_multiple_of(STRIDE));
    }

    /// Reads the run's events from number `start` on, as far as its trace has them.
    pub fn follow_from(&mut self, run: &Run, start: u64) {
        let first = run.events().front().map_or(0, |event| event.id.0);
        let skipped = (start.saturating_sub(first) as usize).min(run.events().len());
        let events = run.events().range(skipped..);

        let same_place = self.trace.len().checked_sub(1).and_then(|last| events.clone().nth(last));
        if !self.trace.back().zip(same_place).is_some_and(|(known, event)| Arc::ptr_eq(known, event)) {
            let cluster = ClusterState::before(events.clone().map(AsRef::as_ref), run.world());
            let is_sound = events.clone().next().is_some_and(|event| was_sound_before(run, event));
            *self = Narrator { selector: Selector::new(cluster, is_sound), ..Narrator::default() };
        }

        for event in events.skip(self.trace.len()) {
            self.read(event, run);
        }
    }

    fn read(&mut self, event: &Arc<Event>, run: &Run) {
        self.trace.push_back(Arc::clone(event));
        // Actions at the very start only set the run up.
        if matches!(event.what, EventKind::Acted { .. }) && event.at_us > 0 {
            self.prompt = (!event.is_scheduled()).then_some(event.id);
        }

        let Some((topic, is_routine)) = self.selector.select(event, run) else { return };
        let mut round = match self.find_round(event, topic) {
            Some(place) => self.rounds.remove(place),
            None => Round { events: Vec::new(), topic, is_routine, is_sound: true },
        };
        round.events.push(Arc::clone(event));
        round.is_routine &= is_routine;
        round.is_sound &= self.selector.is_sound;
        self.rounds.push(round);
        self.headline.take();
    }

    /// Returns the place of the earlier round that an event belongs to.
    fn find_round(&self, event: &Event, topic: Topic) -> Option<usize> {
        let mut rounds = self.rounds.iter().enumerate().rev();
        if matches!(topic, Topic::Link | Topic::Drop) {
            let (place, round) = rounds.next()?;
            let is_alike = round.topic == topic || topic == Topic::Link && sets_links(round.last());
            return (is_alike && round.last().at_us == event.at_us).then_some(place);
        }

        let EventKind::Delivered { message, .. } = event.what else { return None };
        // A round that grows moves to the end, so it must not pass what it may have caused, such as a commit.
        let is_concurrent = |round: &Round| {
            round.last().at_us >= message.sent_us && (round.topic.is_shared() || round.topic == Topic::Result)
        };
        let mut concurrent = rounds.take_while(|(_, round)| topic.is_shared() && is_concurrent(round));
        let (place, _) = concurrent.find(|(_, round)| round.topic == topic)?;
        Some(place)
    }

    /// The rounds so far, in the order of their last events.
    #[must_use]
    pub fn rounds(&self) -> &[Round] {
        &self.rounds
    }

    /// Puts a round into words.
    #[must_use]
    pub fn tell(&self, round: &Round, run: &Run) -> StoryLine {
        wording::tell(
            round,
            run,
            EventDescriptionContext { trace: &self.trace, ..EventDescriptionContext::of(run) },
        )
    }

    /// Whether the events that were read go back to the start of the run.
    pub(super) fn is_whole(&self) -> bool {
        self.trace.front().is_none_or(|event| event.id == EventId(0))
    }

    /// Returns the last round, if the latest event is part of it.
    #[must_use]
    pub fn current_round(&self) -> Option<&Round> {
        self.rounds.last().filter(|round| Some(round.last().id) == self.trace.back().map(|event| event.id))
    }

    /// Whether the latest event is news that is no routine, and follows a user's action from event `since` on.
    #[must_use]
    pub fn is_worth_reading(&self, since: u64) -> bool {
        self.prompt.is_some_and(|action| action.0 >= since)
            && self.current_round().is_some_and(|round| !round.is_routine)
    }

    /// Simulates a copy of the run to see how the last line goes on.
    #[must_use]
    pub fn look_ahead(&self, run: &Run) -> Outlook {
        let mut outlook = Outlook { is_complete: true, lasts_until_us: run.world().now_us() };
        // Only a guest's own code knows its next step.
        let Some(round) = self.rounds.last().filter(|_| run.world().guest_ids().is_empty()) else {
            return outlook;
        };
        let last_arrival_us = run.world().network().last_arrival_us().unwrap_or(0);

        let mut future = run.clone();
        let mut narrator = self.clone();
        let mut is_last = true;
        for _ in 0..LOOK_AHEAD {
            let Some(event) = future.step().and_then(|id| future.event(id)) else { break };
            if is_last {
                outlook.lasts_until_us = event.at_us;
            } else if !round.topic.is_shared() || event.at_us > last_arrival_us {
                break;
            }

            narrator.read(event, &future);
            if let Some(next) = narrator.current_round() {
                is_last = false;
                outlook.is_complete &= next.events[0].id != round.events[0].id;
            }
        }
        outlook
    }
}

/// Whether Raft's guarantees had always applied before this event.
fn was_sound_before(run: &Run, event: &Event) -> bool {
    let mut actions =
        run.actions().iter().take_while(|done| event.id.0 > 0 && done.when.at_us <= event.at_us);
    run.world().setup().rules_off == Rules::ALL_ON
        && run.world().guest_ids().is_empty()
        && run.violations().iter().all(|violation| violation.event >= event.id && violation.at_us > 0)
        && !actions.any(|done| voids_guarantees(&done.action))
}

/// Whether an action sets a link, or makes the page set the links between sites anew.
fn sets_links(event: &Event) -> bool {
    let EventKind::Acted { action, refused: None } = &event.what else { return false };
    match action {
        Action::SetOptions { options } => {
            event.old_options.as_ref().is_some_and(|old| old.link != options.link)
        }
        _ => matches!(
            action,
            Action::SetLink { from: Some(_), .. } | Action::Boot { .. } | Action::Wipe { .. }
        ),
    }
}

//! Follows a run's account as the run goes on, and tells its rounds.

use super::wording::{self, StoryLine};
use crate::account::{Account, Importance, Round, Subject};
use crate::sentences::EventDescriptionContext;
use crate::why_questions::RunHeadline;
use std::cell::OnceCell;
use std::sync::Arc;
use wavetank_sim::{Event, EventId, EventKind};
use wavetank_timeline::{CONTEXT_EVENTS, Run};

/// The start of the recent events moves in steps of this size, since each move has them all read again.
const STRIDE: u64 = 500;
/// The most events that are simulated to see what comes next.
const LOOK_AHEAD: usize = 300;

/// The story of a stretch of a run. It is only a cache: it notices when it is given another run or an earlier moment,
/// but has to be replaced when the language changes.
#[derive(Clone, Debug, Default)]
pub struct Narrator {
    pub(super) account: Account,
    /// The user's latest action, or the run's first event, unless a scheduled fault has followed it.
    prompt: Option<EventId>,
    /// The words of the last round.
    pub(super) headline: OnceCell<RunHeadline>,
    /// The caption of the whole run after the last event. The page asks for it in every frame.
    pub(super) caption: OnceCell<Option<(RunHeadline, Subject)>>,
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

        let trace = &self.account.trace;
        let same_place = trace.len().checked_sub(1).and_then(|last| events.clone().nth(last));
        if !trace.back().zip(same_place).is_some_and(|(known, event)| Arc::ptr_eq(known, event)) {
            *self = Narrator { account: Account::before(run, skipped), ..Narrator::default() };
        }

        for event in events.skip(self.account.trace.len()) {
            self.read(event, run);
        }
    }

    fn read(&mut self, event: &Arc<Event>, run: &Run) {
        if event.id == EventId(0) || matches!(event.what, EventKind::Acted { .. }) {
            self.prompt = (!event.is_scheduled()).then_some(event.id);
        }
        if self.account.read(event, run) {
            self.headline.take();
        }
        self.caption.take();
    }

    /// The rounds so far, in the order of their last events.
    #[must_use]
    pub fn rounds(&self) -> &[Round] {
        &self.account.rounds
    }

    /// Puts a round into words.
    #[must_use]
    pub fn tell(&self, round: &Round, run: &Run) -> StoryLine {
        wording::tell(round, run, self.context(run))
    }

    pub(super) fn context<'a>(&'a self, run: &'a Run) -> EventDescriptionContext<'a> {
        EventDescriptionContext { trace: &self.account.trace, ..EventDescriptionContext::of(run) }
    }

    /// Returns the last round, if the latest event is part of it.
    #[must_use]
    pub fn current_round(&self) -> Option<&Round> {
        self.rounds()
            .last()
            .filter(|round| Some(round.last().id) == self.account.trace.back().map(|event| event.id))
    }

    /// Whether the latest event is news that is no routine, and follows the run's start or a user's action from event
    /// `since` on.
    #[must_use]
    pub fn is_worth_reading(&self, since: u64) -> bool {
        self.prompt.is_some_and(|action| action.0 >= since)
            && self.current_round().is_some_and(|round| round.importance() > Importance::Routine)
    }

    /// Whether the scene that a user has begun only waits for its ending.
    #[must_use]
    pub fn awaits_ending(&self) -> bool {
        self.prompt.is_some() && self.account.is_closing()
    }

    /// Simulates a copy of the run to see how the last line goes on.
    #[must_use]
    pub fn look_ahead(&self, run: &Run) -> Outlook {
        let mut outlook = Outlook { is_complete: true, lasts_until_us: run.world().now_us() };
        // Only a guest's own code knows its next step.
        let Some(round) = self.rounds().last().filter(|_| run.world().guest_ids().is_empty()) else {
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
                outlook.is_complete &= next.events()[0].id != round.events()[0].id;
            }
        }
        outlook
    }
}
